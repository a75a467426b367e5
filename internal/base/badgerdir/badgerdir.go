// Package badgerdir has what stores and hosts share with releases that ran badger on the disk: the lock of a directory, and how many
// inodes must be free. Tests also use it to choose a small memtable.
package badgerdir

import "errors"

// ErrLocked means that the database in a directory is open.
var ErrLocked = errors.New("it is in use by another process")
