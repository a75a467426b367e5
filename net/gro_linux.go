package net

import (
	"encoding/binary"
	"net"

	"golang.org/x/net/ipv4"
	"golang.org/x/sys/unix"
)

const (
	// burstSize is the maximum size of a burst.
	burstSize = 1 << 16
	// burstReads is the number of bursts that one system call can read.
	burstReads = 4
	// burstOOB is enough for ECN, packet info and segment size.
	burstOOB = 128
)

// burstConn is a UDP socket that receives packets in bursts (udp(7), UDP_GRO). If a
// sender gives its system up to 64 KiB of packets at once, the receiving system can
// also keep them together, and burstConn splits them. The system then does not have to
// split them, and needs one entry per burst instead of one per packet.
//
// QUIC detects ReadBatch, and calls it from a single goroutine.
type burstConn struct {
	socket
	system  *ipv4.PacketConn
	reads   [burstReads]ipv4.Message
	bursts  [burstReads]burst
	waiting []burst // the part of bursts that was not returned yet
}

// burst has packets from one sender. They have the same size, but the last one can be
// shorter.
type burst struct {
	data []byte
	size int // size of a packet; 0: there is only one
	oob  []byte
	from net.Addr
}

// next removes and returns the first packet.
func (b *burst) next() []byte {
	n := len(b.data)
	if b.size > 0 {
		n = min(n, b.size)
	}
	packet := b.data[:n]
	b.data = b.data[n:]
	return packet
}

// inBursts makes c receive in bursts if the socket and the system support it.
func inBursts(c net.PacketConn) net.PacketConn {
	udp, ok := c.(socket)
	if !ok {
		return c
	}
	raw, err := udp.SyscallConn()
	if err != nil {
		return c
	}
	var refused error
	err = raw.Control(func(fd uintptr) {
		refused = unix.SetsockoptInt(int(fd), unix.IPPROTO_UDP, unix.UDP_GRO, 1)
	})
	if err != nil || refused != nil {
		return c // a kernel before 5.0, or not a UDP socket
	}
	b := &burstConn{socket: udp, system: ipv4.NewPacketConn(udp)}
	for i := range b.reads {
		b.reads[i].Buffers = [][]byte{make([]byte, burstSize)}
		b.reads[i].OOB = make([]byte, burstOOB)
	}
	return b
}

// ReadBatch puts the next packets into ms, at least one, and returns their number.
func (c *burstConn) ReadBatch(ms []ipv4.Message, flags int) (n int, err error) {
	for len(c.waiting) == 0 {
		if err := c.read(flags); err != nil {
			return 0, err
		}
	}
	for n < len(ms) && len(c.waiting) > 0 {
		b, m := &c.waiting[0], &ms[n]
		m.N = copy(m.Buffers[0], b.next())
		m.NN = copy(m.OOB, b.oob)
		m.Flags, m.Addr = 0, b.from
		n++
		if len(b.data) == 0 {
			c.waiting = c.waiting[1:]
		}
	}
	return n, nil
}

func (c *burstConn) read(flags int) error {
	n, err := c.system.ReadBatch(c.reads[:], flags)
	if err != nil {
		return err
	}
	c.waiting = c.bursts[:0]
	for _, m := range c.reads[:n] {
		if m.N > 0 {
			oob := m.OOB[:m.NN]
			c.waiting = append(c.waiting, burst{data: m.Buffers[0][:m.N], size: burstSegment(oob), oob: oob, from: m.Addr})
		}
	}
	return nil
}

// burstSegment returns the size of the packets in a burst, or 0 if there is only one.
func burstSegment(oob []byte) int {
	for len(oob) > 0 {
		head, body, rest, err := unix.ParseOneSocketControlMessage(oob)
		if err != nil {
			return 0
		}
		if head.Level == unix.IPPROTO_UDP && head.Type == unix.UDP_GRO && len(body) >= 4 {
			return int(int32(binary.NativeEndian.Uint32(body)))
		}
		oob = rest
	}
	return 0
}
