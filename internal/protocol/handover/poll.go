package handover

import (
	"slices"

	"abad/aba"
	"abad/bft"
)

// Verdict is what claims have shown about a vote. It stays true, whatever members claim later.
type Verdict struct {
	Supported aba.Set `cbor:"0,keyasint,omitempty"` // a correct node has voted for these values
	RuledOut  aba.Set `cbor:"1,keyasint,omitempty"` // these were not decided in a round
	Unopposed aba.Set `cbor:"2,keyasint,omitempty"` // these may enter the log
}

// Union returns all that two verdicts show.
func (v Verdict) Union(other Verdict) Verdict {
	return Verdict{v.Supported | other.Supported, v.RuledOut | other.RuledOut, v.Unopposed | other.Unopposed}
}

// Poll collects the members' claims on one name.
type Poll struct {
	quorum bft.Quorum
	own    Claim
	claims []Claim

	heard, voters bft.IDSet
}

// NewPoll returns a poll that has this node's claim.
func NewPoll(q bft.Quorum, self bft.ID, own Claim) *Poll {
	p := &Poll{quorum: q, own: own}
	p.Add(self, own)
	return p
}

// Add counts a member's first claim.
func (p *Poll) Add(from bft.ID, c Claim) {
	if !p.heard.Add(from) {
		return
	}
	if p.claims = append(p.claims, c); c.Voted {
		p.voters.Add(from)
	}
}

// Answered reports whether n-f members have answered.
func (p *Poll) Answered() bool { return p.heard.Len() >= p.quorum.Wait() }

// Verdict returns what the claims show so far.
func (p *Poll) Verdict() (known Verdict) {
	for _, v := range [...]bool{false, true} {
		if p.supported(v, 0) > 0 {
			known.Supported |= aba.Of(v)
		}
		free := 0
		for _, c := range p.claims {
			if round := c.LockedIn[index(!v)]; !c.Locks.Has(!v) || round > 0 && round < p.supported(v, c.Era) {
				free++
			}
		}
		if free < p.quorum.Wait() {
			continue
		}
		if known.RuledOut |= aba.Of(!v); known.Supported.Has(v) && p.enoughVoters() {
			known.Unopposed |= aba.Of(v)
		}
	}
	return known
}

// supported returns the last round of an era in which a correct node is known to support v, or 0.
func (p *Poll) supported(v bool, era uint64) uint32 {
	var rounds []uint32
	for _, c := range p.claims {
		rounds = append(rounds, c.support(v, era))
	}
	if len(rounds) < p.quorum.Amplify() {
		return p.own.support(v, era)
	}
	slices.Sort(rounds)
	return max(p.own.support(v, era), rounds[len(rounds)-p.quorum.Amplify()])
}

// enoughVoters reports whether n-f members have voted, as any decision needs. A lock shows that 2f+1 have.
func (p *Poll) enoughVoters() bool {
	_, locked := p.own.Locks.Single()
	return p.voters.Len() >= p.quorum.Wait() || locked && p.quorum.Deliver() >= p.quorum.Wait()
}

// Awaited returns the members that an unsettled vote waits for: those that have not answered, and those that have not
// voted if too few have. If there are none, it takes more than answers, and all others have to vote again.
func (p *Poll) Awaited(self bft.ID) (members []bft.ID) {
	var others []bft.ID
	for id := range p.quorum.IDs() {
		if id == self {
			continue
		}
		if others = append(others, id); !p.heard.Has(id) || !p.enoughVoters() && !p.voters.Has(id) {
			members = append(members, id)
		}
	}
	if members == nil {
		return others
	}
	return members
}
