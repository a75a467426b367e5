package follow

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
)

// What keeps a follower from going on, with the way out.
const (
	fewSources = "%d of its %d sources say that they have pruned block %d, and the others do not supply it. The follower skips blocks only on the word of %d: " +
		"bring the others back, or restart it with working sources in --api"
	unproved  = "its sources have pruned block %d, and none proves a later block: restart the follower with the current cluster.toml, or with other sources in --api"
	noHeaders = "its sources have dropped the header of block %d, and a transparency log needs all headers: add sources that have them to --api, " +
		"or start from a copy of another follower's data"
)

// getStuck says in the status and the log why the copy cannot go on.
func (f *Follower) getStuck(format string, args ...any) {
	why := fmt.Sprintf(format, args...)
	if f.stuck.Swap(&why) == nil {
		f.conf.Log.Warn("the follower cannot copy the next block", "why", why)
	}
}

// skipPruned does without the values, or also the headers, that no peer has supplied. Those that do not answer get some time.
// It reports whether there is nothing to do but to ask again later. The filler goes on looking for what is skipped.
func (f *Follower) skipPruned(ctx context.Context, from, values uint64) (later bool, err error) {
	headless := f.copier.Peers.Headless(from)
	if f.conf.AllHeaders && headless > len(f.peers)-f.enough() {
		f.getStuck(noHeaders, from)
		return true, nil
	}
	if headless > 0 && values > from && f.skipHeaders(values) {
		return false, nil
	}
	count, first := f.copier.Peers.Pruned(values)
	if count == 0 {
		return headless > 0, nil // the others have failed, and the copier waits for them
	}
	if f.pruned.IsZero() {
		f.pruned = time.Now()
	}
	if count < f.enough() {
		f.getStuck(fewSources, count, len(f.peers), values, f.enough())
		return true, nil
	}
	if count < len(f.peers) && time.Since(f.pruned) < f.conf.prunedPatience {
		return true, nil
	}
	for range min(f.futile, f.conf.Quorum.Faulty()) { // a liar could promise the next block again and again
		if count, next := f.copier.Peers.Pruned(first); count > 0 {
			first = next
		}
	}
	if f.futile++; !f.reaches(ctx, first-1) && !f.reaches(ctx, first) { // the header before a range may be gone
		if f.futile > f.conf.Quorum.Faulty() {
			f.futile = 0
			f.getStuck(unproved, values)
		}
		return true, nil
	}
	// The nodes may prune on, and be ahead each time. So the follower jumps ever further, and leaves the rest to the filler.
	if late := f.futile - f.conf.Quorum.Faulty() - 2; late > 0 {
		if ahead := first + 1<<min(late, 20); f.reaches(ctx, ahead) {
			first = ahead
		} else {
			f.futile -= 2
		}
	}
	f.conf.Log.Warn("the nodes have pruned old values: these blocks are skipped until a source has them", "from", values, "to", first-1)
	return false, logstore.SkipValues(f.store, values, first-1)
}

// reaches reports whether a peer proves that the log has come as far as a block.
func (f *Follower) reaches(ctx context.Context, height uint64) bool {
	r := f.copier.Next(ctx, f.peers, logsync.Request{From: height, Values: logsync.NoValues})
	if r != nil {
		r.Close()
	}
	return r != nil
}

// skipHeaders makes the copy go on with the next block whose values it wants, if it may. That block has a proof of its own.
func (f *Follower) skipHeaders(values uint64) bool {
	if f.conf.AllHeaders || f.headless {
		return false
	}
	f.conf.Log.Warn("the nodes have dropped old headers: the copy continues after them", "from", values)
	f.headless, f.source.moved = true, true // no hash links the next block to the copy, and the key may be a retired one by now
	return true
}

// corroborate checks the new blocks of a range that come before height values. Neither their certificates nor their
// batches can show that their lists of batches are true (see [logsync.Block]). So f+1 peers must give the same, or all.
func (f *Follower) corroborate(ctx context.Context, r *logsync.Range, values uint64) (lie error) {
	blocks := slices.DeleteFunc(slices.Clone(r.Blocks), func(b logsync.Block) bool { return b.Height() <= f.store.Height() || b.Height() >= values })
	if len(blocks) == 0 {
		return nil
	}
	return f.confirmed(ctx, r.Peer, blocks, f.source.patience)
}

// enough is how many peers have to say what no certificate shows.
func (f *Follower) enough() int { return min(f.conf.Quorum.Amplify(), len(f.peers)) }

// confirmed returns nil if enough peers give the blocks that one has given.
func (f *Follower) confirmed(ctx context.Context, from bft.ID, blocks []logsync.Block, patience time.Duration) (lie error) {
	enough := f.enough()
	said, digest := logsync.Tally{}, bft.Sum(blocks[len(blocks)-1].Encode()) // a peer counts if it gives all blocks up to this one
	if said.Add(from, digest) >= enough {
		return nil
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithTimeoutCause(ctx, patience, logsync.ErrSlow)
	defer cancel()
	type answer struct {
		peer bft.ID
		err  error
	}
	answers := make(chan answer, len(f.peers))
	for _, peer := range f.peers {
		if peer != from {
			asking.Go(func() { answers <- answer{peer, f.compare(ctx, peer, blocks)} })
		}
	}
	for range len(f.peers) - 1 {
		if a := <-answers; a.err != nil {
			lie = errors.Join(lie, a.err)
		} else if said.Add(a.peer, digest) >= enough {
			return nil
		}
	}
	return fmt.Errorf("too few nodes confirm its blocks from %d on, whose values are pruned: %w", blocks[0].Height(), errors.Join(lie, context.Cause(ctx)))
}

// compare returns nil if a peer gives these blocks.
func (f *Follower) compare(ctx context.Context, peer bft.ID, blocks []logsync.Block) (err error) {
	for len(blocks) > 0 && err == nil {
		err = copies{&f.conf, f.view}.offer(ctx, peer, logsync.Request{From: blocks[0].Height(), Values: logsync.NoValues}, func(o logsync.Offer) error {
			for _, other := range o.Blocks[:min(len(o.Blocks), len(blocks))] {
				if !bytes.Equal(other.Block, blocks[0].Encode()) {
					return fmt.Errorf("%s has another block %d", f.conf.Peers[peer].Name, blocks[0].Height())
				}
				blocks = blocks[1:]
			}
			return nil
		})
	}
	return err
}
