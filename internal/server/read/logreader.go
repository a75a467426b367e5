package read

import (
	"context"
	"errors"
	"runtime"
	"sync"
	"time"
	"unsafe"

	"abad/api"
	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/server/form"
	"abad/proof"
	"abad/seal"
)

const (
	// keptBlocks and keptBytes limit the cache of blocks. Streams all read the newest blocks, many
	// readers follow each other through the same ones, and a page that starts inside a large block
	// should not load all of it again. A block without values needs 100 bytes.
	keptBlocks = 1024
	keptBytes  = 64 << 20
	// Scanned is how many blocks one walk looks at, because blocks may be empty.
	Scanned = 1024
)

// logReader reads the values of the log for all readers.
type logReader struct {
	source Source
	slots  chan struct{}
	limit  int // of size

	// crowded reports whether there are so many readers that they must leave time to the node.
	crowded func() bool

	mu   sync.Mutex
	kept map[cacheKey]*loadedBlock
	size int    // of all kept and loading blocks
	uses uint64 // counts uses of kept blocks

	furthest api.Position // see leads
}

// cacheKey names the values of a block, or the slice in the proof of one of them.
type cacheKey struct {
	height uint64
	proved uint64 // 1 + the value's index; 0: the values
}

func sliceKey(pos api.Position) cacheKey { return cacheKey{pos.Block, pos.Index + 1} }

// loadedBlock holds what its key names, once ready is closed.
type loadedBlock struct {
	cacheKey
	slice  []byte
	ready  chan struct{}
	values []batch.Value
	size   int
	err    error
	opened sync.Map // index -> logstore.Unsealed; each has cost a pairing
	done   bool     // guarded by logReader.mu
	used   uint64   // guarded by logReader.mu: the value of logReader.uses at its last use
}

const (
	// valueOverhead is the memory of a value apart from its payload.
	valueOverhead = int(unsafe.Sizeof(batch.Value{}))
	// unsealedOverhead is what a sealed value adds apart from its text, with its place in the map.
	unsealedOverhead = 256
)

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

func newLogReader(source Source, memory uint64, crowded func() bool) *logReader {
	return &logReader{source: source, slots: make(chan struct{}, readSlots()), limit: int(min(keptBytes, memory/4)), crowded: crowded, kept: map[cacheKey]*loadedBlock{}}
}

// awaitTurn waits for a slot. The caller must end its turn. With many readers the slot then stays taken for
// a while, to leave the processor to others. The time that the caller has had for free does not count for that.
func (r *logReader) awaitTurn(ctx context.Context) (end func(free time.Duration), err error) {
	select {
	case r.slots <- struct{}{}:
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	began := time.Now()
	return func(free time.Duration) {
		if !r.crowded() {
			<-r.slots
			return
		}
		time.AfterFunc(crowdedPause*(time.Since(began)-free), func() { <-r.slots })
	}, nil
}

// walk passes the values from pos on to visit, in order. It stops when visit returns false, when the
// log ends, or after enough blocks. It returns where to continue: at the value that visit refused, or after the last one.
// That also holds with a [pendingError]. The arguments of visit are valid only during the call.
func (r *logReader) walk(ctx context.Context, pos api.Position, with extras, visit func(api.Entry) bool) (api.Position, error) {
	if pos.Block == 0 {
		pos = api.Position{Block: 1} // there is no block 0
	}
	end, err := r.awaitTurn(ctx)
	if err != nil {
		return pos, err
	}
	var free time.Duration
	defer func() { end(free) }()
	height, start := r.source.Height(), pos
	for range Scanned {
		if pos.Block > height {
			return pos, nil
		}
		if ctx.Err() != nil {
			return pos, context.Cause(ctx)
		}
		block := r.block(pos.Block)
		values, err := block.values, block.err
		if errors.Is(err, logstore.ErrPruned) && r.pastEnd(pos) {
			values, err = nil, nil
		}
		if err != nil && pos != start {
			return pos, nil // the values so far are good, and the next walk will return the error again
		}
		if err != nil {
			return pos, err
		}
		for checked := false; pos.Index < uint64(len(values)); pos.Index++ {
			v := values[pos.Index]
			kind := form.RecordType(v.Payload)
			if kind != "" && !with.records {
				continue
			}
			e := api.Entry{Block: pos.Block, Index: pos.Index, ID: v.ID, Value: v.Payload, Type: kind}
			if seal.Is(v.Payload) {
				began := time.Now()
				u, err := r.unseal(block, pos.Index)
				if u.State != api.SealedPending && r.leads(pos) {
					free += time.Since(began)
				}
				if err == nil && u.State == api.SealedPending && !checked { // no opening will come for a block that only the cache has
					checked = true
					if err = r.checkUnpruned(pos.Block); err != nil && pos != start {
						return pos, nil
					}
				}
				if err == nil && u.State == api.SealedPending && !with.pending {
					err = pendingError{u.Name}
				}
				if err != nil {
					return pos, err
				}
				e = withUnsealed(e, u)
			}
			if !visit(e) {
				return pos, nil
			}
		}
		pos = api.Position{Block: pos.Block + 1}
	}
	return pos, nil
}

// content returns a part of a value. Callers must not keep it while they wait, or the cache would not bound the memory.
func (r *logReader) content(ctx context.Context, pos api.Position, of part) (data []byte, err error) {
	if data = r.cached(pos, of); data != nil {
		return data, nil
	}
	if of == slicePart {
		return r.slice(ctx, pos)
	}
	_, err = r.walk(ctx, pos, extras{records: true, pending: true}, func(e api.Entry) bool {
		if data = e.Value; of == textPart {
			data = e.Text
		}
		return false
	})
	if err == nil && len(data) == 0 {
		err = logstore.ErrNotFound
	}
	return data, err
}

// cached is content for what needs no work, and so no turn. Otherwise it returns nil.
func (r *logReader) cached(pos api.Position, of part) []byte {
	key := cacheKey{height: pos.Block}
	if of == slicePart {
		key = sliceKey(pos)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	l := r.kept[key]
	if l == nil || !l.done {
		return nil
	}
	r.uses++
	switch l.used = r.uses; of {
	case payloadPart:
		return l.values[pos.Index].Payload
	case slicePart:
		return l.slice
	}
	if u, known := l.opened.Load(pos.Index); known {
		return u.(logstore.Unsealed).Text
	}
	return nil
}

// slice makes the slice of a proof again. It is always the same, unlike the rest of the proof.
func (r *logReader) slice(ctx context.Context, pos api.Position) ([]byte, error) {
	end, err := r.awaitTurn(ctx)
	if err != nil {
		return nil, err
	}
	defer end(0)
	l := r.fetch(sliceKey(pos), func(l *loadedBlock) {
		var p *proof.Proof
		if _, p, l.err = r.source.Prove(context.WithoutCancel(ctx), pos.Block, pos.Index); l.err == nil { // others may wait for it
			l.slice, l.size = p.Bytes, len(p.Bytes)
		}
	})
	return l.slice, l.err
}

// unseal opens a value of a block, once for all readers.
func (r *logReader) unseal(l *loadedBlock, index uint64) (logstore.Unsealed, error) {
	if u, known := l.opened.Load(index); known {
		return u.(logstore.Unsealed), nil
	}
	u, err := r.source.TryUnseal(l.height, l.values[index])
	if err == nil && u.State != api.SealedPending {
		l.opened.Store(index, u)
	}
	return u, err
}

// leads reports whether no sealed value so far in the log was read before. To open it is work that the log causes, and
// not its readers. If it were slowed down, streams could not keep up.
func (r *logReader) leads(pos api.Position) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.furthest.Before(pos) {
		return false
	}
	r.furthest = pos
	return true
}

// checkUnpruned returns the error of an old block without the cache.
func (r *logReader) checkUnpruned(height uint64) (err error) {
	if height < r.source.First() {
		_, err = r.source.Values(height)
	}
	return err
}

// pastEnd reports whether a position is after the last value of its block. A reader there misses
// nothing if the block is pruned.
func (r *logReader) pastEnd(pos api.Position) bool {
	block, err := r.source.Block(pos.Block)
	return err == nil && pos.Index >= block.Header.Values
}

// block returns a block, loaded or with an error.
func (r *logReader) block(height uint64) *loadedBlock {
	return r.fetch(cacheKey{height: height}, r.loadValues)
}

// fetch returns an entry of the cache. If several readers want the same one, one of them loads it.
func (r *logReader) fetch(key cacheKey, load func(*loadedBlock)) *loadedBlock {
	l, mine := r.find(key)
	if mine {
		defer r.evict(l)
		defer close(l.ready)
		load(l)
	} else {
		<-l.ready
	}
	return l
}

// find returns an entry, and whether the caller must load it.
func (r *logReader) find(key cacheKey) (l *loadedBlock, mine bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.uses++
	if l, ok := r.kept[key]; ok {
		l.used = r.uses
		return l, false
	}
	l = &loadedBlock{cacheKey: key, ready: make(chan struct{}), err: errLoad, used: r.uses}
	r.kept[key] = l
	return l, true
}

func (r *logReader) loadValues(l *loadedBlock) {
	l.values, l.err = r.source.Values(l.height)
	for _, v := range l.values {
		l.size += len(v.Payload) + valueOverhead
		if seal.Is(v.Payload) {
			l.size += len(v.Payload) + unsealedOverhead
		}
	}
}

// evict drops a block that could not be loaded. If the cache is too large, it also drops the least
// recently used blocks, but not this one, because its reader will need it for the next piece.
func (r *logReader) evict(l *loadedBlock) {
	r.mu.Lock()
	defer r.mu.Unlock()
	l.done = true
	if l.err != nil {
		delete(r.kept, l.cacheKey)
		return
	}
	r.size += l.size
	for len(r.kept) > keptBlocks || r.size > r.limit {
		oldest := l
		for _, k := range r.kept {
			if k.done && k != l && (oldest == l || k.used < oldest.used) {
				oldest = k
			}
		}
		if oldest == l {
			return
		}
		delete(r.kept, oldest.cacheKey)
		r.size -= oldest.size
	}
}
