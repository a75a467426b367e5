package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/repair"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// maxNames is the size of the most names that a block can have, its own and carried ones.
const maxNames = (ledger.MaxValues + ledger.MemoryValues) * len(batch.Name{})

// copies is the way of package repair to the peers of a node.
type copies struct {
	transport *net.Transport
	puller    *puller
	faults    *faults
	first     func() uint64 // see [Node.firstRemembered]
	started   func() bool
}

func (n *Node) newRepairer() (*repair.Repairer, error) {
	source := copies{n.transport, n.driver.fetcher.puller, n.driver.faults, n.firstRemembered, n.restored.Load}
	return repair.New(repair.Config{
		Store: n.store, Keys: n.keys, Rules: n.rules, Quorum: n.quorum, Peers: slices.Collect(n.peers.others()), Source: source, Voter: source,
		Certify: n.gatherCertificate, Period: n.config.Scrub, Log: n.config.Log,
	})
}

// firstRemembered returns the first block from which a start restores the ledger. It does not need the driver.
func (n *Node) firstRemembered() uint64 { return n.driver.replica.Log().RestoreFrom(n.store.Height()) }

func (c copies) FirstRemembered() uint64 { return c.first() }

func (c copies) Started() bool { return c.started() }

func (c copies) Lied(peer bft.ID, why error) { c.faults.record(bft.Fault{Peer: peer, Why: why}) }

func (c copies) Batch(ctx context.Context, peer bft.ID, of store.Corruption) ([]byte, error) {
	data, err := c.puller.pull(ctx, peer, of.Digest, nil)
	return data, asNotFound(err)
}

// asNotFound turns the refusal of a peer that lacks a record into a [store.ErrNotFound].
func asNotFound(err error) error {
	if no, is := errors.AsType[*net.AnswerError](err); is && codeOrReleasedText(no) == net.CodeNotFound {
		return store.ErrNotFound
	}
	return err
}

func (c copies) Block(ctx context.Context, peer bft.ID, height uint64) (logsync.RawBlock, error) {
	return askBlock(ctx, c.transport, peer, height)
}

func askBlock(ctx context.Context, t *net.Transport, peer bft.ID, height uint64) (b logsync.RawBlock, err error) {
	answer, err := t.Request(ctx, peer, wire.AskBlock, codec.Marshal(height), logsync.OfferBytes, nil)
	if err == nil {
		return b, codec.Unmarshal(answer, &b)
	}
	if !refused(err) {
		return b, err
	}
	// Release 34f4a9ca has only offers.
	if answer, err = t.Request(ctx, peer, wire.AskBlocks, codec.Marshal(wire.BlockRequest{From: height}), logsync.MaxOfferBytes, nil); err != nil {
		return b, err
	}
	o, err := logsync.DecodeMessage(answer)
	if len(o.Blocks) == 0 {
		return b, errors.Join(store.ErrNotFound, err)
	}
	return o.Blocks[0], nil
}

// namesRequest asks for the digest of a block's stored names, or for all of them.
type namesRequest struct {
	Height uint64 `cbor:"0,keyasint"`
	Whole  bool   `cbor:"1,keyasint,omitempty"`
}

func (c copies) Names(ctx context.Context, peer bft.ID, height uint64, whole bool) ([]byte, error) {
	limit := len(bft.Hash{})
	if whole {
		limit = maxNames
	}
	names, err := c.transport.Request(ctx, peer, wire.AskNames, codec.Marshal(namesRequest{height, whole}), limit, nil)
	return names, asNotFound(err)
}

// serveBlock gives a peer one block, whatever has become of its neighbours and of its certificate.
func serveBlock(s *store.Store, body []byte) ([]byte, error) {
	var height uint64
	if err := codec.Unmarshal(body, &height); err != nil {
		return nil, fmt.Errorf("request for a block: %w", err)
	}
	block, err := logstore.ReadBlock(s, height)
	if err != nil {
		return nil, err
	}
	c, _ := logstore.ReadCertificate(s, height)
	return codec.Marshal(logsync.RawBlock{Block: block.Encode(), Certificate: c}), nil
}

func (n *Node) serveNames(from bft.ID, body []byte) ([]byte, error) {
	var r namesRequest
	if err := codec.Unmarshal(body, &r); err != nil {
		return nil, fmt.Errorf("request for names: %w", err)
	}
	names, err := n.store.BlockNames(r.Height)
	n.transport.Charge(from, 2*time.Duration(len(names))*time.Nanosecond)
	if err != nil {
		return nil, err
	}
	if len(names) == 0 && r.Height < n.First() && r.Height < n.firstRemembered() { // they may have been dropped
		return nil, fmt.Errorf("names of block %d: %w", r.Height, store.ErrNotFound)
	}
	if digest := batch.Digest(names); !r.Whole {
		return digest[:], nil
	}
	return names, nil
}

// neededToStart reports whether a start reads a record.
func (n *Node) neededToStart(c store.Corruption) bool {
	_, endsEra := n.keys.Ended.At(c.Height)
	switch c.Kind {
	case store.KindBatch:
		return n.store.IsPending(c.Digest)
	case store.KindCertificate:
		return false
	}
	return c.Height >= n.firstRemembered() || c.Kind == store.KindBlock && (c.Height == 1 || endsEra)
}

// readForStart reads what a start needs, so that all that is corrupt is repaired together.
func (n *Node) readForStart() {
	for height := n.firstRemembered(); height <= n.store.Height(); height++ {
		_, _ = logstore.ReadBlock(n.store, height)
		_, _ = n.store.BlockNames(height)
	}
	for p := range n.store.Pending() {
		_, _ = logstore.ReadBatch(n.store, p.Digest)
	}
}
