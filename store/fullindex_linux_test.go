package store

import (
	"os"
	"path/filepath"
	"testing"
)

// Outcomes stay readable when the index is lost and the disk has no room for a new one.
func TestOutcomesWithoutTheIndexOnAFullDisk(t *testing.T) {
	disk := ownDisk(t, "size=1g")
	if disk == "" {
		return
	}
	from, o := archivedStore(t)
	dir := filepath.Join(disk, "data")
	must(t, os.RemoveAll(filepath.Join(from, hashesDir)), os.CopyFS(dir, os.DirFS(from)))
	leave(t, disk, 0, plenty)
	o.check(t, open(t, dir, Options{}), "on a full disk")
}
