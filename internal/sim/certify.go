package sim

import (
	"abad/bft"
	"abad/coin"
	"abad/internal/decision"
	"abad/internal/replica"
	"abad/ledger"
)

// job is work for a node's certifier. It runs beside the driver and can take any time.
type job struct {
	sign    bool
	epoch   uint64
	hash    bft.Hash
	combine ledger.Combine
	decided decision.Decided
	prove   decision.Combine
}

func (w *world) startJob(n *node, j job) {
	w.jobs = append(w.jobs, j)
	w.later(n, event{kind: evCertifier, ref: int32(len(w.jobs) - 1)})
}

// sign makes the node's shares for a block.
func (n *node) sign(s replica.Sign) {
	n.w.startJob(n, job{sign: true, epoch: s.Epoch, hash: s.Hash})
}

// certifierDone gives the result of a job to the driver.
func (n *node) certifierDone(j job) {
	signer := n.signer()
	switch {
	case j.decided.Name != "":
		n.sayResult(j.decided)
		return
	case j.prove.Name != "":
		n.proveResult(j.prove)
		return
	}
	if j.sign {
		n.input(ledger.Signed{Epoch: j.epoch, Cert: ledger.Cert{
			Block:  signer.Sign(coin.BlockMessage(j.hash)),
			Beacon: signer.Sign(coin.BeaconMessage(j.epoch)),
		}})
		return
	}
	c := j.combine
	block, err1 := signer.Combine(coin.BlockMessage(c.Hash), c.Block)
	beacon, err2 := signer.Combine(coin.BeaconMessage(c.Epoch), c.Beacon)
	if err1 == nil && err2 == nil {
		n.input(ledger.Certified{Epoch: c.Epoch, Certificate: ledger.Certificate{Block: block, Beacon: beacon}})
		return
	}
	bad := ledger.BadShares{Epoch: c.Epoch}
	for i, s := range c.Block {
		if signer.VerifyShare(s.From, coin.BlockMessage(c.Hash), s.Sig) != nil ||
			signer.VerifyShare(s.From, coin.BeaconMessage(c.Epoch), c.Beacon[i].Sig) != nil {
			bad.Peers = append(bad.Peers, s.From)
		}
	}
	n.input(bad)
}

// proved reports whether a certificate proves a block.
func (w *world) proved(epoch uint64, hash bft.Hash, c ledger.Certificate) bool {
	key := w.eraOf(epoch).verifier
	return key.Verify(coin.BlockMessage(hash), c.Block) == nil &&
		key.Verify(coin.BeaconMessage(epoch), c.Beacon) == nil
}
