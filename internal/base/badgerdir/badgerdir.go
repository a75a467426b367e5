// Package badgerdir has what stores and hosts share with releases that ran badger on the disk: the lock of a directory, and how many
// inodes must be free. Tests also use it to choose a small memtable.
package badgerdir

import (
	"errors"

	"abad/internal/base/system"
)

// ErrLocked means that the database in a directory is open.
var ErrLocked = errors.New("it is in use by another process")

// Lock takes badger's lock on dir, or returns [ErrLocked].
func Lock(dir string) (unlock func() error, err error) {
	if unlock, err = system.TryLockStrictly(dir); errors.Is(err, system.ErrLocked) {
		return nil, ErrLocked
	}
	return unlock, err
}
