package member

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/node/offline"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/freeport"
	"abad/internal/member/home"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// What decides how a node goes on has to follow from its disk. So here nodes stop at every moment of a founding, of a
// change of the members and of a reopened log, and start again. Then the cluster has to go on. A moment is a write to a
// disk or a line in a log.

// moments counts down to the one at which nodes stop.
type moments struct {
	slog.Handler
	left atomic.Int64
	stop func()
}

var errStopped = errors.New("the node is stopped here")

func (m *moments) pass() error {
	if m.left.Add(-1) > 0 {
		return nil
	}
	m.stop()
	return errStopped // so nothing is written after that
}

func (m *moments) Enabled(_ context.Context, level slog.Level) bool { return level >= slog.LevelInfo }
func (m *moments) Handle(context.Context, slog.Record) error        { return m.pass() }
func (m *moments) WithAttrs([]slog.Attr) slog.Handler               { return m }
func (m *moments) WithGroup(string) slog.Handler                    { return m }

// stopAt runs nodes until all are in an era and have a new value in the log. At a moment, counted from 1, the doomed ones
// stop. When all of them have, they start again. It returns false if all was over before.
func stopAt(t *testing.T, homes []string, era uint64, moment int, doomed ...int) bool {
	t.Helper()
	ctx, done := context.WithTimeout(t.Context(), testnet.ScaledTimeout(time.Minute))
	defer done()
	first, stop := context.WithCancel(ctx)
	defer stop()
	var stopped atomic.Bool
	m := &moments{Handler: slog.DiscardHandler, stop: func() { stopped.Store(true); stop() }}
	m.left.Store(int64(moment))
	var running, dead sync.WaitGroup
	missing := atomic.Int64{}
	missing.Store(int64(len(homes)))
	dead.Add(len(doomed))
	for i, dir := range homes {
		var arrived sync.Once
		opened := func(ctx context.Context, n *Node) {
			running.Go(func() {
				if n.Home.Roster.Ended.Era() != era {
					return
				}
				if _, err := n.Node.Mempool.Submit(ctx, batch.Value{ID: n.Node.Mempool.NewID(), Payload: fmt.Append(nil, "from ", i)}); err == nil {
					arrived.Do(func() {
						if missing.Add(-1) == 0 {
							done()
						}
					})
				}
			})
		}
		running.Go(func() {
			if slices.Contains(doomed, i) {
				err := Run(first, dir, Options{NoAPI: true, Log: slog.New(m), torn: m.pass}, opened)
				dead.Done()
				if dead.Wait(); ctx.Err() != nil {
					return
				}
				if !stopped.Load() {
					t.Errorf("node %d ends: %v", i, err)
				}
			}
			if err := Run(ctx, dir, Options{NoAPI: true, Log: slog.New(slog.DiscardHandler)}, opened); err != nil && ctx.Err() == nil {
				t.Errorf("moment %d, node %d: %v", moment, i, err)
				done()
			}
		})
	}
	running.Wait()
	if missing.Load() > 0 {
		for i, dir := range homes {
			if h, err := home.LoadWithoutShare(dir); err == nil {
				t.Logf("node %d is in era %d", i, h.Roster.Ended.Era())
			}
		}
		t.Fatalf("nodes %v stop at moment %d, and the cluster does not go on", doomed, moment)
	}
	return stopped.Load()
}

// smallCluster makes a cluster whose eras end soon.
func smallCluster(t *testing.T, nodes int) []string {
	t.Helper()
	homes := newHomes(t, nodes)
	for _, dir := range homes {
		h, err := home.Load(dir)
		if err != nil {
			t.Fatal(err)
		}
		h.Roster.Window = 2
		if err := os.WriteFile(filepath.Join(dir, home.ClusterFile), h.Roster.Encode(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return homes
}

func load(t *testing.T, dir string) *home.Home {
	t.Helper()
	h, err := home.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// renew makes all operators want a new key, and returns the next era.
func renew(t *testing.T, homes []string) (era uint64) { return want(t, homes, false) }

// reshare does so for new shares of the same key.
func reshare(t *testing.T, homes []string) (era uint64) { return want(t, homes, true) }

func want(t *testing.T, homes []string, keepKey bool) (era uint64) {
	t.Helper()
	for _, dir := range homes {
		r := load(t, dir).Roster
		if err := home.WriteChange(dir, &home.Change{After: r.Hash(), Members: r.Cards(), KeepKey: keepKey}); err != nil {
			t.Fatal(err)
		}
		era = r.Ended.Era() + 1
	}
	return era
}

// reopen reopens the log after its last block.
func reopen(t *testing.T, homes []string) (era uint64) {
	t.Helper()
	var last bft.Tip
	for _, dir := range homes {
		h := load(t, dir)
		r := h.Roster
		st, err := offline.CheckStore(h.Data(), ledger.Config{Cluster: r.Cluster, Ended: r.Ended, Roster: r.Hash()}, h.First)
		if err != nil {
			t.Fatal(err)
		}
		if st.Last.Height >= last.Height {
			last = st.Last
		}
	}
	for _, dir := range homes {
		h := load(t, dir)
		if err := h.Reopen(append(h.Roster.Ended, last)); err != nil {
			t.Fatal(err)
		}
		era = h.Roster.Ended.Era()
	}
	return era
}

// A single node stops at every moment. So do larger clusters in a hunt, which takes many minutes; otherwise they skip some.
func TestStopAtEveryMoment(t *testing.T) {
	tier.Slow(t)
	for name, next := range map[string]func(*testing.T, []string) uint64{"change": renew, "keep the key": reshare, "reopen": reopen} {
		for _, c := range []struct{ nodes, doomed, step int }{{1, 1, 1}, {3, 3, 11}, {4, 1, 7}} {
			t.Run(fmt.Sprintf("%s/%d of %d", name, c.doomed, c.nodes), func(t *testing.T) {
				t.Parallel()
				if tier.Hunt(t) > 0 {
					c.step = 1
				}
				homes := smallCluster(t, c.nodes)
				doomed := []int{0, 1, 2, 3}[:c.doomed]
				moment := 1
				for ; stopAt(t, homes, next(t, homes), moment, doomed...); moment += c.step {
					// A new key signs the earlier eras again. In one cluster, each stop would add more moments than it uses up.
					if load(t, homes[0]).Roster.Ended.Era() > 100 {
						homes = smallCluster(t, c.nodes)
					}
				}
				t.Logf("%d moments", moment)
			})
		}
	}
}

func TestStopAtEveryMomentOfAFounding(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for moment := 1; ; moment++ {
		first, err := freeport.Reserve(2)
		if err != nil {
			t.Fatal(err)
		}
		var homes []string
		var cards []home.Card
		for i := range 2 {
			defer freeport.Release(first + i)
			dir := filepath.Join(t.TempDir(), "home")
			card, err := home.NewCard(dir, home.Card{Addr: freeport.Addr(first + i)}, first+i, rand.Reader)
			if err != nil {
				t.Fatal(err)
			}
			homes, cards = append(homes, dir), append(cards, card)
		}
		for _, dir := range homes {
			if _, err := home.Found(dir, cards); err != nil {
				t.Fatal(err)
			}
		}
		if !stopAt(t, homes, 1, moment, 0, 1) {
			t.Logf("%d moments", moment)
			return
		}
	}
}
