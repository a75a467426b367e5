package store

import (
	"errors"
	"io/fs"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// dsync makes each write wait until the disk has the data, and the metadata that is
// necessary to read it.
const dsync = unix.O_DSYNC

// syncsReachMedium says that dsync also empties the drive's cache.
const syncsReachMedium = true

// direct makes reads and writes bypass the system's cache (open(2)). Their offsets,
// sizes and memory addresses must be multiples of the disk's block size.
const direct = unix.O_DIRECT

// setDirect turns direct writes on or off for an open file. Some file systems do not
// support them.
func setDirect(f *os.File, on bool) error {
	flags, err := unix.FcntlInt(f.Fd(), unix.F_GETFL, 0)
	if err != nil {
		return err
	}
	flags &^= direct
	if on {
		flags |= direct
	}
	_, err = unix.FcntlInt(f.Fd(), unix.F_SETFL, flags)
	return err
}

// writev writes several pieces one after the other with one request.
func writev(f *os.File, pieces [][]byte, at int64) (n int, err error) {
	for {
		n, err = unix.Pwritev(int(f.Fd()), pieces, at)
		if err != unix.EINTR {
			return n, err
		}
	}
}

// allocated returns the disk space that a file uses. Many have holes.
func allocated(info fs.FileInfo) int64 {
	if st, ok := info.Sys().(*syscall.Stat_t); ok {
		return st.Blocks * 512 // stat(2): always in units of 512 bytes
	}
	return info.Size()
}

// punch makes a hole in a file to free its disk space. Some file systems do not support
// this, and then the space is free when the file is deleted.
func punch(f *os.File, at, size int64) error {
	err := unix.Fallocate(int(f.Fd()), unix.FALLOC_FL_PUNCH_HOLE|unix.FALLOC_FL_KEEP_SIZE, at, size)
	if errors.Is(err, unix.EOPNOTSUPP) {
		return nil
	}
	return err
}

// preallocate gives an empty file disk space (fallocate(2)). The error can be [errors.ErrUnsupported].
func preallocate(f *os.File, size int64) error {
	for size > 0 {
		if err := unix.Fallocate(int(f.Fd()), 0, 0, size); err != unix.EINTR {
			return err
		}
	}
	return nil
}

// dropFromCache asks the system to forget the pages of a file that are neither changed nor mapped (posix_fadvise(2)).
func dropFromCache(path string) {
	if f, err := os.Open(path); err == nil {
		_ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) // it is only advice
		f.Close()
	}
}
