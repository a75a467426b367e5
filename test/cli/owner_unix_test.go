//go:build unix

package cli_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/internal/lab"
	"abad/internal/member/home"
	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

// If root writes into the home of another user, that user still owns all files.
func TestRootLeavesAHomeToItsOwner(t *testing.T) {
	tier.Slow(t)
	if os.Geteuid() != 0 {
		tier.Lacks(t, "root")
	}
	const user = 54321
	dir := t.TempDir()
	homes, _, err := lab.Create(filepath.Join(dir, "c"), 1, lab.Dealt, lab.Ports{})
	if err != nil {
		t.Fatal(err)
	}
	node := homes[0].Dir
	bundle := filepath.Join(dir, "bundle")
	if err := os.CopyFS(bundle, os.DirFS(node)); err != nil {
		t.Fatal(err)
	}
	check := func(what string, give bool) {
		t.Helper()
		err := filepath.WalkDir(node, func(path string, _ fs.DirEntry, err error) error {
			if err == nil && give {
				return os.Lchown(path, user, user)
			}
			info, statErr := os.Lstat(path)
			if err := errors.Join(err, statErr); err != nil {
				return err
			}
			if st := info.Sys().(*syscall.Stat_t); st.Uid != user || st.Gid != user {
				t.Errorf("after %s %s belongs to %d:%d", what, path, st.Uid, st.Gid)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	// First make a backup, because the restore below needs one.
	d := proctest.Start(t, program(t, "start", "--home", node))
	defer d.Kill()
	abad(t, "status", "--wait", "60s", "--api", homes[0].API)
	backup := filepath.Join(dir, "backup")
	abad(t, "backup", "--api", homes[0].API, backup)
	d.Kill()

	check("chown", true)
	if err := os.Chmod(filepath.Join(node, home.ConfigFile), 0o640); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"token", "new", "--home", node, "--role", "read", "one"}, {"token", "new", "--home", node, "--role", "read", "two"},
		{"token", "remove", "--home", node, "one"}, {"inspect", "--home", node}, {"doctor", "--home", node}, {"adopt", "--from", bundle, "--home", node}, {"member", "renew", "--home", node}, {"member", "none", "--home", node},
	} {
		abad(t, args...)
		check(args[0]+" "+args[1], false)
	}
	if info, err := os.Stat(filepath.Join(node, home.ConfigFile)); err != nil || info.Mode().Perm() != 0o640 {
		t.Errorf("adopt has changed a file's mode: %v, %v", info.Mode(), err)
	}
	if err := os.RemoveAll(filepath.Join(node, home.DataDir)); err != nil {
		t.Fatal(err)
	}
	abad(t, "restore", "--home", node, backup)
	check("restore", false)

	for line := range strings.Lines(abad(t, "reopen", "--cluster", filepath.Dir(node))) {
		check("reopen --cluster", false)
		abad(t, strings.Fields(line)[1:]...)
		check("reopen --after", false)
	}

	if told, err := program(t, "start", "--home", node).CombinedOutput(); err == nil {
		t.Errorf("root runs a node in the home of its user:\n%s", told)
	}
	check("start", false)
}
