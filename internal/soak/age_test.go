package soak

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/pace"
)

// A tally has these, if the nodes prune.
const (
	leftBehind = "nodes that the others have pruned past"
	gaps       = "gaps at the follower"
	filledGaps = "followers that have filled their gaps"
)

// configureRetention gives a node the plan's retention, if it is one that prunes. New members take turns like the first ones.
func (t *trial) configureRetention(p *process) {
	if p.prunes = t.retain > 0 && t.pruners[p.index%len(t.pruners)]; p.prunes {
		setStore(t.t, p.home, fmt.Sprintf("retain = %d\nretain_headers = %d", t.retain, t.headers))
	}
}

func (t *trial) archivedFile() string { return filepath.Join(t.dir, "archived") }

// watchArchive tells the nodes how far they may prune, until ctx ends. However slow the archive is, it then has the whole log.
func (t *trial) watchArchive(ctx context.Context) {
	for pace.Sleep(ctx, short) == nil {
		if s, err := t.archive.client.Status(ctx); err == nil {
			file := t.archivedFile()
			if err := errors.Join(os.WriteFile(file+".new", fmt.Append(nil, s.Height), 0o600), os.Rename(file+".new", file)); err != nil {
				t.t.Error(err)
			}
		}
	}
}

// briefly limits a request during a round, in which its process may be frozen and other faults wait for their turn.
func briefly(ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	return ask(ctx)
}

// prunedPast returns nil if those of these nodes that are correct and prune no longer have the values of a block.
func prunedPast(block uint64, nodes []*process) error {
	for _, p := range nodes {
		if !p.prunes || p.faulty {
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
func (t *trial) futureBlock() uint64 { return t.end().Block + uint64(t.window) + 16 }

// awaitBlock waits until the clients have seen a block. On a busy machine that takes long, so each step has its own deadline.
func (f *trouble) awaitBlock(height uint64) {
	const step = 32
	for f.end().Block < height {
		next := min(f.end().Block+step, height)
		f.until(fmt.Sprint("block ", next), func() error {
			if end := f.end().Block; end < next {
				return fmt.Errorf("the log ends with block %d", end)
			}
			return nil
		})
	}
}

// outage keeps a node down until the others have pruned what it needs next. Sometimes it also misses a new key.
func (f *trouble) outage() {
	candidates := f.members
	if liars := f.with(byzantine); len(liars) == (len(f.members)-1)/3 { // the log must grow without their help
		candidates = liars
	}
	p := oneOf(f.r, candidates...)
	f.note("keep %s down", p.name)
	defer f.hold(down, p)()
	missed := f.futureBlock()
	if f.r.IntN(3) == 0 && !f.workload.oldRules.Load() {
		f.want(f.members, "renew")
	}
	others := slices.DeleteFunc(slices.Clone(f.members), func(other *process) bool { return other == p })
	f.awaitBlock(missed + 2*f.retain) // so long they wait for it
	f.until(fmt.Sprint("pruning of block ", missed, " without ", p.name), func() error { return prunedPast(missed, others) })
	if !p.faulty && f.allPrune() {
		f.total[leftBehind]++
	}
}

// gap gives the follower a gap. Half the time it then gets the archive as a source.
func (f *trouble) gap() {
	f.fills = false
	for range 3 { // a node may still have the values: a Byzantine one, or one that another fault has given an old store
		if f.outageOfFollower() {
			f.total[gaps]++
			break
		}
	}
	if f.fills = f.r.IntN(2) == 0; f.fills {
		f.pause(0, time.Second)
		f.note("the follower gets the archive as a source")
		f.tellSources()
	}
}

// outageOfFollower keeps it down until the nodes have pruned what it needs next, and reports whether it then lacks that.
func (f *trouble) outageOfFollower() (lacks bool) {
	p := f.follower
	start := f.hold(down, p)
	f.tellSources()
	missed := f.futureBlock()
	f.awaitBlock(missed + f.retain)
	f.until(fmt.Sprint("pruning of block ", missed), func() error { return prunedPast(missed, f.members) })
	f.note("the follower comes back, and has missed block %d", missed)
	start()
	f.until("the follower to pass its gap", func() error {
		return briefly(func(ctx context.Context) error {
			page, err := p.client.Page(ctx, client.Position{Block: missed}, 1)
			switch lacks = hasCode(err, api.CodePruned); {
			case lacks:
				return nil
			case err == nil && page.Height < missed:
				return fmt.Errorf("it is at block %d", page.Height)
			}
			return err
		})
	})
	return lacks
}

// mayLack reports whether an error says that a copy lacks the values of a block, and it has an excuse. Where nodes prune, any
// copy can have been left behind. But all have the last blocks, and a follower fills its gaps from the archive.
func (t *trial) mayLack(p *process, block uint64, end client.Position, err error) bool {
	complete := p == t.archive || p == t.follower && t.fills
	return hasCode(err, api.CodePruned) && t.retain > 0 && !complete && block+t.retain < end.Block
}

// mayLackHeader is mayLack for the header of a block.
func (t *trial) mayLackHeader(p *process, block, end uint64, err error) bool {
	return hasCode(err, api.CodePruned) && t.headers > 0 && p != t.archive && block+t.headers < end
}
