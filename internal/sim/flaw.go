package sim

import (
	"maps"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/ledger"
	"abad/rbc"
)

// Flaw takes one defence from the nodes of a [Hand]. The bugs of package mutants need a compiler, and users
// have none. So a flaw is planted around the replica: in what it is told, what leaves it, or what its disk keeps.
type Flaw uint8

// The flaws.
const (
	NoFlaw Flaw = iota
	// FewEchoes is the bug echo-quorum for 3f+1 = 4: a node that lacks one ECHO is given one in the name of a peer.
	FewEchoes
	// EarlyShare is the bug early-share, in the one-shot decision: a node's SHARE leaves with its CONF.
	EarlyShare
	// PublicCoin lets the adversary know every coin from the start.
	PublicCoin
	// NoSync makes a disk lose everything in a crash, and its node does not notice.
	NoSync
)

// plant looks at each message that a node sends or gets.
func (h *Hand) plant(r Record) {
	n := h.w.nodes[r.Node]
	switch {
	case !n.correct():
	case h.flaw == FewEchoes && r.Kind == "ECHO" && h.book.echoes(r).Len() == h.book.echo:
		h.planted = append(h.planted, func() { h.addEcho(n, r) })
	case h.flaw == EarlyShare && r.Do == doSays && r.Kind == "CONF":
		h.planted = append(h.planted, func() {
			share := aba.Msg{Kind: aba.Share, Round: r.Round, Share: n.signer().Sign(h.coinName(0, 0, r.Round))}
			n.sendDecisions([]bft.Envelope[decision.Msg]{{To: bft.Everyone, Msg: decision.Msg{Name: h.w.questions[0].name, ABA: share}}})
		})
	}
}

// addEcho gives a node another ECHO for the header in r, of a peer whose own has not arrived.
func (h *Hand) addEcho(n *node, r Record) {
	if n.r == nil || n.m.Slots(r.Epoch) == nil || !n.era().quorum.Valid(bft.ID(r.Slot)) {
		return
	}
	slot := n.m.Slots(r.Epoch)[r.Slot]
	for id := range n.era().quorum.IDs() {
		if !slot.Readied && id != n.id && int(id) != r.Slot && !slot.Echo.Has(id) {
			echo := ledger.Msg{Epoch: r.Epoch, ACS: acs.Msg{Slot: bft.ID(r.Slot), RBC: rbc.Msg{Kind: rbc.Echo, Hash: r.header}}}
			n.receive(id, echo.Set())
			n.step()
			return
		}
	}
}

// why says why a correct node sends a message.
func (h *Hand) why(r Record) string {
	if h.flaw == EarlyShare && r.Kind == "SHARE" {
		return "it does not wait for the CONF of others"
	}
	return h.book.why(r).text
}

// killed is called after a crash.
func (h *Hand) killed(n *node) {
	if h.flaw == NoSync {
		n.disk = disk{numbers: h.w.numbers}
		maps.DeleteFunc(h.book.heard, func(f fact, _ bft.IDSet) bool { return f.node == int(n.id) })
	}
}
