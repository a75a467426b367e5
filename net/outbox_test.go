package net

import (
	"fmt"
	"slices"
	"testing"

	"abad/bft"
)

// drain takes frames for a peer until there is nothing left.
func drain(o *outbox, peer bft.ID) (got []string, frames int) {
	for {
		msgs, _, some := o.nextFrame(peer, nil)
		if !some {
			return got, frames
		}
		frames++
		for _, m := range msgs {
			got = append(got, string(m))
		}
	}
}

func send(o *outbox, epoch uint64, to bft.ID, msgs ...string) {
	for _, m := range msgs {
		o.add(nil, []Outgoing{{Epoch: epoch, To: to, Msg: []byte(m)}})
	}
}

func expect(t *testing.T, o *outbox, peer bft.ID, want ...string) {
	t.Helper()
	if got, _ := drain(o, peer); !slices.Equal(got, want) {
		t.Errorf("peer %d gets %q, want %q", peer, got, want)
	}
}

func TestOutboxAddresses(t *testing.T) {
	o := newOutbox(0, 3, 4)
	send(o, 1, bft.Everyone, "a")
	send(o, 1, 2, "b")
	send(o, 1, bft.Everyone, "c")
	expect(t, o, 1, "a", "c")
	expect(t, o, 2, "a", "b", "c")
	expect(t, o, 2)
	for name, bad := range map[string]Outgoing{
		"self":     {To: 0},
		"too high": {To: 3},
		"too low":  {To: -2},
		"too long": {To: 1, Msg: make([]byte, MaxMessage+1)},
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s: accepted", name)
				}
			}()
			o.add(nil, []Outgoing{bad})
		}()
	}
	o.add(nil, []Outgoing{{To: 1, Msg: make([]byte, MaxMessage)}})
}

func TestOutboxWindow(t *testing.T) {
	o := newOutbox(0, 2, 4)
	send(o, 4, 1, "four")
	send(o, 5, 1, "five")
	send(o, 6, 1, "six")
	send(o, 0, 1, "outside")
	send(o, 1<<63, 1, "far")
	expect(t, o, 1, "outside", "four")
	o.setPeerPosition(1, Position{Committed: 1})
	expect(t, o, 1, "five")
	o.setPeerPosition(1, Position{Committed: 0}) // the peer has lost its state, so accept a lower position
	expect(t, o, 1)
	o.setPeerPosition(1, Position{Committed: 2})
	expect(t, o, 1, "six")
	o.setPeerPosition(1, Position{Committed: 1<<64 - 1})
	expect(t, o, 1, "far")
}

func TestOutboxCertified(t *testing.T) {
	o := newOutbox(0, 2, 4)
	for e := range uint64(4) {
		send(o, e+1, 1, fmt.Sprint(e+1))
	}
	send(o, 0, 1, "outside")
	o.connect(1, Position{Committed: 3, Certified: 2}, Position{})
	expect(t, o, 1, "outside", "3", "4")
	o.connect(1, Position{}, Position{}) // the peer returns without its state
	expect(t, o, 1, "outside", "1", "2", "3", "4")
}

func TestOutboxWithholds(t *testing.T) {
	o := newOutbox(0, 2, 4)
	o.withhold(true)
	send(o, 0, bft.Everyone, "topic")
	send(o, 1, bft.Everyone, "released")
	send(o, 2, bft.Everyone, "vote")
	o.add(&Position{Committed: 1}, nil)
	if got, frames := drain(o, 1); len(got) > 0 || frames != 1 {
		t.Errorf("%q in %d frames, want only the position", got, frames)
	}
	o.release(1)
	<-o.peers[1].wake
	if o.withhold(false); len(o.peers[1].wake) == 0 {
		t.Error("the writer sleeps on")
	}
	expect(t, o, 1, "topic", "vote")
}

func TestOutboxRelease(t *testing.T) {
	o := newOutbox(0, 2, 4)
	send(o, 1, 1, "1")
	send(o, 2, 1, "2a", "2b")
	o.add(nil, []Outgoing{{Topic: "x", To: 1, Msg: []byte("x")}, {Topic: "y", To: 1, Msg: []byte("y")}})
	if s := o.held(); s != (Size{5, 7}) {
		t.Errorf("holds %+v", s)
	}
	o.release(1)
	send(o, 1, 1, "too late")
	o.releaseTopic("x")
	if s := o.held(); s != (Size{3, 5}) {
		t.Errorf("holds %+v", s)
	}
	expect(t, o, 1, "y", "2a", "2b")
	o.release(7)
	o.release(3) // it never goes back
	send(o, 7, 1, "too late")
	o.releaseTopic("y")
	if s := o.held(); s != (Size{}) || len(o.epochs.Shelves)+len(o.topics) != 0 {
		t.Errorf("holds %+v", s)
	}
}

// A position and the messages sent with it share a frame.
func TestOutboxTellsPositionAlong(t *testing.T) {
	o := newOutbox(0, 3, 4)
	for id := bft.ID(1); id < 3; id++ {
		o.connect(id, Position{}, Position{})
	}
	o.add(&Position{Committed: 1}, []Outgoing{{Epoch: 1, To: 1, Msg: []byte("m")}})
	for id, want := range map[bft.ID]int{1: 1, 2: 0} { // the other peer gets the position too
		select {
		case <-o.peers[id].wake:
		default:
			t.Errorf("the writer to %d sleeps", id)
		}
		msgs, at, some := o.nextFrame(id, nil)
		if !some || len(msgs) != want || at.Committed != 1 {
			t.Errorf("to %d: %d messages at %+v, %t", id, len(msgs), at, some)
		}
		if _, _, more := o.nextFrame(id, nil); more {
			t.Errorf("to %d: a second frame", id)
		}
	}
}

func TestOutboxTellsPosition(t *testing.T) {
	o := newOutbox(0, 2, 4)
	o.add(&Position{Committed: 5, Certified: 4}, nil)
	o.connect(1, Position{}, Position{Committed: 5, Certified: 4}) // the HELLO had the position
	if _, frames := drain(o, 1); frames != 0 {
		t.Error("says again what HELLO said")
	}
	<-o.peers[1].wake
	o.add(&Position{Committed: 6, Certified: 4}, nil)
	select {
	case <-o.peers[1].wake:
	default:
		t.Error("the writer sleeps")
	}
	_, at, some := o.nextFrame(1, nil)
	if !some || at.Committed != 6 {
		t.Errorf("told %+v, %t", at, some)
	}
	if _, _, some := o.nextFrame(1, nil); some {
		t.Error("told twice")
	}
}

// A new certificate gets a frame of its own only for a peer that lacks it, and may have to fetch it now.
func TestOutboxTellsCertificate(t *testing.T) {
	o := newOutbox(0, 4, 4)
	own := Position{Committed: 5, Certified: 3}
	o.add(&own, nil)
	for id, at := range map[bft.ID]Position{1: {Committed: 4}, 2: {Committed: 5}, 3: {Committed: 5, Certified: 5}} {
		o.connect(id, at, own)
		<-o.peers[id].wake
	}
	o.add(&Position{Committed: 5, Certified: 5}, nil)
	for id, want := range map[bft.ID]bool{1: true, 2: true, 3: false} {
		woken := len(o.peers[id].wake) > 0
		if _, _, some := o.nextFrame(id, nil); some != want || woken != want {
			t.Errorf("to %d: a frame: %t, its writer is woken: %t", id, some, woken)
		}
	}
}

func TestOutboxSplits(t *testing.T) {
	o := newOutbox(0, 2, 4)
	big := string(make([]byte, frameTarget/2))
	send(o, 1, 1, big, big, "over", string(make([]byte, 2*frameTarget)), "last")
	var sizes []int
	for {
		msgs, _, some := o.nextFrame(1, nil)
		if !some {
			break
		}
		sizes = append(sizes, len(msgs))
	}
	if !slices.Equal(sizes, []int{2, 1, 1, 1}) {
		t.Errorf("frames of %v messages", sizes)
	}
	for range frameMessages + 1 {
		send(o, 2, 1, "")
	}
	msgs, _, _ := o.nextFrame(1, nil)
	rest, _, _ := o.nextFrame(1, nil)
	if len(msgs) != frameMessages || len(rest) != 1 {
		t.Errorf("%d and %d messages", len(msgs), len(rest))
	}
}

func TestOutboxWakesOnce(t *testing.T) {
	o := newOutbox(0, 3, 4)
	o.add(nil, []Outgoing{{To: 2, Msg: []byte("a")}, {To: 2, Msg: []byte("b")}})
	if len(o.peers[1].wake) != 0 || len(o.peers[2].wake) != 1 {
		t.Error("wrong writers wake")
	}
	o.add(nil, []Outgoing{{To: bft.Everyone, Msg: []byte("c")}})
	if len(o.peers[1].wake) != 1 || len(o.peers[2].wake) != 1 {
		t.Error("a writer sleeps")
	}
}

// A peer's new position wakes its writer whenever there is something to send now, and not when the peer has only got further.
func TestOutboxWakesForAPosition(t *testing.T) {
	const window, heights = 2, 5
	var positions []Position
	for i := range uint64(heights * heights) {
		positions = append(positions, Position{Committed: i / heights, Certified: i % heights})
	}
	for _, before := range positions {
		for _, after := range positions {
			for epoch := range uint64(heights) {
				o := newOutbox(0, 2, window)
				o.connect(1, before, Position{Committed: 3})
				o.add(&Position{Committed: 3, Certified: 3}, []Outgoing{{Epoch: epoch, To: 1}})
				drain(o, 1)
				<-o.peers[1].wake
				o.setPeerPosition(1, after)
				woken := len(o.peers[1].wake) > 0
				usual := epoch <= before.Committed+window && after.Committed >= before.Committed && after.Certified >= before.Certified
				if _, frames := drain(o, 1); frames > 0 && !woken || usual && woken {
					t.Fatalf("epoch %d, from %v to %v: %d frames, and woken is %v", epoch, before, after, frames, woken)
				}
			}
		}
	}
}

// A returning peer gets the open epochs before its backlog. However often it claims to return, it gets each message once.
func TestOutboxForAReturningPeer(t *testing.T) {
	o := newOutbox(0, 2, 2)
	for epoch := range uint64(9) {
		send(o, epoch+1, bft.Everyone, fmt.Sprint(epoch+1))
	}
	o.setPeerPosition(1, Position{Joined: 7})
	expect(t, o, 1, "8", "9", "1", "2")
	var got []string
	for i := range uint64(1000) {
		o.setPeerPosition(1, Position{Joined: i % 12})
		more, _ := drain(o, 1)
		got = append(got, more...)
	}
	if !slices.Equal(got, []string{"3", "4", "5", "6", "7"}) {
		t.Errorf("it also gets %q", got)
	}
}

func TestPreviewIsBounded(t *testing.T) {
	o, all := newOutbox(0, 2, 2), func([]byte) bool { return true }
	o.add(&Position{Committed: 7}, nil)
	send(o, 7, bft.Everyone, "old")
	for range 100 {
		send(o, 8, bft.Everyone, string(make([]byte, 1024)))
	}
	if _, msgs, err := decodeFrame(o.preview(1, 0, all)[lengthSize:]); err != nil || len(msgs) != MaxPreview/1024 || len(msgs[0]) != 1024 {
		t.Errorf("a peer far behind gets %d messages: %v", len(msgs), err)
	}
	if frame := o.preview(1, 6, all); frame != nil {
		t.Errorf("a peer that can use the open epochs gets %d bytes twice", len(frame))
	}
	if o.withhold(true); o.preview(1, 0, all) != nil {
		t.Error("withheld votes are sent")
	}
}
