package soak

import (
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"time"
)

// network carries all packets between nodes. It has the sockets at the addresses in the roster, and the processes listen
// elsewhere. So it can cut and delay links, and two processes can have one address.
type network struct {
	t       *testing.T
	running sync.WaitGroup

	mu      sync.Mutex
	plugs   []*plug
	cuts    map[link]int // by how many faults
	sockets []*net.UDPConn
}

// plug connects one process.
type plug struct {
	public  *net.UDPConn // at its address in the roster
	private netip.AddrPort
	delay   time.Duration // of what it sends
	loss    float64
}

type link struct{ from, to *plug }

func newNetwork(t *testing.T) *network {
	n := &network{t: t, cuts: map[link]int{}}
	t.Cleanup(func() {
		n.change(func() {
			for _, s := range n.sockets {
				s.Close()
			}
		})
		n.running.Wait()
	})
	return n
}

func (n *network) change(do func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	do()
}

// connect plugs a process in. Of two with one public address, a packet goes to the first that its sender reaches.
func (n *network) connect(public, private string) *plug {
	n.t.Helper()
	n.mu.Lock()
	defer n.mu.Unlock()
	p := &plug{private: netip.MustParseAddrPort(private)}
	if i := slices.IndexFunc(n.sockets, func(s *net.UDPConn) bool { return s.LocalAddr().String() == public }); i >= 0 {
		p.public = n.sockets[i]
	} else {
		var err error
		if p.public, err = net.ListenUDP("udp4", net.UDPAddrFromAddrPort(netip.MustParseAddrPort(public))); err != nil {
			n.t.Fatal(err)
		}
		p.public.SetReadBuffer(4 << 20)
		n.sockets = append(n.sockets, p.public)
		n.running.Go(func() { n.forward(p.public) })
	}
	n.plugs = append(n.plugs, p)
	return p
}

func (n *network) disconnect(p *plug) {
	n.change(func() { n.plugs = slices.DeleteFunc(n.plugs, func(q *plug) bool { return q == p }) })
}

// cut drops the packets of these links until mend is called.
func (n *network) cut(links []link) (mend func()) {
	count := func(by int) {
		n.change(func() {
			for _, l := range links {
				n.cuts[l] += by
			}
		})
	}
	count(1)
	return func() { count(-1) }
}

// route returns the sender and the receiver of a packet, or nil for those that there are not.
func (n *network) route(source netip.AddrPort, public *net.UDPConn) (from, to *plug) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if i := slices.IndexFunc(n.plugs, func(p *plug) bool { return p.private == source }); i >= 0 {
		from = n.plugs[i]
	}
	if i := slices.IndexFunc(n.plugs, func(p *plug) bool { return p.public == public && n.cuts[link{from, p}] == 0 }); i >= 0 {
		to = n.plugs[i]
	}
	if from != nil {
		from = new(*from) // faults change it
	}
	return from, to
}

func (n *network) forward(public *net.UDPConn) {
	probes := map[netip.AddrPort]*net.UDPConn{}
	defer func() {
		for _, back := range probes {
			back.Close()
		}
	}()
	buf := make([]byte, 64<<10)
	for {
		size, source, err := public.ReadFromUDPAddrPort(buf)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		switch from, to := n.route(source, public); {
		case err != nil || to == nil:
		case from == nil: // a probe has a socket of its own, which does not tell whose it is, and so passes all cuts
			if probes[source] == nil {
				probes[source] = n.answerProbe(public, source, to)
			}
			if _, err := probes[source].Write(buf[:size]); errors.Is(err, net.ErrClosed) {
				delete(probes, source)
			}
		case rand.Float64() < from.loss:
		case from.delay > 0:
			packet := slices.Clone(buf[:size])
			time.AfterFunc(from.delay, func() { from.public.WriteToUDPAddrPort(packet, to.private) })
		default:
			from.public.WriteToUDPAddrPort(buf[:size], to.private)
		}
	}
}

// answerProbe returns a socket that leads to a process, and passes on its answers until there are no more.
func (n *network) answerProbe(public *net.UDPConn, source netip.AddrPort, to *plug) *net.UDPConn {
	back, err := net.DialUDP("udp4", nil, net.UDPAddrFromAddrPort(to.private))
	if err != nil {
		panic(err)
	}
	n.running.Go(func() {
		defer back.Close()
		for buf := make([]byte, 2048); ; {
			back.SetReadDeadline(time.Now().Add(10 * time.Second))
			size, err := back.Read(buf)
			if err != nil {
				return
			}
			public.WriteToUDPAddrPort(buf[:size], source)
		}
	})
	return back
}
