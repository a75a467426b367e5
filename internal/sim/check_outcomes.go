package sim

import (
	"slices"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/ledger"
)

// question is a name on which the nodes vote, and under rules 2 also propose values, as the checkers see it.
type question struct {
	name    string
	votes   aba.Set // of correct nodes
	earlier aba.Set // the outcome under rules 0 and 1
	decided aba.Set
	agreed  *outcome.Outcome

	delay voteDelay
	said  []said // by node

	decidedIn, agreedIn uint64 // the blocks with the records
}

// said is what a node has sent on a name under rules 0 and 1.
type said struct{ vote, decided aba.Set }

// saidOfQuestion checks that a node does not contradict itself within an era.
func (w *world) saidOfQuestion(n *node, msg *decision.Msg) {
	if len(msg.Cert) == 0 {
		w.saidOnce(n, msg.Name, &ledger.Msg{Epoch: n.disk.ended.Era(), ACS: acs.Msg{ABA: msg.ABA}})
		w.saidAcrossEras(n, &w.questions[w.question(msg.Name)], msg.ABA)
	}
	if w.tracer != nil {
		r := Record{Do: doSays, Node: int(n.id)}
		w.describeDecision(&r, msg)
		w.tracer.write(r)
	}
}

// saidAcrossEras checks that a node repeats its vote from rules 0 and 1. Under those rules, clients hear of a decision
// before it has a certificate.
func (w *world) saidAcrossEras(n *node, q *question, msg aba.Msg) {
	said := &q.said[n.id]
	if msg.First && said.vote|msg.Values == aba.Both && !n.emptied {
		w.fail(Safety, "a vote is final", "node %d has voted %v on %q, and votes %v in era %d", n.id, said.vote, q.name, msg.Values, n.disk.ended.Era())
	}
	if msg.First && n.rules() >= outcome.Rules && said.decided|msg.Values == aba.Both && !n.emptied && w.fewFailures(n.era()) {
		w.fail(Safety, "a decision outlives its era", "node %d has decided %v on %q, and votes %v in era %d", n.id, said.decided, q.name, msg.Values, n.disk.ended.Era())
	}
	switch v, _ := msg.Values.Single(); {
	case n.rules() >= outcome.Rules:
	case msg.First:
		said.vote = msg.Values
	case msg.Kind == aba.Decide:
		said.decided = msg.Values
		w.oneResult(n, decision.Result{Name: q.name, Value: v}, n.era())
	}
}

// handedOver checks that a node which leaves its era still stands by what it has decided.
func (w *world) handedOver(n *node, q *question) {
	_, stored := n.disk.result(q.name)
	if decided := q.said[n.id].decided; !stored && !n.emptied && !decided.Within(n.disk.stances[q.name].Claim.Locks) {
		w.fail(Safety, "a decision outlives its era", "node %d has decided %v on %q, and takes %+v into the next era", n.id, decided, q.name, n.disk.stances[q.name])
	}
}

// decided checks a result with a certificate.
func (w *world) decided(n *node, r decision.Result) {
	if !n.correct() {
		return
	}
	e := w.eras[r.Era-1]
	if e.verifier.Verify(w.resultMessage(r), r.Certificate) != nil {
		w.fail(Safety, "certificates prove decisions", "node %d has a result of %q that its certificate does not prove", n.id, r.Name)
	}
	w.oneResult(n, r, e)
}

// oneResult checks that all correct nodes have the same result in all eras, and that one of them has voted for it.
func (w *world) oneResult(n *node, r decision.Result, e *era) {
	q, v := &w.questions[w.question(r.Name)], aba.Of(r.Value)
	seen := &q.decided
	if e.rules < outcome.Rules {
		seen = &q.earlier
	}
	*seen |= v
	if *seen == aba.Both || q.earlier|v == aba.Both && w.inherited(q, e) {
		w.fail(Safety, "agreement on decisions", "%q is decided both ways, the second time by node %d", r.Name, n.id)
	}
	if !v.Within(q.votes) {
		w.fail(Safety, "validity of decisions", "%q is decided as %v, and no correct node has voted so", r.Name, r.Value)
	}
}

// holders returns how many correct members of an era have the outcome of a vote from before rules 2.
func (w *world) holders(q *question, e *era) (count int) {
	for _, id := range e.members {
		if r, has := w.nodes[id].disk.result(q.name); has && w.nodes[id].correct() && w.eras[r.Era-1].rules < outcome.Rules {
			count++
		}
	}
	return count
}

// inherited reports whether an era has to keep an outcome of rules 0 or 1. The condition, in
// docs/upgrading.md: "at most f members are faulty, have lost their stores or are replaced before the log records the outcome".
func (w *world) inherited(q *question, e *era) bool {
	return w.fewFailures(e) || w.holders(q, e) >= e.quorum.Amplify()
}

func (w *world) fewFailures(e *era) bool {
	first, failed, joined, left := w.eras[0], 0, 0, 0
	for _, n := range w.nodes {
		switch was, is := first.places[n.id] >= 0, e.places[n.id] >= 0; {
		case is && !was:
			joined++
		case was && !is:
			left++
		case is && (!n.correct() || n.emptied):
			failed++
		}
	}
	return failed+max(joined, left) <= min(first.quorum.Faulty(), e.quorum.Faulty())
}

// beyondRepair reports whether a vote from before rules 2 may stay undecided. That takes more failures than the promise
// of [world.inherited] allows, and a member that lies or does not take part.
func (w *world) beyondRepair(q *question, e *era) bool {
	if e.rules < outcome.Rules || q.decided != aba.None || w.inherited(q, e) {
		return false
	}
	begun := slices.ContainsFunc(w.nodes, func(n *node) bool { return q.said[n.id].vote != aba.None })
	return begun && slices.ContainsFunc(e.members, func(id bft.ID) bool { return !w.nodes[id].correct() || w.nodes[id].disk.past.Silent > 0 })
}

// readOutcome checks an outcome that a node has read in the log. A name has one, whatever members and keys follow.
func (w *world) readOutcome(n *node, o outcome.Outcome, h ledger.BlockHeader) {
	if !n.correct() {
		return
	}
	w.stats.Outcomes++
	w.remark("node %d reads an outcome of %q in block %d: %q", n.id, o.Topic.Name, h.Epoch, o.Value)
	number := w.question(o.Topic.Name)
	q := &w.questions[number]
	if o.Topic.Kind == outcome.Vote {
		q.decidedIn = h.Epoch
		w.oneResult(n, o.Result(), w.eras[h.Era-1])
		return
	}
	if q.agreed != nil && !q.agreed.Equal(o) {
		w.fail(Safety, "one agreement", "%q has the outcome %q of block %d, and at node %d %q of block %d", q.name, q.agreed.Value, q.agreed.At.Block, n.id, o.Value, o.At.Block)
	}
	q.agreed, q.agreedIn = &o, h.Epoch
	if value := string(o.Value); value != "usual" && (value != "other" || number%3 != 0) {
		w.fail(Safety, "validity of agreements", "%q has the outcome %q, which the proposals of the correct nodes rule out", q.name, value)
	}
}

// answeredQuestions checks that each correct member has every outcome, and the certificate of each vote.
func (w *world) answeredQuestions() {
	e := w.latest()
	for _, q := range w.questions {
		excused := w.beyondRepair(&q, e)
		for _, id := range e.members {
			n := w.nodes[id]
			if !n.correct() {
				continue
			}
			if st, _ := n.r.Decisions().Lookup(q.name); !excused && (st.State != decision.Done || len(st.Certificate) == 0) {
				w.fail(Liveness, "every question is decided", "node %d has no result of %q", n.id, q.name)
			}
			if e.rules >= outcome.Rules && !n.disk.hasOutcome(outcome.Topic{Kind: outcome.Agreement, Name: q.name}) {
				w.fail(Liveness, "every agreement is reached", "node %d has no outcome of %q", n.id, q.name)
			}
		}
	}
}
