package attack

import (
	"context"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// Lie makes the member say in every epoch something else to everybody, or stop that.
func (m *Member) Lie(on bool) { m.lying.Store(on) }

// lies tells each peer another header for this member's slot, and in one set echoes of headers that
// nobody has proposed, and both votes on every slot.
func (m *Member) lies(epoch uint64) {
	for _, peer := range m.peers() {
		m.show(peer, epoch, ledger.Header{Time: uint64(time.Now().UnixMilli()) + uint64(peer)})
		var set acs.Set
		for slot := range m.quorum.IDs() {
			set = append(set, acs.Msg{Slot: slot, RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash(random(len(bft.Hash{})))}})
			for _, vote := range []aba.Set{aba.Zero, aba.One} {
				set = append(set, acs.Msg{Slot: slot, ABA: aba.Msg{Kind: aba.Aux, Values: vote}})
			}
		}
		m.mention(peer, epoch, set...)
	}
}

func (m *Member) mention(to bft.ID, epoch uint64, set ...acs.Msg) {
	m.transport.Send(net.Outgoing{Epoch: epoch, To: to, Msg: encodeSet(ledger.Set{Epoch: epoch, ACS: set})})
}

func encodeSet(set ledger.Set) []byte { return wire.Frame(wire.LedgerMsg, set.Encode()) }

// stories is the deed of a member that lies.
func stories(ctx context.Context, t Target) {
	t.Member.Lie(true)
	defer t.Member.Lie(false)
	<-ctx.Done()
}
