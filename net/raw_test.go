package net

import (
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"io"
	"net"
	"net/netip"
	"testing"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
)

// rawPeer is a faulty node. It speaks QUIC with any key, and then does what the test
// needs.
type rawPeer struct {
	t    testing.TB
	conn *quic.Conn
	ctrl *quic.Stream
}

// rawDial connects to node 0 with this key.
func (c *testCluster) rawDial(key ed25519.PrivateKey) (*rawPeer, error) {
	c.t.Helper()
	return c.rawDialTo(0, key)
}

func (c *testCluster) rawDialTo(id bft.ID, key ed25519.PrivateKey) (*rawPeer, error) {
	c.t.Helper()
	return c.rawDialFor("", id, key)
}

// rawDialFor connects for the links with this name.
func (c *testCluster) rawDialFor(name string, id bft.ID, key ed25519.PrivateKey) (*rawPeer, error) {
	c.t.Helper()
	who, err := newIdentity(Config{Self: 1, Key: key, Peers: c.peers, Name: name})
	if err != nil {
		c.t.Fatal(err)
	}
	socket := c.socket("127.0.0.1:0")
	tr := &quic.Transport{Conn: socket}
	c.t.Cleanup(func() { tr.Close(); socket.Close() })
	addr := net.UDPAddrFromAddrPort(netip.MustParseAddrPort(c.peers[id].Addr))
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	timing := c.config(0).withDefaults().Timing
	timing.Handshake = patience // the test may be about the node's own timeout
	settings := quicConfig(timing, len(c.peers))
	settings.EnableDatagrams, settings.DisablePathMTUDiscovery = !c.older, c.older
	conn, err := tr.Dial(ctx, addr, who.dialing(id), settings)
	if err != nil {
		return nil, err
	}
	c.t.Cleanup(func() { conn.CloseWithError(0, "") })
	ctrl, err := conn.OpenStreamSync(ctx)
	if err != nil {
		return nil, err
	}
	return &rawPeer{c.t, conn, ctrl}, nil
}

// rawLink is rawDial with the key of node 1 and a correct HELLO.
func (c *testCluster) rawLink() *rawPeer {
	c.t.Helper()
	r, err := c.rawDial(c.keys[1])
	if err != nil {
		c.t.Fatal(err)
	}
	r.write(hello{Version: version, Cluster: bft.Sum([]byte("cluster")), Node: 1}.encode())
	if _, err := r.readFrame(); err != nil {
		c.t.Fatalf("no HELLO: %v", err)
	}
	return r
}

func (r *rawPeer) write(data []byte) {
	if _, err := r.ctrl.Write(data); err != nil {
		r.t.Logf("write: %v", err)
	}
}

func (r *rawPeer) readFrame() ([]byte, error) {
	var length [4]byte
	if _, err := io.ReadFull(r.ctrl, length[:]); err != nil {
		return nil, err
	}
	body := make([]byte, binary.BigEndian.Uint32(length[:]))
	_, err := io.ReadFull(r.ctrl, body)
	return body, err
}

// closed waits for the end of the connection and returns the cause.
func (r *rawPeer) closed() error {
	select {
	case <-r.conn.Context().Done():
		return context.Cause(r.conn.Context())
	case <-time.After(patience):
		r.t.Fatal("the connection is not closed")
		return nil
	}
}
