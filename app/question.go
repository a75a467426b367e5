package app

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

// Preview returns what a command would do now, without executing it. Hosts must agree as in [Session.Ask]. The request
// is not signed as a command, so no host can put it into effect.
func (s *Session) Preview(ctx context.Context, body any) (json.RawMessage, error) {
	data, err := bodyOf(body)
	if err != nil {
		return nil, err
	}
	to, err := s.prepare(ctx)
	if err != nil {
		return nil, err
	}
	r := s.request(http.MethodPost, "/commands?preview=true", maxBrief, func(v *voice) (string, error) {
		if v.status == http.StatusBadRequest && v.refusal.Outcome == "" {
			v.refusal = refusal{Error: v.host + " is of a release that only previews what it could also carry out"}
			return v.host, nil
		}
		return meaningOfOutcome(v)
	})
	r.body = sign(previewFormat, s.key, to.cluster, to.app, uint64(time.Now().UnixMilli())*slots, data)
	var done Done
	_, err = s.read(ctx, r, &done)
	return done.Result, err
}

// Ask sends a question, such as "board?round=3", and decodes the answer into v. It looks for an answer on which as many
// hosts agree as a command needs. But honest hosts disagree while the state is changing, so after three attempts in
// which all disagree, it trusts one of them. If [Session].Needed is set, it keeps trying until ctx ends instead.
func (s *Session) Ask(ctx context.Context, question string, v any) error {
	_, err := s.ask(ctx, question, v)
	return err
}

func (s *Session) ask(ctx context.Context, question string, into any) (hosts int, err error) {
	return s.read(ctx, s.request(http.MethodGet, "/ask/"+question, MaxAnswer+1, func(v *voice) (string, error) {
		if v.status == http.StatusOK && !json.Valid(v.body) {
			return "", errors.New("the response is not JSON")
		}
		return fmt.Sprint(v.status, " ", bft.Sum(bytes.TrimSpace(v.body))), nil
	}), into)
}

// readTries is how often hosts are asked for the same answer, if one voice will do.
const readTries = 3

// read sends a request that changes nothing, and returns how many hosts give the answer.
func (s *Session) read(ctx context.Context, r request, into any) (hosts int, err error) {
	if err := s.enoughHosts(r); err != nil {
		return 0, err
	}
	pause := pace.Backoff{Min: 10 * time.Millisecond, Max: maxPause}
	for ; ; r.round++ {
		h, err := s.panel.poll(ctx, r)
		voices := h.agreed
		// Among more voices than are needed, two honest ones differ.
		changing := s.Needed <= 0 && r.round+1 >= readTries && (r.lenient || len(h.voices) > r.needed)
		if voices == nil && err == nil && (changing || r.lenient && len(h.voices) == 1) {
			at := slices.IndexFunc(h.voices, func(v voice) bool { return v.status == http.StatusOK })
			voices = h.voices[max(at, 0):][:1]
		}
		switch {
		case voices != nil && voices[0].status == http.StatusOK:
			return len(voices), json.Unmarshal(voices[0].body, into)
		case voices != nil:
			return len(voices), refusedBy(voices)
		case err == nil:
			err = pause.Wait(ctx)
		}
		if err != nil {
			return 0, h.explain(err, r.needed)
		}
	}
}
