package tiles

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"

	"golang.org/x/mod/sumdb/tlog"
)

// Mender reads the tiles of a directory, and checks all against the root of a tree that was flushed there. What is wrong
// or missing, it computes again, and writes if the root confirms it. It is safe for concurrent use.
type Mender struct {
	Dir *Dir
	// Leaves returns so many leaves from an index on, from elsewhere than the tiles.
	Leaves func(from int64, count int) ([][]byte, error)
	// Mended gets the path of each tile that was written again.
	Mended func(path string)

	mu sync.Mutex // held while a tile is computed, which can have 16 MiB
}

// Reader returns a reader that mends the tiles whose hashes it needs.
func (m *Mender) Reader(tree tlog.Tree) *Reader {
	r := NewReader(tree, m.Dir.Read)
	r.mender = m
	return r
}

// mendHashes finds out which of the tiles that some hashes need is wrong, by computing one after the other.
func (m *Mender) mendHashes(tree tlog.Tree, indexes []int64, suspects []tlog.Tile) ([]tlog.Hash, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var names []string
	var failed error
	for _, suspect := range suspects {
		names = append(names, Path(suspect))
		data, err := m.compute(suspect)
		if err != nil {
			failed = err
			continue
		}
		hashes, err := NewReader(tree, func(t tlog.Tile) ([]byte, error) {
			if t == suspect {
				return data, nil
			}
			return m.Dir.Read(t)
		}).ReadHashes(indexes)
		if err == nil {
			return hashes, m.restore(suspect, data)
		}
	}
	err := fmt.Errorf("one of %s is missing or wrong", strings.Join(names, ", "))
	if failed != nil {
		err = fmt.Errorf("%w: %w", err, failed)
	}
	return nil, err
}

// compute makes a tile of hashes from the level below.
func (m *Mender) compute(t tlog.Tile) (data []byte, err error) {
	if t.L == 0 {
		leaves, err := m.leaves(t)
		for _, leaf := range leaves {
			hash := tlog.RecordHash(leaf)
			data = append(data, hash[:]...)
		}
		return data, err
	}
	for i := range int64(t.W) {
		below := tlog.Tile{H: height, L: t.L - 1, N: t.N*Width + i, W: Width}
		hashes, err := m.Dir.Read(below)
		if err != nil {
			return nil, err
		}
		if int64(len(hashes)) != MaxBytes(below) {
			return nil, fmt.Errorf("%s is truncated", Path(below))
		}
		root := rootOf(hashes)
		data = append(data, root[:]...)
	}
	return data, nil
}

// leaves returns those below a tile of level 0. If they are nowhere else, its bundle may do.
func (m *Mender) leaves(t tlog.Tile) ([][]byte, error) {
	leaves, err := m.Leaves(t.N*Width, t.W)
	if err == nil {
		return leaves, nil
	}
	t.L, leaves = bundles, nil
	data, _ := m.Dir.Read(t) // err says more
	for in := bytes.NewReader(data); len(leaves) < t.W; {
		entry, short := readEntry(in, nil)
		if short != nil {
			return nil, err
		}
		leaves = append(leaves, entry[2:])
	}
	return leaves, nil
}

// readEntry reads a leaf of a bundle with its length. It may use the room of buffer.
func readEntry(in io.Reader, buffer []byte) ([]byte, error) {
	entry := append(buffer[:0], 0, 0)
	if _, err := io.ReadFull(in, entry); err != nil {
		return nil, err
	}
	entry = append(entry, make([]byte, binary.BigEndian.Uint16(entry))...)
	_, err := io.ReadFull(in, entry[2:])
	return entry, err
}

func (m *Mender) restore(t tlog.Tile, data []byte) error {
	written, err := m.Dir.restore(t, data)
	for _, path := range written {
		m.Mended(path)
	}
	return err
}

// Content is a tile or bundle that was checked. The caller must close it.
type Content struct {
	tile   tlog.Tile
	bytes  *io.SectionReader
	file   io.Closer   // nil: the bytes are in memory
	hashes []tlog.Hash // of the leaves of a bundle
}

// Size returns the number of bytes.
func (c *Content) Size() int64 { return c.bytes.Size() }

// Close closes the file.
func (c *Content) Close() error {
	if c.file == nil {
		return nil
	}
	return c.file.Close()
}

// Send writes the bytes. A bundle is too large to stay in memory for a slow reader, so each leaf is checked again on its way.
func (c *Content) Send(w io.Writer) error {
	in, out := bufio.NewReader(io.NewSectionReader(c.bytes, 0, c.Size())), bufio.NewWriterSize(w, 32<<10)
	if c.tile.L != bundles {
		_, err := in.WriteTo(w)
		return err
	}
	var entry []byte
	for i, hash := range c.hashes {
		var err error
		if entry, err = readEntry(in, entry); err != nil || tlog.RecordHash(entry[2:]) != hash {
			return fmt.Errorf("value %d in %s is not the one in the tree", c.tile.N*Width+int64(i), Path(c.tile))
		}
		if _, err := out.Write(entry); err != nil {
			return err
		}
	}
	if _, err := in.ReadByte(); err != io.EOF {
		return fmt.Errorf("%s is too long", Path(c.tile))
	}
	return out.Flush()
}

func inMemory(data []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
}

// Open returns a tile or bundle, which must be [InTree].
func (m *Mender) Open(tree tlog.Tree, t tlog.Tile) (*Content, error) {
	indexes := make([]int64, t.W)
	for i := range indexes {
		indexes[i] = tlog.StoredHashIndex(height*max(t.L, 0), t.N*Width+int64(i))
	}
	hashes, err := m.Reader(tree).ReadHashes(indexes)
	if err != nil {
		return nil, err
	}
	if t.L == bundles {
		return m.openBundle(t, hashes)
	}
	var data []byte
	for _, hash := range hashes {
		data = append(data, hash[:]...)
	}
	if stored, _ := m.Dir.Read(t); !bytes.Equal(stored, data) { // the hashes were from a wider form
		err = m.restore(t, data)
	}
	return &Content{tile: t, bytes: inMemory(data)}, err
}

func (m *Mender) openBundle(t tlog.Tile, hashes []tlog.Hash) (*Content, error) {
	c, wrong := m.storedBundle(t, hashes)
	if wrong == nil {
		return c, nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	leaves, err := m.Leaves(t.N*Width, t.W)
	var data []byte
	for _, leaf := range leaves {
		data = appendLeaf(data, leaf)
	}
	if err == nil {
		err = (&Content{tile: t, bytes: inMemory(data), hashes: hashes}).Send(io.Discard)
	}
	if err == nil {
		err = m.restore(t, data)
	}
	if err != nil {
		return nil, fmt.Errorf("%w, and cannot be recomputed: %w", wrong, err)
	}
	return m.storedBundle(t, hashes)
}

func (m *Mender) storedBundle(t tlog.Tile, hashes []tlog.Hash) (c *Content, err error) {
	c = &Content{tile: t, hashes: hashes}
	if c.bytes, c.file, err = m.Dir.Open(t); err != nil {
		return nil, err
	}
	if err := c.Send(io.Discard); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// Source returns the tiles of a tree.
func (m *Mender) Source(tree tlog.Tree) Source {
	return func(t tlog.Tile) ([]byte, error) {
		c, err := m.Open(tree, t)
		if err != nil {
			return nil, err
		}
		var data bytes.Buffer
		err = errors.Join(c.Send(&data), c.Close())
		return data.Bytes(), err
	}
}

// Resume is [Dir.Resume], after mending the edge of the tree.
func (m *Mender) Resume(tree tlog.Tree) (*Writer, error) {
	w, err := m.Dir.Resume(tree)
	if err == nil || m.Dir.complete(tree.N) != nil {
		return w, err
	}
	for _, t := range edge(tree.N) {
		if _, err := m.Source(tree)(t); err != nil {
			return nil, err
		}
	}
	return m.Dir.Resume(tree)
}
