package topics

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync/atomic"

	"abad/api"
	"abad/bft"
	"abad/internal/protocol/topictree"
	"abad/topic"
)

// judge is the rule of topics. It gets an entry with a good signature that is new, and what its topic is like at its position
// in the log. The policy is nil if the topic does not exist. It returns the outcome, and the policy that the entry sets.
func judge(e *topic.Signed, count, version uint64, policy *topic.Policy) (api.Outcome, *topic.Policy) {
	switch change := e.Policy != nil; {
	case change && e.IfVersion != version, e.IfCount != nil && *e.IfCount != count:
		return api.EntryConditionFailed, nil
	case change && (policy == nil || e.Writer == policy.Owner):
		return api.EntryChanged, e.Policy
	case policy == nil:
		return api.EntryAppended, &topic.Policy{Owner: e.Writer}
	case !change && policy.Allows(e.Writer):
		return api.EntryAppended, nil
	}
	return api.EntryNotAllowed, nil
}

const (
	// maxCached is how many lists and policies stay in memory between versions.
	maxCached = 4096
	// flushBytes is how much the database buffers.
	flushBytes = 4 << 20
)

// progress is stored with each flush.
type progress struct {
	Height uint64   // all entries up to this block are judged
	Hash   bft.Hash // of that block; it ties the database to its log
	Since  uint64   // the versions have the roots of the blocks from this one on

	Versions, Flushes uint64
	Freed, FreedBlock uint64 // the last version whose garbage is deleted, and its block

	// Unchecked is the block that a signed root must cover before readers see the index, or 0. Release 0.4.0 ignores this
	// field, and does not write it.
	Unchecked uint64
}

// state changes the database. Only one goroutine uses it. After an error it must be opened again.
type state struct {
	index
	progress
	last version
	old  bool // release 0.4.0 has made the last flush, see [state.adopt]

	pending  version // the next one, while Records is above that of last
	lists    map[topictree.ListID]*topictree.Frontier
	changed  map[topictree.ListID]bool
	policies map[string]*topic.Policy

	// oldest is the first height whose map is whole. Readers of an earlier one may miss nodes.
	oldest atomic.Uint64
}

func openState(dir string) (*state, error) {
	_, err := os.Stat(dir)
	db, err := openDatabase(dir, !errors.Is(err, fs.ErrNotExist))
	if err != nil {
		return nil, err
	}
	s := &state{index: index{db}, lists: map[topictree.ListID]*topictree.Frontier{}, changed: map[topictree.ListID]bool{}, policies: map[string]*topic.Policy{}}
	if err = s.loadProgress(); err == nil {
		s.last, err = s.version(s.Versions)
	}
	if err != nil {
		db.close()
		return nil, err
	}
	s.pending = s.last
	s.oldest.Store(max(s.FreedBlock, s.Since))
	return s, nil
}

// loadProgress also notices a lost write. LevelDB passes over damage in its journal, and each flush deletes the progress of
// the one before it.
func (s *state) loadProgress() error {
	keys, err := s.keys(progressKey, "", 2)
	if err != nil {
		return err
	}
	if len(keys) == 0 {
		if others, err := s.keys("", "", 1); err != nil || len(others) == 0 {
			return err
		}
		return errMissing
	}
	data, err := s.get(keys[0])
	if err != nil {
		return err
	}
	s.old = len(data) == binary.Size(s.progress)-binary.Size(s.Unchecked)
	if s.old {
		data = binary.BigEndian.AppendUint64(data, 0)
	}
	if _, err := binary.Decode(data, binary.BigEndian, &s.progress); err != nil || len(keys) > 1 {
		return fmt.Errorf("%w: a write is lost", errDamaged)
	}
	if s.Versions > 0 { // the first flush deletes nothing
		_, err = s.version(1)
	}
	return err
}

// touch makes a flush due, for a change of the progress alone.
func (s *state) touch() { s.put(numbered(progressKey, s.Flushes), nil) }

// save makes all versions durable. hash is that of block Height.
func (s *state) save(hash bft.Hash) error {
	s.put(numbered(progressKey, s.Flushes), nil)
	s.Hash, s.Flushes = hash, s.Flushes+1
	data, _ := binary.Append(nil, binary.BigEndian, s.progress) // its size is fixed
	s.put(numbered(progressKey, s.Flushes), data)
	return s.flush()
}

func (s *state) open(id topictree.ListID) (*topictree.Frontier, error) {
	if f := s.lists[id]; f != nil {
		return f, nil
	}
	list, err := s.list(s.last.Root, id)
	if err != nil {
		return nil, err
	}
	f, err := s.frontier(list)
	s.lists[id] = &f
	return &f, err
}

// apply judges an entry with a good signature, unless it has done so before. So a block can be applied twice.
func (s *state) apply(e *topic.Signed, at api.Position, time uint64) error {
	r := topictree.Record{Digest: e.Digest(), Writer: e.Writer, Block: at.Block, Index: at.Index, Time: time, Topic: e.Topic}
	if known, err := s.find(digestKey + string(r.Digest[:])); known != nil || err != nil {
		return err
	}
	entries, err := s.open(topictree.Entries(e.Topic))
	if err != nil {
		return err
	}
	changes, err := s.open(topictree.Changes(e.Topic))
	if err != nil {
		return err
	}
	if s.policies[e.Topic] == nil {
		if s.policies[e.Topic], err = s.policy(e.Topic, changes.Count); err != nil {
			return err
		}
	}
	r.Outcome, r.Policy = judge(e, entries.Count, changes.Count, s.policies[e.Topic])
	if r.Count = entries.Count; r.Outcome == api.EntryAppended {
		r.Count++
	}
	return s.add(r)
}

// add appends a record to the journal, and to its other lists.
func (s *state) add(r topictree.Record) error {
	data, inJournal := r.Encode(), binary.BigEndian.AppendUint64(nil, s.pending.Records)
	s.put(recordKey+string(inJournal), data)
	s.put(digestKey+string(r.Digest[:]), inJournal)
	leaf := topictree.Leaf(data)
	for _, id := range r.Lists() {
		f, err := s.open(id)
		if err != nil {
			return err
		}
		if id != topictree.Journal {
			s.put(numbered(itemKey+string(id[:]), f.Count), inJournal)
		}
		f.Append(leaf, func(level int, hash bft.Hash) {
			if level >= storedLevel {
				s.put(subtreeKey(id, f.Count, level), hash[:])
			}
		})
		s.changed[id] = true
	}
	if r.Policy != nil {
		s.policies[r.Topic] = r.Policy
		s.put(nameKey+r.Topic, []byte{1})
	}
	s.pending.Block, s.pending.Records = r.Block, s.pending.Records+1
	return nil
}

// addAll adds records that another node has judged, beginning with the one at a place in the journal, as one version.
func (s *state) addAll(offset uint64, records [][]byte) error {
	if offset > s.last.Records {
		return fmt.Errorf("the records from %d to %d are missing", s.last.Records, offset)
	}
	for _, data := range records[min(s.last.Records-offset, uint64(len(records))):] {
		r, err := topictree.DecodeRecord(data)
		if err == nil {
			err = s.add(r)
		}
		if err != nil {
			return err
		}
		s.Since = r.Block
	}
	return s.commit()
}

// commit makes a version with the records that were added.
func (s *state) commit() (err error) {
	if s.pending == s.last {
		return nil
	}
	var lists []topictree.List
	for id := range s.changed {
		lists = append(lists, topictree.List{ID: id, Count: s.lists[id].Count, Root: s.lists[id].Root()})
	}
	s.Versions++
	s.oldest.Store(max(s.FreedBlock, s.Since))
	var garbage []byte
	var failed error
	s.pending.Root, err = topictree.Editor{
		Nodes: s.node,
		Drop:  func(hash bft.Hash) { garbage = append(garbage, hash[:]...) },
		Put:   func(hash bft.Hash, node []byte) { failed = cmp.Or(failed, s.putNode(hash, node)) },
	}.Set(s.last.Root, lists)
	if err := cmp.Or(err, failed); err != nil {
		return err
	}
	s.last = s.pending
	data, _ := binary.Append(nil, binary.BigEndian, s.last) // its size is fixed
	s.put(numbered(versionKey, s.Versions), data)
	s.put(numbered(garbageKey, s.Versions), garbage)
	if clear(s.changed); len(s.lists) > maxCached {
		clear(s.lists)
		clear(s.policies)
	}
	return nil
}
