package system

import (
	"fmt"
	"syscall"
)

// CheckInodes returns a [syscall.ENOSPC] if the file system of dir has fewer than keep free inodes.
func CheckInodes(dir string, keep uint64) error {
	free, err := FreeInodes(dir)
	if err != nil {
		return fmt.Errorf("query free inodes: %w", err)
	}
	if free < keep {
		return fmt.Errorf("%w: %d inodes are free, and %d must stay free", syscall.ENOSPC, free, keep)
	}
	return nil
}
