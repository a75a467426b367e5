package member

import (
	"slices"

	"abad/bft"
	"abad/internal/member/home"
)

// poll has what peers say about later eras, one answer from each.
//
// A proof leads from the key that the asker knows, and shows that this key is retired. Former members who have kept
// their shares can sign another one, with any number of eras. So neither the first proof wins nor the longest.
type poll struct {
	quorum bft.Quorum
	claims []claim
}

// claim is a roster that some peers have.
type claim struct {
	name   [2]bft.Hash
	best   home.Introduction // with the most links, so that nobody can leave one out
	peers  int
	proved bool
}

func (p *poll) add(i home.Introduction, proved bool) {
	name := [2]bft.Hash{i.Roster.Hash(), i.Roster.Members()}
	at := slices.IndexFunc(p.claims, func(c claim) bool { return c.name == name })
	if at < 0 {
		at, p.claims = len(p.claims), append(p.claims, claim{name: name, best: i})
	}
	c := &p.claims[at]
	if c.peers, c.proved = c.peers+1, c.proved || proved; len(i.Links) > len(c.best.Links) {
		c.best = i
	}
}

// confirmed returns the latest roster that f+1 peers have, or nil. One of them is correct.
func (p *poll) confirmed() *home.Introduction {
	return p.latest(func(c claim) bool { return c.peers >= p.quorum.Amplify() })
}

// believed returns the confirmed roster, or else the latest that is proved and that no other proof contradicts: the
// first member in an era must be able to lead the others there. It returns nil if there is neither.
func (p *poll) believed() *home.Introduction {
	if i := p.confirmed(); i != nil {
		return i
	}
	return p.latest(func(c claim) bool {
		return c.proved && !slices.ContainsFunc(p.claims, func(o claim) bool { return o.proved && c.contradicts(o) })
	})
}

// latest returns the latest of some claims, unless they contradict each other.
func (p *poll) latest(counts func(claim) bool) *home.Introduction {
	list := slices.DeleteFunc(slices.Clone(p.claims), func(c claim) bool { return !counts(c) })
	if len(list) == 0 {
		return nil
	}
	last := slices.MaxFunc(list, func(a, b claim) int { return len(a.best.Roster.Ended) - len(b.best.Roster.Ended) })
	if slices.ContainsFunc(list, last.contradicts) {
		return nil
	}
	return &last.best
}

// contradicts reports whether the two cannot be eras of one log.
func (c claim) contradicts(other claim) bool {
	a, b := c.best.Roster.Ended, other.best.Roster.Ended
	return !a.Extends(b) && !b.Extends(a)
}
