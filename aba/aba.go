package aba

import (
	"errors"

	"abad/bft"
	"abad/coin"
)

// MaxAhead is how many rounds ahead of its own a node keeps votes for. Correct nodes
// get further apart only if the coin goes against them some 30 times in a row, so the
// votes that are dropped will not be missed. Nobody is blamed for sending them.
const MaxAhead = 128

// tossAhead is the same for n instances together in which each node tosses its own coin. There, f
// faulty nodes and the network can divide the others for 4 * 2^(2f+1) rounds on average, and the slowest
// one must not miss any. The votes take at most 12 MB.
const tossAhead = 32 << 10

// maxAhead returns the limit that applies to an instance.
func (c Config) maxAhead() uint32 {
	if c.Toss != nil {
		return uint32(tossAhead / c.Quorum.All())
	}
	return MaxAhead
}

// Config describes an instance. The zero values of all bool fields are usable.
type Config struct {
	Quorum bft.Quorum
	Signer coin.Signer

	// CoinName returns the text whose threshold signature is the coin of a round. No
	// other instance may use the same text.
	CoinName func(round uint32) []byte

	// Toss returns this node's own coin for a round, always the same one. If it is set,
	// it replaces the common coin, and there are no Signer and no CoinName. Then a
	// random round decides nothing, and a scheduler that reads all messages can make
	// the instance take 2^(2f+1) random rounds. Use it where there is no key yet.
	Toss func(round uint32) bool

	// Bias is the value b in the schedule [b, 1-b, b, RANDOM]. An instance decides b
	// faster than 1-b.
	Bias bool

	// VoteFirst keeps a node silent until it has an input. Then nothing can be decided
	// before Wait nodes vote, so n-f correct nodes must have an input. A node without
	// an input still learns the decision from DECIDE. Without VoteFirst, f+1 inputs can
	// be enough, because the other nodes relay them.
	VoteFirst bool

	// Proven says that a node inputs 1 only if 1 is sure to join every correct node's
	// bin. Then AUX(0,1) need not wait for Deliver BVAL(0,1).
	Proven bool

	// Repropose allows Input(1) after Input(0). Unanimous zeros then no longer decide
	// at once.
	Repropose bool
}

// Decided is the output: the decided value. It comes once.
type Decided struct{ Value bool }

// Step is a step of this protocol.
type Step = bft.Step[Msg, Decided]

// ErrInput is the error for a second input, unless it is a re-proposal.
var ErrInput = errors.New("aba: a second input")

// Machine is one node's state in one binary agreement. It implements [bft.Machine].
type Machine struct {
	cfg Config

	inputs  Set
	voted   Set // values of the BVAL(0) that this node sent; kept when the rounds are not
	current uint32
	est     bool // the estimate: what BVAL carries when the current round starts
	started bool // whether the current round has started; round 0 always has
	rounds  []*round

	first   [2]bft.IDSet // nodes that input 0 first, and nodes that input 1 first
	decides [2]bft.IDSet
	decided Set
	halted  bool
	voters  int // the result of Voters, once halted
	coins   int
}

var _ bft.Machine[bool, Msg, Decided] = (*Machine)(nil)

// New returns an instance in round 0. It relays votes before it has an input, unless
// [Config].VoteFirst is set.
func New(cfg Config) *Machine { return &Machine{cfg: cfg, started: true} }

// Input takes this node's bit. With [Config].Repropose a 1 may follow a 0, in any round
// and even after the decision. Nothing may follow a 1.
func (m *Machine) Input(v bool) (Step, error) {
	var s Step
	if m.inputs != None && (m.inputs != Zero || !v || !m.cfg.Repropose) {
		return s, ErrInput
	}
	m.inputs |= Of(v)
	if !m.halted {
		m.sendBVal(&s, 0, v)
		if v && m.cfg.Proven && m.current == 0 {
			m.sendAux(&s, m.round(0), v)
		}
		m.settle(&s, 0)
	}
	return s, nil
}

// Handle takes a message from a peer, or from this node.
func (m *Machine) Handle(from bft.ID, msg Msg) Step {
	var s Step
	if err := msg.Check(); err != nil {
		s.Blame(from, err)
		s.Stale = true
		return s
	}
	if m.halted || msg.Round > m.current+m.cfg.maxAhead() {
		s.Stale = true
		return s
	}
	news, err := m.record(&s, from, msg)
	if err != nil {
		s.Blame(from, err)
	}
	if !news {
		s.Stale = true
		return s
	}
	m.settle(&s, msg.Round)
	return s
}

// Exclude decides 0. The caller must know that no correct node ever inputs 1.
func (m *Machine) Exclude() Step {
	var s Step
	m.decide(&s, false)
	return s
}

// Done reports that the instance has halted: so many nodes have decided that their
// DECIDE messages are enough for everybody else.
func (m *Machine) Done() bool { return m.halted }

// Halt ends the instance. The caller may do this once a certificate proves the decision
// to everybody.
func (m *Machine) Halt() {
	m.voters = m.Voters()
	m.halted, m.rounds = true, nil
}

// Decided returns the decision, if there is one.
func (m *Machine) Decided() (v, ok bool) { return m.decided.Single() }

// Backed returns the value that this node last helped to win: that of its last AUX, or what
// it went on with. It is None while fewer than Deliver nodes support a value. If a node
// decides v by a round, n-f nodes have sent AUX for v, so at most f correct ones back 1-v.
func (m *Machine) Backed() Set {
	if m.decided != None {
		return m.decided
	}
	if n := int(m.current); n < len(m.rounds) && m.rounds[n] != nil && m.rounds[n].auxSent != None {
		return m.rounds[n].auxSent
	}
	if m.current > 0 {
		return Of(m.est)
	}
	return None
}

// Unanimous reports whether all n nodes input 1 first. Then nothing but 1 can be
// decided, whatever else is sent or lost.
func (m *Machine) Unanimous() bool { return m.first[1].Len() == m.cfg.Quorum.All() }

// Voters returns the number of nodes that have sent BVAL in round 0. After a halt it
// keeps its value.
func (m *Machine) Voters() int {
	if len(m.rounds) == 0 || m.rounds[0] == nil {
		return m.voters
	}
	r := m.rounds[0]
	return r.bval[0].Union(r.bval[1]).Len()
}

// Rounds returns the number of rounds that this node has entered.
func (m *Machine) Rounds() int { return int(m.current) + 1 }

// Auxes returns the latest round in which an AUX was heard, counting from 0, and who
// sent one. It looks only at rounds that this node has entered. A halted instance has
// forgotten them.
func (m *Machine) Auxes() (round int, from bft.IDSet) {
	for n := min(int(m.current), len(m.rounds)-1); n >= 0; n-- {
		if r := m.rounds[n]; r != nil {
			from = r.aux[Zero].Union(r.aux[One])
		}
		if from != (bft.IDSet{}) {
			return n, from
		}
	}
	return 0, from
}

// Coins returns the number of common coins that this node has learnt.
func (m *Machine) Coins() int { return m.coins }

// SentBVal reports whether this node has sent BVAL(0,v).
func (m *Machine) SentBVal(v bool) bool { return m.voted.Has(v) }

// record stores a message in its slot, and reports whether it is news.
func (m *Machine) record(s *Step, from bft.ID, msg Msg) (news bool, err error) {
	if msg.Kind == Decide {
		return m.recordDecide(from, msg)
	}
	r := m.round(msg.Round)
	switch msg.Kind {
	case BVal:
		v := msg.Values == One
		if !r.bval[bit(v)].Add(from) {
			return false, nil
		}
		if msg.First {
			if m.first[bit(!v)].Has(from) {
				return true, conflict(Of(!v), msg) // both came first
			}
			m.first[bit(v)].Add(from)
		}
		return true, nil
	case Aux:
		return r.aux.record(from, msg)
	case Conf:
		return r.conf.record(from, msg)
	case Share:
		if m.cfg.Toss != nil {
			return false, ErrNoCoin
		}
		step := m.coin(msg.Round).Handle(from, coin.Msg(msg.Share))
		for _, f := range step.Faults {
			if c, ok := errors.AsType[*bft.Conflict](f.Why); ok { // the coin does not know its round
				c.First.Text, c.Second.Text = msg.quote().Text, msg.quote().Text
			}
		}
		m.absorbCoin(s, msg.Round, step)
		return !step.Stale, nil
	}
	return false, nil
}

func (m *Machine) recordDecide(from bft.ID, msg Msg) (news bool, err error) {
	v := msg.Values == One
	if m.decides[bit(!v)].Has(from) {
		return false, conflict(Of(!v), msg)
	}
	return m.decides[bit(v)].Add(from), nil
}

// round returns the state of round n. [Config.maxAhead] bounds their number.
func (m *Machine) round(n uint32) *round {
	for uint32(len(m.rounds)) <= n {
		m.rounds = append(m.rounds, nil)
	}
	if m.rounds[n] == nil {
		m.rounds[n] = new(round)
	}
	return m.rounds[n]
}

func bit(v bool) int {
	if v {
		return 1
	}
	return 0
}
