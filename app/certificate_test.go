package app

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"abad"
	"abad/api"
	"abad/client"
	"abad/coin"
	"abad/internal/member/home"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/seal"
)

// letters keeps an envelope for each topic, and opens it.
type letters struct{}

type post struct {
	Topic    string
	Envelope []byte // none: open it
}

func (letters) Apply(tx *Tx, c Command) (any, error) {
	var p post
	if err := c.Decode(&p); err != nil {
		return nil, err
	}
	switch {
	case c.Certificate != nil:
		text, err := c.Open("alice", tx.Get("envelope "+p.Topic))
		tx.Set(p.Topic, fmt.Appendf(tx.Get(p.Topic), "%s %v at %s;", text, err, c.At))
	case p.Envelope != nil:
		tx.Set("envelope "+p.Topic, p.Envelope)
	case p.Topic != "":
		tx.Reveal(p.Topic, []byte("open"), p)
	}
	return nil, nil
}

func (letters) Ask(v View, topic string, _ url.Values) (any, error) { return string(v.Get(topic)), nil }

// renewable is a cluster that can get a new key.
type renewable struct {
	urls, homes []string
	client      *client.Client // of the first node
}

func newRenewable(t testing.TB, nodes int) *renewable {
	t.Helper()
	homes, err := abad.NewCluster(t.TempDir(), nodes)
	if err != nil {
		t.Fatal(err)
	}
	c := &renewable{homes: homes}
	for _, home := range homes {
		c.urls = append(c.urls, runNode(t, home))
	}
	if c.client, err = client.New(client.Config{URL: c.urls[0]}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.client.Close)
	return c
}

// renew returns when all nodes have the new key.
func (c *renewable) renew(t *testing.T) {
	t.Helper()
	var era uint64
	for _, dir := range c.homes {
		h, err := home.Load(dir)
		if err == nil {
			err = home.WriteChange(dir, &home.Change{After: h.Roster.Hash(), Members: h.Roster.Cards()})
		}
		if err != nil {
			t.Fatal(err)
		}
		era = h.Roster.Ended.Era() + 1
	}
	for _, node := range c.urls {
		testnet.Eventually(t, "the next era", func() bool {
			resp, err := http.Get(node + "/v1/eras")
			return err == nil && strings.HasPrefix(answer(t)(resp, nil), fmt.Sprintf(`200 {"era":%d,`, era))
		})
	}
}

func (c *renewable) key(t *testing.T) *coin.PublicKey {
	t.Helper()
	eras, err := c.client.Eras(t.Context())
	key, wrong := parseKey(eras.Key)
	if err := errors.Join(err, wrong); err != nil {
		t.Fatal(err)
	}
	return key
}

// gate is a node whose host can submit no certificates while it is shut.
type gate struct {
	url  string
	shut atomic.Bool
	held atomic.Int32
}

func newGate(t *testing.T, node string) *gate {
	to, err := url.Parse(node)
	if err != nil {
		t.Fatal(err)
	}
	g := new(gate)
	forward := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(to) }}
	between := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength == certificateSize && g.shut.Load() {
			g.held.Add(1)
			http.Error(w, `{"error":"busy"}`, http.StatusServiceUnavailable)
			return
		}
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(func() { between.CloseClientConnections(); between.Close() })
	g.url = between.URL
	return g
}

func leave(t *testing.T, s *Session, key *coin.PublicKey, topic string) {
	t.Helper()
	do(t, s, post{topic, seal.To(key, seal.Statement{Topic: "tally/" + topic, Value: []byte("open")}, "alice", []byte("secret"))})
}

// opened waits for what all hosts have made of an envelope, which must be the same.
func opened(t *testing.T, topic, want string, hosts ...string) {
	t.Helper()
	var first string
	for _, host := range hosts {
		var got string
		testnet.Eventually(t, "the call with the certificate", func() bool { got = get(t, host+"/ask/"+topic); return got != "200 \"\"\n" })
		if first = cmp.Or(first, got); got != first || !strings.HasPrefix(got, `200 "`+want) || strings.Count(got, ";") != 1 {
			t.Errorf("%s: %s, want %s, and first %s", host, got, want, first)
		}
	}
}

func TestCertificatesOfNodes(t *testing.T) {
	tier.Slow(t)
	c := newRenewable(t, 4)
	first, _ := startHost(t, letters{}, Options{Node: client.Config{URL: c.urls[0]}})
	alice := NewSession(newKey(t), first)
	key, err := alice.Key(t.Context())
	if err != nil || key.String() != c.key(t).String() {
		t.Fatal(key, err)
	}
	leave(t, alice, key, "1")
	leave(t, alice, key, "2")
	done := do(t, alice, post{Topic: "1"}) // one host is too few
	forged := Certificate{For: RevealID{By: api.Position{Block: done.Block, Index: done.Index}}, Era: 1, Signature: make([]byte, coin.SignatureSize)}
	receipt, err := c.client.Submit(t.Context(), forged.text("tally"))
	if err != nil {
		t.Fatal(err)
	}
	if got := get(t, fmt.Sprint(first, "/ask/1?at=", receipt.Block)); got != "200 \"\"\n" {
		t.Error(got)
	}
	second, _ := startHost(t, letters{}, Options{Node: client.Config{URL: c.urls[1]}})
	opened(t, "1", "secret", first, second)
	if got := get(t, c.urls[2]+"/v1/attestations/tally/1?wait=30s"); !strings.Contains(got, `"certificate"`) {
		t.Fatal(got)
	}

	c.renew(t)
	do(t, alice, post{Topic: "2"})
	opened(t, "2", " "+ErrOtherKey.Error(), first, second)
	awaitStatus(t, first, c.key(t).String())
	leave(t, alice, c.key(t), "3")
	do(t, alice, post{Topic: "1"}) // three nodes have its old certificate, and that holds up no other
	do(t, alice, post{Topic: "3"})
	late, _ := startHost(t, letters{}, Options{Node: client.Config{URL: c.urls[2]}})
	opened(t, "3", "secret", first, second, late)
	opened(t, "2", " "+ErrOtherKey.Error(), first, late)
	opened(t, "1", "secret", first, late)

	fourth, _ := startHost(t, letters{}, Options{Node: client.Config{URL: c.urls[3]}}) // its node has none, and makes one with the new key
	for _, host := range []string{first, late, fourth} {
		testnet.Eventually(t, "the second call", func() bool { return strings.Contains(get(t, host+"/ask/1"), "; "+ErrOtherKey.Error()) })
	}
}

// The key changes, and the host starts again, while the certificate is on its way. Nodes do not make another one.
func TestCertificateOfTheEraBefore(t *testing.T) {
	c := newRenewable(t, 1)
	g := newGate(t, c.urls[0])
	g.shut.Store(true)
	dir := t.TempDir()
	host, r := startHost(t, letters{}, Options{Dir: dir, Node: client.Config{URL: g.url}})
	alice := NewSession(newKey(t), host)
	leave(t, alice, c.key(t), "1")
	do(t, alice, post{Topic: "1"})
	testnet.Eventually(t, "the certificate is made", func() bool { return g.held.Load() > 0 })
	r.cancel()
	if err := r.wait(); err != nil {
		t.Fatal(err)
	}
	c.renew(t)
	host, _ = startHost(t, letters{}, Options{Dir: dir, Node: client.Config{URL: c.urls[0]}})
	opened(t, "1", "secret", host)
}

// A host that begins with a snapshot says what waits in it.
func TestCertificateAfterRestore(t *testing.T) {
	c := newRenewable(t, 1)
	m, err := Open(letters{}, Config{Name: "tally"})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	status, err := c.client.Status(t.Context())
	if err := errors.Join(err, m.bind(status.Cluster.String())); err != nil {
		t.Fatal(err)
	}
	var last client.Receipt
	for last.Block < attestEvery {
		if last, err = c.client.Submit(t.Context(), []byte("no command")); err != nil {
			t.Fatal(err)
		}
	}
	open := Command{From: "bob", Number: 1, Body: []byte(`{"Topic":"1"}`), At: api.Position{Block: last.Block}}
	var snapshot bytes.Buffer
	if err := errors.Join(m.Apply(t.Context(), Block{Height: last.Block, Era: 1, Values: 1, Commands: []Command{open}}), m.Snapshot(&snapshot)); err != nil {
		t.Fatal(err)
	}
	hash, _ := m.Hash(last.Block)
	if _, err := c.client.Attest(t.Context(), "tally/"+stateTopic(1, last.Block), []byte(hash.String())); err != nil {
		t.Fatal(err)
	}
	source := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write(snapshot.Bytes()) }))
	defer source.Close()
	host, _ := startHost(t, letters{}, Options{Node: client.Config{URL: c.urls[0]}, Restore: source.URL})
	opened(t, "1", " "+seal.ErrMalformed.Error(), host)
}

func FuzzParseCertificate(f *testing.F) {
	good := Certificate{For: RevealID{api.Position{Block: 12, Index: 3}, 1}, Era: 2, Signature: make([]byte, coin.SignatureSize)}.text("tally")
	if _, ok := parseCertificate(good, "tally"); !ok {
		f.Fatal("a good one is refused")
	}
	for _, seed := range [][]byte{good, good[:len(good)-1], append(bytes.Clone(good), ' '), bytes.Replace(good[:len(good)-1], []byte("12"), []byte("012"), 1)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		if c, ok := parseCertificate(text, "tally"); ok && (len(text) != certificateSize || !bytes.Equal(c.text("tally"), text)) {
			t.Errorf("%q is read as %+v", text, c)
		}
		if _, ok := parseCertificate(text, "tall"); ok && bytes.Equal(text, good) {
			t.Error("it is taken for another application")
		}
	})
}

// BenchmarkFalse compares what a byte of the log costs a host, if a stranger has put it there.
func BenchmarkFalse(b *testing.B) {
	group, secrets, _ := coin.Deal(1, 1, rand.Reader)
	key, _ := coin.NewKey(group, secrets[0])
	b.Run("certificate", func(b *testing.B) {
		text := Certificate{Signature: key.Sign([]byte("another"))}.text("tally")
		b.SetBytes(int64(len(text)))
		b.ReportAllocs()
		for b.Loop() {
			c, _ := parseCertificate(text, "tally")
			key.Verify([]byte("statement"), c.Signature)
		}
	})
	b.Run("command", func(b *testing.B) {
		text := Sign(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), "another", "tally", 1, nil)
		b.SetBytes(int64(len(text)))
		b.ReportAllocs()
		for b.Loop() {
			c, _ := parse(text)
			c.verifies("cluster")
		}
	})
}
