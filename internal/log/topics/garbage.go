package topics

import (
	"context"
	"encoding/binary"
	"slices"

	"abad/bft"
	"abad/internal/protocol/topictree"
)

// Each version lists the nodes of the map that it replaces, and these are deleted once nobody reads the version before it.
// A replaced node can come back meanwhile: the bucket {a} is garbage when b joins it, and returns one level down, with the
// same hash, when their bucket splits.

// putNode stores a node of the newest version. If it is there already, an earlier version has it as garbage.
func (s *state) putNode(hash bft.Hash, node []byte) error {
	known, err := s.find(nodeKey + string(hash[:]))
	if known != nil {
		s.put(revivedKey+string(hash[:]), binary.BigEndian.AppendUint64(nil, s.Versions))
	}
	s.put(nodeKey+string(hash[:]), node)
	return err
}

// free deletes the nodes that versions have replaced, from the oldest version on, as long as nobody needs the one before it.
func (s *state) free(unneeded func(version) bool) error {
	for s.Freed < s.Versions && s.size < flushBytes {
		v, err := s.version(s.Freed + 1)
		if err != nil || !unneeded(v) {
			return err
		}
		garbage, err := s.find(numbered(garbageKey, s.Freed+1))
		if err != nil {
			return err
		}
		s.Freed, s.FreedBlock = s.Freed+1, v.Block
		s.oldest.Store(max(s.FreedBlock, s.Since))
		for hash := range slices.Chunk(garbage, len(bft.Hash{})) {
			if err := s.freeNode(string(hash)); err != nil {
				return err
			}
		}
		s.put(numbered(garbageKey, s.Freed), nil)
	}
	return nil
}

// freeNode deletes garbage of version Freed, unless that version or a later one has brought it back.
func (s *state) freeNode(hash string) error {
	revived, known, err := s.number(revivedKey + hash)
	if err != nil || known && revived >= s.Freed {
		return err
	}
	if known {
		s.put(revivedKey+hash, nil)
	}
	s.put(nodeKey+hash, nil)
	return nil
}

// adopt takes over an index of release 0.4.0, which did not mark revived nodes. Its map may lack some, and its lists of
// garbage may name others, so that garbage is never deleted.
func (s *state) adopt(ctx context.Context) error {
	err := topictree.Walk(s.last.Root, func(hash bft.Hash) ([]byte, error) {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		return s.node(hash)
	})
	if err != nil {
		return err
	}
	for number := s.Freed + 1; number <= s.Versions; number++ {
		s.put(numbered(garbageKey, number), nil)
	}
	s.touch()
	return nil
}
