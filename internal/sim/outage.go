package sim

import (
	"slices"
	"time"

	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// The adversary "outage" looks for waits that a partition leaves behind. Every message takes the same time, so
// that the waits can be counted in message delays. Clients submit values all the time. Then the nodes are cut into
// two sides, of which neither can decide, until all K epochs are open and for up to a minute more.

const (
	// outageSeeds is N if one seed in N has this adversary.
	outageSeeds = 64
	// maxHealing limits the message delays from the end of a partition until the first receipt. An epoch whose votes
	// were cut off may need a second round, and one with a dead node a timeout before that.
	maxHealing = 16
	// maxAfterwards limits the delays that a value takes once those of the partition are in the log. It is up
	// to 7 with dead nodes, as without a partition.
	maxAfterwards = 8
	// outagePatience is after how many delays a value counts as lost.
	outagePatience = 100_000
)

// drawsOutage reports whether a seed with a mixed adversary gets this one. It has dice of its own, and the others' runs
// stay as they are.
func drawsOutage(o Options, nodes int) bool {
	plain := len(o.Byzantine) == 0 && o.Eras <= 1 && o.Coin == CommonCoin && o.Steps == 0 && o.Epochs == Drawn
	return o.Adversary == Mixed && plain && nodes <= 7 && newDice(o.Seed^0x07a6e).oneIn(outageSeeds)
}

// drawOutage makes the plan. Faulty nodes are dead, unless the options say otherwise.
func (p *plan) drawOutage(o Options, d *dice) {
	p.steady(pick(d, 50*time.Millisecond, 100*time.Millisecond, 150*time.Millisecond))
	p.window, p.rules, p.drifts, p.ahead, p.eras, p.losses = ledger.DefaultEpochs, bft.NewestRules, nil, false, 1, 0
	p.anyClocks = true // of clients
	p.trips = slices.Repeat([]replica.Trip{{Least: 2 * p.hop(), Usual: 2 * p.hop()}}, len(p.liars))
	for id, names := range p.liars {
		if names != nil && len(o.Byzantine) == 0 {
			p.liars[id] = []string{silent}
		}
	}
	p.adversary, p.outages, p.questions = outage, 1+d.below(2), 0
}

// outages is the safety phase of this adversary.
func (w *world) outages() {
	var clients []*node
	lies := false // then only the coin limits how long an epoch takes
	for _, n := range w.nodes {
		if n.correct() {
			clients = append(clients, n)
		} else if slices.Equal(w.plan.liars[n.id], []string{silent}) {
			n.unplug()
		} else {
			lies = true
		}
	}
	w.serve(clients, pick(w.dice, 1, 8, 32))
	for i := 0; i < w.plan.outages && w.failure == nil && len(clients) > 1; i++ {
		first := w.heal(w.cut(clients))
		w.stats.Backlog = max(w.stats.Backlog, first+w.answer(clients))
		after := w.serve(clients, 16)
		w.remark("the first receipt has taken %d message delays, and a new value %d", first, after)
		if w.stats.Outages++; lies {
			continue
		}
		if w.stats.Healing = max(w.stats.Healing, first); first > maxHealing || after > maxAfterwards {
			w.fail(Liveness, "an outage leaves no wait behind", "the first receipt takes %d message delays, and a new value %d; the limits are %d and %d",
				first, after, maxHealing, maxAfterwards)
		}
	}
}

// serve submits a value after each delay, until so many have their receipts. It returns the most delays that one has taken.
func (w *world) serve(clients []*node, values int) (longest int) {
	var numbers []int // of their batches
	done := 0
	w.delaysUntil(func() bool {
		for ; done < len(numbers) && !w.nodes[w.batches[numbers[done]].author].waited[numbers[done]]; done++ {
			longest = max(longest, len(numbers)-done)
		}
		if done < values {
			numbers = append(numbers, w.submitAt(pick(w.dice, clients...)))
		}
		return done >= values
	})
	return longest
}

// answer waits until no client does, and returns how many delays that takes.
func (w *world) answer(clients []*node) int {
	return w.delaysUntil(func() bool { return !slices.ContainsFunc(clients, func(n *node) bool { return len(n.waited) > 0 }) })
}

// cut ends the links between two sides, while epochs are under way, and submits values until each correct node has opened
// all epochs that it can. It returns the links.
func (w *world) cut(clients []*node) (links [][2]bft.ID) {
	for range w.dice.below(6) {
		w.submitAt(pick(w.dice, clients...))
		w.pass(w.plan.hop())
	}
	order := slices.Clone(clients)
	shuffle(w.dice, order)
	most := min(w.plan.quorum.Wait(), len(order)) - 1 // on one side
	left := order[:len(order)-most+w.dice.below(max(1, 2*most-len(order)+1))]
	for _, a := range w.nodes {
		for _, b := range w.nodes[:a.id] {
			if a.peers[b.id].up && (slices.Contains(left, a) != slices.Contains(left, b) || !a.correct() || !b.correct()) {
				links = append(links, [2]bft.ID{a.id, b.id})
				w.disconnect(a.id, b.id)
			}
		}
	}
	hasRoom := func(n *node) bool { return len(n.m.Open()) < w.plan.window }
	for pause := w.plan.hop(); w.failure == nil && slices.ContainsFunc(clients, hasRoom); pause += pause / 8 {
		if pause > time.Hour {
			w.fail(Liveness, "epochs are opened", "a node whose clients wait opens fewer than %d", w.plan.window)
		}
		for _, n := range clients {
			if hasRoom(n) {
				w.submitAt(n)
			}
		}
		w.pass(pause)
	}
	w.pass(time.Duration(w.dice.below(int(time.Minute))))
	return links
}

// heal brings links up again, and returns how many delays it takes until a client has a receipt.
func (w *world) heal(links [][2]bft.ID) (delays int) {
	receipts := len(w.facts.receipts)
	for _, l := range links {
		w.connect(l[0], l[1])
	}
	return w.delaysUntil(func() bool { return len(w.facts.receipts) > receipts })
}

// delaysUntil lets message delays pass until a condition holds, and returns their number.
func (w *world) delaysUntil(holds func() bool) (delays int) {
	for ; w.failure == nil && !holds(); delays++ {
		if delays == outagePatience {
			w.fail(Liveness, "every value ends in a block", "a client has waited for %d message delays", delays)
		}
		w.pass(w.plan.hop())
	}
	return delays
}

// pass delivers the events that are due within a time.
func (w *world) pass(span time.Duration) {
	end := w.time + span
	for w.failure == nil && len(w.pool.queue) > 0 && w.pool.queue[0].at <= end {
		e, _ := w.pool.take(w.dice)
		w.deliver(e)
	}
	w.time = max(w.time, end)
}
