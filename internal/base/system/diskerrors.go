package system

import (
	"errors"
	"io/fs"
	"syscall"
)

// NoRoom reports whether an error says that a disk or a quota is full.
func NoRoom(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

// BadRead reports whether an error is that of a page which cannot be read: a bad sector, or a changed byte on a file
// system with checksums. That is damage to the file, unlike an I/O error of a write.
func BadRead(err error) bool {
	failed, is := errors.AsType[*fs.PathError](err)
	return is && failed.Op == "read" && errors.Is(failed.Err, syscall.EIO)
}
