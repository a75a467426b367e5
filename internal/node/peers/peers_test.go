package peers

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"slices"
	"testing"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/node/accusation"
	"abad/internal/protocol/decision"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

func TestFaultKinds(t *testing.T) {
	for _, c := range []struct {
		why  error
		kind FaultKind
	}{
		{rbc.ErrConflict, FaultConflict},
		{aba.ErrConflict, FaultConflict},
		{ledger.ErrConflict, FaultConflict},
		{coin.ErrBadShare, FaultBadShare},
		{decision.ErrBadShare, FaultBadShare},
		{rbc.ErrImpostor, FaultForged},
		{ledger.ErrAhead, FaultAhead},
		{acs.ErrMalformed, FaultMalformed},
		{ledger.ErrHeader, FaultMalformed},
		{ErrKind, FaultMalformed},
		{errors.New("something new"), FaultOther},
		{fmt.Errorf("%w: %w", ledger.ErrMalformed, rbc.ErrConflict), FaultConflict}, // the worse kind counts
	} {
		if got := kindOf(bft.Fault{Why: fmt.Errorf("wrapped: %w", c.why)}); got != c.kind {
			t.Errorf("%v is %s, want %s", c.why, got, c.kind)
		}
	}
}

// The kinds of a peer add up to its count. Kinds that did not occur are included as zeros.
func TestFaultsByKind(t *testing.T) {
	f := newFaults(net.Config{Peers: make([]net.Peer, 2), Log: slog.New(slog.DiscardHandler)})
	for _, why := range []error{rbc.ErrConflict, ErrKind, ErrKind} {
		f.Record(bft.Fault{Peer: 1, Why: why})
	}
	kinds := f.Kinds()
	if kinds[1][FaultConflict] != 1 || kinds[1][FaultMalformed] != 2 || f.Count(1) != 3 || f.Count(0) != 0 {
		t.Errorf("%v, %d", kinds, f.Count(1))
	}
	for _, of := range kinds {
		if len(of) != len(faultKinds) {
			t.Errorf("%d kinds of %d", len(of), len(faultKinds))
		}
	}
}

// A peer that has stopped answering is not asked for blocks, whatever it has reported.
func TestOnlyPeersThatAnswerAreAsked(t *testing.T) {
	all, err := New(testnet.NewMembers(t, 4).Links(0))
	if err != nil {
		t.Fatal(err)
	}
	p := all.Positions
	p.Answers = func(id bft.ID) bool { return id != 2 }
	p.Set(1, net.Position{Committed: 9, Certified: 8})
	p.Set(2, net.Position{Committed: 9, Certified: 9})
	p.Set(3, net.Position{Committed: 9, Certified: 9})
	if proving, having := p.Proving(9), p.Having(9); !slices.Equal(proving, []bft.ID{3}) || !slices.Equal(having, []bft.ID{1, 3}) {
		t.Errorf("%v can prove the block, %v have it", proving, having)
	}
}

func FuzzDecodeLinks(f *testing.F) {
	f.Add(codec.Marshal(report{Links: make([]Link, 4)}))
	f.Add(codec.Marshal(report{[]Link{{Up: true, Micros: 1000, Faults: 3}, {}, {}, {}}, []byte("a change")}))
	f.Add(codec.Marshal([]int{1}))
	f.Fuzz(func(t *testing.T, data []byte) {
		links, wants, err := askLinks(t.Context(), testnet.Always(data, nil), 1, 4)
		if (err == nil) != (len(links) == 4) {
			t.Fatalf("%d links, %v", len(links), err)
		}
		if err != nil {
			return
		}
		again, same, err := askLinks(t.Context(), testnet.Always(codec.Marshal(report{links, wants}), nil), 1, 4)
		if err != nil || !bytes.Equal(wants, same) {
			t.Fatal(err)
		}
		for i := range links {
			if links[i] != again[i] {
				t.Errorf("link %d: %+v, then %+v", i, links[i], again[i])
			}
		}
	})
}

// A peer's answer about its links is checked and has a maximum size.
func TestLinksOnTheWire(t *testing.T) {
	links := make([]Link, bft.MaxNodes)
	for i := range links {
		links[i] = Link{Up: true, Micros: math.MaxUint32, Faults: math.MaxUint64}
	}
	data := codec.Marshal(report{links, make([]byte, 64<<10)})
	if len(data) > maxReport {
		t.Errorf("%d bytes, at most %d", len(data), maxReport)
	}
	got, wants, err := askLinks(t.Context(), testnet.Always(data, nil), 5, bft.MaxNodes)
	if err != nil || len(wants) != 64<<10 || got[5] != (Link{}) || got[6] != links[6] {
		t.Errorf("%+v, %v", got, err)
	}
	for _, nodes := range []int{bft.MaxNodes - 1, bft.MaxNodes + 1, 0} {
		if _, _, err := askLinks(t.Context(), testnet.Always(data, nil), 5, nodes); !errors.Is(err, ErrMalformed) {
			t.Errorf("%d nodes: %v", nodes, err)
		}
	}
	down, _, err := askLinks(t.Context(), testnet.Always(codec.Marshal(report{Links: []Link{{Micros: 7}, {}}}), nil), 1, 2)
	if err != nil || down[0].Micros != 0 {
		t.Errorf("a link that is down has a round-trip time: %+v, %v", down, err)
	}
}

// After a membership change, a number is another member's.
func TestAnAccusationFollowsTheKey(t *testing.T) {
	book := accusation.Open("")
	era := func(keys ...byte) *Faults {
		c := net.Config{Log: slog.New(slog.DiscardHandler)}
		for _, key := range keys {
			c.Peers = append(c.Peers, net.Peer{Key: []byte{key}})
		}
		f := newFaults(c)
		f.Keep(book, nil)
		return f
	}
	era('a', 'b', 'c', 'd').Record(bft.Fault{Peer: 2, Why: rbc.ErrConflict})
	if f := era('a', 'c', 'd'); f.Accused(1) != 1 || f.Accused(2) != 0 {
		t.Errorf("%d faults of the liar, and %d of the member with its former number", f.Accused(1), f.Accused(2))
	}
}
