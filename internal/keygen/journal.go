package keygen

import (
	"crypto/rand"
	"errors"
	"fmt"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/dkg"
	"abad/store"
)

// journal has the seed, and then all calls of the machine that changed it.
type journal struct {
	store *store.Store
	calls []store.Record // not on disk yet
}

// place is the epoch of the journal in its store.
const place = 1

// seedSize is the size of the seed in bytes.
const seedSize = 32

// call is a call of the machine. Without a message it is an input.
type call struct {
	_        struct{} `cbor:",toarray"`
	From     bft.ID
	Msg      []byte
	TimedOut bool // the input; otherwise it is [dkg.Deal]
}

// apply makes the call. It leaves only what was news in it.
func (c *call) apply(m *dkg.Machine) (dkg.Step, error) {
	if len(c.Msg) > 0 {
		msg, err := dkg.Decode(c.Msg)
		if err != nil {
			return dkg.Step{Stale: true, Faults: []bft.Fault{{Peer: c.From, Why: err}}}, nil
		}
		step, news := m.HandleNews(c.From, msg)
		if !step.Stale {
			c.Msg = news.Encode()
		}
		return step, nil
	}
	if c.TimedOut {
		return m.Input(dkg.TimedOut{})
	}
	return m.Input(dkg.Deal{})
}

func (j *journal) add(c call) {
	j.calls = append(j.calls, store.Record{Epoch: place, Data: codec.Marshal(c)})
}

// sync makes all calls durable. Until then nobody may hear what follows from them.
func (j *journal) sync() error {
	if len(j.calls) == 0 {
		return nil
	}
	err := j.store.Commit(nil, j.calls)
	j.calls = j.calls[:0]
	return err
}

// read returns the seed and the calls. For a new journal it draws the seed, and the first call.
func (j *journal) read() (seed []byte, calls []call, err error) {
	err = j.store.Journal(place, func(data []byte) error {
		if seed == nil {
			seed = append([]byte(nil), data...)
			return nil
		}
		var c call
		if err := codec.Unmarshal(data, &c); err != nil {
			return errors.New("a call cannot be read") // and no word about it
		}
		calls = append(calls, c)
		return nil
	})
	if err != nil || len(seed) == seedSize && len(calls) > 0 {
		return seed, calls, err
	}
	if len(seed) > 0 {
		return nil, nil, fmt.Errorf("the seed has %d bytes", len(seed))
	}
	seed, calls = make([]byte, seedSize), []call{{}}
	rand.Read(seed) // never fails
	j.calls = append(j.calls, store.Record{Epoch: place, Data: seed})
	j.add(calls[0])
	return seed, calls, j.sync()
}
