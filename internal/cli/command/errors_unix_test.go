//go:build unix

package command

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/store"
)

func TestEachCauseHasAHint(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for cause, want := range map[error]string{
		store.ErrLocked: "running on this home", store.ErrVersion: "the release that wrote it", store.ErrIdentity: "another home", store.ErrDamaged: "move the data directory away",
		syscall.EROFS: "read-write", syscall.ENOSPC: "free some disk space", syscall.EMFILE: "open files", syscall.ENOMEM: "memory", syscall.EIO: "disk is failing",
		syscall.EACCES: "belongs to",
	} {
		hint := WayOut(fmt.Errorf("open store: %w", &fs.PathError{Op: "open", Path: path, Err: cause}))
		if !strings.Contains(hint, want) || seen[hint] {
			t.Errorf("%v: %q", cause, hint)
		}
		if strings.Contains(hint, "away") != (cause == store.ErrDamaged) {
			t.Errorf("%v: only a damaged store is to be moved away: %q", cause, hint)
		}
		seen[hint] = true
	}
	if hint := WayOut(os.ErrNotExist); hint != "" {
		t.Errorf("a missing file: %q", hint)
	}
}

// Only who is kept out of a home is told to change the owner of its files.
func TestWhoseFile(t *testing.T) {
	dir := t.TempDir()
	node := filepath.Join(dir, "node0")
	if err := os.MkdirAll(filepath.Join(node, "data"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(node, "config.toml"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	locked := filepath.Join(dir, "locked") // whose it is, nobody but root can see
	if err := os.Mkdir(locked, 0); err != nil {
		t.Fatal(err)
	}
	for path, home := range map[string]bool{"new": false, "locked/backup": false, "node0/node.key": true, "node0/data/HEAD": true} {
		hint := WayOut(&fs.PathError{Op: "open", Path: filepath.Join(dir, path), Err: syscall.EACCES})
		if strings.Contains(hint, "chown") != home {
			t.Errorf("%s: %q", path, hint)
		}
	}
}
