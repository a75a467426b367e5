package rbc

import "abad/bft"

// tally counts votes for hashes, one vote per peer. If the proposer is correct, all
// correct nodes vote for the same hash and the list stays short.
type tally struct {
	voted  bft.IDSet
	counts []count
}

type count struct {
	hash bft.Hash
	from bft.IDSet
}

// add records a vote. Only a peer's first vote counts and is news. A later vote for
// another hash is a conflict.
func (t *tally) add(from bft.ID, vote Msg) (news bool, err error) {
	h := vote.Hash
	if !t.voted.Add(from) {
		if !t.of(h).Has(from) {
			return false, conflict(Msg{Kind: vote.Kind, Hash: t.by(from)}, vote)
		}
		return false, nil
	}
	for i := range t.counts {
		if t.counts[i].hash == h {
			t.counts[i].from.Add(from)
			return true, nil
		}
	}
	c := count{hash: h}
	c.from.Add(from)
	t.counts = append(t.counts, c)
	return true, nil
}

// by returns the hash for which a node has voted.
func (t *tally) by(from bft.ID) bft.Hash {
	for i := range t.counts {
		if t.counts[i].from.Has(from) {
			return t.counts[i].hash
		}
	}
	return bft.Hash{}
}

// of returns the nodes that voted for h.
func (t *tally) of(h bft.Hash) bft.IDSet {
	for i := range t.counts {
		if t.counts[i].hash == h {
			return t.counts[i].from
		}
	}
	return bft.IDSet{}
}

// minority returns the nodes that voted for another hash than the majority. If two hashes have
// equally many votes, the first one counts as the majority's.
func (t *tally) minority() bft.IDSet {
	var most bft.IDSet
	for i := range t.counts {
		if t.counts[i].from.Len() > most.Len() {
			most = t.counts[i].from
		}
	}
	others := t.voted
	for id := range most.All() {
		others.Remove(id)
	}
	return others
}

// reached returns a hash that has at least threshold votes. The granted nodes count as
// votes for every hash.
func (t *tally) reached(threshold int, granted ...bft.ID) (bft.Hash, bool) {
	for i := range t.counts {
		from := t.counts[i].from
		for _, id := range granted {
			from.Add(id)
		}
		if from.Len() >= threshold {
			return t.counts[i].hash, true
		}
	}
	return bft.Hash{}, false
}
