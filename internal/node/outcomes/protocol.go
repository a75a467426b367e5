package outcomes

import (
	"context"
	"errors"

	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/node/spelling"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/ledger"
	"abad/store"
)

// protocol has the steps that depend on the protocol version. [current] is today's, and only the files legacy*.go have others.
type protocol interface {
	prepareChange(context.Context) error
	endEra(era uint64) error
	// open finishes [Service.Open], and returns the last block that was read.
	open(bookStored bool) (height uint64, err error)
	tasks() []func(context.Context) error
	// name returns how the nodes spell the name in a request.
	name(ctx context.Context, kind outcome.Kind, name string) string
	waitOutcomes(ctx context.Context, height uint64) error

	// admitVote returns under which name a vote is cast, and its result if a peer has told it. An error refuses the vote.
	admitVote(ctx context.Context, name string, value bool) (as string, known *decision.Result, err error)
	// result returns a vote's result from the store, and encode the record that stores it.
	result(name string) (decision.Result, bool)
	encode(decision.Result) []byte
	// certifies reports whether the node may sign the certificate of a final vote.
	certifies() bool
	// sign answers a peer's request for a share.
	sign(context.Context, peers.OutcomeRequest) ([]byte, error)

	// readAgreements follows the log until ctx ends.
	readAgreements(context.Context) error
	// admitProposal waits until the node may propose.
	admitProposal(context.Context) error
	// apply gives the book the proposals and records of a block, and returns the outcomes that it makes final.
	apply(ledger.BlockHeader, []agree.Payload) ([]outcome.Outcome, error)
	// progress returns the records that say up to which block that has happened, apart from the book.
	progress(height uint64) []store.Meta
	// lookup returns the state of an agreement.
	lookup(b *agree.Book, name string) (st agree.Agreement, known bool, err error)
	prunable(height uint64) uint64
}

// current is protocol version 2: an outcome is final when the log has its record (see package outcome).
type current struct {
	*Service
	first uint64 // the log has outcomes after this block
}

func (current) prepareChange(context.Context) error { return nil }

// endEra keeps nothing: what the log does not have was not decided.
func (current) endEra(uint64) error { return nil }

func (c current) open(bookStored bool) (height uint64, err error) {
	_ = c.decider.Input(decision.UseLog{}) // cannot fail
	if bookStored {
		return c.agreer.book.Height(), nil
	}
	height = c.first // outcomes of earlier eras may still be unread
	_, err = logstore.ReadMeta(c.store, readToMeta, &height)
	return height, err
}

func (c current) tasks() []func(context.Context) error {
	return []func(context.Context) error{c.askForResults, c.submitRecords, c.recordAgreements}
}

func (current) name(_ context.Context, _ outcome.Kind, name string) string {
	return spelling.Normal(name)
}

func (c current) waitOutcomes(ctx context.Context, height uint64) error {
	return c.agreer.wait(ctx, c.head.Stopped(), func(*agree.Book) bool { return c.agreer.height >= height })
}

func (current) admitVote(_ context.Context, name string, _ bool) (string, *decision.Result, error) {
	return spelling.Normal(name), nil, nil
}

// result has no certificate if only the log has the outcome.
func (c current) result(name string) (decision.Result, bool) {
	r, known := c.decider.ownResult(name)
	o, logged, err := readOutcome(c.store, outcome.Topic{Kind: outcome.Vote, Name: name})
	if err != nil {
		c.conf.Fail(err)
		return decision.Result{Name: name, Pruned: true}, true // so that it stays closed
	}
	return outcome.Prevailing(r, known, o, logged)
}

func (current) encode(r decision.Result) []byte { return codec.Marshal(r) }

func (c current) certifies() bool { return c.sureOfEarlierEras() }

func (c current) sign(ctx context.Context, r peers.OutcomeRequest) ([]byte, error) {
	return c.signIfFound(ctx, r, func(outcome.Topic) (o outcome.Outcome, has bool) { return o, false }, c.nominated)
}

func (c current) readAgreements(ctx context.Context) error {
	for {
		if c.conf.Reader.WaitHeight(ctx, c.agreer.height+1) != nil || ctx.Err() != nil {
			return c.agreer.save()
		}
		if more, err := c.readNext(ctx); !more {
			return err
		}
	}
}

func (current) admitProposal(context.Context) error { return nil }

func (c current) apply(h ledger.BlockHeader, found []agree.Payload) (final []outcome.Outcome, err error) {
	final = outcome.Config{
		Cluster: c.conf.Cluster,
		Key:     func(era uint64) coin.Verifier { return recordVerifier{c.keys.In(era), &c.records.made} },
		Final: func(t outcome.Topic) bool {
			_, logged, broken := readOutcome(c.store, t)
			err = errors.Join(err, broken)
			return logged
		},
	}.Read(c.agreer.book, h, found)
	return final, err
}

func (current) progress(height uint64) []store.Meta {
	return []store.Meta{{Name: readToMeta, Data: codec.Marshal(height)}}
}

// lookup shows an agreement that is only nominated as still open.
func (c current) lookup(b *agree.Book, name string) (agree.Agreement, bool, error) {
	if o, final, err := readOutcome(c.store, outcome.Topic{Kind: outcome.Agreement, Name: name}); err != nil || final {
		return o.Agreement(), final, err
	}
	st, known := b.Lookup(name)
	return agree.Agreement{Name: name, Proposals: st.Proposals, At: st.At}, known, nil
}

// prunable stores the book to get there. It ignores errors of the disk, because pruning will run into them too.
func (c current) prunable(height uint64) uint64 {
	if c.agreer.stored.Load() < height {
		_ = c.agreer.save()
	}
	return min(height, c.agreer.stored.Load())
}
