package attack

import (
	"context"
	"math/rand/v2"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logsync"
	"abad/internal/node/wire"
	"abad/ledger"
	"abad/net"
)

// claim reports false positions until ctx ends, and never the true one again. It reports often, because
// each change may make a peer act anew.
func claim(ctx context.Context, m *Member, height func(count uint64) uint64) {
	m.posing.Store(true)
	for count := uint64(0); ctx.Err() == nil; count++ {
		m.transport.SetPosition(net.Position{Committed: height(count), Certified: height(count)})
		pace.Sleep(ctx, 5*time.Millisecond)
	}
}

// behind never gets past the first blocks. It asks everybody for them and their batches, as often as they answer.
func behind(ctx context.Context, t Target) {
	m := t.Member
	go claim(ctx, m, func(count uint64) uint64 { return count % 3 })
	peers := m.peers()
	sideBySide(ctx, 8*len(peers), func(i int) {
		if err := fetchStart(ctx, m, peers[i%len(peers)]); err != nil {
			pace.Sleep(ctx, time.Millisecond)
		}
	})
}

// fetchStart asks a peer for the first blocks, and for a batch of one of them.
func fetchStart(ctx context.Context, m *Member, peer bft.ID) error {
	answer, err := m.transport.Request(ctx, peer, wire.AskBlocks, codec.Marshal(wire.BlockRequest{From: 1, Whole: true}), logsync.MaxOfferBytes, nil)
	if err != nil {
		return err
	}
	offer, err := logsync.DecodeMessage(answer)
	if err != nil || len(offer.Blocks) == 0 {
		return err
	}
	block, err := ledger.DecodeBlock(offer.Blocks[rand.IntN(len(offer.Blocks))].Block)
	if err != nil || len(block.Batches) == 0 {
		return err
	}
	_, err = m.transport.Request(ctx, peer, wire.AskBatch, block.Batches[0].Digest[:], logsync.MaxOfferBytes, nil)
	return err
}

// ahead claims blocks that nobody has. Of those who ask for them, one gets nonsense at once, one gets it after
// a second, and one gets nothing. If they got these by turns, the waits would hide a node that asks without pause.
func ahead(ctx context.Context, t Target) {
	const lead = 1 << 20
	m := t.Member
	answer := func(ctx context.Context, from bft.ID) ([]byte, error) {
		if err := pace.Sleep(ctx, []time.Duration{0, time.Second, time.Hour}[from%3]); err != nil {
			return nil, err
		}
		return nonsense(), nil
	}
	m.answer.Store(&answer)
	claim(ctx, m, func(count uint64) uint64 { return m.height.Load() + lead + count })
}

// nonsense is an offer without blocks, an offer of a block that is none, or no offer at all.
func nonsense() []byte {
	switch rand.IntN(3) {
	case 0:
		return codec.Marshal(map[int][]logsync.RawBlock{})
	case 1:
		return codec.Marshal(map[int][]logsync.RawBlock{0: {{Block: random(200)}}})
	}
	return random(64 << 10)
}

// Usage is what one node has spent on the member so far.
type Usage struct {
	Bytes    uint64 // all that QUIC has sent to the member
	Answers  uint64 // the part of Bytes that is requests and answers
	Requests uint64 // in both directions
}

// Usage returns that of each node, by its id.
func (m *Member) Usage() (list []Usage) {
	for _, p := range m.transport.Stats().Peers {
		list = append(list, Usage{Bytes: p.Wire.BytesIn, Answers: p.Request.BytesIn, Requests: p.Request.In + p.Request.Out})
	}
	return list
}
