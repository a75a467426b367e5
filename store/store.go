package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"abad/internal/base/pace"
	"abad/internal/base/system"
)

// Store is an open store. It is safe for concurrent use.
type Store struct {
	disk
	options     Options
	unlock      func() error
	calls       calls
	queue       queue
	failure     failure
	corruptions corruptions
	salvaged    bool

	redo     *redo
	recent   recent
	folding  func() error  // returns once the older layer of recent is folded; nil: there is none
	writes   atomic.Uint64 // number of writes on disk since the store was made
	headFile *os.File
	head     atomic.Pointer[head]
	records  records
	rewrite  atomic.Bool // a file of the records is damaged
	archive  archive
	spare    spare

	blocks, names, values, notes, beacons *series
	directories                           sync.Mutex // held while those in values change
	files                                 files
	hashes                                hashes
	old                                   atomic.Pointer[oldStore] // nil: nothing is left to convert

	held       held
	journal    journal
	committing sync.Mutex    // held while blocks are stored
	taken      atomic.Uint64 // bytes in the batches that blocks have taken since Open

	height, certified, noted   atomic.Uint64
	pruned, nameless, headless atomic.Uint64 // see [prunedName]
	gaps                       atomic.Pointer[gaps]

	upkeep, merges chan struct{} // these have a token if there is work
	keeping        sync.RWMutex  // a backup holds it, so that nothing is freed or converted
	dropped        dropped
	freed          atomic.Pointer[freed]
	punched        uint64 // the large batches are freed up to this block
}

// The directories of a store, besides [filesDir].
const (
	blocksDir    = "blocks"
	namesDir     = "names"
	valuesDir    = "values"
	beaconsDir   = "beacons"
	notesDir     = "notes"
	hashesDir    = "digests"
	archiveDir   = "archive"
	restoringDir = "restoring"
)

// Open opens the store in dir, and creates it if it does not exist. If the system
// refuses something, the error has a [syscall.Errno]. [ErrDamaged] always means damage.
// Other errors are [ErrLocked], [ErrVersion] and [ErrIdentity].
func Open(dir string, o Options) (*Store, error) {
	if err := system.CheckNode(); err != nil {
		return nil, err
	}
	if o.ReadOnly {
		return openReadOnly(dir, o)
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
	s = &Store{disk: disk{dir: dir, sync: !o.unsynced, readOnly: o.ReadOnly}, options: o.withDefaults(), upkeep: make(chan struct{}, 1), merges: make(chan struct{}, 1)}
	s.found = s.name
	s.spare.dir, s.spare.probe = filepath.Join(dir, spareDir), int64(min(s.options.reserve(), maxProbe))
	s.spare.piece = s.spare.probe / (4 * sparePieces)
	s.failure.broken = make(chan struct{})
	s.corruptions.known, s.corruptions.found, s.corruptions.named.Period = map[Corruption]Corruption{}, make(chan struct{}, 1), time.Hour
	s.queue.ended.L = &s.queue.mu
	if err = checkFormat(dir); err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err == nil {
		s.unlock, err = tryLock(dir)
	}
	if err != nil {
		return nil, false, fmt.Errorf("open store %q: %w", dir, err)
	}
	if making, err = beginMaking(dir); err == nil {
		err = s.load(making)
	}
	if err != nil {
		return nil, false, errors.Join(fmt.Errorf("open store %q: %w", dir, err), s.shut())
	}
	return s, making, nil
}

// load opens the files, checks whose they are, and loads what the store keeps in memory.
func (s *Store) load(making bool) (err error) {
	begin := s.openFiles
	switch {
	case s.options.reads != "":
		begin = func() error { return s.takeOver(s.options.reads) }
	case making:
		begin = func() error { return s.createAndOpen(head{}) }
	case isOld(s.dir):
		begin = s.beginConversion
	}
	for _, step := range []func() error{begin, func() error { return s.bind(making) }, s.loadOld, s.loadPending, s.loadJournal} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) createAndOpen(h head) error {
	if err := s.create(h); err != nil {
		return err
	}
	return s.openFiles()
}

// openFiles reads the head, the records and the redo log. None of them grows with the log.
func (s *Store) openFiles() (err error) {
	var h head
	var flaw error
	if s.headFile, h, flaw, err = s.openHead(); err != nil {
		return err
	}
	s.wire(h)
	if s.name(flaw); flaw != nil && !s.readOnly {
		_ = s.writePages(s.headFile, h.pages(), 0) // or the next fold does
	}
	if flaw, err = s.records.load(h.Records); err != nil {
		return err
	}
	s.name(flaw)
	s.salvaged = flaw != nil
	s.rewrite.Store(s.salvaged)
	if err := s.scan(namedKey("\x00"), func(key, data []byte) error { s.noteMark(entry{key: key, value: data}); return nil }); err != nil {
		return err
	}
	for _, step := range []func() error{
		s.loadArchive,
		func() error { return s.hashes.load(h.Indexed.Flushes) },
		func() error { return s.reindex(h.Indexed, s.hashes.add) },
		s.loadRedo,
		s.loadFiles,
		s.recallFreed,
	} {
		if err := step(); err != nil {
			return err
		}
	}
	if !s.readOnly {
		_ = writeFormat(s.dir, s.format()) // if it is damaged, a later start tries again
	}
	return nil
}

// wire sets up the parts for the files with a head.
func (s *Store) wire(h head) {
	s.id = h.ID
	s.head.Store(&h)
	s.freed.Store(&h.Freed)
	s.writes.Store(h.Writes)
	s.height.Store(h.Height)
	s.certified.Store(h.Certified)
	s.noted.Store(h.Notes)
	s.recent.latest = layer{}
	newSeries := func(name string, kinds ...byte) *series {
		return &series{disk: s.disk, name: name, kinds: string(kinds), scanned: map[uint64]bool{}}
	}
	s.blocks, s.names = newSeries(blocksDir, blockKey, certificateKey), newSeries(namesDir, namesKey)
	s.values, s.notes = newSeries(valuesDir, directoryKind), newSeries(notesDir, noteKey)
	s.beacons = newSeries(beaconsDir, beaconKey)
	s.archive.copies = [2]*series{newSeries(archiveDir, archiveKind), newSeries(archiveDir+copySuffix, archiveKind)}
	s.files.disk, s.files.live = s.disk, map[uint64]int{}
	s.records.disk = s.disk
	x := &s.hashes
	x.disk, x.name, x.stop = s.disk, hashesDir, s.calls.closing
	x.wanted = func(number uint64) bool { return number > s.headless.Load() }
	x.source = func(visit func([]byte, uint64)) error {
		s.options.Log.Warn("store: rebuilding the damaged index of digests", "blocks", s.Height())
		if err := s.reindex(indexed{}, visit); err != nil {
			return err
		}
		return s.eachArchived(0, s.archive.written.Load(), func(number uint64, e entry) error {
			visit(e.key, number|archiveBit)
			return s.calls.closing()
		})
	}
}

// loadRedo reads the writes that are not folded. It writes nothing, so it works on a full disk.
func (s *Store) loadRedo() error {
	h := s.folded()
	redo, records, err := readRedo(s.dir, redoMagic, h.Writes)
	if errors.Is(err, ErrDamaged) && h.Folded {
		if s.name(err); s.readOnly {
			return nil
		}
		if err = s.spare.with(func() error { return createRedo(s.dir) }); err == nil {
			redo, records, err = readRedo(s.dir, redoMagic, h.Writes)
		}
	}
	if err == nil {
		redo.file, err = s.openPages(redoFile)
	}
	if err != nil {
		return err
	}
	s.redo = redo
	s.name(redo.flaw)
	for _, r := range records {
		if r.turned {
			older, writes := s.recent.age(), s.writes.Load()
			s.folding = func() error { return s.spare.with(func() error { return s.fold(older.sorted(), writes, func() {}) }) }
		}
		entries, _, err := s.expand(r.entries)
		if err != nil {
			return err
		}
		s.show(entries, r.number)
	}
	return nil
}

// Salvaged reports whether Open has found damaged files, and has done without them.
func (s *Store) Salvaged() bool { return s.salvaged }

// Guard calls run, which uses the store, and returns its error. If the store fails, run has
// [Options].Patience to end. Then Guard returns the reason alone: calls can hang for ever on a
// disk that does not answer.
func (s *Store) Guard(run func() error) error {
	err := pace.Within(s.failure.broken, s.options.Patience, run)
	if errors.Is(err, pace.ErrStuck) {
		err = s.failure.get()
	}
	return err
}

// Close waits for running calls and closes the store. Later calls return [ErrClosed]. If the
// store has failed, and cannot be closed for that reason, Close returns the reason. Then only
// the end of the process unlocks the directory, which is then as after a crash.
func (s *Store) Close() error { return s.Guard(s.close) }

func (s *Store) close() error {
	if !s.calls.close() {
		return nil
	}
	if s.options.ReadOnly {
		return s.shut()
	}
	s.spare.keep.Store(true) // the next start needs it more
	err := errors.Join(s.awaitFold(), s.redo.mendHead(), s.files.close())
	needed := !s.folded().Folded || s.rewrite.Load()
	folds := needed && err == nil && s.failure.get() == nil && s.checkNewest() // otherwise the next start has to see the damage
	if folds {
		err = s.foldAll(nil)
	}
	if h := *s.folded(); folds && !h.Folded && err == nil && s.failure.get() == nil && s.flushHashes(&h, nil) == nil { // or the next start reads more blocks
		s.head.Store(&h)
	}
	if err != nil {
		s.failure.set(err) // the data is in the redo log
	}
	if err := s.shut(); err != nil {
		return fmt.Errorf("close store %q: %w", s.dir, err)
	}
	return nil
}

// shut closes the files that are open, and records in the head what the next start can rely on.
func (s *Store) shut() (err error) {
	if s.headFile != nil {
		err = s.checkInPlace()
	}
	if s.redo != nil && err == nil && !s.readOnly && s.failure.get() == nil {
		if h := *s.folded(); !h.Folded && h.Writes == s.writes.Load() {
			h.Folded = true
			if err = s.setHead(h); outOfSpace(err) {
				err = nil // the next start is as after a crash
			}
		}
	}
	s.records.close()
	if s.redo != nil {
		s.redo.file.Close()
	}
	s.old.Load().close()
	s.hashes.close()
	s.headFile.Close()
	return errors.Join(err, s.unlock())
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
