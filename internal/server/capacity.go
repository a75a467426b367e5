package server

import (
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"abad/internal/base/system"
)

const (
	// mostConnections is enough for the clients of a busy node. If the process can open only few
	// files or has little memory, the limit is lower.
	mostConnections = 10240
	// connectionBytes is the memory of a waiting client: buffers, a goroutine and, with TLS, its
	// state.
	connectionBytes = 32 << 10
	// connections may use 1/memoryPart of the memory.
	memoryPart = 8
	// otherFiles is enough for the links and the store, whose errors would stop the node. If the
	// process can open few files, these get half of them.
	otherFiles = 4096
)

// connectionLimit returns how many connections this process can have.
func connectionLimit() int {
	return connectionsFor(system.OpenFiles(), usableMemory())
}

func connectionsFor(files, memory uint64) int {
	files -= min(files/2, otherFiles)
	return int(max(1, min(mostConnections, files, memory/memoryPart/connectionBytes)))
}

// usableMemory returns the lowest limit on memory, in bytes: of Go (GOMEMLIMIT), of the machine,
// and of the process's control groups.
func usableMemory() uint64 {
	least := uint64(debug.SetMemoryLimit(-1)) // a negative limit changes nothing
	for _, limit := range []memlimit.Provider{memlimit.FromSystem, memlimit.FromCgroup} {
		if n, err := limit(); err == nil { // otherwise there is none
			least = min(least, n)
		}
	}
	return least
}
