package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
)

// markFile records, separately from badger's files, what must exist. It has a fixed
// size and is written in place, so this also works on a full disk.
const (
	markFile = "OPENED"
	markSize = 8 + 8 + 4
)

// mark is the state of the store when it was last opened.
type mark struct {
	making  bool // the store was never finished, see [beginMaking]
	exists  bool
	Version uint64 // the last transaction that was on disk
	Log     uint64 // the newest write-ahead log, which must exist; 0: the store was closed
}

func readMark(dir string) (m mark, err error) {
	data, err := os.ReadFile(filepath.Join(dir, markFile))
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(data) == 0 {
		return m, nil // a crash can happen between creating the file and writing it
	}
	if err != nil {
		return m, err
	}
	if len(data) != markSize || crc32.Checksum(data[:markSize-4], castagnoli) != binary.BigEndian.Uint32(data[markSize-4:]) {
		return m, damaged(markFile, "it has a wrong checksum")
	}
	return mark{exists: true, Version: binary.BigEndian.Uint64(data), Log: binary.BigEndian.Uint64(data[8:])}, nil
}

func (m mark) write(dir string) (err error) {
	f, err := os.OpenFile(filepath.Join(dir, markFile), os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	data := binary.BigEndian.AppendUint64(nil, m.Version)
	data = binary.BigEndian.AppendUint64(data, m.Log)
	data = binary.BigEndian.AppendUint32(data, crc32.Checksum(data, castagnoli))
	if _, err := f.WriteAt(data, 0); err != nil {
		return err
	}
	return f.Sync()
}

// markOpen records that the store is open. From now on its newest log must exist.
func (s *Store) markOpen(before mark) error {
	version := s.db.MaxVersion()
	if version < before.Version {
		return damaged("the tables", "transaction %d was there, and %d is the last one", before.Version, version)
	}
	logs, err := filepath.Glob(filepath.Join(s.dir, "*.mem"))
	if err != nil {
		return err
	}
	m := mark{Version: version}
	for _, path := range logs {
		m.Log = max(m.Log, logNumber(path))
	}
	if err := m.write(s.dir); err != nil {
		return fmt.Errorf("%s: %w", markFile, err)
	}
	s.dirInfo, err = os.Stat(s.dir)
	return err
}

// checkInPlace returns an error if the store's files are no longer at their place: somebody has deleted or
// moved them, or the disk is gone. All writes would still succeed, and be lost at the end of the process.
func (s *Store) checkInPlace() error {
	if s.dirInfo == nil {
		return nil
	}
	now, err := os.Stat(s.dir)
	if err == nil && !os.SameFile(now, s.dirInfo) {
		return fmt.Errorf("%s was replaced while it was in use", s.dir)
	}
	if err == nil {
		_, err = os.Stat(filepath.Join(s.dir, markFile))
	}
	if err != nil {
		return fmt.Errorf("the store was deleted or moved while it was in use: %w", err)
	}
	return nil
}
