package home

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"abad/internal/base/system"
)

// leftFile says that the member is in no era after that of cluster.toml. It has the roster's hash, so it
// means nothing once the home has another roster.
const leftFile = "left"

// ErrLeft is the error for the share of a home whose member has left.
var ErrLeft = errors.New("this node is no longer a member of the cluster")

// Leave deletes all that a home has of threshold keys: f+1 shares that outlive their era could still sign with its key.
// The log stays. After a crash [Home.HasLeft] is true, or nothing was deleted, and Leave can be called again.
func (h *Home) Leave() error {
	var marked error
	if !h.HasLeft() { // a full disk must not save the share
		text := fmt.Sprintf("# This node has left its cluster, and has deleted its share of the key.\nafter %s\n", h.Roster.Hash())
		marked = replaceFile(filepath.Join(h.Dir, leftFile), []byte(text), 0o644)
	}
	// The journals of a change that keeps the key have the share too. Others have shares of the keys that they have made.
	errs := []error{marked, removeHalfWrittenShares(h.Dir), removeFile(filepath.Join(h.Dir, CoinKeyFile))}
	for _, name := range []string{changeDir, foundingDir, nextShare, stagedDir} {
		errs = append(errs, os.RemoveAll(filepath.Join(h.Dir, name)))
	}
	return errors.Join(append(errs, system.SyncDir(h.Dir))...)
}

// HasLeft reports whether [Home.Leave] was called in this era.
func (h *Home) HasLeft() bool {
	data, err := read(filepath.Join(h.Dir, leftFile), maxKey, false)
	return err == nil && bytes.Contains(data, []byte(h.Roster.Hash().String()))
}

// removeHalfWrittenShares deletes the shares that a crash in [replaceFile] has left behind.
func removeHalfWrittenShares(dir string) error {
	files, err := os.ReadDir(dir)
	for _, f := range files {
		if temporary, _ := filepath.Match(system.TemporaryPrefix+"*", f.Name()); !temporary {
			continue
		}
		path := filepath.Join(dir, f.Name())
		if data, _ := read(path, maxShare, false); bytes.Contains(data, []byte(coinKeyType)) { // others may be in use
			if failed := os.Remove(path); !errors.Is(failed, fs.ErrNotExist) {
				err = errors.Join(err, failed)
			}
		}
	}
	return err
}
