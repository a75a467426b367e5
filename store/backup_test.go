package store

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/zeebo/blake3"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
)

// A backup of a store in use is a consistent snapshot, and a store restored from it has
// everything. A backup with a changed or missing byte is refused.
func TestBackup(t *testing.T) {
	s := open(t, t.TempDir(), Options{Identity: []byte("me")})
	payload := bytes.Repeat([]byte("payload "), 2000)
	var digests []bft.Hash
	for h := uint64(1); h <= 5; h++ {
		data := append(fmt.Append(nil, h), bytes.Repeat(payload, int(1+h%2*4))...) // large ones go to files
		d := batch.Digest(data)
		digests = append(digests, d)
		if err := s.PutBatch(d, 1, data); err != nil {
			t.Fatal(err)
		}
		if h == 5 {
			break // this one stays pending
		}
		if err := errors.Join(s.PutBlock(h, fmt.Append(nil, "block ", h), make([]byte, 32), []bft.Hash{d}), s.PutCertificate(h, []byte("cert"))); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(s.SetMeta("name", []byte("x")), s.Append([]Record{{Epoch: 5, Data: []byte("entry")}})); err != nil {
		t.Fatal(err)
	}
	var backup bytes.Buffer
	if err := s.Backup(&backup); err != nil {
		t.Fatal(err)
	}
	if err := s.SetMeta("later", []byte("x")); err != nil {
		t.Fatal(err)
	}

	dir := t.TempDir()
	if err := Restore(dir, Options{}, bytes.NewReader(backup.Bytes())); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(dir, Options{Identity: []byte("you")}); !errors.Is(err, ErrIdentity) {
		t.Errorf("another node opens it: %v", err)
	}
	r := open(t, dir, Options{Identity: []byte("me")})
	if r.Height() != 4 || r.Certified() != 4 {
		t.Errorf("height %d, certified %d", r.Height(), r.Certified())
	}
	for _, d := range digests {
		if data, err := r.Batch(d); err != nil || batch.Digest(data) != d {
			t.Errorf("a batch of a block that the store cannot look into: %v", err)
		}
	}
	for h := uint64(1); h <= 4; h++ {
		if got, err := r.Block(h); err != nil || string(got) != fmt.Sprint("block ", h) {
			t.Errorf("block %d: %q, %v", h, got, err)
		}
	}
	pending := 0
	for p := range r.Pending() {
		pending++
		if data, err := r.Batch(p.Digest); err != nil || batch.Digest(data) != p.Digest {
			t.Errorf("pending batch: %v", err)
		}
	}
	if got := journalOf(t, r, 5); pending != 1 || len(got) != 1 || got[0] != "entry" {
		t.Errorf("%d pending batches, journal %v", pending, got)
	}
	if _, err := r.Meta("later"); !errors.Is(err, ErrNotFound) {
		t.Errorf("what came after the backup: %v", err)
	}
	if err := Restore(dir, Options{}, bytes.NewReader(backup.Bytes())); err == nil {
		t.Error("restored into a store that is in use")
	}

	whole := backup.Bytes()
	for _, cut := range []int{0, 5, len(backupHeader), len(whole) / 2, len(whole) - 33, len(whole) - 1} {
		if err := Restore(t.TempDir(), Options{}, bytes.NewReader(whole[:cut])); !errors.Is(err, ErrBackup) {
			t.Errorf("the first %d of %d bytes: %v", cut, len(whole), err)
		}
	}
	for _, at := range []int{0, 20, len(whole) / 3, len(whole) / 2, len(whole) - 40, len(whole) - 1} {
		bad := bytes.Clone(whole)
		bad[at] ^= 1
		if err := Restore(t.TempDir(), Options{}, bytes.NewReader(bad)); !errors.Is(err, ErrBackup) {
			t.Errorf("byte %d of %d changed: %v", at, len(whole), err)
		}
	}
	if err := Restore(t.TempDir(), Options{}, bytes.NewReader(append(whole, 0))); !errors.Is(err, ErrBackup) {
		t.Error("a byte too much")
	}
}

// A backup cannot contain records that only a store itself can write.
func TestBackupWithInternalRecords(t *testing.T) {
	for _, key := range [][]byte{placeOf(bft.Hash{1}), oldFoldedKey, namedKey(progressName), {blockKey, 1}} {
		var backup bytes.Buffer
		out := bufio.NewWriter(&backup)
		out.WriteString(backupHeader)
		err := errors.Join(putBytes(out, key), putBytes(out, make([]byte, 8)), putBytes(out, nil), out.Flush())
		sum := blake3.Sum256(backup.Bytes())
		backup.Write(sum[:])
		if err != nil {
			t.Fatal(err)
		}
		if err := Restore(t.TempDir(), Options{}, bytes.NewReader(backup.Bytes())); !errors.Is(err, ErrBackup) {
			t.Errorf("%x: %v", key, err)
		}
	}
}

// rewritten returns a backup in which change has replaced some values.
func rewritten(t *testing.T, backup []byte, change func(key, value []byte) []byte) *bytes.Reader {
	t.Helper()
	var changed bytes.Buffer
	out := bufio.NewWriter(&changed)
	out.WriteString(backupHeader)
	err := eachBackup(bytes.NewReader(backup), func(_ int64, key, value []byte) error {
		return errors.Join(putBytes(out, key), putBytes(out, change(key, value)))
	})
	if err = errors.Join(err, putBytes(out, nil), out.Flush()); err != nil {
		t.Fatal(err)
	}
	sum := blake3.Sum256(changed.Bytes())
	changed.Write(sum[:])
	return bytes.NewReader(changed.Bytes())
}

// A backup that Open would refuse afterwards is refused before anything is written.
func TestRestoreRefusesWhatOpenWould(t *testing.T) {
	s := open(t, t.TempDir(), Options{Identity: []byte("me")})
	putBatch(t, s, 1, 5000)
	var backup bytes.Buffer
	if err := s.Backup(&backup); err != nil {
		t.Fatal(err)
	}
	of := func(f uint64) func(key, value []byte) []byte {
		return func(key, value []byte) []byte {
			if string(key) == string(namedKey(formatName)) {
				return codec.Marshal(formatRecord{Format: f, Identity: []byte("me")})
			}
			return value
		}
	}
	hole := func(key, value []byte) []byte {
		if key[0] == batchKey {
			return nil
		}
		return value
	}
	for _, c := range []struct {
		name   string
		change func(key, value []byte) []byte
		as     string
		want   error
		says   string
	}{
		{"an older format", of(7), "me", ErrVersion, "no release has written format 7"},
		{"a newer format", of(archiveFormat + 1), "me", ErrVersion, "the backup was written by a newer release (format 11, this program supports 10): run that release"},
		{"another node", of(format), "you", ErrIdentity, ""},
		{"a hole", hole, "me", ErrBackup, "damaged when the backup was taken"},
		{"the right one", of(format), "me", nil, ""},
		{"that of the last release", of(badgerFormat), "me", nil, ""},
	} {
		dir := t.TempDir()
		err := Restore(dir, Options{Identity: []byte(c.as), Log: quiet}, rewritten(t, backup.Bytes(), c.change))
		if !errors.Is(err, c.want) || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v", c.name, err)
		}
		if left := filesOf(t, dir); err != nil && len(left) > 0 {
			t.Errorf("%s: it left %v", c.name, left)
		}
		if err := CheckBackup(rewritten(t, backup.Bytes(), c.change)); errors.Is(err, ErrBackup) != (c.want == ErrBackup) || err != nil && c.want != ErrBackup {
			t.Errorf("%s: whether it is whole: %v", c.name, err)
		}
	}
}

func FuzzBackup(f *testing.F) {
	f.Add([]byte(backupHeader + "\x01m\x01x\x00"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if err := CheckBackup(bytes.NewReader(data)); err != nil && !errors.Is(err, ErrBackup) {
			t.Fatal(err)
		}
	})
}

// A backup with a valid digest can still be absurd. It must not fill the disk, or keep the upkeep busy for ever.
func TestAnAbsurdBackup(t *testing.T) {
	far := binary.BigEndian.AppendUint64(nil, 1<<40)
	for _, key := range [][]byte{numberKey(blockKey, 1<<40), numberKey(certificateKey, 1<<40), namedKey(prunedName), namedKey(headlessName)} {
		var backup bytes.Buffer
		out := bufio.NewWriter(&backup)
		out.WriteString(backupHeader)
		must(t, putBytes(out, namedKey(formatName)), putBytes(out, codec.Marshal(formatRecord{Format: format})), putBytes(out, key), putBytes(out, far), putBytes(out, nil), out.Flush())
		sum := blake3.Sum256(backup.Bytes())
		if err := Restore(t.TempDir(), Options{Log: quiet}, bytes.NewReader(append(backup.Bytes(), sum[:]...))); !errors.Is(err, ErrBackup) {
			t.Errorf("%q: %v", key, err)
		}
	}
}
