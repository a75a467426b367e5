package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/internal/agree"
	"abad/internal/pace"
	"abad/store"
)

const (
	// agreedMeta is where the store keeps the agreements.
	agreedMeta = "agreements"
	// formerMeta has those of the first release. Their outcomes stay until the members change, like all others.
	formerMeta = "former-agreements"
	// bookStep is after how many blocks the agreements are stored again. After a crash, the node
	// reads at most this many blocks twice.
	bookStep = 256
)

// agreer reads proposals from the log and keeps the book of agreements.
type agreer struct {
	config agree.Config
	store  *store.Store

	saving sync.Mutex // one save at a time, so that an old book never replaces a newer one
	stored atomic.Uint64

	former *agree.Book // of the first release; nil: there is none

	mu   sync.Mutex
	book *agree.Book
	lost error // why the log cannot be read any further

	changed pace.Broadcast
}

// newAgreer continues from the stored book.
func (n *Node) newAgreer() (*agreer, error) {
	c := agree.Config{Quorum: n.quorum, Domain: agree.Domain{Cluster: n.config.Cluster}, Key: n.config.CoinKey}
	if keys := len(n.config.Former); keys > 0 {
		c.After = n.config.Ended[keys-1].Height // when the present key came
	}
	a := &agreer{config: c, store: n.store, book: agree.New(c)}
	data, err := readRaw(n.store, formerMeta)
	if data != nil && len(n.config.Former) == 0 {
		a.former, err = agree.Restore(c, data)
	}
	if err != nil {
		return nil, err
	}
	data, err = n.store.Meta(agreedMeta)
	if errors.Is(err, store.ErrNotFound) {
		return a, nil
	}
	if err == nil {
		a.book, err = agree.Restore(c, data)
	}
	if err != nil {
		return nil, err
	}
	a.stored.Store(a.book.Height())
	return a, nil
}

// readAgreements follows the log until ctx ends. If the log cannot be read, the node goes on
// without agreements.
func (n *Node) readAgreements(ctx context.Context) error {
	a := n.agreer
	for height := a.book.Height() + 1; ; height++ {
		if n.WaitHeight(ctx, height) != nil {
			return a.save()
		}
		found, err := n.readProposals(height)
		began := time.Now()
		a.mu.Lock()
		if err == nil {
			a.book.Block(height, found)
		} else {
			a.lost = fmt.Errorf("agreements: %w", err)
		}
		a.mu.Unlock()
		a.changed.Signal()
		if err != nil {
			n.config.Log.Error("agreements cannot be told any more", "height", height, "err", err)
			return nil
		}
		if rest := 3 * time.Since(began); rest > time.Millisecond && pace.Sleep(ctx, rest) != nil { // so forged proposals take at most a quarter of a processor
			return a.save()
		}
		if height >= a.stored.Load()+bookStep {
			if err := a.save(); err != nil {
				return err
			}
		}
	}
}

// readProposals returns the values of a block that may be proposals.
func (n *Node) readProposals(height uint64) (found []agree.Payload, err error) {
	err = n.Scan(height, n.driver.intake.plain.has, agree.May, func(number int, index uint64, v batch.Value) error {
		if _, err := agree.Decode(v.Payload); err == nil {
			found = append(found, agree.Payload{Index: index, Batch: number, Data: bytes.Clone(v.Payload)})
		}
		return nil
	})
	return found, err
}

// save stores the book if it has changed.
func (a *agreer) save() error {
	a.saving.Lock()
	defer a.saving.Unlock()
	a.mu.Lock()
	data, height := a.book.Encode(), a.book.Height()
	a.mu.Unlock()
	if height == a.stored.Load() {
		return nil
	}
	err := a.store.SetMeta(agreedMeta, data)
	if err == nil {
		a.stored.Store(height)
	}
	return err
}

// prunable returns the last block up to height that the book no longer needs. To get there it
// stores the book. It ignores errors of the disk, because pruning will run into them too.
func (a *agreer) prunable(height uint64) uint64 {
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

// lookup returns the state of a name.
func (a *agreer) lookup(b *agree.Book, name string) (agree.Agreement, bool) {
	st, known := b.Lookup(name)
	if !st.Agreed && a.former != nil {
		if old, _ := a.former.Lookup(name); old.Agreed {
			return old, true
		}
	}
	return st, known
}

// Propose submits this node's proposal for a name and waits until it is in the log. Only a node's
// first proposal counts. Proposing the same value again has no effect. The errors are those of
// package agree, [decision.ErrName] and those of [Node.Submit].
func (n *Node) Propose(ctx context.Context, name string, value []byte) (agree.Agreement, error) {
	name = n.agreementName(name)
	reached := uint64(0)
	if err := n.agreer.withBook(func(b *agree.Book) error { reached = b.Reached(); return nil }); err != nil {
		return agree.Agreement{}, err
	}
	p, err := n.agreer.config.Domain.Propose(n.config.CoinKey, n.config.Self, reached, name, value)
	if err != nil {
		return agree.Agreement{}, err
	}
	counts := false
	err = n.agreer.withBook(func(b *agree.Book) (err error) {
		if st, _ := n.agreer.lookup(b, name); st.Agreed {
			return agree.ErrAgreed
		}
		counts, err = b.May(p)
		return err
	})
	if err != nil {
		return agree.Agreement{}, err
	}
	if counts {
		return n.Agreement(name)
	}
	receipt, err := n.Submit(ctx, batch.Value{ID: n.NewID(), Payload: p.Encode()})
	if err != nil {
		return agree.Agreement{}, err
	}
	err = n.agreer.wait(ctx, n.driver.stopped, func(b *agree.Book) bool { return b.Height() >= receipt.Block })
	if err != nil {
		return agree.Agreement{}, err
	}
	return n.Agreement(name)
}

// Agreement returns the state of a name, or [agree.ErrUnknown].
func (n *Node) Agreement(name string) (agree.Agreement, error) {
	return n.agreement(n.agreementName(name))
}

func (n *Node) agreement(name string) (agree.Agreement, error) {
	var st agree.Agreement
	err := n.agreer.withBook(func(b *agree.Book) error {
		var known bool
		if st, known = n.agreer.lookup(b, name); !known {
			return fmt.Errorf("%w: %q", agree.ErrUnknown, name)
		}
		return nil
	})
	return st, err
}

// WaitAgreement waits until there is agreement on a name. Nobody need have proposed yet.
func (n *Node) WaitAgreement(ctx context.Context, name string) (agree.Agreement, error) {
	name = n.agreementName(name)
	err := n.agreer.wait(ctx, n.driver.stopped, func(b *agree.Book) bool {
		st, _ := n.agreer.lookup(b, name)
		return st.Agreed
	})
	if err != nil {
		return agree.Agreement{}, err
	}
	return n.Agreement(name)
}

// wait waits until a condition on the book holds.
func (a *agreer) wait(ctx context.Context, stopped <-chan struct{}, holds func(*agree.Book) bool) error {
	for {
		grown, held := a.changed.Next(), false
		if err := a.withBook(func(b *agree.Book) error { held = holds(b); return nil }); err != nil || held {
			return err
		}
		select {
		case <-grown:
		case <-stopped:
			return ErrStopped
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}
