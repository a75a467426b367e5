package main

import (
	"encoding/binary"
	"io"
	"slices"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// device gives the line its packets at once, and notes when they come back.
type device struct {
	packets [][]byte
	began   time.Time
	mu      sync.Mutex
	delays  []time.Duration
}

func (d *device) Read(b []byte) (int, error) {
	if len(d.packets) == 0 {
		return 0, io.EOF
	}
	n := copy(b, d.packets[0])
	d.packets = d.packets[1:]
	return n, nil
}

func (d *device) Write(b []byte) (int, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.delays = append(d.delays, time.Since(d.began))
	return len(b), nil
}

// carry returns the delays of the packets that arrive, in simulated time.
func carry(t *testing.T, l *line, packets ...[]byte) []time.Duration {
	d := &device{packets: packets}
	synctest.Test(t, func(t *testing.T) {
		d.began = time.Now()
		_ = l.run(d)
		time.Sleep(time.Second)
	})
	return d.delays
}

// between returns the headers of a packet between the peer ports of two nodes.
func between(protocol byte, from, to uint16) []byte {
	header := make([]byte, 20)
	header[0], header[9] = 0x45, protocol
	return binary.BigEndian.AppendUint16(binary.BigEndian.AppendUint16(header, firstPort+from), firstPort+to)
}

func TestOnlyTheDistantNodeIsFar(t *testing.T) {
	l, c := new(line), &cluster{size: 4, peerPort: firstPort}
	packets := [][]byte{between(syscall.IPPROTO_UDP, 0, 3), between(syscall.IPPROTO_TCP, 3, 1), between(syscall.IPPROTO_UDP, 1, 2)}
	l.reset(c, row{delay: nearDelay, layout: distant})
	if got := carry(t, l, packets...); !slices.Equal(got, []time.Duration{20 * ms, 150 * ms, 150 * ms}) {
		t.Error(got)
	}
	if got := carry(t, l, between(syscall.IPPROTO_TCP, 99, 0)); !slices.Equal(got, []time.Duration{150 * ms}) {
		t.Errorf("from a port of unknown origin: %v", got)
	}
	l.loss.Store(new(1.0))
	l.reset(c, row{delay: 50 * ms})
	if got := carry(t, l, packets...); !slices.Equal(got, []time.Duration{50 * ms, 50 * ms, 50 * ms}) {
		t.Errorf("in the next run: %v", got)
	}
}

func TestLossHitsTCPAndUDPAlike(t *testing.T) {
	l := new(line)
	l.loss.Store(new(0.25))
	for _, protocol := range []byte{syscall.IPPROTO_TCP, syscall.IPPROTO_UDP} {
		// The margin is eleven standard deviations.
		if n := len(carry(t, l, slices.Repeat([][]byte{between(protocol, 0, 1)}, 10_000)...)); n < 7000 || n > 8000 {
			t.Errorf("%d of 10,000 packets of protocol %d arrived", n, protocol)
		}
	}
}
