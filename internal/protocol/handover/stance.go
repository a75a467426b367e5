package handover

import (
	"fmt"
	"math"

	"abad/aba"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
)

// Claim is what a member tells its peers about a vote. Rounds count from 1. Release 9eec08bf sends only the first two fields.
type Claim struct {
	Locks aba.Set `cbor:"0,keyasint,omitempty"` // the value of its last lock; both if it cannot tell
	Voted bool    `cbor:"1,keyasint,omitempty"`
	// LockedIn has the round of a lock on no, and on yes. If it is 0, no support for the other value outweighs the lock.
	LockedIn [2]uint32 `cbor:"2,keyasint,omitzero"`
	// Supports has, for each value, the last round in which it knows that a correct node supports the value; 0: none.
	Supports [2]uint32 `cbor:"3,keyasint,omitzero"`
	// Era is whose rounds these are. Each era counts them anew.
	Era uint64 `cbor:"4,keyasint,omitempty"`
}

// MaxClaim is the size of the largest encoded claim.
const MaxClaim = 39

// always is the support for a value that was decided: it outweighs any round of any era.
const always = math.MaxUint32

// support returns the last round of an era in which the member knows of support for v. A lock, or support in another
// era, counts as round 1: that shows a vote for v, and outweighs no lock.
func (c Claim) support(v bool, era uint64) uint32 {
	round := c.Supports[index(v)]
	if c.Era != era && round != always {
		round = min(round, 1)
	}
	if c.Locks == aba.Of(v) {
		return max(round, 1)
	}
	return round
}

func (c *Claim) lock(v bool, round uint32) { c.Locks, c.LockedIn[index(v)] = c.Locks|aba.Of(v), round }

// decided returns the claim of a node that knows the outcome.
func decided(v bool) Claim {
	c := Claim{Locks: aba.Of(v), Voted: true}
	c.Supports[index(v)] = always
	return c
}

func index(v bool) int {
	if v {
		return 1
	}
	return 0
}

// Stance is what a node has said on a name under protocol versions 0 and 1. It is zero if it has said nothing.
type Stance struct {
	Vote  aba.Set `cbor:"0,keyasint,omitempty"` // its operator's, if known
	Claim Claim   `cbor:"1,keyasint"`
}

// Legacy returns the stance that releases up to 9eec08bf have stored. It has no rounds, and with a lock often no vote.
func Legacy(lock, vote aba.Set) Stance {
	s := Stance{Vote: vote, Claim: Claim{Locks: lock, Voted: lock|vote != aba.None}}
	if v, voted := vote.Single(); voted {
		s.Claim.Supports[index(v)] = 1
	}
	return s
}

// After adds what the node has said in earlier eras. It still holds, because any of them may have decided.
func (s Stance) After(earlier Stance) Stance {
	if s == (Stance{}) || earlier.Claim.Era == s.Claim.Era { // then a crash has interrupted the change of era, and may have cut the journal
		return earlier
	}
	if s.Vote == aba.None {
		s.Vote = earlier.Vote
	}
	s.Claim.Voted = s.Claim.Voted || earlier.Claim.Voted
	for _, v := range [...]bool{false, true} {
		if earlier.Claim.Locks.Has(v) {
			s.Claim.lock(v, 0)
		}
	}
	return s
}

// Report returns the node's claim. stored is the result that it has stored, if any, and voted says whether it has voted in
// the present era.
func (s Stance) Report(stored decision.Result, voted bool) Claim {
	switch {
	case stored.Pruned:
		return Claim{Locks: aba.Both, Voted: true}
	case stored.Closed():
		return decided(stored.Value)
	}
	s.Claim.Voted = s.Claim.Voted || voted
	return s.Claim
}

// VotedError refuses a vote that differs from the one in an earlier era. It is a [decision.ErrVoted].
type VotedError struct{ Earlier bool }

func (e VotedError) Error() string { return decision.ErrVoted.Error() + " in an earlier era" }
func (e VotedError) Unwrap() error { return decision.ErrVoted }

// Repeats returns a [VotedError] if the operator has voted the other way.
func (s Stance) Repeats(name string, vote bool) error {
	if earlier, voted := s.Vote.Single(); voted && earlier != vote {
		return fmt.Errorf("%w: %q", VotedError{earlier}, name)
	}
	return nil
}

// InDoubt reports whether the node has locked a value that may have been decided.
func (s Stance) InDoubt(known Verdict) bool { return !s.Claim.Locks.Within(known.RuledOut) }

// MayVote reports whether the node may cast a vote that [Stance.Repeats] allows.
func (s Stance) MayVote(vote bool, rules bft.Rules, known Verdict) bool {
	switch {
	case rules < outcome.Rules && s.Claim.Locks == aba.Of(vote): // nothing but a new decision can end the vote
		return true
	case s.Vote == aba.None && s.Claim.Locks == aba.Of(!vote) && !known.Supported.Has(vote):
		return false // earlier releases kept a lock without the vote, and all may have voted alike
	}
	return !s.InDoubt(known)
}

// Submits returns the value that the node asks its peers to endorse, because it has to stay out of the vote.
func (s Stance) Submits(known Verdict) (v, some bool) {
	for _, v := range [...]bool{false, true} {
		if s.Claim.Locks.Has(v) && known.Unopposed.Has(v) && !known.RuledOut.Has(v) {
			return v, true
		}
	}
	return false, false
}

// MayEndorse reports whether the node endorses a value once it is unopposed. voted says whether it has voted in the present
// era. Until then only its lock is a reason, because the operators may yet decide otherwise.
func (s Stance) MayEndorse(v, voted bool) bool { return s.Claim.Locks.Has(v) || voted && s != Stance{} }

// Endorses reports whether the node endorses a value now.
func (s Stance) Endorses(v, voted bool, known Verdict) bool {
	return s.MayEndorse(v, voted) && known.Unopposed.Has(v)
}
