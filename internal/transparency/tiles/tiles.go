// Package tiles keeps a Merkle tree (RFC 6962) and its leaves as static files, as c2sp.org/tlog-tiles specifies them. A
// tile has up to 256 hashes of one level, and a bundle as many leaves. A partial one is the start of the full one.
package tiles

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"strings"

	"golang.org/x/mod/sumdb/tlog"
)

const (
	height = 8
	// Width is the number of hashes or leaves in a full tile.
	Width = 1 << height
	// bundles is the level of the tiles that have leaves.
	bundles = -1
	// maxLeaf is what the two bytes before a leaf can count.
	maxLeaf = math.MaxUint16
)

// Leaf returns what stands for a value in the tree: the value, or its SHA-256 if it does not fit into a bundle.
func Leaf(value []byte) []byte {
	if len(value) <= maxLeaf {
		return value
	}
	sum := sha256.Sum256(value)
	return sum[:]
}

// Path returns the name of a tile's file, with slashes.
func Path(t tlog.Tile) string {
	return "tile/" + strings.Replace(strings.TrimPrefix(t.Path(), "tile/8/"), "data", "entries", 1)
}

// ParsePath undoes [Path].
func ParsePath(path string) (tlog.Tile, error) {
	t, err := tlog.ParseTilePath("tile/8/" + strings.Replace(strings.TrimPrefix(path, "tile/"), "entries", "data", 1))
	if err != nil || t.N < 0 || Path(t) != path {
		return tlog.Tile{}, fmt.Errorf("%.60q is not the name of a tile", path)
	}
	return t, nil
}

// Full returns the tile of which t is the start.
func Full(t tlog.Tile) tlog.Tile {
	t.W = Width
	return t
}

// MaxBytes returns how long a tile can be.
func MaxBytes(t tlog.Tile) int64 {
	if t.L == bundles {
		return int64(t.W) * (2 + maxLeaf)
	}
	return int64(t.W) * tlog.HashSize
}

// InTree reports whether a tree of some size has a tile.
func InTree(t tlog.Tile, size int64) bool {
	if t.L >= 64/height {
		return false
	}
	n := size >> (height * max(t.L, 0))
	return t.N < n/Width || t.N == n/Width && int64(t.W) <= n%Width
}

// edge returns the partial bundle and tiles of a tree.
func edge(size int64) (list []tlog.Tile) {
	for level := bundles; size>>(height*max(level, 0)) > 0; level++ {
		n := size >> (height * max(level, 0))
		if n%Width != 0 {
			list = append(list, tlog.Tile{H: height, L: level, N: n / Width, W: int(n % Width)})
		}
	}
	return list
}

// Cut returns the start of a tile or bundle that is as wide as t.
func Cut(t tlog.Tile, wider io.ReaderAt, size int64) (*io.SectionReader, error) {
	end := MaxBytes(t)
	if t.L == bundles {
		end = 0
		for range t.W {
			var length [2]byte
			if _, err := wider.ReadAt(length[:], end); err != nil {
				return nil, fmt.Errorf("%s is truncated: %w", Path(t), err)
			}
			end += 2 + int64(binary.BigEndian.Uint16(length[:]))
		}
	}
	if end > size {
		return nil, fmt.Errorf("%s is truncated", Path(t))
	}
	return io.NewSectionReader(wider, 0, end), nil
}

// Source returns tiles and bundles. Nobody has to trust it.
type Source func(tlog.Tile) ([]byte, error)

// Reader reads a tree from a source, and checks all against its root. It is not safe for concurrent use.
type Reader struct {
	tree   tlog.Tree
	source Source
	good   map[tlog.Tile][]byte
	mender *Mender     // nil: what is wrong stays so
	needed []tlog.Tile // by the last read
}

// NewReader returns a reader.
func NewReader(tree tlog.Tree, source Source) *Reader {
	return &Reader{tree: tree, source: source, good: map[tlog.Tile][]byte{}}
}

// ReadHashes makes it a [tlog.HashReader].
func (r *Reader) ReadHashes(indexes []int64) ([]tlog.Hash, error) {
	r.needed = nil
	hashes, err := tlog.TileHashReader(r.tree, cached{r}).ReadHashes(indexes)
	if err != nil && r.mender != nil && r.needed != nil {
		return r.mender.mendHashes(r.tree, indexes, r.needed)
	}
	return hashes, err
}

// Root returns the root of the tree's first leaves.
func (r *Reader) Root(size int64) (tlog.Hash, error) {
	if size == r.tree.N {
		return r.tree.Hash, nil
	}
	return tlog.TreeHash(size, r)
}

// Leaves returns the leaves from an index to the end of its bundle.
func (r *Reader) Leaves(from int64) ([][]byte, error) {
	first := from - from%Width
	t := tlog.Tile{H: height, L: bundles, N: from / Width, W: int(min(Width, r.tree.N-first))}
	indexes := make([]int64, t.W)
	for i := range indexes {
		indexes[i] = tlog.StoredHashIndex(0, first+int64(i))
	}
	hashes, err := r.ReadHashes(indexes)
	if err != nil {
		return nil, err
	}
	data, err := r.source(t)
	if err != nil {
		return nil, err
	}
	leaves := make([][]byte, t.W)
	for i := range leaves {
		if len(data) < 2 || len(data) < 2+int(binary.BigEndian.Uint16(data)) {
			return nil, fmt.Errorf("%s is truncated", Path(t))
		}
		end := 2 + int(binary.BigEndian.Uint16(data))
		if leaves[i], data = data[2:end], data[end:]; tlog.RecordHash(leaves[i]) != hashes[i] {
			return nil, fmt.Errorf("value %d in %s is not the one in the tree", first+int64(i), Path(t))
		}
	}
	return leaves[from-first:], nil
}

// cached is the [tlog.TileReader] of a reader.
type cached struct{ *Reader }

// maxCached is more tiles than the path to a leaf and the right edge have together.
const maxCached = 64

func (cached) Height() int { return height }

func (c cached) ReadTiles(list []tlog.Tile) (data [][]byte, err error) {
	c.needed, data = list, make([][]byte, len(list))
	for i, t := range list {
		if data[i] = c.good[t]; data[i] == nil {
			if data[i], err = c.source(t); err != nil {
				return nil, err
			}
		}
	}
	return data, nil
}

func (c cached) SaveTiles(list []tlog.Tile, data [][]byte) {
	if len(c.good) > maxCached {
		clear(c.good)
	}
	for i, t := range list {
		c.good[t] = data[i]
	}
}
