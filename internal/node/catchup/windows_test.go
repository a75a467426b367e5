package catchup

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/net"
)

// The window adapts to the link: many requests at once on a fast link, one after the other on a
// slow link. All batches arrive.
func TestWindowFindsWhatALinkCarries(t *testing.T) {
	const batches = 400
	for name, c := range map[string]struct {
		trip        time.Duration
		each        time.Duration // time that the link needs for one batch
		least, most int           // requests at once at the end
	}{
		"fast":          {trip: time.Millisecond, each: 10 * time.Millisecond, least: MaxPulls, most: MaxPulls},
		"fast and far":  {trip: 600 * time.Millisecond, each: 10 * time.Millisecond, least: MaxPulls, most: MaxPulls},
		"slow":          {trip: time.Millisecond, each: 500 * time.Millisecond, least: 1, most: 5},
		"slow and far":  {trip: 600 * time.Millisecond, each: 500 * time.Millisecond, least: 1, most: 5},
		"hardly at all": {trip: time.Millisecond, each: 3 * time.Second, least: 1, most: 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ws := newPullWindows(1, new(pace.Broadcast))
				w := &ws.list[0]
				var mu sync.Mutex
				flying, late := 0, 0
				var free time.Time // when the link has finished earlier answers
				var asking sync.WaitGroup
				for range batches {
					asking.Go(func() {
						for {
							freed := ws.freed.Next()
							if _, ok := ws.acquire([]bft.ID{0}, nil, false); ok {
								break
							}
							<-freed
						}
						began := time.Now()
						mu.Lock()
						flying++
						if free.Before(began) {
							free = began
						}
						free = free.Add(c.each)
						until := free.Add(c.trip)
						if flying > 20 && c.each > 100*time.Millisecond {
							late++
						}
						mu.Unlock()
						time.Sleep(time.Until(until))
						mu.Lock()
						flying--
						mu.Unlock()
						ws.release(pullSlot{}, began, c.trip, nil)
					})
				}
				asking.Wait()
				if late > 0 {
					t.Errorf("%d batches were asked for beside twenty others on a slow link", late)
				}
				if w.inFlight != 0 || w.size < c.least || w.size > c.most {
					t.Errorf("%d at once, %d under way; want %d to %d", w.size, w.inFlight, c.least, c.most)
				}
			})
		})
	}
}

// Timeouts shrink the window, but only once for requests that were sent together. Other errors say
// nothing about the link.
func TestWindowAfterFailures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ws := newPullWindows(1, new(pace.Broadcast))
		w := &ws.list[0]
		w.size = 16
		fail := func(err error) {
			began := time.Now()
			time.Sleep(time.Second)
			for range 16 {
				w.inFlight++
				ws.release(pullSlot{}, began, 0, err)
			}
		}
		fail(errors.New("no such batch"))
		if w.size != 16 {
			t.Errorf("size %d after peers that have no such batch", w.size)
		}
		fail(net.ErrSlow)
		if w.size != 8 {
			t.Errorf("size %d after one time of slow answers", w.size)
		}
		for range 10 {
			fail(net.ErrSlow)
		}
		if w.size != 1 {
			t.Errorf("size %d when nothing comes", w.size)
		}
		for i, want := range []bool{true, false} {
			if _, ok := ws.acquire([]bft.ID{0}, nil, false); ok != want {
				t.Errorf("request %d gets a slot: %v", i, ok)
			}
		}
	})
}

// A batch is requested a second time only over a link that is idle otherwise.
func TestSpareRequests(t *testing.T) {
	ws, peers := newPullWindows(2, new(pace.Broadcast)), []bft.ID{0, 1}
	first, _ := ws.acquire(peers, nil, false)
	other, _ := ws.acquire(peers, nil, false)
	if first.peer == other.peer {
		t.Fatal("one peer gets both requests")
	}
	if _, ok := ws.acquire(peers, []pullSlot{first}, true); ok {
		t.Error("a busy link gets a spare request")
	}
	ws.release(other, time.Now(), 0, nil)
	for range StartPulls {
		if slot, ok := ws.acquire(peers, []pullSlot{first}, true); !ok || slot.peer != other.peer {
			t.Errorf("%+v, %v", slot, ok)
		}
	}
}
