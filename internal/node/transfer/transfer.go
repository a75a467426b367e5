package transfer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/logstore"
	"abad/internal/node/catchup"
	"abad/internal/node/head"
	"abad/internal/node/mempool"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/ledger"
	"abad/store"
)

// Causes of a halt that [Transfer.Complete] ends.
var (
	ErrPruned      = errors.New("its peers have pruned the blocks that it lacks")
	ErrUnconfirmed = errors.New("its store is a backup that its peers have not confirmed yet")
)

// errFalseStore says that a store has what its peers contradict.
var errFalseStore = errors.New("the store is not a copy of this cluster's log")

const (
	// ledgerPart is the name of [memory].
	ledgerPart = "ledger"
	// markMeta has the [mark].
	markMeta = "transfer"
	// unseenMeta has the result of [Unseen].
	unseenMeta = "unseen"
	// lookPause is how often a node that is behind asks whether its peers still have the next block.
	lookPause = 500 * time.Millisecond
	// progressPause is how often the log says how far a transfer is.
	progressPause = 5 * time.Second
	// longFailure is for how long attempts fail until the node counts as blocked.
	longFailure = time.Minute
	// linksDue is how long after its start a node has its links. Until then the log does not complain of too few peers.
	linksDue = 5 * time.Second
)

// mark says that the node must not use its store before a transfer is complete.
type mark struct {
	From    uint64 `cbor:"0,keyasint,omitempty"` // the last block that the store had
	Begun   bool   `cbor:"1,keyasint,omitempty"` // otherwise it is a restored backup, as yet unchanged
	Refused string `cbor:"2,keyasint,omitempty"` // why the store must be replaced
}

func (m mark) write(s *store.Store) error { return s.SetMeta(markMeta, codec.Marshal(m)) }

// Needed returns why a store cannot be used as it is: [ErrPruned], [ErrUnconfirmed], or a [store.ErrDamaged] if it must be replaced.
func Needed(s *store.Store) error {
	var m mark
	switch marked, err := logstore.ReadMeta(s, markMeta, &m); {
	case !marked:
		return err
	case m.Refused != "":
		return fmt.Errorf("%w: %s", store.ErrDamaged, m.Refused)
	case m.Begun:
		return ErrPruned
	}
	return ErrUnconfirmed
}

// Unseen returns the last block whose batches a transfer may have left out.
func Unseen(s *store.Store) (height uint64, err error) {
	_, err = logstore.ReadMeta(s, unseenMeta, &height)
	return height, err
}

// Config is what a [Transfer] needs.
type Config struct {
	Peers   peers.Peers
	Head    *head.Head
	Store   *store.Store
	CatchUp *catchup.Syncer
	Keys    logstore.Keys
	Retain  logstore.Retention
	Epochs  int
	Dir     string // for snapshots
	Log     *slog.Logger

	// Parts has the derived state besides the ledger's, by names that never change.
	Parts map[string]Part
	// Believable reports whether a meta record of a backup proves itself, see [logstore.Believable].
	Believable func(name string, data []byte) bool
	// Stranded returns a block that the store has, and that one of the Parts will never be able to read; 0: there is none.
	Stranded func() uint64
	// Unsealed is [unseal.Unsealer.Height].
	Unsealed func() uint64
	// RestoreFrom is [ledger.Machine.RestoreFrom].
	RestoreFrom func(height uint64) uint64
}

// Transfer gets a node's state from its peers, and serves its own. Only one of Watch, Bypass and Complete runs at a time.
type Transfer struct {
	*Server
	conf  Config
	peers peers.Peers
	store *store.Store
	names []string // of the parts, sorted

	search  search
	fetched *manifest // by Watch, for Complete

	mu         sync.Mutex
	progress   Progress
	logged     time.Time
	failing    time.Time // since when all attempts have failed; zero: the last one has not
	complaints pace.Throttle[string]
}

// New serves [peers.AskSnapshot] and [peers.AskChunk].
func New(conf Config) *Transfer {
	parts := map[string]Part{ledgerPart: memory{conf}}
	maps.Copy(parts, conf.Parts)
	return &Transfer{
		Server: newServer(conf, parts), conf: conf, peers: conf.Peers, store: conf.Store, names: slices.Sorted(maps.Keys(parts)),
		complaints: pace.Throttle[string]{Period: time.Hour},
	}
}

// Progress is how a transfer is doing.
type Progress struct {
	Doing   string
	Blocked string // why it cannot go on, and what the operator can do
	Stuck   bool   // f peers have lost their stores too
}

// Progress is safe for concurrent use.
func (t *Transfer) Progress() Progress {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.progress
}

func (t *Transfer) report(format string, args ...any) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.failing.IsZero() {
		t.progress = Progress{}
	}
	if t.progress.Doing = fmt.Sprintf(format, args...); time.Since(t.logged) > progressPause {
		t.logged = time.Now()
		t.conf.Log.Info("state transfer: " + t.progress.Doing)
	}
}

// failed takes the error of an attempt, and reports whether the next one may succeed.
func (t *Transfer) failed(err error) (again bool) {
	why, is := errors.AsType[blocked](err)
	again = is || errors.Is(err, errAgain) || errors.Is(err, catchup.ErrUnconfirmed) || errors.Is(err, catchup.ErrDropped) ||
		errors.Is(err, logstore.ErrUncertified) || errors.Is(err, store.ErrCorrupt) || t.unreadable(err)
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case !again || is:
		t.failing = time.Time{}
	case t.failing.IsZero():
		t.failing = time.Now()
	case time.Since(t.failing) > longFailure:
		why, is = blocked{text: fmt.Sprintf("its attempts keep failing (%v): check the logs of its peers, and the connections to them", err)}, true
	}
	if is && time.Since(t.conf.Head.Created()) > linksDue {
		if due, _ := t.complaints.Allow(why.text, time.Now()); due {
			t.conf.Log.Error("this node cannot recover", "why", why.text)
		}
	}
	t.progress.Blocked, t.progress.Stuck = why.text, why.stuck
	return again
}

// Watch returns [ErrPruned] when the node needs a transfer, and has the snapshot for it. Until then the node goes on, because
// some peer may yet supply the blocks.
func (t *Transfer) Watch(ctx context.Context) error {
	t.discard()
	for pause, last := lookPause, t.store.Height(); pace.Sleep(ctx, pause) == nil; last = t.store.Height() {
		var err error
		if pause = lookPause; t.behind(last) && t.cutOff(ctx) {
			if t.fetched, err = t.fetch(ctx, t.store.Height()+1); err == nil {
				return ErrPruned
			}
			if errors.Is(err, catchup.ErrFork) {
				return fmt.Errorf("%w: %w", ledger.ErrDiverged, err)
			}
			if errors.Is(err, errAgain) {
				pause = t.peers.Trips(1)
			}
		} else if block := t.conf.Stranded(); block > 0 {
			if t.fetched, err = t.fetchParts(ctx, block); err == nil {
				return ErrPruned
			}
		}
		if !t.failed(err) && err != nil {
			return err
		}
	}
	return nil
}

// behind reports whether the node lacks more than the blocks in progress, or has got none of them since it had this height.
func (t *Transfer) behind(before uint64) bool {
	height := t.store.Height()
	return height < t.conf.Keys.Ended.Last().Height || t.peers.Positions.FarAheadOf(height, t.conf.Epochs) ||
		height == before && t.peers.Positions.Credible().Certified > height
}

// cutOff reports whether a correct peer has pruned the next block, or nobody else claims to have it. Otherwise a correct one has it.
func (t *Transfer) cutOff(ctx context.Context) bool {
	next, enough := t.store.Height()+1, t.peers.Quorum.Amplify()
	lacking := func(p poll) int { return p.count(func(a peers.SnapshotAnswer) bool { return a.Lacks }) }
	p := t.poll(ctx, 0, func(p poll) bool { return lacking(p) >= enough })
	having := len(p.older) + p.count(func(a peers.SnapshotAnswer) bool { return a.Height >= next && !a.Lacks })
	return lacking(p) >= enough || lacking(p) > 0 && having == 0 || t.conf.CatchUp.Gone()
}

// Complete makes the store of a halted node whole. It keeps trying until ctx ends or the store fails. Afterwards the node must be
// opened again, and [Needed] says whether the store has turned out to be false.
func (t *Transfer) Complete(ctx context.Context) (err error) {
	for pauses := (pace.Backoff{Min: 10 * time.Millisecond, Max: retry.Hold}); pauses.Wait(ctx) == nil; {
		if err = t.attempt(ctx); !t.failed(err) {
			break
		}
		t.fetched = nil
	}
	if errors.Is(err, errFalseStore) || errors.Is(err, catchup.ErrFork) {
		t.discard()
		return mark{Refused: err.Error()}.write(t.store)
	}
	return cmp.Or(context.Cause(ctx), err)
}

func (t *Transfer) attempt(ctx context.Context) (err error) {
	m := mark{From: t.store.Height()}
	marked, err := logstore.ReadMeta(t.store, markMeta, &m)
	if err != nil {
		return err
	}
	if m.Begun {
		t.fetched = t.interrupted()
	}
	if t.fetched != nil && t.fetched.PartsOnly {
		return t.installParts(m)
	}
	if m.Begun && !t.conf.Retain.All() && !hasRoom(t.store) { // the pruner does not run, and these are the oldest values
		if err := cmp.Or(logstore.SetPruned(t.store, m.From), t.store.DropBatches(m.From)); err != nil {
			return err
		}
	}
	if t.fetched == nil && t.store.Height() > 0 {
		if t.fetched, err = t.fetch(ctx, t.store.Height()); err != nil {
			return err
		}
	}
	if !marked && t.fetched.Height <= t.store.Height() { // it has caught up meanwhile
		return nil
	}
	if marked && !m.Begun {
		if err := t.confirmBackup(ctx); err != nil {
			return err
		}
	}
	if t.fetched != nil { // otherwise the log is empty, and so is the state
		if err := t.install(m); err != nil {
			return err
		}
	}
	t.conf.Log.Info("state transfer is complete", "height", t.store.Height())
	if err := t.store.DropMeta(markMeta); err != nil {
		return err
	}
	t.discard()
	return t.store.Trim(t.store.Height()) // only now, because a repeated settle needs the journal
}

// begin commits the node to the snapshot that it has fetched.
func (t *Transfer) begin(m mark) error {
	height := t.fetched.Height
	t.report("installing the state after block %d", height)
	m.Begun = true
	records := []store.Meta{{Name: markMeta, Data: codec.Marshal(m)}, {Name: receivedMeta, Data: codec.Marshal(t.fetched)}}
	if height > m.From {
		records = append(records, store.Meta{Name: unseenMeta, Data: codec.Marshal(height)})
	}
	return t.store.SetMetas(records)
}

// install adds the snapshot to the store. Each step can be repeated, and none needs a peer.
func (t *Transfer) install(m mark) error {
	if err := t.begin(m); err != nil {
		return err
	}
	if err := mempool.SetAside(t.store, m.From); err != nil {
		return err
	}
	if err := t.unpack(t.fetched); err != nil {
		return fmt.Errorf("install the snapshot of block %d: %w", t.fetched.Height, err)
	}
	if err := t.conf.CatchUp.ExpectValues(); err != nil {
		return err
	}
	return t.settle(m.From)
}

// settle deals with what the node had under way when its log ended with block from.
func (t *Transfer) settle(from uint64) error {
	past, _, err := rollback.ReadPast(t.store)
	if err != nil {
		return err
	}
	said := max(past.Silent, from+uint64(t.conf.Epochs), t.conf.Keys.Ended.Last().Height) // the last epoch with a header that it can know of
	for _, epoch := range t.store.Epochs() {
		if epoch <= t.store.Height() { // it may have voted ahead
			said = max(said, epoch)
		}
	}
	for h := max(from+1, t.conf.RestoreFrom(t.store.Height())); h <= t.store.Height(); h++ {
		block, err := logstore.ReadBlock(t.store, h)
		if err == nil && h > said && slices.Contains(block.Header.Accepted, t.peers.Self) {
			said, err = t.store.Height(), rollback.MarkForgotten(t.store)
		}
		for i := 0; err == nil && i < len(block.Batches); i++ {
			if d := block.Batches[i].Digest; t.store.IsPending(d) {
				err = t.store.DropBatch(d)
			}
		}
		if err != nil {
			return err
		}
	}
	if from+1 < t.conf.RestoreFrom(t.store.Height()) { // an earlier block may have any of them, and peers would not vouch for it again
		return dropPending(t.store)
	}
	return nil
}

func dropPending(s *store.Store) error {
	for p := range s.Pending() {
		if err := s.DropBatch(p.Digest); err != nil {
			return err
		}
	}
	return nil
}
