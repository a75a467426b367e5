package app

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"

	"abad/api"
	"abad/bft"
	"abad/internal/base/codec"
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
	// Failed stands for Refused in what is hashed under rules 1. A text can depend on the version of Go, or the size of an int.
	Failed bool `cbor:"6,keyasint,omitempty"`

	code api.Code // is not hashed, so that an application can get codes one host after the other
}

func (r result) exists() bool { return r.Body != [16]byte{} }

// maxRefused is how much of an error's text is kept.
const maxRefused = 1 << 10

// noReason stands for the text of a refusal, which a snapshot lacks.
const noReason = "refused; this host has begun with a later state, and does not know why"

func slotKey(of, from string, number uint64) string {
	return of + from + string([]byte{byte(number % slots)})
}

func digest(body []byte) (d [16]byte) {
	sum := bft.Sum(body)
	copy(d[:], sum[:])
	return d
}

// result returns what is in the slot of a number. It is zero if nothing is.
func (s *state) result(from string, number uint64) (r result) {
	data := s.get(slotKey(ofResults, from, number))
	if data == nil {
		return r
	}
	if err := codec.Unmarshal(data, &r); err != nil {
		s.fail(err)
	}
	if r.Failed {
		if r.Refused = s.get(slotKey(ofReasons, from, number)); r.Refused == nil {
			r.Refused = []byte(noReason)
		}
	}
	if len(r.Refused) > 0 {
		if code, ok := strings.CutPrefix(string(s.get(slotKey(ofCodes, from, number))), fmt.Sprint(r.Number, " ")); ok {
			r.code = api.Code(code)
		}
	}
	return r
}

// once carries out a command, unless its number has counted already.
func (m *Machine) once(c Command, random func() ([32]byte, error)) error {
	if m.at.rules() >= 1 && smallOrder(c.From) || m.at.rules() == 0 && c.Sealed {
		return nil
	}
	var before result
	if err := m.state.attempt(func() { before = m.state.result(c.From, c.Number) }); err != nil {
		return err
	}
	if before.exists() && c.Number <= before.Number {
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
	if code := codeOf(refused); code != "" {
		m.state.set(slotKey(ofCodes, c.From, c.Number), fmt.Appendf(nil, "%d %s", c.Number, code))
	}
	if refused != nil && m.at.rules() >= 1 {
		m.state.set(slotKey(ofReasons, c.From, c.Number), r.Refused)
		r.Refused, r.Failed = nil, true
	}
	m.state.set(slotKey(ofResults, c.From, c.Number), codec.Marshal(r))
	if before.exists() {
		m.displaced.add(c.From, before)
	}
	return nil
}

// Outcome is what became of a command: its result, or the text and the code of the application's
// error. These are not part of the state, and can differ between hosts.
type Outcome struct {
	At      api.Position
	Result  json.RawMessage
	Refused string
	Code    api.Code // "" if the error has none
}

// Errors of [Machine.Outcome].
var (
	// ErrNotYet means that the command was not carried out yet.
	ErrNotYet = errors.New("the command was not carried out yet")
	// ErrNumber means that the user has already used this number for another command, so this one is not executed.
	ErrNumber = errors.New("this number was used before, so the command does not count")
	// ErrForgotten means that a later command of the same user has overwritten this command's result. It may or may not
	// have been executed.
	ErrForgotten = errors.New("a later command has taken the place of this one, which may have counted or not")

	errOvertaken = errors.New("a command with a greater number was faster, so this one does not count")
)

// Outcome returns the result of a command, identified by its From, Number and Body. The machine remembers the last 64
// results of each user.
func (m *Machine) Outcome(c Command) (Outcome, error) {
	var r result
	if err := m.read(func(s *state, _ progress) { r = s.result(c.From, c.Number) }); err != nil {
		return Outcome{}, err
	}
	return r.outcome(c)
}

func (r result) outcome(c Command) (Outcome, error) {
	switch {
	case !r.exists() || r.Number < c.Number:
		return Outcome{}, ErrNotYet
	case r.Number > c.Number:
		return Outcome{}, ErrForgotten
	case r.Body != digest(c.Body):
		return Outcome{}, ErrNumber
	}
	return Outcome{At: api.Position{Block: r.Block, Index: r.Index}, Result: r.Result, Refused: string(r.Refused), Code: r.code}, nil
}

// recall is [Machine.Outcome] for a command that was signed after a block had been applied. It also
// knows recent commands that have lost their slot, and so can tell those that never had it: errOvertaken.
func (m *Machine) recall(c Command, after uint64) (Outcome, error) {
	done, err := m.Outcome(c)
	if !errors.Is(err, ErrForgotten) {
		return done, err
	}
	switch r, horizon := m.displaced.find(c.From, c.Number); {
	case r.exists():
		return r.outcome(c)
	case after >= horizon:
		return done, errOvertaken
	}
	return done, err
}

// displaced has the last results that have lost their slot. Two sessions of a user know nothing of each other, so one can
// take a slot before the other has read it.
type displaced struct {
	mu      sync.Mutex
	results map[numberOf]result
	order   []numberOf
	size    int
	horizon uint64 // no result of a later block is missing
}

type numberOf struct {
	from   string
	number uint64
}

// maxDisplaced is the memory for them, in bytes: over a minute of small results under full load. Tests change it.
var maxDisplaced = 16 << 20

func (r result) cost() int { return 256 + len(r.Result) + len(r.Refused) }

// reset says that results up to a block can be missing.
func (d *displaced) reset(horizon uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.results, d.order, d.size, d.horizon = map[numberOf]result{}, nil, 0, horizon
}

func (d *displaced) add(from string, r result) {
	d.mu.Lock()
	defer d.mu.Unlock()
	key := numberOf{from, r.Number}
	d.results[key], d.order, d.size = r, append(d.order, key), d.size+r.cost()
	for d.size > maxDisplaced {
		oldest := d.results[d.order[0]]
		delete(d.results, d.order[0])
		d.order, d.size, d.horizon = d.order[1:], d.size-oldest.cost(), max(d.horizon, oldest.Block)
	}
}

func (d *displaced) find(from string, number uint64) (r result, horizon uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.results[numberOf{from, number}], d.horizon
}

// nextNumber returns the number after the greatest that a user has used.
func (m *Machine) nextNumber(from string) (next uint64, err error) {
	err = m.read(func(s *state, _ progress) {
		for slot := range uint64(slots) {
			next = max(next, s.result(from, slot).Number+1)
		}
	})
	return next, err
}
