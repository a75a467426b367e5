package tiles

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"abad/internal/base/system"
)

// The directory is read by others: a web server of another user, or a program that copies it. So its modes do not
// depend on the umask, and it has nothing but whole files. Who wants to keep others out closes the top directory.
const (
	fileMode = 0o644
	dirMode  = 0o755
	// unfinished begins the name of a file that is being written.
	unfinished = ".new-"
	// formerScratch is where release 34f4a9c wrote them.
	formerScratch = ".unfinished"
)

// write is atomic. The file is durable once its directories are synced. It is made in its own directory, which may be on
// another file system than the top one.
func (d *Dir) write(path string, data []byte) error {
	d.writing.RLock()
	defer d.writing.RUnlock()
	if err := makeDirs(filepath.Dir(path)); err != nil {
		return err
	}
	if err := writeUnseen(path, data); !errors.Is(err, errors.ErrUnsupported) {
		return err
	}
	return system.WriteAtomically(path, filepath.Dir(path), data, fileMode)
}

// makeDirs makes the directories of a path that are missing, for everybody to read.
func makeDirs(path string) error {
	info, err := os.Stat(path)
	if err == nil && !info.IsDir() {
		return fmt.Errorf("%s is not a directory", path)
	}
	if above := filepath.Dir(filepath.Clean(path)); !errors.Is(err, fs.ErrNotExist) || above == path {
		return err
	} else if err := makeDirs(above); err != nil {
		return err
	}
	if target, err := os.Readlink(path); err == nil {
		return fmt.Errorf("%s is a link to %s, which does not exist", path, target)
	}
	if err := os.Mkdir(path, dirMode); err != nil && !errors.Is(err, fs.ErrExist) { // tiles are written side by side
		return err
	}
	return openUp(path)
}

// openUp lets everybody read a directory. It keeps other bits, like the one that hands down the group.
func openUp(dir string) error {
	info, err := os.Stat(dir)
	if err != nil || info.Mode()&dirMode == dirMode {
		return err
	}
	return os.Chmod(dir, info.Mode()|dirMode)
}

// tidiedFirst is how many names a start waits for. There are two for each 256 values of the log.
const tidiedFirst = 10_000

// tidy removes what a crash has left, and opens up the directories of tiles that a crash or an earlier release has left closed.
// In a long log it goes on in the background.
func (d *Dir) tidy() error {
	if err := os.RemoveAll(d.File(formerScratch)); err != nil && !system.NoRoom(err) {
		return err
	}
	if _, _, err := d.removeUnfinished(d.path); err != nil {
		return err
	}
	open := []string{d.File("tile")}
	next := func() (names int, err error) {
		below, names, err := d.removeUnfinished(open[0])
		if err == nil {
			_ = openUp(open[0]) // it may be a mount point of somebody else, who has chosen its mode
		}
		open = append(open[1:], below...)
		return names, err
	}
	for seen := 0; len(open) > 0 && seen < tidiedFirst; {
		names, err := next()
		if seen += names; err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	d.tidying.Go(func() {
		for len(open) > 0 && !d.closed.Load() {
			_, _ = next() // who needs a file says what is wrong
		}
	})
	return nil
}

// removeUnfinished returns the directories in dir that can have tiles, and how many names it has.
func (d *Dir) removeUnfinished(dir string) (below []string, names int, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if e.IsDir() && (e.Name() == "entries" || strings.Trim(e.Name(), "x0123456789.p") == "") {
			below = append(below, path)
		} else if strings.HasPrefix(e.Name(), unfinished) {
			d.writing.Lock()
			if failed := os.Remove(path); !system.NoRoom(failed) {
				err = errors.Join(err, failed)
			}
			d.writing.Unlock()
		}
	}
	return below, len(entries), err
}
