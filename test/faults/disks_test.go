package faults

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"abad/internal/testing/machine"
)

// Faults of disks that answer with errors. Real processes see an unreadable page as changed bytes, and their writes do not fail.
var (
	badPagesFault      = fault{name: "unreadable pages", part: "disks", inject: (*trouble).spoilNodes, needs: fragile}
	followerPagesFault = fault{name: "unreadable pages at the follower", part: "follower", inject: (*trouble).spoilFollower}
	shortWritesFault   = fault{name: "short writes", part: "writes", inject: (*trouble).cutWrites}
	failedSyncsFault   = fault{name: "failed syncs", part: "writes", inject: (*trouble).failSyncs}

	diskErrors = []fault{badPagesFault, followerPagesFault, shortWritesFault, failedSyncsFault}
)

// A tally has these, also with the kind of the file.
const (
	badPage    = "an unreadable page"
	shortWrite = "a short write"
	failedSync = "a failed sync"
)

// drawDiskErrors adds some kinds of them to the rounds. It has its own random numbers, so a seed keeps its other faults.
func (p *plan) drawDiskErrors() {
	r := rand.New(rand.NewPCG(p.Seed, 6))
	kinds := someOf(r, r.IntN(3), slices.DeleteFunc(slices.Clone(diskErrors), func(f fault) bool { return !f.possible(*p) }))
	for i := range p.Rounds {
		steps := &p.Rounds[i].Steps
		for _, f := range kinds {
			excludes := func(s step) bool { part := faultNamed(s.Fault).part; return part == f.part || part == everything }
			if slices.ContainsFunc(*steps, excludes) || r.IntN(4) == 0 {
				continue
			}
			at := r.IntN(len(*steps) + 1)
			if p.Rounds[i].has(outageFault) { // it comes first
				at = max(at, 1)
			}
			var before []fault
			for _, s := range (*steps)[:at] {
				before = append(before, faultNamed(s.Fault))
			}
			*steps = slices.Insert(*steps, at, drawSteps(r, append(before, f))[at])
		}
	}
}

func (f *trouble) spoilNodes() {
	for _, p := range f.someFragile(2) {
		f.spoil(p)
	}
	f.pause(short, 2*time.Second)
}

// spoilFollower gives the follower a source that has not pruned what it loses.
func (f *trouble) spoilFollower() {
	f.fills = f.prunes()
	f.tellSources()
	f.supervise()
	f.pause(short, time.Second)
	f.spoil(f.follower)
	f.pause(short, 2*time.Second)
}

// spoil makes pages of a store unreadable, while its daemon runs or between two runs.
func (f *trouble) spoil(p *process) {
	switch f.r.IntN(4) {
	case 0:
		defer f.hold(down, p)()
	case 1:
		f.stopInOrder([]*process{p})
		defer f.hold(down, p)()
	case 2: // that moves its recent writes to the segments
		f.stopInOrder([]*process{p})
		f.supervise()
		f.pause(5*short, time.Second)
	}
	p.rotten, p.damaged = true, true
	f.changeStore(p)
	kinds := filesByKind(f.t, p.data())
	for range min(len(kinds), 1+f.r.IntN(4)) {
		kind := oneOf(f.r, slices.Sorted(maps.Keys(kinds))...)
		path := oneOf(f.r, slices.Sorted(maps.Keys(kinds[kind]))...)
		at := someByte(f.r, path, kinds[kind][path])
		p.rolledBack = p.rolledBack || kind == "REDO"        // as in [trouble.rot]
		if f.backend.disk(p).Spoil(path, int64(at)) == nil { // otherwise the file is gone
			f.noteDiskError(badPage, p, path[len(p.home)+1:], fmt.Sprint("at byte ", at))
		}
	}
}

func (f *trouble) noteDiskError(what string, p *process, name, detail string) {
	f.note("%s in %s at %s, %s", what, name, p.name, detail)
	f.total[what]++
	f.total[what+" in "+kindOf(name)]++
}

// kindOf returns the directory of a file within the store, or else its name without numbers.
func kindOf(name string) string {
	kind, _, _ := strings.Cut(strings.TrimPrefix(name, "data/"), "/")
	return numbers.ReplaceAllString(kind, "*")
}

var numbers = regexp.MustCompile(`[A-Z2-7]{26}|[0-9]+`)

// awaitScrub wants a copy to check all its files, and to repair what it finds.
func (t *trial) awaitScrub(p *process) {
	var first time.Time
	t.try("a scrub without damage at "+p.name, func(ctx context.Context) error {
		s, err := p.client.Status(ctx)
		if err != nil {
			return err
		}
		if first.IsZero() { // that one may have begun before the damage
			first = time.Now().Add(followerScrub)
		}
		if s.Integrity == nil || s.Integrity.Corrupt > 0 || !s.Integrity.Scrubbed.After(first) {
			return fmt.Errorf("it reports %+v", s.Integrity)
		}
		return nil
	})
}

// followerScrub is the period of a follower whose disk will fail.
const followerScrub = 2 * time.Second

func (f *trouble) cutWrites() {
	f.failWrites(shortWrite, func() machine.Failure {
		return machine.Failure{Err: oneOf(f.r, syscall.ENOSPC, syscall.EDQUOT, syscall.EIO)}
	})
}

func (f *trouble) failSyncs() {
	f.failWrites(failedSync, func() machine.Failure {
		return machine.Failure{Syncs: true, Err: syscall.EIO, Loss: oneOf(f.r, machine.Never, machine.AtOnce, machine.AtTheEnd, machine.AtTheEnd)}
	})
}

// failWrites strikes any number of correct processes, because it must cost them no more than a crash. They may halt, or exit with
// the disk's EIO. Afterwards they are restarted, and have no excuse for any damage.
func (f *trouble) failWrites(what string, draw func() machine.Failure) {
	for turns := 1 + f.r.IntN(3); turns > 0; turns-- {
		everybody := append(f.with(plain, fragile), f.follower)
		victims := someOf(f.r, oneOf(f.r, 1, 1, 2, len(everybody)), everybody)
		if slices.Contains(everybody, f.caught) && !slices.Contains(victims, f.caught) {
			victims[0] = f.caught
		}
		aims := map[*process]*aim{}
		for _, p := range victims {
			a := &aim{failure: draw(), spared: f.r.IntN(oneOf(f.r, 2, 6, 12)), wait: oneOf(f.r, 0, 0, f.r.IntN(4)), left: oneOf(f.r, 1, 1, 3, 1000)}
			a.failure.Strikes, a.failure.Rand = a.strikes, rand.New(rand.NewPCG(f.r.Uint64(), 0))
			aims[p], p.wasAway = a, true
			f.backend.disk(p).Fail(&a.failure)
		}
		f.note("the disks of %s are about to fail", names(victims))
		f.pause(5*short, 2*time.Second)
		if missed := slices.DeleteFunc(slices.Clone(victims), func(p *process) bool { return aims[p].first() != "" }); len(missed) > 0 {
			f.stopInOrder(missed) // a stop and a start write to most files
			f.supervise()
			f.pause(short, time.Second)
		}
		for _, p := range victims {
			f.backend.disk(p).Fail(nil)
			if a := aims[p]; a.first() != "" {
				f.noteDiskError(what, p, a.first(), fmt.Sprintf("%v, loss %d", a.failure.Err, a.failure.Loss))
			}
		}
		f.pause(0, time.Second) // in which one that has not noticed goes on
		if victims = slices.DeleteFunc(victims, func(p *process) bool { return p.run == nil || !p.run.struck() }); len(victims) > 0 {
			if f.r.IntN(2) == 0 {
				f.stopInOrder(victims)
			}
			f.note("restart %s", names(victims))
			f.hold(down, victims...)()
		}
	}
}

// aim chooses the operations that fail. It counts kinds of files, or else nearly all would be writes to REDO.
type aim struct {
	failure machine.Failure

	mu     sync.Mutex
	spared int // kinds before the one that fails first
	wait   int // operations on that one
	left   int // operations that fail from then on, in any file
	seen   []string
	hit    string
}

func (a *aim) strikes(name string) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.hit == "" {
		if !slices.Contains(a.seen, kindOf(name)) {
			a.seen = append(a.seen, kindOf(name))
		}
		if slices.Index(a.seen, kindOf(name)) < a.spared {
			return false
		}
		if a.wait--; a.wait >= 0 {
			return false
		}
		a.hit = filepath.Clean(name)
	}
	a.left--
	return a.left >= 0
}

// first returns the file of the first operation that has failed.
func (a *aim) first() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.hit
}
