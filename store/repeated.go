package store

import (
	"fmt"

	"abad/bft"
)

// A faulty member can list a batch again. Each block then needs its own copy, because the other one may be pruned first.

// unshared returns how many blocks, from the first on, have no batch in common. Only these can be stored in one write, because a
// pending batch moves to one block, and the next has to copy it from there.
func unshared(blocks []Block) int {
	if len(blocks) < 2 {
		return len(blocks)
	}
	first := map[bft.Hash]int{}
	for i, b := range blocks {
		for _, d := range b.Taken {
			if at, seen := first[d]; seen && at < i {
				return i
			}
			first[d] = i
		}
	}
	return len(blocks)
}

// untilLastRun cuts blocks into [unshared] runs, stores all but the last, and returns that.
func untilLastRun(blocks []Block, store func([]Block) error) ([]Block, error) {
	for n := unshared(blocks); n < len(blocks); n = unshared(blocks) {
		if err := store(blocks[:n]); err != nil {
			return nil, err
		}
		blocks = blocks[n:]
	}
	return blocks, nil
}

func (s *Store) commitRun(blocks []Block) error {
	all, err := s.blockWrites(blocks)
	if err != nil {
		return err
	}
	if err := s.write(all...); err != nil {
		return fmt.Errorf("put %d blocks: %w", len(blocks), err)
	}
	return nil
}

// copyRepeated makes a pending copy of each batch that a block shares with a stored one. A batch that cannot be read is left to
// repair.
func (s *Store) copyRepeated(b Block) error {
	for _, d := range b.Taken {
		for !s.held.has(d) { // a put of the same batch can take the place of the copy, and write nothing
			if there, err := s.presence(d); err != nil || there.height == b.Height {
				break
			}
			data, err := s.Batch(d)
			if err != nil {
				break
			}
			if err := s.queueBatch(d, 0, data, s.queueReserved)(); err != nil {
				return err
			}
		}
	}
	return nil
}
