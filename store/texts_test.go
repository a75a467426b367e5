package store

import (
	"bytes"
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
)

// The store knows some of badger's errors only by their texts. These tests get them from badger itself, so they
// fail if a new version has other words.

// bare is badger without the checks of a store.
type bare struct {
	t      *testing.T
	dir    string
	failed error // the first error that was logged
}

func (b *bare) options() badger.Options {
	log := badgerLog{quiet, func(err error) { b.failed = cmp.Or(b.failed, err) }}
	return badgerOptions(b.dir, log).WithNumCompactors(0).WithValueLogFileSize(1 << 20)
}

// session opens the database, calls do, and closes it.
func (b *bare) session(o badger.Options, do func(*badger.Txn) error) {
	b.t.Helper()
	db, err := badger.Open(o)
	if err == nil {
		err = errors.Join(db.Update(do), db.Close())
	}
	if err != nil {
		b.t.Fatal(err)
	}
}

// setLarge writes a value to the value log.
func setLarge(key string) func(*badger.Txn) error {
	return func(txn *badger.Txn) error { return txn.Set([]byte(key), bytes.Repeat([]byte{7}, 2*valueThreshold)) }
}

func flipByte(path string, at int) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	data[at] ^= 1
	return os.WriteFile(path, data, 0o600)
}

func TestBadgersTextForAFailedMerge(t *testing.T) {
	b := &bare{t: t, dir: t.TempDir()}
	b.session(b.options(), setLarge("a"))
	b.session(b.options().WithCompactL0OnClose(true), func(*badger.Txn) error {
		return os.Remove(filepath.Join(b.dir, "000001.sst")) // so the merge cannot delete it
	})
	if b.failed == nil {
		t.Error("nothing was reported")
	}
}

func TestBadgersTextForAnUnreadableValue(t *testing.T) {
	for name, harm := range map[string]func(string) error{
		"deleted": os.Remove,
		"changed": func(path string) error { return flipByte(path, valueThreshold) },
	} {
		b := &bare{t: t, dir: t.TempDir()}
		b.session(b.options(), setLarge("a"))
		b.session(b.options(), setLarge("b")) // badger would cut the newest file short
		if err := harm(filepath.Join(b.dir, "000001.vlog")); err != nil {
			t.Fatal(err)
		}
		b.session(b.options(), func(txn *badger.Txn) error {
			item, err := txn.Get([]byte("a"))
			if err == nil {
				if value, err := item.ValueCopy(nil); len(value) > 0 || err != nil {
					t.Errorf("%s: %d bytes, %v", name, len(value), err)
				}
			}
			return err
		})
		if b.failed != nil { // the record is corrupt, and the store goes on
			t.Errorf("%s: %v", name, b.failed)
		}
	}
}

func TestBadgersTextForAWrongChecksum(t *testing.T) {
	b := &bare{t: t, dir: t.TempDir()}
	b.session(b.options(), setLarge("a"))
	if err := flipByte(filepath.Join(b.dir, "000001.sst"), 8); err != nil {
		t.Fatal(err)
	}
	db, err := badger.Open(b.options().WithChecksumVerificationMode(options.OnTableRead))
	if err == nil {
		db.Close()
	} else {
		b.failed = badgerError(err.Error())
	}
	if !errors.Is(b.failed, ErrDamaged) {
		t.Error(b.failed)
	}
}

func TestBadgersTextForARefusalOfTheSystem(t *testing.T) {
	// Root is not denied access, but cannot open a link to itself.
	defer func(before []syscall.Errno) { refusals = before }(refusals)
	refusals = []syscall.Errno{syscall.ELOOP}
	b := &bare{t: t, dir: t.TempDir()}
	path := filepath.Join(b.dir, "00001.mem")
	if err := os.Symlink(path, path); err != nil {
		t.Fatal(err)
	}
	_, err := badger.Open(b.options())
	if err == nil {
		t.Fatal("it opens")
	}
	if err := openError(err); !errors.Is(err, syscall.ELOOP) || errors.Is(err, ErrDamaged) {
		t.Error(err)
	}
}
