package sim

import (
	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/chain"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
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

// wantCertificate asks for a certificate of the last block, if the node has a reader that waits for them.
func (n *node) wantCertificate() {
	if int(n.id) < n.w.plan.readers {
		n.r.Want(n.disk.height())
	}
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
	msgs := [][]byte{coin.BlockMessage(c.Hash), coin.BeaconMessage(c.Epoch)}
	n.input(ledger.BadShares{Epoch: c.Epoch, Peers: chain.BadShares(signer, msgs, c.Block, c.Beacon)})
}

// proved reports whether a certificate proves a block.
func (w *world) proved(epoch uint64, hash bft.Hash, c ledger.Certificate) bool {
	key := w.eraOf(epoch).verifier
	return key.Verify(coin.BlockMessage(hash), c.Block) == nil &&
		key.Verify(coin.BeaconMessage(epoch), c.Beacon) == nil
}

// Beside each correct node runs a host: an application that reads the log, some way behind the node. It needs
// the beacon of each block with values, even if the key has changed since. A real node gets all beacons in the
// background. Here that is as slow as it may be: a node gets only those that its host needs, and those that are due at the end of an era.

// host is how far the host of a node has read.
type host struct {
	read    uint64 // the last block
	behind  uint64 // how many of the certified blocks it leaves for later
	reading bool   // evHost is on its way
}

// hostReads lets the host read on at some time.
func (n *node) hostReads() {
	if !n.host.reading && n.correct() {
		n.host.reading = true
		n.w.later(n, event{kind: evHost})
	}
}

// readOn reads all blocks but the last ones, up to the first whose beacon is not there.
func (n *node) readOn(behind uint64) {
	for h := n.host.read + 1; h+behind <= n.disk.certified; h++ {
		if len(n.disk.blocks[h-1].Values) > 0 && !n.getBeacon(h) {
			return
		}
		n.host.read = h
	}
}

// getBeacon gets the beacon of a block. It takes a member that has it, or f+1 that sign it.
func (n *node) getBeacon(height uint64) bool {
	signed, era := 0, n.disk.ended.Of(height)
	for _, id := range n.era().members {
		from := n.w.nodes[id]
		if !from.correct() || from != n && !n.peers[id].up {
			continue
		}
		if from.disk.hasBeacon(height) {
			signed = n.w.n
		} else if n.w.eras[era-1].places[id] >= 0 && from.disk.signsBeacon(era, height) {
			signed++
		}
	}
	if signed < n.w.eras[era-1].quorum.Amplify() {
		return false
	}
	if n.disk.beacons == nil {
		n.disk.beacons = map[uint64]bool{}
	}
	n.disk.beacons[height] = true
	return true
}

func (d *disk) hasBeacon(height uint64) bool {
	return d.beacons[height] || height <= d.height() && len(d.certs[height-1].Beacon) > 0
}

// signsBeacon reports whether the node has the block, and still has its share of the key.
func (d *disk) signsBeacon(era, height uint64) bool {
	return era == d.ended.Era() && height <= d.height()
}

// getDueBeacons reports whether the node has the beacons that are due with a block, after it has asked for them.
func (n *node) getDueBeacons(b ledger.BlockHeader) bool {
	if !b.Last || b.Era != n.disk.ended.Era() {
		return true
	}
	for h := n.disk.ended.Last().Height + 1; h <= replica.BeaconsDue(n.era().quorum, b.Epoch, 0); h++ {
		if !n.disk.hasBeacon(h) && !n.getBeacon(h) {
			return false
		}
	}
	return true
}

// skip moves the host to a snapshot if it is more than one change behind, because so many members may have
// changed since that nobody can help. A new member's host begins with one.
func (h *host) skip(ended bft.Ended, joins bool) {
	if joins {
		h.read = ended.Last().Height
	} else if len(ended) > 1 {
		h.read = max(h.read, ended[len(ended)-2].Height)
	}
}

// keptHosts checks that each host can read the whole log.
func (w *world) keptHosts() {
	for _, n := range w.nodes {
		if !n.correct() || !n.stays() {
			continue
		}
		if n.readOn(0); n.host.read < n.disk.certified {
			w.fail(Liveness, "applications get their randomness", "the host of node %d is at block %d of %d, and nobody has the beacon of the next one", n.id, n.host.read, n.disk.certified)
		}
	}
}
