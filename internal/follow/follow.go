package follow

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/node"
	"abad/internal/pace"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

// Config describes a follower.
type Config struct {
	Keys   logstore.Keys // of the cluster; [New] takes Ended from Rules
	Rules  ledger.Config // Cluster, Ended, Quorums and Roster
	Quorum bft.Quorum
	Peers  []Peer       // nodes of the cluster or other followers; at least one
	Links  []proof.Link // from earlier keys to the present one; proofs bring them along
	// Next looks for the next era when this one has ended. An error ends Run. Nil: there is none.
	Next func(context.Context) error
	Dir  string       // of the store
	Log  *slog.Logger // required

	// These are for tests. 0: the constant of the same name.
	wait, hedge, prunedPatience, certifyTimeout time.Duration
	disk                                        store.Options
}

// Peer is a node that the follower can ask.
type Peer struct {
	Name string // for people
	API  *client.Client
}

// Follower has a copy of the log. It is safe for concurrent use. Create one with [New], and run it
// once.
type Follower struct {
	*logstore.Reader
	conf    Config
	store   *store.Store
	changed pace.Broadcast // there are new blocks
	view    view

	// Only mirror uses these.
	peers    []*peer
	patience time.Duration // for each part of an answer
	skips    logstore.SkipCheck
	moved    bool      // a peer has blocks of another era
	pruned   time.Time // since when values are missing that peers have pruned; zero: none are
}

// New opens the store. It starts nothing.
func New(conf Config) (*Follower, error) {
	if len(conf.Peers) == 0 {
		return nil, errors.New("a follower needs at least one node to follow")
	}
	for _, d := range []struct {
		field *time.Duration
		value time.Duration
	}{{&conf.wait, waitForBlock}, {&conf.hedge, hedge}, {&conf.prunedPatience, prunedPatience}, {&conf.certifyTimeout, certifyTimeout}} {
		if *d.field == 0 {
			*d.field = d.value
		}
	}
	conf.Keys.Ended = conf.Rules.Ended
	conf.disk.Log, conf.disk.Identity = conf.Log, codec.Marshal([]any{"follower", conf.Rules.Cluster[:]})
	s, err := store.Open(conf.Dir, conf.disk)
	if err != nil {
		return nil, err
	}
	f := &Follower{conf: conf, store: s, patience: shortestPatience, skips: logstore.SkipCheck{Store: s}, view: view{started: time.Now()}}
	f.Reader = logstore.NewReader(logstore.ReaderConfig{
		Store: s, Keys: conf.Keys, Links: conf.Links,
		Height: s.Height, Certified: f.certified, Wait: f.waitFor, Certify: f.certify,
	})
	for i, p := range conf.Peers {
		f.peers = append(f.peers, &peer{Peer: p, index: i})
		f.view.peers = append(f.view.peers, api.Peer{Node: bft.ID(i), Addr: p.Name, Up: true})
	}
	err = logstore.CheckLog(s, conf.Rules)
	if errors.Is(err, ledger.ErrEra) {
		err = fmt.Errorf("%w: the log was reopened, and this copy has blocks that it dropped; begin with another directory", err)
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return f, nil
}

// Run follows the log until ctx ends, and then returns nil. An error is about this machine, or
// [ErrTwoLogs].
func (f *Follower) Run(ctx context.Context) error {
	parts, ctx := errgroup.WithContext(ctx)
	parts.Go(func() error { return f.mirror(ctx) })
	parts.Go(func() error { return f.store.Run(ctx) })
	return f.store.Guard(func() error { return errors.Join(parts.Wait(), f.store.Close()) })
}

// Send answers another follower, see [node.Send].
func (f *Follower) Send(w io.Writer, from, values uint64) error {
	return node.Send(w, f.store, f.conf.Rules.Ended, f.certified(), from, values)
}

// certified is the last block with a certificate. The last block of an era needs none.
func (f *Follower) certified() uint64 {
	height := f.store.Certified()
	for _, last := range f.conf.Rules.Ended {
		if f.store.Height() >= last.Height {
			height = max(height, last.Height)
		}
	}
	return height
}

// waitFor waits until a condition on the store holds.
func (f *Follower) waitFor(ctx context.Context, holds func() bool) error {
	for {
		changed := f.changed.Next()
		if holds() {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// certifyTimeout is how long a peer may take for a certificate. It has to ask others for that.
const certifyTimeout = 3 * time.Second

// certify asks the peers for a certificate of a block's own.
func (f *Follower) certify(ctx context.Context, height uint64) (ledger.Certificate, error) {
	hash, err := logstore.HashAt(f.store, height)
	if err != nil {
		return ledger.Certificate{}, err
	}
	return f.certifyHash(ctx, height, hash)
}

// confirm makes sure that a block of an earlier key is in the log. Its certificate does not prove it any
// more: former members may have kept their shares of that key, or lost them to a thief. So the present key
// has to sign the block.
func (f *Follower) confirm(ctx context.Context, b node.ProvedBlock) error {
	height := b.Header.Epoch
	if _, known := f.conf.Rules.Ended.At(height); known || f.conf.Keys.Of(height) == f.conf.Keys.Present {
		return nil
	}
	_, err := f.certifyHash(ctx, height, b.Hash())
	return err
}

func (f *Follower) certifyHash(ctx context.Context, height uint64, hash bft.Hash) (ledger.Certificate, error) {
	msgs := [][]byte{coin.BlockMessage(hash), coin.BeaconMessage(f.conf.Keys.Round(height))}
	if f.conf.Keys.Of(height) != f.conf.Keys.Present {
		msgs = msgs[:1] // there is no beacon by the present key
	}
	// Ask all at once, because one may hang.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type answer struct {
		c   ledger.Certificate
		err error
	}
	answers := make(chan answer, len(f.conf.Peers))
	for _, p := range f.conf.Peers {
		go func() {
			c, err := f.certificate(ctx, p.API, height)
			if err == nil {
				err = f.conf.Keys.Present.VerifyAll(msgs, [][]byte{c.Block, c.Beacon}[:len(msgs)])
			}
			if err != nil {
				err = fmt.Errorf("%s: %w", p.Name, err)
			}
			answers <- answer{c, err}
		}()
	}
	err := logstore.ErrUncertified
	for range f.conf.Peers {
		a := <-answers
		if a.err == nil {
			return a.c, nil
		}
		err = errors.Join(err, a.err)
	}
	return ledger.Certificate{}, err
}

// certificate gets the certificate of a block from a peer.
func (f *Follower) certificate(ctx context.Context, api *client.Client, height uint64) (c ledger.Certificate, err error) {
	ctx, cancel := context.WithTimeout(ctx, f.conf.certifyTimeout)
	defer cancel()
	block, err := api.Block(ctx, height)
	if err != nil {
		return c, err
	}
	if block.Certificate == nil {
		return c, errors.New("it has no certificate")
	}
	if c.Block, err = hex.DecodeString(block.Certificate.Block); err == nil {
		c.Beacon, err = hex.DecodeString(block.Certificate.Beacon)
	}
	return c, err
}
