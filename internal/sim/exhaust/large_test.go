package exhaust

import (
	"fmt"
	"slices"
	"testing"

	"abad/internal/testing/tier"
)

// large is a search that is too long for the quick tier.
type large struct {
	name string
	run  func(*testing.T)
}

func randomRound(shares int) large {
	return large{fmt.Sprintf("random,%dshares", shares), func(t *testing.T) { testRandomRound(t, shares) }}
}

func slots(models ...slotModel) (list []large) {
	for _, model := range models {
		list = append(list, large{model.String(), model.search})
	}
	return list
}

// bothBiases returns each search for a proposer that is not suspected, and for one that is.
func bothBiases(models ...slotModel) (list []large) {
	for _, model := range models {
		list = append(list, slots(model)...)
		model.suspected = true
		list = append(list, slots(model)...)
	}
	return list
}

func version3(models ...slotModel) []large {
	for i := range models {
		models[i].v3 = true
	}
	return slots(models...)
}

// The largest searches run in a hunt only. To run one of those by its name, set ABAD_HUNT=1s.
func TestLargeSearches(t *testing.T) {
	tier.Slow(t)
	list := slices.Concat(
		slots(
			slotModel{proposer: slotFaulty, round: noRound, headers: 2, retrieval: true},
			slotModel{proposer: 0, round: noRound, headers: 2, retrieval: true},
			slotModel{proposer: slotFaulty, round: noRound, headers: 2, retrieval: true, lateSelf: true},
			slotModel{proposer: 0, round: noRound, headers: 2, retrieval: true, lateSelf: true},
			slotModel{proposer: slotFaulty, round: 1, decides: true},
		),
		bothBiases(
			slotModel{proposer: slotFaulty},
			slotModel{proposer: slotFaulty, plain: true, lateSelf: true},
			slotModel{proposer: slotFaulty, round: 1, lateSelf: true},
			slotModel{proposer: slotFaulty, round: 2, lateSelf: true},
		),
		version3(
			slotModel{proposer: slotFaulty, round: noRound, headers: 2},
			slotModel{proposer: slotFaulty, round: noRound, headers: 2, retrieval: true},
			slotModel{proposer: 0, round: noRound, headers: 2, retrieval: true},
			slotModel{proposer: 0, round: noRound, headers: 2, lateSelf: true},
			slotModel{proposer: slotFaulty},
			slotModel{proposer: slotFaulty, plain: true, lateSelf: true},
			slotModel{proposer: slotFaulty, round: 1},
			slotModel{proposer: slotFaulty, round: 2},
		),
		[]large{randomRound(0), randomRound(1), {"tossed", testTossedRound}},
	)
	if tier.Hunt(t) > 0 {
		list = slices.Concat(list, []large{randomRound(2)}, slots(
			slotModel{proposer: slotFaulty, round: 1, decides: true, suspected: true},
		), bothBiases(
			slotModel{proposer: slotFaulty, plain: true, decides: true},
			slotModel{proposer: slotFaulty, round: 2, decides: true},
			slotModel{proposer: slotFaulty, headers: 1, plain: true},
			slotModel{proposer: 0, headers: 1, plain: true},
		), version3(
			slotModel{proposer: slotFaulty, round: noRound, headers: 2, lateSelf: true},
			slotModel{proposer: slotFaulty, plain: true, decides: true},
			slotModel{proposer: slotFaulty, round: 1, decides: true},
			slotModel{proposer: slotFaulty, round: 2, decides: true},
		))
	}
	for _, search := range list {
		t.Run(search.name, search.run)
	}
}
