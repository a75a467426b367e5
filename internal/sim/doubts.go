package sim

import (
	"abad/aba"
	"abad/internal/decision"
	"abad/internal/outcome"
)

// A vote that is open when rules 2 come may have been decided at a single node. The others repeat their votes, or stay out
// while the value that they have backed may have won. This stands in for internal/node/doubts.go, which has the reasons.

// stance is what a node has said on a name under rules 0 or 1.
type stance struct{ backed, vote aba.Set }

// keepStances stores them when the node leaves an era with such rules.
func (n *node) keepStances() {
	if n.r == nil || n.rules() >= outcome.Rules {
		return
	}
	n.disk.stances = map[string]stance{}
	for _, q := range n.w.questions {
		if st, _ := n.r.Decisions().Lookup(q.name); len(st.Certificate) == 0 {
			n.disk.stances[q.name] = stance{n.r.Decisions().Backed(q.name), st.Vote}
		}
	}
}

// mayVote returns the vote that the node casts for its operator's, and whether it casts one.
func (n *node) mayVote(name string, v bool) (vote, may bool) {
	s := n.disk.stances[name]
	if backed, inDoubt := s.backed.Single(); inDoubt {
		undecided, _ := n.weigh(name, backed)
		return backed, undecided
	}
	if before, voted := s.vote.Single(); voted {
		return before, true
	}
	return v, true
}

// unopposed returns the outcome that the node has backed, if the other one cannot have been decided.
func (n *node) unopposed(name string) (o outcome.Outcome, is bool) {
	backed, inDoubt := n.disk.stances[name].backed.Single()
	if !inDoubt {
		return o, false
	}
	undecided, unopposed := n.weigh(name, backed)
	return outcome.OfVote(decision.Result{Name: name, Value: backed}), unopposed && !undecided
}

// weigh asks the linked members what they have backed.
func (n *node) weigh(name string, backed bool) (undecided, unopposed bool) {
	q, voters, notFor, notAgainst := n.era().quorum, 0, 0, 0
	for _, id := range n.era().members {
		from := n.w.nodes[id]
		if from != n && (!n.peers[id].up || !from.correct() && from.liar.mute) {
			continue
		}
		s := from.disk.stances[name]
		st, _ := from.r.Decisions().Lookup(name)
		if r, stored := from.disk.result(name); stored {
			s.backed = aba.Of(r.Value)
		}
		if from != n && !from.correct() { // what helps the other value
			s = stance{vote: aba.One}
		}
		if s.backed|s.vote|st.Vote != aba.None {
			voters++
		}
		if !s.backed.Has(backed) {
			notFor++
		}
		if !s.backed.Has(!backed) {
			notAgainst++
		}
	}
	return notFor >= q.Wait(), notAgainst >= q.Wait() && max(voters, q.Deliver()) >= q.Wait()
}
