package topics

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/protocol/topictree"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/topic"
)

// model is the topics as a plain map.
type model map[string]*modelTopic

type modelTopic struct {
	owner   byte
	version uint64
	entries []modelEntry
}

type modelEntry struct {
	digest bft.Hash
	block  uint64
}

func keyOfWriter(writer byte) topic.Key {
	key, _ := topic.KeyOf(signerOf(writer))
	return key
}

// draw returns a claim, an update, a transfer or a refused entry for the next block, and applies it to the model.
func (m model) draw(r *rig, dice *rand.Rand) *topic.Signed {
	number := len(m)
	if number > 0 && dice.IntN(5) < 2 {
		number = dice.IntN(number)
	}
	e := topic.Entry{Topic: fmt.Sprint("names/", number), Nonce: fmt.Sprint(dice.Uint64()), Value: []byte("v")}
	t := m[e.Topic]
	switch kind := dice.IntN(8); {
	case t == nil:
		t = &modelTopic{owner: byte(dice.IntN(3)), version: 1}
		m[e.Topic] = t
	case kind == 0:
		return r.sign(t.owner+1, e)
	case kind == 1:
		e.IfCount = new(uint64)
		return r.sign(t.owner, e)
	case kind == 2:
		e.Value, e.IfVersion, e.Policy = nil, t.version, &topic.Policy{Owner: keyOfWriter(t.owner + 1)}
		t.owner, t.version = t.owner+1, t.version+1
		return r.sign(t.owner-1, e)
	}
	signed := r.sign(t.owner, e)
	t.entries = append(t.entries, modelEntry{signed.Digest(), r.config.Store.Height() + 1})
	return signed
}

// write adds the same block of so many entries to each rig.
func (m model) write(dice *rand.Rand, count int, rigs ...*rig) {
	var entries []*topic.Signed
	for range count {
		entries = append(entries, m.draw(rigs[0], dice))
	}
	for _, r := range rigs {
		r.grow(entries...)
	}
}

// compareList checks the names, counts, versions and owners of all topics.
func (m model) compareList(r *rig) {
	r.t.Helper()
	var names []string
	for after, more := "", true; more; {
		list, err := r.List(r.t.Context(), "", after, api.MaxEntries, Read{})
		must(r.t, err)
		for _, got := range list.Topics {
			want := m[got.Name]
			if want == nil || got.Count != uint64(len(want.entries)) || got.Version != want.version || got.Policy.Owner != keyOfWriter(want.owner) {
				r.t.Fatalf("%+v, want %+v", got, want)
			}
			names, after = append(names, got.Name), got.Name
		}
		more = list.More
	}
	if !slices.Equal(names, slices.Sorted(maps.Keys(m))) {
		r.t.Fatalf("%d names are listed, want %d in order", len(names), len(m))
	}
}

// comparePage checks a page against the topic as of the page's block.
func (m model) comparePage(r *rig, page api.TopicPage) {
	r.t.Helper()
	var got []modelEntry
	for _, e := range page.Entries {
		got = append(got, modelEntry{e.Digest, e.Block})
	}
	want := slices.DeleteFunc(slices.Clone(m[page.Topic].entries), func(e modelEntry) bool { return e.block > page.Height })
	if !slices.Equal(got, want) {
		r.t.Fatalf("%s at block %d: %v, want %v", page.Topic, page.Height, got, want)
	}
}

func (m model) compare(r *rig) {
	r.t.Helper()
	m.compareList(r)
	for name := range m {
		page, err := r.Page(r.t.Context(), api.TopicQuery{Topic: name}, Read{})
		must(r.t, err)
		m.comparePage(r, page)
	}
	if status, checks := r.Status(); status.Trouble != "" || len(checks) > 0 {
		r.t.Fatalf("the status is %+v and %+v, want no trouble", status, checks)
	}
}

// crash restarts the service without what it has not flushed.
func (r *rig) crash() {
	v, err := r.await(r.t.Context(), 0, true)
	must(r.t, err)
	v.state.close()
	r.stop()
	r.start()
}

func TestTheIndexEqualsAMap(t *testing.T) {
	tier.Slow(t)
	first, end := tier.Seed(t, 1), time.Now().Add(tier.Hunt(t))
	for seed := first; !t.Failed() && (seed < first+2 || time.Now().Before(end)); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) { compareWithAMap(t, seed) })
		})
	}
}

func compareWithAMap(t *testing.T, seed uint64) {
	r, m, dice := newRig(t), model{}, rand.New(rand.NewPCG(seed, 0))
	var steps []func()
	times := func(count int, step func()) { steps = append(steps, slices.Repeat([]func(){step}, count)...) }
	times(100, func() { m.write(dice, dice.IntN(50), r) })
	times(2, func() { m.write(dice, groupEntries+1+dice.IntN(groupEntries), r) })
	times(20, func() { time.Sleep(time.Duration(dice.IntN(3000)) * time.Millisecond) })
	times(8, func() { r.silent.Store(!r.silent.Load()) })
	times(10, func() { r.prune(dice.Uint64N(8)) })
	times(3, func() { r.stop(); r.start() })
	times(3, r.crash)
	times(3, func() { m.compareList(r) })
	times(15, func() {
		page, err := r.proved(fmt.Sprint("names/", dice.IntN(len(m))))
		if errors.Is(err, ErrUnsigned) && r.silent.Load() {
			return
		}
		must(t, err)
		m.comparePage(r, page)
	})
	times(2, func() {
		r.stop()
		must(t, os.Rename(r.path(indexDir), r.path(asideDirs[0])))
		silent := r.silent.Swap(false)
		r.start()
		rest()
		r.silent.Store(silent)
	})
	dice.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	m.write(dice, 1, r)
	for i, step := range steps {
		if step(); r.rebuilds.Load() > 0 {
			t.Fatalf("step %d has found the index damaged", i)
		}
	}
	rest()
	r.grow() // frees all but the last version
	rest()
	r.prune(1)
	if m.compare(r); len(m) < 2000 {
		t.Errorf("only %d names", len(m))
	}

	v, err := r.await(t.Context(), 0, false)
	must(t, err)
	live := 0
	must(t, topictree.Walk(v.Root, func(hash bft.Hash) ([]byte, error) {
		live++
		return v.state.node(hash)
	}))
	if stored, err := v.state.keys(nodeKey, "", 1<<20); len(stored) != live {
		t.Errorf("%d nodes are stored, want the %d of the map: %v", len(stored), live, err)
	}
}
