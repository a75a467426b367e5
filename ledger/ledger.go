package ledger

import (
	"errors"
	"fmt"

	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/coin"
)

// Limits of a ledger.
const (
	// DefaultEpochs is the default for K, the number of epochs that can be open at
	// once. Nodes open up to 50 epochs a second (package replica), and peers hold back
	// what is more than K ahead of a node's last block. So a node far away can follow if
	// its round trip is shorter than K/50 s.
	DefaultEpochs = 24
	// OrphanAge is the number of blocks that must leave out another node's batch before
	// this node lists it.
	OrphanAge = 2
	// AbsentAge says which epochs list orphans of an author that is linked but not in the
	// blocks: one in AbsentAge. The author may be correct and far away, and its clients wait.
	AbsentAge = 8
	// PresentAge is the same for an author that is in the blocks.
	PresentAge = 64
	// MaxBatches and MaxValues limit a block, because it is written at once and the ids
	// of its values are in memory together. Sensible clusters stay far below.
	MaxBatches = 4096
	MaxValues  = 1 << 20
)

// Config describes the ledger of a node.
type Config struct {
	Quorum  bft.Quorum
	Self    bft.ID
	Cluster bft.Hash
	Ended   bft.Ended    // the eras before this one
	Quorums []bft.Quorum // of each of them; nil: as now
	Roster  bft.Hash
	Rules   bft.Rules // of this era
	// FormerRules are those of each earlier era; if there are fewer, the others had the present ones.
	FormerRules []bft.Rules
	Epochs      int // K; 0: [DefaultEpochs]
	Limits      Limits
	Signer      coin.Signer
}

// In is an input of the driver: [Clock], [Hold], [Link], [Lags], [TimedOut], [MayOpen],
// [Signed], [BadShares], [Certified], [Adopt], [Succeed], [Mute], [Join], [Grow], [Unshelve], [Stalled] or [Resume].
type In interface{ in() }

// Clock sets the time, in Unix milliseconds. It is used only in headers.
type Clock struct{ Now uint64 }

// Hold says that a batch is in the local store. It must be durable before the driver
// sends any message that the ledger returns from now on. Values has the names of its
// values.
type Hold struct {
	Digest bft.Hash
	Author bft.ID
	Values []batch.Name
	Sealed int // how many of them are sealed, see [MaxSealedOrphans]
	// Shelved says that this node only vouches for the batch. It neither opens an epoch for
	// it nor lists it as an orphan, because its author has sent more than it may.
	Shelved bool
	// Urgent says that this node has made the batch, and that its header lists it before the others.
	Urgent bool
	// Stale says that the batch may be in a block that the log has forgotten, so that peers may refuse to vouch for it. This
	// node never lists it, and opens an epoch for it only if a peer lists it there.
	Stale bool
	// Inherited says that this node stands in as the author for a member of an earlier era. The batch takes nothing from the
	// share of this node's clients.
	Inherited bool
}

// Unshelve makes the shelved batches of an author ordinary ones.
type Unshelve struct{ Author bft.ID }

// Link says whether a peer seems to be reachable.
type Link struct {
	Peer bft.ID
	Up   bool
}

// Lags says whether a peer claims to be so far behind that its headers list nothing, see [Join].
type Lags struct {
	Peer   bft.ID
	Behind bool
}

// TimedOut answers [StartTimeout]. This node then gives up on the slots that are late.
type TimedOut struct{ Epoch uint64 }

// MayOpen answers [Opened]: the next epoch may be opened. The time of the answer only
// matters for the load. If it comes at once, epochs follow each other as closely as the
// rules allow.
type MayOpen struct {
	Follow bool // only if a peer has opened it
	Eager  bool // also without a batch for it, while values keep coming
}

// Mute keeps this node out of all epochs up to Until. It neither votes nor counts votes
// there, and gets their blocks only through [Adopt]. This is for a node that has lost
// its journal, and does not know how it has voted. A later Mute replaces an earlier
// one. The epochs of ended eras are always muted.
type Mute struct{ Until uint64 }

// Grow says that the log has to reach a height even if no batch waits: a node that is silent
// ([Mute]) cannot speak before. One epoch follows the other, so if others do not know of it, one at
// most stays open.
type Grow struct{ To uint64 }

// Resume ends a replay. From then on the ledger applies its own rules again.
type Resume struct{}

func (Clock) in()     {}
func (Hold) in()      {}
func (Link) in()      {}
func (Lags) in()      {}
func (TimedOut) in()  {}
func (MayOpen) in()   {}
func (Signed) in()    {}
func (BadShares) in() {}
func (Certified) in() {}
func (Adopt) in()     {}
func (Mute) in()      {}
func (Grow) in()      {}
func (Unshelve) in()  {}
func (Resume) in()    {}

// Out is an output for the driver: [Journal], [Opened], [StartTimeout], [Want], [Listed],
// [Committed], [Combine] or [Certified].
type Out interface{ out() }

// Journal is an entry for the journal. It must be durable before the driver sends the
// messages of this step or of a later one.
type Journal struct {
	Epoch uint64
	Entry Entry
}

// Opened says that this node has proposed in an epoch. The driver answers with
// [MayOpen]. Until then, this node opens another epoch only after Amplify peers.
type Opened struct{ Epoch uint64 }

// StartTimeout says that an epoch has enough headers. The driver answers with [TimedOut]
// when the others have had their chance. Until then, this node waits for them.
type StartTimeout struct{ Epoch uint64 }

// Want asks for a batch that the header of Proposer lists. If Decided is set, a block
// needs the batch. f+1 correct nodes hold it then, and the driver must not give up.
type Want struct {
	Epoch    uint64 // once this epoch is committed, the batch is not needed any more
	Digest   bft.Hash
	Proposer bft.ID
	Decided  bool
}

// Listed says that a header of their author lists these batches, which are here. It can come
// more than once for a batch. If an author pushes batches and never lists them, its peers have to.
type Listed struct{ Batches []bft.Hash }

// Committed is the next block.
type Committed struct {
	Block     *Block
	Values    []batch.Name // the names of its values, in order
	Carried   []batch.Name // of earlier values that the log must not forget yet; [Machine.Restore] needs them after Values
	Milestone bool         // nodes may sign the block at once; they sign others only if no block follows
	// Forgotten says that the block has a header from this node that the node does not
	// know. So the node has lost its memory after it proposed.
	Forgotten bool
	// Early has this node's values that came too early for the block, in order. For those that [Machine.Retries], the
	// driver makes a new batch, which must be durable before the block is.
	Early []EarlyValue
}

func (Journal) out()      {}
func (Opened) out()       {}
func (StartTimeout) out() {}
func (Want) out()         {}
func (Listed) out()       {}
func (Committed) out()    {}
func (Combine) out()      {}
func (Certified) out()    {}

// ErrInput marks an input that does not fit the state of the ledger.
var ErrInput = errors.New("ledger: input does not fit")

// ErrDiverged is the [ErrInput] for a certified block that contradicts this node's log.
var ErrDiverged = fmt.Errorf("%w its log", ErrInput)

// Step is a step of this protocol.
type Step = bft.Step[Msg, Out]

// Machine is one node's state in the atomic broadcast. It implements [bft.Machine].
type Machine struct {
	cfg     Config
	now     uint64
	up      bft.IDSet // peers whose link is up
	lagging bft.IDSet // see [Lags]

	state
	certified uint64 // the last block with a certificate, which also proves all earlier ones
	muted     uint64 // this node stays out of the epochs up to here
	needed    uint64 // the height that [Grow] asks for
	end       ending
	ahead     joining

	leaders int      // how many peers must open the next epoch before this node does
	eager   bool     // see [MayOpen]
	opened  uint64   // the last epoch in which this node proposed
	epochs  []*epoch // the epochs after certified, in order, of which anything is known
	pool    pool
	shares  shares

	replaying bool // from New to Resume: calls come from the journal, and no rule applies
}

var _ bft.Machine[In, Msg, Out] = (*Machine)(nil)

// New returns an empty ledger. After a restart, the driver first restores the blocks
// ([Machine.Restore]), the batches ([Hold]) and the journal ([Machine.Replay]). Then it
// says [Resume]. A new node needs only that.
func New(cfg Config) *Machine {
	if cfg.Epochs == 0 {
		cfg.Epochs = DefaultEpochs
	}
	cfg.Limits.setDefaults()
	return &Machine{
		cfg: cfg,
		state: state{
			memory:   newMemory(cfg.Limits, uint64(cfg.Epochs)),
			suspects: newSuspects(cfg.Quorum, uint64(cfg.Epochs), cfg.Rules),
		},
		muted: cfg.Ended.Last().Height,
		end:   ending{names: make([]bft.Hash, cfg.Quorum.All()), epochs: make([]uint64, cfg.Quorum.All())},
		pool:  newPool(),

		shares:    shares{charges: make([][]charge, cfg.Quorum.All()), turnOpen: true},
		replaying: true,
	}
}

// Input handles an input of the driver. The error is an [ErrInput].
func (m *Machine) Input(in In) (Step, error) {
	var s Step
	var err error
	switch in := in.(type) {
	case Clock:
		m.now = in.Now
		return s, nil
	case Hold:
		m.hold(&s, in)
	case Unshelve:
		m.pool.unshelve(in.Author)
	case Link:
		m.link(in)
	case Lags:
		if m.lagging.Remove(in.Peer); in.Behind {
			m.lagging.Add(in.Peer)
		}
	case TimedOut:
		if ep := m.known(in.Epoch); ep != nil && in.Epoch > m.silent() {
			m.call(&s, ep, Entry{Kind: Timeout})
		}
	case Stalled:
		m.relent(&s, in.Epoch)
	case MayOpen:
		m.leaders, m.eager, m.pool.changed = 0, in.Eager, true
		if in.Follow {
			m.leaders = 1
		}
	case Signed:
		err = m.signed(&s, in)
	case BadShares:
		m.badShares(&s, in)
	case Certified:
		err = m.certify(&s, in)
	case Adopt:
		err = m.adopt(&s, in)
	case Succeed:
		m.end.own, m.pool.changed = in.Next, true
	case Mute:
		m.muted, m.pool.changed = max(in.Until, m.cfg.Ended.Last().Height), true
	case Join:
		m.join(in.Height)
	case Grow:
		m.needed, m.pool.changed = max(m.needed, in.To), true
	case Resume:
		m.resumed(&s)
	}
	m.settle(&s)
	return s, err
}

// Handle handles a message from a peer, or from this node.
func (m *Machine) Handle(from bft.ID, msg Msg) Step { return m.HandleSet(from, msg.Set()) }

// HandleSet handles all that a node says of an epoch at once. It keeps the memory of the set.
func (m *Machine) HandleSet(from bft.ID, set Set) Step {
	var s Step
	if err := set.check(); err != nil {
		s.Blame(from, err)
		return s
	}
	if set.Epoch <= m.certified {
		return s
	}
	if set.Epoch > m.reach() {
		blame(&s, from, set.Epoch, fmt.Errorf("%w: %d with %d committed", ErrAhead, set.Epoch, m.height))
		return s
	}
	if set.Epoch <= m.silent() && (set.Cert.IsZero() || m.isAhead(set.Epoch)) {
		return s
	}
	ep := m.epoch(set.Epoch)
	if set.Cert.IsZero() {
		m.call(&s, ep, Entry{Kind: Messages, Node: from, Set: set.ACS})
	} else {
		m.recordCert(&s, ep, from, set.Cert)
	}
	if m.isAhead(ep.number) {
		m.second(&s, ep)
	}
	m.settle(&s)
	return s
}

// settle applies the rules between epochs until none applies.
func (m *Machine) settle(s *Step) {
	if m.replaying {
		return
	}
	for m.commit(s) || m.open(s) {
	}
}

// Height returns the number of the last block; 0 if there is none.
func (m *Machine) Height() uint64 { return m.height }

// Hash returns the hash of the last block; zero if there is none.
func (m *Machine) Hash() bft.Hash { return m.hash }

// UncertifiedHash returns the hash of a block that no certificate proves yet; zero for any other height.
func (m *Machine) UncertifiedHash(epoch uint64) bft.Hash {
	if ep := m.known(epoch); ep != nil {
		return ep.cert.hash
	}
	return bft.Hash{}
}

// HasShares reports whether any node has sent its shares for a block that no certificate proves yet.
func (m *Machine) HasShares(epoch uint64) bool {
	ep := m.known(epoch)
	return ep != nil && ep.cert.from.Len() > 0
}

// CertifiedHeight returns the number of the last block with a certificate, which also
// proves all earlier ones.
func (m *Machine) CertifiedHeight() uint64 { return m.certified }

// Open returns the epochs in which this node has proposed and that are not committed.
func (m *Machine) Open() []uint64 {
	var list []uint64
	for e := max(m.Joined(), m.muted) + 1; e <= m.opened; e++ {
		list = append(list, e)
	}
	return list
}

// Slots returns the state of an epoch's slots, or nil if nothing is known of the epoch.
func (m *Machine) Slots(epoch uint64) []acs.Slot {
	ep := m.known(epoch)
	if ep == nil {
		return nil
	}
	list := make([]acs.Slot, 0, len(ep.slots))
	for id := range m.cfg.Quorum.IDs() {
		list = append(list, ep.acs.Slot(id))
	}
	return list
}

// Place returns the block that took a value, and the index of the value among the
// values of the block. It returns false if the log does not have the value or has
// forgotten it.
func (m *Machine) Place(name batch.Name) (block, index uint64, logged bool) {
	return m.memory.placeOf(name)
}

// Expired reports whether no block will take a value any more, because the log may have had
// and forgotten it.
func (m *Machine) Expired(name batch.Name) bool { return m.memory.expired(name) }

// Births is a range of births, in Unix milliseconds.
type Births struct{ After, UpTo uint64 }

// Has reports whether a birth is in the range. 0 is none.
func (b Births) Has(birth uint64) bool { return birth > b.After && birth <= b.UpTo }

// ExpiredBirths returns the births of the values with a time that [Machine.Expired] reports.
func (m *Machine) ExpiredBirths() Births { return m.memory.expiredBirths() }

// ExpiredHeights returns those of the values with a height, see [batch.FirstHeight].
func (m *Machine) ExpiredHeights() Births { return m.memory.expiredHeights() }

// Horizon returns the time up to which values have expired, by their birth, in Unix
// milliseconds.
func (m *Machine) Horizon() uint64 { return m.memory.horizon }

// Logged reports whether the log remembers a batch.
func (m *Machine) Logged(d bft.Hash) bool { return m.memory.remembers(d) }

// Muted returns the last epoch of [Mute].
func (m *Machine) Muted() uint64 { return m.muted }

// Waiting returns the number of held batches that are in no block.
func (m *Machine) Waiting() int { return len(m.pool.waiting) }

// Orphans returns the number of other nodes' batches that [OrphanAge] blocks have left
// out, so that this node lists them too.
func (m *Machine) Orphans() (count int) {
	for _, b := range m.pool.waiting {
		if b.author != m.cfg.Self && m.orphaned(b) {
			count++
		}
	}
	return count
}
