package dkg

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"

	"abad/acs"
	"abad/bft"
	"abad/coin"
)

// Config describes one member's part.
type Config struct {
	Quorum  bft.Quorum
	Self    bft.ID
	Sharing coin.Sharing // its threshold is Amplify
	// Seed is secret, random, and drawn once. All that this node deals and tosses follows from it,
	// so a restarted node repeats itself.
	Seed []byte
	Keep *Keep // nil: the key is new
}

// Keep describes a key that stays, see the package comment. A member that joins knows nothing of it: its Keep is zero.
type Keep struct {
	Threshold int               // of the old shares
	Holders   map[bft.ID]Holder // the members that have one
	Share     coin.Secret       // of this member, if it is among them
}

// Holder is a member that has a share of the key that stays.
type Holder struct {
	Place bft.ID // among the old members
	Key   []byte // the public key of its share
}

// holder returns what a member has of a key that stays.
func (c Config) holder(id bft.ID) (h Holder, holds bool) {
	if c.Keep != nil {
		h, holds = c.Keep.Holders[id]
	}
	return h, holds
}

// In is an input from the owner: [Deal] or [TimedOut].
type In interface{ in() }

// Deal begins: this node deals its secret.
type Deal struct{}

// TimedOut answers [StartTimeout]. This node then votes against all members whose secrets have
// not come.
type TimedOut struct{}

func (Deal) in()     {}
func (TimedOut) in() {}

// Out is an output to the owner: [StartTimeout], [Key] or [End].
type Out interface{ out() }

// StartTimeout says that enough members have dealt. The owner answers with [TimedOut] when it no
// longer wants to wait for the others.
type StartTimeout struct{}

// Key has this node's row of the key, and the commitments to the key.
type Key struct {
	Row         coin.Row
	Commitments coin.Commitments
}

// End says that the others can do without this node. It comes after [Key].
type End struct{}

func (StartTimeout) out() {}
func (Key) out()          {}
func (End) out()          {}

// Step is a step of this protocol.
type Step = bft.Step[Msg, Out]

// Machine is one member's part.
type Machine struct {
	cfg     Config
	epoch   *acs.Machine
	dealers []dealer
	claims  []claim // SHARED, by sender

	complete bool // the epoch
	key      *Key
	said     []byte // the commitments to the key, in SHARED
	ended    bool
}

// dealer is what this node knows of one member's secret.
type dealer struct {
	hash        bft.Hash // of the commitments
	commitments *coin.Commitments
	sent        []byte    // ROW
	checked     bool      // whether ROW was compared with the commitments
	row         *coin.Row // fits the commitments
	vouched     bool      // this node has sent ECHO, or cannot any more
	points      [][]byte  // by sender; nil if there is none, or it was wrong
	heard       bft.IDSet // who has sent a point
	delivered   bool      // the commitments are those that everybody delivers
	accepted    bool
}

// claim is a SHARED.
type claim struct{ commitments, point []byte }

var _ bft.Machine[In, Msg, Out] = (*Machine)(nil)

// New returns a machine. It handles messages even before [Deal].
func New(cfg Config) *Machine {
	m := &Machine{cfg: cfg, dealers: make([]dealer, cfg.Quorum.All()), claims: make([]claim, cfg.Quorum.All())}
	for i := range m.dealers {
		m.dealers[i].points = make([][]byte, cfg.Quorum.All())
	}
	m.epoch = acs.New(acs.Config{Quorum: cfg.Quorum, Self: cfg.Self, Toss: m.toss})
	return m
}

// derive returns random bytes for one purpose.
func (m *Machine) derive(purpose string) bft.Hash {
	return bft.Sum(append([]byte("abad/dkg/v1/"+purpose+"/"), m.cfg.Seed...))
}

func (m *Machine) toss(slot bft.ID, round uint32) bool {
	name := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint16([]byte("toss/"), uint16(slot)), round)
	return m.derive(string(name))[0]&1 == 1
}

// Input takes an input from the owner.
func (m *Machine) Input(in In) (Step, error) {
	var s Step
	switch in.(type) {
	case Deal:
		c, rows := m.deal()
		step, err := m.epoch.Input(acs.Propose{Header: c.Bytes()})
		if err != nil {
			return s, fmt.Errorf("dkg: %w", err)
		}
		for id, row := range rows {
			s.Reply(bft.ID(id), Msg{Kind: Row, Secret: row.Bytes()})
		}
		m.absorb(&s, step)
	case TimedOut:
		m.inputEpoch(&s, acs.TimedOut{})
	}
	m.settle(&s)
	return s, nil
}

// deal shares this node's secret.
func (m *Machine) deal() (coin.Commitments, []coin.Row) {
	seed := m.derive("deal")
	if _, holds := m.cfg.holder(m.cfg.Self); holds {
		return m.cfg.Sharing.Reshare(m.cfg.Quorum.All(), seed[:], m.cfg.Keep.Share)
	}
	return m.cfg.Sharing.Deal(m.cfg.Quorum.All(), seed[:])
}

// inputEpoch gives the epoch an input that is always valid.
func (m *Machine) inputEpoch(s *Step, in acs.In) {
	step, err := m.epoch.Input(in)
	if err != nil {
		panic("dkg: internal error: " + err.Error())
	}
	m.absorb(s, step)
}

// Handle takes a message from a peer, or from this node.
func (m *Machine) Handle(from bft.ID, msg Msg) Step {
	s, _ := m.HandleNews(from, msg)
	return s
}

// HandleNews is Handle, and returns what was news in the message. Only that belongs into a journal:
// otherwise a faulty peer could fill it with one new vote and much else in each message.
func (m *Machine) HandleNews(from bft.ID, msg Msg) (Step, Msg) {
	var s Step
	err := msg.check(m.cfg)
	news := false
	if err == nil {
		news, err = m.record(&s, from, &msg)
	}
	if err != nil {
		s.Blame(from, err)
	}
	if s.Stale = !news; news {
		m.settle(&s)
	}
	return s, msg
}

// record stores a message in its slot, and reports whether it is news. It leaves only the news in
// the message.
func (m *Machine) record(s *Step, from bft.ID, msg *Msg) (news bool, err error) {
	switch msg.Kind {
	case Votes:
		step, news := m.epoch.HandleSet(from, slices.Clone(msg.Votes))
		msg.Votes = news
		m.absorb(s, step)
		return len(news) > 0, nil
	case Row:
		return once(&m.dealers[from].sent, msg.Secret)
	case Point:
		d := &m.dealers[msg.Slot]
		if d.heard.Add(from) {
			d.points[from] = msg.Secret
			return true, nil
		}
		return false, nil
	case Shared:
		c := &m.claims[from]
		if news, err = once(&c.commitments, msg.Commitments); news {
			c.point = msg.Secret
		}
	}
	return news, err
}

// once fills a slot that takes one message.
func once(slot *[]byte, data []byte) (news bool, err error) {
	if *slot == nil {
		*slot = data
		return true, nil
	}
	if !bytes.Equal(*slot, data) {
		return false, ErrConflict
	}
	return false, nil
}

// absorb merges a step of the epoch.
func (m *Machine) absorb(s *Step, step acs.Step) {
	var all acs.Set
	for _, e := range step.Send {
		if e.To == bft.Everyone {
			all = append(all, e.Msg)
		} else {
			s.Reply(e.To, Msg{Kind: Votes, Votes: acs.Set{e.Msg}})
		}
	}
	for set := range slices.Chunk(all, acs.MaxSet) {
		s.Broadcast(Msg{Kind: Votes, Votes: set})
	}
	s.Faults = append(s.Faults, step.Faults...)
	for _, out := range step.Out {
		switch out := out.(type) {
		case acs.Seen:
			if !m.dealers[out.Slot].delivered {
				m.readCommitments(s, out.Slot, out.Header)
			}
		case acs.Delivered:
			d := &m.dealers[out.Slot]
			if d.hash != bft.Sum(out.Header) {
				*d = dealer{sent: d.sent, points: d.points, heard: d.heard, accepted: d.accepted, vouched: true}
				m.readCommitments(s, out.Slot, out.Header)
			}
			d.delivered = true
		case acs.Decided:
			m.dealers[out.Slot].accepted = out.Accepted
		case acs.StartTimeout:
			s.Emit(StartTimeout{})
		case acs.Complete:
			m.complete = true
		}
	}
}

// readCommitments reads a dealer's commitments: first those of VAL, then those that everybody delivers. They
// differ only if the dealer lies.
func (m *Machine) readCommitments(s *Step, slot bft.ID, data []byte) {
	m.dealers[slot].hash = bft.Sum(data)
	c, err := m.cfg.Sharing.ParseCommitments(data)
	if h, holds := m.cfg.holder(slot); err == nil && holds && !bytes.Equal(c.Key(), h.Key) {
		err = errOtherSecret
	}
	if err != nil {
		s.Blame(slot, fmt.Errorf("%w: %w", ErrDealing, err))
		return
	}
	m.dealers[slot].commitments = &c
}
