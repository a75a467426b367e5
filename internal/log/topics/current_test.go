package topics

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/store"
	"abad/topic"
)

const gone = "(pruned)"

func (r *rig) entry(name, value string) *topic.Signed {
	return r.sign(0, topic.Entry{Topic: name, Nonce: "n", Value: []byte(value)})
}

// shows checks the values of a topic, with a proof and without.
func (r *rig) shows(name string, want ...string) {
	r.t.Helper()
	plain, err := r.Page(r.t.Context(), api.TopicQuery{Topic: name}, Read{})
	proved, unproved := r.proved(name)
	must(r.t, err, unproved)
	for _, page := range []api.TopicPage{plain, proved} {
		if got := valuesOf(page); !slices.Equal(got, want) {
			r.t.Fatalf("%s has %.40q, want %.40q", name, got, want)
		}
	}
}

func valuesOf(page api.TopicPage) (values []string) {
	for _, e := range page.Entries {
		if e.Pruned {
			e.Value = []byte(gone)
		}
		values = append(values, string(e.Value))
	}
	return values
}

// pruneAll goes on until no block has its values.
func (r *rig) pruneAll() {
	r.t.Helper()
	for round := 0; r.config.Reader.First() <= r.config.Store.Height(); round++ {
		if round == 100 {
			r.t.Fatal("the topics hold back block ", r.config.Reader.First())
		}
		rest()
		r.prune(0)
	}
}

func (r *rig) restart(change func()) {
	r.stop()
	change()
	r.start()
	rest()
}

func (r *rig) passesChecks() bool {
	_, checks := r.Status()
	return len(checks) == 0
}

// register gives so many names a value in one block, at each rig.
func register(names int, rigs ...*rig) {
	entries := make([]*topic.Signed, names)
	for i := range entries {
		entries[i] = rigs[0].entry(fmt.Sprint("names/", i), fmt.Sprint("value ", i))
	}
	for _, r := range rigs {
		r.grow(entries...)
	}
}

func (r *rig) hasRegistered(names int) {
	r.t.Helper()
	for i := range names {
		page, err := r.Page(r.t.Context(), api.TopicQuery{Topic: fmt.Sprint("names/", i)}, Read{})
		if got := valuesOf(page); err != nil || !slices.Equal(got, []string{fmt.Sprint("value ", i)}) {
			r.t.Fatalf("name %d has %q: %v", i, got, err)
		}
		if e := page.Entries[0]; e.Signature != r.entry(page.Topic, string(e.Value)).Armor() {
			r.t.Fatalf("name %d has another signature", i)
		}
	}
}

func TestTheCurrentValueOutlivesPruning(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		largest := string(bytes.Repeat([]byte("x"), topic.MaxCurrent))
		r.grow(r.entry("a", "1"), r.entry("a", "2"), r.entry("largest", largest), r.entry("grows", "small"))
		r.grow(r.sign(1, topic.Entry{Topic: "a", Value: []byte("refused")}), r.sign(0, topic.Entry{Topic: "a", IfVersion: 1, Policy: &topic.Policy{Owner: keyOfWriter(0)}}))
		rest()
		if _, err := os.Stat(r.path(valuesDir)); err == nil {
			t.Error("values are copied although nothing is to be pruned")
		}
		if last := r.Prunable(2); last > 0 {
			t.Errorf("block %d may be pruned before its values are copied", last)
		}
		r.pruneAll()
		r.restart(func() {})
		r.shows("a", gone, "2")
		r.shows("largest", largest)

		r.grow(r.entry("a", "3"), r.entry("grows", largest+"x"))
		r.pruneAll()
		r.shows("a", gone, gone, "3")
		r.shows("grows", gone, gone)
		if names, err := r.keeping.values.names("", 10); err != nil || !slices.Equal(names, []string{"a", "largest"}) {
			t.Errorf("it keeps %q: %v", names, err)
		}
	})
}

// Too few nodes sign the new entry, so proofs still end with the one before it.
func TestAnOlderHeadHasItsCurrentValue(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.grow(r.entry("a", "old"))
		r.pruneAll()
		r.silent.Store(true)
		r.grow(r.entry("a", "new"))
		rest()
		r.prune(1)
		if page, err := r.proved("a"); err != nil || !slices.Equal(valuesOf(page), []string{"old"}) {
			t.Errorf("%q: %v", valuesOf(page), err)
		}
	})
}

func TestCurrentValuesOutliveTheirIndex(t *testing.T) {
	tier.Slow(t)
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.grow(r.entry("a", "old"))
		register(chunkRecords, r) // so that a new sweep meets the old entry in another step
		r.grow(r.entry("a", "new"))
		r.pruneAll()
		r.restart(func() {
			must(t, os.Rename(r.path(indexDir), r.path(asideDirs[0])))
			r.edit(valuesDir, sweptKey, deleted)
		})
		r.shows("a", gone, "new")
	})
}

// pair returns two rigs with the same pruned blocks. The second has kept no values, and is stopped.
func pair(t *testing.T, names int) (whole, lacking *rig) {
	whole, lacking = newRig(t), newRig(t)
	lacking.restart(func() { lacking.config.PruneCurrent = true })
	register(names, whole, lacking)
	whole.pruneAll()
	lacking.pruneAll()
	lacking.shows("names/0", gone)
	lacking.stop()
	lacking.config.PruneCurrent = false
	return whole, lacking
}

// supplier answers a request for values, given the true answer.
type supplier func(ctx context.Context, honest [][]byte) ([][]byte, error)

func honestly(_ context.Context, honest [][]byte) ([][]byte, error) { return honest, nil }

// fetchFrom gives a rig peers that have the values of another, and returns the count of their requests.
func (r *rig) fetchFrom(whole *rig, peers ...supplier) *atomic.Int64 {
	var requests atomic.Int64
	r.config.Peers = nil
	for id := range peers {
		r.config.Peers = append(r.config.Peers, bft.ID(id))
	}
	r.config.AskValues = func(ctx context.Context, peer bft.ID, places []uint64) ([][]byte, error) {
		requests.Add(1)
		honest, err := whole.Values(ctx, places, nil)
		if err != nil {
			return nil, err
		}
		return peers[peer](ctx, honest)
	}
	return &requests
}

func changing(change func(entry []byte) []byte) supplier {
	return func(_ context.Context, honest [][]byte) ([][]byte, error) {
		for i := range honest {
			honest[i] = change(bytes.Clone(honest[i]))
		}
		return honest, nil
	}
}

// One good peer is enough, and none of the others gets a value in, holds up readiness, or is asked very often.
func TestPeersThatSupplyNoTrueValues(t *testing.T) {
	const names, signatureAt = 20, 80
	for name, bad := range map[string]supplier{
		"it lacks them":      changing(deleted),
		"another signature":  changing(func(e []byte) []byte { e[signatureAt] ^= 1; return e }),
		"another true entry": func(_ context.Context, honest [][]byte) ([][]byte, error) { slices.Reverse(honest); return honest, nil },
		"too many":           func(_ context.Context, honest [][]byte) ([][]byte, error) { return append(honest, honest...), nil },
		"an empty answer":    func(context.Context, [][]byte) ([][]byte, error) { return nil, nil },
		"an older release":   func(context.Context, [][]byte) ([][]byte, error) { return nil, errors.New("unknown request") },
		"it is mute":         func(ctx context.Context, _ [][]byte) ([][]byte, error) { <-ctx.Done(); return nil, ctx.Err() },
		"it trickles nothing": func(ctx context.Context, _ [][]byte) ([][]byte, error) {
			return [][]byte{nil}, pace.Sleep(ctx, askTimeout-time.Second)
		},
	} {
		t.Run(name, func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) {
				whole, r := pair(t, names)
				var back atomic.Bool
				requests := r.fetchFrom(whole, bad, func(_ context.Context, honest [][]byte) ([][]byte, error) {
					if !back.Load() {
						return nil, errors.New("it is down")
					}
					return honest, nil
				})
				r.start()
				time.Sleep(valuesPatience + time.Second)
				if !r.passesChecks() {
					t.Error("it is not ready")
				}
				r.shows("names/0", gone)
				if time.Sleep(10 * time.Minute); requests.Load() > 100 {
					t.Errorf("%d requests", requests.Load())
				}
				back.Store(true)
				time.Sleep(failedAskPause + 2*askTimeout)
				r.hasRegistered(names)
				before := requests.Load()
				if time.Sleep(10 * time.Minute); requests.Load() > before {
					t.Error("it asks although it has all values")
				}
			})
		})
	}
}

// Operators replace the next node once this one is ready.
func TestValuesThatAreAboutToArrive(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		whole, r := pair(t, MaxWanted+1)
		linked := time.Now().Add(failingPatience)
		r.fetchFrom(whole, func(_ context.Context, honest [][]byte) ([][]byte, error) {
			if time.Now().Before(linked) {
				return nil, errors.New("the link is not up yet")
			}
			return honest, nil
		})
		r.start()
		time.Sleep(time.Second)
		r.stop() // a restart does not forget the wait
		r.start()
		time.Sleep(time.Second)
		_, read := r.Page(t.Context(), api.TopicQuery{Topic: "names/0"}, Read{})
		backup := r.Export(1, func(store.Meta) error { return nil })
		if r.passesChecks() || !errors.Is(read, ErrUnavailable) || !errors.Is(backup, ErrUnavailable) {
			t.Errorf("ready: %v; a read: %v; a backup: %v", r.passesChecks(), read, backup)
		}
		testnet.Eventually(t, "readiness", r.passesChecks)
		r.hasRegistered(MaxWanted + 1)
	})
}

func TestRequestsForValuesAreBounded(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.grow(r.entry("a", string(make([]byte, topic.MaxCurrent))), r.entry("b", string(make([]byte, topic.MaxCurrent+1))))
		places := append([]uint64{1, 2}, make([]uint64, MaxWanted-2)...)
		got, err := r.Values(t.Context(), places, nil)
		if err != nil || len(got) < 3 || len(got[0])+len(got[1]) > 0 || len(got[2]) == 0 || len(codec.Marshal(got)) > MaxAnswer {
			t.Errorf("%d items: %v", len(got), err)
		}
		if _, err := r.Values(t.Context(), append(places, 0), nil); err == nil {
			t.Error("it takes a request above the limit")
		}
	})
}

func TestTheSettingDeletesKeptValues(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		register(1, r)
		r.pruneAll()
		r.restart(func() { r.config.PruneCurrent = true })
		r.shows("names/0", gone)
		if _, err := os.Stat(r.path(valuesDir)); err == nil {
			t.Error("the values are still on the disk")
		}
	})
}

func TestDamagedValuesAreFetchedAgain(t *testing.T) {
	const names = 200
	changeFile := func(r *rig, pattern string) {
		paths, _ := filepath.Glob(filepath.Join(r.path(valuesDir), pattern))
		data, err := os.ReadFile(paths[len(paths)-1])
		data[100] ^= 1
		must(r.t, err, os.WriteFile(paths[len(paths)-1], data, 0o600))
	}
	inTable := func(r *rig) { r.start(); r.stop() } // an open moves LevelDB's journal into a table
	for name, damage := range map[string]func(*rig){
		"a byte of the journal": func(r *rig) {
			r.start()
			r.stop()
			r.edit(valuesDir, slotKey, deleted)
			r.edit(valuesDir, sweptKey, deleted)
			r.start()
			rest()
			for _, size := range []int{topic.MaxCurrent, 1} { // LevelDB would go on with the last write
				r.grow(r.entry("later", string(make([]byte, size))))
				r.pruneAll()
			}
			r.stop()
			changeFile(r, "*.log")
		},
		"a byte of a table": func(r *rig) { inTable(r); changeFile(r, "*.ldb") },
		"no manifest":       func(r *rig) { inTable(r); must(r.t, os.Remove(filepath.Join(r.path(valuesDir), "CURRENT"))) },
		"no directory":      func(r *rig) { must(r.t, os.RemoveAll(r.path(valuesDir))) },
		"signatures, with good checksums": func(r *rig) {
			r.edit(valuesDir, slotKey, func(data []byte) []byte { data[80] ^= 1; return data })
		},
	} {
		t.Run(name, func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) {
				whole, r := pair(t, names)
				r.fetchFrom(whole, honestly)
				r.start()
				rest()
				r.restart(func() { damage(r) })
				for i := range names { // a read finds the damage, and says nothing wrong
					page, err := r.Page(t.Context(), api.TopicQuery{Topic: fmt.Sprint("names/", i)}, Read{})
					if errors.Is(err, ErrUnavailable) {
						rest()
					} else if got := valuesOf(page); err != nil || got[0] != fmt.Sprint("value ", i) {
						t.Fatalf("name %d has %q: %v", i, got, err)
					}
				}
				r.hasRegistered(names)
				if r.rebuilds.Load() > 0 {
					t.Error("the index was built again")
				}
			})
		})
	}
}

// A backup is one node's word.
func TestValuesOfABackupAreChecked(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		whole, r := pair(t, MaxWanted+1)
		must(t, whole.exportValues(func(m store.Meta) error {
			forged := bytes.Replace(m.Data, []byte("value 10"), []byte("value 99"), 1)
			return errors.Join(r.config.Store.SetMeta(m.Name, forged), whole.config.Store.SetMeta(m.Name, forged))
		}))
		whole.restart(func() {})
		whole.shows("names/10", "value 10")
		r.start()
		rest()
		r.hasRegistered(10)
		r.shows("names/10", gone)
		r.shows("names/99", "value 99")
		must(t, r.config.Store.Metas(valuesMeta, func(name string, _ []byte) error { return fmt.Errorf("%s is left", name) }))
	})
}

// The kept values are of a log that a forced restart has cut off.
func TestValuesOfAnotherLog(t *testing.T) {
	for name, entries := range map[string]int{"other entries": 1, "plain blocks": 0} {
		t.Run(name, func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) {
				dropped, r := newRig(t), newRig(t)
				register(1, dropped, r)
				dropped.grow([]*topic.Signed{r.entry("names/0", "dropped")}[:entries]...)
				dropped.pruneAll()
				dropped.stop()
				r.grow(r.entry("b", "new"))
				r.restart(func() { must(t, os.Rename(dropped.path(valuesDir), r.path(valuesDir))) })
				r.pruneAll()
				r.shows("names/0", "value 0")
				r.shows("b", "new")
			})
		})
	}
}

// No peer has a copy, so the repair must keep all that the damage has spared.
func TestDamageCostsOnlyItsOwnValues(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		register(3, r)
		r.pruneAll()
		r.restart(func() {
			r.edit(valuesDir, slotKey+"names/2", func(data []byte) []byte { data[len(data)-1] ^= 1; return data })
		})
		if page, err := r.proved("names/2"); !errors.Is(err, ErrUnavailable) {
			t.Fatalf("%q: %v", valuesOf(page), err)
		}
		rest()
		r.hasRegistered(2)
		r.shows("names/2", gone)
	})
}

// The topics of a halted node may never run. Its pruned log has no entries, so its backup is complete.
func TestABackupWithoutEntriesNeedsNoValues(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.grow()
		r.pruneAll()
		r.stop()
		must(t, New(r.config).Export(1, func(m store.Meta) error { return fmt.Errorf("it has %s", m.Name) }))
	})
}

// The successor of a value is after the backup, and the log goes on while that is written.
func TestABackupHasTheValuesOfItsHeight(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.grow(r.entry("a", "the old value"))
		r.pruneAll()
		var backup []byte
		must(t, r.Export(1, func(m store.Meta) error {
			if backup == nil {
				r.grow(r.entry("a", "the new value"))
				rest()
				r.prune(0)
			}
			backup = append(backup, m.Data...)
			return nil
		}))
		if !bytes.Contains(backup, []byte("the old value")) {
			t.Error("the backup lacks the value")
		}
	})
}

// onDiskThatFills gives a rig a new store, and returns what puts its disk below the minimum, and above. The rig must be stopped.
func (r *rig) onDiskThatFills() (fill, free func()) {
	dir := testnet.StoreDir(r.t)
	open := func(minFree uint64) {
		disk, err := store.Open(dir, store.Options{MinFree: minFree})
		must(r.t, err)
		r.t.Cleanup(func() { disk.Close() })
		r.config.Store = disk
		r.config.Reader = logstore.NewReader(logstore.ReaderConfig{Store: disk, Keys: r.config.Keys, Height: disk.Height, Wait: r.grown.Wait})
	}
	r.restart(func() { open(0) })
	reopen := func(share uint64) {
		space, err := system.FreeSpace(dir)
		must(r.t, err, r.config.Store.Close())
		open(share * space)
	}
	return func() { reopen(2) }, func() { reopen(0) }
}

// Pruning is what frees the disk, so the values are copied although it is full, but only for the next blocks.
func TestAFullDiskIsPrunedWithItsCurrentValues(t *testing.T) {
	tier.Slow(t)
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		fill, _ := r.onDiskThatFills()
		for i := range 2 * flushBytes / topic.MaxCurrent {
			r.grow(r.entry(fmt.Sprint("large/", i), string(make([]byte, topic.MaxCurrent))))
		}
		register(1, r)
		rest()
		r.restart(fill)
		height := r.config.Store.Height()
		r.Prunable(height)
		if rest(); r.Prunable(height) == height {
			t.Error("all values were copied before any block was pruned")
		}
		r.pruneAll()
		r.hasRegistered(1)
	})
}

// No peer has the values, and without an index nothing says which ones are current.
func TestAnIndexWithoutRoomLetsNoCurrentValueGo(t *testing.T) {
	for name, keep := range map[string]uint64{"a whole log": 1, "a pruned log": 0} {
		inBubble(t, name, func(t *testing.T) {
			r := newRig(t)
			fill, free := r.onDiskThatFills()
			r.grow(r.entry("early", "1"))
			rest()
			r.prune(keep)
			register(3, r)
			rest()
			r.restart(func() { fill(); r.moveAside() })
			for range 20 {
				r.prune(0)
			}
			r.restart(free)
			r.pruneAll()
			r.hasRegistered(3)
		})
	}
}

// The index has its records from the damaged one, and the disk fills before the cluster has signed them.
func TestAnUncheckedIndexOnAFullDiskKeepsTheCurrentValues(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		fill, free := r.onDiskThatFills()
		r.grow(r.entry("early", "1"))
		rest()
		r.prune(0)
		r.silent.Store(true)
		r.grow(r.entry("unsigned", "1"))
		rest()
		r.Prunable(2)
		rest()
		r.drop(2)
		r.restart(r.moveAside)
		register(3, r)
		rest()
		r.servesNothing()
		r.restart(fill)
		r.pruneAll()
		r.silent.Store(false)
		r.restart(free)
		r.hasRegistered(3)
	})
}
