package store

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The memory of a process is a file in which the kernel answers EIO for a page that is mapped beyond the end of its own file.
func TestReadPages(t *testing.T) {
	size := os.Getpagesize()
	data, err := unix.Mmap(-1, 0, 3*size, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	must(t, err)
	defer unix.Munmap(data)
	copy(data, bytes.Repeat([]byte{7}, len(data)))
	empty, err := os.Create(t.TempDir() + "/empty")
	must(t, err)
	defer empty.Close()
	_, err = unix.MmapPtr(int(empty.Fd()), 0, unsafe.Pointer(&data[size]), uintptr(size), unix.PROT_READ, unix.MAP_SHARED|unix.MAP_FIXED)
	must(t, err)
	memory, err := os.Open("/proc/self/mem")
	must(t, err)
	defer memory.Close()

	begin, got := int64(uintptr(unsafe.Pointer(&data[0]))), bytes.Repeat([]byte{1}, 3*size-20)
	n, bad, err := readPages(memory, got, begin+10)
	want := slices.Concat(bytes.Repeat([]byte{7}, size-10), make([]byte, size), bytes.Repeat([]byte{7}, size-10))
	if n != len(want) || err != nil || len(bad) != size/pageSize || bad[0] != begin+int64(size) || !bytes.Equal(got, want) {
		t.Errorf("%d bytes, bad pages %v from %d on, %v", n, bad, begin, err)
	}
}

// After a crash, a page of the redo log that cannot be read matters only where the next write may be.
func TestAnUnreadablePageAtTheEndOfTheRedoLog(t *testing.T) {
	const last = 7
	for _, c := range []struct {
		what    string
		at, bad int64
		begun   bool
		refused bool
	}{
		{"at the position", 5 * pageSize, 5 * pageSize, true, true},
		{"within the next write", 9 * pageSize, 11 * pageSize, true, true},
		{"after the next write", 9 * pageSize, 12 * pageSize, true, false},
		{"in the other half, far from a turn", 5 * pageSize, redoMiddle, true, false},
		{"in the other half, near a turn", redoMiddle - pageSize, redoMiddle, true, true},
		{"in the other half, with no write known", pageSize, redoMiddle, false, true},
	} {
		r := &redoReader{log: &redo{at: c.at}}
		r.pages[9] = redoPage{number: last + 1, body: 2 * pageSize}
		r.pages[c.bad/pageSize].bad = true
		if err := r.checkEnd(last, c.begun); errors.Is(err, ErrDamaged) != c.refused {
			t.Errorf("%s: %v", c.what, err)
		}
	}
}
