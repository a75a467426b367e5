package app

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/filter"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/syndtr/goleveldb/leveldb/storage"

	"abad/internal/base/badgerdir"
	"abad/internal/base/codec"
	"abad/internal/base/release"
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
	totalKey     = "q" // see totalValue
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

// commitAfter is how much the commands of a block can write before it is committed, in
// bytes. Tests make it small.
var commitAfter = MaxWrites

// formatFile is in the directory of a state that has another format than the first one. A newer release writes it
// before anything else there, and it is read before any file is changed.
const formatFile = "format"

// recordsDir is in the directory of a state, and has the files of LevelDB. That uses no memory maps, so a quota or a bad
// page is an error like any other, and it checks each block that it reads.
const recordsDir = "records"

// database has the records of a state: see records.go. One goroutine writes.
type database struct {
	dir     string // "": in memory
	log     *slog.Logger
	unlock  func() error
	files   storage.Storage
	records *leveldb.DB
	opened  atomic.Bool

	broken context.Context // ends at the first error; the cause is that
	fail   context.CancelCauseFunc

	newest atomic.Uint64 // no later version is being written
	oldest uint64        // what earlier versions had is dropped
	total  uint64        // of the checksums of the last version, but for that of the progress
	lost   []uint64      // versions of points that cannot be read
}

func openDatabase(dir string, log *slog.Logger) (d *database, err error) {
	if dir != "" {
		text, err := os.ReadFile(filepath.Join(dir, formatFile))
		if err == nil {
			_, err = release.Text(dir, text)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	d = &database{dir: dir, log: log}
	d.broken, d.fail = context.WithCancelCause(context.Background())
	if err := d.open(); err != nil {
		d.close() // it can only fail for the same reason
		return nil, fmt.Errorf("state in %q: %w", dir, classify(err))
	}
	d.opened.Store(true)
	return d, nil
}

func (d *database) open() (err error) {
	if d.dir == "" {
		return d.openRecords()
	}
	if err := checkInodes(d.dir); errors.Is(err, ErrFull) {
		return err
	}
	if err := os.MkdirAll(d.dir, 0o700); err != nil {
		return err
	}
	if d.unlock, err = badgerdir.Lock(d.dir); err != nil { // earlier releases take the same lock
		return err
	}
	converted, err := d.convert()
	if err == nil && !converted {
		err = d.openRecords()
	}
	if err == nil {
		err = readTables(filepath.Join(d.dir, recordsDir))
	}
	if err == nil {
		err = d.audit()
	}
	if err == nil {
		return d.dropBadger()
	}
	if converted { // give the room back
		d.closeRecords()
		err = errors.Join(err, os.RemoveAll(filepath.Join(d.dir, recordsDir)))
	}
	return err
}

// openStorage is changed by tests.
var openStorage = storage.OpenFile

func (d *database) openRecords() (err error) {
	if d.dir == "" {
		d.files = storage.NewMemStorage()
	} else if d.files, err = openStorage(filepath.Join(d.dir, recordsDir), false); err != nil {
		return err
	}
	records, err := leveldb.Open(&files{Storage: d.files, of: d}, &opt.Options{
		Strict:                       opt.StrictAll &^ opt.StrictRecovery,
		Compression:                  opt.NoCompression,
		Filter:                       filter.NewBloomFilter(10),
		OpenFilesCacheCapacity:       256,
		DisableSeeksCompaction:       true,
		DisableLargeBatchTransaction: true,    // one that fails keeps the library's locks
		MaxManifestFileSize:          1 << 62, // a second one would lack the newest sequence number; each start begins anew
	})
	if err != nil {
		return cmp.Or(d.failure(), err) // the library wraps some errors as text
	}
	d.records = records
	return nil
}

func (d *database) closeRecords() (err error) {
	if d.files == nil {
		return nil
	}
	if d.records != nil {
		if err = d.records.Close(); d.failure() != nil { // that was reported
			err = nil
		}
	}
	err = errors.Join(err, d.files.Close())
	d.files = nil
	return classify(err)
}

func (d *database) close() error {
	err := d.closeRecords()
	if d.unlock != nil {
		err = errors.Join(err, d.unlock())
		d.unlock = nil
	}
	return err
}

// failure returns the first error of the database, or nil.
func (d *database) failure() error { return context.Cause(d.broken) }

// dropAll begins anew, which needs no free space. Nobody may read meanwhile.
func (d *database) dropAll() error {
	if some, err := d.has(""); !some && err == nil {
		return nil
	}
	d.total, d.oldest, d.lost = 0, 0, nil
	d.newest.Store(0)
	err := d.closeRecords()
	if d.dir != "" {
		err = errors.Join(err, os.RemoveAll(filepath.Join(d.dir, recordsDir))) // what a crash leaves is damaged
	}
	if err == nil {
		err = d.openRecords()
	}
	return d.trouble(err)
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
