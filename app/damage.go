package app

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"

	dberrors "github.com/syndtr/goleveldb/leveldb/errors"

	"abad/internal/base/badgerdir"
	"abad/internal/base/codec"
	"abad/internal/base/system"
)

// ErrDamaged means that the state's files are corrupt. Nothing was computed from them. If [Open] returns it, the
// directory is unusable, and [NewHost] rebuilds the state by itself.
var ErrDamaged = errors.New("the state is damaged")

// classify makes an error of the files an [ErrDamaged] or an [ErrFull], if it is one.
func classify(err error) error {
	corrupt, ok := errors.AsType[*dberrors.ErrCorrupted](err)
	switch {
	case err == nil, errors.Is(err, ErrDamaged), errors.Is(err, ErrFull):
		return err
	case ok:
		if missing, ok := corrupt.Err.(*dberrors.ErrMissingFiles); ok {
			return fmt.Errorf("%w: %v is missing", ErrDamaged, missing.Fds[0])
		}
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	case system.BadRead(err), dberrors.IsCorrupted(err):
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	case system.NoRoom(err):
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return err
}

// trouble ends the host if there is an error, and returns that.
func (d *database) trouble(err error) error {
	if err = classify(err); err == nil {
		return nil
	}
	why := err
	if errors.Is(err, ErrDamaged) && d.opened.Load() {
		why = fmt.Errorf("state in %q: %w; restart the host to repair it", d.dir, err)
	}
	d.fail(why)
	return why
}

// audit checks that the records add up at each version that can be read. Each block of a file has a checksum, but that
// does not show a missing file, or a record that went wrong in memory.
func (d *database) audit() error {
	last := d.at(math.MaxUint64)
	defer last.Discard()
	data, err := last.get(progressKey)
	if err != nil {
		return err
	}
	if data == nil {
		if written, err := d.has(ofReplaced); !written { // new, or a part of a snapshot
			return err
		}
	}
	var p progress
	if err := codec.Unmarshal(data, &p); err != nil || p.Version == 0 {
		return errNoProgress
	}
	if err := d.dropAfter(p.Version); err != nil {
		return err
	}
	d.newest.Store(p.Version)
	versions := []uint64{p.Version, p.Whole, p.Points[0].Version, p.Points[1].Version}
	for i, version := range versions {
		if version == 0 || slices.Contains(versions[:i], version) {
			continue
		}
		total, balances, err := d.addUp(version)
		switch {
		case err != nil:
			return err
		case !balances && i < 2:
			return fmt.Errorf("%w: the records after block %d do not add up", ErrDamaged, p.Last)
		case !balances:
			d.lost = append(d.lost, version)
		case i == 0:
			d.total = total
		}
	}
	return nil
}

var errNoProgress = fmt.Errorf("%w: it does not record which blocks were applied", ErrDamaged)

// addUp returns the sum of the checksums of a version's records, but for the progress, and whether that is right.
func (d *database) addUp(version uint64) (total uint64, balances bool, err error) {
	v := d.at(version)
	defer v.Discard()
	want, err := v.get(totalKey)
	if err != nil {
		return 0, false, err
	}
	records := v.cursor("", "")
	defer records.close()
	var data []byte
	var hash sum // stands in for the total, which early releases did not write
	for {
		key, value, err := records.next()
		switch {
		case err != nil:
			return 0, false, err
		case key == "":
			var p progress
			if codec.Unmarshal(data, &p) != nil || p.Version != version {
				return 0, false, nil
			}
			if want == nil {
				return total, bytes.Equal(hash.bytes(), p.Sum), nil
			}
			return total, bytes.Equal(want, totalValue(total+checksum(progressKey, data))), nil
		case key == progressKey:
			data = value
		case key != totalKey:
			if total += checksum(key, value); want == nil && hashed(key) {
				hash.add(key, value)
			}
		}
	}
}

// damagedDir is in the directory of a state, and has the last one that was damaged.
const damagedDir = "damaged"

// setAside moves a state into damagedDir. What a crash leaves of it is damaged too.
func setAside(dir string) (err error) {
	unlock, err := badgerdir.Lock(dir)
	if err != nil {
		return err
	}
	defer func() { err = classify(errors.Join(err, unlock())) }()
	aside := filepath.Join(dir, damagedDir)
	if err := errors.Join(os.RemoveAll(aside), os.Mkdir(aside, 0o700)); err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if name := e.Name(); name == recordsDir || ofBadger(name) {
			err = errors.Join(err, os.Rename(filepath.Join(dir, name), filepath.Join(aside, name)))
		}
	}
	return err
}
