package outcomes

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/logstore"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/outcome"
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
func (s *Service) keepBookKey(after uint64) error {
	data := codec.Marshal(oldBook{Era: s.keys.Ended.Era(), After: after, Commitments: s.conf.Key.Group().Commitments()})
	if stored, err := logstore.RawMeta(s.store, oldBookMeta); err != nil || bytes.Equal(stored, data) {
		return err
	}
	return s.store.SetMeta(oldBookMeta, data)
}

// readOldBook returns nil unless the store has a book whose outcomes have lasted until rules 2.
func (s *Service) readOldBook() (*oldBook, error) {
	old := new(oldBook)
	if has, err := logstore.ReadMeta(s.store, oldBookMeta, old); !has || !s.lastsUntilOutcomes(old.Era) {
		return nil, err
	}
	return old, nil
}

// endBook comes before the book of an era with other shares is deleted. It keeps the outcomes that have lasted until rules 2 came.
func (s *Service) endBook(era uint64) error {
	for _, book := range []struct {
		meta string
		era  uint64
	}{{agreedMeta, era}, {formerMeta, 1}} { // the outcomes of the first release prevail
		data, err := logstore.RawMeta(s.store, book.meta)
		if data != nil && s.lastsUntilOutcomes(book.era) {
			err = s.keepAgreements(data)
		}
		if err != nil {
			return err
		}
	}
	old, err := s.readOldBook()
	if old != nil && s.lastsUntilOutcomes(era) {
		if old.Book, err = logstore.RawMeta(s.store, agreedMeta); old.Book != nil {
			err = s.store.SetMeta(oldBookMeta, codec.Marshal(old))
		}
	}
	return err
}

// lastsUntilOutcomes reports whether an era has the shares of the last era before rules 2.
func (s *Service) lastsUntilOutcomes(era uint64) bool {
	first := s.firstWithOutcomes()
	if s.keys.Rules < outcome.Rules || era >= first {
		return false
	}
	for ; era+1 < first; era++ {
		if s.keys.In(era) != s.keys.In(era+1) || s.keys.Former[era-1].Kept {
			return false
		}
	}
	return true
}

func (s *Service) keepAgreements(data []byte) error {
	book, err := agree.Restore(agree.Config{}, data)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(book.Kept(), outcome.MaxPerBlock) {
		var records []store.Meta
		for _, a := range some {
			records = append(records, store.Meta{Name: earlierMeta + a.Name, Data: codec.Marshal(outcome.OfAgreement(a))})
		}
		if err := s.store.SetMetas(records); err != nil {
			return err
		}
	}
	return nil
}

// finishBook reads the rest of the blocks from before rules 2, and keeps their agreements.
func (u *upgraded) finishBook(ctx context.Context) error {
	a, old := u.agreer, u.unread
	if old == nil {
		return nil
	}
	quorum := u.keys.Former[old.Era-1].Quorum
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
	last := u.keys.Ended[u.firstWithOutcomes()-2].Height
	if err := u.conf.Reader.WaitHeight(ctx, last); err != nil {
		return err
	}
	for height := book.Height() + 1; height <= last; height++ {
		found, err := u.readProposals(height)
		for errors.Is(err, logstore.ErrUnsure) && pace.Sleep(ctx, retry.Hold) == nil { // the values follow a state transfer
			found, err = u.readProposals(height)
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if temporary(err) && !u.conf.Hopeless(err) {
			return err
		}
		if err != nil {
			u.conf.Log.Error("cannot read agreements from before protocol version 2 beyond this height", "height", height, "err", err)
			break
		}
		book.Block(height, found)
	}
	if err := u.keepAgreements(book.Encode()); err != nil {
		return err
	}
	if err := u.store.DropMeta(oldBookMeta); err != nil {
		return err
	}
	u.unread = nil
	close(u.finished)
	a.changed.Signal()
	return nil
}
