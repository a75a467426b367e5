package sim

import (
	"testing"

	"abad/internal/testing/tier"
)

// A cluster gets other members and a new key again and again, while the adversary does its worst.
func TestEras(t *testing.T) {
	tier.Slow(t)
	var runner Runner
	var total Total
	tame := func() bool {
		return total.Crashes == 0 || total.Lost == 0 || total.Adopted == 0 || total.Joined == 0 || total.Away == 0 || total.Inherited == 0 ||
			total.Openings == total.Inherited || total.Outcomes == 0 || total.GivenUp == 0
	}
	// Some of these happen in one run of ten, and every change of the replica changes which runs those are.
	for seed := uint64(0); seed < 30 || seed < 150 && tame(); seed++ {
		o := Defaults(3_000_000 + seed)
		o.Eras = 2 + int(seed%4)
		total.add(clean(t, &runner, o))
	}
	if tame() {
		t.Errorf("the seeds are too tame: %+v", total.Stats)
	}
	t.Logf("%+v", total.Stats)
}

// Node 3 is down while all its peers are replaced.
func TestAMemberOutlastsItsPeers(t *testing.T) {
	if r := clean(t, new(Runner), Defaults(89011178)); r.Joined != 3 || r.Away != 1 {
		t.Errorf("the seed now has %+v", r.Stats)
	}
}

// A batch waits while the cluster grows, and the shares shrink.
func TestABatchOutlivesItsEra(t *testing.T) {
	o := Defaults(1799436000003509)
	if p := draw(o, newDice(o.Seed)); p.eras != 4 || p.limits.Values != 20 {
		t.Fatalf("the seed now draws %v", p)
	}
	clean(t, new(Runner), o)
}
