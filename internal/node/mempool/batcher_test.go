package mempool

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/testing/testnet"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
)

// A batch that no epoch takes is packed after a while, even if epochs keep opening.
func TestBatchesAreNotPutOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const rest = 20 * time.Millisecond
		for name, c := range map[string]struct {
			every time.Duration // time between epochs
			took  time.Duration
		}{
			"once":            {time.Hour, 2 * rest},
			"again and again": {rest / 4, 2 * rest},
		} {
			b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
			began := time.Now()
			b.epochOpens(time.Now().Add(rest), rest)
			if _, err := b.enqueue(time.Now(), batch.Value{Payload: []byte("value")}); err != nil {
				t.Fatal(err)
			}
			next := began.Add(c.every)
			for {
				packed, wait := b.take()
				if packed != nil {
					break
				}
				time.Sleep(min(wait, time.Until(next)))
				if !time.Now().Before(next) {
					next = next.Add(c.every)
					b.epochOpens(time.Now().Add(rest), rest)
				}
				if time.Since(began) > time.Second {
					break
				}
			}
			if got := time.Since(began); got != c.took {
				t.Errorf("epochs are opened %s: a value waits %v, want %v", name, got, c.took)
			}
		}
	})
}

// An epoch takes the open batch. After a pause, a value is packed at once.
func TestBatchesFollowTheEpochs(t *testing.T) {
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	enqueue := func() {
		t.Helper()
		if _, err := b.enqueue(time.Now(), batch.Value{Payload: []byte("value")}); err != nil {
			t.Fatal(err)
		}
	}
	b.epochOpens(time.Now().Add(time.Hour), time.Hour)
	enqueue()
	if packed, _ := b.take(); packed != nil {
		t.Error("a batch is made during the rest")
	}
	enqueue()
	if packed := b.takeOpen(); packed == nil || len(packed.submitted) != 2 || b.backlogStats().Values != 2 {
		t.Errorf("an epoch takes %v, and %d values wait", packed, b.backlogStats().Values)
	}
	if b.takeOpen() != nil {
		t.Error("a batch of nothing")
	}
	enqueue()
	b.epochOpens(time.Time{}, time.Hour)
	if packed, _ := b.take(); packed == nil {
		t.Error("after the rest a value waits")
	}
	enqueue()
	if packed, wait := b.take(); packed != nil || wait < time.Hour/2 {
		t.Errorf("each value gets a batch of its own where no epoch is opened: the next after %v", wait)
	}
}

// A value that comes during the rest does not wait for longer than the rest does, although nothing else comes.
func TestTheRestEndsForTheOpenBatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.epochOpens(time.Now().Add(time.Minute), time.Second)
		if _, err := b.enqueue(time.Now(), batch.Value{Payload: []byte("value")}); err != nil {
			t.Fatal(err)
		}
		began, packed := time.Now(), make(chan time.Duration)
		go func() {
			if _, err := b.next(t.Context()); err != nil {
				t.Error(err)
			}
			packed <- time.Since(began)
		}()
		synctest.Wait()
		b.epochOpens(time.Time{}, time.Second)
		if waited := <-packed; waited != 0 {
			t.Errorf("it waits for %v after the rest", waited)
		}
	})
}

// Values submitted together go into one batch as far as they fit. The next call returns the error
// of the next value, or puts it into another batch.
func TestValuesThatComeTogether(t *testing.T) {
	limits := Limits{MaxValue: 1000, BatchTarget: 1000}.WithDefaults()
	empty, large := batch.Value{}, batch.Value{Payload: make([]byte, limits.MaxValue+1)}
	values := func(n int) (vs []batch.Value) {
		for i := range n {
			v := testnet.Value(i)
			v.Payload = make([]byte, 250)
			vs = append(vs, v)
		}
		return vs
	}
	for name, c := range map[string]struct {
		vs     []batch.Value
		queued int64 // before
		taken  []int // number of values that each call takes
		err    error // of the last call
	}{
		"one batch":       {vs: values(3), taken: []int{3}},
		"many":            {vs: values(8), taken: []int{3, 3, 2}},
		"an empty one":    {vs: append(values(2), empty, testnet.Value(3)), taken: []int{2}, err: ErrEmpty},
		"a large one":     {vs: append(values(1), large), taken: []int{1}, err: ErrTooLarge},
		"the first of it": {vs: append([]batch.Value{empty}, values(1)...), err: ErrEmpty},
		"room for two":    {vs: values(3), queued: limits.Backlog/2 - 700, taken: []int{2}, err: ErrBusy},
	} {
		b := newBatcher(limits, newSealedLoad(true), 0)
		b.queued = c.queued
		accepted, batches := 0, map[*batchResult]int{}
		for _, n := range c.taken {
			ticket, err := b.enqueue(time.Now(), c.vs...)
			if err != nil || ticket.Len() != n || ticket.first != batches[ticket.result] {
				t.Fatalf("%s: %+v, %v, want %d", name, ticket, err, n)
			}
			batches[ticket.result] += n
			accepted, c.vs = accepted+n, c.vs[n:]
		}
		if c.err != nil {
			if ticket, err := b.enqueue(time.Now(), c.vs...); !errors.Is(err, c.err) || ticket != nil {
				t.Errorf("%s: %+v, %v", name, ticket, err)
			}
		} else if len(c.vs) > 0 {
			t.Errorf("%s: %d are left", name, len(c.vs))
		}
		if got := b.backlogStats().Submissions[OutcomeAccepted]; got != uint64(accepted) || b.backlogStats().Values != accepted || len(batches) != len(c.taken) {
			t.Errorf("%s: %d accepted in %d batches, %d wait, want %d", name, got, len(batches), b.backlogStats().Values, accepted)
		}
	}
}

// While no block takes them, batches get further and further apart: after the outage, peers need each of them.
// A client that waits until its value is on disk does not wait for long.
func TestFewBatchesInAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.epochOpens(time.Now(), 20*time.Millisecond)
		b.epochOpens(time.Time{}, 20*time.Millisecond)
		var made atomic.Int32
		go func() {
			for own, err := b.next(t.Context()); err == nil; own, err = b.next(t.Context()) {
				b.launched(bft.Hash{byte(made.Add(1)), byte(made.Load() >> 8)}, own)
				own.result.markStored()
			}
		}()
		enqueue := func() *Ticket {
			ticket, err := b.enqueue(time.Now(), batch.Value{Payload: []byte("value")})
			if err != nil {
				t.Fatal(err)
			}
			return ticket
		}
		for range 6000 {
			enqueue()
			time.Sleep(100 * time.Millisecond)
		}
		if made.Load() > stalledBatches+30 {
			t.Errorf("%d batches in ten minutes", made.Load())
		}
		for range 2 { // the second one begins a batch
			began := time.Now()
			if err := enqueue().Stored(t.Context()); err != nil || time.Since(began) > maxStoredWait {
				t.Errorf("a value is on disk after %v: %v", time.Since(began), err)
			}
		}
		enqueue()
		synctest.Wait()
		before := made.Load()
		for _, d := range b.resetGiven(1) {
			b.landed(d, 1)
		}
		time.Sleep(40 * time.Millisecond)
		if made.Load() != before+1 {
			t.Error("the open batch goes on waiting after the outage")
		}
	})
}

// Values that come together end with the one that uses up the budget.
func TestTheBudgetEndsWithinAPiece(t *testing.T) {
	v := batch.Value{Payload: make([]byte, 100)}
	three := int64(batch.NewBuilder([16]byte{}).Size()) + batchOverhead + 3*sizeInBatch(v)
	for size, want := range map[int64]int{1: 1, three: 3, three + 1: 4} {
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.budget.size, b.budget.granted.until = size, unlimited
		ticket, err := b.enqueue(time.Now(), v, v, v, v, v)
		if err != nil {
			t.Fatal(err)
		}
		if spent := b.budget.spentSoFar(); ticket.Len() != want || spent != three+int64(want-3)*sizeInBatch(v) {
			t.Errorf("a budget of %d: %d values for %d bytes, want %d", size, ticket.Len(), spent, want)
		}
		if _, err := b.enqueue(time.Now(), v); !errors.Is(err, ErrBudget) {
			t.Errorf("a budget of %d, one more value: %v", size, err)
		}
	}
}

// The sizes of batches vary under load, so some outgrow their room.
func BenchmarkEnqueue(b *testing.B) {
	piece := make([]batch.Value, 256)
	for i := range piece {
		piece[i].Payload = make([]byte, 250)
	}
	q, came := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0), time.Now()
	q.budget.size, q.budget.granted.until = unlimited, unlimited
	b.ReportAllocs()
	for b.Loop() {
		for _, pieces := range []int{2, 1, 12, 5} {
			for range pieces {
				if _, err := q.enqueue(came, piece...); err != nil {
					b.Fatal(err)
				}
			}
			q.launched(bft.Hash{}, q.takeOpen())
			q.landed(bft.Hash{}, 1)
		}
	}
	b.ReportMetric(float64(b.Elapsed())/float64(b.N*20*len(piece)), "ns/value")
}

// A client can submit a forged record, which ends the reading of its batch.
func TestARecordNeverFollowsALookalike(t *testing.T) {
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	record := batch.Value{Payload: outcome.Record{Outcome: outcome.OfVote(decision.Result{Name: "x"})}.Encode()}
	_, forged := b.enqueue(time.Now(), record)
	_, first := b.enqueueRecord(time.Now(), record)
	_, plain := b.enqueue(time.Now(), batch.Value{Payload: []byte("value")})
	_, second := b.enqueueRecord(time.Now(), record)
	if err := errors.Join(forged, first, plain, second); err != nil {
		t.Fatal(err)
	}
	if len(b.full) != 1 || b.full[0].urgent || !b.open.urgent || len(b.open.submitted) != 3 {
		t.Errorf("the client's batch is %+v, and the open one %+v", b.full, b.open)
	}
}

// In a log that is idle, a held value brings its own block.
func TestAHeldValueNeedsNoOther(t *testing.T) {
	b := newPool(t).batcher
	own := newOwnBatch()
	own.add(testnet.Value(1), time.Now())
	b.hold(heldBatch{ownBatch: own, birth: 1}, time.Millisecond)
	if next, err := b.next(t.Context()); err != nil || next != own {
		t.Errorf("the batch does not come: %v", err)
	}
}
