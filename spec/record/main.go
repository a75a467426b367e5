// Command record runs the simulator, and prints what correct nodes did as Quint tests of
// history.qnt. It is a program so that package spec can build it with planted bugs.
package main

import (
	"flag"
	"fmt"
	"log"
	"maps"
	"slices"
	"strings"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/internal/sim"
	"abad/ledger"
	"abad/rbc"
)

func main() {
	o := sim.Defaults(0)
	flag.Uint64Var(&o.Seed, "seed", 0, "the first seed")
	flag.IntVar(&o.Nodes, "nodes", 4, "the number of nodes")
	flag.IntVar(&o.Epochs, "epochs", 3, "the number of blocks in a run")
	seeds := flag.Int("seeds", 1, "the number of seeds")
	flag.Parse()

	fmt.Printf("// seeds from %d\n", o.Seed)
	var all []*script
	for range *seeds {
		histories, failure, err := sim.Histories(o)
		if err != nil {
			log.Fatalf("%s: %v", o.Command(), err)
		}
		if failure != nil {
			fmt.Printf("// failure: %s --eras 1\n", o.Command())
		}
		for _, h := range histories {
			if h.Config.Rules >= 3 {
				all = append(all, transcribe(h, o.Seed))
			}
		}
		o.Seed++
	}

	// Quint is far slower than the simulator, so it gets few histories that show all that any shows.
	fmt.Println("module recorded {\n  import epoch.* from \"./epoch\"\n  import history.* from \"./history\"")
	headers, shown := 2, map[string]bool{}
	for len(all) > 0 {
		s := slices.MaxFunc(all, func(a, b *script) int { return len(a.shows)*len(b.events) - len(b.shows)*len(a.events) })
		fmt.Print(s)
		for _, seen := range s.headers {
			headers = max(headers, len(seen))
		}
		maps.Copy(shown, s.shows)
		all = slices.DeleteFunc(all, func(s *script) bool {
			maps.DeleteFunc(s.shows, func(sight string, _ bool) bool { return shown[sight] })
			return len(s.shows) == 0
		})
	}
	fmt.Printf("}\n// headers: %d\n// shown: %q\n", headers, slices.Sorted(maps.Keys(shown)))
}

// script is a history in the terms of the specification.
type script struct {
	*sim.History
	seed    uint64
	events  []string
	headers [][]bft.Hash    // by slot; the number of a header is its index plus 1
	heads   map[string]bool // the coins that are 1
	shows   map[string]bool
}

func (s *script) String() string {
	return fmt.Sprintf("  run seed%dNode%dEpoch%dTest = allowed(%d, Set(%s), [\n    %s])\n", s.seed, s.Config.Self, s.Epoch,
		s.Config.Self, strings.Join(slices.Sorted(maps.Keys(s.heads)), ", "), strings.Join(s.events, ",\n    "))
}

// transcribe translates a history. A journal only counts the node's messages to itself, and a step of the
// specification sends a set. So a second machine tells their order, and the specification checks the rest.
// A node that differs from this twin shows something new, so one such history is always chosen.
func transcribe(h *sim.History, seed uint64) *script {
	s := &script{History: h, seed: seed, headers: make([][]bft.Hash, h.Config.Quorum.All()), heads: map[string]bool{}, shows: map[string]bool{}}
	self, twin := h.Config.Self, acs.New(h.Config)
	s.headers[self] = []bft.Hash{{}} // for its proposal, which others may name first
	for _, t := range h.Turns {
		if i := slices.IndexFunc(t.Journal, func(e ledger.Entry) bool { return e.Kind == ledger.Propose }); i >= 0 {
			s.headers[self][0] = bft.Sum(t.Journal[i].Header)
		}
	}
	var own []acs.Msg
	heard, due, sent := 0, map[string]bool{}, map[string]bool{} // due has the twin's messages, and false for those that may wait
	take := func(input string, did acs.Step) {
		s.events = append(s.events, "Takes("+input+")")
		for _, out := range did.Out {
			if d, ok := out.(acs.Decided); ok {
				if by := twin.Slot(d.Slot).GivenUp; by.Has(d.Slot) && by.Len() == h.Config.Quorum.Wait() {
					s.shows["a skip with PASS"] = true
				}
			}
		}
		for _, e := range did.Send {
			due[s.part(e.Msg, e.To)] = e.Msg.ABA.Kind != aba.Decide && e.Msg.ABA.Kind != aba.Aux
			if e.To == bft.Everyone {
				own = append(own, e.Msg)
			}
		}
	}
	receive := func(from bft.ID, set ...acs.Msg) {
		var parts []string
		for _, m := range set {
			if m.RBC.Kind == rbc.Pass && from != self {
				s.shows["PASS of a peer"] = true
			}
			if m.ABA.Kind != aba.Share || h.Config.Signer.VerifyShare(from, h.Config.CoinName(m.Slot, m.ABA.Round), m.ABA.Share) == nil {
				parts = append(parts, s.part(m, self))
			}
		}
		did, _ := twin.HandleSet(from, slices.Clone(set))
		take(fmt.Sprintf("Receive({ sender: %d, parts: [%s] })", from, strings.Join(parts, ", ")), did)
	}
	input := func(text string, in acs.In) {
		did, _ := twin.Input(in) // the specification judges
		take(text, did)
	}
	said, before := map[string]bool{}, map[string]bool{} // the kinds of messages so far, and up to the last restart
	for _, t := range h.Turns {
		for _, e := range t.Journal {
			for ; heard < min(int(e.Heard), len(own)); heard++ {
				receive(self, own[heard])
			}
			switch e.Kind {
			case ledger.Messages:
				receive(e.Node, e.Set...)
			case ledger.Propose:
				input("Propose", acs.Propose{Header: e.Header})
			case ledger.Held:
				input(fmt.Sprintf("Held(%d)", e.Node), acs.Held{Slot: e.Node, Hash: e.Hash})
			case ledger.Timeout:
				input("TimedOut", acs.TimedOut{})
			default:
				log.Fatalf("seed %d: a journal entry of kind %d", seed, e.Kind)
			}
		}
		for ; heard < len(own); heard++ {
			receive(self, own[heard])
		}
		if t.Restarted {
			s.events, before = append(s.events, "Restarts"), maps.Clone(said)
			clear(sent)
		}
		var parts []string
		for _, e := range t.Sent {
			kind, part := e.Msg.Kind(), s.part(e.Msg, e.To)
			parts, sent[part], said[kind], s.shows[kind] = append(parts, part), true, true, true
			if _, expected := due[part]; !expected {
				s.shows["more than the twin"] = true
			}
			if t.Restarted && before[kind] {
				s.shows[kind+" again"] = true
			} else if !t.Restarted && len(before) > 0 {
				s.shows[kind+" after a restart"] = true
			}
		}
		for part, now := range due {
			if now && !sent[part] {
				s.shows["less than the twin"] = true
			}
		}
		s.events = append(s.events, "Sends(Set("+strings.Join(parts, ", ")+"))")
	}
	return s
}

// part returns a message to dest as a Part of the specification.
func (s *script) part(m acs.Msg, dest bft.ID) string {
	r, v, text := m.ABA.Round, int(m.ABA.Values>>1), ""
	switch m.RBC.Kind {
	case rbc.Val:
		text = fmt.Sprintf("Val(%d)", s.header(m.Slot, bft.Sum(m.RBC.Payload)))
	case rbc.Echo:
		text = fmt.Sprintf("Echo(%d)", s.header(m.Slot, m.RBC.Hash))
	case rbc.Nothing:
		text = "Nothing"
	case rbc.Pass:
		text = "Pass"
	case rbc.Ready:
		text = fmt.Sprintf("Ready({ h: %d, first: %v })", s.header(m.Slot, m.RBC.Hash), m.First)
	case rbc.Fetch:
		text = fmt.Sprintf("Fetch({ h: %d, dest: %d })", s.header(m.Slot, m.RBC.Hash), dest)
	case rbc.Found:
		text = fmt.Sprintf("Found({ h: %d, dest: %d })", s.header(m.Slot, bft.Sum(m.RBC.Payload)), dest)
	}
	switch m.ABA.Kind {
	case aba.BVal:
		text = fmt.Sprintf("BVal({ r: %d, v: %d })", r, v)
	case aba.Aux:
		text = fmt.Sprintf("Aux({ r: %d, v: %d })", r, v)
	case aba.Conf:
		text = fmt.Sprintf("Conf({ r: %d, vs: Set(%s) })", r, strings.Trim(m.ABA.Values.String(), "{}"))
	case aba.Share:
		if text = fmt.Sprintf("Share(%d)", r); s.Toss(m.Slot, r) {
			s.heads[fmt.Sprintf("(%d, %d)", m.Slot, r)] = true
		}
	case aba.Decide:
		text = fmt.Sprintf("Decide(%d)", v)
	}
	return fmt.Sprintf("{ slot: %d, msg: %s }", m.Slot, text)
}

func (s *script) header(slot bft.ID, h bft.Hash) int {
	if !slices.Contains(s.headers[slot], h) {
		s.headers[slot] = append(s.headers[slot], h)
	}
	return slices.Index(s.headers[slot], h) + 1
}
