package faults

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
	"time"
)

func TestPlansHaveAtMostFFaultyNodes(t *testing.T) {
	for seed := range uint64(1000) {
		p, r := drawPlan(seed), rand.New(rand.NewPCG(seed, 0))
		var members []*process
		for _, s := range p.Nodes {
			members = append(members, &process{role: s.Role, recovering: s.Role == fragile, down: r.IntN(2)})
		}
		gone := chooseDeparting(r, members)
		if len(gone) != (len(members)-1)/3 || slices.ContainsFunc(members, func(p *process) bool { return p.role != plain && !slices.Contains(gone, p) }) {
			t.Fatalf("%d nodes depart, and they are not all that are faulty:\n%v", len(gone), p)
		}
		if len(slices.DeleteFunc(p.Rounds, func(r round) bool { return !r.has(departureFault) })) != 1 {
			t.Fatalf("seed %d does not have one departure", seed)
		}
	}
}

func TestAStoredPlanIsTheSame(t *testing.T) {
	file := filepath.Join(t.TempDir(), planFile)
	for seed := range uint64(20) {
		want := drawPlan(seed)
		if err := os.WriteFile(file, want.encode(), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := readPlan(t, file); got.String() != want.String() || !reflect.DeepEqual(got.Rounds, want.Rounds) {
			t.Errorf("got\n%v\nwant\n%v", got, want)
		}
	}
}

// Two faults break one promise, in every other run. A third breaks another one.
func TestShorten(t *testing.T) {
	p := plan{Rounds: []round{{Steps: []step{{Fault: "a"}, {Fault: "b"}, {Fault: "c"}}}, {Steps: []step{{Fault: "d"}}}, {Steps: []step{{Fault: "e"}, {Fault: "f"}}}}}
	runs := 0
	run := func(p plan) result {
		has := func(name string) bool {
			return slices.ContainsFunc(p.Rounds, func(r round) bool { return r.has(fault{name: name}) })
		}
		switch runs++; {
		case has("b") && has("e") && runs%2 == 1:
			return result{plan: p, report: violation + "progress: it waits"}
		case has("a"):
			return result{plan: p, report: violation + "order: it overtakes"}
		}
		return result{plan: p}
	}
	want := []round{{Steps: []step{{Fault: "b"}}}, {Steps: []step{{Fault: "e"}}}}
	if got := shorten(run(p), run, time.Now().Add(time.Hour)).plan.Rounds; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
