package app

import (
	"cmp"
	"encoding/json"
	"errors"

	"abad/api"
	"abad/bft"
	"abad/internal/codec"
)

// Each number of a user counts once. The state remembers the user's last command in each
// of 64 slots, where a number belongs to the slot number modulo 64. A command counts if
// its number is greater than that in its slot. So a user can have 64 commands under way,
// in any order, and nobody can bring an old one into the log again.
const slots = 64

// result is what became of a command.
type result struct {
	Number  uint64   `cbor:"0,keyasint"`
	Body    [16]byte `cbor:"1,keyasint"` // start of its SHA-256
	Block   uint64   `cbor:"2,keyasint"`
	Index   uint64   `cbor:"3,keyasint"`
	Result  []byte   `cbor:"4,keyasint,omitempty"`
	Refused []byte   `cbor:"5,keyasint,omitempty"` // not a string, which CBOR refuses to read if it is not UTF-8
}

// maxRefused is how much of an error's text is kept.
const maxRefused = 1 << 10

func resultKey(from string, number uint64) string {
	return ofResults + from + string([]byte{byte(number % slots)})
}

func digest(body []byte) (d [16]byte) {
	sum := bft.Sum(body)
	copy(d[:], sum[:])
	return d
}

func (s *state) result(from string, number uint64) (r result, ok bool) {
	data := s.get(resultKey(from, number))
	if data == nil {
		return r, false
	}
	if err := codec.Unmarshal(data, &r); err != nil {
		s.fail(err)
	}
	return r, true
}

// once carries out a command, unless its number has counted already.
func (m *Machine) once(c Command, random func() ([32]byte, error)) error {
	var before result
	var known bool
	if err := m.state.attempt(func() { before, known = m.state.result(c.From, c.Number) }); err != nil {
		return err
	}
	if known && c.Number <= before.Number {
		return nil
	}
	r := result{Number: c.Number, Body: digest(c.Body), Block: c.At.Block, Index: c.At.Index}
	answer, refused, err := m.execute(c, random)
	if err != nil {
		return err
	}
	if r.Result = answer; refused != nil {
		text := cmp.Or(refused.Error(), "refused")
		r.Refused = []byte(text[:min(len(text), maxRefused)])
	}
	m.state.set(resultKey(c.From, c.Number), codec.Marshal(r))
	return nil
}

// Outcome is what became of a command: its result, or the text of the application's
// error.
type Outcome struct {
	At      api.Position
	Result  json.RawMessage
	Refused string
}

// Errors of [Machine.Outcome].
var (
	// ErrNotYet means that the command was not carried out yet.
	ErrNotYet = errors.New("the command was not carried out yet")
	// ErrNumber means that the number belongs to another command of this user. So this one
	// does not count.
	ErrNumber = errors.New("this number was used before")
	// ErrForgotten means that a later command of the user has taken the place of this one. It may
	// have counted before that.
	ErrForgotten = errors.New("a later command has taken the place of this one, which may have counted or not")
)

// Outcome returns what became of a command, of which it needs From, Number and Body. The
// last 64 of each user are known.
func (m *Machine) Outcome(c Command) (Outcome, error) {
	var r result
	var known bool
	if err := m.read(func(s *state, _ progress) { r, known = s.result(c.From, c.Number) }); err != nil {
		return Outcome{}, err
	}
	switch {
	case !known || r.Number < c.Number:
		return Outcome{}, ErrNotYet
	case r.Number > c.Number:
		return Outcome{}, ErrForgotten
	case r.Body != digest(c.Body):
		return Outcome{}, ErrNumber
	}
	return Outcome{At: api.Position{Block: r.Block, Index: r.Index}, Result: r.Result, Refused: string(r.Refused)}, nil
}

// nextNumber returns the number after the greatest that a user has used.
func (m *Machine) nextNumber(from string) (nextNumber uint64, err error) {
	err = m.read(func(s *state, _ progress) {
		nextNumber = 1
		for slot := range uint64(slots) {
			if r, known := s.result(from, slot); known {
				nextNumber = max(nextNumber, r.Number+1)
			}
		}
	})
	return nextNumber, err
}
