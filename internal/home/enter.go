package home

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"abad/coin"
)

// Enter moves a home to another era. The share can be nil: then the node has to get it from the others.
// After a crash, [FinishEntry] goes on.
func Enter(dir string, to Introduction, share *coin.Secret) error {
	if err := replaceFile(filepath.Join(dir, nextIntroduction), to.Encode(), 0o644); err != nil {
		return err
	}
	next := to.Roster
	if err := next.copyAPIs(dir); err != nil {
		return err
	}
	if share == nil {
		if err := os.RemoveAll(filepath.Join(dir, nextShare)); err != nil { // of an attempt for another era
			return err
		}
	} else {
		key, err := encodeCoinKey(*share)
		if err != nil {
			return err
		}
		if err := replaceFile(filepath.Join(dir, nextShare), key, 0o600); err != nil {
			return err
		}
	}
	if err := syncDir(dir); err != nil {
		return err
	}
	if err := replaceFile(filepath.Join(dir, nextFile), next.Encode(), 0o644); err != nil {
		return err
	}
	return FinishEntry(dir)
}

// copyAPIs takes from the home's present roster what its operator has written about members that stay.
func (r *Roster) copyAPIs(dir string) error {
	path := filepath.Join(dir, ClusterFile)
	data, err := read(path, maxRoster, false)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // it joins
	}
	if err != nil {
		return err
	}
	old, err := ParseRoster(path, data)
	if err != nil {
		return err
	}
	r.Nodes = slices.Clone(r.Nodes)
	for i, n := range r.Nodes {
		for _, o := range old.Nodes {
			if o.Key.Equal(n.Key) || o.Addr == n.Addr { // it may have a new key
				r.Nodes[i].API = o.API
			}
		}
	}
	return nil
}

// FinishEntry finishes what [Enter] has begun. Every step can be repeated.
func FinishEntry(dir string) error {
	if err := checkFormats(dir); err != nil {
		return err
	}
	path := filepath.Join(dir, nextFile)
	data, err := read(path, maxRoster, false)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	next, err := ParseRoster(path, data)
	if err != nil {
		return err
	}
	h := &Home{Dir: dir, Roster: next}
	if err := replaceFile(h.firstFile(), []byte(firstText), modeOf(FirstFile)); err != nil {
		return err
	}
	if err := h.switchToNextKey(); err != nil {
		return err
	}
	if err := h.loadNodeKey(); err != nil {
		return err
	}
	// The old share goes in any case. It can still sign the past.
	share := filepath.Join(dir, CoinKeyFile)
	err = os.Rename(filepath.Join(dir, nextShare), share)
	if errors.Is(err, fs.ErrNotExist) && h.loadCoinKey() != nil {
		err = os.Remove(share)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.Rename(filepath.Join(dir, nextIntroduction), filepath.Join(dir, introductionFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := syncDir(dir); err != nil {
		return err
	}
	if err := replaceFile(filepath.Join(dir, ClusterFile), data, 0o644); err != nil {
		return err
	}
	done := []string{changeDir, ChangeFile, foundingDir, FoundersFile, CardFile, nextFile} // nextFile last
	if c, err := ReadChange(dir); c != nil && err == nil && c.After == next.Hash() {       // the operator wants more already
		done = slices.Delete(done, 1, 2)
	}
	for _, name := range done {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return syncDir(dir)
}
