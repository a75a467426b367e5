package sim

import (
	"encoding/binary"
	"fmt"
	"slices"

	"abad/aba"
	"abad/batch"
	"abad/bft"
	"abad/ledger"
)

// Class is the kind of a failure: something happened that no schedule may cause, or
// something did not happen although the adversary had given in.
type Class string

// The classes of failures.
const (
	Safety   Class = "safety"
	Liveness Class = "liveness"
)

// Failure is a property that did not hold.
type Failure struct {
	Class    Class
	Property string
	Detail   string
	Step     int
}

func (f *Failure) Error() string {
	return fmt.Sprintf("%s: %s: %s (step %d)", f.Class, f.Property, f.Detail, f.Step)
}

// fail ends the run. Only the first failure counts.
func (w *world) fail(class Class, property, format string, args ...any) {
	if w.failure == nil {
		w.failure = &Failure{class, property, fmt.Sprintf(format, args...), w.step}
		w.remark("FAILURE: %v", w.failure)
	}
}

// facts is what the checkers remember of the correct nodes.
type facts struct {
	w       *world
	epochs  []*epochFacts         // by number
	log     []logged              // each block, as the first correct node committed it
	full    uint64                // the last block with headers of 2f+1 nodes
	states  map[[2]int]bft.Hash   // digest of the ledger's memory at each height, by era
	values  map[batch.Name]uint64 // the block that has it
	taken   map[bft.Hash]uint64   // the block that has the batch
	clock   uint64                // the latest time on the clock of a correct node so far
	owed    map[batch.Name]bool   // whether a correct node took it from a client
	expired map[batch.Name]uint64 // the block that has skipped it as too old
	// refused is the height at which a client was first told that a value has expired.
	refused map[batch.Name]uint64
	shares  map[string]tossed // the coin that a share is for
	words   map[word]bft.Hash // what nodes have said, if some of them crash
	// receipts are all that clients of correct nodes have.
	receipts []receipt
	eras     eraFacts
}

type logged struct {
	hash    bft.Hash
	rules   bft.Rules
	time    uint64
	wall    uint64    // the same by the clocks of the nodes
	headers bft.IDSet // the nodes whose headers it has, but for those that were too far behind to list anything
	full    bool      // it has 2f+1 headers
	batches []bft.Hash
	values  []batch.Name
}

// epochFacts holds the slots of an epoch.
type epochFacts struct {
	slots []slotFacts
}

// slotFacts is about one slot. Only messages of correct nodes count.
type slotFacts struct {
	proposed []bft.Hash // by the proposer, if it is correct
	ready    bft.Hash   // the header for which a correct node sent READY
	named    bft.Hash   // the header that a correct node last proposed or echoed; faulty nodes use it
	clock    uint64     // in the header of a correct proposer
	batches  []bft.Hash // in that header
	ahead    bool       // see noteAhead
	rejected bool       // a correct node has input 0
	gaveUp   bft.IDSet  // the correct nodes that have echoed nothing
	decided  aba.Set
	tosses   []toss // of rounds 3, 7, ...

	rounds uint32
}

func (f *facts) init(w *world) {
	*f = facts{w: w, states: map[[2]int]bft.Hash{}, values: map[batch.Name]uint64{}, taken: map[bft.Hash]uint64{}, owed: map[batch.Name]bool{}, expired: map[batch.Name]uint64{}, refused: map[batch.Name]uint64{}, shares: map[string]tossed{}, words: map[word]bft.Hash{}, eras: eraFacts{spoken: map[uint64]uint64{}}}
}

// slot returns the facts about a slot, and makes room for its epoch if necessary.
func (f *facts) slot(epoch uint64, id bft.ID) *slotFacts {
	for uint64(len(f.epochs)) <= epoch {
		f.epochs = append(f.epochs, nil)
	}
	if f.epochs[epoch] == nil {
		f.epochs[epoch] = &epochFacts{slots: make([]slotFacts, f.w.n)}
	}
	return &f.epochs[epoch].slots[id]
}

// blamed checks that no correct node blames another correct node.
func (w *world) blamed(n *node, f bft.Fault) {
	if !n.correct() {
		return
	}
	if peer := n.at(f.Peer); peer.correct() {
		w.fail(Safety, "no blame among correct nodes", "node %d blames node %d: %v", n.id, peer.id, f.Why)
		return
	}
	w.stats.Blames++
	if w.tracer != nil {
		w.tracer.write(Record{Do: doBlames, Node: int(n.id), From: int(n.at(f.Peer).id), Text: f.Why.Error()})
	}
}

// committed checks that there is one log. The first correct node to commit a block
// defines it, and the block must be valid. All others must commit the same block.
func (w *world) committed(n *node, c ledger.Committed, want uint64) {
	if !n.correct() {
		return
	}
	e, hash := c.Block.Header.Epoch, c.Block.Hash()
	w.remark("node %d commits block %d, %s, with %d values of slots %v", n.id, e, hash.Short(), len(c.Values), c.Block.Header.Accepted)
	w.digest = mix(w.digest ^ binary.BigEndian.Uint64(hash[:]))
	if e != want {
		w.fail(Safety, "blocks in order", "node %d commits block %d as its %dth", n.id, e, want)
		return
	}
	w.client.grow(w, e)
	w.bounded(n)
	f := &w.facts
	if e <= uint64(len(f.log)) {
		if first := f.log[e-1]; first.hash != hash || !slices.Equal(first.values, c.Values) {
			w.fail(Safety, "agreement on blocks", "node %d has block %d as %s with %d values, others as %s with %d",
				n.id, e, hash.Short(), len(c.Values), first.hash.Short(), len(first.values))
		}
		return
	}
	w.validBlock(n, c)
	block := logged{hash: hash, rules: w.eras[c.Block.Header.Era-1].rules, time: c.Block.Header.Time, wall: c.Block.Wall(), values: c.Values}
	era := w.eras[c.Block.Header.Era-1]
	for _, place := range c.Block.Header.Accepted {
		if !f.slot(e, place).ahead {
			block.headers.Add(era.members[place])
		}
	}
	block.full = len(c.Block.Header.Accepted) >= era.quorum.Deliver()
	w.validValues(c, block)
	for _, t := range c.Block.Batches {
		block.batches = append(block.batches, t.Digest)
	}
	f.log = append(f.log, block)
}

// validBlock checks a new block. Its batches were made, and each is in the log
// once. It has so many slots that one of them is a correct node's. Now and then, most of
// them are.
func (w *world) validBlock(n *node, c ledger.Committed) {
	f, h := &w.facts, c.Block.Header
	q := w.eras[h.Era-1].quorum
	least := q.Wait()
	if w.eras[h.Era-1].rules < 3 {
		least -= q.Faulty()
	}
	if len(h.Accepted) < least {
		w.fail(Safety, "enough slots", "block %d of node %d has %d slots, fewer than %d", h.Epoch, n.id, len(h.Accepted), least)
	}
	if len(h.Accepted) >= q.Deliver() {
		f.full = h.Epoch
	} else if h.Epoch >= f.full+uint64(3*w.plan.window) {
		w.fail(Safety, "enough slots", "no block from %d to %d has %d slots", f.full+1, h.Epoch, q.Deliver())
	}
	w.validTime(c.Block)
	w.validNext(h)
	for _, t := range c.Block.Batches {
		if before, twice := f.taken[t.Digest]; twice {
			w.fail(Safety, "integrity", "batch %s is in blocks %d and %d", t.Digest.Short(), before, h.Epoch)
		}
		f.taken[t.Digest] = h.Epoch
		if _, exists := w.numbers[t.Digest]; !exists {
			w.fail(Safety, "validity", "block %d has batch %s, which nobody made", h.Epoch, t.Digest.Short())
		}
	}
}

// sameState checks that all nodes at the same height remember the same of earlier
// blocks, however they got there.
func (w *world) sameState(n *node) {
	height := int(n.m.Height())
	if n.correct() && n.m.Joined() > n.m.Height() {
		w.noteAhead(n)
	}
	if !n.correct() || height == n.compared || height > len(w.facts.log) {
		return
	}
	n.compared = height
	if height > 0 && n.m.Hash() != w.facts.log[height-1].hash {
		w.fail(Safety, "agreement on blocks", "node %d has another block %d than the others", n.id, height)
		return
	}
	at, state := [2]int{height, len(n.disk.ended)}, n.m.StateDigest()
	if known, some := w.facts.states[at]; some && known != state {
		w.fail(Safety, "one state", "at height %d the rules of node %d know something else of earlier blocks than those of others", height, n.id)
	}
	w.facts.states[at] = state
}

func short(name batch.Name) string { return name.String()[24:] }

// certified checks that a certificate which a correct node accepts is for the block in
// the log.
func (w *world) certified(n *node, c ledger.Certified) {
	if !n.correct() {
		return
	}
	if last, ended := n.disk.ended.At(c.Epoch); ended && c.Certificate.IsZero() && last.Hash == w.facts.log[c.Epoch-1].hash {
		return
	}
	if c.Epoch > uint64(len(w.facts.log)) || !w.proved(c.Epoch, w.facts.log[c.Epoch-1].hash, c.Certificate) {
		w.fail(Safety, "certificates prove blocks", "node %d has a certificate of block %d that does not", n.id, c.Epoch)
	}
}

// opened checks that no node opens an epoch beyond its window.
func (w *world) opened(n *node, epoch uint64) {
	w.stats.Epochs = max(w.stats.Epochs, int(epoch))
	if epoch > w.windowOf(n) {
		w.fail(Safety, "bounded state", "node %d opens epoch %d at height %d with K=%d", n.id, epoch, n.m.Height(), w.plan.window)
	}
}

// noteAhead records the headers that a node has made more than K epochs after its last block.
func (w *world) noteAhead(n *node) {
	n.jumped = n.m.Joined()
	for _, epoch := range n.m.Open() {
		if sl := w.facts.slot(epoch, n.place(n.id)); epoch > n.m.Height()+uint64(w.plan.window) && !sl.ahead {
			sl.ahead = true
			w.stats.Ahead++
		}
	}
}

// windowOf returns the last epoch that a node may take part in. Under version 3, a block that is in the log is as good as its own.
func (w *world) windowOf(n *node) uint64 {
	height := n.m.Height()
	if n.era().rules >= 3 {
		height = max(height, min(n.m.Joined(), uint64(len(w.facts.log))))
	}
	return height + uint64(w.plan.window)
}

// bounded checks that nobody can make a node keep state beyond its window, and that the
// outbox holds no more messages per epoch than the rounds allow.
func (w *world) bounded(n *node) {
	if far := w.windowOf(n) + 1; n.m.Slots(far) != nil {
		w.fail(Safety, "bounded state", "node %d at height %d keeps state of epoch %d", n.id, n.m.Height(), far)
	}
	if most := w.n * (8 + 2*w.n + 5*maxRounds); n.peak > most {
		w.fail(Safety, "bounded state", "node %d retains %d messages of one epoch, more than %d", n.id, n.peak, most)
	}
}

// grow tells the clients the height of the highest correct node.
func (c *client) grow(w *world, height uint64) {
	if height <= c.tallest {
		return
	}
	c.tallest = height
	if height >= uint64(w.plan.epochs) {
		return
	}
	c.next = w.step // not now, because a node is in the middle of an event
}

// concluded checks the end of a run, when no events are left. Every correct node must
// have the whole log with its certificates. Every value that a correct node took from a
// client must be in the log.
func (w *world) concluded() {
	for _, n := range w.nodes {
		if !n.correct() || !n.stays() {
			continue
		}
		if n.m == nil {
			w.fail(Liveness, "new members join", "node %d has never begun", n.id)
			return
		}
		if n.m.Height() != uint64(len(w.facts.log)) {
			w.fail(Liveness, "totality", "node %d is idle at block %d of %d", n.id, n.m.Height(), len(w.facts.log))
		} else if n.m.Muted() > n.m.Height() {
			w.fail(Liveness, "every silence ends", "node %d has lost its disk, and is not voting through epoch %d of %d", n.id, n.m.Muted(), n.m.Height())
		} else if n.disk.certified != n.m.Height() {
			w.fail(Liveness, "certificates", "node %d is idle with certificates up to %d of %d", n.id, n.disk.certified, n.m.Height())
		}
	}
	for number, b := range w.batches {
		if _, in := w.facts.taken[b.digest]; w.owes(number) && !in {
			w.fail(Liveness, "every batch ends in a block", "batch %d of node %d is in none of %d", number, b.author, len(w.facts.log))
		}
	}
	for _, n := range w.nodes {
		if len(n.open) > 0 {
			w.fail(Liveness, "every value ends in a block", "%d batches of values wait at node %d for an epoch that does not come", len(n.open), n.id)
		}
	}
	w.keptValues()
	w.keptOpenings()
	w.changed()
	w.keptBatches()
	w.keptReceipts()
	w.keptHosts()
	w.answeredQuestions()
}

// owes reports whether a batch has to get into the log. One of a member that has left has to if it has reached a
// correct one that stays. Otherwise its node is "cut off until the value's id has expired" (docs/security.md).
func (w *world) owes(number int) bool {
	author := w.nodes[w.batches[number].author]
	return author.correct() && slices.ContainsFunc(w.nodes, func(n *node) bool {
		return (n == author || !author.stays()) && n.correct() && n.stays() && n.disk.holds(number)
	})
}

// keptBatches checks that a node has the payload of every block that it has not pruned.
func (w *world) keptBatches() {
	for _, n := range w.nodes {
		if !n.correct() {
			continue
		}
		for _, c := range n.disk.blocks[min(n.disk.pruned, n.disk.height()):] {
			for _, t := range c.Block.Batches {
				if !n.disk.holds(w.numbers[t.Digest]) {
					w.fail(Safety, "blocks are whole", "node %d lacks batch %s of block %d, and has pruned up to %d", n.id, t.Digest.Short(), c.Block.Header.Epoch, n.disk.pruned)
				}
			}
		}
	}
}
