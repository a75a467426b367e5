package ledger

import (
	"cmp"
	"errors"
	"fmt"

	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
)

// Entry is one call of an epoch's machine, as it is stored in the crash journal: a
// set of messages or an input.
type Entry struct {
	Kind   EntryKind `cbor:"0,keyasint"`
	Node   bft.ID    `cbor:"1,keyasint,omitempty"` // the sender of messages; the slot of Held and Reject
	Set    acs.Set   `cbor:"2,keyasint,omitzero"`  // those that were news
	Header []byte    `cbor:"3,keyasint,omitempty"` // for Propose
	Hash   bft.Hash  `cbor:"4,keyasint,omitzero"`  // for Held
	// Heard is the number of its own messages that the machine had heard before this
	// call. One step of the ledger can make several calls, and the node hears its own
	// messages only after the step.
	Heard uint64 `cbor:"5,keyasint,omitempty"`
}

// EntryKind is the kind of a call.
type EntryKind uint8

// Kinds of calls.
const (
	Messages EntryKind = 1 + iota
	Propose
	Held
	Reject
	Timeout
)

// ErrEntry marks data that is not a journal entry, so the journal is damaged.
var ErrEntry = errors.New("ledger: malformed journal entry")

// Encode returns the bytes of the entry, for the journal.
func (e Entry) Encode() []byte { return e.Append(nil) }

// DecodeEntry decodes and checks one entry. The error is an [ErrEntry].
func DecodeEntry(q bft.Quorum, data []byte) (Entry, error) {
	var e Entry
	if err := codec.Unmarshal(data, &e); err != nil {
		return Entry{}, fmt.Errorf("%w: %w", ErrEntry, err)
	}
	if e.Kind < Messages || e.Kind > Timeout || !q.Valid(e.Node) {
		return Entry{}, fmt.Errorf("%w: kind %d of node %d", ErrEntry, e.Kind, e.Node)
	}
	if e.Kind == Messages {
		if err := e.Set.Check(q); err != nil {
			return Entry{}, fmt.Errorf("%w: %w", ErrEntry, err)
		}
	}
	return e, nil
}

// input returns the input of the call. It panics for messages.
func (e Entry) input() acs.In {
	switch e.Kind {
	case Propose:
		return acs.Propose{Header: e.Header}
	case Held:
		return acs.Held{Slot: e.Node, Hash: e.Hash}
	case Reject:
		return acs.Reject{Slot: e.Node}
	case Timeout:
		return acs.TimedOut{}
	}
	panic(fmt.Sprintf("ledger: internal error: entry kind %d is no input", e.Kind))
}

// RestoreFrom returns the first block that a ledger of this height must
// [Machine.Restore]. No rule depends on older ones.
func (m *Machine) RestoreFrom(height uint64) uint64 {
	l := m.cfg.Limits
	// Blocks are at least a millisecond apart. There is a full one in every 3K blocks, and
	// the log forgets up to there at once. Epochs without a certificate are replayed with
	// the suspects that they had.
	remembered := max(uint64(l.Blocks), l.Span)
	need := remembered + uint64(6*m.cfg.Epochs+l.Uncertified+maxAbsences)
	if height <= need {
		return 1
	}
	return height - need
}

// Began says when the log began: the time of its first block. The ledger has to know before [Machine.Restore]
// if that block is not among the restored ones.
func (m *Machine) Began(time uint64) { m.memory.began = time }

// Restore adds a stored block. Blocks must come in order, and before any other input.
// Values has the names of its values in order, and then those of [Committed].Carried. certified says whether the store has a
// certificate of this block or of a later one. The error is an [ErrInput].
func (m *Machine) Restore(block *Block, values []batch.Name, certified bool) error {
	h := block.Header
	if err := m.cfg.Check(h); err != nil {
		return fmt.Errorf("%w: %w", ErrInput, err)
	}
	if m.height == 0 {
		m.certified = h.Epoch - 1
	} else if h.Epoch != m.height+1 || h.Previous != m.hash {
		return fmt.Errorf("%w: block %d does not follow block %d", ErrInput, h.Epoch, m.height)
	}
	m.remember(block, values)
	defer m.nextTurn()
	if _, last := m.cfg.Ended.At(h.Epoch); certified || last {
		m.proved(h.Epoch)
		m.extend(block)
		return nil
	}
	ep := m.epoch(h.Epoch)
	m.extend(block)
	ep.cert.hash = m.hash
	return nil
}

// remember enters the values of a block that was made earlier, or by others.
func (m *Machine) remember(block *Block, values []batch.Name) {
	h := block.Header
	if h.Epoch <= m.cfg.Ended.Forgotten() {
		values = nil // some nodes do not know them, and all must remember the same
	}
	m.memory.begin(block, m.cfg.rules(h.Era))
	m.memory.restore(values, int(h.Values))
}

// Heard returns the number of this node's own messages that the machine of an epoch has
// heard. In a replay, the driver must deliver as many as [Entry].Heard says before it
// replays the entry, and the rest after the last entry. In another order, the same
// calls can lead to other votes.
func (m *Machine) Heard(epoch uint64) uint64 {
	if ep := m.known(epoch); ep != nil {
		return ep.heard
	}
	return 0
}

// Replay repeats a call from an earlier run. The driver delivers this node's messages
// to itself as described at [Machine.Heard]. It may send the other messages again,
// because they are the same as before. An error means that the journal does not fit the
// blocks.
func (m *Machine) Replay(epoch uint64, e Entry) (Step, error) {
	var s Step
	if !m.replaying {
		return s, fmt.Errorf("%w: replay after resume", ErrInput)
	}
	if m.cfg.Rules >= 3 && m.isAhead(epoch) {
		m.advanceJoined(epoch - uint64(m.cfg.Epochs))
		m.ahead.began = cmp.Or(m.ahead.began, m.ahead.joined)
	} else if epoch > m.reach() {
		return s, fmt.Errorf("%w: the journal speaks of epoch %d, and block %d is the last one", ErrInput, epoch, m.height)
	}
	if epoch <= m.certified || epoch <= m.silent() {
		return s, nil // forgotten already
	}
	ep := m.epoch(epoch)
	switch e.Kind {
	case Propose:
		h, err := DecodeHeader(e.Header)
		if err != nil {
			return s, err
		}
		m.proposed(ep, h)
	case Held:
		ep.slots[e.Node].held = true
	}
	step, err := ep.call(&e)
	m.apply(&s, ep, step)
	return s, err
}

// resumed continues with what the journal has not decided.
func (m *Machine) resumed(s *Step) {
	m.replaying = false
	m.pool.changed = true
	for _, ep := range m.epochs {
		for id := range m.cfg.Quorum.IDs() {
			m.vouch(s, ep, id)
		}
		if m.isAhead(ep.number) {
			m.second(s, ep)
		}
	}
}
