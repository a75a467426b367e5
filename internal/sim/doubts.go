package sim

import (
	"maps"
	"math"
	"slices"

	"abad/aba"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
)

// Package handover has the rules for votes that are open when rules 2 come. A request to the peers is one step here.

// keepStances reads the journals of the open votes, when the disk leaves an era with rules 0 or 1.
func (n *node) keepStances() {
	if n.outside() || n.rules() >= outcome.Rules {
		return
	}
	ended := handover.Era{Cluster: n.w.cluster, Number: n.disk.ended.Era(), Quorum: n.era().quorum, Group: n.signer()}
	stances := map[string]handover.Stance{}
	maps.Copy(stances, n.disk.stances)
	n.disk.stances = stances
	for i, q := range n.w.questions {
		journal := slices.DeleteFunc(slices.Clone(n.disk.votes), func(e decision.Entry) bool { return e.Name != q.name })
		n.call(func() { stances[q.name] = ended.Read(journal).After(stances[q.name]) })
		if n.correct() {
			n.w.handedOver(n, &n.w.questions[i])
		}
	}
}

func (n *node) hasVoted(name string) bool {
	st, _ := n.r.Decisions().Lookup(name)
	return st.Vote != aba.None
}

// claim returns what the node tells a peer. A faulty one helps half of the nodes to rule out both values, and the others
// to rule out none.
func (n *node) claim(to *node, name string) handover.Claim {
	s := to.disk.stances[name]
	switch {
	case n == to || n.correct():
		stored, _ := n.disk.result(name)
		return n.disk.stances[name].Report(stored, n.hasVoted(name))
	case n.liar.half[to.id]:
		return handover.Claim{Voted: true, Supports: [2]uint32{math.MaxUint32, math.MaxUint32}, Era: s.Claim.Era}
	}
	return handover.Claim{Locks: aba.Both}
}

// weigh asks the linked members for their claims, if the node has a stance.
func (n *node) weigh(name string) handover.Verdict {
	if n.disk.stances[name] == (handover.Stance{}) {
		return handover.Verdict{}
	}
	poll := handover.NewPoll(n.era().quorum, n.place(n.id), n.claim(n, name))
	for _, id := range n.era().members {
		if from := n.w.nodes[id]; n.peers[id].up && (from.correct() || !from.liar.mute) {
			poll.Add(n.place(id), from.claim(n, name))
		}
	}
	return poll.Verdict()
}

// handOver submits the value of the node's lock, if nothing else can end the vote.
func (n *node) handOver(name string) {
	if n.disk.hasOutcome(outcome.Topic{Kind: outcome.Vote, Name: name}) {
		return
	}
	if v, some := n.disk.stances[name].Submits(n.weigh(name)); some {
		n.gatherRecord(outcome.OfVote(decision.Result{Name: name, Value: v}))
	}
}
