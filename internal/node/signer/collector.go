package signer

import (
	"slices"

	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/chain"
)

// Collector collects the nodes' shares on some messages, until f+1 good ones give the signatures.
type Collector struct {
	key    *coin.Key
	msgs   [][]byte
	shares [][]coin.Share // by message
	done   bool
}

// NewCollector returns a collector without shares.
func NewCollector(key *coin.Key, msgs ...[]byte) *Collector {
	return &Collector{key: key, msgs: msgs, shares: make([][]coin.Share, len(msgs))}
}

// Add takes a node's share on each message; a node must not be added twice. It returns the signatures once, as soon as there
// are enough good shares. Bad shares are dropped when they are found, and their nodes are returned.
func (c *Collector) Add(from bft.ID, shares ...[]byte) (sigs [][]byte, bad []bft.ID) {
	for i := range c.shares {
		c.shares[i] = append(c.shares[i], coin.Share{From: from, Sig: shares[i]})
	}
	if c.done || len(c.shares[0]) < c.key.Threshold() {
		return nil, nil
	}
	sigs, bad = CombineShares(c.key, c.msgs, c.shares...)
	for i := range c.shares {
		c.shares[i] = slices.DeleteFunc(c.shares[i], func(s coin.Share) bool { return slices.Contains(bad, s.From) })
	}
	c.done = sigs != nil
	return sigs, bad
}

// CombineShares combines the shares on each message, which are of the same nodes for all. If some are bad, it returns
// their nodes and no signatures.
func CombineShares(key *coin.Key, msgs [][]byte, shares ...[]coin.Share) (sigs [][]byte, bad []bft.ID) {
	if sigs, err := key.CombineAll(msgs, shares); err == nil {
		return sigs, nil
	}
	return nil, chain.BadShares(key, msgs, shares...)
}
