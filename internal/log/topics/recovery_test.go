package topics

import (
	"context"
	"os"
	"sync/atomic"
	"testing"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
)

func (r *rig) isReady(want bool) {
	r.t.Helper()
	if _, checks := r.Status(); (len(checks) == 0) != want {
		r.t.Fatalf("readiness waits for %v", checks)
	}
}

// Two peers cannot help, and the third has the last copy.
func TestReadinessNeedsNoSilentPeer(t *testing.T) {
	for name, harm := range map[string]func(*rig){
		"the others lack the records": func(r *rig) { must(r.t, os.RemoveAll(r.path(indexDir))) },
		"the others cannot prove them": func(r *rig) {
			must(r.t, r.config.Store.DropMeta(headMeta))
			r.silent.Store(true)
		},
	} {
		inBubble(t, name, func(t *testing.T) {
			r, other, last := newRig(t), newRig(t), newRig(t)
			h := prunedHistory(1, r, other, last)
			must(t, os.RemoveAll(r.path(indexDir)))
			harm(other)
			var answering atomic.Int64
			r.config.Peers, r.config.Faulty = []bft.ID{0, 1, 2}, 1
			r.config.Ask = func(ctx context.Context, peer bft.ID, q Request) (Answer, error) {
				if int64(peer) >= answering.Load() {
					<-ctx.Done()
					return Answer{}, ctx.Err()
				}
				return []*rig{other, other, last}[peer].Answer(ctx, q, nil)
			}
			other.start()
			last.start()
			r.start()
			for step, peers := range []int64{1, 2, 1} {
				answering.Store(peers)
				longRest()
				r.isReady(step > 0)
			}
			h.add(r, other)
			r.servesNothing()
			r.prune(0) // the last copy needs the new block
			answering.Store(3)
			longRest()
			h.compare(r)
		})
	}
}

func TestReadinessNeedsNoSilentSigner(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := unsignedTail(r, newRig(t))
		r.moveAside()
		r.asks(nil).Store(true)
		r.start()
		rest()
		r.isReady(false)
		longRest()
		r.isReady(true)
		r.servesNothing()
		r.silent.Store(false)
		rest()
		h.compare(r)
	})
}

// No peer gives records. The blocks arrive newest first, with a restart in between.
func TestSkippedBlocksAreAppliedOnceFilledIn(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := prunedHistory(1, r)
		must(t, logstore.SkipValues(r.config.Store, 6, 7))
		r.asks(nil).Store(true)
		for range 3 {
			h.add(r)
		}
		for _, block := range []uint64{7, 6} {
			r.stop()
			r.start()
			rest()
			r.servesNothing()
			r.isReady(false)
			r.prune(0)
			must(t, logstore.Filled(r.config.Store, block, block))
		}
		rest()
		h.compare(r)
		r.isReady(true)
	})
}
