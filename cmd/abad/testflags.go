package main

import (
	"fmt"
	"net"
	"os"
	"runtime"

	"abad/internal/home"
	"abad/internal/netem"
)

// testNetwork returns a wrapper for the node's socket that simulates the network.
func testNetwork(file, dir string) (func(net.PacketConn) net.PacketConn, error) {
	h, err := home.Load(dir)
	if err != nil {
		return nil, err
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	network, err := netem.Read(f)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	var addrs []string
	for _, n := range h.Roster.Nodes {
		addrs = append(addrs, n.Addr)
	}
	wrap, err := network.Wrap(int(h.Self), addrs)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return wrap, nil
}

// profileWaits enables profiles of waiting goroutines: for one in a hundred mutex
// events, and for each 0.1 ms of blocking.
func profileWaits() {
	runtime.SetMutexProfileFraction(100)
	runtime.SetBlockProfileRate(100_000)
}
