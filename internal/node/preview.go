package node

import (
	"time"

	"abad/bft"
	"abad/internal/node/wire"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/net"
)

// preview has the votes that followed a peer's HELLO, and are beyond this node's window until f+1 peers have told their heights.
// The peer sends them again once the node has joined, so they only save a round trip. See [net.Config].Preview.
type preview struct {
	sets []ledger.Set
	room int // in bytes
}

func (d *driver) expectPreview(from bft.ID) {
	if d.previewed {
		d.previews[from] = preview{room: net.MaxPreview}
	}
}

func (d *driver) tooEarly(set ledger.Set) bool { return set.Epoch > d.replica.Log().Joined()+d.window }

// keepPreview reports whether votes of this size have to wait, and may.
func (d *driver) keepPreview(from bft.ID, set ledger.Set, size int) bool {
	p := &d.previews[from]
	if size > p.room || !d.tooEarly(set) {
		return false
	}
	p.sets, p.room = append(p.sets, set), p.room-size
	return true
}

// takePreviews is called when the node has joined a later block.
func (d *driver) takePreviews() {
	for id := range d.previews {
		p := &d.previews[id]
		for _, set := range p.sets {
			if !d.tooEarly(set) {
				d.replica.Handle(time.Now(), bft.ID(id), set)
			}
		}
		p.sets = nil
	}
}

// givenUpFirst moves the votes with which a peer has given up on this node before the peer's headers. Those make the node propose,
// and it should know by then whether to pass.
func givenUpFirst(self bft.ID, msgs [][]byte) [][]byte {
	var first, rest [][]byte
	for _, raw := range msgs {
		var set ledger.Set
		if len(raw) > 0 && raw[0] == wire.LedgerMsg {
			set, _ = ledger.Decode(raw[1:]) // handleMessage blames the peer
		}
		if replica.GivesUpOn(set, self) {
			first = append(first, raw)
		} else {
			rest = append(rest, raw)
		}
	}
	return append(first, rest...)
}
