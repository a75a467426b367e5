package app

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"math"
	"strings"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/iterator"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/syndtr/goleveldb/leveldb/util"

	"abad/internal/base/codec"
)

// LevelDB has the newest value of each record, and what the recent versions have replaced. So an earlier version can be
// read, also after a restart.
const (
	ofNewest   = "n" // key: its value
	ofReplaced = "u" // key, see [replacedKey], and version: 1 and the value before that version, or nothing if there was none
)

// replacedKey keeps the order of keys, and is the prefix of no other key's.
func replacedKey(key string) []byte { return append(replacedPrefix(key), 0, 0) }

func replacedPrefix(prefix string) []byte {
	return []byte(ofReplaced + strings.ReplaceAll(prefix, "\x00", "\x00\x01"))
}

func replacedAt(key string, version uint64) []byte {
	return binary.BigEndian.AppendUint64(replacedKey(key), version)
}

func parseReplaced(stored []byte) (key string, version uint64) {
	end := len(stored) - 8
	if end < len(ofReplaced)+2 {
		return "", 0
	}
	return strings.ReplaceAll(string(stored[len(ofReplaced):end-2]), "\x00\x01", "\x00"), binary.BigEndian.Uint64(stored[end:])
}

func replacedValue(stored []byte) []byte {
	if len(stored) == 0 {
		return nil
	}
	return append([]byte{}, stored[1:]...)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func checksum(key string, value []byte) uint64 {
	return uint64(crc32.Update(crc32.Update(uint32(len(key)), castagnoli, []byte(key)), castagnoli, value))
}

// totalValue is what totalKey has, for the sum of the checksums of all other records.
func totalValue(total uint64) []byte { return binary.BigEndian.AppendUint64(nil, total%(1<<62)) }

// version reads the database as it was after a write.
type version struct {
	db       *database
	number   uint64
	earlier  bool // than the newest
	snapshot *leveldb.Snapshot
	err      error // there is no snapshot
}

// at returns a version, which the caller must discard.
func (d *database) at(number uint64) *version {
	v := &version{db: d, number: number}
	v.snapshot, v.err = d.records.GetSnapshot()
	v.earlier = number < d.newest.Load()
	return v
}

func (v *version) Discard() {
	if v.err == nil {
		v.snapshot.Release()
	}
}

// get returns the value of a key, or nil.
func (v *version) get(key string) ([]byte, error) {
	if v.err != nil {
		return nil, v.db.trouble(v.err)
	}
	if v.earlier {
		it := v.snapshot.NewIterator(&util.Range{Start: replacedAt(key, v.number+1), Limit: replacedAt(key, math.MaxUint64)}, nil)
		defer it.Release()
		if it.First() || it.Error() != nil {
			return replacedValue(it.Value()), v.db.trouble(it.Error())
		}
	}
	value, err := v.snapshot.Get([]byte(ofNewest+key), nil)
	switch {
	case errors.Is(err, leveldb.ErrNotFound):
		return nil, nil
	case err == nil && value == nil:
		return []byte{}, nil
	}
	return value, v.db.trouble(err)
}

// cursor goes over the records of a version. It keeps them, also when the machine drops that version.
type cursor struct {
	of               *version
	newest, replaced iterator.Iterator
}

// cursor begins at a key, and ends with the last that has a prefix. The caller must close it.
func (v *version) cursor(prefix, from string) *cursor {
	c := &cursor{v, iterator.NewEmptyIterator(v.err), iterator.NewEmptyIterator(nil)}
	if v.err != nil {
		return c
	}
	from = max(from, prefix)
	o := &opt.ReadOptions{DontFillCache: prefix == ""} // reading everything would push out what is in use
	c.newest = v.snapshot.NewIterator(util.BytesPrefix([]byte(ofNewest+prefix)), o)
	c.newest.Seek([]byte(ofNewest + from))
	if v.earlier {
		c.replaced = v.snapshot.NewIterator(util.BytesPrefix(replacedPrefix(prefix)), o)
		c.replaced.Seek(replacedKey(from))
	}
	return c
}

func (c *cursor) close() {
	c.newest.Release()
	c.replaced.Release()
}

// next returns a record. After the last one the key is "".
func (c *cursor) next() (key string, value []byte, err error) {
	for value == nil {
		if err := errors.Join(c.newest.Error(), c.replaced.Error()); err != nil {
			return "", nil, c.of.db.trouble(err)
		}
		if !c.newest.Valid() && !c.replaced.Valid() {
			return "", nil, nil
		}
		key, _ = parseReplaced(c.replaced.Key())
		if c.newest.Valid() && (!c.replaced.Valid() || string(c.newest.Key()[len(ofNewest):]) <= key) {
			key, value = string(c.newest.Key()[len(ofNewest):]), append([]byte{}, c.newest.Value()...)
			c.newest.Next()
		}
		for found := false; c.replaced.Valid(); c.replaced.Next() {
			of, version := parseReplaced(c.replaced.Key())
			if of != key {
				break
			}
			if version > c.of.number && !found {
				value, found = replacedValue(c.replaced.Value()), true
			}
		}
	}
	return key, value, c.of.db.trouble(c.replaced.Error()) // it may have hidden this key's value
}

// changes are written together. In bulk, they are written whenever there are many.
type changes struct {
	db    *database
	batch leveldb.Batch
	bulk  bool
}

func (c *changes) setNewest(key string, value []byte) {
	if value == nil {
		c.batch.Delete([]byte(ofNewest + key))
	} else {
		c.batch.Put([]byte(ofNewest+key), value)
	}
}

func (c *changes) setReplaced(key string, version uint64, before []byte) {
	if before != nil {
		before = append([]byte{1}, before...)
	}
	c.batch.Put(replacedAt(key, version), before)
}

// pause marks a place at which a crash may end the changes.
func (c *changes) pause() error {
	if c.bulk && len(c.batch.Dump()) > 1<<20 {
		return c.write()
	}
	return nil
}

func (c *changes) write() error {
	defer c.batch.Reset()
	if err := c.db.failure(); err != nil { // a write may be missing
		return err
	}
	return c.db.trouble(c.db.records.Write(&c.batch, nil))
}

// update writes a version.
type update struct {
	changes
	version uint64
	total   uint64 // of the checksums, with the changes so far
}

// atomically begins an update that a crash leaves whole or not at all.
func (d *database) atomically(version uint64) *update {
	d.newest.Store(max(version, d.newest.Load())) // before any snapshot has it
	return &update{changes{db: d}, version, d.total}
}

// inBulk begins an update of any size. After a crash, the next start takes it back unless it was finished.
func (d *database) inBulk(version uint64) *update {
	u := d.atomically(version)
	u.bulk = true
	return u
}

// set changes a record from what was read of it before. Nil is none.
func (u *update) set(key string, before, value []byte) error {
	if before != nil {
		u.total -= checksum(key, before)
	}
	if value != nil {
		u.total += checksum(key, value)
	}
	u.setNewest(key, value)
	if !u.bulk || u.version != loadedVersion { // nobody reads what was before a snapshot
		u.setReplaced(key, u.version, before)
	}
	return u.pause()
}

// finish commits with a progress, which makes the version count.
func (u *update) finish(p progress) error {
	last := u.db.at(math.MaxUint64)
	defer last.Discard()
	data := codec.Marshal(p)
	for key, value := range map[string][]byte{progressKey: data, totalKey: totalValue(u.total + checksum(progressKey, data))} {
		before, err := last.get(key)
		if err != nil {
			return err
		}
		u.setNewest(key, value)
		u.setReplaced(key, u.version, before)
	}
	return u.commit()
}

func (u *update) commit() error {
	if err := u.write(); err != nil {
		return err
	}
	u.db.total = u.total
	return nil
}

// eachReplaced calls fn for all that versions have replaced, and writes its changes.
func (d *database) eachReplaced(fn func(out *changes, key string, version uint64, stored []byte)) error {
	it := d.records.NewIterator(util.BytesPrefix([]byte(ofReplaced)), nil)
	defer it.Release()
	out := &changes{db: d, bulk: true}
	for it.Next() {
		key, version := parseReplaced(it.Key())
		fn(out, key, version, it.Value())
		if err := out.pause(); err != nil {
			return err
		}
	}
	if err := it.Error(); err != nil {
		return d.trouble(err)
	}
	return out.write()
}

// dropBefore drops what no version from this one on has. Those who read one keep it.
func (d *database) dropBefore(oldest uint64) error {
	if oldest <= d.oldest {
		return nil
	}
	d.oldest = oldest
	return d.eachReplaced(func(out *changes, key string, version uint64, _ []byte) {
		if version <= oldest {
			out.batch.Delete(replacedAt(key, version))
		}
	})
}

// dropAfter takes back an update that was not finished.
func (d *database) dropAfter(last uint64) error {
	return d.eachReplaced(func(out *changes, key string, version uint64, stored []byte) {
		if version > last {
			out.setNewest(key, replacedValue(stored))
			out.batch.Delete(replacedAt(key, version))
		}
	})
}

// has reports whether LevelDB has a key with a prefix.
func (d *database) has(prefix string) (bool, error) {
	it := d.records.NewIterator(nil, nil)
	defer it.Release()
	return it.Seek([]byte(prefix)) && bytes.HasPrefix(it.Key(), []byte(prefix)), d.trouble(it.Error())
}
