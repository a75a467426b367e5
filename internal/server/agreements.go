package server

import (
	"context"
	"errors"
	"net/http"
	"time"

	"abad/internal/node/spelling"

	"abad/api"
	"abad/internal/log/logstore"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
)

// postProposal takes a value like postValue, and answers when the proposal is in the log.
func (s *votesService) postProposal(w *reply, r *http.Request) error {
	wait, err := queryWait(r)
	if err != nil {
		return err
	}
	name := r.PathValue("name")
	if err := spelling.Check(name); err != nil {
		return refusedProposal(name, err)
	}
	body, err := readValue(w, r, s.bodies, s.node.Limits().MaxValue)
	defer body.cost.release()
	if err != nil {
		return err
	}
	reserved := s.waiting.reserve(w)
	if !reserved.acquire(1) {
		return s.waiting.full(manyWait)
	}
	defer reserved.release()
	if body.id != nil {
		return problemf(http.StatusBadRequest, `a proposal has no "id"`).withHint("a node has one proposal for each name")
	}
	if len(body.payload) > agree.MaxValue {
		return problemf(http.StatusRequestEntityTooLarge, "the proposed value is over %d bytes", agree.MaxValue).
			withHint("submit the longer value to the log, and propose its hash")
	}
	ctx, cancel := context.WithTimeoutCause(r.Context(), defaultWait, errUndecided)
	defer cancel()
	_, err = s.node.Propose(ctx, name, body.payload)
	if w.taken = s.mayHaveActed(refusedProposal(name, err)); err != nil {
		if context.Cause(ctx) == errUndecided {
			return errUndecided
		}
		return refusedProposal(name, err)
	}
	return s.answerAgreement(w, r, name, wait)
}

var errUndecided = problemf(http.StatusServiceUnavailable, "the proposal is not in the log after %s", defaultWait).
	withHint("it may still be committed; check again, or resend the same proposal")

// refusedProposal translates the errors of package agree for the API.
func refusedProposal(name string, err error) error {
	switch {
	case errors.Is(err, decision.ErrName):
		return problemf(http.StatusBadRequest, "invalid agreement name %q", short(name)).
			withHint("a name has 1 to %d bytes of printable characters; type it instead of pasting it", decision.MaxName)
	case errors.Is(err, agree.ErrValue):
		return problemf(http.StatusUnprocessableEntity, "the value is empty").withHint("a value has at least one byte")
	case errors.Is(err, agree.ErrUnknown):
		return problemf(http.StatusNotFound, "no agreement %q is known here", short(name)).
			withHint("a proposal opens it; the last %d are retained", agree.MaxKept)
	case errors.Is(err, agree.ErrProposed):
		return problemf(http.StatusConflict, "this node has proposed another value on %q", short(name)).withCode(api.CodeAlreadySaid).
			withHint("a proposal is final")
	case errors.Is(err, agree.ErrAgreed):
		return problemf(http.StatusConflict, "agreement %q is already reached", short(name)).withCode(api.CodeAlreadyDecided).
			withHint("use a new name for a new agreement")
	case errors.Is(err, agree.ErrTooMany):
		return problemf(http.StatusTooManyRequests, "too many agreements are open").
			withHint("a node can take part in %d open agreements", agree.MaxOpen).withRetry()
	case errors.Is(err, logstore.ErrPruned):
		return problemf(http.StatusServiceUnavailable, "this node could not read the whole log and cannot report agreements").withCode(api.CodeUnsure).
			withHint("ask another node")
	}
	return err
}

func (s *votesService) getAgreement(w *reply, r *http.Request) error {
	wait, err := queryWait(r)
	if err != nil {
		return err
	}
	name := r.PathValue("name")
	if err := spelling.Check(name); err != nil {
		return refusedProposal(name, err)
	}
	return s.answerAgreement(w, r, name, wait)
}

// answerAgreement returns the state of an agreement. If the request asks for it, it first waits for
// the agreement.
func (s *votesService) answerAgreement(w *reply, r *http.Request, name string, wait time.Duration) error {
	err := s.watchers.waitAtMost(w, r, wait, func(ctx context.Context) error {
		_, err := s.node.WaitAgreement(ctx, name)
		return err
	})
	if err != nil {
		return refusedProposal(name, err)
	}
	st, err := s.node.Agreement(name)
	if err != nil {
		return refusedProposal(name, err)
	}
	now, err := inTime(r.Context(), s.node.Status)
	if err != nil {
		return err
	}
	st.Name = nameAsAsked(r, st.Name)
	answer(w, http.StatusOK, agreementDocument(st, now.Nodes-now.Faulty))
	return nil
}

func agreementDocument(st agree.Agreement, needed int) api.Agreement {
	document := api.Agreement{
		Name: st.Name, State: "open", Needed: needed, Value: st.Value, For: st.For, At: api.Position(st.At),
	}
	if st.Agreed {
		document.State = "agreed"
	}
	for _, e := range st.Proposals {
		document.Proposals = append(document.Proposals, api.Proposal(e))
	}
	return document
}
