package app

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/codec"
)

// A command is one value in the log, and hosts take it in the same form. It is text, so
// that any language can make it. Its lines are:
//
//	abad/command/v1
//	APP           name of the application
//	USER          Ed25519 public key (RFC 8032), 64 hexadecimal digits
//	NUMBER        1 to 2^53-1; each number of a user counts once
//	SIGNATURE     128 hexadecimal digits
//	BODY          everything that follows, up to MaxBody bytes
//
// The user signs these lines, with no line end after BODY:
//
//	abad/command/v1
//	CLUSTER       id of the cluster, so that nobody can use the command elsewhere
//	APP
//	NUMBER
//	BODY
const commandFormat = "abad/command/v1\n"

// maxNumber is the largest integer that JavaScript counts to.
const maxNumber = 1<<53 - 1

// maxCommand is the size of a command apart from its body: four lines of known length.
const maxCommand = len(commandFormat) + 33 + 65 + 17 + 129

// Sign makes a command in the form in which hosts take it. Cluster is the id of the
// cluster in hexadecimal, which GET /status of a host returns.
func Sign(key ed25519.PrivateKey, cluster, app string, number uint64, body []byte) []byte {
	signature := ed25519.Sign(key, signedText(cluster, app, number, body))
	text := fmt.Appendf(nil, "%s%s\n%x\n%d\n%x\n", commandFormat, app, []byte(key.Public().(ed25519.PublicKey)), number, signature)
	return append(text, body...)
}

func signedText(cluster, app string, number uint64, body []byte) []byte {
	return append(fmt.Appendf(nil, "%s%s\n%s\n%d\n", commandFormat, cluster, app, number), body...)
}

// signed is a command whose signature was not checked.
type signed struct {
	Command
	app       string
	signature []byte
}

// errCommand means that a text is no command.
var errCommand = errors.New("not a command")

// parse reads a command. There is only one form of each, so a number has no leading zeros,
// and hexadecimal digits are lower-case.
func parse(text []byte) (s signed, err error) {
	rest, ok := bytes.CutPrefix(text, []byte(commandFormat))
	lines := bytes.SplitN(rest, []byte{'\n'}, 5)
	if !ok || len(lines) < 5 {
		return s, fmt.Errorf("%w: it begins with five lines, the first is %q", errCommand, strings.TrimSpace(commandFormat))
	}
	if s.app = string(lines[0]); checkName(s.app) != nil {
		return s, fmt.Errorf("%w: no application is called %.40q", errCommand, s.app)
	}
	s.From = string(lines[1])
	if _, err := unhex(s.From, ed25519.PublicKeySize); err != nil {
		return s, fmt.Errorf("%w: the user: %w", errCommand, err)
	}
	number := string(lines[2])
	s.Number, err = strconv.ParseUint(number, 10, 64)
	if err != nil || s.Number == 0 || s.Number > maxNumber || strconv.FormatUint(s.Number, 10) != number {
		return s, fmt.Errorf("%w: %.40q is no number from 1 to 2^53-1", errCommand, number)
	}
	if s.signature, err = unhex(string(lines[3]), ed25519.SignatureSize); err != nil {
		return s, fmt.Errorf("%w: the signature: %w", errCommand, err)
	}
	if s.Body = lines[4]; len(s.Body) > MaxBody {
		return s, fmt.Errorf("%w: the body has over %d bytes", errCommand, MaxBody)
	}
	return s, nil
}

func unhex(text string, size int) ([]byte, error) {
	data, err := hex.DecodeString(text)
	if err != nil || len(data) != size || hex.EncodeToString(data) != text {
		return nil, fmt.Errorf("%.40q is not %d lower-case hexadecimal digits", text, 2*size)
	}
	return data, nil
}

// genuine reports whether the user has signed the command for this cluster.
func (s *signed) genuine(cluster string) bool {
	key, err := hex.DecodeString(s.From)
	return err == nil && ed25519.Verify(key, signedText(cluster, s.app, s.Number, s.Body), s.signature)
}

// valueID returns the id under which hosts submit a value. It is the same at all hosts, so
// a command that was sent to several is in the log once.
func valueID(value []byte) (id batch.ValueID) {
	digest := sha256.Sum256(value)
	copy(id[:], digest[:])
	id[6] = 8<<4 | id[6]&0x0f // a UUID of version 8 (RFC 9562, section 5.8), which says no time
	id[8] = 2<<6 | id[8]&0x3f
	return id
}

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
