package home

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"abad/internal/base/system"
)

// A transaction changes several files, all or none. The new ones are first written to stagedDir beside them. Renaming
// that to committedDir decides: after a crash, the next command or start moves them to their places.
type transaction struct {
	files []update
	dirs  []string
	err   error        // of reading an old file, which could then not be put back
	fault func() error // for tests: called before each step that changes what readers see
}

const (
	stagedDir    = ".staged"
	committedDir = ".committed"
)

type update struct {
	path      string
	data, old []byte
	mode      fs.FileMode
	existed   bool
}

// put adds a file. mode is that of a new one, and limits that of an old one. A file that has the data already is left alone, so
// it can be read-only.
func (t *transaction) put(path string, data []byte, mode fs.FileMode) {
	old, err := read(path, maxRoster, false)
	if info, gone := os.Stat(path); err == nil && gone == nil && bytes.Equal(old, data) && (mode&0o077 != 0 || info.Mode()&0o077 == 0) {
		return
	}
	if !errors.Is(err, fs.ErrNotExist) {
		t.err = cmp.Or(t.err, err)
	}
	t.files = append(t.files, update{path, data, old, mode, !errors.Is(err, fs.ErrNotExist)})
	if dir := filepath.Dir(path); !slices.Contains(t.dirs, dir) {
		t.dirs = append(t.dirs, dir)
	}
}

// commit writes the files. The caller has locked their directories with [begin].
func (t *transaction) commit() error {
	err := t.stage()
	if err == nil {
		err = t.apply()
	}
	for _, dir := range t.dirs {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, stagedDir)), os.RemoveAll(filepath.Join(dir, committedDir)))
		if err == nil {
			err = system.SyncDir(dir)
		}
	}
	return err
}

// stage does all that a full disk, a mount or a permission can refuse.
func (t *transaction) stage() error {
	if t.err != nil {
		return t.err
	}
	for _, f := range t.files {
		if err := replaceable(f.path); err != nil {
			return err
		}
	}
	for _, dir := range t.dirs {
		staged := filepath.Join(dir, stagedDir)
		owner, err := ownerFile(dir) // who has to finish after a crash
		if err == nil {
			err = errors.Join(os.RemoveAll(staged), os.Mkdir(staged, 0o700))
		}
		if err == nil && os.Geteuid() == 0 {
			err = chownLike(staged, owner)
		}
		if err != nil {
			return system.Blame(dir, err)
		}
	}
	for _, f := range t.files {
		temp := filepath.Join(filepath.Dir(f.path), stagedDir, filepath.Base(f.path))
		err := system.Create(temp, f.data, f.mode)
		if err == nil {
			err = inherit(temp, f.path, f.mode)
		}
		if err != nil {
			return system.Blame(f.path, err)
		}
	}
	return nil
}

// apply moves the files to their places. If one fails after all, it puts the old ones back.
func (t *transaction) apply() (err error) {
	step := func(do func() error) bool {
		if err == nil && t.fault != nil {
			err = t.fault()
		}
		if err == nil {
			err = do()
		}
		return err == nil
	}
	for _, dir := range t.dirs {
		staged := filepath.Join(dir, stagedDir)
		step(func() error { return system.SyncDir(staged) })
		step(func() error { return move(staged, filepath.Join(dir, committedDir)) })
	}
	for i, f := range t.files {
		if step(func() error {
			return move(filepath.Join(filepath.Dir(f.path), committedDir, filepath.Base(f.path)), f.path)
		}) {
			continue
		}
		for _, done := range t.files[:i] {
			if done.existed {
				err = errors.Join(err, replaceFile(done.path, done.old, done.mode))
			} else {
				err = errors.Join(err, removeFile(done.path))
			}
		}
		break
	}
	return err
}

// begin waits until no other command changes these directories, and finishes what a crash has interrupted there. A node
// reads their files without the lock, since each is replaced at once.
func begin(dirs ...string) (end func(), err error) {
	var unlocks []func() error
	end = func() {
		for _, unlock := range unlocks {
			_ = unlock() // nothing was written through it
		}
	}
	for i, dir := range dirs {
		if slices.ContainsFunc(dirs[:i], func(other string) bool { return sameFile(dir, other) }) {
			continue
		}
		unlock, err := system.Lock(dir)
		if err == nil {
			unlocks = append(unlocks, unlock)
			err = redo(dir)
		}
		if err != nil {
			end()
			return nil, err
		}
	}
	return end, nil
}

// finishTransaction is [begin] for those who only read.
func finishTransaction(dir string) error {
	if !exists(filepath.Join(dir, committedDir)) {
		return nil
	}
	end, err := begin(dir)
	if err == nil {
		end()
	}
	return err
}

func redo(dir string) error {
	committed := filepath.Join(dir, committedDir)
	if info, err := os.Lstat(committed); err != nil || !info.IsDir() {
		return nil
	}
	entries, err := os.ReadDir(committed)
	for _, e := range entries {
		if err == nil && !e.Type().IsRegular() {
			err = fmt.Errorf("%s is not a file", filepath.Join(committed, e.Name()))
		}
		if err == nil {
			err = move(filepath.Join(committed, e.Name()), filepath.Join(dir, e.Name()))
		}
	}
	if err != nil {
		return fmt.Errorf("finish an interrupted change: %w", err)
	}
	return errors.Join(os.Remove(committed), system.SyncDir(dir))
}

func sameFile(a, b string) bool {
	x, err := os.Stat(a)
	y, other := os.Stat(b)
	return err == nil && other == nil && os.SameFile(x, y)
}
