package store

import (
	"bytes"
	"cmp"
	"errors"
	"sync"

	"github.com/dgraph-io/badger/v4"
)

// calls counts the running calls that use the database. It can be closed when there are
// none. What readers may have found can be deleted when they have left.
type calls struct {
	mu      sync.Mutex
	readers [2]int // those of the present generation, and of the one before
	present int    // index of the present generation
	writers int
	closed  bool
	left    *sync.Cond
}

type callKind int

const (
	reads callKind = iota
	writes
)

// acquire adds a call, which must pass the count to release. Calls can be nested: while the
// store closes, it refuses the inner call and waits for the outer one.
func (c *calls) acquire(kind callKind) (count *int, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return nil, ErrClosed
	}
	count = &c.writers
	if kind == reads {
		count = &c.readers[c.present]
	}
	*count++
	return count, nil
}

func (c *calls) release(count *int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	*count--
	if c.closed {
		c.left.Broadcast()
	}
}

// close waits for all running calls. It returns false if it was called before.
func (c *calls) close() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	c.closed = true
	c.left = sync.NewCond(&c.mu)
	for c.readers[0]+c.readers[1]+c.writers > 0 {
		c.left.Wait()
	}
	return true
}

// nextGeneration begins a new generation of readers, if the one before the present has left.
func (c *calls) nextGeneration() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.readers[1-c.present] > 0 {
		return false
	}
	c.present = 1 - c.present
	return true
}

// readerTries is how often the upkeep looks whether readers have left. Most take less than
// a millisecond, and a backup takes minutes.
const readerTries = 100

// outlastReaders waits until everybody who reads now has left, however many come in the meantime. If some
// stay for long, it gives up and returns false.
func (s *Store) outlastReaders() bool {
	tries := 0
	for range 2 { // with the second turn, those from before the first have left
		for !s.calls.nextGeneration() {
			if tries++; tries == readerTries {
				return false
			}
			s.pause()
		}
	}
	return true
}

// snapshot returns a transaction that reads what is durable in badger.
func (s *Store) snapshot() *badger.Txn { return s.db.NewTransactionAt(s.durable.Load(), false) }

// find calls fn with the value of a key, or returns [ErrNotFound].
func (s *Store) find(key []byte, fn func(record) error) error {
	return s.findOne([][]byte{key}, func(_ []byte, r record) error { return fn(r) })
}

// findOne calls fn with the value of the first key that has one, or returns
// [ErrNotFound].
func (s *Store) findOne(keys [][]byte, fn func(key []byte, r record) error) error {
	in, err := s.calls.acquire(reads)
	if err != nil {
		return err
	}
	defer s.calls.release(in)
	return s.lookUp(keys, fn)
}

// lookUp is findOne for a caller that is already counted in calls.
func (s *Store) lookUp(keys [][]byte, fn func(key []byte, r record) error) (err error) {
	// Look at recent first. A fold makes data visible in badger before it removes the
	// data here.
	older := make([][]byte, 0, 2)
	for _, key := range keys {
		switch e, recent := s.recent.get(key); {
		case !recent:
			older = append(older, key)
		case !e.remove:
			return fn(key, record{data: e.value})
		}
	}
	if len(older) == 0 {
		return ErrNotFound
	}
	if older[0][0] == metaKey && s.checked {
		return s.lookUpMeta(older[0], fn)
	}
	defer s.blameTables(&err)
	txn := s.snapshot()
	defer txn.Discard()
	for _, key := range older {
		item, err := txn.Get(key)
		if err == nil {
			return fn(key, record{store: s, item: item})
		}
		if !errors.Is(err, badger.ErrKeyNotFound) {
			return s.failure.setUnreadable(err)
		}
	}
	return ErrNotFound
}

// lookUpMeta finds a meta record in badger, and checks it against the census. fn may be called before an error.
func (s *Store) lookUpMeta(key []byte, fn func(key []byte, r record) error) error {
	result := ErrNotFound
	_, err := s.visitRun(key, func(item *badger.Item) error {
		if bytes.Equal(item.Key(), key) {
			result = fn(key, record{store: s, item: item})
		}
		return nil
	})
	return cmp.Or(err, result)
}

// visitRun is [Store.walkSpan] for the run with a key. It returns where the next run begins, or nil.
func (s *Store) visitRun(key []byte, visit func(*badger.Item) error) (next []byte, err error) {
	defer s.blameTables(&err)
	s.recent.mu.RLock()
	txn, run := s.snapshot(), s.census.spanOf(key, false)
	s.recent.mu.RUnlock()
	defer txn.Discard()
	return run.end, s.walkSpan(txn, run, visit)
}

// get returns a copy of a value, or [ErrNotFound].
func (s *Store) get(key []byte) (data []byte, err error) {
	err = s.find(key, func(r record) error {
		return r.value(func(value []byte) error {
			data = append([]byte{}, value...)
			return nil
		})
	})
	if err != nil {
		return nil, err
	}
	return data, nil
}

// scan calls fn for the keys that begin with prefix, in order, beginning with start. It
// sees a consistent snapshot. If fn returns an error, scan stops and returns it, except
// for errStop. Key and record are valid during the call.
func (s *Store) scan(prefix, start []byte, fn func(key []byte, r record) error) (err error) {
	in, err := s.calls.acquire(reads)
	if err != nil {
		return err
	}
	defer s.calls.release(in)
	defer s.blameTables(&err)
	var txn *badger.Txn
	var metas span
	m := merger{fn: fn}
	m.recent = s.recent.from(prefix, start, func() {
		if txn = s.snapshot(); s.checked && len(prefix) > 0 && prefix[0] == metaKey {
			metas = s.census.spanOf(prefix, true)
		}
	})
	defer txn.Discard()
	visit := func(item *badger.Item) error {
		if key := item.Key(); !bytes.HasPrefix(key, prefix) || bytes.Compare(key, start) < 0 {
			return nil
		}
		return m.next(record{store: s, item: item})
	}
	if metas.from != nil {
		err = s.walkSpan(txn, metas, visit)
	} else {
		err = walk(txn, prefix, start, visit)
	}
	if err == nil {
		err = m.next(record{})
	}
	if errors.Is(err, errStop) {
		return nil
	}
	return err
}

// walk calls visit for the records in badger whose keys begin with prefix, from start on.
func walk(txn *badger.Txn, prefix, start []byte, visit func(*badger.Item) error) error {
	o := badger.DefaultIteratorOptions
	o.PrefetchValues = false // values are read in place
	o.Prefix = prefix
	it := txn.NewIterator(o)
	defer it.Close()
	for it.Seek(start); it.Valid(); it.Next() {
		if err := visit(it.Item()); err != nil {
			return err
		}
	}
	return nil
}

// merger calls fn for the keys in badger and the recent ones, in order. If a key is in
// both, the recent one counts.
type merger struct {
	recent []entry
	fn     func(key []byte, r record) error
}

// next takes the next record of badger, or the zero record after the last one.
func (m *merger) next(r record) error {
	for len(m.recent) > 0 && (r.item == nil || bytes.Compare(m.recent[0].key, r.item.Key()) <= 0) {
		e := m.recent[0]
		if m.recent = m.recent[1:]; !e.remove {
			if err := m.fn(e.key, record{data: e.value}); err != nil {
				return err
			}
		}
		if r.item != nil && bytes.Equal(e.key, r.item.Key()) {
			return nil
		}
	}
	if r.item == nil {
		return nil
	}
	return m.fn(r.item.Key(), r)
}

var errStop = errors.New("stop")

// last returns the highest number in a family. The keys of the family must have one
// number each and never be removed.
func (s *Store) last(family byte) (n uint64, found bool, err error) {
	in, err := s.calls.acquire(reads)
	if err != nil {
		return 0, false, err
	}
	defer s.calls.release(in)
	var txn *badger.Txn
	recent := s.recent.from([]byte{family}, nil, func() { txn = s.snapshot() })
	defer txn.Discard()
	if len(recent) > 0 {
		return number(recent[len(recent)-1].key, 0), true, nil
	}
	o := badger.DefaultIteratorOptions
	o.PrefetchValues, o.Reverse, o.Prefix = false, true, []byte{family}
	it := txn.NewIterator(o)
	defer it.Close()
	if it.Seek(numberKey(family, ^uint64(0))); it.Valid() {
		n, found = number(it.Item().Key(), 0), true
	}
	return n, found, nil
}

// empty reports whether the database has no data of the caller or of this package.
func (s *Store) empty() (bool, error) {
	empty := true
	err := s.scan(nil, nil, func(key []byte, _ record) error {
		if key[0] == ownKey {
			return nil
		}
		empty = false
		return errStop
	})
	return empty, err
}
