package votes

import (
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"time"

	"abad/aba"
	"abad/api"
	"abad/bft"
	"abad/internal/httpio"
	"abad/internal/node/outcomes"
	"abad/internal/node/spelling"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
)

// PostVote casts this node's vote. The vote is durable before the answer.
func (s *Service) PostVote(w *httpio.Reply, r *http.Request) error {
	wait, err := httpio.QueryWait(r)
	if err != nil {
		return err
	}
	var in api.Vote
	if err := httpio.ReadSmall(w, r, &in, func() bool { return in.Vote != nil }, "vote", `send {"vote": true} or {"vote": false}`); err != nil {
		return err
	}
	name := r.PathValue("name")
	err = s.refusedVote(r.Context(), name, s.node.Vote(r.Context(), name, *in.Vote))
	if w.Taken = s.mayHaveActed(err); err != nil {
		return err
	}
	return s.answerDecision(w, r, name, wait)
}

// refusedVote explains why a vote does not count, and which vote does.
func (s *Service) refusedVote(ctx context.Context, name string, err error) error {
	if voted, is := errors.AsType[handover.VotedError](err); is {
		return httpio.Problemf(http.StatusConflict, "this node has voted %s on %q in an earlier era", yesNo(voted.Earlier), name).WithCode(api.CodeAlreadySaid).
			WithHint("a vote is final: vote %s again, or use another name", yesNo(voted.Earlier))
	}
	if doubt, is := errors.AsType[outcomes.DoubtError](err); is {
		hint := "start them and let their operators vote, then vote again; or use another name"
		if len(doubt.Awaited) == 0 {
			hint = "run abad member renew at the members, or use another name"
		}
		return httpio.Problemf(http.StatusServiceUnavailable, "%q may have been decided before protocol version 2, and waits for %s", httpio.Short(name), doubt.Awaits()).WithCode(api.CodeUnsure).
			WithHint("%s", hint)
	}
	if !errors.Is(err, decision.ErrVoted) && !errors.Is(err, decision.ErrDecided) {
		return refusedDecision(name, err)
	}
	st, known := s.node.Decision(ctx, name)
	if known != nil {
		return known
	}
	if errors.Is(err, decision.ErrVoted) {
		vote, _ := st.Vote.Single()
		return httpio.Problemf(http.StatusConflict, "this node has voted %s on %q", yesNo(vote), name).WithCode(api.CodeAlreadySaid).
			WithHint("a vote is final: peers may already have it")
	}
	return httpio.Problemf(http.StatusConflict, "decision %q is already made: %s", name, yesNo(st.Value)).WithCode(api.CodeAlreadyDecided).
		WithHint("the votes of other nodes sufficed; use a new name for a new decision")
}

// refusedDecision translates the errors of package decision for the API.
func refusedDecision(name string, err error) error {
	switch {
	case errors.Is(err, decision.ErrName):
		return httpio.Problemf(http.StatusBadRequest, "invalid decision name %q", httpio.Short(name)).
			WithHint("a name has 1 to %d bytes of printable characters; type it instead of pasting it", decision.MaxName)
	case errors.Is(err, decision.ErrUnknown):
		return httpio.Problemf(http.StatusNotFound, "no decision %q is known here", httpio.Short(name)).
			WithHint("a vote opens it")
	case errors.Is(err, decision.ErrPruned):
		return httpio.Problemf(http.StatusGone, "decision %q was made, and pruned on this node", httpio.Short(name)).WithCode(api.CodePruned).
			WithHint("another node may have it; use a new name for a new decision")
	case errors.Is(err, decision.ErrTooMany):
		return httpio.Problemf(http.StatusTooManyRequests, "too many decisions are open").
			WithHint("a node can have votes in %d open decisions; the list of decisions shows what they wait for", decision.MaxVotes).WithRetry()
	case errors.Is(err, decision.ErrSilent):
		return httpio.Problemf(http.StatusServiceUnavailable, "the node has lost its store and may have voted on %q before", httpio.Short(name)).WithCode(api.CodeUnsure).
			WithHint("its peers decide without it; it adopts their decision and never votes on it again")
	}
	return err
}

func (s *Service) GetDecision(w *httpio.Reply, r *http.Request) error {
	wait, err := httpio.QueryWait(r)
	if err != nil {
		return err
	}
	return s.answerDecision(w, r, r.PathValue("name"), wait)
}

// answerDecision returns the state of a decision. If the request asks for it, it first waits for
// the decision.
func (s *Service) answerDecision(w *httpio.Reply, r *http.Request, name string, wait time.Duration) error {
	if err := spelling.Check(name); err != nil {
		return refusedDecision(name, err)
	}
	err := s.watchers.WaitAtMost(w, r, wait, func(ctx context.Context) error {
		_, err := s.node.WaitDecision(ctx, name)
		return err
	})
	if err != nil {
		return refusedDecision(name, err)
	}
	st, err := s.node.Decision(r.Context(), name)
	if err != nil {
		return refusedDecision(name, err)
	}
	of, err := s.identity(r.Context())
	if err != nil {
		return err
	}
	st.Name = nameAsAsked(r, st.Name)
	httpio.Answer(w, http.StatusOK, of.document(st))
	return nil
}

const (
	pageDecisions    = 100
	maxPageDecisions = 1000 // about half a megabyte
)

func (s *Service) ListDecisions(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "from", "limit")
	if err != nil {
		return err
	}
	from, err := httpio.ParseCount(q, "from", 0)
	if err != nil {
		return err
	}
	limit, err := httpio.ParseCount(q, "limit", pageDecisions)
	if err != nil {
		return err
	}
	list, total, err := s.node.Decisions(r.Context(), from, max(1, min(limit, maxPageDecisions)))
	if err != nil {
		return err
	}
	of, err := s.identity(r.Context())
	if err != nil {
		return err
	}
	page := api.Decisions{Decisions: make([]api.Decision, len(list)), Next: from + len(list), Total: total}
	for i, st := range list {
		page.Decisions[i] = of.document(st)
	}
	return httpio.AnswerLong(w, page)
}

// PruneDecision deletes a certified decision.
func (s *Service) PruneDecision(w *httpio.Reply, r *http.Request) error {
	if _, err := httpio.Query(r); err != nil {
		return err
	}
	name := r.PathValue("name")
	if err := spelling.Check(name); err != nil {
		return refusedDecision(name, err)
	}
	st, err := s.node.Decision(r.Context(), name)
	if err == nil && len(st.Certificate) == 0 {
		return httpio.Problemf(http.StatusConflict, "decision %q is not yet made and certified on this node", name).WithCode(api.CodeUncertified).
			WithHint("an open decision cannot be pruned: this node may have to finish it")
	}
	if err == nil {
		err = s.node.PruneDecision(r.Context(), name)
		w.Taken = s.mayHaveActed(refusedDecision(name, err))
	}
	if err != nil {
		return refusedDecision(name, err)
	}
	httpio.SetHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// cluster identifies the cluster in the answers.
type cluster struct {
	id     bft.Hash
	needed int
	keyIn  func(era uint64) []byte
}

func (s *Service) identity(ctx context.Context) (cluster, error) {
	st, err := httpio.InTime(ctx, s.node.Status)
	return cluster{st.Cluster, st.Nodes - st.Faulty, s.node.KeyIn}, err
}

func (c cluster) document(st decision.Status) api.Decision {
	d := api.Decision{
		Name: st.Name, State: string(st.State), Votes: st.Voters, Needed: c.needed, Rounds: st.Rounds, Coins: st.Coins,
	}
	if st.Vote != aba.None {
		vote := st.Vote == aba.One
		d.Vote = &vote
	}
	if st.State == decision.Done {
		d.Value = &st.Value
	}
	if len(st.Certificate) > 0 {
		d.Proof = &api.DecisionProof{Cluster: c.id, Era: st.Era, Key: hex.EncodeToString(c.keyIn(st.Era)), Certificate: hex.EncodeToString(st.Certificate)}
	}
	return d
}

func yesNo(v bool) string {
	if v {
		return "yes"
	}
	return "no"
}
