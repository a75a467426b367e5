package net

import (
	"slices"

	"abad/bft"
)

// shelf has the messages of one epoch or topic.
type shelf struct {
	epoch uint64
	topic string
	msgs  []addressed
	next  []int // by peer: the first message that was not sent yet
	bytes int
}

type addressed struct {
	to  bft.ID
	msg []byte
}

func (o *outbox) shelf(epoch uint64, topic string) *shelf {
	list, i, found := &o.topics, len(o.topics), false
	if epoch > 0 {
		topic, list = "", &o.epochs
		i, found = slices.BinarySearchFunc(o.epochs, epoch, byEpoch)
	} else if at := slices.IndexFunc(o.topics, func(s *shelf) bool { return s.topic == topic }); at >= 0 {
		i, found = at, true
	}
	if !found {
		s := &shelf{epoch: epoch, topic: topic, next: make([]int, len(o.peers))}
		*list = slices.Insert(*list, i, s)
	}
	return (*list)[i]
}

func byEpoch(s *shelf, epoch uint64) int {
	switch {
	case s.epoch < epoch:
		return -1
	case s.epoch > epoch:
		return 1
	}
	return 0
}

// cargo is a frame that is being filled.
type cargo struct {
	msgs  [][]byte
	bytes int
}

// fillFrom adds the messages in s that peer has not got yet. It reports whether there is
// room for more.
func (c *cargo) fillFrom(s *shelf, peer bft.ID) bool {
	for s.next[peer] < len(s.msgs) {
		m := s.msgs[s.next[peer]]
		if m.to == bft.Everyone || m.to == peer {
			if len(c.msgs) == frameMessages || len(c.msgs) > 0 && c.bytes+len(m.msg) > frameTarget {
				return false
			}
			c.msgs = append(c.msgs, m.msg)
			c.bytes += len(m.msg)
		}
		s.next[peer]++
	}
	return true
}
