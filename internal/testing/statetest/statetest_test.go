package statetest

import (
	"sync"
	"testing"
)

type state struct {
	mu     sync.Mutex
	count  int
	hash   [2]byte
	list   []string
	byName map[string]*state
	any    any
	call   func()
	queue  chan int
	self   *state
}

func sample() *state {
	s := &state{list: []string{"a"}, byName: map[string]*state{"x": {count: 1}}, any: 1, call: func() {}, queue: make(chan int, 1)}
	s.self = s
	return s
}

func TestDiff(t *testing.T) {
	for _, c := range []struct {
		change func(*state)
		want   string
	}{
		{func(s *state) {}, ""},
		{func(s *state) { s.mu.Lock() }, ""},
		{func(s *state) { s.byName["x"].list = []string{} }, ""},
		{func(s *state) { s.count = 2 }, ".count: 0 and 2"},
		{func(s *state) { s.hash[1] = 255 }, ".hash: 0000 and 00ff"},
		{func(s *state) { s.list[0] = "b" }, ".list[0]: a and b"},
		{func(s *state) { s.list = nil }, ".list: 1 elements and 0"},
		{func(s *state) { s.byName["x"].count = 3 }, ".byName[x].count: 1 and 3"},
		{func(s *state) { s.byName["y"] = nil }, ".byName[y]: nothing and *statetest.state"},
		{func(s *state) { delete(s.byName, "x") }, ".byName[x]: *statetest.state and nothing"},
		{func(s *state) { s.any = "1" }, ".any: int and string"},
		{func(s *state) { s.queue <- 1 }, ".queue: 0 queued and 1"},
		{func(s *state) { s.self = nil }, ".self: statetest.state and nothing"},
	} {
		changed := sample()
		c.change(changed)
		if got := Diff(sample(), changed); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
	changed := sample()
	changed.count, changed.call = 5, nil
	if Diff(sample(), changed, "statetest.state.count") == "" {
		t.Error("a missing function is no difference")
	}
	if got := Diff(sample(), changed, "statetest.state.count", "statetest.state.call"); got != "" {
		t.Errorf("ignored fields differ: %s", got)
	}
}
