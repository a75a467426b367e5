package outcomes

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"abad/internal/base/codec"
	"abad/internal/protocol/decision"
	"abad/internal/testing/testnet"
	"abad/store"
)

// lister stores results as the [Decider] does.
type lister struct {
	newest
	t       *testing.T
	archive bool
}

func newLister(t *testing.T, keep int) *lister {
	l := &lister{t: t}
	l.newest = newest{store: testnet.OpenStore(t), archived: func() bool { return l.archive }, keep: keep}
	l.restart()
	return l
}

func (l *lister) must(err error) {
	if l.t.Helper(); err != nil {
		l.t.Fatal(err)
	}
}

func (l *lister) restart() {
	l.newest = newest{store: l.store, archived: l.archived, keep: l.keep}
	l.must(l.load())
}

// find completes a partial list. meanwhile comes after the search has read the store.
func (l *lister) find(meanwhile func()) {
	if !l.partial || l.storedPages() > 0 {
		l.t.Fatalf("the start has found %q", l.names())
	}
	l.removed = map[string]bool{}
	found, last, err := l.search(l.t.Context())
	l.must(err)
	meanwhile()
	l.complete(found, last)
}

func result(name string, number uint64) store.Meta {
	return store.Meta{Name: decidedMeta + name, Data: codec.Marshal(decision.Result{Name: name, Number: number})}
}

func (l *lister) decide(names ...string) {
	var records []store.Meta
	for _, name := range names {
		records = append(records, result(name, l.number(name)))
	}
	l.must(l.save(records...))
}

func (l *lister) storedPages() (pages int) {
	l.must(l.store.Metas(newestMeta, func(string, []byte) error { pages++; return nil }))
	return pages
}

func (l *lister) want(names ...string) {
	if l.t.Helper(); !slices.Equal(l.names(), names) {
		l.t.Fatalf("the list is %q, want %q", l.names(), names)
	}
}

func TestRestoredEqualsRanThroughNewest(t *testing.T) {
	for _, keep := range []int{1, pageNames, 2*pageNames + 1} {
		l, r := newLister(t, keep), rand.New(rand.NewPCG(1, uint64(keep)))
		var all []string
		for step := range 40 {
			l.archive = step >= 5
			var some []string
			for k := range 1 + r.IntN(pageNames) {
				some = append(some, fmt.Sprint(r.Uint32(), k))
			}
			l.decide(some...)
			if all = append(all, some...); step >= 30 { // a crash leaves the results
				for range r.IntN(min(keep, pageNames) + 1) {
					at := len(all) - 1 - r.IntN(keep)
					l.remove(all[at])
					l.must(l.save(store.Meta{Name: closedMeta + all[at], Data: []byte{1}}))
					all = slices.Delete(all, at, at+1)
				}
			}
			names, last := l.names(), l.last
			if step < 30 && len(names) != min(keep, len(all)) {
				t.Fatalf("%d names of %d, want %d", len(names), len(all), keep)
			}
			if l.want(all[len(all)-len(names):]...); r.IntN(3) == 0 {
				l.restart()
			}
			if l.want(names...); l.last != last {
				t.Fatalf("the last number was %d, and is %d", last, l.last)
			}
			if pages := l.storedPages(); pages > len(l.pages) || l.count > keep+2*pageNames || (pages > 0) != l.archive {
				t.Fatalf("step %d: %d pages in the store, and %d with %d names in memory", step, pages, len(l.pages), l.count)
			}
		}
		l.must(l.store.FilterMetas(func(name string, _ []byte) (bool, error) { return name[0] != newestMeta[0], nil }))
		l.restart()
		l.find(func() {})
		l.want(all[len(all)-keep:]...)
	}
}

// Release 0.4.0 adds results to a store without an archive, which may have one by the next start.
func TestResultsOfAnEarlierReleaseAreListed(t *testing.T) {
	l := newLister(t, 2)
	l.decide("c", "b")
	l.must(l.store.SetMetas([]store.Meta{result("a", 3)}))
	l.archive = true
	l.restart()
	l.find(func() {})
	l.want("b", "a")

	l.must(l.save())
	l.archive = false // it has restored a backup
	l.must(errors.Join(l.store.SetMetas([]store.Meta{result("z", l.last+1)}), l.store.DropMeta(decidedMeta+"a")))
	l.restart()
	l.decide("y")
	l.archive = true
	l.restart()
	if l.want("z", "y"); l.storedPages() != 1 {
		t.Errorf("%d pages", l.storedPages())
	}
}

func TestResultsChangeDuringTheSearch(t *testing.T) {
	l := newLister(t, 10)
	l.decide("e", "pruned", "d")
	l.archive = true
	l.restart()
	l.decide("c")
	l.restart()
	l.decide("b")
	l.find(func() {
		l.remove("pruned")
		l.decide("a")
	})
	l.must(l.save())
	l.restart()
	l.want("e", "d", "c", "b", "a")
}
