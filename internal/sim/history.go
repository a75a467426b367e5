package sim

import (
	"slices"

	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/ledger"
)

// History is what a correct node has stored and sent of an epoch, until it has the certificate.
type History struct {
	Epoch  uint64
	Config acs.Config // of the node's machine, but without suspects
	Toss   func(slot bft.ID, round uint32) bool
	Turns  []Turn

	life   uint16
	stored int // the journal entries in Turns
}

// Turn is a moment at which the node sends.
type Turn struct {
	Restarted bool           // since the last turn
	Journal   []ledger.Entry // what has come onto the disk since then
	Sent      []bft.Envelope[acs.Msg]
}

// Histories runs a seed with one era. A node that loses its disk counts as faulty from then on.
func Histories(o Options) (list []*History, failure *Failure, err error) {
	o.Eras = 1
	if err := o.Check(); err != nil {
		return nil, nil, err
	}
	w := newWorld(o, new(letters))
	w.sending = func(n *node, msgs []bft.Envelope[ledger.Msg]) {
		if len(msgs) == 0 || !n.correct() || n.emptied {
			return
		}
		stored, sent, last := map[uint64][]ledger.Entry{}, map[uint64][]bft.Envelope[acs.Msg]{}, uint64(0)
		for _, r := range n.disk.journal {
			stored[r.Epoch], last = append(stored[r.Epoch], r.Entry), max(last, r.Epoch)
		}
		for _, e := range msgs {
			if m := e.Msg; m.Cert.IsZero() {
				sent[m.Epoch], last = append(sent[m.Epoch], bft.Envelope[acs.Msg]{To: e.To, Msg: m.ACS}), max(last, m.Epoch)
			}
		}
		for epoch := n.disk.certified + 1; epoch <= last; epoch++ {
			i := slices.IndexFunc(list, func(h *History) bool { return h.Epoch == epoch && h.Config.Self == n.id })
			if i < 0 {
				i, list = len(list), append(list, n.newHistory(epoch))
			}
			h := list[i]
			if t := (Turn{n.life != h.life, stored[epoch][h.stored:], sent[epoch]}); t.Restarted || len(t.Journal)+len(t.Sent) > 0 {
				h.Turns, h.life, h.stored = append(h.Turns, t), n.life, len(stored[epoch])
			}
		}
	}
	w.run()
	return list, w.failure, w.broken
}

func (n *node) newHistory(epoch uint64) *History {
	e := n.era()
	name := func(slot bft.ID, round uint32) []byte { return coin.EpochMessage(n.w.cluster, 1, epoch, slot, round) }
	return &History{
		Epoch: epoch, life: n.life,
		Config: acs.Config{Quorum: e.quorum, Self: n.id, Rules: e.rules, Signer: n.signer(), CoinName: name},
		Toss:   func(slot bft.ID, round uint32) bool { return e.toss(name(slot, round)) },
	}
}
