package home

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"

	"abad/internal/base/release"
	"abad/internal/base/system"
	"abad/internal/base/text"
)

// read returns a file of at most limit bytes. Only the owner may have access to a
// secret file.
func read(path string, limit int64, secret bool) ([]byte, error) {
	f, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NONBLOCK, 0) // or a named pipe would block for ever
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a file", path)
	}
	if mode := info.Mode().Perm(); secret && mode&0o077 != 0 && runtime.GOOS != "windows" {
		return nil, fmt.Errorf("%s can be read by others (mode %04o): chmod 600 %s", path, mode, text.Word(path))
	}
	data, err := io.ReadAll(io.LimitReader(f, limit+1))
	if err == nil && int64(len(data)) > limit {
		err = fmt.Errorf("%s has more than %d bytes", path, limit)
	}
	return data, err
}

// replaceFile replaces a file durably, see [system.Replace] and [inherit]. If there is no old one, only the owner can use the file.
func replaceFile(path string, data []byte, mode fs.FileMode) error {
	if err := replaceable(path); err != nil {
		return err
	}
	return system.Replace(path, data, 0o600, func(temp string) error { return inherit(temp, path, mode) })
}

func replaceable(path string) error {
	if err := checkLink(path); err != nil {
		return err
	}
	return system.Replaceable(path)
}

// inherit gives temp the owner and the mode of the file that it will replace, with at most the permissions of mode. If
// there is none, the owner is that of the other files in the directory.
func inherit(temp, path string, mode fs.FileMode) error {
	owner, err := ownerFile(filepath.Dir(path))
	if err != nil {
		return err
	}
	like, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		like = owner
	} else if err != nil {
		return err
	} else if err := os.Chmod(temp, mode&like.Mode().Perm()); err != nil {
		return err
	}
	err = chownLike(temp, like)
	if err != nil && chownLike(temp, owner) == nil { // root has put the old one into this user's home
		return os.Chmod(temp, mode&like.Mode().Perm()|0o600)
	}
	return err
}

// move renames a file of a home, or copies it if either is a link or a mount. After a crash it can be called again. If
// from does not exist, the error is an [fs.ErrNotExist].
func move(from, to string) error {
	if system.Plain(from) && system.Plain(to) {
		if err := os.Rename(from, to); err == nil {
			return system.SyncDir(filepath.Dir(to))
		} else if !errors.Is(err, syscall.EBUSY) {
			return system.Blame(to, err)
		}
	}
	if err := checkLink(from); err != nil {
		return err
	}
	data, err := read(from, maxRoster, false)
	if err == nil {
		err = replaceFile(to, data, modeOf(filepath.Base(to)))
	}
	if err != nil {
		return err
	}
	return errors.Join(system.Remove(from), discard(from))
}

// removeFile deletes a file, see [system.Remove].
func removeFile(path string) error {
	if err := checkLink(path); err != nil {
		return err
	}
	return system.Remove(path)
}

// discard deletes what has done its job. A mounted file stays, and means nothing any more.
func discard(path string) error {
	if err := os.RemoveAll(path); !errors.Is(err, syscall.EBUSY) {
		return err
	}
	return nil
}

// stray reports whether a file system or a killed process has put this into a directory that people take for empty.
func stray(e fs.DirEntry) bool { return e.Name()[0] == '.' || e.Name() == "lost+found" }

// modeOf returns the maximum permissions for a file in a home. Only the owner can read
// secrets.
func modeOf(name string) fs.FileMode {
	if name == ConfigFile || name == ClusterFile || name == FirstFile || name == certificateFile || name == caFile {
		return 0o666
	}
	return 0o600
}

// file is a new file in a home.
type file struct {
	name string
	data []byte
	mode os.FileMode
}

// writeFiles writes new files into dir, and syncs the files and dir.
func writeFiles(dir string, files []file) error {
	for _, f := range files {
		if err := system.Create(filepath.Join(dir, f.name), f.data, f.mode); err != nil {
			return err
		}
	}
	return system.SyncDir(dir)
}

// checkFormats refuses a home in which a newer release has written anything. Who writes into a home calls it first:
// some files are replaced without being read.
func checkFormats(dir string) error {
	for _, name := range []string{
		ConfigFile, ClusterFile, NodeKeyFile, CoinKeyFile, TokensFile, CardFile, FoundersFile,
		ChangeFile, NextKeyFile, nextFile, nextShare, introductionFile, nextIntroduction, LogKeyFile, CosignerKeyFile, leftFile, OwnClusterFile, TokensFile + historySuffix, TokenListsFile,
	} {
		path := filepath.Join(dir, name)
		data, err := read(path, maxRoster, false)
		if err != nil {
			continue // who needs the file says what is wrong
		}
		if name == introductionFile || name == nextIntroduction {
			err = release.CBOR(path, data)
		} else {
			_, err = release.Text(path, data)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (h *Home) checkFormats() error { return checkFormats(h.Dir) }
