package net

import (
	"net"
	"net/netip"
	"sync"

	"abad/bft"
)

// memberHandshakes is the number of handshakes that are always accepted from each
// peer's address, however many strangers there are. A peer dials, and may have
// restarted in between.
const memberHandshakes = 4

// addresses knows the addresses of the peers: those in the roster, because each peer has
// one socket for dialling and listening, and the source of the last link, which can be
// behind a NAT. A flood cannot use these addresses, because when there are many
// handshakes, clients must prove that their address is their own.
type addresses struct {
	mu    sync.Mutex
	peers [][2]netip.AddrPort
}

const (
	fromRoster = 0
	fromLink   = 1
)

func (a *addresses) remember(id bft.ID, source int, addr net.Addr) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.peers[id][source] = addrPort(addr)
}

// peerAt returns the peer with an address.
func (a *addresses) peerAt(addr net.Addr) (bft.ID, bool) {
	from := addrPort(addr)
	a.mu.Lock()
	defer a.mu.Unlock()
	for id, known := range a.peers {
		if from.IsValid() && (from == known[fromRoster] || from == known[fromLink]) {
			return bft.ID(id), true
		}
	}
	return 0, false
}

func addrPort(addr net.Addr) netip.AddrPort {
	udp, ok := addr.(*net.UDPAddr)
	if !ok {
		return netip.AddrPort{}
	}
	at := udp.AddrPort()
	return netip.AddrPortFrom(at.Addr().Unmap(), at.Port())
}
