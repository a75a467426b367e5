package topics

import (
	"context"
	"errors"
	"os"
	"sync/atomic"
	"testing"

	"abad/bft"
	"abad/internal/protocol/topictree"
	"abad/internal/testing/testnet"
	"abad/proof"
)

// In these tests no node has all that a rebuild needs.

func longRest() {
	for range 9 {
		rest()
	}
}

// part returns a valid answer with a range of the signed journal.
func (r *rig) part(begin, end uint64) (a Answer) {
	must(r.t, r.readSigned(r.t.Context(), 0, 0, func(v view, head keptHead) error {
		a.Proof = proof.TopicProof{Head: head.TopicHead}
		list, err := v.proveList(topictree.Journal, &a.Proof)
		must(r.t, err)
		a.Records, err = v.state.chunk(begin, end)
		must(r.t, err)
		return v.proveRange(list, begin, len(a.Records), &a.Proof)
	}))
	return a
}

// getsOnce gives a stopped rig a peer that sends one answer with records, and is then gone.
func (r *rig) getsOnce(a Answer) {
	var sent atomic.Bool
	r.config.Peers = []bft.ID{1}
	r.config.Ask = func(_ context.Context, _ bft.ID, q Request) (Answer, error) {
		if q.From == 0 || sent.Swap(true) {
			return Answer{}, errors.New("the peer is down")
		}
		return a, nil
	}
}

// aheadOfItsPeer returns a stopped rig with 80 signed and pruned records, whose peer has the first 60.
func aheadOfItsPeer(t *testing.T) (*rig, history) {
	r, peer := newRig(t), newRig(t)
	h := prunedHistory(1, r, peer)
	r.start()
	h.add(r)
	r.prune(0)
	r.stop()
	r.asks(peer)
	peer.start()
	return r, h
}

func TestAPeerFillsAHole(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, h := aheadOfItsPeer(t)
		r.edit(indexDir, numbered(recordKey, 30), deleted)
		r.moveAside()
		r.start()
		rest()
		h.compare(r)
	})
}

func TestAnInterruptedFetchFillsAHole(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := prunedHistory(1, r)
		r.start()
		a := r.part(0, 31)
		r.stop()
		r.edit(indexDir, numbered(recordKey, 30), deleted)
		r.moveAside()
		r.getsOnce(a)
		r.start()
		rest()
		h.compare(r)
	})
}

func TestTwoAsidesFillTheirHoles(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := prunedHistory(1, r)
		r.moveAside()
		must(t, os.CopyFS(r.path(asideDirs[1]), os.DirFS(r.path(asideDirs[0]))))
		r.edit(asideDirs[0], numbered(recordKey, 30), deleted)
		r.edit(asideDirs[1], numbered(recordKey, 10), deleted)
		r.start()
		rest()
		h.compare(r)
	})
}

// The peer has records 0 to 59, and the second aside has 60 to 79.
func TestTheSecondAsideIsTriedAfterThePeer(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, h := aheadOfItsPeer(t)
		r.edit(indexDir, numbered(recordKey, 30), deleted)
		r.moveAside()
		must(t, os.CopyFS(r.path(asideDirs[1]), os.DirFS(r.path(asideDirs[0]))))
		r.edit(asideDirs[0], numbered(recordKey, 70), otherWriter)
		r.start()
		rest()
		h.compare(r)
	})
}

// The peer lacked records during an earlier repair. It may have them now, but is down.
func TestASecondLossAsksThePeersAgain(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, peer := newRig(t), newRig(t)
		h := prunedHistory(1, r, peer)
		must(t, os.RemoveAll(peer.path(indexDir)), os.Rename(r.path(indexDir), r.path("away")))
		down := r.asks(peer)
		peer.start()
		r.start()
		rest()
		must(t, os.Rename(r.path("away"), r.path(asideDirs[0])))
		rest()
		h.compare(r)
		must(t, removeAsides(r.config.Dir))
		down.Store(true)
		must(t, os.RemoveAll(r.path(indexDir)))
		h.add(r) // the flush finds the loss
		h.add(r)
		r.servesNothing()
		if _, checks := r.Status(); len(checks) == 0 {
			t.Error("it is ready, though a silent peer has the last copy")
		}
		if got := r.Prunable(7); got > 5 {
			t.Errorf("blocks up to %d may be pruned, though the last copy ends with block 5", got)
		}
	})
}

// last has fetched the signed records from a peer that is now gone.
func TestAHoleDoesNotCostFetchedRecords(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, last, peer := newRig(t), newRig(t), newRig(t)
		h := prunedHistory(2, r, last, peer)
		must(t, os.RemoveAll(r.path(indexDir)))
		last.silent.Store(true)
		last.start()
		h.add(r, last)
		last.prune(0)
		last.stop()
		last.edit(indexDir, numbered(recordKey, 30), deleted)
		last.edit(indexDir, numbered(recordKey, 70), deleted)
		last.moveAside()
		down := last.asks(peer)
		peer.start()
		last.start()
		rest()
		down.Store(true)
		last.stop()
		last.start()
		rest()
		r.asks(last)
		r.start()
		longRest()
		h.compare(r)
	})
}

// The runbook's step for a copy that cannot prove its records: last was interrupted while it fetched those after its head.
func TestANodeChecksACopiedIndexAgainstItsOwnHead(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r, last, peer := newRig(t), newRig(t), newRig(t)
		h := prunedHistory(2, r, last, peer)
		peer.start()
		h.add(peer, r, last)
		last.drop(6)
		last.getsOnce(peer.part(60, 61))
		last.start()
		rest()
		last.stop()
		must(t, os.RemoveAll(r.path(indexDir)), os.CopyFS(r.path(asideDirs[1]), os.DirFS(last.path(indexDir))))
		r.start()
		rest()
		h.compare(r)
	})
}
