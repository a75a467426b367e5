package client_test

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/node/mempool"

	"abad/batch"
	"abad/client"
	"abad/internal/node"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// The clocks of all nodes are eight hours ahead under load, and then right, until the log has forgotten that time.
// Our clients submit throughout, with right and wrong clocks, and so does one that puts the right time into its ids.
// With ABAD_HUNT the clocks are ahead for so long, up to a minute, and the log has its usual memory.
func TestAllClocksWereAhead(t *testing.T) {
	tier.Slow(t)
	const off = 8 * time.Hour
	var ahead atomic.Int64
	lasts := min(tier.Hunt(t), time.Minute)
	nodes := apitest.StartClusterWith(t, 4, func(conf *node.Config) {
		conf.SetClock(func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) })
		if lasts == 0 {
			conf.SetMemory(ledger.Limits{Blocks: 16, Span: ledger.MemorySpan})
		}
	}, nil)
	ctx, first := t.Context(), nodes.Nodes[0]
	var receipts sync.Map // by payload
	var count atomic.Int64
	submit := func(who string, send func(payload []byte) (client.Receipt, error)) {
		payload := fmt.Sprint(who, " ", count.Add(1))
		r, err := send([]byte(payload))
		if err != nil {
			t.Errorf("the nodes are %s ahead: %s: %v", time.Duration(ahead.Load()), payload, err)
		}
		receipts.Store(payload, r)
	}
	plain := connect(t, client.Config{URL: nodes.URLs[0]})
	byTime := func(payload []byte) (client.Receipt, error) { return plain.SubmitID(ctx, client.NewID(), payload) }
	load := func(enough func() bool) {
		var clients sync.WaitGroup
		run := func(who string, send func([]byte) (client.Receipt, error)) {
			for range 8 {
				clients.Go(func() {
					for !t.Failed() && !enough() {
						submit(who, send)
					}
				})
			}
		}
		run("a right time", byTime)
		for i, clock := range []time.Duration{0, off, -off} {
			c := connect(t, client.Config{URL: nodes.URLs[i+1], Others: nodes.URLs[:2*i]})
			c.SetClock(clock)
			run(fmt.Sprint("a clock ", clock, " ahead"), func(payload []byte) (client.Receipt, error) { return c.Submit(ctx, payload) })
		}
		clients.Wait()
		t.Logf("the nodes are %s ahead: %d values so far, in %d blocks", time.Duration(ahead.Load()), count.Load(), first.Height())
	}
	// forgotten returns a test of whether the log has forgotten the blocks up to now.
	forgotten := func() func() bool {
		probe := batch.Value{ID: batch.NewIDAfter(first.Height(), [16]byte{}), Payload: []byte("probe")}
		return func() bool {
			_, err := first.Mempool.Enqueue(time.Now(), probe)
			return errors.Is(err, mempool.ErrExpired)
		}
	}

	ahead.Store(int64(off))
	if end := time.Now().Add(lasts); lasts > 0 {
		load(func() bool { return time.Now().After(end) })
	} else {
		load(forgotten())
	}
	ahead.Store(0)
	load(forgotten())

	for e, err := range plain.Log(ctx, client.Position{Block: 1}) {
		if err != nil {
			t.Fatal(err)
		}
		if r, once := receipts.LoadAndDelete(string(e.Value)); string(e.Value) != "probe" && (!once || r.(client.Receipt).Block != e.Block) {
			t.Fatalf("%s is in block %d, and its receipt is %+v", e.Value, e.Block, r)
		}
	}
	for payload := range receipts.Range {
		t.Fatalf("%s is not in the log", payload)
	}
}

// Each refusal of an id says whether the value can be in the log, what to do, and whose clock is the cause. The log has
// taken a time from the future while all clocks were ahead, and has forgotten it.
func TestRefusalsOfIDs(t *testing.T) {
	tier.Slow(t)
	var ahead atomic.Int64
	nodes := apitest.StartClusterWith(t, 4, func(conf *node.Config) {
		conf.SetClock(func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) })
		conf.Epochs = 4
		conf.SetMemory(ledger.Limits{Blocks: 12, Span: 1})
	}, nil)
	ctx, one, all := t.Context(), connect(t, client.Config{URL: nodes.URLs[0]}), connect(t, client.Config{URL: nodes.URLs[0], Others: nodes.URLs[1:]})
	born := func(in time.Duration) batch.ValueID {
		return batch.NewID(uint64(time.Now().Add(in).UnixMilli()), [16]byte{})
	}
	forget := func(id batch.ValueID) {
		must(one.SubmitID(ctx, id, []byte("forget me")))
		for range 30 {
			must(nodes.Nodes[0].Mempool.Submit(ctx, batch.Value{ID: nodes.Nodes[0].Mempool.NewID(), Payload: []byte("later")}))
		}
	}
	refused := func(c *client.Client, id batch.ValueID, status int, unsettled bool, says ...string) {
		t.Helper()
		values := []batch.Value{{ID: id, Payload: []byte("a")}, {ID: id, Payload: []byte("a")}}
		_, alone := c.SubmitID(ctx, id, values[0].Payload)
		for _, err := range []error{alone, must(c.SubmitOrdered(ctx, values))[0].Err} {
			for _, words := range says {
				if statusOf(err) != status || isUnsettled(err) != unsettled || !strings.Contains(fmt.Sprint(err, client.Hint(err)), words) {
					t.Errorf("want %d and %q: %v (%s)", status, words, err, client.Hint(err))
				}
			}
		}
	}
	const never, later = "will never be accepted under this id: submit it under a new id", "can still get into the log: send it again later under the same id"
	forget(born(0))
	for _, c := range []*client.Client{one, all} {
		refused(c, born(8*time.Hour), http.StatusTooEarly, true, "the clock that generated the id is fast", later)
		refused(c, born(-8*time.Hour), http.StatusGone, false, "the clock that generated it is 8h0m", never)
		refused(c, batch.NewIDAfter(1, [16]byte{}), http.StatusGone, false, "created at height 1,", never)
	}
	ahead.Store(int64(8 * time.Hour))
	for range 4 {
		must(nodes.Nodes[0].Mempool.Submit(ctx, batch.Value{ID: nodes.Nodes[0].Mempool.NewID(), Payload: []byte("ahead")}))
	}
	forget(born(8*time.Hour - time.Second))
	ahead.Store(0)
	refused(all, born(0), http.StatusGone, false, "the clocks of the nodes were ahead", never)
	if _, err := connect(t, client.Config{URL: nodes.URLs[1]}).Submit(ctx, []byte("with a height")); err != nil {
		t.Error(err)
	}
}
