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

// readSize returns the size of the state at a version.
func readSize(db *badger.DB, version uint64) (size uint64, err error) {
	s := newState(db.NewTransactionAt(version, false))
	defer s.txn.Discard()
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

func openDatabase(dir string, log *slog.Logger, failed func(error)) (*badger.DB, error) {
	if dir != "" {
		text, err := os.ReadFile(filepath.Join(dir, formatFile))
		if err == nil {
			_, err = release.Text(dir, text)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		if err := dropEmptyLogs(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("state in %q: %w", dir, err)
		}
	}
	o := badger.DefaultOptions(dir).WithInMemory(dir == "")
	o.Logger = badgerLog{log, failed}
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
	if err != nil {
		return nil, fmt.Errorf("state in %q: %w", dir, err)
	}
	return db, nil
}

// dropEmptyLogs removes what would keep badger from opening after a crash.
func dropEmptyLogs(dir string) error {
	unlock, err := badgerdir.Lock(dir)
	if err != nil {
		return err
	}
	return errors.Join(badgerdir.DropEmptyLogs(dir), unlock())
}

// readProgress reads the progress at a version. It is zero in a new database.
func readProgress(db *badger.DB, version uint64) (p progress, err error) {
	txn := db.NewTransactionAt(version, false)
	defer txn.Discard()
	item, err := txn.Get([]byte(progressKey))
	if errors.Is(err, badger.ErrKeyNotFound) {
		return progress{Block: 1, Sum: make([]byte, sumSize)}, nil
	}
	if err == nil {
		err = item.Value(func(data []byte) error { return codec.Unmarshal(data, &p) })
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
func (u *unsaid) write(txn *badger.Txn, p *progress) error {
	for _, s := range u.list {
		if err := txn.Set([]byte(numbered(ofStatements, p.Stated)), codec.Marshal(storedStatement{s.topic, s.value})); err != nil {
			return err
		}
		p.Stated++
	}
	for range min(u.said.Load()-p.Said, 2*MaxSays) {
		if err := txn.Delete([]byte(numbered(ofStatements, p.Said))); err != nil {
			return err
		}
		p.Said++
	}
	return nil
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
