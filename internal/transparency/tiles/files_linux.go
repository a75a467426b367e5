package tiles

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"golang.org/x/sys/unix"
)

// writeUnseen writes a file that has no name until it is whole (O_TMPFILE in open(2)). One that replaces another has a
// second name for a moment. The error is [errors.ErrUnsupported] if the system cannot do that, or has trouble with the directory.
func writeUnseen(path string, data []byte) (err error) {
	dir := filepath.Dir(path)
	f, err := os.OpenFile(dir, os.O_WRONLY|unix.O_TMPFILE, fileMode)
	if err != nil {
		return errors.ErrUnsupported
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if _, err = f.Write(data); err == nil {
		err = errors.Join(f.Chmod(fileMode), f.Sync())
	}
	if err != nil {
		return err
	}
	link := func(name string) error {
		return unix.Linkat(unix.AT_FDCWD, "/proc/self/fd/"+strconv.Itoa(int(f.Fd())), unix.AT_FDCWD, name, unix.AT_SYMLINK_FOLLOW)
	}
	second := ""
	if err = link(path); errors.Is(err, fs.ErrExist) {
		second = filepath.Join(dir, unfinished+rand.Text())
		err = link(second)
	}
	if err != nil {
		return errors.ErrUnsupported // as without /proc
	}
	if second != "" {
		if err := os.Rename(second, path); err != nil {
			return errors.Join(err, os.Remove(second))
		}
	}
	return nil
}
