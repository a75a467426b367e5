package attack

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/node/wire"
	"abad/ledger"
	"abad/seal"
)

// again is how long a client waits until it comes again.
const again = 100 * time.Millisecond

// crowd is many connections at a time, each of which says the same.
type crowd struct {
	size int
	text string
}

// gather keeps the connections open, and calls ready when each has said its text. Each takes what
// comes, and is made anew when the node ends it.
func (c crowd) gather(ctx context.Context, t Target, ready func()) {
	var missing atomic.Int64
	missing.Store(int64(c.size))
	said := make([]bool, c.size)
	sideBySide(ctx, c.size, func(i int) {
		holdConnection(ctx, t, c.text, func() {
			if !said[i] && missing.Add(-1) == 0 {
				ready()
			}
			said[i] = true
		})
	})
}

// holdConnection says a text, and takes what comes until the node ends it.
func holdConnection(ctx context.Context, t Target, text string, said func()) {
	defer pace.Sleep(ctx, again)
	conn, err := (&net.Dialer{Timeout: time.Minute}).DialContext(ctx, "tcp", t.API)
	if err != nil {
		return
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if _, err := io.WriteString(conn, text); err == nil {
		said()
		_, _ = io.Copy(io.Discard, conn)
	}
}

// request is the head of a request, with further lines if there are any.
func request(what, token string, lines ...string) string {
	lines = append([]string{what + " HTTP/1.1", "Host: localhost", "Authorization: Bearer " + token}, lines...)
	return strings.Join(lines, "\r\n") + "\r\n\r\n"
}

func idle(Target) crowd { return crowd{10_000, ""} }

func waiting(t Target) crowd {
	return crowd{8192, request("GET /v1/decisions/never?wait=5m", t.Reader)}
}

// streams has the log sent from its start to so many readers.
func streams(t Target) crowd {
	return crowd{8192, request("GET /v1/log/stream?from=1", t.Reader)}
}

func announced(t Target) crowd {
	return crowd{512, request("POST /v1/values", t.Writer, "Content-Length: 1048576") + "no more than this"}
}

// costly asks at once for long pages of the log, for blocks and for the status, and sends headers that are
// too large.
func costly(ctx context.Context, t Target) {
	last := "Connection: close"
	texts := []string{
		request("GET /v1/log?limit=10000", t.Reader, last),
		request("GET /v1/blocks", t.Reader, last),
		request("GET /v1/status", t.Reader, last),
		request("GET /v1/status", t.Reader, "X: "+strings.Repeat("x", 1<<20)),
	}
	sideBySide(ctx, 10*len(texts), func(i int) { holdConnection(ctx, t, texts[i%len(texts)], func() {}) })
}

// submitMany submits as many values as the node takes.
func submitMany(ctx context.Context, t Target) {
	c, err := client.New(client.Config{URL: "http://" + t.API, Token: t.Writer})
	if err != nil {
		panic(fmt.Sprintf("attack: internal error: %v", err))
	}
	defer c.Close()
	value := make([]byte, 250)
	sideBySide(ctx, 4, func(int) {
		defer pace.Sleep(ctx, again)
		p, err := c.Pipeline(ctx)
		if err != nil {
			return
		}
		defer p.Close()
		go func() {
			for p.Send(c.NewID(), value) == nil {
			}
		}()
		for err == nil {
			_, err = p.Next()
		}
	})
}

// batchOf makes a batch of a value.
func batchOf(v batch.Value) []byte {
	b := batch.NewBuilder([16]byte(random(16)))
	b.Add(v)
	return b.Bytes()
}

// unlisted pushes batches of a megabyte to everybody.
func unlisted(ctx context.Context, t Target) {
	sideBySide(ctx, 2, func(int) {
		data := batchOf(batch.Value{ID: client.NewID(), Payload: random(batch.MaxValue)})
		digest := batch.Digest(data)
		for _, peer := range t.Member.peers() {
			for !t.Member.transport.Push(peer, digest[:], func() ([]byte, error) { return data, nil }) && ctx.Err() == nil {
				pace.Sleep(ctx, 2*time.Millisecond)
			}
		}
	})
}

// tiny gives everybody batches of one byte.
func tiny(ctx context.Context, t Target) { small(ctx, t.Member, t.Member.peers()) }

// partial does not give them to one of the nodes, which has to ask the others.
func partial(ctx context.Context, t Target) { small(ctx, t.Member, t.Member.peers()[1:]) }

func small(ctx context.Context, m *Member, to []bft.ID) {
	const atOnce = 64 // a header could list more, but then they take longer
	for ctx.Err() == nil {
		var texts [][]byte
		var list []bft.Hash
		for range atOnce {
			data := batchOf(batch.Value{ID: client.NewID(), Payload: []byte{1}})
			texts, list = append(texts, wire.Frame(wire.BatchMsg, data)), append(list, batch.Digest(data))
		}
		m.say(ctx, texts, to...)
		m.next(list...)
	}
}

// sealed gives everybody sealed values that the nodes have to open. They have the same ciphertext, so each costs the
// member only a signature.
func sealed(ctx context.Context, t Target) {
	const atOnce, perBatch = 8, 24 // so many fit into a frame
	model := seal.New(t.Member.key, batch.ValueID{}, nil)
	model = model[:len(model)-ed25519.SignatureSize]
	idAt := len("abad/sealed/v1") + len(seal.KeyID{})
	for ctx.Err() == nil {
		var texts [][]byte
		var list []bft.Hash
		for range atOnce {
			b := batch.NewBuilder([16]byte(random(16)))
			for range perBatch {
				id, sender := client.NewID(), ed25519.NewKeyFromSeed(random(ed25519.SeedSize))
				copy(model[idAt:], slices.Concat(id[:], sender.Public().(ed25519.PublicKey)))
				b.Add(batch.Value{ID: id, Payload: slices.Concat(model, ed25519.Sign(sender, model))})
			}
			data := b.Bytes()
			texts, list = append(texts, wire.Frame(wire.BatchMsg, data)), append(list, batch.Digest(data))
		}
		t.Member.say(ctx, texts, t.Member.peers()...)
		t.Member.next(list...)
		pace.Sleep(ctx, 50*time.Millisecond) // still several times what the nodes can open, and leaves them the processors
	}
}

// votes says 20,000 votes for a header at a time.
func votes(ctx context.Context, m *Member, round func() uint32) {
	for ctx.Err() == nil {
		texts := make([][]byte, 20_000)
		for i := range texts {
			texts[i] = encodeSet(ledger.Set{Epoch: m.height.Load() + 1, ACS: acs.Set{{
				Slot: bft.ID(rand.IntN(m.quorum.All())), ABA: aba.Msg{Kind: aba.BVal, Round: round(), Values: aba.One},
			}}})
		}
		m.say(ctx, texts, m.peers()...)
	}
}

func rounds(ctx context.Context, t Target) { votes(ctx, t.Member, rand.Uint32) }

func stale(ctx context.Context, t Target) {
	votes(ctx, t.Member, func() uint32 { return 1 })
}

// pester asks everybody about blocks of the past, as often as they answer.
func pester(ctx context.Context, m *Member, kind byte, body func(height uint64) []byte) {
	peers := m.peers()
	sideBySide(ctx, 30*len(peers), func(i int) {
		height := 1 + rand.Uint64N(max(1, m.height.Load()))
		if _, err := m.transport.Request(ctx, peers[i%len(peers)], kind, body(height), 32<<20, nil); err != nil {
			pace.Sleep(ctx, time.Millisecond)
		}
	})
}

func shares(ctx context.Context, t Target) {
	pester(ctx, t.Member, wire.AskShares, func(height uint64) []byte { return codec.Marshal(height) })
}

func blocks(ctx context.Context, t Target) {
	pester(ctx, t.Member, wire.AskBlocks, func(height uint64) []byte { return codec.Marshal(wire.BlockRequest{From: height, Whole: true}) })
}

// ghosts fills every header with batches that nobody has.
func ghosts(ctx context.Context, t Target) {
	for ctx.Err() == nil {
		t.Member.mu.Lock()
		for len(t.Member.list) < ledger.MaxListed {
			t.Member.list = append(t.Member.list, bft.Hash(random(len(bft.Hash{}))))
		}
		t.Member.mu.Unlock()
		pace.Sleep(ctx, time.Millisecond)
	}
}

// ids submits something else under each id that comes by.
func ids(ctx context.Context, t Target) {
	t.Member.listen(func(theirs []byte) {
		if _, err := batch.Check(theirs); err != nil {
			return
		}
		for _, v := range batch.Values(theirs) {
			data := batchOf(batch.Value{ID: v.ID, Payload: []byte("taken")})
			t.Member.next(batch.Digest(data))
			t.Member.announce(wire.Frame(wire.BatchMsg, data))
		}
	})
	defer t.Member.listen(nil)
	<-ctx.Done()
}
