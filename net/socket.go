package net

import (
	"errors"
	"fmt"
	"net"
	"os"
	"sync"

	"github.com/quic-go/quic-go"
)

// udpBuffer is the size of the socket buffers that quic-go requests, in each direction.
// At 60 MB/s this is enough for 0.1 s in which the process does not run.
const udpBuffer = 7 << 20

// quic-go prints its own warning about small buffers, without any logger, unless this
// variable is set. checkBuffers logs it instead.
var silenceBufferWarning = sync.OnceValue(func() error {
	return os.Setenv("QUIC_GO_DISABLE_RECEIVE_BUFFER_WARNING", "true")
})

// socket has the methods of a UDP socket that QUIC needs to be fast.
type socket interface {
	quic.OOBCapablePacketConn
	net.Conn
}

func (t *Transport) openSocket() (net.PacketConn, error) {
	if err := silenceBufferWarning(); err != nil {
		return nil, err
	}
	if t.conf.Conn != nil {
		return t.conf.Conn, nil
	}
	addr, err := net.ResolveUDPAddr("udp", t.conf.Listen)
	if err != nil {
		return nil, fmt.Errorf("listen on %q: %w", t.conf.Listen, err)
	}
	socket, err := net.ListenUDP("udp", addr)
	if err != nil {
		return nil, fmt.Errorf("listen on %q: %w", t.conf.Listen, err)
	}
	return socket, nil
}

func (t *Transport) wrap(socket net.PacketConn) net.PacketConn {
	if t.conf.Wrap != nil {
		socket = t.conf.Wrap(socket)
	}
	if t.conf.NoDuplicates {
		return socket
	}
	return t.lossy.wrap(socket)
}

// checkBuffers warns the operator once if the buffers are smaller than requested. Small
// buffers only lose packets under load. quic-go may not see the buffers of a wrapped
// socket, so this function requests them too.
func (t *Transport) checkBuffers(socket net.PacketConn) {
	udp, ok := socket.(*net.UDPConn)
	if !ok {
		return
	}
	receive, send, err := bufferSizes(udp)
	if err == nil && min(receive, send) < udpBuffer {
		err = errors.Join(udp.SetReadBuffer(udpBuffer), udp.SetWriteBuffer(udpBuffer))
		if err == nil {
			receive, send, err = bufferSizes(udp)
		}
	}
	if err != nil {
		t.log.Warn("UDP buffer sizes are unknown", "err", err)
		return
	}
	if min(receive, send) < udpBuffer {
		t.log.Warn("UDP buffers are small; raise net.core.rmem_max and net.core.wmem_max",
			"receive", receive, "send", send, "wanted", udpBuffer)
	}
}

// Streams and windows of a connection.
//
// A receive window is the amount of data that a peer can send before it is read. So it
// limits the memory that a peer can use without our consent. It also limits the data
// per round trip. A batch of the usual size, up to 1 MiB, fits into the window of a stream,
// so it takes one round trip.
//
// All streams share the connection window. Unread streams must not use it up, because
// that would stop the votes. At most this much can stay unread:
//
//	pushes that OnPush does not read    pushStreams * streamWindow  =  9 to 33 MiB
//	frames that wait for the driver     1 * streamWindow            =   1 MiB
//	requests                            requestStreams * maxRequest =   2 MiB
//
// Answers do not count, because a node reads or cancels them. quic-go renews the connection
// window only when a quarter of it was read, so pushes and frames get three quarters.
const (
	streamWindow = 1040 << 10

	// All peers share allPushStreams, so that a node of a large cluster holds less for each.
	allPushStreams, minPushStreams, maxPushStreams = 200, 9, 32
	// pushHandlers is the number of pushes that are handled at once, and also the
	// number that are sent at once. It is enough to hide the time for loading or
	// storing a body. Each push has one body in memory.
	pushHandlers = 4
	// requestStreams is the number of a peer's requests that are served at once. If the
	// peer cancels a request, it still counts until the server has finished with its
	// stream.
	requestStreams = 32
	// ownRequests is the number of requests that a node has open at once. It leaves a stream for a probe.
	ownRequests = requestStreams - 1
)

// pushStreams returns the number of a peer's pushes that can be on their way. A stream can be
// used again one round trip after its push was handled.
func pushStreams(nodes int) int {
	return min(max(allPushStreams/max(nodes-1, 1), minPushStreams), maxPushStreams)
}

// connectionWindow returns the most bytes of one peer that a node holds unread.
func connectionWindow(nodes int) uint64 {
	return uint64(pushStreams(nodes)+1)*streamWindow*4/3 + requestStreams*maxRequest
}

// Urgencies (RFC 9218). Streams with a lower number are sent first. Votes are small,
// and every node waits for them. A batch that was requested delays a vote. No node
// waits for a pushed batch.
const (
	urgencyControl = 0
	urgencyRequest = 2
	urgencyPush    = 5
)

// connectionIDLength is long enough to make collisions and guesses negligible. It also makes
// the packet of an empty frame longer than 42 bytes, because quic-go answers no shorter one
// with a stateless reset. So a node notices within KeepAlive that its peer has restarted.
const connectionIDLength = 14

func quicConfig(t Timing, nodes int) *quic.Config {
	return &quic.Config{
		Versions:                       []quic.Version{quic.Version1},
		HandshakeIdleTimeout:           t.Handshake,
		MaxIdleTimeout:                 t.IdleTimeout,
		InitialStreamReceiveWindow:     streamWindow,
		MaxStreamReceiveWindow:         streamWindow,
		InitialConnectionReceiveWindow: connectionWindow(nodes),
		MaxConnectionReceiveWindow:     connectionWindow(nodes),
		MaxIncomingStreams:             requestStreams + 1, // one of them is the control stream
		MaxIncomingUniStreams:          int64(pushStreams(nodes)),
		RequireStreamCreditRelease:     true, // a stream counts until this node has finished with it
		InitialPacketSize:              smallPacket,
		EnableDatagrams:                true,  // only for packetSize; quic-go keeps 128 of a peer's datagrams, and drops the others
		Allow0RTT:                      false, // an attacker can replay early data
	}
}
