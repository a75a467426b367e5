package system

import "golang.org/x/sys/unix"

// blockSize returns the unit of the counts in s.
func blockSize(s *unix.Statfs_t) uint64 { return uint64(s.Bsize) }
