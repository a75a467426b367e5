package beacons

import "slices"

// span is the blocks from one to another, both included.
type span struct {
	_        struct{} `cbor:",toarray"`
	From, To uint64
}

// spans is a set of blocks. The spans are in order, and do not touch.
type spans []span

// without returns the set without the blocks from one to another.
func (set spans) without(from, to uint64) (rest spans) {
	for _, s := range set {
		if s.From < from {
			rest = append(rest, span{From: s.From, To: min(s.To, from-1)})
		}
		if s.To > to {
			rest = append(rest, span{From: max(s.From, to+1), To: s.To})
		}
	}
	return rest
}

// with returns the set with the blocks from one to another.
func (set spans) with(from, to uint64) spans {
	for _, s := range set {
		if s.From <= to+1 && from <= s.To+1 {
			from, to = min(from, s.From), max(to, s.To)
		}
	}
	rest := set.without(from, to)
	i := 0
	for i < len(rest) && rest[i].From < from {
		i++
	}
	return slices.Insert(rest, i, span{From: from, To: to})
}

// lastGap returns the last run of the blocks from one to another that is not in the set.
func (set spans) lastGap(from, to uint64) (gap span, found bool) {
	for _, s := range slices.Backward(set) {
		switch {
		case s.From > to:
		case s.To >= to:
			to = s.From - 1
		default:
			from = max(from, s.To+1)
		}
	}
	return span{From: from, To: to}, from <= to
}
