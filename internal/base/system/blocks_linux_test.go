package system

import (
	"testing"

	"golang.org/x/sys/unix"
)

// A network file system transfers 1 MiB at once, and counts blocks of 4 KiB.
func TestFreeSpaceIsCountedInFragments(t *testing.T) {
	for _, s := range []unix.Statfs_t{
		{Blocks: 200, Bavail: 100, Bsize: 1 << 20, Frsize: 4 << 10},
		{Blocks: 200, Bavail: 100, Bsize: 4 << 10},
	} {
		if got := freeSpace(&s); got != 100*4<<10 {
			t.Errorf("blocks of %d, fragments of %d: %d bytes", s.Bsize, s.Frsize, got)
		}
	}
}
