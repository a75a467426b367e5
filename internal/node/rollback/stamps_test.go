package rollback

import (
	"bytes"
	"testing"

	"abad/internal/testing/testnet"

	"abad/bft"
	"abad/internal/node/peers"
	"abad/store"
)

// stampedStore is a store without a node.
type stampedStore struct {
	t     testing.TB
	conf  Config
	store *store.Store
}

func newStampedStore(t testing.TB) stampedStore {
	return stampedStore{t, Config{NodeKey: testnet.NewMembers(t, 1).NodeKeys[0]}, testnet.OpenStore(t)}
}

func (s stampedStore) start() *stamper {
	s.t.Helper()
	made, err := newStamper(s.store, stampKey(s.conf))
	if err != nil {
		s.t.Fatal(err)
	}
	return made
}

func TestStampsThatAStoreKnows(t *testing.T) {
	s := newStampedStore(t)
	first := s.start().now()
	second := s.start()
	now := second.now()
	for _, c := range []struct {
		name  string
		stamp stamp
		known bool
	}{
		{"the end of an earlier run", first, true},
		{"a write after it", stamp{run: first.run, writes: first.writes + 1}, false},
		{"the present", now, true},
		{"a write after it", stamp{run: now.run, writes: now.writes + 1}, false},
		{"another run", stamp{run: 1}, false},
	} {
		if got := second.knows(c.stamp); got != c.known {
			t.Errorf("%s, %+v: known is %v", c.name, c.stamp, got)
		}
	}
	for range maxRuns - 2 {
		s.start()
	}
	last := s.start()
	if len(last.runs) != maxRuns || last.runs[0].ID != now.run {
		t.Fatalf("%d runs, want the last %d", len(last.runs), maxRuns)
	}
	if !last.knows(first) {
		t.Error("a stamp counts against the store because its run is so old")
	}
	if last.knows(stamp{run: 1, height: 1}) {
		t.Error("a stamp from after the oldest run is taken for one from before")
	}
}

func TestStampsOfOthersMeanNothing(t *testing.T) {
	s := newStampedStore(t)
	own := s.start()
	sealed := own.seal(own.now())
	if got, ok := own.open(sealed); !ok || got != own.now() || len(sealed) > peers.MaxStamp {
		t.Fatalf("%d bytes are %+v, %v", len(sealed), got, ok)
	}
	for name, change := range map[string]func(*Config){
		"node key": func(c *Config) { c.NodeKey = testnet.NewMembers(t, 1).NodeKeys[0] },
		"cluster":  func(c *Config) { c.Cluster[0]++ },
		"era":      func(c *Config) { c.Ended = bft.Ended{{}} },
	} {
		other := s
		change(&other.conf)
		if _, ok := other.start().open(sealed); ok {
			t.Errorf("a stamp counts with another %s", name)
		}
	}
}

func FuzzStamp(f *testing.F) {
	s := &stamper{key: []byte("key")}
	sealed := s.seal(stamp{1, 2, 3})
	f.Add(sealed)
	f.Add(sealed[:stampFields])
	f.Add(sealed[:stampFields-1])
	f.Add(append([]byte{1}, sealed[1:]...))
	f.Fuzz(func(t *testing.T, data []byte) {
		if _, own := s.open(data); own != bytes.Equal(data, sealed) {
			t.Errorf("%x is this node's: %v", data, own)
		}
	})
}

func TestKeeperLimitsStamps(t *testing.T) {
	k, err := newStampKeeper(newStampedStore(t).store, 4)
	if err != nil {
		t.Fatal(err)
	}
	largest := make([]byte, peers.MaxStamp)
	if _, err := k.keep(1, largest); err != nil {
		t.Error(err)
	}
	if _, err := k.keep(1, make([]byte, peers.MaxStamp+1)); err == nil {
		t.Error("it keeps a stamp that is too large")
	}
	for range 2 { // asking changes nothing
		if got, err := k.keep(1, nil); err != nil || !bytes.Equal(got.Stamp, largest) || !got.Vouches {
			t.Errorf("%+v, %v", got, err)
		}
	}
}

func TestKeeperKeepsTheNewerStamp(t *testing.T) {
	s := newStampedStore(t)
	w := Guard{stamper: s.start(), keeper: &stampKeeper{stamps: make([][]byte, 4)}}
	for _, step := range []struct{ given, kept stamp }{
		{stamp{run: 1, writes: 5}, stamp{run: 1, writes: 5}},
		{stamp{run: 1, writes: 4}, stamp{run: 1, writes: 5}},
		{stamp{run: 1, writes: 6}, stamp{run: 1, writes: 6}},
		{stamp{run: 2, writes: 3}, stamp{run: 2, writes: 3}},
	} {
		_, err := w.keeper.keep(1, w.stamper.seal(step.given))
		last, _ := w.keeper.keep(1, nil)
		if got, _ := w.stamper.open(last.Stamp); err != nil || got != step.kept {
			t.Errorf("after %+v it has %+v, want %+v; %v", step.given, got, step.kept, err)
		}
	}
}

func TestTheTrailerFollowsTheStore(t *testing.T) {
	s := newStampedStore(t)
	stamper := s.start()
	for range 3 {
		if got, own := stamper.open(stamper.trailer()[1:]); !own || got != stamper.now() {
			t.Errorf("the trailer has %+v, the store is at %+v", got, stamper.now())
		}
		if err := s.store.SetMeta(keptMeta, []byte{0}); err != nil {
			t.Fatal(err)
		}
	}
}
