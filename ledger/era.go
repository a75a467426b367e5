package ledger

import (
	"errors"
	"fmt"
	"slices"

	"abad/bft"
)

// ErrEra is the error for a block that cannot be in the log. It belongs to another
// cluster, or to an era that ended at a lower height. Such a block can have a valid
// certificate: it was decided, and dropped when the log was reopened.
var ErrEra = errors.New("not a block of this log")

// Check returns an error if the block cannot be in the log at its height. It does not
// prove that the block is there. A certificate does, and so does the hash in Ended for
// the last block of an era.
func (c Config) Check(h BlockHeader) error {
	last, ended := c.Ended.At(h.Epoch)
	switch era := c.Ended.Of(h.Epoch); {
	case h.Cluster != c.Cluster:
		return fmt.Errorf("%w: block %d is of cluster %s", ErrEra, h.Epoch, h.Cluster.Short())
	case h.Era != era:
		return fmt.Errorf("%w: block %d is of era %d, and the log has one of era %d there", ErrEra, h.Epoch, h.Era, era)
	case era == c.Ended.Era() && h.Roster != c.Roster:
		return fmt.Errorf("%w: block %d belongs to membership %s", ErrEra, h.Epoch, h.Roster.Short())
	case ended && h.Hash() != last.Hash:
		return fmt.Errorf("%w: block %d is %s, and era %d ends with %s", ErrEra, h.Epoch, h.Hash(), era, last.Hash)
	}
	return nil
}

// rules returns the rules of an era.
func (c Config) rules(era uint64) bft.Rules {
	if i := int(era) - 1; i < len(c.FormerRules) {
		return c.FormerRules[i]
	}
	return c.Rules
}

// quorum returns the thresholds of an era.
func (c Config) quorum(era uint64) bft.Quorum {
	if i := int(era) - 1; i < len(c.Quorums) {
		return c.Quorums[i]
	}
	return c.Quorum
}

// Succeed says which era can follow this one. The hash names its members and its key, see
// [NextEra]. The driver says it once the operators want the change and the new members can take
// over. From then on this node's headers name it. A zero hash takes it back.
type Succeed struct{ Next bft.Hash }

func (Succeed) in() {}

// NextEra returns the name of an era in blocks: the hash of its public key, and of the list of its
// members.
func NextEra(key []byte, members bft.Hash) bft.Hash {
	return bft.Sum(slices.Concat([]byte("abad/next/v1"), key, members[:]))
}

// ending is what this node knows of the end of its era. See the package comment.
type ending struct {
	own  bft.Hash // what the driver wants to follow; zero: nothing
	next bft.Hash // what follows, according to the log
	last uint64   // the last block of the era; 0: the log does not say yet

	names  []bft.Hash // by node: what its latest header names
	epochs []uint64   // the epochs of these headers
}

// End returns the last block of the era, and the name of the next era. It returns 0 until the log
// has fixed the end.
func (m *Machine) End() (last uint64, next bft.Hash) { return m.end.last, m.end.next }

// Done reports whether the era is over: its last block has a certificate.
func (m *Machine) Done() bool { return m.end.last > 0 && m.certified >= m.end.last }

// reach returns the last epoch that can be open.
func (m *Machine) reach() uint64 {
	reach := m.Joined() + uint64(m.cfg.Epochs)
	if m.end.last > 0 {
		reach = min(reach, m.end.last)
	}
	return reach
}

// extend makes block the last one, and learns from it when the era ends. Blocks of earlier eras do not
// count for that: the log may have been reopened before such an era reached its end.
func (m *Machine) extend(block *Block) {
	h := block.Header
	m.advance(block, m.cfg.quorum(h.Era))
	m.ahead.tookPart = m.ahead.tookPart || h.Era == m.cfg.Ended.Era() && m.accepted.Has(m.cfg.Self)
	if m.end.last == 0 && !h.Next.IsZero() && h.Era == m.cfg.Ended.Era() {
		m.end.next, m.end.last = h.Next, h.Epoch+uint64(m.cfg.Epochs)
	}
}

// blockNext returns what the header of the next block says about the next era.
func (m *Machine) blockNext(ep *epoch, accepted []bft.ID) bft.Hash {
	if m.end.last > 0 {
		if ep.number == m.end.last {
			return m.end.next
		}
		return bft.Hash{}
	}
	names := make([]bft.Hash, 0, len(accepted))
	for _, id := range accepted {
		names = append(names, ep.slots[id].header.Next)
	}
	return m.wanted(names)
}

// headerNext returns the era that this node's next header names. It is the one that the driver
// wants, or one that f+1 nodes have named, because one of them is correct. So also a member that
// leaves, and cannot judge the new ones, helps to end the era.
func (m *Machine) headerNext() bft.Hash {
	switch {
	case m.end.last > 0:
		return bft.Hash{}
	case !m.end.own.IsZero():
		return m.end.own
	}
	return m.wanted(m.end.names)
}

// named records what the header of a node names.
func (e *ending) named(id bft.ID, epoch uint64, next bft.Hash) {
	if epoch >= e.epochs[id] {
		e.epochs[id], e.names[id] = epoch, next
	}
}

// wanted returns the era that most of these headers name, if there are f+1 of them. If two have
// equally many, the first one counts.
func (m *Machine) wanted(names []bft.Hash) (next bft.Hash) {
	most := m.cfg.Quorum.Amplify() - 1
	for i, name := range names {
		if name.IsZero() || slices.Contains(names[:i], name) {
			continue
		}
		count := 0
		for _, other := range names[i:] {
			if other == name {
				count++
			}
		}
		if count > most {
			next, most = name, count
		}
	}
	return next
}

// endWaits reports whether an epoch is needed to end the era, even if no batch waits. A node that
// wants the end says so in one header after the other, until a block has it.
func (m *Machine) endWaits() bool {
	if m.end.last > 0 {
		return true
	}
	said := m.end.names[m.cfg.Self] == m.end.own && m.end.epochs[m.cfg.Self] > m.height
	return !m.end.own.IsZero() && !said
}
