package votes

import (
	"context"
	"errors"
	"net/http"
	"time"

	"abad/api"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/node/spelling"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/server/form"
)

// PostProposal takes a value like POST /v1/values, and answers when the proposal is in the log.
func (s *Service) PostProposal(w *httpio.Reply, r *http.Request) error {
	wait, err := httpio.QueryWait(r)
	if err != nil {
		return err
	}
	name := r.PathValue("name")
	if err := spelling.Check(name); err != nil {
		return refusedProposal(name, err)
	}
	body, err := form.ReadValue(w, r, s.bodies, s.node.Limits().MaxValue)
	defer body.Cost.Release()
	if err != nil {
		return err
	}
	reserved := s.waiting.Reserve(w)
	if !reserved.Acquire(1) {
		return s.waiting.Full(httpio.ManyWait)
	}
	defer reserved.Release()
	if body.ID != nil {
		return httpio.Problemf(http.StatusBadRequest, `a proposal has no "id"`).WithHint("a node has one proposal for each name")
	}
	if len(body.Payload) > agree.MaxValue {
		return httpio.Problemf(http.StatusRequestEntityTooLarge, "the proposed value is over %d bytes", agree.MaxValue).
			WithHint("submit the longer value to the log, and propose its hash")
	}
	ctx, cancel := context.WithTimeoutCause(r.Context(), httpio.DefaultWait, errUndecided)
	defer cancel()
	_, err = s.node.Propose(ctx, name, body.Payload)
	if w.Taken = s.mayHaveActed(refusedProposal(name, err)); err != nil {
		if context.Cause(ctx) == errUndecided {
			return errUndecided
		}
		return refusedProposal(name, err)
	}
	return s.answerAgreement(w, r, name, wait)
}

var errUndecided = httpio.Problemf(http.StatusServiceUnavailable, "the proposal is not in the log after %s", httpio.DefaultWait).
	WithHint("it may still be committed; check again, or resend the same proposal")

// refusedProposal translates the errors of package agree for the API.
func refusedProposal(name string, err error) error {
	switch {
	case errors.Is(err, decision.ErrName):
		return httpio.Problemf(http.StatusBadRequest, "invalid agreement name %q", httpio.Short(name)).
			WithHint("a name has 1 to %d bytes of printable characters; type it instead of pasting it", decision.MaxName)
	case errors.Is(err, agree.ErrValue):
		return httpio.Problemf(http.StatusUnprocessableEntity, "the value is empty").WithHint("a value has at least one byte")
	case errors.Is(err, agree.ErrUnknown):
		return httpio.Problemf(http.StatusNotFound, "no agreement %q is known here", httpio.Short(name)).
			WithHint("a proposal opens it; the last %d are retained", agree.MaxKept)
	case errors.Is(err, agree.ErrProposed):
		return httpio.Problemf(http.StatusConflict, "this node has proposed another value on %q", httpio.Short(name)).WithCode(api.CodeAlreadySaid).
			WithHint("a proposal is final")
	case errors.Is(err, agree.ErrAgreed):
		return httpio.Problemf(http.StatusConflict, "agreement %q is already reached", httpio.Short(name)).WithCode(api.CodeAlreadyDecided).
			WithHint("use a new name for a new agreement")
	case errors.Is(err, agree.ErrTooMany):
		return httpio.Problemf(http.StatusTooManyRequests, "too many agreements are open").
			WithHint("a node can take part in %d open agreements", agree.MaxOpen).WithRetry()
	case errors.Is(err, logstore.ErrPruned):
		return httpio.Problemf(http.StatusServiceUnavailable, "this node could not read the whole log and cannot report agreements").WithCode(api.CodeUnsure).
			WithHint("ask another node")
	}
	return err
}

func (s *Service) GetAgreement(w *httpio.Reply, r *http.Request) error {
	wait, err := httpio.QueryWait(r)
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
func (s *Service) answerAgreement(w *httpio.Reply, r *http.Request, name string, wait time.Duration) error {
	err := s.watchers.WaitAtMost(w, r, wait, func(ctx context.Context) error {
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
	now, err := httpio.InTime(r.Context(), s.node.Status)
	if err != nil {
		return err
	}
	st.Name = nameAsAsked(r, st.Name)
	httpio.Answer(w, http.StatusOK, agreementDocument(st, now.Nodes-now.Faulty))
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
