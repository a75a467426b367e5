package mempool

import (
	"bytes"
	"encoding/binary"
	"sync/atomic"

	"abad/internal/log/logstore"
	"abad/store"
)

// A store that prunes a header forgets the batches of that block. If a faulty member pushed one of them again and this node
// listed it, peers that remember it would never vouch for that header, and the log could stall. So the salt of a batch begins with a
// stamp that names a recent block and has a part of its hash. Nobody knew that earlier, so only later blocks can have the batch.

const (
	// stampStep is the distance between the blocks that stamps name. A node goes back that far too, so that its peers have the block.
	stampStep = 64
	// stampSize is 2 bytes of the block's number in steps, and 9 of its hash. That leaves 5 random bytes in the salt.
	stampSize = 11
)

// stamps makes and checks stamps. It is safe for concurrent use.
type stamps struct {
	store  *store.Store
	unseen uint64                // see [Config]
	last   atomic.Pointer[stamp] // most batches have the same
}

type stamp struct {
	step  uint64
	bytes []byte
}

// at returns the stamp of a step, or nil if its block cannot be read.
func (s *stamps) at(step uint64) []byte {
	if last := s.last.Load(); last != nil && last.step == step {
		return last.bytes
	}
	hash, err := logstore.HashAt(s.store, step*stampStep)
	if err != nil || step == 0 {
		return nil
	}
	made := append(binary.BigEndian.AppendUint16(nil, uint16(step)), hash[:]...)[:stampSize]
	s.last.Store(&stamp{step, made})
	return made
}

// put stamps an own batch.
func (s *stamps) put(data []byte) { copy(data, s.at(max(s.store.Height()/stampStep, 1)-1)) }

// mayBeForgotten reports whether a checked batch can be in a block whose batches the store does not know.
func (s *stamps) mayBeForgotten(data []byte) bool {
	first, newest := max(s.store.FirstBlock(), s.unseen+1), s.store.Height()/stampStep
	if first == 1 {
		return false
	}
	back := uint64(uint16(newest) - binary.BigEndian.Uint16(data))
	return back > newest || (newest-back)*stampStep < first || !bytes.Equal(data[:stampSize], s.at(newest-back))
}
