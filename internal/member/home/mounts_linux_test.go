package home

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"abad/internal/base/access"
	"abad/internal/testing/tier"
)

// privateMounts gives the test's thread mounts of its own. They end with it.
func privateMounts(t *testing.T) {
	runtime.LockOSThread()
	if syscall.Unshare(syscall.CLONE_NEWNS) != nil {
		tier.Lacks(t, "root, for mounts of its own")
	}
	do(t, syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_PRIVATE, ""))
}

// bind mounts a file by itself, as a container does, and returns its path on the host.
func bind(t *testing.T, path string, flags uintptr) string {
	t.Helper()
	host := filepath.Join(t.TempDir(), filepath.Base(path))
	put(t, host, []byte(contents(t, filepath.Dir(path))[path]))
	do(t, syscall.Mount(host, path, "", syscall.MS_BIND, ""), syscall.Mount("", path, "", syscall.MS_BIND|syscall.MS_REMOUNT|flags, ""))
	t.Cleanup(func() { do(t, syscall.Unmount(path, 0)) })
	return host
}

func TestEnterWithMountedFiles(t *testing.T) {
	privateMounts(t)
	c := newChanging(t)
	enter := func(i int) error {
		share := c.next[i].CoinKey.Secret()
		return Enter(c.homes[i].Dir, c.to, &share)
	}
	for i, flags := range []uintptr{0, syscall.MS_RDONLY} {
		dir := c.homes[i].Dir
		host := bind(t, filepath.Join(dir, ClusterFile), flags)
		bind(t, filepath.Join(dir, CoinKeyFile), 0)
		do(t, enter(i))
		h, err := Load(dir)
		if err != nil || h.Roster.Ended.Era() != 2 {
			t.Fatalf("flags %d: %v", flags, err)
		}
		if r, err := ReadRoster(host); err != nil || (r.Ended.Era() == 2) != (flags == 0) || (h.KeepRoster() == nil) != (flags == 0) {
			t.Errorf("flags %d: the host has era %d: %v", flags, r.Ended.Era(), err)
		}
	}

	dir := c.homes[2].Dir
	bind(t, filepath.Join(dir, CoinKeyFile), syscall.MS_RDONLY)
	before := contents(t, dir)
	if err := enter(2); !errors.Is(err, syscall.EROFS) || !strings.Contains(err.Error(), CoinKeyFile) || !maps.Equal(before, contents(t, dir)) {
		t.Errorf("a share that cannot be replaced: %v", err)
	}

	host := bind(t, filepath.Join(c.homes[3].Dir, CoinKeyFile), 0)
	do(t, c.homes[3].Leave())
	if share, err := os.ReadFile(host); len(share) > 0 || err != nil || c.homes[3].HasShare() {
		t.Errorf("the share stays after leaving: %v", err)
	}
}

func TestTokensOnMountsAndFullDisks(t *testing.T) {
	privateMounts(t)
	dir := t.TempDir()
	do(t, syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=64k"))
	t.Cleanup(func() { do(t, syscall.Unmount(dir, 0)) })
	path := filepath.Join(dir, TokensFile)
	do(t, AcceptToken(path, "a", access.Read, access.NewToken()), AcceptToken(path, "b", access.Read, access.NewToken()))
	if err := os.WriteFile(filepath.Join(dir, "ballast"), make([]byte, 1<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
	before := contents(t, dir)
	if _, err := AddToken(path, "c", access.Read); !errors.Is(err, syscall.ENOSPC) || !strings.Contains(err.Error(), path) || !maps.Equal(before, contents(t, dir)) {
		t.Error(err)
	}
	do(t, RemoveToken(path, "a"))
	wantTokens(t, path, "b:read")

	host := bind(t, path, 0)
	do(t, AcceptToken(path, "c", access.Read, access.NewToken()), RemoveToken(path, "b"))
	wantTokens(t, host, "c:read")
}

// The user of a node cannot make root write elsewhere.
func TestRootFollowsNoForeignLink(t *testing.T) {
	if os.Geteuid() != 0 {
		tier.Lacks(t, "root")
	}
	dir, precious := t.TempDir(), filepath.Join(t.TempDir(), "precious")
	link := filepath.Join(dir, ChangeFile)
	put(t, precious, []byte("as it was"))
	do(t, os.Symlink(precious, link), os.Lchown(link, 12345, 12345))
	if err := WriteChange(dir, &Change{}); err == nil || contents(t, dir)[link] != "as it was" {
		t.Error(err)
	}
	do(t, os.Mkdir(filepath.Join(dir, committedDir), 0o700), os.Rename(link, filepath.Join(dir, committedDir, "loot")))
	if err := FinishEntry(dir); err == nil || !exists(precious) || exists(filepath.Join(dir, "loot")) {
		t.Error(err)
	}
}
