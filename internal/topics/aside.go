package topics

import (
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

	"abad/internal/system"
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

func removeAsides(dir string) (err error) {
	for _, path := range asides(dir) {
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

// contradicts reports whether a damaged index had another root after as many records. Its versions are not believed if
// they lack the root of the head.
func contradicts(path string, head *keptHead, v version) bool {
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

// readDamaged yields the values of numbered keys in a damaged index, from a number up to the first one that is lost. Its
// errors are those of the system, which may pass. It writes only if LevelDB has to find its tables anew.
func readDamaged(path, prefix string, number uint64) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		read := func(db *leveldb.DB, err error) error {
			if err != nil {
				return err
			}
			defer db.Close()
			it := db.NewIterator(util.BytesPrefix([]byte(prefix)), &opt.ReadOptions{DontFillCache: true})
			defer it.Release()
			for some := it.Seek([]byte(numbered(prefix, number))); some && string(it.Key()) == numbered(prefix, number); some = it.Next() {
				if !yield(slices.Clone(it.Value()), nil) {
					return nil
				}
				number++
			}
			return it.Error()
		}
		lenient := options // skips blocks with a wrong checksum
		lenient.Strict = opt.StrictManifest | opt.StrictJournalChecksum | opt.StrictBlockChecksum
		readOnly := lenient
		readOnly.ReadOnly = true
		err := classify(read(leveldb.OpenFile(path, &readOnly)))
		if _, ofSystem := errors.AsType[syscall.Errno](err); err != nil && !ofSystem {
			err = classify(read(leveldb.RecoverFile(path, &lenient)))
		}
		if err != nil && !errors.Is(err, errDamaged) {
			yield(nil, err)
		}
	}
}
