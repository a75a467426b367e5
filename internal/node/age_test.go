package node

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/aba"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/internal/testing/tier"
	"abad/store"
)

// oldName is the name of a vote from [cluster.giveOutcomes]. Their order is not that of the alphabet.
func oldName(k int) string { return bft.Sum(fmt.Append(nil, k)).String()[:20] }

func oldResult(k int) decision.Result {
	return decision.Result{Name: oldName(k), Value: true, Certificate: make([]byte, 48), Vote: aba.One, Era: 1, Number: uint64(k + 1)}
}

// giveOutcomes gives a stopped node the outcomes of some votes, with their results, and of some agreements.
func (c *cluster) giveOutcomes(i, votes, agreements int) {
	c.change(i, func(s *store.Store) (err error) {
		var records []store.Meta
		for k := 0; k < votes+agreements && err == nil; k++ {
			r := oldResult(k)
			o := outcome.Outcome{Topic: outcome.Topic{Kind: outcome.Agreement, Name: r.Name}, Value: make([]byte, 32)}
			if k < votes {
				o, records = outcome.OfVote(r), append(records, store.Meta{Name: "decided/" + r.Name, Data: codec.Marshal(r)})
			}
			if records = append(records, store.Meta{Name: outcomeKey(o.Topic), Data: codec.Marshal(o)}); len(records) >= 4096 {
				records, err = nil, s.SetMetas(records)
			}
		}
		return cmp.Or(err, s.SetMetas(records))
	})
}

// A start reads only the newest results: it does not notice that an older one is nonsense, before or after it knows their names.
func TestAStartReadsNoOldResults(t *testing.T) {
	tier.Slow(t)
	const votes = 20_000 // with their outcomes, enough for an archive
	c := newCluster(t, 1)
	c.giveOutcomes(0, votes, 0)
	c.change(0, func(s *store.Store) error {
		if !s.Archived() {
			t.Fatal("the store has no archive")
		}
		return s.SetMeta("decided/broken", []byte("nonsense"))
	})
	c.start(0)
	c.vote("new", true, 0)
	c.outcome(within(t), "new", 0)
	if err := c.nodes[0].Outcomes.PruneDecision(within(t), oldName(2)); err != nil {
		t.Fatal(err)
	}
	if err := c.nodes[0].store.DropMeta("decided/broken"); err != nil {
		t.Fatal(err)
	}
	if _, total, err := c.nodes[0].Outcomes.Decisions(within(t), 0, 1); err != nil || total != votes {
		t.Fatalf("%d decisions, %v", total, err)
	}
	c.kill(0)
	c.change(0, func(s *store.Store) error {
		overruled := oldResult(3)
		overruled.Value = false
		return errors.Join(s.SetMeta("decided/"+oldName(0), []byte("nonsense")), s.SetMeta("decided/"+overruled.Name, codec.Marshal(overruled)))
	})
	want := func(from int, names ...string) {
		t.Helper()
		list, total, err := c.nodes[0].Outcomes.Decisions(within(t), from, len(names))
		if err != nil || total != votes || !slices.EqualFunc(list, names, func(st decision.Status, name string) bool {
			return st.Name == name && st.State == decision.Done && st.Value
		}) {
			t.Errorf("from %d: %+v of %d, %v; want %q of %d", from, list, total, err, names, votes)
		}
	}
	c.start(0)
	want(1, oldName(1), oldName(3), oldName(4))
	want(votes-2, oldName(votes-1), "new")
	c.outcome(within(t), oldName(3), 0)
	for range 2 {
		want(1, oldName(1), oldName(4))
		want(votes-2, "new", oldName(3))
		c.kill(0)
		c.start(0)
	}
}

// A node searches its store once for outcomes from before rules 2. After that it hands over only those that it has found.
func TestTheHandOverSearchesOnce(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := underRules1(t, 4, nil)
		give := func(name string, nodes ...int) {
			for _, i := range nodes {
				c.change(i, func(s *store.Store) error {
					return s.SetMeta("decided/"+name, codec.Marshal(decision.Result{Name: name, Certificate: []byte{1}, Era: 1}))
				})
			}
		}
		give("found", 0, 3)
		c.enterRules2(0, 1, 2)
		c.prepareChange(0, 1, 2)
		c.killAll()
		give("planted", 0, 1)
		c.change(3, func(s *store.Store) error { // so only node 0 can ask for it
			return s.SetMeta("unlogged", codec.Marshal(map[int]uint64{0: 2}))
		})
		c.startLinked(0, 1, 2, 3)
		c.prepareChange(0, 1)
		c.awaitLogged(outcome.Vote, "found", 0)
		if logged(c.nodes[0], outcome.Topic{Kind: outcome.Vote, Name: "planted"}) {
			t.Error("the store was searched again")
		}
	})
}

// longest is the highest value that it has observed.
type longest struct {
	mu      sync.Mutex
	seconds float64
}

func (l *longest) Observe(seconds float64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.seconds = max(l.seconds, seconds)
}

// BenchmarkAge measures a node with many outcomes: the time from its start to its first block, its live heap then, and its longest
// write to the journal during b.N values with ten votes each. With -benchtime 1000x, outcomes move to the archive meanwhile.
func BenchmarkAge(b *testing.B) {
	for _, count := range []int{50_000, 500_000} {
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			c, journal := newCluster(b, 1), new(longest)
			c.confs[0].Log = slog.New(slog.DiscardHandler)
			c.giveOutcomes(0, count/2, count/2)
			submit := func() {
				pool := c.nodes[0].Mempool
				if _, err := pool.Submit(b.Context(), batch.Value{ID: pool.NewID(), Payload: []byte("value")}); err != nil {
					b.Fatal(err)
				}
			}
			start := func() time.Duration {
				c.kill(0)
				c.nodes[0] = nil
				began := time.Now()
				c.start(0)
				submit()
				return time.Since(began)
			}
			first := start()
			if _, _, err := c.nodes[0].Outcomes.Decisions(b.Context(), 0, 1); err != nil { // so later starts read the list
				b.Fatal(err)
			}
			starts := make([]time.Duration, 9)
			for k := range starts {
				starts[k] = start()
			}
			var memory runtime.MemStats
			runtime.GC()
			runtime.GC() // pools
			runtime.ReadMemStats(&memory)
			c.kill(0)
			c.confs[0].Observers.Journal = journal
			c.start(0)
			var votes time.Duration
			for k := 0; b.Loop(); k++ {
				submit()
				began := time.Now()
				for i := range 10 {
					c.vote(fmt.Sprint(10*k+i), true, 0)
				}
				for i := range 10 {
					c.outcome(b.Context(), fmt.Sprint(10*k+i), 0)
				}
				votes = max(votes, time.Since(began))
			}
			c.kill(0)
			b.ReportMetric(milliseconds(first), "ms/first-start")
			slices.Sort(starts)
			b.ReportMetric(milliseconds(starts[len(starts)/2]), "ms/start")
			b.ReportMetric(float64(memory.HeapAlloc)/1e6, "MB/heap")
			b.ReportMetric(1000*journal.seconds, "ms/longest-write")
			b.ReportMetric(milliseconds(votes), "ms/longest-votes")
		})
	}
}
