package main

import (
	"encoding/binary"
	"io"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"syscall"
	"time"
)

// Peer ports are from firstPort to lastPeerPort, and API ports follow them. Only packets with a peer port take the line.
const firstPort, lastPeerPort = 2000, 4499

// line carries the packets between nodes, TCP and UDP alike. Those of clients do not pass it.
type line struct {
	bbr     bool                    // TCP uses it on the line
	delay   atomic.Int64            // one way
	cut     atomic.Int64            // 1 + the node whose packets are lost; 0: none
	far     atomic.Int64            // 1 + the node whose packets take farDelay; 0: none
	loss    atomic.Pointer[float64] // share of the packets; nil: none
	cluster atomic.Pointer[cluster]
}

// reset prepares the line for a cluster that is about to start. Delays apply from the first packet, since nodes remember their shortest round trip.
func (l *line) reset(c *cluster, r row) {
	l.cluster.Store(c)
	l.delay.Store(int64(r.delay))
	l.loss.Store(nil)
	l.cut.Store(0)
	if l.far.Store(0); r.layout == distant {
		l.far.Store(distantNodes)
	}
}

// socket is a local port of TCP or UDP.
type socket struct {
	tcp  bool
	port uint16
}

type packet struct {
	due  time.Time
	data []byte
}

// lineRoom is how many packets can be on their way: 100 MB of full ones.
const lineRoom = 1 << 16

// run holds each packet of a TUN device for the delay, and writes it back. It returns when the device fails.
func (l *line) run(device io.ReadWriter) error {
	near, far := make(chan packet, lineRoom), make(chan packet, lineRoom)
	defer close(near)
	defer close(far)
	go l.deliver(near, device)
	go l.deliver(far, device)
	for buffer := make([]byte, 1<<16); ; {
		n, err := device.Read(buffer)
		if err != nil {
			return err
		}
		// The device has no offloads, so each loss is that of one packet of at most 1,500 bytes.
		if loss := l.loss.Load(); loss != nil && rand.Float64() < *loss || l.isCut(buffer[:n]) {
			continue
		}
		if data := slices.Clone(buffer[:n]); l.isFar(data) {
			far <- packet{time.Now().Add(farDelay), data}
		} else {
			near <- packet{time.Now().Add(time.Duration(l.delay.Load())), data}
		}
	}
}

func (l *line) deliver(packets <-chan packet, device io.Writer) {
	for p := range packets {
		time.Sleep(time.Until(p.due))
		if !l.isCut(p.data) { // by now its sender is known
			_, _ = device.Write(p.data) // a packet may be lost
		}
	}
}

func (l *line) isCut(data []byte) bool {
	cut := int(l.cut.Load()) - 1
	if cut < 0 {
		return false
	}
	from, to := l.ends(data)
	return from == cut || to == cut
}

// isFar counts a node that is not yet known as the distant one: BBR remembers a round trip that was too short, and forgets one that was too long.
func (l *line) isFar(data []byte) bool {
	far := int(l.far.Load()) - 1
	if far < 0 {
		return false
	}
	from, to := l.ends(data)
	return from == far || to == far || from < 0 || to < 0
}

// ends returns the nodes between which an IPv4 packet travels. -1: not known.
func (l *line) ends(data []byte) (from, to int) {
	c, ports := l.cluster.Load(), int(data[0]&15)*4
	if c == nil || data[0]>>4 != 4 || len(data) < ports+4 {
		return -1, -1
	}
	tcp := data[9] == syscall.IPPROTO_TCP
	return c.owner(socket{tcp, binary.BigEndian.Uint16(data[ports:])}), c.owner(socket{tcp, binary.BigEndian.Uint16(data[ports+2:])})
}
