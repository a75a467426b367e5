package exhaust

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"abad/aba"
	"abad/acs"
	"abad/internal/testing/tier"
)

// These tests sample what the searches of the slot assume, and cannot check themselves.

// slotSample returns a random part of the slot, with more in it than a search could take.
func slotSample(r *rand.Rand) slotModel {
	coin := func() bool { return r.IntN(2) == 0 }
	model := slotModel{proposer: slotFaulty * r.IntN(2), round: r.IntN(4) - 1, suspected: coin(), decides: coin(), lateSelf: coin()}
	model.v3 = !model.suspected && coin()
	if model.round == noRound || model.round == 0 && coin() {
		model.headers, model.retrieval = 2, true
	}
	return model
}

// One node is explored for all that are its twins.
func TestTwinsSayTheSame(t *testing.T) {
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 2))
		model, self := slotSample(r), 1+r.IntN(2)
		if !model.twins(self) {
			continue
		}
		a, b := model.node(self-1), model.node(self)
		for range 3 * len(a.Events) {
			e := r.IntN(len(a.Events))
			if one, other := a.Deliver(a.Start, e), b.Deliver(b.Start, e); one != other {
				t.Fatalf("seed %d, %v: on %s, node %d says %b and its twin %b", seed, model, b.Events[e].Name, self, other, one)
			}
		}
	}
}

// The search of a round enters it by a few forged histories. A node with any other history
// must do the same if it has the same estimate and decision, also while votes of earlier
// rounds keep arriving.
func TestRoundDependsOnEstimateAndDecisionOnly(t *testing.T) {
	tier.Slow(t)
	type entry struct {
		round, estimate    int
		suspected, decided bool
	}
	compared := map[entry]bool{}
	c := newCopier[acs.Machine]()
	const votes = 3<<slotBVal | 3<<slotAux | 3<<slotDecide | 3<<slotLeft | 1<<slotHalted
	for seed := range uint64(3000) {
		r := rand.New(rand.NewPCG(seed, 3))
		model := slotModel{proposer: slotFaulty, round: 1 + r.IntN(2), suspected: r.IntN(2) == 0, decides: true}
		earlier := slotModel{proposer: slotFaulty * r.IntN(2), headers: 2, retrieval: true}
		past := earlier.events(1)
		if r.IntN(8) == 0 { // leaves only first votes for 1, or unanimity would be too rare
			past = slices.DeleteFunc(past, func(e slotEvent) bool {
				return !strings.Contains(e.Name, "READY(x,first)") && !strings.Contains(e.Name, "AUX(0,1)")
			})
		}
		if model.round == 2 {
			past = append(past, messages(slotModel{round: 1}.events(1))...)
		}
		forged, forgedDriver := model.node(1).Start, slotDriver{slotModel: model, self: 1}
		model.proposer = earlier.proposer
		drawn, d := model.node(1).Start, slotDriver{slotModel: model, self: 1}

		// Some messages never come, or the node would nearly always see both values.
		r.Shuffle(len(past), func(i, j int) { past[i], past[j] = past[j], past[i] })
		past = past[:len(past)*(2+r.IntN(3))/4]
		var said Said
		for d.m = drawn; len(past) > 0 && d.agreement().Rounds() <= model.round; past = past[1:] {
			said |= d.deliver(drawn, past[0])
		}
		if d.agreement().Rounds() <= model.round {
			continue
		}
		ahead := slotEvent{happen: func(d *slotDriver) { d.forge(2, vote(aba.Aux, d.round, 0)) }}
		v := bit(has(said|d.deliver(c.fresh(drawn), ahead), slotBVal+1))
		if has(said, slotDecide+1-v) {
			continue // against the invariant: random messages are not those of correct nodes
		}
		decided := has(said, slotDecide+v)
		want := forgedDriver.deliver(forged, slotEvent{happen: func(d *slotDriver) { d.enter(v, decided) }})
		now := messages(model.events(1))
		for _, e := range r.Perm(len(now)) {
			if len(past) > 0 {
				late := d.deliver(drawn, past[0])
				if past = past[1:]; late&(3<<slotDecide) != 0 {
					break // late unanimity, for which the search has an event
				}
				said |= late
			}
			said, want = said|d.deliver(drawn, now[e]), want|forgedDriver.deliver(forged, now[e])
			if said&votes != want&votes {
				t.Fatalf("seed %d, %v: after %s, one node has said %b and the other %b", seed, model, now[e].Name, said&votes, want&votes)
			}
			compared[entry{model.round, v, model.suspected, decided}] = true
		}
	}
	// Of 16 entries, there is all but one: with bias 1, round 0 cannot decide 0.
	if len(compared) != 15 {
		t.Errorf("only these entries were compared: %v", compared)
	}
}

// messages returns the events that are arrivals of a message of the agreement.
func messages(events []slotEvent) []slotEvent {
	return slices.DeleteFunc(events, func(e slotEvent) bool { return e.Until == 0 })
}
