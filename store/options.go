package store

import (
	"cmp"
	"log/slog"
	"os"
	"time"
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
	// is less, large writes make the store fail; small ones can use it. Default: 256 MiB.
	MinFree uint64
	// ReadOnly opens an existing store without a change to its directory, which need not be writable. Writes return
	// [ErrReadOnly]. A store of an earlier format is converted in a temporary directory. Default: false.
	ReadOnly bool
	// Salvage has no effect: [Open] always keeps what it can read.
	//
	// Deprecated: leave it out.
	Salvage bool
	// Log gets warnings, and the progress of a conversion. Default: slog.Default().
	Log *slog.Logger
	// Patience is how long [Store.Close] and [Store.Guard] wait once the store has failed.
	// Default: 5 seconds.
	Patience time.Duration
	// BeforeWrite is called before each group of writes, and each step of a conversion. If it returns an error, the
	// store fails as with an error of the disk. It is for tests. Default: nil.
	BeforeWrite func() error

	// Synced gets the number of seconds that each group of writes took until it was on
	// disk. Default: nil.
	Synced Observer

	// unsynced lets the system decide when writes reach the disk. It is only for tests:
	// after a power loss, a node would contradict itself.
	unsynced bool

	// fullSync makes a file durable where dsync does not. Default: nil on Linux, otherwise [os.File.Sync].
	fullSync func(*os.File) error

	format uint64 // of the records; 0: the present one
	reads  string // the directory of an earlier store that the new one shows, see [Options.copyOld]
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

func (o Options) beforeWrite() error {
	if o.BeforeWrite == nil {
		return nil
	}
	return o.BeforeWrite()
}
