package node

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"abad/coin"
	"abad/internal/agree"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/outcome"
	"abad/store"
)

// oldBookMeta is where the store has the [oldBook].
const oldBookMeta = "old-book"

// oldBook is the book of agreements from before rules 2. A node can enter the next era before it has read the last
// blocks, and a single other one may know their outcomes. So it keeps the public keys of the shares, and reads on.
type oldBook struct {
	Era         uint64   `cbor:"0,keyasint"` // one that had these shares
	After       uint64   `cbor:"1,keyasint"` // see [agree.Config]
	Commitments []string `cbor:"2,keyasint"` // see [coin.ParseGroup]
	Book        []byte   `cbor:"3,keyasint,omitempty"`
}

// keepBookKey stores what checks the proposals of the present era.
func (n *Node) keepBookKey(after uint64) error {
	data := codec.Marshal(oldBook{Era: n.config.Ended.Era(), After: after, Commitments: n.config.CoinKey.Group().Commitments()})
	if stored, err := logstore.RawMeta(n.store, oldBookMeta); err != nil || bytes.Equal(stored, data) {
		return err
	}
	return n.store.SetMeta(oldBookMeta, data)
}

// readOldBook returns nil unless the store has a book whose outcomes have lasted until rules 2.
func (n *Node) readOldBook() (*oldBook, error) {
	old := new(oldBook)
	if has, err := logstore.ReadMeta(n.store, oldBookMeta, old); !has || !n.lastsUntilOutcomes(old.Era) {
		return nil, err
	}
	return old, nil
}

// endBook deletes the book of agreements, which the store has from an era with other shares. If its outcomes have
// lasted until rules 2 came, they stay.
func (n *Node) endBook(era uint64) error {
	for _, book := range []struct {
		meta string
		era  uint64
	}{{agreedMeta, era}, {formerMeta, 1}} { // the outcomes of the first release prevail
		data, err := logstore.RawMeta(n.store, book.meta)
		if data != nil && n.lastsUntilOutcomes(book.era) {
			err = n.keepAgreements(data)
		}
		if err != nil {
			return err
		}
	}
	old, err := n.readOldBook()
	if old != nil && n.lastsUntilOutcomes(era) {
		if old.Book, err = logstore.RawMeta(n.store, agreedMeta); old.Book != nil {
			err = n.store.SetMeta(oldBookMeta, codec.Marshal(old))
		}
	}
	if err != nil {
		return err
	}
	return n.store.DropMeta(agreedMeta)
}

// lastsUntilOutcomes reports whether an era has the shares of the last era before rules 2.
func (n *Node) lastsUntilOutcomes(era uint64) bool {
	first := n.firstWithOutcomes()
	if n.config.Rules < outcome.Rules || era >= first {
		return false
	}
	for ; era+1 < first; era++ {
		if n.keys.In(era) != n.keys.In(era+1) || n.config.Former[era-1].Kept {
			return false
		}
	}
	return true
}

func (n *Node) keepAgreements(data []byte) error {
	book, err := agree.Restore(agree.Config{}, data)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(book.Kept(), outcome.MaxPerBlock) {
		var records []store.Meta
		for _, a := range some {
			records = append(records, store.Meta{Name: earlierMeta + a.Name, Data: codec.Marshal(outcome.OfAgreement(a))})
		}
		if err := n.store.SetMetas(records); err != nil {
			return err
		}
	}
	return nil
}

// finishBook reads the rest of the blocks from before rules 2, and keeps their agreements.
func (n *Node) finishBook(ctx context.Context) error {
	a, old := n.agreer, n.agreer.unread
	if old == nil {
		return nil
	}
	quorum := n.config.Former[old.Era-1].Quorum
	group, err := coin.ParseGroup(quorum.All(), old.Commitments)
	if err != nil {
		return err
	}
	c := agree.Config{Quorum: quorum, Domain: a.config.Domain, Key: group, After: old.After}
	book := agree.New(c)
	if old.Book != nil {
		if book, err = agree.Restore(c, old.Book); err != nil {
			return err
		}
	}
	// With the last block here, the others do not rest on a retired key alone.
	last := n.config.Ended[n.firstWithOutcomes()-2].Height
	if err := n.WaitHeight(ctx, last); err != nil {
		return err
	}
	for height := book.Height() + 1; height <= last; height++ {
		found, err := n.readProposals(height)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if errors.Is(err, store.ErrCorrupt) {
			return err
		}
		if err != nil {
			n.config.Log.Error("cannot read agreements from before protocol version 2 beyond this height", "height", height, "err", err)
			break
		}
		book.Block(height, found)
	}
	if err := n.keepAgreements(book.Encode()); err != nil {
		return err
	}
	if err := n.store.DropMeta(oldBookMeta); err != nil {
		return err
	}
	a.unread = nil
	close(a.finished)
	a.changed.Signal()
	return nil
}

// awaitOldBook waits until this node knows which names were agreed on before rules 2.
func (n *Node) awaitOldBook(ctx context.Context) error {
	select {
	case <-n.agreer.finished:
		return nil
	case <-n.driver.stopped:
		return ErrStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
