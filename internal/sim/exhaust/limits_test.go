package exhaust

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unsafe"
)

// talker is a node with so many events, each of which makes it say another letter. It has 2^events states.
func talker(events int) Node[Said] {
	node := Node[Said]{Start: new(Said), Deliver: func(_ *Said, e int) Said { return 1 << e }}
	for e := range events {
		node.Events = append(node.Events, Event{Name: fmt.Sprint(e), From: Faulty})
	}
	return node
}

func fine(State) string { return "" }

func TestLimits(t *testing.T) {
	const states = 1 << 4
	nodes := []*Quotient{quotient(t, 0, talker(4))}
	for name, c := range map[string]struct {
		change func(*Limits)
		want   error
	}{
		"enough states":     {func(l *Limits) { l.States = states }, nil},
		"one state too few": {func(l *Limits) { l.States = states - 1 }, ErrLimit},
		"no memory":         {func(l *Limits) { l.Memory = 1 }, ErrLimit},
		"no time":           {func(l *Limits) { l.Deadline = time.Now() }, ErrLimit},
		"no limits":         {func(l *Limits) { *l = Limits{} }, ErrLimit},
	} {
		l := limits(t)
		c.change(&l)
		if g, err := Explore(talker(4), l); !errors.Is(err, c.want) || (g == nil) != (err != nil) || g != nil && g.States() != states {
			t.Errorf("%s: Explore returns %v, want %v", name, err, c.want)
		}
		if found, err := Search(nodes, l, fine); !errors.Is(err, c.want) || found.States != states*bit(err == nil) {
			t.Errorf("%s: Search returns %+v and %v, want %v", name, found, err, c.want)
		}
	}
}

// The clock is read on the way, and not only at the start.
func TestTimeRunsOutOnTheWay(t *testing.T) {
	nodes, l := []*Quotient{quotient(t, 0, talker(12))}, limits(t)
	synctest.Test(t, func(t *testing.T) {
		l.Deadline = time.Now().Add(time.Minute)
		slow := talker(12)
		slow.Deliver = func(_ *Said, e int) Said {
			time.Sleep(time.Second)
			return 1 << e
		}
		if _, err := Explore(slow, l); !errors.Is(err, ErrLimit) {
			t.Errorf("Explore returns %v", err)
		}
		l.Deadline = time.Now().Add(time.Minute)
		_, err := Search(nodes, l, func(State) string {
			time.Sleep(time.Second)
			return ""
		})
		if !errors.Is(err, ErrLimit) {
			t.Errorf("Search returns %v", err)
		}
	})
}

// So is the size of the heap.
func TestMemoryRunsOutOnTheWay(t *testing.T) {
	type heavy struct{ ballast [32 << 10]byte }
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	l := limits(t)
	l.Memory = stats.HeapAlloc + 8<<20
	node := Node[heavy]{Start: new(heavy), Events: talker(13).Events, Deliver: func(h *heavy, e int) Said { return 1 << e >> h.ballast[0] }}
	if _, err := Explore(node, l); !errors.Is(err, ErrLimit) || strings.Contains(err.Error(), "after 0 states") {
		t.Errorf("Explore returns %v", err)
	}
}

// What does not fit into a mask or a number is refused, and never wraps around.
func TestWidths(t *testing.T) {
	for events, want := range map[int]error{width: nil, width + 1: ErrModel} {
		node := talker(events)
		node.Deliver = func(_ *Said, e int) Said { return Said(bit(e == events-1)) }
		g, err := Explore(node, limits(t))
		if !errors.Is(err, want) {
			t.Fatalf("%d events: %v, want %v", events, err, want)
		}
		if err == nil && search(t, []*Quotient{Minimize(g)}, fine).States != 2 {
			t.Errorf("the last of %d events does not happen", events)
		}
	}
	for event, want := range map[Event]error{
		{Letter: width - 1}: nil, {Letter: width}: ErrModel, {Letter: -1}: ErrModel, {From: 1}: ErrModel, {From: -2}: ErrModel,
	} {
		node := talker(1)
		node.Events[0] = event
		g, err := Explore(node, limits(t))
		if err == nil {
			_, err = Search([]*Quotient{Minimize(g)}, limits(t), fine)
		}
		if !errors.Is(err, want) {
			t.Errorf("%+v: %v, want %v", event, err, want)
		}
	}
	waiter := talker(1) // two classes, of which it stays in the first
	waiter.Events[0] = Event{Letter: 1}
	one := []*Quotient{quotient(t, 0, waiter)}
	for nodes, want := range map[int]error{63: nil, 64: ErrLimit} {
		if _, err := Search(slices.Repeat(one, nodes), limits(t), fine); !errors.Is(err, want) {
			t.Errorf("%d nodes of two classes: %v, want %v", nodes, err, want)
		}
	}
}

// What a model claims is checked.
func TestFalseClaims(t *testing.T) {
	until := talker(2)
	until.Events[1].Until = 1
	if _, err := Explore(until, limits(t)); !errors.Is(err, ErrModel) {
		t.Errorf("an event has an effect after Until: %v", err)
	}

	part := new(int)
	shared := Node[*int]{Start: &part, Events: until.Events[:1], Shared: []unsafe.Pointer{unsafe.Pointer(part)}, Deliver: func(p **int, _ int) Said {
		**p++
		return 0
	}}
	if _, err := Explore(shared, limits(t)); !errors.Is(err, ErrModel) {
		t.Errorf("an event changes what is shared: %v", err)
	}

	after := talker(2)
	after.Events[1] = Event{Letter: 0, After: 1 << 5}
	if _, err := Search([]*Quotient{quotient(t, 0, after)}, limits(t), fine); !errors.Is(err, ErrModel) {
		t.Errorf("an answer comes before its question: %v", err)
	}
}

func TestPanicIsAnError(t *testing.T) {
	node := talker(1)
	node.Deliver = func(*Said, int) Said { panic("a bug") }
	if _, err := Explore(node, limits(t)); err == nil || !strings.Contains(err.Error(), "a bug") {
		t.Errorf("Explore returns %v", err)
	}
}
