package bench

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os/exec"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"

	"abad/internal/base/pace"
	links "abad/net"
)

// Ceiling measures a broadcast between bare processes. It starts the commands, each of
// which must call [Wire.Run] with its standard input and output. The result is the
// payload in megabytes per second, where each byte reaches all other processes.
func Ceiling(ctx context.Context, commands []*exec.Cmd) (float64, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	n := len(commands)
	if n < 2 {
		return 0, errors.New("a single process has no peer to send to")
	}
	results, errs := make([]WireResult, n), make([]error, n)
	var ready, all sync.WaitGroup
	ready.Add(n)
	begin := make(chan struct{})
	for i, cmd := range commands {
		all.Go(func() {
			errs[i] = runBare(ctx, cmd, &results[i], sync.OnceFunc(ready.Done), begin)
			if errs[i] != nil {
				errs[i] = fmt.Errorf("bare process %d: %w", i, errs[i])
				cancel() // otherwise the others would wait for it
			}
		})
	}
	ready.Wait()
	close(begin)
	all.Wait()
	var rate float64
	for i, r := range results {
		if errs[i] != nil {
			return 0, errors.Join(errs...)
		}
		rate += float64(r.Bytes) / r.Seconds
	}
	return rate / float64(n-1) / 1e6, nil
}

// runBare runs one process. The process says that it is ready, starts together with the
// others, and returns its count.
func runBare(ctx context.Context, cmd *exec.Cmd, result *WireResult, ready func(), begin <-chan struct{}) error {
	defer ready()
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	stop := context.AfterFunc(ctx, func() { cmd.Process.Kill() })
	defer stop()
	lines := bufio.NewReader(out)
	_, err = lines.ReadString('\n')
	if err == nil {
		ready()
		<-begin
		_, err = io.WriteString(in, "go\n")
	}
	if err == nil {
		err = json.NewDecoder(lines).Decode(result)
	}
	if err != nil {
		cmd.Process.Kill()
	}
	if ended := cmd.Wait(); err == nil {
		err = ended
	}
	return err
}

// Wire describes one of the bare processes that measure the ceiling.
type Wire struct {
	Self    int
	Addrs   []string           // UDP addresses of all processes
	Key     ed25519.PrivateKey // of this process
	Warmup  time.Duration
	Seconds float64
	// Wrap wraps the UDP socket, as in a node.
	Wrap func(net.PacketConn) net.PacketConn
}

// WireResult is the number of bytes that a process received, and the time that this
// took.
type WireResult struct {
	Bytes   int64   `json:"bytes"`
	Seconds float64 `json:"seconds"`
}

// The flow control windows are larger than those of a node, which must limit its
// memory. So they do not limit the ceiling.
const (
	wireStreamWindow = 8 << 20
	wireConnWindow   = 16 << 20
	wireChunk        = 256 << 10
	wireALPN         = "abad-wire"
	wireDial         = 20 * time.Second
)

// Run connects to all other processes and writes "ready" to out. After a line from in,
// it sends data to all others, and counts what it receives. Then it writes the count to
// out.
func (w Wire) Run(ctx context.Context, in io.Reader, out io.Writer) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	conns, shut, err := w.connect(ctx)
	if err != nil {
		return err
	}
	defer shut()
	fmt.Fprintln(out, "ready")
	if _, err := bufio.NewReader(in).ReadString('\n'); err != nil {
		return fmt.Errorf("wait for the start: %w", err)
	}
	var got atomic.Int64
	var traffic sync.WaitGroup
	chunk := make([]byte, wireChunk)
	rand.Read(chunk)
	for _, c := range conns {
		traffic.Go(func() { blast(ctx, c, chunk) })
		traffic.Go(func() { swallow(ctx, c, &got) })
	}
	if err := pace.Sleep(ctx, w.Warmup); err != nil {
		return err
	}
	before, began := got.Load(), time.Now()
	if err := pace.Sleep(ctx, seconds(w.Seconds)); err != nil {
		return err
	}
	result := WireResult{got.Load() - before, time.Since(began).Seconds()}
	if err := pace.Sleep(ctx, w.Warmup); err != nil { // keep sending, because the others may still be counting
		return err
	}
	cancel()
	for _, c := range conns {
		c.CloseWithError(0, "")
	}
	traffic.Wait()
	return json.NewEncoder(out).Encode(result)
}

// connect makes one connection for each pair of processes. The higher one dials.
func (w Wire) connect(ctx context.Context) (conns []*quic.Conn, shut func(), err error) {
	cert, err := links.Certificate(w.Key)
	if err != nil {
		return nil, nil, err
	}
	addr, err := net.ResolveUDPAddr("udp", w.Addrs[w.Self])
	if err != nil {
		return nil, nil, err
	}
	socket, err := net.ListenUDP("udp", addr)
	if err != nil {
		return nil, nil, err
	}
	var under net.PacketConn = socket
	if w.Wrap != nil {
		under = w.Wrap(socket)
	}
	tr := &quic.Transport{Conn: under, ConnectionIDLength: 8}
	shut = func() { tr.Close(); under.Close() }
	ln, err := tr.Listen(tlsConfig(cert), wireConfig())
	if err == nil {
		ctx, cancel := context.WithTimeout(ctx, wireDial)
		defer cancel()
		conns, err = w.meet(ctx, tr, ln, cert)
	}
	if err != nil {
		shut()
		return nil, nil, err
	}
	return conns, shut, nil
}

func (w Wire) meet(ctx context.Context, tr *quic.Transport, ln *quic.Listener, cert tls.Certificate) ([]*quic.Conn, error) {
	var conns []*quic.Conn
	for i, text := range w.Addrs[:w.Self] {
		addr, err := net.ResolveUDPAddr("udp", text)
		if err != nil {
			return nil, err
		}
		for { // the other process may not listen yet
			c, err := tr.Dial(ctx, addr, tlsConfig(cert), wireConfig())
			if err == nil {
				conns = append(conns, c)
				break
			}
			if pace.Sleep(ctx, 50*time.Millisecond) != nil {
				return nil, fmt.Errorf("dial process %d: %w", i, err)
			}
		}
	}
	for len(conns) < len(w.Addrs)-1 {
		c, err := ln.Accept(ctx)
		if err != nil {
			return nil, fmt.Errorf("accept: %w", err)
		}
		conns = append(conns, c)
	}
	return conns, nil
}

func wireConfig() *quic.Config {
	return &quic.Config{
		HandshakeIdleTimeout: time.Second, MaxIdleTimeout: 15 * time.Second,
		InitialStreamReceiveWindow: wireStreamWindow, MaxStreamReceiveWindow: wireStreamWindow,
		InitialConnectionReceiveWindow: wireConnWindow, MaxConnectionReceiveWindow: wireConnWindow,
	}
}

func tlsConfig(cert tls.Certificate) *tls.Config {
	return &tls.Config{NextProtos: []string{wireALPN}, Certificates: []tls.Certificate{cert}, InsecureSkipVerify: true}
}

// blast sends data until the connection ends.
func blast(ctx context.Context, c *quic.Conn, chunk []byte) {
	s, err := c.OpenUniStreamSync(ctx)
	for err == nil && ctx.Err() == nil {
		_, err = s.Write(chunk)
	}
}

// swallow counts the received bytes and drops them.
func swallow(ctx context.Context, c *quic.Conn, got *atomic.Int64) {
	s, err := c.AcceptUniStream(ctx)
	buf := make([]byte, 64<<10)
	for err == nil && ctx.Err() == nil {
		var n int
		n, err = s.Read(buf)
		got.Add(int64(n))
	}
}
