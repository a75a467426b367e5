package store

import (
	"encoding/binary"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/dgraph-io/badger/v4"

	"abad/batch"
	"abad/bft"
)

// write is one atomic and durable change.
type write struct {
	entries []entry
	inline  int      // bytes for the tree
	payload int      // bytes for the value log
	files   []inFile // durable before the entries
	applied func()   // updates the state in memory; called in the order of the writes

	done bool // it is on disk, or err says why not
	err  error
}

type entry struct {
	key, value []byte
	remove     bool
}

func (w *write) size() size {
	all := size{count: len(w.entries), inline: w.inline, payload: w.payload}
	for _, f := range w.files {
		all.files += len(f.data)
	}
	return all
}

// entryOverhead is the maximum that badger adds to the size of an entry, in a
// transaction or in a log.
const entryOverhead = 48

func (w *write) set(key, value []byte) { w.put(entry{key: key, value: value}) }

func (w *write) remove(key []byte) { w.put(entry{key: key, remove: true}) }

// batch sets a batch. If it is large, it goes to a file.
func (w *write) batch(digest bft.Hash, data []byte) {
	if len(data) < LargeBatch {
		w.set(digestKey(digest), data)
		return
	}
	w.file(placeOf(digest), data, make([]byte, placeSize))
}

// allNames sets the names of a block's values. The last part is not full, so a missing one is noticed.
func (w *write) allNames(height uint64, names []byte) {
	for part := range uint64(len(names)/namesPart + 1) {
		n := min(len(names), namesPart)
		w.names(height, part, names[:n])
		names = names[n:]
	}
}

// halfFull reports whether it is time to write what was collected.
func (w *write) halfFull() bool {
	return len(w.entries) >= maxEntries/2 || w.inline >= maxInline/2 || w.size().bytes() >= maxGroupPayload
}

// names sets the names of values. If they are many, they go to a file.
func (w *write) names(height, part uint64, data []byte) {
	if len(data) < LargeBatch {
		w.set(pairKey(namesKey, height, part), data)
		return
	}
	digest := batch.Digest(data)
	w.file(pairKey(namesPlaceKey, height, part), data, append(make([]byte, placeSize), digest[:]...))
}

// file stores data in a file. Its place will be at the beginning of the record.
func (w *write) file(key, data, record []byte) {
	w.files = append(w.files, inFile{data, record})
	w.set(key, record)
}

func (w *write) put(e entry) {
	w.entries = append(w.entries, e)
	w.inline += len(e.key) + entryOverhead
	if len(e.value) < valueThreshold {
		w.inline += len(e.value)
	} else {
		w.payload += len(e.value)
	}
}

// queue has the writes that wait for the disk. One of the callers that wait for them is
// the leader.
type queue struct {
	mu      sync.Mutex
	waiting []*write
	led     bool
	ended   sync.Cond // a group has ended
}

// maxGroupPayload limits the payload that is committed together. So a small write never
// waits for much more than this and the running group.
const maxGroupPayload = 4 << 20

// MaxRecord is the maximum size of a batch, a block record, a certificate or a meta
// record, in bytes. It is half of a value log file, which is badger's limit for a
// value, and four times the largest batch.
const MaxRecord = valueLogFile / 2

// write makes all of ws durable, in order, together with other queued writes. Every
// write goes through here or through enqueue. The slices in ws must not change until it
// returns.
func (s *Store) write(ws ...*write) error {
	if len(ws) == 0 {
		return nil
	}
	if err := s.enqueue(ws...); err != nil {
		return err
	}
	return s.await(ws[len(ws)-1]) // if one fails, all later ones fail too
}

// enqueue adds ws to the queue. Later writes never reach the disk before them. They are
// written when somebody awaits the last of them or a later write. If one of them is too
// large, none is added.
func (s *Store) enqueue(ws ...*write) error {
	for _, w := range ws {
		if err := w.check(); err != nil {
			return err
		}
	}
	s.queue.mu.Lock()
	defer s.queue.mu.Unlock()
	s.queue.waiting = append(s.queue.waiting, ws...)
	return nil
}

// check returns [ErrTooLarge] if a write does not fit into a transaction.
func (w *write) check() error {
	if len(w.entries) > maxEntries || w.inline > maxInline {
		return fmt.Errorf("%w: %d records with %d bytes besides payload, at most %d with %d",
			ErrTooLarge, len(w.entries), w.inline, maxEntries, maxInline)
	}
	for _, e := range w.entries {
		if len(e.value) > MaxRecord {
			return fmt.Errorf("%w: a record of %d bytes, at most %d", ErrTooLarge, len(e.value), MaxRecord)
		}
	}
	for _, f := range w.files {
		if len(f.data) > MaxRecord {
			return fmt.Errorf("%w: a batch of %d bytes, at most %d", ErrTooLarge, len(f.data), MaxRecord)
		}
	}
	return nil
}

// await makes w durable, with all earlier writes, or waits until another caller has
// done so.
func (s *Store) await(w *write) error {
	in, err := s.calls.acquire(writes)
	if err != nil {
		return err
	}
	defer s.calls.release(in)
	q := &s.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	for !w.done {
		if q.led {
			q.ended.Wait()
			continue
		}
		group := q.take()
		q.led = true
		q.mu.Unlock()
		err := s.commit(group)
		q.mu.Lock()
		q.led = false
		q.finish(group, err)
	}
	return w.err
}

// take removes the first writes from the queue, as many as fit into one transaction.
func (q *queue) take() []*write {
	var all size
	n := 0
	for ; n < len(q.waiting); n++ {
		all = all.plus(q.waiting[n].size())
		if n > 0 && (!all.fits() || all.bytes() > maxGroupPayload) {
			break
		}
	}
	group := slices.Clone(q.waiting[:n])
	q.waiting = slices.Delete(q.waiting, 0, n)
	return group
}

// finish sets the result of a group.
func (q *queue) finish(group []*write, err error) {
	for _, w := range group {
		w.done, w.err = true, err
		if err == nil && w.applied != nil {
			w.applied()
		}
		w.entries, w.files = nil, nil // pending batches keep a reference to their write, and must not keep the data alive
	}
	q.ended.Broadcast()
}

// commit makes a group durable as a whole. An error makes the store fail.
func (s *Store) commit(group []*write) error {
	if err := s.failure.get(); err != nil {
		return err
	}
	var all size
	var entries []entry
	var files []inFile
	for _, w := range group {
		all = all.plus(w.size())
		entries = append(entries, w.entries...)
		files = append(files, w.files...)
	}
	began := time.Now()
	err := s.putAll(files, entries, all)
	if err == nil && s.options.Synced != nil {
		s.options.Synced.Observe(time.Since(began).Seconds())
	}
	if err != nil {
		s.failure.set(fmt.Errorf("write: %w", err))
	}
	return s.failure.get()
}

// putAll writes large data to files, and then the entries.
func (s *Store) putAll(files []inFile, entries []entry, all size) error {
	if s.options.BeforeWrite != nil {
		if err := s.options.BeforeWrite(); err != nil {
			return err
		}
	}
	if len(files) > 0 {
		if err := s.checkRoomFor(all); err != nil {
			return err
		}
		if err := s.files.put(files); err != nil {
			return fmt.Errorf("%s: %w", filesDir, err)
		}
	}
	gone, err := s.freedPlaces(entries)
	if err == nil {
		err = s.put(entries, all)
	}
	if err == nil {
		s.files.drop(gone)
	}
	return err
}

// put writes small groups to the redo log, and others to badger.
func (s *Store) put(entries []entry, all size) error {
	small := all.payload <= maxRedo && all.inline <= maxRedoInline
	fits := s.recent.size.plus(all).fits()
	var err error
	switch {
	case small && fits && s.redo.fits(entries):
		err = s.appendRedo(entries, all)
	case small:
		if err = s.foldHalf(); err == nil {
			err = s.appendRedo(entries, all)
		}
	default:
		if err = s.awaitFold(); err == nil && !fits {
			err = s.fold(nil, size{})
		}
		if err == nil {
			err = s.fold(entries, all)
		}
	}
	return err
}

// appendRedo writes a group to the redo log.
func (s *Store) appendRedo(entries []entry, all size) error {
	number := s.writes.Load() + 1
	kept, err := s.redo.append(number, entries)
	if err == nil {
		err = s.cache.flush(s.redo.file)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", redoFile, err)
	}
	s.recent.add(kept, all)
	s.writes.Store(number)
	return nil
}

// foldHalf continues in the other half of the redo log. In the meantime, badger gets the
// contents of the first half, so votes need not wait for that.
func (s *Store) foldHalf() error {
	if err := s.awaitFold(); err != nil {
		return err
	}
	older, taken := s.recent.age()
	number, folding := s.writes.Load(), make(chan error, 1)
	s.redo.switchHalf()
	s.folding = folding
	go func() {
		err := s.transact(older, nil, taken, number)
		if err != nil {
			s.failure.set(fmt.Errorf("write: %w", err)) // the data is in the redo log
		}
		folding <- err
	}()
	return nil
}

// awaitFold waits until badger has the older layer of recent.
func (s *Store) awaitFold() (err error) {
	if s.folding != nil {
		err = <-s.folding
		s.folding = nil
	}
	return err
}

// fold writes everything recent and these entries to badger in one transaction. No
// other fold may be running.
func (s *Store) fold(entries []entry, all size) error {
	number := s.writes.Load()
	if len(entries) > 0 {
		number++
	}
	older, taken := s.recent.age()
	if err := s.transact(older, entries, taken.plus(all), number); err != nil {
		return err
	}
	s.redo.restart()
	s.writes.Store(number)
	return nil
}

// transact writes the older layer and these entries in one badger transaction.
// Afterwards badger has all writes up to number.
func (s *Store) transact(older layer, entries []entry, all size, number uint64) error {
	err := checkFreeSpace(s.dir, s.options.reserve(), all)
	if len(entries) > 0 {
		err = s.checkRoomFor(all)
	}
	if err != nil {
		return err
	}
	version := s.durable.Load() + 1
	entries = older.then(entries)
	var census recount
	if s.checked {
		if census, err = s.recount(entries, version); err != nil {
			return err
		}
		entries = append(entries, census.entry())
	}
	entries = append(entries, entry{key: foldedKey, value: binary.BigEndian.AppendUint64(nil, number)}, entry{key: endKey, value: make([]byte, valueThreshold)})
	txn := s.db.NewTransactionAt(version-1, true)
	defer txn.Discard()
	for _, e := range entries {
		if err := s.applyEntry(txn, e, version); err != nil {
			return err
		}
	}
	if err := txn.CommitAt(version, nil); err != nil {
		return err
	}
	if err := s.cache.flushLogs(); err != nil {
		return err
	}
	s.wrote(all.payload)
	// If a value log file cannot be synced, badger only logs it. It does so before the
	// transaction returns.
	if err := s.failure.get(); err != nil {
		return err
	}
	s.recent.forget(func() {
		s.durable.Store(version)
		s.census.apply(census)
	})
	return s.splitRuns(census)
}

func (s *Store) applyEntry(txn *badger.Txn, e entry, version uint64) error {
	switch {
	case e.remove:
		return txn.Delete(e.key)
	case !s.checked && e.key[0] == ownKey: // see loadFolded
		return txn.Set(e.key, e.value)
	}
	return txn.SetEntry(&badger.Entry{Key: e.key, Value: e.value, ExpiresAt: checksum(e.key, e.value, version)})
}
