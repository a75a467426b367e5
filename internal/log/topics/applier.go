package topics

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/store"
	"abad/topic"
)

const (
	// flushPause is how long entries stay unflushed. After a crash their blocks are applied again.
	flushPause = time.Second
	// A version has at most groupEntries, and about groupBytes of them are in memory.
	groupEntries, groupBytes = 1024, 4 << 20
	// keptRecords is for how many newer records the map of a head stays readable, if no newer head can be had. A member
	// keeps it while there is room, because its peers may have no other way to the topics.
	keptRecords = 1 << 16
	// repairPatience is how long a corrupt block has for its repair, before its records are taken from elsewhere.
	repairPatience = 10 * time.Second
)

// applier applies blocks to an open state.
type applier struct {
	*Service
	st       *state
	fail     context.CancelCauseFunc
	flushed  time.Time
	start    checkpoint // as stored when the state was opened
	aside    bool       // there is an index that was set aside
	pastHole uint64     // those indexes are of no use until the state has this many records
	inVain   time.Time  // since when all peers but f answer without the next records; zero: they do not
	corrupt  time.Time  // since when the blocks that it reads are corrupt; zero: the last one was not

	asideRecords func() uint64 // of the longest one
}

// resume finds out up to which block the state has the entries.
func (a *applier) resume(ctx context.Context, saved checkpoint) error {
	st, db := a.st, a.conf.Store
	if hash, err := logstore.HashAt(db, st.Height); st.Height > db.Height() || err == nil && !st.Hash.IsZero() && hash != st.Hash {
		return fmt.Errorf("%w: it has other blocks than the store, or more", errDamaged)
	}
	if st.old {
		if err := st.adopt(ctx); err != nil {
			return err
		}
	}
	if err := a.loadHead(); err != nil {
		return err
	}
	if err := a.importBackup(); err != nil {
		return err
	}
	if saved.Height <= db.Height() {
		a.start = saved
	}
	a.skipPlain()
	st.Height, a.aside = max(st.Height, min(a.lastWithout(), db.Height())), len(asides(a.conf.Dir)) > 0
	a.asideRecords = sync.OnceValue(func() (most uint64) {
		for _, path := range asides(a.conf.Dir) {
			most = max(most, countRecords(path))
		}
		return most
	})
	a.update(func() { a.durable = checkpoint{} })
	return nil
}

// show lets readers see the state, unless it ends within a block, or has yet to be compared.
func (a *applier) show() {
	st := a.st
	early, prunable := a.uncompared(), st.size == 0
	var rebuilding error
	if early || st.Height < a.start.Height {
		rebuilding = fmt.Errorf("it is rebuilding their index, and has %d of %d entries", st.last.Records, max(st.last.Records, a.start.Records))
	} else if st.Unchecked > 0 {
		rebuilding = errors.New("it has rebuilt their index, and waits for other nodes to sign it")
		room, _ := a.conf.Store.Room()
		prunable = prunable && room < store.RoomAmple // the blocks are needed again if the records are wrong
	}
	// What the peers lacked during one repair says nothing about the next. Nobody else writes these fields, so the reads need no lock.
	repaired := (a.nowhere || a.forgone) && len(a.conf.Peers) > 0 && st.Unchecked == 0 && st.Height >= a.conf.Reader.Lacking().Last()
	a.update(func() {
		a.rebuilding, a.nowhere, a.forgone = rebuilding, a.nowhere && !repaired, a.forgone && !repaired
		if early {
			a.shown = nil
		}
		if early || st.last.Block > st.Height {
			return
		}
		if a.shown == nil {
			pace.Wake(a.sweep)
		}
		a.shown, a.fetching = &view{st, st.last, st.Height, st.Versions, st.Since, st.Unchecked > 0, a.fail}, false
		if prunable {
			a.durable = checkpoint{st.Height, st.last.Records}
		}
	})
}

// run returns nil when ctx ends. The state is then fit to be saved.
func (a *applier) run(ctx context.Context) error {
	for pauses := (pace.Backoff{Min: 20 * time.Millisecond, Max: 5 * time.Second}); ctx.Err() == nil; {
		if err := a.checkRoot(); err != nil {
			return err
		}
		a.show()
		// Also without entries or a retention, so that a node can prune when it is started alone.
		if a.conf.Certify != nil && a.st.Height > a.lastWithout() && a.st.Height%checkpointStep == 0 {
			pace.Wake(a.wanted)
		}
		if err := a.upkeep(); err != nil {
			return err
		}
		next := a.st.Height + 1
		if !a.awaitBlock(ctx, next) {
			continue
		}
		trouble, err := a.applyBlock(ctx, next)
		if a.repairOverdue(trouble) {
			trouble, err = a.passCorrupt(ctx, trouble)
		} else if errors.Is(trouble, logstore.ErrPruned) || errors.Is(trouble, logstore.ErrNotFound) {
			trouble, err = a.passPruned(ctx)
		}
		if err != nil || ctx.Err() != nil && trouble != nil {
			return err
		}
		if a.report(trouble); trouble != nil {
			_ = pauses.Wait(ctx)
			continue
		}
		pauses.Reset()
		a.inVain = time.Time{}
	}
	return a.checkRoot()
}

// awaitBlock gives up when a flush is due, or a rebuild may have got its head.
func (a *applier) awaitBlock(ctx context.Context, height uint64) bool {
	if a.conf.Reader.Height() >= height {
		return true
	}
	if a.report(nil); a.aside {
		a.dropAsides()
	}
	if a.st.size > 0 || a.aside || a.st.Unchecked > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, flushPause)
		defer cancel()
	}
	err := a.conf.Reader.WaitHeight(ctx, height)
	if err != nil {
		<-ctx.Done() // the node may be closing
	}
	return err == nil
}

// applyBlock judges the entries of the next block. trouble is about the log, and err about the state.
func (a *applier) applyBlock(ctx context.Context, height uint64) (trouble, err error) {
	if height <= a.lastWithout() {
		a.st.Height = min(a.lastWithout(), a.conf.Reader.Height())
		return nil, nil
	}
	if a.conf.Reader.Lacks(height) {
		return logstore.ErrPruned, nil
	}
	var entries []*topic.Signed
	var indexes []uint64
	size := 0
	applyGroup := func() error {
		if len(entries) == 0 {
			return nil
		}
		block, trouble := a.conf.Reader.Block(height)
		if trouble == nil {
			err = a.applyAll(entries, indexes, height, block.Header.Time)
		}
		entries, indexes, size = nil, nil, 0
		return cmp.Or(trouble, err, ctx.Err())
	}
	trouble = a.conf.Reader.Scan(height, a.conf.Plain, topic.Is, func(_ int, index uint64, v batch.Value) error {
		if e, err := topic.Parse(slices.Clone(v.Payload)); err == nil && e.Cluster == a.conf.Cluster { // a copy does not keep its batch in memory
			entries, indexes, size = append(entries, e), append(indexes, index), size+len(v.Payload)
		}
		if len(entries) < groupEntries && size < groupBytes {
			return nil
		}
		return applyGroup()
	})
	if trouble == nil {
		trouble = applyGroup()
	}
	if trouble == nil {
		a.st.Height = height
	}
	return trouble, err
}

// applyAll makes a version of the entries that have good signatures.
func (a *applier) applyAll(entries []*topic.Signed, indexes []uint64, height, time uint64) error {
	for _, i := range a.verified.verifyAll(entries, false) {
		entries[i] = nil
	}
	for i, e := range entries {
		if e == nil {
			continue
		}
		if err := a.st.apply(e, api.Position{Block: height, Index: indexes[i]}, time); err != nil {
			return err
		}
	}
	if err := a.st.commit(); err != nil || a.st.size < flushBytes {
		return err
	}
	return a.save()
}

// upkeep deletes the nodes that neither the head nor readers need, and stores what is due.
func (a *applier) upkeep() error {
	st := a.st
	a.mu.Lock()
	head, hidden, provable := a.head, a.shown == nil, a.provable(0)
	a.mu.Unlock()
	unneeded := func(v version) bool {
		past := head != nil && v.Block <= head.Header.Epoch || v.Records+keptRecords <= st.last.Records && !(provable && a.keepsForPeers())
		if hidden {
			return past || v.Block <= st.Since
		}
		return past && v.Block <= st.Height
	}
	for {
		if err := st.free(unneeded); err != nil {
			return err
		}
		if full := st.size >= flushBytes; !full && (st.size == 0 || time.Since(a.flushed) < flushPause || !logstore.HasRoom(a.conf.Store)) {
			return a.saveCheckpoint(checkpointStep)
		}
		if err := a.save(); err != nil {
			return err
		}
	}
}

func (a *applier) save() error {
	if !logstore.HasRoom(a.conf.Store) {
		return errNoRoom
	}
	hash, _ := logstore.HashAt(a.conf.Store, a.st.Height) // zero if the header is pruned
	if err := a.st.save(hash); err != nil {
		return err
	}
	if a.flushed = time.Now(); a.st.last.Block > a.st.Height {
		return nil
	}
	a.show()
	return a.saveCheckpoint(1)
}
