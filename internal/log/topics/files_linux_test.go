package topics

import (
	"os"
	"path/filepath"
	"testing"

	"abad/internal/testing/testnet"
)

// A process cannot read the first page of its own memory, and gets the error of a bad sector.
func TestAnUnreadableFileLosesNothing(t *testing.T) {
	for _, dir := range []string{indexDir, valuesDir} {
		testnet.Bubble(t, func(t *testing.T) {
			r := newRig(t)
			register(3, r)
			r.pruneAll()
			current := filepath.Join(r.path(dir), "CURRENT")
			r.restart(func() { must(t, os.Remove(current), os.Symlink("/proc/self/mem", current)) })
			rest()
			r.hasRegistered(3)
		})
	}
}

// Writes fail although the disk seems to have room.
func TestTopicsAtAQuota(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		register(3, r)
		r.pruneAll()
		r.grow(r.entry("later", "value"))
		rest()
		full := []string{filepath.Join(r.path(indexDir), "CURRENT.bak"), filepath.Join(r.path(valuesDir), "CURRENT.bak")}
		r.restart(func() {
			must(t, os.WriteFile(r.path(spareFile), nil, 0o600))
			for _, path := range full {
				must(t, os.RemoveAll(path), os.Symlink("/dev/full", path))
			}
		})
		r.hasRegistered(3)
		r.prune(0)
		if r.prune(0); exists(r.path(spareFile)) {
			t.Fatal("the spare file is not given up")
		}
		must(t, os.Remove(full[1]))
		rest()
		r.pruneAll()
		r.shows("later", "value")
		must(t, os.Remove(full[0]))
		r.grow(r.entry("later", "new"))
		rest()
		if r.shows("later", "value", "new"); r.rebuilds.Load() > 0 || r.config.Reader.First() < r.config.Store.Height() {
			t.Errorf("%d rebuilds, and block %d is the first", r.rebuilds.Load(), r.config.Reader.First())
		}
	})
}

// The first file stands for one that LevelDB has in its cache. It reads the second only at a start.
func TestAScrubFindsAnUnreadableFileThatNobodyReads(t *testing.T) {
	for _, dir := range []string{indexDir, valuesDir} {
		for _, name := range []string{"000999.tmp", "CURRENT"} {
			testnet.Bubble(t, func(t *testing.T) {
				r := newRig(t)
				register(3, r)
				r.pruneAll()
				unread := filepath.Join(r.path(dir), name)
				must(t, os.RemoveAll(unread), os.Symlink("/proc/self/mem", unread))
				r.Scrubbed(1)
				rest()
				if _, err := os.Readlink(unread); err == nil {
					t.Errorf("%s still has its unreadable %s", dir, name)
				}
				r.hasRegistered(3)
			})
		}
	}
}
