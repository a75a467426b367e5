package store

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
)

// write is one atomic and durable change.
type write struct {
	entries []entry
	files   []inFile // durable before the entries
	bytes   int      // of both
	fold    bool     // it is folded at once, with all earlier writes
	reserve bool     // it may use the space that must stay free, because more will be freed
	joined  bool     // it is in one group with the write before it
	applied func()   // updates the state in memory; called in the order of the writes

	done bool // it is on disk, or err says why not
	err  error
}

type entry struct {
	key, value []byte
	remove     bool
}

func (e entry) found() ([]byte, error) {
	if e.remove {
		return nil, ErrNotFound
	}
	return e.value, nil
}

func (w *write) set(key, value []byte) { w.put(entry{key: key, value: value}) }

func (w *write) remove(key []byte) { w.put(entry{key: key, remove: true}) }

func (w *write) put(e entry) {
	w.entries, w.bytes = append(w.entries, e), w.bytes+encodedSize([]entry{e})
}

// batch sets a batch that no block has. If it is large, it goes to a file.
func (w *write) batch(digest bft.Hash, data []byte) {
	if len(data) < LargeBatch {
		w.set(digestKey(digest), data)
		return
	}
	record := make([]byte, placeSize)
	w.files, w.bytes = append(w.files, inFile{data, record}), w.bytes+len(data)
	w.set(placeOf(digest), record)
}

// queue has the writes that wait for the disk. One of the callers that wait for them is
// the leader.
type queue struct {
	mu      sync.Mutex
	waiting []*write
	led     bool
	ended   sync.Cond // a group has ended
}

// maxGroup limits the bytes that are committed together. So a small write never
// waits for much more than this and the running group.
const maxGroup = 4 << 20

// MaxRecord is the maximum size of a batch, a block record, a certificate or a meta
// record, in bytes. It is four times the largest batch.
const MaxRecord = 32 << 20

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
	if s.options.ReadOnly {
		return ErrReadOnly
	}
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

// check returns [ErrTooLarge] for a record that is. [Store.Commit] checks blocks.
func (w *write) check() error {
	for _, e := range w.entries {
		if len(e.value) > MaxRecord && e.key[0] != blockKey && e.key[0] != namesKey {
			return tooLarge(len(e.value))
		}
	}
	for _, f := range w.files {
		if len(f.data) > MaxRecord {
			return tooLarge(len(f.data))
		}
	}
	return nil
}

func tooLarge(size int) error {
	return fmt.Errorf("%w: a record of %d bytes, at most %d", ErrTooLarge, size, MaxRecord)
}

// await makes w durable, with all earlier writes, or waits until another caller has
// done so.
func (s *Store) await(w *write) error {
	return s.calls.do(func() error {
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
	})
}

// take removes the first writes from the queue, as many as make one group.
func (q *queue) take() []*write {
	n := 0
	for bytes := 0; n < len(q.waiting); n++ {
		if bytes += q.waiting[n].bytes; n > 0 && bytes > maxGroup && !q.waiting[n].joined {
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
	var all write
	for _, w := range group {
		all.entries, all.files = append(all.entries, w.entries...), append(all.files, w.files...)
		all.bytes, all.fold, all.reserve = all.bytes+w.bytes, all.fold || w.fold, all.reserve || w.reserve
	}
	began := time.Now()
	err := s.put(&all)
	if err == nil && s.options.Synced != nil {
		s.options.Synced.Observe(time.Since(began).Seconds())
	}
	if err != nil {
		s.failure.set(fmt.Errorf("write: %w", err))
	}
	return s.failure.get()
}

// put writes large batches to files. Then it writes the entries to the redo log, or folds them if they are many.
func (s *Store) put(w *write) error {
	if err := s.options.beforeWrite(); err != nil {
		return err
	}
	large := encodedSize(w.entries) > maxRedo
	if (large || len(w.files) > 0) && !w.reserve {
		if err := s.checkRoomFor(w.bytes); err != nil {
			return err
		}
	}
	if err := s.unfold(); err != nil {
		return err
	}
	if err := s.files.put(w.files); err != nil {
		return fmt.Errorf("%s: %w", filesDir, err)
	}
	if large || w.fold {
		return s.foldAll(w.entries)
	}
	if !s.redo.fits(w.entries) {
		if err := s.foldHalf(); err != nil {
			return err
		}
	}
	kept, err := s.redo.append(s.writes.Load()+1, w.entries, s.writePages)
	if err != nil {
		return fmt.Errorf("%s: %w", redoFile, err)
	}
	kept, left, err := s.expand(kept)
	if err == nil {
		s.show(kept, s.writes.Load()+1)
		s.files.release(left)
	}
	return err
}

// expand replaces the moves among some entries by what they do. It also returns the places that no longer have a record of their own.
func (s *Store) expand(entries []entry) (all []entry, left []place, err error) {
	group := layer{}
	get := func(key []byte) ([]byte, error) {
		if e, there := group[key[0]][string(key)]; there {
			return e.found()
		}
		return s.get(key)
	}
	put := func(e entry) error {
		if all = append(all, e); e.key[0] == placeKey {
			old, err := get(e.key)
			if err == nil {
				left = append(left, decodePlace(old))
			} else if !errors.Is(err, ErrNotFound) {
				return err
			}
		}
		if e.key[0] == placeKey || e.key[0] == batchKey {
			group.put(e)
		}
		return nil
	}
	for _, e := range entries {
		does := []entry{e}
		if e.key[0] == moveKey {
			if does, err = move(number(e.key, 0), digestIn(e.key), get); err != nil {
				return nil, nil, err
			}
		}
		for _, e := range does {
			if err := put(e); err != nil {
				return nil, nil, err
			}
		}
	}
	return all, left, nil
}

// move returns the entries that give a pending batch to a block. One that is damaged stays lost there, until it is repaired.
func move(height uint64, d bft.Hash, get func([]byte) ([]byte, error)) ([]entry, error) {
	from, to := digestKey(d), byte(valueKey)
	data, err := get(from)
	if errors.Is(err, ErrNotFound) {
		from, to = placeOf(d), valuePlaceKey
		data, err = get(from)
	}
	does := []entry{{key: from, remove: true}}
	if _, err := get(takenOf(d)); err == nil { // it has come again
		does = append(does, entry{key: takenOf(d), remove: true})
	}
	if err != nil {
		to = valueKey
	}
	return append(does, entry{key: batchOf(to, height, d), value: data}), unlessDamaged(unlessNotFound(err))
}

// show lets readers see durable entries, which are those of a write with this number.
func (s *Store) show(entries []entry, write uint64) {
	s.index(entries)
	s.recent.add(entries, func() {
		for _, e := range entries {
			s.noteMark(e)
		}
	})
	s.writes.Store(write)
}
