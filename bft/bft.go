// Package bft defines the types that abad's protocols share: node numbers ([ID]), hashes ([Hash]), quorum sizes
// ([Quorum]), and the interface of a protocol ([Machine], [Step]).
//
// Programs that use a cluster meet only ID and Hash. To study or reuse the protocols, start with Machine, and then read
// [abad/rbc], [abad/aba], [abad/acs] and [abad/ledger] in that order. Each is a deterministic state machine without IO.
// Its caller, the driver, feeds it inputs and messages, and carries out each Step that it returns.
//
// Every machine in this module follows the same rules:
//
//   - Record, then settle. A message goes into its slot, one per peer, kind, round
//     and value. Then every rule is applied until none applies. Rules compare with
//     >= and remember that they have fired.
//   - Peers cause faults, callers cause errors, our own bugs panic.
//   - A machine never calls itself. When it sends to [Everyone], the driver hands
//     the message back to it too.
//
// This package imports nothing else from this module.
package bft

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
)

// Machine is the interface of every protocol: a value that turns inputs and messages
// into a [Step]. It has no goroutine, clock, randomness, log or IO, so the same calls
// in the same order give the same steps. That lets a simulator control the schedule,
// and a node recover from a crash by replaying its calls.
type Machine[In, Msg, Out any] interface {
	// Input takes this node's own input. An error means that the caller misused the
	// machine; the machine is then unchanged.
	Input(in In) (Step[Msg, Out], error)
	// Handle takes one message from an authenticated peer, or from this node itself. A
	// bad message causes faults, never an error.
	Handle(from ID, msg Msg) Step[Msg, Out]
	// Done reports that the machine will never send or output anything again. Having
	// decided is not enough: peers may still need its votes.
	Done() bool
}

// Envelope is a message with its destination.
type Envelope[Msg any] struct {
	To  ID // one node, or Everyone, which includes the sender
	Msg Msg
}

// Fault is evidence that a peer misbehaved. Why wraps a sentinel error of the package
// that found it. A correct peer never causes a fault.
type Fault struct {
	Peer ID
	Why  error
	// Epoch and Instance say what the message was about, as far as that is known. Instance
	// is for people, like "slot 2".
	Epoch    uint64
	Instance string
}

// Conflict is the Why of a fault that consists of two messages, of which a correct node
// sends at most one. Messages are not signed, so it proves nothing to a third party.
type Conflict struct {
	Why           error // a sentinel error
	First, Second Quote // in the order of their arrival
}

func (c *Conflict) Error() string { return c.Why.Error() }

func (c *Conflict) Unwrap() error { return c.Why }

// Quote is a message as it was received.
type Quote struct {
	Text string // its kind and small fields, like "AUX(round 0, 1)"
	Data []byte // its hash, payload or share, if any; callers must not change it
}

// Step is what one call of a machine asks its driver to do.
type Step[Msg, Out any] struct {
	Send   []Envelope[Msg]
	Out    []Out
	Faults []Fault
	// Stale says that the message brought nothing new, for example because it was a
	// repeat. The call recorded, sent and output nothing, so a journal can leave it
	// out. The number of calls that are not stale is bounded, whatever faulty peers
	// send.
	Stale bool
}

// Broadcast sends msg to everyone.
func (s *Step[Msg, Out]) Broadcast(msg Msg) {
	s.Send = append(s.Send, Envelope[Msg]{To: Everyone, Msg: msg})
}

// Reply sends msg to one node.
func (s *Step[Msg, Out]) Reply(to ID, msg Msg) {
	s.Send = append(s.Send, Envelope[Msg]{To: to, Msg: msg})
}

// Emit adds an output.
func (s *Step[Msg, Out]) Emit(out Out) { s.Out = append(s.Out, out) }

// Blame adds a fault.
func (s *Step[Msg, Out]) Blame(peer ID, why error) {
	s.Faults = append(s.Faults, Fault{Peer: peer, Why: why})
}

// Locate sets the Instance of the step's faults, by formatting what.
func Locate[Msg, Out, T any](s *Step[Msg, Out], format string, what T) {
	for i := range s.Faults {
		s.Faults[i].Instance = fmt.Sprintf(format, what)
	}
}

// Absorb merges the step of a child machine into its parent's step. It wraps the
// child's messages in the parent's type, takes over the faults, and returns the child's
// outputs for the parent to act on. If wrap returns false the message is dropped,
// because the parent says the same thing in another way.
func Absorb[Msg, Out, SubMsg, SubOut any](parent *Step[Msg, Out], child Step[SubMsg, SubOut], wrap func(SubMsg) (Msg, bool)) []SubOut {
	for _, e := range child.Send {
		if msg, ok := wrap(e.Msg); ok {
			parent.Send = append(parent.Send, Envelope[Msg]{To: e.To, Msg: msg})
		}
	}
	parent.Faults = append(parent.Faults, child.Faults...)
	return child.Out
}

// Hash is a 32-byte digest: SHA-256 for what nodes agree on (headers, blocks),
// BLAKE3-256 for payload (batches).
type Hash [32]byte

// Sum is the SHA-256 digest of data.
func Sum(data []byte) Hash { return sha256.Sum256(data) }

// IsZero reports whether h is all zeros, which means "no hash".
func (h Hash) IsZero() bool { return h == Hash{} }

// String returns h in hexadecimal.
func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// Short returns the first 8 hexadecimal digits, for logs and tables.
func (h Hash) Short() string { return hex.EncodeToString(h[:4]) }

// MarshalText returns the hexadecimal form.
func (h Hash) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText accepts exactly 64 hexadecimal digits.
func (h *Hash) UnmarshalText(text []byte) error {
	if len(text) != hex.EncodedLen(len(h)) {
		return fmt.Errorf("a hash has %d hexadecimal digits, not %d", hex.EncodedLen(len(h)), len(text))
	}
	_, err := hex.Decode(h[:], text)
	return err
}

// MarshalBinary returns the 32 bytes.
func (h Hash) MarshalBinary() ([]byte, error) { return h[:], nil }

// UnmarshalBinary accepts exactly 32 bytes. Padding a shorter digest would turn it into
// a different one.
func (h *Hash) UnmarshalBinary(data []byte) error {
	if len(data) != len(h) {
		return fmt.Errorf("a hash has %d bytes, not %d", len(h), len(data))
	}
	copy(h[:], data)
	return nil
}
