// Package netem emulates a slow network on a fast one. Its packet conns delay, jitter, drop and
// throttle what a node sends, separately for each link. They sit between QUIC and the socket
// (net.Config.Wrap), in real processes, so all other code is the real one. Only tests and
// benchmarks use this package.
//
// Each node delays what it sends, not what it receives. So the delay of a link is one way, and the
// two directions can differ. Packets on a link keep their order whatever the jitter, as on most
// real paths. Reordering would only test the loss detection of QUIC.
//
// A UDP socket keeps segmentation offload and ECN. If QUIC gives the kernel a burst of packets, the
// burst travels as a whole. Only losses are drawn for each packet.
//
// It is a layer of its own because the public package bench has its types. It may import the layers below bench, and needs only
// internal/base.
package netem

import (
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"time"

	"abad/internal/base/text"
)

// Network describes the network between n nodes. The zero value changes nothing.
type Network struct {
	// Delay is the one-way delay in milliseconds from the row's node to the column's. The diagonal
	// is ignored. Empty means no delay.
	Delay [][]float64 `json:"delay_ms,omitempty"`
	// Jitter changes each delay by a uniform random time from -Jitter to +Jitter milliseconds.
	// Packets never overtake each other.
	Jitter float64 `json:"jitter_ms,omitempty"`
	// Loss is the fraction of packets that are lost, from 0 to 1.
	Loss float64 `json:"loss,omitempty"`
	// Bandwidth is the capacity of each link in MB/s; 0 means unlimited. Packets that would wait
	// more than 200 ms are lost.
	Bandwidth float64 `json:"mb_per_s,omitempty"`
	// Seed determines jitter and losses.
	Seed uint64 `json:"seed,omitempty"`
	// States names a file with a [State] for each node, which [SetState] changes while the nodes run.
	States string `json:"states,omitempty"`
}

// Limits of a network. 256 nodes with delays of an hour need 2 MB as JSON.
const (
	maxDelay = 3_600_000
	maxNodes = 256
	// a packet takes a second at the first limit, a nanosecond at the second
	minBandwidth = 0.001
	maxBandwidth = 1e6
	maxFile      = 4 << 20
)

// Uniform returns a network of n nodes with the same delay on all links.
func Uniform(nodes int, delay time.Duration) Network {
	var n Network
	for range nodes {
		n.Delay = append(n.Delay, slices.Repeat([]float64{milliseconds(delay)}, nodes))
	}
	return n
}

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// Idle reports whether the network changes nothing.
func (n Network) Idle() bool {
	for _, row := range n.Delay {
		for _, d := range row {
			if d > 0 {
				return false
			}
		}
	}
	return n.Jitter == 0 && n.Loss == 0 && n.Bandwidth == 0 && n.States == ""
}

// String describes the network in words. It returns "" if the network changes nothing.
func (n Network) String() string {
	var parts []string
	least, most := math.Inf(1), 0.0
	for i, row := range n.Delay {
		for j, d := range row {
			if i != j {
				least, most = min(least, d), max(most, d)
			}
		}
	}
	switch {
	case most > 0 && least < most:
		parts = append(parts, fmt.Sprintf("%g to %g ms one way", least, most))
	case most > 0:
		parts = append(parts, fmt.Sprintf("%g ms one way", most))
	}
	if n.Jitter > 0 {
		parts = append(parts, fmt.Sprintf("± %g ms", n.Jitter))
	}
	if n.Loss > 0 {
		parts = append(parts, fmt.Sprintf("%g %% lost", n.Loss*100))
	}
	if n.Bandwidth > 0 {
		parts = append(parts, fmt.Sprintf("%g MB/s a link", n.Bandwidth))
	}
	return strings.Join(parts, ", ")
}

// Validate checks that the network fits this number of nodes.
func (n Network) Validate(nodes int) error {
	switch {
	case len(n.Delay) > 0 && len(n.Delay) != nodes:
		return fmt.Errorf("the network has %d nodes, not %d", len(n.Delay), nodes)
	case !(n.Jitter >= 0 && n.Jitter <= maxDelay):
		return fmt.Errorf("a jitter of %v ms is not from 0 to an hour", n.Jitter)
	case !(n.Loss >= 0 && n.Loss <= 1):
		return fmt.Errorf("a loss of %v is not from 0 to 1", n.Loss)
	case n.Bandwidth != 0 && !(n.Bandwidth >= minBandwidth && n.Bandwidth <= maxBandwidth):
		return fmt.Errorf("a bandwidth of %v MB/s is not from %v to %v", n.Bandwidth, minBandwidth, maxBandwidth)
	}
	for i, row := range n.Delay {
		if len(row) != nodes {
			return fmt.Errorf("row %d of the network has %d delays, not %d", i, len(row), nodes)
		}
		for j, d := range row {
			if !(d >= 0 && d <= maxDelay) {
				return fmt.Errorf("the delay from node %d to node %d is %v ms, and not from 0 to an hour", i, j, d)
			}
		}
	}
	return nil
}

// delay returns the one-way delay between two nodes.
func (n Network) delay(from, to int) time.Duration {
	if len(n.Delay) == 0 {
		return 0
	}
	return time.Duration(math.Round(n.Delay[from][to] * float64(time.Millisecond)))
}

// readText reads a file of a network.
func readText(r io.Reader) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, maxFile+1))
	if err == nil && len(data) > maxFile {
		err = fmt.Errorf("it has more than %d bytes", maxFile)
	}
	if err == nil {
		err = text.Check(data)
	}
	return text.Clean(data), err
}

// Read reads a [Network] from JSON.
func Read(r io.Reader) (Network, error) {
	var n Network
	data, err := readText(r)
	if err == nil {
		err = text.StrictJSON(data, &n)
	}
	if err != nil {
		return n, fmt.Errorf("the network: %w", err)
	}
	if len(n.Delay) > maxNodes {
		return n, fmt.Errorf("the network has %d nodes, and %d are possible", len(n.Delay), maxNodes)
	}
	return n, nil
}

// Wrap returns a function for net.Config.Wrap of node self. addrs are the addresses of the nodes,
// in roster order. Packets to other addresses are not changed.
func (n Network) Wrap(self int, addrs []string) (func(net.PacketConn) net.PacketConn, error) {
	if err := n.Validate(len(addrs)); err != nil {
		return nil, err
	}
	if self < 0 || self >= len(addrs) {
		return nil, fmt.Errorf("node %d is not in a network of %d", self, len(addrs))
	}
	places := make(map[netip.AddrPort]int, len(addrs))
	for i, name := range addrs {
		addr, err := net.ResolveUDPAddr("udp", name)
		if err != nil {
			return nil, fmt.Errorf("address of node %d: %w", i, err)
		}
		at := normalize(addr.AddrPort())
		if other, taken := places[at]; taken {
			return nil, fmt.Errorf("nodes %d and %d have the address %s", other, i, at)
		}
		places[at] = i
	}
	var states *os.File // all sockets of the node share it, so it stays open
	if n.States != "" {
		var err error
		if states, err = os.Open(n.States); err != nil {
			return nil, fmt.Errorf("states of the links: %w", err)
		}
	}
	return func(c net.PacketConn) net.PacketConn {
		l := newLines(n, self, places)
		l.states = states
		return wrap(c, l)
	}, nil
}

// normalize normalizes an address, because sockets show IPv4 in two forms.
func normalize(a netip.AddrPort) netip.AddrPort {
	return netip.AddrPortFrom(a.Addr().Unmap(), a.Port())
}

var errClosed = errors.New("netem: use of closed connection")
