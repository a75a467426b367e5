package topics

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"github.com/syndtr/goleveldb/leveldb"
	lderrors "github.com/syndtr/goleveldb/leveldb/errors"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/syndtr/goleveldb/leveldb/storage"

	"abad/internal/base/ldbfooter"
	"abad/internal/base/pace"
	"abad/internal/base/system"
)

// openLevelDB calls [leveldb.Open] or [recoverLevelDB] for a directory.
func openLevelDB(open func(storage.Storage, *opt.Options) (*leveldb.DB, error), dir string, o *opt.Options) (*leveldb.DB, *files, error) {
	plain, err := storage.OpenFile(dir, o.ReadOnly)
	if err != nil {
		return nil, nil, err
	}
	f := &files{Storage: plain, dir: dir, readOnly: o.ReadOnly, lenient: !o.GetStrict(opt.StrictReader)}
	db, err := open(f, o)
	if err != nil {
		_ = plain.Close()
		return nil, nil, err
	}
	return db, f, nil
}

func (f *files) close(db *leveldb.DB) {
	_ = db.Close() // all that counts is synced
	_ = f.Close()
}

// check classifies the error of an operation. It adds the unreadable pages that LevelDB has passed over, as in a filter, or
// has met in the background.
func (f *files) check(err error) error {
	if bad := f.bad.Load(); bad != nil {
		err = bad
	}
	return classify(f.dir, err)
}

// files tells LevelDB what is damage: an unreadable page and a wrong footer are, and a write that found no room is not.
type files struct {
	storage.Storage
	dir      string
	readOnly bool
	lenient  bool // an unreadable page has zeros, so that the rest of its file can be read
	bad      atomic.Pointer[lderrors.ErrCorrupted]
}

func (f *files) path(fd storage.FileDesc) string { return filepath.Join(f.dir, fd.String()) }

// damage turns the error of an unreadable page into one that LevelDB does not try again.
func (f *files) damage(err error) error {
	if !system.BadRead(err) {
		return err
	}
	f.bad.Store(&lderrors.ErrCorrupted{Err: err}) // LevelDB changes the one that it gets
	return &lderrors.ErrCorrupted{Err: err}
}

// GetMeta begins anew if a kill or a full disk has ended the creation of a database. LevelDB would take that for damage.
func (f *files) GetMeta() (storage.FileDesc, error) {
	first := storage.FileDesc{Type: storage.TypeManifest}
	switch all, err := f.Storage.List(storage.TypeAll); {
	case err != nil:
		return storage.FileDesc{}, f.damage(err)
	case len(all) == 0:
		return storage.FileDesc{}, os.ErrNotExist
	case len(all) == 1 && all[0] == first && !f.readOnly:
		return storage.FileDesc{}, cmp.Or(f.Remove(first), os.ErrNotExist)
	}
	fd, err := f.Storage.GetMeta()
	return fd, f.damage(err)
}

func (f *files) SetMeta(fd storage.FileDesc) error {
	err := f.Storage.SetMeta(fd)
	if system.BadRead(err) && os.Remove(filepath.Join(f.dir, "CURRENT")) == nil { // LevelDB first copies the old one
		return f.Storage.SetMeta(fd)
	}
	return err
}

// List hides the empty journals that a start without room leaves. LevelDB cannot open more than one for reading only.
func (f *files) List(types storage.FileType) ([]storage.FileDesc, error) {
	list, err := f.Storage.List(types)
	return slices.DeleteFunc(list, func(fd storage.FileDesc) bool { return f.readOnly && fd.Type == storage.TypeJournal && f.empty(fd) }), err
}

// scrub reads all files, one per pause. Otherwise LevelDB's caches would hide an unreadable page until the next start, when the peers
// may be gone.
func (f *files) scrub(ctx context.Context, pause time.Duration) error {
	list, _ := f.Storage.List(storage.TypeAll) // it may be closed by now
	paths := []string{filepath.Join(f.dir, "CURRENT")}
	for _, fd := range list {
		paths = append(paths, f.path(fd))
	}
	for _, path := range paths {
		if pace.Sleep(ctx, pause) != nil {
			break
		}
		if file, err := os.Open(path); err == nil { // or a compaction has deleted it
			_, err = io.Copy(io.Discard, file)
			_, _ = f.damage(err), file.Close()
		}
	}
	return f.check(nil)
}

func (f *files) empty(fd storage.FileDesc) bool {
	info, err := os.Stat(f.path(fd))
	return err == nil && info.Size() == 0
}

func (f *files) Open(fd storage.FileDesc) (storage.Reader, error) {
	file, err := f.Storage.Open(fd)
	if err != nil {
		return nil, err
	}
	content := pages{file, f, fd.Type == storage.TypeTable}
	size, err := file.Seek(0, io.SeekEnd)
	if err == nil && !content.table {
		size, err = f.withoutTornEnd(fd, content, size)
	}
	if err != nil {
		_ = file.Close()
		return nil, err
	}
	return struct {
		*io.SectionReader
		io.Closer
	}{io.NewSectionReader(content, 0, size), file}, nil
}

// withoutTornEnd returns the size of a manifest or a journal, less a last record whose write has failed. If LevelDB has
// evidently gone on after that record, the file was cut later, which is damage.
func (f *files) withoutTornEnd(fd storage.FileDesc, content io.ReaderAt, size int64) (int64, error) {
	var journal int64 // the first one that a manifest needs
	whole := wholeRecords(content, size, func(start []byte) {
		if number, named := journalIn(start); named {
			journal = number
		}
	})
	if whole == size {
		return size, nil
	}
	others, err := f.Storage.List(storage.TypeJournal | storage.TypeTable)
	wentOn := slices.ContainsFunc(others, func(o storage.FileDesc) bool {
		if fd.Type == storage.TypeJournal {
			return o.Type == storage.TypeJournal && o.Num > fd.Num && !f.empty(o)
		}
		return !f.empty(o)
	})
	if fd.Type == storage.TypeManifest && slices.Contains(others, storage.FileDesc{Type: storage.TypeJournal, Num: journal}) {
		wentOn = false // LevelDB itself notices a missing table
	}
	if wentOn {
		return size, err
	}
	return whole, err
}

func (f *files) Create(fd storage.FileDesc) (storage.Writer, error) {
	file, err := f.Storage.Create(fd)
	if err != nil {
		return nil, err
	}
	return &appender{Writer: file, path: f.path(fd)}, nil
}

// appender ends its file at the last good sync, once one has failed. The disk may have zeros for the rest, which would look
// like the loss of a write that counts.
type appender struct {
	storage.Writer
	path         string
	size, synced int64
	failure      error
}

func (a *appender) Write(data []byte) (int, error) {
	if a.failure != nil {
		return 0, a.failure
	}
	n, err := a.Writer.Write(data)
	a.size += int64(n)
	return n, err
}

func (a *appender) Sync() error {
	if a.failure != nil {
		return a.failure
	}
	if a.failure = a.Writer.Sync(); a.failure != nil {
		_ = os.Truncate(a.path, a.synced) // otherwise the next start may repair in vain
		return a.failure
	}
	a.synced = a.size
	return nil
}

// pages reads a file of LevelDB.
type pages struct {
	file  io.ReaderAt
	files *files
	table bool
}

func (p pages) ReadAt(data []byte, at int64) (int, error) {
	n, err := p.file.ReadAt(data, at)
	if p.files.lenient && system.BadRead(err) {
		n, err = p.readAround(data, at)
	}
	if p.table && wrongFooter(data[:n], at) {
		clear(data) // LevelDB checks its magic number
	}
	return n, p.files.damage(err)
}

// readAround gives zeros for the pages that cannot be read.
func (p pages) readAround(data []byte, at int64) (n int, err error) {
	const pageSize = 4096
	for n < len(data) && err == nil {
		offset := at + int64(n)
		page := data[n:min(len(data), n+int(pageSize-offset%pageSize))]
		var read int
		if read, err = p.file.ReadAt(page, offset); system.BadRead(err) {
			clear(page)
			read, err = len(page), nil
		}
		n += read
	}
	return n, err
}

// wrongFooter reports whether data is the footer of a table, and names a block that does not lie before it.
func wrongFooter(data []byte, at int64) bool {
	return len(data) == ldbfooter.Size && bytes.HasSuffix(data, []byte(ldbfooter.Magic)) && !ldbfooter.Below(data, uint64(at)+1)
}
