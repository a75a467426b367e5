package node

import (
	"context"
	"errors"
	"io"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// One peer can send many batches of usual size at once, but only a few large ones. The peer chooses
// the size of its answer, and all answers together need memory.
func TestLargePullsAreFew(t *testing.T) {
	const pulls = 20
	for name, c := range map[string]struct{ size, atOnce int }{
		"usual": {usualSize, 2 * pulls},
		"large": {usualSize + 1, 2 * largePulls},
	} {
		synctest.Test(t, func(t *testing.T) {
			var mu sync.Mutex
			flying, most := 0, 0
			p := newPuller(3, nil)
			p.request = func(_ context.Context, _ bft.ID, kind byte, _ []byte, limit int, _ func()) ([]byte, error) {
				if kind != wire.AskBatch || limit > batch.MaxSize {
					t.Errorf("request %d of up to %d bytes", kind, limit)
				}
				if c.size > limit {
					return nil, net.ErrTooLarge
				}
				mu.Lock()
				flying++
				most = max(most, flying)
				mu.Unlock()
				time.Sleep(time.Millisecond)
				mu.Lock()
				flying--
				mu.Unlock()
				return make([]byte, c.size), nil
			}
			var asking sync.WaitGroup
			for i := range 2 * pulls { // from two peers
				asking.Go(func() {
					if data, err := p.pull(t.Context(), bft.ID(1+i%2), bft.Hash{}, nil); err != nil || len(data) != c.size {
						t.Errorf("%s: %d bytes, %v", name, len(data), err)
					}
				})
			}
			asking.Wait()
			if most != c.atOnce {
				t.Errorf("%s: %d at once, want %d", name, most, c.atOnce)
			}
		})
	}
}

// A catch-up accepts a batch only if it matches its digest.
func TestCatchUpChecksBatches(t *testing.T) {
	n, err := New(newCluster(t, 4).confs[3])
	if err != nil {
		t.Fatal(err)
	}
	defer n.store.Close()
	f := n.driver.catchUp
	for id := range bft.ID(3) {
		f.positions[id] = net.Position{Committed: 1, Certified: 1}
	}
	good, bad := []byte("the batch"), []byte("another")
	d := batch.Digest(good)
	for honest := range bft.ID(4) { // 3: nobody
		f.fetcher.puller.request = func(_ context.Context, to bft.ID, _ byte, _ []byte, _ int, _ func()) ([]byte, error) {
			if to == honest {
				return good, nil
			}
			return bad, nil
		}
		data, err := f.pull(t.Context(), 1, d)
		if honest < 3 && (err != nil || string(data) != string(good)) || honest == 3 && err == nil {
			t.Errorf("node %d is honest: %q, %v", honest, data, err)
		}
	}
}

// A batch that is arriving is not requested as well, as long as it makes progress.
func TestCatchUpWaitsForWhatIsOnItsWay(t *testing.T) {
	n := unstarted(t)
	f := n.driver.catchUp
	for id := range bft.ID(4) {
		f.positions[id] = net.Position{Committed: 1, Certified: 1}
	}
	builder := batch.NewBuilder([16]byte{1})
	v := value(1)
	v.Payload = make([]byte, store.LargeBatch) // the driver would write small ones, but it does not run
	builder.Add(v)
	data := builder.Bytes()
	d := batch.Digest(data)
	pulled := false
	f.fetcher.puller.request = func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) {
		pulled = true
		return data, nil
	}
	synctest.Test(t, func(t *testing.T) {
		in, out := io.Pipe()
		read := make(chan error)
		go func() { read <- n.driver.intake.push(t.Context(), 2, d[:], int64(len(data)), in) }()
		out.Write(data[:1])
		time.AfterFunc(2*pushGrace, func() { out.Write(data[1:]) })
		hold, err := f.storeBatch(t.Context(), 1, 0, d, nil)
		if err != nil || hold.Digest != d || len(hold.Values) != 1 {
			t.Errorf("%+v, %v", hold, err)
		}
		if pulled {
			t.Error("it was pulled while it was pushed")
		}
		if err := <-read; err != nil {
			t.Error(err)
		}
	})
}

// If a node knows the next block from votes and only lacks its batches, it does not request the
// block.
func TestCatchUpLeavesBatchesToTheFetcher(t *testing.T) {
	n := unstarted(t)
	f := n.driver.catchUp
	if f.missesBlock() {
		t.Error("nobody has block 1")
	}
	f.positions[1].Committed = 1
	f.fetcher.want(ledger.Want{Proposer: 1, Epoch: 1})
	if !f.missesBlock() {
		t.Error("no block needs what a header lists")
	}
	f.fetcher.want(ledger.Want{Proposer: 1, Epoch: 1, Decided: true})
	if f.missesBlock() {
		t.Error("block 1 is decided here")
	}
}

// The window adapts to the link: many requests at once on a fast link, one after the other on a
// slow link. All batches arrive.
func TestWindowFindsWhatALinkCarries(t *testing.T) {
	const batches = 400
	for name, c := range map[string]struct {
		trip        time.Duration
		each        time.Duration // time that the link needs for one batch
		least, most int           // requests at once at the end
	}{
		"fast":          {trip: time.Millisecond, each: 10 * time.Millisecond, least: maxPulls, most: maxPulls},
		"fast and far":  {trip: 600 * time.Millisecond, each: 10 * time.Millisecond, least: maxPulls, most: maxPulls},
		"slow":          {trip: time.Millisecond, each: 500 * time.Millisecond, least: 1, most: 5},
		"slow and far":  {trip: 600 * time.Millisecond, each: 500 * time.Millisecond, least: 1, most: 5},
		"hardly at all": {trip: time.Millisecond, each: 3 * time.Second, least: 1, most: 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newPullWindows(1)[0]
				var mu sync.Mutex
				flying, late := 0, 0
				var free time.Time // when the link has finished earlier answers
				var asking sync.WaitGroup
				for range batches {
					asking.Go(func() {
						if err := w.acquire(t.Context()); err != nil {
							t.Error(err)
							return
						}
						began := time.Now()
						mu.Lock()
						flying++
						if free.Before(began) {
							free = began
						}
						free = free.Add(c.each)
						until := free.Add(c.trip)
						if flying > 20 && c.each > 100*time.Millisecond {
							late++
						}
						mu.Unlock()
						time.Sleep(time.Until(until))
						mu.Lock()
						flying--
						mu.Unlock()
						w.release(began, c.trip, nil)
					})
				}
				asking.Wait()
				if late > 0 {
					t.Errorf("%d batches were asked for beside twenty others on a slow link", late)
				}
				w.mu.Lock()
				defer w.mu.Unlock()
				if w.inFlight != 0 || w.size < c.least || w.size > c.most {
					t.Errorf("%d at once, %d under way; want %d to %d", w.size, w.inFlight, c.least, c.most)
				}
			})
		})
	}
}

// Timeouts shrink the window, but only once for requests that were sent together. Other errors say
// nothing about the link.
func TestWindowAfterFailures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newPullWindows(1)[0]
		w.size = 16
		fail := func(err error) {
			began := time.Now()
			time.Sleep(time.Second)
			for range 16 {
				w.inFlight++
				w.release(began, 0, err)
			}
		}
		fail(errors.New("no such batch"))
		if w.size != 16 {
			t.Errorf("size %d after peers that have no such batch", w.size)
		}
		fail(net.ErrSlow)
		if w.size != 8 {
			t.Errorf("size %d after one time of slow answers", w.size)
		}
		for range 10 {
			fail(net.ErrSlow)
		}
		if w.size != 1 {
			t.Errorf("size %d when nothing comes", w.size)
		}
		if err := w.acquire(t.Context()); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := w.acquire(ctx); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a second one enters: %v", err)
		}
	})
}
