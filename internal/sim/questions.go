package sim

import (
	"errors"
	"fmt"
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/chain"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
)

// drawQuestions draws the names on which the nodes vote, if they do.
func (w *world) drawQuestions() {
	d := newDice(w.seed ^ 0x4a2d)
	for i := range w.plan.questions {
		w.questions = append(w.questions, question{name: fmt.Sprint("question ", i), delay: w.drawDelay(d), said: make([]said, w.n)})
	}
}

// question returns the number of a question.
func (w *world) question(name string) int {
	return slices.IndexFunc(w.questions, func(q question) bool { return q.name == name })
}

// vote lets random nodes vote on a random question. Faulty ones may forge its outcome.
func (w *world) vote() {
	if len(w.questions) == 0 {
		return
	}
	number := w.dice.below(len(w.questions))
	for range 1 + w.dice.below(2*w.n) {
		n := w.nodes[w.dice.below(w.n)]
		if n.vote(number); n.liar != nil && w.dice.oneIn(4) {
			n.liar.forgeOutcome(w.questions[number].name)
		}
	}
	if w.dice.oneIn(4) {
		w.askResults()
	}
}

// vote lets the node's operator propose a value, and vote. Of three questions, all vote yes on the second, and no on the third.
func (n *node) vote(number int) {
	if n.r == nil || !n.begun {
		return
	}
	n.propose(number)
	q := &n.w.questions[number]
	v := number%3 == 1 || number%3 == 0 && n.w.dice.flip()
	if number%3 == 0 && q.delay.divides {
		v = n.id%2 == 0
	}
	if refusal, is := errors.AsType[handover.VotedError](n.disk.stances[q.name].Repeats(q.name, v)); is {
		v = refusal.Earlier // the operator does as told
	}
	if !n.correct() || n.disk.stances[q.name].MayVote(v, n.rules(), n.weigh(q.name)) {
		n.voteFor(q, v)
	} else {
		n.step()
	}
}

func (n *node) voteFor(q *question, v bool) {
	err := n.try(func() error { return n.r.Decide(n.now(), decision.Vote{Name: q.name, Value: v}) })
	switch {
	case err == nil && n.correct():
		q.votes |= aba.Of(v)
	case !errors.Is(err, decision.ErrVoted) && !errors.Is(err, decision.ErrDecided) && !errors.Is(err, decision.ErrSilent):
		n.sound(err, "vote on %q", q.name)
	}
	n.step()
}

// voteAll lets all nodes vote on everything, so that every question is decided. A node that
// does not take part yet votes when it does.
func (w *world) voteAll() {
	w.ballot = true
	for _, n := range w.nodes {
		n.voteOnAll()
	}
}

func (n *node) voteOnAll() {
	for number := range n.w.questions {
		n.vote(number)
	}
}

// voteAgain repeats the votes that the node has refused while it was in doubt, and reports whether it casts any.
func (n *node) voteAgain() (some bool) {
	for number, q := range n.w.questions {
		if !n.hasVoted(q.name) && n.disk.stances[q.name].InDoubt(handover.Verdict{}) {
			n.vote(number)
			some = some || n.hasVoted(q.name)
		}
	}
	return some
}

// decide gives the one-shot decisions an input that cannot be wrong.
func (n *node) decide(in decision.In) {
	err := n.try(func() error { return n.r.Decide(n.now(), in) })
	n.sound(err, "%T", in)
}

// sendDecisions sends messages of one-shot decisions. They are kept for peers whose link is
// down, until the result is certified.
func (n *node) sendDecisions(list []bft.Envelope[decision.Msg]) {
	for _, e := range list {
		if n.correct() {
			n.w.saidOfQuestion(n, &e.Msg)
		}
		n.spoken = append(n.spoken, e)
		for id := range n.peers {
			n.sendDecision(bft.ID(id), e)
		}
		n.releaseHeld(e.Msg)
	}
}

// sendDecision sends a peer a message of a one-shot decision. A faulty node tells one half of the
// nodes the opposite, and gives them bad shares.
func (n *node) sendDecision(to bft.ID, e bft.Envelope[decision.Msg]) {
	if to == n.id || e.To != bft.Everyone && e.To != to || !n.peers[to].up || n.late(to, e.Msg) || n.holdsBack(to, e) {
		return
	}
	if n.liar != nil {
		if n.liar.mute {
			return
		}
		if _, single := e.Msg.ABA.Values.Single(); single && n.liar.half[to] {
			e.Msg.ABA.Values = aba.Both &^ e.Msg.ABA.Values
		}
		if len(e.Msg.Cert) > 0 && n.liar.half[to] {
			e.Msg.Cert = n.signer().Sign(nil)
		}
	}
	n.w.words = append(n.w.words, e.Msg)
	n.w.send(event{kind: evDecision, from: uint8(n.id), to: uint8(to), ref: int32(len(n.w.words) - 1)})
}

// hearDecision handles a peer's message about a one-shot decision.
func (n *node) hearDecision(from bft.ID, msg decision.Msg) {
	n.call(func() { n.r.HandleDecision(n.now(), n.place(from), msg) })
}

// finishQuestions stores results, and deletes what led to them.
func (n *node) finishQuestions(results []decision.Result) {
	for _, r := range results {
		n.w.decided(n, r)
		n.disk.results = append(n.disk.results, r)
		n.disk.votes = slices.DeleteFunc(n.disk.votes, func(e decision.Entry) bool { return e.Name == r.Name })
		n.spoken = slices.DeleteFunc(n.spoken, func(e bft.Envelope[decision.Msg]) bool { return e.Msg.Name == r.Name })
	}
}

// result returns the last result on a name that the node has stored with its certificate.
func (d *disk) result(name string) (r decision.Result, known bool) {
	for _, r := range slices.Backward(d.results) {
		if r.Name == name {
			return r, true
		}
	}
	return r, false
}

// storedResult is the archive of the decisions. A result has no certificate if only the log has it.
func (n *node) storedResult(name string) (decision.Result, bool) {
	r, known := n.disk.result(name)
	o, logged := n.disk.outcome(outcome.Topic{Kind: outcome.Vote, Name: name})
	return outcome.Prevailing(r, known, o, logged)
}

// restoreQuestions brings back results and votes.
func (n *node) restoreQuestions() {
	for _, stored := range n.disk.results {
		if r, _ := n.storedResult(stored.Name); r.Closed() {
			n.decide(decision.Known{Result: r})
		}
	}
	for _, e := range n.disk.votes {
		err := n.try(func() error { return n.r.ReplayVote(n.now(), e) })
		n.sound(err, "replay of a vote on %q", e.Name)
	}
}

// askResults lets nodes ask their peers for results that they lack, because the peers have
// deleted the votes. It reports whether anybody has got any further.
func (w *world) askResults() (learned bool) {
	for _, n := range w.nodes {
		if !n.begun || !n.correct() || len(w.questions) == 0 {
			continue
		}
		ask := n.askResult
		if n.readsOutcomes() {
			ask = n.gatherResult
			if n.runErrands() || w.ballot && n.voteAgain() {
				n.step()
				learned = true
			}
		}
		for _, name := range n.wanted() {
			if r, proved := ask(name); proved {
				n.decide(decision.Known{Result: r})
				n.step()
				learned = true
			}
		}
	}
	return learned
}

// wanted returns the names to ask for. A node that has lost its disk may never hear of a name, or restart between the outcome
// and its certificate. Then it asks because a client waits.
func (n *node) wanted() []string {
	names := n.r.Decisions().Unfinished()
	for _, q := range n.w.questions {
		st, heard := n.r.Decisions().Lookup(q.name)
		if (!heard && n.m.Muted() > 0 || st.State == decision.Done && len(st.Certificate) == 0) && !slices.Contains(names, q.name) {
			names = append(names, q.name)
		}
	}
	return names
}

// askResult asks the peers for a result, under rules 0 and 1. A faulty one says the opposite.
func (n *node) askResult(name string) (decision.Result, bool) {
	for _, peer := range n.w.nodes {
		stored, known := peer.disk.result(name)
		r := decision.Result{Name: name, Value: stored.Value != (peer.liar != nil), Certificate: stored.Certificate, Era: n.disk.ended.Era()}
		if !known || !n.peers[peer.id].up || n.late(n.id, decision.Msg{Name: name, Cert: r.Certificate}) {
			continue
		}
		if r, err := decision.Proved(n.era().verifier, n.w.cluster, name, r); err == nil {
			return r, true
		}
	}
	return decision.Result{}, false
}

// sayResult makes this node's share of the record or the certificate of a result.
func (n *node) sayResult(d decision.Decided) {
	n.decide(decision.Signed{Name: d.Name, Share: n.signer().Sign(n.signedOf(d.Name, d.Value, d.Endorse)), Endorse: d.Endorse})
}

func (n *node) signedOf(name string, v, endorse bool) []byte {
	r := decision.Result{Name: name, Value: v, Era: n.disk.ended.Era()}
	if endorse {
		return outcome.OfVote(r).Message(n.w.cluster, r.Era)
	}
	return n.w.resultMessage(r)
}

func (w *world) resultMessage(r decision.Result) []byte {
	return coin.DecidedMessage(w.cluster, r.Era, r.Name, r.Value)
}

// proveResult combines the shares of a record or a certificate.
func (n *node) proveResult(c decision.Combine) {
	signer, msg := n.signer(), n.signedOf(c.Name, c.Value, c.Endorse)
	sig, err := signer.Combine(msg, c.Shares)
	r := decision.Result{Name: c.Name, Value: c.Value, Certificate: sig}
	switch {
	case err != nil:
		n.decide(decision.BadShares{Name: c.Name, Endorse: c.Endorse, Peers: chain.BadShares(signer, [][]byte{msg}, c.Shares)})
	case c.Endorse:
		n.reader.records = append(n.reader.records, outcome.Record{Outcome: outcome.OfVote(r), Era: n.disk.ended.Era(), Signature: sig})
		n.runErrands()
	default:
		n.decide(decision.Certified{Result: r})
	}
}
