package topics

import (
	"context"
	"errors"
	"os"
	"testing"
	"time"

	"abad/internal/base/pace"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// Only a faulty peer has the values. It gives one at once, and then takes its time.
func TestAValueNowAndThenDoesNotHoldUpReadiness(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		whole, r := pair(t, 100)
		prompt := false
		r.fetchFrom(whole, func(ctx context.Context, honest [][]byte) ([][]byte, error) {
			if prompt = !prompt; prompt {
				return honest[:1], nil
			}
			return [][]byte{nil}, pace.Sleep(ctx, askTimeout-time.Second)
		})
		r.start()
		time.Sleep(valuesPatience + time.Second)
		for range 3 * askTimeout / time.Second {
			if time.Sleep(time.Second); !r.passesChecks() {
				t.Fatal("it is not ready")
			}
		}
	})
}

// The only peer supplies the values at a good rate, for longer than the patience.
func TestReadinessWaitsForAGoodSupply(t *testing.T) {
	tier.Slow(t)
	const each = 2 * time.Second // for MaxWanted values
	const names = MaxWanted * int(valuesPatience/each+2)
	testnet.Bubble(t, func(t *testing.T) {
		whole, r := pair(t, names)
		r.fetchFrom(whole, func(ctx context.Context, honest [][]byte) ([][]byte, error) { return honest, pace.Sleep(ctx, each) })
		r.start()
		if time.Sleep(valuesPatience + each); r.passesChecks() {
			t.Error("it is ready before it has the values")
		}
		if rest(); !r.passesChecks() {
			t.Error("it is not ready")
		}
	})
}

// Operators would replace the only peer that has the values.
func TestReadinessOutwaitsOneFailedRequest(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		whole, r := pair(t, 2)
		requests := 0
		r.fetchFrom(whole, func(ctx context.Context, honest [][]byte) ([][]byte, error) {
			if requests++; requests == 2 {
				return nil, errors.New("the link is down for a moment")
			}
			return honest[:1], pace.Sleep(ctx, failingPatience)
		})
		r.start()
		testnet.Eventually(t, "readiness", r.passesChecks)
		r.hasRegistered(2)
	})
}

// Each request costs the reading of many records here, and such an answer costs the peer nothing.
func TestShortEmptyAnswersDoNotKeepTheKeeperBusy(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		whole, r := pair(t, 100)
		requests := r.fetchFrom(whole, func(context.Context, [][]byte) ([][]byte, error) { return [][]byte{nil}, nil })
		r.start()
		if time.Sleep(time.Second); requests.Load() > 10 {
			t.Errorf("%d requests in a second", requests.Load())
		}
	})
}

// Blocks without entries are pruned without a sweep. That is no reason to think that values are missing.
func TestANewEntryLeavesAPruningNodeReady(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		register(1, r)
		r.pruneAll()
		rest()
		r.grow()
		r.drop(r.Prunable(2))
		if r.grow(r.entry("a", "1")); r.config.Reader.First() != 3 || !r.passesChecks() {
			t.Errorf("it is not ready, and has the blocks from %d on", r.config.Reader.First())
		}
	})
}

// A start on a full disk can only read how far the sweep has got, and prunes that far.
func TestTheSweepOfPlainBlocksIsStored(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		register(1, r)
		r.pruneAll()
		r.grow()
		r.grow(r.entry("a", "1"))
		rest()
		r.prune(1)
		r.stop()
		if stored, err := readSwept(r.config.Dir); err != nil || stored.Height != 2 {
			t.Errorf("%+v: %v", stored, err)
		}
	})
}

// A release without current values has pruned the successor of one, and has left the copies alone.
func TestACopyFromBeforeARollbackIsNotCurrent(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.grow(r.entry("a", "old"), r.entry("b", "unchanged"))
		r.pruneAll()
		r.restart(func() {
			r.config.PruneCurrent = true
			must(t, os.Rename(r.path(valuesDir), r.path("ignored")))
		})
		r.grow(r.entry("a", "new"))
		r.pruneAll()
		r.restart(func() {
			r.config.PruneCurrent = false
			must(t, os.Rename(r.path("ignored"), r.path(valuesDir)))
		})
		r.shows("a", gone, gone)
		r.shows("b", "unchanged")
		if r.restart(func() {}); !r.passesChecks() {
			t.Error("it waits for a value that nobody has")
		}
	})
}

func TestPruningWaitsUntilValuesCanBeStored(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.restart(func() { must(t, os.WriteFile(r.path(valuesDir), nil, 0o600)) })
		register(1, r)
		rest()
		r.prune(0)
		if status, _ := r.Status(); status.Trouble == "" || r.config.Reader.First() > 1 {
			t.Errorf("%+v, with the blocks from %d on", status, r.config.Reader.First())
		}
		must(t, os.Remove(r.path(valuesDir)))
		r.pruneAll()
		r.hasRegistered(1)
		if status, _ := r.Status(); status.Trouble != "" {
			t.Error(status.Trouble)
		}
	})
}

// The pruner can give the file up at a time when the keeper does not see the full disk, as while the index is closed.
func TestTheSpareFileReturns(t *testing.T) {
	tier.Slow(t)
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		register(1, r)
		for range spareFrom {
			r.grow()
		}
		for _, when := range []string{"at first", "after it was used"} {
			rest()
			if info, err := os.Stat(r.path(spareFile)); err != nil || info.Size() != spareBytes {
				t.Fatalf("%s it is not whole: %v", when, err)
			}
			must(t, dropSpare(r.config.Dir))
		}
	})
}
