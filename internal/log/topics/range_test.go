package topics_test

import (
	"cmp"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/log/topics"
	"abad/internal/node"
	"abad/internal/protocol/topictree"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/proof"
	"abad/topic"
)

// month is how many entries an auditor asks for.
const month = 1000

// longLog is a node whose topic has old entries without values, a month of entries with values, and as many after it.
type longLog struct {
	client *client.Client
	key    *coin.PublicKey
	ranges map[string]proof.Range // that month, by numbers and by times
	sent   atomic.Int64           // bytes from the node
}

func newLongLog(t testing.TB, old uint64) *longLog {
	check := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	signer := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	writer, _ := topic.KeyOf(signer)
	filled := filepath.Join(cmp.Or(*keep, t.TempDir()), fmt.Sprint("audit-", old))
	check(topics.Fill(filled, old, func(i uint64) topictree.Record {
		r := topictree.Record{Digest: bft.Sum(fmt.Append(nil, i)), Writer: writer, Index: i, Time: i + 1, Count: i + 1, Outcome: api.EntryAppended, Topic: "audit"}
		if i == 0 {
			r.Policy = &topic.Policy{Owner: writer}
		}
		return r
	}))
	m := testnet.NewMembers(t, 1)
	n := apitest.OpenNode(t, m, 0, func(c *node.Config) { check(os.CopyFS(c.Dir, os.DirFS(filled))) })
	testnet.Go(t, n.Run)
	for err := topics.ErrUnavailable; err != nil; err = n.Topics().Await(t.Context(), 0) {
		if !errors.Is(err, topics.ErrUnavailable) {
			t.Fatal(err)
		}
	}
	l := &longLog{key: m.CoinKeys[0].Group().PublicKey()}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(err)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n), Listener: meteredListener{listener, &l.sent}})
	l.client, err = client.New(client.Config{URL: url, Key: l.key})
	check(err)
	t.Cleanup(l.client.Close)

	var begins [2]time.Time
	for i := range begins {
		entries := make([]*topic.Signed, month)
		for j := range entries {
			entries[j], err = l.client.Sign(t.Context(), signer, topic.Entry{Topic: "audit", Value: fmt.Appendf(nil, "invoice %d paid", j)})
			check(err)
		}
		receipts, err := l.client.AppendSigned(t.Context(), entries...)
		check(err)
		begins[i] = time.UnixMilli(int64(receipts[0].Time))
	}
	l.ranges = map[string]proof.Range{"numbers": {From: old + 1, To: old + month}, "times": {Since: begins[0], Until: begins[1]}}
	return l
}

// audit gets and checks the proof of the month. It returns its bytes as a file, and those that the node has sent.
func (l *longLog) audit(t testing.TB, r proof.Range) (file, sent int) {
	before, entries := l.sent.Load(), 0
	proved, err := proof.CheckRange(l.key, r, func(yield func(proof.Page, error) bool) {
		l.client.ProveTopic(t.Context(), "audit", r)(func(page proof.Page, err error) bool {
			line, _ := json.Marshal(page)
			file += len(line)
			return yield(page, err)
		})
	}, func(page api.TopicPage, _ proof.ProvedTopic) error { entries += len(page.Entries); return nil })
	if err != nil || entries != month || proved.Missing != 0 {
		t.Fatalf("%d entries, of which %d lack their values: %v", entries, proved.Missing, err)
	}
	return file, int(l.sent.Load() - before)
}

type meteredListener struct {
	net.Listener
	sent *atomic.Int64
}

func (l meteredListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	return meteredConn{conn, l.sent}, err
}

type meteredConn struct {
	net.Conn
	sent *atomic.Int64
}

func (c meteredConn) Write(data []byte) (int, error) {
	c.sent.Add(int64(len(data)))
	return c.Conn.Write(data)
}

func TestTheProofOfARangeIsAsLargeAsTheRange(t *testing.T) {
	tier.Slow(t)
	const perEntry = 850 // bytes of JSON; the record of an entry outside the range would add 200
	l := newLongLog(t, 20*month)
	for name, r := range l.ranges {
		// To find the end of a range of times, the client may read a page more.
		if file, sent := l.audit(t, r); file > month*perEntry || sent > (month+api.MaxEntries)*perEntry {
			t.Errorf("by %s, the proof has %d bytes, and the node has sent %d", name, file, sent)
		}
	}
}

// BenchmarkRangeProof gets and checks the proof of 1,000 entries. ABAD_HUNT adds a topic with a million.
func BenchmarkRangeProof(b *testing.B) {
	sizes := []uint64{month}
	if tier.Hunt(b) > 0 {
		sizes = append(sizes, 1_000_000)
	}
	for _, old := range sizes {
		b.Run(fmt.Sprint("entries=", old+2*month), func(b *testing.B) {
			l := newLongLog(b, old)
			for _, name := range []string{"numbers", "times"} {
				b.Run(name, func(b *testing.B) {
					var file, sent int
					for b.ReportAllocs(); b.Loop(); {
						file, sent = l.audit(b, l.ranges[name])
					}
					b.ReportMetric(float64(file), "proof-bytes")
					b.ReportMetric(float64(sent), "sent-bytes")
				})
			}
		})
	}
}
