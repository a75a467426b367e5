package logstore

import (
	"abad/bft"
	"abad/coin"
)

// Former describes an earlier era, with other shares of the key, or another key.
type Former struct {
	Quorum bft.Quorum
	Key    *coin.PublicKey // the same pointer for the same key, also as [Keys].Present
	Rules  bft.Rules
	Kept   bool // it ended with a change of the members that kept the key
}

// Keys are the public keys of a cluster.
type Keys struct {
	Present *coin.PublicKey
	Former  []Former // by era; if there are fewer, the others had the present key
	Ended   bft.Ended
	Rules   bft.Rules // of the present era
}

// Of returns the key of the era to which a block belongs.
func (k Keys) Of(height uint64) *coin.PublicKey { return k.In(k.Ended.Of(height)) }

// In returns the key of an era.
func (k Keys) In(era uint64) *coin.PublicKey {
	if era > 0 && era <= uint64(len(k.Former)) {
		return k.Former[era-1].Key
	}
	return k.Present
}

// reopenedBit is where a beacon's round says how often the log was reopened with its key. A log does not get so many
// blocks, and drand's clients in JavaScript, whose numbers have 53 bits, can count 100,000 reopenings.
const reopenedBit = 36

// Round returns the number that the beacon of a block signs. It is the height, until the log is reopened. Then the
// key stays, and heights that were given up come again, but their beacons are known. So a round is never used twice.
// A change that keeps the key gives no blocks up, and the rounds go on.
func (k Keys) Round(height uint64) uint64 {
	reopened := uint64(0)
	for era := k.Ended.Of(height); era > 1 && k.RulesIn(era) >= 1 && k.In(era-1) == k.In(era); era-- {
		if before := int(era) - 2; before >= len(k.Former) || !k.Former[before].Kept {
			reopened++
		}
	}
	return reopened<<reopenedBit | height
}

// HeightOf returns the block with a beacon of this round, by the key of its time.
func (k Keys) HeightOf(round uint64) (height uint64, known bool) {
	height = round & (1<<reopenedBit - 1)
	return height, k.Round(height) == round
}

// RulesIn returns the rules of an era.
func (k Keys) RulesIn(era uint64) bft.Rules {
	if era > 0 && era <= uint64(len(k.Former)) {
		return k.Former[era-1].Rules
	}
	return k.Rules
}

func (k Keys) rulesAt(height uint64) bft.Rules { return k.RulesIn(k.Ended.Of(height)) }

// Quorums returns the quorums of the earlier eras, for [ledger.Config].
func (k Keys) Quorums() (list []bft.Quorum) {
	for _, f := range k.Former {
		list = append(list, f.Quorum)
	}
	return list
}

// FormerRules returns the rules of the earlier eras, for [ledger.Config].
func (k Keys) FormerRules() (list []bft.Rules) {
	for _, f := range k.Former {
		list = append(list, f.Rules)
	}
	return list
}

// Messages returns what the certificate of a block signs: the block, and its beacon.
func (k Keys) Messages(height uint64, hash bft.Hash) [][]byte {
	return [][]byte{coin.BlockMessage(hash), coin.BeaconMessage(k.Round(height))}
}
