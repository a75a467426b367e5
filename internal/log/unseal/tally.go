package unseal

import (
	"fmt"
	"slices"

	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
)

// tally makes the openings of a run from what peers say. It checks signatures together, and one by one only to find a liar.
type tally struct {
	public     *coin.PublicKey
	key        *coin.Key // nil: shares are of no use
	former     bool      // the key is an earlier one, so openings can be lost
	lossQuorum int       // see [Config]

	// By value.
	messages [][]byte
	openings []logstore.Opening
	shares   [][]coin.Share
	without  []bft.IDSet // peers that say that it is lost
}

func newTally(public *coin.PublicKey, lossQuorum int, run []due) *tally {
	t := &tally{
		public: public, lossQuorum: lossQuorum,
		openings: make([]logstore.Opening, len(run)), shares: make([][]coin.Share, len(run)), without: make([]bft.IDSet, len(run)),
	}
	for _, d := range run {
		t.messages = append(t.messages, d.name.Message())
	}
	return t
}

func (t *tally) done() bool {
	return !slices.ContainsFunc(t.openings, func(o logstore.Opening) bool { return !o.Known() })
}

// lacks returns the values for which a peer can still help.
func (t *tally) lacks(peer bft.ID) (values []int) {
	for i, o := range t.openings {
		if !o.Known() && !slices.ContainsFunc(t.shares[i], from(peer)) {
			values = append(values, i)
		}
	}
	return values
}

func from(peer bft.ID) func(coin.Share) bool {
	return func(s coin.Share) bool { return s.From == peer }
}

// add takes in a peer's answers for values that it lacked, and returns whose signatures are wrong.
func (t *tally) add(peer bft.ID, asked []int, answers []Answer) []bft.Fault {
	var opened []int
	var messages, signatures [][]byte
	for k, a := range answers[:min(len(answers), len(asked))] {
		switch i := asked[k]; {
		case t.openings[i].Known():
		case len(a.Opening) > 0:
			opened, messages, signatures = append(opened, i), append(messages, t.messages[i]), append(signatures, a.Opening)
		case len(a.Share) > 0 && t.key != nil:
			t.shares[i] = append(t.shares[i], coin.Share{From: peer, Sig: a.Share})
		case a.Lost && t.former:
			t.without[i].Add(peer)
			t.openings[i].Lost = t.without[i].Len() >= t.lossQuorum
		}
	}
	var faults []bft.Fault
	if err := t.public.VerifyAll(messages, signatures); err != nil {
		faults, opened = append(faults, bft.Fault{Peer: peer, Why: fmt.Errorf("%w: openings: %w", coin.ErrBadShare, err)}), nil
	}
	for k, i := range opened {
		t.openings[i].Signature = signatures[k]
	}
	for t.key != nil && !t.combine() {
		faults = append(faults, t.dropLiar())
	}
	return faults
}

// combine makes the openings for which there are enough shares. It reports false if a share is wrong.
func (t *tally) combine() bool {
	var ready []int
	var messages [][]byte
	var shares [][]coin.Share
	for i, o := range t.openings {
		if !o.Known() && len(t.shares[i]) >= t.key.Threshold() {
			ready, messages, shares = append(ready, i), append(messages, t.messages[i]), append(shares, t.shares[i][:t.key.Threshold()])
		}
	}
	signatures, err := t.key.CombineAll(messages, shares)
	for k, s := range signatures {
		t.openings[ready[k]].Signature = s
	}
	return err == nil
}

// dropLiar forgets all shares of a peer that has sent a wrong one. There must be one.
func (t *tally) dropLiar() bft.Fault {
	for peer := range bft.ID(t.key.Group().Nodes()) {
		var messages, signatures [][]byte
		for i, shares := range t.shares {
			if k := slices.IndexFunc(shares, from(peer)); k >= 0 && peer != t.key.ID() && !t.openings[i].Known() {
				messages, signatures = append(messages, t.messages[i]), append(signatures, shares[k].Sig)
			}
		}
		if err := t.key.Group().ShareKey(peer).VerifyAll(messages, signatures); err != nil {
			for i := range t.shares {
				t.shares[i] = slices.DeleteFunc(t.shares[i], from(peer))
			}
			return bft.Fault{Peer: peer, Why: fmt.Errorf("%w: of an opening: %w", coin.ErrBadShare, err)}
		}
	}
	panic("unseal: internal error: good shares do not combine")
}
