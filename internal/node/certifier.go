package node

import (
	"context"
	"errors"
	"sync"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/coin"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/ledger"
	"abad/store"
)

// signerConfig is what a [certifier] needs.
type signerConfig struct {
	Peers  peers
	Head   *head
	Store  *store.Store
	Reader *logstore.Reader
	Key    *coin.Key
	Keys   logstore.Keys
	Pruner *logstore.Pruner
	Prunes bool // there is a limit on what is retained

	// Tell queues an input for the ledger.
	Tell func(context.Context, ledger.In) error
}

// certifier signs and verifies for the driver. That takes a few milliseconds for each block, and
// votes need not wait for it.
type certifier struct {
	key          *coin.Key
	keys         logstore.Keys
	peers        peers
	head         *head
	store        *store.Store
	tell         func(context.Context, ledger.In) error
	certificates *certificateWriter
	wake         chan struct{}

	mu   sync.Mutex
	jobs []job // at most two for each uncertified block or decision
}

// job does some work and sends the result to the driver. An error means that the node is stopping.
type job func(context.Context) error

// newSigner serves [AskShares] and [AskBeacon].
func newSigner(conf signerConfig) *certifier {
	c := &certifier{key: conf.Key, keys: conf.Keys, peers: conf.Peers, head: conf.Head, store: conf.Store, tell: conf.Tell, wake: make(chan struct{}, 1)}
	c.certificates = &certificateWriter{
		store: conf.Store, transport: conf.Peers.Transport, head: conf.Head, reader: conf.Reader, pruner: conf.Pruner, prunes: conf.Prunes, wake: make(chan struct{}, 1),
	}
	AskShares.Serve(c.peers, c.serveShares)
	AskBeacon.Serve(c.peers, func(_ context.Context, _ bft.ID, height uint64) (beaconAnswer, error) {
		return storedBeacon(c.store, c.keys, height)
	})
	return c
}

// Run signs, and stores certificates, until ctx ends or the store fails.
func (c *certifier) Run(ctx context.Context) error {
	tasks, ctx := errgroup.WithContext(ctx)
	tasks.Go(func() error { c.work(ctx); return nil })
	tasks.Go(func() error { return c.certificates.run(ctx) })
	return tasks.Wait()
}

// Store stores certificates as soon as their blocks are durable. Committed must be called when there are more of these.
func (c *certifier) Store(certs []ledger.Certified) { c.certificates.add(certs) }
func (c *certifier) Committed()                     { pace.Wake(c.certificates.wake) }

// sign signs a block and its beacon. The ledger sends the shares once the block is durable.
func (c *certifier) sign(epoch uint64, hash bft.Hash) {
	c.add(func(ctx context.Context) error {
		return c.tell(ctx, ledger.Signed{Epoch: epoch, Cert: c.shares(epoch, hash)})
	})
}

func (c *certifier) shares(epoch uint64, hash bft.Hash) ledger.Cert {
	return ledger.Cert{Block: c.key.Sign(coin.BlockMessage(hash)), Beacon: c.key.Sign(coin.BeaconMessage(c.keys.Round(epoch)))}
}

// combine makes a certificate from shares, or finds out which shares are bad.
func (c *certifier) combine(in ledger.Combine) {
	c.add(func(ctx context.Context) error {
		sigs, bad := CombineShares(c.key, c.keys.Messages(in.Epoch, in.Hash), in.Block, in.Beacon)
		if sigs == nil {
			return c.tell(ctx, ledger.BadShares{Epoch: in.Epoch, Peers: bad})
		}
		return c.tell(ctx, ledger.Certified{Epoch: in.Epoch, Certificate: ledger.Certificate{Block: sigs[0], Beacon: sigs[1]}})
	})
}

// gather asks all peers for their shares and combines the first f+1 that are good.
func (c *certifier) gather(ctx context.Context, height uint64, hash bft.Hash, own ...ledger.Cert) (cert ledger.Certificate, err error) {
	shares := NewCollector(c.key, c.keys.Messages(height, hash)...)
	add := func(from bft.ID, share ledger.Cert) (done bool) {
		if sigs, _ := shares.Add(from, share.Block, share.Beacon); sigs != nil {
			cert = ledger.Certificate{Block: sigs[0], Beacon: sigs[1]}
		}
		return !cert.IsZero()
	}
	for _, share := range own {
		if add(c.peers.self, share) {
			return cert, nil
		}
	}
	err = c.peers.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		share, err := AskShares.Ask(ctx, c.peers, id, height)
		return func() bool { return add(id, share) }, err
	})
	if cert.IsZero() {
		return cert, errors.Join(logstore.ErrUncertified, err)
	}
	return cert, nil
}

// verify checks the certificate of a block.
func (c *certifier) verify(epoch uint64, hash bft.Hash, cert ledger.Certificate) error {
	return c.keys.Of(epoch).VerifyAll(c.keys.Messages(epoch, hash), [][]byte{cert.Block, cert.Beacon})
}

// add queues a job. Jobs run one at a time, in order.
func (c *certifier) add(j job) {
	c.mu.Lock()
	c.jobs = append(c.jobs, j)
	c.mu.Unlock()
	pace.Wake(c.wake)
}

// TakeJobs empties the queue.
func (c *certifier) TakeJobs() (jobs []job) {
	c.mu.Lock()
	defer c.mu.Unlock()
	jobs, c.jobs = c.jobs, nil
	return jobs
}

func (c *certifier) work(ctx context.Context) {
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
