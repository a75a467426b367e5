package spec

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
	"abad/rbc"
)

// cluster is the real code in the place of a trace's correct nodes.
type cluster struct {
	trace
	quorum   bft.Quorum
	signers  []coin.Signer
	machines []*acs.Machine
	flight   map[packet]acs.Msg
	seen     []map[bft.ID]bft.Hash  // by node and slot
	opened   map[[2]bft.ID][]string // by node and slot, the order of the proposer's first VAL, ECHO and PASS
	met      map[string]bool        // which of [sights] and [passSights] the real code has shown
}

type packet struct {
	from, to bft.ID
	msg      string
}

// done stands for the step in which [acs.Machine.Done] becomes true.
type done struct{}

// replay gives the inputs of a trace to the real code, and compares what it does in each step. It
// adds to met what the trace has exercised.
func replay(tr trace, met map[string]bool) error {
	nodes, rules := len(tr.Setup.Faulty)+len(tr.Setup.Correct), bft.Rules(3)
	if tr.frozen {
		rules = 2
	}
	q, err := bft.NewQuorum(nodes)
	if err != nil {
		return err
	}
	if len(tr.Steps) == 0 {
		return errors.New("the trace has no steps")
	}
	var suspects bft.IDSet
	for _, id := range tr.Setup.Suspects {
		if !q.Valid(id) {
			return fmt.Errorf("there is no slot %d to suspect", id)
		}
		suspects.Add(id)
	}
	c := cluster{trace: tr, quorum: q, signers: cointest.Signers(nodes, q.Amplify(), 1), flight: map[packet]acs.Msg{}, opened: map[[2]bft.ID][]string{}, met: met}
	c.machines, c.seen = make([]*acs.Machine, nodes), make([]map[bft.ID]bft.Hash, nodes)
	for id := range q.IDs() {
		if !c.faulty(id) {
			c.seen[id] = map[bft.ID]bft.Hash{}
			c.machines[id] = acs.New(acs.Config{Quorum: q, Self: id, Rules: rules, Bench: suspects, Signer: c.signers[id], CoinName: c.coinName})
		}
	}
	for i, s := range tr.Steps {
		if err := c.take(s, i); err != nil {
			return fmt.Errorf("step %d, node %d takes %s: %w", i+1, s.Node, s.Input.Tag, err)
		}
	}
	if len(c.flight) > 0 {
		return fmt.Errorf("the trace is cut short: %d messages are in flight", len(c.flight))
	}
	for _, m := range c.machines {
		for id := range q.IDs() {
			if m != nil && !m.Slot(id).Decided {
				return fmt.Errorf("the trace is cut short: slot %d is not decided", id)
			}
			if m != nil && m.Slot(id).GivenUp.Has(id) && slices.ContainsFunc(c.machines, func(o *acs.Machine) bool { return o != nil && o.Slot(id).Seen }) {
				met["PASS to one node, VAL to another"] = true
			}
		}
	}
	met[fmt.Sprint(nodes, " nodes")] = true
	for _, rule := range tr.Rules {
		met[rule] = true
	}
	return nil
}

func (c *cluster) faulty(id bft.ID) bool { return slices.Contains(c.Setup.Faulty, id) }

// coinName finds a name whose coin is the one in the trace.
func (c *cluster) coinName(slot bft.ID, round uint32) []byte {
	want := slices.Contains(c.Setup.Heads, [2]int{int(slot), int(round)})
	for try := 0; ; try++ {
		name := fmt.Appendf(nil, "slot %d, round %d, try %d", slot, round, try)
		var shares []coin.Share
		for id := range bft.ID(c.quorum.Amplify()) {
			shares = append(shares, coin.Share{From: id, Sig: c.signers[id].Sign(name)})
		}
		sig, err := c.signers[0].Combine(name, shares)
		if err != nil {
			panic(err)
		}
		if coin.Bit(sig) == want {
			return name
		}
	}
}

func (c *cluster) take(s step, number int) error {
	if !c.quorum.Valid(s.Node) || c.machines[s.Node] == nil {
		return errors.New("that is no correct node")
	}
	m := c.machines[s.Node]
	wasDone := m.Done()
	did, err := c.input(m, s, number)
	if err != nil {
		return err
	}
	for _, f := range did.Faults {
		if !c.faulty(f.Peer) {
			return fmt.Errorf("it blames the correct node %d: %w", f.Peer, f.Why)
		}
	}

	var got, want []string
	for _, e := range did.Send {
		got = append(got, describe(e))
		c.met["send "+e.Msg.Kind()] = true
		for to := range c.quorum.IDs() {
			if c.machines[to] != nil && (e.To == to || e.To == bft.Everyone) {
				c.flight[packet{s.Node, to, describe(e)}] = e.Msg
			}
		}
	}
	for _, out := range did.Out {
		got = append(got, show(out))
		c.met[fmt.Sprintf("%T", out)] = true
		switch out := out.(type) {
		case acs.Seen:
			c.seen[s.Node][out.Slot] = out.Hash
		case acs.Decided:
			c.met[outcome(slices.Contains(c.Setup.Suspects, out.Slot), out.Accepted)] = true
			if slot := m.Slot(out.Slot); slot.Unanimous && slot.Rounds == 1 && slot.Aux.Len() > 0 {
				c.met["decide before round 0 ends"] = true
			}
			if by := m.Slot(out.Slot).GivenUp; by.Has(out.Slot) && by.Len() == c.quorum.Wait() {
				c.met[skipWithPass(c.faulty(out.Slot))] = true
			}
		}
	}
	c.noteLatePass(m, s)
	if m.Done() != wasDone {
		got = append(got, show(done{}))
		c.met["done"] = true
	}
	for _, p := range s.Sent {
		e, err := c.envelope(s.Node, p)
		if err != nil {
			return err
		}
		want = append(want, describe(e))
	}
	for _, v := range s.Outputs {
		out, err := output(v)
		if err != nil {
			return err
		}
		want = append(want, show(out))
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		return fmt.Errorf("the code and the specification differ\n\tcode:          %q\n\tspecification: %q", got, want)
	}
	return nil
}

// noteLatePass notes when it matters that a PASS after VAL is ignored: it would have skipped the slot.
func (c *cluster) noteLatePass(m *acs.Machine, s step) {
	for _, p := range s.Input.Value.Parts {
		key, tag := [2]bft.ID{s.Node, p.Slot}, p.Msg.Tag
		if p.Slot == s.Input.Value.Sender && (tag == "Val" || tag == "Echo" || tag == "Pass") && !slices.Contains(c.opened[key], tag) {
			c.opened[key] = append(c.opened[key], tag)
		}
		if order := c.opened[key]; len(order) >= 2 && order[0] == "Val" && order[1] == "Pass" {
			if slot := m.Slot(p.Slot); !slot.Decided && slot.GivenUp.Len() == c.quorum.Wait()-1 {
				c.met["no skip with PASS after VAL"] = true
			}
		}
	}
}

func (c *cluster) input(m *acs.Machine, s step, number int) (acs.Step, error) {
	in := s.Input.Value
	switch slot := bft.ID(in.N); s.Input.Tag {
	case "Propose":
		return m.Input(acs.Propose{Header: header(s.Node, 1)})
	case "Held":
		return m.Input(acs.Held{Slot: slot, Hash: c.seen[s.Node][slot]})
	case "Reject":
		return m.Input(acs.Reject{Slot: slot})
	case "TimedOut":
		return m.Input(acs.TimedOut{})
	case "Receive":
		var set acs.Set
		for _, p := range in.Parts {
			e, err := c.envelope(in.Sender, p)
			if err != nil {
				return acs.Step{}, err
			}
			if c.faulty(in.Sender) {
				e.Msg.ABA.First = isZeroVote(e.Msg) && number%2 == 0
				set = append(set, e.Msg)
				continue
			}
			key := packet{in.Sender, s.Node, describe(e)}
			msg, ok := c.flight[key]
			if !ok {
				return acs.Step{}, fmt.Errorf("node %d has no %s in flight", in.Sender, key.msg)
			}
			delete(c.flight, key)
			set = append(set, msg)
		}
		if err := set.Check(c.quorum); err != nil {
			return acs.Step{}, err
		}
		did, _ := m.HandleSet(in.Sender, set)
		return did, nil
	}
	return acs.Step{}, errors.New("unknown input")
}

func header(slot bft.ID, h int) []byte { return fmt.Appendf(nil, "header %d of node %d", h, slot) }

// envelope returns the real message for one of the specification.
func (c *cluster) envelope(from bft.ID, p part) (bft.Envelope[acs.Msg], error) {
	e := bft.Envelope[acs.Msg]{To: bft.Everyone, Msg: acs.Msg{Slot: p.Slot}}
	if !c.quorum.Valid(from) {
		return e, fmt.Errorf("there is no node %d", from)
	}
	switch a := p.Msg.Value; p.Msg.Tag {
	case "Val":
		e.Msg.RBC = rbc.Msg{Kind: rbc.Val, Payload: header(p.Slot, a.N)}
	case "Echo":
		e.Msg.RBC = rbc.Msg{Kind: rbc.Echo, Hash: bft.Sum(header(p.Slot, a.N))}
	case "Nothing":
		e.Msg.RBC = rbc.Msg{Kind: rbc.Nothing}
	case "Pass":
		e.Msg.RBC = rbc.Msg{Kind: rbc.Pass}
	case "Ready":
		e.Msg.RBC, e.Msg.First = rbc.Msg{Kind: rbc.Ready, Hash: bft.Sum(header(p.Slot, a.H))}, a.First
	case "Fetch":
		e.To, e.Msg.RBC = a.Dest, rbc.Msg{Kind: rbc.Fetch, Hash: bft.Sum(header(p.Slot, a.H))}
	case "Found":
		e.To, e.Msg.RBC = a.Dest, rbc.Msg{Kind: rbc.Found, Payload: header(p.Slot, a.H)}
	case "BVal":
		e.Msg.ABA = aba.Msg{Kind: aba.BVal, Round: uint32(a.R), Values: aba.Of(a.V == 1)}
	case "Aux":
		e.Msg.ABA = aba.Msg{Kind: aba.Aux, Round: uint32(a.R), Values: aba.Of(a.V == 1)}
	case "Conf":
		e.Msg.ABA = aba.Msg{Kind: aba.Conf, Round: uint32(a.R)}
		for _, v := range a.Vs {
			e.Msg.ABA.Values |= aba.Of(v == 1)
		}
	case "Share":
		e.Msg.ABA = aba.Msg{Kind: aba.Share, Round: uint32(a.N), Share: c.signers[from].Sign(c.coinName(p.Slot, uint32(a.N)))}
	case "Decide":
		e.Msg.ABA = aba.Msg{Kind: aba.Decide, Values: aba.Of(a.N == 1)}
	default:
		return e, fmt.Errorf("unknown message %q", p.Msg.Tag)
	}
	return e, nil
}

// output returns the real output for one of the specification.
func output(v variant) (any, error) {
	switch a := v.Value; v.Tag {
	case "Seen":
		return acs.Seen{Slot: a.Slot, Hash: bft.Sum(header(a.Slot, a.H)), Header: header(a.Slot, a.H)}, nil
	case "Delivered":
		return acs.Delivered{Slot: a.Slot, Header: header(a.Slot, a.H)}, nil
	case "Decided":
		return acs.Decided{Slot: a.Slot, Accepted: a.V == 1}, nil
	case "StartTimeout":
		return acs.StartTimeout{}, nil
	case "Complete":
		return acs.Complete{}, nil
	case "Done":
		return done{}, nil
	}
	return nil, fmt.Errorf("unknown output %q", v.Tag)
}

func show(out any) string {
	switch out := out.(type) {
	case acs.Seen:
		return fmt.Sprintf("Seen in slot %d: %s, %s", out.Slot, out.Header, out.Hash.Short())
	case acs.Delivered:
		return fmt.Sprintf("Delivered in slot %d: %s", out.Slot, out.Header)
	}
	return fmt.Sprintf("%T%+v", out, out)
}

// isZeroVote reports whether m is BVAL(0,0). The specification leaves out its First, which must have
// no effect in a slot. So it is not compared, but the real code does get it, either way.
func isZeroVote(m acs.Msg) bool {
	return m.ABA.Kind == aba.BVal && m.ABA.Round == 0 && m.ABA.Values == aba.Zero
}

// describe returns all that is compared of a message.
func describe(e bft.Envelope[acs.Msg]) string {
	m := e.Msg
	text := fmt.Sprintf("%s in slot %d", m.Kind(), m.Slot)
	if e.To != bft.Everyone {
		text += fmt.Sprintf(" to node %d", e.To)
	}
	if m.First || m.ABA.First && !isZeroVote(m) {
		text += ", first"
	}
	if m.RBC.Kind != 0 {
		return fmt.Sprintf("%s: %s %s", text, m.RBC.Hash.Short(), m.RBC.Payload)
	}
	return fmt.Sprintf("%s: round %d, %v %.4x", text, m.ABA.Round, m.ABA.Values, m.ABA.Share)
}

func outcome(suspected, in bool) string { return fmt.Sprintf("suspected: %v, in: %v", suspected, in) }

// sights is what the real code must show under every protocol version.
var sights = []string{
	"send VAL", "send ECHO", "send READY", "send FETCH", "send FOUND", "send BVAL", "send AUX", "send CONF", "send SHARE", "send DECIDE",
	"acs.Seen", "acs.Delivered", "acs.Decided", "acs.StartTimeout", "acs.Complete", "done", "decide before round 0 ends",
	outcome(false, false), outcome(false, true),
}

func skipWithPass(faulty bool) string { return fmt.Sprintf("skip with PASS, faulty: %v", faulty) }

// passSights is what it must also show under version 3.
var passSights = []string{"send PASS", "PASS to one node, VAL to another", "no skip with PASS after VAL", skipWithPass(false), skipWithPass(true)}

// unmet returns the rules of the specification and the sights that no trace has exercised.
func unmet(spec string, met map[string]bool) []string {
	return without(slices.Concat(names(spec, `"([^"]*)"`), sights, passSights), met)
}

func without(wanted []string, met map[string]bool) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return met[name] })
}

// replayAll returns what the traces have exercised.
func replayAll(t *testing.T, traces []trace) map[string]bool {
	met, steps := map[string]bool{}, 0
	for _, tr := range traces {
		if err := replay(tr, met); err != nil {
			t.Fatalf("%s: %v", tr.Name, err)
		}
		steps += len(tr.Steps)
	}
	t.Logf("%d traces, %d steps", len(traces), steps)
	return met
}

func TestKeptTraces(t *testing.T) {
	met := replayAll(t, keptTraces(t))
	if !met["4 nodes"] || !met["7 nodes"] {
		t.Error("there must be traces of 4 and of 7 nodes")
	}
	spec := readFile(t, specFile)
	if missing := unmet(spec, met); len(missing) > 0 {
		t.Errorf("no trace exercises %q", missing)
	}
	if !slices.Contains(unmet(spec, nil), "decide by unanimity") {
		t.Error("the names of the rules are not found in the specification")
	}
}

func TestFrozenTraces(t *testing.T) {
	met := replayAll(t, frozenTraces(t))
	if missing := without(sights, met); len(missing) > 0 || !met[outcome(true, false)] || !met[outcome(true, true)] {
		t.Errorf("no trace exercises %q, or suspects that are in and out", missing)
	}
}

func TestDamagedTracesAreRefused(t *testing.T) {
	whole := keptTraces(t)[0]
	first := func(tr *trace, is func(step) bool) *step { return &tr.Steps[slices.IndexFunc(tr.Steps, is)] }
	sends := func(s step) bool { return len(s.Sent) > 0 }
	emits := func(s step) bool { return len(s.Outputs) > 0 }
	receives := func(s step) bool {
		return s.Input.Tag == "Receive" && slices.Contains(whole.Setup.Correct, s.Input.Value.Sender)
	}
	for _, c := range []struct {
		what   string
		damage func(*trace)
		want   string
	}{
		{"no steps", func(tr *trace) { tr.Steps = nil }, "no steps"},
		{"one step", func(tr *trace) { tr.Steps = tr.Steps[:1] }, "cut short"},
		{"half of the steps", func(tr *trace) { tr.Steps = tr.Steps[:len(tr.Steps)/2] }, "cut short"},
		{"a message less", func(tr *trace) { first(tr, sends).Sent = nil }, "differ"},
		{"an output less", func(tr *trace) { first(tr, emits).Outputs = nil }, "differ"},
		{"an output more", func(tr *trace) { tr.Steps[0].Outputs = []variant{{Tag: "Complete"}} }, "differ"},
		{"a message before it is sent", func(tr *trace) { tr.Steps[0] = *first(tr, receives) }, "in flight"},
		{"an unknown node", func(tr *trace) { tr.Steps[0].Node = 4 }, "no correct node"},
		{"an unknown sender", func(tr *trace) { first(tr, receives).Input.Value.Sender = -1 }, "no node -1"},
		{"an unknown suspect", func(tr *trace) { tr.Setup.Suspects = []bft.ID{4} }, "no slot 4"},
		{"an unknown input", func(tr *trace) { tr.Steps[0].Input.Tag = "Crash" }, "unknown input"},
		{"an unknown message", func(tr *trace) { tr.Steps[0].Sent = []part{{}} }, "unknown message"},
		{"an unknown output", func(tr *trace) { tr.Steps[0].Outputs = []variant{{}} }, "unknown output"},
	} {
		tr := whole
		tr.Steps = slices.Clone(tr.Steps)
		c.damage(&tr)
		wantError(t, c.what, replay(tr, map[string]bool{}), c.want)
	}
}
