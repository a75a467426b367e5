package mempool

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/wire"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/net"
)

// pullable is the fetcher of node 0 of four, with simulated answers of peers.
type pullable struct {
	*fetcher
	far   time.Duration // round-trip time to every peer
	slow  time.Duration // time between two steps of an answer; 0: it makes no progress before its end
	quiet []bft.ID
	mu    sync.Mutex
	list  []bft.ID
}

func askedFetcher(answer func(ctx context.Context, peer bft.ID) error) *pullable {
	a := &pullable{fetcher: newFetcher(4)}
	a.log = slog.New(slog.DiscardHandler)
	a.links, a.intake = a, newIntake(4, 1<<20, nil, newSealedLoad(true), nil)
	a.adaptTimeouts(pushGrace, 0)
	a.ask = func(ctx context.Context, peer bft.ID, _ want, gotOn func()) error {
		a.mu.Lock()
		a.list = append(a.list, peer)
		a.mu.Unlock()
		if a.slow > 0 {
			done := make(chan struct{})
			defer close(done)
			go func() {
				for {
					select {
					case <-time.After(a.slow):
						gotOn()
					case <-done:
						return
					}
				}
			}()
		}
		return answer(ctx, peer)
	}
	return a
}

func (a *pullable) Trip() time.Duration         { return max(a.far, time.Millisecond) }
func (a *pullable) MinRTT(bft.ID) time.Duration { return a.far }
func (a *pullable) Answers(id bft.ID) bool      { return !slices.Contains(a.quiet, id) }

// The waits where an epoch takes pushGrace.
const (
	pullHedge     = hedgeGraces * pushGrace
	answerTimeout = answerGraces * pushGrace
)

var errAsked = errors.New("no such batch")

func TestPullAsksTheNextPeer(t *testing.T) {
	mute := func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() }
	for name, c := range map[string]struct {
		answer func(ctx context.Context, peer bft.ID) error
		silent []bft.ID
		far    time.Duration
		slow   time.Duration
		large  time.Duration // if not 0, the proposer has just sent a large batch, and epochs take so long
		listed bool          // only a header lists the batch, no block needs it
		asked  []bft.ID
		took   time.Duration
		failed bool
	}{
		"the proposer has it": {
			answer: func(context.Context, bft.ID) error { return nil },
			asked:  []bft.ID{2},
		},
		"the proposer has died": { // and nobody has noticed yet
			answer: func(ctx context.Context, peer bft.ID) error {
				if peer == 2 {
					return mute(ctx)
				}
				return nil
			},
			asked: []bft.ID{2, 3}, took: pushGrace,
		},
		"the proposer is silent": {
			answer: func(ctx context.Context, peer bft.ID) error {
				if peer == 2 {
					return mute(ctx)
				}
				return nil
			},
			silent: []bft.ID{2}, asked: []bft.ID{3},
		},
		"the proposer is slow": {
			answer: func(_ context.Context, peer bft.ID) error {
				if peer != 2 {
					return errAsked
				}
				time.Sleep(3*pushGrace - 1)
				return nil
			},
			asked: []bft.ID{2, 3, 1}, took: 3*pushGrace - 1,
		},
		"the proposer is slow, and sends large batches": { // the answer waits behind them
			answer: func(context.Context, bft.ID) error { time.Sleep(pullHedge - 1); return nil },
			large:  2 * pullHedge,
			asked:  []bft.ID{2}, took: pullHedge - 1,
		},
		"the proposer has died in a large batch": {
			answer: func(ctx context.Context, peer bft.ID) error {
				if peer == 2 {
					return mute(ctx)
				}
				return nil
			},
			large: 2 * pushGrace,
			asked: []bft.ID{2, 3}, took: 2 * pushGrace,
		},
		"the proposer is slow, and is far away": { // nobody else is asked for a batch that is arriving
			answer: func(_ context.Context, peer bft.ID) error { time.Sleep(4 * pullHedge); return nil },
			far:    4 * pullHedge,
			asked:  []bft.ID{2}, took: 4 * pullHedge,
		},
		"all are slow": { // so not all of them are asked
			answer: func(_ context.Context, peer bft.ID) error { time.Sleep(pushGrace * 5 / 2); return nil },
			asked:  []bft.ID{2, 3}, took: pushGrace * 7 / 2, // the second answer arrives too
		},
		"the proposer's answer gets on": { // so nobody else is asked
			answer: func(context.Context, bft.ID) error { time.Sleep(8 * time.Second); return nil },
			slow:   pullHedge / 2, listed: true,
			asked: []bft.ID{2}, took: 8 * time.Second,
		},
		"a block needs what gets on": { // but only for a limited time
			answer: func(ctx context.Context, peer bft.ID) error {
				if peer == 2 {
					return mute(ctx)
				}
				return nil
			},
			slow:  pushGrace / 2,
			asked: []bft.ID{2, 3}, took: answerTimeout - pushGrace/2 + pushGrace,
		},
		"nobody has it": {
			answer: func(context.Context, bft.ID) error { return errAsked },
			asked:  []bft.ID{2, 3, 1}, failed: true,
		},
		"all who are there do not": {
			answer: func(context.Context, bft.ID) error { return errAsked },
			silent: []bft.ID{2, 3}, asked: []bft.ID{1, 2, 3}, failed: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := askedFetcher(c.answer)
				f.far, f.slow, f.quiet = c.far, c.slow, c.silent
				if c.large > 0 {
					f.adaptTimeouts(c.large, 0)
					f.intake.lastPart[2] = time.Now()
				}
				began := time.Now()
				ok := f.pull(t.Context(), want{Want: ledger.Want{Proposer: 2, Decided: !c.listed}})
				if ok == c.failed || time.Since(began) != c.took || !slices.Equal(f.list, c.asked) {
					t.Errorf("%v after %v, asked %v", ok, time.Since(began), f.list)
				}
			})
		})
	}
}

// A node that was away requests the small batches of all open epochs at once, but only a few large ones.
func TestPullsAtOnce(t *testing.T) {
	for large, most := range map[bool]int{false: optionalPulls, true: optionalLargePulls} {
		synctest.Test(t, func(t *testing.T) {
			f := askedFetcher(nil)
			for i := range pullsPerProposer {
				f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{byte(i)}, Epoch: 1})
			}
			time.Sleep(pushGrace)
			if large {
				f.intake.lastPart[2] = time.Now()
			}
			taken := 0
			for _, _, ok := f.take(2); ok; _, _, ok = f.take(2) {
				taken++
			}
			if taken != most {
				t.Errorf("large batches: %v; %d pulls at once, want %d", large, taken, most)
			}
		})
	}
}

// When its context ends, a pull ends, and so do its requests.
func TestPullEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := askedFetcher(func(ctx context.Context, _ bft.ID) error { <-ctx.Done(); return ctx.Err() })
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if f.pull(ctx, want{Want: ledger.Want{Proposer: 1, Decided: true}}) {
			t.Error("a pull that nobody answers succeeds")
		}
		if len(f.list) != 3 {
			t.Errorf("asked %v", f.list)
		}
	})
}

// The fetcher waits for a push that makes progress, but not for one that has stopped or only
// pretends.
func TestPullOfHalfAPush(t *testing.T) {
	const steps, size = 40, 40 * pushStep
	disk := testnet.OpenStore(t)
	slowly := func(pause time.Duration) func(io.Writer) {
		return func(w io.Writer) {
			for range steps - 1 {
				w.Write(make([]byte, pushStep))
				time.Sleep(pause)
			}
		}
	}
	forEver := func(w io.Writer) {
		for _, err := w.Write(make([]byte, pushStep)); err == nil; _, err = w.Write(make([]byte, pushStep)) {
			time.Sleep(pullHedge / 2)
		}
	}
	for name, c := range map[string]struct {
		far    time.Duration
		pushes func(io.Writer)
		from   bft.ID        // the pushing peer; 0: the proposer
		other  bool          // another batch is pushed
		begins bool          // two peers that do not list the batch begin one push after the other
		needed bool          // a block needs the batch
		took   time.Duration // usual time of an epoch
		asked  time.Duration // time until the batch is requested
	}{
		"none":                          {asked: pushGrace},
		"of one byte":                   {pushes: func(w io.Writer) { w.Write(make([]byte, 1)) }, asked: pullHedge},
		"of a half":                     {pushes: func(w io.Writer) { w.Write(make([]byte, size/2)) }, asked: answerTimeout},
		"from far away":                 {far: pullHedge, pushes: func(w io.Writer) { w.Write(make([]byte, size/2)) }, asked: 2 * pullHedge},
		"slow":                          {pushes: slowly(pullHedge / 2), asked: (steps-2)*pullHedge/2 + answerTimeout},
		"by who has few processors":     {pushes: slowly(pullHedge * 3 / 2), asked: (steps-2)*pullHedge*3/2 + answerTimeout},
		"slow, by who does not list it": {from: 3, pushes: slowly(pullHedge / 2), asked: answerTimeout},
		"a byte now and then": {pushes: func(w io.Writer) {
			for range 100 {
				w.Write(make([]byte, 1))
				time.Sleep(pullHedge / 2)
			}
		}, asked: pullHedge},
		"for ever":            {pushes: forEver, asked: pushTimeout},
		"again and again":     {begins: true, asked: answerTimeout},
		"of others":           {other: true, pushes: slowly(pullHedge / 2), asked: answerTimeout},
		"of others, for ever": {other: true, pushes: forEver, asked: answerTimeout},
		"of half another":     {other: true, pushes: func(w io.Writer) { w.Write(make([]byte, size/2)) }, asked: answerTimeout},
		"where all is slow":   {took: 2 * time.Second, asked: 2 * time.Second / pushGraceShare},
		"where nothing moves": {took: time.Minute, asked: maxPushGrace},
		"of a half, slowly":   {took: 2 * time.Second, pushes: func(w io.Writer) { w.Write(make([]byte, size/2)) }, asked: 2 * time.Second / pushGraceShare},
		"of others, slowly":   {took: 8 * time.Second, other: true, pushes: slowly(time.Second), asked: 2 * time.Second},
		"needed":              {needed: true},
		"needed, of a half":   {needed: true, pushes: func(w io.Writer) { w.Write(make([]byte, size/2)) }, asked: pushGrace},
		"needed, slow":        {needed: true, pushes: slowly(pushGrace / 2), asked: answerTimeout},
		"needed, for ever":    {needed: true, begins: true, asked: answerTimeout},
		"needed, of others":   {needed: true, other: true, pushes: slowly(pushGrace / 2)},
		"needed, of far away": {needed: true, far: pullHedge, pushes: func(w io.Writer) { w.Write(make([]byte, size/2)) }, asked: pullHedge * 3 / 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				began := time.Now()
				var asked time.Duration
				f := askedFetcher(func(context.Context, bft.ID) error {
					asked = time.Since(began)
					cancel()
					return nil
				})
				f.adaptTimeouts(max(c.took, pushGrace), 0)
				f.far, f.height = c.far, func() uint64 { return 0 }
				f.intake = newIntake(4, 1, disk, newSealedLoad(true), nil)
				in, out := io.Pipe()
				var work sync.WaitGroup
				pushed := arrival{bft.Hash{1}, max(c.from, 2)}
				if c.other {
					pushed.digest = bft.Hash{2}
				}
				if c.pushes != nil {
					work.Go(func() {
						defer f.intake.arrived(pushed)
						defer f.intake.pushBegins(pushed.from, pushed.digest[:])()
						for f.intake.readPush(pushed, in, make([]byte, size)) == nil {
						}
					})
					work.Go(func() { c.pushes(out) })
				}
				for from := bft.ID(1); c.begins && from < 4; from += 2 {
					work.Go(func() {
						for ctx.Err() == nil {
							half, cut := io.Pipe()
							time.AfterFunc(30*time.Millisecond+7*time.Millisecond*time.Duration(from), func() { cut.Close() })
							f.intake.readPush(arrival{bft.Hash{1}, from}, half, make([]byte, size))
							f.intake.arrived(arrival{bft.Hash{1}, from})
						}
					})
				}
				synctest.Wait()
				f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{1}, Epoch: 1, Decided: c.needed})
				f.run(ctx, 2)
				if asked < c.asked || asked > c.asked+pushGrace {
					t.Errorf("asked after %v, want %v", asked, c.asked)
				}
				in.Close()
				work.Wait()
				if len(f.intake.arriving) > 0 {
					t.Errorf("%v are left", f.intake.arriving)
				}
			})
		})
	}
}

// While a peer answers, its pushes wait. So the answer shows that it sends, or each request would cause another.
// And when a batch has come one way, its sender can stop on the other.
func TestEachBatchComesOnce(t *testing.T) {
	f, steps := newFetcher(4), 1
	f.intake = newIntake(4, 1<<20, testnet.OpenStore(t), newSealedLoad(true), nil)
	f.puller = &puller{via: testnet.Requester(func(_ context.Context, _ bft.ID, _ byte, _ []byte, _ int, gotOn func()) ([]byte, error) {
		for range steps {
			gotOn()
		}
		return nil, net.ErrDown
	})}
	if _ = f.askPeer(t.Context(), 2, want{doublings: new(atomic.Int32)}, func() {}); f.intake.isSending(2, time.Hour) {
		t.Error("pushes seem to wait behind an answer of a single step")
	}
	steps = 2
	if _ = f.askPeer(t.Context(), 2, want{doublings: new(atomic.Int32)}, func() {}); !f.intake.isSending(2, time.Hour) || f.intake.isSending(1, time.Hour) {
		t.Error("node 2 answers, and seems to send nothing")
	}
	f.intake.charge(bft.Hash{1}, pendingBatch{})
	body := bytes.NewReader(make([]byte, 2*pushStep))
	if err := f.intake.readPush(arrival{bft.Hash{1}, 2}, body, make([]byte, 2*pushStep)); !errors.Is(err, errHave) || body.Len() != 2*pushStep {
		t.Errorf("%v, and %d bytes of a batch are left that is here already", err, body.Len())
	}
}

// If a proposer lists more and more batches that no block takes, no more of them are pulled, except
// those that a block needs. That ends when blocks take some. Pushed batches have a separate
// account.
func TestPulledBatchesAreBounded(t *testing.T) {
	disk := testnet.OpenStore(t)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		var asked []bft.Hash
		f := askedFetcher(nil)
		f.ask = func(_ context.Context, _ bft.ID, w want, _ func()) error {
			asked = append(asked, w.Digest)
			return nil
		}
		const limit = 1 << 20
		f.height, f.intake = func() uint64 { return 0 }, newIntake(4, limit, disk, newSealedLoad(true), nil)
		for i := range 4 {
			f.intake.charge(bft.Hash{byte(i), 1}, pendingBatch{account: account{2, true}, size: limit})
		}
		if f.intake.full(2) || f.intake.held()[2] != 4*limit {
			t.Errorf("pulled batches keep their proposer from pushing: %v", f.intake.held())
		}
		var work sync.WaitGroup
		work.Go(func() { f.run(ctx, 2) })
		f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{7}, Epoch: 1})
		time.Sleep(time.Minute)
		synctest.Wait()
		if len(asked) > 0 {
			t.Errorf("asked for %v of a proposer with too much", asked)
		}
		f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{8}, Epoch: 1, Decided: true})
		time.Sleep(time.Second)
		synctest.Wait()
		if len(asked) != 1 || asked[0] != (bft.Hash{8}) {
			t.Errorf("asked for %v where a block needs one", asked)
		}
		f.intake.committed(1, []bft.Hash{{0, 1}}, false)
		time.Sleep(2 * pullPause)
		synctest.Wait()
		if len(asked) != 2 || asked[1] != (bft.Hash{7}) {
			t.Errorf("asked for %v when a block has taken some", asked)
		}
		cancel()
		work.Wait()
	})
}

// After a pull without success, the proposer's other batches wait. So listing many batches that
// nobody has costs only a few requests. A batch that a block needs does not wait.
func TestBatchesThatNobodyHas(t *testing.T) {
	disk := testnet.OpenStore(t)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		var asked, needed atomic.Int64
		f := askedFetcher(nil)
		f.ask = func(_ context.Context, _ bft.ID, w want, _ func()) error {
			if w.Decided {
				needed.Add(1)
				return nil
			}
			asked.Add(1)
			return net.ErrDown
		}
		f.height, f.intake = func() uint64 { return 0 }, newIntake(4, 1<<20, disk, newSealedLoad(true), nil)
		for i := range ledger.MaxListed {
			f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{byte(i), byte(i >> 8), 1}, Epoch: 1})
		}
		var work sync.WaitGroup
		for range pullsPerProposer {
			work.Go(func() { f.run(ctx, 2) })
		}
		const seconds = 10
		time.Sleep(seconds * time.Second)
		synctest.Wait()
		if most := 3 * optionalPulls * int64(seconds*time.Second/pullPause); asked.Load() > most || asked.Load() == 0 {
			t.Errorf("asked %d times in %d seconds, at most %d would do", asked.Load(), seconds, most)
		}
		f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{8}, Epoch: 1, Decided: true})
		synctest.Wait()
		if needed.Load() != 1 {
			t.Error("what a block needs waits too")
		}
		cancel()
		work.Wait()
	})
}

// A proposer that never answers delays a block only once.
func TestAProposerThatDoesNotAnswer(t *testing.T) {
	disk := testnet.OpenStore(t)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		got := make(chan struct{}, 1)
		f := askedFetcher(nil)
		f.ask = func(ctx context.Context, peer bft.ID, w want, _ func()) error {
			if peer == 2 {
				<-ctx.Done()
				return net.ErrSlow
			}
			if !w.Decided {
				return net.ErrDown
			}
			pace.Wake(got)
			return nil
		}
		f.height, f.intake = func() uint64 { return 0 }, newIntake(4, 1<<20, disk, newSealedLoad(true), nil)
		for i := range 2 * pullsPerProposer {
			f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{byte(i), 1}, Epoch: 1})
		}
		var work sync.WaitGroup
		for range pullsPerProposer {
			work.Go(func() { f.run(ctx, 2) })
		}
		time.Sleep(2 * pushGrace)
		for i, most := range []time.Duration{f.turn(), 0} {
			began := time.Now()
			f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{byte(i), 2}, Epoch: 1, Decided: true})
			select {
			case <-got:
			case <-time.After(time.Minute):
			}
			if took := time.Since(began); took > most {
				t.Errorf("batch %d of a block took %v, want %v", i, took, most)
			}
		}
		cancel()
		work.Wait()
	})
}

// A proposer that pushes to all nodes but one cannot make that one wait each time. After it had to
// be asked once, its next batches are requested at once, unless a push is arriving.
func TestAProposerThatDoesNotPush(t *testing.T) {
	disk := testnet.OpenStore(t)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		asked := make(chan struct{}, 1)
		f := askedFetcher(func(context.Context, bft.ID) error { pace.Wake(asked); return nil })
		f.height, f.intake = func() uint64 { return 0 }, newIntake(4, 1<<20, disk, newSealedLoad(true), nil)
		var work sync.WaitGroup
		work.Go(func() { f.run(ctx, 2) })
		for i, c := range []struct {
			after  time.Duration
			pushes bool
			waits  time.Duration
		}{{0, false, pushGrace}, {0, false, 0}, {noGraceFor, false, 0}, {noGraceFor + 1, false, pushGrace}, {0, true, answerTimeout}} {
			time.Sleep(c.after)
			if c.pushes {
				f.intake.progressed(arrival{bft.Hash{1, 1}, 2})
				f.intake.progressed(arrival{bft.Hash{1, 1}, 2}) // the batch has more than one step
			}
			began := time.Now()
			f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{byte(i), 3}, Epoch: 1})
			<-asked
			if took := time.Since(began); took != c.waits {
				t.Errorf("batch %d is asked for after %v, want %v", i, took, c.waits)
			}
			synctest.Wait()
		}
		cancel()
		work.Wait()
	})
}

// One peer can send many batches of usual size at once, but only a few large ones. The peer chooses
// the size of its answer, and all answers together need memory.
func TestLargePullsAreFew(t *testing.T) {
	const pulls = 20
	for name, c := range map[string]struct{ size, atOnce int }{
		"usual": {UsualSize, 2 * pulls},
		"large": {UsualSize + 1, 2 * largePulls},
	} {
		synctest.Test(t, func(t *testing.T) {
			var mu sync.Mutex
			flying, most := 0, 0
			p := newPuller(3, nil)
			p.via = testnet.Requester(func(_ context.Context, _ bft.ID, kind byte, _ []byte, limit int, _ func()) ([]byte, error) {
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
			})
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
