package net

import (
	"context"
	"io"
	"sync"
	"testing"
	"time"

	"abad/bft"
)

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
	for range requestStreams {
		asking.Go(func() { _, _ = c.nodes[1].Request(ctx, 0, 0, nil, 0, nil) })
	}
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
