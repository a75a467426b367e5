package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// The fault goes round the nodes that have no other, never has more than it should, and leaves none behind.
func TestMover(t *testing.T) {
	for _, interrupted := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			var mu sync.Mutex
			var taken []string
			began, away := time.Now(), map[int]bool{}
			c := Config{Nodes: make([]Node, 10), Faults: []Fault{{"kill", 2, 0}}, Moving: MovingFault{Restart, 2, 2}}
			c.SetAway = func(_ context.Context, node int, gone bool) error {
				if !gone {
					time.Sleep(time.Duration(node%2) * time.Second) // some take long to come back
				}
				mu.Lock()
				defer mu.Unlock()
				if delete(away, node); gone {
					away[node], taken = true, append(taken, fmt.Sprintf("%02.0fs %d", time.Since(began).Seconds(), node))
				}
				if len(away) > 2 {
					t.Errorf("away at once: %v", away)
				}
				return nil
			}
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			stop := make(chan struct{})
			time.AfterFunc(14*time.Second, map[bool]func(){true: interrupt, false: func() { close(stop) }}[interrupted])
			if err := newMover(&c).run(ctx, began.Add(time.Second), stop); err != nil || len(away) > 0 {
				t.Errorf("%v; still away: %v", err, away)
			}
			want := "01s 0, 01s 1, 04s 3, 04s 4, 07s 5, 07s 6, 10s 7, 10s 8, 13s 0, 13s 9"
			if slices.Sort(taken); strings.Join(taken, ", ") != want {
				t.Errorf("%q, want %s", taken, want)
			}
		})
	}
}

// A client leaves its node when the fault comes, returns when it has gone, and stays during other moves.
func TestRouteFollowsTheFault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := Config{Nodes: make([]Node, 4), Moving: MovingFault{Freeze, 1, 1}, SetAway: func(context.Context, int, bool) error { return nil }}
		ctx, cancel := context.WithTimeout(t.Context(), 7500*time.Millisecond)
		defer cancel()
		began := time.Now()
		r := route{mover: newMover(&c), order: []int{1, 2, 3, 0}}
		go r.mover.run(ctx, began, nil)
		var visits []string
		for ctx.Err() == nil {
			node, visit, leave := r.visit(ctx)
			visits = append(visits, fmt.Sprint(node, " at ", time.Since(began)))
			<-visit.Done()
			leave()
			_ = r.moveOn(ctx, visit)
		}
		if want := "1 at 0s, 2 at 1s, 1 at 2s, 2 at 5s, 1 at 6s"; strings.Join(visits, ", ") != want {
			t.Errorf("%q, want %s", visits, want)
		}
	})
}

// Values that wait at a node go to another when the fault comes, without the client's timeout.
func TestClientsLeaveWithTheFault(t *testing.T) {
	for _, requests := range []bool{false, true} {
		log := apitest.New()
		answers, _ := apitest.Serve(t, server.Config{Node: log})
		took := make(chan struct{})
		keeps, _ := apitest.Serve(t, server.Config{Node: mute{log, sync.OnceFunc(func() { close(took) })}})
		r, err := Run(t.Context(), Config{
			Nodes: []Node{{URL: answers}, {URL: keeps}, {URL: answers}, {URL: answers}}, Size: 50, Rate: 200, Seconds: 0.2, Clients: 4,
			Requests: requests, Patience: time.Hour, Moving: MovingFault{Freeze, 0.05, 1},
			SetAway: func(context.Context, int, bool) error { <-took; return nil },
		})
		if n := values(t, log); err != nil || n != 40 || r.Missing != 0 || r.Refused != 0 || r.Moves == 0 {
			t.Errorf("requests %v: %d values, %v: %+v", requests, n, err, r)
		}
	}
}

// Without its fault a run has no meaning, so it ends.
func TestMovingFaultFails(t *testing.T) {
	url, _ := apitest.Serve(t, server.Config{Node: apitest.New()})
	_, err := Run(t.Context(), Config{
		Nodes: slices.Repeat([]Node{{URL: url}}, 4), Size: 50, Rate: 10, Seconds: 3600, Moving: MovingFault{Freeze, 1, 1},
		SetAway: func(context.Context, int, bool) error { return errors.ErrUnsupported },
	})
	if !errors.Is(err, errors.ErrUnsupported) || !strings.HasPrefix(err.Error(), "freeze node 0: ") {
		t.Error(err)
	}
}

func TestValidateMovingFault(t *testing.T) {
	kill := func(node int) Fault { return Fault{"kill", node, 1} }
	for _, c := range []struct {
		moving MovingFault
		faults []Fault
		want   string // "": valid
	}{
		{MovingFault{Cut, minPeriod.Seconds(), 2}, nil, ""},
		{MovingFault{Slow, 9.9, 1}, []Fault{kill(3), kill(3)}, ""},
		{MovingFault{}, []Fault{kill(1), kill(2), kill(3)}, ""},
		{MovingFault{Cut, 1, 3}, nil, "take 3 of 7 nodes at a time, more than f = 2"},
		{MovingFault{Cut, 1, 1}, []Fault{kill(3), kill(4)}, "need 10 nodes"},
		{MovingFault{Cut, 1, 0}, nil, "cannot take 0"},
		{MovingFault{Cut, 1, math.MaxInt}, []Fault{kill(3)}, "cannot take"},
		{MovingFault{Cut, 0.0099, 1}, nil, "too short"},
		{MovingFault{Cut, math.NaN(), 1}, nil, "too short"},
		{MovingFault{Cut, 10, 1}, nil, "never moves"},
		{MovingFault{"melt", 1, 1}, nil, `unknown moving fault "melt"`},
	} {
		_, err := Config{
			Nodes: slices.Repeat([]Node{{Process: dummy{}}}, 7), Size: 1, Seconds: 10, Moving: c.moving, Faults: c.faults,
			SetAway: func(context.Context, int, bool) error { return nil },
		}.Validate()
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%+v and %v: %v", c.moving, c.faults, err)
		}
	}
}
