// Package freeport finds free ports on the loopback interface for processes that will start later.
// Two programs that use this package never get the same ports.
//
// Just testing whether a port is free is not enough. It may be taken a moment later, or while a
// node is down for minutes. So the ports are divided into blocks. Each block has a guard, which is
// a port of its own. The process that takes a block listens on its guard until it no longer needs
// the block. When the process ends, the kernel frees the guard.
package freeport

import (
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
)

// All ports are below 32768. From there on, Linux gives ports to sockets that did not ask for a
// certain one.
const (
	blockSize    = 32
	firstGuard   = 10000
	blocks       = 660
	firstPort    = firstGuard + blocks
	reserveTries = 1000
	maxTogether  = 1024 // ports per call
)

// taken holds the guards of this process, by the first port of their block. This also keeps the
// garbage collector from closing them.
var taken = struct {
	sync.Mutex
	guards map[int][]net.Listener
}{guards: map[int][]net.Listener{}}

// Reserve finds n consecutive ports that are free for UDP and TCP, and returns the first one. They
// belong to the caller until Release, or until the process ends.
func Reserve(n int) (first int, err error) {
	if n < 1 || n > maxTogether {
		return 0, fmt.Errorf("%d ports: 1 to %d can be had together", n, maxTogether)
	}
	count := (n + blockSize - 1) / blockSize
	for range reserveTries {
		block := rand.IntN(blocks - count + 1)
		guards := guard(block, count)
		if guards == nil {
			continue
		}
		first := firstPort + block*blockSize
		if !Free(first, n) {
			closeAll(guards)
			continue
		}
		taken.Lock()
		taken.guards[first] = guards
		taken.Unlock()
		return first, nil
	}
	return 0, fmt.Errorf("no %d free ports in a row between %d and %d", n, firstPort, firstPort+blocks*blockSize)
}

// Release returns ports that Reserve has found.
func Release(first int) {
	taken.Lock()
	guards := taken.guards[first]
	delete(taken.guards, first)
	taken.Unlock()
	closeAll(guards)
}

// Free reports whether n ports can be bound now, for UDP and TCP.
func Free(first, n int) bool {
	for port := first; port < first+n; port++ {
		udp, err := net.ListenPacket("udp", Addr(port))
		if err != nil {
			return false
		}
		defer udp.Close()
		tcp, err := net.Listen("tcp", Addr(port))
		if err != nil {
			return false
		}
		defer tcp.Close()
	}
	return true
}

// Addr returns the address of a port on loopback.
func Addr(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// guard takes the guards of some blocks. If one is missing, it takes none and returns nil.
func guard(block, count int) []net.Listener {
	var guards []net.Listener
	for i := range count {
		l, err := net.Listen("tcp", Addr(firstGuard+block+i))
		if err != nil {
			closeAll(guards)
			return nil
		}
		guards = append(guards, l)
	}
	return guards
}

func closeAll(guards []net.Listener) {
	for _, l := range guards {
		l.Close()
	}
}
