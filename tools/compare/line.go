package main

import (
	"encoding/binary"
	"io"
	"sync/atomic"
	"syscall"
	"time"
)

// Peer ports are from firstPort to lastPeerPort, and API ports follow them. Only packets with a peer port take the line.
const firstPort, lastPeerPort = 2000, 4499

// line carries the packets between nodes, TCP and UDP alike. Those of clients do not pass it.
type line struct {
	bbr     bool         // TCP uses it on the line
	delay   atomic.Int64 // one way
	cut     atomic.Int64 // 1 + the node whose packets are lost; 0: none
	cluster atomic.Pointer[cluster]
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
	packets := make(chan packet, lineRoom)
	defer close(packets)
	go func() {
		for p := range packets {
			time.Sleep(time.Until(p.due))
			if !l.loses(p.data) { // by now its sender is known
				_, _ = device.Write(p.data) // a packet may be lost
			}
		}
	}()
	for buffer := make([]byte, 1<<16); ; {
		n, err := device.Read(buffer)
		if err != nil {
			return err
		}
		if !l.loses(buffer[:n]) {
			packets <- packet{time.Now().Add(time.Duration(l.delay.Load())), append([]byte(nil), buffer[:n]...)}
		}
	}
}

// loses reports whether an IPv4 packet is from or to the node that is cut off.
func (l *line) loses(data []byte) bool {
	cut, c, ports := int(l.cut.Load())-1, l.cluster.Load(), int(data[0]&15)*4
	if cut < 0 || c == nil || data[0]>>4 != 4 || len(data) < ports+4 {
		return false
	}
	tcp := data[9] == syscall.IPPROTO_TCP
	return c.owner(socket{tcp, binary.BigEndian.Uint16(data[ports:])}) == cut || c.owner(socket{tcp, binary.BigEndian.Uint16(data[ports+2:])}) == cut
}
