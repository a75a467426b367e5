package health

import (
	"math"
	"math/bits"
	"math/rand/v2"
	"testing"

	"abad/api"
	"abad/bft"
)

func randomSightings(dice *rand.Rand, nodes, count int) Sightings {
	s := make(Sightings, nodes)
	for by := range s {
		s[by] = make([]uint64, nodes)
	}
	for range count {
		s[dice.IntN(nodes)][dice.IntN(nodes)] = math.MaxUint64
	}
	return s
}

func TestSpareCountsTheFewestNodesThatExplainAll(t *testing.T) {
	dice := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		q, _ := bft.NewQuorum(1 + dice.IntN(10))
		list := randomSightings(dice, q.All(), dice.IntN(25)).Accusations(q, nil)
		down, fewest := dice.Uint64()&dice.Uint64()&dice.Uint64()%(1<<q.All()), q.All()
		for set := range uint64(1) << q.All() {
			faulty, explains := bft.IDSet{set}, set&down == down
			for _, a := range list {
				for _, by := range a.By {
					explains = explains && (faulty.Has(a.Node) || faulty.Has(by) && len(a.By) < q.Amplify())
				}
			}
			if explains {
				fewest = min(fewest, bits.OnesCount64(set))
			}
		}
		if got := Spare(q, bft.IDSet{down}, list); got != q.Faulty()-fewest {
			t.Fatalf("%d nodes, down %b, %v: %d spare, want %d", q.All(), down, list, got, q.Faulty()-fewest)
		}
	}
}

func TestSpareOfTheLargestQuarrel(t *testing.T) {
	q, _ := bft.NewQuorum(bft.MaxNodes)
	list := randomSightings(rand.New(rand.NewPCG(1, 2)), q.All(), 3000).Accusations(q, nil)
	if spare := Spare(q, bft.IDSet{}, list); spare >= 0 || list[0].Faults != math.MaxUint64 {
		t.Errorf("%d spare, %d faults", spare, list[0].Faults)
	}
}

func TestJudge(t *testing.T) {
	q, _ := bft.NewQuorum(7)
	var links api.Links
	for id := range q.IDs() {
		v := api.View{Node: id, Links: make([]api.Link, 7)}
		for other := range v.Links {
			v.Links[other].Up = other != 6 && other != int(id)
		}
		links.Views = append(links.Views, v)
	}
	links.Views[6].Links = nil
	links.Views[2].Links[3].Faults, links.Views[1].Links[1].Faults = 1, 9 // nobody accuses itself
	Judge(&links, q, 0, []string{2: "carol", 3: "dave"})
	if a := links.Accusations; len(a) != 1 || a[0].Text != "dave violated the protocol, or is falsely accused: carol counted 1 invalid message" || *links.Spare != 0 {
		t.Errorf("%+v, %d spare", a, *links.Spare)
	}
	links.Views[5].Idle = true
	if Judge(&links, q, 0, nil); *links.Spare != -1 {
		t.Errorf("%d spare with a halted node", *links.Spare)
	}
}
