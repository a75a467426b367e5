package transparency

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"abad/bft"
	"abad/internal/base/release"
	"abad/internal/base/system"
	"abad/internal/base/text"
	"abad/internal/transparency/c2sp"
	"abad/ledger"
)

const (
	// signedFile has the largest tree that the follower may have signed, as a checkpoint with one more line:
	// block HEIGHT HASH, the last block in it. See [mark.spelling] for its checksum.
	signedFile = "signed"
	// sizesFile has the size of the tree after each block from 1 on, in 8 bytes. It gives a value's index.
	sizesFile = "sizes"
	sizeBytes = 8
)

// state is what a follower keeps beside the tiles. It can compute all of it again from its copy of the log. Only the
// builder adds to it.
type state struct {
	dir   string
	last  *mark // nil: none
	sizes *sizes
	added *bufio.Writer
}

// mark is a tree, and the block with which it ends.
type mark struct {
	c2sp.Checkpoint
	height uint64
	block  bft.Hash
}

func openState(dir, origin string, log *slog.Logger) (s *state, err error) {
	const recomputed = "a file of the transparency log is damaged and is being recomputed"
	s = &state{dir: dir}
	path := filepath.Join(dir, signedFile)
	data, err := text.ReadBytes(path, c2sp.MaxNote)
	if err == nil {
		data, err = release.Text(path, data)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case system.BadRead(err):
		log.Warn(recomputed, "file", path, "err", err)
	case err != nil:
		return nil, err
	default:
		if last, err := parseMark(string(data)); err != nil {
			log.Warn(recomputed, "file", path, "err", err)
		} else if s.last = last; last.Origin != origin {
			return nil, fmt.Errorf("this follower has signed the log %q, not %q: if that name is no longer needed, remove %s", s.last.Origin, origin, path)
		}
	}
	if err := errors.Join(os.MkdirAll(dir, 0o700), system.SyncDir(filepath.Dir(dir))); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(filepath.Join(dir, sizesFile), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	s.sizes = &sizes{file: f}
	return s, nil
}

func (m mark) String() string { return m.with(m.spelling()) }

func (m mark) with(block string) string {
	m.Extension = fmt.Sprintf("block %d %s\n", m.height, block)
	return m.Checkpoint.String()
}

// spelling returns the hash of the block, with a checksum of the whole mark in the case of its letters. So release 34f4a9c,
// which writes lower case and reads both, can still read the file. Without a checksum, damage would look like another log.
func (m mark) spelling() string {
	digits := []rune(m.block.String())
	sum := crc32.Checksum([]byte(m.with(string(digits))), crc32.MakeTable(crc32.Castagnoli))
	for i, digit := range digits {
		if unicode.IsLetter(digit) {
			if sum&1 == 1 {
				digits[i] = unicode.ToUpper(digit)
			}
			sum >>= 1
		}
	}
	return string(digits)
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
	if err := errors.Join(err, m.block.UnmarshalText([]byte(words[2]))); err != nil {
		return nil, err
	}
	if words[2] != m.spelling() && words[2] != m.block.String() {
		return nil, errors.New("its checksum is wrong")
	}
	return m, nil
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

// sizeBefore returns the size of the tree before a block that is saved, and whether that fits the size after it.
func (s *state) sizeBefore(block ledger.BlockHeader) (before int64, fits bool) {
	before, err := s.sizeAfter(block.Epoch - 1)
	after, later := s.sizeAfter(block.Epoch)
	return before, err == nil && later == nil && before >= 0 && after-before == int64(block.Values)
}

// correct writes the size after a block that is saved, unless it is right.
func (s *state) correct(height uint64, size int64) error {
	if stored, err := s.sizeAfter(height); err == nil && stored == size {
		return nil
	}
	_, err := s.sizes.WriteAt(binary.BigEndian.AppendUint64(nil, uint64(size)), int64(height-1)*sizeBytes)
	return err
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

// save makes all durable. A start needs no room for that, since pruning waits for its signature.
func (s *state) save(m mark) error {
	if err := errors.Join(s.added.Flush(), s.sizes.Sync()); err != nil {
		return err
	}
	path := filepath.Join(s.dir, signedFile)
	if old, err := text.ReadBytes(path, c2sp.MaxNote); err != nil || string(old) != m.String() {
		if err := system.WriteAtomically(path, s.dir, []byte(m.String()), 0o600); err != nil {
			return err
		}
	}
	s.last = &m
	return system.SyncDir(s.dir)
}

func (s *state) close() error {
	if s == nil {
		return nil
	}
	return s.sizes.Close()
}
