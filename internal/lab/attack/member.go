package attack

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/member/home"
	"abad/internal/netem"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// Member speaks for a node with the keys of its home.
type Member struct {
	transport *net.Transport
	quorum    bft.Quorum
	self      bft.ID
	key       *coin.PublicKey // of the cluster
	height    atomic.Uint64   // the last block that a peer speaks of

	posing atomic.Bool                                                            // it does not report its true position
	answer atomic.Pointer[func(ctx context.Context, from bft.ID) ([]byte, error)] // nil: requests get none

	lying atomic.Bool
	epoch uint64 // the last one that it has proposed for; of Run's goroutine

	decisions func(decision.Msg) // nil, or hears what others say of one-shot decisions

	mu    sync.Mutex
	list  []bft.Hash         // batches for the next header
	heard func(batch []byte) // nil, or hears the small batches of others
}

// NewMember takes the place of the node whose home this is.
func NewMember(dir string) (*Member, error) { return NewMemberOn(dir, netem.Network{}) }

// NewMemberOn is [NewMember] on an emulated network. Each node delays only what it sends, so a member that
// bypassed the emulation would be closer to the others than they are to it.
func NewMemberOn(dir string, network netem.Network) (*Member, error) {
	h, err := home.Load(dir)
	if err != nil {
		return nil, err
	}
	quorum := h.Roster.Quorum()
	m := &Member{quorum: quorum, self: h.Self, key: h.Roster.Group.PublicKey()}
	conf := h.Links()
	if !network.Idle() {
		var addrs []string
		for _, peer := range conf.Peers {
			addrs = append(addrs, peer.Addr)
		}
		if conf.Wrap, err = network.Wrap(int(h.Self), addrs); err != nil {
			return nil, err
		}
	}
	conf.OnPush = func(context.Context, bft.ID, []byte, int64, io.Reader) error { return errMute }
	conf.OnRequest = func(ctx context.Context, from bft.ID, kind byte, _ []byte) ([]byte, error) {
		if kind == wire.SwapStamp && quorum.Faulty() == 0 { // the others would wait for it before they say anything
			return nil, errMute
		}
		if answer := m.answer.Load(); answer != nil {
			return (*answer)(ctx, from)
		}
		<-ctx.Done() // whoever asks may wait
		return nil, errMute
	}
	if m.transport, err = net.New(conf); err != nil {
		return nil, err
	}
	return m, nil
}

var errMute = errors.New("not from me")

// Decisions has the member hear what others say of one-shot decisions. It must come before Run.
func (m *Member) Decisions(heard func(decision.Msg)) { m.decisions = heard }

// Decide tells a peer something about a one-shot decision.
func (m *Member) Decide(to bft.ID, msg decision.Msg) { m.transport.Send(wire.Decision(to, msg)) }

// Run keeps the links, and proposes a header for every epoch that a peer has opened.
func (m *Member) Run(ctx context.Context) error {
	ended := make(chan error, 1)
	go func() { ended <- m.transport.Run(ctx) }()
	for {
		select {
		case err := <-ended:
			return err
		case <-m.transport.Inbox().Ready():
		}
		for {
			event, some := m.transport.Inbox().Take()
			if !some {
				break
			}
			if height := event.Position.Committed; height > m.height.Load() {
				m.height.Store(height)
				if !m.posing.Load() {
					m.transport.SetPosition(net.Position{Committed: height, Certified: event.Position.Certified})
				}
				m.transport.Release(event.Position.Certified)
			}
			for _, said := range event.Msgs {
				m.hear(said)
			}
		}
	}
}

func (m *Member) hear(said []byte) {
	if len(said) == 0 {
		return
	}
	kind, body := said[0], said[1:]
	if kind == wire.DecisionMsg && m.decisions != nil {
		if msg, err := decision.Decode(body); err == nil {
			m.decisions(msg)
		}
	}
	if kind == wire.BatchMsg {
		m.mu.Lock()
		heard := m.heard
		m.mu.Unlock()
		if heard != nil {
			heard(body)
		}
	}
	if kind != wire.LedgerMsg {
		return
	}
	set, err := ledger.Decode(body)
	if err != nil || len(set.ACS) == 0 || set.ACS[0].RBC.Kind != rbc.Val || set.Epoch <= m.epoch {
		return
	}
	m.epoch = set.Epoch
	m.propose()
}

// propose says the header of an epoch, with what there is to list, or lies.
func (m *Member) propose() {
	if m.lying.Load() {
		m.Equivocate(m.epoch)
		return
	}
	m.mu.Lock()
	n := min(len(m.list), ledger.MaxListed)
	list := m.list[:n]
	m.list = m.list[n:]
	m.mu.Unlock()
	m.show(bft.Everyone, m.epoch, ledger.Header{Time: uint64(time.Now().UnixMilli()), Batches: list})
}

// show sends the VAL of this member's slot.
func (m *Member) show(to bft.ID, epoch uint64, h ledger.Header) {
	m.mention(to, epoch, acs.Msg{Slot: m.self, RBC: rbc.Msg{Kind: rbc.Val, Payload: h.Encode()}})
}

// announce sends a text to everybody together with the next header. It is for who listens.
func (m *Member) announce(text []byte) {
	m.transport.Send(net.Outgoing{Epoch: m.epoch + 1, To: bft.Everyone, Msg: text})
}

// next lists a batch in the next header.
func (m *Member) next(batches ...bft.Hash) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.list = append(m.list, batches...)
}

// listen has all small batches of others told, or none.
func (m *Member) listen(heard func(batch []byte)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.heard = heard
}

// peers are the others.
func (m *Member) peers() (list []bft.ID) {
	for id := range m.quorum.IDs() {
		if id != m.self {
			list = append(list, id)
		}
	}
	return list
}

// say sends texts to these peers, and returns when they have left, or after a while: a peer may
// have stopped listening.
func (m *Member) say(ctx context.Context, texts [][]byte, to ...bft.ID) {
	const topic = "attack"
	var out []net.Outgoing
	for _, text := range texts {
		for _, peer := range to {
			out = append(out, net.Outgoing{Topic: topic, To: peer, Msg: text})
		}
	}
	m.transport.Send(out...)
	defer m.transport.ReleaseTopic(topic)
	for range 100 {
		pace.Sleep(ctx, 5*time.Millisecond)
		left := 0
		for _, peer := range m.transport.Stats().Peers {
			left += peer.Backlog
		}
		if left == 0 || ctx.Err() != nil {
			return
		}
	}
}

func random(n int) []byte {
	b := make([]byte, n)
	rand.Read(b)
	return b
}

// Lie makes the member say in every epoch something else to everybody, or stop that.
func (m *Member) Lie(on bool) { m.lying.Store(on) }

// Equivocate tells each peer another header for this member's slot, and in one set echoes of headers that
// nobody has proposed, and both votes on every slot.
func (m *Member) Equivocate(epoch uint64) {
	for _, peer := range m.peers() {
		m.show(peer, epoch, ledger.Header{Time: uint64(time.Now().UnixMilli()) + uint64(peer)})
		var set acs.Set
		for slot := range m.quorum.IDs() {
			set = append(set, acs.Msg{Slot: slot, RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash(random(len(bft.Hash{})))}})
			for _, vote := range []aba.Set{aba.Zero, aba.One} {
				set = append(set, acs.Msg{Slot: slot, ABA: aba.Msg{Kind: aba.Aux, Values: vote}})
			}
		}
		m.mention(peer, epoch, set...)
	}
}

func (m *Member) mention(to bft.ID, epoch uint64, set ...acs.Msg) {
	m.transport.Send(net.Outgoing{Epoch: epoch, To: to, Msg: encodeSet(ledger.Set{Epoch: epoch, ACS: set})})
}

func encodeSet(set ledger.Set) []byte { return wire.Frame(wire.LedgerMsg, set.Encode()) }

// stories is the deed of a member that lies.
func stories(ctx context.Context, t Target) {
	t.Member.Lie(true)
	defer t.Member.Lie(false)
	<-ctx.Done()
}
