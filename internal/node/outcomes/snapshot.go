package outcomes

import (
	"context"
	"errors"
	"strings"

	"abad/internal/base/codec"
	"abad/internal/node/transfer"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/store"
)

// The outcomes in the log and the book of agreements are a [transfer.Part]. Their records are those of the store.

// installBytes is how much is written at once.
const installBytes = 4 << 20

// capture is the state after one block. The agreer's mutex guards it.
type capture struct {
	agreer *agreer
	height uint64
	book   []byte          // nil until the block is read
	later  map[string]bool // outcomes are never deleted or changed, so the store has all others of that time
}

// Capture implements [transfer.Part].
func (s *Service) Capture(height uint64) (transfer.Capture, error) {
	a := s.agreer
	c := &capture{agreer: a, height: height, later: map[string]bool{}}
	return c, a.withBook(func(*agree.Book) error {
		if a.height >= height {
			if err := c.rewind(); err != nil {
				return err
			}
		}
		a.captures[c] = true
		return nil
	})
}

// rewind undoes the blocks that the agreer has read after the height.
func (c *capture) rewind() (err error) {
	a := c.agreer
	if c.height < a.undo.after {
		return transfer.ErrPassed
	}
	book := a.book
	for _, u := range a.undo.list {
		if u.Height <= c.height {
			continue
		}
		for _, name := range u.Outcomes {
			c.later[name] = true
		}
		if u.Book != nil && book == a.book {
			if book, err = agree.Restore(a.config, u.Book); err != nil {
				return err
			}
		}
	}
	c.book = book.EncodeAt(c.height)
	return nil
}

// note takes in the block that the agreer has just read, before its outcomes are stored.
func (c *capture) note(outcomes []store.Meta) {
	switch a := c.agreer; {
	case a.height == c.height:
		c.book = a.book.Encode()
	case a.height > c.height:
		for _, record := range outcomes {
			c.later[record.Name] = true
		}
	}
}

func (c *capture) Close() {
	c.agreer.mu.Lock()
	defer c.agreer.mu.Unlock()
	delete(c.agreer.captures, c)
}

func (c *capture) Export(ctx context.Context, put transfer.Put) error {
	a := c.agreer
	if err := a.wait(ctx, nil, func(*agree.Book) bool { return c.book != nil }); err != nil {
		return err
	}
	err := a.store.Metas(outcomePrefix, func(name string, data []byte) error {
		a.mu.Lock()
		later := c.later[name]
		if a.mu.Unlock(); later {
			return nil
		}
		return put(name, data)
	})
	return errors.Join(err, put(agreedMeta, c.book))
}

// Install implements [transfer.Part]. The outcomes that the store has are among the records.
func (s *Service) Install(height uint64, records transfer.Records) error {
	var some []store.Meta
	size := 0
	err := records(func(name string, data []byte) (err error) {
		if some, size = append(some, store.Meta{Name: name, Data: data}), size+len(name)+len(data); size >= installBytes {
			some, size, err = nil, 0, s.store.SetMetas(some)
		}
		return err
	})
	if err != nil {
		return err
	}
	return s.store.SetMetas(append(some, s.protocol.progress(height)...))
}

// Believable reports whether a meta record of a backup is a result with its certificate. It must be of the present era: former
// members can sign for earlier ones.
func (s *Service) Believable(meta string, data []byte) bool {
	var r decision.Result
	name, is := strings.CutPrefix(meta, decidedMeta)
	if !is || codec.Unmarshal(data, &r) != nil || r.Era != s.keys.Ended.Era() {
		return false
	}
	_, err := decision.Proved(s.keys.Present, s.conf.Cluster, name, r)
	return err == nil
}
