package follow

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/pace"
	"abad/ledger"
	"abad/store"
)

const (
	// waitForBlock is how long a peer waits for the next block before it says that there is none.
	waitForBlock = 10 * time.Second
	// A peer has turnOffers times as long for its offer as offers usually take, before another one is asked too, but
	// at most hedge. It may be silent for stallTurns turns while it sends the batches.
	stallTurns   = 4
	turnOffers   = 3
	shortestTurn = 20 * time.Millisecond
	hedge        = time.Second
	// prunedPatience is how long to wait for peers that do not answer, if the others have pruned the
	// values that come next.
	prunedPatience = time.Minute
	// prunedPause is how often the peers are asked meanwhile.
	prunedPause = time.Second
	// The pause between two looks for the next era doubles from firstNextPause to lastNextPause. nextPatience is how long
	// the nodes may take to begin it until an operator has to know.
	firstNextPause = 10 * time.Millisecond
	lastNextPause  = 500 * time.Millisecond
	nextPatience   = 10 * time.Second
)

// mirror gets blocks until ctx ends. An error is about this machine, or about more than f nodes.
func (f *Follower) mirror(ctx context.Context) error {
	var ended time.Time // when the copy had its whole era; zero: it has not
	pause := pace.Backoff{Min: firstNextPause, Max: lastNextPause}
	if err := f.checkLog(); err != nil {
		return err
	}
	for ctx.Err() == nil {
		if err := f.awaitRoom(ctx); err != nil {
			return err
		}
		over, err := f.eraOver()
		if err == nil && (over || f.source.moved) && f.conf.Next != nil {
			err = f.conf.Next(ctx)
		}
		if err != nil {
			return err
		}
		f.source.moved = false
		if over {
			if ended.IsZero() {
				ended = time.Now()
			} else if time.Since(ended) > nextPatience {
				f.conf.Log.Error("the copy ends here: "+nextEra, "height", f.store.Height())
				ended = time.Now().Add(time.Hour)
			}
			_ = pause.Wait(ctx)
			continue
		}
		if err := f.prune(ctx); err != nil {
			return err
		}
		if err := f.copyNext(ctx); err != nil {
			return err
		}
	}
	return nil
}

// copyNext stores the next offer that is proved, if there is one.
func (f *Follower) copyNext(ctx context.Context) error {
	pruned, err := logstore.Pruned(f.store)
	if err != nil {
		return err
	}
	values := max(pruned, f.store.Height()) + 1
	r := f.nextRange(ctx, values)
	if r == nil {
		if ctx.Err() != nil {
			return nil
		}
		return f.skipPruned(ctx, values)
	}
	lie := f.corroborate(ctx, r, values)
	if lie == nil && len(r.Blocks) > 0 {
		r.Stream.Silence = stallTurns * f.turn() << f.stalls
		began := time.Now()
		if lie, err = f.write(r.Blocks, r.Stream, values); time.Since(began) > f.conf.hedge {
			f.copier.Peers.Demote(r.Peer) // another one may send faster
		}
	}
	if r.Close(); err != nil || lie != nil && ctx.Err() != nil {
		return err
	}
	f.copier.Judge(r.Peer, lie)
	if errors.Is(lie, logsync.ErrSlow) {
		f.source.patience = min(2*f.source.patience, longestPatience)
	}
	if errors.Is(lie, logsync.ErrStalled) {
		f.stalls = min(f.stalls+1, maxStalls)
	}
	if lie != nil {
		return nil
	}
	f.stalls = max(f.stalls-1, 0)
	if f.view.good(r.Peer) {
		f.conf.Log.Info("a node is serving the log again", "peer", f.conf.Peers[r.Peer].Name)
	}
	if len(r.Blocks) > 0 {
		f.source.patience = max(shortestPatience, f.source.patience*3/4)
	}
	f.progress.Advance(f.conf.Log, f.certified(), r.Last)
	f.progress.Finish(f.conf.Log, f.certified(), r.Last)
	return nil
}

// maxStalls is how often the time that a peer may be silent can double. By then its patience is the shorter limit.
const maxStalls = 12

// nextRange returns the next blocks with their batches, or none if there was no new block for a while. To wait at one peer
// would be to wait for that peer. So it waits at f+1, for blocks alone, and then asks one for the batches too.
func (f *Follower) nextRange(ctx context.Context, values uint64) *logsync.Range {
	from := f.certified() + 1
	if f.last < from {
		r := f.copier.Next(ctx, f.peers, logsync.Request{From: from, Values: logsync.NoValues, Wait: f.conf.wait, AtOnce: f.conf.Quorum.Amplify()})
		if r == nil {
			return nil
		}
		if f.note(r); len(r.Blocks) == 0 {
			return r
		}
		r.Close()
	}
	began := time.Now()
	r := f.copier.Next(ctx, f.peers, logsync.Request{From: from, Values: values})
	if f.last = 0; r != nil {
		f.note(r)
		f.last = r.Last
		f.usual += (min(time.Since(began), f.conf.hedge) - f.usual) / 4
	}
	return r
}

// note tells the view of proved blocks. Their batches can take long. A peer that has far fewer than another one names is
// asked last: with one block at a time it would always be the fastest.
func (f *Follower) note(r *logsync.Range) {
	if named := f.view.highest(); named > r.Last && named-r.Last >= logsync.OfferBlocks {
		f.copier.Peers.Demote(r.Peer)
	}
	f.view.reach(f.store.Height())
	if n := len(r.Blocks); n > 0 {
		last := r.Blocks[n-1].Height()
		f.view.saw(last, r.Last > last, time.Now())
	} else {
		f.view.saw(0, false, time.Now())
	}
}

// turn is [logsync.Config].Turn.
func (f *Follower) turn() time.Duration {
	return min(max(turnOffers*f.usual, shortestTurn), f.conf.hedge)
}

// skipPruned gives up values that no peer has any more. Those that do not answer get some time, and a peer
// that lies does not count.
func (f *Follower) skipPruned(ctx context.Context, values uint64) error {
	count, first := f.copier.Peers.Pruned(values)
	if count == 0 {
		return nil // they have failed, and the copier waits for them
	}
	if f.pruned.IsZero() {
		f.pruned = time.Now()
	}
	if count < len(f.peers) && (count < f.conf.Quorum.Amplify() || time.Since(f.pruned) < f.conf.prunedPatience) {
		_ = pace.Sleep(ctx, prunedPause)
		return nil
	}
	r := f.copier.Next(ctx, f.peers, logsync.Request{From: first - 1, Values: logsync.NoValues})
	if r == nil { // nobody proves that the log has come so far
		_ = pace.Sleep(ctx, prunedPause)
		return nil
	}
	r.Close()
	f.conf.Log.Warn("the nodes have pruned old values: only the headers and certificates of these blocks are copied", "from", values, "to", first-1)
	return f.skipValues(first - 1)
}

// writeBytes is how many bytes of batches wait for the disk. Small blocks share its syncs.
const writeBytes = batch.MaxSize

// ErrTwoLogs says that certificates prove two different blocks of the same height. So more than f nodes
// lie, or somebody has f+1 shares of the key.
var ErrTwoLogs = errors.New("the cluster has certified two different logs")

// write stores proved blocks, and from height values on their batches. lie is what is wrong with the peer. The blocks
// before that are stored. err is about this machine, or [ErrTwoLogs]. If the batches take long, it leaves the rest to another peer.
func (f *Follower) write(blocks []logsync.Block, batches *logsync.Stream, values uint64) (lie, err error) {
	if err := f.checkContinues(blocks); err != nil {
		return nil, err
	}
	w, began := writer{store: f.store, changed: &f.changed}, time.Now()
	for _, b := range blocks {
		var names []batch.Name
		if b.Height() >= values {
			if names, lie = w.addBatches(batches, b.Batches); lie != nil {
				break
			}
			f.pruned = time.Time{}
			if b.Unproved() { // only our own copy of the blocks before it can tell
				if err := w.flush(); err != nil {
					return nil, err
				}
				err := f.skips.Check(b.Block)
				if errors.Is(err, ledger.ErrBlock) {
					lie = err
					break
				}
				if errors.Is(err, ledger.ErrUnsure) { // so we begin after this block
					names, err = nil, f.skipValues(b.Height())
				}
				if err != nil {
					return nil, err
				}
			}
		}
		if w.addBlock(b, names); w.size >= writeBytes {
			if err := w.flush(); err != nil {
				return nil, err
			}
		}
		if b.Height() >= values && len(f.peers) > 1 && time.Since(began) > f.source.patience {
			break
		}
	}
	return lie, w.flush()
}

// writer collects blocks for the disk.
type writer struct {
	store   *store.Store
	changed *pace.Broadcast // signals new blocks

	blocks       []store.Block
	certificates []store.Certificate
	stored       []func() error // wait for the batches
	size         int            // of these, in bytes
}

// addBatches reads the batches of a block, and returns the names of the values that it took.
func (w *writer) addBatches(from *logsync.Stream, list []ledger.Taken) (names []batch.Name, lie error) {
	for _, t := range list {
		data, taken, err := from.Batch(t)
		if err != nil {
			return nil, err
		}
		names, w.size = append(names, taken...), w.size+len(data)
		w.stored = append(w.stored, w.store.QueueBatch(t.Digest, 0, data))
	}
	return names, nil
}

// addBlock adds a block, or only its certificate if the store has it already. names is nil if its values were pruned.
func (w *writer) addBlock(b logsync.Block, names []batch.Name) {
	if b.Height() > w.store.Height() {
		w.blocks = append(w.blocks, store.Block{Height: b.Height(), Record: b.Encode(), Names: logstore.JoinNames(names), Taken: logstore.Digests(b.Block)})
	}
	if !b.Certificate.IsZero() {
		w.certificates = append(w.certificates, store.Certificate{Height: b.Height(), Data: b.Certificate.Encode()})
	}
}

// flush makes the blocks durable, and shows them to readers.
func (w *writer) flush() error {
	for _, stored := range w.stored {
		if err := stored(); err != nil {
			return err
		}
	}
	if err := w.store.Commit(w.blocks, nil); err != nil {
		return err
	}
	if err := w.store.PutCertificates(w.certificates); err != nil {
		return err
	}
	w.changed.Signal()
	*w = writer{store: w.store, changed: w.changed}
	return nil
}

// checkContinues checks that the blocks go on from ours.
func (f *Follower) checkContinues(blocks []logsync.Block) error {
	height := f.store.Height()
	check := func(at uint64, hash bft.Hash) error {
		ours, err := logstore.HashAt(f.store, at)
		if err == nil && ours != hash {
			err = fmt.Errorf("%w: block %d is %s here, and %s at a node", ErrTwoLogs, at, ours, hash)
		}
		return err
	}
	first := blocks[0].Header
	if err := check(first.Epoch-1, first.Previous); err != nil {
		return err
	}
	for _, b := range blocks {
		if b.Header.Epoch <= height {
			if err := check(b.Header.Epoch, b.Hash()); err != nil {
				return err
			}
		}
	}
	return nil
}
