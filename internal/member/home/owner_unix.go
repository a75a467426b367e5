//go:build unix

package home

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"

	"abad/internal/base/system"
)

// OwnerOf returns the name of the user that owns a file, or the user's number if there
// is no name.
func OwnerOf(info fs.FileInfo) (name string, ok bool) {
	st, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return "", false
	}
	id := strconv.FormatUint(uint64(st.Uid), 10)
	if u, err := user.LookupId(id); err == nil {
		return u.Username, true
	}
	return "user " + id, true
}

// chownLike gives a file the same owner as another file. Root uses this when it writes
// into a home, because the node's user must be able to read the file. Other users
// cannot give files away, and get an error.
func chownLike(path string, to fs.FileInfo) error {
	info, err := os.Lstat(path)
	if err != nil {
		return err
	}
	is, want := info.Sys().(*syscall.Stat_t), to.Sys().(*syscall.Stat_t)
	if is.Uid == want.Uid && is.Gid == want.Gid {
		return nil
	}
	err = os.Lchown(path, int(want.Uid), int(want.Gid))
	if is.Uid == want.Uid {
		return nil // only the group differs, and others have no access to a home anyway
	}
	return err
}

// checkLink refuses to write through another user's link into what is not that user's. Otherwise the user of a node could
// make root replace any file.
func checkLink(path string) error {
	link, err := os.Lstat(path)
	if err != nil || link.Mode()&fs.ModeSymlink == 0 {
		return nil
	}
	to, err := system.Target(path)
	if err != nil {
		return err
	}
	dir, err := os.Stat(filepath.Dir(to))
	file, missing := os.Stat(to)
	uid := func(info fs.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Uid) }
	if by := uid(link); err != nil || by == 0 || by == os.Geteuid() || by == uid(dir) || missing == nil && by == uid(file) {
		return nil
	}
	name, _ := OwnerOf(link)
	return fmt.Errorf("%s is a symbolic link owned by %s and points to %s, which they do not own: run this as %[2]s", path, name, to)
}

// ownerFile returns the file whose owner should also own new files in dir. This is the
// node's key, which only the node's user can read. If there is no key, it is the
// directory.
func ownerFile(dir string) (fs.FileInfo, error) {
	info, err := os.Stat(filepath.Join(dir, NodeKeyFile))
	if errors.Is(err, fs.ErrNotExist) {
		info, err = os.Stat(dir)
	}
	return info, err
}

// ChownStore gives all files in the store to the owner of the home. Commands call it after
// writing to the store.
func (h *Home) ChownStore() error {
	to, err := ownerFile(h.Dir)
	if err != nil || os.Geteuid() != 0 {
		return err
	}
	data, err := system.Target(h.Data())
	if err = errors.Join(err, checkLink(h.Data())); err != nil {
		return err
	}
	return filepath.WalkDir(data, func(path string, _ fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil {
			return err
		}
		return chownLike(path, to)
	})
}

// ErrOwner says that a home belongs to another user than the one who wants to run its
// node.
var ErrOwner = errors.New("a node must run as the owner of its home")

// CheckUser returns [ErrOwner] if root wants to run a node in another user's home. That
// user could not start the node any more.
func (h *Home) CheckUser() error {
	to, err := ownerFile(h.Dir)
	if err != nil || os.Geteuid() != 0 || to.Sys().(*syscall.Stat_t).Uid == 0 {
		return err
	}
	name, _ := OwnerOf(to)
	return fmt.Errorf("%s belongs to %s, but this process runs as root: %w", h.Dir, name, ErrOwner)
}
