// Package logstore reads the log in a store, and proves what is there. Package store keeps bytes; here
// they become blocks, values and certificates. Nodes and followers both serve their readers with a [Reader].
package logstore

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/ledger"
	"abad/store"
)

// Errors of reading.
var (
	// ErrNotFound: there is no such block yet.
	ErrNotFound = errors.New("no such block")
	// ErrPruned: the payload of the block was deleted. Its header and certificate are still here, unless it is a [*HeaderError].
	ErrPruned = errors.New("the block's values were pruned")
	// ErrUnsure: the value may be in blocks that are not indexed here.
	ErrUnsure = errors.New("this node cannot tell whether the log has the value")
	// ErrUncertified: too few nodes answer to make a certificate for this block.
	ErrUncertified = errors.New("too few nodes respond to create a certificate for the block itself")
)

// GapError is the [ErrPruned] that names the blocks without values.
type GapError store.Range

func (e GapError) Error() string {
	return fmt.Sprintf("%v: blocks %d to %d", ErrPruned, e.First, e.Last)
}

func (e GapError) Unwrap() error { return ErrPruned }

// HeaderError says that the header of a block was pruned, and its certificate. It is an [ErrPruned] and a [store.ErrNotFound].
type HeaderError struct {
	Height      uint64
	From, First uint64   // the first block of those without headers, and the first one after them
	Values      GapError // the blocks around it without values
}

func (e *HeaderError) Error() string {
	if e.From > 1 {
		return fmt.Sprintf("the headers of blocks %d to %d are missing here; headers continue with block %d", e.From, e.First-1, e.First)
	}
	return fmt.Sprintf("the header of block %d was pruned; headers begin with block %d", e.Height, e.First)
}

func (e *HeaderError) Unwrap() []error { return []error{e.Values, store.ErrNotFound} }

// CheckRetained returns a [*HeaderError] if the header of a block was pruned or skipped.
func CheckRetained(s *store.Store, height uint64) error {
	if height >= s.FirstBlock() {
		return nil
	}
	if gap, in := Headless(s).Around(height); in {
		lacking, _ := Lacking(s) // the next read will show what is wrong
		values, _ := lacking.With(gap.First, gap.Last).Around(height)
		return &HeaderError{Height: height, From: gap.First, First: gap.Last + 1, Values: GapError(values)}
	}
	return nil
}

// unlessPruned returns the error of a read, or a [*HeaderError] if that is the reason.
func unlessPruned(s *store.Store, height uint64, err error) error {
	if errors.Is(err, store.ErrNotFound) {
		return cmp.Or(CheckRetained(s, height), err)
	}
	return err
}

// ReadBlock reads a block. If there is none, the error is a [store.ErrNotFound].
func ReadBlock(s *store.Store, height uint64) (*ledger.Block, error) {
	record, err := s.Block(height)
	if err != nil {
		return nil, unlessPruned(s, height, fmt.Errorf("block %d: %w", height, err))
	}
	block, err := ledger.DecodeBlock(record)
	if err == nil && block.Header.Epoch != height {
		err = fmt.Errorf("the store gives block %d", block.Header.Epoch)
	}
	if err != nil {
		return nil, s.Corrupt(store.Corruption{Kind: store.KindBlock, Height: height}, err)
	}
	return block, nil
}

// HashAt returns the hash of a block in the store, or zero for height 0.
func HashAt(s *store.Store, height uint64) (h bft.Hash, err error) {
	if height == 0 {
		return h, nil
	}
	block, err := ReadBlock(s, height)
	if err != nil {
		return h, err
	}
	return block.Hash(), nil
}

// HasRoom reports whether a record that can be made again is worth storing. A disk without free space takes only so many small
// writes, and pruning needs them.
func HasRoom(s *store.Store) bool {
	room, _ := s.Room()
	return room > store.RoomNone
}

// ReadBatch reads a batch and checks that it is the one: a disk may give a whole
// record that is another.
func ReadBatch(s *store.Store, d bft.Hash) ([]byte, error) { return readBatch(s, 0, d) }

func readBatch(s *store.Store, height uint64, d bft.Hash) ([]byte, error) {
	data, err := s.TakenBatch(height, d)
	if err == nil && batch.Digest(data) != d {
		return nil, s.Corrupt(store.Corruption{Kind: store.KindBatch, Digest: d}, errors.New("the store gives bytes with another digest"))
	}
	return data, err
}

// ReadTaken reads a batch of a stored block. The error is a [store.ErrNotFound] only if it was pruned.
func ReadTaken(s *store.Store, height uint64, d bft.Hash) ([]byte, error) {
	data, err := readBatch(s, height, d)
	return data, ofBlock(s, height, d, err)
}

// LookTaken is [ReadTaken] with [store.Store.LookBatch].
func LookTaken(s *store.Store, height uint64, d bft.Hash, look func([]byte)) error {
	return ofBlock(s, height, d, s.LookTakenBatch(height, d, look))
}

// ofBlock returns the error for a batch of a stored block that cannot be read. Unless it was pruned, missing means corrupt.
func ofBlock(s *store.Store, height uint64, d bft.Hash, err error) error {
	c := store.Corruption{Kind: store.KindBatch, Height: height, Digest: d}
	if errors.Is(err, store.ErrCorrupt) {
		_ = s.Corrupt(c, err) // so that the status names the block
		return fmt.Errorf("block %d: %w", height, err)
	}
	if !errors.Is(err, store.ErrNotFound) {
		return err
	}
	if lacks, broken := Lacks(s, height); lacks || broken != nil {
		return cmp.Or(broken, err)
	}
	return s.Corrupt(c, errors.New("it is missing"))
}

// ReadNames reads the names of a block's values, and after them those that it carries on. Pruned blocks may have none.
func ReadNames(s *store.Store, block ledger.BlockHeader) ([]batch.Name, error) {
	raw, err := s.BlockNames(block.Epoch)
	if err != nil {
		return nil, err
	}
	names, err := SplitNames(raw)
	if err == nil && uint64(len(names)) < block.Values {
		if lacks, broken := Lacks(s, block.Epoch); broken != nil || lacks {
			return names, broken
		}
		err = fmt.Errorf("there are %d for %d values", len(names), block.Values)
	}
	if err != nil {
		return nil, s.Corrupt(store.Corruption{Kind: store.KindNames, Height: block.Epoch}, err)
	}
	return names, nil
}

// ReadCertificate reads the certificate of a block. If it has none of its own, the error is a [store.ErrNotFound].
func ReadCertificate(s *store.Store, height uint64) (ledger.Certificate, error) {
	var c ledger.Certificate
	data, err := s.Certificate(height)
	if err != nil {
		return c, unlessPruned(s, height, fmt.Errorf("certificate of block %d: %w", height, err))
	}
	if err := codec.Unmarshal(data, &c); err != nil {
		return c, s.Corrupt(store.Corruption{Kind: store.KindCertificate, Height: height}, err)
	}
	return c, nil
}

// readValues gives a block's values in order, without what it skipped.
func readValues(s *store.Store, block *ledger.Block) ([]batch.Value, error) {
	values := make([]batch.Value, 0, block.Header.Values)
	for _, t := range block.Batches {
		data, err := ReadTaken(s, block.Header.Epoch, t.Digest)
		if err != nil {
			return nil, err
		}
		for i, v := range batch.Values(data) {
			if !t.Skipped(i) {
				values = append(values, v)
			}
		}
	}
	return values, nil
}

// TakenNames checks a batch against what a block says of it, and returns the names of the values that the block took.
func TakenNames(data []byte, t ledger.Taken) (names []batch.Name, err error) {
	all, err := batch.Check(data)
	if err != nil || len(all) != int(t.Total) {
		return nil, fmt.Errorf("batch %s of %d values: %w", t.Digest.Short(), t.Total, errors.Join(batch.ErrMalformed, err))
	}
	for i, name := range all {
		if !t.Skipped(i) {
			names = append(names, name)
		}
	}
	return names, nil
}

// JoinNames returns the stored form of the names of values.
func JoinNames(names []batch.Name) []byte {
	all := make([]byte, 0, len(names)*len(batch.Name{}))
	for _, name := range names {
		all = append(all, name[:]...)
	}
	return all
}

// SplitNames undoes [JoinNames].
func SplitNames(all []byte) ([]batch.Name, error) {
	const size = len(batch.Name{})
	if len(all)%size != 0 {
		return nil, fmt.Errorf("%d bytes of names", len(all))
	}
	names := make([]batch.Name, len(all)/size)
	for i := range names {
		copy(names[i][:], all[i*size:])
	}
	return names, nil
}

// Digests returns the digests of the batches of a block.
func Digests(b *ledger.Block) []bft.Hash {
	list := make([]bft.Hash, len(b.Batches))
	for i, t := range b.Batches {
		list[i] = t.Digest
	}
	return list
}

// ReadMeta decodes a meta record into value, if the store has it.
func ReadMeta(s *store.Store, name string, value any) (known bool, err error) {
	data, err := RawMeta(s, name)
	if err == nil && data != nil {
		err = codec.Unmarshal(data, value)
	}
	return err == nil && data != nil, err
}

// RawMeta returns a meta record, or nil if there is none.
func RawMeta(s *store.Store, name string) ([]byte, error) {
	data, err := s.Meta(name)
	if errors.Is(err, store.ErrNotFound) {
		return nil, nil
	}
	return data, err
}

// ReadHeight reads a meta record that has a height; 0 if there is none.
func ReadHeight(s *store.Store, meta string) (uint64, error) {
	data, err := s.Meta(meta)
	switch {
	case errors.Is(err, store.ErrNotFound):
		return 0, nil
	case err != nil:
		return 0, err
	case len(data) != 8:
		return 0, fmt.Errorf("meta %q has %d bytes", meta, len(data))
	}
	return binary.BigEndian.Uint64(data), nil
}

// CheckLog checks that all blocks of a store are in the log. It checks the last block, which proves
// those before it, and the last block of each era.
func CheckLog(s *store.Store, rules ledger.Config) error {
	heights := []uint64{s.Height()}
	for _, t := range rules.Ended {
		heights = append(heights, min(t.Height, s.Height()))
	}
	for _, h := range heights {
		if h == 0 {
			continue
		}
		block, err := ReadBlock(s, h)
		if err == nil {
			err = rules.Check(block.Header)
		} else if errors.Is(err, ErrPruned) { // it is in a gap, and the last block is of a later era
			continue
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// SkipCheck finds out whether blocks of the first release say the truth about what they skipped. It reads the
// blocks before them, and their batches, in a store. It remembers what the next call can need.
type SkipCheck struct {
	Store *store.Store
	known ledger.Repeats
}

// Check checks a block whose batches are in the store, like all blocks before it. Most blocks prove what they
// skipped, and cost nothing. The errors are [ledger.ErrBlock], [ledger.ErrUnsure], and those of the store.
func (c *SkipCheck) Check(b *ledger.Block) error {
	height := b.Header.Epoch
	if !b.Unproved() {
		if height > c.known.Next()+ledger.RepeatBlocks {
			c.known = ledger.Repeats{} // it takes much memory
		}
		return nil
	}
	from := height - min(height-1, ledger.RepeatBlocks)
	if next := c.known.Next(); next < from || next > height {
		c.known = ledger.Repeats{}
	} else {
		from = next
	}
	for h := from; h < height; h++ {
		earlier, err := ReadBlock(c.Store, h)
		if err == nil {
			err = c.add(earlier)
		}
		if errors.Is(err, store.ErrNotFound) { // its values were pruned
			c.known = ledger.Repeats{}
		} else if err != nil && !errors.Is(err, ledger.ErrUnsure) {
			return err
		}
	}
	err := c.add(b)
	if err != nil && !errors.Is(err, ledger.ErrUnsure) {
		c.known = ledger.Repeats{}
	}
	return err
}

func (c *SkipCheck) add(b *ledger.Block) error {
	ids := make([][]batch.ValueID, len(b.Batches))
	for i, t := range b.Batches {
		data, err := ReadTaken(c.Store, b.Header.Epoch, t.Digest)
		if err != nil {
			return err
		}
		for _, v := range batch.Values(data) {
			ids[i] = append(ids[i], v.ID)
		}
	}
	return c.known.Add(b, ids)
}
