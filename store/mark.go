package store

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/codec"
	"abad/internal/system"
)

// markFile records, separately from badger's files, what must exist. It has a fixed
// size and is written in place, so this also works on a full disk.
const (
	markFile = "OPENED"
	markSize = 8 + 8 + 4
)

// mark is the state of the store when it was last opened.
type mark struct {
	making   bool // the store was never finished, see [beginMaking]
	salvaged bool // see [Store.Salvaged]
	exists   bool
	Version  uint64 // the last transaction that was on disk
	Log      uint64 // the newest write-ahead log, which must exist; 0: the store was closed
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
		return m, damaged(markFile, "it fails its checksum")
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
		return damaged("the tables", "transaction %d was written, but the last one found is %d", before.Version, version)
	}
	newest, err := newestLog(s.dir, ".mem")
	if err != nil {
		return err
	}
	if err := (mark{Version: version, Log: newest}).write(s.dir); err != nil {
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

// When badger opens, it cuts off the newest value log at the first entry that it cannot read.
// After a crash that is right, because the last transaction can be torn. Otherwise it would
// delete up to 64 MiB of good data after one wrong byte. Two things show how much must be there:
//
//   - Badger writes a transaction to its write-ahead log only when the value log is on disk. So
//     the places in the write-ahead log are never in the torn part. Each transaction has one,
//     see endKey.
//   - After an orderly stop there is no write-ahead log. Then endFile has the end of the logs.

const endFile = "CLOSED"

// endKey has a value without a meaning that is just large enough for the value log.
var endKey = []byte{ownKey, 'e'}

// end says how long the files are that badger would cut off.
type end struct {
	Version  uint64 `cbor:"0,keyasint"` // of the mark that this belongs to
	Values   extent `cbor:"1,keyasint"`
	Manifest int64  `cbor:"2,keyasint"`
}

// extent is a part of the value log, from its beginning.
type extent struct {
	_    struct{} `cbor:",toarray"`
	File uint64   // the last one
	End  int64    // in it
}

func (e extent) max(o extent) extent {
	if o.File > e.File || o.File == e.File && o.End > e.End {
		return o
	}
	return e
}

// untorn is the extent of a newest file in which nothing can be torn.
const untorn = math.MaxInt64

// readEnd returns what a store must have that was closed. Without endFile it was killed after
// its last transaction, or a version without that file has closed it. Then nothing is torn either.
func readEnd(dir string, m mark) (e end, err error) {
	data, err := os.ReadFile(filepath.Join(dir, endFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return e, err
	}
	if !m.exists || m.Log != 0 {
		return e, nil
	}
	if cut := len(data) - crcSize; cut > 0 && crc32.Checksum(data[:cut], castagnoli) == binary.BigEndian.Uint32(data[cut:]) &&
		codec.Unmarshal(data[:cut], &e) == nil && e.Version == m.Version {
		return e, nil
	}
	newest, err := newestValues(dir)
	return end{Values: extent{File: newest, End: untorn}}, err
}

// writeEnd records the end of a store that was closed. If it has failed, its last transaction
// can be torn.
func writeEnd(dir string, version uint64, failed bool) (err error) {
	unlock, err := tryLock(dir)
	if errors.Is(err, ErrLocked) {
		return nil // the next process has opened the store already
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	e := end{Version: version}
	if !failed {
		newest, err := newestValues(dir)
		if err != nil {
			return err
		}
		for path, size := range map[string]*int64{filepath.Join(dir, valuesName(newest)): &e.Values.End, filepath.Join(dir, badger.ManifestFilename): &e.Manifest} {
			info, err := os.Stat(path)
			if err != nil {
				return err
			}
			*size = info.Size()
		}
		e.Values.File = newest
	}
	return e.write(dir)
}

func (e end) write(dir string) error {
	f, err := os.OpenFile(filepath.Join(dir, endFile), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	data := codec.Marshal(e)
	_, err = f.Write(binary.BigEndian.AppendUint32(data, crc32.Checksum(data, castagnoli)))
	return errors.Join(err, f.Sync(), f.Close(), system.SyncDir(dir))
}

func forgetEnd(dir string) error {
	err := os.Remove(filepath.Join(dir, endFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, system.SyncDir(dir))
}

func valuesName(number uint64) string { return fmt.Sprintf("%06d.vlog", number) }

// newestValues returns the number of the newest value log file, or 0.
func newestValues(dir string) (uint64, error) { return newestLog(dir, ".vlog") }

func newestLog(dir, extension string) (newest uint64, err error) {
	logs, err := system.WithSuffix(dir, extension)
	for _, path := range logs {
		newest = max(newest, logNumber(path))
	}
	return newest, err
}

const (
	metaPlace = 1 << 1 // the value is a place in the value log
	maxHead   = 2 + 3*binary.MaxVarintLen64
)

// loggedValues returns how far the value log goes, as a write-ahead log shows it. A place there
// has three numbers in the machine's byte order: file, size and offset.
func loggedValues(path string) (had extent, err error) {
	data, err := os.ReadFile(path)
	for at := logHead; at < len(data); {
		size, _, _ := entryAt(data[at:])
		if size == 0 {
			break
		}
		head, meta, key, value := entryHead(data[at:])
		if meta&metaPlace != 0 && value == placeLen {
			place := data[at+head+int(key):]
			number := func(i int) uint32 { return binary.NativeEndian.Uint32(place[4*i:]) }
			had = had.max(extent{File: uint64(number(0)), End: int64(number(1)) + int64(number(2))})
		}
		at += size
	}
	return had, err
}

// inspectValues checks that badger will not cut off anything that was on disk. It opens only the
// newest file in this way. Damage in the others is found when they are read.
func inspectValues(dir string, had extent) error {
	newest, err := newestValues(dir)
	if err != nil || had.File < newest || had.File == 0 {
		return err
	}
	name := valuesName(had.File)
	if had.File > newest {
		return damaged(name, "it is missing")
	}
	f, err := os.Open(filepath.Join(dir, name))
	if err != nil {
		return err
	}
	defer f.Close()
	whole, err := readable(f, had.End)
	if err != nil || whole >= had.End {
		return err
	}
	if had.End == untorn {
		zeros, err := onlyZeros(io.NewSectionReader(f, whole, untorn-whole))
		if zeros || err != nil {
			return err // badger had made room for more
		}
	}
	return damaged(name, "the data at offset %d is unreadable, but more was written", whole)
}

// readable returns where the first entry begins that cannot be read, or an offset from until on.
func readable(f *os.File, until int64) (at int64, err error) {
	in := bufio.NewReaderSize(io.NewSectionReader(f, logHead, untorn-logHead), 1<<20)
	for at = logHead; at < until; {
		head, err := in.Peek(maxHead)
		if err != nil && !errors.Is(err, io.EOF) {
			return at, err
		}
		size, _, key, value := entryHead(head)
		if size == 0 || value > MaxRecord {
			break
		}
		sum, entry := crc32.New(castagnoli), int64(size)+int64(key)+int64(value)
		_, err = io.CopyN(sum, in, entry)
		var want [crcSize]byte
		if err == nil {
			_, err = io.ReadFull(in, want[:])
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || err == nil && sum.Sum32() != binary.BigEndian.Uint32(want[:]) {
			break
		}
		if err != nil {
			return at, err
		}
		at += entry + crcSize
	}
	return at, nil
}

func onlyZeros(r io.Reader) (bool, error) {
	data := make([]byte, 1<<20)
	for {
		n, err := r.Read(data)
		if len(bytes.Trim(data[:n], "\x00")) > 0 {
			return false, nil
		}
		if err != nil {
			if errors.Is(err, io.EOF) {
				err = nil
			}
			return true, err
		}
	}
}
