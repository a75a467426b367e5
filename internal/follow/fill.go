package follow

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/store"
)

// fillPause is how often the filler looks for a source while none has anything for it. That takes no request.
const fillPause = 500 * time.Millisecond

// filler is the state of [Follower.fill]. It has a copier of its own, so that the newest blocks never wait for it.
type filler struct {
	source   source
	copier   *logsync.Copier
	skips    logstore.SkipCheck
	standing []fillStanding // by peer

	filled atomic.Uint64  // how many blocks have got their values
	idle   pace.Broadcast // no source has anything to fill in
}

func newFiller(f *Follower) *filler {
	l := &filler{source: source{conf: &f.conf, view: f.view, patience: shortestPatience}, skips: logstore.SkipCheck{Store: f.store}}
	l.standing = slices.Repeat([]fillStanding{{pauses: pace.Backoff{Min: fillPause, Max: longestFillPause}}}, len(f.peers))
	l.copier = logsync.New(logsync.Config{Rules: f.conf.Rules, Keys: f.conf.Keys, Source: &l.source, Peers: len(f.peers), Has: f.vouchesFor})
	return l
}

// vouchesFor reports whether the copy has the header of a block, or one that names it.
func (f *Follower) vouchesFor(b logsync.Block) bool {
	if hash, err := logstore.HashAt(f.store, b.Height()); err == nil {
		return hash == b.Hash()
	}
	next, err := f.Block(b.Height() + 1)
	return err == nil && next.Header.Previous == b.Hash()
}

// fill fetches the values and headers that the copy has skipped, until ctx ends. It asks the sources in turns, each for the
// oldest blocks that it says it has. An error is about this machine, or [ErrTwoLogs].
func (f *Follower) fill(ctx context.Context) error {
	for ctx.Err() == nil {
		heard, busy, got := f.view.heardAll(), false, false
		for _, peer := range f.peers {
			tried, stored, err := f.fillFrom(ctx, peer)
			if err != nil {
				return err
			}
			busy, got = busy || tried, got || stored
		}
		if heard && !busy {
			f.filler.idle.Signal()
		}
		if !got {
			_ = pace.Sleep(ctx, fillPause)
		}
	}
	return nil
}

// askForGap gets proved blocks from the first of a range on. If there are none, next is where to ask next.
func (f *Follower) askForGap(ctx context.Context, peer bft.ID, want store.Range, values uint64) (r *logsync.Range, next uint64, lie error) {
	r, lie = f.filler.copier.Ask(ctx, peer, logsync.Request{From: want.First, Values: values})
	if gone, is := errors.AsType[logsync.Gone](lie); is {
		return nil, max(gone.First, want.First+1), nil
	}
	if lie != nil { // nothing shows which block is the cause, and the others must not wait for it
		return nil, want.First + max(1, (want.Last-want.First+1)/2), lie
	}
	if len(r.Blocks) == 0 {
		r.Close()
		return nil, want.Last + 1, nil
	}
	return r, 0, nil
}

// upTo returns the blocks up to a height.
func upTo(blocks []logsync.Block, last uint64) []logsync.Block {
	return blocks[:min(uint64(len(blocks)), last-blocks[0].Height()+1)]
}

// fillValues stores the first blocks of a range with their values.
func (f *Follower) fillValues(ctx context.Context, peer bft.ID, want store.Range) (stored bool, next uint64, lie, err error) {
	r, next, lie := f.askForGap(ctx, peer, want, want.First)
	if r == nil {
		return false, next, lie, nil
	}
	defer r.Close()
	if err := f.checkFits(r.Blocks); err != nil {
		return false, 0, nil, err
	}
	s := &f.filler.standing[peer]
	w, began, before := f.newWriter(r.Blocks, f.commitValues), time.Now(), f.filler.filled.Load()
	for _, b := range upTo(r.Blocks, want.Last) {
		names, checked, bad, err := w.readValues(r.Stream, b, &f.filler.skips)
		if err != nil {
			return false, 0, nil, err
		}
		if errors.Is(bad, logsync.ErrLacks) && b.Height() < r.First {
			next = r.First + 1<<min(s.late, 20) - 1 // or it could prune ahead of each request
			s.late++
			break
		}
		if lie = bad; lie != nil || !checked { // perhaps later, when it is repaired or the blocks before it are here
			next = b.Height() + 1
			break
		}
		if err := f.correct(b); err != nil {
			return false, 0, nil, err
		}
		if err := w.add(b, names); err != nil {
			return false, 0, nil, err
		}
		if len(f.peers) > 1 && time.Since(began) > f.filler.source.patience {
			break
		}
	}
	err = w.flush()
	if stored = f.filler.filled.Load() > before; stored && lie == nil {
		s.pauses.Reset()
		s.late = 0
	}
	if stored && !f.Lacks(want.Last) {
		f.conf.Log.Info("filled in missing values", "to", want.Last, "peer", f.conf.Peers[peer].Name)
	}
	return stored, next, lie, err
}

// correct replaces a stored block by one that its batches have confirmed. The stored one had only the word of the sources.
func (f *Follower) correct(b logsync.Block) error {
	if !f.store.HasBlock(b.Height()) {
		return nil
	}
	ours, err := f.store.Block(b.Height())
	if err != nil || bytes.Equal(ours, b.Encode()) {
		return unlessNotFound(err)
	}
	return f.store.Repair(store.Corruption{Kind: store.KindBlock, Height: b.Height()}, b.Encode())
}

func unlessNotFound(err error) error {
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	return err
}

// commitHeaders stores consecutive blocks below the last one, and has their beacons fetched.
func (f *Follower) commitHeaders(blocks []store.Block, certificates []store.Certificate) error {
	err := f.store.Fill(blocks, certificates)
	if err == nil && len(blocks) > 0 {
		f.copy.BlocksFilled(blocks[0].Height, blocks[len(blocks)-1].Height)
	}
	return err
}

// commitValues stores consecutive blocks whose batches are pending, and shows them to readers.
func (f *Follower) commitValues(blocks []store.Block, certificates []store.Certificate) error {
	if len(blocks) == 0 {
		return nil
	}
	if err := f.commitHeaders(blocks, certificates); err != nil {
		return err
	}
	first, last := blocks[0].Height, blocks[len(blocks)-1].Height
	if err := f.copy.ValuesFilled(first, last); err != nil {
		return err
	}
	f.filler.filled.Add(uint64(len(blocks)))
	return nil
}

// fillHeaders stores the first blocks of a range without their values.
func (f *Follower) fillHeaders(ctx context.Context, peer bft.ID, want store.Range) (stored bool, next uint64, lie, err error) {
	r, next, lie := f.askForGap(ctx, peer, want, logsync.NoValues)
	if r == nil {
		return false, next, lie, nil
	}
	r.Close()
	if err := f.checkFits(r.Blocks); err != nil {
		return false, 0, nil, err
	}
	blocks := upTo(r.Blocks, want.Last)
	if f.confirmed(ctx, peer, blocks, f.filler.source.patience) != nil { // nothing shows whose fault that is
		return false, f.view.moreHeaders(want), nil, nil
	}
	w := f.newWriter(r.Blocks, f.commitHeaders)
	for _, b := range blocks {
		if err := w.add(b, nil); err != nil {
			return false, 0, nil, err
		}
	}
	return true, 0, nil, w.flush()
}

// RetryAfterFill calls run again if it ends with the error lacks, and a source has filled in values since it began.
func (f *Follower) RetryAfterFill(ctx context.Context, lacks error, run func(context.Context) error) error {
	for {
		before := f.filler.filled.Load()
		err := run(ctx)
		if !errors.Is(err, lacks) {
			return err
		}
		select {
		case <-f.filler.idle.Next():
		case <-ctx.Done():
			return nil
		}
		if f.filler.filled.Load() == before {
			return err
		}
	}
}
