package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"abad/batch"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/ledger"
	"abad/seal"
)

// ErrIDTaken refuses a value because the log has another one under its id.
var ErrIDTaken = errors.New("the id belongs to another value")

// Recall looks values up before they are enqueued, because the log itself remembers only the latest ones. It returns how
// many, from the first on, are to be enqueued. If that is none, the ticket has the receipt of the first one. own says that
// the client has made the ids for these values, so that nobody else can use them up. The errors are [ErrIDTaken] and
// those of [logstore.Reader.Recall].
func (n *Node) Recall(ctx context.Context, own bool, vs ...batch.Value) (unused int, _ *Ticket, err error) {
	if len(vs[0].Payload) == 0 {
		return 1, nil, nil // Enqueue refuses it
	}
	unused, got, err := n.Reader.Recall(ctx, n.heightToRecall(vs), vs...)
	switch unsure := errors.Is(err, logstore.ErrUnsure); {
	case unsure && n.hasEnded():
		return 0, nil, ErrStopped
	case unsure && own && n.isLive(vs[0].ID): // the log itself tells a repeat
		if unused = slices.IndexFunc(vs, func(v batch.Value) bool { return !n.isLive(v.ID) }); unused < 0 {
			unused = len(vs)
		}
		return unused, nil, nil
	case unused > 0 || err != nil:
		return unused, nil, err
	case got.Block > 0:
		return 0, knownTicket(got.Receipt), nil
	}
	if id, sealed := seal.ID(vs[0].Payload); own || sealed && id == vs[0].ID { // a sealed value cannot take another id
		return 1, nil, nil
	}
	return 0, nil, ErrIDTaken
}

func (n *Node) hasEnded() bool {
	select {
	case <-n.head.ended:
		return true
	default:
		return false
	}
}

// isLive reports whether an id has a birth that has not expired.
func (n *Node) isLive(id batch.ValueID) bool {
	return n.hasBirth(id) && !n.batcher.expiry.Load().has(id.Birth())
}

// hasBirth reports whether the log refuses an id once it has forgotten it. Rules 0 and 1 do so only for times of its own life.
func (n *Node) hasBirth(id batch.ValueID) bool {
	born := ledger.TimeOf(id.Birth())
	if n.config.Rules < 2 {
		return born > 0 && n.config.hooks.now().Sub(millis(born)).Abs() < time.Minute
	}
	return born > 0 || id.Birth() >= batch.FirstHeight
}

// heightToRecall returns up to which block values have to be looked up. An id without a birth has to wait while this
// node is far behind, or has just started and cannot tell: the log may have taken the value since, and have forgotten it.
func (n *Node) heightToRecall(vs []batch.Value) uint64 {
	if slices.ContainsFunc(vs, func(v batch.Value) bool { return !n.hasBirth(v.ID) }) {
		n.awaitTouch()
		if known := n.knownHeight(); known > n.Height()+2*uint64(n.config.Epochs) {
			return known
		}
	}
	return n.Height()
}

// knownTicket returns the ticket of a value that is in the log.
func knownTicket(r Receipt) *Ticket {
	result := newBatchResult()
	result.block, result.taken.First = r.Block, r.Index
	close(result.known)
	return &Ticket{result: result, count: 1, doubtful: true}
}

// SubmitOnce is [Node.Submit] for a client's own id, which may be in the log since long ago. It waits for the index of ids.
func (n *Node) SubmitOnce(ctx context.Context, v batch.Value) (Receipt, error) {
	for {
		switch _, known, err := n.Recall(ctx, true, v); {
		case known != nil:
			return known.Wait(ctx, 0)
		case err == nil:
			return n.Submit(ctx, v)
		case !errors.Is(err, logstore.ErrUnsure):
			return Receipt{}, err
		}
		if err := pace.Sleep(ctx, n.peers.trips(1)); err != nil {
			return Receipt{}, err
		}
	}
}
