// Package offline works on the store of a node that does not run: it inspects, restores and converts it, checks that it fits an
// era, and asks the peers whether they can replace it. Package node also uses it to open a store. It keeps no state and no
// goroutine between calls. It may call head and peers, and rollback, transfer and outcomes for the records that these own.
package offline

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"abad/bft"
	"abad/internal/log/beacons"
	"abad/internal/log/logstore"
	"abad/internal/log/repair"
	"abad/internal/node/outcomes"
	"abad/internal/node/rollback"
	"abad/internal/node/transfer"
	"abad/ledger"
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

	PrunedHeaders uint64 `json:"pruned_headers,omitempty"` // the headers of blocks up to here were deleted, and Values leaves them out
}

// maxProblems is when to stop.
const maxProblems = 1000

// Inspect checks the whole store of a node that is not running, as a scrub
// does. keys are those of the cluster. Inspect calls
// progress after each block. When ctx ends, it closes the store and returns the cause.
func Inspect(ctx context.Context, dir string, keys logstore.Keys, progress func(done, of uint64)) (Report, error) {
	s, err := store.Open(dir, WithConversion(store.Options{ReadOnly: true}))
	if err != nil {
		return Report{}, err
	}
	r, err := InspectStore(ctx, s, keys, progress)
	return r, errors.Join(err, s.Close())
}

// InspectStore is [Inspect] for an open store.
func InspectStore(ctx context.Context, s *store.Store, keys logstore.Keys, progress func(done, of uint64)) (r Report, err error) {
	r.Height, r.Certified = s.Height(), s.Certified()
	r.Uncertified, r.PrunedHeaders = r.Height-r.Certified, s.FirstBlock()-1
	if r.Pruned, err = logstore.Pruned(s); err != nil {
		return r, err
	}
	if r.Size, err = s.Size(); err != nil {
		return r, err
	}
	if err := s.Verify(ctx.Err); ctx.Err() != nil {
		return r, context.Cause(ctx)
	} else if err != nil {
		r.problem("%v", err)
	}
	if notes := len(slices.DeleteFunc(s.Corruptions(), func(c store.Corruption) bool { return c.Kind != store.KindNote })); notes > 0 {
		r.problem("corrupt openings or beacons in the directory notes: %d", notes)
	}
	p, known, err := rollback.ReadPast(s)
	if err != nil {
		return r, err
	}
	r.Silent = r.Height > 0 && !known || p.Silent > r.Height
	for _, e := range s.Epochs() {
		if e >= outcomes.FirstJournal {
			r.Decisions++
		} else {
			r.Journals = append(r.Journals, e)
		}
	}
	for p := range s.Pending() {
		r.Pending++
		r.PendingSize += int64(p.Size)
		if _, err := logstore.ReadBatch(s, p.Digest); err != nil {
			r.problem("pending: %v", err)
		}
	}
	var block *ledger.Block
	headless, done := logstore.Headless(s), uint64(0)
	for h := r.Height; h > 0 && len(r.Problems) < maxProblems; h = headless.Previous(h - 1) {
		if ctx.Err() != nil {
			return r, context.Cause(ctx)
		}
		var defects []error
		if block, defects = repair.Check(s, keys, h, block); block != nil {
			if r.Values += block.Header.Values; h == r.Height {
				r.Hash = block.Hash()
			}
		}
		for _, err := range defects {
			r.Problems = append(r.Problems, strings.Split(err.Error(), "\n")...)
		}
		if done++; progress != nil {
			progress(done, r.Height-headless.Count())
		}
	}
	return r, nil
}

func (r *Report) problem(format string, args ...any) {
	r.Problems = append(r.Problems, fmt.Sprintf(format, args...))
}

// Restore creates a store in dir from a backup. The backup does not contain what the node has said
// since. So the node is silent at first, as after the loss of its store. It believes the backup when its peers have confirmed it.
func Restore(dir string, o store.Options, backup io.ReadSeeker) error {
	return store.Restore(dir, WithConversion(o), backup, rollback.MarkForgotten, transfer.MarkRestored, beacons.Forget, func(*store.Store) error { return logstore.DropIndex(dir) })
}

// AcceptBackup makes a node believe its store without its peers, and reports whether that was an unconfirmed backup.
func AcceptBackup(dir string) (was bool, err error) {
	if there, err := store.Exists(dir); !there || err != nil {
		return false, err
	}
	s, err := store.Open(dir, WithConversion(store.Options{}))
	if err != nil {
		return false, err
	}
	was = errors.Is(transfer.Needed(s), transfer.ErrUnconfirmed)
	return was, errors.Join(transfer.Accept(s), s.Close())
}
