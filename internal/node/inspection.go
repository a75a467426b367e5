package node

import (
	"context"
	"errors"
	"fmt"
	"io"

	"abad/batch"
	"abad/bft"
	"abad/internal/logstore"
	"abad/store"
)

// Report is the result of [Inspect].
type Report struct {
	Height      uint64   `json:"height"`
	Hash        bft.Hash `json:"hash"`
	Certified   uint64   `json:"certified"`   // the last block with a certificate, which also proves all earlier blocks
	Uncertified uint64   `json:"uncertified"` // blocks after that one
	Pruned      uint64   `json:"pruned"`      // the payload of blocks up to here was deleted
	Journals    []uint64 `json:"journals"`    // epochs in progress
	Decisions   int      `json:"decisions"`   // open decisions with a journal
	Pending     int      `json:"pending"`     // batches that are in no block
	PendingSize int64    `json:"pending_bytes"`
	Size        int64    `json:"bytes"`  // on the disk
	Silent      bool     `json:"silent"` // the store was lost once, and the node still has to be silent
	Values      uint64   `json:"values"`
	Problems    []string `json:"problems"`
}

// maxProblems is when to stop: such a store is lost anyway.
const maxProblems = 20

// Inspect checks the whole store of a node that is not running: the chain of blocks, the
// certificates, and the digests of all batches. keys are those of the cluster. Inspect calls
// progress after each block. When ctx ends, it closes the store and returns the cause.
func Inspect(ctx context.Context, dir string, keys logstore.Keys, progress func(done, of uint64)) (Report, error) {
	s, err := store.Open(dir, withConversion(store.Options{}))
	if err != nil {
		return Report{}, err
	}
	r, err := inspect(ctx, s, keys, progress)
	return r, errors.Join(err, s.Close())
}

// discardUntil is a writer without a file, until ctx ends.
type discardUntil struct{ context.Context }

func (n discardUntil) Write(p []byte) (int, error) { return len(p), n.Err() }

func inspect(ctx context.Context, s *store.Store, keys logstore.Keys, progress func(done, of uint64)) (r Report, err error) {
	r.Height, r.Certified = s.Height(), s.Certified()
	r.Uncertified = r.Height - r.Certified
	if r.Pruned, err = logstore.Pruned(s); err != nil {
		return r, err
	}
	if r.Size, err = s.Size(); err != nil {
		return r, err
	}
	// A backup also reads the records that the checks below do not cover.
	if err := s.Backup(discardUntil{ctx}); ctx.Err() != nil {
		return r, context.Cause(ctx)
	} else if err != nil {
		r.problem("%v", err)
	}
	p, known, err := readPast(s)
	if err != nil {
		return r, err
	}
	r.Silent = r.Height > 0 && !known || p.Silent > r.Height
	for _, e := range s.Epochs() {
		if e >= firstTopic {
			r.Decisions++
		} else {
			r.Journals = append(r.Journals, e)
		}
	}
	for p := range s.Pending() {
		r.Pending++
		r.PendingSize += int64(p.Size)
		r.checkBatch(s, p.Digest, "pending")
	}
	for h := uint64(1); h <= r.Height && len(r.Problems) < maxProblems; h++ {
		if ctx.Err() != nil {
			return r, context.Cause(ctx)
		}
		r.checkBlock(s, keys, h)
		if progress != nil {
			progress(h, r.Height)
		}
	}
	return r, nil
}

func (r *Report) problem(format string, args ...any) {
	r.Problems = append(r.Problems, fmt.Sprintf(format, args...))
}

func (r *Report) checkBlock(s *store.Store, keys logstore.Keys, h uint64) {
	block, err := logstore.ReadBlock(s, h)
	if err != nil {
		r.problem("%v", err)
		r.Hash = bft.Hash{}
		return
	}
	if block.Header.Epoch != h || !r.Hash.IsZero() && block.Header.Previous != r.Hash {
		r.problem("block %d does not follow block %d", h, h-1)
	}
	r.Hash = block.Hash()
	r.Values += block.Header.Values
	cert, err := logstore.ReadCertificate(s, h)
	switch {
	case errors.Is(err, store.ErrNotFound): // a later certificate proves it, or will
	case err != nil:
		r.problem("%v", err)
	default:
		if err := keys.In(block.Header.Era).VerifyAll(keys.Messages(h, r.Hash), [][]byte{cert.Block, cert.Beacon}); err != nil {
			r.problem("certificate of block %d: %v", h, err)
		}
	}
	if h > r.Pruned {
		for _, t := range block.Batches {
			r.checkBatch(s, t.Digest, fmt.Sprintf("block %d", h))
		}
	}
}

func (r *Report) checkBatch(s *store.Store, d bft.Hash, of string) {
	data, err := s.Batch(d)
	if err == nil && batch.Digest(data) != d {
		err = errors.New("its bytes have another digest")
	}
	if err == nil {
		_, err = batch.Check(data)
	}
	if err != nil {
		r.problem("%s: batch %s: %v", of, d.Short(), err)
	}
}

// Restore creates a store in dir from a backup. The backup does not contain what the node has said
// since. So the node is silent at first, as after the loss of its store.
func Restore(dir string, backup io.ReadSeeker) error {
	return restoreStore(dir, store.Options{}, backup)
}

// Restore creates the store of a node from a backup of it. A backup of another node is an
// [store.ErrIdentity]. Only Self, Cluster, Former and Dir matter.
func (c Config) Restore(backup io.ReadSeeker) error {
	return restoreStore(c.Dir, c.storeOptions(store.Options{}), backup)
}

func restoreStore(dir string, o store.Options, backup io.ReadSeeker) error {
	return store.Restore(dir, withConversion(o), backup, markForgotten)
}
