package member

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/member/home"
	"abad/internal/server"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// removal is node 0 of a cluster that prunes. It has dealt for the removal of node 1 before this start, and node 3 is away.
type removal struct {
	*Node
	t      *testing.T
	change home.Change
	waits  *waitReport
}

// waitReport is a log that notices when the node says that it waits for copies.
type waitReport struct{ atomic.Bool }

func (w *waitReport) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("waits until enough members that stay have caught up")) {
		w.Store(true)
	}
	return len(line), nil
}

func newRemoval(t *testing.T, name string) removal {
	r := removal{t: t, waits: new(waitReport)}
	var running sync.WaitGroup
	dirs := newHomes(t, 4)
	t.Cleanup(running.Wait)
	for _, dir := range slices.Backward(dirs[:3]) {
		h := load(t, dir)
		h.Config.Store.Retain, h.Roster.Rules = home.MinRetain, detailsRules-1
		n := newNode(h, Options{NoAPI: true, Output: r.waits})
		r.must(n.open(server.Config{}))
		running.Go(func() { _ = n.Node.Run(t.Context()) })
		r.Node = n
	}
	r.change = home.Change{After: r.Home.Roster.Hash(), Members: slices.Delete(r.Home.Roster.Cards(), 1, 2)}
	r.change.Members[0].Name = name
	_, err := r.nextConfig(r.change) // it makes the directory
	r.must(err)
	r.must(r.change.Store(r.Home.Dir))
	r.must(home.WriteChange(r.Home.Dir, &r.change))
	return r
}

func (r removal) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// resume returns when the node works on the change.
func (r removal) resume() (stop func()) {
	ctx, cancel := context.WithCancel(r.t.Context())
	var preparing sync.WaitGroup
	preparing.Go(func() { r.prepare(ctx) })
	r.t.Cleanup(preparing.Wait)
	r.awaitWorking(true)
	return func() {
		cancel()
		preparing.Wait()
	}
}

func (r removal) awaitWorking(want bool) {
	r.t.Helper()
	if !testnet.Poll(20*time.Second, 10*time.Millisecond, func() bool { return (r.wants.Load() != nil) == want }) {
		r.t.Fatalf("the node works on the change: %v", !want)
	}
}

// mayPrune makes blocks, and reports whether the node takes some of them for replicated although node 3 lacks them.
func (r removal) mayPrune() bool {
	n := r.Node.Node
	for range 10 {
		receipt, err := n.Mempool.Submit(r.t.Context(), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("x")})
		r.must(err)
		r.must(n.WaitCertificate(r.t.Context(), receipt.Block))
	}
	var leaving bft.IDSet
	leaving.Add(1)
	ctx, cancel := context.WithTimeout(r.t.Context(), 100*time.Millisecond)
	defer cancel()
	return n.PrepareToLose(ctx, leaving) != nil
}

// A node that stops stores how far it may prune.
func TestStoppingKeepsTheCopiesForAChange(t *testing.T) {
	tier.Slow(t)
	r := newRemoval(t, "")
	stop := r.resume()
	if stop(); r.mayPrune() {
		t.Error("the member that leaves counts as a copy")
	}
}

// After a restart, the node has not seen which release node 3 runs. The others can finish the change all the same.
func TestCopiesAreKeptWhileNamesWait(t *testing.T) {
	tier.Slow(t)
	r := newRemoval(t, "alice")
	if r.resume(); r.mayPrune() {
		t.Error("the member that leaves counts as a copy")
	}
}

func TestAnAbortedChangeWaitsForCopiesAgain(t *testing.T) {
	tier.Slow(t)
	r := newRemoval(t, "")
	r.resume()
	r.must(home.WriteChange(r.Home.Dir, nil))
	if r.awaitWorking(false); !r.mayPrune() {
		t.Fatal("pruning waits for a change that was aborted")
	}
	r.must(home.WriteChange(r.Home.Dir, &r.change))
	testnet.Poll(time.Minute, 10*time.Millisecond, func() bool { return r.waits.Load() || r.wants.Load() != nil })
	if !r.waits.Load() || r.wants.Load() != nil {
		t.Error("the change does not wait for node 3")
	}
}

func TestALeaverKeepsNoCopies(t *testing.T) {
	h := load(t, newHomes(t, 4)[0])
	if leaving := (&Node{Home: h}).leavers(home.Change{Members: h.Roster.Cards()[1:]}); leaving.Len() > 0 {
		t.Error("a member waits for copies before it leaves")
	}
}

// Node 3 may have dealt, and then failed for good.
func TestAResumedChangeDoesNotWaitForCopies(t *testing.T) {
	tier.Slow(t)
	r := newRemoval(t, "")
	if !r.mayPrune() {
		t.Fatal("there is nothing to wait for")
	}
	r.resume()
}
