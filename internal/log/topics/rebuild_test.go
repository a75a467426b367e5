package topics

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"abad/bft"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/store"
)

// history is a model with the source of its entries.
type history struct {
	model
	dice *rand.Rand
}

func (h history) add(rigs ...*rig) {
	h.write(h.dice, 20, rigs...)
	rest()
}

// prunedHistory leaves the rigs stopped, with 60 signed entries in three blocks, and so many of five blocks not pruned.
func prunedHistory(keep uint64, rigs ...*rig) history {
	h := history{model{}, rand.New(rand.NewPCG(1, 0))}
	for range 3 {
		h.add(rigs...)
	}
	for _, r := range rigs {
		r.grow()
		r.grow()
		rest()
		r.prune(keep)
		r.stop()
	}
	return h
}

func inBubble(t *testing.T, name string, test func(*testing.T)) {
	t.Run(name, func(t *testing.T) { testnet.Bubble(t, test) })
}

func (r *rig) moveAside() { must(r.t, setAside(r.config.Dir)) }

func (r *rig) hasAsides(want int) {
	r.t.Helper()
	if got := asides(r.config.Dir); len(got) != want {
		r.t.Fatalf("set aside: %q, want %d", got, want)
	}
}

// asks gives a stopped rig a peer, which can be taken down.
func (r *rig) asks(peer *rig) (down *atomic.Bool) {
	down = new(atomic.Bool)
	r.config.Peers = []bft.ID{1}
	r.config.Ask = func(ctx context.Context, _ bft.ID, q Request) (Answer, error) {
		if down.Load() {
			return Answer{}, errors.New("the peer is down")
		}
		return peer.Answer(ctx, q, nil)
	}
	return down
}

func flipped(value []byte) []byte {
	value[len(value)-1] ^= 1
	return value
}

func otherWriter(record []byte) []byte {
	record[40] ^= 1
	return record
}

// asOfRelease040 cuts off the field that this release did not write.
func asOfRelease040(progress []byte) []byte { return progress[:len(progress)-8] }

func TestRebuildNeedsNobody(t *testing.T) {
	tier.Slow(t)
	removeFiles := func(r *rig, pattern string) {
		files, _ := filepath.Glob(filepath.Join(r.path(indexDir), pattern))
		must(r.t, os.Remove(files[0]))
	}
	for name, harm := range map[string]func(*rig){
		"no nodes":       func(r *rig) { r.edit(indexDir, nodeKey, deleted) },
		"wrong nodes":    func(r *rig) { r.edit(indexDir, nodeKey, flipped) },
		"no items":       func(r *rig) { r.edit(indexDir, itemKey, deleted) },
		"wrong items":    func(r *rig) { r.edit(indexDir, itemKey, flipped) },
		"no versions":    func(r *rig) { r.edit(indexDir, versionKey, deleted) },
		"wrong roots":    func(r *rig) { r.edit(indexDir, versionKey, flipped) },
		"short versions": func(r *rig) { r.edit(indexDir, versionKey, func(v []byte) []byte { return v[:3] }) },
		"no progress":    func(r *rig) { r.edit(indexDir, progressKey, deleted) },
		"no manifest":    func(r *rig) { removeFiles(r, "MANIFEST-*") },
		"set aside":      (*rig).moveAside,
		"a short one is aside already": func(r *rig) {
			must(r.t, os.CopyFS(r.path(asideDirs[0]), os.DirFS(r.path(indexDir))))
			r.edit(asideDirs[0], numbered(recordKey, 5), deleted)
			r.edit(indexDir, versionKey, deleted)
		},
		"two bad ones are aside already": func(r *rig) {
			for _, dir := range asideDirs {
				must(r.t, os.CopyFS(r.path(dir), os.DirFS(r.path(indexDir))))
				r.edit(dir, numbered(recordKey, 5), otherWriter)
			}
			r.edit(indexDir, versionKey, deleted)
		},
	} {
		for head, keep := range map[string]uint64{"pruned": 1, "not pruned": 3} {
			inBubble(t, name+", the head's block is "+head, func(t *testing.T) {
				r := newRig(t)
				h := prunedHistory(keep, r)
				harm(r)
				r.silent.Store(true)
				r.start()
				_, _ = r.List(t.Context(), "", "", 100, Read{}) // finds the damage
				rest()
				h.compare(r)
				page, err := r.proved("names/0")
				must(t, err)
				h.comparePage(r, page)
				r.hasAsides(0)
				h.add(r)
				h.compare(r)
			})
		}
	}
}

func TestWrongRecordsAreNeverServed(t *testing.T) {
	tier.Slow(t)
	for name, change := range map[string]func([]byte) []byte{
		"another writer": otherWriter,
		"a later block":  laterBlock,
		"malformed":      func(record []byte) []byte { return record[:9] },
		"missing":        deleted,
	} {
		for head, keep := range map[string]uint64{"pruned": 1, "not pruned": 3} {
			inBubble(t, name+", the head's block is "+head, func(t *testing.T) {
				r, peer := newRig(t), newRig(t)
				h := prunedHistory(keep, r, peer)
				r.edit(indexDir, numbered(recordKey, 30), change)
				r.moveAside()
				down := r.asks(peer)
				down.Store(true)
				r.start()
				r.servesNothing()
				rest()
				if head, err := r.Head(t.Context(), 2); err == nil {
					t.Errorf("it would sign %+v", head)
				}
				if a, _ := r.Answer(t.Context(), Request{From: 1}, nil); !a.Lacks || len(a.Records) > 0 {
					t.Errorf("it gives a peer %+v", a)
				}
				want := int64(1)
				if name == "malformed" || name == "missing" { // a hole is seen before the copy
					want = 0
				}
				if r.hasAsides(1); r.rebuilds.Load() != want {
					t.Errorf("%d rebuilds have failed, want %d", r.rebuilds.Load(), want)
				}
				peer.start()
				down.Store(false)
				rest()
				h.compare(r)
				r.hasAsides(0)
			})
		}
	}
}

// The log has named the damaged file only once, and perhaps before a restart.
func TestTroubleNamesTheDamagedIndex(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		prunedHistory(1, r)
		r.edit(indexDir, numbered(recordKey, 30), deleted)
		r.moveAside()
		r.start()
		r.servesNothing()
		if status, _ := r.Status(); !strings.Contains(status.Trouble, r.path(asideDirs[0])) {
			t.Error(status.Trouble)
		}
	})
}

// The last node with records gets no new head, and comes back late. It has even pruned blocks that it has not applied.
func TestOneCopyOfTheRecordsIsEnough(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, last := newRig(t), newRig(t)
		h := prunedHistory(1, r, last)
		must(t, os.RemoveAll(r.path(indexDir)))
		last.moveAside()
		last.silent.Store(true)
		down := r.asks(last)
		down.Store(true)
		r.start()
		h.add(r, last)
		r.prune(0)
		last.drop(last.config.Store.Height())
		last.start()
		last.servesNothing()
		last.hasAsides(1)
		down.Store(false)
		rest()
		h.compare(r)
	})
}

// The empty index that replaces a lost one can get a signature too.
func TestAnEarlierHeadDoesNotReplaceTheStoredOne(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		prunedHistory(1, r)
		must(t, os.RemoveAll(r.path(indexDir)))
		r.start()
		r.awaitHead(t.Context(), 0)
		if got := r.signedHeight(); got != 3 {
			t.Errorf("the head is of block %d, want 3", got)
		}
	})
}

func TestAShortLogDoesNotEndAnIndex(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		old, r := newRig(t), newRig(t)
		prunedHistory(1, old)
		r.stop()
		must(t, os.Rename(old.path(indexDir), r.path(indexDir)))
		r.start()
		history{model{}, rand.New(rand.NewPCG(1, 0))}.add(r)
		r.hasAsides(1)
	})
}

func TestAnIndexOfRelease040(t *testing.T) {
	inBubble(t, "damage is found without a read", func(t *testing.T) {
		r := newRig(t)
		h := prunedHistory(1, r)
		r.edit(indexDir, progressKey, asOfRelease040)
		r.edit(indexDir, nodeKey, deleted)
		r.start()
		rest()
		h.compare(r)
	})
	inBubble(t, "its garbage has live nodes", func(t *testing.T) {
		r, m, dice := newRig(t), model{}, rand.New(rand.NewPCG(1, 0))
		r.silent.Store(true)
		for range 20 {
			m.write(dice, 10, r)
		}
		r.stop()
		r.edit(indexDir, progressKey, asOfRelease040)
		r.edit(indexDir, revivedKey, deleted)
		r.silent.Store(false)
		r.start()
		rest()
		r.grow()
		if m.compare(r); r.rebuilds.Load() > 0 {
			t.Error("an intact index was rebuilt")
		}
	})
}

// Release 0.4.0 set its index aside, and had fetched a part of the journal when its last peer failed too.
func TestAnInterruptedFetchDoesNotBlockTheRebuild(t *testing.T) {
	for name, fetched := range map[string]int{"within the pruned blocks": 30, "beyond them": 50} {
		inBubble(t, name, func(t *testing.T) {
			r := newRig(t)
			h := prunedHistory(3, r)
			r.moveAside()
			var records [][]byte
			for record, err := range readDamaged(r.path(asideDirs[0]), recordKey, 0) {
				must(t, err)
				records = append(records, record)
			}
			st, err := openState(r.path(indexDir))
			must(t, err)
			must(t, st.addAll(0, records[:fetched]), st.save(bft.Hash{}))
			st.close()
			r.edit(indexDir, progressKey, asOfRelease040)
			r.start()
			rest()
			h.compare(r)
		})
	}
}

func TestALostTableOfUnprunedBlocksLosesNothing(t *testing.T) {
	for name, harm := range map[string]func(string) error{"emptied": func(path string) error { return os.Truncate(path, 0) }, "deleted": os.Remove} {
		inBubble(t, name, func(t *testing.T) {
			r := newRig(t)
			h := prunedHistory(1, r)
			r.start() // each start makes a table of LevelDB's journal
			h.add(r)
			r.stop()
			r.start()
			r.stop()
			tables, _ := filepath.Glob(filepath.Join(r.path(indexDir), "*.ldb"))
			if len(tables) != 2 {
				t.Fatalf("tables: %q, want two", tables)
			}
			must(t, harm(tables[1]))
			r.start()
			rest()
			h.compare(r)
		})
	}
}

// A directory in place of a table stands for a lasting EIO or EACCES.
func TestAnUnreadableAsideDoesNotKeepPeersOut(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, peer := newRig(t), newRig(t)
		h := prunedHistory(1, r, peer)
		r.start()
		r.stop()
		r.moveAside()
		tables, _ := filepath.Glob(filepath.Join(r.path(asideDirs[0]), "*.ldb"))
		must(t, os.Remove(tables[0]), os.Mkdir(tables[0], 0o700))
		r.asks(peer)
		peer.start()
		r.start()
		rest()
		rest()
		h.compare(r)
	})
}

// The new index is as a crash leaves it: flushed in the middle of a block.
func TestAnInterruptedRebuildGoesOn(t *testing.T) {
	tier.Slow(t)
	testnet.Bubble(t, func(t *testing.T) {
		r, m := newRig(t), model{}
		m.write(rand.New(rand.NewPCG(1, 0)), 300, r)
		rest()
		r.prune(0)
		r.stop()
		r.moveAside()
		st, err := openState(r.path(indexDir))
		must(t, err)
		for record, err := range readDamaged(r.path(asideDirs[0]), recordKey, 0) {
			if must(t, err, st.addAll(st.last.Records, [][]byte{record})); st.last.Records == 100 {
				break
			}
		}
		st.Unchecked = 1
		must(t, st.save(bft.Hash{}))
		st.close()
		r.silent.Store(true)
		r.start()
		m.compare(r)
	})
}

// newRigWithoutRoom has a disk that is below its minimum.
func newRigWithoutRoom(t *testing.T) *rig {
	r := newRig(t)
	r.stop()
	free, err := system.FreeSpace(t.TempDir())
	must(t, err)
	disk, err := store.Open(testnet.StoreDir(t), store.Options{MinFree: 2 * free})
	must(t, err)
	t.Cleanup(func() { disk.Close() })
	r.config.Store = disk
	r.config.Reader = logstore.NewReader(logstore.ReaderConfig{Store: disk, Keys: r.config.Keys, Height: disk.Height, Wait: r.grown.Wait})
	r.start()
	return r
}

// A peer has all records.
func TestARebuildWithoutRoomDoesNotFillTheDisk(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, peer := newRigWithoutRoom(t), newRig(t)
		prunedHistory(1, r, peer)
		r.moveAside()
		r.asks(peer)
		peer.start()
		r.start()
		for range 10 {
			r.grow()
			peer.grow()
			rest()
		}
		if got := r.Prunable(15); got != 15 {
			t.Errorf("only %d of 15 blocks may be pruned, and the topics say: %v", got, r.Await(t.Context(), 15))
		}
	})
}

// The peer is gone for good, and may have had the last copy.
func TestASilentPeerDelaysPruningOnlyWhileThereIsRoom(t *testing.T) {
	for name, c := range map[string]struct {
		newRig func(*testing.T) *rig
		first  uint64
	}{"room": {newRig, 5}, "no room": {newRigWithoutRoom, 7}} {
		inBubble(t, name, func(t *testing.T) {
			r := c.newRig(t)
			h := prunedHistory(1, r)
			must(t, os.RemoveAll(r.path(indexDir)))
			r.asks(nil).Store(true)
			r.start()
			h.add(r)
			r.prune(0)
			if first := r.config.Reader.First(); first != c.first {
				t.Errorf("the values begin with block %d, want %d", first, c.first)
			}
		})
	}
}

// The head is of block 3 in era 1. A forced restart after block 2 has dropped that block, and one after block 3 has not.
func TestTheEraDecidesOnAHeadWithAPrunedHeader(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		prunedHistory(1, r)
		disk := r.config.Store
		_, err := disk.DropNames(1, 4)
		must(t, err, disk.CommitCertified(nil, []store.Certificate{{Height: 5, Data: []byte("unread")}}), disk.DropBlocks(4, nil))
		for end, want := range map[uint64]uint64{2: 0, 3: 3} {
			r.config.Keys.Ended = bft.Ended{{Height: end}}
			s := New(r.config)
			if must(t, s.loadHead()); s.signedHeight() != want {
				t.Errorf("era 1 ends with block %d: the head is of block %d, want %d", end, s.signedHeight(), want)
			}
		}
	})
}
