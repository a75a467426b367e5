package transfer

import (
	"bufio"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
)

// A node that has begun to install a snapshot can supply none, and its faulty suppliers may fall silent at that moment. So it begins
// only when all that it needs is durable, and ends without its peers, also after a crash.

const (
	// receivedFile has the snapshot, and then its base as one more part, see [catchup.Syncer.FetchBase].
	receivedFile = "snapshot"
	// receivedMeta has its [manifest].
	receivedMeta = "snapshot"
)

// manifest describes a complete [receivedFile].
type manifest struct {
	Era    uint64   `cbor:"0,keyasint"`
	Height uint64   `cbor:"1,keyasint"`
	Base   int64    `cbor:"2,keyasint"` // its offset
	Digest bft.Hash `cbor:"3,keyasint"`
	Parts  []string `cbor:"4,keyasint"`
	// PartsOnly says that the store has the blocks, and the ledger its state. Only [Config].Parts are installed.
	PartsOnly bool `cbor:"5,keyasint,omitempty"`
}

func (t *Transfer) receivedPath() string { return filepath.Join(t.conf.Dir, receivedFile) }

// receive makes the snapshot with these digests durable, together with its base.
func (t *Transfer) receive(ctx context.Context, height uint64, digests []byte, from []bft.ID) (m *manifest, err error) {
	f, err := os.OpenFile(t.receivedPath(), os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o600)
	if system.NoRoom(err) {
		return nil, errNoRoom
	} else if err != nil {
		return nil, err
	}
	s := &snapshot{height, f, t.store}
	defer func() {
		if s.close(); err != nil {
			t.discard()
		}
		if system.NoRoom(err) && t.store.Err() == nil { // as at a quota
			err = errNoRoom
		}
	}()
	if err := t.download(ctx, s, digests, from); err != nil {
		return nil, err
	}
	m = &manifest{Era: t.conf.Keys.Ended.Era(), Height: height, Parts: t.names}
	if m.Base, err = f.Seek(0, io.SeekEnd); err != nil {
		return nil, err
	}
	t.report("fetching the blocks up to %d", height)
	out := bufio.NewWriter(s)
	err = writeRecords(ctx, out, func(ctx context.Context, put Put) error {
		return t.conf.CatchUp.FetchBase(ctx, t.conf.RestoreFrom(height), height, func(group []logsync.RawBlock) error {
			return put("blocks", codec.Marshal(group))
		})
	})
	if err := cmp.Or(err, out.Flush(), f.Sync(), system.SyncDir(t.conf.Dir)); err != nil {
		return nil, err
	}
	if m.Digest, err = digestOf(t.receivedPath()); err != nil {
		return nil, err
	}
	return m, nil
}

func digestOf(path string) (bft.Hash, error) {
	f, err := os.Open(path)
	if err != nil {
		return bft.Hash{}, err
	}
	defer f.Close()
	sum := sha256.New()
	_, err = io.Copy(sum, f)
	return bft.Hash(sum.Sum(nil)), err
}

// interrupted returns the manifest of a snapshot whose installation can be resumed, or nil.
func (t *Transfer) interrupted() *manifest {
	m := new(manifest)
	if known, _ := logstore.ReadMeta(t.store, receivedMeta, m); !known {
		return nil
	}
	digest, err := digestOf(t.receivedPath())
	t.unreadable(err)
	passed := m.Height < t.store.Height() && !m.PartsOnly
	if err != nil || digest != m.Digest || m.Era != t.conf.Keys.Ended.Era() || passed || !slices.Equal(m.Parts, t.names) {
		return nil
	}
	return m
}

// unreadable reports and logs that an error is damage to the file, which is then fetched again.
func (t *Transfer) unreadable(err error) bool {
	failed, is := errors.AsType[*fs.PathError](err)
	if is = is && failed.Path == t.receivedPath() && system.BadRead(err); is {
		t.conf.Log.Warn("the snapshot is damaged, and is fetched again", "err", err)
	}
	return is
}

// discard frees the space of the file, if there is one.
func (t *Transfer) discard() { _ = os.Remove(t.receivedPath()) }

// unpack stores the base, and then gives the parts their records.
func (t *Transfer) unpack(m *manifest) error {
	f, err := os.Open(t.receivedPath())
	if err != nil {
		return err
	}
	s := &snapshot{m.Height, f, t.store}
	defer s.close()
	err = s.records(m.Base)(func(_ string, record []byte) error {
		var group []logsync.RawBlock
		if err := codec.Unmarshal(record, &group); err != nil || m.PartsOnly {
			return err
		}
		return t.conf.CatchUp.StoreBase(group)
	})
	if err != nil {
		return err
	}
	records := s.records(0)
	for _, name := range m.Parts {
		if m.PartsOnly && name == ledgerPart {
			err = records(func(string, []byte) error { return nil })
		} else {
			err = t.parts[name].Install(m.Height, records)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
