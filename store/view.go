package store

import (
	"bytes"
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

// record is the value of a key, in memory or in badger.
type record struct {
	failure *failure // of the store, in case the value cannot be read
	data    []byte
	item    *badger.Item // nil: the value is data
}

var errUnread = errors.New("a value cannot be read")

// value calls fn with the value, which is valid during the call. If badger cannot read a
// value, it only logs that, and gives an empty one.
func (r record) value(fn func([]byte) error) error {
	if r.item == nil {
		return fn(r.data)
	}
	called := false
	err := r.item.Value(func(data []byte) error {
		if len(data) == 0 && r.item.ValueSize() != 0 {
			return errUnread
		}
		called = true
		return fn(data)
	})
	if err != nil && !called {
		return r.failure.setUnreadable(err)
	}
	return err
}

// size returns the size of the value. In badger it can be a few bytes off.
func (r record) size() int {
	if r.item == nil {
		return len(r.data)
	}
	return int(r.item.ValueSize())
}

// find calls fn with the value of a key, or returns [ErrNotFound]. An error of the
// database makes the store fail, because data that it cannot read is lost.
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
func (s *Store) lookUp(keys [][]byte, fn func(key []byte, r record) error) error {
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
	txn := s.db.NewTransactionAt(s.durable.Load(), false)
	defer txn.Discard()
	for _, key := range older {
		item, err := txn.Get(key)
		if err == nil {
			return fn(key, record{failure: &s.failure, item: item})
		}
		if !errors.Is(err, badger.ErrKeyNotFound) {
			return s.failure.setUnreadable(err)
		}
	}
	return ErrNotFound
}

// get returns a copy of a value, or [ErrNotFound].
func (s *Store) get(key []byte) (data []byte, err error) {
	err = s.find(key, func(r record) error {
		return r.value(func(value []byte) error {
			data = append([]byte{}, value...)
			return nil
		})
	})
	return data, err
}

// scan calls fn for the keys that begin with prefix, in order, beginning with start. It
// sees a consistent snapshot. If fn returns an error, scan stops and returns it, except
// for errStop. Key and record are valid during the call.
func (s *Store) scan(prefix, start []byte, fn func(key []byte, r record) error) error {
	in, err := s.calls.acquire(reads)
	if err != nil {
		return err
	}
	defer s.calls.release(in)
	var txn *badger.Txn
	recent := s.recent.from(prefix, start, func() { txn = s.db.NewTransactionAt(s.durable.Load(), false) })
	defer txn.Discard()
	o := badger.DefaultIteratorOptions
	o.PrefetchValues = false // values are read in place
	o.Prefix = prefix
	it := txn.NewIterator(o)
	defer it.Close()
	err = merge(it, start, recent, func(key []byte, r record) error {
		r.failure = &s.failure
		return fn(key, r)
	})
	if errors.Is(err, errStop) {
		return nil
	}
	return err
}

// merge calls fn for the keys in badger and the recent ones, in order. If a key is in
// both, the recent one counts.
func merge(it *badger.Iterator, start []byte, recent []entry, fn func(key []byte, r record) error) error {
	it.Seek(start)
	for it.Valid() || len(recent) > 0 {
		order := -1
		switch {
		case len(recent) == 0:
			order = 1
		case it.Valid():
			order = bytes.Compare(recent[0].key, it.Item().Key())
		}
		var err error
		if order > 0 {
			err = fn(it.Item().Key(), record{item: it.Item()})
		} else if e := recent[0]; !e.remove {
			err = fn(e.key, record{data: e.value})
		}
		if err != nil {
			return err
		}
		if order >= 0 {
			it.Next()
		}
		if order <= 0 {
			recent = recent[1:]
		}
	}
	return nil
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
	recent := s.recent.from([]byte{family}, nil, func() { txn = s.db.NewTransactionAt(s.durable.Load(), false) })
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
