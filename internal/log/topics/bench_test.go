package topics_test

import (
	"cmp"
	"crypto/ed25519"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/log/topics"
	"abad/internal/node"
	"abad/internal/protocol/topictree"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/topic"
)

var keep = flag.String("indexes", "", "a directory that keeps the large indexes for the next run")

// BenchmarkLargeTopics gives four nodes an index whose values are pruned. It then appends an entry over HTTP, reads it, and
// gets and checks its proof, for which the nodes sign a new head. ABAD_HUNT adds the large sizes.
func BenchmarkLargeTopics(b *testing.B) {
	sizes := [][2]uint64{{1000, 1}}
	if tier.Hunt(b) > 0 {
		sizes = append(sizes, [2]uint64{100_000, 1}, [2]uint64{1_000_000, 1}, [2]uint64{1, 1_000_000}, [2]uint64{1, 10_000_000})
	}
	for _, size := range sizes {
		b.Run(fmt.Sprintf("topics=%d/entries=%d", size[0], size[1]), func(b *testing.B) { largeTopics(b, size[0], size[1]) })
	}
}

func largeTopics(b *testing.B, names, entries uint64) {
	must := func(err error) {
		if b.Helper(); err != nil {
			b.Fatal(err)
		}
	}
	signer := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	writer, _ := topic.KeyOf(signer)
	filled := filepath.Join(cmp.Or(*keep, b.TempDir()), fmt.Sprint(names, "x", entries))
	must(topics.Fill(filled, names*entries, func(i uint64) topictree.Record {
		r := topictree.Record{Digest: bft.Sum(fmt.Append(nil, i)), Writer: writer, Count: i/names + 1, Outcome: api.EntryAppended, Topic: fmt.Sprint("names/", i%names)}
		if r.Count == 1 {
			r.Policy = &topic.Policy{Owner: writer}
		}
		return r
	}))
	files, err := filepath.Glob(filepath.Join(filled, "topics", "*"))
	must(err)
	m, size := testnet.NewMembers(b, 4), int64(0)
	before, conf := heap(), client.Config{Key: m.CoinKeys[0].Group().PublicKey()}
	var start time.Duration
	for i := range m.Peers {
		var began time.Time
		n := apitest.OpenNode(b, m, i, func(c *node.Config) {
			must(os.Mkdir(filepath.Join(c.Dir, "topics"), 0o700))
			for _, file := range files {
				info, err := os.Stat(file)
				must(err)
				size += info.Size()
				must(share(file, filepath.Join(c.Dir, "topics", filepath.Base(file))))
			}
			began = time.Now()
		})
		testnet.Go(b, n.Run)
		for err := topics.ErrUnavailable; err != nil; err = n.Topics().Await(b.Context(), 0) {
			if !errors.Is(err, topics.ErrUnavailable) {
				b.Fatal(err)
			}
		}
		start += time.Since(began)
		conf.URL, _ = apitest.Serve(b, server.Config{Node: server.Of(n)})
	}
	proving, err := client.New(conf)
	must(err)
	defer proving.Close()
	reading, err := client.New(client.Config{URL: conf.URL})
	must(err)
	defer reading.Close()
	took := map[string][]time.Duration{}
	for i := uint64(0); b.Loop(); i++ {
		name := fmt.Sprint("names/", i*7919%names)
		receipt, err := reading.Append(b.Context(), signer, topic.Entry{Topic: name, Value: []byte("203.0.113.7")})
		must(err)
		for _, c := range []struct {
			name string
			*client.Client
		}{{"read", reading}, {"prove", proving}} {
			began := time.Now()
			page, err := c.TopicPage(b.Context(), api.TopicQuery{Topic: name, Last: 1})
			took[c.name] = append(took[c.name], time.Since(began))
			if err != nil || page.Count <= entries || page.Entries[0].Digest != receipt.Digest {
				b.Fatal(page, err)
			}
		}
	}
	for name, times := range took {
		slices.Sort(times)
		b.ReportMetric(times[len(times)/2].Seconds()*1e3, name+"-p50-ms")
		b.ReportMetric(times[len(times)*99/100].Seconds()*1e3, name+"-p99-ms")
	}
	b.ReportMetric(start.Seconds()*1e3/4, "start-ms")
	b.ReportMetric((heap()-before)/4e6, "heap-MB/node")
	b.ReportMetric(float64(size)/4e6, "disk-MB/node")
}

// share links a table, which never changes, and copies other files.
func share(from, to string) error {
	if filepath.Ext(from) == ".ldb" && os.Link(from, to) == nil {
		return nil
	}
	data, err := os.ReadFile(from)
	return cmp.Or(err, os.WriteFile(to, data, 0o600))
}

func heap() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc)
}
