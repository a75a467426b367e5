package replica

import (
	"iter"
	"time"

	"abad/batch"
	"abad/ledger"
)

// Sync is how a driver does the parts of a [Ready] that depend on its disk.
type Sync struct {
	RetryEarly func() error // stores new batches of its own values that were too early for the blocks
	Persist    func() error
	Announce   func() // shows the blocks to the rest of the node
	Send       func()
	Receipts   func()
}

// Do does the parts in their order. Early values come first: a client may have been told that one is on disk, and no
// restart looks at it again once its block is stored. Nobody hears of anything that a crash could take back.
func (s Sync) Do() error {
	if err := s.RetryEarly(); err != nil {
		return err
	}
	if err := s.Persist(); err != nil {
		return err
	}
	s.Announce()
	s.Send()
	s.Receipts()
	return nil
}

// Before returns the journal entries that are written between block i and the one before it. If i is the number of
// blocks, it returns those after the last one.
func (r *Ready) Before(i int) []Record {
	from, to := 0, len(r.Journal)
	if i > 0 {
		from = r.Blocks[i-1].After
	}
	if i < len(r.Blocks) {
		to = r.Blocks[i].After
	}
	return r.Journal[from:to]
}

// EarlyByBatch returns this node's values that were too early for the block, batch by batch.
func (b Block) EarlyByBatch() iter.Seq[[]ledger.EarlyValue] {
	return func(yield func([]ledger.EarlyValue) bool) {
		for early := b.Early; len(early) > 0; {
			count := 1
			for count < len(early) && early[count].Batch == early[0].Batch {
				count++
			}
			if !yield(early[:count]) {
				return
			}
			early = early[count:]
		}
	}
}

// Stored is the log in a store.
type Stored struct {
	Height, Certified uint64
	Block             func(height uint64) (*ledger.Block, error)
	Names             func(*ledger.Block) ([]batch.Name, error) // of its values, and then the carried ones
	// Restored is told of each block, and why it does not fit the log. Its error ends the restart.
	Restored func(b *ledger.Block, misfit error) error
}

// RestoreLog restores the blocks that the ledger needs after a restart.
func (r *Replica) RestoreLog(s Stored) error {
	if s.Height > 0 {
		first, err := s.Block(1)
		if err != nil {
			return err
		}
		r.log.Began(first.Header.Time)
	}
	for h := r.log.RestoreFrom(s.Height); h <= s.Height; h++ {
		block, err := s.Block(h)
		if err != nil {
			return err
		}
		names, err := s.Names(block)
		if err != nil {
			return err
		}
		if err := s.Restored(block, r.Restore(block, names, h <= s.Certified)); err != nil {
			return err
		}
	}
	return nil
}

// Expiry says which values no block will take.
type Expiry struct{ Times, Heights ledger.Births }

// ExpiryOf returns that of a log.
func ExpiryOf(log *ledger.Machine) Expiry { return Expiry{log.ExpiredBirths(), log.ExpiredHeights()} }

// YoungAge is the age up to which rules 0 and 1 refuse no value at once. Only a block can show that the log's time was
// ahead, and so that new values have not expired.
const YoungAge = (ledger.MemorySpan - ledger.MaxSkew) * time.Millisecond

// Refuses reports whether a node refuses a value at once, because the log may have forgotten it and so could take it twice.
func (e Expiry) Refuses(birth uint64, now func() time.Time) bool {
	final := e.Heights != ledger.Births{} // under rules 2 what has expired stays so
	return e.Heights.Has(birth) || e.Times.Has(birth) && (final || now().Sub(time.UnixMilli(int64(birth))).Abs() > YoungAge)
}
