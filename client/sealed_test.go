package client_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/ledger"
	"abad/proof"
	"abad/seal"
)

// eras is a node whose key changes when a test says so. Each value gets a block, and proofs are real.
type eras struct {
	t     *testing.T
	nodes int
	rules bft.Rules
	// before is called with the number of values in the log before it takes another.
	before func(values int)
	says   api.Sealed // in all receipts; "": the truth

	renewing sync.Mutex // a client asks for the status and the eras in the background, also while a test renews without mu

	mu    sync.Mutex
	keys  []*coin.PublicKey
	sign  func([]byte) []byte
	links []proof.Link
	log   []logged
}

type logged struct {
	batch.Value
	era  uint64
	text string // "": it has expired
}

func newEras(t *testing.T, nodes int) *eras {
	e := &eras{t: t, nodes: nodes, rules: 1, before: func(int) {}}
	e.renew()
	return e
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (e *eras) key() *coin.PublicKey { return e.keys[len(e.keys)-1] }

func (e *eras) renew() {
	e.renewing.Lock()
	defer e.renewing.Unlock()
	group, secrets, err := coin.Deal(1, 1, rand.Reader)
	if err != nil {
		e.t.Fatal(err)
	}
	if e.sign != nil {
		l := proof.Link{Key: group.PublicKey().Bytes(), Header: ledger.BlockHeader{Era: uint64(len(e.keys)), Last: true}}
		l.Header.Next = ledger.NextEra(l.Key, l.Members)
		l.Certificate = e.sign(coin.BlockMessage(l.Header.Hash()))
		e.links = append(e.links, l)
	}
	e.keys, e.sign = append(e.keys, group.PublicKey()), must(coin.NewKey(group, secrets[0])).Sign
}

func (e *eras) find(id batch.ValueID) int {
	return slices.IndexFunc(e.log, func(p logged) bool { return p.ID == id })
}

func (e *eras) take(v batch.Value) api.Receipt {
	if e.find(v.ID) < 0 {
		e.before(len(e.log))
		p := logged{Value: v, era: uint64(len(e.keys))}
		if s := must(seal.Parse(v)); s.Key == seal.IDOf(e.key()) {
			p.text = string(must(s.Open(e.sign(s.Message()))))
		}
		e.log = append(e.log, p)
	}
	at := e.find(v.ID)
	r := api.Receipt{Block: uint64(at + 1), ID: v.ID, Sealed: e.says}
	if r.Sealed == "" {
		if r.Sealed = api.SealedOpen; e.log[at].text == "" {
			r.Sealed = api.SealedExpired
		}
	}
	return r
}

func (e *eras) prove(at int) api.Proof {
	b := batch.NewBuilder([16]byte{})
	b.Add(e.log[at].Value)
	data := b.Bytes()
	block := &ledger.Block{Header: ledger.BlockHeader{Era: e.log[at].era, Epoch: uint64(at + 1), Values: 1}, Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 1}}}
	block.Header.Root = ledger.MerkleRoot(block.Leaves())
	p := must(proof.New(block, e.sign(coin.BlockMessage(block.Hash())), data, 0))
	p.Links = e.links
	return api.Proof{Block: block.Header.Epoch, ID: e.log[at].ID, Value: e.log[at].Payload, Proof: p.Encode()}
}

func (e *eras) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	e.mu.Lock()
	defer e.mu.Unlock()
	answer, body := json.NewEncoder(w).Encode, must(io.ReadAll(r.Body))
	switch r.URL.Path {
	case "/v1/status":
		e.renewing.Lock()
		defer e.renewing.Unlock()
		answer(api.Status{Nodes: e.nodes, Rules: e.rules, Era: uint64(len(e.keys))})
	case "/v1/eras":
		e.renewing.Lock()
		defer e.renewing.Unlock()
		answer(api.Eras{Key: e.key().String(), Links: codec.Marshal(e.links)})
	case "/v1/values":
		answer(e.take(batch.Value{ID: must(batch.ParseID(r.Header.Get(api.IDHeader))), Payload: body}))
	case "/v1/values/stream":
		w.Header().Set("Content-Type", api.StreamType)
		for v, size := api.NextValue(body); size > 0; v, size = api.NextValue(body) {
			w.Write(api.Answer{Kind: api.Placed, Block: e.take(v).Block}.Append(nil))
			body = body[size:]
		}
	default:
		answer(e.prove(e.find(must(batch.ParseID(strings.Split(r.URL.Path, "/")[3])))))
	}
}

// texts returns the log, with - for what has expired.
func (e *eras) texts() (all string) {
	for _, p := range e.log {
		if all += p.text; p.text == "" {
			all += "-"
		}
	}
	return all
}

// hosts passes each request to the handler whose index is the port. A nil one is down.
type hosts []http.Handler

func (h hosts) RoundTrip(r *http.Request) (*http.Response, error) {
	var i int
	fmt.Sscan(r.URL.Port(), &i)
	if h[i] == nil {
		return nil, &net.OpError{Op: "dial", Err: errors.New("refused")}
	}
	return (&direct{handler: h[i]}).RoundTrip(r)
}

func sealer(t *testing.T, key *coin.PublicKey, nodes ...http.Handler) *client.Client {
	conf := client.Config{URL: "localhost:0", Key: key}
	for i := range nodes { // the first one is there twice, and has one voice
		conf.Others = append(conf.Others, fmt.Sprint("localhost:", i))
	}
	c := connect(t, conf)
	c.SetTransport(hosts(nodes))
	return c
}

var hangs = http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })

// slow answers after all others.
func slow(h http.Handler) http.Handler { return delayed(time.Second, h) }

func delayed(by time.Duration, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		select {
		case <-time.After(by):
			h.ServeHTTP(w, r)
		case <-r.Context().Done():
		}
	})
}

func TestWhoseKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		four, seven, old := newEras(t, 4), newEras(t, 7), newEras(t, 4)
		four.renew()
		old.rules = 0
		alone, thief := newEras(t, 1), newEras(t, 4) // they have keys of their own, and say any f
		boaster := &eras{nodes: 256, rules: 1, keys: four.keys}
		good, first := slow(four), four.keys[0]
		for name, c := range map[string]struct {
			trusted *coin.PublicKey
			nodes   []http.Handler
			key     *coin.PublicKey
			err     error
		}{
			"one node's word":            {nil, hosts{thief}, thief.key(), nil},
			"a liar says that f is 0":    {nil, hosts{alone, good, good, good}, four.key(), nil},
			"a liar says that f is 85":   {nil, hosts{boaster, good, good, good}, four.key(), nil},
			"a liar says rules 0":        {nil, hosts{old, good, good, good}, four.key(), nil},
			"two liars say that f is 1":  {nil, hosts{thief, thief, slow(seven), slow(seven), slow(seven), slow(seven), slow(seven)}, seven.key(), nil},
			"one hangs":                  {nil, hosts{hangs, good, good, good}, four.key(), nil},
			"one of two lies":            {nil, hosts{alone, good}, nil, client.ErrNoKey},
			"two are not f+1":            {nil, hosts{seven, seven}, nil, client.ErrNoKey},
			"three are f+1":              {nil, hosts{seven, seven, seven}, seven.key(), nil},
			"only a liar answers":        {nil, hosts{alone, nil, nil, nil}, nil, context.DeadlineExceeded},
			"a key of the first era":     {first, hosts{thief, nil, good}, four.key(), nil},
			"a key, and only a liar":     {first, hosts{thief}, nil, proof.ErrInvalid},
			"rules 0":                    {nil, hosts{old}, nil, client.ErrOldRules},
			"rules 0, and one is down":   {old.key(), hosts{nil, old, old, old}, nil, client.ErrOldRules},
			"another service at the URL": {nil, hosts{&eras{rules: 1, keys: four.keys}}, nil, client.ErrProtocol},
		} {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			key, err := sealer(t, c.trusted, c.nodes...).SealingKey(ctx)
			if !errors.Is(err, c.err) || err == nil && key.String() != c.key.String() || err != nil && client.Hint(err) == "" {
				t.Errorf("%s: %.8s, %v", name, key, err)
			}
			cancel()
		}
	})
}

// Nodes enter an era one after the other.
func TestKeyDuringAChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEras(t, 4)
		behind, there := &eras{nodes: 4, rules: 1, keys: e.keys}, time.Now().Add(3*time.Second)
		e.renew()
		late := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if time.Now().Before(there) {
				behind.ServeHTTP(w, r)
			} else {
				e.ServeHTTP(w, r)
			}
		})
		if key, err := sealer(t, nil, e, e, late, late).SealingKey(t.Context()); err != nil || key.String() != e.key().String() {
			t.Errorf("%.8s, %v", key, err)
		}
	})
}

// The client notices a new key by itself, and takes none to which the old one does not lead.
func TestKeyIsKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEras(t, 4)
		nodes := hosts{e}
		c := sealer(t, nil, nodes...)
		has := func(when string, want *coin.PublicKey) batch.Value {
			t.Helper()
			v := must(c.Seal(t.Context(), []byte("a")))
			if must(seal.Parse(v)).Key != seal.IDOf(want) {
				t.Errorf("%s it seals to another key", when)
			}
			return v
		}
		has("at first", e.key())
		e.renew()
		v := has("without asking", e.keys[0])
		if r := must(c.Submit(t.Context(), v.Payload)); r.Sealed != api.SealedExpired || r.ID != v.ID {
			t.Errorf("%+v", r)
		}
		has("after a value has expired", e.key())
		e.renew()
		time.Sleep(client.KeyAge)
		has("after a while", e.key())
		for _, nodes[0] = range (hosts{newEras(t, 4), nil, hangs}) {
			time.Sleep(client.KeyAge)
			has("with a bad node", e.key())
		}
	})
}

func TestSealAgain(t *testing.T) {
	for name, c := range map[string]struct {
		texts   string
		changes []int // of the key, when the log has so many values
		says    api.Sealed
		log     string
		err     error
	}{
		"one":                  {"a", nil, "", "a", nil},
		"one too late":         {"a", []int{0}, "", "-a", nil},
		"several":              {"abcd", nil, "", "abcd", nil},
		"a change among them":  {"abcd", []int{2}, "", "ab--cd", nil},
		"two changes":          {"abcd", []int{1, 5}, "", "a---b--cd", nil},
		"the last time":        {"a", []int{0, 1, 2}, "", "---a", nil},
		"once too often":       {"a", []int{0, 1, 2, 3}, "", "----", client.ErrShut},
		"a lie":                {"a", nil, api.SealedExpired, "a", nil},
		"a lie at a change":    {"abc", []int{2}, api.SealedExpired, "ab-c", nil},
		"shut for good":        {"a", nil, api.SealedForeign, "a", client.ErrShut},
		"a word of the future": {"a", nil, "other", "a", client.ErrShut},
	} {
		e := newEras(t, 1)
		e.says, e.before = c.says, func(values int) {
			if slices.Contains(c.changes, values) {
				e.renew()
			}
		}
		for i, a := range sealer(t, e.key(), e).SubmitSealedOrdered(t.Context(), bytes.Split([]byte(c.texts), nil)) {
			at := e.log[a.Receipt.Block-1]
			if !errors.Is(a.Err, c.err) || at.ID != a.ID || a.Err == nil && (at.text != c.texts[i:i+1] || a.Receipt.Sealed != api.SealedOpen) {
				t.Errorf("%s: text %d: %+v", name, i, a)
			}
		}
		if e.texts() != c.log {
			t.Errorf("%s: the log is %s, not %s", name, e.texts(), c.log)
		}
	}
}

// If the node does not prove that a value has expired, the text may be open.
func TestExpiredWithoutProof(t *testing.T) {
	e := newEras(t, 1)
	e.says, e.before = api.SealedExpired, func(int) { e.renew(); e.links = nil }
	_, err := sealer(t, nil, e).SubmitSealed(t.Context(), []byte("a"))
	if unsettled, ok := errors.AsType[*client.Unsettled](err); !ok || len(e.log) != 1 || unsettled.ID != e.log[0].ID {
		t.Errorf("%d values: %v", len(e.log), err)
	}
}

// One node of four says that a value stays shut.
func TestOneNodeCannotMakeATextSealedAgain(t *testing.T) {
	lying := func(e *eras, says api.Sealed, prove http.HandlerFunc) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.URL.Path == "/v1/values":
				e.mu.Lock()
				defer e.mu.Unlock()
				receipt := e.take(valuesOf(r)[0])
				receipt.Sealed = says
				json.NewEncoder(w).Encode(receipt)
			case strings.HasSuffix(r.URL.Path, "/proof"):
				prove(w, r)
			default:
				e.ServeHTTP(w, r)
			}
		})
	}
	for name, liar := range map[string]func(*eras) http.Handler{
		"and denies it":  func(e *eras) http.Handler { return lying(e, api.SealedExpired, http.NotFound) },
		"for good":       func(e *eras) http.Handler { return lying(e, api.SealedForeign, e.ServeHTTP) },
		"by saying less": func(e *eras) http.Handler { return lying(e, "", e.ServeHTTP) },
		"with the shares of the retired key": func(e *eras) http.Handler {
			return lying(e, api.SealedExpired, func(w http.ResponseWriter, r *http.Request) {
				e.mu.Lock()
				forged := &eras{t: t, keys: slices.Clone(e.keys), sign: e.sign}
				value := e.log[len(e.log)-1].Value
				e.mu.Unlock()
				forged.renew()
				forged.log = []logged{{Value: value, era: 2}}
				forged.ServeHTTP(w, r)
			})
		},
	} {
		e := newEras(t, 4)
		r, err := sealer(t, e.key(), liar(e), e, e, e).SubmitSealed(t.Context(), []byte("a"))
		if err != nil || r.Sealed != api.SealedOpen || e.texts() != "a" {
			t.Errorf("%s: the log is %q: %+v, %v", name, e.texts(), r, err)
		}
	}

	e := newEras(t, 4)
	e.before = func(values int) {
		if values == 0 {
			e.renew()
		}
	}
	if _, err := sealer(t, e.key(), lying(e, api.SealedExpired, http.NotFound), e, e, e).SubmitSealed(t.Context(), []byte("a")); err != nil || e.texts() != "-a" {
		t.Errorf("the key has changed, and the log is %q: %v", e.texts(), err)
	}
}

// largestText is the largest that a batch holds.
const largestText = batch.MaxSize/2 - 1

func TestTextSizes(t *testing.T) {
	e := newEras(t, 1)
	c := sealer(t, nil, e)
	for size, want := range map[int]error{0: client.ErrText, 1: nil, largestText: nil, largestText + 1: client.ErrText} {
		if _, err := c.Seal(t.Context(), make([]byte, size)); !errors.Is(err, want) {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
	answers := c.SubmitSealedOrdered(t.Context(), [][]byte{[]byte("a"), nil, []byte("b")})
	if e.texts() != "ab" || !errors.Is(answers[1].Err, client.ErrText) {
		t.Errorf("%s: %+v", e.texts(), answers)
	}
}

// Entries have a value and its text. The largest one fits into a page and an event, and so does a full page.
func TestLargestSealedEntries(t *testing.T) {
	entry := api.Entry{Block: 1, Value: make([]byte, seal.Size(largestText)), Sealed: api.SealedOpen, Text: make([]byte, largestText), Opening: strings.Repeat("0", 96)}
	page := api.Page{Values: []api.Entry{entry}, Next: api.Position{Block: 2}}
	c := answering(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/log" {
			json.NewEncoder(w).Encode(page)
			return
		}
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprintf(w, "id: 1.0\nevent: value\ndata: %s\n\n", entry.Append(nil))
	})
	for e, err := range c.Stream(t.Context(), client.Position{Block: 1}) {
		if err != nil || len(e.Content()) != largestText {
			t.Errorf("the stream: %v", err)
		}
		break
	}
	if _, err := c.Page(t.Context(), client.Position{Block: 1}, 0); err != nil {
		t.Error(err)
	}
	page.Values, entry.Value, entry.Text = nil, []byte("a"), []byte("a")
	for entry.Index = range 10_000 {
		page.Values = append(page.Values, entry)
	}
	if _, err := c.Page(t.Context(), client.Position{Block: 1}, 0); err != nil {
		t.Error(err)
	}
}

// The client knows two nodes of seven, and both can be faulty.
func TestTooFewNodesToSealAgain(t *testing.T) {
	e := newEras(t, 7)
	e.before = func(values int) {
		if values == 0 {
			e.renew()
		}
	}
	node := http.NewServeMux()
	node.Handle("/", e)
	node.Handle("/v1/status", reporting(api.Status{Nodes: 7, Rules: 1}))
	if _, err := sealer(t, e.key(), node, node).SubmitSealed(t.Context(), []byte("a")); !isUnsettled(err) || e.texts() != "-" {
		t.Errorf("the log is %q: %v", e.texts(), err)
	}
}
