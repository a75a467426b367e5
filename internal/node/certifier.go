package node

import (
	"context"
	"errors"
	"slices"
	"sync"

	"abad/bft"
	"abad/coin"
	"abad/internal/chain"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/internal/wire"
	"abad/ledger"
)

// certifier signs and verifies for the driver. That takes a few milliseconds for each block, and
// votes need not wait for it.
type certifier struct {
	key           *coin.Key
	keys          logstore.Keys
	tell          func(context.Context, ledger.In) error
	tellDecisions func(context.Context, decision.In) error
	cluster       bft.Hash
	wake          chan struct{}

	mu   sync.Mutex
	jobs []job // at most two for each uncertified block or decision
}

// job does some work and sends the result to the driver.
type job func(context.Context) error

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
		cert, bad := c.certificate(in)
		if cert.IsZero() {
			return c.tell(ctx, ledger.BadShares{Epoch: in.Epoch, Peers: bad})
		}
		return c.tell(ctx, ledger.Certified{Epoch: in.Epoch, Certificate: cert})
	})
}

// certificate combines the shares of f+1 nodes. If some are bad, it returns their nodes and no
// certificate.
func (c *certifier) certificate(in ledger.Combine) (ledger.Certificate, []bft.ID) {
	sigs, bad := c.combineShares(c.keys.Messages(in.Epoch, in.Hash), in.Block, in.Beacon)
	if sigs == nil {
		return ledger.Certificate{}, bad
	}
	return ledger.Certificate{Block: sigs[0], Beacon: sigs[1]}, nil
}

// gather asks all peers for their shares and combines the first f+1 that are good.
func (c *certifier) gather(ctx context.Context, p peers, height uint64, hash bft.Hash, own ...ledger.Cert) (cert ledger.Certificate, err error) {
	in := ledger.Combine{Epoch: height, Hash: hash}
	add := func(from bft.ID, share ledger.Cert) (done bool) {
		in.Block = append(in.Block, coin.Share{From: from, Sig: share.Block})
		in.Beacon = append(in.Beacon, coin.Share{From: from, Sig: share.Beacon})
		if len(in.Block) < c.key.Threshold() {
			return false
		}
		var bad []bft.ID
		cert, bad = c.certificate(in)
		of := func(s coin.Share) bool { return slices.Contains(bad, s.From) }
		in.Block, in.Beacon = slices.DeleteFunc(in.Block, of), slices.DeleteFunc(in.Beacon, of)
		return !cert.IsZero()
	}
	for _, share := range own {
		if add(p.self, share) {
			return cert, nil
		}
	}
	err = p.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		share, err := p.askShare(ctx, id, height)
		return func() bool { return add(id, share) }, err
	})
	if cert.IsZero() {
		return cert, errors.Join(logstore.ErrUncertified, err)
	}
	return cert, nil
}

func (p peers) askShare(ctx context.Context, peer bft.ID, height uint64) (c ledger.Cert, err error) {
	answer, err := p.transport.Request(ctx, peer, wire.AskShares, codec.Marshal(height), 4*ledger.ShareSize, nil)
	if err == nil {
		err = codec.Unmarshal(answer, &c)
	}
	return c, err
}

// combineShares combines shares on each message. The nodes are the same for all messages.
func (c *certifier) combineShares(msgs [][]byte, shares ...[]coin.Share) (sigs [][]byte, bad []bft.ID) {
	if sigs, err := c.key.CombineAll(msgs, shares); err == nil {
		return sigs, nil
	}
	return nil, chain.BadShares(c.key, msgs, shares...)
}

func (c *certifier) decidedMessage(name string, value bool) []byte {
	return coin.DecidedMessage(c.cluster, c.keys.Ended.Era(), name, value)
}

// signDecision signs the result of a decision.
func (c *certifier) signDecision(in decision.Decided) {
	c.add(func(ctx context.Context) error {
		return c.tellDecisions(ctx, decision.Signed{Name: in.Name, Share: c.key.Sign(c.decidedMessage(in.Name, in.Value))})
	})
}

// combineDecision does for a decision what combine does for a block.
func (c *certifier) combineDecision(in decision.Combine) {
	c.add(func(ctx context.Context) error {
		sigs, bad := c.combineShares([][]byte{c.decidedMessage(in.Name, in.Value)}, in.Shares)
		if sigs == nil {
			return c.tellDecisions(ctx, decision.BadShares{Name: in.Name, Peers: bad})
		}
		return c.tellDecisions(ctx, decision.Certified{Result: decision.Result{Name: in.Name, Value: in.Value, Certificate: sigs[0]}})
	})
}

// verify checks the certificate of a block.
func (c *certifier) verify(epoch uint64, hash bft.Hash, cert ledger.Certificate) error {
	return c.keys.Of(epoch).VerifyAll(c.keys.Messages(epoch, hash), [][]byte{cert.Block, cert.Beacon})
}

func (c *certifier) add(j job) {
	c.mu.Lock()
	c.jobs = append(c.jobs, j)
	c.mu.Unlock()
	pace.Wake(c.wake)
}

func (c *certifier) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.wake:
		}
		c.mu.Lock()
		jobs := c.jobs
		c.jobs = nil
		c.mu.Unlock()
		for _, j := range jobs {
			if ctx.Err() != nil || j(ctx) != nil {
				return
			}
		}
	}
}
