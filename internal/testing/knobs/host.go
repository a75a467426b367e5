package knobs

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"net"
	"os"

	"github.com/quic-go/quic-go"
)

// Event is a point in a daemon's work at which a fault can strike.
type Event string

const (
	Write     Event = "a write"
	Frame     Event = "a frame with votes"
	Pruning   Event = "pruning"
	Download  Event = "the download of a snapshot"
	Install   Event = "the installation of a snapshot"
	LastBlock Event = "the last block of an era"
)

// Host is what a daemon runs on.
type Host interface {
	Knobs() Knobs
	// Reach may block. Its error means that the daemon has been killed.
	Reach(Event) error
	// FreeSpace and Busy return what the daemon sees, given what the system says.
	FreeSpace(bytes uint64) uint64
	Busy(measure func() float64) float64

	ListenPacket(address string) (net.PacketConn, error)
	Listen(address string) (net.Listener, error)
	Dial(ctx context.Context, dialer *net.Dialer, address string) (net.Conn, error)
}

// Here returns the host of the calling goroutine. The simulation replaces it.
var Here = func() Host { return system{} }

// Env names the file with the [Knobs] of a real process, as JSON.
const Env = "ABAD_SOAK_KNOBS"

// system is the host of a real process.
type system struct{}

func (system) Knobs() (k Knobs) {
	data, err := os.ReadFile(os.Getenv(Env))
	if err == nil {
		err = json.Unmarshal(data, &k)
	}
	if err != nil {
		panic("knobs: " + err.Error())
	}
	return k
}

func (system) Reach(Event) error                   { return nil }
func (system) FreeSpace(bytes uint64) uint64       { return bytes }
func (system) Busy(measure func() float64) float64 { return measure() }

func (system) ListenPacket(address string) (net.PacketConn, error) {
	return net.ListenPacket("udp", address)
}

func (system) Listen(address string) (net.Listener, error) { return net.Listen("tcp", address) }

func (system) Dial(ctx context.Context, dialer *net.Dialer, address string) (net.Conn, error) {
	return dialer.DialContext(ctx, "tcp", address)
}

// DialQUIC is [quic.DialAddr] with a socket of the host.
func DialQUIC(ctx context.Context, address string, secure *tls.Config, conf *quic.Config) (*quic.Conn, error) {
	to, err := net.ResolveUDPAddr("udp", address)
	if err != nil {
		return nil, err
	}
	socket, err := Here().ListenPacket("127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	conn, err := quic.Dial(ctx, socket, to, secure, conf)
	if err != nil {
		socket.Close()
		return nil, err
	}
	context.AfterFunc(conn.Context(), func() { socket.Close() })
	return conn, nil
}
