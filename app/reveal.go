package app

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"

	"abad/api"
	"abad/internal/base/codec"
	"abad/seal"
)

// Reveal opens the envelopes that users have sealed to seal.Statement{Topic: APP + "/" + topic, Value: value}, where
// APP is the application's name. It has the hosts attest that statement, like [Tx.Say]. Once the certificate is in the
// log, [App.Apply] is called once more, with this body and an empty From. In that call, [Command.Open] decrypts the
// envelopes. A body that is not a []byte is encoded as JSON.
//
// Everybody can read the envelopes some blocks before that call, so stop accepting new ones as soon as you call Reveal.
// Use each topic only once: if it has been attested before, the call may never come. A topic that is derived from the
// state needs [Reopenings] to stay unique.
func (t *Tx) Reveal(topic string, value []byte, body any) {
	data := laterBody(body)
	t.Say(topic, value)
	id := RevealID{t.command.At, uint8(t.reveals)}
	t.write(id.key(), codec.Marshal(storedReveal{topic, value, data, t.era}))
	t.reveals++
}

// ErrOtherKey means that an envelope is not sealed to the cluster's key. Either the key has changed since, or the
// envelope is for another cluster.
var ErrOtherKey = errors.New("it is sealed to another key than the cluster's")

// CheckEnvelope returns nil if an envelope is sealed to the key that the cluster has in this block. The errors are
// [seal.ErrMalformed] and [ErrOtherKey]. A preview has no key, so it detects only the first.
//
// Check every envelope when you accept it. A later ErrOtherKey then means that the key really has changed, and not that
// a user wants you to think so.
func (t *Tx) CheckEnvelope(envelope []byte) error {
	s := t.view.open()
	id, err := seal.Envelope(envelope).Key()
	if err != nil || t.key == nil {
		return err
	}
	key, err := t.key()
	if err != nil {
		s.fail(fmt.Errorf("the key of era %d: %w", t.era, err))
	}
	if id != seal.IDOf(key) {
		return ErrOtherKey
	}
	return nil
}

var errNoCertificate = errors.New("envelopes open only in the call that Tx.Reveal asks for")

// Open decrypts an envelope that was sealed for this owner. It works only in the call that [Tx.Reveal] has scheduled,
// and takes about a millisecond. The errors are [seal.ErrMalformed], [ErrOtherKey] and [seal.ErrGarbled], which also
// covers a wrong owner or statement. They are the same at all hosts.
func (c Command) Open(owner string, envelope []byte) (text []byte, err error) {
	if c.Certificate == nil {
		return nil, errNoCertificate
	}
	key, err := seal.Envelope(envelope).Key()
	if err != nil {
		return nil, err
	}
	if key != c.signer {
		return nil, ErrOtherKey
	}
	return seal.Envelope(envelope).Open(c.Certificate, owner)
}

// RevealID names a call of [Tx.Reveal].
type RevealID struct {
	By   api.Position // the command
	Call uint8        // how many calls it had made before
}

func (id RevealID) key() string {
	return string(append(binary.BigEndian.AppendUint64([]byte(numbered(ofReveals, id.By.Block)), id.By.Index), id.Call))
}

func revealOf(key string) RevealID {
	numbers := []byte(key[len(ofReveals):])
	return RevealID{api.Position{Block: binary.BigEndian.Uint64(numbers), Index: binary.BigEndian.Uint64(numbers[8:])}, numbers[16]}
}

// Reveal is a call of [Tx.Reveal] that waits for its certificate.
type Reveal struct {
	ID        RevealID
	Statement seal.Statement // its topic begins with the application's name
	Era       uint64         // of the command's block
}

type storedReveal struct {
	Topic string `cbor:"0,keyasint"`
	Value []byte `cbor:"1,keyasint"`
	Body  []byte `cbor:"2,keyasint,omitempty"`
	Era   uint64 `cbor:"3,keyasint"`
}

func (r storedReveal) statement(app string) seal.Statement {
	return seal.Statement{Topic: app + "/" + r.Topic, Value: r.Value}
}

func (s *state) decodeReveal(data []byte) (r storedReveal) {
	if err := codec.Unmarshal(data, &r); err != nil {
		s.fail(err)
	}
	return r
}

// Reveals returns the calls of [Tx.Reveal] that still wait for a certificate after the last block, oldest first.
func (m *Machine) Reveals() (list []Reveal, err error) {
	err = m.read(func(s *state, _ progress) {
		for key, data := range s.scan(ofReveals, ofReveals) {
			r := s.decodeReveal(data)
			list = append(list, Reveal{revealOf(key), r.statement(m.config.Name), r.Era})
		}
	})
	return list, err
}

// waits reports whether one is among them.
func (m *Machine) waits(id RevealID) (waits bool, err error) {
	err = m.read(func(s *state, _ progress) { waits = s.get(id.key()) != nil })
	return waits, err
}

// Certificate is a value in the log that claims to be the signature for which a [Reveal] waits. It is not verified yet,
// and anybody could have submitted it.
type Certificate struct {
	At        api.Position
	For       RevealID
	Era       uint64 // whose key has signed
	Signature []byte
}

// reveal carries out the call that waits for a certificate, if there is one, and the certificate is true.
//
// Nodes keep a certificate when the key changes, so the key can be of an era before this block. But not of one before the
// command: whoever has kept such a key could get in first, and leave all envelopes shut.
func (m *Machine) reveal(ctx context.Context, b Block, c Certificate, random func() ([32]byte, error)) error {
	if c.For.By.Block >= b.Height { // after a crash inside this block, the state could have it too early
		return nil
	}
	var r storedReveal
	err := m.state.attempt(func() {
		if data := m.state.get(c.For.key()); data != nil {
			r = m.state.decodeReveal(data)
		}
	})
	if err != nil || r.Topic == "" || c.Era < r.Era || c.Era > b.Era {
		return err
	}
	key, err := b.Key(ctx, c.Era)
	if err != nil {
		return fmt.Errorf("the key of era %d: %w", c.Era, err)
	}
	if key.Verify(r.statement(m.config.Name).Message(), c.Signature) != nil {
		m.complain(slog.LevelWarn, "the log has a false certificate", "at", c.At.String())
		return ctx.Err()
	}
	m.state.set(c.For.key(), nil)
	m.state.keep()
	call := Command{Body: append([]byte{}, r.Body...), At: c.At, Time: b.Time, Certificate: bytes.Clone(c.Signature), signer: seal.IDOf(key)}
	_, refused, err := m.execute(call, random)
	if err != nil {
		return err
	}
	if refused != nil {
		m.complain(slog.LevelWarn, "the call with a certificate was refused", "at", c.At.String(), "err", refused)
	}
	return m.endCommand(ctx)
}
