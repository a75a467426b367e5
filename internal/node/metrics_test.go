package node

import (
	"errors"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/node/mempool"
)

// recorder is an observer that records everything.
type recorder struct {
	mu     sync.Mutex
	values []float64
}

func (r *recorder) Observe(v float64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.values = append(r.values, v)
}

func (r *recorder) seen() []float64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return append([]float64(nil), r.values...)
}

// The metrics match what has happened: values, blocks, slots and syncs.
func TestMetrics(t *testing.T) {
	const count = 12
	c := newCluster(t, 4)
	var commit, rounds, journal, sync recorder
	c.confs[0].Observers = Observers{Commit: &commit, Rounds: &rounds, Journal: &journal, Sync: &sync}
	c.startAll()
	before := time.Now()
	for i := range count {
		if _, err := c.nodes[0].Mempool.Submit(within(t), value(i)); err != nil {
			t.Fatal(err)
		}
	}
	took := time.Since(before).Seconds()
	// The same value again gets the receipt of the first one and does not count as a commit.
	if _, err := c.nodes[0].Mempool.Submit(within(t), value(0)); err != nil {
		t.Fatal(err)
	}
	// The counters are ahead of the observers, because the node goes on.
	eventually(t, "bytes on their way to node 1", func() bool {
		f, err := c.nodes[0].Metrics()
		return err == nil && f.Net.Peers[1].Wire.BytesOut > 0
	})
	slots, synced := len(rounds.seen()), len(sync.seen())
	f, err := c.nodes[0].Metrics()
	if err != nil {
		t.Fatal(err)
	}
	if f.Nodes != 4 || f.Needed != 3 || f.Values != count || f.Blocks < count || f.Height < f.Blocks {
		t.Errorf("%+v", f)
	}
	if f.Own.Submissions[mempool.OutcomeAccepted] != count+1 || f.Own.Values != 0 || f.Own.Bytes != 0 || !f.Own.Oldest.IsZero() {
		t.Errorf("%v %+v", f.Own.Submissions, f.Own)
	}
	if f.Bytes < count*uint64(batch.Overhead) {
		t.Errorf("%d bytes committed", f.Bytes)
	}
	if f.Voted == 0 || f.Voted > 4*f.Blocks || f.Rounds < f.Voted {
		t.Errorf("%d rounds in %d slots of %d blocks", f.Rounds, f.Voted, f.Blocks)
	}
	for i, s := range f.Slots {
		if s.Accepted+s.Rejected != f.Blocks {
			t.Errorf("proposer %d: %+v of %d blocks", i, s, f.Blocks)
		}
	}
	if f.BlockTime.IsZero() || f.Committed.Before(f.BlockTime.Add(-time.Minute)) || c.nodes[0].head.Created().After(f.Committed) {
		t.Errorf("block of %s, committed %s, started %s", f.BlockTime, f.Committed, c.nodes[0].head.Created())
	}
	latencies := commit.seen()
	if len(latencies) != count {
		t.Fatalf("%d commits were measured, want %d", len(latencies), count)
	}
	sum := 0.0
	for _, l := range latencies {
		sum += l
	}
	if sum <= 0 || sum > took {
		t.Errorf("one after the other they took %v s, and %v s in sum", took, sum)
	}
	if slots == 0 || uint64(slots) > 4*f.Blocks {
		t.Errorf("rounds of %d slots in %d blocks", slots, f.Blocks)
	}
	if all := c.nodes[0].Stats().Transactions; len(journal.seen()) == 0 || synced == 0 || uint64(synced) > all {
		t.Errorf("%d appends, %d syncs, %d transactions", len(journal.seen()), synced, all)
	}
	if f.Disk.Total() == 0 {
		t.Errorf("%+v", f.Disk)
	}
}

// Each submission counts under its outcome. Waiting values show up with their age, even if no block
// can come.
func TestOutcomes(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.confs[0].Limits.MaxValue = 1 << 20
		c.start(0) // alone, so nothing can be decided
		n := c.nodes[0]
		before := time.Now()
		if _, err := n.Mempool.Enqueue(time.Now(), value(0)); err != nil {
			t.Fatal(err)
		}
		after := time.Now()
		if _, err := n.Mempool.Enqueue(time.Now(), batch.Value{}); !errors.Is(err, mempool.ErrEmpty) {
			t.Fatal(err)
		}
		if _, err := n.Mempool.Enqueue(time.Now(), batch.Value{Payload: make([]byte, 1<<20+1)}); !errors.Is(err, mempool.ErrTooLarge) {
			t.Fatal(err)
		}
		big, accepted := value(1), uint64(1)
		big.Payload = make([]byte, 1<<20)
		for {
			if _, err := n.Mempool.Enqueue(time.Now(), big); errors.Is(err, mempool.ErrBusy) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			accepted++
		}
		f, err := n.Metrics()
		if err != nil {
			t.Fatal(err)
		}
		want := map[mempool.Outcome]uint64{mempool.OutcomeAccepted: accepted, mempool.OutcomeBusy: 1, mempool.OutcomeEmpty: 1, mempool.OutcomeTooLarge: 1, mempool.OutcomeStopped: 0}
		for outcome, count := range want {
			if f.Own.Submissions[outcome] != count {
				t.Errorf("%s: %d, want %d", outcome, f.Own.Submissions[outcome], count)
			}
		}
		if len(f.Own.Submissions) != len(want) || accepted < 2 {
			t.Errorf("%v", f.Own.Submissions)
		}
		if f.Own.Values != int(accepted) || f.Own.Bytes > f.MaxQueue || f.Own.Bytes < f.MaxQueue-(2<<20) {
			t.Errorf("%+v of %d", f.Own, f.MaxQueue)
		}
		if f.Own.Oldest.Before(before) || f.Own.Oldest.After(after) {
			t.Errorf("the oldest is of %s, and was submitted between %s and %s", f.Own.Oldest, before, after)
		}
		c.kill(0)
		if _, err := n.Mempool.Enqueue(time.Now(), value(2)); !errors.Is(err, ErrStopped) || n.Mempool.Backlog().Own.Submissions[mempool.OutcomeStopped] != 1 {
			t.Errorf("%v %v", err, n.Mempool.Backlog().Own.Submissions)
		}
	})
}
