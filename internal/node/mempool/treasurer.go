package mempool

import (
	"context"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/node/peers"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

const (
	// budgetTick is how often the budget is brought up to date.
	budgetTick = 250 * time.Millisecond
	// Peers are asked what is left after grantPause while clients submit values, and otherwise after idleGrantPause.
	GrantPause     = time.Second
	idleGrantPause = 10 * time.Minute
	// grantCost makes that pause longer while much is left, up to maxGrantPause: it counts for each pair of nodes beyond those
	// of fewNodes. At 32 nodes, a request on every link costs as much as a block.
	grantCost     = 50 * time.Millisecond
	fewNodes      = 10
	maxGrantPause = 2 * time.Minute
	// A turn of a stall takes stallTrips round trips, and minStallTurn at least. Headers that are on their way take less.
	stallTrips   = 8
	MinStallTurn = time.Second
	// refusalLogPause is the least time between two log lines about a peer that is over its budget.
	refusalLogPause = 10 * time.Minute
)

// treasurer keeps the [budget] up to date: with the disk, the log, and what peers say.
type treasurer struct {
	budget  *budget
	peers   peers.Peers
	batcher *batcher
	intake  *intake
	conf    Config
	reserve uint64 // of the disk, see [store.Options].MinFree

	waitsFor uint64 // the epoch that lacks headers; 0: none
	since    time.Time
	refused  []uint64 // by peer, as of the last look
	lines    pace.Throttle[bft.ID]
}

// newTreasurer also measures the disk for the first time.
func newTreasurer(c Config, b *batcher, in *intake) (*treasurer, error) {
	t := &treasurer{budget: b.budget, peers: c.Peers, batcher: b, intake: in, conf: c, reserve: c.Store.MinFree(), refused: make([]uint64, c.Peers.Quorum.All())}
	t.lines.Period = refusalLogPause
	return t, t.refill()
}

func (t *treasurer) run(ctx context.Context) {
	var asking sync.WaitGroup
	defer asking.Wait()
	for id := range t.peers.Others() {
		asking.Go(func() { t.followGrants(ctx, id) })
	}
	for pace.Sleep(ctx, budgetTick) == nil {
		_ = t.refill() // the last size stays, and the store notices what is wrong with the disk
		t.watchOverdrafts(ctx)
		t.logRefusals()
	}
}

// refill sets the size of the budget. By default each of the 2n accounts gets the same part of the room that is left.
// That shrinks as they are used, so all together take about half of it.
func (t *treasurer) refill() error {
	size := t.conf.Limits.MemberBytes
	if size == 0 {
		free, err := t.conf.FreeSpace()
		if err != nil {
			return err
		}
		free = min(free, 1<<50) // a file system without a size has no limit, and the accounts must not overflow
		size = int64((free - min(free, t.reserve)) / uint64(2*t.peers.Quorum.All()))
	}
	t.budget.refill(size, time.Now())
	return nil
}

// watchOverdrafts notices when the log waits for a proposer that is over its budget, and when one has paid.
func (t *treasurer) watchOverdrafts(ctx context.Context) {
	overdrawn, repaid := t.budget.overdrafts()
	for id := range repaid.All() {
		if t.intake.held()[id] == 0 {
			t.budget.settled(id)
		} else {
			_ = t.conf.Tell(ctx, ledger.Unshelve{Author: id}) // again each time: a batch may be on its way to the driver
		}
	}
	var epoch uint64
	if overdrawn.Len() > 0 {
		_ = t.conf.Look(ctx, func(log *ledger.Machine) { epoch = replica.LacksHeaders(log, t.peers.Quorum) }) // an error means that the node is stopping
	}
	if epoch == 0 || epoch != t.waitsFor {
		t.waitsFor, t.since = epoch, time.Now()
	}
	t.budget.setStalled(int(time.Since(t.since) / t.stallTurn()))
}

func (t *treasurer) stallTurn() time.Duration { return max(t.peers.Trips(stallTrips), MinStallTurn) }

// reportStalls tells the ledger when an epoch has lacked headers for a whole turn.
func (t *treasurer) reportStalls(ctx context.Context) {
	var before uint64
	for pace.Sleep(ctx, t.stallTurn()) == nil {
		var epoch uint64
		if t.conf.Look(ctx, func(log *ledger.Machine) { epoch = replica.LacksHeaders(log, t.peers.Quorum) }) != nil {
			return
		}
		if epoch != 0 && epoch == before {
			_ = t.conf.Tell(ctx, ledger.Stalled{Epoch: epoch}) // an error means that the node is stopping
		}
		before = epoch
	}
}

func (t *treasurer) logRefusals() {
	all := t.budget.describe()
	for id, a := range all.Members {
		if a.Refused == t.refused[id] {
			continue
		}
		t.refused[id] = a.Refused
		if due, _ := t.lines.Allow(bft.ID(id), time.Now()); due {
			t.conf.Log.Warn("a peer has exceeded its byte quota; its batches are delayed", "peer", id, "budget", all.Size, "sent", a.Sent, "pulled", a.Pulled)
		}
	}
}

func (b *budget) serveGrant(_ context.Context, to bft.ID, _ peers.Nothing) (peers.GrantAnswer, error) {
	offer := b.offer(to)
	return peers.GrantAnswer{Size: uint64(offer.Size), Left: uint64(offer.Left)}, nil
}

// followGrants keeps asking a peer what this node may add.
func (t *treasurer) followGrants(ctx context.Context, peer bft.ID) {
	for ctx.Err() == nil {
		demand := t.budget.demand.Next()
		var half int64
		retry.Ask(ctx, t.peers, peer, func() retry.Result {
			counted := t.budget.spentSoFar() - t.batcher.queuedBytes() // the peer may not have the rest yet
			g, answered := askGrant(ctx, t.peers, peer, counted)
			if !answered {
				return retry.InVain
			}
			t.budget.setGrant(peer, g)
			half = counted + (g.until-counted)/2
			return retry.Done
		})
		awaitStaleGrant(ctx, t.budget, half)
		select {
		case <-demand:
		case <-time.After(idleGrantPause):
		case <-ctx.Done():
		}
	}
}

// awaitStaleGrant returns when a grant is old, or half used: when this node has spent half bytes in all.
func awaitStaleGrant(ctx context.Context, b *budget, half int64) {
	all := time.Duration(b.quorum.All())
	old := time.Now().Add(min((all*all-fewNodes*fewNodes)*grantCost, maxGrantPause))
	for pace.Sleep(ctx, GrantPause) == nil && time.Now().Before(old) && b.spentSoFar() < half {
	}
}

// askGrant asks a peer that has counted so many bytes of this node. Those of release 34f4a9ca refuse, and have no limit.
func askGrant(ctx context.Context, via peers.Requester, peer bft.ID, counted int64) (g grant, answered bool) {
	a, err := peers.AskBudget.Ask(ctx, via, peer, peers.Nothing{})
	if err != nil {
		return noLimit, peers.Answered(err)
	}
	return grant{size: int64(min(max(a.Size, 1), unlimited)), until: counted + int64(min(a.Left, unlimited))}, true
}
