package mempool

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/head"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/net"
)

// slowUplink has just needed a second for a batch of 1 MB. Its round trip is *trip.
func slowUplink(trip *time.Duration) (u *uplink, now time.Time) {
	u, now = &uplink{trip: func() time.Duration { return *trip }}, time.Unix(1, 0)
	own := &ownBatch{data: make([]byte, 1e6), pushes: new(pushes)}
	u.send(now, own)
	now = now.Add(time.Second)
	u.left(now, own)
	return u, now
}

func TestWhatFullLinksAdmit(t *testing.T) {
	for name, c := range map[string]struct {
		trip     time.Duration
		own      ownBytes
		trailing int64
		want     bool
	}{
		"what they carry soon":            {100 * time.Millisecond, ownBytes{queued: 840_000, unsent: 240_000}, 0, true},
		"more is unsent":                  {100 * time.Millisecond, ownBytes{queued: 260_000, unsent: 260_000}, 0, false},
		"more is in no block":             {100 * time.Millisecond, ownBytes{queued: 860_000}, 0, false},
		"the same on longer links":        {300 * time.Millisecond, ownBytes{queued: 860_000}, 0, true},
		"beside one large value":          {100 * time.Millisecond, ownBytes{1_400_000, 1_200_000, 1_000_000}, 0, true},
		"while a peer is far behind":      {100 * time.Millisecond, ownBytes{}, 610_000, false},
		"while it is a round trip behind": {300 * time.Millisecond, ownBytes{}, 610_000, true},
	} {
		u, now := slowUplink(&c.trip)
		u.trailing = []*ownBatch{{data: make([]byte, c.trailing)}}
		if !u.isFull(now) || u.admits(now, c.own) != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}

func TestLinksDoNotStayFull(t *testing.T) {
	trip := 100 * time.Millisecond
	u, now := slowUplink(&trip)
	if u.isFull(now.Add(fullFor)) {
		t.Error("they are full although nobody waits")
	}
	began := now
	for ; u.isFull(now) && now.Sub(began) < time.Hour; now = now.Add(time.Second) {
		u.admits(now, ownBytes{queued: 30_000_000}) // the log stands still, and clients keep trying
	}
	if full := now.Sub(began); full < stalledAfter || full > stalledAfter+fullFor {
		t.Errorf("they are full for %v", full)
	}
}

// A link that reconnects must not let all waiting values in. But an outage is no overload, even if a push hangs.
func TestFullLinksOpenLateInAnOutage(t *testing.T) {
	trip := 100 * time.Millisecond
	u, now := slowUplink(&trip)
	u.send(now, &ownBatch{data: make([]byte, 1e6), pushes: new(pushes)})
	trip = 0
	began := now
	for u.isFull(now) && !u.admits(now, ownBytes{queued: 30_000_000}) && now.Sub(began) < time.Hour {
		now = now.Add(time.Second)
	}
	if refused := now.Sub(began); refused < stalledAfter || refused > stalledAfter+fullFor {
		t.Errorf("values wait for %v", refused)
	}
}

// While full links wait for a block, nothing is pushed. The next small batch leaves at once, because it fits into QUIC's window.
func TestAPauseDoesNotInflateTheRate(t *testing.T) {
	trip := 100 * time.Millisecond
	u, now := slowUplink(&trip)
	before := u.carries(time.Second)
	for range 9 {
		now = now.Add(time.Second)
		u.admits(now, ownBytes{queued: 30_000_000})
	}
	own := &ownBatch{data: make([]byte, 8000), pushes: new(pushes)}
	u.send(now, own)
	u.left(now, own)
	if rate := u.carries(time.Second); rate > before {
		t.Errorf("the rate went from %d to %d", before, rate)
	}
}

// Frames go before pushes, so small batches in them could starve the others.
func TestFewSmallValuesOvertakeOnFullLinks(t *testing.T) {
	trip := 100 * time.Millisecond
	u, now := slowUplink(&trip)
	for _, express := range []bool{false, true} {
		if way := u.send(now, &ownBatch{data: make([]byte, 100), pushes: new(pushes), express: express}); (way == inFrame) != express {
			t.Errorf("express is %t, and the route %d", express, way)
		}
	}
	bytes := 0
	for range 10_000 {
		if now = now.Add(time.Millisecond); u.overtakes(now, 4000, 30_000_000) {
			bytes += 4000
		}
	}
	if bytes < 100_000 || bytes > 10*mostExpress || u.overtakes(now.Add(time.Hour), expressSize+1, 30_000_000) {
		t.Errorf("%d bytes overtake in ten seconds, or a large value does", bytes)
	}
}

// Peers that do not read a push still request the batch once a header lists it. But first it gets the time that a thin link needs.
func TestABatchThatDoesNotLeaveIsListed(t *testing.T) {
	n := newPool(t)
	_, out := launchOne(t, n, testnet.Value(1)) // a small one, which nothing follows yet
	if err := out.Stored(); err != nil {
		t.Fatal(err)
	}
	four, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		var told atomic.Bool
		n.conf.Tell = func(context.Context, ledger.In) error { told.Store(true); return nil }
		n.head, out.Stored = head.New(time.Now()), func() error { return nil }
		own := &ownBatch{data: make([]byte, MaxSmall+1), pushes: new(pushes)}
		var u uplink
		u.send(time.Now(), own)
		own.pushes.queued.Add(2)
		go n.followPushes(own, out, false)
		time.Sleep(time.Minute)
		n.batcher.pushEnded(own.pushes, 1, nil, time.Minute, four)
		time.Sleep(listPatience + listTimes*time.Minute - time.Millisecond)
		early := told.Load()
		if time.Sleep(2 * time.Millisecond); early || !told.Load() {
			t.Errorf("listed before its time: %t; after it: %t", early, told.Load())
		}
		n.batcher.pushEnded(own.pushes, 2, net.ErrDown, 0, four)
	})
}

// On thin links, a header that comes too early makes the peers request many copies. Congestion can end a link, and a faulty peer can refuse at once.
func TestWhatStartsTheWaitForListing(t *testing.T) {
	refusal := errors.New("the stream was cancelled")
	four, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		ends map[bft.ID]error
		want bool
	}{
		"a peer has read the batch": {map[bft.ID]error{1: nil}, true},
		"f peers refuse it":         {map[bft.ID]error{1: refusal}, false},
		"f+1 peers refuse it":       {map[bft.ID]error{1: refusal, 2: refusal}, true},
		"a refusal and a lost link": {map[bft.ID]error{1: refusal, 2: net.ErrDown}, false},
	} {
		b, own := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0), &ownBatch{data: make([]byte, MaxSmall+1), pushes: new(pushes)}
		b.send(own)
		own.pushes.queued.Add(3)
		for id, err := range c.ends {
			b.pushEnded(own.pushes, id, err, time.Second, four)
		}
		if got := pace.Closed(own.pushes.first); got != c.want {
			t.Errorf("%s: started is %t", name, got)
		}
	}
}
