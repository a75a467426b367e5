package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
)

// driveCache makes writes durable on macOS. There, O_SYNC and msync(2) only bring data to the drive's cache, which a
// power cut empties in any order. F_FULLFSYNC (fcntl(2)) waits for the medium, and [os.File.Sync] uses it. So does
// badger for its manifest and its directory, but not for its logs.
type driveCache struct {
	dir  string
	sync func(*os.File) error // nil: this system needs none

	mu   sync.Mutex
	from map[string]uint64 // by extension: logs with lower numbers are complete and flushed
}

func (c *driveCache) flush(f *os.File) error {
	if c.sync == nil {
		return nil
	}
	return c.sync(f)
}

// flushLogs flushes what badger has written to its value log and its write-ahead log.
func (c *driveCache) flushLogs() error {
	if err := c.flushLog(".vlog"); err != nil {
		return err
	}
	return c.flushLog(".mem")
}

// flushLog flushes the files of one log that may have changed since the last time.
func (c *driveCache) flushLog(extension string) error {
	if c.sync == nil {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	files, err := os.ReadDir(c.dir)
	if err != nil {
		return err
	}
	newest := c.from[extension]
	for _, file := range files {
		path := filepath.Join(c.dir, file.Name())
		if filepath.Ext(path) != extension || logNumber(path) < c.from[extension] {
			continue
		}
		f, err := os.OpenFile(path, os.O_RDWR, 0)
		if errors.Is(err, fs.ErrNotExist) {
			continue // its records are in a table now
		}
		if err != nil {
			return err
		}
		if err := errors.Join(c.sync(f), f.Close()); err != nil {
			return err
		}
		newest = max(newest, logNumber(path))
	}
	c.from[extension] = newest
	return nil
}

// barrierLog flushes the value log before badger writes its places to the write-ahead log. In the other order, a power
// cut would look like damage (see endFile). A debug message is badger's only call between the two. A test checks that
// it still is.
type barrierLog struct {
	badgerLog
	cache *driveCache
}

func (l barrierLog) Debugf(format string, _ ...any) {
	if format != "Writing to memtable" {
		return
	}
	if err := l.cache.flushLog(".vlog"); err != nil {
		l.failed(err)
	}
}
