package store

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"slices"

	"github.com/zeebo/blake3"

	"abad/batch"
	"abad/bft"
	"abad/internal/system"
)

// A backup begins with a header. Then come the key and the value of every record, each
// with its length before it (unsigned varint), and an empty key. The BLAKE3-256 digest
// of all that comes last. So a restore reads the file twice, first to verify it and
// then to use it.
const backupHeader = "abad-backup 1\n"

// ErrBackup marks a file that is not a complete backup.
var ErrBackup = errors.New("not a complete backup")

// maxBackupKey limits the length of a key in a backup. The keys of the store are
// shorter.
const maxBackupKey = 1 << 10

// Backup writes everything that is durable now, as a consistent snapshot. The store can
// be used in the meantime.
func (s *Store) Backup(w io.Writer) error {
	digest := blake3.New()
	out := bufio.NewWriterSize(io.MultiWriter(w, digest), 1<<20)
	if _, err := out.WriteString(backupHeader); err != nil {
		return err
	}
	err := s.scan(nil, nil, func(key []byte, r record) error {
		if len(key) == 0 || key[0] == ownKey {
			return nil
		}
		return s.asInBackup(key, r, func(key, value []byte) error {
			return errors.Join(putBytes(out, key), putBytes(out, value))
		})
	})
	if err == nil && s.checked { // the scan does not notice what is hidden
		err = s.Verify(noRest)
	}
	if err == nil {
		err = s.failure.get()
	}
	if err == nil {
		err = errors.Join(putBytes(out, nil), out.Flush())
	}
	if err == nil {
		_, err = w.Write(digest.Sum(nil))
	}
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return nil
}

// asInBackup calls fn with a record as a backup has it, which does not depend on what is in
// files. A batch must be what its name says. fn can be nil.
func (s *Store) asInBackup(key []byte, r record, fn func(key, value []byte) error) error {
	if fn == nil {
		fn = func(_, _ []byte) error { return nil }
	}
	if inFiles(key[0]) {
		data, err := s.readFile(key, r)
		if err != nil {
			return err
		}
		plain := append([]byte{batchKey}, key[1:]...)
		if key[0] == namesPlaceKey {
			plain[0] = namesKey
		}
		return fn(plain, data)
	}
	return r.value(func(value []byte) error {
		if key[0] == batchKey && batch.Digest(value) != bft.Hash(key[1:]) {
			return s.badRecord(key, errDigest)
		}
		return fn(key, value)
	})
}

func putBytes(w *bufio.Writer, data []byte) error {
	_, _ = w.Write(binary.AppendUvarint(nil, uint64(len(data)))) // the next write repeats an error
	_, err := w.Write(data)
	return err
}

// Restore makes a store in dir from a backup. It first checks that the backup is complete,
// and that [Open] with the same options will take the store. The amend functions can change
// the store before anybody else can open it. After a crash the store is unfinished, and the
// next Restore or [Open] replaces it. If dir already has a store, the error is an
// [fs.ErrExist]. If the backup is damaged, it is an [ErrBackup].
func Restore(dir string, o Options, backup io.ReadSeeker, amend ...func(*Store) error) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	if there, err := exists(dir); there || err != nil {
		return errors.Join(fmt.Errorf("restore into %q: it already contains a store: %w", dir, fs.ErrExist), err)
	}
	err := o.checkBackup(backup)
	if o.Convert != nil && errors.Is(err, errOldFormat) {
		return o.withDefaults().restoreOld(dir, backup, amend)
	}
	if err != nil {
		return err
	}
	return o.create(dir, append([]func(*Store) error{
		func(s *Store) error { return s.fill(backup) },
		func(s *Store) error { return s.compare(backup) },
		func(s *Store) error {
			if err := s.loadHeights(); err != nil || !s.checked {
				return err
			}
			return s.endNames(1, s.Height())
		},
	}, amend...)...)
}

// create makes a store in dir, in these steps. Nobody can open it before the last one.
func (o Options) create(dir string, steps ...func(*Store) error) error {
	o.Identity = nil // a backup has it
	s, making, err := openStore(dir, o)
	if err != nil {
		return err
	}
	if !making { // another process has just made it
		return errors.Join(fmt.Errorf("restore into %q: it already contains a store: %w", dir, fs.ErrExist), s.Close())
	}
	for _, step := range steps {
		if err == nil {
			err = step(s)
		}
	}
	if err = errors.Join(err, s.Close(), s.Err()); err != nil {
		_, left := beginMaking(dir) // removes the files
		return fmt.Errorf("restore into %q: %w", dir, errors.Join(err, left))
	}
	return finishMaking(dir)
}

// compare checks that the store has everything that the backup has.
func (s *Store) compare(backup io.ReadSeeker) error {
	return eachBackup(backup, func(key, want []byte) error {
		keys := [][]byte{key}
		switch key[0] {
		case batchKey:
			keys = append(keys, append([]byte{placeKey}, key[1:]...))
		case namesKey:
			keys = append(keys, append([]byte{namesPlaceKey}, key[1:]...))
		}
		return s.findOne(keys, func(key []byte, r record) error {
			return s.asInBackup(key, r, func(_, got []byte) error {
				if !bytes.Equal(got, want) {
					return s.failure.setUnreadable(damaged("badger's files", "a record differs from what was written"))
				}
				return nil
			})
		})
	})
}

// fill writes the records of a backup, in transactions of limited size.
func (s *Store) fill(backup io.ReadSeeker) error {
	var w write
	flush := func() error {
		if len(w.entries) == 0 {
			return nil
		}
		err := s.write(&w)
		w = write{}
		return err
	}
	err := eachBackup(backup, func(key, value []byte) error {
		switch {
		case key[0] == batchKey:
			w.batch(bft.Hash(key[1:]), bytes.Clone(value))
		case key[0] == namesKey:
			w.names(number(key, 0), number(key, 1), bytes.Clone(value))
		default:
			w.set(bytes.Clone(key), bytes.Clone(value))
		}
		if w.halfFull() {
			return flush()
		}
		return nil
	})
	if err == nil {
		err = flush()
	}
	return err
}

// CheckBackup reads a backup. If it is not complete, the error is an [ErrBackup]. It can be in
// the format of another version: a node is backed up before its program is replaced.
func CheckBackup(backup io.Reader) error {
	err := Options{}.checkBackup(backup)
	if errors.Is(err, ErrVersion) {
		return nil
	}
	return err
}

func (o Options) checkBackup(r io.Reader) error {
	digest := blake3.New()
	in := bufio.NewReaderSize(r, 1<<20)
	tee := &hashing{in, digest}
	var refused []error // for what a complete backup says
	known := false
	err := readBackup(tee, func(key, value []byte) error {
		switch {
		case inFiles(key[0]) || key[0] == ownKey:
			return fmt.Errorf("%w: it has a record that only a store itself can write", ErrBackup)
		case key[0] == namesKey && len(key) != len(pairKey(namesKey, 0, 0)), key[0] == batchKey && len(key) != len(digestKey(bft.Hash{})):
			return fmt.Errorf("%w: it has a malformed key", ErrBackup)
		case len(refused) > 0:
		case key[0] == batchKey && batch.Digest(value) != bft.Hash(key[1:]):
			refused = append(refused, fmt.Errorf("%w: the store was damaged when the backup was taken, and batch %s is not in it", ErrBackup, bft.Hash(key[1:]).Short()))
		case string(key) == string(namedKey(formatName)):
			known = true
			if _, err := o.decodeFormat("the backup", value); err != nil {
				refused = append(refused, err)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	var want [32]byte
	if _, err := io.ReadFull(in, want[:]); err != nil || !bytes.Equal(want[:], digest.Sum(nil)) {
		return fmt.Errorf("%w: the digest at its end does not match", ErrBackup)
	}
	if _, err := in.ReadByte(); err != io.EOF {
		return fmt.Errorf("%w: there is more data after its end", ErrBackup)
	}
	if len(refused) == 0 && !known {
		return fmt.Errorf("%w: it does not specify its format", ErrBackup)
	}
	return errors.Join(refused...)
}

func eachBackup(r io.ReadSeeker, fn func(key, value []byte) error) error {
	if _, err := r.Seek(0, io.SeekStart); err != nil {
		return err
	}
	return readBackup(&hashing{bufio.NewReaderSize(r, 1<<20), blake3.New()}, fn)
}

// hashing is a reader that also computes the digest of the data.
type hashing struct {
	in     *bufio.Reader
	digest hash.Hash
}

func (h *hashing) Read(p []byte) (int, error) {
	n, err := h.in.Read(p)
	h.digest.Write(p[:n])
	return n, err
}

func (h *hashing) ReadByte() (byte, error) {
	b, err := h.in.ReadByte()
	if err == nil {
		h.digest.Write([]byte{b})
	}
	return b, err
}

// readBackup calls fn for every record. The slices are valid during the call.
func readBackup(r *hashing, fn func(key, value []byte) error) error {
	header := make([]byte, len(backupHeader))
	if _, err := io.ReadFull(r, header); err != nil || string(header) != backupHeader {
		return fmt.Errorf("%w: it has no backup header", ErrBackup)
	}
	var key, value []byte
	var err error
	for {
		if key, err = getBytes(r, key, maxBackupKey); err != nil {
			return err
		}
		if len(key) == 0 {
			return nil
		}
		if value, err = getBytes(r, value, MaxRecord); err != nil {
			return err
		}
		if err := fn(key, value); err != nil {
			return err
		}
	}
}

func getBytes(r *hashing, buf []byte, limit uint64) ([]byte, error) {
	n, err := binary.ReadUvarint(r)
	if err != nil || n > limit {
		return nil, fmt.Errorf("%w: it is truncated or damaged", ErrBackup)
	}
	buf = slices.Grow(buf[:0], int(n))[:n]
	if _, err := io.ReadFull(r, buf); err != nil {
		return nil, fmt.Errorf("%w: it is truncated", ErrBackup)
	}
	return buf, nil
}
