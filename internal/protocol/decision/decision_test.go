package decision

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"abad/aba"
	"abad/bft"
	"abad/bft/bfttest"
	"abad/coin"
	"abad/coin/cointest"
)

type packet = bfttest.Packet[Msg]

// world is a cluster in memory. It does what the driver of each node would do.
type world struct {
	*bfttest.Net[In, Msg, Out]
	t       *testing.T
	n       int
	signers []coin.Signer
	journal [][]Entry
	results []map[string]Result
	decided []map[string]int // message delays until the decision
	heard   [][]packet
}

func newWorld(t *testing.T, n int, seed uint64, down ...bft.ID) *world {
	w := &world{t: t, n: n, signers: cointest.Signers(n, (n-1)/3+1, seed), journal: make([][]Entry, n), heard: make([][]packet, n)}
	for range n {
		w.results = append(w.results, map[string]Result{})
		w.decided = append(w.decided, map[string]int{})
	}
	w.Net = bfttest.New(n, func(id bft.ID) bft.Machine[In, Msg, Out] {
		for _, d := range down {
			if d == id {
				return nil
			}
		}
		return New(w.config(id))
	})
	w.React = w.react
	w.Lose = func(p packet) bool {
		w.heard[p.To] = append(w.heard[p.To], p)
		return false
	}
	for id, node := range w.Nodes {
		if node != nil {
			w.input(bft.ID(id), 0, Resume{})
		}
	}
	return w
}

func (w *world) config(id bft.ID) Config {
	q, err := bft.NewQuorum(w.n)
	if err != nil {
		w.t.Fatal(err)
	}
	return Config{Quorum: q, Self: id, Cluster: bft.Sum([]byte("test")), Era: 1, Signer: w.signers[id]}
}

func (w *world) input(at bft.ID, depth int, in In) {
	w.t.Helper()
	if err := w.Input(at, depth, in); err != nil {
		w.t.Fatalf("node %d: %T: %v", at, in, err)
	}
}

func (w *world) vote(at bft.ID, name string, v bool) { w.input(at, 0, Vote{name, v}) }

func (w *world) react(at bft.ID, depth int, out Out) {
	signed := func(name string, v bool) []byte { return coin.DecidedMessage(bft.Sum([]byte("test")), 1, name, v) }
	switch out := out.(type) {
	case Journal:
		w.journal[at] = append(w.journal[at], out.Entry)
	case Decided:
		w.decided[at][out.Name] = depth
		w.input(at, depth, Signed{Name: out.Name, Share: w.signers[at].Sign(signed(out.Name, out.Value))})
	case Combine:
		msg := signed(out.Name, out.Value)
		cert, err := w.signers[at].Combine(msg, out.Shares)
		if err == nil {
			w.input(at, depth, Certified{Result{Name: out.Name, Value: out.Value, Certificate: cert}})
			return
		}
		bad := BadShares{Name: out.Name}
		for _, s := range out.Shares {
			if w.signers[at].VerifyShare(s.From, msg, s.Sig) != nil {
				bad.Peers = append(bad.Peers, s.From)
			}
		}
		w.input(at, depth, bad)
	case Certified:
		if r, twice := w.results[at][out.Result.Name]; twice && r.Value != out.Result.Value {
			w.t.Fatalf("node %d has two results on %q", at, out.Result.Name)
		}
		w.results[at][out.Result.Name] = out.Result
	}
}

// check requires the same certified result at all nodes, and no blame.
func (w *world) check(name string) Result {
	w.t.Helper()
	var first *Result
	for id, node := range w.Nodes {
		if node == nil {
			continue
		}
		r, ok := w.results[id][name]
		if !ok {
			st, _ := node.(*Machine).Lookup(name)
			w.t.Fatalf("node %d has no result on %q: %+v", id, name, st)
		}
		if first == nil {
			first = &r
		}
		if r.Value != first.Value || string(r.Certificate) != string(first.Certificate) {
			w.t.Fatalf("node %d has %+v, others %+v", id, r, *first)
		}
		for _, f := range w.Faults[id] {
			if w.Nodes[f.Peer] != nil {
				w.t.Fatalf("node %d blames correct node %d: %v", id, f.Peer, f.Why)
			}
		}
		if m := node.(*Machine); m.named[name] != nil {
			w.t.Errorf("node %d keeps the votes on %q", id, name)
		}
	}
	return *first
}

// One message delay if all n nodes vote alike, two if n-f vote yes.
func TestDelays(t *testing.T) {
	for _, n := range []int{4, 7, 16} {
		f := (n - 1) / 3
		for _, c := range []struct {
			voters int
			vote   bool
			want   int
		}{{n, true, 1}, {n, false, 1}, {n - f, true, 2}} {
			w := newWorld(t, n, 1)
			for id := range c.voters {
				w.vote(bft.ID(id), "x", c.vote)
			}
			w.Run()
			if r := w.check("x"); r.Value != c.vote {
				t.Errorf("n=%d: %d votes for %v, decided %v", n, c.voters, c.vote, r.Value)
			}
			for id := range c.voters {
				if got := w.decided[id]["x"]; got != c.want {
					t.Errorf("n=%d, %d votes for %v: node %d decides after %d delays, want %d", n, c.voters, c.vote, id, got, c.want)
				}
			}
		}
	}
}

// With fewer than n-f votes nothing is decided, whatever f faulty nodes add.
func TestTooFewVotes(t *testing.T) {
	w := newWorld(t, 4, 1, 3)
	w.vote(0, "x", true)
	w.vote(1, "x", false)
	w.Run()
	st, ok := w.Nodes[2].(*Machine).Lookup("x")
	if !ok || st.State != Waiting || st.Voters != 2 {
		t.Errorf("status %+v, %v", st, ok)
	}
	w.vote(2, "x", false)
	w.Run()
	w.check("x")

	// f+1 votes alike are too few as well: the others do not pass them on.
	w.vote(0, "y", false)
	w.vote(1, "y", false)
	w.Run()
	if st, _ := w.Nodes[2].(*Machine).Lookup("y"); st.State != Waiting || st.Voters != 2 {
		t.Errorf("two votes: %+v", st)
	}
	w.vote(2, "y", true)
	w.Run()
	w.check("y")
}

// Random votes on several names at once, in random order, with duplicates and faulty
// nodes.
func TestRandomRuns(t *testing.T) {
	outcomes := map[bool]int{}
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 5))
		n := []int{1, 2, 3, 4, 4, 7, 7, 10}[r.IntN(8)]
		var down []bft.ID
		for range (n - 1) / 3 {
			down = append(down, bft.ID(r.IntN(n)))
		}
		w := newWorld(t, n, seed, down...)
		w.Rand, w.Twice = r, r.IntN(2) == 0
		votes := map[string]aba.Set{}
		for _, name := range []string{"a", "b", "c"} {
			for _, liar := range down {
				for to, node := range w.Nodes {
					if node == nil {
						continue
					}
					v := aba.Of(r.IntN(2) == 0)
					w.Send(liar, bft.ID(to), 0, Msg{Name: name, ABA: aba.Msg{Kind: aba.BVal, Values: v, First: true}})
					w.Send(liar, bft.ID(to), 0, Msg{Name: name, ABA: aba.Msg{Kind: aba.Aux, Values: v}})
					w.Send(liar, bft.ID(to), 0, Msg{Name: name, Cert: make([]byte, coin.SignatureSize)})
				}
			}
			mood := r.IntN(3)
			for id, node := range w.Nodes {
				if node != nil {
					v := mood == 1 || mood == 2 && r.IntN(2) == 0
					votes[name] |= aba.Of(v)
					w.vote(bft.ID(id), name, v)
				}
			}
		}
		w.Run()
		for name, voted := range votes {
			got := w.check(name).Value
			if !voted.Has(got) {
				t.Fatalf("seed %d: %q is decided %v, which no correct node voted", seed, name, got)
			}
			outcomes[got]++
		}
	}
	if outcomes[true] == 0 || outcomes[false] == 0 {
		t.Errorf("outcomes %v", outcomes)
	}
}

// Nodes crash at any moment and replay their journal. They continue without a second,
// different vote.
func TestRestart(t *testing.T) {
	for seed := range uint64(200) {
		w := newWorld(t, 4, seed)
		r := rand.New(rand.NewPCG(seed, 6))
		w.Rand = r
		for id := range bft.ID(4) {
			w.vote(id, "x", r.IntN(2) == 0)
		}
		for range 4 {
			w.RunSome(r.IntN(60))
			w.restart(bft.ID(r.IntN(4)))
		}
		w.Run()
		w.check("x")
	}
}

func (w *world) restart(at bft.ID) {
	w.t.Helper()
	m := New(w.config(at))
	for _, r := range w.results[at] {
		if _, err := m.Input(Known{r}); err != nil {
			w.t.Fatal(err)
		}
	}
	w.Nodes[at] = m
	decided := map[string]bool{}
	for _, e := range w.journal[at] {
		e, err := DecodeEntry(m.cfg.Quorum, e.Encode())
		if err != nil {
			w.t.Fatal(err)
		}
		step, err := m.Replay(e)
		if err != nil {
			w.t.Fatal(err)
		}
		for todo := []Step{step}; len(todo) > 0; todo = todo[1:] {
			for _, out := range todo[0].Out {
				if d, ok := out.(Decided); ok {
					decided[d.Name] = d.Value
				}
			}
			for _, env := range todo[0].Send { // peers have it already, or get it now
				todo = append(todo, m.Handle(at, env.Msg))
				for to := range bft.ID(w.n) {
					if to != at {
						w.Send(at, to, 0, env.Msg)
					}
				}
			}
		}
	}
	w.input(at, 0, Resume{})
	for name, v := range decided {
		w.input(at, 0, Signed{Name: name, Share: w.signers[at].Sign(coin.DecidedMessage(bft.Sum([]byte("test")), 1, name, v))})
	}
	for _, p := range w.heard[at] {
		w.Again(p)
	}
}

func TestVoteErrors(t *testing.T) {
	w := newWorld(t, 4, 1)
	m := w.Nodes[0].(*Machine)
	try := func(name string, v bool) error {
		_, err := m.Input(Vote{name, v})
		return err
	}
	for name, want := range map[string]error{
		"": ErrName, strings.Repeat("x", MaxName+1): ErrName, "a\nb": ErrName, "\xff": ErrName,
		strings.Repeat("x", MaxName): nil, "ja, ä ≠ b": nil,
	} {
		if err := try(name, true); !errors.Is(err, want) {
			t.Errorf("%q: %v, want %v", name, err, want)
		}
	}
	if err := try("x", true); err != nil {
		t.Fatal(err)
	}
	if err := try("x", true); err != nil {
		t.Errorf("the same vote again: %v", err)
	}
	if err := try("x", false); !errors.Is(err, ErrVoted) {
		t.Errorf("another vote: %v", err)
	}
	for i := range MaxVotes - 3 {
		if err := try(fmt.Sprint("name ", i), true); err != nil {
			t.Fatalf("vote %d: %v", i, err)
		}
	}
	if err := try("one more", true); !errors.Is(err, ErrTooMany) {
		t.Errorf("vote %d: %v", MaxVotes+1, err)
	}
	if _, err := m.Input(Prune{"x"}); !errors.Is(err, ErrUnknown) {
		t.Errorf("pruning what is open: %v", err)
	}
	for _, name := range []string{"x", "never voted on"} {
		if _, err := m.Input(Known{Result{Name: name, Value: true}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := try("x", false); !errors.Is(err, ErrVoted) {
		t.Errorf("another vote after the decision: %v", err)
	}
	if err := try("x", true); err != nil {
		t.Errorf("the same vote after the decision: %v", err)
	}
	if err := try("never voted on", true); !errors.Is(err, ErrDecided) {
		t.Errorf("a first vote after the decision: %v", err)
	}
	if _, err := m.Input(Prune{"x"}); err != nil {
		t.Errorf("prune: %v", err)
	}
}

// A late message does not open a pruned decision again.
func TestPrunedStaysClosed(t *testing.T) {
	m := newWorld(t, 4, 1).Nodes[0].(*Machine)
	must := func(in In) Step {
		t.Helper()
		s, err := m.Input(in)
		if err != nil {
			t.Fatalf("%T: %v", in, err)
		}
		return s
	}
	must(Known{Result{Name: "x", Value: true}})
	must(Prune{"x"})
	late := []Step{
		m.Handle(1, Msg{Name: "x", ABA: aba.Msg{Kind: aba.BVal, Values: aba.One}}),
		m.Handle(2, Msg{Name: "x", Cert: make([]byte, coin.SignatureSize)}),
		must(Certified{Result{Name: "x", Value: true}}), // the certifier was at it
		must(Known{Result{Name: "x", Value: true}}),     // a peer was asked
	}
	for i, s := range late {
		if len(s.Out)+len(s.Send)+len(s.Faults) > 0 {
			t.Errorf("%d: %+v", i, s)
		}
	}
	if _, err := m.Input(Vote{"x", true}); !errors.Is(err, ErrPruned) || !m.Pruned("x") || m.Pruned("y") {
		t.Errorf("a vote on what was pruned: %v", err)
	}
	if list, total := m.List(0, 10); total != 0 {
		t.Errorf("listed: %v", list)
	}
}

// However many names are decided, the memory is bounded, the next one can be voted on, and no old one
// again.
func TestOldDecisionsAreInTheArchive(t *testing.T) {
	w := newWorld(t, 4, 1)
	cfg := w.Nodes[0].(*Machine).cfg
	archive := map[string]Result{}
	cfg.Keep, cfg.Archive = 3, func(name string) (Result, bool) { r, ok := archive[name]; return r, ok }
	m := New(cfg)
	must := func(in In) Step {
		t.Helper()
		s, err := m.Input(in)
		if err != nil {
			t.Fatalf("%T: %v", in, err)
		}
		return s
	}
	must(Resume{})
	for i := range 2 * MaxNames {
		name := fmt.Sprint(i)
		must(Vote{name, true})
		for _, out := range must(Known{Result{Name: name, Value: true, Certificate: []byte("c")}}).Out {
			if c, ok := out.(Certified); ok {
				archive[name] = c.Result
			}
		}
	}
	if list, total := m.List(0, 10); total != 3 || len(m.done) != 3 || len(m.open) != 0 || list[2].Name != fmt.Sprint(2*MaxNames-1) {
		t.Errorf("in memory: %v", list)
	}
	if s := m.Handle(1, Msg{Name: "0", ABA: aba.Msg{Kind: aba.BVal, Values: aba.One}}); len(s.Out)+len(s.Send) > 0 || len(m.open) > 0 {
		t.Errorf("a late message: %+v", s)
	}
	if _, err := m.Input(Vote{"0", false}); !errors.Is(err, ErrVoted) {
		t.Errorf("another vote on an old decision: %v", err)
	}
	if st, known := m.Lookup("0"); !known || !st.Value || st.State != Done {
		t.Errorf("an old decision: %+v, %v", st, known)
	}
	archive["0"] = Result{Name: "0", Pruned: true}
	must(Prune{"0"})
	if _, err := m.Input(Vote{"0", true}); !errors.Is(err, ErrPruned) {
		t.Errorf("a vote on what was pruned: %v", err)
	}
}

// A node that floods the others with names takes the same bounded memory in every cluster,
// and does not keep others out.
func TestFloodOfNames(t *testing.T) {
	for _, n := range []int{4, 10} {
		w := newWorld(t, n, 1, 3)
		for i := range MaxNames + 1 {
			w.Send(3, 0, 0, Msg{Name: fmt.Sprint("flood ", i), ABA: aba.Msg{Kind: aba.BVal, Values: aba.One}})
		}
		w.Run()
		m := w.Nodes[0].(*Machine)
		if got := len(m.open); got != MaxNames {
			t.Errorf("n=%d: %d names are open, want %d", n, got, MaxNames)
		}
		for id := range bft.ID(n) {
			if id != 3 {
				w.vote(id, "serious", true)
			}
		}
		w.Run()
		w.check("serious")
	}
}

// A restart never refuses its own journal. A node that has opened as many names as it may can
// still speak of names that others have opened, and the journal has these first.
func TestRestartAfterAFlood(t *testing.T) {
	w := newWorld(t, 4, 1, 3)
	w.vote(1, "serious", true)
	w.Run()
	flood := func(name string) {
		w.Send(3, 0, 0, Msg{Name: name, ABA: aba.Msg{Kind: aba.BVal, Values: aba.One}})
		w.Run()
	}
	for i := range MaxNames {
		flood(fmt.Sprint("flood ", i))
	}
	flood("serious")
	byName := map[string][]Entry{} // a node has a journal for each name, and reads one after the other
	var names []string
	for _, e := range w.journal[0] {
		if byName[e.Name] == nil {
			names = append(names, e.Name)
		}
		byName[e.Name] = append(byName[e.Name], e)
	}
	w.journal[0] = nil
	for _, name := range names {
		w.journal[0] = append(w.journal[0], byName[name]...)
	}
	w.restart(0)
	for id := range bft.ID(3) {
		w.vote(id, "serious", true)
	}
	w.Run()
	w.check("serious")
}

// A node that has lost its store never votes again, because it may have voted before
// and nobody else need know. It still learns what the others decide.
func TestMute(t *testing.T) {
	w := newWorld(t, 4, 1)
	w.input(3, 0, Mute{})
	if s, err := w.Nodes[3].Input(Vote{"unheard", false}); !errors.Is(err, ErrSilent) || len(s.Send) > 0 {
		t.Errorf("a vote on what nobody has spoken of: %v", err)
	}
	for id := range bft.ID(3) {
		w.vote(id, "heard", true)
	}
	w.Run()
	if s, err := w.Nodes[3].Input(Vote{"heard", false}); !errors.Is(err, ErrSilent) || len(s.Send) > 0 {
		t.Errorf("a vote on what others have spoken of: %v", err)
	}
	if open := w.Nodes[3].(*Machine).Unfinished(); len(open) != 1 || open[0] != "heard" {
		t.Errorf("it asks for the outcome of %q", open)
	}
	w.input(3, 0, Known{w.results[0]["heard"]})
	if !w.check("heard").Value {
		t.Error("the decision went the other way")
	}
}

// A restored backup has the journal of an earlier time. The node has said more since then, so
// it says nothing that follows from this journal. Here it would send AUX for yes first, and
// AUX for no after the restore.
func TestMutedReplay(t *testing.T) {
	w := newWorld(t, 4, 1)
	w.vote(0, "x", true)
	bval := func(v aba.Set) Msg { return Msg{Name: "x", ABA: aba.Msg{Kind: aba.BVal, Values: v}} }
	for _, heard := range []struct {
		from bft.ID
		v    aba.Set
	}{{1, aba.One}, {3, aba.One}, {2, aba.Zero}, {3, aba.Zero}, {1, aba.Zero}} {
		w.Send(heard.from, 0, 0, bval(heard.v))
	}
	w.Run()
	m := New(w.config(0))
	if _, err := m.Input(Mute{}); err != nil {
		t.Fatal(err)
	}
	for _, e := range w.journal[0] {
		s, err := m.Replay(e)
		if err != nil {
			t.Fatal(err)
		}
		for _, said := range s.Send {
			t.Errorf("after a restore it says %+v", said.Msg.ABA)
		}
	}
	if open := m.Unfinished(); len(open) != 1 || open[0] != "x" {
		t.Errorf("it asks for the outcome of %q", open)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(Msg{Name: "x", ABA: aba.Msg{Kind: aba.BVal, Values: aba.One, First: true}}.Encode())
	f.Add(Msg{Name: "x", Cert: make([]byte, coin.SignatureSize)}.Encode())
	f.Fuzz(func(t *testing.T, data []byte) {
		m, err := Decode(data)
		if err != nil {
			return
		}
		if again, err := Decode(m.Encode()); err != nil || fmt.Sprint(again) != fmt.Sprint(m) {
			t.Fatalf("%+v came back as %+v: %v", m, again, err)
		}
	})
}
