package testnet

import (
	"flag"
	"os"
	"runtime/debug"
	"testing"

	"abad/internal/base/system"
)

const (
	memoryDir = "/dev/shm"
	// memoryRoom leaves out containers, whose tmpfs is tiny. A node halts on a disk that is nearly full.
	memoryRoom = 4 << 30
)

// Main is the TestMain of a package that opens many stores in its own process, and does not test the disk. It collects
// garbage less often, and keeps temporary files in memory if there is room. Benchmarks run as the daemon does.
func Main(m *testing.M) {
	flag.Parse()
	if flag.Lookup("test.bench").Value.String() != "" {
		m.Run()
		return
	}
	debug.SetGCPercent(400)
	if dir, err := os.MkdirTemp(MemoryDir(), "abad-test-"); err == nil {
		defer os.RemoveAll(dir)
		os.Setenv("TMPDIR", dir)
	}
	m.Run()
}

// MemoryDir returns a directory for temporary files, which is in memory if there is room.
func MemoryDir() string {
	if free, err := system.FreeSpace(memoryDir); err == nil && free >= memoryRoom {
		return memoryDir
	}
	return os.TempDir()
}
