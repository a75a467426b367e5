package system

import (
	"io/fs"
	"os"
	"syscall"

	"golang.org/x/sys/unix"
)

// mounted reports whether a path is a mount point. Linux tells from 5.8 on.
func mounted(path string) bool {
	var st unix.Statx_t
	err := unix.Statx(unix.AT_FDCWD, path, unix.AT_SYMLINK_NOFOLLOW, 0, &st)
	return err == nil && st.Attributes&unix.STATX_ATTR_MOUNT_ROOT != 0
}

func writable(path string) error {
	return unix.Faccessat(unix.AT_FDCWD, path, unix.W_OK, unix.AT_EACCESS)
}

// shared reports whether a file is another user's, or has several names.
func shared(info fs.FileInfo) bool {
	st := info.Sys().(*syscall.Stat_t)
	return int(st.Uid) != os.Geteuid() || st.Nlink > 1
}
