package node

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/node/mempool"
)

// BenchmarkSaturation measures how many values of 250 bytes four nodes in one process can decide.
// The result is in MB/s of payload.
func BenchmarkSaturation(b *testing.B) {
	c := newCluster(b, 4)
	c.startAll()
	if _, err := c.nodes[0].Mempool.Submit(within(b), value(0)); err != nil {
		b.Fatal(err)
	}
	b.SetBytes(250)
	b.ReportAllocs()
	b.ResetTimer()
	var given atomic.Int64
	var wg sync.WaitGroup
	for _, n := range c.nodes {
		wg.Go(func() {
			var waiting []*mempool.Ticket // oldest first
			collect := func() {
				if _, err := waiting[0].Wait(within(b), 0); err != nil {
					b.Error(err)
				}
				waiting = waiting[1:]
			}
			for given.Add(1) <= int64(b.N) && !b.Failed() {
				v := batch.Value{ID: n.Mempool.NewID(), Payload: make([]byte, 250)}
				t, err := n.Mempool.Enqueue(time.Now(), v)
				for ; errors.Is(err, mempool.ErrBusy); t, err = n.Mempool.Enqueue(time.Now(), v) {
					collect()
				}
				if err != nil {
					b.Error(err)
					return
				}
				waiting = append(waiting, t)
			}
			for len(waiting) > 0 && !b.Failed() {
				collect()
			}
		})
	}
	wg.Wait()
	b.ReportMetric(float64(c.nodes[0].Height()), "blocks")
}
