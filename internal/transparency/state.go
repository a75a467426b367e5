package transparency

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"abad/bft"
	"abad/internal/c2sp"
	"abad/internal/release"
	"abad/internal/system"
	"abad/internal/text"
)

const (
	// signedFile has the largest tree that the follower may have signed, as a checkpoint with one more line:
	// block HEIGHT HASH, the last block in it.
	signedFile = "signed"
	// sizesFile has the size of the tree after each block from 1 on, in 8 bytes. It gives a value's index.
	sizesFile = "sizes"
	sizeBytes = 8
)

// state is what a follower keeps beside the tiles. It can compute all of it again from its copy of the log. Only the
// builder changes it.
type state struct {
	dir   string
	last  *mark // from before this start; nil: none
	sizes *os.File
	added *bufio.Writer
}

// mark is a tree, and the block with which it ends.
type mark struct {
	c2sp.Checkpoint
	height uint64
	block  bft.Hash
}

func openState(dir, origin string) (s *state, err error) {
	s = &state{dir: dir}
	path := filepath.Join(dir, signedFile)
	data, err := text.Read(path, c2sp.MaxNote)
	if err == nil {
		data, err = release.Text(path, data)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, err
	default:
		if s.last, err = parseMark(string(data)); err != nil {
			return nil, fmt.Errorf("%s is damaged: remove it, and the follower computes it again: %w", path, err)
		}
		if s.last.Origin != origin {
			return nil, fmt.Errorf("this follower has signed the log %q, and not %q: if that name is of no more use, remove %s", s.last.Origin, origin, path)
		}
	}
	if err := errors.Join(os.MkdirAll(dir, 0o700), system.SyncDir(filepath.Dir(dir))); err != nil {
		return nil, err
	}
	if s.sizes, err = os.OpenFile(filepath.Join(dir, sizesFile), os.O_RDWR|os.O_CREATE, 0o600); err != nil {
		return nil, err
	}
	return s, nil
}

func (m mark) String() string {
	m.Extension = fmt.Sprintf("block %d %s\n", m.height, m.block)
	return m.Checkpoint.String()
}

func parseMark(data string) (*mark, error) {
	c, err := c2sp.ParseCheckpoint(data)
	if err != nil {
		return nil, err
	}
	words := strings.Fields(c.Extension)
	if len(words) != 3 || words[0] != "block" {
		return nil, errors.New("its last line names no block")
	}
	c.Extension = ""
	height, err := c2sp.ParseSize(words[1])
	m := &mark{Checkpoint: c, height: uint64(height)}
	return m, errors.Join(err, m.block.UnmarshalText([]byte(words[2])))
}

// sizeAfter returns the size of the tree after a block that is saved.
func (s *state) sizeAfter(height uint64) (int64, error) {
	if height == 0 {
		return 0, nil
	}
	var size [sizeBytes]byte
	if _, err := s.sizes.ReadAt(size[:], int64(height-1)*sizeBytes); err != nil {
		return 0, fmt.Errorf("%s lacks block %d: %w", s.sizes.Name(), height, err)
	}
	return int64(binary.BigEndian.Uint64(size[:])), nil
}

// goOnAfter forgets the sizes of later blocks.
func (s *state) goOnAfter(height uint64) error {
	end := int64(height) * sizeBytes
	s.added = bufio.NewWriter(io.NewOffsetWriter(s.sizes, end))
	return s.sizes.Truncate(end)
}

// add records the size after the next block.
func (s *state) add(size int64) error {
	_, err := s.added.Write(binary.BigEndian.AppendUint64(nil, uint64(size)))
	return err
}

// save makes all durable.
func (s *state) save(m mark) error {
	if err := errors.Join(s.added.Flush(), s.sizes.Sync()); err != nil {
		return err
	}
	if err := system.WriteAtomically(filepath.Join(s.dir, signedFile), s.dir, []byte(m.String()), 0o600); err != nil {
		return err
	}
	return system.SyncDir(s.dir)
}

func (s *state) close() error {
	if s == nil {
		return nil
	}
	return s.sizes.Close()
}
