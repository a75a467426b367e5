package exhaust

import (
	"fmt"
	"testing"

	"abad/internal/testing/tier"
)

// The smallest parts of the slot. TestLargeSearches has the others.
func TestSlot(t *testing.T) {
	tier.Slow(t)
	for _, model := range []slotModel{
		{proposer: slotFaulty, headers: 2, round: noRound},
		{proposer: slotFaulty, plain: true},
		{proposer: slotFaulty, plain: true, suspected: true},
		{proposer: slotFaulty, round: 1},
		{v3: true, proposer: 0, headers: 2, round: noRound},
		{v3: true, proposer: slotFaulty, plain: true},
	} {
		t.Run(model.String(), model.search)
	}
}

// String names a search.
func (model slotModel) String() string {
	name := fmt.Sprint("round", model.round)
	if model.round == noRound {
		name = "broadcast"
	} else if model.headers > 0 {
		name = "broadcast+" + name
	}
	for _, option := range []struct {
		on   bool
		name string
	}{
		{model.proposer != slotFaulty, "correct"}, {model.retrieval, "fetch"}, {model.plain, "plain"},
		{model.decides, "decide"}, {model.lateSelf, "late"}, {model.suspected, "suspected"}, {model.v3, "v3"},
	} {
		if option.on {
			name += "," + option.name
		}
	}
	return name
}

// has reports whether the letter is among those said.
func has(said Said, letter int) bool { return said>>letter&1 != 0 }

// count returns the number of nodes that have said one of the letters.
func count(s State, letters Said) (n int) {
	for _, said := range s.Said {
		n += bit(said&letters != 0)
	}
	return n
}

func every(s State, letters Said) bool { return count(s, letters) == len(s.Said) }

const (
	readyX Said = 1<<slotReady | 1<<slotFirst
	readyY      = readyX << 1
)

// search searches this part of the slot.
func (model slotModel) search(t *testing.T) {
	var ever Said
	ends := 0
	search(t, model.quotients(t), func(s State) string {
		if !model.assumed(s) {
			return ""
		}
		ever |= s.Any()
		if bad := model.unsafe(s); bad != "" || !s.Quiet || !model.fair(s) {
			return bad
		}
		ends++
		return model.stuck(s)
	})
	if has(ever, slotBlames) {
		t.Errorf("%s a correct node blames another", violation)
	}
	if missing := model.letters() &^ ever; missing != 0 || ends == 0 {
		t.Errorf("the search is too dull: %d runs end, and nobody says the letters %b", ends, missing)
	}
}

// letters returns what some node must say in some run. Otherwise a property would hold
// because its case never comes.
func (model slotModel) letters() Said {
	out := Said(1) << slotRejected
	if model.v3 {
		out = 1<<slotSkipped | 1<<slotDecided
	}
	if model.round == noRound {
		out |= Said(bit(model.v3 && model.proposer != slotFaulty)) << slotPass
		return out | 2<<slotDecided | 1<<slotDelivered | Said(bit(model.retrieval))<<slotFound
	}
	letters := 3<<slotAux | 3<<slotLeft | Said(1)<<(slotDecided+model.coin(model.round)) | Said(bit(model.decides))<<slotHalted
	if model.round == 0 {
		return letters | out | 1<<slotRejected | readyX | Said(bit(!model.plain))<<slotZero | 1<<slotBVal | 1<<slotUnanimous | 2<<slotDecided
	}
	return letters | 3<<slotEntered | 2<<slotBefore | Said(bit(model.round > 1 || model.suspected || model.v3))<<slotBefore
}

// assumed reports whether a state is one that this part has to answer for.
func (model slotModel) assumed(s State) bool {
	said := s.Any()
	for v := range 2 {
		if has(said, slotBefore+v) && has(said, slotEntered+1-v) {
			return false // the round before has shown that this cannot be
		}
	}
	if model.headers == 0 && has(said, slotSkipped) && said&readyX != 0 {
		return false // the search of the broadcast has shown that this cannot be
	}
	// If the first READY is for y, the run is the mirror image of one in which it is for x.
	return said&readyY == 0 || said&readyX != 0 || model.proposer != slotFaulty || model.headers < 2
}

// unsafe returns what must never happen.
func (model slotModel) unsafe(s State) string {
	said := s.Any()
	if said&readyY != 0 {
		return "correct nodes send READY for a second header"
	}
	if has(said, slotSkipped) && said&readyX != 0 {
		return "one node skips the slot, and one sends READY"
	}
	if has(said, slotDelivered+1) || has(said, slotDelivered) && count(s, readyX) < 2 {
		return "a header is delivered that too few nodes are ready for"
	}
	if model.round == noRound {
		return ""
	}
	if said>>slotDecided&3 == 3 {
		return "the slot is in at one node and out at another"
	}
	for _, own := range s.Said {
		if own>>slotDecide&3 != own>>slotDecided&3 {
			return "a node's DECIDE is not its decision"
		}
		if entered := own >> slotEntered & 3; model.round > 0 && own>>slotBVal&3 != 0 && own>>slotBVal&entered == 0 {
			return "a node does not vote for its estimate"
		}
	}
	inputs := [2]bool{has(said, slotEntered), has(said, slotEntered+1)}
	if model.round == 0 {
		inputs = [2]bool{has(said, slotRejected) || has(said, slotSkipped), said&readyX != 0}
	}
	for v := range 2 {
		if has(said, slotDecided+v) && has(said, slotLeft+1-v) {
			return "a node decides, and a node goes on with the other value"
		}
		if (has(said, slotDecided+v) || has(said, slotLeft+v)) && !inputs[v] {
			return fmt.Sprintf("a node decides or goes on with %d, which no correct node began with", v)
		}
	}
	if has(said, slotUnanimous) && (has(said, slotDecided) || has(said, slotLeft)) {
		return "a slot is called unanimous, and a node decides or goes on with 0"
	}
	if has(said, slotHalted) && count(s, 3<<slotDecide) < 2 {
		return "a node halts before f+1 correct nodes have decided"
	}
	return ""
}

// fair reports whether the owners, and the other parts of the slot, have done all that
// they do sooner or later.
func (model slotModel) fair(s State) bool {
	said := s.Any()
	switch {
	case model.round > 0:
		return every(s, 3<<slotEntered|1<<slotHalted)
	case model.round == 0 && !every(s, readyX|1<<slotRejected|Said(bit(model.v3))*3<<slotDecided):
		return false
	case model.v3 && model.headers == 0:
		return true
	case model.headers == 0:
		return said&readyX == 0 || every(s, readyX) // the search of the broadcast has shown it
	}
	// The batches of a correct proposer reach everybody. Those of a faulty one may never come.
	return !has(said, slotVal) || every(s, 1<<slotHeld)
}

// stuck returns what is missing when all messages of correct nodes have arrived.
func (model slotModel) stuck(s State) string {
	said := s.Any()
	// Where nodes give up, a header may get a single READY.
	backed := count(s, readyX) >= 1+bit(model.v3)
	if (backed || has(said, slotVal) && !has(said, slotNothing)) && !every(s, readyX) {
		return "all has arrived, and a node has not sent READY"
	}
	if model.retrieval && backed && !every(s, 1<<slotDelivered) {
		return "all has arrived, and a node has not delivered the header"
	}
	if model.round == noRound {
		return ""
	}
	decided := every(s, 3<<slotDecided)
	// Where DECIDE does not arrive, the searches in which it does say what comes of two.
	if (model.round > 0 || model.v3) && !model.decides && count(s, 3<<slotDecided) >= 2 {
		decided = true
	}
	if !decided && !every(s, 3<<slotLeft) {
		return "all has arrived, and a node is stuck in the round"
	}
	if model.decides && count(s, 3<<slotDecided) >= 2 && !every(s, 1<<slotHalted) {
		return "all has arrived, f+1 nodes have decided, and a node has not halted"
	}
	against := Said(1) << (slotEntered + 1 - model.coin(model.round))
	if model.round == 0 {
		against = [2]Said{readyX, 1<<slotRejected | 1<<slotSkipped}[model.coin(0)]
	}
	if said&against == 0 && !decided {
		return "all nodes began with the value of the coin, and the round has not decided"
	}
	return ""
}
