package replica

import (
	"slices"
	"testing"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/ledger"
	"abad/rbc"
)

// The last vote of an epoch is sent at once, and the others wait for it up to a limit.
// The expected number is that of the slots in the last block, for ECHO and READY
// separately. READY does not wait for slots without an ECHO.
func TestVotesGoTogether(t *testing.T) {
	const grace = 10 * time.Millisecond
	c := together{slots: 3}
	say := func(epoch uint64, kind rbc.Kind, want time.Duration) {
		t.Helper()
		m := ledger.Msg{Epoch: epoch, ACS: acs.Msg{RBC: rbc.Msg{Kind: kind}}}
		if got := c.wait(m, grace); got != want {
			t.Errorf("epoch %d, %v waits for %v, want %v", epoch, kind, got, want)
		}
	}
	say(1, rbc.Val, 0)
	say(1, rbc.Echo, grace)
	say(2, rbc.Echo, grace)
	say(1, rbc.Echo, grace)
	if !c.incomplete(1) || c.incomplete(3) {
		t.Error("epoch 1 lacks a slot, and epoch 3 has not begun")
	}
	say(1, rbc.Ready, grace) // two slots had an ECHO
	say(1, rbc.Ready, 0)
	say(1, rbc.Echo, 0)
	if c.incomplete(1) {
		t.Error("epoch 1 has all its slots")
	}
	say(1, rbc.Echo, 0) // a fourth slot is more than expected
	say(2, rbc.Echo, grace)
	say(1+votedEpochs, rbc.Echo, grace)
	c.slots = 1
	say(3, rbc.Ready, 0)
}

// AUX is held back unless a block has needed it lately.
func TestMessagesForStragglers(t *testing.T) {
	vote := func(m aba.Msg) ledger.Msg { return ledger.Msg{Epoch: 1, ACS: acs.Msg{ABA: m}} }
	for name, c := range map[string]struct {
		msg           ledger.Msg
		always, quiet bool
	}{
		"VAL":            {msg: ledger.Msg{Epoch: 1, ACS: acs.Msg{RBC: rbc.Msg{Kind: rbc.Val}}}},
		"READY":          {msg: ledger.Msg{Epoch: 1, ACS: acs.Msg{RBC: rbc.Msg{Kind: rbc.Ready}}}},
		"BVAL":           {msg: vote(aba.Msg{Kind: aba.BVal, Values: aba.Zero})},
		"AUX":            {msg: vote(aba.Msg{Kind: aba.Aux, Values: aba.One}), quiet: true},
		"AUX of 0":       {msg: vote(aba.Msg{Kind: aba.Aux, Values: aba.Zero})},
		"AUX of round 1": {msg: vote(aba.Msg{Kind: aba.Aux, Round: 1, Values: aba.One})},
		"CONF":           {msg: vote(aba.Msg{Kind: aba.Conf, Round: 3, Values: aba.One})},
		"SHARE":          {msg: vote(aba.Msg{Kind: aba.Share, Round: 3})},
		"DECIDE":         {msg: vote(aba.Msg{Kind: aba.Decide, Values: aba.One}), always: true},
		"certificate":    {msg: ledger.Msg{Epoch: 1, Cert: ledger.Cert{Block: []byte{1}}}},
	} {
		for _, blocks := range []int{0, 1, promptBlocks} {
			d := &Replica{stragglers: stragglers{prompt: blocks}}
			if got, want := d.forStragglers(c.msg), c.always || blocks == 0 && c.quiet; got != want {
				t.Errorf("%s: %v, want %v (prompt for %d more blocks)", name, got, want, blocks)
			}
		}
	}
}

// After a block that needed AUX, it is sent at once until enough blocks in a row have not needed it. A block
// that AUX has decided just before the last first votes has not.
func TestPromptForSomeBlocks(t *testing.T) {
	for busy, blocks := range map[bool]int{false: promptBlocks, true: busyBlocks} {
		var s stragglers
		epoch := uint64(0)
		commit := func() { epoch++; s.committed(epoch, false, busy) }
		for range 3 * promptBlocks {
			if commit(); s.prompt == 0 {
				t.Fatalf("busy %v: AUX is held back after block %d, and no block has had all first votes", busy, epoch)
			}
		}
		for i := range blocks {
			s.lacking = 0 // as when they come
			if commit(); (s.prompt == 0) != (i == blocks-1) {
				t.Errorf("busy %v: after %d blocks whose votes were just late, AUX goes at once for %d more", busy, i+1, s.prompt)
			}
		}
	}
}

// AUX for the slots that are in waits for that of the others, as READY does.
func TestAuxGoesTogether(t *testing.T) {
	c := together{slots: 2}
	for range c.slots {
		c.wait(ledger.Msg{Epoch: 1, ACS: acs.Msg{RBC: rbc.Msg{Kind: rbc.Echo}}}, time.Second)
	}
	for i, want := range []time.Duration{0, time.Second, 0} {
		vote := aba.Msg{Kind: aba.Aux, Values: aba.Of(i > 0)}
		if got := c.wait(ledger.Msg{Epoch: 1, ACS: acs.Msg{ABA: vote}}, time.Second); got != want {
			t.Errorf("AUX %d waits for %v, want %v", i, got, want)
		}
	}
}

// Messages that were held back are sent after a while, unless all nodes have the block
// by then.
func TestStragglers(t *testing.T) {
	var s stragglers
	now := time.Now()
	for i, epoch := range []uint64{7, 8, 7, 9} {
		s.keep(bft.Envelope[ledger.Msg]{To: bft.Everyone, Msg: ledger.Msg{Epoch: epoch}}, now.Add(max(time.Millisecond, time.Duration(i)*time.Second)))
	}
	for _, c := range []struct {
		after time.Duration
		all   uint64
		want  []uint64
		next  time.Duration // 0: none is left
	}{
		{time.Millisecond - 1, 0, nil, time.Millisecond},
		{time.Second, 7, []uint64{8}, 2 * time.Second},
		{time.Hour, 6, []uint64{7, 9}, 0},
	} {
		var got []uint64
		for _, e := range s.due(now.Add(c.after), func() uint64 { return c.all }) {
			got = append(got, e.Msg.Epoch)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("after %v, with block %d everywhere: %v, want %v", c.after, c.all, got, c.want)
		}
		if next := s.next(); (c.next == 0) != next.IsZero() || c.next > 0 && !next.Equal(now.Add(c.next)) {
			t.Errorf("after %v: next %v", c.after, next)
		}
	}
}

// Where processors are busy, the slots of an epoch end one by one, and a frame for each would keep them busier.
func TestStragglersOfAnEpochShareAFrame(t *testing.T) {
	var s stragglers
	for i, epoch := range []uint64{7, 7, 7, 8} {
		s.keep(bft.Envelope[ledger.Msg]{To: bft.Everyone, Msg: ledger.Msg{Epoch: epoch}}, at(100*i))
	}
	if list := s.due(at(0), func() uint64 { return 0 }); len(list) != 3 || !s.next().Equal(at(300)) {
		t.Errorf("%d messages are due with the first, and the next one at %v", len(list), s.next())
	}
}
