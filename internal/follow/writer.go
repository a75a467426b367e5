package follow

import (
	"errors"
	"fmt"
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/ledger"
	"abad/store"
)

// writeBytes is how many bytes of batches wait for the disk. Small blocks share its syncs.
const writeBytes = batch.MaxSize

// ErrTwoLogs says that certificates prove two different blocks of the same height. So more than f nodes
// lie, or somebody has f+1 shares of the key.
var ErrTwoLogs = errors.New("the cluster has certified two different logs")

// writer collects blocks for the disk.
type writer struct {
	store   *store.Store
	commit  func([]store.Block, []store.Certificate) error
	changed *pace.Broadcast // signals new blocks
	offer   []logsync.Block // of which these are some

	blocks       []store.Block
	certificates []store.Certificate
	stored       []func() error // wait for the batches
	size         int            // of these, in bytes
	taken        map[bft.Hash]bool
}

func (f *Follower) newWriter(offer []logsync.Block, commit func([]store.Block, []store.Certificate) error) *writer {
	return &writer{store: f.store, commit: commit, changed: &f.changed, offer: offer, taken: map[bft.Hash]bool{}}
}

// readValues reads the batches of a block, and returns the names of the values that it took. checked is false if the copy lacks
// what it takes to check the block. lie is what is wrong with the peer, and err is about this machine.
func (w *writer) readValues(from *logsync.Stream, b logsync.Block, skips *logstore.SkipCheck) (names []batch.Name, checked bool, lie, err error) {
	for _, t := range b.Batches {
		data, taken, lie := from.Batch(t)
		if lie != nil {
			return nil, false, lie, nil
		}
		names, w.size = append(names, taken...), w.size+len(data)
		w.stored = append(w.stored, w.store.QueueBatch(t.Digest, 0, data))
	}
	if !b.Unproved() {
		return names, true, nil, nil
	}
	if err := w.flush(); err != nil { // only our own copy of the blocks before it can tell
		return nil, false, nil, err
	}
	switch err := skips.Check(b.Block); {
	case errors.Is(err, ledger.ErrBlock):
		return nil, false, err, nil
	case errors.Is(err, ledger.ErrUnsure):
		return nil, false, nil, nil
	default:
		return names, true, nil, err
	}
}

// add adds a block. names is nil if it comes without its values.
func (w *writer) add(b logsync.Block, names []batch.Name) error {
	block := store.Block{Height: b.Height(), Record: b.Encode(), Names: logstore.JoinNames(names), Taken: logstore.Digests(b.Block)}
	if slices.ContainsFunc(block.Taken, func(d bft.Hash) bool { return w.taken[d] }) { // or the write would not be all or nothing
		if err := w.flush(); err != nil {
			return err
		}
	}
	for _, d := range block.Taken {
		w.taken[d] = true
	}
	w.blocks = append(w.blocks, block)
	if !b.Certificate.IsZero() {
		w.certificates = append(w.certificates, store.Certificate{Height: b.Height(), Data: b.Certificate.Encode()})
	}
	if w.size < writeBytes {
		return nil
	}
	return w.flush()
}

// flush makes the blocks durable, and shows them to readers.
func (w *writer) flush() error {
	for _, stored := range w.stored {
		if err := stored(); err != nil {
			return err
		}
	}
	var continuing []uint64 // new blocks after old ones
	for _, b := range w.blocks {
		if w.store.HasBlock(b.Height-1) && !w.store.HasBlock(b.Height) {
			continuing = append(continuing, b.Height)
		}
	}
	if err := w.bridge(); err != nil {
		return err
	}
	if err := w.commit(w.blocks, w.certificates); err != nil {
		return err
	}
	w.changed.Signal()
	w.blocks, w.certificates, w.stored, w.size = nil, nil, nil, 0
	clear(w.taken)
	for _, height := range continuing {
		if err := logstore.DropBridge(w.store, height); err != nil {
			return err
		}
	}
	return nil
}

// bridge stores what proves the collected blocks, unless they end with a certificate or the copy has the next one.
func (w *writer) bridge() error {
	if len(w.blocks) == 0 {
		return nil
	}
	last := w.blocks[len(w.blocks)-1].Height
	rest := w.offer[last-w.offer[0].Height():]
	end := slices.IndexFunc(rest, func(b logsync.Block) bool { return !b.Certificate.IsZero() })
	if end <= 0 || w.store.HasBlock(last+1) {
		return nil
	}
	bridge := logstore.Bridge{Certificate: rest[end].Certificate}
	for _, b := range rest[1 : end+1] {
		bridge.Blocks = append(bridge.Blocks, b.Encode())
	}
	return logstore.PutBridge(w.store, last+1, bridge)
}

// checkFits checks consecutive blocks against those of the copy: the same ones, and their neighbors.
func (f *Follower) checkFits(blocks []logsync.Block) error {
	check := func(at uint64, theirs bft.Hash) error {
		var ours bft.Hash
		if f.store.HasBlock(at) {
			b, err := logstore.ReadBlock(f.store, at)
			if err != nil {
				return unlessNotFound(err) // it was pruned meanwhile
			}
			ours = b.Hash()
		} else if f.store.HasBlock(at + 1) {
			b, err := logstore.ReadBlock(f.store, at+1)
			if err != nil {
				return unlessNotFound(err)
			}
			ours = b.Header.Previous
		} else if at > 0 {
			return nil
		}
		if ours != theirs {
			return fmt.Errorf("%w: block %d is %s here, and %s at a node", ErrTwoLogs, at, ours, theirs)
		}
		return nil
	}
	if err := check(blocks[0].Height()-1, blocks[0].Header.Previous); err != nil {
		return err
	}
	for _, b := range blocks {
		if err := check(b.Height(), b.Hash()); err != nil {
			return err
		}
	}
	return nil
}
