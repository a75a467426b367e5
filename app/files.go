package app

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	dberrors "github.com/syndtr/goleveldb/leveldb/errors"
	"github.com/syndtr/goleveldb/leveldb/journal"
	"github.com/syndtr/goleveldb/leveldb/storage"

	"abad/internal/base/ldbfooter"
	"abad/internal/base/system"
)

// files are those of LevelDB. It tries again for ever if one fails in the background, so they report that themselves.
type files struct {
	storage.Storage
	of  *database
	cut bool // a journal has ended early, so the later ones do not follow from it
}

func (*files) Log(string) {}

func (f *files) SetMeta(fd storage.FileDesc) error { return f.of.trouble(f.Storage.SetMeta(fd)) }

func (f *files) GetMeta() (storage.FileDesc, error) {
	fd, err := f.Storage.GetMeta()
	if _, corrupt := errors.AsType[*storage.ErrCorrupted](err); !corrupt && !errors.Is(err, fs.ErrNotExist) {
		return fd, err
	}
	left, err := f.List(storage.TypeAll)
	if slices.ContainsFunc(left, func(fd storage.FileDesc) bool { return fd.Type != storage.TypeManifest }) {
		return fd, fmt.Errorf("%w: CURRENT is missing, or names no manifest", ErrDamaged)
	}
	for _, manifest := range left { // the first start has not got far
		err = errors.Join(err, f.Remove(manifest))
	}
	return fd, cmp.Or(err, fs.ErrNotExist)
}

func (f *files) Open(fd storage.FileDesc) (storage.Reader, error) {
	r, err := f.Storage.Open(fd)
	if err != nil {
		return nil, err
	}
	if fd.Type == storage.TypeTable {
		if err := checkFooter(r, fd); err != nil {
			return nil, errors.Join(f.of.trouble(err), r.Close())
		}
		return tableFile{r, f.of}, nil
	}
	defer r.Close()
	if fd.Type == storage.TypeJournal && f.cut {
		return copied{bytes.NewReader(nil)}, nil
	}
	whole, err := wholeRecords(r)
	bad, corrupt := errors.AsType[*dberrors.ErrCorrupted](err)
	switch {
	case err == nil:
	case !corrupt && !system.BadRead(err):
		return nil, err
	case fd.Type == storage.TypeJournal: // like a power cut
		f.cut = true
		f.of.log.Warn("the end of the state is damaged: the host reads those blocks again", "file", filepath.Join(f.of.dir, recordsDir, fd.String()), "err", err)
	case !corrupt || !torn(bad):
		return nil, fmt.Errorf("%w: %s: %w", ErrDamaged, fd, err)
	}
	return copied{bytes.NewReader(whole)}, nil
}

// torn reports whether a crash or a full disk can have ended a file like this.
func torn(err *dberrors.ErrCorrupted) bool {
	e, ok := err.Err.(*journal.ErrCorrupted)
	return ok && slices.Contains([]string{"zero header", "chunk length overflows block", "missing chunk part"}, e.Reason)
}

// wholeRecords returns a journal or a manifest up to its first fault. LevelDB would refuse all of it, or go on after a gap.
func wholeRecords(r io.Reader) ([]byte, error) {
	var whole, record bytes.Buffer
	in, out := journal.NewReader(r, nil, true, true), journal.NewWriter(&whole)
	for {
		next, err := in.Next()
		if record.Reset(); err == nil {
			_, err = record.ReadFrom(next)
		}
		if err != nil {
			if err == io.EOF {
				err = nil
			}
			out.Close() // a buffer does not fail
			return whole.Bytes(), err
		}
		w, _ := out.Next()
		w.Write(record.Bytes())
	}
}

type copied struct{ *bytes.Reader }

func (copied) Close() error { return nil }

// checkFooter checks that the footer of a table names nothing as large as the table.
func checkFooter(r storage.Reader, fd storage.FileDesc) error {
	size, err := r.Seek(0, io.SeekEnd)
	footer := make([]byte, ldbfooter.Size)
	if err == nil && size >= int64(len(footer)) {
		_, err = r.ReadAt(footer, size-int64(len(footer)))
	}
	if err == nil && !ldbfooter.Below(footer, uint64(size)) {
		return fmt.Errorf("%w: %s has a wrong footer", ErrDamaged, fd)
	}
	return err
}

type tableFile struct {
	storage.Reader
	of *database
}

func (t tableFile) ReadAt(into []byte, at int64) (int, error) {
	n, err := t.Reader.ReadAt(into, at)
	if err != io.EOF {
		t.of.trouble(err)
	}
	return n, err
}

func (f *files) Create(fd storage.FileDesc) (storage.Writer, error) {
	w, err := f.Storage.Create(fd)
	if err != nil {
		return nil, f.of.trouble(err)
	}
	return &newFile{w, f.of, fd.Type == storage.TypeJournal}, nil
}

type newFile struct {
	storage.Writer
	of      *database
	journal bool
}

func (w *newFile) Write(data []byte) (int, error) {
	n, err := w.Writer.Write(data)
	return n, w.of.trouble(err)
}

func (w *newFile) Sync() error { return w.of.trouble(w.Writer.Sync()) }

// Close syncs a journal, so that a power cut leaves no gap before the next one.
func (w *newFile) Close() (err error) {
	if w.journal {
		err = w.Sync()
	}
	return errors.Join(err, w.Writer.Close())
}

// readTables reads every page of the tables in dir. Going over the records leaves out their filters.
func readTables(dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if filepath.Ext(e.Name()) != ".ldb" {
			continue
		}
		f, err := os.Open(filepath.Join(dir, e.Name()))
		if err == nil {
			_, err = io.Copy(io.Discard, f)
			f.Close()
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // it was merged meanwhile
			return err
		}
	}
	return err
}
