package store

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/zeebo/blake3"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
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

// namesPart is the size of a record with names in a backup. The last one of a block is smaller, so a missing one is noticed.
const namesPart = 4 << 20

// Backup writes everything that is durable now, as a consistent snapshot. The store can
// be used in the meantime, but frees no space.
func (s *Store) Backup(w io.Writer) error { return s.BackupWith(w, nil) }

// Exporter gives meta records that a store does not have, as they were after a block.
type Exporter func(height uint64, put func(Meta) error) error

// BackupWith is [Store.Backup] with more meta records.
func (s *Store) BackupWith(w io.Writer, more Exporter) error {
	digest := blake3.New()
	out := bufio.NewWriterSize(io.MultiWriter(w, digest), 1<<20)
	_, _ = out.WriteString(backupHeader) // the next write repeats an error
	err := s.calls.do(func() error {
		defer pace.Wake(s.upkeep)
		s.keeping.RLock()
		defer s.keeping.RUnlock()
		return s.export(more, func(key, value []byte) error {
			return errors.Join(putBytes(out, key), putBytes(out, value), s.calls.closing())
		})
	})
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

// export gives all records as format 8 had them. So the releases with that format can restore a backup that has all blocks.
func (s *Store) export(more Exporter, put func(key, value []byte) error) error {
	v, err := s.view(nil)
	if err != nil {
		return err
	}
	defer v.close()
	if more != nil {
		if err := more(v.marks.height, func(m Meta) error { return put(namedKey(m.Name), m.Data) }); err != nil {
			return err
		}
	}
	if err := s.eachNote(0, func(_ uint64, e entry) error { return s.exportNote(e.key, put) }); err != nil {
		return err
	}
	err = v.each(func(key, value []byte) (err error) {
		switch {
		case key[0] == placeKey:
			key = digestKey(digestIn(key))
			value, err = s.readStored(stored{digest: digestIn(key), place: decodePlace(value)})
		case string(key) == string(namedKey(formatName)) && v.marks.headless == 0 && len(v.marks.gaps) == 0 && s.options.format == format:
			var r formatRecord
			err = codec.Unmarshal(value, &r)
			value = codec.Marshal(formatRecord{badgerFormat, r.Identity})
		case bytes.HasPrefix(key, keptPrefix(beaconKey)):
			return exportKeptBeacon(key, value, put)
		case isInternal(key), key[0] == takenKey && len(value) > 0, strings.IndexByte(ownFamilies, key[0]) < 0:
			return nil
		}
		if key[0] == batchKey {
			return s.exportBatch(Corruption{Kind: KindBatch, Digest: digestIn(key)}, value, err, put)
		}
		return cmp.Or(err, put(key, value))
	})
	for h := v.marks.gaps.after(v.marks.headless); h <= v.marks.height && err == nil; h = v.marks.gaps.after(h) {
		err = cmp.Or(s.exportBlock(h, v.marks, put), s.exportBeacon(h, put))
	}
	if old := s.old.Load(); old != nil && err == nil {
		err = s.eachUnsettled(old, func(key []byte, value func() ([]byte, error)) error {
			data, err := value()
			if key[0] == batchKey {
				return s.exportBatch(Corruption{Kind: KindBatch, Digest: digestIn(key)}, data, err, put)
			}
			return put(key, nil)
		})
	}
	return err
}

// isInternal reports whether a record describes the files of a store, so that no backup has it.
func isInternal(key []byte) bool {
	return bytes.Equal(key, namedKey(progressName)) || bytes.Equal(key, namedKey(archivedName))
}

// exportNote gives the present data of a note.
func (s *Store) exportNote(key []byte, put func(key, value []byte) error) error {
	data, err := s.note(key)
	if err != nil {
		return unlessNotFound(err)
	}
	return put(key, data)
}

// exportBatch gives a batch that was read, which must be what its name says.
func (s *Store) exportBatch(c Corruption, data []byte, err error, put func(key, value []byte) error) error {
	if err == nil && batch.Digest(data) != c.Digest {
		return s.Corrupt(c, errors.New("digest mismatch"))
	}
	if err != nil {
		return s.corruptIf(c, unlessNotFound(err))
	}
	return put(digestKey(c.Digest), data)
}

func (s *Store) exportBlock(h uint64, at marks, put func(key, value []byte) error) error {
	got, err := s.readAt(blockKey, h)
	if err != nil {
		return s.corruptIf(Corruption{Kind: KindBlock, Height: h}, err)
	}
	b := decodeBlock(got.data)
	err = put(numberKey(blockKey, h), b.record)
	for _, d := range b.taken {
		switch {
		case err != nil:
			return err
		case h <= at.pruned:
			err = put(takenOf(d), nil)
		default:
			var data []byte
			one, unread := s.storedAt(h, d)
			if unread == nil {
				data, unread = s.readStored(one)
			}
			if s.has(takenOf(d)) && !s.IsPending(d) { // it was dropped on its own, before the snapshot or since
				err = put(takenOf(d), nil)
				continue
			}
			err = s.exportBatch(Corruption{Kind: KindBatch, Height: h, Digest: d}, data, unread, put)
		}
	}
	if err == nil && h <= at.certified {
		if got, err = s.readAt(certificateKey, h); err == nil {
			err = put(numberKey(certificateKey, h), got.data)
		}
		err = s.corruptIf(Corruption{Kind: KindCertificate, Height: h}, unlessNotFound(err))
	}
	if err != nil || h <= at.nameless {
		return err
	}
	got, err = s.readAt(namesKey, h)
	err = s.corruptIf(Corruption{Kind: KindNames, Height: h}, unlessNotFound(err))
	for part := 0; part <= len(got.data)/namesPart && err == nil; part++ {
		err = put(pairKey(namesKey, h, uint64(part)), got.data[part*namesPart:min(len(got.data), (part+1)*namesPart)])
	}
	return err
}

// keySizes has the families in a backup, with the sizes of their keys; 0: any.
var keySizes = map[byte]int{metaKey: 0, batchKey: 33, takenKey: 33, pendingKey: 9, blockKey: 9, certificateKey: 9, journalKey: 17, namesKey: 17}

func putBytes(w *bufio.Writer, data []byte) error {
	_, _ = w.Write(binary.AppendUvarint(nil, uint64(len(data)))) // the next write repeats an error
	_, err := w.Write(data)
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
	tee := &hashing{in: in, digest: digest}
	var refused []error // for what a complete backup says
	known := false
	err := readBackup(tee, func(_ int64, key, value []byte) error {
		switch size, allowed := keySizes[key[0]]; {
		case !allowed, isInternal(key):
			return fmt.Errorf("%w: it has a record that only a store itself can write", ErrBackup)
		case size > 0 && len(key) != size, len(key) < 2:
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

func eachBackup(r io.ReadSeeker, fn func(at int64, key, value []byte) error) error {
	if _, err := r.Seek(0, io.SeekStart); err != nil {
		return err
	}
	return readBackup(&hashing{in: bufio.NewReaderSize(r, 1<<20), digest: io.Discard}, fn)
}

// hashing is a reader that also computes the digest of the data.
type hashing struct {
	in     *bufio.Reader
	digest io.Writer
	at     int64
}

func (h *hashing) Read(p []byte) (int, error) {
	n, err := h.in.Read(p)
	h.digest.Write(p[:n])
	h.at += int64(n)
	return n, err
}

func (h *hashing) ReadByte() (byte, error) {
	b, err := h.in.ReadByte()
	if err == nil {
		h.digest.Write([]byte{b})
		h.at++
	}
	return b, err
}

// readBackup calls fn for every record, with its offset. The slices are valid during the call.
func readBackup(r *hashing, fn func(at int64, key, value []byte) error) error {
	header := make([]byte, len(backupHeader))
	if _, err := io.ReadFull(r, header); err != nil || string(header) != backupHeader {
		return fmt.Errorf("%w: it has no backup header", ErrBackup)
	}
	var key, value []byte
	var err error
	for {
		at := r.at
		if key, err = getBytes(r, key, maxBackupKey); err != nil {
			return err
		}
		if len(key) == 0 {
			return nil
		}
		if value, err = getBytes(r, value, MaxRecord); err != nil {
			return err
		}
		if err := fn(at, key, value); err != nil {
			return err
		}
	}
}

func getBytes(r interface {
	io.Reader
	io.ByteReader
}, buf []byte, limit uint64) ([]byte, error) {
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
