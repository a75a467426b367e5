package topics

import (
	"cmp"
	"context"
	"encoding/binary"
	"os"
	"path/filepath"
	"slices"

	"abad/internal/base/system"
)

// damagedValuesDirs have the newer one first. A repair can wait long for room, and meanwhile its successor can fail too.
var damagedValuesDirs = [...]string{damagedValuesDir + ".2", damagedValuesDir}

// damagedValues returns the databases of values that are set aside in the directory of a store.
func damagedValues(dir string) (paths []string) {
	for _, name := range damagedValuesDirs {
		if path := filepath.Join(dir, name); exists(path) {
			paths = append(paths, path)
		}
	}
	return paths
}

// setValuesAside makes way for a new database, whose sweep of the whole journal finds out what is lost.
func setValuesAside(dir string) error {
	path := filepath.Join(dir, valuesDir)
	for _, name := range slices.Backward(damagedValuesDirs[:]) {
		if aside := filepath.Join(dir, name); exists(path) && !exists(aside) {
			return cmp.Or(os.Rename(path, aside), system.SyncDir(dir))
		}
	}
	return os.RemoveAll(path)
}

// salvage copies the slots that can be read, because they may be the last in the cluster. Then it deletes the damaged databases.
//
// Without room it stops, and the sweep goes ahead, since pruning waits for that. v is nil before the sweep, which checks
// the copies. Afterwards only the true entries of wanted slots are taken.
func (k *keeper) salvage(ctx context.Context, v *view) error {
	for len(k.damaged) > 0 && k.roomToSpare() {
		for item, err := range scanDamaged(k.damaged[0], slotKey, slotKey) {
			if lacksRoom(err) {
				k.noteRefusal(err)
				return k.values.flush()
			}
			if k.values.db.size >= flushBytes {
				if err := k.values.flush(); err != nil || !k.roomToSpare() {
					return err
				}
			}
			if err := cmp.Or(err, context.Cause(ctx)); err != nil {
				return err
			}
			if err := k.salvageSlot(v, item); err != nil {
				return err
			}
		}
		if err := k.values.flush(); err != nil {
			return err
		}
		if err := cmp.Or(os.RemoveAll(k.damaged[0]), system.SyncDir(k.conf.Dir)); err != nil {
			return err
		}
		k.damaged = k.damaged[1:]
	}
	return nil
}

func (k *keeper) salvageSlot(v *view, item keyValue) error {
	if len(item.value) <= 8 {
		return nil
	}
	name, found := item.key[len(slotKey):], slot{binary.BigEndian.Uint64(item.value), item.value[8:]}
	now, known, err := k.values.slot(name)
	take := known && len(now.data) == 0 && now.place == found.place || !known && v == nil
	if take && err == nil && v != nil {
		var of string
		of, take, err = v.holds(found)
		take = take && of == name
	}
	if take && err == nil {
		if k.values.setSlot(name, found); known {
			k.values.dropWanted(found.place)
		}
	}
	return err
}
