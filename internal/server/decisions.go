package server

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"abad/aba"
	"abad/api"
	"abad/bft"
	"abad/internal/decision"
	"abad/internal/node"
)

// postVote casts this node's vote. The vote is durable before the answer.
func (s *Server) postVote(w *reply, r *http.Request) error {
	wait, err := queryWait(r)
	if err != nil {
		return err
	}
	vote, err := readVote(w, r)
	if err != nil {
		return err
	}
	name := r.PathValue("name")
	if err := s.conf.Node.Vote(r.Context(), name, vote); err != nil {
		return s.refusedVote(r.Context(), name, err)
	}
	return s.answerDecision(w, r, name, wait)
}

func readVote(w http.ResponseWriter, r *http.Request) (bool, error) {
	var in api.Vote
	if err := readSmall(w, r, &in, func() bool { return in.Vote != nil }, "vote", `send {"vote": true} or {"vote": false}`); err != nil {
		return false, err
	}
	return *in.Vote, nil
}

// readSmall reads a JSON document of a few members.
func readSmall(w http.ResponseWriter, r *http.Request, document any, valid func() bool, what, hint string) error {
	const most = 1 << 10 // with a lot of white space
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, most))
	if err != nil {
		return cutOff(err, problemf(http.StatusRequestEntityTooLarge, "the %s is over %d bytes", what, most).withHint("%s", hint))
	}
	if err := unmarshal(data, document); err != nil || !valid() {
		return problemf(http.StatusBadRequest, "the body is not a %s: %q", what, short(string(data))).withHint("%s", hint)
	}
	return nil
}

var errJSON = errors.New("not one JSON document in UTF-8")

// unmarshal decodes exactly one JSON document. Unknown members are errors.
func unmarshal(data []byte, document any) error {
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()
	if err := dec.Decode(document); err != nil {
		return err
	}
	if _, err := dec.Token(); err != io.EOF || !utf8.Valid(data) {
		return errJSON
	}
	return nil
}

// refusedVote explains why a vote does not count, and which vote does.
func (s *Server) refusedVote(ctx context.Context, name string, err error) error {
	switch {
	case errors.Is(err, decision.ErrVoted):
		st, known := s.conf.Node.Decision(ctx, name)
		if known != nil {
			return known
		}
		vote, _ := st.Vote.Single()
		return problemf(http.StatusConflict, "this node has voted %s on %q", yesNo(vote), name).
			withHint("a vote is final: others may have it already")
	case errors.Is(err, decision.ErrDecided):
		st, known := s.conf.Node.Decision(ctx, name)
		if known != nil {
			return known
		}
		return problemf(http.StatusConflict, "decision %q is made: %s", name, yesNo(st.Value)).
			withHint("the others were enough; take another name for another decision")
	}
	return refusedDecision(name, err)
}

// refusedDecision translates the errors of package decision for the API.
func refusedDecision(name string, err error) error {
	switch {
	case errors.Is(err, decision.ErrName):
		return problemf(http.StatusBadRequest, "no decision can be named %q", short(name)).
			withHint("a name has 1 to %d bytes of printable characters; type it instead of pasting it", decision.MaxName)
	case errors.Is(err, decision.ErrUnknown):
		return problemf(http.StatusNotFound, "no decision %q is known here", short(name)).
			withHint("a vote opens it")
	case errors.Is(err, decision.ErrPruned):
		return problemf(http.StatusGone, "decision %q was made, and pruned on this node", short(name)).
			withHint("another node may have it; take another name for another decision")
	case errors.Is(err, decision.ErrTooMany):
		p := problemf(http.StatusTooManyRequests, "too many decisions are open").
			withHint("a node may have voted in %d that are not decided; their list shows what they wait for", decision.MaxVotes)
		p.retry = true
		return p
	case errors.Is(err, decision.ErrSilent):
		return problemf(http.StatusServiceUnavailable, "the node has lost its store and may have voted on %q before", short(name)).
			withHint("the others decide without it; it follows what they decide, and never votes again")
	}
	return err
}

func (s *Server) getDecision(w *reply, r *http.Request) error {
	wait, err := queryWait(r)
	if err != nil {
		return err
	}
	return s.answerDecision(w, r, r.PathValue("name"), wait)
}

// waitAtMost waits with f until a client has what it asked for, but not longer than it wants to wait.
func (s *Server) waitAtMost(w *reply, r *http.Request, wait time.Duration, f func(context.Context) error) error {
	if wait == 0 {
		return nil
	}
	reserved := s.watchers.reserve(w)
	if !reserved.acquire(1) {
		return s.watchers.full("too many requests are waiting on this node")
	}
	defer reserved.release()
	ctx, cancel := context.WithTimeout(r.Context(), wait)
	defer cancel()
	err := f(ctx)
	if r.Context().Err() == nil && errors.Is(err, context.DeadlineExceeded) {
		return nil
	}
	return err
}

// answerDecision returns the state of a decision. If the request asks for it, it first waits for
// the decision.
func (s *Server) answerDecision(w *reply, r *http.Request, name string, wait time.Duration) error {
	if err := node.CheckName(name); err != nil {
		return refusedDecision(name, err)
	}
	err := s.waitAtMost(w, r, wait, func(ctx context.Context) error {
		_, err := s.conf.Node.WaitDecision(ctx, name)
		return err
	})
	if err != nil {
		return refusedDecision(name, err)
	}
	st, err := s.conf.Node.Decision(r.Context(), name)
	if err != nil {
		return refusedDecision(name, err)
	}
	of, err := s.identity(r.Context())
	if err != nil {
		return err
	}
	st.Name = nameAsAsked(r, st.Name)
	answer(w, http.StatusOK, of.document(st))
	return nil
}

// nameAsAsked returns the name for an answer. Released clients in Go refuse an answer with another spelling than their own.
func nameAsAsked(r *http.Request, name string) string {
	if strings.HasPrefix(r.UserAgent(), "Go-http-client/") {
		return r.PathValue("name")
	}
	return name
}

const (
	pageDecisions    = 100
	maxPageDecisions = 1000 // about half a megabyte
)

func (s *Server) listDecisions(w *reply, r *http.Request) error {
	q, err := query(r, "from", "limit")
	if err != nil {
		return err
	}
	from, err := parseCount(q, "from", 0)
	if err != nil {
		return err
	}
	limit, err := parseCount(q, "limit", pageDecisions)
	if err != nil {
		return err
	}
	list, total, err := s.conf.Node.Decisions(r.Context(), from, max(1, min(limit, maxPageDecisions)))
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
	answer(w, http.StatusOK, page)
	return nil
}

// pruneDecision deletes a certified decision.
func (s *Server) pruneDecision(w *reply, r *http.Request) error {
	if _, err := query(r); err != nil {
		return err
	}
	name := r.PathValue("name")
	if err := node.CheckName(name); err != nil {
		return refusedDecision(name, err)
	}
	st, err := s.conf.Node.Decision(r.Context(), name)
	if err == nil && len(st.Certificate) == 0 {
		return problemf(http.StatusConflict, "decision %q is not made and certified here", name).
			withHint("what is open cannot be forgotten: this node may have to finish it")
	}
	if err == nil {
		err = s.conf.Node.PruneDecision(r.Context(), name)
	}
	if err != nil {
		return refusedDecision(name, err)
	}
	setHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// parseCount parses a parameter that is a number from 0 up.
func parseCount(q url.Values, name string, otherwise int) (int, error) {
	if !q.Has(name) {
		return otherwise, nil
	}
	n, err := strconv.ParseUint(q.Get(name), 10, 31)
	if err != nil {
		return 0, problemf(http.StatusBadRequest, "%s=%s: is not a number", name, short(q.Get(name)))
	}
	return int(n), nil
}

// queryWait returns the parameter of requests that have no other.
func queryWait(r *http.Request) (time.Duration, error) {
	q, err := query(r, "wait")
	if err != nil {
		return 0, err
	}
	return parseWait(q)
}

// parseWait returns how long to wait for an answer. By default that is 0.
func parseWait(q url.Values) (time.Duration, error) {
	if !q.Has("wait") {
		return 0, nil
	}
	d, err := time.ParseDuration(q.Get("wait"))
	if err != nil || d < 0 || d > maxWait {
		return 0, problemf(http.StatusBadRequest, "wait=%s: is not a duration up to %s", short(q.Get("wait")), maxWait).
			withHint("write it like 30s, 500ms or 2m")
	}
	return d, nil
}

// cluster identifies the cluster in the answers.
type cluster struct {
	id     bft.Hash
	needed int
	key    string
}

func (s *Server) identity(ctx context.Context) (cluster, error) {
	st, err := s.status(ctx)
	return cluster{st.Cluster, st.Nodes - st.Faulty, hex.EncodeToString(s.source.PublicKey())}, err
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
		d.Proof = &api.DecisionProof{Cluster: c.id, Era: st.Era, Key: c.key, Certificate: hex.EncodeToString(st.Certificate)}
	}
	return d
}

func yesNo(v bool) string {
	if v {
		return "yes"
	}
	return "no"
}
