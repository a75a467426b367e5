package store

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
)

// Options are the options for a store. The zero value is usable.
type Options struct {
	// Identity says whose store this is. The caller chooses the bytes, for example
	// cluster, era and node. The first Open with an Identity binds the directory to it,
	// and Open with another one returns ErrIdentity. Default: not checked.
	Identity []byte
	// Formerly reports whether the store was bound to this node under another identity.
	// Default: nil, no.
	Formerly func(identity []byte) bool
	// Convert copies a store of the first release to a new one. [Open] and [Restore] call it if they find one.
	// Default: nil, they refuse it.
	Convert func(from, to *Store) error
	// MinFree is the number of bytes that must stay free in the file system. If there
	// is less, large writes make the store fail; small ones can use three quarters of it. Badger needs some space for memtables, compactions and
	// half a value log file. Default: 256 MiB.
	MinFree uint64
	// Salvage makes [Open] keep what it can read of damaged tables, value logs and batch files, and not refuse the store. It still
	// refuses one that has lost journal or meta records. The caller has to repair the others, see [ErrCorrupt]. Default: false.
	Salvage bool
	// Log gets badger's warnings and errors. Default: slog.Default().
	Log *slog.Logger
	// Patience is how long [Store.Close] and [Store.Guard] wait once the store has failed.
	// Default: 5 seconds.
	Patience time.Duration
	// BeforeWrite is called before each group of writes. If it returns an error, the
	// store fails as with an error of the disk. It is for tests. Default: nil.
	BeforeWrite func() error

	// Synced gets the number of seconds that each group of writes took until it was on
	// disk. Default: nil.
	Synced Observer

	// unsynced lets the system decide when writes reach the disk. It is only for tests:
	// after a power loss, a node would contradict itself.
	unsynced bool

	// fullSync makes a file durable where dsync and msync(2) do not. Default: nil on Linux, otherwise [os.File.Sync].
	fullSync func(*os.File) error

	tune func(*badger.Options) // lets tests make the files small

	format uint64 // which one to read; 0: the present one
}

func (o Options) withDefaults() Options {
	o.format = cmp.Or(o.format, format)
	o.MinFree = cmp.Or(o.MinFree, 256<<20)
	o.Patience = cmp.Or(o.Patience, 5*time.Second)
	if o.fullSync == nil && !syncsReachMedium && !o.unsynced {
		o.fullSync = (*os.File).Sync
	}
	o.Log = cmp.Or(o.Log, slog.Default())
	return o
}

const (
	// valueThreshold is the size from which a value is written only once, to the value
	// log, and only its place is in the LSM tree. For smaller values the tree is
	// cheaper, because it needs no garbage collection. Small batches must not be in the
	// tree: they filled a memtable every six to eight seconds, and while it was written
	// and merged, votes waited for the processors and the disk, at all nodes at once.
	valueThreshold = 1 << 10
	// valueLogFile is the size of a value log file. The newest file can be completely
	// resident in memory (see Run). Each is an open file, so there are 16 per GiB of
	// payload.
	valueLogFile = 64 << 20
	// memTable limits a memtable and its write-ahead log. A transaction can use 15% of
	// it for small values, and each entry needs a 96-byte node of the skip list.
	// maxInline and maxEntries are slightly below the resulting limits.
	memTable   = 8 << 20
	maxInline  = 1 << 20
	maxEntries = 12 << 10
)

func badgerOptions(dir string, log badger.Logger) badger.Options {
	o := badger.DefaultOptions(dir)
	o.Logger = log
	o.SyncWrites = true // durable before sent
	o.ValueThreshold = valueThreshold
	o.ValueLogFileSize = valueLogFile
	o.VerifyValueChecksum = true // a wrong byte from the disk is an error, never a batch; 0.1 ns/B
	// Tables are checked before badger opens them, and records when they are read. If it finds
	// an error itself, it treats the table or the key as missing.
	o.ChecksumVerificationMode = options.NoVerification
	o.MemTableSize = memTable
	o.NumMemtables = 2           // one is written and two are being flushed: at most 24 MiB
	o.NumLevelZeroTables = 4     // the tree is small; early merges find garbage early
	o.NumCompactors = 2          // badger's minimum; the tree gets only a few percent of the bytes
	o.Compression = options.None // votes and digests do not compress, and payload is not in the tree
	o.BlockCacheSize = 0         // uncompressed blocks are read in place
	o.IndexCacheSize = 0         // 0 keeps the indexes of the few tables in memory
	o.NumVersionsToKeep = 1      // nobody reads old versions
	o.DetectConflicts = false    // only one leader writes at a time
	o.MetricsEnabled = false     // badger's expvar counters are global to the process
	o.CompactL0OnClose = false   // for a fast stop; the next start compacts
	return o
}

// badgerLog passes badger's warnings and errors to slog. It also gives the errors to failed,
// because badger sometimes logs a disk failure and continues.
type badgerLog struct {
	log    *slog.Logger
	failed func(error)
}

func (l badgerLog) Errorf(format string, args ...any) {
	if unreadable.MatchString(format) {
		return // the reader gets no value, and says so
	}
	text := oneLine(format, args)
	l.log.Error("store: badger reports an error", "err", text)
	l.failed(badgerError(text))
}

func (l badgerLog) Warningf(format string, args ...any) {
	text := oneLine(format, args)
	l.log.Warn("store: badger warns", "err", text)
	if strings.Contains(text, "Compact FAILED") { // badger tries again for ever, and writes wait for it
		l.failed(badgerError(text))
	}
}

// oneLine leaves out what badger says in further lines, which is the same again.
func oneLine(format string, args []any) string {
	text, _, _ := strings.Cut(strings.TrimSpace(fmt.Sprintf(format, args...)), "\n")
	return text
}

// unreadable matches badger's messages about a value that it cannot read.
var unreadable = regexp.MustCompile(`^(Unable to read: |Key: |Invalid read: )`)

// badgerError returns the error for a message of badger.
func badgerError(text string) error {
	err := errors.New("badger: " + text)
	if refused := systemError(err); refused != nil {
		return refused
	}
	if strings.Contains(strings.ToLower(text), "checksum") {
		return damaged("badger's files", "%s", text)
	}
	return err
}

func (badgerLog) Infof(string, ...any)  {}
func (badgerLog) Debugf(string, ...any) {}
