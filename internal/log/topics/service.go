// Package topics computes the topics from the blocks, at nodes and followers alike. It runs behind the log, which never waits
// for it.
//
//	state.go     the rule, and how the index grows; index.go reads it, and database.go stores it
//	files.go     what LevelDB may take for damage; torn.go finds the end of a write that has failed
//	garbage.go   deletes the nodes of old versions
//	service.go   opens the index, and says what may be pruned; applier.go feeds it the blocks
//	append.go    the door for new entries; verified.go remembers those that have passed
//	reads.go     pages, receipts and lists for clients
//	heads.go     gets the cluster's signature of the root
//	rebuild.go   the way back from a damaged index, by its own records; aside.go keeps and reads it
//	recovery.go  the way back without those records: from any peer, or from a backup
//	current.go   the values that outlive pruning; keeper.go copies them from the log, and supply.go from peers and backups
//	salvage.go   what is left of them after damage
//
// Each entry with a good signature gets a record in the journal, whether it counts or not, and all else follows from that
// list. The signed root covers it. So a copy that lacks blocks takes records from anybody, and needs no snapshot.
package topics

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/proof"
	"abad/store"
	"abad/topic"
)

const (
	// indexDir is within the directory of the store.
	indexDir = "topics"
	// checkpointMeta has the [checkpoint]. It is written after each flush, and after checkpointStep blocks without entries.
	checkpointMeta = "topics"
	checkpointStep = 256
	// quietTrouble is how long trouble lasts until the log has it.
	quietTrouble = 10 * time.Second
	// quotaPause is how long a quota counts as used up after a write has met it.
	quotaPause = time.Minute
)

// Config is what a [Service] needs.
type Config struct {
	Store   *store.Store
	Reader  *logstore.Reader
	Dir     string // of the store
	Cluster bft.Hash
	Keys    logstore.Keys
	Links   []proof.Link
	Log     *slog.Logger
	// Stopped is the error of reads once [Service.Run] has returned.
	Stopped error
	// Plain reports whether a batch is known to have no entries.
	Plain func(bft.Hash) bool
	// Certify has the members sign a head. It is nil for a follower.
	Certify func(context.Context, proof.TopicHead) (certificate []byte, err error)
	// Ask has one of the Peers call [Service.Answer]. It need not check the answer.
	Peers []bft.ID
	Ask   func(context.Context, bft.ID, Request) (Answer, error)
	// Trip returns the round trip to the Peers. Nil: their time for an answer is fixed.
	Trip func() time.Duration
	// Faulty is how many of the Peers may never answer.
	Faulty int
	// AskValues has one of the Peers call [Service.Values]. It need not check the answer.
	AskValues func(context.Context, bft.ID, []uint64) ([][]byte, error)
	// PruneCurrent lets the current values go with their blocks.
	PruneCurrent bool
}

// checkpoint says that the journal has so many records after a block, and that they are durable. It is in the store, so that a log
// without entries needs no database, and the loss of one is noticed.
type checkpoint struct {
	Height  uint64 `cbor:"0,keyasint"`
	Records uint64 `cbor:"1,keyasint,omitempty"`
}

// view is the topics after a block.
type view struct {
	state *state // only its index and oldest
	version
	height          uint64
	versions, since uint64 // see [progress]
	unchecked       bool   // see [progress]
	fail            context.CancelCauseFunc
}

// Service has the topics of a node or a follower. It is safe for concurrent use.
type Service struct {
	conf    Config
	changed pace.Broadcast // of what mu guards
	wanted  chan struct{}  // capacity 1: somebody waits for a newer head
	scrub   chan struct{}  // capacity 1
	sweep   chan struct{}  // capacity 1: the keeper has work
	door    chan struct{}  // has a token for each request whose signatures are being verified
	present string         // the cluster's key

	verified verified
	refuted  refutations // only Run uses it

	mu         sync.Mutex
	shown      *view // nil while there is none
	durable    checkpoint
	head       *keptHead
	attempts   uint64    // to get one
	absent     bool      // the last one has failed
	failing    time.Time // since when they fail
	turn       int       // among the peers
	stopped    bool
	trouble    error
	since      time.Time // of the trouble
	rebuilding error     // how far a new index has got; nil once it is as far as the old one
	fetching   bool      // records, from peers
	fetched    uint64    // how many it has meanwhile
	nowhere    bool      // every peer has said that it lacks them too, though it may have stopped since
	forgone    bool      // all peers but f have long answered without them, so readiness no longer waits
	known      uint64    // the journal has at least so many records
	offered    uint64    // a peer has offered the records up to this block, and there was no room
	refused    time.Time // when a write last met a quota
	keeping    keeping

	saving    sync.Mutex
	saved     checkpoint
	savedHead uint64 // the stored head is of this block or a later one
}

// New reads nothing yet, see [Service.Run].
func New(conf Config) *Service {
	s := &Service{conf: conf, wanted: make(chan struct{}, 1), scrub: make(chan struct{}, 1), door: make(chan struct{}, max(1, runtime.GOMAXPROCS(0)/2))}
	s.nowhere, s.sweep = len(conf.Peers) == 0, make(chan struct{}, 1)
	if s.Enabled() == nil {
		s.present = conf.Keys.Present.String()
	}
	return s
}

// Enabled returns [topic.ErrOldRules] or nil.
func (s *Service) Enabled() error {
	if s.conf.Keys.Rules < topic.Rules {
		return topic.ErrOldRules
	}
	return nil
}

// lastWithout returns the last block of the protocol versions without topics.
func (s *Service) lastWithout() (height uint64) {
	for i, end := range s.conf.Keys.Ended {
		if s.conf.Keys.RulesIn(uint64(i+1)) < topic.Rules {
			height = end.Height
		}
	}
	return height
}

func (s *Service) update(change func()) {
	s.mu.Lock()
	change()
	s.mu.Unlock()
	s.changed.Signal()
}

// Run follows the log until ctx ends. Whatever fails, it tries again: the node does not stop for its topics.
func (s *Service) Run(ctx context.Context) {
	if s.Enabled() != nil {
		return
	}
	defer s.update(func() { s.stopped = true })
	var keeper sync.WaitGroup
	defer keeper.Wait()
	keeper.Go(func() { s.keepValues(ctx) })
	for pauses := (pace.Backoff{Min: 20 * time.Millisecond, Max: 30 * time.Second}); ; {
		began, err := time.Now(), s.runOpen(ctx)
		if ctx.Err() != nil {
			return
		}
		if errors.Is(err, errDamaged) {
			s.conf.Log.Warn("building the index of topics again", "why", err)
			err = cmp.Or(s.discard(err), err)
		}
		s.noteRefusal(err)
		if s.report(err); time.Since(began) > pauses.Max {
			pauses.Reset()
		}
		if pauses.Wait(ctx) != nil {
			return
		}
	}
}

// runOpen opens the database, and uses it until something fails.
func (s *Service) runOpen(ctx context.Context) error {
	var saved checkpoint
	if _, err := logstore.ReadMeta(s.conf.Store, checkpointMeta, &saved); err != nil {
		return err
	}
	s.saving.Lock()
	s.saved = saved
	s.saving.Unlock()
	s.update(func() { s.known, s.durable = max(s.known, saved.Records), saved }) // a full disk is pruned even if the database does not open
	st, err := openState(filepath.Join(s.conf.Dir, indexDir))
	if err != nil {
		return err
	}
	defer st.close()
	var tasks sync.WaitGroup
	defer tasks.Wait()
	open, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	defer s.update(func() { s.shown, s.fetching = nil, false })
	a := &applier{Service: s, st: st, fail: fail, flushed: time.Now()}
	if err := a.resume(ctx, saved); err != nil {
		return err
	}
	tasks.Go(func() { s.keepHead(open) })
	tasks.Go(func() { fail(s.keepScrubbing(open, st.index)) })
	err = a.run(open)
	if err == nil && ctx.Err() != nil && st.size > 0 {
		_ = a.save() // or the next start applies some blocks again
	}
	if err = cmp.Or(err, context.Cause(open)); errors.Is(err, errWrongRoot) && st.Unchecked > 0 {
		*s.refutedUpTo(st.Unchecked)++
		return fmt.Errorf("%w: %w", errRefuted, err)
	}
	return err
}

// discard makes room for a new index.
func (s *Service) discard(why error) error {
	if errors.Is(why, errRefuted) { // it is only a copy
		return os.RemoveAll(filepath.Join(s.conf.Dir, indexDir))
	}
	s.refuted = refutations{}
	return setAside(s.conf.Dir)
}

// report records why the topics are not up to date, or nil.
func (s *Service) report(trouble error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.trouble == nil:
		s.since = time.Now()
	case trouble != nil && time.Since(s.since) > quietTrouble:
		s.since = time.Now().Add(time.Hour)
		s.conf.Log.Error("topics are unavailable here", "why", trouble)
	}
	s.trouble = trouble
}

// noteRefusal remembers a write that has failed although the disk seems to have room.
func (s *Service) noteRefusal(err error) {
	if room, _ := s.conf.Store.Room(); lacksRoom(err) && room >= store.RoomAmple {
		s.update(func() { s.refused = time.Now() })
	}
}

// roomToSpare reports whether there is room for work that can wait. It would take what pruning needs.
func (s *Service) roomToSpare() bool {
	room, _ := s.conf.Store.Room()
	s.mu.Lock()
	defer s.mu.Unlock()
	return room >= store.RoomAmple && time.Since(s.refused) >= quotaPause
}

func (s *Service) knownRecords() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.known
}

// saveCheckpoint stores the durable state, if it is so many blocks after the stored one.
func (s *Service) saveCheckpoint(blocks uint64) error {
	s.saving.Lock()
	defer s.saving.Unlock()
	s.mu.Lock()
	durable := s.durable
	s.mu.Unlock()
	if durable.Height < s.saved.Height+blocks {
		return nil
	}
	err := s.conf.Store.SetMeta(checkpointMeta, codec.Marshal(durable))
	if err == nil {
		s.saved = durable
	}
	return err
}

// Prunable returns the last block up to a height whose values the topics no longer need. It does not wait for them.
func (s *Service) Prunable(height uint64) uint64 {
	if s.Enabled() != nil || height <= s.lastWithout() {
		return height
	}
	s.mu.Lock()
	durable, lost := s.durable, errors.Is(s.trouble, errNoSource) || s.fetching
	blind, known, offered := s.shown == nil && lost, s.known, s.offered
	refused := lacksRoom(s.keeping.trouble) || s.shown == nil && lacksRoom(s.trouble)
	s.mu.Unlock()
	if height = s.recordedUpTo(height, durable, lost); blind { // the keeper has no records to go by, and will ask the peers
		return height
	}
	records, safe := durable.Records, s.lastWithout()
	if height > durable.Height && !lost { // a rebuild has no room to find the current values, so they must be at a peer
		records, safe = known, max(safe, offered)
	}
	kept := max(s.keptUpTo(height, records), min(height, safe))
	if kept < height {
		if room, _ := s.conf.Store.Room(); room == store.RoomNone || refused {
			_ = dropSpare(s.conf.Dir) // the keeper tells of a disk that stays full
		}
	}
	return kept
}

// recordedUpTo returns the last block up to a height that is not needed for its records.
func (s *Service) recordedUpTo(height uint64, durable checkpoint, lost bool) uint64 {
	s.mu.Lock()
	nowhere := s.nowhere
	full, offered := lacksRoom(s.trouble), s.offered
	corrupt := errors.Is(s.trouble, store.ErrCorrupt)
	s.mu.Unlock()
	s.saving.Lock()
	saved := s.saved
	s.saving.Unlock()
	if full { // these records are on the disk, or at a peer
		return min(height, max(saved.Height, offered))
	}
	if lost && corrupt { // unless a peer has offered the records, a repair may be the only way to them
		return min(height, max(s.signedUpTo(min(height, durable.Height, saved.Height)), offered))
	}
	if lost {
		// The last peer with records cannot get a new head signed, so its records are of use only with the blocks after them.
		if room, _ := s.conf.Store.Room(); (saved.Records > 0 || s.conf.Certify != nil) && !nowhere && room >= store.RoomAmple {
			return s.signedUpTo(min(height, durable.Height, saved.Height))
		}
		return height
	}
	height = s.signedUpTo(min(height, durable.Height))
	if saved.Height < height && s.saveCheckpoint(1) != nil {
		return saved.Height
	}
	return height
}

// Behind reports whether the topics have yet to get past the blocks that the log here lacks. stalled says that no peer supplies
// their records, so only the values of those blocks can help.
func (s *Service) Behind() (behind, stalled bool) {
	lacking := s.conf.Reader.Lacking().Last()
	s.mu.Lock()
	defer s.mu.Unlock()
	behind = s.Enabled() == nil && lacking > s.lastWithout() && (s.shown == nil || s.shown.height < lacking)
	return behind, behind && errors.Is(s.trouble, errNoSource) && !s.fetching && !s.nowhere
}

// Scrubbed hears of each block that the store's scrub has checked. When that is done, the index is read for damage too.
func (s *Service) Scrubbed(height uint64) {
	if logstore.Headless(s.conf.Store).Previous(height-1) == 0 {
		pace.Wake(s.scrub)
	}
}

// keepScrubbing returns the damage that it finds, or nil when ctx ends.
func (s *Service) keepScrubbing(ctx context.Context, x index) error {
	const step, pause = 1000, 10 * time.Millisecond
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-s.scrub:
		}
		if err := x.scrub(ctx, pause); err != nil {
			return err
		}
		for after := ""; pace.Sleep(ctx, pause) == nil; {
			keys, err := x.keys("", after, step)
			if errors.Is(err, errDamaged) {
				return err
			} else if len(keys) < step {
				break
			}
			after = keys[step-1]
		}
		s.scrubValues(ctx)
	}
}

// Status returns nil if the log has no topics yet. The check is there while missing records or values are awaited.
func (s *Service) Status() (status *api.TopicStatus, checks []api.ReadyCheck) {
	if s.Enabled() != nil {
		return nil, nil
	}
	awaited, valuesAwaited := s.AwaitsRecords(), s.AwaitsValues()
	s.mu.Lock()
	defer s.mu.Unlock()
	status = new(api.TopicStatus)
	if s.shown != nil {
		status.Height, status.Entries = s.shown.height, s.shown.Records
	}
	if s.provable(0) {
		status.Signed = s.head.Header.Epoch
	}
	trouble := cmp.Or(s.trouble, s.rebuilding)
	if s.fetching {
		trouble = fmt.Errorf("it is fetching the records of %d entries from its peers, and has %d", s.known, s.fetched)
		checks = append(checks, api.ReadyCheck{Name: "topics", Text: "topics are unavailable: " + trouble.Error()})
	} else if awaited {
		trouble = cmp.Or(trouble, errAwaited)
		checks = append(checks, api.ReadyCheck{Name: "topics", Text: "topics are unavailable: " + errAwaited.Error()})
	} else if valuesAwaited {
		checks = append(checks, api.ReadyCheck{Name: "topics", Text: "topics are incomplete: " + errValuesAwaited.Error()})
	}
	if trouble == nil && s.keeping.trouble != nil {
		trouble = fmt.Errorf("their current values cannot be stored: %w", s.keeping.trouble)
	}
	if trouble != nil {
		status.Trouble = trouble.Error()
	}
	return status, checks
}
