package store

import (
	"cmp"
	"errors"
	"os"

	"golang.org/x/sync/errgroup"
)

// mirror is a file of frames that no peer can repair, and its copy. Both have the same bytes. One that is missing is not open.
type mirror [2]file

const copySuffix = ".copy"

// openMirror fails with damage only if both files are missing.
func (d disk) openMirror(name string, flag int) (m mirror, err error) {
	var errs [2]error
	m[0], errs[0] = d.open(name, flag)
	m[1], errs[1] = d.open(name+copySuffix, flag)
	m[1].seed = m[0].seed
	if err = cmp.Or(unlessDamaged(errs[0]), unlessDamaged(errs[1])); err == nil && errs[1] != nil {
		err = errs[0]
	}
	if err != nil {
		m.close()
		return mirror{}, err
	}
	return m, nil
}

func (m mirror) close() {
	m[0].Close()
	m[1].Close()
}

func (m mirror) remove() error { return errors.Join(m[0].remove(m[0].name), m[1].remove(m[1].name)) }

// both calls a function for the files that are there, in parallel, so that their syncs can share a request to the disk.
func (m mirror) both(do func(file) error) error {
	var group errgroup.Group
	for _, f := range m {
		if f.File != nil {
			group.Go(func() error { return do(f) })
		}
	}
	return group.Wait()
}

// read returns the data of the frame that must be at an offset.
func (m mirror) read(at int64, kind byte, number uint64) (data []byte, err error) {
	for _, f := range m {
		if f.File == nil {
			continue
		}
		if _, data, err = f.readFrame(at, kind, number); !errors.Is(err, ErrDamaged) {
			break
		}
	}
	return data, err
}

// scan visits in order the frames up to an offset that are sound in either file, and reports whether the first had them all.
func (m mirror) scan(end int64, visit func(at int64, h frame, data []byte)) (whole bool, err error) {
	whole = m[0].File != nil
	next := int64(0)
	fillIn := func(to int64) (err error) {
		if next < to {
			whole = false
			_, err = m[1].scanSound(next, to, func(at int64, h frame, data []byte) error { visit(at, h, data); return nil })
		}
		return err
	}
	_, err = m[0].scanSound(0, end, func(at int64, h frame, data []byte) error {
		err := fillIn(at)
		next = at + frameHead + int64(h.size)
		visit(at, h, data)
		return err
	})
	if err == nil {
		err = fillIn(end)
	}
	return whole, err
}

// check reads both files up to an offset, and returns the damage of the first that has any. A missing copy is none.
func (m mirror) check(end int64) error {
	for i, f := range m {
		if f.File == nil && i > 0 {
			continue
		}
		whole, err := f.scanSound(0, end, func(int64, frame, []byte) error { return nil })
		if err != nil {
			return err
		}
		if !whole || f.File == nil || !inPlace(f.File) {
			return flawIn(f)
		}
	}
	return nil
}

func flawIn(f file) error {
	if _, err := os.Stat(f.path()); err != nil {
		return damaged(f.name, "it is missing")
	}
	return damaged(f.name, "a part of it is unreadable or fails its checksum")
}
