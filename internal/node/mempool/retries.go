package mempool

import (
	"context"
	"errors"
	"slices"

	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/seal"
)

// ErrIDTaken refuses a value because the log has another one under its id.
var ErrIDTaken = errors.New("the id belongs to another value")

// Recall looks values up before they are enqueued, because the log itself remembers only the latest ones. It returns how
// many, from the first on, are to be enqueued. If that is none, the ticket has the receipt of the first one. own says that
// the client has made the ids for these values, so that nobody else can use them up. The errors are [ErrIDTaken] and
// those of [logstore.Reader.Recall].
func (p *Pool) Recall(ctx context.Context, own bool, vs ...batch.Value) (unused int, _ *Ticket, err error) {
	if len(vs[0].Payload) == 0 {
		return 1, nil, nil // Enqueue refuses it
	}
	unused, got, err := p.conf.Reader.Recall(ctx, p.heightToRecall(vs), vs...)
	switch unsure := errors.Is(err, logstore.ErrUnsure); {
	case unsure && p.head.IsClosed():
		return 0, nil, head.ErrStopped
	case unsure && own && p.isLive(vs[0].ID): // the log itself tells a repeat
		if unused = slices.IndexFunc(vs, func(v batch.Value) bool { return !p.isLive(v.ID) }); unused < 0 {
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

// isLive reports whether an id has a birth that has not expired.
func (p *Pool) isLive(id batch.ValueID) bool {
	return p.ids.hasBirth(id) && !p.batcher.expiry.Load().has(id.Birth())
}

// heightToRecall returns up to which block values have to be looked up. An id without a birth has to wait while this
// node is far behind, or has just started and cannot tell: the log may have taken the value since, and have forgotten it.
func (p *Pool) heightToRecall(vs []batch.Value) uint64 {
	if slices.ContainsFunc(vs, func(v batch.Value) bool { return !p.ids.hasBirth(v.ID) }) {
		p.awaitTouch()
		if known := p.knownHeight(); known > p.head.Height()+2*uint64(p.conf.Epochs) {
			return known
		}
	}
	return p.head.Height()
}

// knownTicket returns the ticket of a value that is in the log.
func knownTicket(r Receipt) *Ticket {
	result := newBatchResult()
	result.block, result.taken.First = r.Block, r.Index
	close(result.known)
	return &Ticket{result: result, count: 1}
}

// SubmitOnce is [Pool.Submit] for a client's own id, which may be in the log since long ago. It waits for the index of ids.
func (p *Pool) SubmitOnce(ctx context.Context, v batch.Value) (Receipt, error) {
	for {
		switch _, known, err := p.Recall(ctx, true, v); {
		case known != nil:
			return known.Wait(ctx, 0)
		case err == nil:
			return p.Submit(ctx, v)
		case !errors.Is(err, logstore.ErrUnsure):
			return Receipt{}, err
		}
		if err := pace.Sleep(ctx, p.peers.Trips(1)); err != nil {
			return Receipt{}, err
		}
	}
}
