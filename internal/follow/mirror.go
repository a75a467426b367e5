package follow

import (
	"context"
	"errors"
	"slices"
	"time"

	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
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
	// values that come next. It is short, because these prune on meanwhile, and the filler asks the silent ones later.
	prunedPatience = 5 * time.Second
	// tilesPatience takes its place beside a transparency log, which a gap can end.
	tilesPatience = time.Minute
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
	lacking, err := logstore.Lacking(f.store)
	if err != nil {
		return err
	}
	from, values := max(f.certified()+1, f.store.FirstBlock()), lacking.Next(f.store.Height()+1)
	if f.headless {
		from = values
	}
	r := f.nextRange(ctx, from, values)
	if ctx.Err() == nil && (r == nil || len(r.Blocks) == 0 && f.copier.Peers.Headless(from) > 0) { // the peer that has none may be behind
		again, err := f.skipPruned(ctx, from, values)
		if r == nil && again {
			_ = pace.Sleep(ctx, prunedPause)
		}
		if r != nil {
			r.Close()
		}
		return err
	}
	if r == nil {
		return nil
	}
	lie := f.corroborate(ctx, r, values)
	if _, gone := errors.AsType[logsync.Gone](lie); gone && f.skipHeaders(values) {
		r.Close()
		return nil
	}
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
	if next := max(f.store.Height()+1, values); errors.Is(lie, logsync.ErrLacks) && next < r.First { // its gap begins here
		f.copier.Peers.Lacks(r.Peer, next, r.First)
		return nil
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
func (f *Follower) nextRange(ctx context.Context, from, values uint64) *logsync.Range {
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

// write stores proved blocks, and from height values on their batches. lie is what is wrong with the peer. The blocks
// before that are stored. err is about this machine, or [ErrTwoLogs]. If the batches take long, it leaves the rest to another peer.
func (f *Follower) write(blocks []logsync.Block, batches *logsync.Stream, values uint64) (lie, err error) {
	if err := f.checkFits(blocks); err != nil {
		return nil, err
	}
	w, began := f.newWriter(blocks, f.commit), time.Now()
	for _, b := range blocks {
		var names []batch.Name
		if b.Height() >= values {
			checked := false
			if names, checked, lie, err = w.readValues(batches, b, &f.skips); err == nil && lie == nil && !checked {
				err = logstore.SkipValues(f.store, b.Height(), b.Height())
			}
			if err != nil {
				return nil, err
			}
			if lie != nil {
				break
			}
			f.pruned, f.futile = time.Time{}, 0
		}
		if err := w.add(b, names); err != nil {
			return nil, err
		}
		if b.Height() >= values && len(f.peers) > 1 && time.Since(began) > f.source.patience {
			break
		}
	}
	return lie, w.flush()
}

// commit appends blocks to the copy. Of those that it has already, only the certificates are new.
func (f *Follower) commit(blocks []store.Block, certificates []store.Certificate) error {
	blocks = slices.DeleteFunc(blocks, func(b store.Block) bool { return b.Height <= f.store.Height() })
	if len(blocks) > 0 {
		blocks[0].AfterGap, f.headless = f.headless, false
		f.stuck.Store(nil)
	}
	return f.store.CommitCertified(blocks, certificates)
}
