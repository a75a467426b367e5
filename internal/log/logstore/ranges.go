package logstore

import (
	"cmp"
	"slices"

	"abad/store"
)

// Ranges is a set of heights. Its ranges are in ascending order, with at least one height between two of them.
type Ranges []store.Range

// Around returns the range that a height is in.
func (rs Ranges) Around(height uint64) (store.Range, bool) {
	i, _ := slices.BinarySearchFunc(rs, height, func(r store.Range, h uint64) int { return cmp.Compare(r.Last, h) })
	if i < len(rs) && rs[i].First <= height {
		return rs[i], true
	}
	return store.Range{}, false
}

// Has reports whether a height is in the set.
func (rs Ranges) Has(height uint64) bool {
	_, in := rs.Around(height)
	return in
}

// Next returns the first height from one on that is not in the set.
func (rs Ranges) Next(height uint64) uint64 {
	if r, in := rs.Around(height); in {
		return r.Last + 1
	}
	return height
}

// Previous returns the last height up to one that is not in the set, or 0.
func (rs Ranges) Previous(height uint64) uint64 {
	if r, in := rs.Around(height); in {
		return r.First - 1
	}
	return height
}

// Last returns the last height in the set, or 0.
func (rs Ranges) Last() uint64 {
	if len(rs) == 0 {
		return 0
	}
	return rs[len(rs)-1].Last
}

// Count returns how many heights the set has.
func (rs Ranges) Count() (heights uint64) {
	for _, r := range rs {
		heights += r.Last - r.First + 1
	}
	return heights
}

// With returns the set with the heights from first to last. There is no height 0.
func (rs Ranges) With(first, last uint64) Ranges {
	if first = max(first, 1); first > last {
		return rs
	}
	var before, after Ranges
	for _, r := range rs {
		switch {
		case r.Last < first-1:
			before = append(before, r)
		case r.First-1 > last:
			after = append(after, r)
		default:
			first, last = min(first, r.First), max(last, r.Last)
		}
	}
	return slices.Concat(before, Ranges{{First: first, Last: last}}, after)
}

// Without returns the set without the heights from first to last.
func (rs Ranges) Without(first, last uint64) (left Ranges) {
	if first > last {
		return rs
	}
	for _, r := range rs {
		if r.First < first {
			left = append(left, store.Range{First: r.First, Last: min(r.Last, first-1)})
		}
		if r.Last > last {
			left = append(left, store.Range{First: max(r.First, last+1), Last: r.Last})
		}
	}
	return left
}

// Within returns the heights of the set from first to last.
func (rs Ranges) Within(first, last uint64) (part Ranges) {
	for _, r := range rs {
		if r.First, r.Last = max(r.First, first), min(r.Last, last); r.First <= r.Last {
			part = append(part, r)
		}
	}
	return part
}

// Minus returns the heights of the set that another one does not have.
func (rs Ranges) Minus(other Ranges) Ranges {
	for _, r := range other {
		rs = rs.Without(r.First, r.Last)
	}
	return rs
}
