package logstore

import (
	"fmt"

	"abad/batch"
	"abad/bft"
	"abad/ledger"
)

// Cursor reads single values by their positions. It keeps the last block and the last batch.
type Cursor struct {
	reader  *Reader
	lacking Ranges
	block   *ledger.Block
	digest  bft.Hash
	data    []byte
	work    int
}

// NewCursor returns one for a few reads.
func (r *Reader) NewCursor() *Cursor { return &Cursor{reader: r, lacking: r.Lacking()} }

// Work returns how many bytes of batches were read.
func (c *Cursor) Work() int { return c.work }

// At returns a value, which shares memory with its batch. The errors are those of [Reader.Values].
func (c *Cursor) At(height, index uint64) (v batch.Value, err error) {
	if gap, in := c.lacking.Around(height); in {
		return v, GapError(gap)
	}
	if c.block == nil || c.block.Header.Epoch != height {
		if c.block, err = c.reader.Block(height); err != nil {
			return v, err
		}
	}
	digest, record, ok := recordAt(c.block, index)
	if !ok {
		return v, fmt.Errorf("%w: block %d has %d values", ErrNotFound, height, c.block.Header.Values)
	}
	if c.data == nil || c.digest != digest {
		if c.data, err = ReadTaken(c.reader.conf.Store, height, digest); err != nil {
			return v, c.reader.Missing(height, err)
		}
		c.digest, c.work = digest, c.work+len(c.data)
	}
	return batch.At(c.data, record), nil
}
