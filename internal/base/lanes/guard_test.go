//go:build unix

package lanes

import (
	"os"
	"testing"

	"golang.org/x/sys/unix"
)

// Messages touch pages that may not be read, so a read outside of them ends the test.
func TestReadsOnlyTheMessages(t *testing.T) {
	size := os.Getpagesize()
	pages, err := unix.Mmap(-1, 0, 3*size, unix.PROT_NONE, unix.MAP_ANON|unix.MAP_PRIVATE)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Munmap(pages)
	page := pages[size : 2*size]
	if err := unix.Mprotect(page, unix.PROT_READ|unix.PROT_WRITE); err != nil {
		t.Fatal(err)
	}
	copy(page, random(1, size)[0])
	if err := unix.Mprotect(page, unix.PROT_READ); err != nil {
		t.Fatal(err)
	}
	for length := range 3*blockSize + 1 {
		// The long messages go on while the other lanes are idle.
		messages := [][]byte{page[size-length:], page[:length]}
		for range length % 20 {
			messages = append(messages, page[size-length:], page[size-1000-length:])
		}
		compare(t, messages)
	}
}
