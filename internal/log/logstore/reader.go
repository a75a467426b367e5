package logstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync/atomic"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/log/idindex"
	"abad/internal/protocol/chain"
	"abad/ledger"
	"abad/proof"
	"abad/seal"
	"abad/store"
)

// Reader reads the log in a store, and proves what is there. Nodes have one, and so do followers
// (package follow).
type Reader struct {
	conf      ReaderConfig
	onDemand  onDemandCertifier
	former    onDemandCertifier // for the beacons of earlier keys
	resigning turn              // see [Reader.ResignBeacons]
	absence   absence
	ids       *idindex.Index
	arrived   arrived
	carried   carried
	last      lastRead
	proving   chan struct{}               // limits the batches that are in memory for proofs
	proved    atomic.Pointer[provedIndex] // the last one, since readers prove a block's values one after another
}

type provedIndex struct {
	height uint64
	proof  []byte
}

// ReaderConfig describes a log. All fields are required, except for Want, SignBeacons and Filling.
type ReaderConfig struct {
	Store *store.Store
	Dir   string // of the store
	Log   *slog.Logger
	Keys  Keys         // of the cluster
	Links []proof.Link // from earlier keys to the present one; proofs bring them along
	// Height returns the last block for readers, and Certified the last one that has a certificate.
	// Wait waits until a condition on them holds.
	Height, Certified func() uint64
	Wait              func(ctx context.Context, holds func() bool) error
	// Want says that a reader needs a certificate that proves a block of the log. It does not wait. Nil: they come unasked.
	Want func(height uint64)
	// Certify returns a certificate for a block that only a later block's certificate proves. If that
	// is not possible now, the error is [ErrUncertified].
	Certify func(ctx context.Context, height uint64) (ledger.Certificate, error)
	// FormerBeacon gets the beacon of a kept block, or one of an earlier key, from others. The certificate has nothing else.
	FormerBeacon func(ctx context.Context, height uint64) (ledger.Certificate, error)
	// SignBeacons makes the beacons of some blocks by the present key with the shares of peers, or returns nil. The heights are in order.
	SignBeacons func(ctx context.Context, heights []uint64) map[uint64][]byte
	// Filling reports whether the values that the store lacks may be about to arrive. Lookups that need them are unsure meanwhile.
	Filling func() bool
	// Nameless says that the store keeps no names of the values that it lacks, like that of a follower.
	Nameless bool
}

// indexDir has the index of ids, within the directory of the store.
const indexDir = "ids"

// DropIndex deletes the index of ids in the directory of a new store, which may have values that the former one had not.
func DropIndex(dir string) error { return os.RemoveAll(filepath.Join(dir, indexDir)) }

// NewReader returns a reader. It finds values by their ids while [Reader.Index] runs.
func NewReader(conf ReaderConfig) *Reader {
	r := &Reader{
		conf: conf, arrived: arrived{ids: map[bft.Hash]batchIDs{}},
		onDemand: onDemandCertifier{store: conf.Store, certified: conf.Certified, early: map[uint64]ledger.Certificate{}},
		proving:  make(chan struct{}, max(2, runtime.GOMAXPROCS(0)/2)),
		former:   onDemandCertifier{gather: conf.FormerBeacon},
	}
	r.onDemand.gather = r.absence.watching(conf.Certify)
	r.ids = idindex.New(filepath.Join(conf.Dir, indexDir), indexed{r}, conf.Log)
	return r
}

// Height is the height of the last durable block.
func (r *Reader) Height() uint64 { return r.conf.Height() }

// WaitHeight waits until there is a block of this height.
func (r *Reader) WaitHeight(ctx context.Context, height uint64) error {
	return r.conf.Wait(ctx, func() bool { return r.Height() >= height })
}

// WaitCertificate waits until a certificate proves a block. It asks for one, even if ctx has ended.
func (r *Reader) WaitCertificate(ctx context.Context, height uint64) error {
	if r.conf.Want != nil && r.conf.Certified() < height {
		if err := r.WaitHeight(ctx, height); err != nil {
			return err
		}
		r.conf.Want(height)
	}
	return r.conf.Wait(ctx, func() bool { return r.conf.Certified() >= height })
}

// PublicKey is the key of the cluster, 96 bytes. It verifies proofs.
func (r *Reader) PublicKey() []byte { return r.conf.Keys.Present.Bytes() }

// KeyIn returns the public key that the cluster had in an era.
func (r *Reader) KeyIn(era uint64) []byte { return r.conf.Keys.In(era).Bytes() }

// Round returns the round of a block's beacon, and HeightOf the block of a round, see [Keys.Round].
func (r *Reader) Round(height uint64) uint64 { return r.conf.Keys.Round(height) }
func (r *Reader) HeightOf(round uint64) (height uint64, known bool) {
	return r.conf.Keys.HeightOf(round)
}

// Block returns a block, [ErrNotFound] or a [*HeaderError].
func (r *Reader) Block(height uint64) (*ledger.Block, error) {
	b, err := ReadBlock(r.conf.Store, height)
	return b, notFound(err)
}

// checkedBlock returns a block for a reader of its values. In a gap, nothing has confirmed which values it skipped. So there its
// root and its batches must show that.
func (r *Reader) checkedBlock(height uint64) (*ledger.Block, error) {
	inGap := r.checkHeld(height)
	b, err := r.Block(height)
	inGap = cmp.Or(inGap, r.checkHeld(height)) // a gap may have opened or closed meanwhile
	if err == nil && inGap != nil && (b.Unproved() || !fitsBatches(r.conf.Store, b)) {
		return nil, inGap
	}
	return b, err
}

// Values returns the values of a block in order. Each value is in the log only once. The errors are
// [ErrNotFound] and [ErrPruned].
func (r *Reader) Values(height uint64) ([]batch.Value, error) {
	block, err := r.checkedBlock(height)
	if errors.Is(err, store.ErrNotFound) && height > r.Height() && !r.Lacks(height) {
		return nil, err
	} else if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrCorrupt) {
		return nil, cmp.Or(r.checkHeld(height), err)
	} else if err != nil {
		return nil, err
	}
	v, err := readValues(r.conf.Store, block)
	if slices.ContainsFunc(v, isSealed) { // a block in a gap can have its batches already, but it gets no openings
		if err := r.checkHeld(height); err != nil {
			return nil, err
		}
	}
	return v, r.Missing(height, r.prunedOr(height, err))
}

func isSealed(v batch.Value) bool { return seal.Is(v.Payload) }

// Scan visits those values of a block whose payloads are wanted, with the number of their batch and their index in the
// block. It is for what few blocks have: it skips batches that are known to be plain, and a quick look at the others is much
// cheaper than reading. Only one batch is in memory at a time. The errors are those of [Reader.Values] and of visit.
func (r *Reader) Scan(height uint64, plain func(bft.Hash) bool, wanted func(payload []byte) bool, visit func(number int, index uint64, v batch.Value) error) error {
	block, err := r.checkedBlock(height)
	if err != nil {
		return err
	}
	for number, t := range chain.Batches(block) {
		if plain(t.Digest) {
			continue
		}
		some := false
		if err := LookTaken(r.conf.Store, height, t.Digest, func(data []byte) { some = HasAny(data, wanted) }); err != nil {
			return r.Missing(height, err)
		}
		if !some {
			continue
		}
		data, err := ReadTaken(r.conf.Store, height, t.Digest)
		if err != nil {
			return r.Missing(height, err)
		}
		for index, v := range chain.Kept(t, batch.Values(data)) {
			if wanted(v.Payload) {
				if err := visit(number, index, v); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// HasAny reports whether a checked batch has a payload that is wanted.
func HasAny(data []byte, wanted func(payload []byte) bool) bool {
	for _, v := range batch.Values(data) {
		if wanted(v.Payload) {
			return true
		}
	}
	return false
}

// Missing returns [ErrPruned] if a batch is missing because it was pruned.
func (r *Reader) Missing(height uint64, err error) error {
	if !errors.Is(err, store.ErrNotFound) {
		return err
	}
	return cmp.Or(r.checkHeld(height), notFound(err))
}

// checkHeld returns [ErrPruned] if the values of a block are pruned or skipped, and another error if that is unknown.
func (r *Reader) checkHeld(height uint64) error {
	lacking, err := Lacking(r.conf.Store)
	gap, in := lacking.Around(height)
	if err != nil || !in {
		return err
	}
	if skipped, _ := Skipped(r.conf.Store); r.filling() && skipped.Has(height) {
		return fillingError(gap)
	}
	return GapError(gap)
}

// prunedOr returns [ErrPruned] in place of a corruption if the values of the block are gone anyway. Its header may be beyond
// repair, and a reader of values must not wait for it.
func (r *Reader) prunedOr(height uint64, err error) error {
	if errors.Is(err, store.ErrCorrupt) {
		return cmp.Or(r.checkHeld(height), err)
	}
	return err
}

func (r *Reader) filling() bool { return r.conf.Filling != nil && r.conf.Filling() }

// fillingError is a [GapError] that may not last, and so also an [ErrUnsure].
type fillingError GapError

func (e fillingError) Error() string {
	return fmt.Sprintf("this node is still fetching the values of blocks up to %d", e.Last)
}

func (e fillingError) Unwrap() []error { return []error{GapError(e), ErrUnsure} }

func notFound(err error) error {
	if errors.Is(err, store.ErrNotFound) && !errors.Is(err, ErrPruned) {
		return errors.Join(ErrNotFound, err)
	}
	return err
}

// First is the block from which all have their values, or will have them. Earlier ones may too, see [Reader.Lacking].
func (r *Reader) First() uint64 {
	pruned, err := Pruned(r.conf.Store)
	if err != nil {
		return 1 // reading the blocks will show what is wrong
	}
	return pruned + 1
}

// Lacking returns the blocks whose values are not here.
func (r *Reader) Lacking() Ranges {
	lacking, _ := Lacking(r.conf.Store) // reading the blocks will show what is wrong
	return lacking
}

// Lacks reports whether a block is one of those.
func (r *Reader) Lacks(height uint64) bool { return r.Lacking().Has(height) }

// Describe sets what a status says about the blocks that are here. Node must be set.
func (r *Reader) Describe(s *api.Status) {
	list := func(set Ranges) (list []api.Range) {
		for _, r := range set {
			list = append(list, api.Range(r))
		}
		return list
	}
	lacking := r.Lacking()
	s.First, s.Unindexed, s.HeaderGaps = lacking.Last()+1, r.Unindexed(), list(Headless(r.conf.Store))
	if s.Node < 0 || lacking.Count() < lacking.Last() {
		s.Gaps = list(lacking)
	}
}

// Prove returns the value at a position in the log, with its proof. The error is [ErrNotFound] if
// there is no such value. It needs no peer once a certificate proves the block. Until then, the other errors are those of
// [Reader.Certificate].
func (r *Reader) Prove(ctx context.Context, height, index uint64) (batch.Value, *proof.Proof, error) {
	block, err := r.checkedBlock(height)
	if err != nil {
		return batch.Value{}, nil, r.prunedOr(height, err)
	}
	digest, record, ok := recordAt(block, index)
	if !ok {
		return batch.Value{}, nil, fmt.Errorf("%w: block %d has %d values", ErrNotFound, height, block.Header.Values)
	}
	e, later, err := r.endorse(ctx, height)
	if err != nil {
		return batch.Value{}, nil, r.prunedOr(height, err)
	}
	r.proving <- struct{}{}
	defer func() { <-r.proving }()
	data, err := ReadTaken(r.conf.Store, height, digest)
	if err != nil {
		return batch.Value{}, nil, r.Missing(height, err)
	}
	if isSealed(batch.At(data, record)) { // see [Reader.Values]
		if err := r.checkHeld(height); err != nil {
			return batch.Value{}, nil, err
		}
	}
	p, err := proof.New(block, e.Certificate, data, record)
	p.Headers, p.Links, p.Key, p.Endorsement = e.Headers, e.Links, e.key.Bytes(), later
	return batch.At(data, record), &p, err
}

// ProveIndex returns the proof of the indexes in a block, see [proof.NewIndex]. The errors are those of [Reader.Values].
func (r *Reader) ProveIndex(height uint64) ([]byte, error) {
	if last := r.proved.Load(); last != nil && last.height == height {
		return last.proof, nil
	}
	block, err := r.checkedBlock(height)
	if err != nil {
		return nil, err
	}
	indexProof, err := proof.NewIndex(block, func(d bft.Hash, look func([]byte)) error { return LookTaken(r.conf.Store, height, d, look) })
	if err == nil {
		r.proved.Store(&provedIndex{height, indexProof})
	}
	return indexProof, r.Missing(height, err)
}
