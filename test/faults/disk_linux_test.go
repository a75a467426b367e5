package faults

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"testing"

	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// testDisk is the directory of a file system whose free bytes and inodes a test controls.
type testDisk struct {
	t   *testing.T
	dir string
}

const testDiskSize = "size=8g"

// mountDisk mounts a file system with so many inodes. With 0 it counts none.
func mountDisk(t *testing.T, dir string, inodes int) testDisk {
	t.Helper()
	if err := errors.Join(os.MkdirAll(dir, 0o700), syscall.Mount("none", dir, "tmpfs", 0, fmt.Sprint(testDiskSize, ",mode=700,nr_inodes=", inodes))); err != nil {
		tier.Lacks(t, fmt.Sprintf("a file system of its own (%v)", err))
	}
	t.Cleanup(func() { syscall.Unmount(dir, syscall.MNT_DETACH) })
	return testDisk{t, dir}
}

func (d testDisk) stat() (s syscall.Statfs_t) {
	d.t.Helper()
	if err := syscall.Statfs(d.dir, &s); err != nil {
		d.t.Fatal(err)
	}
	return s
}

// remount tries again if a daemon has used more than the new limit meanwhile.
func (d testDisk) remount(option func(syscall.Statfs_t) string) {
	d.t.Helper()
	testnet.Eventually(d.t, "a new limit for "+d.dir, func() bool {
		return syscall.Mount("none", d.dir, "", syscall.MS_REMOUNT, option(d.stat())) == nil
	})
}

func (d testDisk) leaveInodes(free uint64) {
	d.remount(func(s syscall.Statfs_t) string { return fmt.Sprint("nr_inodes=", s.Files-s.Ffree+free) })
}

func (d testDisk) leaveBytes(free int64) {
	d.remount(func(s syscall.Statfs_t) string {
		return fmt.Sprint("size=", int64(s.Blocks-s.Bfree)*int64(s.Bsize)+free)
	})
}

// enlarge undoes leaveBytes.
func (d testDisk) enlarge() { d.remount(func(syscall.Statfs_t) string { return testDiskSize }) }

func (d testDisk) freeBytes() int64 {
	s := d.stat()
	return int64(s.Bavail) * int64(s.Bsize)
}
