package ledger

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"abad/batch"
	"abad/bft"
)

// Under rules 0, a log takes the values that release 112e69c takes, which has computed this digest. Otherwise
// nodes of the two would split.
func TestRulesOfTheFirstRelease(t *testing.T) {
	const want = "93e94c056b7df50d32f73f59ea92a03b895d482aa34b545b9c8975601bc8ad7c"
	r := rand.New(rand.NewPCG(1, 2))
	m := newMemory(Limits{Blocks: 20, Values: 500, Span: 2 * MaxSkew}, 4)
	now, digest, taken := uint64(1_800_000_000_000), bft.Hash{}, 0
	var old []batch.Name
	for epoch := uint64(1); epoch <= 3000; epoch++ {
		now += []uint64{1, 1, r.Uint64N(300), r.Uint64N(3000), r.Uint64N(30_000)}[r.IntN(5)] + 1
		m.begin(&Block{Header: BlockHeader{Epoch: epoch, Time: now}}, 0)
		said := fmt.Sprint(digest, m.room(now))
		names := make([]batch.Name, r.IntN(30))
		for i := range names {
			switch {
			case len(old) > 0 && r.IntN(3) == 0:
				names[i] = old[max(0, len(old)-1-r.IntN(600))]
			case r.IntN(4) == 0:
				names[i] = named(r.Uint64())
			default:
				names[i] = born(now+10_000-r.Uint64N(20_000), r.Uint64())
			}
		}
		old, taken = append(old, names...), taken+len(names)
		m.admit(names, func(i int) { said, taken = said+fmt.Sprint(" ", i), taken-1 })
		m.end(epoch, now, r.IntN(4) > 0, nil)
		digest = bft.Sum(fmt.Append(nil, said, m.horizon))
	}
	if digest.String() != want || taken == len(old) {
		t.Errorf("it takes %d of %d values, with the digest %s", taken, len(old), digest)
	}
}
