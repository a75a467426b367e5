package app

import (
	"bytes"
	"errors"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/codec"
)

// rollBack returns to the last attested state that the log still leads to, and reports whether there
// is one. A crash changes nothing: progress is written last, and says which version counts.
func (m *Machine) rollBack(leads func(point) bool) (bool, error) {
	for _, to := range m.at.Points {
		if to.Block > 0 && leads(to) {
			err := m.rollBackTo(to)
			m.unsaid.said.Store(0) // reload knows what was said then
			return true, errors.Join(err, m.reload())
		}
	}
	return false, nil
}

func (m *Machine) rollBackTo(to point) error {
	p, err := readProgress(m.db, to.Version)
	if err != nil {
		return err
	}
	then, now := m.db.NewTransactionAt(to.Version, false), m.db.NewTransactionAt(m.at.Version, false)
	defer then.Discard()
	defer now.Discard()
	version := m.at.Version + 1
	out := m.db.NewWriteBatchAt(version)
	defer out.Cancel()
	for _, txn := range []*badger.Txn{now, then} { // some keys are only in one
		if err := restoreKeys(out, txn, newState(then), newState(now)); err != nil {
			return err
		}
	}
	if err := out.Flush(); err != nil {
		return err
	}
	p.Version, p.Whole, p.Points = version, version, [2]point{{to.Block, version, to.Era}}
	txn := m.db.NewTransactionAt(version, true)
	defer txn.Discard()
	if err := txn.Set([]byte(progressKey), codec.Marshal(p)); err != nil {
		return err
	}
	return txn.CommitAt(version, nil)
}

// restoreKeys writes what has changed since then, of the keys in txn.
func restoreKeys(out *badger.WriteBatch, txn *badger.Txn, then, now *state) error {
	o := badger.DefaultIteratorOptions
	o.PrefetchValues = false
	it := txn.NewIterator(o)
	defer it.Close()
	for it.Rewind(); it.Valid(); it.Next() {
		key := it.Item().KeyCopy(nil)
		var old, value []byte
		err := errors.Join(
			then.attempt(func() { old = then.stored(string(key)) }),
			now.attempt(func() { value = now.stored(string(key)) }))
		switch {
		case err != nil:
		case string(key) == progressKey:
		case old == nil:
			err = out.Delete(key)
		case value == nil || !bytes.Equal(old, value):
			err = out.Set(key, old)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
