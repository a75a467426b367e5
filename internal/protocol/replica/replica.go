// Package replica decides what a node says, and when.
//
// A [Replica] is a value, like the protocols that it runs. It starts no goroutines,
// reads no clock and does no IO. The driver tells it what happens, and the time. Then
// it does what [Replica.Ready] returns, in that order. The daemon and the simulator use
// the same code.
//
// The replica has the log and the one-shot decisions. It also owns everything that
// depends on time:
//
//   - when to open the next epoch (pacer, phase);
//   - how long a block waits for a late slot (timeouts), and for whose (lateness);
//   - which messages wait for others, to share a frame (together, stragglers);
//   - which blocks to sign, and when (signing).
//
// If the node has lost its store, the replica decides how long it is silent ([Past]).
//
// Time only affects the speed and the number of messages. There is one log, and it
// grows, whatever the clocks say.
package replica

import (
	"cmp"
	"slices"
	"time"

	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/ledger"
	"abad/rbc"
)

// Config describes the replica of a node.
type Config struct {
	ledger.Config
	// Pack returns a batch of the values that clients are waiting for, if there are
	// any. It is called just before an epoch may be opened, so that the header of that
	// epoch can list the batch.
	Pack func() (Batch, bool)
	// Archive and KeepDecisions are for the one-shot decisions, see [decision.Config].
	Archive       func(name string) (decision.Result, bool)
	KeepDecisions int
}

// Batch is a batch in the local store, or one that will be there before anything is
// sent, see [Ready].Sync.
type Batch struct {
	ledger.Hold
	// Data has the bytes if this is a small batch of this node. The peers then get it
	// together with the header that lists it. Data is nil if they get it in another
	// way.
	Data []byte
}

// Replica is one node's part in all protocols.
type Replica struct {
	self   bft.ID
	quorum bft.Quorum
	window uint64 // K, the number of epochs that can be open
	begin  uint64 // the last block before this era
	pack   func() (Batch, bool)

	log       *ledger.Machine
	decisions *decision.Machine
	past      Past
	answers   answers
	grown     []grown // by peer

	peers  []peer
	trip   time.Duration // round trip to enough peers for a quorum
	silent bft.IDSet     // nodes that have said nothing since a timeout ended without their header, or their link went quiet

	replaying uint64       // the epoch whose journal is being replayed
	toSelf    []ledger.Msg // this node's messages to itself
	heardSelf int          // how many of these were handled
	ready     Ready        // collects the result of the next Ready
	synced    synced       // collects what waits for its sync
	given     synced       // the lists in the last Ready, for reuse

	opened   map[uint64]time.Time // when this node opened the epochs that are not committed
	spoken   map[uint64]bft.IDSet // by epoch that is not committed: the slots on which it has sent a message, see [Frontier]
	last     uint64               // the last epoch that this node opened
	alone    uint64               // the last epoch opened without enough peers; how long it takes means nothing
	furthest uint64               // the last epoch in any message from a peer
	packed   uint64               // the last epoch for which Pack returned a batch
	unsealed uint64               // see Unsealed
	framed   framed

	pacer      pacer
	phase      phase
	headers    headers
	timeouts   timeouts
	lateness   lateness
	together   together
	stragglers stragglers
	signing    signing
}

// peer is what this node knows of another node.
type peer struct {
	height uint64 // its last block, as it claims
	behind bool   // see [ledger.Lags]
	trip   Trip
}

// Trip is the round trip to a peer.
type Trip struct {
	Least time.Duration // the shortest one so far; 0: the peer is down
	Usual time.Duration // the current one
}

// New returns a replica for an empty log. After a restart, the driver first restores
// the past ([Replica.Recall]), the blocks ([Replica.RestoreLog]), the batches ([ledger.Hold])
// and the journal ([Replica.Replay]). Then it calls [Replica.Resume]. A new node needs only
// that.
func New(c Config) *Replica {
	if c.Epochs == 0 {
		c.Epochs = ledger.DefaultEpochs
	}
	return &Replica{
		self: c.Self, quorum: c.Quorum, window: uint64(c.Epochs), begin: c.Ended.Last().Height, pack: c.Pack,
		log:       ledger.New(c.Config),
		decisions: decision.New(decision.Config{Quorum: c.Quorum, Self: c.Self, Cluster: c.Cluster, Era: c.Ended.Era(), Signer: c.Signer, Archive: c.Archive, Keep: c.KeepDecisions}),
		answers:   answers{silent: make([]uint64, c.Quorum.All())}, grown: make([]grown, c.Quorum.All()),
		peers: make([]peer, c.Quorum.All()), opened: map[uint64]time.Time{}, spoken: map[uint64]bft.IDSet{},
		pacer:    pacer{usualLoad: someLoad}, // until it is known
		phase:    phase{peers: make([]opening, c.Quorum.All())},
		lateness: newLateness(c.Quorum, c.Rules),
		signing:  signing{half: uint64(cmp.Or(c.Limits.Uncertified, ledger.MaxUncertified)) / 2},
	}
}

// Log returns the ledger. Only read from it.
func (r *Replica) Log() *ledger.Machine { return r.log }

// Decisions returns the one-shot decisions. Only read from them.
func (r *Replica) Decisions() *decision.Machine { return r.decisions }

// OpenFor returns how long ago this node opened an epoch that is not committed yet. It
// returns 0 for other epochs.
func (r *Replica) OpenFor(epoch uint64, now time.Time) time.Duration {
	if opened, ok := r.opened[epoch]; ok {
		return now.Sub(opened)
	}
	return 0
}

// Typical returns how long it usually takes until enough slots of an epoch are settled,
// and until the headers of enough nodes have arrived.
func (r *Replica) Typical() (epoch, headers time.Duration) {
	return r.pacer.took.value, r.headers.took.value
}

// Rest returns how long this node usually rests between two epochs.
func (r *Replica) Rest() time.Duration { return r.pacer.rest() }

// Trips sets the round trips to the peers, by node.
func (r *Replica) Trips(trips []Trip) {
	there := make([]time.Duration, 0, len(trips))
	for id, trip := range trips {
		r.peers[id].trip = trip
		if trip.Least > 0 && bft.ID(id) != r.self {
			there = append(there, trip.Least)
		}
	}
	r.trip = quorumTrip(r.quorum, there)
}

// Worked says how long the driver was just at work, from waking up until its frames were on their way.
func (r *Replica) Worked(took time.Duration) {
	if len(r.opened) > 0 {
		r.pacer.working += took
	}
}

// Load sets how busy the machine's processors have lately been, from 0 to 1.
func (r *Replica) Load(busy float64) { r.pacer.load = busy }

// Heard sets the last block that a peer says it has.
func (r *Replica) Heard(now time.Time, from bft.ID, height uint64) {
	r.peers[from].height = height
	r.join(now, height)
	if behind := r.log.Height()-min(height, r.log.Height()) > r.window; behind != r.peers[from].behind {
		r.peers[from].behind = behind
		_ = r.Input(now, ledger.Lags{Peer: from, Behind: behind}) // never fails
	}
	r.signEnd()
	if r.log.Height()-min(height, r.log.Height()) >= r.window {
		r.signRecent()
	}
}

// join has the node vote ahead, if f+1 peers have a block that is far enough from its own. Otherwise its window has room for
// the open epochs.
func (r *Replica) join(now time.Time, claimed uint64) {
	before, least := r.log.Joined(), r.log.Height()+r.window/2
	if before > r.log.Height() {
		least = before
	}
	if claimed <= least || r.having(least+1) < r.quorum.Amplify() {
		return
	}
	heights := make([]uint64, len(r.peers))
	for id, p := range r.peers {
		heights[id] = p.height
	}
	slices.Sort(heights)
	_ = r.Input(now, ledger.Join{Height: heights[len(heights)-r.quorum.Amplify()]}) // never fails
	if r.log.Joined() > before {
		r.synced.announce = now
	}
}

// Joined returns the block after which this node votes ahead, or 0 if it has that block.
func (r *Replica) Joined() uint64 {
	if joined := r.log.Joined(); joined > r.log.Height() {
		return joined
	}
	return 0
}

// Input gives an input to the log. An error means that a certified block contradicts
// this node's log. Then more than f nodes are faulty, or the store belongs to another
// node.
func (r *Replica) Input(now time.Time, in ledger.In) error {
	if link, is := in.(ledger.Link); is && !link.Up && link.Peer != r.self {
		r.silent.Add(link.Peer)
	}
	step, err := r.log.Input(in)
	r.absorb(now, step)
	return err
}

// Hold says that a batch is in the store or is being written.
func (r *Replica) Hold(now time.Time, b Batch) {
	r.synced.batches++
	if r.quorum.Valid(b.Author) {
		r.lateness.active[b.Author] = r.log.Height() + r.window
	}
	if b.Author == r.self {
		r.pacer.large, r.pacer.values = b.Data == nil, len(b.Values)
		r.syncWithin(now, lull) // a client may be waiting for it
	} else {
		r.syncWithin(now, max(silentSync, r.busy()))
	}
	if b.Data != nil {
		r.frame(now, b)
	}
	_ = r.Input(now, b.Hold) // a Hold never causes an error
}

// Handle handles what a peer says of an epoch at once, and reports whether any of it was
// news.
func (r *Replica) Handle(now time.Time, from bft.ID, set ledger.Set) (news bool) {
	r.checkEpochs(now)
	r.met(now, from)
	r.silent.Remove(from)
	if set.Epoch <= r.log.Joined()+r.window { // others do not count
		r.furthest = max(r.furthest, set.Epoch)
		if slices.ContainsFunc(set.ACS, headerOf(from)) {
			r.phase.heard(from, set.Epoch, now.Add(-r.peers[from].trip.Usual/2))
			returning := r.peers[from].height+r.window/2 < r.log.Height()
			r.headers.heard(r.quorum, from, set.Epoch, now, returning || r.laggards().Has(from))
		}
		r.beforeOpening(now, false)
	}
	said := len(set.ACS)
	if news = r.setAside(now, from, &set); said > 0 && len(set.ACS) == 0 {
		return news
	}
	step := r.log.HandleSet(from, set)
	if set.Epoch == r.stragglers.lacking && len(step.Out) > 0 && unanimous(r.log.Slots(set.Epoch)) {
		r.stragglers.lacking = 0
	}
	r.absorb(now, step)
	r.followEchoes(now, set.Epoch)
	return news || len(step.Out)+len(step.Send) > 0 // every recorded message causes a journal entry
}

// beforeOpening is called before this node may open an epoch: after a rest, or when a
// peer has opened one. It makes a batch of the waiting values, which would otherwise
// miss the epoch. A peer can cause this only once per epoch, so peers cannot split our
// values into many small batches.
func (r *Replica) beforeOpening(now time.Time, rested bool) {
	if r.pack == nil || !rested && (r.furthest <= r.last || r.packed > r.last) {
		return
	}
	if b, some := r.pack(); some {
		r.packed = r.last + 1
		r.Hold(now, b)
	}
}

// absorb distributes the parts of a step, and then handles all of the node's messages
// to itself.
func (r *Replica) absorb(now time.Time, step ledger.Step) {
	r.distribute(now, step)
	for r.hearSelf(now) {
	}
}

// hearSelf handles the next message to this node itself, if there is one.
func (r *Replica) hearSelf(now time.Time) bool {
	if r.heardSelf == len(r.toSelf) {
		clear(r.toSelf)
		r.toSelf, r.heardSelf = r.toSelf[:0], 0
		return false
	}
	msg := r.toSelf[r.heardSelf]
	r.heardSelf++
	r.distribute(now, r.log.Handle(r.self, msg))
	return true
}

func (r *Replica) distribute(now time.Time, step ledger.Step) {
	r.ready.Faults = append(r.ready.Faults, step.Faults...)
	for _, e := range step.Send {
		if e.Msg.Cert.IsZero() {
			r.spoke(e.Msg.Epoch, e.Msg.ACS.Slot)
		}
		if e.Msg.ACS.RBC.Kind == rbc.Echo {
			r.echoed(now, e.Msg.ACS.Slot, e.Msg.Epoch)
		}
		if e.To == bft.Everyone || e.To == r.self {
			r.toSelf = append(r.toSelf, e.Msg)
		}
		switch {
		case e.To == r.self:
		case r.forStragglers(e.Msg):
			r.stragglers.keep(e, now.Add(r.straggle()))
		case e.Msg.Cert.IsZero():
			r.say(now, e, r.together.wait(e.Msg, r.voteWait()))
			if e.Msg.ACS.RBC.Kind == rbc.Ready && r.together.voted(e.Msg.Epoch) && r.pacer.rest() <= minRest {
				r.endRest(now, e.Msg.Epoch)
			}
		default:
			r.say(now, e, max(lull, r.busy())) // no vote waits for a certificate share
		}
	}
	for _, out := range step.Out {
		r.output(now, out)
	}
}

func (r *Replica) output(now time.Time, out ledger.Out) {
	switch out := out.(type) {
	case ledger.Journal:
		r.synced.journal = append(r.synced.journal, Record{Epoch: out.Epoch, Entry: out.Entry})
	case ledger.Opened:
		r.opened[out.Epoch], r.last = now, out.Epoch
		if r.trip == 0 && r.quorum.Wait() > 1 {
			r.alone = out.Epoch
		}
		r.headers.opened(r.quorum, out.Epoch, now)
		rest := r.pacer.rest()
		r.pacer.opened(now, rest+r.phase.opened(r.quorum, out.Epoch, now, rest))
	case ledger.StartTimeout:
		age := r.OpenFor(out.Epoch, now)
		if age > 0 && out.Epoch > r.alone {
			r.pacer.took.add(now, max(age, r.trip)) // it is less if this node is behind, and has all votes already
			r.pacer.first, r.pacer.trip = 0, r.trip
		}
		r.startTimeout(now, out.Epoch, max(age, r.pacer.took.value))
	case ledger.Want:
		r.ready.Fetch = append(r.ready.Fetch, out)
	case ledger.Listed:
		r.ready.Listed = append(r.ready.Listed, out.Batches...)
	case ledger.Committed:
		r.committed(now, out)
	case ledger.Combine:
		r.ready.Combine = append(r.ready.Combine, out)
		r.sendShare(now, out)
	case ledger.Certified:
		r.ready.Certified = append(r.ready.Certified, out)
		r.claim(now, out.Epoch)
	}
}

// committed records a new block.
func (r *Replica) committed(now time.Time, c ledger.Committed) {
	epoch := c.Block.Header.Epoch
	b := Block{Committed: c, Took: r.OpenFor(epoch, now), Began: r.opened[epoch], Slots: r.log.Slots(epoch), After: len(r.synced.journal)}
	if took := r.pacer.took.value; took > 0 && b.Took > overdueParts*took {
		r.pacer.overdue = now
	}
	delete(r.opened, epoch)
	delete(r.spoken, epoch)
	r.timeouts.done(epoch)
	r.pacer.committed(now)
	r.endRest(now, epoch)
	r.stragglers.committed(epoch, unanimous(b.Slots), r.busy() > maxBusyRest)
	if r.synced.announce.IsZero() {
		r.synced.announce = now.Add(r.straggle() / announceParts)
	}
	r.lateness.committed(r.quorum, epoch, now)
	r.together.expect(c.Block.Header.Accepted, r.laggards())
	r.synced.blocks = append(r.synced.blocks, b)
	// The last block of an earlier era proves that era's blocks. They are not signed with the key of
	// this one: a beacon would have two values.
	if r.signing.tailAt = (time.Time{}); epoch > max(r.log.CertifiedHeight(), r.begin) {
		r.maySign(now, c)
	}
}

// unanimous reports whether the first votes of all nodes were for every accepted slot.
func unanimous(slots []acs.Slot) bool {
	for _, s := range slots {
		if s.Accepted && !s.Unanimous {
			return false
		}
	}
	return true
}

// grace limits the waits for nodes that are late. It is twice the time that the headers of
// enough nodes take, so faulty nodes cannot make it longer. Where votes keep processors busy, votes
// that go together save more time than they wait.
func (r *Replica) grace() time.Duration {
	return min(2*max(r.headers.took.value, r.trip), max(maxTimeout, r.busy()))
}

// lastHeaders returns how long to wait for the last headers after enough have arrived. It
// is twice the longest time that they took lately. Faulty nodes can make it grace.
func (r *Replica) lastHeaders() time.Duration { return min(2*r.headers.late(), r.grace()) }

// voteWait returns how long a vote waits for others, to share a frame. By then the headers of
// all nodes that are up have usually arrived.
func (r *Replica) voteWait() time.Duration { return max(r.grace()/4, r.lastHeaders()) }

// busy returns how long votes keep an epoch waiting for processors. It is 0 if this node has
// large batches: then these are what processors work on, and more open epochs keep them busy.
func (r *Replica) busy() time.Duration {
	if r.pacer.large {
		return 0
	}
	return r.pacer.busy()
}

// eager reports whether to open epochs before there are values for them. That saves a message delay, and costs processor time.
// A node with clients would open most of these epochs anyway, so it gains less. While blocks are overdue, as when a faulty
// proposer makes this node request its batches, each further epoch would only add to the wait.
func (r *Replica) eager(now time.Time) bool {
	most := someLoad
	if r.log.Height() < r.lateness.active[r.self] {
		most = spareLoad
	}
	return r.trip >= eagerTrip && r.pacer.usualLoad < most && now.Sub(r.pacer.overdue) >= overdueFor
}

// endRest is called when this node has no more to say in an epoch. If no later one is open, the next header need
// not wait: it shares the sync and the frames of the last votes, or the sync of the block.
func (r *Replica) endRest(now time.Time, epoch uint64) {
	if epoch >= r.last && r.quorum.All() > 1 {
		r.pacer.endRest(now)
	}
}

// resting returns until when no epoch may be opened although the rest is over. Where epochs
// wait for processors more than for the network, one epoch follows the other, because each would
// only slow the others down. So it is too while this node does not know yet how long epochs take.
// But an epoch that no other node needs never ends, so there is a limit. It doubles while the oldest
// open epoch does not end. If n-f nodes have opened an epoch, f+1 of them are correct. Then all nodes
// open it, and it ends. But a node that is behind does not see that, and its clients must not wait so long.
func (r *Replica) resting() (until time.Time) {
	opened, open := r.opened[r.last]
	slow := r.pacer.took.count == 0 || r.busy() > max(minRest, epochTrips*r.pacer.trip)
	if !slow || !open {
		return time.Time{}
	}
	if r.having(r.last) >= r.quorum.Amplify() {
		return opened.Add(minFollow)
	}
	if !r.headers.of(r.last).enough.IsZero() {
		return opened.Add(longestEpoch)
	}
	return opened.Add(min(max(minFollow, 2*r.pacer.took.value, r.OpenFor(r.log.Height()+1, opened)), maxSample))
}

// Decide gives an input to the one-shot decisions. The errors are those of package
// decision, such as [decision.ErrVoted].
func (r *Replica) Decide(now time.Time, in decision.In) error {
	step, err := r.decisions.Input(in)
	r.absorbDecision(now, step)
	return err
}

// HandleDecision handles a peer's message about a one-shot decision, and reports
// whether it was news.
func (r *Replica) HandleDecision(now time.Time, from bft.ID, msg decision.Msg) (news bool) {
	r.met(now, from)
	step := r.decisions.Handle(from, msg)
	r.absorbDecision(now, step)
	return len(step.Out)+len(step.Send) > 0
}

// absorbDecision distributes the parts of a step, and handles the node's messages to
// itself.
func (r *Replica) absorbDecision(now time.Time, first decision.Step) {
	for todo := []decision.Step{first}; len(todo) > 0; todo = todo[1:] {
		s := todo[0]
		r.ready.Faults = append(r.ready.Faults, s.Faults...)
		for _, out := range s.Out {
			switch out := out.(type) {
			case decision.Journal:
				r.synced.votes = append(r.synced.votes, out.Entry)
				if out.Entry.From == r.self { // the operator hears that the vote is durable, also if it makes no message
					r.syncWithin(now, 0)
				}
			case decision.Decided:
				r.ready.Decided = append(r.ready.Decided, out)
			case decision.Combine:
				r.ready.Prove = append(r.ready.Prove, out)
			case decision.Certified:
				r.ready.Outcomes = append(r.ready.Outcomes, out.Result)
				r.synced.forget(out.Result.Name)
			}
		}
		for _, e := range s.Send {
			r.synced.decisions = append(r.synced.decisions, e)
			r.syncWithin(now, 0)
			todo = append(todo, r.decisions.Handle(r.self, e.Msg))
		}
	}
}

// Restore adds the next block from the store, with the names of its values. certified
// says whether the store has a certificate of this block or of a later one. The first
// necessary block is [ledger.Machine.RestoreFrom].
func (r *Replica) Restore(b *ledger.Block, values []batch.Name, certified bool) error {
	return r.log.Restore(b, values, certified)
}

// Replay repeats a call from an epoch's journal, in the same place among the node's
// messages to itself. The epochs must come in order.
func (r *Replica) Replay(now time.Time, epoch uint64, e ledger.Entry) error {
	if epoch != r.replaying {
		r.absorb(now, ledger.Step{}) // the remaining messages of the previous epoch
		r.replaying = epoch
	}
	for r.log.Heard(epoch) < e.Heard && r.hearSelf(now) {
	}
	step, err := r.log.Replay(epoch, e)
	r.distribute(now, step)
	return err
}

// ReplayVote repeats a call from the journal of the one-shot decisions.
func (r *Replica) ReplayVote(now time.Time, e decision.Entry) error {
	step, err := r.decisions.Replay(e)
	r.absorbDecision(now, step)
	return err
}

// Resume ends the replay. From then on the node takes part.
func (r *Replica) Resume(now time.Time) error {
	r.absorb(now, ledger.Step{})
	r.ready.Outcomes = nil // the store has them already
	r.ready.Faults = nil   // they were reported, and may have been cleared since
	if height := r.log.Height(); height > max(r.log.CertifiedHeight(), r.begin) {
		r.sign(Sign{height, r.log.Hash()}) // its certificate also proves the earlier blocks
	}
	if err := r.Decide(now, decision.Resume{}); err != nil {
		return err
	}
	return r.Input(now, ledger.Resume{})
}
