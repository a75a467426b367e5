package outcomes

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"abad/batch"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/mempool"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/ledger"
	"abad/store"
)

const (
	// agreedMeta is where the store keeps the agreements.
	agreedMeta = "agreements"
	// readToMeta has the last block whose outcomes are stored. Unlike the book it outlives an era.
	readToMeta = "outcomes-read"
	// bookStep is after how many blocks the agreements are stored again. After a crash, the node
	// reads at most this many blocks twice.
	bookStep = 256
)

// agreer reads proposals and outcomes from the log. It keeps the book of agreements, and stores the outcomes.
type agreer struct {
	config   agree.Config
	store    *store.Store
	protocol protocol
	opened   bool // false if the node was halted before [Service.Open]

	stored atomic.Uint64 // the height that is on disk

	mu       sync.Mutex
	height   uint64 // the last block that was read. The book can begin later
	book     *agree.Book
	lost     error // why the log cannot be read any further
	unread   error // why the next block could not be read for now
	captures map[*capture]bool
	undo     undoLog

	changed pace.Broadcast
}

// temporary reports whether a block can be read later: after a repair, or when there are file descriptors again.
func temporary(err error) bool {
	return errors.Is(err, store.ErrCorrupt) || system.OutOfDescriptors(err)
}

// readNext reads the next block of the log. If that cannot be read, the node goes on without agreements.
func (s *Service) readNext(ctx context.Context) (more bool, err error) {
	a, height := s.agreer, s.agreer.height+1
	final, err := s.readBlock(height)
	a.changed.Signal()
	if temporary(err) {
		return false, err
	}
	if err != nil {
		s.conf.Log.Error("cannot report agreements and votes any more", "height", height, "err", err)
		return false, nil
	}
	for _, o := range final {
		if o.Topic.Kind == outcome.Vote {
			_ = s.conf.Tell(ctx, decision.Logged{Name: o.Topic.Name}) // a restart finds it in the store
		}
	}
	if height >= a.stored.Load()+bookStep {
		err = a.save()
	}
	return err == nil, err
}

// readBlock reads the next block, and stores the outcomes that it makes final.
func (s *Service) readBlock(height uint64) (final []outcome.Outcome, err error) {
	a := s.agreer
	found, err := s.readProposals(height)
	block := &ledger.Block{Header: ledger.BlockHeader{Epoch: height}}
	if err == nil && len(found) > 0 {
		block, err = s.conf.Reader.Block(height)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.unread = err; temporary(err) {
		return nil, err
	}
	change := undo{Height: height}
	if len(found) > 0 {
		change.Book = a.book.EncodeAt(0)
	}
	if err == nil {
		final, err = s.protocol.apply(block.Header, found)
	}
	var records []store.Meta
	for _, o := range final {
		records = append(records, store.Meta{Name: outcomeMeta(o.Topic), Data: codec.Marshal(o)})
		change.Outcomes = append(change.Outcomes, outcomeMeta(o.Topic))
	}
	a.height = height
	if a.undo.forget(s.lastProved()); len(found) > 0 {
		if bytes.Equal(change.Book, a.book.EncodeAt(0)) {
			change.Book = nil
		}
		a.undo.add(change)
	}
	for c := range a.captures {
		c.note(records)
	}
	if err == nil && len(final) > 0 {
		err = a.write(records)
	}
	if err != nil {
		a.lost = fmt.Errorf("agreements: %w", err)
	}
	return final, err
}

// Stranded returns the next block if it is corrupt beyond repair, so that only a snapshot leads past it. Otherwise it returns 0.
func (s *Service) Stranded() uint64 {
	a := s.agreer
	a.mu.Lock()
	defer a.mu.Unlock()
	if !s.conf.Hopeless(a.unread) {
		return 0
	}
	return a.height + 1
}

// readProposals returns the values of a block that may be proposals or outcomes.
func (s *Service) readProposals(height uint64) (found []agree.Payload, err error) {
	block, err := s.conf.Reader.Block(height)
	if err != nil {
		return nil, err
	}
	rules, first := s.keys.RulesIn(block.Header.Era), uint64(0)
	for number, t := range block.Batches {
		taken := outcome.Batch{Taken: t, Rules: rules, Number: number, First: first}
		if first += uint64(t.Kept()); s.conf.Mempool.IsPlain(t.Digest) {
			continue
		}
		var data []byte
		some := false
		err := logstore.LookTaken(s.store, height, t.Digest, func(data []byte) { some = logstore.HasAny(data, outcome.May) })
		if err == nil && some {
			data, err = logstore.ReadTaken(s.store, height, t.Digest)
		}
		if err != nil {
			return nil, s.conf.Reader.Missing(height, err)
		} else if !some {
			continue
		}
		for i, v := range batch.Values(data) {
			found = taken.Select(found, i, v.ID.Birth(), v.Payload)
		}
	}
	return found, nil
}

// save stores the book if it has changed.
func (a *agreer) save() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.lost != nil || a.height == a.stored.Load() {
		return nil
	}
	return a.write(nil)
}

// write stores new outcomes, the book, its undo records and the height, all or nothing.
func (a *agreer) write(records []store.Meta) error {
	if a.height == a.book.Height() {
		records = append(records, store.Meta{Name: agreedMeta, Data: a.book.Encode()})
	}
	err := a.store.SetMetas(slices.Concat(records, a.undo.writes(), a.protocol.progress(a.height)))
	if err == nil {
		clear(a.undo.unsaved)
		a.stored.Store(a.height)
	}
	return err
}

// withBook calls a function with the book.
func (a *agreer) withBook(withBook func(*agree.Book) error) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.lost != nil {
		return a.lost
	}
	return withBook(a.book)
}

// Propose submits this node's proposal for a name and waits until it is in the log. If it is the last one that is
// needed, Propose also waits for the outcome. Only a node's
// first proposal counts. Proposing the same value again has no effect. The errors are those of
// package agree, [decision.ErrName] and those of [mempool.Pool.Submit].
func (s *Service) Propose(ctx context.Context, name string, value []byte) (agree.Agreement, error) {
	if err := s.protocol.admitProposal(ctx); err != nil {
		return agree.Agreement{}, err
	}
	name = s.protocol.name(ctx, outcome.Agreement, name)
	for again := false; ; again = true {
		p, counts, err := s.proposal(name, value)
		switch {
		case errors.Is(err, agree.ErrAgreed):
			st, err := s.WaitAgreement(ctx, name)
			if err == nil && !again {
				return agree.Agreement{}, agree.ErrAgreed
			}
			return st, err
		case counts:
			return s.Agreement(name)
		case err != nil:
			return agree.Agreement{}, err
		}
		if err := s.submitAndRead(ctx, batch.Value{ID: randomID(), Payload: p.Encode()}); err != nil {
			return agree.Agreement{}, err
		}
	}
}

// proposal signs this node's proposal, and says whether it can count, see [agree.Book.May].
func (s *Service) proposal(name string, value []byte) (p agree.Proposal, counts bool, err error) {
	a := s.agreer
	err = a.withBook(func(b *agree.Book) error {
		if p, err = a.config.Domain.Propose(s.conf.Key, s.peers.Self, b.Reached(), name, value); err != nil {
			return err
		}
		st, _, err := s.protocol.lookup(b, name)
		if st.Agreed {
			return agree.ErrAgreed
		}
		if err == nil {
			counts, err = b.May(p)
		}
		return err
	})
	return p, counts, err
}

// submitAndRead submits a proposal or a record, and waits until the agreer has read its block. The caller checks
// whether it has counted: a block can have more than is read.
func (s *Service) submitAndRead(ctx context.Context, v batch.Value) error {
	ticket, err := s.conf.Mempool.EnqueueRecord(v)
	if err != nil {
		return err
	}
	receipt, err := ticket.Wait(ctx, 0)
	if errors.Is(err, mempool.ErrExpired) {
		return pace.Sleep(ctx, s.peers.Trips(2))
	}
	if err != nil {
		return err
	}
	block := max(receipt.Block, s.head.Height()) // the receipt may be that of a copy
	return s.agreer.wait(ctx, s.head.Stopped(), func(*agree.Book) bool { return s.agreer.height >= block })
}

// Agreement returns the state of a name, or [agree.ErrUnknown].
func (s *Service) Agreement(name string) (agree.Agreement, error) {
	return s.agreement(s.protocol.name(context.Background(), outcome.Agreement, name))
}

func (s *Service) agreement(name string) (agree.Agreement, error) {
	var st agree.Agreement
	err := s.agreer.withBook(func(b *agree.Book) (err error) {
		var known bool
		if st, known, err = s.protocol.lookup(b, name); err == nil && !known {
			return fmt.Errorf("%w: %q", agree.ErrUnknown, name)
		}
		return err
	})
	return st, err
}

// WaitAgreement waits until there is agreement on a name. Nobody need have proposed yet.
func (s *Service) WaitAgreement(ctx context.Context, name string) (agree.Agreement, error) {
	name = s.protocol.name(ctx, outcome.Agreement, name)
	err := s.agreer.wait(ctx, s.head.Stopped(), func(b *agree.Book) bool {
		st, _, err := s.protocol.lookup(b, name)
		return st.Agreed || err != nil
	})
	if err != nil {
		return agree.Agreement{}, err
	}
	return s.Agreement(name)
}

// wait waits until a condition on the book holds.
func (a *agreer) wait(ctx context.Context, stopped <-chan struct{}, holds func(*agree.Book) bool) error {
	var lost error
	ended := a.changed.WaitOrStop(ctx, stopped, head.ErrStopped, func() (held bool) {
		lost = a.withBook(func(b *agree.Book) error { held = holds(b); return nil })
		return held || lost != nil
	})
	return cmp.Or(lost, ended)
}
