package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/internal/node/signer"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
	"abad/internal/testing/statetest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// voter is a node that does not run. The test plays its driver and its certifier.
type voter struct {
	*Node
	t         *testing.T
	conf      Config
	writes    int        // the disk fails at the last of so many; 0: never
	badShares int        // how often the certifier has found some
	again     []incident // what the store does not have, and comes again after a restart
}

// incident is something that happens to a voter. do reports whether it was news.
type incident struct {
	do        func(*voter) bool
	journaled bool // the store has it after the next sync
}

func newVoter(t *testing.T, conf Config) *voter {
	v := &voter{t: t, conf: conf}
	v.conf.Dir, v.conf.Observers.Journal = testnet.StoreDir(t), v
	v.conf.BeforeWrite(func() error {
		if v.writes--; v.writes == 0 {
			return errors.New("the disk fails")
		}
		return nil
	})
	v.restart()
	t.Cleanup(func() { v.store.Close() })
	for id := range v.peers.Others() {
		v.driver.answered(id, replica.Answer{})
	}
	return v
}

// Observe hears of each sync of the journal.
func (v *voter) Observe(float64) {
	v.again = slices.DeleteFunc(v.again, func(i incident) bool { return i.journaled })
}

// restart makes the node anew. Opening a store takes long, so one that has not failed stays open.
func (v *voter) restart() {
	var err error
	switch v.writes = 0; {
	case v.Node != nil && v.store.Err() == nil:
		v.Node = &Node{config: v.config, quorum: v.quorum, store: v.store}
		err = v.build()
	case v.Node != nil:
		v.store.Close() // returns the failure
		fallthrough
	default:
		v.Node, err = New(v.conf)
	}
	if err != nil {
		v.t.Fatal(err)
	}
	for _, i := range slices.Clone(v.again) {
		i.do(v)
	}
}

// call calls a method of the node that needs the driver, and reports whether it has succeeded.
func (v *voter) call(method func(context.Context) error) bool {
	done := make(chan error)
	go func() { done <- method(v.t.Context()) }()
	for {
		select {
		case look := <-v.driver.calls:
			look()
		case err := <-done:
			return err == nil
		}
	}
}

// settle ends the tick, and does the work of the certifier.
func (v *voter) settle() error {
	var jobs []signer.Job
	for d := v.driver; ; jobs = jobs[1:] {
		err := cmp.Or(d.finishTick(), v.store.Err())
		if jobs = append(jobs, d.signer.TakeJobs()...); err != nil || len(jobs) == 0 {
			return err
		}
		if err := jobs[0](v.t.Context()); err != nil {
			return err
		}
		in := <-d.decisionInputs
		if _, bad := in.(decision.BadShares); bad {
			v.badShares++
		}
		d.decider.Inform(in)
	}
}

// verdicts is what a node says about its decisions, to clients and to peers.
type verdicts struct {
	status       map[string]decision.Status
	stored       map[string]decision.Result
	served       map[string][]byte
	open, asked  []string // sorted, since a restart finds them in the order of their journals
	newest, kept []string // of the results, in the store and in memory
}

func (v *voter) verdicts(names []string) verdicts {
	d, m := v.driver.decider, v.driver.replica.Decisions()
	o := verdicts{status: map[string]decision.Status{}, stored: map[string]decision.Result{}, served: map[string][]byte{}}
	for _, name := range names {
		o.status[name], _ = m.Lookup(name)
		o.stored[name], _ = d.StoredResult(name)
		o.served[name], _ = v.answer(v.t.Context(), 0, wire.AskDecided, []byte(name))
	}
	list, _ := m.List(0, 2*decision.MaxNames)
	for _, st := range list {
		if st.Certificate == nil {
			o.open = append(o.open, st.Name)
		} else {
			o.kept = append(o.kept, st.Name)
		}
	}
	slices.Sort(o.open)
	o.asked = slices.Sorted(slices.Values(d.Wanted()))

	next, last, open := *inside[uint64](d, "next"), *inside[uint64](d, "newest.last"), *inside[map[string]uint64](d, "journals")
	journals := map[string]uint64{}
	for _, topic := range v.store.Epochs() {
		err := v.store.Journal(topic, func(data []byte) error {
			e, err := decision.DecodeEntry(v.quorum, data)
			if journals[e.Name] = topic; topic >= next || !slices.Contains(o.open, e.Name) {
				v.t.Fatalf("%q has journal %d, the next is %d, and %q are open", e.Name, topic, next, o.open)
			}
			return err
		})
		if err != nil {
			v.t.Fatal(err)
		}
	}
	var stored uint64
	for _, r := range o.stored {
		stored = max(stored, r.Number)
	}
	if o.newest = d.NewestResults(); stored > last || !maps.Equal(journals, open) {
		v.t.Fatalf("the store has journals %v and result %d, the node %v and %d", journals, stored, open, last)
	}
	return o
}

// diffVoters compares all that two nodes know of decisions.
func diffVoters(ran, restored *voter, names []string, pruned bool) string {
	ignore := []string{"outcomes.Decider.protocol",
		// These belong to others, or to one process.
		"outcomes.Decider.peers", "outcomes.Decider.replica", "outcomes.Decider.store", "outcomes.Decider.changed",
		// Numbers that are free are used again. [voter.verdicts] checks them against the store.
		"outcomes.Decider.journals", "outcomes.Decider.next", "decision.Result.Number",
		// Its pages begin anywhere. Their names are compared in verdicts.
		"outcomes.Decider.newest",
		// The order of these depends on what came first. They are compared in verdicts, named and from.
		"outcomes.Decider.pending", "decision.Machine.open", "decision.tally.shares",
	}
	a, b := ran.verdicts(names), restored.verdicts(names)
	switch {
	case ran.keys.Rules == 0: // the store does not know which results are the newest
		ignore = append(ignore, "decision.Machine.done", "decision.Machine.order", "node.verdicts.kept", "node.verdicts.newest")
	case pruned: // only a restart fills the gap with an older result
		ignore = append(ignore, "decision.Machine.done", "decision.Machine.order")
		b.kept = b.kept[max(0, len(b.kept)-len(a.kept)):]
		b.newest = b.newest[max(0, len(b.newest)-len(a.newest)):]
	}
	return cmp.Or(
		statetest.Diff(ran.driver.replica.Decisions(), restored.driver.replica.Decisions(), ignore...),
		statetest.Diff(ran.driver.decider, restored.driver.decider, ignore...),
		statetest.Diff(a, b, ignore...))
}

// Two nodes hear the same, from peers that say anything. One is restarted again and again, also between two writes.
func TestRestoredEqualsRanThroughDecisions(t *testing.T) {
	tier.Slow(t)
	group, secrets, err := coin.Deal(4, 2, rand.NewChaCha8([32]byte{}))
	if err != nil {
		t.Fatal(err)
	}
	keys := make([]*coin.Key, len(secrets))
	for i, secret := range secrets {
		if keys[i], err = coin.NewKey(group, secret); err != nil {
			t.Fatal(err)
		}
	}
	conf := newCluster(t, 4).confs[0]
	conf.CoinKey, conf.Log = keys[0], slog.New(slog.DiscardHandler)
	reached := map[string]bool{}
	for seed := range uint64(4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { restoreDecisions(t, conf, keys, seed, reached) })
	}
	for _, want := range []string{"a coin", "a late vote", "a bad share", "a flood", "a result in the archive", "a crash", "a crash while pruning", "a lost store"} {
		if !reached[want] {
			t.Errorf("no restart with %s", want)
		}
	}
}

func restoreDecisions(t *testing.T, conf Config, keys []*coin.Key, seed uint64, reached map[string]bool) {
	r := rand.New(rand.NewPCG(seed, 1))
	conf.hooks.decisions, conf.Rules, conf.First = 1+r.IntN(3), bft.Rules(min(seed%4, 1)), seed%4 != 3
	ran, restored := newVoter(t, conf), newVoter(t, conf)
	m := ran.driver.replica.Decisions()
	var names []string
	pruned, crashes, heard := false, 0, map[string]bool{}

	// happen reports whether the disk has failed. What returns to its caller must be durable, and does not come again.
	happen := func(do func(*voter) bool, comesAgain func(news bool) (incident, bool)) (crashed bool) {
		news := do(ran)
		if comesAgain != nil {
			if i, ok := comesAgain(news); ok {
				restored.again = append(restored.again, i)
			}
		}
		do(restored)
		err := restored.settle()
		if crashed = restored.store.Err() != nil; crashed {
			restored.restart()
			do(restored)
			err = restored.settle()
		}
		if err := errors.Join(err, ran.settle()); err != nil {
			t.Fatal(err)
		}
		reached["a crash"] = reached["a crash"] || crashed
		return crashed
	}
	say := func(from bft.ID, msg decision.Msg) {
		do := func(v *voter) bool { return v.driver.decider.Handle(from, msg.Encode()) }
		happen(do, func(news bool) (incident, bool) {
			_, taken := m.Lookup(msg.Name)
			key := fmt.Sprint(from, msg)
			first := taken && !heard[key] // a repeat could hide a gap in the journal
			heard[key] = heard[key] || taken
			return incident{do, news && msg.Cert == nil}, first
		})
	}
	if seed%4 == 2 {
		for i := range decision.MaxNames + 1 {
			say(3, decision.Msg{Name: fmt.Sprint("flood ", i), ABA: aba.Msg{Kind: aba.BVal, Values: aba.One}})
		}
	}
	for step := range 150 {
		if step%15 == 0 {
			names = append(names, fmt.Sprintf("%x", r.Uint32()))
		}
		name := names[max(0, len(names)-1-r.IntN(2)*r.IntN(4))]
		st, _ := m.Lookup(name)
		value := name[0]%2 == 0 != (r.IntN(8) == 0)
		decided := ran.Outcomes.DecidedMessage(name, value)
		if crashes < 2 && r.IntN(60) == 0 {
			restored.writes, crashes = 1+r.IntN(3), crashes+1
		}
		late := name[2]%3 == 0 // this node votes only when the others have decided
		switch what := r.IntN(16); {
		case (what < 2 || what < 8 && st.Vote == aba.None && st.Certificate == nil) && (!late || st.State == decision.Done):
			do := func(v *voter) bool {
				return v.call(func(ctx context.Context) error { return v.Outcomes.Vote(ctx, name, value) })
			}
			happen(do, nil)
		case what == 2:
			for _, from := range r.Perm(3)[:1+r.IntN(2)] {
				say(bft.ID(1+from), decision.Msg{Name: name, Cert: keys[1+from*r.IntN(2)].Sign(decided)})
			}
		case what == 3 && r.IntN(2) == 0:
			result := decision.Result{Name: name, Value: value, Certificate: []byte("from a peer"), Era: 1}
			happen(func(v *voter) bool { return v.driver.decider.Input(decision.Known{Result: result}) == nil }, nil)
		case what == 3:
			name := names[r.IntN(len(names))]
			if st, _ := m.Lookup(name); st.Certificate != nil && !pruned {
				restored.writes, pruned = 2, true
			}
			crashed := happen(func(v *voter) bool {
				return v.call(func(ctx context.Context) error { return v.Outcomes.PruneDecision(ctx, name) })
			}, nil)
			reached["a crash while pruning"] = reached["a crash while pruning"] || crashed && m.Pruned(name)
		default:
			round := uint32(max(0, st.Rounds-1+[]int{0, 0, 0, 0, 0, 0, -1, 1, 1 << 20}[r.IntN(9)]))
			if name[1]%2 == 0 { // against the coin, so that it takes many rounds
				value = !aba.Constant(true, round)
			}
			for kind := aba.BVal; kind <= aba.Decide; kind++ {
				for from := bft.ID(1); from < 4; from++ {
					msg := aba.Msg{Kind: kind, Round: round, Values: aba.Of(value != (r.IntN(10) == 0))}
					switch {
					case r.IntN(5) == 0, kind == aba.Decide && what != 4 && !late:
						continue
					case kind == aba.BVal:
						msg.First = round == 0 && r.IntN(4) > 0
					case kind == aba.Share && aba.Random(round):
						signer := keys[cmp.Or(bft.ID(r.IntN(2)*r.IntN(4)), from)]
						msg.Values, msg.Share = aba.None, signer.Sign(coin.DecisionMessage(conf.Cluster, 1, name, round))
					case kind == aba.Decide:
						msg.Round = 0
					}
					if msg.Check() == nil {
						say(from, decision.Msg{Name: name, ABA: msg})
					}
				}
			}
		}
		if r.IntN(8) > 0 {
			continue
		}
		before := diffVoters(ran, restored, names, pruned)
		restored.badShares = 0
		restored.restart()
		if err := restored.settle(); err != nil {
			t.Fatal(err)
		}
		reached["a bad share"] = reached["a bad share"] || restored.badShares > 0
		if after := diffVoters(ran, restored, names, pruned); before+after != "" {
			t.Fatalf("step %d, going on:\n%s\nrestored:\n%s", step, before, after)
		}
		o := ran.verdicts(names)
		for name, st := range o.status {
			reached["a late vote"] = reached["a late vote"] || name[2]%3 == 0 && st.Vote != aba.None && st.Certificate == nil
			reached["a coin"] = reached["a coin"] || st.Coins > 0 && st.Certificate == nil
			reached["a result in the archive"] = reached["a result in the archive"] || st.Certificate != nil && !slices.Contains(o.kept, name)
		}
		reached["a flood"] = reached["a flood"] || len(o.open) >= decision.MaxNames
		reached["a lost store"] = reached["a lost store"] || ran.driver.replica.Past().Silent > 0 && len(o.open) > 0
	}
}
