package decision

import (
	"fmt"
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/coin"
)

// Limits, explained in the package comment.
const (
	MaxVotes = 64
	MaxNames = 4 * MaxVotes
	MaxKept  = 1 << 16
)

// Bias is the bias of every decision, see [aba.Config].
const Bias = true

// Config says whose decisions these are.
type Config struct {
	Quorum  bft.Quorum
	Self    bft.ID
	Cluster bft.Hash
	Era     uint64
	Signer  coin.Signer

	// Archive returns a result that the driver has stored. With it, the machine keeps only
	// the newest ones, Keep of them; 0: [MaxKept]. If Archive is nil, it keeps all.
	Archive func(name string) (Result, bool)
	Keep    int
}

// In is an input from the driver: [Vote], [Signed], [BadShares], [Certified], [Mute],
// [UseLog], [Logged], [Listed], [Known], [Prune] or [Resume].
type In interface{ in() }

// Vote is the vote of this node's operator. Repeating it does nothing. Changing it is
// [ErrVoted].
type Vote struct {
	Name  string
	Value bool
}

// Mute says that this node has lost its store, so it may have voted on any name before.
// From now on it neither votes nor takes part, and learns decisions from [Known].
type Mute struct{}

// UseLog says that a decision is final only when the log has it. It comes before all other inputs. The archive then
// also returns what the log has, as results without a certificate.
type UseLog struct{}

// Logged says that the archive has a result from the log. The machine then sees to its certificate.
type Logged struct{ Name string }

// Listed has the names of results in the archive, the oldest first, for [Machine.List]. They are older than all others.
type Listed struct{ Names []string }

// Known is a result from an earlier run, or one that a peer has proved.
type Known struct{ Result Result }

// Prune forgets the outcome of a certified decision. Its name stays closed. If there is an
// archive, the driver first marks the result there.
type Prune struct{ Name string }

// Resume ends a replay.
type Resume struct{}

func (Vote) in()      {}
func (Signed) in()    {}
func (BadShares) in() {}
func (Certified) in() {}
func (Mute) in()      {}
func (UseLog) in()    {}
func (Logged) in()    {}
func (Listed) in()    {}
func (Known) in()     {}
func (Prune) in()     {}
func (Resume) in()    {}

// Out is an output to the driver: [Journal], [Decided], [Combine] or [Certified].
type Out interface{ out() }

// Journal is an entry that must be durable before the messages of this step, or any
// later one, are sent.
type Journal struct{ Entry Entry }

// Decided says what was decided. The driver answers with [Signed].
type Decided struct {
	Name    string
	Value   bool
	Endorse bool // it is not final yet: sign its record for the log, and not its certificate
}

// Result is a decision with its proof.
type Result struct {
	Name        string `cbor:"0,keyasint"`
	Value       bool   `cbor:"1,keyasint"`
	Certificate []byte `cbor:"2,keyasint"` // threshold signature on [coin.DecidedMessage]
	Rounds      int    `cbor:"3,keyasint"` // at this node; 0 if it learned the decision from its certificate
	Coins       int    `cbor:"4,keyasint"`

	Vote   aba.Set `cbor:"5,keyasint,omitempty"` // this node's, if it has voted
	Voters int     `cbor:"6,keyasint,omitempty"` // number of nodes whose vote arrived here
	Era    uint64  `cbor:"7,keyasint"`           // in which it was decided

	Number uint64 `cbor:"8,keyasint,omitempty"` // for the driver, to keep the order
	Pruned bool   `cbor:"-"`                    // only the name is left
}

// Closed reports whether nothing is left to do. A result from the log is not closed until it has a certificate.
func (r Result) Closed() bool { return r.Pruned || len(r.Certificate) > 0 }

func (Journal) out()   {}
func (Decided) out()   {}
func (Combine) out()   {}
func (Certified) out() {}

// Step is a step of this protocol.
type Step = bft.Step[Msg, Out]

// Machine holds all decisions of one node.
type Machine struct {
	cfg   Config
	open  []*instance // in the order in which they were first heard of
	named map[string]*instance
	done  map[string]Result
	order []string // the names in done or from [Listed] that are not pruned, oldest first
	muted bool
	inLog bool // see [UseLog]

	replaying bool // from New to Resume
}

var _ bft.Machine[In, Msg, Out] = (*Machine)(nil)

// New returns a machine without decisions. [Known] and [Machine.Replay] restore those
// of an earlier run, and [Resume] ends that.
func New(cfg Config) *Machine {
	if cfg.Keep == 0 {
		cfg.Keep = MaxKept
	}
	return &Machine{cfg: cfg, named: map[string]*instance{}, done: map[string]Result{}, replaying: true}
}

// result returns the result on a name, unless the decision is open or unknown.
func (m *Machine) result(name string) (r Result, done bool) {
	if m.named[name] != nil {
		return r, false
	}
	if r, done = m.done[name]; !done && m.cfg.Archive != nil {
		r, done = m.cfg.Archive(name)
	}
	return r, done
}

// Input takes an input from the driver.
func (m *Machine) Input(in In) (Step, error) {
	var s Step
	var err error
	switch in := in.(type) {
	case Vote:
		err = m.vote(&s, in)
	case Signed:
		if i := m.named[in.Name]; i != nil && !m.replaying {
			s.Broadcast(Msg{Name: in.Name, Cert: in.Share, Endorse: in.Endorse})
		}
	case BadShares:
		m.badShares(&s, in)
	case Certified:
		in.Result.Era = m.cfg.Era
		m.known(&s, in.Result)
	case Mute:
		m.muted = true
	case UseLog:
		m.inLog = true
	case Logged:
		m.logged(&s, in.Name)
	case Listed:
		m.listed(in.Names)
	case Known:
		m.known(&s, in.Result)
	case Prune:
		err = m.prune(in.Name)
	case Resume:
		m.replaying = false
		m.order = slices.DeleteFunc(m.order, func(name string) bool { return m.named[name] != nil }) // the log has overruled it
		for _, i := range slices.Clone(m.open) {
			m.logged(&s, i.name)
		}
	}
	return s, err
}

// Handle takes a message from a peer, or from this node.
func (m *Machine) Handle(from bft.ID, msg Msg) Step {
	var s Step
	if err := msg.Check(); err != nil {
		s.Blame(from, err)
		return s
	}
	if msg.Endorse && !m.inLog {
		s.Blame(from, fmt.Errorf("%w: an endorsement, and the log has no outcomes", ErrMalformed))
		return s
	}
	if _, done := m.result(msg.Name); done {
		return s
	}
	i := m.instance(from, msg.Name)
	if i == nil || m.muted {
		return s
	}
	if len(msg.Cert) > 0 {
		i.shares(msg.Endorse).record(&s, msg.Name, from, msg.Cert)
		m.combine(&s, i)
		return s
	}
	step := i.agreement.Handle(from, msg.ABA)
	// A replay repeats the node's own messages. But package handover needs its coin shares when the key is gone.
	ownShare := msg.ABA.Kind == aba.Share && !m.inLog && !m.replaying
	if (from != m.cfg.Self || ownShare) && !step.Stale {
		s.Emit(Journal{Entry{Name: msg.Name, From: from, Msg: msg.ABA}})
	}
	m.absorb(&s, i, step)
	return s
}

// Done is always false, because there can always be another decision.
func (m *Machine) Done() bool { return false }

// Replay repeats a call that an earlier run has journaled. If the node is muted, the journal is
// that of a restored backup. The node has said more since then, so it only learns that the
// decision exists.
func (m *Machine) Replay(e Entry) (Step, error) {
	var s Step
	if r, _ := m.result(e.Name); r.Closed() {
		return s, nil
	}
	v, own := e.Vote.Single()
	from := e.From
	if own {
		from = m.cfg.Self
	}
	i := m.instance(from, e.Name)
	if m.muted {
		return s, nil
	}
	if !own {
		m.absorb(&s, i, i.agreement.Handle(from, e.Msg))
		return s, nil
	}
	return s, m.input(&s, i, v)
}

func (m *Machine) vote(s *Step, in Vote) error {
	if err := CheckName(in.Name); err != nil {
		return err
	}
	if r, done := m.result(in.Name); done {
		return m.tooLate(r, in)
	}
	i := m.named[in.Name]
	if i != nil && i.logged != aba.None {
		return m.tooLate(Result{Vote: i.vote}, in)
	}
	if m.muted {
		return ErrSilent
	}
	if i != nil && i.vote != aba.None {
		if i.vote != aba.Of(in.Value) {
			return fmt.Errorf("%w on %q", ErrVoted, in.Name)
		}
		return nil
	}
	if m.votes() >= MaxVotes {
		return fmt.Errorf("%w: %d with this node's vote", ErrTooMany, MaxVotes)
	}
	if i = m.instance(m.cfg.Self, in.Name); i == nil {
		return ErrTooMany
	}
	s.Emit(Journal{Entry{Name: in.Name, Vote: aba.Of(in.Value), From: m.cfg.Self}})
	return m.input(s, i, in.Value)
}

// tooLate answers a vote that comes after the decision. A repeat is no error.
func (m *Machine) tooLate(r Result, in Vote) error {
	if r.Pruned {
		return fmt.Errorf("%w: %q", ErrPruned, in.Name)
	}
	switch r.Vote {
	case aba.None:
		return fmt.Errorf("%w: %q", ErrDecided, in.Name)
	case aba.Of(in.Value):
		return nil
	}
	return fmt.Errorf("%w on %q", ErrVoted, in.Name)
}

func (m *Machine) input(s *Step, i *instance, v bool) error {
	step, err := i.agreement.Input(v)
	if err != nil {
		return err
	}
	i.vote = aba.Of(v)
	m.absorb(s, i, step)
	return nil
}

// votes returns the number of open decisions with this node's vote.
func (m *Machine) votes() int {
	n := 0
	for _, i := range m.open {
		if i.vote != aba.None {
			n++
		}
	}
	return n
}

// instance returns the open decision with this name, and opens it if needed. It returns
// nil if from speaks of more names than a correct node can. A replay has no such limit: the
// journal comes name by name, so a node can reach the limit earlier than it did before.
func (m *Machine) instance(from bft.ID, name string) *instance {
	i := m.named[name]
	if i != nil {
		i.speakers.Add(from)
		return i
	}
	spoken := 0
	for _, o := range m.open {
		if o.speakers.Has(from) {
			spoken++
		}
	}
	if !m.replaying && spoken >= MaxNames {
		return nil
	}
	i = m.newInstance(name)
	i.speakers.Add(from)
	m.named[name] = i
	m.open = append(m.open, i)
	return i
}

// known records a certified result, and closes the instance.
func (m *Machine) known(s *Step, r Result) {
	if _, done := m.done[r.Name]; done {
		return
	}
	if old, _ := m.result(r.Name); old.Closed() && !m.replaying { // a replay gives what is in the archive
		return
	}
	if i := m.named[r.Name]; i != nil {
		r.Rounds, r.Coins, r.Vote, r.Voters = i.agreement.Rounds(), i.agreement.Coins(), i.vote, i.agreement.Voters()
		m.close(i)
	}
	m.done[r.Name] = r
	m.order = append(m.order, r.Name)
	if m.cfg.Archive != nil && len(m.order) > m.cfg.Keep {
		delete(m.done, m.order[0])
		m.order = m.order[1:]
	}
	if !m.replaying {
		s.Emit(Certified{r})
	}
}

func (m *Machine) listed(names []string) {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		_, done := m.done[name]
		return done || m.named[name] != nil // the log has overruled it
	})
	m.order = append(names[max(0, len(names)-max(0, m.cfg.Keep-len(m.order))):], m.order...)
}

func (m *Machine) close(i *instance) {
	delete(m.named, i.name)
	m.open = slices.DeleteFunc(m.open, func(o *instance) bool { return o == i })
}

// logged takes the outcome of a name from the log, if the archive has one.
func (m *Machine) logged(s *Step, name string) {
	if !m.inLog || m.replaying {
		return
	}
	r, final := m.cfg.Archive(name)
	i := m.named[name]
	if r.Pruned && i != nil {
		m.close(i)
		s.Emit(Certified{r})
	}
	if !final || r.Closed() {
		return
	}
	opens := i == nil && len(m.Unfinished()) < MaxVotes
	if _, overruled := m.done[name]; overruled || opens { // a result from before rules 2, which may be only listed
		delete(m.done, name)
		m.order = slices.DeleteFunc(m.order, func(n string) bool { return n == name })
	}
	if i == nil { // the others are done with it, so the driver has to ask for their shares
		if opens {
			i = m.newInstance(name)
			i.logged = aba.Of(r.Value)
			m.named[name], m.open = i, append(m.open, i)
		}
		return
	}
	if i.logged == aba.None {
		i.logged = aba.Of(r.Value)
		if !m.muted {
			s.Emit(Decided{Name: name, Value: r.Value})
			m.combine(s, i)
		}
	}
}

func (m *Machine) prune(name string) error {
	if r, done := m.result(name); !done || m.inLog && !r.Closed() || r.Pruned && m.cfg.Archive == nil {
		return fmt.Errorf("%w: %q is not decided here", ErrUnknown, name)
	}
	// Without this, a late message would open the decision again. It would stay open
	// for ever, because nobody else speaks of it any more.
	if m.done[name] = (Result{Name: name, Pruned: true}); m.cfg.Archive != nil {
		delete(m.done, name)
	}
	m.order = slices.DeleteFunc(m.order, func(n string) bool { return n == name })
	return nil
}
