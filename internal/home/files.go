package home

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"abad/internal/release"
	"abad/internal/system"
	"abad/internal/text"
)

// read returns a file of at most limit bytes. Only the owner may have access to a
// secret file.
func read(path string, limit int64, secret bool) ([]byte, error) {
	f, err := os.Open(path)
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

// temporaryPrefix begins the name of a file while it is written.
const temporaryPrefix = ".new-"

// replaceFile replaces a file atomically and durably. The new file has the owner and the mode of
// the old one. If there is no old one, only the owner can use the file, and the owner
// is that of the other files in the directory. mode limits the permissions.
func replaceFile(path string, data []byte, mode fs.FileMode) error {
	like, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		mode &= 0o600
		like, err = ownerFile(filepath.Dir(path))
	} else if err == nil {
		mode &= like.Mode().Perm()
	}
	if err != nil {
		return err
	}
	temp, err := os.CreateTemp(filepath.Dir(path), temporaryPrefix)
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name())
	_, err = temp.Write(data)
	if err := errors.Join(err, temp.Sync(), temp.Close()); err != nil {
		return err
	}
	if err := errors.Join(os.Chmod(temp.Name(), mode), chownLike(temp.Name(), like)); err != nil {
		return err
	}
	if err := os.Rename(temp.Name(), path); err != nil {
		return err
	}
	return system.SyncDir(filepath.Dir(path))
}

// modeOf returns the maximum permissions for a file in a home. Only the owner can read
// secrets.
func modeOf(name string) fs.FileMode {
	if name == ConfigFile || name == ClusterFile || name == FirstFile {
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
		if err := writeFile(filepath.Join(dir, f.name), f.data, f.mode); err != nil {
			return err
		}
	}
	return system.SyncDir(dir)
}

func writeFile(path string, data []byte, mode os.FileMode) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

// checkFormats refuses a home in which a newer release has written anything. Who writes into a home calls it first:
// some files are replaced without being read.
func checkFormats(dir string) error {
	for _, name := range []string{
		ConfigFile, ClusterFile, NodeKeyFile, CoinKeyFile, TokensFile, CardFile, FoundersFile,
		ChangeFile, NextKeyFile, nextFile, nextShare, introductionFile, nextIntroduction, LogKeyFile, CosignerKeyFile, leftFile,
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
