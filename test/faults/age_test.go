package faults

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"abad/api"
	"abad/internal/base/pace"
	"abad/internal/log/beacons"
	"abad/proof"
)

// A tally has these, if the nodes prune.
const (
	leftBehind = "nodes that the others have pruned past"
	gaps       = "followers that the nodes have pruned past"
	filledGaps = "followers that have filled their gaps"
)

func (t *trial) archivedFile() string { return filepath.Join(t.dir, "archived") }

// watchArchive tells the nodes how far they may prune, until ctx ends. However slow the archive is, it then has the whole log
// with all beacons.
func (t *trial) watchArchive(ctx context.Context) {
	for beacon := uint64(0); pace.Sleep(ctx, 3*short) == nil; {
		beacon = t.lastArchivedBeacon(ctx, beacon)
		if s, err := t.archive.client.Status(ctx); err == nil {
			file := t.archivedFile()
			if err := errors.Join(os.WriteFile(file+".new", fmt.Append(nil, s.Height, beacon), 0o600), os.Rename(file+".new", file)); err != nil {
				t.t.Error(err)
			}
		}
	}
}

// lastArchivedBeacon returns up to which block the archive has all beacons, given that it has them up to last.
func (t *trial) lastArchivedBeacon(ctx context.Context, last uint64) uint64 {
	list, _ := t.archive.client.Beacons(ctx, last+1, last+beacons.MaxGroup, 0)
	for _, b := range list.Beacons {
		if proof.HeightOf(b.Round) == last+1 {
			last++
		}
	}
	return last
}

// briefly limits a request during a round, in which its process may be frozen and other faults wait for their turn.
func briefly(ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	return ask(ctx)
}

// prunedPast returns nil if those of these nodes that are present, correct and prune no longer have the values of a block.
func prunedPast(block uint64, nodes []*process) error {
	for _, p := range nodes {
		if !p.prunes() || p.faulty.Load() || p.isAway() || p.joins {
			continue
		}
		err := briefly(func(ctx context.Context) error {
			s, err := p.client.Status(ctx)
			if err == nil && s.First <= block {
				err = fmt.Errorf("%s has the blocks from %d to %d", p.name, s.First, s.Height)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// futureBlock returns a block that no process has yet: the clients have seen all but the last few.
func (t *trial) futureBlock() uint64 { return t.end().Block + uint64(min(t.Window, 8)) }

// awaitBlock waits until the clients have seen a block. On a busy machine that takes long, so each step has its own deadline.
func (t *trial) awaitBlock(height uint64) {
	t.workload.wanted.Store(height)
	for t.end().Block < height {
		next := min(t.end().Block+leastRetain, height)
		t.await(fmt.Sprint("block ", next), func() error {
			if end := t.end().Block; end < next {
				return fmt.Errorf("the log ends with block %d", end)
			}
			return nil
		})
	}
}

// outgrow makes blocks until the running members have pruned one. Other faults can prevent that, so it gives up when the log
// stands still, or is long enough and has been for a while.
func (f *trouble) outgrow(block uint64) (pruned bool) {
	const patience = 4 * time.Second
	enough := block
	for _, p := range f.members {
		if !p.isAway() && !p.faulty.Load() {
			enough = max(enough, block+p.Retain.Blocks*map[bool]uint64{true: 1, false: 2}[p.Retain.Anyway])
		}
	}
	defer f.workload.wanted.Store(0)
	for end, late := f.end().Block, time.Now().Add(patience); time.Now().Before(late); f.sleep(2 * short) {
		f.workload.wanted.Store(max(enough, f.workload.wanted.Load()))
		if now := f.end().Block; now > end && end < enough {
			end, late = now, time.Now().Add(patience)
		}
		if end > block+leastRetain && prunedPast(block, f.members) == nil {
			return true
		}
	}
	return false
}

// outage keeps up to f nodes away until the others have pruned what they need next, and sometimes the headers too. Others can take
// their place at the moment when they return.
func (f *trouble) outage() {
	var away []*process
	comeBack := func() {}
	for range oneOf(f.r, 1, 1, 2, 2, 3) {
		others := slices.DeleteFunc(f.with(plain, fragile), func(p *process) bool { return slices.Contains(away, p) })
		away = someOf(f.r, oneOf(f.r, 1, (len(f.members)-1)/3), others)
		next := f.keepAway(away)
		comeBack()
		comeBack = next
		if f.outgrow(f.futureBlock()+oneOf[uint64](f.r, 0, 0, leastHeaders)) && f.allPrune() {
			f.total[leftBehind] += len(away)
		}
	}
	f.endOutage()
	f.pause(0, time.Second)
	f.note("the outage of %s ends", names(away))
	comeBack()
}

// endOutage lets the next faults of the round strike before the return.
func (f *trouble) endOutage() {
	f.outageIsOver = true
	f.sleep(short)
	for late := time.Now().Add(5 * time.Second); time.Now().Before(late) && f.isImminent(); {
		f.sleep(short)
	}
}

// keepAway stops nodes, or cuts them off. Then they still take values from their clients.
func (f *trouble) keepAway(list []*process) (comeBack func()) {
	if f.r.IntN(4) > 0 {
		f.note("keep %s down", names(list))
		return f.hold(down, list...)
	}
	f.note("keep %s cut off", names(list))
	var links []link
	for _, p := range list {
		for _, peer := range f.plugged() {
			links, peer.wasAway = append(links, both(p, peer)...), true
		}
	}
	mend, release := f.network.cut(links), f.hold(isolated, list...)
	return func() { mend(); release() }
}

// gap keeps the follower down until the nodes have pruned what it needs next. Half the time it then gets the archive as a source.
func (f *trouble) gap() {
	start := f.hold(down, f.follower)
	f.fills = f.follower.damaged // it may need the archive for repairs
	f.tellSources()
	if f.outgrow(f.futureBlock()) {
		f.total[gaps]++
	}
	f.note("the follower comes back")
	start()
	if f.r.IntN(2) == 0 {
		f.pause(0, 3*time.Second)
		f.note("the follower gets the archive as a source")
		f.fills = true
		f.tellSources()
	}
}

// blocks returns for how many a copy has the values at least; 0: all.
func (r retention) blocks() uint64 {
	if r.Bytes > 0 || r.Age > 0 {
		return leastRetain
	}
	return r.Blocks
}

// retained returns how many blocks a copy must hold by some measure; 0: all. That is what its settings say. But one that the
// others have left behind has only what they could still give it.
func (t *trial) retained(p *process, measure func(retention) uint64) uint64 {
	least := measure(p.Retain)
	if p == t.archive || p == t.follower && t.fills || p != t.follower && !logSays(t.t, p.daemon, "state transfer") {
		return least
	}
	for _, s := range t.Nodes {
		if theirs := measure(s.Retain); theirs > 0 && (least == 0 || theirs < least) {
			least = theirs
		}
	}
	return least
}

// mayLack reports whether an error says that a copy lacks the values of a block, and it need not retain them.
func (t *trial) mayLack(p *process, block uint64, err error) bool {
	return t.isOld(p, retention.blocks, block, err)
}

// mayLackHeader is mayLack for the header of a block.
func (t *trial) mayLackHeader(p *process, block uint64, err error) bool {
	return t.isOld(p, func(r retention) uint64 { return r.Headers }, block, err)
}

func (t *trial) isOld(p *process, measure func(retention) uint64, block uint64, err error) bool {
	if !hasCode(err, api.CodePruned) {
		return false
	}
	retained := t.retained(p, measure)
	if block+retained >= t.end().Block { // no client may have seen its last blocks
		briefly(func(ctx context.Context) error { return t.workload.statusAt(ctx, p.target) })
	}
	return retained > 0 && block+retained < t.end().Block
}
