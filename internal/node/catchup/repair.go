package catchup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/store"
)

// Copies is the way of package repair to the peers of a node: its Source and its Voter.
type Copies struct {
	Peers peers.Peers
	// Pull requests a batch from a peer.
	Pull func(context.Context, bft.ID, bft.Hash) ([]byte, error)
	// First is [Config].FirstRemembered.
	First func() uint64
	// UsesPending reports whether the driver has all that the store has.
	UsesPending func() bool
}

func (c Copies) FirstRemembered() uint64 { return c.First() }

func (c Copies) Started() bool { return c.UsesPending() }

func (c Copies) Lied(peer bft.ID, why error) {
	c.Peers.Faults.Record(bft.Fault{Peer: peer, Why: why})
}

func (c Copies) Batch(ctx context.Context, peer bft.ID, of store.Corruption) ([]byte, error) {
	data, err := c.Pull(ctx, peer, of.Digest)
	return data, peers.AsNotFound(err)
}

func (c Copies) Block(ctx context.Context, peer bft.ID, height uint64) (logsync.RawBlock, error) {
	b, err := askBlock(ctx, c.Peers, peer, height)
	return b, peers.AsNotFound(err)
}

func askBlock(ctx context.Context, p peers.Peers, peer bft.ID, height uint64) (logsync.RawBlock, error) {
	b, err := peers.AskBlock.Ask(ctx, p, peer, height)
	if !peers.Refused(err) || errors.Is(peers.AsNotFound(err), store.ErrNotFound) {
		return b, err
	}
	answer, err := peers.AskBlocks.Ask(ctx, p, peer, wire.BlockRequest{From: height}) // release 34f4a9ca has only offers
	if err != nil {
		return b, err
	}
	o, err := logsync.DecodeMessage(answer)
	if len(o.Blocks) == 0 {
		return b, errors.Join(store.ErrNotFound, err)
	}
	return o.Blocks[0], nil
}

func (c Copies) Names(ctx context.Context, peer bft.ID, height uint64, whole bool) ([]byte, error) {
	limit := len(bft.Hash{})
	if whole {
		limit = peers.AskNames.Limit
	}
	names, err := peers.AskNames.Fetch(ctx, c.Peers, peer, peers.NamesRequest{Height: height, Whole: whole}, limit, nil)
	return names, peers.AsNotFound(err)
}

// Stored returns the log as peers and followers get it.
func (c *Syncer) Stored() logsync.Log {
	return logsync.Log{Store: c.store, Ended: c.conf.Keys.Ended, Certified: c.certified()}
}

func (c *Syncer) serveBlocks(_ context.Context, from bft.ID, r wire.BlockRequest) ([]byte, error) {
	answer, blocks, err := Offer(c.Stored(), c.positions.Of(from).Committed, r)
	c.peers.Charge(from, time.Duration(blocks/logsync.OfferBlocks)*peers.AskBlocks.Cost)
	return answer, err
}

// Offer answers a peer that has the blocks up to a height, and so needs none of their batches.
func Offer(log logsync.Log, has uint64, r wire.BlockRequest) (answer []byte, blocks int, err error) {
	values := uint64(logsync.NoValues)
	if r.Whole {
		values = min(has, values-1) + 1
	}
	return log.Message(r.From, values)
}

// serveBlock gives a peer one block, whatever has become of its neighbours and of its certificate.
func (c *Syncer) serveBlock(_ context.Context, _ bft.ID, height uint64) (logsync.RawBlock, error) {
	block, err := logstore.ReadBlock(c.store, height)
	if err != nil {
		return logsync.RawBlock{}, err
	}
	cert, _ := logstore.ReadCertificate(c.store, height)
	return logsync.RawBlock{Block: block.Encode(), Certificate: cert}, nil
}

func (c *Syncer) serveNames(_ context.Context, from bft.ID, r peers.NamesRequest) ([]byte, error) {
	names, err := c.store.BlockNames(r.Height)
	c.peers.Charge(from, 2*time.Duration(len(names))*time.Nanosecond)
	if err != nil {
		return nil, err
	}
	if len(names) == 0 && r.Height < c.conf.Reader.First() && r.Height < c.conf.FirstRemembered() { // they may have been dropped
		return nil, fmt.Errorf("names of block %d: %w", r.Height, store.ErrNotFound)
	}
	if digest := batch.Digest(names); !r.Whole {
		return digest[:], nil
	}
	return names, nil
}
