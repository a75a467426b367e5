package votes

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"strings"

	"abad/api"
	"abad/internal/httpio"
	"abad/internal/node/attester"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
	"abad/internal/server/form"
)

// PostStatement takes a value like POST /v1/values, and says for this node that the topic is this value.
func (s *Service) PostStatement(w *httpio.Reply, r *http.Request) error {
	body, err := form.ReadValue(w, r, s.bodies, s.node.Limits().MaxValue)
	defer body.Cost.Release()
	if err != nil {
		return err
	}
	name := r.PathValue("name")
	switch {
	case !strings.HasPrefix(name, w.Topics):
		return httpio.Problemf(http.StatusForbidden, "token %q attests only topics that begin with %q", w.Who, w.Topics).
			WithHint("the role operate can attest any topic")
	case body.ID != nil:
		return httpio.Problemf(http.StatusBadRequest, `a statement has no "id"`).WithHint("a node attests one value per topic")
	case len(body.Payload) > attest.MaxValue:
		return httpio.Problemf(http.StatusRequestEntityTooLarge, "the value is over %d bytes", attest.MaxValue).
			WithHint("attest the hash of a longer value")
	}
	if _, err := httpio.QueryWait(r); err != nil {
		return err
	}
	err = refusedStatement(name, s.node.Attest(name, body.Payload))
	if w.Taken = s.mayHaveActed(err); err != nil {
		return err
	}
	return s.GetAttestation(w, r)
}

// refusedStatement translates the errors of package attest for the API.
func refusedStatement(name string, err error) error {
	switch {
	case errors.Is(err, decision.ErrName):
		return httpio.Problemf(http.StatusBadRequest, "invalid topic name %q", httpio.Short(name)).
			WithHint("a topic has 1 to %d bytes of printable characters; type it instead of pasting it", decision.MaxName)
	case errors.Is(err, attest.ErrValue):
		return httpio.Problemf(http.StatusUnprocessableEntity, "the value is empty").WithHint("a value has at least one byte")
	case errors.Is(err, attest.ErrSaid):
		return httpio.Problemf(http.StatusConflict, "this node has attested another value on %q", httpio.Short(name)).WithCode(api.CodeAlreadySaid).
			WithHint("an attestation is final")
	case errors.Is(err, attest.ErrUnknown):
		return httpio.Problemf(http.StatusNotFound, "no reachable node has attested anything on %q", httpio.Short(name)).
			WithHint("the first node that attests a value on a topic opens it")
	}
	return err
}

// GetAttestation returns what the nodes say on a topic. If the request asks for it, it first waits
// for a certificate.
func (s *Service) GetAttestation(w *httpio.Reply, r *http.Request) error {
	wait, err := httpio.QueryWait(r)
	if err != nil {
		return err
	}
	name, look := r.PathValue("name"), s.node.Attestation
	if wait > 0 {
		look = s.node.WaitAttestation
	}
	var st attester.Attestation
	err = s.watchers.WaitAtMost(w, r, cmp.Or(wait, httpio.MaxWait), func(ctx context.Context) (err error) {
		st, err = look(ctx, name)
		return err
	})
	if err == nil && st.Said == nil && st.Others == nil && st.Certificate == nil {
		err = attest.ErrUnknown
	}
	if err != nil {
		return refusedStatement(name, err)
	}
	now, err := httpio.InTime(r.Context(), s.node.Status)
	if err != nil {
		return err
	}
	st.Topic = nameAsAsked(r, st.Topic)
	httpio.Answer(w, http.StatusOK, attestationDocument(st, now.Faulty+1))
	return nil
}

func attestationDocument(st attester.Attestation, needed int) api.Attestation {
	document := api.Attestation{
		Topic: st.Topic, State: "open", Needed: needed, Said: st.Said, Value: st.Value, Certificate: hex.EncodeToString(st.Certificate),
	}
	if st.Certificate != nil {
		document.State = "attested"
	}
	for _, s := range st.Others {
		document.Others = append(document.Others, api.Statement{Node: s.Node, Value: s.Value})
	}
	return document
}
