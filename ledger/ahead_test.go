package ledger

import (
	"errors"
	"testing"

	"abad/acs"
	"abad/bft"
	"abad/rbc"
)

// returning is a world in which node 3 has missed blocks, and node 2 is silent from now on. Node 3 gets no votes of the missed epochs.
func returning(t *testing.T, missed int) (w *world, decide func(blocks int)) {
	w = newWindow(t, 4, 1, Limits{Uncertified: 8}, 4)
	value := uint64(0)
	decide = func(blocks int) {
		for range blocks {
			value++
			w.push(w.batch(0, value), 0, 1)
			w.Run()
		}
	}
	w.Wait = func(p packet) bool { return p.Msg.Epoch > w.ledger(p.To).Joined()+uint64(w.epochs) }
	decide(1)
	w.Lose = func(p packet) bool { return p.From == 3 || p.To == 3 }
	decide(missed)
	w.Lose = func(p packet) bool { return p.From == 2 || p.To == 2 }
	return w, decide
}

// The log goes on with a node that has none of the blocks and none of the batches, which keeps only so many epochs.
func TestANodeVotesAhead(t *testing.T) {
	w, decide := returning(t, 50)
	behind := w.ledger(3)
	height := behind.Height()
	w.React = func(at bft.ID, depth int, out Out) {
		if _, wants := out.(Want); !wants || at != 3 {
			w.react(at, depth, out)
		}
	}
	for range 40 {
		before := w.ledger(0).Height()
		w.input(3, 0, Join{Height: before})
		if decide(1); w.ledger(0).Height() == before {
			t.Fatalf("no block follows block %d", before)
		}
	}
	if behind.Height() != height || len(behind.epochs) > 8+2*w.epochs {
		t.Errorf("node 3 has gone from block %d to %d, and keeps %d epochs", height, behind.Height(), len(behind.epochs))
	}
	vote := acs.Msg{Slot: 1, RBC: rbc.Msg{Kind: rbc.Val, Payload: Header{Time: 1}.Encode()}}
	for epoch := height + 1; epoch <= behind.abandoned(); epoch++ {
		if s := behind.Handle(1, Msg{Epoch: epoch, ACS: vote}); len(s.Send)+len(s.Out) > 0 {
			t.Fatalf("it takes part in epoch %d, which it has left: %+v", epoch, s)
		}
	}
}

// One peer's header makes it say nothing.
func TestANodeAheadOnlySeconds(t *testing.T) {
	w, _ := returning(t, 50)
	behind, joined := w.ledger(3), w.ledger(0).Height()
	w.input(3, 0, Join{Height: joined})
	w.hold(3, 0, w.batch(3, 1000))
	vote := acs.Msg{Slot: 1, RBC: rbc.Msg{Kind: rbc.Val, Payload: Header{Time: 1}.Encode()}}
	if s := behind.Handle(1, Msg{Epoch: joined + 1, ACS: vote}); len(s.Send)+len(s.Faults) > 0 || len(behind.Open()) > 0 {
		t.Errorf("%+v, and it opens %v", s, behind.Open())
	}
	vote.Slot = 0
	s := behind.Handle(0, Msg{Epoch: joined + 1, ACS: vote})
	if len(s.Send) != 1 {
		t.Fatalf("after two headers: %+v", s)
	}
	if own, err := DecodeHeader(s.Send[0].Msg.ACS.RBC.Payload); err != nil || len(own.Batches) > 0 {
		t.Errorf("its header is %+v, %v", own, err)
	}
	if s := behind.Handle(0, Msg{Epoch: joined + uint64(w.epochs) + 1, ACS: vote}); len(s.Faults) != 1 || !errors.Is(s.Faults[0].Why, ErrAhead) {
		t.Errorf("beyond its window: %v", s.Faults)
	}
}

func TestWhoJoinsHowFar(t *testing.T) {
	const far = 1 << 30
	for name, c := range map[string]struct {
		change func(*Machine)
		want   uint64
	}{
		"a node that has taken part": {func(*Machine) {}, far + MaxAhead},
		"under version 2":            {func(m *Machine) { m.cfg.Rules = 2 }, 0},
		"one that may not be new":    {func(m *Machine) { m.ahead.tookPart = false }, 0},
		"one that is silent":         {func(m *Machine) { m.muted = m.height + 1 }, 0},
	} {
		w, _ := returning(t, 0)
		m := w.ledger(3)
		c.change(m)
		w.input(3, 0, Join{Height: far})
		if w.input(3, 0, Join{Height: 2 * far}); m.Joined() != max(c.want, m.Height()) {
			t.Errorf("%s joins block %d, want %d", name, m.Joined(), c.want)
		}
	}
}

// If another process with a node's key has proposed, the node makes its block from the header that was accepted, not from its own.
func TestALateProposalReplacesNoHeader(t *testing.T) {
	m := newWindow(t, 4, 1, Limits{}, 4).ledger(0)
	var s Step
	ep, accepted := m.epoch(1), Header{Time: 5}
	m.absorb(&s, ep, acs.Delivered{Slot: 0, Header: accepted.Encode()})
	if m.proposed(ep, Header{Time: 9}); ep.slots[0].header.Time != accepted.Time {
		t.Errorf("the slot has the header %+v", ep.slots[0].header)
	}
}
