package offline

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/outcomes"
	"abad/internal/node/rollback"
	"abad/ledger"
	"abad/store"
)

// A store of the first release has the same blocks, batches, certificates and decisions as one of today. What
// its node said of open epochs is worth nothing any more: the protocol was another one. So a converted store is
// like one from a backup, and its node is silent until the log is reopened. The votes on open decisions stay,
// because the next era needs them.

const (
	// convertedMeta marks a converted store. It has the last block that was pruned before: nobody can tell the
	// names of the values up to there.
	convertedMeta = "converted"
	// convertBytes and convertBlocks limit what a conversion has in memory: batches and names that wait for the
	// disk. The ids of the latest blocks come on top, see [ledger.Repeats].
	convertBytes  = 8 << 20
	convertBlocks = 1024
	// convertPause is how often a conversion says how far it is.
	convertPause = 5 * time.Second
)

// Converted reports whether the first release has made a store, and which block was pruned last by then.
func Converted(s *store.Store) (pruned uint64, converted bool, err error) {
	converted, err = logstore.ReadMeta(s, convertedMeta, &pruned)
	return pruned, converted, err
}

// WithConversion returns the options to open any store of a node.
func WithConversion(o store.Options) store.Options {
	o.Convert = func(from, to *store.Store) error { return convert(from, to, o.Log) }
	return o
}

// convert copies the store of a node of the first release.
func convert(from, to *store.Store, log *slog.Logger) error {
	if log == nil {
		log = slog.Default()
	}
	pruned, err := logstore.Pruned(from)
	if err != nil {
		return err
	}
	c := conversion{from: from, to: to, pruned: pruned, skips: logstore.SkipCheck{Store: from}}
	said := time.Now()
	for h := uint64(1); h <= from.Height(); h++ {
		if err := c.copyBlock(h); err != nil {
			return err
		}
		if time.Since(said) > convertPause {
			said = time.Now()
			log.Info("converting the store", "blocks", h, "of", from.Height())
		}
	}
	if err := c.flush(); err != nil {
		return err
	}
	for p := range from.Pending() {
		data, err := logstore.ReadBatch(from, p.Digest)
		if err == nil {
			err = to.PutBatch(p.Digest, p.Author, data)
		}
		if err != nil {
			return err
		}
	}
	return errors.Join(outcomes.Convert(from, to), logstore.SetPruned(to, pruned), to.DropBatches(pruned), to.SetMeta(convertedMeta, codec.Marshal(pruned)), rollback.MarkForgotten(to))
}

// conversion collects blocks for the new store.
type conversion struct {
	from, to *store.Store
	pruned   uint64
	skips    logstore.SkipCheck

	blocks       []store.Block
	certificates []store.Certificate
	stored       []func() error // wait for the batches
	size         int            // of these and of the names, in bytes
}

func (c *conversion) copyBlock(height uint64) error {
	block, err := logstore.ReadBlock(c.from, height)
	if err != nil {
		return err
	}
	b := store.Block{Height: height, Record: block.Encode(), Taken: logstore.Digests(block)}
	if height > c.pruned {
		if b.Names, err = c.copyBatches(block); err == nil {
			err = c.skips.Check(block)
		}
		if c.pruned > 0 && errors.Is(err, ledger.ErrUnsure) {
			err = nil // our own disk has to do
		}
	}
	if err != nil {
		return fmt.Errorf("block %d: %w", height, err)
	}
	c.blocks = append(c.blocks, b)
	cert, err := c.from.Certificate(height)
	if err == nil {
		c.certificates = append(c.certificates, store.Certificate{Height: height, Data: cert})
	} else if !errors.Is(err, store.ErrNotFound) {
		return err
	}
	if c.size += len(b.Names); c.size < convertBytes && len(c.blocks) < convertBlocks {
		return nil
	}
	return c.flush()
}

// copyBatches copies the batches of a block, and returns the names of the values that it took.
func (c *conversion) copyBatches(block *ledger.Block) (names []byte, err error) {
	for _, t := range block.Batches {
		data, err := logstore.ReadBatch(c.from, t.Digest)
		if err != nil {
			return nil, err
		}
		taken, err := logstore.TakenNames(data, t)
		if err != nil {
			return nil, err
		}
		names = append(names, logstore.JoinNames(taken)...)
		c.stored, c.size = append(c.stored, c.to.QueueBatch(t.Digest, 0, data)), c.size+len(data)
	}
	return names, nil
}

func (c *conversion) flush() error {
	for _, stored := range c.stored {
		if err := stored(); err != nil {
			return err
		}
	}
	err := c.to.Commit(c.blocks, nil)
	if err == nil {
		err = c.to.PutCertificates(c.certificates)
	}
	c.blocks, c.certificates, c.stored, c.size = nil, nil, nil, 0
	return err
}
