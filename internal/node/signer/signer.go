// Package signer makes threshold signatures away from the driver, so that votes never wait for them. It owns the queue of signing
// jobs, the certificates that are not stored yet, and a node's part in making beacons. [Signer.Run] has one goroutine for the queue,
// one that stores certificates and trims the journal, and one that prunes. [Collector] combines shares, for other parts too.
//
// It may call head and peers, which it asks for shares and beacons, and reaches the driver only through its [Config].
package signer

import (
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/ledger"
	"abad/store"
)

// Config is what a [Signer] needs.
type Config struct {
	Peers  peers.Peers
	Head   *head.Head
	Store  *store.Store
	Reader *logstore.Reader
	Key    *coin.Key
	Keys   logstore.Keys
	Pruner *logstore.Pruner
	Prunes bool // there is a limit on what is retained

	// Tell queues an input for the ledger.
	Tell func(context.Context, ledger.In) error
}

// Signer signs and verifies for the driver. That takes a few milliseconds for each block, and
// votes need not wait for it.
type Signer struct {
	key          *coin.Key
	keys         logstore.Keys
	peers        peers.Peers
	head         *head.Head
	store        *store.Store
	reader       *logstore.Reader
	line         line
	tell         func(context.Context, ledger.In) error
	certificates *certificateWriter
	wake         chan struct{}

	mu   sync.Mutex
	jobs []Job // at most two for each uncertified block or decision
}

// Job does some work and sends the result to the driver. An error means that the node is stopping.
type Job func(context.Context) error

// New serves [peers.AskShares] and the requests for beacons.
func New(conf Config) *Signer {
	c := &Signer{key: conf.Key, keys: conf.Keys, peers: conf.Peers, head: conf.Head, store: conf.Store, reader: conf.Reader, tell: conf.Tell, wake: make(chan struct{}, 1)}
	c.certificates = &certificateWriter{
		store: conf.Store, transport: conf.Peers.Transport, head: conf.Head, reader: conf.Reader, pruner: conf.Pruner, prunes: conf.Prunes, wake: make(chan struct{}, 1),
	}
	c.line.failed, c.line.signed = map[bft.ID]time.Time{}, map[bft.ID]uint64{}
	peers.AskShares.Serve(c.peers, c.serveShares)
	peers.AskBeacons.Serve(c.peers, c.serveBeacons)
	peers.AskBeaconShares.Serve(c.peers, c.serveBeaconShares)
	peers.AskBeacon.Serve(c.peers, c.serveFormerBeacon)
	return c
}

// Run signs, and stores certificates, until ctx ends or the store fails.
func (c *Signer) Run(ctx context.Context) error {
	tasks, ctx := errgroup.WithContext(ctx)
	tasks.Go(func() error { c.work(ctx); return nil })
	tasks.Go(func() error { return c.certificates.run(ctx) })
	if c.certificates.prunes {
		tasks.Go(func() error { return c.KeepPruning(ctx) })
	}
	return tasks.Wait()
}

// Store stores certificates as soon as their blocks are durable. Committed must be called when there are more of these.
func (c *Signer) Store(certs []ledger.Certified) { c.certificates.add(certs) }
func (c *Signer) Committed()                     { pace.Wake(c.certificates.wake) }

// Sign signs a block and its beacon. The ledger sends the shares once the block is durable.
func (c *Signer) Sign(epoch uint64, hash bft.Hash) {
	c.Queue(func(ctx context.Context) error {
		return c.tell(ctx, ledger.Signed{Epoch: epoch, Cert: c.shares(epoch, hash)})
	})
}

func (c *Signer) shares(epoch uint64, hash bft.Hash) ledger.Cert {
	return ledger.Cert{Block: c.key.Sign(coin.BlockMessage(hash)), Beacon: c.key.Sign(coin.BeaconMessage(c.keys.Round(epoch)))}
}

// Combine makes a certificate from shares, or finds out which shares are bad.
func (c *Signer) Combine(in ledger.Combine) {
	c.Queue(func(ctx context.Context) error {
		sigs, bad := CombineShares(c.key, c.keys.Messages(in.Epoch, in.Hash), in.Block, in.Beacon)
		if sigs == nil {
			return c.tell(ctx, ledger.BadShares{Epoch: in.Epoch, Peers: bad})
		}
		return c.tell(ctx, ledger.Certified{Epoch: in.Epoch, Certificate: ledger.Certificate{Block: sigs[0], Beacon: sigs[1]}})
	})
}

// Gather asks all peers for their shares and combines the first f+1 that are good.
func (c *Signer) Gather(ctx context.Context, height uint64, hash bft.Hash, own ...ledger.Cert) (cert ledger.Certificate, err error) {
	shares := NewCollector(c.key, c.keys.Messages(height, hash)...)
	add := func(from bft.ID, share ledger.Cert) (done bool) {
		if sigs, _ := shares.Add(from, share.Block, share.Beacon); sigs != nil {
			cert = ledger.Certificate{Block: sigs[0], Beacon: sigs[1]}
		}
		return !cert.IsZero()
	}
	for _, share := range own {
		if add(c.peers.Self, share) {
			return cert, nil
		}
	}
	err = c.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		share, err := peers.AskShares.Ask(ctx, c.peers, id, height)
		return func() bool { return add(id, share) }, err
	})
	if cert.IsZero() {
		return cert, errors.Join(logstore.ErrUncertified, err)
	}
	return cert, nil
}

// Verify checks the certificate of a block.
func (c *Signer) Verify(epoch uint64, hash bft.Hash, cert ledger.Certificate) error {
	return c.keys.Of(epoch).VerifyAll(c.keys.Messages(epoch, hash), [][]byte{cert.Block, cert.Beacon})
}

// Queue queues a job. Jobs run one at a time, in order.
func (c *Signer) Queue(j Job) {
	c.mu.Lock()
	c.jobs = append(c.jobs, j)
	c.mu.Unlock()
	pace.Wake(c.wake)
}

// TakeJobs empties the queue.
func (c *Signer) TakeJobs() (jobs []Job) {
	c.mu.Lock()
	defer c.mu.Unlock()
	jobs, c.jobs = c.jobs, nil
	return jobs
}

func (c *Signer) work(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.wake:
		}
		for _, j := range c.TakeJobs() {
			if ctx.Err() != nil || j(ctx) != nil {
				return
			}
		}
	}
}
