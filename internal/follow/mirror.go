package follow

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"abad/internal/logstore"
	"abad/internal/pace"
)

const (
	// waitForBlock is how long a peer waits for the next block before it says that there is none.
	waitForBlock = 10 * time.Second
	// hedge is how long one peer has for its offer before another one is asked too.
	hedge = time.Second
	// maxAsked is how many peers are asked at once.
	maxAsked = 4
	// shortestPatience is how long a batch may take. If it takes longer, the patience grows up to
	// longestPatience, because the link may be slow.
	shortestPatience = 5 * time.Second
	longestPatience  = 2 * time.Minute
	// prunedPatience is how long to wait for peers that do not answer, if the others have pruned the
	// values that come next.
	prunedPatience = time.Minute
	// nextPause is how often to look for the next era, and nextPatience how long the nodes may take to
	// begin it until an operator has to know.
	nextPause    = 500 * time.Millisecond
	nextPatience = 10 * time.Second
)

// mirror gets blocks until ctx ends. An error is about this machine, or about more than f nodes.
func (f *Follower) mirror(ctx context.Context) error {
	var ended time.Time // when the copy had its whole era; zero: it has not
	for ctx.Err() == nil {
		over, err := f.over()
		if err == nil && (over || f.moved) && f.conf.Next != nil {
			err = f.conf.Next(ctx)
		}
		if err != nil {
			return err
		}
		f.moved = false
		if over {
			if ended.IsZero() {
				ended = time.Now()
			} else if time.Since(ended) > nextPatience {
				f.conf.Log.Error("the copy ends here: "+nextEra, "height", f.store.Height())
				ended = time.Now().Add(time.Hour)
			}
			_ = pace.Sleep(ctx, nextPause)
			continue
		}
		a, err := f.next(ctx)
		if err != nil {
			return err
		}
		if a == nil {
			continue
		}
		lie, err := f.take(a)
		if a.close(); err != nil {
			return err
		}
		if lie == nil {
			f.good(a)
			f.patience = max(shortestPatience, f.patience*3/4)
		} else if ctx.Err() == nil {
			if errors.Is(lie, errSlow) {
				f.patience = min(2*f.patience, longestPatience)
			}
			f.failed(a.peer, lie)
		}
	}
	return nil
}

// next asks the peers, and returns the first offer that is proved. It returns nil if there is none yet.
func (f *Follower) next(ctx context.Context) (*answer, error) {
	peers, later := f.order(time.Now())
	if len(peers) == 0 {
		_ = pace.Sleep(ctx, time.Until(later)) // the caller looks at ctx
		return nil, nil
	}
	pruned, err := logstore.Pruned(f.store)
	if err != nil {
		return nil, err
	}
	r := request{from: f.certified() + 1, values: max(pruned, f.store.Height()) + 1, most: f.patience}
	answers := make(chan *answer)
	var asking sync.WaitGroup
	defer asking.Wait()
	others, end := context.WithCancel(ctx)
	defer end()
	another := time.NewTimer(0)
	defer another.Stop()
	var asked []*peer // those that have not answered
	for len(peers) > 0 || len(asked) > 0 {
		var more <-chan time.Time
		if len(peers) > 0 && len(asked) < maxAsked {
			more = another.C
		}
		select {
		case <-ctx.Done():
			return nil, nil
		case <-more:
			p := peers[0]
			peers, asked = peers[1:], append(asked, p)
			asking.Go(func() {
				a := f.ask(ctx, others, p, r)
				select {
				case answers <- a:
				case <-others.Done():
					a.close()
				}
			})
			another.Reset(f.conf.hedge)
		case a := <-answers:
			asked = slices.DeleteFunc(asked, func(p *peer) bool { return p == a.peer })
			switch {
			case ctx.Err() != nil:
			case a.err != nil:
				f.failed(a.peer, a.err)
			case len(a.Blocks) == 0:
				a.idle = time.Now()
				f.good(a)
				a.close()
				return nil, nil
			case a.First > r.values && a.Blocks[len(a.Blocks)-1].Header.Epoch >= r.values:
				a.first = a.First // another peer may have the values still
			default:
				a.first = 0
				a.keep()
				a.slow.Stop()
				for _, p := range asked {
					p.idle = time.Now()
				}
				return a, nil
			}
			a.close()
			another.Reset(0)
		}
	}
	return nil, f.skip(ctx, r.values)
}

// skip gives up values that no peer has any more. Those that do not answer get some time, and a peer
// that lies does not count.
func (f *Follower) skip(ctx context.Context, values uint64) error {
	first, count := uint64(0), 0
	for _, p := range f.peers {
		if p.first > values && p.pause == 0 {
			count++
			if first == 0 || p.first < first {
				first = p.first
			}
		}
	}
	if count == 0 {
		return nil // they have failed, and next waits for them
	}
	if f.pruned.IsZero() {
		f.pruned = time.Now()
	}
	if count < len(f.peers) && (count < f.conf.Quorum.Amplify() || time.Since(f.pruned) < f.conf.prunedPatience) {
		_ = pace.Sleep(ctx, firstPause)
		return nil
	}
	f.conf.Log.Warn("the nodes have pruned old values: we have only the headers and certificates of these blocks", "from", values, "to", first-1)
	return logstore.SetPruned(f.store, first-1)
}
