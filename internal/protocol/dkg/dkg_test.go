package dkg

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"go.dedis.ch/kyber/v3"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/bft/bfttest"
	"abad/coin"
	"abad/coin/cointest"
	"abad/internal/testing/tier"
	"abad/rbc"
)

type network = bfttest.Net[In, Msg, Out]

func config(n int, self bft.ID, seed uint64) Config {
	q, err := bft.NewQuorum(n)
	if err != nil {
		panic(err)
	}
	return Config{
		Quorum: q, Self: self, Seed: fmt.Appendf(nil, "%d/%d", seed, self),
		Sharing: coin.Sharing{Group: cointest.Clear{}, Threshold: q.Amplify()},
	}
}

// member is a correct member. It can crash, and comes back with what it has heard. Then it must say
// the same again. At the end it leaves: it hears nothing more, and what is on its way from it may be
// lost.
type member struct {
	*Machine
	cfg     Config
	journal []func(*Machine) Step
	said    []string
	crash   int // after so many calls; 0: never
	lost    func(from bft.ID) bool
}

func (m *member) do(call func(*Machine) Step) Step {
	if m.ended {
		return Step{Stale: true}
	}
	if m.crash > 0 && len(m.journal) == m.crash {
		m.crash = 0
		m.Machine = New(m.cfg)
		for i, call := range m.journal {
			if again := words(call(m.Machine)); again != m.said[i] {
				panic(fmt.Sprintf("after a crash node %d contradicts itself", m.cfg.Self))
			}
		}
	}
	step := call(m.Machine)
	if !step.Stale && m.crash > 0 {
		m.journal, m.said = append(m.journal, call), append(m.said, words(step))
	}
	return step
}

func words(s Step) (said string) {
	for _, e := range s.Send {
		said += fmt.Sprintf("%d %x\n", e.To, e.Msg.Encode())
	}
	return said
}

func (m *member) Input(in In) (step Step, err error) {
	step = m.do(func(m *Machine) (s Step) { s, err = m.Input(in); return s })
	return step, err
}

func (m *member) Handle(from bft.ID, msg Msg) Step {
	if m.lost(from) {
		return Step{Stale: true}
	}
	return m.do(func(m *Machine) (s Step) {
		s, msg = m.HandleNews(from, msg) // after a crash only the news are left
		return s
	})
}

// keyOf returns the key that a member has made.
func keyOf(net *network, id bft.ID) (key *Key, ended bool) {
	for _, o := range net.Outs[id] {
		switch out := o.Out.(type) {
		case Key:
			if key != nil {
				panic("two keys")
			}
			key = &out
		case End:
			ended = true
		}
	}
	return key, ended
}

// check requires that all correct members have the same key and a row that fits it, and blame no
// correct member.
func check(net *network, correct []bft.ID) error {
	var all []byte
	for _, id := range correct {
		key, ended := keyOf(net, id)
		if key == nil || !ended {
			return fmt.Errorf("node %d: a key %v, the end %v", id, key != nil, ended)
		}
		if all == nil {
			all = key.Commitments.Bytes()
		}
		if !bytes.Equal(all, key.Commitments.Bytes()) {
			return fmt.Errorf("node %d has another key", id)
		}
		if !key.Commitments.Fits(id, key.Row) {
			return fmt.Errorf("the row of node %d does not fit the key", id)
		}
		for _, f := range net.Faults[id] {
			if slices.Contains(correct, f.Peer) {
				return fmt.Errorf("node %d blames correct node %d: %w", id, f.Peer, f.Why)
			}
		}
	}
	return nil
}

// found runs one founding with random members, lies, crashes and orders of messages. With keeping, most of
// the members share a key already, which has to stay.
func found(seed uint64, keeping bool) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%v", r)
		}
	}()
	r := rand.New(rand.NewPCG(seed, 30))
	n := []int{1, 2, 3, 4, 4, 4, 4, 5, 6, 7, 7, 10, 13, 16}[r.IntN(14)]
	var old *oldKey
	if keeping {
		old = newOldKey(n, r)
	}
	order := r.Perm(n)
	faulty := order[:r.IntN((n-1)/3+1)]
	var correct []bft.ID
	members := make([]*member, n)
	lost := func(from bft.ID) bool { return members[from] != nil && members[from].ended && r.IntN(2) == 0 }
	net := bfttest.New(n, func(id bft.ID) bft.Machine[In, Msg, Out] {
		cfg := config(n, id, seed)
		if keeping {
			cfg.Keep = old.keep(id)
		}
		if slices.Contains(faulty, int(id)) {
			if r.IntN(4) == 0 {
				return nil
			}
			return newLiar(cfg, r)
		}
		correct = append(correct, id)
		members[id] = &member{Machine: New(cfg), cfg: cfg, lost: lost, crash: max(0, r.IntN(8*n)-4*n)}
		return members[id]
	})
	net.Rand, net.Twice = r, r.IntN(4) == 0
	said := watch(net, members)
	// The links of some members are slow: nothing passes until the others can do no more.
	slow := r.Perm(n)[:r.IntN((n-1)/3+1)*r.IntN(2)]
	var late []bfttest.Packet[Msg] // net.Wait would look at all of them after each step
	watched := net.Lose
	net.Lose = func(p bfttest.Packet[Msg]) bool {
		waits := slices.Contains(slow, int(p.From)) || slices.Contains(slow, int(p.To))
		if waits {
			late = append(late, p)
		}
		return waits || watched(p)
	}
	// Some wait for all others, and some for nobody.
	var waiting []bft.ID
	patient := r.IntN(2) == 0
	net.React = func(at bft.ID, _ int, out Out) {
		if _, ok := out.(StartTimeout); !ok {
			return
		}
		if patient || r.IntN(2) == 0 {
			waiting = append(waiting, at)
		} else if err := net.Input(at, 0, TimedOut{}); err != nil {
			panic(err)
		}
	}
	for _, id := range r.Perm(n) {
		if net.Nodes[id] == nil {
			continue
		}
		if err := net.Input(bft.ID(id), 0, Deal{}); err != nil {
			return err
		}
		net.RunSome(r.IntN(3 * n))
	}
	for net.Run(); len(waiting)+len(slow) > 0; net.Run() {
		if len(waiting) == 0 {
			slow = nil
			for _, p := range late {
				net.Send(p.From, p.To, 0, p.Msg)
			}
			continue
		}
		at := waiting[0]
		waiting = waiting[1:]
		if err := net.Input(at, 0, TimedOut{}); err != nil {
			return err
		}
	}
	// Whoever has not finished yet asks those that have left.
	for _, id := range correct {
		members[id].lost = func(bft.ID) bool { return false }
	}
	for range n {
		for _, from := range correct {
			for _, to := range correct {
				if key, left := keyOf(net, from); left && !members[to].ended {
					net.Send(from, to, 0, shared(key.Row, key.Commitments.Bytes(), to))
				}
			}
		}
		net.Run()
	}
	if err := check(net, correct); err != nil {
		return err
	}
	if key, _ := keyOf(net, correct[0]); keeping && !old.is(key.Commitments) {
		return errors.New("the key has not stayed")
	}
	return said()
}

// watch reads what correct members say. It returns a function that checks at the end that nobody was
// told a secret beyond its own rows.
func watch(net *network, members []*member) func() error {
	var said []bfttest.Packet[Msg]
	net.Lose = func(p bfttest.Packet[Msg]) bool {
		if members[p.From] != nil && p.Msg.Kind != Votes {
			said = append(said, p)
		}
		return false
	}
	return func() error {
		rows := make([][]coin.Row, len(members)) // by correct dealer
		for i, m := range members {
			if m != nil {
				_, rows[i] = m.deal()
			}
		}
		for _, p := range said {
			var right []byte
			switch {
			case p.Msg.Kind == Row:
				right = rows[p.From][p.To].Bytes()
			case p.Msg.Kind == Point && rows[p.Msg.Slot] != nil:
				right = rows[p.Msg.Slot][p.To].Point(p.From)
			case p.Msg.Kind == Shared && members[p.To] != nil:
				right = members[p.To].key.Row.Point(p.From)
			default:
				continue // the secret is a liar's
			}
			if !bytes.Equal(p.Msg.Secret, right) {
				return fmt.Errorf("node %d tells node %d a secret that it must not know: %v", p.From, p.To, p.Msg.Kind)
			}
		}
		return nil
	}
}

// All correct members get the same key, and each gets its row, whatever up to f others do. With
// ABAD_HUNT it tries new seeds for that long, or those from ABAD_HUNT_SEED on.
func TestFoundings(t *testing.T) {
	tier.Slow(t)
	first, runs, end := tier.Seed(t, 0), uint64(300), time.Now().Add(tier.Hunt(t))
	seed := first
	for ; seed-first < runs || time.Now().Before(end); seed++ {
		if err := found(seed, false); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if err := found(seed, true); err != nil {
			t.Fatalf("seed %d, with a key that stays: %v", seed, err)
		}
	}
	t.Logf("%d foundings", seed-first)
}

// A dealer tells one node nothing, and after the others have accepted its secret, another one. The
// node keeps to what the others have.
func TestLateLieIsIgnored(t *testing.T) {
	net := bfttest.New(4, func(id bft.ID) bft.Machine[In, Msg, Out] {
		if id == 0 {
			return nil
		}
		return New(config(4, id, 1))
	})
	say := func(secret string, to ...bft.ID) {
		c, rows := config(4, 0, 1).Sharing.Deal(4, []byte(secret))
		for _, id := range to {
			net.Send(0, id, 0, Msg{Kind: Votes, Votes: acs.Set{{RBC: rbc.Msg{Kind: rbc.Val, Payload: c.Bytes()}}}})
			net.Send(0, id, 0, Msg{Kind: Row, Secret: rows[id].Bytes()})
		}
		net.Run()
	}
	say("one", 1, 2)
	if m := net.Nodes[3].(*Machine).Members()[0]; !m.Dealt || m.Held {
		t.Fatalf("the commitments did not come from the others, or with a row: %+v", m)
	}
	say("another", 3)
	for id := bft.ID(1); id < 4; id++ {
		if err := net.Input(id, 0, Deal{}); err != nil {
			t.Fatal(err)
		}
	}
	net.Run()
	if err := check(net, []bft.ID{1, 2, 3}); err != nil {
		t.Fatal(err)
	}
}

// The messages of a real founding, with the real group: the keys sign together. Each decodes to
// itself.
func TestRealKeysSign(t *testing.T) {
	net := bfttest.New(4, func(id bft.ID) bft.Machine[In, Msg, Out] {
		cfg := config(4, id, 1)
		cfg.Sharing = coin.NewSharing(2)
		return New(cfg)
	})
	net.Lose = func(p bfttest.Packet[Msg]) bool {
		if back, err := Decode(p.Msg.Encode()); err != nil || !bytes.Equal(back.Encode(), p.Msg.Encode()) {
			t.Errorf("%v came back as %v: %v", p.Msg, back, err)
		}
		return false
	}
	for id := range bft.ID(4) {
		if err := net.Input(id, 0, Deal{}); err != nil {
			t.Fatal(err)
		}
	}
	net.Run()
	var shares []coin.Share
	var group coin.Group
	for id := bft.ID(2); id < 4; id++ {
		made, ended := keyOf(net, id)
		if !ended {
			t.Fatalf("node %d is not at the end", id)
		}
		g, secret, err := coin.NewSecret(4, id, made.Row, made.Commitments)
		if err != nil {
			t.Fatal(err)
		}
		key, err := coin.NewKey(g, secret)
		if err != nil {
			t.Fatal(err)
		}
		group, shares = g, append(shares, coin.Share{From: id, Sig: key.Sign([]byte("m"))})
	}
	if _, err := group.Combine([]byte("m"), shares); err != nil {
		t.Fatal(err)
	}
}

func TestMalformedMessagesAreFaults(t *testing.T) {
	row, point, echo := make([]byte, 64), make([]byte, 32), acs.Set{{RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{1}}}}
	for _, msg := range []Msg{
		{}, {Kind: Shared + 1}, {Kind: Votes}, {Kind: Votes, Votes: acs.Set{{Slot: 9}}}, {Kind: Votes, Secret: point, Votes: echo},
		{Kind: Row}, {Kind: Row, Secret: row[1:]}, {Kind: Row, Secret: append(row, 0)}, {Kind: Row, Slot: 1, Secret: row}, {Kind: Row, Secret: row, Votes: echo},
		{Kind: Point}, {Kind: Point, Slot: 4, Secret: point}, {Kind: Point, Slot: -1, Secret: point}, {Kind: Point, Secret: point, Commitments: point},
		{Kind: Shared, Secret: point}, {Kind: Shared, Secret: point, Commitments: row},
	} {
		if s := New(config(4, 0, 1)).Handle(2, msg); !s.Stale || len(s.Faults) != 1 || s.Faults[0].Peer != 2 {
			t.Errorf("%+v: %+v", msg, s)
		}
	}
	m := New(config(4, 0, 1))
	m.Handle(2, Msg{Kind: Row, Secret: row})
	if s := m.Handle(2, Msg{Kind: Row, Secret: append(point, point...)}); s.Stale && len(s.Faults) > 0 {
		t.Errorf("the same row again: %+v", s)
	}
	row = append(make([]byte, 63), 1)
	if s := m.Handle(2, Msg{Kind: Row, Secret: row}); !s.Stale || len(s.Faults) != 1 || !errors.Is(s.Faults[0].Why, ErrConflict) {
		t.Errorf("a second row: %+v", s)
	}
}

// A journal gets only what was news.
func TestOnlyNewsIsKept(t *testing.T) {
	m := New(config(4, 0, 1))
	vote := func(slot bft.ID) acs.Msg {
		return acs.Msg{Slot: slot, RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{1}}}
	}
	junk := acs.Msg{Slot: 1, RBC: rbc.Msg{Kind: rbc.Found, Payload: make([]byte, rbc.MaxPayload)}}
	for slot := range bft.ID(4) {
		msg := Msg{Kind: Votes, Votes: acs.Set{vote(0), junk, vote(slot), junk}}
		if _, news := m.HandleNews(2, msg); len(news.Votes) != 1 || news.Votes[0].Slot != slot {
			t.Errorf("slot %d: %d votes are news", slot, len(news.Votes))
		}
		if len(msg.Votes) != 4 || msg.Votes[1].RBC.Kind != rbc.Found {
			t.Error("the message has changed")
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(Msg{Kind: Point, Slot: 3, Secret: make([]byte, 32)}.Encode())
	f.Add(Msg{Kind: Shared, Commitments: make([]byte, 96), Secret: make([]byte, 32)}.Encode())
	f.Add(Msg{Kind: Votes, Votes: acs.Set{{RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{1}}}}}.Encode())
	f.Fuzz(func(t *testing.T, data []byte) {
		m, err := Decode(data)
		if err != nil {
			return
		}
		New(config(4, 0, 1)).Handle(2, m)
		if back, err := Decode(m.Encode()); err != nil || !bytes.Equal(back.Encode(), m.Encode()) {
			t.Fatalf("%+v came back as %+v: %v", m, back, err)
		}
	})
}

// A member with a slow link hears of hundreds of rounds at once, in which the others could not agree on
// a dealer. The others can read its answer.
func TestCatchingUpIsWellFormed(t *testing.T) {
	const rounds = 1000
	cfg := config(4, 0, 1)
	m := New(cfg)
	hear := func(from bft.ID, votes ...aba.Msg) {
		set := make(acs.Set, len(votes))
		for i, v := range votes {
			set[i] = acs.Msg{Slot: 3, ABA: v}
		}
		for wait := []Msg{{Kind: Votes, Votes: set}}; len(wait) > 0; wait = wait[1:] {
			for _, e := range m.Handle(from, wait[0]).Send {
				if err := e.Msg.check(cfg); err != nil {
					t.Fatalf("%d votes: %v", len(e.Msg.Votes), err)
				}
				wait = append(wait, e.Msg)
			}
			from = cfg.Self
		}
	}
	for from := bft.ID(1); from <= 3; from++ {
		for r := uint32(1); r <= rounds; r++ {
			hear(from, aba.Msg{Kind: aba.BVal, Round: r, Values: aba.Zero}, aba.Msg{Kind: aba.BVal, Round: r, Values: aba.One},
				aba.Msg{Kind: aba.Aux, Round: r, Values: aba.Of(from > 1)})
			if aba.Random(r) {
				hear(from, aba.Msg{Kind: aba.Conf, Round: r, Values: aba.Both})
			}
		}
	}
	for from := bft.ID(1); from <= 3; from++ { // the first round comes last
		hear(from, aba.Msg{Kind: aba.BVal, Values: aba.Zero}, aba.Msg{Kind: aba.Aux, Values: aba.Zero})
	}
	if got := m.epoch.Slot(3).Rounds; got <= rounds {
		t.Errorf("the member is stuck in round %d", got)
	}
}

// counted counts the points that are made, which is what costs time.
type counted struct {
	kyber.Group
	points *int
}

func (c counted) Point() kyber.Point { *c.points++; return c.Group.Point() }

// A liar says something wrong about this node's row of the key. The node reads the key's commitments
// once for that, and not again with each message that comes until an honest member helps.
func TestWrongShareCostsOnce(t *testing.T) {
	cfg, points := config(7, 0, 1), 0
	c, rows := cfg.Sharing.Deal(7, []byte("key"))
	cfg.Sharing.Group = counted{cfg.Sharing.Group, &points}
	m := New(cfg)
	wrong := shared(rows[1], c.Bytes(), 0)
	wrong.Secret = rows[1].Point(1)
	m.Handle(1, wrong)
	m.Handle(2, shared(rows[2], c.Bytes(), 0))
	if points > 0 {
		t.Errorf("%d points for two nodes, one of which may lie", points)
	}
	m.Handle(3, shared(rows[3], c.Bytes(), 0))
	points = 0
	for from := bft.ID(1); from < 7; from++ {
		m.Handle(from, Msg{Kind: Votes, Votes: acs.Set{{RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{1}}}}})
	}
	if points > 0 {
		t.Errorf("%d points for messages that have nothing to do with them", points)
	}
	if s := m.Handle(4, shared(rows[4], c.Bytes(), 0)); len(s.Out) == 0 || points == 0 {
		t.Errorf("three right points give no row: %+v", s.Out)
	}
}
