package net

import (
	"bytes"
	"context"
	"errors"
	"io"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
)

func TestRequest(t *testing.T) {
	c := startCluster(t, 2, func(conf *Config) {
		conf.Limits.MaxBody = 1 << 20
		conf.OnRequest = func(_ context.Context, from bft.ID, kind byte, body []byte) ([]byte, error) {
			switch kind {
			case 1:
				return append([]byte{byte(from)}, body...), nil
			case 2:
				return make([]byte, 1<<20), nil
			case 3:
				return make([]byte, 1<<20+1), nil
			}
			return nil, errors.New("no such thing" + strings.Repeat("!", maxText))
		}
	})
	for _, node := range c.nodes {
		node.linksUp(t, 1)
	}
	for _, node := range c.nodes {
		to := 1 - node.conf.Self
		ask := func(kind byte, size, limit int) ([]byte, error) {
			return node.Request(t.Context(), to, kind, make([]byte, size), limit, nil)
		}
		if got, err := ask(1, maxRequest, maxRequest+1); err != nil || !bytes.Equal(got, append([]byte{byte(node.conf.Self)}, make([]byte, maxRequest)...)) {
			t.Errorf("the largest request: %d bytes, %v", len(got), err)
		}
		if got, err := ask(1, 0, 1); err != nil || len(got) != 1 {
			t.Errorf("the smallest: %d bytes, %v", len(got), err)
		}
		if _, err := ask(1, maxRequest+1, maxRequest); !errors.Is(err, ErrTooLarge) {
			t.Errorf("a request over the limit: %v", err)
		}
		if _, err := ask(1, 10, 10); !errors.Is(err, ErrTooLarge) {
			t.Errorf("an answer over the asker's limit: %v", err)
		}
		if got, err := ask(2, 0, 1<<20); err != nil || len(got) != 1<<20 {
			t.Errorf("the largest answer: %d bytes, %v", len(got), err)
		}
		var declined *AnswerError
		if _, err := ask(3, 0, 2<<20); !errors.As(err, &declined) || !strings.Contains(declined.Text, "too large") {
			t.Errorf("an answer over the server's limit: %v", err)
		}
		if _, err := ask(4, 0, 0); !errors.As(err, &declined) || declined.Peer != to || len(declined.Text) != maxText || !strings.HasPrefix(declined.Text, "no such thing!") {
			t.Errorf("an error: %v", err)
		}
		if s := c.nodes[to].Stats().Peers[node.conf.Self]; s.Links != 1 || s.Request.Refused != 2 {
			t.Errorf("stats %+v", s)
		} else if s.Request.BytesOut < 1<<20 {
			t.Errorf("%d bytes of answers", s.Request.BytesOut)
		}
		if s := node.Stats().Peers[to]; s.Request.BytesIn < 1<<20 {
			t.Errorf("%d bytes of answers came", s.Request.BytesIn)
		}
	}
}

func TestRequestEnds(t *testing.T) {
	var running gauge
	entered := make(chan struct{}, 100)
	c := startCluster(t, 2, func(conf *Config) {
		conf.OnRequest = func(ctx context.Context, _ bft.ID, kind byte, _ []byte) ([]byte, error) {
			running.add(1)
			defer running.add(-1)
			entered <- struct{}{}
			<-ctx.Done()
			return nil, ctx.Err()
		}
	})
	a := c.nodes[1]
	a.linksUp(t, 1)
	var asking sync.WaitGroup
	ctx, cancel := context.WithCancel(t.Context())
	const more = 5
	for range requestStreams + more {
		asking.Go(func() {
			if _, err := a.Request(ctx, 0, 1, nil, 10, nil); !errors.Is(err, context.Canceled) {
				t.Errorf("the asker gave up: %v", err)
			}
		})
	}
	for range ownRequests {
		<-entered
	}
	if len(entered) != 0 {
		t.Error("more are served at once than allowed")
	}
	cancel()
	asking.Wait()
	eventually(t, "the handlers know", func() bool { return running.add(0) == 0 })

	lost := make(chan error)
	go func() {
		_, err := a.Request(t.Context(), 0, 1, nil, 10, nil)
		lost <- err
	}()
	<-entered
	c.nodes[0].stop()
	if err := <-lost; err == nil {
		t.Error("the peer stopped, and an answer came")
	}
	eventually(t, "the link is down", func() bool { return !a.Stats().Peers[0].Up })
	if _, err := a.Request(t.Context(), 0, 1, nil, 10, nil); !errors.Is(err, ErrDown) {
		t.Errorf("of a peer that is down: %v", err)
	}
}

func TestNoHandlers(t *testing.T) {
	c := startCluster(t, 2, nil)
	a := c.nodes[1]
	a.linksUp(t, 1)
	var declined *AnswerError
	if _, err := a.Request(t.Context(), 0, 1, nil, 10, nil); !errors.As(err, &declined) {
		t.Errorf("request: %v", err)
	}
	a.Push(0, nil, func() ([]byte, error) { return []byte("x"), nil })
	eventually(t, "the push is refused", func() bool { return c.nodes[0].Stats().Peers[1].Push.Refused == 1 })
}

// An answer has its deadline, and each 64 KiB add a second.
func TestAnswerDeadline(t *testing.T) {
	for name, c := range map[string]struct {
		bytes int           // size of a piece
		every time.Duration // time between two pieces
		steps int
		ends  time.Duration
	}{
		"nothing comes": {ends: 5 * time.Second},
		"slow, but on":  {bytes: answerRate, every: 900 * time.Millisecond, steps: 100, ends: 105 * time.Second},
		"too slow":      {bytes: answerRate / 64, every: time.Second, steps: 100, ends: 5*time.Second + 5*time.Second/64},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				ctx, d := answerDeadline(t.Context(), 5*time.Second, func() time.Duration { return minTrip })
				defer d.Stop()
				for range c.steps {
					time.Sleep(c.every)
					if ctx.Err() != nil {
						break
					}
					d.extend(c.bytes)
				}
				<-ctx.Done()
				if !errors.Is(context.Cause(ctx), ErrSlow) || time.Since(began) > c.ends+c.every || time.Since(began) < c.ends {
					t.Errorf("ended after %v with %v, want %v", time.Since(began), context.Cause(ctx), c.ends)
				}
			})
		})
	}
}

// A peer's requests never use more than 1/requestParts of a processor, whatever each of
// them costs. A peer that rarely sends requests never waits.
func TestBudget(t *testing.T) {
	var b budget
	now := time.Now()
	for range 100 {
		if wait := b.charge(now, time.Millisecond); wait != 0 {
			t.Fatalf("a request now and then waits for %v", wait)
		}
		now = now.Add(requestParts * (time.Millisecond + requestCost))
	}
	began, spent := now, time.Duration(0)
	for i := range 10_000 {
		cost, bytes := time.Duration(i%7)*time.Millisecond, i%11<<16
		now = now.Add(b.charge(now, cost))
		b.chargeAnswer(now, bytes)
		spent += cost + requestCost + time.Duration(bytes)*byteCost
	}
	if most := now.Sub(began)/requestParts + requestSpare + 10*time.Millisecond; spent > most {
		t.Errorf("%v of a processor in %v, want %v at most", spent, now.Sub(began), most)
	}
}

// What an answer has cost beyond its estimate delays the next request of that peer.
func TestCharge(t *testing.T) {
	c := startCluster(t, 2, func(conf *Config) {
		conf.OnRequest = func(context.Context, bft.ID, byte, []byte) ([]byte, error) { return nil, nil }
	})
	c.nodes[1].linksUp(t, 1)
	c.nodes[0].Charge(1, time.Hour)
	ctx, cancel := context.WithCancel(t.Context())
	var asking sync.WaitGroup
	asking.Go(func() { _, _ = c.nodes[1].Request(ctx, 0, 0, nil, 0, nil) })
	eventually(t, "it waits", func() bool { return c.nodes[0].Stats().Peers[1].Request.Delayed == 1 })
	cancel()
	asking.Wait()
}

// A peer that exceeds its budget has to wait, even if it cancels each request at once.
func TestRequestsOverTheBudget(t *testing.T) {
	c := startCluster(t, 2, func(conf *Config) {
		conf.OnRequest = func(context.Context, bft.ID, byte, []byte) ([]byte, error) { return nil, nil }
		conf.RequestCost = func(kind byte) time.Duration { return time.Duration(kind) * time.Hour }
	})
	c.nodes[0].linksUp(t, 1)
	c.nodes[1].linksUp(t, 1)
	delayed := func() uint64 { return c.nodes[0].Stats().Peers[1].Request.Delayed }
	for kind := range byte(2) { // the second one is paid for by those after it
		if _, err := c.nodes[1].Request(t.Context(), 0, kind, nil, 0, nil); err != nil || delayed() != 0 {
			t.Fatalf("request of kind %d: %v, %d are delayed", kind, err, delayed())
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	var asking sync.WaitGroup
	for range ownRequests {
		asking.Go(func() { _, _ = c.nodes[1].Request(ctx, 0, 0, nil, 0, nil) })
	}
	go c.nodes[1].peers[0].current().probe(ctx) // it has the last stream, and waits like the others
	eventually(t, "all wait", func() bool { return delayed() == requestStreams })
	cancel()
	asking.Wait()
	if stream, err := c.nodes[1].peers[0].current().conn.OpenStream(); err == nil {
		stream.CancelWrite(streamGone)
		t.Error("a request that was cancelled makes room for another one")
	}
	if _, err := c.nodes[0].Request(t.Context(), 1, 0, nil, 0, nil); err != nil {
		t.Errorf("the other way: %v", err)
	}
}

// A peer that is held keeps its messages, and no other peer has to wait.
func TestHeldPeer(t *testing.T) {
	in := newInbox(2, 10, 1000)
	for from := range 2 {
		if !in.offer(Event{Kind: Frame, From: bft.ID(from)}, 1) {
			t.Fatal("no room")
		}
	}
	in.hold(0, 10*time.Millisecond)
	if e, ok := in.Take(); !ok || e.From != 1 {
		t.Errorf("took %+v, %v", e, ok)
	}
	if !in.offer(Event{Kind: Frame, From: 0}, 1) {
		t.Fatal("no room")
	}
	for taken := 0; taken < 2; {
		select {
		case <-in.Ready():
		case <-time.After(patience):
			t.Fatal("it is held for ever")
		}
		for e, ok := in.Take(); ok; e, ok = in.Take() {
			if e.From != 0 {
				t.Errorf("took %+v", e)
			}
			taken++
		}
	}
}

// A peer that pushes more batches than its budget allows has to wait too, but its votes
// do not.
func TestPushesOverTheBudget(t *testing.T) {
	c := startCluster(t, 2, func(conf *Config) {
		conf.OnPush = func(_ context.Context, _ bft.ID, _ []byte, _ int64, body io.Reader) error {
			_, err := io.Copy(io.Discard, body)
			return err
		}
	})
	c.nodes[0].linksUp(t, 1)
	c.nodes[1].linksUp(t, 1)
	c.nodes[0].peers[1].pushes.charge(time.Now(), time.Hour)
	if !c.nodes[1].Push(0, nil, func() ([]byte, error) { return []byte("batch"), nil }) {
		t.Fatal("not queued")
	}
	eventually(t, "the push waits", func() bool { return c.nodes[0].Stats().Peers[1].Push.Delayed == 1 })
	c.nodes[1].Send(Outgoing{Epoch: 1, To: 0, Msg: []byte("vote")})
	c.nodes[0].until(t, "a vote", func(e Event) bool { return len(e.Msgs) > 0 })
	if in := c.nodes[0].Stats().Peers[1].Push.In; in != 0 {
		t.Errorf("%d pushes were read", in)
	}
}
