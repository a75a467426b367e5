package agree

import (
	"errors"
	"fmt"
	"slices"

	"abad/bft"
	"abad/internal/base/codec"
)

// Limits, explained in the package comment. They keep a [Book] of the largest cluster
// below 5 MiB. A usual one has some kilobytes.
const (
	MaxOpen = 16
	MaxKept = 1024
)

// Config says whose log it is.
type Config struct {
	Quorum bft.Quorum
	Domain Domain
	Key    Verifier
	After  uint64 // the book begins after this block, because earlier proposals are signed with another key
}

// Place is a position in the log.
type Place struct {
	Block uint64 `cbor:"0,keyasint"`
	Index uint64 `cbor:"1,keyasint"`
}

// Entry is a proposal that counts.
type Entry struct {
	Node  bft.ID `cbor:"0,keyasint"`
	Value []byte `cbor:"1,keyasint"`
}

// Agreement is the state of a name.
type Agreement struct {
	Name      string   `cbor:"0,keyasint"`
	Proposals []Entry  `cbor:"1,keyasint,omitempty"` // in log order; none once agreed and final
	Agreed    bool     `cbor:"2,keyasint,omitempty"`
	Value     []byte   `cbor:"3,keyasint,omitempty"` // the outcome, once agreed
	For       []bft.ID `cbor:"4,keyasint,omitempty"` // the nodes that proposed the outcome, of the first n-f
	At        Place    `cbor:"5,keyasint"`           // that of the last proposal that counted
}

// Book holds the agreements of a log. It reads the log value by value, and depends on
// nothing else.
type Book struct {
	cfg    Config
	height uint64
	closed uint64       // number of agreements reached
	open   []*Agreement // in the order of their first proposals
	kept   []*Agreement // reached ones, the latest last
	named  map[string]*Agreement
}

// New returns the book before its first block.
func New(cfg Config) *Book { return &Book{cfg: cfg, height: cfg.After, named: map[string]*Agreement{}} }

// Height returns the height of the last block that was read.
func (b *Book) Height() uint64 { return b.height }

// Reached returns the number of agreements that the log has reached so far.
func (b *Book) Reached() uint64 { return b.closed }

// Payload is a value of a block that may be a proposal.
type Payload struct {
	Index uint64 // among the values of the block
	Batch int    // the index of its batch in the block
	Data  []byte
}

// Block reads the payloads of the next block, in order. Blocks must come in order and
// without gaps. After a proposal with a wrong signature, the rest of its batch is
// ignored.
func (b *Book) Block(height uint64, payloads []Payload) { b.read(height, payloads, nil) }

// Nominate is [Book.Block] where the log has the outcomes, see package outcome. Proposals on names that are final do
// not count. An agreement that is reached keeps its proposals, until [Book.Forget] says that it is final.
func (b *Book) Nominate(height uint64, payloads []Payload, final func(name string) bool) {
	b.read(height, payloads, final)
}

func (b *Book) read(height uint64, payloads []Payload, final func(name string) bool) {
	if height != b.height+1 {
		panic(fmt.Sprintf("agree: internal error: block %d after block %d", height, b.height))
	}
	forged := -1 // the last batch with such a proposal
	for _, v := range payloads {
		p, err := Decode(v.Data)
		if err != nil || v.Batch == forged || final != nil && final(p.Name) {
			continue
		}
		if b.add(Place{height, v.Index}, p) != nil {
			forged = v.Batch
		} else if a := b.named[p.Name]; a != nil && a.Agreed && final == nil {
			a.Proposals = nil
		}
	}
	b.height = height
}

// Forget removes a name, whether it is open or reached.
func (b *Book) Forget(name string) {
	is := func(a *Agreement) bool { return a.Name == name }
	b.open, b.kept = slices.DeleteFunc(b.open, is), slices.DeleteFunc(b.kept, is)
	delete(b.named, name)
}

// Kept returns the agreements that are reached, the latest last.
func (b *Book) Kept() []Agreement {
	list := make([]Agreement, len(b.kept))
	for i, a := range b.kept {
		list[i] = *a
	}
	return list
}

// add adds a proposal, unless it does not count. The error is an [ErrSignature]. The most
// expensive check comes last.
func (b *Book) add(at Place, p Proposal) error {
	a := b.named[p.Name]
	switch {
	case b.closed-p.Reached >= MaxKept: // also if Reached is in the future, because the difference wraps around
		return nil
	case !b.cfg.Quorum.Valid(p.Node), a != nil && (a.Agreed || a.Of(p.Node) != nil):
		return nil
	case b.Open(p.Node) >= MaxOpen:
		return nil
	}
	if err := b.cfg.Domain.Verify(b.cfg.Key, p); err != nil {
		return err
	}
	if a == nil {
		a = &Agreement{Name: p.Name}
		b.named[p.Name] = a
		b.open = append(b.open, a)
	}
	a.Proposals = append(a.Proposals, Entry{p.Node, slices.Clone(p.Value)})
	a.At = at
	if len(a.Proposals) >= b.cfg.Quorum.Wait() {
		b.close(a)
	}
	return nil
}

// close sets the outcome, and forgets the oldest outcome if there are too many.
func (b *Book) close(a *Agreement) {
	a.Agreed = true
	b.closed++
	for _, e := range a.Proposals { // in log order, so the first of equals stays
		if supporters := a.naming(e.Value); len(supporters) > len(a.For) {
			a.Value, a.For = e.Value, supporters
		}
	}
	b.open = slices.DeleteFunc(b.open, func(o *Agreement) bool { return o == a })
	b.kept = append(b.kept, a)
	if len(b.kept) > MaxKept {
		delete(b.named, b.kept[0].Name)
		b.kept = slices.Delete(b.kept, 0, 1)
	}
}

// naming returns the nodes that propose a value.
func (a *Agreement) naming(value []byte) []bft.ID {
	var list []bft.ID
	for _, e := range a.Proposals {
		if string(e.Value) == string(value) {
			list = append(list, e.Node)
		}
	}
	return list
}

// Of returns a node's proposal. It is nil if there is none, or once the agreement is
// final.
func (a *Agreement) Of(node bft.ID) []byte {
	for _, e := range a.Proposals {
		if e.Node == node {
			return e.Value
		}
	}
	return nil
}

// Lookup returns the state of a name. It returns false if there is no proposal that
// counts. The slices in the result never change.
func (b *Book) Lookup(name string) (Agreement, bool) {
	a := b.named[name]
	if a == nil {
		return Agreement{}, false
	}
	return *a, true
}

// Open returns the number of open names on which a node has proposed.
func (b *Book) Open(node bft.ID) int {
	n := 0
	for _, a := range b.open {
		if a.Of(node) != nil {
			n++
		}
	}
	return n
}

// snapshot is a book on disk.
type snapshot struct {
	Height uint64       `cbor:"0,keyasint"`
	Open   []*Agreement `cbor:"1,keyasint,omitempty"`
	Kept   []*Agreement `cbor:"2,keyasint,omitempty"`
	Closed uint64       `cbor:"3,keyasint,omitempty"`
}

// Encode returns the bytes that [Restore] reads.
func (b *Book) Encode() []byte { return b.EncodeAt(b.height) }

// EncodeAt is [Book.Encode] for another height, at which the book was the same.
func (b *Book) EncodeAt(height uint64) []byte {
	return codec.Marshal(snapshot{height, b.open, b.kept, b.closed})
}

// Restore returns the book that [Book.Encode] has encoded. It trusts data, which comes
// from this node's disk.
func Restore(cfg Config, data []byte) (*Book, error) {
	var s snapshot
	if err := codec.Unmarshal(data, &s); err != nil {
		return nil, fmt.Errorf("stored agreements: %w", err)
	}
	b := New(cfg)
	b.height, b.open, b.kept, b.closed = s.Height, s.Open, s.Kept, s.Closed
	for _, a := range slices.Concat(b.open, b.kept) {
		if a == nil || b.named[a.Name] != nil {
			return nil, fmt.Errorf("stored agreements: damaged")
		}
		b.named[a.Name] = a
	}
	return b, nil
}

// Errors for a node's own proposal.
var (
	ErrProposed = errors.New("this node has proposed another value")
	ErrAgreed   = errors.New("the agreement has been reached")
	ErrTooMany  = errors.New("too many agreements with this node's proposal are open")
	ErrUnknown  = errors.New("no such agreement")
)

// May returns an error if a proposal could not count even if it came next in the log.
// If the very same proposal counts already, counts is true.
func (b *Book) May(p Proposal) (counts bool, err error) {
	a := b.named[p.Name]
	switch {
	case a != nil && a.Agreed:
		return false, ErrAgreed
	case a != nil && a.Of(p.Node) != nil:
		if string(a.Of(p.Node)) != string(p.Value) {
			return false, ErrProposed
		}
		return true, nil
	case b.Open(p.Node) >= MaxOpen:
		return false, ErrTooMany
	}
	return false, nil
}
