package logstore

import (
	"errors"
	"log/slog"
	"math"
	"sync"
	"time"

	"abad/bft"
	"abad/ledger"
	"abad/store"
)

// Retention says which blocks keep their values. A block loses them as soon as one limit says so. Zero is no limit.
type Retention struct {
	Blocks uint64
	Age    time.Duration
	Bytes  int64  // of batches
	Least  uint64 // so many blocks keep their values, whatever Age and Bytes say
	// Headers is how many blocks keep their headers and certificates. Blocks with values or names always do.
	Headers uint64
}

// All reports whether all blocks keep their values.
func (r Retention) All() bool { return r.Blocks == 0 && r.Age == 0 && r.Bytes == 0 }

// twice returns how much a node keeps at most for a peer that is behind.
func (r Retention) twice() Retention {
	double := func(n uint64) uint64 { return 2 * min(n, math.MaxInt64/2) }
	if r.Blocks > 0 {
		r.Blocks = max(double(r.Blocks), leastWait)
	}
	r.Age, r.Bytes, r.Least = time.Duration(double(uint64(r.Age))), int64(double(uint64(r.Bytes))), max(double(r.Least), leastWait)
	return r
}

const (
	// leastWait is for how many blocks a peer can be behind, however small the retention is.
	leastWait = 2 * ledger.MaxUncertified
	// pruneStep is how many blocks are pruned at once, and countStep how many are measured, so that a large backlog
	// does not hold up the caller.
	pruneStep = 256
	countStep = 1024
	// headerMargin is how many headers stay before the first values. Lookups read the last pruned block, readers continue after
	// it, and the batches of a peer that is still there name an earlier one (see package mempool).
	headerMargin = 128
	// headerStep is how many headers are pruned at once, to save writes.
	headerStep = 64
	// heldBackFor is how long too many bytes have to stay until the log says so. It does so again after heldBackPause.
	heldBackFor   = time.Minute
	heldBackPause = time.Hour
)

// PrunerConfig describes a pruner.
type PrunerConfig struct {
	Store  *store.Store
	Retain Retention
	Log    *slog.Logger
	// Unneeded returns the last block whose values nobody needs any more.
	Unneeded func() uint64
	// Fetched returns the last block that all peers have which can still catch up from here, because they have the one that it gets.
	// The pruner waits for them until it holds twice its retention. Nil: it does not wait.
	Fetched func(pruned uint64) uint64
	// RestoreFrom is [ledger.Machine.RestoreFrom]: names of values stay from there on. Nil: they go with the values.
	RestoreFrom func(height uint64) uint64
	// Ended has the blocks that keep their headers for ever, besides the first one: a start checks them.
	Ended bft.Ended
	// Old is the last block that can be of the first release, see [SkipCheck].
	Old uint64
	// Freed hears how many bytes of batches were deleted. It can be nil.
	Freed func(bytes int64)
	// Now is the clock. Nil: [time.Now].
	Now func() time.Time
}

// Pruner deletes the values of old blocks, and later their headers and certificates. It is safe for concurrent use.
type Pruner struct {
	conf PrunerConfig

	mu       sync.Mutex
	pruned   uint64    // the batches are deleted up to this block
	nameless uint64    // and the names of values up to this one
	counted  uint64    // the batches after pruned are measured up to this one
	bytes    int64     // of those
	lacking  Ranges    // blocks without values, which are not measured
	corrupt  Ranges    // blocks that could not be measured, and count as empty
	warnAt   time.Time // see warnHeldBack; zero: nothing is held back
}

// NewPruner continues where the store says.
func NewPruner(conf PrunerConfig) (*Pruner, error) {
	if conf.Now == nil {
		conf.Now = time.Now
	}
	if err := forgetStaleGaps(conf.Store); err != nil {
		return nil, err
	}
	g, err := readGaps(conf.Store)
	return &Pruner{conf: conf, pruned: g.Dropped, counted: g.Dropped, lacking: g.Lacking}, err
}

// Prune deletes the values of some old blocks, and reports whether another call may delete more at once. certified is the
// last block with a certificate. It first stores how far it will get, so that after a crash no half-deleted block
// counts as complete. The next start deletes the rest.
func (p *Pruner) Prune(certified uint64) (more bool, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.conf.Store.DropBatches(p.pruned); err != nil { // what a crash or an earlier release has left
		return false, err
	}
	if err := p.dropHeaders(certified); err != nil {
		return false, err
	}
	if err := p.count(certified); err != nil {
		return false, err
	}
	more = p.conf.Retain.Bytes > 0 && p.counted < certified
	until, err := p.lastDue(p.conf.Retain, certified)
	if err != nil || until <= p.pruned {
		return more, err
	}
	if until, err = p.waitForPeers(min(until, p.conf.Unneeded()), certified); err != nil {
		return false, err
	}
	if until <= p.pruned {
		p.warnHeldBack()
		return more, nil
	}
	if err := SetPruned(p.conf.Store, until); err != nil {
		return false, err
	}
	freed, err := p.dropBatches(until)
	if err != nil {
		return false, err
	}
	if p.conf.Freed != nil {
		p.conf.Freed(freed)
	}
	if p.bytes -= freed; until >= p.counted {
		p.counted, p.bytes = until, 0
	}
	more = more || until == p.stepEnd()
	p.pruned, p.warnAt = until, time.Time{}
	return more, p.dropNames()
}

// count measures more blocks. After a start the sum is too low for a while, so nothing is deleted too early.
func (p *Pruner) count(certified uint64) error {
	if len(p.corrupt) > 0 && len(p.conf.Store.Corruptions()) == 0 { // they are repaired or pruned
		p.corrupt, p.counted, p.bytes = nil, p.pruned, 0
	}
	lacking, err := Lacking(p.conf.Store)
	if err != nil || p.conf.Retain.Bytes == 0 {
		p.lacking = lacking
		return err
	}
	for _, filled := range p.lacking.Minus(lacking).Within(p.pruned+1, p.counted) {
		size, err := p.measureAll(filled)
		if err != nil {
			return err
		}
		p.bytes, p.lacking = p.bytes+size, p.lacking.Without(filled.First, filled.Last)
	}
	p.lacking = lacking
	for range countStep {
		next := lacking.Next(p.counted + 1)
		if next > certified {
			p.counted = max(p.counted, certified)
			break
		}
		_, size, err := p.measure(next)
		if err != nil {
			return err
		}
		p.counted, p.bytes = next, p.bytes+size
	}
	return nil
}

// measureAll adds up the sizes of the batches of some blocks.
func (p *Pruner) measureAll(blocks store.Range) (bytes int64, err error) {
	for h := blocks.First; h <= blocks.Last; h++ {
		_, size, err := p.measure(h)
		if err != nil {
			return 0, err
		}
		bytes += size
	}
	return bytes, nil
}

// measure is [Pruner.read], but gives no block and no bytes for a corrupt one: no peer may be left to repair it. It fails once if
// the block has been counted, and the count begins anew. A sum that is too high would delete values too early.
func (p *Pruner) measure(height uint64) (block *ledger.Block, bytes int64, err error) {
	if p.corrupt.Has(height) {
		return nil, 0, nil
	}
	if block, bytes, err = p.read(height); !errors.Is(err, store.ErrCorrupt) {
		return block, bytes, err
	}
	if p.corrupt = p.corrupt.With(height, height); height > p.counted {
		return nil, 0, nil
	}
	p.counted, p.bytes = p.pruned, 0
	return nil, 0, err
}

// measureNext measures the first block from a height on that has its values and is not corrupt, or else the newest one.
func (p *Pruner) measureNext(height uint64, newest *ledger.Block) (block *ledger.Block, bytes int64, err error) {
	for h := p.lacking.Next(height); h <= newest.Header.Epoch; h = p.lacking.Next(h + 1) {
		if block, bytes, err = p.measure(h); block != nil || err != nil {
			return block, bytes, err
		}
	}
	return newest, 0, nil
}

// read reads a block, and adds up the sizes of its batches that are here.
func (p *Pruner) read(height uint64) (block *ledger.Block, bytes int64, err error) {
	if block, err = ReadBlock(p.conf.Store, height); err != nil {
		return nil, 0, err
	}
	for _, t := range block.Batches {
		size, err := p.conf.Store.BatchSize(t.Digest)
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			return nil, 0, err
		}
		bytes += int64(size)
	}
	return block, bytes, nil
}

// stepEnd returns the last block of this step. A gap costs nothing, however long it is.
func (p *Pruner) stepEnd() uint64 { return p.lacking.Next(p.pruned+1) - 1 + pruneStep }

// waitForPeers returns how many of the blocks up to one may go. A peer that is further behind needs a state transfer.
func (p *Pruner) waitForPeers(until, certified uint64) (uint64, error) {
	if p.conf.Fetched == nil {
		return until, nil
	}
	fetched := p.conf.Fetched(p.pruned)
	if fetched >= until {
		return until, nil
	}
	overdue, err := p.lastDue(p.conf.Retain.twice(), certified)
	return min(until, max(fetched, overdue)), err
}

// lastDue returns the last block of this step that a retention gives up.
func (p *Pruner) lastDue(r Retention, certified uint64) (until uint64, err error) {
	last := p.stepEnd()
	before := func(blocks uint64) uint64 { return certified - min(certified, blocks) }
	if certified < p.conf.Old {
		last = min(last, before(ledger.RepeatBlocks)) // the next ones may have skipped their values
	}
	if r.Blocks > 0 {
		until = min(last, before(r.Blocks))
	}
	if last = min(last, before(r.Least)); last <= max(until, p.pruned) || r.Age == 0 && r.Bytes == 0 {
		return until, nil
	}
	newest, err := ReadBlock(p.conf.Store, certified)
	if err != nil {
		return 0, err
	}
	// Both clocks have to agree, so that a wrong one deletes nothing.
	oldest := min(p.conf.Now().UnixMilli(), int64(newest.Wall())) - r.Age.Milliseconds()
	for h, left := p.pruned+1, p.bytes; h <= last; h++ {
		block, size, err := p.measureNext(h, newest)
		if err != nil {
			return 0, err
		}
		if next := block.Header.Epoch; next > h { // a gap or a corrupt block is due with the block after it
			h, size = min(next-1, last), 0
		}
		aged, surplus := r.Age > 0 && int64(block.Wall()) < oldest, r.Bytes > 0 && left > r.Bytes
		if h > until && !aged && !surplus {
			break
		}
		until, left = max(until, h), left-size
	}
	return until, nil
}

// warnHeldBack tells the operator if the limit on bytes cannot be kept for long.
func (p *Pruner) warnHeldBack() {
	switch now, limit := p.conf.Now(), p.conf.Retain.Bytes; {
	case limit == 0 || p.bytes <= limit:
	case p.warnAt.IsZero():
		p.warnAt = now.Add(heldBackFor)
	case now.After(p.warnAt):
		p.warnAt = now.Add(heldBackPause)
		p.conf.Log.Warn("the store exceeds retain_bytes, because a lagging node, sealed values, topics or tiles still need old values", "bytes", p.bytes, "block", p.pruned+1)
	}
}

// dropBatches deletes the batches up to a block, and returns their size.
func (p *Pruner) dropBatches(until uint64) (freed int64, err error) {
	for _, blocks := range (Ranges{{First: p.pruned + 1, Last: until}}).Minus(p.lacking) {
		size, err := p.measureAll(blocks)
		if err != nil {
			return 0, err
		}
		freed += size
	}
	return freed, p.conf.Store.DropBatches(until)
}

// dropNames deletes names of values that the ledger will not need again.
func (p *Pruner) dropNames() error {
	last := p.pruned
	if p.conf.RestoreFrom != nil {
		last = min(last, p.conf.RestoreFrom(p.conf.Store.Height())-1)
	}
	if last <= p.nameless {
		return nil
	}
	next, err := p.conf.Store.DropNames(p.nameless+1, last)
	p.nameless = next - 1
	return err
}

// dropHeaders deletes the headers that are due.
func (p *Pruner) dropHeaders(certified uint64) error {
	headers := p.conf.Retain.Headers
	if headers == 0 || certified <= headers || p.pruned <= headerMargin {
		return nil
	}
	last := min(certified-headers, p.pruned-headerMargin)
	last -= last % headerStep
	return p.conf.Store.DropBlocks(last, KeptIn(p.conf.Store.Dropped()+1, last, p.conf.Ended))
}
