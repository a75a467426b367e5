package net

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/bft"
	"abad/internal/base/codec"
)

// Frames for which a node of the roster loses its connection.
func TestHostileFrames(t *testing.T) {
	good := appendFrame(nil, encodeFrame(Position{}, [][]byte{[]byte("good")}))
	for name, bad := range map[string][]byte{
		"oversized":       binary.BigEndian.AppendUint32(nil, maxFrame+1),
		"largest length":  {0xff, 0xff, 0xff, 0xff},
		"empty":           appendFrame(nil, nil),
		"not CBOR":        appendFrame(nil, []byte{0xff, 0xff}),
		"not a frame":     appendFrame(nil, codec.Marshal("text")),
		"too few fields":  appendFrame(nil, codec.Marshal([]uint64{1, 2})),
		"negative":        appendFrame(nil, codec.Marshal([]any{-1, 0, [][]byte{}})),
		"trailing":        appendFrame(nil, append(encodeFrame(Position{}, nil), 0)),
		"a lying length":  appendFrame(nil, []byte{0x83, 0, 0, 0x9a, 0xff, 0xff, 0xff, 0xff}),
		"too many":        appendFrame(nil, encodeFrame(Position{}, make([][]byte, 1<<16+1))),
		"deep":            appendFrame(nil, append([]byte{0x83, 0, 0}, bytes.Repeat([]byte{0x81}, 1000)...)),
		"a second HELLO?": hello{Version: version, Node: 1}.encode(),
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, 2, nil)
			node := c.start(0)
			r := c.rawLink()
			r.write(good)
			r.write(bad)
			if err := r.closed(); !remoteCode(err, codeViolation) {
				t.Errorf("closed with %v", err)
			}
			var kinds []Kind
			node.until(t, "the end of the link", func(e Event) bool {
				kinds = append(kinds, e.Kind)
				return e.Kind == LinkDown
			})
			if len(kinds) != 3 {
				t.Errorf("events %v: only correct messages should be delivered", kinds)
			}
			if v := node.Stats().Peers[1].Violations; v != 1 {
				t.Errorf("%d violations counted", v)
			}
		})
	}
}

// If a peer repeats a violation, the log has one line.
func TestHostileIsLoggedOnce(t *testing.T) {
	c := newCluster(t, 2, nil)
	node := c.start(0)
	for k := range 5 {
		r := c.rawLink()
		r.write(binary.BigEndian.AppendUint32(nil, uint32(maxFrame+1+k)))
		r.closed()
	}
	eventually(t, "all counted", func() bool { return node.Stats().Peers[1].Violations == 5 })
	const line = "level=WARN msg=\"no connection to peer\""
	eventually(t, "a line", func() bool { return node.log.count(line) > 0 })
	node.stop()
	if n := node.log.count(line); n != 1 {
		t.Errorf("%d lines", n)
	}
}

func TestHostileStreams(t *testing.T) {
	type streams interface {
		io.WriteCloser
	}
	uni := func(r *rawPeer) streams { s, _ := r.conn.OpenUniStream(); return s }
	bidi := func(r *rawPeer) streams { s, _ := r.conn.OpenStream(); return s }
	for name, test := range map[string]struct {
		open func(*rawPeer) streams
		data []byte
	}{
		"push head too long":     {uni, []byte{0x04, 0x01}},
		"push cut off in size":   {uni, []byte{0, 1, 'h', 0}},
		"push of nothing":        {uni, nil},
		"push too large":         {uni, []byte{0, 0, 0x00, 0x80, 0x00, 0x01}},
		"push cut off":           {uni, []byte{0, 0, 0, 0, 0, 5, 'a'}},
		"push goes on":           {uni, []byte{0, 0, 0, 0, 0, 1, 'a', 'b'}},
		"request too large":      {bidi, []byte{1, 0, 1, 0, 1}},
		"request cut off":        {bidi, []byte{1, 0, 0, 0, 5, 'a'}},
		"request goes on":        {bidi, []byte{1, 0, 0, 0, 1, 'a', 'b'}},
		"request without length": {bidi, []byte{1}},
	} {
		t.Run(name, func(t *testing.T) {
			var sink pushed
			c := newCluster(t, 2, func(conf *Config) { conf.OnPush = sink.handle })
			node := c.start(0)
			r := c.rawLink()
			s := test.open(r)
			s.Write(test.data)
			s.Close()
			if err := r.closed(); !remoteCode(err, codeViolation) {
				t.Errorf("closed with %v", err)
			}
			if v := node.Stats().Peers[1].Violations; v != 1 {
				t.Errorf("%d violations counted", v)
			}
			if sink.len() != 0 {
				t.Error("a broken push counts as complete")
			}
		})
	}
}

// A push that its sender resets is not complete, but it is not a violation either.
func TestResetPush(t *testing.T) {
	var sink pushed
	c := newCluster(t, 2, func(conf *Config) { conf.OnPush = sink.handle })
	node := c.start(0)
	r := c.rawLink()
	s, err := r.conn.OpenUniStreamSync(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.Write([]byte{0, 0, 0, 0, 0, 5, 'a', 'b'})
	s.CancelWrite(streamGone)
	r.write(appendFrame(nil, encodeFrame(Position{}, nil)))
	node.until(t, "a frame", func(e Event) bool { return e.Kind == Frame })
	s, err = r.conn.OpenUniStreamSync(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.Write([]byte{0, 1, 'h', 0, 0, 0, 1, 'x'})
	s.Close()
	eventually(t, "the next push", func() bool { return sink.len() == 1 })
	if s := node.Stats().Peers[1]; !s.Up || s.Violations != 0 {
		t.Errorf("stats %+v", s)
	}
}

// A peer that sends malformed answers loses only its own link.
func TestHostileAnswers(t *testing.T) {
	for name, answer := range map[string][]byte{
		"cut off": {answered, 0, 0, 0, 5, 'a'},
		"goes on": {answered, 0, 0, 0, 1, 'a', 'b'},
		"nothing": {},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, 2, nil)
			node := c.start(0)
			r := c.rawLink()
			served := make(chan error, 1)
			go func() {
				s, err := r.conn.AcceptStream(r.conn.Context())
				if err == nil {
					s.Write(answer)
					s.Close()
				}
				served <- err
			}()
			eventually(t, "the link is up", func() bool { return node.Stats().Peers[1].Up })
			if _, err := node.Request(t.Context(), 1, 1, nil, 100, nil); err == nil || !strings.Contains(err.Error(), "unexpected EOF") && !strings.Contains(err.Error(), "trailing data") {
				t.Errorf("error %v", err)
			}
			if err := <-served; err != nil {
				t.Error(err)
			}
			if err := r.closed(); !remoteCode(err, codeViolation) {
				t.Errorf("closed with %v", err)
			}
		})
	}
}

// If a peer begins an answer and does not continue, or hardly, the request ends.
func TestStalledAnswers(t *testing.T) {
	c := newCluster(t, 2, func(conf *Config) { conf.Timing.Answer = 200 * time.Millisecond })
	node := c.start(0)
	r := c.rawLink()
	go func() {
		for {
			s, err := r.conn.AcceptStream(r.conn.Context())
			if err != nil {
				return
			}
			s.Write([]byte{answered, 0, 1 << 4, 0, 0}) // announces 1 MiB
			for err == nil {
				_, err = s.Write(make([]byte, 64))
				time.Sleep(10 * time.Millisecond)
			}
		}
	}()
	eventually(t, "the link is up", func() bool { return node.Stats().Peers[1].Up })
	for range 3 {
		if _, err := node.Request(t.Context(), 1, 1, nil, 1<<20, nil); !errors.Is(err, ErrSlow) {
			t.Errorf("error %v", err)
		}
	}
	if s := node.Stats().Peers[1]; !s.Up || s.Violations != 0 {
		t.Errorf("stats %+v", s)
	}
}

// A connection is closed if the peer sends nothing after the handshake, or half a
// HELLO.
func TestSilentPeer(t *testing.T) {
	for name, said := range map[string][]byte{"nothing": nil, "half": hello{}.encode()[:9]} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newCluster(t, 2, nil)
				c.air = new(simnet.PerfectRouter)
				conf := c.config(0)
				conf.Conn = c.socket(c.peers[0].Addr)
				conf.Timing.Handshake = time.Second
				node := c.startWith(0, conf)
				r, err := c.rawDial(c.keys[1])
				if err != nil {
					t.Fatal(err)
				}
				r.write(said)
				if err := r.closed(); !remoteCode(err, codeRefused) {
					t.Errorf("closed with %v", err)
				}
				eventually(t, "counted", func() bool { return node.Stats().Refused[CauseHello] == 1 })
			})
		})
	}
}

// A peer that dials again and again has only one waiting connection.
func TestOneGuest(t *testing.T) {
	c := newCluster(t, 2, nil)
	c.start(0)
	first, err := c.rawDial(c.keys[1])
	if err != nil {
		t.Fatal(err)
	}
	second, err := c.rawDial(c.keys[1])
	if remoteCode(err, codeReplaced) {
		return // it has overtaken the first
	}
	if err != nil {
		t.Fatal(err)
	}
	// The one that was accepted first is closed.
	select {
	case <-first.conn.Context().Done():
		err = first.closed()
	case <-second.conn.Context().Done():
		err = second.closed()
	case <-time.After(patience):
		t.Fatal("both may stay")
	}
	if !remoteCode(err, codeReplaced) {
		t.Errorf("closed with %v", err)
	}
}

// If a handler reads exactly the announced size, it does not notice additional data. It
// is still a violation.
func TestPushGoesOnUnread(t *testing.T) {
	c := newCluster(t, 2, func(conf *Config) {
		conf.OnPush = func(_ context.Context, _ bft.ID, _ []byte, size int64, body io.Reader) error {
			_, err := io.ReadFull(body, make([]byte, size))
			return err
		}
	})
	c.start(0)
	r := c.rawLink()
	s, err := r.conn.OpenUniStreamSync(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.Write([]byte{0, 0, 0, 0, 0, 1, 'a', 'b'})
	s.Close()
	if err := r.closed(); !remoteCode(err, codeViolation) {
		t.Errorf("closed with %v", err)
	}
}

// A false position affects only what that peer gets.
func TestHostilePosition(t *testing.T) {
	c := newCluster(t, 2, nil)
	node := c.start(0)
	r := c.rawLink()
	r.write(appendFrame(nil, encodeFrame(Position{Committed: 1<<64 - 1, Certified: 1<<64 - 1}, nil)))
	node.until(t, "the position", func(e Event) bool { return e.Position.Certified == 1<<64-1 })
	node.Send(Outgoing{Epoch: 1, To: 1, Msg: []byte("skipped")}, Outgoing{To: bft.Everyone, Msg: []byte("sent")})
	body, err := r.readFrame()
	if err != nil {
		t.Fatal(err)
	}
	if _, msgs, err := decodeFrame(body); err != nil || len(msgs) != 1 || string(msgs[0]) != "sent" {
		t.Errorf("got %q, %v", msgs, err)
	}
}

// A peer that requests large answers and does not read them takes bounded memory.
func TestUnreadAnswers(t *testing.T) {
	const size, requests = 8 << 20, 2 * maxAnswers >> 23
	var made, kept atomic.Int64 // answers, and those still in memory
	c := startCluster(t, 2, func(conf *Config) {
		conf.Timing.Answer = time.Hour
		conf.OnRequest = func(context.Context, bft.ID, byte, []byte) ([]byte, error) {
			answer := new([size]byte)
			made.Add(1)
			kept.Add(1)
			runtime.SetFinalizer(answer, func(*[size]byte) { kept.Add(-1) })
			return answer[:], nil
		}
	})
	c.nodes[1].linksUp(t, 1)
	ctx, cancel := context.WithCancel(t.Context())
	var asking sync.WaitGroup
	defer asking.Wait()
	defer cancel()
	for range requests {
		asking.Go(func() {
			_, _ = c.nodes[1].Request(ctx, 0, 1, nil, size, func() { <-ctx.Done() })
		})
	}
	eventually(t, "all requests", func() bool { return made.Load() >= requests })
	eventually(t, "room for other things", func() bool {
		runtime.GC() // the finalizers follow
		return kept.Load() <= maxAnswers/size
	})
}
