package sim

import (
	"bytes"
	"encoding/binary"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// world is the state of a run: the cluster, its network and its adversary.
type world struct {
	plan  *plan
	dice  *dice
	n     int
	nodes []*node

	cluster, roster bft.Hash
	seed            uint64
	keys            int    // number of keys ever made
	eras            []*era // those that have begun

	pool  pool
	sched *scheduler
	gens  []uint16 // the current link of each pair of nodes
	faults

	msgs      *letters
	sets      sets
	raw       [][]byte
	jobs      []job
	pulls     []pull
	answers   []replica.Answer
	words     []decision.Msg
	questions []question
	ballot    bool    // all nodes vote on all questions
	resting   []event // searches that found nothing
	changes   int     // how often a node has stored a batch or started

	batches []bundle
	numbers map[bft.Hash]int
	values  []batch.Name          // all values that clients have made
	sealed  map[batch.Name]uint64 // the era to whose key a value is sealed
	client  client

	payloads   map[batch.Name][]byte // of records and proposals
	carriers   map[string]batch.Name // the first value with each record
	lastRecord []batch.Name          // the latest of these

	step     int
	time     time.Duration // since the start of the run
	durable  bool          // journals are kept, because a node will crash
	relented bool
	inside   *node // the node whose replica is running
	facts    facts
	failure  *Failure
	digest   uint64
	stats    Stats
	tracer   *tracer
	meter    *meter
	synced   func(*node) // if set, it is called whenever all that a node knows is on its disk
	cores    cores       // nil: work takes no time
	broken   error

	sending func(*node, []bft.Envelope[ledger.Msg]) // see [Histories]
}

// client is the state of the clients that submit values.
type client struct {
	tallest uint64 // the height of the highest correct node
	next    int    // the step of the next batch that does not wait for a block
	stalls  int
	last    int // the last batch that was submitted after all had come to rest, counted from 1
	tries   int // how often that was necessary
}

func newWorld(o Options, msgs *letters) *world {
	d := newDice(o.Seed)
	return worldOf(draw(o, d), o, d, msgs)
}

func worldOf(p *plan, o Options, d *dice, msgs *letters) *world {
	n := len(p.liars)
	w := &world{
		plan: p, dice: d, seed: o.Seed, n: n, msgs: msgs, gens: make([]uint16, n*n), numbers: map[bft.Hash]int{},
		cluster: bft.Hash{1}, roster: bft.Hash{2}, sealed: map[batch.Name]uint64{},
		payloads: map[batch.Name][]byte{}, carriers: map[string]batch.Name{},
		durable: len(p.disturb) > 0,
	}
	w.faults.queue = slices.Clone(p.disturb)
	w.facts.init(w)
	w.beginEra(w.newEra(slices.Collect(p.quorum.IDs())))
	w.sets.init(n)
	w.tracer = newTracer(w, o)
	w.build()
	w.drawQuestions()
	w.sched = newScheduler(w, p.adversary)
	w.pool.leak, w.pool.timed = p.leak, p.adversary == lockStep || p.adversary == outage
	return w
}

// build makes the nodes.
func (w *world) build() {
	w.nodes = w.nodes[:0]
	for id := range bft.ID(w.n) {
		w.nodes = append(w.nodes, newNode(w, id))
	}
	for id, names := range w.plan.liars {
		if names != nil {
			w.nodes[id].liar = newLiar(w.nodes[id], names)
		}
	}
}

// start brings up all nodes and links.
func (w *world) start() {
	for _, n := range w.nodes {
		if n.r != nil {
			n.tellTime()
			n.takePart()
		}
	}
	w.connectAll()
}

func (w *world) connectAll() {
	for a := range bft.ID(w.n) {
		for b := range a {
			w.connect(a, b)
		}
	}
}

// send puts an event on the current link between two nodes.
func (w *world) send(e event) {
	e.gen = w.gens[int(e.from)*w.n+int(e.to)]
	e.sent, e.at = uint32(w.step), w.time+w.plan.hop()
	w.enqueue(e)
}

// later schedules an event of a node to itself, in its current life.
func (w *world) later(n *node, e event) {
	e.from, e.to, e.gen = uint8(n.id), uint8(n.id), n.life
	e.sent, e.at = uint32(w.step), w.time+e.at
	w.enqueue(e)
}

func (w *world) enqueue(e event) { w.pool.add(w.sched.lane(&e), e) }

// void reports whether an event no longer counts. Its link or the node's life is over,
// or the sender has deleted the message before sending it.
func (w *world) void(e *event) bool {
	if n := w.nodes[e.to]; n.r == nil && (e.kind != evOver || !n.outside()) {
		return true
	}
	if e.from == e.to {
		return e.gen != w.nodes[e.to].life
	}
	if e.gen != w.gens[int(e.from)*w.n+int(e.to)] {
		return true
	}
	sender := w.nodes[e.from]
	return e.kind == evMessage && w.plan.forget && sender.liar == nil && uint64(e.epoch) <= sender.disk.certified
}

// deliver carries out an event.
func (w *world) deliver(e event) {
	if w.void(&e) {
		return
	}
	if n := w.nodes[e.to]; !n.begun && e.kind != evPosition && e.kind != evOver && e.kind != evQuestion && e.kind != evAnswer {
		n.inbox = append(n.inbox, e)
		return
	}
	w.step++
	worked := w.advanceTime(&e)
	var msgs []*ledger.Msg
	if e.kind == evMessage {
		msgs = w.arrived(&e)
	}
	w.mark(&e, msgs)
	if e.kind == evMessage && !e.again && w.dice.oneIn(w.plan.twice) {
		again := e
		again.again = true
		w.enqueue(again)
	}
	n, from := w.nodes[e.to], bft.ID(e.from)
	if n.liar != nil && n.liar.deaf && e.from != e.to {
		return
	}
	if w.tracer != nil {
		w.tracer.event(&e, msgs)
	}
	if n.r == nil { // it joins
		n.goOver(e.ref)
		return
	}
	n.tellTime()
	n.r.Worked(worked)
	switch e.kind {
	case evMessage:
		n.receive(from, together(msgs))
	case evBytes:
		if set, err := ledger.Decode(w.raw[e.ref]); err != nil {
			w.blamed(n, bft.Fault{Peer: n.place(from), Why: err})
		} else {
			n.receive(from, set)
		}
	case evPosition:
		w.nodes[from].peers[n.id].noted = false
		n.hearPosition(from, w.nodes[from].position())
	case evPush:
		n.holdBatch(int(e.ref))
	case evPull:
		n.pull(e.ref)
	case evWake:
		n.woken()
	case evSync:
		n.writing = false
		n.carryOut()
		return
	case evPack:
		n.packAll()
	case evCertifier:
		n.certifierDone(w.jobs[e.ref])
	case evFollow:
		n.fetch()
	case evHost:
		n.host.reading = false
		n.readOn(n.host.behind)
		return
	case evOver:
		n.goOver(e.ref)
	case evUnseal:
		n.unseal()
	case evRead:
		n.readBlock()
	case evDecision:
		n.hearDecision(from, w.words[e.ref])
	case evQuestion:
		n.answer(from, uint64(e.epoch))
	case evAnswer:
		n.hearAnswer(from, w.answers[e.ref])
	}
	n.step()
}

// mark adds an event to the digest of the run.
func (w *world) mark(e *event, msgs []*ledger.Msg) {
	w.digest = mix(w.digest ^ (uint64(e.kind)<<56 | uint64(e.from)<<48 | uint64(e.to)<<40 | uint64(uint32(e.ref))))
	for _, msg := range msgs {
		m := &msg.ACS
		w.digest = mix(w.digest ^ uint64(e.epoch)<<16 ^ uint64(m.Slot)<<52 ^ uint64(m.ABA.Round)<<44 ^ uint64(m.ABA.Values)<<36 ^ uint64(m.ABA.Kind)<<32)
	}
}

// coins returns the nodes' signers for a kind of coin. Certificates are the same with
// all kinds.
func coins(kind string, signers []coin.Signer) []coin.Signer {
	if kind == CommonCoin {
		return signers
	}
	list := make([]coin.Signer, len(signers))
	for i, s := range signers {
		list[i] = uncommon{s, uint64(i), kind == LocalCoin}
	}
	return list
}

// uncommon is a signer whose coin is not common: each node has its own, or the coin is
// always zero. The protocol fails with both.
type uncommon struct {
	coin.Signer
	self  uint64
	local bool
}

var coinPrefix = []byte("abad/coin/")

// Combine changes the signature of a coin until it gives the bit that is wanted.
func (u uncommon) Combine(msg []byte, shares []coin.Share) ([]byte, error) {
	sig, err := u.Signer.Combine(msg, shares)
	if err != nil || !bytes.HasPrefix(msg, coinPrefix) {
		return sig, err
	}
	want := u.local && mix(binary.BigEndian.Uint64(sig)^mix(u.self))&1 == 1
	for i := uint64(0); coin.Bit(sig) != want; i++ {
		binary.BigEndian.PutUint64(sig[8:], i)
	}
	return sig, nil
}
