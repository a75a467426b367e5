package topictree

import (
	"errors"
	"math/bits"
	"slices"

	"golang.org/x/mod/sumdb/tlog"

	"abad/bft"
)

// Leaf returns the hash of an encoded record.
func Leaf(record []byte) bft.Hash { return bft.Hash(tlog.RecordHash(record)) }

// Node returns the hash of two subtrees.
func Node(left, right bft.Hash) bft.Hash {
	return bft.Hash(tlog.NodeHash(tlog.Hash(left), tlog.Hash(right)))
}

// Frontier is what it takes to append to a list: the hashes of its largest complete subtrees, from the left.
type Frontier struct {
	Count  uint64
	Hashes []bft.Hash
}

// Append adds a leaf. Unless completed is nil, it hears of each subtree above it that is complete now.
func (f *Frontier) Append(hash bft.Hash, completed func(level int, hash bft.Hash)) {
	f.Count++
	for level := 1; level <= bits.TrailingZeros64(f.Count); level++ {
		last := len(f.Hashes) - 1
		if hash, f.Hashes = Node(f.Hashes[last], hash), f.Hashes[:last]; completed != nil {
			completed(level, hash)
		}
	}
	f.Hashes = append(f.Hashes, hash)
}

// Root returns the hash of the list, or zero if it is empty.
func (f Frontier) Root() (root bft.Hash) {
	for i, hash := range slices.Backward(f.Hashes) {
		if i < len(f.Hashes)-1 {
			hash = Node(hash, root)
		}
		root = hash
	}
	return root
}

// Split returns where the right subtree of two or more leaves begins.
func Split(begin, end uint64) uint64 { return begin + 1<<(bits.Len64(end-begin-1)-1) }

// Outside calls visit for the largest subtrees of a list that have none of the leaves from first up to last, from the left.
// Their hashes prove these leaves.
func Outside(count, first, last uint64, visit func(begin, end uint64)) {
	fold(0, count, first, last, func(begin, end uint64) (none bft.Hash) {
		if end <= first || begin >= last {
			visit(begin, end)
		}
		return none
	}, func(none, _ bft.Hash) bft.Hash { return none })
}

// fold descends to each leaf of a range, and to the subtrees outside it.
func fold(begin, end, first, last uint64, known func(begin, end uint64) bft.Hash, join func(left, right bft.Hash) bft.Hash) bft.Hash {
	switch {
	case begin == end:
		return bft.Hash{}
	case end-begin == 1 || end <= first || begin >= last:
		return known(begin, end)
	}
	middle := Split(begin, end)
	return join(fold(begin, middle, first, last, known, join), fold(middle, end, first, last, known, join))
}

// CheckRange checks that a list has some leaves from index first on, by the hashes [Outside] them. It returns the frontier
// before these leaves. There must be one at least, unless first is 0.
func CheckRange(list List, first uint64, leaves, hashes []bft.Hash) (Frontier, error) {
	last, used := first+uint64(len(leaves)), 0
	if first > list.Count || last > list.Count || first > 0 && last == first {
		return Frontier{}, errors.New("the range is not within the list")
	}
	root := fold(0, list.Count, first, last, func(begin, end uint64) (hash bft.Hash) {
		if end > first && begin < last {
			return leaves[begin-first]
		}
		if used++; used <= len(hashes) {
			hash = hashes[used-1]
		}
		return hash
	}, Node)
	if used != len(hashes) || root != list.Root {
		return Frontier{}, errors.New("they are not those of the signed list")
	}
	return Frontier{first, slices.Clone(hashes[:bits.OnesCount64(first)])}, nil
}
