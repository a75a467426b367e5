package soak

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"abad/bft"
	"abad/ledger"
)

// role says which faults a node can have. All can be killed, frozen, cut off and have wrong clocks, in any number. At most f
// have another role than plain.
type role string

const (
	plain     role = "plain"
	fragile   role = "fragile"   // its disk rots, is lost, and is put back
	byzantine role = "Byzantine" // it has twins, proposes old values again, and lies to clients
	follower  role = "follower"
)

// plan is what a seed decides before a trial begins. The faults of each round follow from the seed too.
type plan struct {
	seed            uint64
	roles           []role // of the first members
	rules           bft.Rules
	window          int // K
	limits          ledger.Limits
	retain, headers uint64 // the settings retain and retain_headers of the nodes that prune; 0: none does
	pruners         []bool // which of the first members do
	rounds          int
	faults          []fault // to draw from
}

func drawPlan(seed uint64, n int) plan {
	r := rand.New(rand.NewPCG(seed, 0))
	p := plan{seed: seed, rules: bft.NewestRules, window: oneOf(r, 2, 4, ledger.DefaultEpochs), rounds: 4 + r.IntN(9), faults: faults}
	if r.IntN(4) > 0 { // so that the log forgets, again and again
		p.limits = ledger.Limits{
			Blocks: oneOf(r, p.window+4, p.window+50, 0), Values: oneOf(r, 60, 200) + 8*p.window, Span: oneOf[uint64](r, 300, 1000), Uncertified: oneOf(r, 4, 16, 0),
		}
		p.limits.Skew = p.limits.Span * ledger.MaxSkew / ledger.MemorySpan
	}
	p.rules = oneOf(r, 1, 2, p.rules, p.rules) // the first change of members brings the newest rules
	p.roles = plainRoles(n)
	for _, i := range r.Perm(n)[:(n-1)/3] {
		p.roles[i] = oneOf(r, fragile, byzantine)
	}
	if count := oneOf(r, 0, 1+r.IntN(n-1), n, n); count > 0 {
		p.retain, p.headers, p.pruners = oneOf[uint64](r, leastRetain, 2*leastRetain), oneOf[uint64](r, 0, 0, leastHeaders), make([]bool, n)
		for _, i := range r.Perm(n)[:count] {
			p.pruners[i] = true
		}
	}
	return p
}

// The daemon of a trial accepts these for retain and retain_headers, so that it grows old in seconds.
const leastRetain, leastHeaders = 64, 256

func (p plan) allPrune() bool { return p.retain > 0 && !slices.Contains(p.pruners, false) }

func plainRoles(n int) (roles []role) {
	for range n {
		roles = append(roles, plain)
	}
	return roles
}

func (p plan) String() string {
	return fmt.Sprintf("seed %d: %v, rules %d, K = %d, limits %+v, retain %d and %d headers at %v, %d rounds",
		p.seed, p.roles, p.rules, p.window, p.limits, p.retain, p.headers, p.pruners, p.rounds)
}

func oneOf[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

// someOf returns so many elements, or all if there are fewer.
func someOf[T any](r *rand.Rand, count int, list []T) (some []T) {
	for _, i := range r.Perm(len(list))[:min(count, len(list))] {
		some = append(some, list[i])
	}
	return some
}

func between(r *rand.Rand, least, most time.Duration) time.Duration {
	return least + time.Duration(r.Int64N(int64(most-least)+1))
}
