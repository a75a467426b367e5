package store

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"abad/internal/base/system"
	"abad/internal/testing/tier"
)

// ownDisk returns a file system for a test, or "" if the test has run in a process of its own.
func ownDisk(t *testing.T, options string) string {
	const inside = "ABAD_STORE_TEST_MOUNTS"
	if os.Getenv(inside) == "" {
		again := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		again.Env = append(os.Environ(), inside+"=1")
		again.SysProcAttr = &syscall.SysProcAttr{
			Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS,
			UidMappings: []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}},
			GidMappings: []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}},
		}
		out, err := again.CombinedOutput()
		if _, ran := err.(*exec.ExitError); ran {
			t.Fatalf("%v\n%s", err, out)
		} else if err != nil {
			tier.Lacks(t, fmt.Sprintf("a file system of its own (%v)", err))
		}
		return ""
	}
	dir := t.TempDir()
	must(t, syscall.Mount("none", dir, "tmpfs", 0, options))
	t.Cleanup(func() { syscall.Unmount(dir, syscall.MNT_DETACH) })
	return dir
}

// leave changes a file system, so that so many pages and inodes are free.
func leave(t *testing.T, dir string, pages, inodes uint64) {
	t.Helper()
	var disk syscall.Statfs_t
	must(t, syscall.Statfs(dir, &disk))
	must(t, syscall.Mount("none", dir, "", syscall.MS_REMOUNT, fmt.Sprintf("nr_blocks=%d,nr_inodes=%d", disk.Blocks-disk.Bfree+pages, disk.Files-disk.Ffree+inodes)))
}

const plenty = 1 << 18

// A disk that fills up during a write must count as full, or its node would exit instead of waiting for space.
func TestAWriteThatFitsInPart(t *testing.T) {
	dir := ownDisk(t, "size=16k")
	if dir == "" {
		return
	}
	f, err := os.Create(filepath.Join(dir, "file"))
	must(t, err)
	defer f.Close()
	for _, size := range []int{16<<10 + 1, 64 << 10} {
		if err := writeDirect(f, make([]byte, size), 0); !errors.Is(err, syscall.ENOSPC) {
			t.Errorf("%d bytes: %v, want ENOSPC", size, err)
		}
	}
}

// A store opens and prunes on a disk without a free byte or inode, also after a crash.
func TestPruningOnAFullDisk(t *testing.T) {
	tier.Slow(t)
	dir := ownDisk(t, "size=1g")
	if dir == "" {
		return
	}
	s, m := open(t, dir, Options{}), newModel(1)
	m.extend(t, s, 200, 50_000)
	m.extend(t, s, 200, LargeBatch)
	m.grow(t, s, 20)
	kill(s)
	leave(t, dir, 0, 0)
	s = open(t, dir, Options{})
	m.prune(t, s, 400)
	if free, err := system.FreeSpace(dir); free < 200*(50_000+LargeBatch)*9/10 {
		t.Errorf("%d bytes are free, %v", free, err)
	}
	m.check(t, s, "pruned")
}

// Wherever the bytes or inodes run out, what was acknowledged is there: at once, and when there is room again.
func TestRunningOutOfRoom(t *testing.T) {
	tier.Slow(t)
	disk := ownDisk(t, "size=1g")
	if disk == "" {
		return
	}
	for n := range uint64(48) {
		dir, m, o := filepath.Join(disk, fmt.Sprint(n)), newModel(n), Options{MinFree: 1}
		s := open(t, dir, o)
		m.grow(t, s, 40)
		if n%4 == 0 {
			leave(t, disk, plenty, n/4)
		} else {
			leave(t, disk, n*2, plenty)
		}
		s.rewrite.Store(true)
		err := s.write(&write{fold: true})
		if err != nil && !errors.Is(err, syscall.ENOSPC) || n == 0 && err == nil {
			t.Fatalf("%d: %v", n, err)
		}
		s.Close()
		s = open(t, dir, o)
		m.check(t, s, fmt.Sprint(n, ", while full"))
		s.Close()
		leave(t, disk, plenty, plenty)
		s = open(t, dir, o)
		m.grow(t, s, 20)
		fold(t, s)
		m.check(t, s, fmt.Sprint(n))
		s.Close()
	}
}

// A conversion survives a disk that is full from any of its steps on.
func TestConvertOnAFullDisk(t *testing.T) {
	tier.Slow(t)
	disk := ownDisk(t, "size=1g")
	if disk == "" {
		return
	}
	from, m := badgerStore(t, true)
	for full, steps := 0, 1; full < steps; full++ {
		dir := filepath.Join(disk, fmt.Sprint(full))
		must(t, os.CopyFS(dir, os.DirFS(from)))
		steps = 0
		s, err := Open(dir, Options{Log: quiet, BeforeWrite: func() error {
			if steps++; steps == full+1 {
				leave(t, disk, 0, 0)
			}
			return nil
		}})
		if err == nil {
			err = convertAll(s)
			m.check(t, s, fmt.Sprint("full at step ", full))
			s.Close()
		}
		if err != nil && !errors.Is(err, syscall.ENOSPC) {
			t.Fatalf("full at step %d: %v", full, err)
		}
		leave(t, disk, plenty, plenty)
		finishes(t, dir, m, fmt.Sprint("full at step ", full))
		if err != nil {
			steps = full + 2
		}
		os.RemoveAll(dir)
	}
}
