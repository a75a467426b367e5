package node

import (
	"context"
	"fmt"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/netem"
	"abad/internal/node/catchup"
	"abad/internal/node/mempool"
	"abad/internal/node/wire"
	"abad/net"
)

// BenchmarkCatchUp measures how an empty node fetches the whole log from two others.
// ABAD_BLOCKS=100000 simulates a long life. With large blocks, compare the MB/s with
// [BenchmarkRawTransfer].
func BenchmarkCatchUp(b *testing.B) {
	for _, shape := range []struct{ blocks, size int }{
		{sizeFromEnv(b, "ABAD_BLOCKS", 10_000), 100},
		{200, 1 << 20},
	} {
		b.Run(fmt.Sprintf("%dx%d", shape.blocks, shape.size), func(b *testing.B) {
			c := newCluster(b, 3)
			f := c.forge(shape.blocks, shape.size)
			for i := range 2 {
				c.give(i, f)
				c.start(i)
			}
			b.SetBytes(int64(shape.blocks) * int64(len(f.data[0])))
			b.ResetTimer()
			for range b.N {
				c.confs[2].Dir = b.TempDir()
				c.start(2)
				if err := c.nodes[2].WaitCertificate(context.Background(), uint64(shape.blocks)); err != nil {
					b.Fatal(err)
				}
				b.StopTimer()
				c.kill(2)
				b.StartTimer()
			}
			b.ReportMetric(float64(shape.blocks)*float64(b.N)/b.Elapsed().Seconds(), "blocks/s")
		})
	}
}

// BenchmarkPullWindow shows why a catch-up adapts how many batches it requests at once: no fixed number suits both a
// slow link and a long one.
func BenchmarkPullWindow(b *testing.B) {
	for _, link := range []struct {
		name         string
		network      netem.Network
		blocks, size int
	}{
		{"slow", netem.Network{Bandwidth: 1}, 64, mempool.UsualSize - 1<<10},
		{"far", netem.Uniform(3, 300*time.Millisecond), 600, 64 << 10},
	} {
		for _, fixed := range []int{0, catchup.StartPulls, catchup.MaxPulls} {
			b.Run(fmt.Sprintf("%s/fixed=%d", link.name, fixed), func(b *testing.B) {
				c := newCluster(b, 3)
				c.emulate(link.network)
				c.meddle = func(n *Node) {
					if fixed > 0 {
						n.catchUp.FixWindows(fixed)
					}
				}
				f := c.forge(link.blocks, link.size)
				for i := range 2 {
					c.give(i, f)
					c.start(i)
				}
				for b.Loop() {
					c.confs[2].Dir = b.TempDir()
					c.start(2)
					ctx, cancel := context.WithTimeout(b.Context(), 200*time.Second)
					_ = c.nodes[2].WaitCertificate(ctx, uint64(link.blocks)) // the height says how far it got
					cancel()
					b.ReportMetric(float64(c.nodes[2].Height()), "blocks")
					c.kill(2)
				}
			})
		}
	}
}

// BenchmarkRawTransfer measures only the links: 200 requests with answers of the same size, four at
// a time, without disk or signatures.
func BenchmarkRawTransfer(b *testing.B) {
	const requests, size = 200, 1<<20 + 1<<6
	c := newCluster(b, 3)
	var links []*net.Transport
	body := make([]byte, size)
	for i := range 2 {
		t, err := net.New(net.Config{
			Self: bft.ID(i), Key: c.confs[i].NodeKey, Peers: c.confs[i].Peers, Cluster: c.confs[i].Cluster,
			OnRequest: func(context.Context, bft.ID, byte, []byte) ([]byte, error) { return body, nil },
		})
		if err != nil {
			b.Fatal(err)
		}
		ctx, cancel := context.WithCancel(context.Background())
		done := make(chan error, 1)
		go func() { done <- t.Run(ctx) }()
		b.Cleanup(func() { cancel(); <-done })
		links = append(links, t)
	}
	for {
		<-links[1].Inbox().Ready()
		if e, ok := links[1].Inbox().Take(); ok && e.Kind == net.LinkUp {
			break
		}
	}
	b.SetBytes(requests * size)
	b.ResetTimer()
	for range b.N {
		each(requests, 4, func(int) {
			if _, err := links[1].Request(context.Background(), 0, wire.AskBatch, nil, batch.MaxSize, nil); err != nil {
				b.Error(err)
			}
		})
	}
}

// BenchmarkRestart measures a restart with 10,000 stored blocks, until a new value of the node is
// in a block.
func BenchmarkRestart(b *testing.B) {
	c := newCluster(b, 3)
	f := c.forge(sizeFromEnv(b, "ABAD_BLOCKS", 10_000), 100)
	for i := range 3 {
		c.give(i, f)
		c.start(i)
	}
	for i := 0; b.Loop(); i++ {
		b.StopTimer()
		c.kill(2)
		b.StartTimer()
		c.start(2)
		if _, err := c.nodes[2].Mempool.Submit(context.Background(), batch.Value{ID: c.nodes[2].Mempool.NewID(), Payload: value(i).Payload}); err != nil {
			b.Fatal(err)
		}
	}
}
