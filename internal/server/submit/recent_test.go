package submit

import (
	"math/rand/v2"
	"slices"
	"testing"

	"abad/batch"
)

// numbered is a ticket that can be told from others.
type numbered struct {
	Ticket
	n int
}

// recent says the same as a list of the last submissions, and no chain has an id twice.
func TestRecentAgainstAList(t *testing.T) {
	type submission struct {
		batch.Value
		ticket Ticket
		at     int
	}
	for seed := range uint64(200) {
		dice := rand.New(rand.NewPCG(seed, 0))
		size := 1 << dice.IntN(6)
		r, ids := newRecent(uint64(size)), 1+dice.IntN(4*size)
		var list []submission // newest first
		find := func(id batch.ValueID) int {
			return slices.IndexFunc(list, func(s submission) bool { return s.ID == id })
		}
		for step := range 200 {
			vs := make([]batch.Value, 1+dice.IntN(5))
			for i := range vs {
				vs[i] = batch.Value{ID: batch.ValueID{byte(dice.IntN(ids))}, Payload: make([]byte, dice.IntN(3))}
			}
			changed := slices.IndexFunc(vs, func(v batch.Value) bool {
				i := find(v.ID)
				return i >= 0 && len(v.Payload) > 0 && len(v.Payload) != len(list[i].Payload)
			})
			if changed < 0 {
				changed = len(vs)
			}
			if got := r.countUnchanged(vs); got != changed {
				t.Fatalf("seed %d, step %d: %d values are unchanged, want %d", seed, step, got, changed)
			}
			r.add(numbered{n: step}, vs)
			for i, v := range vs {
				list = slices.Insert(list, 0, submission{v, numbered{n: step}, i})
			}
			list = list[:min(len(list), size)]
			for n := range ids {
				id := batch.ValueID{byte(n)}
				got, known := r.find(id)
				if i := find(id); known != (i >= 0) || known && (got.ticket != list[i].ticket || got.at != list[i].at) {
					t.Fatalf("seed %d, step %d: id %d is %+v, and in the list at %d", seed, step, n, got, i)
				}
				if _, twice := r.follow(&got.older, id); twice != nil {
					t.Fatalf("seed %d, step %d: id %d is twice in its chain", seed, step, n)
				}
			}
		}
	}
}

// Ids that share a chain at one node do not at another.
func TestRecentIsKeyed(t *testing.T) {
	a, b := newRecent(1<<10), newRecent(1<<10)
	for n := range 256 {
		vs := []batch.Value{{ID: batch.ValueID{byte(n)}}}
		a.add(nil, vs)
		b.add(nil, vs)
	}
	if slices.Equal(a.chains, b.chains) {
		t.Error("two servers have the same chains")
	}
}

// BenchmarkRecent measures what a stream does for 256 new values of 250 bytes.
func BenchmarkRecent(b *testing.B) {
	r, vs, dice := newRecent(recentValues), make([]batch.Value, streamPiece), rand.NewChaCha8([32]byte{})
	payload := make([]byte, 250)
	b.ReportAllocs()
	for b.Loop() {
		for i := range vs {
			dice.Read(vs[i].ID[:])
			vs[i].Payload = payload
		}
		r.add(nil, vs[:r.countUnchanged(vs)])
	}
}
