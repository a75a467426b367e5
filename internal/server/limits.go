package server

import (
	"cmp"
	"runtime/debug"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"abad/internal/base/system"
)

// Limits bound what one client can use. A client is a token or an address. All clients together get
// twice as much, and when others use a lot, a new client gets less. The zero value has good
// defaults. Requests over a limit get 429.
type Limits struct {
	// Connections is the number of open connections of all clients, idle ones included; 0: 10240,
	// or less if the process can open only few files or has little memory. A further connection
	// replaces an idle one. One in 320 may be of HTTP/2.
	Connections int
	// Waiting is the number of submissions that wait for their blocks; 0: 4096, and at most two
	// fifths of the connections. Each needs about 30 KiB for the buffers of its connection and a
	// goroutine.
	Waiting int
	// Watching is the number of requests that wait for decisions, agreements, attestations and fresh reads; 0: 409,
	// and at most a 25th of the connections.
	Watching int
	// Bodies is how many bytes of request bodies are in memory; 0: 32 MiB, and at most a 32nd of
	// the memory, but always enough for the largest submission. A body counts from its first byte
	// until the node has its value.
	Bodies int64
	// Readers is the number of pages and streams of the log being sent; 0: 256, and at most a 40th
	// of the connections. Each needs a few pieces of 64 KiB, however large the values are.
	Readers int
	// Answers is how many bytes compressors and long answers may hold; 0: 64 MiB, and at most a 16th of
	// the memory. Beyond that, answers are not compressed, pages are short, and long documents are refused.
	Answers int64
	// Requests is the number of all other requests, which are short; 0: 256, and at most a 40th of
	// the connections. Some of them wait for the node's driver.
	Requests int
	// TokenBytes is how many bytes a token may add to the log at once, and again each day; 0: half
	// of what the member may.
	TokenBytes int64
}

// withDefaults fills in the defaults. All limits on requests together are lower than the limit on
// connections. So some connection is always idle and can make room for another client.
func (l Limits) withDefaults() Limits {
	if l.Connections == 0 {
		l.Connections = connectionLimit()
	}
	l.Waiting = cmp.Or(l.Waiting, max(1, min(4096, l.Connections*2/5)))
	l.Watching = cmp.Or(l.Watching, max(1, min(409, l.Connections/25)))
	l.Readers = cmp.Or(l.Readers, max(1, min(256, l.Connections/40)))
	l.Requests = cmp.Or(l.Requests, max(1, min(256, l.Connections/40)))
	l.Bodies = cmp.Or(l.Bodies, int64(min(32<<20, usableMemory()/32)))
	l.Answers = cmp.Or(l.Answers, int64(min(64<<20, usableMemory()/16)))
	return l
}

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
