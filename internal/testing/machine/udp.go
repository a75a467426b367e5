package machine

import (
	"bytes"
	"net"
	"net/netip"
	"slices"
	"time"
)

// Route says whether a link carries UDP packets now, and what becomes of the next one.
type Route func(from, to *Machine) (linked bool, delay time.Duration, lost bool)

// socket is a UDP socket. Several can have one address: a packet goes to the first to which its sender is linked.
type socket struct {
	*inbox[packet]
	addr *net.UDPAddr
}

type packet struct {
	from *net.UDPAddr
	data []byte
}

// resolve replaces an address with port 0 by one that was never used.
func (w *World) resolve(address string) (netip.AddrPort, error) {
	addr, err := netip.ParseAddrPort(address)
	if err == nil && addr.Port() == 0 {
		addr = w.newAddr()
	}
	return addr, err
}

func (w *World) newAddr() netip.AddrPort {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ephemeral++
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 1, byte(w.ephemeral >> 15)}), uint16(w.ephemeral|1<<15))
}

// ListenPacket opens a UDP socket.
func (m *Machine) ListenPacket(address string) (net.PacketConn, error) {
	w := m.world
	addr, err := w.resolve(address)
	if err != nil {
		return nil, err
	}
	s := &socket{newInbox[packet](m), net.UDPAddrFromAddrPort(addr)}
	w.mu.Lock()
	w.sockets[addr] = append(w.sockets[addr], s)
	w.mu.Unlock()
	return s, m.own(s)
}

func (s *socket) WriteTo(data []byte, to net.Addr) (int, error) {
	if s.machine.Proceed() != nil || s.isClosed() {
		return 0, net.ErrClosed
	}
	w, addr := s.machine.world, to.(*net.UDPAddr).AddrPort()
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, receiver := range w.sockets[netip.AddrPortFrom(addr.Addr().Unmap(), addr.Port())] {
		if linked, delay, lost := w.route(s.machine, receiver.machine); linked {
			if !lost {
				receiver.put(packet{s.addr, bytes.Clone(data)}, delay)
			}
			break
		}
	}
	return len(data), nil
}

func (s *socket) ReadFrom(into []byte) (int, net.Addr, error) {
	p, err := s.take()
	if err != nil {
		return 0, nil, err
	}
	return copy(into, p.data), p.from, nil
}

func (s *socket) Close() error {
	s.close()
	s.machine.disown(s)
	w, addr := s.machine.world, s.addr.AddrPort()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sockets[addr] = slices.DeleteFunc(w.sockets[addr], func(other *socket) bool { return other == s })
	return nil
}

func (s *socket) LocalAddr() net.Addr { return s.addr }
