package node

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"abad/acs"
	"abad/api"
	"abad/bft"
	"abad/internal/log/logstore"
	"abad/ledger"
)

const (
	// historyBlocks is how many recent blocks are remembered for display. That is a few seconds of
	// a busy cluster, long enough to see that a proposer is sometimes left out.
	historyBlocks = 128
	// historySeconds is how far back the counts per second go.
	historySeconds = 120
)

// second counts the blocks that became durable here within one second.
type second struct {
	api.Second
	timed int           // how many of them had their epoch opened here; the others were fetched from peers
	took  time.Duration // the sum of their times from opening to disk
}

// epochVotes is an epoch as this node sees it. The driver records it for every block, and only a
// reader pays for the document.
type epochVotes struct {
	epoch uint64
	took  time.Duration // from opening the epoch here until now, or until its block was on disk
	slots []acs.Slot
}

func (e epochVotes) view() api.EpochView { return EpochView(e.epoch, e.took, e.slots) }

// EpochView describes an epoch that has been open for so long.
func EpochView(epoch uint64, open time.Duration, slots []acs.Slot) api.EpochView {
	list := func(set bft.IDSet) []bft.ID { return slices.AppendSeq([]bft.ID{}, set.All()) }
	view := api.EpochView{Epoch: epoch, For: milliseconds(open), Slots: make([]api.Slot, len(slots))}
	for i, s := range slots {
		view.Slots[i] = api.Slot{
			Val: s.Seen, Echo: list(s.Echo), Conflicting: list(s.Conflicting), Ready: list(s.Ready), Aux: list(s.Aux), AuxRound: s.AuxRound,
			Rounds: s.Rounds, Coins: s.Coins, Benched: s.Benched, Rejected: s.Rejected, Decided: s.Decided, Accepted: s.Accepted,
		}
	}
	return view
}

// history remembers recent blocks and epochs for display.
type history struct {
	mu      sync.Mutex
	blocks  []api.BlockNote
	seconds [historySeconds]second
	epochs  []epochVotes // of the newest blocks; each as it was when its block was committed
	counts  Counts
}

// restored adds a block from before this process started.
func (h *history) restored(b *ledger.Block) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.add(b.Header, 0)
}

// committed adds a block that has just become durable, and its epoch.
func (h *history) committed(b *ledger.Block, now time.Time, e epochVotes) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.add(b.Header, e.took)
	if e.slots != nil {
		h.epochs = appendRecent(h.epochs, e)
	}
	h.counts.add(b.Header, e.slots, now)
	s := &h.seconds[now.Unix()%historySeconds]
	if s.Second.Second != now.Unix() {
		*s = second{Second: api.Second{Second: now.Unix()}}
	}
	s.Blocks++
	s.Values += b.Header.Values
	if e.took > 0 {
		s.timed++
		s.took += e.took
		s.Mean, s.Most = milliseconds(s.took/time.Duration(s.timed)), max(s.Most, milliseconds(e.took))
	}
}

func (h *history) add(b ledger.BlockHeader, took time.Duration) {
	h.blocks = appendRecent(h.blocks, api.BlockNote{Height: b.Epoch, Time: b.Time, Took: milliseconds(took), Values: b.Values, Accepted: b.Accepted})
}

// appendRecent appends to a list and keeps its length at historyBlocks.
func appendRecent[T any](list []T, v T) []T {
	if len(list) == historyBlocks {
		list = slices.Delete(list, 0, 1)
	}
	return append(list, v)
}

func (h *history) activity(now time.Time, nodes int) api.Activity {
	h.mu.Lock()
	defer h.mu.Unlock()
	a := api.Activity{Time: now, Blocks: append([]api.BlockNote{}, h.blocks...), Seconds: []api.Second{}, Proposers: make([]api.Proposer, nodes)}
	for unix := now.Unix() - historySeconds + 1; unix <= now.Unix(); unix++ {
		if s := h.seconds[unix%historySeconds].Second; s.Second == unix && s.Blocks > 0 {
			a.Seconds = append(a.Seconds, s)
		}
	}
	for id := range a.Proposers {
		p := api.Proposer{Node: bft.ID(id), Blocks: len(a.Blocks)}
		for _, b := range a.Blocks {
			if slices.Contains(b.Accepted, p.Node) {
				p.Accepted++
			}
		}
		a.Proposers[id] = p
	}
	return a
}

func (h *history) counted() Counts {
	h.mu.Lock()
	defer h.mu.Unlock()
	c := h.counts
	c.Slots = slices.Clone(c.Slots)
	return c
}

func (h *history) lastEpoch() (last epochVotes) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.epochs) > 0 {
		last = h.epochs[len(h.epochs)-1]
	}
	return last
}

// Epochs returns the epochs in progress, and the last one that this process has committed.
func (n *Node) Epochs(ctx context.Context) (api.Epochs, error) {
	d, q := n.driver, n.quorum
	e := api.Epochs{Open: []api.EpochView{}, Thresholds: api.Thresholds{Echo: q.Echo(), Deliver: q.Deliver(), Wait: q.Wait()}}
	err := d.do(ctx, func() {
		log := d.replica.Log()
		e.Height = log.Height()
		for _, epoch := range log.Open() {
			e.Open = append(e.Open, EpochView(epoch, d.replica.OpenFor(epoch, time.Now()), log.Slots(epoch)))
		}
		if last := d.history.lastEpoch(); last.epoch > 0 {
			view := last.view()
			e.Last = &view
		}
	})
	return e, err
}

// Epoch returns the epoch of a recent block, as it was when the block was committed. It returns
// [logstore.ErrNotFound] if 128 newer ones exist, or if this process did not open the epoch.
func (n *Node) Epoch(epoch uint64) (api.EpochView, error) {
	h := &n.driver.history
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, e := range h.epochs {
		if e.epoch == epoch {
			return e.view(), nil
		}
	}
	return api.EpochView{}, logstore.ErrNotFound
}

// Activity returns what has happened recently. It does not need the driver.
func (n *Node) Activity() api.Activity { return n.driver.history.activity(time.Now(), n.quorum.All()) }

const (
	// MaxSkew is how far a node's clock may be off before the operator gets a warning. The protocol
	// does not need clocks, but people read logs.
	MaxSkew = time.Minute
	// skewBlocks is how many blocks in a row must show a skew. A single block may just have waited
	// for peers that were away.
	skewBlocks = 3
)

// clockSkew compares this node's clock with the time of blocks, which is the median of the
// proposers' clocks. Only the driver uses it.
type clockSkew struct {
	last [skewBlocks]time.Duration // how far this clock was ahead
	next int
	told bool
	wall uint64 // of the last block
}

// addBlock takes in a block, and what this node's clock said when it proposed for it. The node may have got the block
// much later. If the block has no header of this node, then is zero, and the block says nothing about its clock.
func (s *clockSkew) addBlock(b *ledger.Block, then time.Time, log *slog.Logger) {
	waits := b.Wall() == s.wall+1 // the log's time is ahead, and moves by the smallest step until the clocks are there
	if s.wall = b.Wall(); !waits && !then.IsZero() {
		s.add(time.UnixMilli(int64(s.wall)), then, log)
	}
}

// add takes in the time of a block. It logs a warning when the clock has gone wrong.
func (s *clockSkew) add(timestamp, now time.Time, log *slog.Logger) {
	s.last[s.next%skewBlocks] = now.Sub(timestamp)
	s.next++
	off := s.value()
	if off != 0 && !s.told {
		log.Warn("this node's clock differs from its peers' clocks: synchronize it, for example with NTP", "ahead", off.Round(time.Second))
	}
	s.told = off != 0
}

// value is how far this clock is ahead; negative if it is behind, 0 if less than [MaxSkew].
func (s *clockSkew) value() time.Duration {
	least := s.last[0]
	for _, d := range s.last[1:] {
		if d < 0 != (least < 0) {
			return 0
		}
		if d.Abs() < least.Abs() {
			least = d
		}
	}
	if least.Abs() < MaxSkew {
		return 0
	}
	return least
}
