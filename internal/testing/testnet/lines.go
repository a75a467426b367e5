package testnet

import "time"

// SetLoss sets the share of packets that are lost at random from now on, from 0 to 1.
func (s *Network) SetLoss(share float64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.loss = share
}

// SetJitter sets by how much a packet's delay varies, either way. Packets stay in order.
func (s *Network) SetJitter(most time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.jitter = most
}

// Bottleneck is a router with a limited rate and a drop-tail queue.
type Bottleneck struct {
	net   *Network
	rate  float64 // bytes per second
	queue time.Duration
	free  time.Time // when the queue is empty

	packets, dropped int
}

// Limit puts one bottleneck behind these hosts, for all that they send. It carries rate bytes per second, and drops a packet
// that would wait longer than queue.
func (s *Network) Limit(rate float64, queue time.Duration, hosts ...int) *Bottleneck {
	s.mu.Lock()
	defer s.mu.Unlock()
	b := &Bottleneck{net: s, rate: rate, queue: queue}
	for _, i := range hosts {
		s.nodes[i].uplink = b
	}
	return b
}

// Dropped returns the share of packets that the bottleneck has dropped since the last call.
func (b *Bottleneck) Dropped() float64 {
	b.net.mu.Lock()
	defer b.net.mu.Unlock()
	share := float64(b.dropped) / float64(max(b.packets, 1))
	b.packets, b.dropped = 0, 0
	return share
}

// headers is the size of those of IPv4 and UDP.
const headers = 28

// pass returns when a packet has passed the bottleneck, or zero if it is dropped.
func (b *Bottleneck) pass(now time.Time, size int) time.Time {
	if b.packets++; b.free.Sub(now) > b.queue {
		b.dropped++
		return time.Time{}
	}
	if b.free.Before(now) {
		b.free = now
	}
	b.free = b.free.Add(time.Duration(float64(size+headers) / b.rate * float64(time.Second)))
	return b.free.Round(time.Millisecond) // a timer for each packet would make tests slow
}

// arrival returns when a packet that leaves now arrives, or zero if it is lost.
func (s *Network) arrival(p packet) time.Time {
	left := time.Now()
	if p.from.uplink != nil {
		left = p.from.uplink.pass(left, len(p.data))
	}
	if left.IsZero() || s.loss > 0 && s.dice.Float64() < s.loss {
		return time.Time{}
	}
	due := left.Add(s.delay(p.from.node, p.to.node))
	if s.jitter > 0 {
		due = due.Add(time.Duration(s.dice.Int64N(2*int64(s.jitter)+1)) - s.jitter)
		if last := p.from.last[p.to]; due.Before(last) {
			due = last
		}
		p.from.last[p.to] = due
	}
	return due
}
