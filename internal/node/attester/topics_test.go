package attester

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"abad/internal/base/codec"
	"abad/internal/protocol/attest"
	"abad/internal/testing/statetest"
	"abad/store"
)

// Two nodes say the same on topics, of which they keep only a few. One is restarted again and again.
func TestRestoredEqualsRanThroughTopics(t *testing.T) {
	var stores [2]*store.Store
	var both [2]*topics
	for i := range stores {
		s, err := store.Open(t.TempDir(), store.Options{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		stores[i] = s
	}
	restore := func(i, limit, states int) {
		var err error
		if both[i], err = newTopics(stores[i]); err != nil {
			t.Fatal(err)
		}
		both[i].limit, both[i].states = limit, states
	}
	// Numbers that are free are used again. Only their order counts, and that is the order of an owner's list.
	ignore := []string{"attester.topics.store", "attester.topics.last", "numbered.number", "topic.Number"}
	r := rand.New(rand.NewPCG(1, 2))
	limit, states := 8, 3
	restore(0, limit, states)
	restore(1, limit, states)
	full, forgotten := 0, 0
	for step := range 600 {
		owner, block := []string{"", "a/", "b/"}[r.IntN(3)], 64*(step/30+r.IntN(3))
		name := []string{fmt.Sprint(owner, step/10+r.IntN(12)), fmt.Sprint("a/state/1/", block), fmt.Sprint("a/state/1/", block, "/size")}[max(0, r.IntN(5)-2)]
		value, certified := []byte{byte(r.IntN(2))}, r.IntN(4) == 0
		var found [2]topic
		for i, topics := range both {
			err := topics.change(name, func(t *topic) error {
				if found[i] = *t; certified {
					t.Value, t.Certificate = value, []byte("certificate")
				} else if !t.contradicts(value) {
					t.Said = attest.Statement{Value: value, Share: []byte("share")}
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		if found[0].before != nil {
			forgotten++
		}
		if r.IntN(2) == 0 {
			if restore(1, limit, states); both[1].count == limit {
				full++
			}
		}
		var stored [2]map[string]topic
		for i, s := range stores {
			stored[i] = map[string]topic{}
			err := s.Metas(topicMeta, func(name string, data []byte) error {
				var t topic
				err := codec.Unmarshal(data, &t)
				stored[i][name] = t
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		if diff := statetest.Diff([]any{both[0], found[0], stored[0]}, []any{both[1], found[1], stored[1]}, ignore...); diff != "" {
			t.Fatalf("step %d, %q:\n%s", step, name, diff)
		}
	}
	if full == 0 || forgotten == 0 {
		t.Errorf("%d restarts at the limit, and %d topics that were forgotten came again", full, forgotten)
	}
}
