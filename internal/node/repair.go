package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/repair"
	"abad/internal/wire"
	"abad/store"
)

// copies is the way of package repair to the peers of a node.
type copies struct {
	conf    catchUpConfig
	started func() bool
}

// NewRepairer makes the repairer of the node's store. started reports whether the driver has all that the store has, and
// period is that of [repair.Config].
func (c *catchUp) NewRepairer(started func() bool, period time.Duration) (*repair.Repairer, error) {
	source := copies{c.conf, started}
	return repair.New(repair.Config{
		Store: c.store, Keys: c.conf.Keys, Rules: c.conf.Rules, Quorum: c.peers.quorum, Peers: slices.Collect(c.peers.others()), Source: source, Voter: source,
		Certify: c.conf.Signer.gatherCertificate, Period: period, Log: c.log,
	})
}

func (c copies) FirstRemembered() uint64 { return c.conf.FirstRemembered() }

func (c copies) Started() bool { return c.started() }

func (c copies) Lied(peer bft.ID, why error) {
	c.conf.Peers.faults.record(bft.Fault{Peer: peer, Why: why})
}

func (c copies) Batch(ctx context.Context, peer bft.ID, of store.Corruption) ([]byte, error) {
	data, err := c.conf.Batches.Pull(ctx, peer, of.Digest, nil)
	return data, asNotFound(err)
}

func (c copies) Block(ctx context.Context, peer bft.ID, height uint64) (logsync.RawBlock, error) {
	return askBlock(ctx, c.conf.Peers, peer, height)
}

func askBlock(ctx context.Context, p peers, peer bft.ID, height uint64) (logsync.RawBlock, error) {
	b, err := AskBlock.Ask(ctx, p, peer, height)
	if !refused(err) {
		return b, err
	}
	answer, err := AskBlocks.Ask(ctx, p, peer, wire.BlockRequest{From: height}) // release 34f4a9ca has only offers
	if err != nil {
		return b, err
	}
	o, err := logsync.DecodeMessage(answer)
	if len(o.Blocks) == 0 {
		return b, errors.Join(store.ErrNotFound, err)
	}
	return o.Blocks[0], nil
}

func (c copies) Names(ctx context.Context, peer bft.ID, height uint64, whole bool) ([]byte, error) {
	limit := len(bft.Hash{})
	if whole {
		limit = AskNames.Limit
	}
	names, err := AskNames.Fetch(ctx, c.conf.Peers, peer, namesRequest{Height: height, Whole: whole}, limit, nil)
	return names, asNotFound(err)
}

// Stored returns the log as peers and followers get it.
func (c *catchUp) Stored() logsync.Log {
	return logsync.Log{Store: c.store, Ended: c.conf.Keys.Ended, Certified: c.certified()}
}

func (c *catchUp) serveBlocks(_ context.Context, from bft.ID, r wire.BlockRequest) ([]byte, error) {
	answer, blocks, err := offer(c.Stored(), c.positions.of(from).Committed, r)
	c.peers.Charge(from, time.Duration(blocks/logsync.OfferBlocks)*AskBlocks.Cost)
	return answer, err
}

// offer answers a peer that has the blocks up to a height, and so needs none of their batches.
func offer(log logsync.Log, has uint64, r wire.BlockRequest) (answer []byte, blocks int, err error) {
	values := uint64(logsync.NoValues)
	if r.Whole {
		values = min(has, values-1) + 1
	}
	return log.Message(r.From, values)
}

// serveBlock gives a peer one block, whatever has become of its neighbours and of its certificate.
func (c *catchUp) serveBlock(_ context.Context, _ bft.ID, height uint64) (logsync.RawBlock, error) {
	block, err := logstore.ReadBlock(c.store, height)
	if err != nil {
		return logsync.RawBlock{}, err
	}
	cert, _ := logstore.ReadCertificate(c.store, height)
	return logsync.RawBlock{Block: block.Encode(), Certificate: cert}, nil
}

func (c *catchUp) serveNames(_ context.Context, from bft.ID, r namesRequest) ([]byte, error) {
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
