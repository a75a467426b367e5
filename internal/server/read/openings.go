package read

import (
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"strings"
	"time"

	"abad/api"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/log/unseal"
)

// withUnsealed adds to an entry what has become of a sealed value.
func withUnsealed(e api.Entry, u logstore.Unsealed) api.Entry {
	e.Sealed, e.Text, e.Opening = u.State, u.Text, hex.EncodeToString(u.Opening)
	return e
}

// pendingError ends a walk at a sealed value whose opening is not here yet.
type pendingError struct{ name logstore.OpeningName }

func (pendingError) Error() string { return "a sealed value is not open yet" }

// awaitOpening waits for an opening, but at most until a certain time.
func (s *Service) awaitOpening(ctx context.Context, name logstore.OpeningName, until time.Time) error {
	return httpio.WaitUntil(ctx, until, func(ctx context.Context) error { return s.source.WaitOpening(ctx, name) })
}

// GetOpenings answers a follower. Like a peer, it waits a little for the first opening.
func (s *Service) GetOpenings(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "of")
	if err != nil {
		return err
	}
	names, err := parseOpeningNames(q.Get("of"))
	if err != nil {
		return httpio.Problemf(http.StatusBadRequest, "of=%s: %s", httpio.Short(q.Get("of")), err).
			WithHint("give up to %d comma-separated names: each is the key id and the sender's key of a sealed value", unseal.MaxRun)
	}
	if err := s.awaitOpening(r.Context(), names[0], time.Now().Add(unseal.Patience)); err != nil {
		return err
	}
	var document api.Openings
	for _, name := range names {
		o, err := s.source.Opening(name)
		if err != nil {
			return err
		}
		document.Openings = append(document.Openings, api.Opening{Signature: hex.EncodeToString(o.Signature), Lost: o.Lost})
	}
	return httpio.AnswerLong(w, document)
}

func parseOpeningNames(list string) (names []logstore.OpeningName, err error) {
	for text := range strings.SplitSeq(list, ",") {
		data, err := hex.DecodeString(text)
		if err != nil || len(data) != len(logstore.OpeningName{}) {
			return nil, errors.New("a name has 80 hexadecimal digits")
		}
		if names = append(names, logstore.OpeningName(data)); len(names) > unseal.MaxRun {
			return nil, errors.New("too many names")
		}
	}
	return names, nil
}
