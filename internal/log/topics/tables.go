package topics

import (
	"cmp"
	"io"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/comparer"
	lderrors "github.com/syndtr/goleveldb/leveldb/errors"
	"github.com/syndtr/goleveldb/leveldb/iterator"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/syndtr/goleveldb/leveldb/storage"
	"github.com/syndtr/goleveldb/leveldb/table"
)

// recoverLevelDB is [leveldb.Recover], after it has taken the damaged blocks out of the tables. Recover would treat their internal keys
// as a user's. Then it finds them out of order, or writes an index that makes readers panic.
func recoverLevelDB(s storage.Storage, o *opt.Options) (*leveldb.DB, error) {
	tables, err := s.List(storage.TypeTable)
	for _, fd := range tables {
		damaged := false
		if err == nil {
			damaged, err = readTable(s, fd, o, func(_, _ []byte) error { return nil })
		}
		if damaged && err == nil {
			err = rewriteTable(s, fd, o)
		}
	}
	if err != nil {
		return nil, err
	}
	return leveldb.Recover(s, o)
}

// readTable visits the entries in the sound blocks of a table, and reports whether it has skipped a block.
func readTable(s storage.Storage, fd storage.FileDesc, o *opt.Options, visit func(key, value []byte) error) (skipped bool, err error) {
	file, err := s.Open(fd)
	if err != nil {
		return false, err
	}
	defer file.Close()
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return false, err
	}
	r, err := table.NewReader(file, size, fd, nil, nil, o)
	if err != nil {
		return false, err
	}
	it := r.NewIterator(nil, nil)
	defer it.Release()
	if blocks, is := it.(iterator.ErrorCallbackSetter); is {
		blocks.SetErrorCallback(func(error) { skipped = true })
	}
	for err == nil && it.Next() {
		err = visit(it.Key(), it.Value())
	}
	if err == nil && !lderrors.IsCorrupted(it.Error()) {
		err = it.Error()
	}
	return skipped, err
}

// rewriteTable replaces a table by its sound blocks.
func rewriteTable(s storage.Storage, fd storage.FileDesc, o *opt.Options) error {
	temp := storage.FileDesc{Type: storage.TypeTemp, Num: fd.Num}
	file, err := s.Create(temp)
	if err != nil {
		return err
	}
	w := table.NewWriter(file, &opt.Options{Comparer: asGiven{comparer.DefaultComparer}, Compression: o.Compression}, nil, 0)
	if _, err = readTable(s, fd, o, w.Append); err == nil {
		err = cmp.Or(w.Close(), file.Sync())
	}
	if err := cmp.Or(err, file.Close()); err != nil {
		_ = s.Remove(temp) // it may have the last free space
		return err
	}
	return s.Rename(temp, fd)
}

// asGiven makes a table's writer keep the keys whole, and in the order in which they come.
type asGiven struct{ comparer.Comparer }

func (asGiven) Compare(_, _ []byte) int         { return -1 }
func (asGiven) Separator(_, _, _ []byte) []byte { return nil }
func (asGiven) Successor(_, _ []byte) []byte    { return nil }
