package auth

import (
	"errors"
	"io"
	"net/http"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/base/text"
	"abad/internal/httpio"
)

// TokenListsPath needs only the role read, also for POST: a list proves itself.
const TokenListsPath = "/v1/token-lists"

func (g *Guard) GetTokenLists(r *http.Request) (any, error) {
	waiting := g.conf.Issuers.Await(r.Context()) != nil // first, so that the lists are at least as new
	return api.TokenLists{Lists: g.conf.Issuers.Lists().Signed(), Waiting: waiting}, nil
}

// PostTokenLists lets a member revoke a token at once, and while its own node is down.
func (g *Guard) PostTokenLists(w *httpio.Reply, r *http.Request) error {
	const most = 2 * access.MaxTokenList // one list in base64
	data, err := io.ReadAll(io.LimitReader(w.Body(), most+1))
	if len(data) > most {
		return httpio.Problemf(http.StatusRequestEntityTooLarge, "the body is over %d bytes", most).WithHint("send one list at a time")
	}
	if err != nil {
		return httpio.CutOff(err)
	}
	var in api.TokenLists
	if err := text.StrictJSON(data, &in); err != nil {
		return httpio.Problemf(http.StatusBadRequest, "the body has no lists of tokens: %s", httpio.Short(err.Error())).WithHint("abad token remove sends them")
	}
	switch err := g.conf.Issuers.Take(r.Context(), in.Lists); {
	case errors.Is(err, access.ErrTokenList):
		return httpio.Problemf(http.StatusBadRequest, "%v", err).WithHint("abad token remove sends such lists")
	case err != nil:
		w.Taken = true // the lists are in force, though not on the disk
		return err
	}
	httpio.SetHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}
