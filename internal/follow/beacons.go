package follow

import (
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"time"

	"abad/bft"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/log/beacons"
	"abad/proof"
)

const (
	// beaconPause is how long new blocks wait for more, to share a group with them.
	beaconPause = 250 * time.Millisecond
	// beaconWait is how long a peer waits for the beacon of a new block. Nodes make them every second.
	beaconWait = 3 * time.Second
	// certificatePause follows each certificate that a peer of an earlier release is asked for, since f+1 nodes sign it.
	certificatePause = 50 * time.Millisecond
)

// fetchBeacons asks one peer after the other, and begins with the one that has completed the last group.
func (f *Follower) fetchBeacons(ctx context.Context, g *beacons.Group) {
	denials := map[uint64]int{}
	first := int(f.beaconPeer.Load())
	var released []int
	for i := range f.conf.Peers {
		peer := (first + i) % len(f.conf.Peers)
		err := f.askBeacons(ctx, peer, g, denials)
		if refused, is := errors.AsType[*client.Error](err); is && refused.Status == http.StatusNotFound {
			released = append(released, peer)
		}
		if g.Done() {
			f.beaconPeer.Store(int64(peer))
			return
		}
	}
	for _, peer := range released {
		f.askCertificates(ctx, peer, g, denials)
	}
	var lost []uint64
	for h, count := range denials {
		if count >= min(len(f.conf.Peers), f.conf.Quorum.Amplify()) { // members say so only when all have
			lost = append(lost, h)
		}
	}
	g.GiveUp(lost)
}

// askBeacons gives a group the beacons that a peer has, and counts those of which it says that nobody has them.
func (f *Follower) askBeacons(ctx context.Context, peer int, g *beacons.Group, denials map[uint64]int) error {
	missing, wait := g.Missing(), beaconWait
	if g.Urgent {
		wait = 0
	}
	ctx, cancel := context.WithTimeout(ctx, wait+f.conf.certifyTimeout)
	defer cancel()
	list, err := f.conf.Peers[peer].API.Beacons(ctx, missing[0], missing[len(missing)-1], wait)
	if err != nil {
		return err
	}
	found, denied := map[uint64][]byte{}, map[uint64]bool{}
	for _, b := range list.Beacons {
		found[proof.HeightOf(b.Round)], _ = hex.DecodeString(b.Signature) // what is left of a malformed one does not verify
	}
	for _, h := range list.Lost {
		denied[h] = true
	}
	if f.offer(peer, g, found) {
		for h := range denied {
			denials[h]++
		}
	}
	return nil
}

// askCertificates is askBeacons for a peer of an earlier release, which has beacons only in certificates.
func (f *Follower) askCertificates(ctx context.Context, peer int, g *beacons.Group, denials map[uint64]int) {
	api := f.conf.Peers[peer].API
	ask := func(height uint64) bool {
		ctx, cancel := context.WithTimeout(ctx, f.conf.certifyTimeout)
		defer cancel()
		c, err := api.Certificate(ctx, height)
		if err != nil {
			return false
		}
		if c.Beacon != "" {
			sig, _ := hex.DecodeString(c.Beacon)
			return f.offer(peer, g, map[uint64][]byte{height: sig})
		}
		status, err := api.Status(ctx)
		if err != nil || status.Node < 0 { // such a follower denies beacons that nodes have
			return false
		}
		denials[height]++
		return true
	}
	for _, h := range g.Missing() {
		if !ask(h) || !g.Urgent && pace.Sleep(ctx, certificatePause) != nil {
			return
		}
	}
}

// offer gives a group a peer's beacons, and reports whether they are true.
func (f *Follower) offer(peer int, g *beacons.Group, found map[uint64][]byte) bool {
	err := g.Offer(found)
	if err != nil && f.view.failed(bft.ID(peer), err, true) {
		f.conf.Log.Warn("a node returned invalid beacons", "peer", f.conf.Peers[peer].Name, "err", err)
	}
	return err == nil
}
