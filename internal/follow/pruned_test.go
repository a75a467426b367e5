package follow

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/log/logstore"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// A liar moves a value from one batch of a block to another. The block's hash stays the same, and the batches are gone.
func TestPrunedBlocksTakeSeveralPeers(t *testing.T) {
	c := apitest.StartCluster(t, 4, nil)
	conf := config(t, c, c.URLs...)
	f, api, stop := run(t, conf)
	var block *ledger.Block
	for block == nil {
		before, done := f.Height(), make(chan error)
		for _, url := range c.URLs {
			node := connect(t, url)
			go func() { _, err := node.Submit(t.Context(), []byte("at once")); done <- err }()
		}
		if err := errors.Join(<-done, <-done, <-done, <-done, f.WaitCertificate(t.Context(), submit(t, c, "last"))); err != nil {
			t.Fatal(err)
		}
		for h := before + 1; h <= f.Height(); h++ {
			if b, err := f.Block(h); err == nil && len(b.Batches) > 1 {
				block = b
			}
		}
	}
	height := submit(t, c, "kept")
	same(t, c, f, api, height)
	stop()
	prune(t, conf.Dir, block.Header.Epoch)
	_, short, _ := run(t, conf)

	forged := *block
	forged.Batches = slices.Clone(block.Batches)
	forged.Batches[0].Total++
	forged.Batches[1].Total--
	var lies atomic.Int32
	lying := liar(t, short.URL(), func(w http.ResponseWriter, _ *http.Request, honest []byte) {
		if bytes.Contains(honest, block.Encode()) {
			lies.Add(1)
		}
		w.Write(bytes.Replace(honest, block.Encode(), forged.Encode(), 1))
	})
	// The others give nothing before the liar has had its turn.
	late := liar(t, short.URL(), func(w http.ResponseWriter, r *http.Request, honest []byte) {
		if lies.Load() > 0 {
			w.Write(honest)
		}
	})
	conf = config(t, c, lying, late, late)
	g, err := New(conf)
	if err == nil {
		err = logstore.SetPruned(g.store, block.Header.Epoch)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer g.store.Close()
	for g.Height() < height {
		if err := g.copyNext(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := g.Block(block.Header.Epoch); err != nil || !bytes.Equal(got.Encode(), block.Encode()) {
		t.Errorf("the follower has %+v, and the log %+v: %v", got, block, err)
	}
}

// A source prunes a few more blocks whenever it is asked. A follower that only asks for the oldest one never gets a value.
func TestFollowerOvertakesPruning(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartCluster(t, 1, nil)
	var height uint64
	for i := 0; height < 200; i++ {
		height = submit(t, c, fmt.Sprint("value ", i))
	}
	t.Run("at the end of its copy", func(t *testing.T) {
		f := beforePruning(t, c, height, new(atomic.Bool))
		for f.Height() < height {
			if err := f.copyNext(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		if lacking := f.Lacking(); lacking.Last() > height*2/3 {
			t.Errorf("it lacks the blocks %v", lacking)
		}
	})
	t.Run("in a gap", func(t *testing.T) {
		var paused atomic.Bool
		f := beforePruning(t, c, height, &paused)
		paused.Store(true)
		err := logstore.SkipValues(f.store, 1, height-1)
		for err == nil && f.Height() < height {
			err = f.copyNext(t.Context())
		}
		f.view.holds(0, holdings{last: height})
		paused.Store(false)
		_ = f.reaches(t.Context(), 1) // so the first request is late too
		for i := 0; i < 30 && err == nil; i++ {
			f.filler.standing[0].next = time.Time{}
			_, _, err = f.fillFrom(t.Context(), 0)
		}
		if lacking := f.Lacking(); err != nil || lacking.Last() > height*2/3 {
			t.Errorf("it lacks the blocks %v: %v", lacking, err)
		}
	})
}

// beforePruning returns a follower that does not run. Its source prunes after each request, unless that is paused.
func beforePruning(t *testing.T, c *apitest.Cluster, height uint64, paused *atomic.Bool) *Follower {
	source, api, _ := run(t, config(t, c, c.URLs...))
	same(t, c, source, api, height)
	var pruned atomic.Uint64
	pruning := liar(t, api.URL(), func(w http.ResponseWriter, _ *http.Request, honest []byte) {
		if !paused.Load() {
			last := min(pruned.Add(2), height-1)
			if err := errors.Join(logstore.SetPruned(source.store, last), source.store.DropBatches(last)); err != nil {
				t.Error(err)
			}
		}
		w.Write(honest)
	})
	f, err := New(config(t, c, pruning))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.store.Close() })
	return f
}
