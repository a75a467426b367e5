package topics

import (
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
		kept, err := countRecords(place)
		if err != nil {
			return err
		}
		offered, err := countRecords(index)
		if err != nil {
			return err
		}
		if offered < kept {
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

func countRecords(path string) (count uint64, err error) {
	for _, err := range readRecords(path, 0) {
		if err != nil {
			return 0, err
		}
		count++
	}
	return count, nil
}

// readRecords yields the journal of a damaged index, from a place up to the first record that is lost. It reads nothing
// that is derived. Its errors are those of the system, which may pass.
func readRecords(path string, place uint64) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		db, err := openDamaged(path)
		if err == nil {
			defer db.Close()
			it := db.NewIterator(util.BytesPrefix([]byte(recordKey)), &opt.ReadOptions{DontFillCache: true})
			defer it.Release()
			for some := it.Seek([]byte(numbered(recordKey, place))); some && string(it.Key()) == numbered(recordKey, place); some = it.Next() {
				if !yield(slices.Clone(it.Value()), nil) {
					return
				}
				place++
			}
			err = it.Error()
		}
		if err != nil && !errors.Is(classify(err), errDamaged) {
			yield(nil, err)
		}
	}
}

// openDamaged skips blocks with a wrong checksum. It writes only if LevelDB has to find its tables anew.
func openDamaged(path string) (*leveldb.DB, error) {
	lenient := options
	lenient.Strict = opt.StrictManifest | opt.StrictJournalChecksum | opt.StrictBlockChecksum
	reading := lenient
	reading.ReadOnly = true
	db, err := leveldb.OpenFile(path, &reading)
	if _, ofSystem := errors.AsType[syscall.Errno](classify(err)); err == nil || ofSystem {
		return db, err
	}
	return leveldb.RecoverFile(path, &lenient)
}
