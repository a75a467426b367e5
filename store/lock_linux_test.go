package store

import (
	"fmt"
	"os"
	"testing"

	"golang.org/x/sys/unix"
)

// The lock ends although another process has a copy of the file, as each new one has for a moment.
func TestUnlockedForAll(t *testing.T) {
	dir := t.TempDir()
	unlock, err := tryLock(dir)
	if err != nil {
		t.Fatal(err)
	}
	files, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	copies := 0
	for _, f := range files {
		if to, err := os.Readlink("/proc/self/fd/" + f.Name()); err != nil || to != dir {
			continue
		}
		var fd int
		if _, err := fmt.Sscan(f.Name(), &fd); err != nil {
			t.Fatal(err)
		}
		other, err := unix.Dup(fd)
		if err != nil {
			t.Fatal(err)
		}
		defer unix.Close(other)
		copies++
	}
	if err := unlock(); err != nil || copies == 0 {
		t.Fatalf("%d copies, %v", copies, err)
	}
	if err := Free(dir); err != nil {
		t.Error(err)
	}
}
