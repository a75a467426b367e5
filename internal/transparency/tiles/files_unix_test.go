//go:build unix

package tiles

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/mod/sumdb/tlog"
)

// A web server of another user can read everything, and finds nothing but the log.
func TestOthersCanRead(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	top := filepath.Join(t.TempDir(), "www")
	path := filepath.Join(top, "log")
	defer syscall.Umask(syscall.Umask(0o077))
	look := func() {
		t.Helper()
		check(filepath.WalkDir(top, func(name string, e fs.DirEntry, err error) error {
			check(err)
			info, err := e.Info()
			check(err)
			if mode := info.Mode(); strings.HasPrefix(e.Name(), ".") || mode != fs.ModeDir|dirMode && mode != fileMode {
				t.Errorf("%s: %v", name, mode)
			}
			return nil
		}))
	}
	d, err := Open(path)
	check(err)
	w, err := d.Resume(tlog.Tree{})
	check(err)
	for range Width + 1 {
		check(w.Append([]byte("value")))
	}
	check(w.Flush())
	check(d.Replace("checkpoint", []byte("first")))
	check(d.Replace("checkpoint", []byte("second")))
	look()
	check(d.Close())

	check(os.Chmod(d.File("tile/entries/001.p"), 0o700))
	check(os.Mkdir(d.File(formerScratch), 0o700))
	for _, dir := range []string{".", "tile/0"} {
		f, err := os.CreateTemp(d.File(dir), unfinished)
		check(err)
		check(f.Close())
	}
	d, err = Open(path)
	check(err)
	look()
	check(d.Close())

	link := filepath.Join(top, "link")
	check(os.Symlink("unmounted", link))
	if _, err := Open(link); err == nil || !strings.Contains(err.Error(), "is a link to unmounted, which does not exist") {
		t.Error(err)
	}
}
