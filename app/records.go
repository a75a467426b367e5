package app

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/codec"
)

// Badger checks a table only when it opens it. A byte that changes later can alter a record, hide it, or uncover an
// older version, and a merge then gives the mistake a good checksum. A checksum beside the record would show only the
// first of these. So a second database has the same keys and versions, with the checksums as values, and every read
// asks both. It is made anew at each start, see [database.audit].

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func checksum(key, value []byte) uint32 {
	return crc32.Update(crc32.Update(uint32(len(key)), castagnoli, key), castagnoli, value)
}

func checksumValue(sum uint32) []byte { return binary.BigEndian.AppendUint32(nil, sum) }

// hasTotal is set in the expiry time of the progress, whose other bits are the sum of the checksums of all records at that
// version. The time never comes, and releases that do not know of this ignore it, and write none.
const hasTotal = 1 << 62

func expiryOf(total uint64) uint64 { return hasTotal | total%hasTotal }

// version reads the database as it was after a write.
type version struct {
	db                 *database
	records, checksums *badger.Txn // checksums is nil for a database in memory
}

// at returns a version, which the caller must discard.
func (d *database) at(number uint64) *version {
	v := &version{db: d, records: d.records.NewTransactionAt(number, false)}
	if d.checksums != nil {
		v.checksums = d.checksums.NewTransactionAt(number, false)
	}
	return v
}

func (v *version) Discard() {
	v.records.Discard()
	if v.checksums != nil {
		v.checksums.Discard()
	}
}

// get returns the value of a key, or nil.
func (v *version) get(key string) (value []byte, err error) {
	defer v.db.survive(&err)
	if value, err = lookUp(v.records, key); err != nil || v.checksums == nil {
		return value, err
	}
	sum, err := lookUp(v.checksums, key)
	if err == nil && !fits([]byte(key), value, sum) {
		err = v.db.mismatch([]byte(key))
	}
	return value, err
}

func lookUp(txn *badger.Txn, key string) ([]byte, error) {
	item, err := txn.Get([]byte(key))
	if errors.Is(err, badger.ErrKeyNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return item.ValueCopy([]byte{}) // an empty value is not nil
}

// fits reports whether a value and its checksum agree. Nil is none.
func fits(key, value, sum []byte) bool {
	if value == nil {
		return sum == nil
	}
	return len(sum) == crc32.Size && binary.BigEndian.Uint32(sum) == checksum(key, value)
}

// cursor goes over the records of a version. It keeps them, also when the machine drops that version.
type cursor struct {
	db                 *database
	records, checksums *badger.Iterator
	from               []byte // nil: it has begun
}

// cursor begins at a key, and ends with the last that has a prefix. The caller must close it.
func (v *version) cursor(prefix, from string) *cursor {
	o := badger.IteratorOptions{Prefix: []byte(prefix)}
	c := &cursor{db: v.db, records: v.records.NewIterator(o), from: append([]byte{}, from...)}
	if v.checksums != nil {
		c.checksums = v.checksums.NewIterator(o)
	}
	return c
}

func (c *cursor) close() {
	c.records.Close()
	if c.checksums != nil {
		c.checksums.Close()
	}
}

// next returns a record. After the last one the key is "".
func (c *cursor) next() (_ string, _ []byte, err error) {
	defer c.db.survive(&err)
	from := c.from
	c.from = nil
	key, value, err := step(c.records, from)
	if err != nil || c.checksums == nil {
		return string(key), value, err
	}
	listed, sum, err := step(c.checksums, from)
	if err == nil && (!bytes.Equal(key, listed) || !fits(key, value, sum)) {
		err = c.db.mismatch(key)
	}
	return string(key), value, err
}

// step goes to a key, or without one to the next.
func step(it *badger.Iterator, to []byte) (key, value []byte, err error) {
	if to != nil {
		it.Seek(to)
	} else {
		it.Next()
	}
	if !it.Valid() {
		return nil, nil, nil
	}
	value, err = it.Item().ValueCopy([]byte{})
	return it.Item().Key(), value, err
}

func (d *database) mismatch(key []byte) error {
	return d.damaged(fmt.Sprintf("the records at %.60q differ from their checksums", key))
}

// survive turns a panic of badger over a damaged table into an error. It would pass for one of the application, and
// so change the state. It also fails a read that ends after a table was lost.
func (d *database) survive(err *error) {
	if cause := recover(); cause != nil {
		*err = d.damaged(fmt.Sprintf("a table cannot be read: %.100q", fmt.Sprint(cause)))
	} else if d.tableLost.Load() {
		*err = d.damaged(lostTable)
	}
}

// damaged ends the host. Its next start finds out which of the two databases is wrong.
func (d *database) damaged(why string) error {
	err := fmt.Errorf("%w: in %q, %s; restart the host to repair it", ErrDamaged, d.dir, why)
	d.fail(err)
	return err
}

// update writes a version. The caller must cancel it, also after commit.
type update struct {
	db                 *database
	records, checksums sink
	total              uint64 // of the checksums, with the changes so far
}

// sink takes the changes of one database.
type sink interface {
	SetEntry(*badger.Entry) error
	Delete(key []byte) error
	Flush() error
	Cancel()
}

type transaction struct {
	*badger.Txn
	version uint64
}

func (t transaction) Flush() error { return t.CommitAt(t.version, nil) }
func (t transaction) Cancel()      { t.Discard() }

// atomically begins an update that a crash leaves whole or not at all. See memTable for its size.
func (d *database) atomically(version uint64) *update {
	return d.update(func(db *badger.DB) sink { return transaction{db.NewTransactionAt(version, true), version} })
}

// inBulk begins an update of any size.
func (d *database) inBulk(version uint64) *update {
	return d.update(func(db *badger.DB) sink { return db.NewWriteBatchAt(version) })
}

func (d *database) update(begin func(*badger.DB) sink) *update {
	u := &update{db: d, records: begin(d.records), total: d.total}
	if d.checksums != nil {
		u.checksums = begin(d.checksums)
	}
	return u
}

// set changes a record from what was read of it before. Nil is none.
func (u *update) set(name string, before, value []byte) error {
	key := []byte(name)
	if before != nil {
		u.total -= uint64(checksum(key, before))
	}
	if value != nil {
		sum := checksum(key, value)
		u.total += uint64(sum)
		return u.put(badger.NewEntry(key, value), sum)
	}
	if u.checksums == nil {
		return u.records.Delete(key)
	}
	return errors.Join(u.records.Delete(key), u.checksums.Delete(key))
}

func (u *update) put(e *badger.Entry, sum uint32) error {
	if u.checksums == nil {
		return u.records.SetEntry(e)
	}
	return errors.Join(u.records.SetEntry(e), u.checksums.SetEntry(badger.NewEntry(e.Key, checksumValue(sum))))
}

// finish commits with a progress, which makes the version count.
func (u *update) finish(p progress) error {
	e := badger.NewEntry([]byte(progressKey), codec.Marshal(p))
	sum := checksum(e.Key, e.Value)
	e.ExpiresAt = expiryOf(u.total + uint64(sum))
	if err := u.put(e, sum); err != nil {
		return err
	}
	return u.commit()
}

func (u *update) commit() error {
	if err := u.records.Flush(); err != nil {
		return err
	}
	u.db.total = u.total
	if u.checksums == nil {
		return nil
	}
	return u.checksums.Flush()
}

func (u *update) cancel() {
	u.records.Cancel()
	if u.checksums != nil {
		u.checksums.Cancel()
	}
}
