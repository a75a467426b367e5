package machine

import (
	"bytes"
	"context"
	"io"
	"net"
	"os"
	"syscall"
	"time"
)

// TCPDelay is how long bytes take on a TCP connection. Without a delay, a client that retries at once would stop the clock.
const TCPDelay = 500 * time.Microsecond

type listener struct {
	*inbox[*conn]
	addr *net.TCPAddr
}

// failure looks like an error of package net, from which clients tell whether a request was sent.
func failure(op string, err error) error {
	if errno, is := err.(syscall.Errno); is {
		err = os.NewSyscallError(op, errno)
	}
	return &net.OpError{Op: op, Net: "tcp", Err: err}
}

// Listen opens a TCP socket.
func (m *Machine) Listen(address string) (net.Listener, error) {
	w := m.world
	addr, err := w.resolve(address)
	if err != nil {
		return nil, err
	}
	l := &listener{newInbox[*conn](m), net.TCPAddrFromAddrPort(addr)}
	if err := m.own(l); err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if other := w.listeners[addr]; other != nil && !other.isClosed() {
		return nil, failure("listen", syscall.EADDRINUSE)
	}
	w.listeners[addr] = l
	return l, nil
}

func (l *listener) Accept() (net.Conn, error) {
	c, err := l.take()
	if err != nil {
		return nil, failure("accept", err)
	}
	return c, nil
}

func (l *listener) Close() error {
	l.machine.disown(l)
	waiting, _ := l.close()
	for _, c := range waiting {
		c.item.Close()
	}
	return nil
}

func (l *listener) Addr() net.Addr { return l.addr }

// Dial opens a TCP connection. As with a stopped process, that succeeds if the other machine is frozen.
func (m *Machine) Dial(ctx context.Context, address string) (net.Conn, error) {
	w := m.world
	addr, err := w.resolve(address)
	if err != nil {
		return nil, err
	}
	if time.Sleep(2 * TCPDelay); ctx.Err() != nil {
		return nil, failure("dial", ctx.Err())
	}
	w.mu.Lock()
	l := w.listeners[addr]
	w.mu.Unlock()
	if l == nil {
		return nil, failure("dial", syscall.ECONNREFUSED)
	}
	near := &conn{inbox: newInbox[[]byte](m), addr: net.TCPAddrFromAddrPort(w.newAddr())}
	far := &conn{inbox: newInbox[[]byte](l.machine), addr: l.addr, peer: near}
	near.peer = far
	if m.own(near) != nil || l.machine.own(far) != nil || !l.put(far, 0) {
		near.Close()
		far.Close()
		return nil, failure("dial", syscall.ECONNREFUSED)
	}
	return near, nil
}

// conn is one end of a connection. An empty segment ends the stream.
type conn struct {
	*inbox[[]byte]
	addr *net.TCPAddr
	peer *conn

	unread []byte
	ended  bool
}

func (c *conn) Read(into []byte) (n int, err error) {
	if len(c.unread) == 0 && !c.ended {
		if c.unread, err = c.take(); err != nil {
			return 0, failure("read", err)
		}
		c.ended = len(c.unread) == 0
	}
	if c.ended {
		return 0, io.EOF
	}
	n = copy(into, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

func (c *conn) Write(data []byte) (int, error) {
	switch {
	case c.machine.Proceed() != nil || c.isClosed():
		return 0, failure("write", net.ErrClosed)
	case len(data) > 0 && !c.peer.put(bytes.Clone(data), TCPDelay):
		return 0, failure("write", syscall.EPIPE)
	}
	return len(data), nil
}

func (c *conn) CloseWrite() error {
	c.peer.put(nil, TCPDelay)
	return nil
}

func (c *conn) Close() error {
	c.machine.disown(c)
	if _, wasOpen := c.close(); wasOpen {
		return c.CloseWrite()
	}
	return nil
}

func (c *conn) LocalAddr() net.Addr  { return c.addr }
func (c *conn) RemoteAddr() net.Addr { return c.peer.addr }
