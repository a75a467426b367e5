package idindex

import (
	"slices"
	"testing"

	"abad/api"
	"abad/batch"
)

// A faulty member puts many values under one id. Each lookup would walk through all that are in the table.
func TestManyValuesUnderOneIDLeaveTheTable(t *testing.T) {
	withRig(t, func(r *rig) {
		r.update(func() { r.limits.values = 1 << 17 })
		id := r.newID()
		inTable := func() (count int) {
			r.update(func() { count = len(r.tail.entries) })
			return count
		}
		if r.add(slices.Repeat([]batch.ValueID{id}, maxRepeats)...); inTable() != maxRepeats {
			t.Errorf("at the limit, the table has %d values", inTable())
		}
		if r.add(id); inTable() > 0 {
			t.Errorf("past the limit, the table has %d values", inTable())
		}
		if got, whole := r.find(id); !whole || len(got) != MaxCandidates || got[0] != (api.Position{Block: 1}) {
			t.Errorf("the id is at %v, whole: %v", got, whole)
		}
	})
}
