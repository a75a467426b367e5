package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/zeebo/blake3"

	"abad/bft"
	"abad/internal/base/codec"
)

// oldStore reads a store that has everything in badger, without badger: that would verify all of it first, and begin to merge.
type oldStore struct {
	disk
	progress          // when it was opened
	writes, certified uint64
	ownBytes          uint64         // of the records that are not part of the log, and the pending batches
	mac               *blake3.Hasher // of its redo log
	done              atomic.Uint64  // the blocks up to this one are converted
	flawed            atomic.Bool    // something was passed over as damaged

	mu     sync.RWMutex // guards the tables against their deletion
	redo   sorted       // these count before all others
	logged sorted       // badger's write-ahead logs
	levels []level      // the newest first
}

const (
	oldRedoMagic     = "abad-redo 1\n"
	oldMarkFile      = "OPENED"
	oldNamesPlaceKey = 'I' // like placeKey; the place is followed by the digest of the names
)

var (
	oldFoldedKey = []byte("sf") // the number of the last write that badger has; it is in every transaction
	oldCensusKey = []byte("sc") // the sum over the records that only this node has, the last block and the last certificate
)

// reopenOld opens a store whose own records were copied. What it has lost since is missing.
func reopenOld(dir string, p progress) (*oldStore, error) {
	o := &oldStore{disk: disk{dir: dir}, progress: p}
	o.done.Store(p.Done)
	err := errors.Join(unlessDamaged(o.loadLogs()), unlessDamaged(o.loadTables()), unlessDamaged(o.loadRedo()))
	if err != nil {
		o.close()
	}
	return o, err
}

// openOld opens a store, and refuses it if it is another node's, or may have lost records that only this node has.
func (opt Options) openOld(dir string) (*oldStore, error) {
	o := &oldStore{disk: disk{dir: dir}}
	for _, step := range []func() error{o.loadLogs, o.loadTables, o.checkOwn, o.loadRedo, func() error {
		data, err := o.get(namedKey(formatName))
		if errors.Is(err, ErrNotFound) {
			return damaged(badger.ManifestFilename, "it has no format record, which is written first")
		}
		if err == nil {
			_, err = opt.decodeFormat(dir, data)
		}
		return err
	}} {
		if err := step(); err != nil {
			o.close()
			return nil, err
		}
	}
	o.Height, o.certified = max(o.Height, o.last(blockKey)), max(o.certified, o.last(certificateKey))
	return o, nil
}

func (o *oldStore) loadRedo() error {
	r, records, err := readRedo(o.dir, oldRedoMagic, o.Folded)
	if err != nil {
		return err
	}
	o.mac, o.writes = r.mac, o.Folded+uint64(len(records))
	all := layer{}
	for _, r := range records {
		all.put(r.entries...)
	}
	for _, e := range all.sorted() {
		one := oldEntry{key: e.key, ValueStruct: y.ValueStruct{Value: e.value, Version: inRedo}}
		if e.remove {
			one.Meta = metaRemoved
		}
		o.redo = append(o.redo, one)
	}
	return nil
}

// checkOwn checks that badger's files have the last transaction, and the records that only this node has.
func (o *oldStore) checkOwn() error {
	last, there := o.find(oldFoldedKey)
	o.Checked = last.ExpiresAt != 0
	data, err := o.value(last)
	if !there || err != nil || len(data) != 8 {
		return damaged("the tables", "the number of the last write is missing")
	}
	o.Folded = binary.BigEndian.Uint64(data)
	mark, _ := os.ReadFile(filepath.Join(o.dir, oldMarkFile)) // it is only a check
	if len(mark) == 20 && crc32.Checksum(mark[:16], castagnoli) == binary.BigEndian.Uint32(mark[16:]) && binary.BigEndian.Uint64(mark) > last.Version {
		return damaged("the tables", "transaction %d was written, but the last one found is %d", binary.BigEndian.Uint64(mark), last.Version)
	}
	sum := uint64(0)
	for _, family := range []byte{journalKey, metaKey, pendingKey} {
		for e := range o.entries([]byte{family}, false) {
			var p pendingRecord
			if data, err := o.value(e); unlessNotFound(err) != nil {
				return err
			} else if err == nil {
				if family == pendingKey {
					_ = codec.Unmarshal(data, &p) // loadPending reports it
				}
				sum, o.ownBytes = sum+oldChecksum(e.key, nil, e.Version), o.ownBytes+p.Size+uint64(2*(frameHead+len(e.key)+len(data)))
			}
		}
	}
	if !o.Checked && o.flawed.Load() {
		return damaged("the tables", "they are damaged, and a release without checksums has written them")
	} else if !o.Checked {
		return nil
	}
	census, _ := o.find(oldCensusKey)
	if data, _ = o.value(census); len(data) != 24 || census.Version != last.Version || binary.BigEndian.Uint64(data) != sum {
		return damaged("the tables", "records that only this node has are missing or out of date")
	}
	o.Height, o.certified = binary.BigEndian.Uint64(data[8:]), binary.BigEndian.Uint64(data[16:])
	return nil
}

// last returns the highest number in a family, or 0.
func (o *oldStore) last(family byte) (number uint64) {
	for bit := uint64(1) << 62; bit > 0; bit >>= 1 {
		for range o.entries(numberKey(family, number|bit), true) {
			number |= bit
			break
		}
	}
	return number
}

// all returns the places with entries, those that count first.
func (o *oldStore) all(withRedo bool) (all []seeker) {
	if withRedo {
		all = append(all, o.redo)
	}
	all = append(all, o.logged)
	for _, l := range o.levels {
		all = append(all, l)
	}
	return all
}

// find returns the entry that counts for a key.
func (o *oldStore) find(key []byte) (found oldEntry, there bool) {
	o.mu.RLock()
	defer o.mu.RUnlock()
	for _, in := range o.all(true) {
		for e := range in.seek(key, true) {
			if bytes.Equal(e.key, key) && (!there || e.Version > found.Version) {
				found, there = e, true
			}
			break
		}
	}
	return found, there
}

// entries yields those that count, from a key to the end of its family. No file may be deleted meanwhile.
func (o *oldStore) entries(from []byte, withRedo bool) iter.Seq[oldEntry] {
	return func(yield func(oldEntry) bool) {
		var nexts []func() (oldEntry, bool)
		var heads []oldEntry // without a key at the end
		for _, in := range o.all(withRedo) {
			next, stop := iter.Pull(in.seek(from, false))
			defer stop()
			e, _ := next()
			nexts, heads = append(nexts, next), append(heads, e)
		}
		for last := []byte(nil); ; {
			least := -1
			for i, e := range heads {
				if len(e.key) > 0 && e.key[0] == from[0] && (least < 0 || e.compare(heads[least]) < 0) {
					least = i
				}
			}
			if least < 0 || bytes.Compare(heads[least].key, last) > 0 && !yield(heads[least]) {
				return
			}
			last = heads[least].key
			heads[least], _ = nexts[least]()
		}
	}
}

// value returns the data of an entry, wherever that is. The error can be [ErrNotFound] or damage.
func (o *oldStore) value(e oldEntry) (data []byte, err error) {
	if e.Meta&metaRemoved != 0 || len(e.key) == 0 {
		return nil, ErrNotFound
	}
	name := cmp.Or(e.table, "the write-ahead log")
	if data = e.Value; e.Meta&metaPlace != 0 {
		if name, data, err = o.readValue(e); err != nil {
			return nil, err
		}
	}
	if e.ExpiresAt != 0 && e.ExpiresAt != oldChecksum(e.key, data, e.Version) {
		return nil, damaged(name, "checksum mismatch")
	}
	switch p := decodePlace(data); {
	case e.key[0] == placeKey && len(e.key) == len(placeOf(bft.Hash{})):
		return p.read(o.disk, digestIn(e.key))
	case e.key[0] == oldNamesPlaceKey && len(data) > len(bft.Hash{}):
		return p.read(o.disk, digestIn(data))
	}
	return append([]byte{}, data...), nil
}

// oldChecksum is what a record has in the field for its expiry.
func oldChecksum(key, value []byte, version uint64) uint64 {
	sum := crc32.Update(uint32(version)^uint32(version>>32), castagnoli, key)
	return 1<<41 | uint64(crc32.Update(sum, castagnoli, value))
}

// inFiles has the families of places, by those of their data.
var inFiles = map[byte]byte{batchKey: placeKey, namesKey: oldNamesPlaceKey}

func (o *oldStore) get(key []byte) ([]byte, error) {
	e, _ := o.find(key)
	data, err := o.value(e)
	if family, has := inFiles[key[0]]; has && errors.Is(err, ErrNotFound) {
		e, _ = o.find(append([]byte{family}, key[1:]...))
		data, err = o.value(e)
	}
	return data, err
}

func (o *oldStore) each(families string, fn func(key []byte, value func() ([]byte, error)) error) error {
	if strings.IndexByte(families, batchKey) >= 0 {
		families = string(rune(placeKey)) + families
	}
	for _, family := range []byte(families) {
		for e := range o.entries([]byte{family}, true) {
			key := bytes.Clone(e.key)
			if family == placeKey {
				key[0] = batchKey
			}
			if size := keySizes[key[0]]; e.Meta&metaRemoved != 0 || size > 0 && len(key) != size {
				continue
			}
			if err := fn(key, func() ([]byte, error) { return o.value(e) }); err != nil {
				return err
			}
		}
	}
	return nil
}

func (o *oldStore) hasAllNames(height uint64) bool {
	block, _ := o.find(numberKey(blockKey, height))
	return o.Checked && block.Version != inRedo
}

// hasBatch returns nil, errDropped or [ErrNotFound].
func (o *oldStore) hasBatch(d bft.Hash) error {
	for _, key := range [][]byte{digestKey(d), placeOf(d), takenOf(d)} {
		if e, there := o.find(key); there && e.Meta&metaRemoved == 0 {
			if key[0] == takenKey {
				return errDropped
			}
			return nil
		}
	}
	return ErrNotFound
}

// keysOf returns the keys that a block may have.
func (o *oldStore) keysOf(height uint64) [][]byte {
	keys := [][]byte{numberKey(blockKey, height), numberKey(certificateKey, height)}
	for part, more := uint64(0), true; more; part++ {
		more = false
		for _, key := range [][]byte{pairKey(namesKey, height, part), pairKey(oldNamesPlaceKey, height, part)} {
			if _, there := o.find(key); there {
				keys, more = append(keys, key), true
			}
		}
	}
	return keys
}

// dropFiles deletes the tables, value logs and batch files that are not needed.
func (o *oldStore) dropFiles(needs map[string]int, before func() error) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i, l := range o.levels {
		o.levels[i] = slices.DeleteFunc(l, func(t *oldTable) bool { return needs[t.name] <= 0 && t.close() })
	}
	err := filepath.WalkDir(o.dir, func(path string, e fs.DirEntry, err error) error {
		name, _ := filepath.Rel(o.dir, path)
		if ext := filepath.Ext(name); err != nil || needs[name] > 0 || ext != ".sst" && ext != ".vlog" && filepath.Dir(name) != filesDir {
			return err
		}
		if err := before(); err != nil {
			return err
		}
		return o.remove(name)
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

func (o *oldStore) close() {
	if o == nil {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, t := range slices.Concat(o.levels...) {
		t.close()
	}
	o.levels = nil
}
