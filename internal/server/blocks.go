package server

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"time"
	"unsafe"

	"abad/api"
	"abad/batch"
	"abad/internal/agree"
	"abad/internal/logstore"
)

const (
	// keptBlocks and keptBytes limit the cache of blocks. Streams all read the newest blocks, many
	// readers follow each other through the same ones, and a page that starts inside a large block
	// should not load all of it again. A block without values needs 100 bytes.
	keptBlocks = 1024
	keptBytes  = 64 << 20
	// scanned is how many blocks one walk looks at, because blocks may be empty.
	scanned = 1024
)

// blocks reads the values of the log for all readers.
type blocks struct {
	node  Log
	slots chan struct{}

	// crowded reports whether there are so many readers that they must leave time to the node.
	crowded func() bool

	mu   sync.Mutex
	kept map[uint64]*loadedBlock
	size int    // of all kept and loading blocks
	uses uint64 // counts uses of kept blocks
}

// loadedBlock holds the values of a block, once ready is closed.
type loadedBlock struct {
	height uint64
	ready  chan struct{}
	values []batch.Value
	size   int
	err    error
	done   bool   // guarded by blocks.mu
	used   uint64 // guarded by blocks.mu: the value of blocks.uses at its last use
}

// valueOverhead is the memory of a value apart from its payload.
const valueOverhead = int(unsafe.Sizeof(batch.Value{}))

// errLoad is the error of a block until it is loaded. It stays if the node panics.
var errLoad = errors.New("the block was not read to its end")

// readSlots is how many blocks can be loaded at once. A block comes from the store as a whole and
// may have many megabytes. The limit is half the processors, so that readers do not keep the node
// from voting.
func readSlots() int { return max(1, runtime.GOMAXPROCS(0)/2) }

// crowdedPause is how much longer than its use a slot stays taken while there are many readers.
// Then all readers together use at most an eighth of the processors, however much work a hostile
// one causes.
const crowdedPause = 3

func newBlocks(node Log, crowded func() bool) *blocks {
	return &blocks{node: node, slots: make(chan struct{}, readSlots()), crowded: crowded, kept: map[uint64]*loadedBlock{}}
}

// turn waits for a slot. The caller must end its turn. With many readers the slot then stays taken for
// a while, to leave the processor to others.
func (b *blocks) turn(ctx context.Context) (end func(), err error) {
	select {
	case b.slots <- struct{}{}:
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	began := time.Now()
	return func() {
		if !b.crowded() {
			<-b.slots
			return
		}
		time.AfterFunc(crowdedPause*time.Since(began), func() { <-b.slots })
	}, nil
}

// walk passes the values from pos on to take, in order. It stops when take returns false, when the
// log ends, or after enough blocks. It includes records of the nodes only if records is set. It
// returns where to continue: at the value that take refused, or after the last one. The arguments
// of take are valid only during the call.
func (b *blocks) walk(ctx context.Context, pos api.Position, records bool, take func(api.Entry) bool) (api.Position, error) {
	if pos.Block == 0 {
		pos = api.Position{Block: 1} // there is no block 0
	}
	end, err := b.turn(ctx)
	if err != nil {
		return pos, err
	}
	defer end()
	height, start := b.node.Height(), pos
	for range scanned {
		if pos.Block > height {
			return pos, nil
		}
		if ctx.Err() != nil {
			return pos, context.Cause(ctx)
		}
		values, err := b.values(pos.Block)
		if errors.Is(err, logstore.ErrPruned) && b.seen(pos) {
			values, err = nil, nil
		}
		if err != nil && pos != start {
			return pos, nil // the values so far are good, and the next walk will return the error again
		}
		if err != nil {
			return pos, err
		}
		for ; pos.Index < uint64(len(values)); pos.Index++ {
			v := values[pos.Index]
			kind := recordType(v.Payload)
			if kind != "" && !records {
				continue
			}
			if !take(api.Entry{Block: pos.Block, Index: pos.Index, ID: v.ID, Value: v.Payload, Type: kind}) {
				return pos, nil
			}
		}
		pos = api.Position{Block: pos.Block + 1}
	}
	return pos, nil
}

// recordType returns the type of a record that nodes have put into the log, or "" for a client's
// value.
func recordType(payload []byte) string {
	if agree.Is(payload) {
		return api.RecordAgreement
	}
	return ""
}

// seen reports whether a position is after the last value of its block. A reader there misses
// nothing if the block is pruned.
func (b *blocks) seen(pos api.Position) bool {
	block, err := b.node.Block(pos.Block)
	return err == nil && pos.Index >= block.Header.Values
}

// values returns the values of a block. If several readers want the same block, one of them loads
// it.
func (b *blocks) values(height uint64) ([]batch.Value, error) {
	l, mine := b.find(height)
	if mine {
		b.load(l)
	}
	<-l.ready
	return l.values, l.err
}

// find returns the entry of a block, and whether the caller must load it.
func (b *blocks) find(height uint64) (l *loadedBlock, mine bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.uses++
	if l, ok := b.kept[height]; ok {
		l.used = b.uses
		return l, false
	}
	l = &loadedBlock{height: height, ready: make(chan struct{}), err: errLoad, used: b.uses}
	b.kept[height] = l
	return l, true
}

func (b *blocks) load(l *loadedBlock) {
	defer b.settle(l)
	defer close(l.ready)
	l.values, l.err = b.node.Values(l.height)
	for _, v := range l.values {
		l.size += len(v.Payload) + valueOverhead
	}
}

// settle drops a block that could not be loaded. If the cache is too large, it also drops the least
// recently used blocks, but not this one, because its reader will need it for the next piece.
func (b *blocks) settle(l *loadedBlock) {
	b.mu.Lock()
	defer b.mu.Unlock()
	l.done = true
	if l.err != nil {
		delete(b.kept, l.height)
		return
	}
	b.size += l.size
	for len(b.kept) > keptBlocks || b.size > keptBytes {
		oldest := l
		for _, k := range b.kept {
			if k.done && k != l && (oldest == l || k.used < oldest.used) {
				oldest = k
			}
		}
		if oldest == l {
			return
		}
		delete(b.kept, oldest.height)
		b.size -= oldest.size
	}
}
