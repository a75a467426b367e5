package server

import (
	"errors"
	"io"
	"net/http"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/base/text"
)

// tokenListsPath needs only the role read, also for POST: a list proves itself.
const tokenListsPath = "/v1/token-lists"

func (g *guard) getTokenLists(r *http.Request) (any, error) {
	waiting := g.conf.Issuers.Await(r.Context()) != nil // first, so that the lists are at least as new
	return api.TokenLists{Lists: g.conf.Issuers.Lists().Signed(), Waiting: waiting}, nil
}

// postTokenLists lets a member revoke a token at once, and while its own node is down.
func (g *guard) postTokenLists(w *reply, r *http.Request) error {
	const most = 2 * access.MaxTokenList // one list in base64
	data, err := io.ReadAll(io.LimitReader(w.Body(), most+1))
	if len(data) > most {
		return problemf(http.StatusRequestEntityTooLarge, "the body is over %d bytes", most).withHint("send one list at a time")
	}
	if err != nil {
		return cutOff(err)
	}
	var in api.TokenLists
	if err := text.StrictJSON(data, &in); err != nil {
		return problemf(http.StatusBadRequest, "the body has no lists of tokens: %s", short(err.Error())).withHint("abad token remove sends them")
	}
	switch err := g.conf.Issuers.Take(r.Context(), in.Lists); {
	case errors.Is(err, access.ErrTokenList):
		return problemf(http.StatusBadRequest, "%v", err).withHint("abad token remove sends such lists")
	case err != nil:
		w.taken = true // the lists are in force, though not on the disk
		return err
	}
	setHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}
