package node

import (
	"bytes"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/ledger"
)

// A clock that is minutes off causes one warning, and the status shows it until it is right.
func TestAWrongClockIsTold(t *testing.T) {
	var log bytes.Buffer
	logger := slog.New(slog.NewTextHandler(&log, nil))
	var s clockSkew
	now := time.Unix(1_000_000, 0)
	for i, c := range []struct{ ahead, want time.Duration }{
		{time.Hour, 0}, {0, 0}, {0, 0}, {0, 0}, // one late block
		{10 * time.Minute, 0}, {11 * time.Minute, 0}, {12 * time.Minute, 10 * time.Minute}, {12 * time.Minute, 11 * time.Minute},
		{MaxSkew - 1, 0},
		{-time.Hour, 0}, {-time.Hour, 0}, {-time.Hour, -time.Hour},
	} {
		s.add(now, now.Add(c.ahead), logger)
		if got := s.value(); got != c.want {
			t.Errorf("block %d: off by %v, not %v", i, got, c.want)
		}
	}
	if n := strings.Count(log.String(), "clock differs"); n != 2 {
		t.Errorf("%d warnings of two wrong clocks:\n%s", n, log.String())
	}
}

// The status of a node shows that its clock is ten minutes fast.
func TestAWrongClockInTheStatus(t *testing.T) {
	c := newCluster(t, 4)
	c.confs[3].hooks.now = func() time.Time { return time.Now().Add(10 * time.Minute) }
	c.startAll()
	for i := 0; ; i++ {
		if _, err := c.nodes[3].Submit(within(t), value(i)); err != nil {
			t.Fatal(err)
		}
		st, err := c.nodes[3].Status(within(t))
		if err != nil {
			t.Fatal(err)
		}
		if st.Skew > MaxSkew.Seconds() {
			break
		}
	}
	if st, err := c.nodes[0].Status(within(t)); err != nil || st.Skew != 0 {
		t.Errorf("a right clock is off by %v, %v", st.Skew, err)
	}
}

// After the clocks were ahead, the log's time stands still until they are there again. That says nothing of
// this node's clock, which is right.
func TestATimeThatWaitsIsNoClock(t *testing.T) {
	begin := time.Now()
	for name, clock := range map[string]func(block, now uint64) uint64{
		"first rules":         func(_, _ uint64) uint64 { return 0 },
		"2f+1 clocks say it":  func(_, now uint64) uint64 { return now },
		"fewer clocks say it": func(block, _ uint64) uint64 { return uint64(begin.UnixMilli()) + block },
	} {
		var s clockSkew
		ahead := uint64(begin.Add(8 * time.Hour).UnixMilli())
		s.addBlock(&ledger.Block{Header: ledger.BlockHeader{Time: ahead}}, begin.Add(8*time.Hour), slog.New(slog.DiscardHandler))
		for i := range uint64(10) {
			now := begin.Add(time.Duration(i) * 10 * time.Minute)
			s.addBlock(&ledger.Block{Header: ledger.BlockHeader{Time: ahead + 1 + i}, Clock: clock(i, uint64(now.UnixMilli()))}, now, slog.New(slog.DiscardHandler))
		}
		if off := s.value(); off != 0 {
			t.Errorf("%s: the clock is said to be off by %v", name, off)
		}
	}
}

// A node that was away gets blocks that are hours old. That says nothing about its clock.
func TestNoSkewAfterCatchingUp(t *testing.T) {
	c := newCluster(t, 4)
	var hours atomic.Int64
	for i := range c.confs {
		c.confs[i].hooks.now = func() time.Time { return time.Now().Add(time.Duration(hours.Load()) * time.Hour) }
	}
	var said bytes.Buffer
	c.confs[3].Log = slog.New(slog.NewTextHandler(&said, nil))
	for i := range 3 {
		c.start(i)
	}
	for i := range 10 { // one block after the other
		if _, err := c.nodes[0].Submit(within(t), value(i)); err != nil {
			t.Fatal(err)
		}
	}
	hours.Add(5)
	c.start(3)
	if err := c.nodes[3].WaitHeight(within(t), c.nodes[0].Height()); err != nil {
		t.Fatal(err)
	}
	c.killAll()
	if strings.Contains(said.String(), "clock differs") {
		t.Error(said.String())
	}
}
