package system

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// Files that others have set up are often not plain. A symbolic link is followed, so it stays a link, and what it leads to
// does not go stale. A file that is mounted by itself, as in a container, cannot be renamed or deleted, and is
// written in place.

// TemporaryPrefix begins the name of a file while it is written.
const TemporaryPrefix = ".new-"

// maxLinks is the limit of Linux, see path_resolution(7).
const maxLinks = 40

// Target returns the path at the end of all symbolic links. Nothing has to be there.
func Target(path string) (string, error) {
	for range maxLinks {
		to, err := os.Readlink(path)
		if err != nil {
			return path, nil // who uses it learns what else is wrong
		}
		if !filepath.IsAbs(to) {
			dir, err := filepath.EvalSymlinks(filepath.Dir(path)) // or .. would lead elsewhere
			if err != nil {
				return "", err
			}
			to = filepath.Join(dir, to)
		}
		path = to
	}
	return "", &fs.PathError{Op: "open", Path: path, Err: syscall.ELOOP}
}

// Plain reports whether a path is neither a symbolic link nor a mount point.
func Plain(path string) bool {
	_, err := os.Readlink(path)
	return err != nil && !mounted(path)
}

// Replaceable returns why [Replace] and [Remove] would fail, as far as that is known without a write.
func Replaceable(path string) error {
	to, err := Target(path)
	if err != nil {
		return err
	}
	if info, err := os.Stat(to); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("%s is not a file", path)
	}
	switch err := writable(to); {
	case mounted(to):
		return refusal(path, to, "it is a mount point", err)
	case errors.Is(err, syscall.EPERM):
		return refusal(path, to, "it is immutable", err)
	}
	err = writable(filepath.Dir(to))
	if errors.Is(err, fs.ErrNotExist) {
		return refusal(path, to, "its directory does not exist", err)
	}
	return refusal(path, to, "its directory cannot be changed", err)
}

func refusal(path, to, why string, err error) error {
	switch {
	case err == nil:
		return nil
	case to != path:
		return fmt.Errorf("%s is a link to %s, and %s: %w", path, to, why, &fs.PathError{Op: "write", Path: to, Err: err})
	}
	return fmt.Errorf("%w (%s)", &fs.PathError{Op: "write", Path: path, Err: err}, why)
}

// Replace makes or replaces a file, durably. After an error it is as before. After a crash it is the old or the new one,
// unless it is mounted. A new file gets mode, less the umask; then finish, if not nil, can change mode and owner.
func Replace(path string, data []byte, mode fs.FileMode, finish func(temp string) error) error {
	if err := Replaceable(path); err != nil {
		return err
	}
	to, err := Target(path)
	if err != nil {
		return err
	}
	if mounted(to) {
		return Overwrite(to, data)
	}
	temp := filepath.Join(filepath.Dir(to), TemporaryPrefix+rand.Text())
	defer os.Remove(temp)
	if err = Create(temp, data, mode); err == nil && finish != nil {
		err = finish(temp)
	}
	if err == nil {
		err = os.Rename(temp, to)
	}
	switch {
	case errors.Is(err, syscall.EBUSY): // not every system tells mount points
		return Overwrite(to, data)
	case err != nil:
		return Blame(path, err)
	}
	return SyncDir(filepath.Dir(to))
}

// WriteFile writes results to a file that a user has named. If that is a device, a pipe or an open file like /dev/stdout,
// it gets them as they come. Any other is replaced when write has succeeded, and keeps its mode, its owner and its other names.
func WriteFile(path string, write func(io.Writer) error) error {
	old, err := os.Stat(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err == nil && !old.Mode().IsRegular() || path == "/dev/stdout" || path == "/dev/stderr" || strings.HasPrefix(path, "/dev/fd/") || strings.HasPrefix(path, "/proc/") {
		f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			return err
		}
		return errors.Join(write(f), f.Close())
	}
	var data bytes.Buffer
	if err := write(&data); err != nil {
		return err
	}
	if old == nil {
		return Replace(path, data.Bytes(), 0o666, nil)
	}
	if err := writable(path); err != nil {
		return Blame(path, err)
	}
	if Replaceable(path) != nil || shared(old) {
		return Overwrite(path, data.Bytes())
	}
	return Replace(path, data.Bytes(), 0o600, func(temp string) error { return os.Chmod(temp, old.Mode().Perm()) })
}

// Create writes a new file, and syncs it. After an error there is none.
func Create(path string, data []byte, mode fs.FileMode) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	if _, err = f.Write(data); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		_ = os.Remove(path) // the first error says more
	}
	return err
}

// Overwrite changes a file in place. The part that needs more room comes first, so a full disk leaves it as it was.
func Overwrite(path string, data []byte) (err error) {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	old := min(info.Size(), int64(len(data)))
	if _, err := f.WriteAt(data[old:], old); err != nil {
		return errors.Join(err, f.Truncate(info.Size()))
	}
	if _, err := f.WriteAt(data[:old], 0); err != nil {
		return err
	}
	return errors.Join(f.Truncate(int64(len(data))), f.Sync())
}

// Remove deletes what a path leads to, if there is anything. A link stays for the next file, and a mounted file becomes empty.
func Remove(path string) error {
	to, err := Target(path)
	if err != nil {
		return err
	}
	switch err := os.Remove(to); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case errors.Is(err, syscall.EBUSY) || err != nil && mounted(to):
		return Overwrite(to, nil)
	case err != nil:
		return err
	}
	return SyncDir(filepath.Dir(to))
}

// Blame makes an error about a temporary file one about the file that people know.
func Blame(path string, err error) error {
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return &fs.PathError{Op: "write", Path: path, Err: errno}
	}
	return err
}

// Reachable returns an error if a path is missing because a symbolic link on the way leads nowhere. Most likely a disk
// or a secret is not mounted, and nobody meant "there is none".
func Reachable(path string) error {
	for at := path; ; at = filepath.Dir(at) {
		if _, err := os.Stat(at); !errors.Is(err, fs.ErrNotExist) || at == filepath.Dir(at) {
			return nil
		}
		if to, err := os.Readlink(at); err == nil {
			return fmt.Errorf("%s is a link to %s, which does not exist: mount it, or delete the link", at, to)
		}
	}
}

// WithSuffix returns the paths in a directory that end so. Unlike [filepath.Glob], it takes no part of dir for a pattern.
func WithSuffix(dir, suffix string) (paths []string, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), suffix) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, err
}
