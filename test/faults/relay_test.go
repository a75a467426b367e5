package faults

import (
	"errors"
	"net"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"time"
)

// relay carries all packets between real processes. It has the sockets at the addresses in the roster, and the processes listen
// elsewhere. So it can cut and delay links, and two processes can have one address.
type relay struct {
	t       *testing.T
	network *network
	running sync.WaitGroup

	mu      sync.Mutex
	plugs   []*plug
	sockets []*net.UDPConn
}

// plug connects one process.
type plug struct {
	process *process
	public  *net.UDPConn // at its address in the roster
	private netip.AddrPort
}

func newRelay(t *testing.T, links *network) *relay {
	n := &relay{t: t, network: links}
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

func (n *relay) change(do func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	do()
}

// connect plugs a process in. Of two with one public address, a packet goes to the first that its sender reaches.
func (n *relay) connect(process *process, private string) {
	n.t.Helper()
	n.mu.Lock()
	defer n.mu.Unlock()
	p, public := &plug{process: process, private: netip.MustParseAddrPort(private)}, process.public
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
}

// route returns the sender and the receiver of a packet, or nil for those that there are not.
func (n *relay) route(source netip.AddrPort, public *net.UDPConn) (from, to *plug, delay time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if i := slices.IndexFunc(n.plugs, func(p *plug) bool { return p.private == source }); i >= 0 {
		from = n.plugs[i]
	}
	for _, to := range n.plugs {
		if to.public != public {
			continue
		}
		if from == nil {
			return nil, to, 0
		}
		if linked, delay, lost := n.network.route(from.process, to.process); linked && !lost {
			return from, to, delay
		}
	}
	return from, nil, 0
}

func (n *relay) forward(public *net.UDPConn) {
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
		switch from, to, delay := n.route(source, public); {
		case err != nil || to == nil:
		case from == nil: // a probe has a socket of its own, which does not tell whose it is, and so passes all cuts
			if probes[source] == nil {
				probes[source] = n.answerProbe(public, source, to)
			}
			if _, err := probes[source].Write(buf[:size]); errors.Is(err, net.ErrClosed) {
				delete(probes, source)
			}
		case delay > 0:
			packet := slices.Clone(buf[:size])
			time.AfterFunc(delay, func() { from.public.WriteToUDPAddrPort(packet, to.private) })
		default:
			from.public.WriteToUDPAddrPort(buf[:size], to.private)
		}
	}
}

// answerProbe returns a socket that leads to a process, and passes on its answers until there are no more.
func (n *relay) answerProbe(public *net.UDPConn, source netip.AddrPort, to *plug) *net.UDPConn {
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
