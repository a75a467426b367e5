package ledger

import (
	"fmt"
	"slices"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
)

// A certificate proves its block and all earlier ones, because each header has the hash
// of the previous block. So nodes need not sign every block, which would be a good part
// of the cost of a small one. If a certificate is needed, they sign a milestone, or a block
// that no other follows for a while.
const (
	// MilestoneBlocks and MilestoneTime limit the distance between milestones while
	// there are new blocks. MilestoneTime is in milliseconds of the log's time. All
	// messages of an epoch are kept until its block is proved.
	MilestoneBlocks = 64
	MilestoneTime   = 512
)

// milestone reports whether nodes may sign a block at once. The previous block has the
// time before. Only the log decides, otherwise nodes would sign different blocks.
func (h BlockHeader) milestone(before uint64) bool {
	return h.Epoch%MilestoneBlocks == 0 || h.Time/MilestoneTime != before/MilestoneTime
}

// Signed has this node's shares for a block that it has committed.
type Signed struct {
	Epoch uint64
	Cert  Cert
}

// Combine asks the driver for a certificate. The driver combines the shares, verifies
// both signatures and answers with [Certified]. If that fails, it verifies the shares
// one by one and answers with [BadShares].
type Combine struct {
	Epoch  uint64
	Hash   bft.Hash
	Block  []coin.Share
	Beacon []coin.Share
}

// BadShares lists the senders of shares that do not verify.
type BadShares struct {
	Epoch uint64
	Peers []bft.ID
}

// Certified is a verified certificate. As an output, it says that its block and all
// earlier ones are proved, so everything else about their epochs can be deleted. The
// last block of an ended era needs no certificate.
type Certified struct {
	Epoch       uint64
	Certificate Certificate
}

// Certificate proves a block and all earlier ones to anybody with the public key of the
// cluster. It also has the beacon of the epoch.
type Certificate struct {
	Block  []byte `cbor:"0,keyasint"` // threshold signature of [coin.BlockMessage]
	Beacon []byte `cbor:"1,keyasint"` // threshold signature of [coin.BeaconMessage]
}

// certificate collects the shares of one epoch.
type certificate struct {
	hash      bft.Hash // hash of the block, once it is committed
	shares    []Cert   // by node; not verified yet
	from      bft.IDSet
	bad       bft.IDSet
	combining bool
}

func (m *Machine) coinName(epoch uint64) func(bft.ID, uint32) []byte {
	return func(slot bft.ID, round uint32) []byte {
		return coin.EpochMessage(m.cfg.Cluster, m.cfg.Ended.Era(), epoch, slot, round)
	}
}

func (m *Machine) signed(s *Step, in Signed) error {
	if in.Epoch > m.height {
		return fmt.Errorf("%w: shares for block %d of %d", ErrInput, in.Epoch, m.height)
	}
	if in.Epoch > m.certified {
		s.Broadcast(Msg{Epoch: in.Epoch, Cert: in.Cert})
	}
	return nil
}

func (c Cert) quote() bft.Quote {
	return bft.Quote{Text: "CERT", Data: slices.Concat(c.Block, c.Beacon)}
}

// recordCert stores a peer's first share, without verifying it.
func (m *Machine) recordCert(s *Step, ep *epoch, from bft.ID, c Cert) {
	if ep.cert.shares == nil {
		ep.cert.shares = make([]Cert, m.cfg.Quorum.All())
	}
	if !ep.cert.from.Add(from) {
		if kept := ep.cert.shares[from]; !slices.Equal(kept.Block, c.Block) || !slices.Equal(kept.Beacon, c.Beacon) {
			blame(s, from, ep.number, &bft.Conflict{Why: ErrConflict, First: kept.quote(), Second: c.quote()})
		}
		return
	}
	ep.cert.shares[from] = c
	m.combine(s, ep)
}

// combine asks for the certificate once the block is known and there are enough shares.
func (m *Machine) combine(s *Step, ep *epoch) {
	c := &ep.cert
	if c.hash.IsZero() || c.combining || c.from.Len()-c.bad.Len() < m.cfg.Quorum.Amplify() {
		return
	}
	c.combining = true
	out := Combine{Epoch: ep.number, Hash: ep.cert.hash}
	for id := range c.from.All() {
		if len(out.Block) < m.cfg.Quorum.Amplify() && !c.bad.Has(id) {
			out.Block = append(out.Block, coin.Share{From: id, Sig: c.shares[id].Block})
			out.Beacon = append(out.Beacon, coin.Share{From: id, Sig: c.shares[id].Beacon})
		}
	}
	s.Emit(out)
}

func (m *Machine) badShares(s *Step, in BadShares) {
	ep := m.known(in.Epoch)
	if ep == nil {
		return
	}
	ep.cert.combining = false
	for _, id := range in.Peers {
		if ep.cert.bad.Add(id) {
			blame(s, id, ep.number, ErrBadShare)
		}
	}
	m.combine(s, ep)
}

// certify accepts a verified certificate, and forgets the epochs that it proves.
func (m *Machine) certify(s *Step, in Certified) error {
	if in.Epoch > m.height {
		return fmt.Errorf("%w: certificate for block %d of %d", ErrInput, in.Epoch, m.height)
	}
	if in.Epoch <= m.certified {
		return nil
	}
	s.Emit(in)
	m.proved(in.Epoch)
	m.pool.changed = true
	return nil
}

// proved forgets all epochs up to this one.
func (m *Machine) proved(epoch uint64) {
	for len(m.epochs) > 0 && m.epochs[0].number <= epoch {
		m.pool.giveUp(m.epochs[0])
		m.epochs[0] = nil
		m.epochs = m.epochs[1:]
	}
	m.certified = max(m.certified, epoch)
}

// IsZero reports whether there is no certificate.
func (c Certificate) IsZero() bool { return len(c.Block) == 0 }

// Encode returns the bytes of the certificate, for the store.
func (c Certificate) Encode() []byte { return codec.Marshal(c) }
