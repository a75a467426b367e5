package node

import (
	"bytes"
	"errors"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/acs"
	"abad/api"
	"abad/bft"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/net"
)

// A node shows recent blocks, the votes of the last epoch and all links. If one node is down, it
// shows which nodes have noticed. If too many are down, it shows where the epoch is stuck.
func TestActivityEpochsAndLinks(t *testing.T) {
	c := newCluster(t, 4)
	for i := range c.confs {
		c.confs[i].hooks.timing = net.Timing{KeepAlive: time.Second, IdleTimeout: 5 * time.Second, Handshake: 500 * time.Millisecond, BackoffMax: time.Second}
	}
	c.startAll()
	eventually(t, "all links are up everywhere", func() bool {
		views, err := c.nodes[0].lookAtLinks(t)
		return err == nil && upLinks(views) == 12
	})
	const submitted = 100 // fewer than historyBlocks, in case each of them gets its own block
	c.submitAll(0, submitted, 0, 1, 2, 3)
	a := c.nodes[0].Activity()
	values, timed := uint64(0), false
	for i, b := range a.Blocks {
		values += b.Values
		if b.Height != uint64(i)+1 || len(b.Accepted) < 3 {
			t.Errorf("%+v", b)
		}
	}
	inSeconds := uint64(0)
	for _, s := range a.Seconds {
		inSeconds, timed = inSeconds+s.Values, timed || s.Mean > 0
		if (s.Most > 0) != (s.Mean > 0) || s.Mean > s.Most { // all blocks of a second may come from peers
			t.Errorf("%+v", s)
		}
	}
	if values < submitted/4 || inSeconds != values || !timed { // at least those that clients of node 0 waited for
		t.Errorf("%d values in blocks, %d in seconds, timed: %v", values, inSeconds, timed)
	}
	next := submitted
	eventually(t, "an epoch was opened and committed here", func() bool {
		c.submitAll(next, next+1, 0)
		next++
		e, err := c.nodes[0].Epochs(within(t))
		if err != nil || e.Last == nil {
			return false
		}
		s := e.Last.Slots
		return e.Last.Epoch > 0 && len(s) == 4 && e.Last.For > 0 && s[0].Accepted && s[0].Val && len(s[0].Ready) >= 3
	})
	e, err := c.nodes[0].Epochs(within(t))
	if err != nil {
		t.Fatal(err)
	}
	if past, err := c.nodes[0].Epoch(e.Last.Epoch); err != nil || !reflect.DeepEqual(&past, e.Last) {
		t.Errorf("%+v %v, not %+v", past, err, e.Last)
	}
	if _, err := c.nodes[0].Epoch(e.Last.Epoch + 99); !errors.Is(err, logstore.ErrNotFound) {
		t.Error(err)
	}

	c.kill(3)
	eventually(t, "the three see each other and not node 3", func() bool {
		views, err := c.nodes[0].lookAtLinks(t)
		return err == nil && upLinks(views) == 6 && views[3].Error == "no connection to this node" && len(views[3].Links) == 0 &&
			views[2].Links[1].Up && views[2].Links[1].RTT > 0 && !views[2].Links[3].Up && views[2].Links[3].RTT == 0
	})
	eventually(t, "the document says so", func() bool {
		l, err := c.nodes[0].Reports.Links(within(t))
		return err == nil && l.Views[3].Error == "no connection to this node" && l.Views[3].Links != nil && l.Views[2].Error == "" && l.Views[2].Links[1].RTT > 0
	})
	eventually(t, "nothing is under way", func() bool { // two nodes could not end it
		c.submitAll(next, next+1, 0)
		next++
		var height [3]uint64
		for i, n := range c.nodes[:3] {
			s, err := n.Status(within(t))
			if height[i] = s.Height; err != nil || len(s.Open) > 0 || s.Waiting > 0 {
				return false
			}
		}
		return height[0] == height[1] && height[1] == height[2]
	})
	c.kill(2)
	if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), value(1000)); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the epoch hangs for want of votes", func() bool {
		e, err := c.nodes[0].Epochs(within(t))
		return err == nil && len(e.Open) == 1 && e.Open[0].For > 0 && !e.Open[0].Slots[0].Decided &&
			slices.Equal(e.Open[0].Slots[0].Echo, []bft.ID{0, 1}) && len(e.Open[0].Slots[0].Ready) == 0 && !e.Open[0].Slots[3].Val
	})
	if s, err := c.nodes[0].Status(within(t)); err != nil || !slices.Equal(s.Open, []api.Epoch{{Epoch: s.Height + 1}}) {
		t.Errorf("%+v, %v", s, err)
	}
}

// lookAtLinks asks the peers now, without the cache.
func (n *Node) lookAtLinks(t *testing.T) ([]api.View, error) {
	*inside[time.Time](n.Reports, "updated") = time.Time{}
	all, err := n.Reports.Links(within(t))
	return all.Views, err
}

func upLinks(views []api.View) (up int) {
	for _, v := range views {
		for _, l := range v.Links {
			if l.Up {
				up++
			}
		}
	}
	return up
}

func TestCountDecided(t *testing.T) {
	if got := countDecided([]acs.Slot{{Decided: true}, {}, {Decided: true}, {Seen: true}}); got != 2 {
		t.Errorf("%d slots are decided", got)
	}
}

// After a restart the earlier blocks are still shown, but without their times.
func TestHistorySurvivesARestart(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.startAll()
		c.submitAll(0, 20, 0)
		before := c.nodes[0].Activity().Blocks
		c.kill(0)
		c.start(0)
		after := c.nodes[0].Activity()
		if len(after.Blocks) != len(before) || len(after.Seconds) != 0 {
			t.Fatalf("%d blocks, then %d and %+v", len(before), len(after.Blocks), after.Seconds)
		}
		for i, b := range after.Blocks {
			if b.Height != before[i].Height || b.Values != before[i].Values || b.Took != 0 {
				t.Errorf("%+v was %+v", b, before[i])
			}
		}
	})
}

// The history is bounded, and old seconds do not show up as new ones.
func TestHistoryIsBounded(t *testing.T) {
	var h history
	start := time.Unix(1_700_000_000, 0)
	for i := range historyBlocks + 1 {
		b := &ledger.Block{Header: ledger.BlockHeader{Epoch: uint64(i) + 1, Values: 2}}
		h.committed(b, start.Add(time.Duration(i)*time.Second), epochVotes{uint64(i) + 1, time.Millisecond, []acs.Slot{{}}})
	}
	end := start.Add(historyBlocks * time.Second)
	a := h.activity(end, 1)
	if len(a.Blocks) != historyBlocks || a.Blocks[0].Height != 2 || len(a.Seconds) != historySeconds {
		t.Errorf("%d blocks from %d on, %d seconds", len(a.Blocks), a.Blocks[0].Height, len(a.Seconds))
	}
	if len(h.epochs) != historyBlocks || h.epochs[0].epoch != 2 || h.lastEpoch().epoch != historyBlocks+1 {
		t.Errorf("%d epochs from %d to %d", len(h.epochs), h.epochs[0].epoch, h.lastEpoch().epoch)
	}
	if a := h.activity(end.Add((historySeconds-1)*time.Second), 1); len(a.Seconds) != 1 || a.Seconds[0].Second != end.Unix() {
		t.Errorf("%+v", a.Seconds)
	}
	if a := h.activity(end.Add(historySeconds*time.Second), 1); len(a.Seconds) != 0 {
		t.Errorf("%+v", a.Seconds)
	}
}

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
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.confs[3].hooks.now = func() time.Time { return time.Now().Add(10 * time.Minute) }
		c.startAll()
		for i := 0; ; i++ {
			if _, err := c.nodes[3].Mempool.Submit(within(t), value(i)); err != nil {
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
	})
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
	inBubble(t, func(t *testing.T) {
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
			if _, err := c.nodes[0].Mempool.Submit(within(t), value(i)); err != nil {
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
	})
}
