// Package outbox keeps a node's messages until their epochs are certified, and says which of them a peer gets next. It is
// pure. The daemon's transport and the simulator both use it.
package outbox

import (
	"cmp"
	"iter"
	"slices"

	"abad/bft"
)

// Shelf has the messages of one epoch or topic.
type Shelf[M any] struct {
	Epoch uint64
	Msgs  []Addressed[M]
	next  []int // by peer: the first message that has not gone to its present connection
}

// Addressed is a message for one peer, or for [bft.Everyone].
type Addressed[M any] struct {
	To  bft.ID
	Msg M
}

// NewShelf returns an empty shelf for a cluster of so many nodes.
func NewShelf[M any](epoch uint64, nodes int) *Shelf[M] {
	return &Shelf[M]{Epoch: epoch, next: make([]int, nodes)}
}

// Add adds a message.
func (s *Shelf[M]) Add(to bft.ID, msg M) { s.Msgs = append(s.Msgs, Addressed[M]{to, msg}) }

// Send offers send the messages that a peer has not got, until it declines one. It reports whether none is left.
func (s *Shelf[M]) Send(peer bft.ID, send func(M) bool) bool {
	for next := &s.next[peer]; *next < len(s.Msgs); *next++ {
		if m := s.Msgs[*next]; (m.To == bft.Everyone || m.To == peer) && !send(m.Msg) {
			return false
		}
	}
	return true
}

// Rewind has all messages sent to a peer again, because its last connection may have lost any of them.
func (s *Shelf[M]) Rewind(peer bft.ID) { s.next[peer] = 0 }

// Backlog returns how many messages have not gone to a peer's connection. It includes those for other peers.
func (s *Shelf[M]) Backlog(peer bft.ID) int { return len(s.Msgs) - s.next[peer] }

// Epochs has a shelf for each epoch that is not certified.
type Epochs[M any] struct {
	Nodes    int
	Window   uint64      // K, the number of epochs that can be open
	Shelves  []*Shelf[M] // ascending; only read them
	released uint64
}

// Add adds a message, and returns its shelf. That is nil if the epoch is certified: a peer that is behind fetches the block.
func (e *Epochs[M]) Add(epoch uint64, to bft.ID, msg M) *Shelf[M] {
	if epoch <= e.released {
		return nil
	}
	i, found := slices.BinarySearchFunc(e.Shelves, epoch, func(s *Shelf[M], epoch uint64) int { return cmp.Compare(s.Epoch, epoch) })
	if !found {
		e.Shelves = slices.Insert(e.Shelves, i, NewShelf[M](epoch, e.Nodes))
	}
	e.Shelves[i].Add(to, msg)
	return e.Shelves[i]
}

// Release drops the messages of all epochs up to certified, and later ones for these epochs. It shows drop each shelf.
func (e *Epochs[M]) Release(certified uint64, drop func(*Shelf[M])) {
	e.released = max(e.released, certified)
	keep := 0
	for ; keep < len(e.Shelves) && e.Shelves[keep].Epoch <= certified; keep++ {
		drop(e.Shelves[keep])
	}
	e.Shelves = slices.Delete(e.Shelves, 0, keep)
}

// Rewind is [Shelf.Rewind] for all epochs.
func (e *Epochs[M]) Rewind(peer bft.ID) {
	for _, s := range e.Shelves {
		s.Rewind(peer)
	}
}

// Usable returns the shelves for a peer with so many blocks and certificates. It needs no votes for a block that it has
// certified, and would have to drop those beyond its window. A peer that has joined a later block has a second window after
// that. It comes first, since the log may be waiting for those votes.
func (e *Epochs[M]) Usable(committed, certified, joined uint64) iter.Seq[*Shelf[M]] {
	return func(yield func(*Shelf[M]) bool) {
		if joined > committed && !e.window(joined, max(joined, certified), yield) {
			return
		}
		e.window(committed, certified, yield)
	}
}

// window yields the shelves after an epoch, up to K after a height.
func (e *Epochs[M]) window(height, after uint64, yield func(*Shelf[M]) bool) bool {
	for _, s := range e.Shelves {
		if e.beyond(s.Epoch, height) {
			break
		}
		if s.Epoch > after && !yield(s) {
			return false
		}
	}
	return true
}

// Waits reports whether messages wait until a peer with so many blocks gets further.
func (e *Epochs[M]) Waits(committed uint64) bool {
	return len(e.Shelves) > 0 && e.beyond(e.Shelves[len(e.Shelves)-1].Epoch, committed)
}

func (e *Epochs[M]) beyond(epoch, committed uint64) bool {
	return epoch > e.Window && epoch-e.Window > committed
}
