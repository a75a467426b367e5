package sim

import (
	"math"
	"slices"
	"time"

	"abad/bft"
	"abad/ledger"
)

// Time moves with the events of a run. Clocks matter because the log forgets: it
// refuses a value that is older than everything it remembers. So if the log's memory is
// small, it still spans several times the difference between clocks.

// start is the time at which a run begins, in Unix milliseconds.
const start = 1_000_000_000

// now returns the true time in Unix milliseconds.
func (w *world) now() uint64 { return start + uint64(w.time/time.Millisecond) }

// advanceTime advances the time for an event, and returns how long its node works on it. If all links
// take equally long, the time becomes that at which the event is due. Otherwise each event takes the same time.
func (w *world) advanceTime(e *event) (worked time.Duration) {
	switch {
	case !w.pool.timed:
		w.time += w.plan.pace
		return w.plan.pace
	case w.cores == nil:
		w.time = max(w.time, e.at)
		return wakeWork
	}
	n, work := w.nodes[e.to], w.cpuTime(e)
	begin := w.cores.run(e.at, work)
	worked = max(0, begin+work-max(e.at, n.working)) // with its wait for a processor
	w.time, n.working = max(w.time, begin), max(n.working, begin+work)
	return worked
}

// wakeBy schedules the node's next hint. The adversary may choose when the node's time
// gets there, because only hints depend on it.
func (n *node) wakeBy(at time.Time) {
	if at.IsZero() || n.waking && !(n.w.pool.timed && at.Before(n.wake)) {
		return
	}
	n.wake, n.waking = at, true
	n.w.later(n, event{kind: evWake, at: max(0, at.Sub(n.now()))})
}

// woken moves the node's time to its next hint, and sometimes beyond.
func (n *node) woken() {
	n.waking = false
	if n.w.pool.timed {
		return
	}
	n.ahead += max(0, n.wake.Sub(n.now()))
	if n.w.dice.oneIn(4) {
		n.ahead += time.Duration(n.w.dice.below(int(time.Second)))
	}
}

// clock returns the time on a node's clock. The clock of a correct node is slightly
// wrong, and that of a faulty node as wrong as the node likes.
func (w *world) clock(n *node) uint64 {
	if n.liar != nil && n.liar.clock != nil {
		return n.liar.clock(w.now())
	}
	now := w.now() + uint64(w.plan.skews[n.id])
	for _, x := range w.plan.drifts {
		if x.nodes[n.id] && w.step >= x.from && w.step < x.until {
			now += uint64(x.by)
		}
	}
	return now
}

// drift makes the clocks of some correct nodes wrong, from one step to another.
type drift struct {
	by          int // in milliseconds; negative: they are slow
	nodes       []bool
	from, until int
}

const (
	minute = 60 * 1000
	hour   = 60 * minute
)

// drawClocks draws the rules of the first era: mostly the newest, which new clusters run. Under rules 1 it lets clocks be
// hours ahead for a while, or up to f of them minutes slow, beside the liars. The oldest rules cannot cope with that.
func (p *plan) drawClocks(d, newest *dice) {
	old, now := bft.Rules(pick(d, 0, 1, 1, 2)), bft.NewestRules
	if p.rules = pick(newest, now, now, now, now, old, old, old, now, now, now); p.rules >= 2 {
		p.drawAnyClocks(newest)
	}
	if p.rules != 1 {
		return
	}
	n, span := p.quorum.All(), p.epochs*epochEvents(p.quorum.All())
	x := drift{nodes: make([]bool, bft.MaxNodes), until: math.MaxInt}
	switch d.below(4) {
	case 0:
		x.by, x.from = (1+d.below(12))*hour, d.below(span/2)
		x.until = x.from + 1 + d.below(span/2)
		all := d.flip()
		for id := range x.nodes {
			x.nodes[id] = all || d.flip()
		}
	case 1:
		x.by = -(1 + d.below(10)) * minute
		for range max(1, p.quorum.Faulty()) {
			x.nodes[d.below(n)] = true
		}
	default:
		return
	}
	p.drifts, p.ahead = []drift{x}, x.by > 0
	p.limits.Values, p.limits.Span = 0, 0 // nobody floods a real log while a clock is wrong
	if n < 4 && p.limits.Blocks > 0 {     // and none forgets values that are a few seconds old, though epochs are so short here
		p.pace = max(p.pace, ledger.MemorySpan*time.Millisecond/time.Duration(p.limits.Blocks))
	}
}

// drawAnyClocks lets any of the clocks be fast or slow for a while, several times, whatever the limits are.
func (p *plan) drawAnyClocks(d *dice) {
	span := p.epochs * epochEvents(p.quorum.All())
	for range d.below(3) {
		x := drift{nodes: make([]bool, bft.MaxNodes), by: pick(d, 3*ledger.MaxSkew, 10*minute, 8*hour, 48*hour) * pick(d, 1, -1), from: d.below(span)}
		x.until = x.from + 1 + d.below(span/2)
		all := d.flip()
		for id := range x.nodes {
			x.nodes[id] = all || d.flip()
		}
		p.drifts = append(p.drifts, x)
	}
	p.anyClocks, p.fast = true, pick(d, 0, 2, 4, 16)
}

// takesEarly reports whether rules 1 can cope with values that seem to be born after it takes them. It remembers
// them until its time has come there. So there must not be too many, and that time must be right.
func (p *plan) takesEarly() bool { return p.rules >= 1 && p.limits.Values == 0 && !p.ahead }

// drawFastIDs lets ids from fast clocks meet a limit of values. Their names are carried on, and take up to half
// of the memory from the others. Rules 1 cannot keep repeats out then, so these are runs without any.
func (p *plan) drawFastIDs(d *dice) {
	repeats := p.retry > 0 || slices.ContainsFunc(p.liars, func(names []string) bool { return slices.Contains(names, thief) })
	if p.rules == 1 && !p.anyClocks && p.fitsBesideCarried(largestBatch) && !repeats {
		p.fast = pick(d, 0, 2, 4, 16)
	}
}

// fitsBesideCarried reports whether a batch of so many values fits into the half of the memory that carried names
// leave. With the real limits every batch does.
func (p *plan) fitsBesideCarried(values int) bool { return p.anyClocks || values <= p.limits.Values/2 }

// largestBatch is how many values a batch has at most, unless it waits for an epoch.
const largestBatch = 4

// setClocks makes the clocks right that are ahead, and all if they were drawn freely.
func (w *world) setClocks() {
	for i, x := range w.plan.drifts {
		if x.by > 0 || w.plan.anyClocks {
			w.plan.drifts[i].until = min(x.until, w.step)
		}
	}
}

// tellTime gives the ledger the time if it has changed.
func (n *node) tellTime() {
	if now := n.w.clock(n); now != n.told {
		n.told = now
		if n.correct() {
			n.w.facts.clock = max(n.w.facts.clock, now)
		}
		n.input(ledger.Clock{Now: now})
	}
}

// stall lets some seconds pass in which the network delivers nothing, so that the headers under way get old.
func (w *world) stall() {
	if w.plan.anyClocks && !w.pool.timed && w.dice.oneIn(8*w.epochEvents()) {
		w.time += 5 * ledger.MaxSkew * time.Millisecond
	}
}

// wrongClock draws the clock of a faulty node: it follows the log, has stopped, is far ahead, or jumps.
func (w *world) wrongClock() func(now uint64) uint64 {
	d := w.dice
	if w.plan.anyClocks && d.flip() { // just far enough behind the last block to say that its time was wrong
		return func(now uint64) uint64 {
			if log := w.facts.log; len(log) > 0 && log[len(log)-1].time > 2*ledger.MaxSkew {
				return log[len(log)-1].time - ledger.MaxSkew - 1
			}
			return now
		}
	}
	switch d.below(3) {
	case 0:
		return func(uint64) uint64 { return 1 }
	case 1:
		return func(uint64) uint64 { return 1<<48 - 1 }
	}
	return func(now uint64) uint64 { return now - now/2 + uint64(d.below(int(now))) }
}
