package app

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/codec"
)

// nextWake returns when the next wake-up is due, if there is one.
func (m *Machine) nextWake() (due time.Time, any bool, err error) {
	err = m.read(func(s *state, _ progress) {
		for key := range s.scan(ofWakes, ofWakes) {
			due, any = time.UnixMilli(int64(binary.BigEndian.Uint64([]byte(key[len(ofWakes):])))), true
			return
		}
	})
	return due, any, err
}

// read calls fn with the state after the last block.
func (m *Machine) read(fn func(*state, progress)) error {
	if err := m.use(); err != nil {
		return err
	}
	defer m.using.Done()
	m.mu.Lock()
	at := m.done
	s := newState(m.db.NewTransactionAt(at.Whole, false))
	m.readers[s] = at.Whole
	m.mu.Unlock()
	defer func() {
		s.txn.Discard()
		m.mu.Lock()
		delete(m.readers, s)
		m.mu.Unlock()
	}()
	return s.attempt(func() { fn(s, at) })
}

// Read calls fn with the state after the last block.
func (m *Machine) Read(fn func(View)) error {
	return m.read(func(s *state, _ progress) { fn(asOf{s}) })
}

// Ask asks the application. The answer is JSON, from the state after block height.
func (m *Machine) Ask(path string, args url.Values) (answer json.RawMessage, height uint64, err error) {
	failed := m.read(func(s *state, at progress) {
		height = at.Last
		answer, err = m.query(asOf{s}, path, args)
	})
	return answer, height, errors.Join(failed, err)
}

func (m *Machine) query(v View, path string, args url.Values) (answer json.RawMessage, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			m.config.Log.Error("a question failed", "path", path, "cause", fmt.Sprint(cause))
			err = errPanic
		}
	}()
	result, err := m.app.Ask(v, path, args)
	if err != nil {
		return nil, errors.New(err.Error()) // Error can panic too
	}
	return json.Marshal(result)
}

// Preview returns what a command would do now, and forgets it. The error is the
// application's, or [ErrChance].
func (m *Machine) Preview(c Command) (result json.RawMessage, err error) {
	failed := m.read(func(s *state, at progress) {
		c.At = api.Position{Block: at.Block}
		tx := &Tx{state: s, command: c, random: unforeseen}
		result, err = tx.call(m.app, func(cause any) {
			m.config.Log.Debug("a preview failed", "cause", fmt.Sprint(cause))
		})
	})
	if failed != nil {
		return nil, failed
	}
	return result, err
}

const (
	// attestEvery is how often the hosts attest the state, in blocks.
	attestEvery = 64
	// keptHashes is for how many blocks the hash of the state is kept.
	keptHashes = 4096
)

type stateHash struct {
	Height uint64   `cbor:"0,keyasint"`
	Hash   bft.Hash `cbor:"1,keyasint"`
}

// Hash returns the hash of the state after a block. Two hosts whose hashes differ have
// an application that is not deterministic, or one of them lies. ok is false if the
// block had no values, or is too old.
func (m *Machine) Hash(height uint64) (hash bft.Hash, ok bool) {
	m.read(func(s *state, _ progress) {
		var h stateHash
		data := s.stored(numbered(ofHashes, height%keptHashes))
		ok = data != nil && codec.Unmarshal(data, &h) == nil && h.Height == height
		hash = h.Hash
	})
	return hash, ok
}
