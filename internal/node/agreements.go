package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/coin"
	"abad/internal/agree"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/outcome"
	"abad/internal/pace"
	"abad/ledger"
	"abad/store"
)

const (
	// agreedMeta is where the store keeps the agreements.
	agreedMeta = "agreements"
	// formerMeta has those of the first release. Their outcomes end or are handed over with the first key, like all others.
	formerMeta = "former-agreements"
	// readToMeta has the last block whose outcomes are stored. Unlike the book it outlives an era.
	readToMeta = "outcomes-read"
	// bookStep is after how many blocks the agreements are stored again. After a crash, the node
	// reads at most this many blocks twice.
	bookStep = 256
)

// agreer reads proposals and outcomes from the log. It keeps the book of agreements, and stores the outcomes.
type agreer struct {
	config agree.Config
	store  *store.Store
	inLog  bool // the present rules have outcomes in the log

	stored atomic.Uint64 // the height that is on disk

	former *agree.Book // of the first release; nil: there is none

	unread   *oldBook      // from before rules 2; nil: there is none
	finished chan struct{} // closed when [Node.finishBook] has read it

	mu     sync.Mutex
	height uint64 // the last block that was read. The book can begin later
	book   *agree.Book
	lost   error // why the log cannot be read any further

	changed pace.Broadcast
}

// newAgreer continues from the stored book.
func (n *Node) newAgreer() (*agreer, error) {
	c := agree.Config{Quorum: n.quorum, Domain: agree.Domain{Cluster: n.config.Cluster}, Key: n.config.CoinKey}
	if keys := len(n.config.Former); keys > 0 {
		c.After = n.config.Ended[keys-1].Height // when the present key came
	}
	a := &agreer{config: c, store: n.store, book: agree.New(c), inLog: n.keys.Rules >= outcome.Rules, finished: make(chan struct{})}
	data, err := logstore.RawMeta(n.store, formerMeta)
	if data != nil && len(n.config.Former) == 0 {
		a.former, err = agree.Restore(c, data)
	}
	if err != nil {
		return nil, err
	}
	if data, err = logstore.RawMeta(n.store, agreedMeta); data != nil {
		a.book, err = agree.Restore(c, data)
	}
	if err != nil {
		return nil, err
	}
	if a.height = a.book.Height(); a.inLog && data == nil { // outcomes of earlier eras may still be unread
		a.height = n.config.Ended[:n.firstWithOutcomes()-1].Last().Height
		if _, err := logstore.ReadMeta(n.store, readToMeta, &a.height); err != nil {
			return nil, err
		}
	}
	a.stored.Store(a.height)
	if a.inLog {
		a.unread, err = n.readOldBook()
	} else {
		err = n.keepBookKey(c.After)
	}
	if a.unread == nil {
		close(a.finished)
	}
	return a, err
}

// readAgreements follows the log until ctx ends. If the log cannot be read, the node goes on
// without agreements.
func (n *Node) readAgreements(ctx context.Context) error {
	a := n.agreer
	if err := n.finishBook(ctx); errors.Is(err, ErrStopped) {
		return nil // the driver says why
	} else if err != nil {
		return err
	}
	for height := a.height + 1; ; height++ {
		lastChance := !a.inLog && n.head.over() // in the next era nobody can check these proposals
		if n.WaitHeight(ctx, height) != nil || ctx.Err() != nil && !lastChance {
			return a.save()
		}
		began := time.Now()
		final, err := n.readBlock(height)
		a.changed.Signal()
		if errors.Is(err, store.ErrCorrupt) {
			return err
		}
		if err != nil {
			n.config.Log.Error("cannot report agreements and votes any more", "height", height, "err", err)
			return nil
		}
		for _, o := range final {
			n.tellOutcome(ctx, o)
		}
		// So forged proposals take at most a quarter of a processor. Since rules 2 a block has a limit for them.
		if rest := 3 * time.Since(began); !a.inLog && rest > time.Millisecond {
			_ = pace.Sleep(ctx, rest)
		}
		if height >= a.stored.Load()+bookStep {
			if err := a.save(); err != nil {
				return err
			}
		}
	}
}

// readBlock reads the next block, and stores the outcomes that it makes final.
func (n *Node) readBlock(height uint64) (final []outcome.Outcome, err error) {
	a := n.agreer
	found, err := n.readProposals(height)
	block := &ledger.Block{Header: ledger.BlockHeader{Epoch: height}}
	if err == nil && len(found) > 0 {
		block, err = n.Block(height)
	}
	if errors.Is(err, store.ErrCorrupt) {
		return nil, err // it is read again after the repair
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case err != nil:
	case a.inLog:
		final = outcome.Config{
			Cluster: n.config.Cluster,
			Key:     func(era uint64) coin.Verifier { return recordVerifier{n.keys.In(era), &n.driver.records.made} },
			Final: func(t outcome.Topic) bool {
				_, logged, broken := readOutcome(a.store, t)
				err = errors.Join(err, broken)
				return logged
			},
		}.Read(a.book, block.Header, found)
	default:
		a.book.Block(height, found)
	}
	if a.height = height; err == nil && len(final) > 0 {
		err = a.write(final)
	}
	if err != nil {
		a.lost = fmt.Errorf("agreements: %w", err)
	}
	return final, err
}

// readProposals returns the values of a block that may be proposals or outcomes.
func (n *Node) readProposals(height uint64) (found []agree.Payload, err error) {
	block, err := n.Block(height)
	if err != nil {
		return nil, err
	}
	rules, first := n.rulesOf(block.Header.Era), uint64(0)
	for number, t := range block.Batches {
		taken := outcome.Batch{Taken: t, Rules: rules, Number: number, First: first}
		if first += uint64(t.Kept()); n.driver.intake.plain.has(t.Digest) {
			continue
		}
		var data []byte
		some := false
		err := logstore.LookTaken(n.store, height, t.Digest, func(data []byte) { some = logstore.HasAny(data, outcome.May) })
		if err == nil && some {
			data, err = logstore.ReadTaken(n.store, height, t.Digest)
		}
		if err != nil {
			return nil, n.Missing(height, err)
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

// write stores new outcomes, the book and the height, all or nothing.
func (a *agreer) write(final []outcome.Outcome) error {
	var records []store.Meta
	for _, o := range final {
		records = append(records, store.Meta{Name: outcomeMeta(o.Topic), Data: codec.Marshal(o)})
	}
	if a.height == a.book.Height() {
		records = append(records, store.Meta{Name: agreedMeta, Data: a.book.Encode()})
	}
	if a.inLog {
		records = append(records, store.Meta{Name: readToMeta, Data: codec.Marshal(a.height)})
	}
	err := a.store.SetMetas(records)
	if err == nil {
		a.stored.Store(a.height)
	}
	return err
}

// prunable returns the last block up to height that the book no longer needs. To get there it
// stores the book. It ignores errors of the disk, because pruning will run into them too.
func (a *agreer) prunable(height uint64) uint64 {
	select {
	case <-a.finished:
	default:
		return 0
	}
	if a.stored.Load() < height {
		_ = a.save()
	}
	return min(height, a.stored.Load())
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

// lookup returns the state of a name. An agreement that is only nominated is still open.
func (a *agreer) lookup(b *agree.Book, name string) (st agree.Agreement, known bool, err error) {
	if a.inLog {
		o, final, err := readOutcome(a.store, outcome.Topic{Kind: outcome.Agreement, Name: name})
		if err == nil && !final {
			final, err = logstore.ReadMeta(a.store, earlierMeta+name, &o)
		}
		if err != nil || final {
			return o.Agreement(), final, err
		}
	}
	if st, known = b.Lookup(name); a.inLog {
		st = agree.Agreement{Name: name, Proposals: st.Proposals, At: st.At}
	}
	if !st.Agreed && a.former != nil {
		if old, _ := a.former.Lookup(name); old.Agreed {
			return old, true, nil
		}
	}
	return st, known, nil
}

// Propose submits this node's proposal for a name and waits until it is in the log. If it is the last one that is
// needed, Propose also waits for the outcome. Only a node's
// first proposal counts. Proposing the same value again has no effect. The errors are those of
// package agree, [decision.ErrName] and those of [Node.Submit].
func (n *Node) Propose(ctx context.Context, name string, value []byte) (agree.Agreement, error) {
	if err := n.awaitOldBook(ctx); err != nil {
		return agree.Agreement{}, err
	}
	name = n.agreementName(name)
	for again := false; ; again = true {
		p, counts, err := n.proposal(name, value)
		switch {
		case errors.Is(err, agree.ErrAgreed):
			st, err := n.WaitAgreement(ctx, name)
			if err == nil && !again {
				return agree.Agreement{}, agree.ErrAgreed
			}
			return st, err
		case counts:
			return n.Agreement(name)
		case err != nil:
			return agree.Agreement{}, err
		}
		if err := n.submitAndRead(ctx, batch.Value{ID: randomID(), Payload: p.Encode()}); err != nil {
			return agree.Agreement{}, err
		}
	}
}

// proposal signs this node's proposal, and says whether it can count, see [agree.Book.May].
func (n *Node) proposal(name string, value []byte) (p agree.Proposal, counts bool, err error) {
	a := n.agreer
	err = a.withBook(func(b *agree.Book) error {
		if p, err = a.config.Domain.Propose(n.config.CoinKey, n.config.Self, b.Reached(), name, value); err != nil {
			return err
		}
		st, _, err := a.lookup(b, name)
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
func (n *Node) submitAndRead(ctx context.Context, v batch.Value) error {
	ticket, err := n.batcher.enqueueRecord(time.Now(), v)
	if err != nil {
		return err
	}
	receipt, err := ticket.Wait(ctx, 0)
	if errors.Is(err, ErrExpired) {
		return pace.Sleep(ctx, n.peers.trips(2))
	}
	if err != nil {
		return err
	}
	block := max(receipt.Block, n.Height()) // the receipt may be that of a copy
	return n.agreer.wait(ctx, n.driver.stopped, func(*agree.Book) bool { return n.agreer.height >= block })
}

// Agreement returns the state of a name, or [agree.ErrUnknown].
func (n *Node) Agreement(name string) (agree.Agreement, error) {
	return n.agreement(n.agreementName(name))
}

func (n *Node) agreement(name string) (agree.Agreement, error) {
	var st agree.Agreement
	err := n.agreer.withBook(func(b *agree.Book) (err error) {
		var known bool
		if st, known, err = n.agreer.lookup(b, name); err == nil && !known {
			return fmt.Errorf("%w: %q", agree.ErrUnknown, name)
		}
		return err
	})
	return st, err
}

// WaitAgreement waits until there is agreement on a name. Nobody need have proposed yet.
func (n *Node) WaitAgreement(ctx context.Context, name string) (agree.Agreement, error) {
	name = n.agreementName(name)
	err := n.agreer.wait(ctx, n.driver.stopped, func(b *agree.Book) bool {
		st, _, err := n.agreer.lookup(b, name)
		return st.Agreed || err != nil
	})
	if err != nil {
		return agree.Agreement{}, err
	}
	return n.Agreement(name)
}

// wait waits until a condition on the book holds.
func (a *agreer) wait(ctx context.Context, stopped <-chan struct{}, holds func(*agree.Book) bool) error {
	var lost error
	ended := a.changed.WaitOrStop(ctx, stopped, ErrStopped, func() (held bool) {
		lost = a.withBook(func(b *agree.Book) error { held = holds(b); return nil })
		return held || lost != nil
	})
	return cmp.Or(lost, ended)
}
