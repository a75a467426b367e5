package node

import (
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/ledger"
	"abad/net"
)

// handleEvent handles one event of a peer.
func (d *driver) handleEvent(e net.Event) {
	if e.Kind == net.LinkUp {
		defer d.head.Changed.Signal() // a new id may wait for links
		d.rollback.LinkUp(e.From)
		d.mempool.LinkUp(e.From)
		d.expectPreview(e.From)
	}
	if e.Kind == net.LinkUp || e.Kind == net.Frame {
		d.peers.Positions.Set(e.From, e.Position)
		before := d.replica.Log().Joined()
		if d.replica.Heard(time.Now(), e.From, e.Position.Committed); d.replica.Log().Joined() > before {
			d.takePreviews()
		}
	}
	idle, faults := 0, d.peers.Faults.Count(e.From)
	if d.previewed && e.Position.Committed > d.replica.Log().Height()+1 {
		e.Msgs = givenUpFirst(d.peers.Self, e.Msgs)
	}
	for _, raw := range e.Msgs {
		news, votes := d.handleMessage(e.From, raw)
		if news && raw[0] == wire.BatchMsg {
			idle += batchCost
			continue
		}
		idle += votes/votesPerMessage + len(raw)/bytesPerMessage
		if !news {
			idle++
		}
	}
	idle += faultCost * int(d.peers.Faults.Count(e.From)-faults)
	if wait := chargeRedundant(&d.redundant[e.From], idle, time.Now()); wait > 0 {
		d.peers.Hold(e.From, wait)
	}
}

// lookAtLinks tells the ledger which peers answer. It returns a channel that is closed when that changes.
func (d *driver) lookAtLinks() <-chan struct{} {
	changed := d.peers.LinksChanged()
	for id := range d.peers.Quorum.IDs() {
		d.input(ledger.Link{Peer: id, Up: d.peers.Answers(id)})
	}
	return changed
}

// handleMessage handles a message. It reports whether the message contained anything new, and how many
// votes it had.
func (d *driver) handleMessage(from bft.ID, raw []byte) (news bool, votes int) {
	kind := byte(0)
	if len(raw) > 0 {
		kind = raw[0]
	}
	switch kind {
	case wire.LedgerMsg:
	case wire.DecisionMsg:
		return d.decider.Handle(from, raw[1:]), 0
	case wire.BatchMsg:
		b, news := d.mempool.Receive(from, raw[1:])
		if news {
			d.input(b)
		}
		return news, 0
	case wire.FoundingMsg:
		return false, 0 // it will ask for the key
	default:
		d.peers.Faults.Record(bft.Fault{Peer: from, Why: peers.ErrKind})
		return false, 0
	}
	set, err := ledger.Decode(raw[1:])
	if err != nil {
		d.peers.Faults.Record(bft.Fault{Peer: from, Why: err})
		return false, 0
	}
	if d.keepPreview(from, set, len(raw)) {
		return false, len(set.ACS)
	}
	return d.replica.Handle(time.Now(), from, set), len(set.ACS)
}

const (
	// redundantRate is how many messages without news a peer may send per second. They cost a
	// twentieth of a processor. Correct peers send some too, because votes arrive that are no
	// longer needed: a few thousand per second with 16 nodes at full speed.
	redundantRate = 10_000
	// redundantBurst is how many may come at once. After a reconnect, a peer repeats everything
	// that has no certificate yet.
	redundantBurst = 40_000
	// bytesPerMessage and votesPerMessage are how many bytes, and how many votes in a set, cost as
	// much as one more message, even if some are news. Otherwise a faulty peer could hide thousands
	// of old votes, or megabytes, behind each new vote. Correct peers send a few headers and sets
	// for each epoch, of up to 34 KiB.
	bytesPerMessage = 1 << 10
	votesPerMessage = 32
	// batchCost is how many messages a small batch counts as, even though it is news. Every node
	// writes it to disk, and nodes that lack it have to request it. A correct peer makes one per
	// epoch, about fifty per second.
	batchCost = 50
	// faultCost is how many messages a faulty one counts as.
	faultCost = 1000
	// maxRedundantWait is the longest wait that one frame can cause. So a peer that was repaired is
	// soon heard again.
	maxRedundantWait = 10 * time.Second
)

// chargeRedundant counts a peer's messages without news. It returns how long the node should stop reading from the
// peer.
func chargeRedundant(b *pace.Bucket, messages int, now time.Time) time.Duration {
	b.Add(min(time.Duration(messages)*time.Second/redundantRate, maxRedundantWait), now)
	return b.Delay(redundantBurst*time.Second/redundantRate, now)
}
