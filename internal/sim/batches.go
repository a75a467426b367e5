package sim

import (
	"encoding/binary"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/chain"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// bundle is a batch in the simulation. No protocol needs its bytes.
type bundle struct {
	made       uint64 // when its values were submitted
	skippedBy  uint64 // the first block for which they were too early; 0: none
	since      uint64 // the height of the log when its author's replica got it
	held       bool   // whether that has happened
	unlisted   uint64 // the first epoch in which its author had not proposed then
	backlogged bool   // its values got no 202, because of a flood
	digest     bft.Hash
	author     bft.ID
	values     []batch.Name
	hidden     []bool // nodes to which the faulty author does not give it
}

// submit makes a batch at a random node that is up. It holds new values, and sometimes
// a value that a client has submitted before at another node.
func (w *world) submit() {
	at := w.dice.below(w.n)
	for i := range w.n {
		n := w.nodes[(at+i)%w.n]
		if n.r == nil || !n.begun || !n.stays() || n.liar != nil && n.liar.mute {
			continue
		}
		if n.liar != nil && n.liar.floods {
			n.liar.floods = false
			n.flood()
		}
		w.submitAt(n)
		return
	}
}

// submitLast submits a new value at a correct node when the cluster has come to rest. No other node does
// anything that could help. If the clocks were wrong, the log may refuse the first few.
func (w *world) submitLast() bool {
	if last := w.client.last; last > 0 {
		b := w.batches[last-1]
		_, taken := w.facts.values[b.values[0]]
		if _, answered := w.facts.taken[b.digest]; taken || !answered {
			return false
		}
	}
	if w.client.tries++; w.client.tries > 2*w.plan.window+maxTries {
		w.fail(Liveness, "new values are taken", "the last %d values have all expired", w.client.tries-1)
		return false
	}
	w.time += ledger.MaxSkew * time.Millisecond // a short memory may have had nothing else in that time
	at := w.dice.below(w.n)
	for i := range w.n {
		if n := w.nodes[(at+i)%w.n]; n.correct() && n.stays() && n.begun {
			w.client.last = w.submitAt(n, w.newValue(n.birth())) + 1
			return true
		}
	}
	return false
}

// maxTries is how many values can expire after the adversary has given in, beside those of the epochs that
// were open.
const maxTries = 8

// submitAt submits values at a node, and returns the number of their first batch. As in the daemon, a batch fits the share
// of every later era.
func (w *world) submitAt(n *node, values ...batch.Name) int {
	for range 1 + w.dice.below(3) {
		values = append(values, w.value(n))
	}
	var numbers []int
	for some := range slices.Chunk(values, n.mostInBatch()) {
		numbers = append(numbers, w.submitBatch(n, some))
	}
	return numbers[0]
}

func (w *world) submitBatch(n *node, values []batch.Name) int {
	if w.pool.timed && len(n.open) > 0 && w.batches[n.open[0]].skippedBy == 0 { // an epoch takes all values that wait, and time would show it if it did not
		if open := &w.batches[n.open[0]]; n.mayPack(len(open.values) + len(values)) {
			open.values = append(open.values, values...)
			return n.open[0]
		}
	}
	number := n.newBatch(values)
	if w.cores == nil && w.dice.flip() { // its values wait for an epoch, or for the end of the rest
		n.open = append(n.open, number)
		n.packSoon()
		return number
	}
	n.launch(number)
	n.step()
	return number
}

// newBatch makes a batch of this node, and returns its number.
func (n *node) newBatch(values []batch.Name) int {
	number := n.addBatch(values)
	n.tellTime()
	return number
}

func (n *node) addBatch(values []batch.Name) int {
	w, b := n.w, bundle{made: n.w.now(), author: n.id, values: values}
	for i := 0; i < len(b.digest); i += 8 {
		binary.BigEndian.PutUint64(b.digest[i:], w.dice.src.Uint64())
	}
	number := len(w.batches)
	if n.liar != nil {
		b.hidden = n.liar.hide()
	}
	w.batches = append(w.batches, b)
	w.numbers[b.digest] = number
	n.waited[number] = n.correct()
	w.remark("node %d makes batch %d with %d values", n.id, number, len(b.values))
	return number
}

// launch stores a new batch of this node and sends it to the peers.
func (n *node) launch(number int) {
	n.holdBatch(number)
	if n.batch(number).Data == nil {
		n.push(number)
	}
}

// pack gives the replica a batch of the waiting values.
func (n *node) pack() (b replica.Batch, some bool) {
	if len(n.open) == 0 {
		return b, false
	}
	number := n.open[0]
	n.open = n.open[1:]
	n.storeBatch(number)
	n.held(number)
	if b = n.batch(number); b.Data == nil {
		n.push(number)
	}
	return b, true
}

// packSoon has the waiting values launched, unless this node rests before it opens another epoch.
func (n *node) packSoon() {
	if !n.resting && !n.packing && len(n.open) > 0 {
		n.packing = true
		n.w.later(n, event{kind: evPack})
	}
}

// packAll launches the batches that no epoch has taken.
func (n *node) packAll() {
	n.packing = false
	for ; len(n.open) > 0; n.open = n.open[1:] {
		n.launch(n.open[0])
	}
}

// push sends a batch to the peers. Some pushes are lost.
func (n *node) push(number int) {
	hidden := n.w.batches[number].hidden
	for id := range n.peers {
		if id != int(n.id) && n.peers[id].up && (hidden == nil || !hidden[id]) && !n.w.dice.oneIn(n.w.plan.lost) {
			n.w.send(event{kind: evPush, from: uint8(n.id), to: uint8(id), ref: int32(number)})
		}
	}
}

// batch returns what the replica knows of a batch. Under load all batches of this
// node are small, otherwise every second one. A small one travels with the header that lists it.
func (n *node) batch(number int) replica.Batch {
	b := &n.w.batches[number]
	out := replica.Batch{Hold: n.holdOf(number)}
	if b.author == n.id && (number%2 == 0 || n.w.cores != nil) {
		out.Data = binary.BigEndian.AppendUint32(nil, uint32(number))
	}
	return out
}

// holdOf returns what the log knows of a batch. One with a record or a proposal of this node is urgent.
func (n *node) holdOf(number int) ledger.Hold {
	b := &n.w.batches[number]
	urgent := b.author == n.id && slices.ContainsFunc(b.values, func(v batch.Name) bool { return n.w.payloads[v] != nil })
	return ledger.Hold{Digest: b.digest, Author: n.author(number), Values: b.values, Urgent: urgent, Inherited: n.place(b.author) < 0}
}

// author returns the place of a batch's author. If that was a member once, this node is the author.
func (n *node) author(number int) bft.ID {
	if at := n.place(n.w.batches[number].author); at >= 0 {
		return at
	}
	return n.place(n.id)
}

// numberOf returns the number of a small batch, which is all that its bytes hold.
func numberOf(data []byte) int { return int(binary.BigEndian.Uint32(data)) }

// value returns a value that a client submits at a node. It is new, or a client has
// submitted it before, however long ago.
func (w *world) value(n *node) batch.Name {
	if n.liar != nil && n.liar.steals && len(w.values) > 0 {
		return w.stolen()
	}
	if w.dice.oneIn(w.plan.retry) && len(w.values) > 0 {
		if v := w.values[w.dice.below(len(w.values))]; n.accepts(v) {
			return v
		}
	}
	// Clients' clocks are slightly wrong too, and a node accepts values that are not
	// too far ahead of its own clock.
	born := w.now() - maxLag + uint64(w.dice.below(maxLag+ledger.MaxSkew))
	if n.liar != nil && n.liar.clock != nil {
		born = n.liar.clock(born)
	}
	if w.plan.anyClocks && n.rules() >= 2 && w.dice.flip() {
		born = n.birth() + uint64(pick(w.dice, 0, 0, 0, 0, 1, 8)) // some heights are from the future
		return w.newValue(born)
	}
	if w.plan.anyClocks {
		born += uint64(pick(w.dice, 0, 0, 0, 0, 0, 0, int(w.clock(n)-w.now()), pick(w.dice, -48*hour, 48*hour, 1<<42)))
		born %= 1 << 48
	} else if !w.plan.takesEarly() {
		born = min(born, w.clock(n)+ledger.MaxSkew)
	}
	if w.plan.takesEarly() && w.dice.oneIn(16) || w.dice.oneIn(w.plan.fast) {
		born += uint64(w.dice.below(12 * hour))
	}
	if w.dice.oneIn(8) || n.refuses(born) {
		born = 0 // the id does not say when it was made
	}
	return w.newValue(born)
}

// birth returns the birth in an id that this node makes.
func (n *node) birth() uint64 {
	if n.rules() >= 2 {
		return batch.FirstHeight + n.m.Height()
	}
	return n.w.now()
}

// rules returns those of the era that the node is in.
func (n *node) rules() bft.Rules { return n.w.eras[len(n.disk.ended)].rules }

// maxLag is the maximum age, in milliseconds, of a new value when its node gets it.
const maxLag = 100

// newValue makes a value. Its name holds its number instead of a digest.
func (w *world) newValue(born uint64) (v batch.Name) {
	binary.BigEndian.PutUint64(v[:], born<<16)
	binary.BigEndian.PutUint64(v[8:], uint64(len(w.values)))
	w.sealValue(v)
	w.values = append(w.values, v)
	return v
}

// stolen returns a value that another client has just submitted, or a different one
// with the same id.
func (w *world) stolen() batch.Name {
	v := w.values[len(w.values)-1-w.dice.below(min(4, len(w.values)))]
	if w.dice.flip() {
		return v
	}
	return w.newValue(v.Birth())
}

// accepts reports whether the node accepts a value from a client. If it refuses the
// value as expired, no later block may contain it.
func (n *node) accepts(v batch.Name) bool {
	if n.refuses(v.Birth()) {
		n.tellExpired(v)
		return false
	}
	return n.w.plan.anyClocks || n.w.plan.takesEarly() || v.Birth() <= n.w.clock(n)+ledger.MaxSkew
}

// tellExpired tells a client that its value has expired. It may submit the same under another id now, so no
// later block may have this one. Rules 0 and 1 cannot promise that once clocks were hours ahead.
func (n *node) tellExpired(v batch.Name) {
	if at, before := n.w.facts.refused[v]; (!before || !n.w.facts.once(v, at)) && n.correct() && v.Birth() != 0 && (!n.w.plan.ahead || n.w.facts.underOldRules() < int(n.disk.height())) {
		n.w.facts.refused[v] = n.disk.height()
	}
}

// refuses reports whether the node tells clients that values born then have expired.
func (n *node) refuses(born uint64) bool {
	return n.expiry.Refuses(born, func() time.Time { return time.UnixMilli(int64(n.w.clock(n))) })
}

// holdBatch stores a batch and then gives it to the replica, so that it is durable before it
// has any effect.
func (n *node) holdBatch(number int) {
	if b := n.w.batches[number]; n.storeBatch(number) || b.skippedBy > 0 && b.author == n.id && !n.disk.batch(number).Taken { // see retryEarly
		n.held(number)
		n.call(func() { n.r.Hold(n.now(), n.batch(number)) })
		n.w.sameState(n)
	}
}

// held records that the node's replica gets a batch.
func (n *node) held(number int) {
	if b := &n.w.batches[number]; b.author == n.id && !b.held {
		b.since, b.held = max(n.m.Height(), uint64(len(n.w.facts.log))), true
		b.unlisted = slices.Max(append(n.m.Open(), n.m.Joined())) + 1
		b.backlogged = n.backlogged(number)
	}
}

// storeBatch stores a batch and reports whether it is new. From then on, the values that this
// node took from clients must get into the log.
func (n *node) storeBatch(number int) bool {
	if !n.disk.put(number) {
		return false
	}
	if b := &n.w.batches[number]; b.author == n.id && n.correct() && n.stays() {
		for _, v := range b.values {
			n.w.facts.owed[v] = true
		}
	}
	n.w.wakePulls(number)
	return true
}

// pull is a search for a batch that a header lists.
type pull struct {
	ledger.Want
	asked int // number of peers asked
	began int // the value of world.changes when this round of requests began
}

// want begins a search. It asks the node that listed the batch first, then all others.
func (n *node) want(in ledger.Want) {
	n.w.pulls = append(n.w.pulls, pull{Want: in})
	n.w.later(n, event{kind: evPull, ref: int32(len(n.w.pulls) - 1), at: 2 * n.w.plan.hop()})
}

// pull asks the next peer. If no peer has the batch, the search rests until some node
// stores the batch or restarts. A real node pauses instead.
func (n *node) pull(ref int32) {
	p := &n.w.pulls[ref]
	if p.Epoch <= n.disk.height() {
		return
	}
	number, exists := n.w.numbers[p.Digest]
	if exists && !n.disk.batch(number).Wanted() && !pending(*n.disk.batch(number)) {
		return // the log has taken and forgotten it, and no node vouches for it again
	}
	if exists && n.disk.holds(number) { // a catch-up may have fetched it and then stopped
		n.input(n.holdOf(number))
		return
	}
	if p.asked%n.w.n == 0 {
		p.began = n.w.changes
	}
	from := n.w.nodes[(int(n.at(p.Proposer).id)+p.asked)%n.w.n]
	p.asked++
	if exists && from != n && from.serves(n.id, number) {
		n.holdBatch(number)
		return
	}
	if p.asked%n.w.n == 0 && p.began == n.w.changes {
		n.w.resting = append(n.w.resting, event{kind: evPull, from: uint8(n.id), to: uint8(n.id), gen: n.life, ref: ref})
		return
	}
	n.w.later(n, event{kind: evPull, ref: ref, at: 2 * n.w.plan.hop()})
}

// serves reports whether the node gives a batch to a peer that asks for it.
func (n *node) serves(to bft.ID, number int) bool {
	if n.r == nil || !n.disk.holds(number) || !n.peers[to].up {
		return false
	}
	hidden := n.w.batches[number].hidden
	return n.liar == nil || !n.liar.mute && (hidden == nil || !hidden[to])
}

// wakePulls continues the resting searches that may succeed now. If number is negative,
// these are all of them.
func (w *world) wakePulls(number int) {
	w.changes++
	keep := w.resting[:0]
	for _, e := range w.resting {
		if number < 0 || w.pulls[e.ref].Digest == w.batches[number].digest {
			w.enqueue(e)
		} else {
			keep = append(keep, e)
		}
	}
	w.resting = keep
}

// receipt tells a client where in the log its value is.
type receipt struct {
	node  bft.ID
	value batch.Name
	block uint64
	index uint64 // among the values of the block
}

// giveReceipts gives receipts to the clients whose batches these blocks have taken. Clients of
// an earlier life of the node do not wait any more.
func (n *node) giveReceipts(blocks []replica.Block) {
	for _, b := range blocks {
		if h := b.Block.Header.Epoch; h > n.disk.height() && n.correct() {
			n.w.fail(Safety, "receipts hold", "node %d gives receipts for block %d, and has %d on disk", n.id, h, n.disk.height())
		}
		for _, t := range chain.Batches(b.Block) {
			number := n.w.numbers[t.Digest]
			if n.waited[number] {
				delete(n.waited, number)
				for i, v := range n.w.batches[number].values {
					r := receipt{n.id, v, b.Block.Header.Epoch, t.Index(i)}
					if t.Skipped(i) {
						var logged bool
						if r.block, r.index, logged = n.m.Place(v); !logged {
							if !slices.ContainsFunc(b.Early, func(e ledger.EarlyValue) bool { return e.Name == v }) {
								n.tellExpired(v)
							}
							continue
						}
					}
					n.w.facts.receipts = append(n.w.facts.receipts, r)
				}
			}
		}
	}
}

// keptReceipts checks that the log has each value where its receipt says.
func (w *world) keptReceipts() {
	for _, r := range w.facts.receipts {
		if r.block > uint64(len(w.facts.log)) {
			w.fail(Safety, "receipts hold", "node %d has given a receipt for block %d, and the log ends at %d", r.node, r.block, len(w.facts.log))
		} else if values := w.facts.log[r.block-1].values; r.index >= uint64(len(values)) || values[r.index] != r.value {
			w.fail(Safety, "receipts hold", "value %s is not at place %d of block %d, where the receipt of node %d says", short(r.value), r.index, r.block, r.node)
		}
	}
}
