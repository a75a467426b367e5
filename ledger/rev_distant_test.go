package ledger

import (
	"slices"
	"testing"

	"abad/batch"
	"abad/bft"
)

// Node 1 is so far away that its headers are always left out. Node 3 floods the log, with headers that all get their echoes.
func TestAFloodDoesNotExpireADistantBatch(t *testing.T) {
	const n, blockTime = 7, 50
	l := newLone(t, n)
	l.up = bft.IDSet{}
	next := func() []bft.Hash {
		listed := l.opens()
		var flood []bft.Hash
		if room := l.maxLoad() - l.charged(3); room > 0 {
			flood = append(flood, l.of(3, room))
		}
		l.sees(true, 3, l.height+1, flood...)
		l.commitsOwn(l.time+blockTime, flood...)
		return listed
	}
	for range 5 {
		next()
	}
	if l.Newer().Crowded {
		t.Fatal("node 1 would give no 202")
	}
	distant, born := l.of(1, l.share()/8+1), batch.FirstHeight+l.height
	for !slices.Contains(next(), distant) {
		if l.height%DefaultEpochs == 0 && l.shares.turnOpen {
			return // another node may list it
		}
		if l.ExpiredHeights().Has(born) {
			t.Fatalf("the batch has expired in block %d, and no node could list it", l.height)
		}
	}
}
