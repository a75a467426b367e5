package app

import (
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/codec"
)

// unsaid has what the host is to attest. It stays in the database until the node has taken
// it, so a crash in between loses nothing. After a crash, some can be said again.
type unsaid struct {
	list []statement   // not written yet
	said atomic.Uint64 // how many the node has taken since Open
}

func (u *unsaid) add(said []statement) { u.list = append(u.list, said...) }

// size counts like that of a state.
func (u *unsaid) size() (sum int) {
	for _, s := range u.list {
		sum += writeCost(s.topic, s.value)
	}
	return sum
}

type storedStatement struct {
	Topic string `cbor:"0,keyasint"`
	Value []byte `cbor:"1,keyasint"`
}

// write writes the new statements, and deletes some that were said.
func (u *unsaid) write(txn *badger.Txn, p *progress) error {
	for _, s := range u.list {
		if err := txn.Set([]byte(numbered(ofStatements, p.Stated)), codec.Marshal(storedStatement{s.topic, s.value})); err != nil {
			return err
		}
		p.Stated++
	}
	for range min(u.said.Load()-p.Said, 2*MaxSays) {
		if err := txn.Delete([]byte(numbered(ofStatements, p.Said))); err != nil {
			return err
		}
		p.Said++
	}
	return nil
}

// statements returns what the node has not taken yet, or the beginning of it.
func (m *Machine) statements() (list []statement, err error) {
	err = m.read(func(s *state, _ progress) {
		for _, data := range s.scan(ofStatements, numbered(ofStatements, m.unsaid.said.Load())) {
			var stored storedStatement
			if err := codec.Unmarshal(data, &stored); err != nil {
				s.fail(err)
			}
			if list = append(list, statement{stored.Topic, stored.Value}); len(list) == MaxSays {
				return
			}
		}
	})
	return list, err
}

// markSaid records that the node has taken the next statement.
func (m *Machine) markSaid() { m.unsaid.said.Add(1) }
