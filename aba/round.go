package aba

import (
	"abad/bft"
	"abad/coin"
)

// round is what this node knows about one round. Votes for future rounds are kept until
// the node gets there. Past rounds still relay.
type round struct {
	bval [2]bft.IDSet
	sent Set // values of the BVAL that this node sent
	bin  Set // rule B: values with Deliver supporters
	aux  votes
	conf votes

	auxSent  Set // the value of this node's AUX
	confSent bool

	vals      Set           // rule C; fixed once it is not empty
	confirmed Set           // V of rule F; fixed once it is not empty
	coin      *coin.Machine // made for the first share that comes or goes
}

// votes holds one vote per node. A vote is a set of bits.
type votes [Both + 1]bft.IDSet

// record stores a vote. A second, different vote is a fault.
func (v *votes) record(from bft.ID, vote Msg) (news bool, err error) {
	set := vote.Values
	for other := Zero; other <= Both; other++ {
		if other != set && v[other].Has(from) {
			return false, conflict(other, vote)
		}
	}
	return v[set].Add(from), nil
}

// within counts the votes for subsets of bin, and returns the union of these subsets.
func (v *votes) within(bin Set) (count int, union Set) {
	for set := Zero; set <= Both; set++ {
		if n := v[set].Len(); n > 0 && set.Within(bin) {
			count += n
			union |= set
		}
	}
	return count, union
}

// quorum returns what Wait votes within bin add up to: {x} if so many are for exactly
// {x}, otherwise the union of all votes within bin. It is empty while there are fewer
// votes.
func (v *votes) quorum(q bft.Quorum, bin Set) Set {
	for _, set := range [...]Set{Zero, One} {
		if set.Within(bin) && v[set].Len() >= q.Wait() {
			return set
		}
	}
	if count, union := v.within(bin); count >= q.Wait() {
		return union
	}
	return None
}

// voters returns the nodes that have sent any vote in this round.
func (r *round) voters() bft.IDSet {
	from := r.bval[0].Union(r.bval[1])
	for set := Zero; set <= Both; set++ {
		from = from.Union(r.aux[set]).Union(r.conf[set])
	}
	return from
}

// coin returns the coin of round n.
func (m *Machine) coin(n uint32) *coin.Machine {
	r := m.round(n)
	if r.coin == nil {
		r.coin = coin.New(m.cfg.Signer, m.cfg.CoinName(n))
	}
	return r.coin
}
