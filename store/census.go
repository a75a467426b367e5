package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"sort"

	"github.com/dgraph-io/badger/v4"
)

// A wrong byte in a key or in the index of a table hides records, or brings back older ones. No checksum of a record shows
// that. What peers have too is missed by those who refer to it. For the records that only this node has, there is a census: a
// sum over their keys and versions. Each transaction stores it, and Open compares it with what it finds.
//
// Meta records are read at any time. So the store also has their sum in memory, in runs of neighbours, and each read adds up its run.

// counted has the families in the census.
var counted = []byte{journalKey, metaKey, pendingKey}

// runLength is how many meta records a run has when it is made. It is split when it has twice as many.
const runLength = 32

// census is what badger must have. The lock of [recent] guards it, and only the one who writes changes it.
type census struct {
	summary
	runs []run // in order; the first one begins with the family
}

// summary is the stored part of the census.
type summary struct {
	Sum, Height, Certified uint64
}

// summaryKey has the [summary].
var summaryKey = []byte{ownKey, 'c'}

// run has the meta records from a key on, up to the next run.
type run struct {
	from  []byte
	sum   uint64
	count int
}

func weight(key []byte, version uint64) uint64 { return checksum(key, nil, version) }

// span is whole runs.
type span struct {
	from, end []byte // end is nil for the last run
	sum       uint64
}

func (c *census) runOf(key []byte) int {
	return sort.Search(len(c.runs), func(i int) bool { return bytes.Compare(c.runs[i].from, key) > 0 }) - 1
}

// spanOf returns the run of a key, and with prefix also the other runs with keys that begin with it.
func (c *census) spanOf(key []byte, prefix bool) span {
	i := c.runOf(key)
	all := span{from: c.runs[i].from, sum: c.runs[i].sum}
	for _, r := range c.runs[i+1:] {
		if !prefix || !bytes.HasPrefix(r.from, key) {
			all.end = r.from
			break
		}
		all.sum += r.sum
	}
	return all
}

// walkSpan calls visit for the records of a span, and then checks that they were the right ones.
func (s *Store) walkSpan(txn *badger.Txn, of span, visit func(*badger.Item) error) error {
	sum := uint64(0)
	err := walk(txn, []byte{metaKey}, of.from, func(item *badger.Item) error {
		if of.end != nil && bytes.Compare(item.Key(), of.end) >= 0 {
			return errBeyond
		}
		sum += weight(item.Key(), item.Version())
		return visit(item)
	})
	if err != nil && !errors.Is(err, errBeyond) {
		return err
	}
	if sum != of.sum {
		return s.failure.setUnreadable(errCensus)
	}
	return nil
}

var (
	errBeyond = errors.New("beyond the span")
	errCensus = damaged("the tables", "records that only this node has are missing or out of date")
)

// addToRuns adds the next meta record to the last run, or begins a new one.
func addToRuns(runs []run, item *badger.Item) []run {
	if runs[len(runs)-1].count == runLength {
		runs = append(runs, run{from: item.KeyCopy(nil)})
	}
	runs[len(runs)-1].sum += weight(item.Key(), item.Version())
	runs[len(runs)-1].count++
	return runs
}

// takeCensus reads and checks all records in the census.
func (s *Store) takeCensus(txn *badger.Txn) (sum uint64, runs []run, err error) {
	defer s.blameTables(&err)
	runs = []run{{from: []byte{metaKey}}}
	for _, family := range counted {
		err := walk(txn, []byte{family}, []byte{family}, func(item *badger.Item) error {
			if sum += weight(item.Key(), item.Version()); family == metaKey {
				runs = addToRuns(runs, item)
			}
			return record{store: s, item: item}.value(func([]byte) error { return nil })
		})
		if err != nil {
			return 0, nil, err
		}
	}
	return sum, runs, nil
}

// loadCensus checks the stored census.
func (s *Store) loadCensus() (err error) {
	txn := s.snapshot()
	defer txn.Discard()
	sum, runs, err := s.takeCensus(txn)
	if err != nil {
		return err
	}
	err = s.find(summaryKey, func(r record) error {
		if r.item.Version() != s.durable.Load() {
			return errCensus
		}
		return r.value(func(data []byte) error {
			_, err := binary.Decode(data, binary.BigEndian, &s.census.summary)
			return err
		})
	})
	if errors.Is(err, ErrNotFound) || err == nil && sum != s.census.Sum {
		return errCensus
	}
	s.census.runs = runs
	return err
}

// beginCensus stores the first census. From then on, a record without a checksum is damaged.
func (s *Store) beginCensus() (err error) {
	if err := s.fold(nil, size{}); err != nil {
		return err
	}
	txn := s.snapshot()
	defer txn.Discard()
	c := &s.census
	if c.Sum, c.runs, err = s.takeCensus(txn); err != nil {
		return err
	}
	if c.summary, err = s.withHeights(c.summary); err != nil {
		return err
	}
	s.checked = true
	return s.fold(nil, size{})
}

// withHeights looks for the last block and the last certificate, in a store without a census.
func (s *Store) withHeights(of summary) (_ summary, err error) {
	if of.Height, _, err = s.last(blockKey); err == nil {
		of.Certified, _, err = s.last(certificateKey)
	}
	return of, err
}

// add raises the heights for an entry.
func (s *summary) add(e entry) {
	switch {
	case e.remove:
	case e.key[0] == blockKey:
		s.Height = max(s.Height, number(e.key, 0))
	case e.key[0] == certificateKey:
		s.Certified = max(s.Certified, number(e.key, 0))
	}
}

// recount is how a transaction changes the census.
type recount struct {
	summary
	metas []run // for each meta record, what its run gains
}

// recount returns the census after a transaction with these entries, which have different keys.
func (s *Store) recount(entries []entry, version uint64) (next recount, err error) {
	defer s.blameTables(&err)
	txn := s.snapshot()
	defer txn.Discard()
	next.summary = s.census.summary
	for _, e := range entries {
		if next.add(e); !slices.Contains(counted, e.key[0]) {
			continue
		}
		gain := run{from: e.key}
		if !e.remove {
			gain.sum, gain.count = weight(e.key, version), 1
		}
		if old, err := txn.Get(e.key); err == nil {
			gain.sum, gain.count = gain.sum-weight(e.key, old.Version()), gain.count-1
		} else if !errors.Is(err, badger.ErrKeyNotFound) {
			return next, err
		}
		if next.Sum += gain.sum; e.key[0] == metaKey {
			next.metas = append(next.metas, gain)
		}
	}
	return next, nil
}

func (r recount) entry() entry {
	data, _ := binary.Append(nil, binary.BigEndian, r.summary) // it has a fixed size
	return entry{key: summaryKey, value: data}
}

// apply makes a recount the census.
func (c *census) apply(r recount) {
	c.summary = r.summary
	for _, gain := range r.metas {
		i := c.runOf(gain.from)
		c.runs[i].sum += gain.sum
		if c.runs[i].count += gain.count; i > 0 && c.runs[i].count == 0 && c.runs[i].sum == 0 {
			c.runs = slices.Delete(c.runs, i, i+1)
		}
	}
}

// splitRuns splits the runs that a recount has made too long.
func (s *Store) splitRuns(r recount) (err error) {
	defer s.blameTables(&err)
	txn := s.snapshot()
	defer txn.Discard()
	for _, gain := range r.metas {
		i := s.census.runOf(gain.from)
		if s.census.runs[i].count < 2*runLength {
			continue
		}
		runs := []run{{from: s.census.runs[i].from}}
		err := s.walkSpan(txn, s.census.spanOf(gain.from, false), func(item *badger.Item) error {
			runs = addToRuns(runs, item)
			return nil
		})
		if err != nil {
			return err
		}
		s.recent.mu.Lock()
		s.census.runs = slices.Replace(s.census.runs, i, i+1, runs...)
		s.recent.mu.Unlock()
	}
	return nil
}
