package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/dgraph-io/badger/v4"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/pace"
	"abad/internal/release"
	"abad/internal/system"
)

// format is the version of everything in keys.go, and of the rules that made the
// blocks. These rules cannot change in the middle of a log.
const format = 8

// Store is an open store. It is safe for concurrent use.
type Store struct {
	dir     string
	options Options
	db      *badger.DB
	calls   calls
	queue   queue
	failure failure
	dirInfo fs.FileInfo // the directory, once the mark is in it

	checked      bool   // all records have checksums, and there is a census; only Open changes it
	replayedFrom uint64 // blocks from here on were only in the redo log at Open
	salvaged     bool
	census       census
	corruptions  corruptions

	files   *files
	redo    *redo
	cache   driveCache
	recent  recent
	folding chan error    // the result of a fold that runs in parallel with the writes; nil: none
	writes  atomic.Uint64 // number of writes on disk since the store was made
	durable atomic.Uint64 // timestamp of badger's last durable transaction, which reads use
	written atomic.Int64  // bytes for the value log since the last upkeep
	taken   atomic.Uint64 // bytes in the batches that blocks have taken since Open
	upkeep  chan struct{} // has a token if there is work for the upkeep
	values  values
	pause   func() // between two looks whether readers have left

	held      held
	journal   journal
	blocks    sync.Mutex // held while blocks are stored
	height    atomic.Uint64
	certified atomic.Uint64
	nameless  atomic.Uint64 // up to this block, names may have been dropped
}

// Open opens the store in dir, and creates it if it does not exist. If the system
// refuses something, the error has a [syscall.Errno]. [ErrDamaged] always means damage.
// Other errors are [ErrLocked], [ErrVersion] and [ErrIdentity].
func Open(dir string, o Options) (*Store, error) {
	if err := system.CheckNode(); err != nil {
		return nil, err
	}
	if shut, is := unshut.LoadAndDelete(dir); is {
		if err := shut.(func() error)(); errors.Is(err, syscall.ENOSPC) { // after another error the lock tells
			return nil, fmt.Errorf("open store %q: %w", dir, err)
		}
	}
	begun, err := halfway(dir)
	if err != nil {
		return nil, fmt.Errorf("open store %q: %w", dir, err)
	}
	var s *Store
	making := false
	if err = errOldFormat; !begun {
		s, making, err = openStore(dir, o)
	}
	if o.Convert != nil && errors.Is(err, errOldFormat) {
		if err := o.withDefaults().convert(dir); err != nil {
			return nil, fmt.Errorf("convert store %q: %w", dir, err)
		}
		s, making, err = openStore(dir, o)
	}
	if err == nil && making {
		if err := finishMaking(dir); err != nil {
			return nil, errors.Join(fmt.Errorf("open store %q: %w", dir, err), s.Close())
		}
	}
	return s, err
}

// openStore also reports whether the store is new and needs [finishMaking].
func openStore(dir string, o Options) (s *Store, making bool, err error) {
	s = &Store{dir: dir, options: o.withDefaults(), upkeep: make(chan struct{}, 1), pause: func() { time.Sleep(time.Millisecond) }}
	s.failure.broken = make(chan struct{})
	s.corruptions.known, s.corruptions.found = map[Corruption]finding{}, make(chan struct{}, 1)
	s.queue.ended.L = &s.queue.mu
	s.cache.dir, s.cache.sync, s.cache.from = dir, s.options.fullSync, map[string]uint64{}
	tuned := badgerOptions(dir, barrierLog{badgerLog{s.options.Log, s.failure.set}, &s.cache})
	tuned.SyncWrites = !s.options.unsynced
	if o.tune != nil {
		o.tune(&tuned)
	}
	before, err := mark{}, checkFormat(dir)
	if err == nil {
		before, err = inspect(dir, s.options)
	}
	if err != nil {
		return nil, false, fmt.Errorf("open store %q: %w", dir, err)
	}
	db, err := openBadger(tuned)
	if err != nil {
		// Badger hides the cause of this error. A test checks that the text is still
		// the same.
		if strings.Contains(err.Error(), "Cannot acquire directory lock") {
			return nil, false, fmt.Errorf("open %q: %w by another process", dir, ErrLocked)
		}
		return nil, false, fmt.Errorf("open store %q: %w", dir, openError(err))
	}
	s.db, s.salvaged = db, before.salvaged
	s.durable.Store(db.MaxVersion())
	if err := s.load(before); err != nil {
		return nil, false, errors.Join(fmt.Errorf("open store %q: %w", dir, err), s.shut(before.Version))
	}
	return s, before.making, nil
}

// openBadger opens the database. For some damage badger panics, which becomes an error.
func openBadger(o badger.Options) (db *badger.DB, err error) {
	defer func() {
		if r := recover(); r != nil {
			db, err = nil, damaged("badger's files", "%v", r)
		}
	}()
	return badger.OpenManaged(o)
}

// load checks whose database this is, and loads the data that the store keeps in
// memory.
func (s *Store) load(before mark) error {
	if err := s.failure.get(); err != nil {
		return err // a damaged table, which badger would ignore
	}
	if err := s.markOpen(before); err != nil {
		return err
	}
	for _, step := range []func() error{s.loadRedo, s.loadFiles, s.bind, s.upgrade, s.loadPending, s.loadJournal, s.loadHeights, s.endReplayed, s.endSalvage} {
		if err := step(); err != nil {
			return err
		}
	}
	s.db.SetDiscardTs(s.durable.Load()) // there are no readers yet that could need an old version
	return nil
}

// loadRedo opens the redo log, and creates it for a new store.
func (s *Store) loadRedo() error {
	s.recent.latest = layer{}
	folded, err := s.loadFolded()
	without := errors.Is(err, ErrNotFound)
	switch {
	case without:
		_, err := os.Stat(filepath.Join(s.dir, redoFile))
		if errors.Is(err, fs.ErrNotExist) {
			err = createRedo(s.dir)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", redoFile, err)
		}
	case err != nil:
		return err
	case s.checked:
		if err := s.loadCensus(); err != nil {
			return err
		}
	}
	if err := s.checkSalvaged(); err != nil {
		return err
	}
	redo, records, err := openRedo(s.dir, folded, !s.options.unsynced)
	if err != nil {
		return err
	}
	s.redo, s.replayedFrom = redo, s.census.Height+1
	s.writes.Store(folded)
	if without && len(records) > 0 {
		return damaged("badger's files", "they record no write, but %s records %d", redoFile, records[len(records)-1].number)
	}
	for _, r := range records {
		var w write
		for _, e := range r.entries {
			w.put(e)
		}
		if r.turned { // badger must have everything in the half that is not being written
			older, taken := s.recent.age()
			if err := s.transact(older, nil, taken, s.writes.Load()); err != nil {
				return err
			}
		}
		s.recent.add(r.entries, w.size())
		s.writes.Store(r.number)
	}
	if without {
		return s.fold(nil, size{}) // from now on the log must exist
	}
	return nil
}

// upgrade adds checksums if the store is new, or an earlier release has written to it.
func (s *Store) upgrade() error {
	if s.checked || s.options.format != format {
		return nil
	}
	return s.addChecksums()
}

// endReplayed completes the names in the redo log, where an earlier release may have left its only writes.
func (s *Store) endReplayed() error {
	if !s.checked {
		return nil
	}
	return s.endNames(s.replayedFrom, s.Height())
}

// formatFile is in the directory of a store with a later format. That release writes it before anything else there,
// like "format 9", and it is read before badger changes any file.
const formatFile = "format"

func newer(what string, found uint64) error {
	return fmt.Errorf("%w: %w", ErrVersion, &release.NewerError{What: what, Format: found, Known: format})
}

// checkFormat refuses a store of a newer release.
func checkFormat(dir string) error {
	text, err := os.ReadFile(filepath.Join(dir, formatFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	found := uint64(0)
	if _, broken := fmt.Sscanf(string(text), "format %d", &found); broken == nil && found > format {
		err = newer(dir, found)
	}
	return err
}

// formatRecord is the first record of a new database.
type formatRecord struct {
	Format   uint64 `cbor:"0,keyasint"`
	Identity []byte `cbor:"1,keyasint,omitempty"`
}

// decodeFormat decodes the format record of a store or a backup, and checks that this version can
// read its format, and that it belongs to this node. what names it in errors.
func (o Options) decodeFormat(what string, data []byte) (r formatRecord, err error) {
	o = o.withDefaults()
	var fields map[uint64]any // a later format can have more of them
	if err := codec.Unmarshal(data, &fields); err != nil {
		return r, fmt.Errorf("%w: %w", ErrVersion, err)
	}
	switch found, _ := fields[0].(uint64); {
	case found > format:
		return r, newer(what, found)
	case found != format && found != oldFormat:
		return r, fmt.Errorf("%w: no release has written format %d, and this program knows %d", ErrVersion, found, format)
	}
	if err := codec.Unmarshal(data, &r); err != nil {
		return r, fmt.Errorf("%w: %w", ErrVersion, err)
	}
	formerly := o.Formerly != nil && o.Formerly(r.Identity)
	if len(r.Identity) > 0 && len(o.Identity) > 0 && string(r.Identity) != string(o.Identity) && !formerly {
		return r, fmt.Errorf("%w: it is bound to %x, not to %x", ErrIdentity, bft.Sum(r.Identity).Short(), bft.Sum(o.Identity).Short())
	}
	if r.Format != o.format {
		return r, errOldFormat
	}
	return r, nil
}

func (s *Store) bind() error {
	var r formatRecord
	data, err := s.get(namedKey(formatName))
	switch {
	case errors.Is(err, ErrNotFound):
		empty, err := s.empty()
		if err != nil {
			return err
		}
		if !empty {
			return damaged(badger.ManifestFilename, "it has data but no format record, which is written first")
		}
	case err != nil:
		return err
	default:
		if r, err = s.options.decodeFormat(s.dir, data); err != nil {
			return err
		}
	}
	mine := s.options.Identity
	if len(r.Identity) > 0 {
		mine = r.Identity
	}
	if r.Format == s.options.format && len(mine) == len(r.Identity) {
		return nil
	}
	w := write{}
	w.set(namedKey(formatName), codec.Marshal(formatRecord{Format: s.options.format, Identity: mine}))
	return s.write(&w)
}

// Guard calls run, which uses the store, and returns its error. If the store fails, run has
// [Options].Patience to end. Then Guard returns the reason alone: calls can hang for ever on a
// disk that does not answer, or that has no room for another file.
func (s *Store) Guard(run func() error) error {
	err := pace.Within(s.failure.broken, s.options.Patience, run)
	if errors.Is(err, pace.ErrStuck) {
		err = s.failure.get()
	}
	return err
}

// Close waits for running calls and closes the store. Later calls return [ErrClosed]. If the
// store has failed, and cannot be closed for that reason, Close returns the reason. Then only
// the end of the process unlocks the directory, which is then as after a crash. If the reason is
// a full disk, a later [Open] does so too, once there is room.
func (s *Store) Close() error { return s.Guard(s.close) }

func (s *Store) close() error {
	if !s.calls.close() {
		return nil
	}
	err := errors.Join(s.awaitFold(), s.redo.mendHead())
	if err == nil && s.failure.get() == nil && s.recent.count > 0 {
		err = s.fold(nil, size{})
	}
	if err != nil {
		s.failure.set(err) // the data is in the redo log
	}
	if err := errors.Join(s.files.close(), s.shut(s.durable.Load())); err != nil {
		return fmt.Errorf("close store %q: %w", s.dir, err)
	}
	return nil
}

// unshut has the stores of this process that had no room to close, by directory: a function that tries again.
var unshut sync.Map

// shut closes the database. Before that it records that the logs may be missing,
// because badger removes them.
func (s *Store) shut(version uint64) error {
	if s.redo != nil {
		defer s.redo.file.Close()
	}
	if err := s.checkInPlace(); err != nil {
		return err // badger would write into what is there now, which can be another store
	}
	if err := checkFreeSpace(s.dir, s.options.leastFree(), size{}); errors.Is(err, syscall.ENOSPC) {
		unshut.Store(s.dir, func() error { return s.Guard(func() error { return s.shut(version) }) })
		return err // badger would write tables through memory maps, and kill the process, or lose tables in a merge
	}
	if err := (mark{Version: version}).write(s.dir); err != nil {
		// Badger must keep its logs in this case. Without the mark, missing logs would
		// look like damage. So the database stays open, and the directory is as after a
		// crash.
		return fmt.Errorf("%s: %w", markFile, err)
	}
	s.values.end()
	if err := s.db.Close(); err != nil {
		return err
	}
	if err := writeEnd(s.dir, version, s.failure.get() != nil); err != nil {
		s.options.Log.Warn("store: cannot record the shutdown; the next start will detect less damage", "err", err)
	}
	return nil
}

// Failed returns a channel that is closed when the store fails. Err then returns the
// reason.
func (s *Store) Failed() <-chan struct{} { return s.failure.broken }

// Err returns nil, or the [ErrFailed] that every write returns from now on.
func (s *Store) Err() error { return s.failure.get() }

// failure holds the first error of the disk.
type failure struct {
	once   sync.Once
	err    error
	broken chan struct{}
}

func (f *failure) set(cause error) {
	f.once.Do(func() {
		f.err = fmt.Errorf("%w: %w", ErrFailed, cause)
		close(f.broken)
	})
}

func (f *failure) get() error {
	if pace.Closed(f.broken) {
		return f.err
	}
	return nil
}

// setUnreadable makes the store fail because of an error when reading.
func (f *failure) setUnreadable(err error) error {
	f.set(fmt.Errorf("read: %w", err))
	return f.get()
}

var (
	// ErrNotFound says that the store does not have the data.
	ErrNotFound = errors.New("not in the store")
	// ErrLocked says that the directory is open in another process, or in another Store
	// of this process.
	ErrLocked = errors.New("the store is in use")
	// ErrVersion says that this version cannot read the format of the directory.
	ErrVersion = errors.New("unknown store format")
	// ErrIdentity says that the directory belongs to another cluster, era or node.
	ErrIdentity = errors.New("the store belongs to another node")
	// ErrFailed wraps the first failure of the disk. Every later write returns the same
	// error. After the cause is fixed, the store must be opened again.
	ErrFailed = errors.New("the store has failed")
	// ErrDamaged says that files of the store are missing or changed, so the store may
	// have forgotten something. Nothing was written. See also [ErrCorrupt].
	ErrDamaged = errors.New("the store is damaged")
	// ErrClosed says that the store was closed.
	ErrClosed = errors.New("the store is closed")
	// ErrHeight says that a block does not follow the last one, or that there is no
	// block for a certificate.
	ErrHeight = errors.New("wrong height")
	// ErrTooLarge says that a write exceeds a limit of this package. Nothing was
	// written, and the store can still be used.
	ErrTooLarge = errors.New("too large for the store")
)
