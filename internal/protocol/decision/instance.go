package decision

import (
	"bytes"
	"fmt"

	"abad/aba"
	"abad/bft"
	"abad/coin"
)

// Signed is this node's share of the certificate for a decided value.
type Signed struct {
	Name    string
	Share   []byte
	Endorse bool // as in [Decided]
}

// Combine asks the driver for the certificate: combine the shares and verify the
// result. If it is good, the answer is [Certified]. Otherwise verify the shares one by
// one and answer [BadShares].
type Combine struct {
	Name   string
	Value  bool
	Shares []coin.Share
	// Endorse says that they are shares of the record. If it is good, submit it to the log. There is no answer then.
	Endorse bool
}

// BadShares names the peers whose shares do not verify.
type BadShares struct {
	Name    string
	Peers   []bft.ID
	Endorse bool // as in [Combine]
}

// Certified is a result with a verified certificate. As an output it says that the
// votes may be forgotten.
type Certified struct{ Result Result }

// instance is an open decision.
type instance struct {
	name      string
	agreement *aba.Machine
	vote      aba.Set   // this node's, if it has voted
	speakers  bft.IDSet // nodes that have sent anything
	logged    aba.Set   // the outcome in the log

	record, certificate tally
}

// tally collects the shares of one signature.
type tally struct {
	shares    []coin.Share // not verified; one per node
	from, bad bft.IDSet
	combining bool
}

func (i *instance) shares(endorse bool) *tally {
	if endorse {
		return &i.record
	}
	return &i.certificate
}

// outcome returns the value, if there is one, and whether it is final.
func (m *Machine) outcome(i *instance) (v, decided, final bool) {
	if v, logged := i.logged.Single(); logged {
		return v, true, true
	}
	v, decided = i.agreement.Decided()
	return v, decided, decided && !m.inLog
}

func (m *Machine) newInstance(name string) *instance {
	return &instance{
		name: name,
		agreement: aba.New(aba.Config{
			Quorum: m.cfg.Quorum, Signer: m.cfg.Signer, Bias: Bias, VoteFirst: true,
			CoinName: func(round uint32) []byte {
				return coin.DecisionMessage(m.cfg.Cluster, m.cfg.Era, name, round)
			},
		}),
	}
}

func (m *Machine) absorb(s *Step, i *instance, step aba.Step) {
	wrap := func(msg aba.Msg) (Msg, bool) { return Msg{Name: i.name, ABA: msg}, true }
	bft.Locate(&step, "decision %q", i.name)
	for _, out := range bft.Absorb(s, step, wrap) {
		if i.logged == aba.None {
			s.Emit(Decided{Name: i.name, Value: out.Value, Endorse: m.inLog})
			m.combine(s, i)
		}
	}
}

// record keeps a peer's first share, without verifying it.
func (t *tally) record(s *Step, name string, from bft.ID, share []byte) {
	if t.from.Add(from) {
		t.shares = append(t.shares, coin.Share{From: from, Sig: share})
		return
	}
	for _, kept := range t.shares {
		if kept.From == from && !bytes.Equal(kept.Sig, share) {
			why := &bft.Conflict{Why: ErrConflict, First: bft.Quote{Text: "CERT", Data: kept.Sig}, Second: bft.Quote{Text: "CERT", Data: share}}
			s.Faults = append(s.Faults, bft.Fault{Peer: from, Why: why, Instance: fmt.Sprintf("decision %q", name)})
		}
	}
}

// combine asks for the certificate once the value is final and there are enough
// shares. While it is only decided, it asks for the record.
func (m *Machine) combine(s *Step, i *instance) {
	v, decided, final := m.outcome(i)
	t := i.shares(!final)
	if !decided || t.combining || t.from.Len()-t.bad.Len() < m.cfg.Quorum.Amplify() {
		return
	}
	t.combining = true
	out := Combine{Name: i.name, Value: v, Endorse: !final}
	for _, share := range t.shares {
		if len(out.Shares) < m.cfg.Quorum.Amplify() && !t.bad.Has(share.From) {
			out.Shares = append(out.Shares, share)
		}
	}
	s.Emit(out)
}

func (m *Machine) badShares(s *Step, in BadShares) {
	i := m.named[in.Name]
	if i == nil {
		return
	}
	t := i.shares(in.Endorse)
	t.combining = false
	for _, id := range in.Peers {
		if t.bad.Add(id) {
			s.Blame(id, ErrBadShare)
		}
	}
	m.combine(s, i)
}

// State is how far a decision has got.
type State string

// The states: waiting for n-f votes, enough votes, decided.
const (
	Waiting  State = "waiting"
	Deciding State = "deciding"
	Done     State = "decided"
)

// Status is what a node knows about a decision.
type Status struct {
	Name        string
	State       State
	Vote        aba.Set // this node's, if it has voted
	Voters      int     // number of nodes whose vote arrived here
	Rounds      int
	Coins       int
	Value       bool // if decided
	Certificate []byte
	Era         uint64 // of the certificate
}

// Status returns the status of a result that is not pruned.
func (r Result) Status() Status {
	return Status{Name: r.Name, State: Done, Vote: r.Vote, Voters: r.Voters, Rounds: r.Rounds, Coins: r.Coins, Value: r.Value, Certificate: r.Certificate, Era: r.Era}
}

// Lookup returns the status of a decision. It returns false if this node has not heard
// of the name.
func (m *Machine) Lookup(name string) (Status, bool) {
	if r, done := m.result(name); done {
		if r.Pruned {
			return Status{}, false
		}
		return r.Status(), true
	}
	i := m.named[name]
	if i == nil {
		return Status{}, false
	}
	st := Status{
		Name: name, State: Waiting, Vote: i.vote, Voters: i.agreement.Voters(),
		Rounds: i.agreement.Rounds(), Coins: i.agreement.Coins(),
	}
	if st.Voters >= m.cfg.Quorum.Wait() {
		st.State = Deciding
	}
	if v, _, final := m.outcome(i); final {
		st.State, st.Value = Done, v
	}
	return st, true
}

// Pruned reports whether a decision with this name was taken and pruned.
func (m *Machine) Pruned(name string) bool {
	r, done := m.result(name)
	return done && r.Pruned
}

// Backed returns the value that this node last helped to win in an open decision, see
// [aba.Machine.Backed].
func (m *Machine) Backed(name string) aba.Set {
	if i := m.named[name]; i != nil {
		return i.agreement.Backed()
	}
	return aba.None
}

// List returns at most limit decisions from index from on, and their total number. Open
// ones come first; otherwise the oldest come first. Those that are only in the archive are
// not in the list, except for the [Listed] ones. These have only a name: the caller reads them where no vote waits for that.
func (m *Machine) List(from, limit int) (list []Status, total int) {
	total = len(m.open) + len(m.order)
	for k := from; k < total && len(list) < limit; k++ {
		var name string
		if k < len(m.open) {
			name = m.open[k].name
		} else {
			name = m.order[k-len(m.open)]
		}
		st := Status{Name: name}
		if _, done := m.done[name]; done || k < len(m.open) {
			st, _ = m.Lookup(name)
		}
		list = append(list, st)
	}
	return list, total
}

// Unfinished returns the names of the decisions that a driver should ask peers about:
// they have no certificate here, and this node has voted, or has lost its store, or a
// correct peer speaks of them. After [UseLog] they are those that the log has.
func (m *Machine) Unfinished() []string {
	var names []string
	for _, i := range m.open {
		heard := i.vote != aba.None || m.muted || i.speakers.Len() >= m.cfg.Quorum.Amplify()
		if i.logged != aba.None || heard && !m.inLog {
			names = append(names, i.name)
		}
	}
	return names
}

// Verify checks that a cluster has decided a result. It needs only the cluster's public
// key. f+1 nodes have signed that this value was decided on this name, and one of them
// is correct. Name, value and certificate are checked. The number of rounds is not: for
// that, trust whoever gave you the result. The error is [ErrName] or a
// [coin.ErrBadSignature].
func Verify(key coin.Verifier, cluster bft.Hash, era uint64, r Result) error {
	if err := CheckName(r.Name); err != nil {
		return err
	}
	return key.Verify(coin.DecidedMessage(cluster, era, r.Name, r.Value), r.Certificate)
}

// Proved returns what a node may believe of a peer's result on a name, under rules 0 and 1. key is that of the result's era.
func Proved(key coin.Verifier, cluster bft.Hash, name string, r Result) (Result, error) {
	if r.Name != name {
		return Result{}, fmt.Errorf("an answer about %q", r.Name)
	}
	if err := Verify(key, cluster, r.Era, r); err != nil {
		return Result{}, err
	}
	return Result{Name: name, Value: r.Value, Certificate: r.Certificate, Era: r.Era}, nil // the rest describes the peer, not this node
}
