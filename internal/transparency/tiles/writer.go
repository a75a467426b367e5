package tiles

import (
	"context"
	"encoding/binary"
	"fmt"

	"golang.org/x/mod/sumdb/tlog"
	"golang.org/x/sync/errgroup"
)

// writers is how many full tiles are on their way to the disk at once. They share its syncs, and each has up to 16 MiB.
const writers = 4

// Writer appends leaves to the tree in a directory. It keeps only the right edge in memory. After an error it is of no
// more use, and the caller must still call [Writer.Wait].
type Writer struct {
	dir     *Dir
	size    int64
	flushed int64 // the size that the directory is known to have had
	bundle  []byte
	levels  [64 / height][]byte // the partial tile of each

	writing *errgroup.Group
	failed  context.Context // ends with the first error of writing
	dirty   map[string]bool // directories to sync
}

// Resume returns a writer that goes on from a tree that was flushed, or from the empty one. It fails if a
// tile of that tree is missing, or its edge is wrong.
func (d *Dir) Resume(tree tlog.Tree) (*Writer, error) {
	if err := d.complete(tree.N); err != nil {
		return nil, err
	}
	w := &Writer{dir: d, size: tree.N, flushed: tree.N}
	w.writing, w.failed = newGroup()
	for _, t := range edge(tree.N) {
		data, err := d.Read(t)
		if err != nil {
			return nil, err
		}
		if t.L != bundles {
			if w.levels[t.L] = data; int64(len(data)) != MaxBytes(t) {
				return nil, fmt.Errorf("%s is truncated", d.File(Path(t)))
			}
			continue
		}
		leaves, err := NewReader(tree, d.Read).Leaves(t.N * Width)
		if err != nil {
			return nil, err
		}
		for _, leaf := range leaves {
			w.bundle = appendLeaf(w.bundle, leaf)
		}
	}
	if tree.N > 0 && w.Tree() != tree {
		return nil, fmt.Errorf("the tiles in %s do not have the root of %d values", d.path, tree.N)
	}
	return w, nil
}

func newGroup() (*errgroup.Group, context.Context) {
	g, failed := errgroup.WithContext(context.Background())
	g.SetLimit(writers)
	return g, failed
}

func appendLeaf(bundle, leaf []byte) []byte {
	return append(binary.BigEndian.AppendUint16(bundle, uint16(len(leaf))), leaf...)
}

// Size returns the number of leaves.
func (w *Writer) Size() int64 { return w.size }

// Tree returns size and root.
func (w *Writer) Tree() tlog.Tree {
	root, err := tlog.TreeHash(w.size, tlog.HashReaderFunc(func(indexes []int64) (hashes []tlog.Hash, err error) {
		hashes = make([]tlog.Hash, len(indexes))
		for i, index := range indexes {
			t := tlog.TileForIndex(height, index)
			if hashes[i], err = tlog.HashFromTile(t, w.levels[t.L], index); err != nil {
				return nil, err
			}
		}
		return hashes, nil
	}))
	if err != nil {
		panic("tiles: internal error: the edge lacks a hash: " + err.Error())
	}
	return tlog.Tree{N: w.size, Hash: root}
}

// Append adds the [Leaf] of a value.
func (w *Writer) Append(value []byte) error {
	leaf := Leaf(value)
	w.size++
	w.bundle = appendLeaf(w.bundle, leaf)
	hash := tlog.RecordHash(leaf)
	w.levels[0] = append(w.levels[0], hash[:]...)
	if w.size%Width != 0 {
		return nil
	}
	w.finish(bundles, w.size/Width-1, w.bundle)
	w.bundle = make([]byte, 0, len(w.bundle))
	for level, n := 0, w.size; n%Width == 0; level, n = level+1, n/Width {
		hash := rootOf(w.levels[level])
		w.finish(level, n/Width-1, w.levels[level])
		w.levels[level], w.levels[level+1] = make([]byte, 0, Width*tlog.HashSize), append(w.levels[level+1], hash[:]...)
	}
	return context.Cause(w.failed)
}

// rootOf returns the root above hashes whose number is a power of two.
func rootOf(hashes []byte) tlog.Hash {
	if len(hashes) == tlog.HashSize {
		return tlog.Hash(hashes)
	}
	return tlog.NodeHash(rootOf(hashes[:len(hashes)/2]), rootOf(hashes[len(hashes)/2:]))
}

// finish writes a full tile in the background.
func (w *Writer) finish(level int, n int64, data []byte) {
	t, d, flushed := tlog.Tile{H: height, L: level, N: n, W: Width}, w.dir, w.flushed
	w.dirty = holders(w.dirty, t)
	w.writing.Go(func() error {
		if err := d.put(t, data, flushed); err != nil {
			return err
		}
		d.mu.Lock()
		defer d.mu.Unlock()
		return d.sweep(t)
	})
}

// Wait waits until nothing is being written.
func (w *Writer) Wait() error {
	err := w.writing.Wait()
	w.writing, w.failed = newGroup()
	return err
}

// Flush makes the whole tree durable.
func (w *Writer) Flush() error {
	for _, t := range edge(w.size) {
		data := w.bundle
		if t.L != bundles {
			data = w.levels[t.L]
		}
		w.dirty = holders(w.dirty, t)
		w.writing.Go(func() error { return w.dir.put(t, data, w.flushed) })
	}
	if err := w.Wait(); err != nil {
		return err
	}
	w.flushed = w.size
	defer clear(w.dirty)
	return w.dir.sync(w.dirty)
}
