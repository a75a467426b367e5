package topics

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/syndtr/goleveldb/leveldb/opt"

	"abad/api"
	"abad/bft"
	"abad/internal/protocol/topictree"
	"abad/topic"
)

// Each topic's last entry among the blocks that may be pruned is kept whole, in a database beside the index. An entry replaces the
// one before it only when its own block may be pruned. So the value is also there for a proof of an older head, and after a
// forced restart has dropped its successor.
//
// A kept entry is served only for a record with its digest, and only if its signature is good. So nothing here is trusted, and
// the index can be rebuilt without it.

const (
	// valuesDir is within the directory of the store.
	valuesDir = "topic-values"
	// damagedValuesDir has its predecessor, until what is left of that is copied.
	damagedValuesDir = valuesDir + ".damaged"

	slotKey    = "c" // name of a topic: a [slot]
	wantedKey  = "w" // place in the journal of an entry that a slot may lack: one byte
	unaskedKey = "u" // one byte, until the peers have been asked for all that is wanted
	sweptKey   = "s" // the [swept]
)

// errValuesDamaged is the [errDamaged] of the kept values, which leaves the index alone.
var errValuesDamaged = errors.New("the current values of topics are damaged")

func ofValues(err error) error {
	if errors.Is(err, errDamaged) {
		return fmt.Errorf("%w: %v", errValuesDamaged, err)
	}
	return err
}

// swept says how much of the journal the slots stand for.
type swept struct {
	Records uint64
	Height  uint64   // no later record is of this block or an earlier one
	Last    bft.Hash // of the last record; it ties the slots to their journal
}

// slot is what is kept of a topic.
type slot struct {
	place uint64 // of the entry in the journal
	data  []byte // as it is in the log; empty while it is wanted
}

// entry returns nil unless the slot has an entry with a good signature.
func (s slot) entry() *topic.Signed {
	e, err := topic.Parse(bytes.Clone(s.data))
	if err != nil || e.Verify() != nil {
		return nil
	}
	return e
}

// isCurrent reports whether a record could be the current value of its topic, and e is its entry and small enough to be kept. The
// digest does not cover the signature, which the caller must verify unless it is from the log.
func isCurrent(r topictree.Record, e *topic.Signed) bool {
	return r.Outcome == api.EntryAppended && e.Digest() == r.Digest && len(e.Value) <= topic.MaxCurrent
}

// currentValues is the database of slots. One goroutine writes, and any may read.
type currentValues struct{ db *database }

// openValues opens the database in the directory of a store.
func openValues(dir string) (currentValues, error) {
	strict, path := options, filepath.Join(dir, valuesDir)
	strict.Strict |= opt.StrictJournal // or LevelDB would pass over a lost write
	db, err := openDatabaseWith(path, exists(path), &strict)
	if err != nil {
		return currentValues{}, ofValues(err)
	}
	return currentValues{db}, nil
}

// readSwept is [currentValues.swept] without a write, which opening the database would need.
func readSwept(dir string) (swept, error) {
	readOnly := options
	readOnly.ReadOnly, readOnly.Strict = true, options.Strict|opt.StrictJournal
	db, err := openDatabaseWith(filepath.Join(dir, valuesDir), true, &readOnly)
	if err != nil {
		return swept{}, err
	}
	defer db.close()
	return currentValues{db}.swept()
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

func (c currentValues) slot(name string) (s slot, known bool, err error) {
	data, err := c.db.find(slotKey + name)
	if len(data) < 8 {
		return s, false, ofValues(err)
	}
	return slot{binary.BigEndian.Uint64(data), data[8:]}, true, nil
}

// setSlot also notes whether its entry is wanted.
func (c currentValues) setSlot(name string, s slot) {
	c.db.put(slotKey+name, append(binary.BigEndian.AppendUint64(nil, s.place), s.data...))
	if len(s.data) == 0 {
		c.db.put(numbered(wantedKey, s.place), []byte{1})
		c.db.put(unaskedKey, []byte{1})
	}
}

func (c currentValues) dropSlot(name string) { c.db.put(slotKey+name, nil) }

func (c currentValues) dropWanted(place uint64) { c.db.put(numbered(wantedKey, place), nil) }

func (c currentValues) unasked() (bool, error) {
	mark, err := c.db.find(unaskedKey)
	return mark != nil, ofValues(err)
}

// setAsked lets the next start be ready without the values that are still wanted.
func (c currentValues) setAsked() error {
	if unasked, err := c.unasked(); !unasked {
		return err
	}
	c.db.put(unaskedKey, nil)
	return c.flush()
}

// names returns the first topics with a slot after a name.
func (c currentValues) names(after string, limit int) ([]string, error) {
	keys, err := c.db.keys(slotKey, slotKey+after, limit)
	for i := range keys {
		keys[i] = keys[i][len(slotKey):]
	}
	return keys, ofValues(err)
}

// wanted returns the first wanted places from one on.
func (c currentValues) wanted(from uint64, limit int) (places []uint64, err error) {
	after := wantedKey
	if from > 0 {
		after = numbered(wantedKey, from-1)
	}
	keys, err := c.db.keys(wantedKey, after, limit)
	for _, key := range keys {
		if len(key) == len(wantedKey)+8 {
			places = append(places, binary.BigEndian.Uint64([]byte(key[len(wantedKey):])))
		}
	}
	return places, ofValues(err)
}

// swept returns the zero value if the sweep has to begin anew.
func (c currentValues) swept() (s swept, err error) {
	data, err := c.db.find(sweptKey)
	if _, malformed := binary.Decode(data, binary.BigEndian, &s); malformed != nil {
		s = swept{}
	}
	return s, ofValues(err)
}

func (c currentValues) setSwept(s swept) {
	data, _ := binary.Append(nil, binary.BigEndian, s) // its size is fixed
	c.db.put(sweptKey, data)
}

// flush makes all writes durable, or none.
func (c currentValues) flush() error {
	if c.db.size == 0 {
		return nil
	}
	return ofValues(c.db.flush())
}
