package handover

import (
	"bytes"
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/decision"
)

// Group checks and combines the shares of an era. It needs no secret. [coin.Group] is the real one.
type Group interface {
	VerifyShare(from bft.ID, msg, share []byte) error
	Combine(msg []byte, shares []coin.Share) ([]byte, error)
}

// Era is an era with protocol version 0 or 1 that has ended.
type Era struct {
	Cluster bft.Hash
	Number  uint64
	Quorum  bft.Quorum
	Group   Group // nil if the node no longer has it
}

// Unreadable returns the stance of a node that cannot read its journal beyond these entries.
func (e Era) Unreadable(journal []decision.Entry) Stance {
	_, vote := ownVote(journal)
	return Stance{Vote: vote, Claim: Claim{Locks: aba.Both, Voted: vote != aba.None, Era: e.Number}}
}

// Read replays the journal of one open vote, which has what the node received, to learn what it sent. The stance is zero
// if the node has only listened.
func (e Era) Read(journal []decision.Entry) Stance {
	self, vote := ownVote(journal)
	r := replay{Era: e, self: self, journal: journal, claim: Claim{Voted: vote != aba.None}}
	m := decision.New(decision.Config{Quorum: e.Quorum, Self: self, Cluster: e.Cluster, Era: e.Number, Signer: &r})
	for _, entry := range journal {
		if entry.From == self && entry.Msg.Kind == aba.Share {
			continue // the machine sends it again, at the same point as it did
		}
		step, err := m.Replay(entry)
		if err != nil {
			return e.Unreadable(journal)
		}
		for todo := step.Send; len(todo) > 0; todo = todo[1:] {
			r.sent(todo[0].Msg.ABA)
			todo = append(todo, m.Handle(self, todo[0].Msg).Send...)
		}
	}
	if v, is := r.decided.Single(); is {
		r.claim = decided(v)
	} else if r.lost > 0 {
		r.boundTheRest()
	}
	if r.claim.Voted {
		r.claim.Era = e.Number
	}
	return Stance{Vote: vote, Claim: r.claim}
}

// ownVote returns the node's vote, and its id in that era.
func ownVote(journal []decision.Entry) (self bft.ID, vote aba.Set) {
	if i := slices.IndexFunc(journal, func(e decision.Entry) bool { return e.Vote != aba.None }); i >= 0 {
		return journal[i].From, journal[i].Vote
	}
	return 0, aba.None
}

// replay follows what a node has sent. It is also the [coin.Signer] of a node that has deleted its share of the key.
type replay struct {
	Era
	self    bft.ID
	journal []decision.Entry

	claim   Claim
	decided aba.Set
	lost    uint32 // the first round whose coin the node knew, and the journal does not give; 0: none
}

// sent notes a message of the node, unless it may follow from a lost coin.
func (r *replay) sent(msg aba.Msg) {
	v, single := msg.Values.Single()
	if !single || r.lost > 0 && (msg.Round > r.lost || msg.Kind == aba.Decide) {
		return
	}
	switch {
	case msg.Kind == aba.Decide:
		r.decided = msg.Values
	case msg.Kind == aba.BVal:
		r.support(v, msg.Round)
	case msg.Kind == aba.Conf, !aba.Random(msg.Round) && v == aba.Constant(decision.Bias, msg.Round):
		r.claim.Locks, r.claim.LockedIn = aba.None, [2]uint32{}
		r.claim.lock(v, msg.Round+1)
	}
}

func (r *replay) support(v bool, round uint32) {
	r.claim.Supports[index(v)] = max(r.claim.Supports[index(v)], round+1)
}

// boundTheRest claims every lock that the node can have made after a lost coin. Each takes 2f+1 supporters, and the
// journal has all but the node itself.
func (r *replay) boundTheRest() {
	last := r.lost
	supporters := map[uint32][2]bft.IDSet{}
	for _, e := range r.journal {
		if v, _ := e.Msg.Values.Single(); e.Msg.Kind == aba.BVal {
			from := supporters[e.Msg.Round]
			from[index(v)].Add(e.From)
			supporters[e.Msg.Round], last = from, max(last, e.Msg.Round)
		}
	}
	for round := r.lost + 1; round <= last+1; round++ {
		for _, v := range [...]bool{false, true} {
			count := supporters[round][index(v)].Len()
			if count >= r.Quorum.Amplify() {
				r.support(v, round)
			}
			if count+1 >= r.Quorum.Deliver() && (aba.Random(round) || v == aba.Constant(decision.Bias, round)) {
				r.claim.lock(v, round+1)
			}
		}
	}
}

func (r *replay) Threshold() int { return r.Quorum.Amplify() }

// Sign returns a placeholder for the node's share.
func (r *replay) Sign([]byte) []byte { return make([]byte, coin.SignatureSize) }

func (r *replay) VerifyShare(from bft.ID, msg, share []byte) error {
	if from == r.self || r.Group == nil {
		return nil
	}
	return r.Group.VerifyShare(from, msg, share)
}

// Combine succeeds exactly when it did for the node, or else the replay would take another course. Releases up to 9eec08bf
// left the node's own share out of the journal. Then other shares stand in for it, and without enough of them the coin is lost.
func (r *replay) Combine(msg []byte, used []coin.Share) ([]byte, error) {
	round := uint32(0)
	for !bytes.Equal(msg, coin.DecisionMessage(r.Cluster, r.Number, r.journal[0].Name, round)) {
		round++
	}
	good := r.goodShares(msg, round)
	isOwn := func(s coin.Share) bool { return s.From == r.self }
	used, at, own := slices.Clone(used), slices.IndexFunc(used, isOwn), slices.IndexFunc(good, isOwn)
	if at >= 0 && own >= 0 {
		used[at] = good[own]
	}
	if r.Group != nil && (at < 0 || own >= 0) {
		return r.Group.Combine(msg, used)
	}
	switch bad := slices.DeleteFunc(used, func(s coin.Share) bool { return r.VerifyShare(s.From, msg, s.Sig) == nil }); {
	case len(bad) == 1: // several can cancel out
		return nil, coin.ErrBadShares
	case len(bad) == 0 && len(good) >= r.Threshold():
		return r.Group.Combine(msg, good[:r.Threshold()])
	case r.lost == 0 || round < r.lost:
		r.lost = round
	}
	return r.Sign(nil), nil
}

// goodShares returns the shares of a round's coin that the journal has, and that verify.
func (r *replay) goodShares(msg []byte, round uint32) (good []coin.Share) {
	var from bft.IDSet
	for _, e := range r.journal {
		if r.Group != nil && e.Msg.Kind == aba.Share && e.Msg.Round == round && r.Group.VerifyShare(e.From, msg, e.Msg.Share) == nil && from.Add(e.From) {
			good = append(good, coin.Share{From: e.From, Sig: e.Msg.Share})
		}
	}
	return good
}
