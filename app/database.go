package app

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"abad/internal/badgerdir"
	"abad/internal/codec"
	"abad/internal/release"
)

// The first byte of a key in the database says what it is for. The hash of the state
// covers the first five.
const (
	ofApp     = "a" // what the application has written
	ofResults = "r" // user and slot: a result
	ofWakes   = "w" // time, position of the command that asked, and its count: a wake-up's body
	ofReveals = "o" // a RevealID: a storedReveal
	rulesKey  = "v" // the first block under rules 1

	ofReasons    = "t" // user and slot: the text of the last refusal there
	ofCodes      = "c" // user and slot: number, blank and code of the last refusal there that had a code
	sizeKey      = "z" // a storedSize
	ofHashes     = "h" // height modulo keptHashes: a stateHash
	ofStatements = "s" // a number: what the host still has to say
	progressKey  = "p" // a progress
)

// hashed reports whether the hash of the state covers a key.
func hashed(key string) bool {
	return strings.Contains(ofApp+ofResults+ofWakes+ofReveals+rulesKey, key[:1])
}

// storedSize is the size of what is hashed. It is not part of progress, so that release 112e69c can go on
// with a state under rules 0. That one does not keep it up.
type storedSize struct {
	Version uint64 `cbor:"0,keyasint"` // at which it was true
	Size    uint64 `cbor:"1,keyasint"`
}

// entrySize also counts what an entry costs beyond its bytes, so that a size limits their number too.
func entrySize(key string, value []byte) uint64 { return uint64(writeCost(key, value)) }

// readSize returns the size of a state, which is that at this version.
func readSize(s *state, version uint64) (size uint64, err error) {
	err = s.attempt(func() {
		var stored storedSize
		if codec.Unmarshal(s.stored(sizeKey), &stored) == nil && stored.Version == version {
			size = stored.Size
			return
		}
		for _, of := range []string{ofApp, ofResults, rulesKey, ofWakes, ofReveals} {
			for key, value := range s.scan(of, of) {
				size += entrySize(key, value)
			}
		}
	})
	return size, err
}

// progress says how far the log was applied. It is written together with the state.
type progress struct {
	App     string `cbor:"0,keyasint"`
	Cluster string `cbor:"1,keyasint"`
	Version uint64 `cbor:"2,keyasint"` // of the database: counts the writes
	Block   uint64 `cbor:"3,keyasint"` // the block that comes next, or is being applied
	Woken   uint64 `cbor:"4,keyasint"` // wake-ups carried out in it
	Last    uint64 `cbor:"5,keyasint"` // the last block that was applied to its end
	Whole   uint64 `cbor:"6,keyasint"` // the version after it, which readers see
	Sum     []byte `cbor:"7,keyasint"` // of the state
	Stated  uint64 `cbor:"8,keyasint"` // number of statements so far
	Said    uint64 `cbor:"9,keyasint"` // how many of them the node has taken; the others are in the database
	// Points are the versions of the last two blocks whose hash the hosts attest, the
	// newer one first. They can be read until the next comes.
	Points [2]point `cbor:"10,keyasint"`
	Era    uint64   `cbor:"11,keyasint"` // of the log, in the last block
	// RulesFrom is what rulesKey has. Release 112e69c refuses a state with it.
	RulesFrom uint64 `cbor:"12,keyasint,omitempty"`
}

type point struct {
	Block   uint64 `cbor:"0,keyasint"`
	Version uint64 `cbor:"1,keyasint"`
	Era     uint64 `cbor:"2,keyasint"`
}

// memTable limits a transaction to 15 percent: 1.2 MiB, or 12,000 entries. The largest has
// commitAfter and one command more, with its result and what it says: 0.7 MiB.
const memTable = 8 << 20

// commitAfter is how much the commands of a block can write before it is committed, in
// bytes. Tests make it small.
var commitAfter = MaxWrites

// formatFile is in the directory of a state that has another format than the first one. A newer release writes it
// before anything else there, and it is read before badger changes any file.
const formatFile = "format"

// checksumsDir is in the directory of a state while that is open.
const checksumsDir = "checksums"

// database has the records of a state, and their checksums: see records.go. One goroutine writes.
type database struct {
	dir                string
	records, checksums *badger.DB // checksums is nil if the records are in memory
	fail               func(error)

	total uint64   // of the checksums of the last version, but for that of the progress
	lost  []uint64 // versions of points that cannot be read

	merging   sync.Mutex // see merges.go
	tableLost atomic.Bool
}

func openDatabase(dir string, log *slog.Logger, fail func(error)) (d *database, err error) {
	if dir != "" {
		text, err := os.ReadFile(filepath.Join(dir, formatFile))
		if err == nil {
			_, err = release.Text(dir, text)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	d = &database{dir: dir, fail: fail}
	if err := d.open(badgerLog{log, fail}); err != nil {
		return nil, errors.Join(fmt.Errorf("state in %q: %w", dir, err), d.close())
	}
	return d, nil
}

func (d *database) open(log badgerLog) (err error) {
	if d.dir == "" {
		d.records, err = openBadger("", log)
		return err
	}
	if err := checkInodes(d.dir); errors.Is(err, ErrFull) { // badger begins to merge at once
		return err
	}
	if err := prepare(d.dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if d.records, err = d.openWatched(d.dir, log); err != nil {
		return err
	}
	dir := filepath.Join(d.dir, checksumsDir)
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if d.checksums, err = d.openWatched(dir, log); err != nil {
		return err
	}
	return d.audit()
}

func (d *database) close() (err error) {
	if d.checksums != nil && !d.checksums.IsClosed() { // only while the records hold the lock of the directory
		err = errors.Join(d.checksums.Close(), os.RemoveAll(filepath.Join(d.dir, checksumsDir)))
	}
	if d.records != nil {
		err = errors.Join(err, d.records.Close())
	}
	return err
}

// dropBefore lets badger drop what no version from this one on has.
func (d *database) dropBefore(version uint64) {
	d.records.SetDiscardTs(version)
	if d.checksums != nil {
		d.checksums.SetDiscardTs(version)
	}
}

func (d *database) dropAll() error {
	d.total, d.lost = 0, nil
	if d.checksums == nil {
		return d.records.DropAll()
	}
	return errors.Join(d.records.DropAll(), d.checksums.DropAll())
}

func openBadger(dir string, log badger.Logger) (*badger.DB, error) {
	o := badger.DefaultOptions(dir).WithInMemory(dir == "")
	o.Logger = log
	o.SyncWrites = false // what a power cut takes back is in the log
	o.ChecksumVerificationMode = options.OnTableRead
	o.MemTableSize = memTable
	o.NumMemtables = 2
	o.NumCompactors = 2
	o.ValueThreshold = 1 << 20 // no value is larger, so all are in the tree, which needs no garbage collection
	o.ValueLogFileSize = 1 << 20
	o.Compression = options.None
	o.BlockCacheSize = 0
	o.DetectConflicts = false // there is one writer
	o.MetricsEnabled = false
	db, err := badger.OpenManaged(o)
	switch {
	case err == nil:
		return db, nil
	case aboutKeys(err):
		return nil, fmt.Errorf("%w: %s, or the start of a log: %.200q", ErrDamaged, badger.KeyRegistryFileName, err)
	}
	return nil, err
}

// aboutKeys reports whether badger wants keys to decrypt a state, which is never encrypted. It wraps errors as text.
func aboutKeys(err error) bool {
	return strings.Contains(err.Error(), badger.ErrEncryptionKeyMismatch.Error()) || strings.Contains(err.Error(), badger.ErrInvalidDataKeyID.Error())
}

// prepare removes what would keep badger from opening after a crash, and checks its files.
func prepare(dir string) error {
	unlock, err := badgerdir.Lock(dir)
	if err != nil {
		return err
	}
	return errors.Join(badgerdir.DropEmptyLogs(dir), checkFiles(dir), unlock())
}

// readProgress reads the progress at a version. It is zero in a new database.
func readProgress(db *database, version uint64) (p progress, err error) {
	v := db.at(version)
	defer v.Discard()
	data, err := v.get(progressKey)
	if err == nil && data == nil {
		return progress{Block: 1, Sum: make([]byte, sumSize)}, nil
	}
	if err == nil {
		err = codec.Unmarshal(data, &p)
	}
	if err == nil && len(p.Sum) != sumSize {
		err = fmt.Errorf("the sum has %d bytes", len(p.Sum))
	}
	return p, err
}

func numbered(of string, n uint64) string {
	return string(binary.BigEndian.AppendUint64([]byte(of), n))
}

// badgerLog passes badger's warnings and errors to slog. It also gives those to failed after which badger
// can try again for ever, as when it cannot make a file.
type badgerLog struct {
	log    *slog.Logger
	failed func(error)
}

func (l badgerLog) Errorf(format string, args ...any) {
	text := strings.TrimSpace(fmt.Sprintf(format, args...))
	l.log.Error("the database reports an error", "err", text)
	l.failed(errors.New("the database has failed: " + text))
}

func (l badgerLog) Warningf(format string, args ...any) {
	text := strings.TrimSpace(fmt.Sprintf(format, args...))
	l.log.Warn("the database warns", "err", text)
	if strings.Contains(text, "Compact FAILED") { // writes wait for it
		l.failed(errors.New("the database has failed: " + text))
	}
}

func (badgerLog) Infof(string, ...any)  {}
func (badgerLog) Debugf(string, ...any) {}

// unsaid has what the host is to attest. It stays in the database until the node has taken
// it, so a crash in between loses nothing. After a crash, some can be said again.
type unsaid struct {
	list []statement   // not written yet
	said atomic.Uint64 // how many the node has taken since Open
}

func (u *unsaid) add(said []statement) { u.list = append(u.list, said...) }

// size counts like that of a state.
func (u *unsaid) size() (sum int) {
	for _, s := range u.list {
		sum += writeCost(s.topic, s.value)
	}
	return sum
}

type storedStatement struct {
	Topic string `cbor:"0,keyasint"`
	Value []byte `cbor:"1,keyasint"`
}

// write writes the new statements, and deletes some that were said.
func (u *unsaid) write(set func(key string, value []byte), p *progress) {
	for range min(u.said.Load()-p.Said, 2*MaxSays) {
		set(numbered(ofStatements, p.Said), nil)
		p.Said++
	}
	for _, s := range u.list {
		set(numbered(ofStatements, p.Stated), codec.Marshal(storedStatement{s.topic, s.value}))
		p.Stated++
	}
}

// statements returns what the node has not taken yet, or the beginning of it.
func (m *Machine) statements() (list []statement, err error) {
	err = m.read(func(s *state, _ progress) {
		for _, data := range s.scan(ofStatements, numbered(ofStatements, m.unsaid.said.Load())) {
			var stored storedStatement
			if err := codec.Unmarshal(data, &stored); err != nil {
				s.fail(err)
			}
			if list = append(list, statement{stored.Topic, stored.Value}); len(list) == MaxSays {
				return
			}
		}
	})
	return list, err
}

// markSaid records that the node has taken the next statement.
func (m *Machine) markSaid() { m.unsaid.said.Add(1) }
