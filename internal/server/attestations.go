package server

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"strings"

	"abad/internal/node/attester"

	"abad/api"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
)

// postStatement takes a value like postValue, and says for this node that the topic is this value.
func (s *votesService) postStatement(w *reply, r *http.Request) error {
	body, err := readValue(w, r, s.bodies, s.node.Limits().MaxValue)
	defer body.cost.release()
	if err != nil {
		return err
	}
	name := r.PathValue("name")
	switch {
	case !strings.HasPrefix(name, w.topics):
		return problemf(http.StatusForbidden, "token %q attests only topics that begin with %q", w.who, w.topics).
			withHint("the role operate can attest any topic")
	case body.id != nil:
		return problemf(http.StatusBadRequest, `a statement has no "id"`).withHint("a node attests one value per topic")
	case len(body.payload) > attest.MaxValue:
		return problemf(http.StatusRequestEntityTooLarge, "the value is over %d bytes", attest.MaxValue).
			withHint("attest the hash of a longer value")
	}
	if _, err := queryWait(r); err != nil {
		return err
	}
	err = refusedStatement(name, s.node.Attest(name, body.payload))
	if w.taken = s.mayHaveActed(err); err != nil {
		return err
	}
	return s.getAttestation(w, r)
}

// refusedStatement translates the errors of package attest for the API.
func refusedStatement(name string, err error) error {
	switch {
	case errors.Is(err, decision.ErrName):
		return problemf(http.StatusBadRequest, "invalid topic name %q", short(name)).
			withHint("a topic has 1 to %d bytes of printable characters; type it instead of pasting it", decision.MaxName)
	case errors.Is(err, attest.ErrValue):
		return problemf(http.StatusUnprocessableEntity, "the value is empty").withHint("a value has at least one byte")
	case errors.Is(err, attest.ErrSaid):
		return problemf(http.StatusConflict, "this node has attested another value on %q", short(name)).withCode(api.CodeAlreadySaid).
			withHint("an attestation is final")
	case errors.Is(err, attest.ErrUnknown):
		return problemf(http.StatusNotFound, "no reachable node has attested anything on %q", short(name)).
			withHint("the first node that attests a value on a topic opens it")
	}
	return err
}

// getAttestation returns what the nodes say on a topic. If the request asks for it, it first waits
// for a certificate.
func (s *votesService) getAttestation(w *reply, r *http.Request) error {
	wait, err := queryWait(r)
	if err != nil {
		return err
	}
	name, look := r.PathValue("name"), s.node.Attestation
	if wait > 0 {
		look = s.node.WaitAttestation
	}
	var st attester.Attestation
	err = s.watchers.waitAtMost(w, r, cmp.Or(wait, maxWait), func(ctx context.Context) (err error) {
		st, err = look(ctx, name)
		return err
	})
	if err == nil && st.Said == nil && st.Others == nil && st.Certificate == nil {
		err = attest.ErrUnknown
	}
	if err != nil {
		return refusedStatement(name, err)
	}
	now, err := inTime(r.Context(), s.node.Status)
	if err != nil {
		return err
	}
	st.Topic = nameAsAsked(r, st.Topic)
	answer(w, http.StatusOK, attestationDocument(st, now.Faulty+1))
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
