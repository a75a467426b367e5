package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2/z"
	"golang.org/x/sync/errgroup"
)

// inspectTables checks the tables completely, before badger opens them. Badger would leave out a damaged one,
// and begin to merge the others without it. If the end of a table is damaged, it panics, in a goroutine
// of its own. Tables that are not in the manifest were left by a crash, and badger removes them.
// It returns the last transaction in the tables.
func inspectTables(dir string) (last uint64, err error) {
	f, err := os.Open(filepath.Join(dir, badger.ManifestFilename))
	if err != nil {
		return 0, err
	}
	defer f.Close()
	manifest, _, err := badger.ReplayManifestFile(f, 0, badgerOptions(dir, nil))
	if err != nil {
		return 0, damaged(badger.ManifestFilename, "%v", err)
	}
	var mu sync.Mutex
	var tables errgroup.Group
	tables.SetLimit(3) // like badger, to keep the disk busy
	for number := range manifest.Tables {
		tables.Go(func() error {
			version, err := inspectTable(table.NewFilename(number, dir))
			mu.Lock()
			defer mu.Unlock()
			last = max(last, version)
			return err
		})
	}
	err = tables.Wait()
	return last, err
}

func inspectTable(path string) (last uint64, err error) {
	name := filepath.Base(path)
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return 0, damaged(name, "it is missing")
	}
	if err != nil {
		return 0, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	if info.Size() == 0 {
		return 0, damaged(name, "it is empty")
	}
	m, err := z.OpenMmapFileUsing(f, 0, false)
	if err != nil {
		return 0, err
	}
	defer func() {
		if recover() != nil {
			err = damaged(name, "it does not end like a table")
		}
		err = errors.Join(err, z.Munmap(m.Data))
	}()
	t, err := table.OpenTable(m, table.Options{ChkMode: options.NoVerification})
	if err == nil {
		err = t.VerifyChecksum()
	}
	if err != nil {
		return 0, damaged(name, "%v", err)
	}
	return t.MaxVersion(), nil
}
