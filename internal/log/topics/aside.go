package topics

import (
	"context"
	"encoding/binary"
	"errors"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/syndtr/goleveldb/leveldb/util"

	"abad/internal/base/system"
	"abad/internal/protocol/topictree"
)

// asideDirs have damaged indexes, until there is a good one. Their records may be the last in the cluster. There are two,
// because the successor of the first can get further than it, and fail too.
var asideDirs = [...]string{"topics.damaged", "topics.damaged.2"}

// asides returns the indexes that are set aside in the directory of a store.
func asides(dir string) (paths []string) {
	for _, name := range asideDirs {
		path := filepath.Join(dir, name)
		if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
			paths = append(paths, path)
		}
	}
	return paths
}

// setAside moves the index out of the way. If both places are taken, the longer journal gets the second.
func setAside(dir string) error {
	index, taken := filepath.Join(dir, indexDir), asides(dir)
	if _, err := os.Stat(index); errors.Is(err, fs.ErrNotExist) { // it was never flushed
		return nil
	}
	place := filepath.Join(dir, asideDirs[0])
	if slices.Contains(taken, place) {
		place = filepath.Join(dir, asideDirs[1])
	}
	if slices.Contains(taken, place) {
		if countRecords(index) < countRecords(place) {
			return os.RemoveAll(index)
		}
		if err := os.RemoveAll(place); err != nil {
			return err
		}
	}
	if err := os.Rename(index, place); err != nil {
		return err
	}
	return system.SyncDir(dir)
}

func removeAsides(dir string) error { return removeAll(asides(dir)) }

func removeAll(paths []string) (err error) {
	for _, path := range paths {
		err = errors.Join(err, os.RemoveAll(path))
	}
	return err
}

// countRecords counts those that can be read.
func countRecords(path string) (count uint64) {
	for _, err := range readDamaged(path, recordKey, 0) {
		if err == nil {
			count++
		}
	}
	return count
}

// findHole returns the number, counted from 1, of the first missing record after record have. It returns 0 if no later
// record up to the given block has survived, since the journal may simply end there.
func findHole(ctx context.Context, paths []string, have, block uint64) uint64 {
	later := "" // the key of a record after the hole
	for _, path := range paths {
		for item, err := range scanDamaged(path, recordKey, numbered(recordKey, have)) {
			if err != nil || ctx.Err() != nil {
				return 0
			}
			r, malformed := topictree.DecodeRecord(item.value)
			if malformed != nil {
				continue
			}
			if r.Block > block {
				break
			}
			if item.key != numbered(recordKey, have) {
				later = max(later, item.key)
				break
			}
			have++
		}
	}
	if later <= numbered(recordKey, have) {
		return 0
	}
	return have + 1
}

// contradicts reports whether a damaged index had another root after as many records. Its versions are not believed if
// they lack the root of the head, or if its map has the root in question.
func contradicts(path string, head *keptHead, v version) bool {
	for _, err := range scanDamaged(path, nodeKey+string(v.Root[:]), "") {
		if err == nil {
			return false
		}
	}
	believed := head == nil || head.Root.IsZero()
	for data := range readDamaged(path, versionKey, 1) {
		var old version
		if _, err := binary.Decode(data, binary.BigEndian, &old); err != nil {
			break
		}
		believed = believed || old.Root == head.Root
		if old.Records == v.Records {
			return believed && old.Root != v.Root
		}
	}
	return false
}

// readDamaged yields the values of numbered keys in a damaged index, from a number up to the first one that is lost.
func readDamaged(path, prefix string, number uint64) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		for item, err := range scanDamaged(path, prefix, numbered(prefix, number)) {
			if err == nil && item.key != numbered(prefix, number) || !yield(item.value, err) {
				return
			}
			number++
		}
	}
}

type keyValue struct {
	key   string
	value []byte
}

// scanDamaged yields what is left of the keys with a prefix, from one of them on. Its errors are those of the system, which
// may pass. It writes only if LevelDB has to find its tables anew.
func scanDamaged(path, prefix, from string) iter.Seq2[keyValue, error] {
	return func(yield func(keyValue, error) bool) {
		read := func(db *leveldb.DB, disk *files, err error) error {
			if err != nil {
				return err
			}
			defer disk.close(db)
			it := db.NewIterator(util.BytesPrefix([]byte(prefix)), &opt.ReadOptions{DontFillCache: true})
			defer it.Release()
			for some := it.Seek([]byte(from)); some; some = it.Next() {
				if !yield(keyValue{string(it.Key()), slices.Clone(it.Value())}, nil) {
					return nil
				}
				from = string(it.Key()) + "\x00"
			}
			return it.Error()
		}
		lenient := options // skips blocks with a wrong checksum, or an unreadable page
		lenient.Strict = opt.StrictManifest | opt.StrictJournalChecksum | opt.StrictBlockChecksum
		readOnly := lenient
		readOnly.ReadOnly = true
		err := classify(path, read(openLevelDB(leveldb.Open, path, &readOnly)))
		if _, ofSystem := errors.AsType[syscall.Errno](err); err != nil && !ofSystem {
			err = classify(path, read(openLevelDB(recoverLevelDB, path, &lenient)))
		}
		if err != nil && !errors.Is(err, errDamaged) {
			yield(keyValue{}, err)
		}
	}
}
