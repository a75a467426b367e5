package sim

import (
	"errors"
	"testing"

	"abad/internal/testing/tier"
)

// Partitions with all epochs open leave no waits behind, with and without dead nodes.
func TestOutages(t *testing.T) {
	tier.Slow(t)
	var runner Runner
	var total Total
	for seed := range uint64(16) {
		o := Defaults(seed)
		o.Nodes, o.Faulty, o.Adversary = []int{4, 4, 4, 7}[seed%4], int(seed/4%2), outage
		total.add(clean(t, &runner, o))
	}
	t.Logf("%d outages, at most %d delays until the first receipt and %d until the last", total.Outages, total.Healing, total.Backlog)
	if total.Outages < 16 || total.Healing < 2 || total.Backlog < 4 {
		t.Errorf("the outages are too tame: %+v", total.Stats)
	}
	o := Defaults(0)
	o.Adversary, o.Eras = outage, 2
	if err := o.Check(); !errors.Is(err, ErrOptions) {
		t.Errorf("two eras: %v", err)
	}
}
