package follow

import (
	"crypto/ed25519"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"abad/api"
	"abad/client"
	"abad/internal/node"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/topic"
)

var author = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))

// write appends so many entries, each in a block of its own, and returns the last block.
func write(t *testing.T, url, name string, count int) (height uint64) {
	t.Helper()
	for i := range count {
		r, err := connect(t, url).Append(t.Context(), author, topic.Entry{Topic: name, Value: fmt.Append(nil, i)})
		if err != nil {
			t.Fatal(err)
		}
		height = r.Block
	}
	return height
}

// proves waits until a follower has a head of a block, and returns how many entries of a topic it proves with and without values.
func proves(t *testing.T, f *Follower, at *client.Client, height uint64, name string) (whole, pruned int) {
	t.Helper()
	testnet.Eventually(t, "a head", func() bool { s, _ := f.copy.Topics.Status(); return s.Signed >= height })
	checking, err := client.New(client.Config{URL: at.URL(), Key: f.conf.Keys.Present})
	if err != nil {
		t.Fatal(err)
	}
	defer checking.Close()
	for e, err := range checking.Entries(t.Context(), api.TopicQuery{Topic: name}) {
		if err != nil {
			t.Fatal(err)
		} else if e.Pruned {
			pruned++
		} else {
			whole++
		}
	}
	return whole, pruned
}

func TestAnArchiveProvesTopics(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	conf, second := config(t, c, c.URLs...), config(t, c)
	f, at, stop := run(t, conf)
	height := write(t, c.URLs[0], "audit", 5)
	proves(t, f, at, height, "audit")
	same(t, c, f, at, submit(t, c, "a plain value"))
	c.Kill(0)
	stop()
	check := func(conf Config) *client.Client {
		t.Helper()
		f, at, stop = run(t, conf)
		for name, want := range map[string]int{"audit": 5, "absent": 0} {
			if whole, pruned := proves(t, f, at, height, name); whole != want || pruned > 0 {
				t.Errorf("%s: %d entries, and %d pruned ones", name, whole, pruned)
			}
		}
		return at
	}
	check(conf)
	stop()
	if err := os.RemoveAll(filepath.Join(conf.Dir, "topics")); err != nil {
		t.Fatal(err)
	}
	archive := check(conf)
	second.Peers = []Peer{{Name: archive.URL(), API: archive}}
	check(second)
}

func TestALateFollowerGetsTheTopics(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartClusterWith(t, 1, func(conf *node.Config) { conf.Retain.Blocks = 4 }, nil)
	many := make([]*topic.Signed, 4200) // more than a version has, and than an answer
	for i := range many {
		many[i], _ = topic.Sign(author, topic.Entry{Cluster: c.Nodes[0].Cluster(), Topic: fmt.Sprint("names/", i%100), Value: []byte("x")})
	}
	if receipts, err := c.Nodes[0].AppendEntries(t.Context(), many); err != nil || receipts[len(many)-1].Number != 42 {
		t.Fatal(receipts[len(many)-1], err)
	}
	first := write(t, c.URLs[0], "audit", 3)
	write(t, c.URLs[0], "other", 8)
	testnet.Eventually(t, "pruning", func() bool { return c.Nodes[0].First() > first })
	lying := liar(t, c.URLs[0], func(w http.ResponseWriter, r *http.Request, honest []byte) {
		if r.URL.Path == "/v1/topic-records" || r.URL.Path == "/v1/topic-values" {
			honest[len(honest)-1] ^= 1
		}
		w.Write(honest)
	})
	f, at, _ := run(t, config(t, c, lying, c.URLs[0]))
	hasCurrentValue := func(f *Follower, at *client.Client) {
		t.Helper()
		testnet.Eventually(t, "the topics", func() bool { s, checks := f.copy.Topics.Status(); return s.Entries == 4211 && len(checks) == 0 })
		if whole, pruned := proves(t, f, at, first, "audit"); whole != 1 || pruned != 2 {
			t.Errorf("%d entries, and %d pruned ones", whole, pruned)
		}
	}
	hasCurrentValue(f, at)
	second, atSecond, _ := run(t, config(t, c, at.URL()))
	hasCurrentValue(second, atSecond)
	if whole, pruned := proves(t, f, at, write(t, c.URLs[0], "audit", 1), "audit"); whole != 2 || pruned != 2 {
		t.Errorf("%d entries, and %d pruned ones", whole, pruned)
	}
}
