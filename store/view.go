package store

import (
	"bytes"
	"errors"
	"sync"
)

// calls counts the running calls. The store can be closed when there are none.
type calls struct {
	mu      sync.Mutex
	closed  bool
	running int
	ended   *sync.Cond // once it is closed
}

// do runs a call. Calls can be nested: while the store closes, it refuses the inner call and waits for the outer one.
func (c *calls) do(call func() error) error {
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		return ErrClosed
	}
	c.running++
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.running--; c.closed {
			c.ended.Broadcast()
		}
	}()
	return call()
}

// closing returns [ErrClosed] if long work has to end.
func (c *calls) closing() error { return c.do(func() error { return nil }) }

// close waits for all running calls. It returns false if it was called before.
func (c *calls) close() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	for c.closed, c.ended = true, sync.NewCond(&c.mu); c.running > 0; {
		c.ended.Wait()
	}
	return true
}

func unlessNotFound(err error) error {
	if errors.Is(err, ErrNotFound) {
		return nil
	}
	return err
}

// get returns the data of a key in [ownFamilies], which must not be changed, or [ErrNotFound]. It looks at the recent writes first:
// a fold makes data visible in the files before it removes the data there.
func (s *Store) get(key []byte) ([]byte, error) {
	if e, there := s.recent.get(key); there {
		return e.found()
	}
	data, err := s.records.get(key)
	if err == ErrNotFound && isLasting(key) {
		data, err = s.archived(key)
	}
	return data, s.checkOwn(key, err)
}

// checkOwn makes the store fail if a record is damaged that only this node has.
func (s *Store) checkOwn(key []byte, err error) error {
	if errors.Is(err, ErrDamaged) && key[0] != batchKey {
		return s.failure.setUnreadable(err)
	}
	return err
}

// view is the records whose keys begin with a prefix, as they were at one moment.
type view struct {
	store  *Store
	files  mirror
	folded []record
	recent []entry // in order; they count before the others
	marks  marks
}

// marks is how far the log goes, and how much of it is pruned.
type marks struct {
	height, certified, pruned, nameless, headless uint64
	gaps                                          gaps
}

func (s *Store) view(prefix []byte) (v *view, err error) {
	v = &view{store: s}
	var archived uint64
	v.files, v.folded, err = s.records.list(prefix, func() {
		v.recent = s.recent.from(prefix, func() {
			v.marks = marks{s.Height(), s.Certified(), s.pruned.Load(), s.nameless.Load(), s.headless.Load(), s.skipped()}
			archived = s.archive.count.Load()
		})
	})
	if err == nil {
		if err = v.addArchived(prefix, archived); err != nil {
			v.close()
		}
	}
	return v, s.checkOwn([]byte{metaKey}, err)
}

func (v *view) close() { v.files.close() }

func (v *view) data(r record) ([]byte, error) {
	if r.at()&archiveBit == 0 || r.size() <= maxInline {
		return r.data(v.files)
	}
	e, err := v.store.archivedAt(uint64(r.at() &^ archiveBit))
	return e.value, err
}

// each calls fn for the records in order.
func (v *view) each(fn func(key, data []byte) error) (err error) {
	for folded, recent := v.folded, v.recent; len(folded)+len(recent) > 0 && err == nil; {
		if len(recent) == 0 || len(folded) > 0 && bytes.Compare(folded[0].key, recent[0].key) < 0 {
			data, broken := v.data(folded[0])
			if err = v.store.checkOwn(folded[0].key, broken); err == nil {
				err = fn(folded[0].key, data)
			} else if folded[0].key[0] == batchKey {
				err = v.store.corruptIf(Corruption{Kind: KindBatch, Digest: digestIn(folded[0].key)}, err)
			}
			folded = folded[1:]
			continue
		}
		if len(folded) > 0 && bytes.Equal(folded[0].key, recent[0].key) {
			folded = folded[1:]
		}
		if !recent[0].remove {
			err = fn(recent[0].key, recent[0].value)
		}
		recent = recent[1:]
	}
	return err
}

// scan calls fn for the records whose keys begin with a prefix, in order. If fn returns an error, scan stops and returns it.
func (s *Store) scan(prefix []byte, fn func(key, data []byte) error) error {
	return s.calls.do(func() error {
		v, err := s.view(prefix)
		if err != nil {
			return err
		}
		defer v.close()
		return v.each(fn)
	})
}
