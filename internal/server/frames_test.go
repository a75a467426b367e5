package server_test

import (
	"bytes"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"abad/internal/base/access"
	"abad/internal/httpio"
	"abad/internal/server"
)

// framed is a client of HTTP/2 that keeps to no limit.
type framed struct {
	*http2.Framer
	conn net.Conn
	last uint32 // stream

	// What the server has said. Read it after synctest.Wait.
	settings map[http2.SettingID]uint32
	window   uint32 // of the connection, beyond the first 65,535 bytes
	status   map[uint32]string
	reset    map[uint32]http2.ErrCode
	away     *http2.ErrCode
	deaf     bool // read nothing after the next frame
	closed   atomic.Bool
}

func framesInBubble(t *testing.T, change func(*server.Config), test func(*testing.T, *piped, *framed)) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, change)
		defer p.end()
		conn := p.dial(http2.ClientPreface)
		defer conn.Close()
		f := &framed{
			Framer: http2.NewFramer(conn, conn), conn: conn,
			settings: map[http2.SettingID]uint32{}, status: map[uint32]string{}, reset: map[uint32]http2.ErrCode{},
		}
		f.ReadMetaHeaders = hpack.NewDecoder(4096, nil)
		go f.listen()
		f.WriteSettings()
		synctest.Wait()
		test(t, p, f)
	})
}

func (f *framed) listen() {
	for !f.deaf {
		frame, err := f.ReadFrame()
		switch frame := frame.(type) {
		case *http2.SettingsFrame:
			frame.ForeachSetting(func(s http2.Setting) error { f.settings[s.ID] = s.Val; return nil })
		case *http2.WindowUpdateFrame:
			if frame.StreamID == 0 {
				f.window += frame.Increment
			}
		case *http2.MetaHeadersFrame:
			f.status[frame.StreamID] = frame.PseudoValue("status")
		case *http2.RSTStreamFrame:
			f.reset[frame.StreamID] = frame.ErrCode
		case *http2.GoAwayFrame:
			f.away = new(frame.ErrCode)
		}
		if err != nil {
			f.closed.Store(true)
			return
		}
	}
}

// request begins a stream. A POST leaves its body open.
func (f *framed) request(method, path string, more ...string) uint32 {
	var block bytes.Buffer
	fields := append([]string{":method", method, ":scheme", "http", ":authority", "localhost", ":path", path}, more...)
	for enc, i := hpack.NewEncoder(&block), 0; i < len(fields); i += 2 {
		enc.WriteField(hpack.HeaderField{Name: fields[i], Value: fields[i+1]})
	}
	f.last = (f.last + 1) | 1
	f.WriteHeaders(http2.HeadersFrameParam{StreamID: f.last, BlockFragment: block.Bytes(), EndHeaders: true, EndStream: method != "POST"})
	return f.last
}

func TestStreamsOfAConnection(t *testing.T) {
	framesInBubble(t, nil, func(t *testing.T, p *piped, f *framed) {
		for range httpio.MaxStreams + 1 {
			f.request("POST", "/v1/values")
		}
		synctest.Wait()
		if len(f.reset) != 1 || f.reset[f.last] != http2.ErrCodeRefusedStream {
			t.Errorf("these streams were reset: %v", f.reset)
		}
		if f.settings[http2.SettingInitialWindowSize] != httpio.StreamWindow || f.window+65535 != httpio.SharedWindow {
			t.Errorf("%v, and a window of %d", f.settings, f.window)
		}
	})
}

// The last stream of values that fits sends the client to another connection, and one more is refused.
func TestValueStreamsOfAConnection(t *testing.T) {
	late := func(c *server.Config) { // so that requests that are sent together come before the GOAWAY
		c.Policy = func() access.Policy { time.Sleep(time.Millisecond); return access.Policy{} }
	}
	framesInBubble(t, late, func(t *testing.T, p *piped, f *framed) {
		f.WriteData(f.request("POST", "/v1/values/stream"), true, nil) // one that has ended does not count
		time.Sleep(time.Second)
		for range httpio.MaxValueStreams - 1 {
			f.request("POST", "/v1/values/stream")
		}
		time.Sleep(time.Second)
		if synctest.Wait(); f.away != nil {
			t.Fatal("the client has to go too early")
		}
		a, b := f.request("POST", "/v1/values/stream"), f.request("POST", "/v1/values/stream")
		time.Sleep(time.Second)
		synctest.Wait()
		if got := f.status[a] + " " + f.status[b]; got != "200 429" && got != "429 200" || f.away == nil || *f.away != http2.ErrCodeNo {
			t.Errorf("the last two got %s; GOAWAY: %v", got, f.away)
		}
		time.Sleep(2 * httpio.IdleTimeout)
		if synctest.Wait(); f.closed.Load() {
			t.Error("the streams under way have lost their connection")
		}
	})
}

func TestLargeFrame(t *testing.T) {
	framesInBubble(t, nil, func(t *testing.T, p *piped, f *framed) {
		f.WriteData(f.request("POST", "/v1/values"), true, make([]byte, httpio.MaxFrame))
		if synctest.Wait(); f.status[f.last] != "200" {
			t.Errorf("the largest frame: %v", f.status)
		}
		go f.WriteData(f.request("POST", "/v1/values"), true, make([]byte, httpio.MaxFrame+1))
		if synctest.Wait(); f.away == nil || *f.away != http2.ErrCodeFrameSize {
			t.Errorf("a larger one: %v", f.status)
		}
	})
}

func TestLongListOfHeaders(t *testing.T) {
	framesInBubble(t, nil, func(t *testing.T, p *piped, f *framed) {
		half := strings.Repeat("a", httpio.MaxHeader/2)
		fits, long := f.request("GET", "/healthz", "a", half, "b", half), f.request("GET", "/healthz", "a", half, "b", half, "c", half[:200])
		if synctest.Wait(); f.status[fits] != "200" || f.status[long] != "431" {
			t.Error(f.status)
		}
	})
}

// A connection without a complete request ends like an idle one.
func TestSlowListOfHeaders(t *testing.T) {
	framesInBubble(t, nil, func(t *testing.T, p *piped, f *framed) {
		f.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: []byte{0x82}})
		time.Sleep(httpio.IdleTimeout - time.Second)
		if synctest.Wait(); f.closed.Load() {
			t.Error("closed too early")
		}
		time.Sleep(3 * time.Second)
		if synctest.Wait(); !f.closed.Load() {
			t.Error("still open")
		}
	})
}

// A client that reads nothing, not even that its stream has ended, loses the connection and what it holds.
func TestDeafClient(t *testing.T) {
	framesInBubble(t, nil, func(t *testing.T, p *piped, f *framed) {
		f.deaf = true
		f.WritePing(false, [8]byte{})
		synctest.Wait()
		f.request("GET", "/v1/log/stream")
		if synctest.Wait(); p.srv.InUse()[2] != 1 {
			t.Fatalf("%v in use", p.srv.InUse())
		}
		time.Sleep(httpio.WriteTimeout + time.Second)
		if _, err := f.conn.Write([]byte{0}); err != io.ErrClosedPipe || p.srv.InUse()[2] != 0 {
			t.Errorf("%v, %v in use", err, p.srv.InUse())
		}
	})
}

// Nor does it keep a place that is needed.
func TestDeafClientMakesRoom(t *testing.T) {
	framesInBubble(t, func(c *server.Config) { c.Limits.Readers = 1 }, func(t *testing.T, p *piped, f *framed) {
		f.request("GET", "/v1/log/stream")
		synctest.Wait()
		f.deaf = true
		f.WritePing(false, [8]byte{})
		synctest.Wait()
		p.fill(1000, 10)
		time.Sleep(httpio.StallTime + time.Second)
		p.want(p.dial(head("GET", "/v1/log")), 429, "readers")
		time.Sleep(2 * time.Second)
		p.want(p.dial(head("GET", "/v1/log")), 200, "next")
	})
}

// A client that sends all of its body before it reads gets an early answer, and no reset.
func TestEarlyAnswerInAStream(t *testing.T) {
	framesInBubble(t, nil, func(t *testing.T, p *piped, f *framed) {
		id := f.request("POST", "/v1/values", "content-length", "2000000")
		for sent := 0; sent < 2_000_000; sent += 10_000 {
			time.Sleep(10 * time.Millisecond)
			f.WriteData(id, sent+10_000 == 2_000_000, make([]byte, 10_000))
		}
		if synctest.Wait(); f.status[id] != "413" || len(f.reset) > 0 || f.away != nil {
			t.Errorf("%v, reset %v, GOAWAY %v", f.status, f.reset, f.away)
		}
	})
}
