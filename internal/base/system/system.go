//go:build linux || darwin

// Package system asks the system for its limits, locks files, and has what they need to survive a crash. A limit that it does not
// tell is [math.MaxUint64].
package system

import (
	"math"

	"golang.org/x/sys/unix"
)

// OpenFiles returns how many files this process can open. Go has already raised the limit as far as
// possible.
func OpenFiles() uint64 {
	var limit unix.Rlimit
	if err := unix.Getrlimit(unix.RLIMIT_NOFILE, &limit); err != nil {
		return math.MaxUint64
	}
	return limit.Cur
}

// FreeSpace returns how many bytes an ordinary user can still write to the file system of dir.
func FreeSpace(dir string) (uint64, error) {
	var s unix.Statfs_t
	err := unix.Statfs(dir, &s)
	return freeSpace(&s), err
}

func freeSpace(s *unix.Statfs_t) uint64 {
	if s.Blocks == 0 { // it reports no size, like ramfs and some FUSE file systems
		return math.MaxUint64
	}
	return s.Bavail * blockSize(s)
}

// FreeInodes returns how many more files the file system of dir can have, or [math.MaxUint64] if it counts none, like btrfs.
func FreeInodes(dir string) (uint64, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil || s.Files == 0 {
		return math.MaxUint64, err
	}
	return s.Ffree, nil
}
