package acs

import (
	"abad/aba"
	"abad/bft"
	"abad/rbc"
)

// slot joins the broadcast of one proposer's header with the agreement on it.
type slot struct {
	id        bft.ID
	broadcast *rbc.Machine
	agreement *aba.Machine

	readies   bft.IDSet // nodes whose READY has counted as BVAL(0,1)
	rejected  bool      // this node has input 0
	accepted  bool      // the broadcast has accepted a header, so every correct node will input 1
	delivered bool
}

// Slot is a snapshot of a slot, for pictures and statistics.
type Slot struct {
	Benched, Seen, Readied, Rejected, Delivered bool
	Decided, Accepted                           bool
	Unanimous                                   bool // every node's first vote was 1, so the slot will be in
	Rounds, Coins                               int

	// The nodes that were heard with ECHO, with READY, and with AUX in AuxRound. A slot
	// whose agreement has halted has forgotten the AUX.
	Echo, Ready, Aux bft.IDSet
	AuxRound         int // the latest round with an AUX, counted from 0

	Backers int       // how many nodes vouch for the header that was seen, the proposer included
	GivenUp bft.IDSet // the nodes that were heard with an ECHO of nothing, or with PASS

	// Conflicting has the nodes of Echo that echoed another header than the majority. If there
	// are any, the proposer lies, or they do.
	Conflicting bft.IDSet
}

func newSlot(cfg Config, id bft.ID) *slot {
	agreement := aba.Config{
		Quorum:    cfg.Quorum,
		Signer:    cfg.Signer,
		CoinName:  func(round uint32) []byte { return cfg.CoinName(id, round) },
		Bias:      true,
		Repropose: true,
	}
	if cfg.Toss != nil {
		agreement.Toss = func(round uint32) bool { return cfg.Toss(id, round) }
	}
	if cfg.frozen() {
		agreement = cfg.frozenAgreement(id, agreement)
	}
	return &slot{id: id, broadcast: rbc.New(cfg.Quorum, cfg.Self, id), agreement: aba.New(agreement)}
}

// handle gives a message to the broadcast or the agreement, and a node's first READY to
// both. It reports whether the message was news.
func (sl *slot) handle(s *Step, from bft.ID, msg Msg) (news bool) {
	if msg.ABA.Kind != 0 {
		step := sl.agreement.Handle(from, msg.ABA)
		sl.absorbAgreement(s, step)
		return !step.Stale
	}
	step := sl.broadcast.Handle(from, msg.RBC)
	sl.absorbBroadcast(s, step)
	news = !step.Stale
	if msg.RBC.Kind == rbc.Ready && sl.readies.Add(from) {
		news = true
		vote := aba.Msg{Kind: aba.BVal, Values: aba.One, First: msg.First}
		sl.absorbAgreement(s, sl.agreement.Handle(from, vote))
	}
	return news
}

// inputBroadcast gives the broadcast an input from the owner.
func (sl *slot) inputBroadcast(s *Step, in rbc.In) error {
	step, err := sl.broadcast.Input(in)
	if err != nil {
		return err
	}
	sl.absorbBroadcast(s, step)
	return nil
}

// absorbBroadcast merges a step of the broadcast. If it sends READY, the agreement gets
// 1 as its input.
func (sl *slot) absorbBroadcast(s *Step, step rbc.Step) {
	ready := false
	wrap := func(msg rbc.Msg) (Msg, bool) {
		wrapped := Msg{Slot: sl.id, RBC: msg}
		if msg.Kind == rbc.Ready {
			ready = true
			wrapped.First = !sl.agreement.SentBVal(false)
		}
		return wrapped, true
	}
	bft.Locate(&step, "slot %d", sl.id)
	for _, out := range bft.Absorb(s, step, wrap) {
		switch out := out.(type) {
		case rbc.Seen:
			s.Emit(Seen{Slot: sl.id, Hash: out.Hash, Header: out.Payload})
		case rbc.Accepted:
			sl.accepted = true
		case rbc.Skipped:
			sl.absorbAgreement(s, sl.agreement.Exclude())
		case rbc.Delivered:
			sl.delivered = true
			s.Emit(Delivered{Slot: sl.id, Header: out.Payload})
		}
	}
	if ready {
		sl.vote(s, true)
	}
}

// absorbAgreement merges a step of the agreement. Its BVAL(0,1) is dropped: READY says
// it.
func (sl *slot) absorbAgreement(s *Step, step aba.Step) {
	wrap := func(msg aba.Msg) (Msg, bool) {
		return Msg{Slot: sl.id, ABA: msg}, !isReadyVote(msg)
	}
	bft.Locate(&step, "slot %d", sl.id)
	for _, out := range bft.Absorb(s, step, wrap) {
		s.Emit(Decided{Slot: sl.id, Accepted: out.Value})
	}
}

// voted reports whether the agreement has this node's input.
func (sl *slot) voted() bool { return sl.rejected || sl.broadcast.Readied() }

// in reports whether the slot is decided 1.
func (sl *slot) in() bool {
	v, decided := sl.agreement.Decided()
	return decided && v
}

func (sl *slot) giveUp(s *Step) {
	if err := sl.inputBroadcast(s, rbc.GiveUp{}); err != nil {
		panic("acs: internal error: " + err.Error())
	}
}

func (sl *slot) reject(s *Step) {
	if !sl.voted() {
		sl.rejected = true
		sl.vote(s, false)
	}
}

func (sl *slot) vote(s *Step, v bool) {
	step, err := sl.agreement.Input(v)
	if err != nil {
		panic("acs: internal error: " + err.Error())
	}
	sl.absorbAgreement(s, step)
}

// done reports that the agreement has halted, and that no peer can still fetch a header
// that is in.
func (sl *slot) done() bool {
	accepted, decided := sl.agreement.Decided()
	return decided && sl.agreement.Done() && (!accepted || sl.broadcast.Done())
}

func (sl *slot) snapshot() Slot {
	accepted, decided := sl.agreement.Decided()
	round, aux := sl.agreement.Auxes()
	return Slot{
		Echo: sl.broadcast.Echoes(), Conflicting: sl.broadcast.Conflicting(), Ready: sl.broadcast.Readies(), Aux: aux, AuxRound: round,
		Backers: sl.broadcast.Backers(), GivenUp: sl.broadcast.GivenUp(), Seen: sl.broadcast.SeenVal(), Readied: sl.broadcast.Readied(),
		Rejected: sl.rejected, Delivered: sl.delivered,
		Decided: decided, Accepted: accepted, Unanimous: sl.agreement.Unanimous(),
		Rounds: sl.agreement.Rounds(), Coins: sl.agreement.Coins(),
	}
}
