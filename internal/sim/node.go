package sim

import (
	"errors"
	"math"
	"time"

	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outbox"
	"abad/internal/protocol/outcome"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// node is a node with a simulated disk and simulated links. The rest is the daemon's
// own code: a [replica.Replica].
type node struct {
	w    *world
	id   bft.ID
	r    *replica.Replica // nil while the node is down
	m    *ledger.Machine  // its log
	life uint16           // number of restarts
	liar *liar            // nil if the node is correct

	disk    disk
	saved   *disk              // the last backup
	certs   []ledger.Certified // those whose blocks are not durable yet
	out     outbox.Epochs[parcel]
	peak    int // the most messages that it has had of one epoch
	peers   []peer
	spoken  []bft.Envelope[decision.Msg] // of one-shot decisions without a result
	open    []int                        // batches whose values wait for the next epoch
	resting bool                         // they do so because it rests between two epochs
	packing bool                         // evPack is on its way
	waited  map[int]bool                 // batches for which clients wait
	begun   bool                         // it takes part
	inbox   []event                      // what waits for that

	expiry    replica.Expiry // as of the last durable block
	host      host
	unsealer  unsealer
	reader    reader
	ahead     time.Duration // how far this node's time is ahead of the run's
	wake      time.Time     // when the replica wants to be called again
	waking    bool          // evWake is on its way
	writing   bool          // evSync is on its way
	news      bool          // it has blocks of which it has not told its peers
	working   time.Duration // until when it works, if nodes share processors
	following bool          // evFollow is on its way
	asked     int           // number of peers asked in vain since the last position came
	wants     bft.Hash      // the next era that its log has been told of
	keys      []bft.Hash    // the eras of whose keys it has a share
	decided   bool          // its operator has thought about the next era
	leaving   bool          // evOver is on its way
	emptied   bool          // it has lost a disk
	left      bool          // it has ended for good, because it is no longer a member
	told      uint64        // the time that the ledger was last given
	jumped    uint64        // the last block that it has joined before it had it
	compared  int           // the height at which the ledger's memory was last compared
}

// peer is what a node knows of another node.
type peer struct {
	at    position
	up    bool
	noted bool // evPosition to it is on its way
}

// position is how far a node is, as it tells its peers.
type position struct{ committed, certified, joined uint64 }

func newNode(w *world, id bft.ID) *node {
	n := &node{w: w, id: id, peers: make([]peer, w.n)}
	n.emptyOutbox()
	n.disk.numbers = w.numbers
	n.disk.past.New = w.plan.newborn && !w.plan.faulty(id)
	n.host.behind = uint64(w.plan.behind)
	if !n.outside() {
		n.newReplica()
	}
	return n
}

// newReplica makes a replica for an empty log.
func (n *node) newReplica() {
	e, former, rules := n.era(), []bft.Quorum(nil), []bft.Rules(nil)
	for _, before := range n.w.eras[:len(n.disk.ended)] {
		former, rules = append(former, before.quorum), append(rules, before.rules)
	}
	n.r = replica.New(replica.Config{Pack: n.pack, Archive: n.storedResult, Config: ledger.Config{
		Quorum: e.quorum, Quorums: former, Self: n.place(n.id), Cluster: n.w.cluster, Roster: n.w.roster, Rules: e.rules, FormerRules: rules,
		Epochs: n.w.plan.window, Limits: n.w.plan.limits, Signer: n.signer(), Ended: n.disk.ended,
	}})
	n.m = n.r.Log()
	if e.rules >= outcome.Rules {
		n.decide(decision.UseLog{})
	}
	n.openReader()
	trips := make([]replica.Trip, 0, len(e.members))
	for _, id := range e.members {
		trips = append(trips, n.w.plan.trips[id])
	}
	n.r.Trips(trips)
	n.waited = map[int]bool{}
	n.r.Recall(n.now(), n.disk.past)
}

// correct reports whether the node is correct. Only then do the checkers look at it.
func (n *node) correct() bool { return n.liar == nil }

// lies reports whether behaviours change what the node sends.
func (n *node) lies() bool { return n.liar != nil && len(n.liar.does) > 0 }

// now returns the node's own time. Only hints depend on it.
func (n *node) now() time.Time { return time.UnixMilli(start).Add(n.w.time + n.ahead) }

// input gives the log an input. An error is a safety failure: somebody made the node
// believe something that contradicts its log.
func (n *node) input(in ledger.In) {
	switch in.(type) {
	case ledger.Certified, ledger.Adopt:
		n.w.noteRejections(n)
	}
	err := n.try(func() error { return n.r.Input(n.now(), in) })
	n.sound(err, "%T", in)
	n.w.sameState(n)
}

// sound fails the run if a correct node gets an error.
func (n *node) sound(err error, format string, args ...any) {
	if err != nil && n.correct() {
		n.w.fail(Safety, "a node's own log", "node %d: "+format+": %v", append(append([]any{n.id}, args...), err)...)
	}
}

// receive handles what a peer says at once.
func (n *node) receive(from bft.ID, set ledger.Set) {
	for _, m := range set.ACS {
		n.w.heardAux(n, &ledger.Msg{Epoch: set.Epoch, ACS: m})
	}
	n.call(func() { n.r.Handle(n.now(), n.place(from), set) })
	n.w.sameState(n)
}

// step ends an event. The node carries out the replica's instructions now, or later if
// its disk is slow.
func (n *node) step() {
	if n.writing || !n.begun {
		return
	}
	if n.w.dice.oneIn(n.w.plan.sync) {
		n.writing = true
		n.w.later(n, event{kind: evSync})
		return
	}
	n.carryOut()
}

// ready asks the replica for instructions.
func (n *node) ready() (out replica.Ready) {
	n.call(func() { out = n.r.Ready(n.now()) })
	n.w.sameState(n)
	for _, b := range out.Blocks {
		if b.Forgotten && n.w.durable && n.correct() {
			n.w.fail(Safety, "a node knows its own headers", "node %d has forgotten that of epoch %d", n.id, b.Block.Header.Epoch)
		}
	}
	return out
}

// committed checks blocks that are now on disk. Others bind nobody.
func (n *node) committed(blocks []replica.Block) {
	for i, b := range blocks {
		n.w.committed(n, b.Committed, n.disk.height()-uint64(len(blocks)-i-1))
	}
}

// carryOut carries out the replica's instructions in the required order.
func (n *node) carryOut() {
	n.succeed()
	out := n.ready()
	n.wakeBy(out.Wake)
	n.resting = !out.Opens.IsZero()
	n.packSoon()
	for _, f := range out.Faults {
		n.w.blamed(n, f)
	}
	for _, want := range out.Fetch {
		n.want(want)
	}
	for _, digest := range out.Offer {
		n.push(n.w.numbers[digest])
	}
	for _, c := range out.Combine {
		n.w.startJob(n, job{combine: c})
	}
	for _, c := range out.Certified {
		n.w.certified(n, c)
		n.certs = append(n.certs, c)
	}
	for _, d := range out.Decided {
		n.w.startJob(n, job{decided: d})
	}
	for _, c := range out.Prove {
		n.w.startJob(n, job{prove: c})
	}
	n.finishQuestions(out.Outcomes)
	n.sync(&out, everything)
	for _, s := range out.Sign {
		n.sign(s)
	}
	if out.Sync && n.w.synced != nil {
		n.w.synced(n)
	}
	if n.stage() == replica.EndProved && !n.leaving {
		n.leaving = true
		n.w.later(n, event{kind: evOver, ref: -1})
	}
}

// How much of a sync reaches the disk, unless it is a number of blocks and journal entries.
const (
	everything = math.MaxInt
	lastWrite  = everything - 1 // all, and then the node crashes
)

var errCrash = errors.New("the node crashes")

// sync writes what the replica wants on disk, and does what has waited for that. The node crashes unless it writes everything.
func (n *node) sync(out *replica.Ready, wrote int) {
	_ = replica.Sync{ // the caller knows of the crash
		RetryEarly: func() error { n.retryEarly(out.Blocks); return nil },
		Persist: func() error {
			n.disk.recall(out.Past)
			n.committed(n.disk.persist(out, wrote))
			if wrote >= lastWrite {
				n.disk.votes = append(n.disk.votes, out.Votes...)
			}
			if wrote != everything {
				return errCrash
			}
			return nil
		},
		Announce: func() { n.publish(out) },
		Send: func() {
			for _, b := range out.Batches {
				n.push(numberOf(b.Data))
			}
			n.send(out.Messages)
			n.sendDecisions(out.Decisions)
		},
		Receipts: func() { n.giveReceipts(out.Blocks) },
	}.Do()
}

// publish starts what follows from new blocks and certificates on the disk.
func (n *node) publish(out *replica.Ready) {
	if len(out.Blocks) > 0 {
		n.expiry = replica.ExpiryOf(n.m)
		n.unsealSoon()
		n.offerBeacons()
		n.wantCertificate()
	}
	n.readSoon()
	archived := n.archive()
	if n.news = n.news || len(out.Blocks) > 0; archived || out.Announce || n.news && len(out.Messages)+len(out.Decisions) > 0 {
		n.announce()
	}
	if n.w.meter != nil {
		n.w.meter.carriedOut(n, out)
	}
	if archived {
		n.hostReads()
	}
}

// unwritten reports whether the node has committed a block that is not on disk yet.
func (n *node) unwritten() bool { return n.r != nil && n.m.Height() > n.disk.height() }

// archive stores the certificates whose blocks are durable, and deletes what they make
// unnecessary.
func (n *node) archive() (moved bool) {
	keep := n.certs[:0]
	for _, c := range n.certs {
		if c.Epoch > n.disk.height() {
			keep = append(keep, c)
			continue
		}
		n.disk.certify(c)
		moved = true
	}
	n.certs = keep
	if moved {
		n.disk.trim()
		n.prune()
		n.release()
	}
	return moved
}

func (n *node) position() position {
	if n.liar != nil && n.liar.boast > 0 {
		return position{n.disk.height() + n.liar.boast, n.disk.certified + n.liar.boast, 0}
	}
	if n.r == nil { // it has died, and its peers have not noticed
		return position{n.disk.height(), n.disk.certified, 0}
	}
	return position{n.r.Claimed(n.disk.height()), n.disk.certified, n.r.Joined()}
}

// announce sends this node's position to every peer.
func (n *node) announce() {
	n.news = false
	for id := range n.peers {
		if p := &n.peers[id]; p.up && !p.noted {
			p.noted = true
			n.w.send(event{kind: evPosition, from: uint8(n.id), to: uint8(id)})
		}
	}
}

// hearPosition handles a peer's position. It sends the messages that waited for it. If the
// peer has certified more blocks, there is something to fetch.
func (n *node) hearPosition(from bft.ID, at position) {
	n.peers[from].at = at
	n.call(func() { n.r.Heard(n.now(), n.place(from), at.committed) })
	n.pump(from)
	n.ask(from)
	if at.certified > n.disk.certified {
		n.follow()
	}
}

// parcel is a message for one peer or for all.
type parcel struct {
	ref int32
	to  int16
}

func (n *node) emptyOutbox() {
	n.out = outbox.Epochs[parcel]{Nodes: n.w.n, Window: uint64(n.w.plan.window)}
}

func (n *node) release() { n.out.Release(n.disk.certified, func(*outbox.Shelf[parcel]) {}) }

// send puts messages into the outbox and sends them.
func (n *node) send(list []bft.Envelope[ledger.Msg]) {
	if n.w.sending != nil {
		n.w.sending(n, list)
	}
	for i := range list {
		msg := &list[i].Msg
		p := parcel{ref: n.w.msgs.add(msg), to: int16(bft.Everyone)}
		if list[i].To != bft.Everyone {
			p.to = int16(n.at(list[i].To).id)
		}
		if n.lies() {
			n.liar.send(p)
			continue
		}
		if n.correct() {
			n.w.said(n, msg)
		}
		if s := n.out.Add(msg.Epoch, bft.ID(p.to), p); s != nil {
			n.peak = max(n.peak, len(s.Msgs))
		}
	}
	if len(list) > 0 && !n.lies() {
		for id := range n.peers {
			n.pump(bft.ID(id))
		}
	}
}

// pump sends a peer the messages that it can use.
func (n *node) pump(id bft.ID) {
	p := &n.peers[id]
	if !p.up {
		return
	}
	if n.w.meter != nil {
		n.w.meter.frame()
	}
	for s := range n.out.Usable(p.at.committed, p.at.certified, p.at.joined) {
		s.Send(id, func(m parcel) bool {
			n.w.post(n.id, id, m, s.Epoch)
			return true
		})
	}
}

// call runs code of the product. If that panics, the node stays marked, see [world.caught].
func (n *node) call(product func()) {
	n.w.inside = n
	product()
	n.w.inside = nil
}

func (n *node) try(product func() error) (err error) {
	n.call(func() { err = product() })
	return err
}
