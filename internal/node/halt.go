package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"syscall"
	"time"

	"abad/api"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/node/rollback"
	"abad/internal/node/transfer"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// A node that cannot vote for now is halted. It stays up, says why, and serves readers and peers from its store. Its replica
// may be ahead of the disk, so it does not go on from there: when the cause is gone, the node is opened again, as after a crash.

// ErrReopen says that the node has stopped for a cause that a new start overcomes.
var ErrReopen = errors.New("the node must be opened again")

// Causes of a halt, see [Node.Halted].
var (
	ErrDiskFull      = errors.New("the disk is full")
	ErrNoDescriptors = errors.New("out of file descriptors")
	// ErrTwoLogs is also why the node serves no readers.
	ErrTwoLogs = errors.New("fork detected: this node's blocks differ from those that the cluster has certified")
)

// twoLogsMeta has the evidence for [ErrTwoLogs], as text.
const twoLogsMeta = "two-logs"

const (
	// roomPause is how often the free space is measured.
	roomPause = 500 * time.Millisecond
	// reopenPause is how long a node serves readers at least, before it opens a failed store again only to prune it.
	reopenPause = 5 * time.Second
	// spareDescriptors is how many more files a node must be able to open before it resumes. A fold opens about ten.
	spareDescriptors = 32
)

// Halted returns why the node does not vote although it runs, or nil: [ErrDiskFull], [ErrNoDescriptors], [ErrTwoLogs],
// [store.ErrCorrupt], [transfer.ErrPruned] or [transfer.ErrUnconfirmed].
func (n *Node) Halted() error { return n.head.Halted() }

// Entered reports whether the store is known to fit the era. If not, the node is halted, and has no log for readers.
func (n *Node) Entered() bool { return n.entered }

// trustsStore reports whether the stored blocks are known to be in the log, also if the node is halted.
func (n *Node) trustsStore() bool {
	why := n.Halted()
	return n.entered && !needsTransfer(why) && !n.head.Unconfirmed() && !errors.Is(why, ErrTwoLogs)
}

// OutOfSpace reports whether an error says that there is no room on a disk.
func OutOfSpace(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

// haltFor halts the node if an error is a cause for that, and reports whether it was.
func (n *Node) haltFor(err error) bool {
	switch {
	case errors.Is(err, ErrTwoLogs):
	case errors.Is(err, ledger.ErrDiverged):
		_ = n.store.SetMeta(twoLogsMeta, codec.Marshal(err.Error())) // otherwise the next start finds out again
		err = fmt.Errorf("%w: %v", ErrTwoLogs, err)
	case OutOfSpace(err):
		n.store.NoteShortage()
		err = fmt.Errorf("%w: %w", ErrDiskFull, err)
	case system.OutOfDescriptors(err):
		err = fmt.Errorf("%w: %w", ErrNoDescriptors, err)
	case !errors.Is(err, store.ErrCorrupt) && !needsTransfer(err):
		return false
	}
	n.head.Halt(err)
	return true
}

func needsTransfer(why error) bool {
	return errors.Is(why, transfer.ErrPruned) || errors.Is(why, transfer.ErrUnconfirmed)
}

// checkOneLog returns [ErrTwoLogs] if the node has found that before.
func (n *Node) checkOneLog() error {
	var evidence string
	known, err := logstore.ReadMeta(n.store, twoLogsMeta, &evidence)
	if known {
		return fmt.Errorf("%w: %s", ErrTwoLogs, evidence)
	}
	return err
}

// checkRoom returns an error if the disk is too full to vote.
func (n *Node) checkRoom() error {
	room, err := n.store.Room()
	if err == nil && room < store.RoomEnough {
		return fmt.Errorf("%w, or too little under a quota", syscall.ENOSPC)
	}
	return nil // the store notices if its directory is gone
}

// watchDisk returns when the disk is full, or the store has failed.
func (n *Node) watchDisk(ctx context.Context) error {
	look := time.NewTicker(roomPause)
	defer look.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-n.store.Failed():
			return n.store.Err()
		case <-look.C:
			if err := n.checkRoom(); err != nil {
				return err
			}
		}
	}
}

// sitOut waits until the cause of the halt is gone, and returns it with [ErrReopen]. It returns nil if ctx ends before.
func (n *Node) sitOut(ctx context.Context) error {
	why := n.Halted()
	if needsTransfer(why) {
		return n.sitOutTransfer(ctx, why)
	}
	n.config.Log.Error("this node is not voting: "+haltText(why), "err", why)
	defer n.makeRoom(ctx, why)()
	look := time.NewTicker(roomPause)
	defer look.Stop()
	for ctx.Err() == nil {
		changed := n.copy.Repairer.Changed()
		if err := n.store.Err(); err != nil && !OutOfSpace(err) && !system.OutOfDescriptors(err) {
			return err
		}
		if n.canGoOn(why) {
			return fmt.Errorf("%w: %w", ErrReopen, why)
		}
		select {
		case <-ctx.Done():
		case <-changed:
		case <-n.peers.Inbox().Ready():
			n.dropEvents()
		case <-look.C:
			if n.bypassLost(ctx, why) {
				n.head.Halt(transfer.ErrPruned)
				return fmt.Errorf("%w: %w", ErrReopen, why)
			}
		}
	}
	return nil
}

// bypassLost begins a state transfer if a start needs only records that the peers have pruned, and reports whether it has.
func (n *Node) bypassLost(ctx context.Context, why error) bool {
	if !n.entered || haltOf(why) != api.HaltCorrupt {
		return false
	}
	return n.whileDropping(func() error { return n.transfer.Bypass(ctx, n.lastLost) }) == nil
}

// lastLost returns the last block with a corrupt record that a start needs, or 0 unless all of these are beyond repair.
func (n *Node) lastLost() (last uint64) {
	for _, c := range n.store.Corruptions() {
		if !n.neededToStart(c) {
			continue
		}
		if !n.copy.Repairer.Lost(c) {
			return 0
		}
		last = max(last, c.Height)
	}
	return last
}

// usesPending reports whether the replica has the pending batches. After a halt for corrupt records, a new one will read them.
func (n *Node) usesPending() bool { return n.restored.Load() && haltOf(n.Halted()) != api.HaltCorrupt }

// sitOutTransfer is sitOut for a node that gets its state from its peers.
func (n *Node) sitOutTransfer(ctx context.Context, why error) error {
	n.config.Log.Warn("this node is not voting: " + haltText(why))
	err := n.whileDropping(func() error { return n.transfer.Complete(ctx) })
	switch {
	case ctx.Err() != nil:
		return nil
	case err == nil:
		return fmt.Errorf("%w: the state transfer has ended", ErrReopen)
	}
	return fmt.Errorf("state transfer: %w", err)
}

// whileDropping runs a function, and meanwhile keeps the positions of the peers up to date.
func (n *Node) whileDropping(run func() error) error {
	done := make(chan error, 1)
	go func() { done <- n.store.Guard(run) }()
	for {
		select {
		case <-n.peers.Inbox().Ready():
			n.dropEvents()
		case err := <-done:
			return err
		}
	}
}

// makeRoom prunes in the background until stop is called. A repair needs room too. On a full disk it also runs the parts that
// read values before these may go.
func (n *Node) makeRoom(ctx context.Context, why error) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var parts sync.WaitGroup
	keep := func(run func(context.Context) error) {
		parts.Go(func() {
			for n.store.Err() == nil && run(ctx) != nil && pace.Sleep(ctx, roomPause) == nil {
			}
		})
	}
	if n.entered && !n.config.Retain.All() && !errors.Is(why, ErrTwoLogs) {
		keep(n.Signer.KeepPruning)
		if n.restored.Load() && errors.Is(why, ErrDiskFull) {
			n.copy.MakeRoom(keep)
			keep(n.Outcomes.ReadLog)
		}
	}
	return func() {
		cancel()
		_ = n.store.Guard(func() error { parts.Wait(); return nil })
	}
}

func (n *Node) canGoOn(why error) bool {
	room, _ := n.store.Room()
	switch {
	case errors.Is(why, ErrTwoLogs):
		return false
	case errors.Is(why, ErrNoDescriptors), system.OutOfDescriptors(n.store.Err()):
		return system.HasDescriptors(spareDescriptors)
	case n.store.Err() != nil: // it cannot even prune, but opening it again needs no room
		return room > store.RoomLow || (room > store.RoomNone || !n.config.Retain.All()) && time.Since(n.head.Created()) > reopenPause
	case errors.Is(why, ErrDiskFull):
		return room == store.RoomAmple
	}
	return !slices.ContainsFunc(n.store.Corruptions(), n.neededToStart)
}

// dropEvents reads what peers say, for their positions alone. They say it again on the next link.
func (n *Node) dropEvents() {
	for range tickEvents {
		e, some := n.peers.Inbox().Take()
		if !some {
			return
		}
		if e.Kind == net.LinkUp || e.Kind == net.Frame {
			n.peers.Positions.Set(e.From, e.Position)
		}
	}
}

// haltOf names what [Node.Halted] returns.
func haltOf(why error) api.Halt {
	switch {
	case why == nil:
		return ""
	case errors.Is(why, ErrDiskFull), errors.Is(why, ErrNoDescriptors):
		return api.HaltDiskFull
	case errors.Is(why, ErrTwoLogs):
		return api.HaltTwoLogs
	case needsTransfer(why):
		return api.HaltTransfer
	}
	return api.HaltCorrupt
}

// haltText says what a halt means, and what ends it.
func haltText(why error) string {
	switch {
	case errors.Is(why, ErrDiskFull):
		return "the disk is full or low on inodes. The node serves reads, and resumes automatically when there is free space"
	case errors.Is(why, ErrNoDescriptors):
		return "it is out of file descriptors. It resumes automatically when it can open files again"
	case errors.Is(why, ErrTwoLogs):
		return "fork detected: its blocks differ from those that the cluster has certified. Keep its data, and see the runbook"
	case errors.Is(why, transfer.ErrPruned):
		return transfer.ErrPruned.Error() + ", so it needs a snapshot of their state"
	case errors.Is(why, transfer.ErrUnconfirmed):
		return transfer.ErrUnconfirmed.Error()
	}
	return "records that it needs are corrupt. It resumes automatically once peers have supplied intact copies"
}

// haltedStatus is the status without the driver. There is none while the last block cannot be read: fresh reads and
// abad reopen rely on its height and hash.
func (n *Node) haltedStatus(why error) (s Status, err error) {
	s = n.baseStatus()
	s.Height, s.Certified = n.head.Height(), n.head.Certified()
	if s.Hash, err = logstore.HashAt(n.store, s.Height); err != nil {
		return Status{}, err
	}
	s.Behind = max(n.peers.Positions.Credible().Certified, s.Height) - s.Height
	s.Halted = haltOf(why)
	check := api.ReadyCheck{Name: "store", Text: haltText(why)}
	if needsTransfer(why) {
		check.Text, err = n.transferStatus(&s, check.Text)
	}
	s.SetChecks(check)
	return s, err
}

// transferStatus adds what a transfer knows to a status, and to the text about its cause.
func (n *Node) transferStatus(s *Status, text string) (string, error) {
	progress := n.transfer.Progress()
	past, _, err := rollback.ReadPast(n.store)
	if past.Silent > s.Height {
		s.Silent, s.Stuck, s.Converted = past.Silent, progress.Stuck, n.driver.converted
	}
	if s.Blocked = progress.Blocked; s.Blocked != "" {
		return text + ". It cannot recover, because " + s.Blocked, err
	}
	return text + ". It is " + cmp.Or(progress.Doing, "asking its peers"), err
}

// firstRemembered returns the first block from which a start restores the ledger. It does not need the driver.
func (n *Node) firstRemembered() uint64 { return n.driver.replica.Log().RestoreFrom(n.store.Height()) }

// neededToStart reports whether a start reads a record.
func (n *Node) neededToStart(c store.Corruption) bool {
	_, endsEra := n.keys.Ended.At(c.Height)
	switch c.Kind {
	case store.KindBatch:
		return n.store.IsPending(c.Digest)
	case store.KindCertificate, store.KindNote:
		return false
	}
	return c.Height >= n.firstRemembered() || c.Kind == store.KindBlock && (c.Height == 1 || endsEra)
}

// readForStart reads what a start needs, so that all that is corrupt is repaired together.
func (n *Node) readForStart() {
	for height := n.firstRemembered(); height <= n.store.Height(); height++ {
		_, _ = logstore.ReadBlock(n.store, height)
		_, _ = n.store.BlockNames(height)
	}
	for p := range n.store.Pending() {
		_, _ = logstore.ReadBatch(n.store, p.Digest)
	}
}
