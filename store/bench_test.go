package store

import (
	"encoding/binary"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/testing/tier"
)

// BenchmarkAppend measures the cost of a tick of the node: 20 votes of 100 bytes, made
// durable. With several writers, syncs per append shows how many syncs were shared.
func BenchmarkAppend(b *testing.B) {
	for _, writers := range []int{1, 4, 16} {
		b.Run(fmt.Sprintf("writers=%d", writers), func(b *testing.B) {
			var commits atomic.Int64
			s := open(b, b.TempDir(), Options{BeforeWrite: func() error { commits.Add(1); return nil }})
			b.ReportAllocs()
			b.ResetTimer()
			spread(writers, b.N, func(_, i int) {
				if err := s.Append(votes(uint64(i / 1000))); err != nil {
					b.Error(err)
				}
			})
			b.ReportMetric(float64(commits.Load())/float64(b.N), "commits/op")
		})
	}
}

func votes(epoch uint64) []Record {
	records := make([]Record, 20)
	for i := range records {
		records[i] = Record{epoch, make([]byte, 100)}
	}
	return records
}

// BenchmarkPutBatch measures the cost per byte of payload.
func BenchmarkPutBatch(b *testing.B) {
	for _, size := range []int{4 << 10, 256 << 10, 1 << 20} {
		for _, writers := range []int{1, 4} {
			b.Run(fmt.Sprintf("size=%dKiB/writers=%d", size>>10, writers), func(b *testing.B) {
				s := open(b, b.TempDir(), Options{})
				data := make([][]byte, writers)
				for w := range data {
					data[w] = make([]byte, size)
				}
				b.ReportAllocs()
				b.SetBytes(int64(size))
				b.ResetTimer()
				spread(writers, b.N, func(w, i int) {
					var d bft.Hash
					binary.BigEndian.PutUint64(d[:], uint64(i))
					if err := s.PutBatch(d, 0, data[w]); err != nil {
						b.Error(err)
					}
				})
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(size), "ns/B")
			})
		}
	}
}

// BenchmarkAppendBesideBatches measures how long a vote waits behind payload: batches
// of 1 MiB, as fast as the disk can write them, or at a rate in MB/s that links can
// deliver.
func BenchmarkAppendBesideBatches(b *testing.B) {
	for _, rate := range []int{0, 20, 60} {
		b.Run(fmt.Sprintf("MBps=%d", rate), func(b *testing.B) {
			s := open(b, b.TempDir(), Options{})
			stop := make(chan struct{})
			var writer sync.WaitGroup
			var bytes atomic.Int64
			writer.Go(func() { bytes.Store(int64(putBatches(b, s, rate, stop))) })
			took := make([]time.Duration, b.N)
			b.ResetTimer()
			for i := range took {
				began := time.Now()
				if err := s.Append(votes(uint64(i / 1000))); err != nil {
					b.Fatal(err)
				}
				took[i] = time.Since(began)
			}
			b.StopTimer()
			close(stop)
			writer.Wait()
			slices.Sort(took)
			b.ReportMetric(float64(took[b.N/2].Microseconds()), "p50-µs")
			b.ReportMetric(float64(took[b.N*99/100].Microseconds()), "p99-µs")
			b.ReportMetric(float64(bytes.Load())/1e6/b.Elapsed().Seconds(), "MB/s-beside")
		})
	}
}

// putBatches puts 1 MiB batches at the given rate until stop is closed, and returns the
// number of bytes.
func putBatches(b *testing.B, s *Store, mbps int, stop chan struct{}) (bytes int) {
	pace := time.NewTicker(time.Millisecond)
	if mbps > 0 {
		pace.Reset(time.Second / time.Duration(mbps))
	}
	defer pace.Stop()
	data := make([]byte, 1<<20)
	for i := 0; ; i++ {
		if mbps > 0 {
			<-pace.C
		}
		select {
		case <-stop:
			return bytes
		default:
		}
		var d bft.Hash
		binary.BigEndian.PutUint64(d[:], uint64(i))
		if err := s.PutBatch(d, 0, data); err != nil {
			b.Error(err)
			return bytes
		}
		bytes += len(data)
	}
}

// BenchmarkHasBatch asks for a missing batch while another goroutine writes.
func BenchmarkHasBatch(b *testing.B) {
	s := open(b, b.TempDir(), Options{})
	stop := make(chan struct{})
	var writer sync.WaitGroup
	writer.Go(func() { putBatches(b, s, 0, stop) })
	b.ReportAllocs()
	for b.Loop() {
		if has, err := s.HasBatch(bft.Hash{0xff}); has || err != nil {
			b.Fatal(has, err)
		}
	}
	close(stop)
	writer.Wait()
}

// spread calls do n times from several goroutines.
func spread(writers, n int, do func(writer, i int)) {
	var next atomic.Int64
	var all sync.WaitGroup
	for w := range writers {
		all.Go(func() {
			for {
				i := int(next.Add(1)) - 1
				if i >= n {
					return
				}
				do(w, i)
			}
		})
	}
	all.Wait()
}

// BenchmarkOldLog opens a long log with a cold cache, and reads old batches by their digests. A hunt has longer logs.
func BenchmarkOldLog(b *testing.B) {
	lengths := []int{5000}
	if tier.Hunt(b) > 0 {
		lengths = []int{500_000, 5_000_000}
	}
	for _, length := range lengths {
		dir := b.TempDir()
		s := open(b, dir, Options{})
		for int(s.Height()) < length {
			var blocks []Block
			for h := s.Height() + 1; len(blocks) < 1000; h++ {
				d, data := payload(int(h), 250)
				s.QueueBatch(d, 0, data)
				blocks = append(blocks, Block{Height: h, Record: data, Names: d[:16], Taken: []bft.Hash{d}})
			}
			must(b, s.Commit(blocks, nil), s.hashes.merge(math.MaxInt64))
		}
		b.Run(fmt.Sprint("batch/blocks=", length), func(b *testing.B) {
			for i := 0; b.Loop(); i++ {
				d, _ := payload(1+i*7919%length, 250)
				must(b, s.LookBatch(d, func([]byte) {}))
			}
		})
		must(b, s.Close())
		b.Run(fmt.Sprint("open/blocks=", length), func(b *testing.B) {
			for b.Loop() {
				b.StopTimer()
				s.Close()
				for _, name := range filesOf(b, dir) {
					dropFromCache(filepath.Join(dir, name))
				}
				b.StartTimer()
				s = open(b, dir, Options{})
			}
		})
	}
}
