package system

import "golang.org/x/sys/unix"

// blockSize returns the unit of the counts in s. On some file systems it is smaller than Bsize, which is the best
// size for a transfer (statvfs(3)). Old kernels leave it 0 if the two are the same.
func blockSize(s *unix.Statfs_t) uint64 {
	if s.Frsize > 0 {
		return uint64(s.Frsize)
	}
	return uint64(s.Bsize)
}
