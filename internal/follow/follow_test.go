package follow

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

// config returns the configuration of a follower that asks these addresses.
func config(t testing.TB, c *apitest.Cluster, urls ...string) Config {
	t.Helper()
	key, err := coin.ParsePublicKey(c.Nodes[0].PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	quorum, err := bft.NewQuorum(len(c.Nodes))
	if err != nil {
		t.Fatal(err)
	}
	block, err := c.Nodes[0].Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	conf := Config{
		Keys: logstore.Keys{Present: key, Rules: block.Rules}, Rules: ledger.Config{Rules: block.Rules, Cluster: block.Cluster, Roster: bft.Sum([]byte("roster"))}, Quorum: quorum, Dir: t.TempDir(),
		Log: slog.New(slog.DiscardHandler), wait: time.Minute, hedge: 50 * time.Millisecond, certifyTimeout: time.Minute,
	}
	for _, key := range c.Keys {
		conf.Members = append(conf.Members, key.Public().(ed25519.PublicKey))
	}
	for _, url := range urls {
		conf.Peers = append(conf.Peers, Peer{Name: url, API: connect(t, url)})
	}
	return conf
}

func connect(t testing.TB, url string) *client.Client {
	t.Helper()
	api, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(api.Close)
	return api
}

// run runs a follower until the end of the test, or until stop. It returns a client for its API.
func run(t testing.TB, conf Config) (f *Follower, api *client.Client, stop func()) {
	t.Helper()
	f, err := New(conf)
	if err != nil {
		t.Fatal(err)
	}
	stopFollower := testnet.Go(t, f.Run)
	url, stopAPI := apitest.Serve(t, server.Config{Follower: f})
	return f, connect(t, url), func() { stopAPI(); stopFollower() }
}

// submit puts values into the log, and returns the height afterwards.
func submit(t *testing.T, c *apitest.Cluster, values ...string) uint64 {
	t.Helper()
	height := uint64(0)
	for i, v := range values {
		receipt, err := connect(t, c.URLs[i%len(c.URLs)]).Submit(t.Context(), []byte(v))
		if err != nil {
			t.Fatal(err)
		}
		height = max(height, receipt.Block)
	}
	return height
}

// same waits until the follower has this block, and compares its log with that of a node.
func same(t *testing.T, c *apitest.Cluster, f *Follower, api *client.Client, height uint64) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := f.WaitCertificate(ctx, height); err != nil {
		st, _ := f.Status(ctx)
		t.Fatalf("%v: %+v", err, st)
	}
	read := func(from *client.Client) (text string) {
		for e, err := range from.Log(ctx, client.Position{Block: 1}) {
			if err != nil {
				t.Fatal(err)
			}
			if e.Block <= height {
				text += fmt.Sprintln(e.Block, e.Index, e.ID, string(e.Value), e.Sealed, string(e.Text))
			}
		}
		return text
	}
	if got, want := read(api), read(connect(t, c.URLs[0])); got != want || want == "" {
		t.Errorf("the follower has\n%s\nand a node\n%s", got, want)
	}
}

func texts(prefix string, n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprint(prefix, i))
	}
	return list
}

// The key that a follower is given may be a retired one. It looks for a later era before it takes a block by that key.
func TestLaterEraComesBeforeTheFirstBlock(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	submit(t, c, "by the key that it is given")
	conf, later := config(t, c, c.URLs...), errors.New("there is a later era")
	conf.Next = func(context.Context) error { return later }
	f, err := New(conf)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() { _ = f.WaitCertificate(ctx, 1); cancel() }()
	if err := f.Run(ctx); !errors.Is(err, later) || f.Height() > 0 {
		t.Errorf("it ends with %d blocks: %v", f.Height(), err)
	}
}

// A follower has the log of the cluster, proves each value, and goes on after a restart. Others can
// follow it.
// A zero hash would be that of another log.
func TestNoStatusWithoutTheLastBlock(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	f, err := New(config(t, c, c.URLs...))
	if err != nil {
		t.Fatal(err)
	}
	defer f.store.Close()
	if err := f.store.Commit([]store.Block{{Height: 1, Record: []byte("no block")}}, nil); err != nil {
		t.Fatal(err)
	}
	if s, err := f.Status(t.Context()); !errors.Is(err, store.ErrCorrupt) || s.Integrity == nil {
		t.Errorf("block %d has the hash %s: %v", s.Height, s.Hash, err)
	}
}

func TestFollow(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartCluster(t, 4, nil)
	submit(t, c, texts("early ", 10)...)
	conf := config(t, c, c.URLs...)
	f, api, stop := run(t, conf)
	height := submit(t, c, append(texts("late ", 10), strings.Repeat("large", 100_000))...)
	same(t, c, f, api, height)
	for e, err := range api.Log(t.Context(), client.Position{Block: 1}) {
		if err != nil {
			t.Fatal(err)
		}
		p, err := api.Proof(t.Context(), e.ID)
		if err == nil {
			err = proof.CheckValue(conf.Keys.Present, p)
		}
		if err != nil || !bytes.Equal(p.Value, e.Value) {
			t.Errorf("proof of %s: %v", e.ID, err)
		}
	}
	for ready := false; !ready; { // it may know of a later block already
		st, err := api.Status(t.Context())
		if err != nil || st.Node != -1 || st.Height < height || len(st.Peers) != 4 {
			t.Fatalf("%+v, %v", st, err)
		}
		ready = st.Ready
	}
	if _, err := api.Submit(t.Context(), []byte("mine")); err == nil || !strings.Contains(err.Error(), "read-only follower") {
		t.Errorf("a follower takes a value: %v", err)
	}

	stop()
	height = submit(t, c, texts("meanwhile ", 5)...)
	f, api, _ = run(t, conf)
	if f.Height() == 0 {
		t.Error("the follower begins again")
	}
	same(t, c, f, api, height)

	second := config(t, c)
	second.Peers = []Peer{{Name: "first", API: api}}
	g, api, _ := run(t, second)
	same(t, c, g, api, height)
}

// lie changes what a node answers to followers.
type lie func(w http.ResponseWriter, r *http.Request, honest []byte)

// liar returns the address of a node that lies.
func liar(t *testing.T, url string, tell lie) string {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked, err := http.NewRequestWithContext(r.Context(), http.MethodGet, url+r.URL.RequestURI(), nil)
		if err != nil {
			t.Error(err)
			return
		}
		resp, err := http.DefaultClient.Do(asked)
		if err != nil {
			return // the follower has gone
		}
		defer resp.Body.Close()
		if body, err := io.ReadAll(resp.Body); err == nil && r.URL.Path == "/v1/status" {
			w.Write(body)
		} else if err == nil {
			tell(w, r, body)
		}
	}))
	t.Cleanup(func() { s.CloseClientConnections(); s.Close() })
	return s.URL
}

func changed(at func(body []byte) int) lie {
	return func(w http.ResponseWriter, _ *http.Request, body []byte) {
		if i := at(body); i < len(body) { // an offer may have no values
			body[i] ^= 1
		}
		w.Write(body)
	}
}

func silent(w http.ResponseWriter, r *http.Request, _ []byte) { <-r.Context().Done() }

// Nobody can give a follower another log, nor keep it from the right one.
func TestLiars(t *testing.T) {
	tier.Slow(t)
	first := func(body []byte) int { return 4 + int(body[2])<<8 + int(body[3]) } // after the offer
	for name, l := range map[string]struct {
		tell  lie
		found string // what the follower says about it
	}{
		"another value":        {changed(func(body []byte) int { return first(body) + 4 + 16 + 16 }), "digest mismatch"},
		"a forged certificate": {changed(func(body []byte) int { return first(body) - 10 }), "certificates of blocks"},
		"another header":       {changed(func(body []byte) int { return first(body) / 2 }), ""},
		"no values": {func(w http.ResponseWriter, _ *http.Request, body []byte) {
			w.Write(append(body[:first(body):first(body)], make([]byte, 400)...))
		}, "does not have the values"},
		"a block that it does not offer": {func(w http.ResponseWriter, _ *http.Request, body []byte) {
			body[8]++ // the number of its last block
			w.Write(body)
		}, "does not offer block"},
		"half of it": {func(w http.ResponseWriter, _ *http.Request, body []byte) { w.Write(body[:len(body)-3]) }, "unexpected EOF"},
		"nothing new": {func(w http.ResponseWriter, _ *http.Request, _ []byte) {
			w.Write([]byte{0, 0, 0, 5, 0xa2, 0, 1, 1, 0})
		}, "does not wait"},
		"text":    {func(w http.ResponseWriter, _ *http.Request, _ []byte) { io.WriteString(w, "hello") }, "a frame of"},
		"silence": {silent, ""},
		"silence after the offer": {func(w http.ResponseWriter, r *http.Request, body []byte) {
			w.Write(body[:first(body)])
			w.(http.Flusher).Flush()
			silent(w, r, nil)
		}, "too slow"},
		"without end": {func(w http.ResponseWriter, _ *http.Request, _ []byte) {
			for err := error(nil); err == nil; {
				_, err = w.Write(bytes.Repeat([]byte{1, 0xff, 0xff, 0xff}, 1<<14))
			}
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := apitest.StartCluster(t, 1, nil)
			if err := c.Nodes[0].WaitCertificate(t.Context(), submit(t, c, texts("early ", 3)...)); err != nil { // or it has nothing to lie about
				t.Fatal(err)
			}
			// The other peer hangs until the first lie. It would often be faster than the liar.
			foundOut := make(chan struct{})
			honest := liar(t, c.URLs[0], func(w http.ResponseWriter, r *http.Request, body []byte) {
				select {
				case <-foundOut:
					w.Write(body)
				case <-r.Context().Done():
				}
			})
			conf := config(t, c, liar(t, c.URLs[0], l.tell), honest)
			if name == "silence" {
				conf.wait = time.Millisecond
			}
			f, api, stop := run(t, conf)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			for said := ""; said == "" || !strings.Contains(said, l.found); { // a slow answer is found out as such
				st, err := api.Status(ctx)
				if err != nil {
					t.Fatalf("%v; the follower says %q about the liar", err, said)
				}
				said = st.Peers[0].Error
				time.Sleep(time.Millisecond)
			}
			close(foundOut)
			for i := range 3 {
				same(t, c, f, api, submit(t, c, fmt.Sprint("late ", i)))
			}
			stop()
			if best, _ := f.copier.Peers.Pick(f.peers, nil); conf.Peers[best].Name != honest {
				t.Error("the liar would be asked first")
			}
		})
	}
}

// A certificate by an earlier key proves nothing, because former members may have kept their shares. The
// present members have to sign the block.
func TestFormerKey(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	height := submit(t, c, "value")
	conf := config(t, c, c.URLs[0])
	conf.Keys.Former = []logstore.Former{{Key: new(coin.PublicKey)}}
	conf.Rules.Ended = bft.Ended{{Height: height + 1, Hash: bft.Hash{1}}}
	f, err := New(conf)
	if err != nil {
		t.Fatal(err)
	}
	defer f.store.Close()
	block, err := c.Nodes[0].Block(height)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.copier.Confirm(t.Context(), 0, logsync.Block{Block: block}); err != nil {
		t.Error(err)
	}
	forged := *block
	forged.Header.Time++
	if f.copier.Confirm(t.Context(), 0, logsync.Block{Block: &forged}) == nil {
		t.Error("it takes a forged block")
	}
}

// If a peer has pruned old values, a follower gets them from another one. If nobody has them, it begins
// with the first that are left, and has all headers.
func TestPruned(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	height := submit(t, c, texts("value ", 20)...)
	conf := config(t, c, c.URLs...)
	f, api, stop := run(t, conf)
	same(t, c, f, api, height)
	stop()
	const gone = 7
	prune(t, conf.Dir, gone)
	_, short, _ := run(t, conf)

	both := config(t, c, c.URLs...)
	both.Peers = append([]Peer{{Name: "short", API: short}}, both.Peers...)
	f, api, _ = run(t, both)
	same(t, c, f, api, height)

	alone := config(t, c, "http://127.0.0.1:1") // nothing is there
	alone.Peers, alone.prunedPatience = append(alone.Peers, Peer{Name: "short", API: short}), time.Millisecond
	f, api, _ = run(t, alone)
	if err := f.WaitCertificate(t.Context(), height); err != nil {
		t.Fatal(err)
	}
	if f.First() != gone+1 {
		t.Errorf("its values begin with block %d", f.First())
	}
	page, err := api.Page(t.Context(), client.Position{Block: gone + 1}, 0)
	if want, broken := connect(t, c.URLs[0]).Page(t.Context(), client.Position{Block: gone + 1}, 0); err != nil || broken != nil || len(page.Values) != len(want.Values) || len(want.Values) == 0 {
		t.Errorf("%+v, %v; a node has %+v, %v", page, err, want, broken)
	}
	if _, err := api.Page(t.Context(), client.Position{Block: gone}, 0); err == nil || !strings.Contains(err.Error(), "pruned") {
		t.Errorf("a block without values: %v", err)
	}
	if block, err := api.Block(t.Context(), 1); err != nil || block.Certificate == nil {
		t.Errorf("a block without values: %+v, %v", block, err)
	}
}

// prune deletes the values of the first blocks in a store.
func prune(t *testing.T, dir string, until uint64) {
	t.Helper()
	s, err := store.Open(dir, store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	err = logstore.SetPruned(s, until)
	for h := uint64(1); h <= until && err == nil; h++ {
		record, broken := s.Block(h)
		if broken != nil {
			t.Fatal(broken)
		}
		block, broken := ledger.DecodeBlock(record)
		if broken != nil {
			t.Fatal(broken)
		}
		for _, b := range block.Batches {
			err = errors.Join(err, s.DropBatch(b.Digest))
		}
	}
	if err := errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}
}

// Wherever a crash comes, the follower goes on from there.
func TestCrashes(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	height := submit(t, c, texts("value ", 10)...)
	conf := config(t, c, c.URLs...)
	crashes := 0
	for left := 0; ; left++ {
		conf.Dir = t.TempDir()
		broken := conf
		writes := 0
		broken.disk.BeforeWrite = func() error {
			if writes++; writes > left {
				return errors.New("crash")
			}
			return nil
		}
		ctx, done := context.WithCancel(t.Context())
		if f, err := New(broken); err == nil {
			go func() {
				if f.WaitCertificate(ctx, height) == nil {
					done()
				}
			}()
			err = f.Run(ctx)
			if ctx.Err() != nil && err == nil {
				break // it needs no more writes
			}
		}
		done()
		crashes++
		f, api, stop := run(t, conf)
		same(t, c, f, api, height)
		stop()
	}
	if crashes < 3 {
		t.Errorf("only %d crashes", crashes)
	}
}

// A follower finds out itself which values the blocks of the first release skipped.
func TestOldBlocks(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	for name, skip := range map[string]byte{"the truth": 1, "a lie": 2} {
		f, err := New(config(t, c, c.URLs[0]))
		if err != nil {
			t.Fatal(err)
		}
		defer f.store.Close()
		var blocks []logsync.Block
		body := []byte{0, 0, 0, 5, 0xa2, 0, 1, 1, 0} // an offer without blocks
		var previous bft.Hash
		for i, values := range [][]string{{"once"}, {"once", "more"}} {
			b := batch.NewBuilder([16]byte{byte(i)})
			for _, v := range values {
				b.Add(batch.Value{ID: batch.ValueID{v[0]}, Payload: []byte(v)})
			}
			data := b.Bytes()
			body = append(binary.BigEndian.AppendUint32(body, uint32(len(data))), data...)
			taken := ledger.Taken{Digest: batch.Digest(data), Total: uint32(len(values))}
			if len(values) > 1 {
				taken.Skip = []byte{skip}
			}
			block := &ledger.Block{Batches: []ledger.Taken{taken}, Header: ledger.BlockHeader{
				Version: ledger.BlockVersion, Epoch: uint64(i) + 1, Previous: previous, Values: 1, Root: ledger.MerkleRoot([]bft.Hash{taken.Digest}),
			}}
			previous = block.Hash()
			blocks = append(blocks, logsync.Block{Block: block})
		}
		o, err := logsync.Receive(t.Context(), logsync.Request{From: 1}, 1, time.Minute, func(context.Context) (io.ReadCloser, error) {
			return io.NopCloser(bytes.NewReader(body)), nil
		})
		if err != nil {
			t.Fatal(err)
		}
		lie, err := f.write(blocks, o.Stream, 1)
		if err != nil || errors.Is(lie, ledger.ErrBlock) != (skip == 2) || lie != nil && skip == 1 {
			t.Errorf("%s: %v, %v", name, lie, err)
		}
		if want := uint64(3 - skip); f.store.Height() != want {
			t.Errorf("%s: %d blocks, not %d", name, f.store.Height(), want)
		}
	}
}

// The first peer is frozen. The next one is asked long before the limit of a turn.
func TestFrozenPeerHasAShortTurn(t *testing.T) {
	c := apitest.StartCluster(t, 4, nil)
	r, err := connect(t, c.URLs[0]).Submit(t.Context(), []byte("value"))
	if err != nil {
		t.Fatal(err)
	}
	conf := config(t, c, liar(t, c.URLs[3], silent), c.URLs[1])
	conf.hedge = time.Hour
	f, _, _ := run(t, conf)
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	if err := f.WaitHeight(ctx, r.Block); err != nil {
		t.Error(err)
	}
}

// A peer freezes between its blocks and their batches. The follower goes to the next one before that one counts as too slow.
func TestPeerFreezesInAnOffer(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	height := submit(t, c, "value")
	if err := c.Nodes[0].WaitCertificate(t.Context(), height); err != nil {
		t.Fatal(err)
	}
	left := make(chan struct{})
	leave := sync.OnceFunc(func() { close(left) })
	frozen := liar(t, c.URLs[0], func(w http.ResponseWriter, r *http.Request, body []byte) {
		head := 4 + int(body[2])<<8 + int(body[3])
		w.Write(body[:head])
		if w.(http.Flusher).Flush(); head < len(body) {
			<-r.Context().Done()
			leave()
		}
	})
	next := liar(t, c.URLs[0], func(w http.ResponseWriter, r *http.Request, body []byte) {
		select {
		case <-left:
			w.Write(body)
		case <-r.Context().Done():
		}
	})
	f, api, _ := run(t, config(t, c, frozen, next))
	same(t, c, f, api, height)
	if st, err := api.Status(t.Context()); err != nil || st.Peers[0].Error != "" {
		t.Errorf("%+v, %v", st.Peers, err)
	}
}

// A follower that has all blocks waits for the next one at f+1 nodes at once, since any one may be frozen.
func TestWaitsAtSeveralNodes(t *testing.T) {
	c := apitest.StartCluster(t, 4, nil)
	asked := make(chan int, 100)
	var urls []string
	for i := range c.URLs {
		s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("wait") {
				asked <- i
			}
			<-r.Context().Done()
		}))
		t.Cleanup(func() { s.CloseClientConnections(); s.Close() })
		urls = append(urls, s.URL)
	}
	conf := config(t, c, urls...)
	conf.hedge = time.Hour
	f, err := New(conf)
	if err != nil {
		t.Fatal(err)
	}
	f.usual = time.Hour // no turn ends
	testnet.Go(t, f.Run)
	for waiting := map[int]bool{}; len(waiting) < conf.Quorum.Amplify(); {
		select {
		case i := <-asked:
			waiting[i] = true
		case <-time.After(conf.wait / 2):
			t.Fatalf("it waits at %d nodes", len(waiting))
		}
	}
}
