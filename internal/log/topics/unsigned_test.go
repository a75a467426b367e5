package topics

import (
	"bytes"
	"os"
	"testing"

	"abad/internal/testing/testnet"
)

// unsignedTail leaves the rigs stopped, with 20 more entries in block 6. r has pruned that, and its head is of block 3.
func unsignedTail(r, peer *rig) history {
	h := prunedHistory(1, r, peer)
	r.silent.Store(true)
	r.start()
	peer.start()
	h.add(r, peer)
	r.prune(0)
	r.stop()
	peer.stop()
	return h
}

func laterBlock(record []byte) []byte { record[64] = 1; return record }

func TestAnOldHeadDoesNotVouchForLaterBlocks(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		unsignedTail(r, newRig(t))
		r.edit(indexDir, numbered(recordKey, 60), laterBlock)
		r.moveAside()
		r.start()
		rest()
		r.servesNothing()
	})
}

func TestAWrongRebuildEndsWithAGoodPeer(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, peer := newRig(t), newRig(t)
		h := unsignedTail(r, peer)
		r.edit(indexDir, numbered(recordKey, 60), laterBlock)
		r.moveAside()
		r.asks(peer)
		peer.start()
		r.start()
		r.grow()
		peer.grow()
		for range 6 {
			rest()
			_, _ = r.proved("names/0")
		}
		rest()
		h.compare(r)
	})
}

// last has the signed records up to block 3, and r has all blocks after that.
func TestTheLastCopyGivesItsSignedRecords(t *testing.T) {
	for name, harm := range map[string]func(*rig){"intact": func(*rig) {}, "set aside": (*rig).moveAside} {
		inBubble(t, name, func(t *testing.T) {
			r, last := newRig(t), newRig(t)
			h := prunedHistory(2, r, last)
			must(t, os.RemoveAll(r.path(indexDir)))
			last.silent.Store(true)
			last.start()
			h.add(r, last)
			last.prune(0)
			last.stop()
			harm(last)
			last.start()
			r.asks(last)
			r.start()
			rest()
			rest()
			h.compare(r)
		})
	}
}

// The node's own share is enough with fewer than four nodes, or beside f liars.
func TestWrongRecordsDoNotSignThemselves(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		unsignedTail(r, newRig(t))
		r.edit(indexDir, numbered(recordKey, 70), otherWriter)
		r.edit(indexDir, nodeKey, deleted) // so only the versions tell
		r.moveAside()
		r.silent.Store(false)
		r.start()
		rest()
		r.servesNothing()
		r.hasAsides(1)
	})
}

// Until the index is checked, the blocks are the only good source of their entries.
func TestAnUncheckedIndexDoesNotPrune(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := unsignedTail(r, newRig(t))
		r.moveAside()
		r.start()
		h.add(r)
		r.servesNothing()
		if r.Prunable(7) == 7 {
			t.Error("block 7 may be pruned, though only an unchecked index has applied it")
		}
	})
}

// Entries were pruned before the node had a head for them.
func TestUnsignedRecordsWaitForAHead(t *testing.T) {
	for name, change := range map[string]func([]byte) []byte{"right": bytes.Clone, "wrong": otherWriter} {
		inBubble(t, name, func(t *testing.T) {
			r, peer := newRig(t), newRig(t)
			h := unsignedTail(r, peer)
			down := r.asks(peer)
			down.Store(true)
			peer.start()
			r.edit(indexDir, versionKey, deleted) // so only the signature tells
			r.edit(indexDir, numbered(recordKey, 70), change)
			r.moveAside()
			r.start()
			r.servesNothing()
			r.stop()
			r.start()
			r.servesNothing()
			r.hasAsides(1)
			down.Store(false)
			rest()
			h.compare(r)
			r.hasAsides(0)
			if refuted := r.rebuilds.Load() > 0; refuted != (name == "wrong") {
				t.Errorf("the records are %s, and %d rebuilds have failed", name, r.rebuilds.Load())
			}
		})
	}
}

// Only the derived part is wrong. Every record is right.
func TestWrongVersionsDoNotRefuteRightRecords(t *testing.T) {
	for name, prefix := range map[string]string{"all": versionKey, "the last": numbered(versionKey, 4)} {
		inBubble(t, name, func(t *testing.T) {
			r := newRig(t)
			h := unsignedTail(r, newRig(t))
			r.edit(indexDir, prefix, flipped)
			r.moveAside()
			r.silent.Store(false)
			r.start()
			rest()
			h.compare(r)
		})
	}
}

// last has all signed records, up to block 3, and r has all blocks after that.
func TestABadTailKeepsTheSignedRecords(t *testing.T) {
	for name, change := range map[string]func([]byte) []byte{"missing": deleted, "wrong": otherWriter} {
		inBubble(t, name, func(t *testing.T) {
			r, last := newRig(t), newRig(t)
			h := prunedHistory(2, r, last)
			must(t, os.RemoveAll(r.path(indexDir)))
			last.silent.Store(true)
			last.start()
			h.add(r, last)
			last.prune(0)
			last.stop()
			last.edit(indexDir, numbered(recordKey, 70), change)
			last.moveAside()
			last.start()
			rest()
			r.asks(last)
			r.start()
			rest()
			rest()
			h.compare(r)
		})
	}
}

// last has an intact index with all records, and r has the signed head for them.
func TestOneHasTheRecordsAndAnotherTheHead(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, last := newRig(t), newRig(t)
		h := unsignedTail(last, r)
		r.start()
		r.prune(0)
		r.stop()
		must(t, os.RemoveAll(r.path(indexDir)))
		r.silent.Store(true)
		r.asks(last)
		down := last.asks(r)
		down.Store(true)
		last.start()
		r.start()
		down.Store(false)
		for range 6 {
			rest()
		}
		h.compare(r)
	})
}

// The runbook's step for a last copy that nobody else can sign.
func TestACopiedAsideLetsAnotherNodeSign(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, last := newRig(t), newRig(t)
		h := prunedHistory(1, r, last)
		for _, r := range []*rig{r, last} {
			r.silent.Store(true)
			r.start()
		}
		h.add(r, last)
		for _, r := range []*rig{r, last} {
			r.prune(0)
			r.stop()
			r.moveAside()
		}
		r.edit(asideDirs[0], recordKey, deleted)
		r.asks(last)
		last.start()
		r.start()
		rest()
		r.servesNothing()
		last.servesNothing()

		r.stop()
		must(t, os.CopyFS(r.path(asideDirs[1]), os.DirFS(last.path(asideDirs[0]))))
		r.start()
		rest()
		own, err := r.Head(t.Context(), 6)
		theirs, failed := last.Head(t.Context(), 6)
		if must(t, err, failed); own.Root != theirs.Root {
			t.Fatalf("the nodes would sign the roots %v and %v", own.Root, theirs.Root)
		}
		r.silent.Store(false)
		rest()
		h.compare(r)
	})
}
