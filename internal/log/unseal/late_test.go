package unseal

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/seal"
	"abad/store"
)

// scene is a log with an old sealed value in block 1, and a new one in block 3. Only peer 3 has the old opening.
type scene struct {
	*Unsealer
	t         *testing.T
	config    Config
	old       logstore.OpeningName
	answering atomic.Int64 // the last peer that does
	stop      func()
}

func newScene(t *testing.T, s *stock, formerKey bool) *scene {
	keys, old := logstore.Keys{Present: s.present, Rules: 1}, s.values[1][0]
	if formerKey {
		keys.Former, keys.Ended, old = []logstore.Former{{Key: s.former, Rules: 1}}, bft.Ended{{Height: 2}}, s.values[0][0]
	}
	c := &scene{t: t, config: s.config(t, keys, s.key, nil), old: logstore.NameOf(must(seal.Parse(old))), stop: func() {}}
	disk := c.config.Store
	grow(t, disk, []batch.Value{old}, 1)
	grow(t, disk, s.values[1][1:2], 0)
	c.config.Reader = logstore.NewReader(logstore.ReaderConfig{Store: disk, Keys: keys, Height: disk.Height, Wait: new(pace.Broadcast).Wait})
	c.config.Ask = func(_ context.Context, peer bft.ID, names []logstore.OpeningName) ([]Answer, error) {
		switch {
		case int64(peer) > c.answering.Load():
			return nil, errors.New("it is down")
		case peer < 3 && names[0] == c.old:
			return []Answer{{Lost: formerKey}}, nil
		}
		return []Answer{{Opening: s.openings[names[0]]}}, nil
	}
	c.answering.Store(2)
	return c
}

func (c *scene) restart() {
	c.stop()
	c.Unsealer = must(New(c.config))
	c.stop = testnet.Go(c.t, c.Run)
}

func (c *scene) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// reaches checks where the unsealer is a minute later.
func (c *scene) reaches(height, complete uint64, unopened string) {
	c.t.Helper()
	time.Sleep(time.Minute)
	if c.Height() != height || c.Complete() != complete || fmt.Sprint(c.Unopened()) != unopened {
		c.t.Fatalf("it has passed block %d, is complete up to %d, and lacks %v", c.Height(), c.Complete(), c.Unopened())
	}
	has := complete > 0 && !c.config.Reader.Lacks(1)
	if o := must(c.config.Reader.Opening(c.old)); o.Lost || o.Known() != has {
		c.t.Fatalf("the old opening is %+v", o)
	}
}

func TestAnOpeningThatOnlyASilentPeerHas(t *testing.T) {
	tier.Slow(t)
	s := newStock()
	try := func(name string, formerKey bool, test func(*scene)) {
		t.Run(name, func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) { test(newScene(t, s, formerKey)) })
		})
	}
	goesOnUntilItReturns := func(c *scene) {
		for range 2 {
			c.restart()
			c.reaches(3, 0, "[{1 1}]")
		}
		c.answering.Store(3)
		c.reaches(3, 3, "[]")
	}
	try("of a former key", true, goesOnUntilItReturns)
	try("before a gap", false, func(c *scene) {
		c.must(logstore.SkipValues(c.config.Store, 2, 2))
		goesOnUntilItReturns(c)
	})
	try("at a follower", false, func(c *scene) {
		c.config.Key = nil
		c.restart()
		c.reaches(3, 0, "[{1 3}]") // the peers answer only for the first value of a run
		c.answering.Store(3)
		c.reaches(3, 3, "[]")
	})
	try("pruned meanwhile", true, func(c *scene) {
		c.restart()
		c.reaches(3, 0, "[{1 1}]")
		c.must(logstore.SetPruned(c.config.Store, 1))
		c.reaches(3, 3, "[]")
	})
	try("corrupt meanwhile", true, func(c *scene) {
		c.restart()
		c.reaches(3, 0, "[{1 1}]")
		c.must(c.config.Store.Repair(store.Corruption{Kind: store.KindBlock, Height: 1}, []byte("rotten")))
		c.reaches(3, 0, "[{1 1}]") // Run fails the test if it ends
	})
	try("more than f are silent", true, func(c *scene) {
		c.answering.Store(1)
		c.restart()
		c.reaches(0, 0, "[]")
	})
	try("the others have yet to reach its block", false, func(c *scene) {
		c.restart()
		c.reaches(0, 0, "[]")
	})
	try("filled in later", false, func(c *scene) {
		c.must(logstore.SkipValues(c.config.Store, 1, 2))
		c.restart()
		c.reaches(3, 3, "[]")
		c.answering.Store(1)
		c.must(c.Filled(2, 2))
		c.must(c.Filled(1, 1))
		c.restart()
		ctx, cancel := context.WithTimeout(c.t.Context(), time.Minute)
		defer cancel()
		if c.AwaitFilled(ctx) == nil {
			c.t.Error("the era may end before enough peers were asked")
		}
		if answers := must(c.lookUp([]logstore.OpeningName{c.old})); len(answers) != 1 || answers[0].Share == nil {
			c.t.Errorf("a peer that waits for this member's share gets %v", answers)
		}
		c.answering.Store(2)
		c.reaches(3, 0, "[{1 1}]")
		c.must(c.AwaitFilled(ctx))
		goesOnUntilItReturns(c)
	})
}

// A follower opens the values after a corrupt block, also those that it has filled in, and that block's own after a repair.
func TestOpeningsBeyondACorruptBlock(t *testing.T) {
	tier.Slow(t)
	s := newStock()
	for _, filled := range []bool{false, true} {
		testnet.Bubble(t, func(t *testing.T) {
			c := newScene(t, s, false)
			c.config.Key = nil
			c.answering.Store(3)
			disk, first := c.config.Store, store.Corruption{Kind: store.KindBlock, Height: 1}
			right := must(disk.Block(1))
			c.must(disk.Repair(first, []byte("rot")))
			if filled {
				c.must(logstore.SkipValues(disk, 1, 3))
			}
			if c.restart(); filled {
				c.reaches(3, 3, "[]")
				c.must(c.Filled(1, 3))
			}
			c.reaches(3, 0, "[{1 1}]")
			c.must(disk.Repair(first, right))
			c.reaches(3, 3, "[]")
		})
	}
}
