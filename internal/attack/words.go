package attack

import (
	"context"
	"math/rand/v2"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/codec"
	"abad/internal/pace"
	"abad/internal/wire"
	"abad/ledger"
)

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
