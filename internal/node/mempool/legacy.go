package mempool

import (
	"time"

	"abad/batch"
	"abad/bft"
	"abad/ledger"
)

// UseLegacy is for an era with protocol version 0 or 1. It must come before all other calls.
func (p *Pool) UseLegacy(rules bft.Rules) {
	p.ids, p.batcher.load.opens = clockIDs{p}, rules >= 1
}

// clockIDs contain the current time, or the time of the last block if that is later: a node with a slow clock would make
// values that the log takes for old ones.
type clockIDs struct{ *Pool }

func (p clockIDs) newID(random [16]byte) batch.ValueID {
	return batch.NewID(max(p.clock(), p.head.LogTime()), random)
}
func (clockIDs) idTime() uint64          { return 0 }
func (clockIDs) doubtful(birthSpan) bool { return false }

// hasBirth holds only for times of the log's own life.
func (p clockIDs) hasBirth(id batch.ValueID) bool {
	born := ledger.TimeOf(id.Birth())
	return born > 0 && p.conf.Now().Sub(millis(born)).Abs() < time.Minute
}
