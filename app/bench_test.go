package app

import (
	"fmt"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/testing/testnet"
)

// The time to check and carry out a command, without the log.
func BenchmarkApply(b *testing.B) {
	const block = 100
	m, err := Open(tally{}, Config{Name: "tally", Dir: b.TempDir()})
	if err != nil {
		b.Fatal(err)
	}
	defer m.Close()
	var texts [][]byte
	key := newKey(b)
	for i := range b.N {
		texts = append(texts, Sign(key, "", "tally", uint64(i+1), []byte(`{"Add":1}`)))
	}
	b.ReportAllocs()
	b.ResetTimer()
	for height := uint64(1); len(texts) > 0; height++ {
		in := incoming{Block: Block{Height: height, Values: block}}
		for i, text := range texts[:min(block, len(texts))] {
			in.add(api.Entry{Block: height, Index: uint64(i), Value: text}, "tally")
		}
		texts = texts[min(block, len(texts)):]
		in.keepGenuine("")
		if err := m.Apply(b.Context(), in.Block); err != nil {
			b.Fatal(err)
		}
	}
}

// Commands through a cluster of four nodes with a host each, all on this machine.
func BenchmarkCommands(b *testing.B) {
	var hosts []string
	for _, node := range cluster(b, 4) {
		url, _ := startHost(b, tally{}, Options{Dir: b.TempDir(), Node: client.Config{URL: node}})
		hosts = append(hosts, url)
	}
	b.Run("random", func(b *testing.B) { // one user, whose results need the beacon of the block
		s := NewSession(newKey(b), hosts...)
		for b.Loop() {
			if _, err := s.Do(b.Context(), map[string]bool{"Roll": true}); err != nil {
				b.Fatal(err)
			}
		}
		b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N), "ms/command")
		b.ReportMetric(0, "ns/op")
	})
	for _, users := range []int{1, 16, 256} {
		b.Run(fmt.Sprint("users=", users), func(b *testing.B) {
			var sessions []*Session
			for i := range users {
				s := NewSession(newKey(b), hosts[i%len(hosts)])
				if _, err := s.prepare(b.Context()); err != nil {
					b.Fatal(err)
				}
				sessions = append(sessions, s)
			}
			var left atomic.Int64
			left.Store(int64(b.N))
			var busy sync.WaitGroup
			began := time.Now()
			b.ResetTimer()
			for _, s := range sessions {
				busy.Go(func() {
					for left.Add(-1) >= 0 {
						if _, err := s.Do(b.Context(), map[string]int{"Add": 1}); err != nil {
							b.Error(err)
							return
						}
					}
				})
			}
			busy.Wait()
			took := time.Since(began)
			b.ReportMetric(float64(b.N)/took.Seconds(), "commands/s")
			b.ReportMetric(took.Seconds()*1000*float64(min(users, b.N))/float64(b.N), "ms/command")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// A new host reads the whole log again, from a real node. ABAD_BLOCKS is how long that is.
func BenchmarkReadAgain(b *testing.B) {
	blocks := 1000
	if text := os.Getenv("ABAD_BLOCKS"); text != "" {
		var err error
		if blocks, err = strconv.Atoi(text); err != nil {
			b.Fatal(err)
		}
	}
	node := client.Config{URL: cluster(b, 1)[0]}
	c, err := client.New(node)
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()
	var last client.Receipt
	for last.Block < uint64(blocks) {
		if last, err = c.Submit(b.Context(), []byte("one value in each block")); err != nil {
			b.Fatal(err)
		}
	}
	for name, summaries := range map[string]bool{"one stream": true, "a request for each header": false} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				h, err := NewHost(tally{}, Options{Name: "tally", Dir: b.TempDir(), Node: node})
				if err != nil {
					b.Fatal(err)
				}
				h.options.Node.Blocks = summaries
				if h.node, err = client.New(h.options.Node); err != nil {
					b.Fatal(err)
				}
				stop := testnet.Go(b, h.Run)
				for moved := h.moved.Next(); h.machine.Height() < last.Block; moved = h.moved.Next() {
					<-moved
				}
				stop()
			}
			b.ReportMetric(float64(last.Block)*float64(b.N)/b.Elapsed().Seconds(), "blocks/s")
			b.ReportMetric(0, "ns/op")
		})
	}
}
