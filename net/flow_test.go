package net

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"testing"

	"abad/bft"
	"abad/internal/testing/tier"
)

func TestWindowHoldsBack(t *testing.T) {
	c := startCluster(t, 2, func(conf *Config) { conf.Window = 4 })
	a, b := c.nodes[1], c.nodes[0]
	a.Send(Outgoing{Epoch: 5, To: 0, Msg: []byte("five")}, Outgoing{Epoch: 4, To: 0, Msg: []byte("four")})
	var got []string
	take := func(n int) {
		t.Helper()
		b.until(t, "messages", func(e Event) bool {
			for _, m := range e.Msgs {
				got = append(got, string(m))
			}
			return len(got) >= n
		})
	}
	take(1)
	b.SetPosition(Position{Committed: 1})
	take(2)
	if fmt.Sprint(got) != "[four five]" {
		t.Errorf("got %q", got)
	}
	// The position comes in an event, without any message.
	a.until(t, "the position", func(e Event) bool { return e.Kind == Frame && e.Position.Committed == 1 })
}

// If the driver takes no frames, from one peer or from all, only the connections
// concerned stop. When it continues, nothing is missing.
func TestSlowReader(t *testing.T) {
	const n, big = 3, 1 << 20
	c := startCluster(t, n, func(conf *Config) { conf.Limits.InboxBytes = 1 << 20 })
	slow := c.nodes[0]
	// More than the inbox, both stream buffers and all windows can hold.
	const flood = 24
	for k := range flood {
		msg := make([]byte, big)
		msg[0] = byte(k)
		c.nodes[1].Send(Outgoing{Epoch: 1, To: 0, Msg: msg})
	}
	eventually(t, "the inbox is full", func() bool {
		return slow.Stats().Peers[1].InboxBytes >= big && c.nodes[1].Stats().Peers[0].Backlog > 0
	})
	// Other connections still work: those with the slow node, and those with the
	// blocked one.
	c.nodes[1].Send(Outgoing{Epoch: 1, To: 2, Msg: []byte("past it")})
	c.nodes[2].until(t, "a message of the stopped node", func(e Event) bool { return len(e.Msgs) == 1 })
	c.nodes[2].Send(Outgoing{Epoch: 1, To: 0, Msg: []byte("third")})
	eventually(t, "the third node's frame", func() bool { s := slow.Stats().Peers[2]; return s.MessagesIn == 1 && s.InboxFrames >= 2 })
	// One frame that is larger than the limit. Frames without messages may come too.
	if s := slow.Stats().Peers[1]; s.InboxBytes < big || s.InboxBytes >= 2*big {
		t.Errorf("the inbox holds %d bytes in %d frames", s.InboxBytes, s.InboxFrames)
	}
	if n := c.nodes[1].Stats().Peers[0].Backlog; n < flood/2 {
		t.Errorf("only %d messages of %d wait at the sender", n, flood)
	}
	next, third := 0, false
	slow.until(t, "everything", func(e Event) bool {
		for _, m := range e.Msgs {
			if e.From == 2 {
				third = true
			} else if int(m[0]) != next {
				t.Fatalf("message %d, want %d", m[0], next)
			} else {
				next++
			}
		}
		return third && next == flood
	})
	if c.nodes[1].Stats().Peers[0].Links != 1 {
		t.Error("the link broke")
	}
}

// A receiver that does not read any push still gets and answers everything else. This
// checks the calculation at connectionWindow.
func TestBlockedPushesBlockNothingElse(t *testing.T) {
	tier.Slow(t)
	blocked := make(chan struct{})
	started := make(chan struct{}, 100)
	c := startCluster(t, 2, func(conf *Config) {
		conf.OnPush = func(ctx context.Context, _ bft.ID, _ []byte, size int64, body io.Reader) error {
			started <- struct{}{}
			select {
			case <-blocked:
			case <-ctx.Done():
			}
			_, err := io.Copy(io.Discard, body)
			return err
		}
		conf.OnRequest = func(_ context.Context, _ bft.ID, _ byte, body []byte) ([]byte, error) {
			return make([]byte, 3<<20), nil
		}
	})
	a, b := c.nodes[1], c.nodes[0]
	a.linksUp(t, 1)
	b.linksUp(t, 1)
	// Once a push has filled its window, its sender begins the next one.
	body := make([]byte, streamWindow-6)
	const pushes = maxPushStreams + 8
	for range pushes {
		a.Push(0, nil, func() ([]byte, error) { return body, nil })
		b.Push(1, nil, func() ([]byte, error) { return body, nil })
	}
	for range 2 * pushHandlers {
		<-started
	}
	for _, node := range []*testNode{a, b} {
		link := node.peers[1-node.conf.Self].current()
		eventually(t, "all pushes have used up their windows", func() bool {
			return link.conn.ConnectionStats().BytesReceived > maxPushStreams*streamWindow // plus the overhead of QUIC
		})
	}
	// Far more than one window of frames and answers, in both directions.
	for k := range 40 {
		for _, node := range []*testNode{a, b} {
			to := 1 - node.conf.Self
			node.Send(Outgoing{Epoch: 1, To: to, Msg: bytes.Repeat([]byte{byte(k)}, 1<<20)})
			c.nodes[to].until(t, "a vote", func(e Event) bool { return len(e.Msgs) == 1 })
			if k%10 == 0 {
				if _, err := node.Request(t.Context(), to, 1, nil, 4<<20, nil); err != nil {
					t.Fatalf("pull: %v", err)
				}
			}
		}
	}
	if len(started) != 0 {
		t.Errorf("%d pushes started beyond %d", len(started), pushHandlers)
	}
	close(blocked)
	eventually(t, "the pushes arrive", func() bool {
		return a.Stats().Peers[0].Push.In == pushes && b.Stats().Peers[1].Push.In == pushes
	})
}

// The number of running handlers per peer is limited, even if the peer ends its
// streams: every push was read to its end, and every request was cancelled.
func TestHandlersAreBounded(t *testing.T) {
	release := make(chan struct{})
	var pushes, requests gauge
	c := newCluster(t, 2, func(conf *Config) {
		conf.OnPush = func(ctx context.Context, _ bft.ID, _ []byte, _ int64, body io.Reader) error {
			_, err := io.ReadAll(body)
			pushes.add(1)
			<-release
			return err
		}
		conf.OnRequest = func(context.Context, bft.ID, byte, []byte) ([]byte, error) {
			requests.add(1)
			<-release
			return nil, nil
		}
	})
	node := c.start(0)
	r := c.rawLink()
	const more = 3
	var opening sync.WaitGroup
	open := func(stream io.WriteCloser, err error, data []byte) {
		if err != nil {
			t.Error(err)
			return
		}
		stream.Write(data)
		stream.Close()
	}
	for range maxPushStreams + more {
		opening.Go(func() {
			s, err := r.conn.OpenUniStreamSync(t.Context())
			open(s, err, []byte{0, 0, 0, 0, 0, 1, 'x'})
		})
	}
	for range requestStreams + more {
		opening.Go(func() {
			s, err := r.conn.OpenStreamSync(t.Context())
			open(s, err, []byte{1, 0, 0, 0, 0})
			s.CancelRead(streamUnwanted)
		})
	}
	eventually(t, "the handlers run", func() bool { return pushes.add(0) >= pushHandlers && requests.add(0) >= requestStreams })
	for k := range uint64(20) { // so that everything sent before has arrived
		r.write(appendFrame(nil, encodeFrame(Position{Committed: k + 1}, nil)))
		node.until(t, "a frame", func(e Event) bool { return e.Position.Committed == k+1 })
		node.SetPosition(Position{Committed: k + 1})
		if _, err := r.readFrame(); err != nil {
			t.Fatal(err)
		}
	}
	if p, q := pushes.add(0), requests.add(0); p != pushHandlers || q != requestStreams {
		t.Errorf("%d pushes and %d requests at once, limits %d and %d", p, q, pushHandlers, requestStreams)
	}
	close(release)
	opening.Wait()
	eventually(t, "the others had their turn", func() bool {
		return pushes.add(0) == maxPushStreams+more && requests.add(0) == requestStreams+more
	})
}

// The bounds of docs/security.md.
func TestUnreadBytesOfFaultyPeers(t *testing.T) {
	for nodes := 2; nodes <= 32; nodes++ {
		each, faulty := connectionWindow(nodes), uint64(nodes-1)/3
		if each > 47<<20 || nodes >= 23 && each > 16<<20 || faulty*each > 160<<20 {
			t.Errorf("with %d nodes, a peer can have %d unread bytes", nodes, each)
		}
	}
}

// In a cluster of 32, a peer that reads no push gets what its windows allow. The sender loads no more than it can send, and
// hears of each push once.
func TestPushesToAPeerThatNeverReads(t *testing.T) {
	tier.Slow(t)
	const nodes = 32
	c := newCluster(t, nodes, func(conf *Config) {
		conf.OnPush = func(ctx context.Context, _ bft.ID, _ []byte, _ int64, _ io.Reader) error {
			<-ctx.Done()
			return ctx.Err()
		}
	})
	deaf, sender := c.start(0), c.start(1)
	sender.linksUp(t, 1)
	var loaded, queued, sent, dropped atomic.Int64
	body := func() ([]byte, error) { loaded.Add(1); return make([]byte, 1<<20), nil }
	done := func(err error) {
		if err == nil {
			sent.Add(1)
		} else {
			dropped.Add(1)
		}
	}
	for range 200 {
		if sender.PushThen(0, nil, body, done) {
			queued.Add(1)
		}
	}
	streams := int64(pushStreams(nodes))
	eventually(t, "all streams are full", func() bool { return sent.Load() >= streams })
	c.deliver(1, 100)
	if got := deaf.Stats().Peers[1].Wire.BytesIn; got > 16<<20 || loaded.Load() != streams {
		t.Errorf("%d bytes have arrived, and %d bodies were loaded", got, loaded.Load())
	}
	deaf.stop()
	eventually(t, "all pushes have ended", func() bool { return sent.Load() == streams && dropped.Load() == queued.Load()-streams })
}

// The sender of a batch waits for a new link, but not for a peer that has refused it.
func TestARefusedPushIsNoLostLink(t *testing.T) {
	reading := make(chan struct{})
	c := newCluster(t, 2, func(conf *Config) {
		conf.OnPush = func(ctx context.Context, _ bft.ID, head []byte, _ int64, _ io.Reader) error {
			if len(head) > 0 {
				close(reading)
				<-ctx.Done()
			}
			return errors.New("no room")
		}
	})
	receiver, sender := c.start(0), c.start(1)
	sender.linksUp(t, 1)
	ended := make(chan error, 1)
	push := func(head []byte) {
		large := func() ([]byte, error) { return make([]byte, sender.conf.Limits.MaxBody), nil }
		if !sender.PushThen(0, head, large, func(err error) { ended <- err }) {
			t.Fatal("no link")
		}
	}
	push(nil)
	if err := <-ended; err == nil || errors.Is(err, ErrDown) {
		t.Errorf("a refused push ends with %v", err)
	}
	push([]byte("hold"))
	<-reading
	receiver.stop()
	if err := <-ended; !errors.Is(err, ErrDown) {
		t.Errorf("a push on a lost link ends with %v", err)
	}
}
