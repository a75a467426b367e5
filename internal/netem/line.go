package netem

import (
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"time"
)

// wrap makes a socket send through the emulated links.
func wrap(c net.PacketConn, l *lines) net.PacketConn {
	if udp, ok := c.(*net.UDPConn); ok {
		return &udpConn{UDPConn: udp, lines: l}
	}
	return &packetConn{PacketConn: c, lines: l}
}

// packetConn wraps any packet conn.
type packetConn struct {
	net.PacketConn
	lines *lines
}

// WriteTo sends a packet over its emulated link.
func (c *packetConn) WriteTo(data []byte, addr net.Addr) (int, error) {
	return c.lines.writeTo(c.PacketConn, data, addr)
}

// Close closes the socket. Packets on their way are lost.
func (c *packetConn) Close() error {
	c.lines.close()
	return c.PacketConn.Close()
}

// udpConn wraps a UDP socket and keeps what QUIC uses of it: batched reads from the file
// descriptor, and WriteMsgUDP.
type udpConn struct {
	*net.UDPConn
	lines *lines
}

// WriteTo sends a packet over its emulated link.
func (c *udpConn) WriteTo(data []byte, addr net.Addr) (int, error) {
	return c.lines.writeTo(c.UDPConn, data, addr)
}

// WriteMsgUDP sends a packet or a burst of packets over its emulated link.
func (c *udpConn) WriteMsgUDP(data, oob []byte, addr *net.UDPAddr) (n, oobn int, err error) {
	line := c.lines.find(addr)
	if line == nil {
		return c.UDPConn.WriteMsgUDP(data, oob, addr)
	}
	size := segmentSize(oob)
	if size <= 0 {
		size = len(data)
	}
	err = line.put(data, oob, size, func(data, oob []byte) error {
		_, _, err := c.UDPConn.WriteMsgUDP(data, oob, addr)
		return err
	})
	if n, err = written(data, err); err != nil {
		return 0, 0, err
	}
	return n, len(oob), nil
}

// Close closes the socket. Packets on their way are lost.
func (c *udpConn) Close() error {
	c.lines.close()
	return c.UDPConn.Close()
}

func (l *lines) writeTo(c net.PacketConn, data []byte, addr net.Addr) (int, error) {
	line := l.find(addr)
	if line == nil {
		return c.WriteTo(data, addr)
	}
	err := line.put(data, nil, len(data), func(data, _ []byte) error {
		_, err := c.WriteTo(data, addr)
		return err
	})
	return written(data, err)
}

func written(data []byte, err error) (int, error) {
	if err != nil {
		return 0, err
	}
	return len(data), nil
}

// maxQueued limits the bytes on their way on one link, like the buffer of a router. More are lost.
// 300 ms at 100 MB/s need half of it.
const maxQueued = 64 << 20

// maxWait is how long a packet may wait on a link with limited bandwidth. Packets that would wait
// longer are lost, as at a router with a full buffer.
const maxWait = 200 * time.Millisecond

// burst is what the kernel gets in one call: one packet, or several of the same size with the
// control message for segmentation.
type burst struct {
	due       time.Time
	data, oob []byte
	send      func(data, oob []byte) error
}

// line is the link from this node to another.
type line struct {
	delay, jitter time.Duration
	loss          float64
	bandwidth     float64 // bytes per second; 0: unlimited

	mu     sync.Mutex
	free   time.Time // when the link has sent all earlier bytes
	dice   *rand.Rand
	queue  []burst
	bytes  int
	last   time.Time // when the newest burst is due
	timer  *time.Timer
	armed  bool // the timer will call deliver, or deliver is running
	closed bool
	work   sync.WaitGroup // pending calls of deliver
}

// lines holds all links of a node.
type lines struct {
	places map[netip.AddrPort]int
	to     []*line

	self   int
	states *os.File // nil: all links are up
	slow   []*line  // in place of to
	cut    *line
}

func newLines(n Network, self int, places map[netip.AddrPort]int) *lines {
	newLine := func(to int, extra time.Duration) *line {
		return &line{
			delay:  n.delay(self, to) + extra,
			jitter: time.Duration(n.Jitter * float64(time.Millisecond)),
			loss:   n.Loss, bandwidth: n.Bandwidth * 1e6,
			dice: rand.New(rand.NewPCG(n.Seed, uint64(self)<<32|uint64(to))),
		}
	}
	all := &lines{places: places, self: self, cut: newLine(self, 0)}
	all.cut.loss = 1
	for to := range len(places) {
		all.to, all.slow = append(all.to, newLine(to, 0)), append(all.slow, newLine(to, SlowDelay))
	}
	return all
}

// find returns the link to an address, or nil if its packets are not changed.
func (l *lines) find(addr net.Addr) *line {
	udp, ok := addr.(*net.UDPAddr)
	if !ok {
		return nil
	}
	i, ok := l.places[normalize(udp.AddrPort())]
	if !ok {
		return nil
	}
	switch l.state(i) {
	case Slow:
		return l.slow[i]
	case Cut:
		return l.cut
	}
	if line := l.to[i]; line.delay > 0 || line.jitter > 0 || line.loss > 0 || line.bandwidth > 0 {
		return line
	}
	return nil
}

// close drops what is on its way and waits until nothing runs any more.
func (l *lines) close() {
	for _, line := range slices.Concat(l.to, l.slow) {
		line.close()
	}
}

func (l *line) close() {
	l.mu.Lock()
	l.closed, l.queue = true, nil
	if l.timer != nil && l.timer.Stop() {
		l.work.Done()
	}
	l.mu.Unlock()
	l.work.Wait()
}

// put sends the packets of a burst. All have the given size, except that the last one may be
// smaller. It keeps neither data nor oob.
func (l *line) put(data, oob []byte, size int, send func(data, oob []byte) error) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed {
		return errClosed
	}
	extra := l.delay
	if l.jitter > 0 {
		extra += time.Duration(l.dice.Int64N(2*int64(l.jitter)+1)) - l.jitter
	}
	for run := range l.survivors(data, size) {
		run, left := l.transmit(run, size)
		if l.bytes+len(run) > maxQueued {
			break
		}
		if len(run) == 0 {
			continue
		}
		due := left.Add(extra)
		if due.Before(l.last) {
			due = l.last
		}
		l.last = due
		l.bytes += len(run)
		l.queue = append(l.queue, burst{due, append([]byte(nil), run...), append([]byte(nil), oob...), send})
	}
	if !l.armed && len(l.queue) > 0 {
		l.arm()
	}
	return nil
}

// transmit returns as many packets of a run as the link has room for, and when the last of them has
// left. A run has at most 64 KiB and leaves as a whole.
func (l *line) transmit(run []byte, size int) ([]byte, time.Time) {
	now := time.Now()
	if l.bandwidth == 0 {
		return run, now
	}
	if l.free.Before(now) {
		l.free = now
	}
	for at := 0; at < len(run); at += size {
		if l.free.Sub(now) >= maxWait {
			return run[:at], l.free
		}
		packet := run[at:min(at+size, len(run))]
		l.free = l.free.Add(time.Duration(float64(len(packet)) / l.bandwidth * float64(time.Second)))
	}
	return run, l.free
}

// survivors draws the losses and yields the runs of packets between them. A run is a valid burst,
// because all its packets except the last have the full size.
func (l *line) survivors(data []byte, size int) func(func([]byte) bool) {
	return func(yield func([]byte) bool) {
		if l.loss == 0 {
			yield(data)
			return
		}
		begin := 0
		for at := 0; at < len(data); at += size {
			if l.dice.Float64() >= l.loss {
				continue
			}
			if at > begin && !yield(data[begin:at]) {
				return
			}
			begin = min(at+size, len(data))
		}
		if begin < len(data) {
			yield(data[begin:])
		}
	}
}

// arm sets the timer for the oldest burst. The caller holds the lock.
func (l *line) arm() {
	l.armed = true
	l.work.Add(1)
	l.timer = time.AfterFunc(time.Until(l.queue[0].due), l.deliver)
}

// deliver gives the socket all packets that are due. Only one call runs at a time, so the order
// stays.
func (l *line) deliver() {
	defer l.work.Done()
	for {
		l.mu.Lock()
		if len(l.queue) == 0 {
			l.armed = false
			l.mu.Unlock()
			return
		}
		if time.Until(l.queue[0].due) > 0 {
			l.arm()
			l.mu.Unlock()
			return
		}
		next := l.queue[0]
		l.queue[0] = burst{}
		l.queue = l.queue[1:]
		l.bytes -= len(next.data)
		l.mu.Unlock()
		_ = next.send(next.data, next.oob) // a packet that cannot be sent is lost, as on a real link
	}
}
