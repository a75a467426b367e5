package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"syscall"

	"abad/internal/home"
	"abad/internal/release"
	"abad/store"
)

// wayOut returns what to do about an error with a file or a store, or "" if the cause
// is unknown.
func wayOut(err error) string {
	path := ""
	var file *fs.PathError
	if errors.As(err, &file) {
		path = file.Path
	}
	_, newer := errors.AsType[*release.NewerError](err)
	switch {
	case newer:
		return "abad version says which release this is. Nothing was changed"
	case errors.Is(err, store.ErrLocked):
		return "a node runs on this home: abad status asks it; stop it first if you want the home for something else"
	case errors.Is(err, store.ErrVersion):
		return "use the release that wrote it; abad version says which one this is"
	case errors.Is(err, store.ErrIdentity):
		return "the data directory came from another home: put this node's own one back"
	case errors.Is(err, store.ErrDamaged):
		return "move data away, and abad restore a backup or let the node fetch everything anew: it keeps silent until that is safe. If you have a copy of the file from after the last stop, put that back instead"
	case errors.Is(err, syscall.EROFS):
		return "mount the file system for writing; if the kernel made it read-only, dmesg says why. Nothing has to be deleted"
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return "make room, and try again. Nothing is lost. If df shows room, df -i shows whether there are too many files"
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		return "allow more open files (ulimit -n, or LimitNOFILE= of the service)"
	case errors.Is(err, syscall.ENOMEM):
		return "allow more memory (ulimit -v, or MemoryMax= of the service)"
	case errors.Is(err, syscall.EIO):
		return "the disk fails: dmesg says more. Copy the home to a sound disk, and try there"
	case path != "" && (errors.Is(err, syscall.EACCES) || errors.Is(err, syscall.EPERM)):
		return refusedTo(path)
	}
	return ""
}

// refusedTo says to whom a file belongs that this user cannot access.
func refusedTo(path string) string {
	me, file := "this user", path
	if u, err := user.Current(); err == nil {
		me = u.Username
	}
	for {
		if info, err := os.Stat(path); err == nil {
			if owner, ok := home.OwnerOf(info); ok {
				hint := fmt.Sprintf("%s belongs to %s, and this command runs as %s", path, owner, me)
				if inHome(path, file) {
					hint += fmt.Sprintf(": give %s all files of the home (chown -R), or run the command as %s", me, owner)
				}
				return hint
			}
			return ""
		}
		up := filepath.Dir(path)
		if up == path {
			return ""
		}
		path = up
	}
}

// inHome reports whether a path is the home of a node, or a file in one. If nobody may look, it goes by the file that
// the command wanted: the advice must not be to give away all files of another directory.
func inHome(path, wanted string) bool {
	ours := filepath.Ext(wanted) == ".toml" || filepath.Ext(wanted) == ".key"
	for _, dir := range []string{path, filepath.Dir(path), filepath.Dir(filepath.Dir(path))} { // the store is in data
		if _, err := os.Stat(filepath.Join(dir, home.ConfigFile)); err == nil || ours && errors.Is(err, fs.ErrPermission) {
			return true
		}
	}
	return false
}

// listenHint adds a hint to the error for an address that the node cannot use.
func listenHint(err error, key string) error {
	where := fmt.Sprintf("change %s in %s", key, home.ConfigFile)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return hintf(err, "%s, or stop who has it", where)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return hintf(err, "this machine does not have that address: %s", where)
	case errors.Is(err, syscall.EACCES):
		return hintf(err, "ports below 1024 need a privilege: %s", where)
	}
	return hintf(err, "%s", where)
}
