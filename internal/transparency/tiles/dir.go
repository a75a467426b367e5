package tiles

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/base/system"
)

// Dir is a directory that any web server can serve. It is safe for concurrent use.
type Dir struct {
	// Mended, if it is set, gets the path of each damaged tile that a [Writer] has replaced.
	Mended func(path string)

	path   string
	unlock func() error

	writing sync.RWMutex   // held for reading while a file may be unfinished
	tidying sync.WaitGroup // see [Dir.tidy]
	closed  atomic.Bool

	mu     sync.Mutex // held while partial tiles are pinned or removed
	pinned [2]int64   // the sizes whose partial tiles stay, the newer one first
}

// Open makes or opens a directory, for one process at a time.
func Open(path string) (*Dir, error) {
	if err := makeDirs(path); err != nil {
		return nil, err
	}
	unlock, err := system.TryLock(path)
	if err != nil {
		return nil, err
	}
	d := &Dir{path: path, unlock: unlock}
	if err := d.tidy(); err != nil {
		return nil, errors.Join(err, unlock())
	}
	return d, nil
}

// Close lets others open the directory.
func (d *Dir) Close() error {
	d.closed.Store(true)
	d.tidying.Wait()
	return d.unlock()
}

// File returns the path of a file in the directory.
func (d *Dir) File(name string) string { return filepath.Join(d.path, filepath.FromSlash(name)) }

// Replace writes a file that is no tile, atomically and durably.
func (d *Dir) Replace(name string, data []byte) error {
	if err := d.write(d.File(name), data); err != nil {
		return err
	}
	return system.SyncDir(d.path)
}

// partials returns the directory of a tile's partial forms, and their widths in ascending order.
func (d *Dir) partials(t tlog.Tile) (dir string, widths []int) {
	dir = d.File(Path(Full(t))) + ".p"
	entries, _ := os.ReadDir(dir) // who needs a file says what is wrong
	for _, e := range entries {
		if w, err := strconv.Atoi(e.Name()); err == nil && w > 0 && w < Width {
			widths = append(widths, w)
		}
	}
	slices.Sort(widths)
	return dir, widths
}

// openWidest opens the widest form of a tile that is there.
func (d *Dir) openWidest(t tlog.Tile) (*os.File, tlog.Tile, error) {
	f, err := os.Open(d.File(Path(Full(t))))
	if !errors.Is(err, fs.ErrNotExist) {
		return f, Full(t), err
	}
	if _, widths := d.partials(t); len(widths) > 0 {
		t.W = widths[len(widths)-1]
		if f, err := os.Open(d.File(Path(t))); !errors.Is(err, fs.ErrNotExist) {
			return f, t, err
		}
	}
	f, err = os.Open(d.File(Path(Full(t)))) // it may just have replaced the partial ones
	return f, Full(t), err
}

// Open returns a tile, also if only a wider form is there. If there is none, the error is a [fs.ErrNotExist].
func (d *Dir) Open(t tlog.Tile) (*io.SectionReader, io.Closer, error) {
	f, err := os.Open(d.File(Path(t)))
	found := t
	if errors.Is(err, fs.ErrNotExist) {
		f, found, err = d.openWidest(t)
	}
	if err != nil {
		return nil, nil, err
	}
	info, err := f.Stat()
	var content *io.SectionReader
	switch {
	case err != nil:
	case found.W < t.W:
		err = &fs.PathError{Op: "open", Path: d.File(Path(t)), Err: fs.ErrNotExist}
	case info.Size() > MaxBytes(found):
		err = fmt.Errorf("%s is too long for a tile", f.Name())
	case found.W > t.W:
		content, err = Cut(t, f, info.Size())
	default:
		content = io.NewSectionReader(f, 0, info.Size())
	}
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return content, f, nil
}

// Read is the [Source] of the directory.
func (d *Dir) Read(t tlog.Tile) ([]byte, error) {
	content, f, err := d.Open(t)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data := make([]byte, content.Size())
	_, err = io.ReadFull(content, data)
	return data, err
}

// complete checks that no full tile of a tree is missing. It reads only directories.
func (d *Dir) complete(size int64) error {
	for level := bundles; size>>(height*max(level, 0)) >= Width; level++ {
		var listed string
		var entries []fs.DirEntry
		for n := range size >> (height * max(level, 0)) / Width {
			dir, name := filepath.Split(d.File(Path(tlog.Tile{H: height, L: level, N: n, W: Width})))
			if dir != listed {
				listed = dir
				entries, _ = os.ReadDir(dir) // sorted; what cannot be read is missing
			}
			if _, found := slices.BinarySearchFunc(entries, name, func(e fs.DirEntry, name string) int { return strings.Compare(e.Name(), name) }); !found {
				return fmt.Errorf("%s%s is missing", dir, name)
			}
		}
	}
	return nil
}

// ErrDiffers says that a directory has another tile than the one to be written, and that no known root says which is
// right. That is never replaced: readers keep it for ever, and it may be the last trace of another log.
var ErrDiffers = errors.New("is damaged, or belongs to another log")

// put writes a tile, unless it is there. The directory is known to have had our tree of the size flushed.
func (d *Dir) put(t tlog.Tile, data []byte, flushed int64) error {
	f, found, err := d.openWidest(t)
	if errors.Is(err, fs.ErrNotExist) {
		return d.write(d.File(Path(t)), data)
	}
	if err != nil {
		return err
	}
	old, err := io.ReadAll(io.LimitReader(f, MaxBytes(found)+1))
	unreadable := system.BadRead(err)
	if err := errors.Join(err, f.Close()); err != nil && !unreadable {
		return err
	}
	differs := found.W >= t.W && !bytes.HasPrefix(old, data) || found.W <= t.W && !bytes.HasPrefix(data, old)
	if unreadable { // only what is left can be the trace of another log
		differs = !bytes.HasPrefix(old, data) && !bytes.HasPrefix(data, old)
	}
	if differs && !InTree(found, flushed) {
		return fmt.Errorf("%s %w", f.Name(), ErrDiffers)
	}
	if differs || unreadable {
		written, err := d.restore(t, data)
		if d.Mended != nil && slices.Contains(written, f.Name()) {
			d.Mended(f.Name())
		}
		return err
	}
	if found.W >= t.W {
		return nil
	}
	return d.write(d.File(Path(t)), data)
}

// restore makes a tile and its narrower forms right, and returns the files that it has written. They need not be
// durable: the damage would be found again.
func (d *Dir) restore(t tlog.Tile, data []byte) (written []string, err error) {
	_, widths := d.partials(t)
	for _, w := range append(slices.DeleteFunc(widths, func(w int) bool { return w >= t.W }), t.W) {
		form := t
		form.W = w
		start, err := Cut(form, bytes.NewReader(data), int64(len(data)))
		if err != nil {
			return written, err
		}
		if old, err := d.Read(form); err == nil && bytes.Equal(old, data[:start.Size()]) {
			continue
		}
		if err := d.write(d.File(Path(form)), data[:start.Size()]); err != nil {
			return written, err
		}
		written = append(written, d.File(Path(form)))
	}
	return written, nil
}

// sweep removes the partial forms of a full tile, except pinned ones. The caller holds mu.
func (d *Dir) sweep(t tlog.Tile) error {
	dir, widths := d.partials(t)
	if _, err := os.Stat(d.File(Path(Full(t)))); err != nil || len(widths) == 0 {
		return nil
	}
	if err := system.SyncDir(filepath.Dir(dir)); err != nil { // first the full one
		return err
	}
	pinned := slices.Concat(edge(d.pinned[0]), edge(d.pinned[1]))
	for _, t.W = range widths {
		if !slices.Contains(pinned, t) {
			if err := os.Remove(d.File(Path(t))); err != nil {
				return err
			}
		}
	}
	_ = os.Remove(dir) // fails if pinned ones are left
	return nil
}

// Pin makes sure that a tree has files for its partial tiles, before its checkpoint is published. They stay until
// two more trees are pinned, so that readers who have just fetched the checkpoint find them. Those that
// have no file yet come from source.
func (d *Dir) Pin(size int64, source Source) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if size == d.pinned[0] {
		return nil
	}
	var written []tlog.Tile
	for _, t := range edge(size) {
		if _, err := os.Stat(d.File(Path(t))); err == nil {
			continue
		}
		data, err := source(t)
		if err == nil {
			err = d.write(d.File(Path(t)), data)
		}
		if err != nil {
			return err
		}
		written = append(written, t)
	}
	if err := d.sync(holders(nil, written...)); err != nil {
		return err
	}
	free := d.pinned[1]
	d.pinned = [2]int64{size, d.pinned[0]}
	for _, t := range edge(free) {
		if err := d.sweep(t); err != nil {
			return err
		}
	}
	return nil
}

// holders adds to a set the directories on the way to some tiles.
func holders(set map[string]bool, list ...tlog.Tile) map[string]bool {
	if set == nil {
		set = map[string]bool{}
	}
	for _, t := range list {
		for name := Path(t); name != "."; {
			name = filepath.Dir(name)
			set[name] = true
		}
	}
	return set
}

func (d *Dir) sync(dirs map[string]bool) error {
	for name := range dirs {
		if err := system.SyncDir(d.File(name)); err != nil && !errors.Is(err, fs.ErrNotExist) { // or swept
			return err
		}
	}
	return nil
}
