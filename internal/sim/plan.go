package sim

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// plan is everything that the seed draws before the run begins.
type plan struct {
	quorum    bft.Quorum
	window    int // K
	limits    ledger.Limits
	retain    uint64         // number of blocks that keep their batches; 0: all
	pace      time.Duration  // how long an event takes
	trips     []replica.Trip // the nodes' estimates of the round trips to their peers
	skews     []int          // how far the clocks of correct nodes are ahead, in milliseconds
	epochs    int
	steps     int
	adversary string
	coin      string
	liars     [][]string // behaviours per node; nil for a correct node
	liarCount int
	losses    int       // number of correct nodes that lose their disks
	questions int       // number of one-shot decisions
	eras      int       // how many follow each other
	outages   int       // for that adversary
	behind    int       // how many blocks the hosts are behind
	readers   int       // how many nodes have a reader that waits for each certificate
	lagging   bool      // the unsealers of members that stay work only when nothing else can happen
	parting   bool      // members leave if they can, and what they say after the last block is late
	changes   *dice     // for these; other runs stay as they are
	rules     bft.Rules // of the first era
	drifts    []drift
	anyClocks bool // clocks and ids are as wrong as they like, which only rules 2 can cope with
	ahead     bool // some of them let clocks be ahead
	fast      int  // one in so many ids is from a fast clock, although the log has a limit of values; 0: none
	newborn   bool // nodes ask their peers at first whether they are new
	confides  bool // whether one of them is an accomplice

	faces    []bool // the value that the adversary wants each node to see
	turning  bool   // that value also depends on the slot
	leak     int    // one in so many choices ignores the scheduler
	sync     int    // one in so many events of a node waits for a sync; 0: none
	twice    int    // one in so many messages is delivered twice
	lost     int    // one in so many pushes is lost
	join     int    // one in so many messages can arrive together with others; 0: none
	forget   bool   // a sender that has a certificate no longer sends the messages of that epoch
	follow   int    // one in so many runs does not delay catch-up; 0: none
	retry    int    // one in so many values is submitted at another node too
	burst    int    // largest number of batches per new block
	disturb  []disturbance
	distrust bool // journal entries are encoded and decoded at a restart
}

// disturbance is a crash or a link reset at a step.
type disturbance struct {
	step  int
	node  int
	peer  int  // the other end of a link; equal to node in a crash
	after int  // number of steps until it is over
	torn  bool // a crash that waits until the node has a block that is not synced, or if it loses its disk, one that no other node has; a reopening that waits until it gives one up
	away  bool // a crash that lasts although nothing else can happen, so that the node can miss whole eras
	does  mishap
	at    replica.Stage // if set, it happens only where an era ends
}

// mishap is what happens to a node's disk in a disturbance.
type mishap uint8

const (
	crashes  mishap = iota // nothing more
	loses                  // the node crashes and loses its disk
	saves                  // the node makes a backup, and does not crash
	stopsAll               // all nodes lose power at once
	reopens                // and then the log is reopened
)

func (p *plan) faulty(id bft.ID) bool { return p.liars[id] != nil }

// draw makes the plan for options that were checked.
func draw(o Options, d *dice) *plan {
	n, f := drawSize(o, d)
	quorum := must(bft.NewQuorum(n))
	p := &plan{
		quorum: quorum, liarCount: f, liars: make([][]string, n),
		window: pick(d, 1, 2, 3, ledger.DefaultEpochs, ledger.DefaultEpochs, ledger.DefaultEpochs),
		epochs: o.Epochs, steps: o.Steps, adversary: o.Adversary, coin: o.Coin,
		turning: d.flip(), leak: pick(d, 0, 8, 64, 512),
		sync: pick(d, 0, 0, 2, 8), twice: pick(d, 0, 0, 4, 32), lost: pick(d, 0, 0, 2, 5),
		forget: d.flip(), follow: pick(d, 0, 0, 3), retry: pick(d, 0, 3), burst: 1 + d.below(3), distrust: d.oneIn(4),
	}
	if p.epochs == Drawn {
		p.epochs = defaultEpochs(n)
		if n <= 7 && d.oneIn(longSeeds) {
			p.epochs *= 5 + d.below(10)
		}
	}
	p.drawMemory(o, d)
	if p.steps == 0 {
		p.steps = p.epochs * epochEvents(n) * 8
	}
	if p.adversary == Mixed {
		p.adversary = pick(d, slices.DeleteFunc(Adversaries(), func(name string) bool { return name == outage })...)
	}
	for range n {
		p.faces = append(p.faces, d.flip())
	}
	p.questions = pick(d, 0, 0, 0, 1, 3)
	if p.newborn = n > 1 && d.flip(); o.Faulty == Drawn && quorum.Faulty() > 0 && d.oneIn(4) {
		p.losses = 1 + d.below(quorum.Faulty())
		p.liarCount = min(f, quorum.Faulty()-p.losses)
	}
	p.drawLiars(o, d)
	p.drawDisturbances(d)
	p.drawLosses(d)
	if p.adversary == slowest && p.turning {
		away := slices.Index(p.late(), true)
		p.disturb = append(p.disturb, disturbance{step: epochEvents(n), node: away, peer: away, after: p.steps})
	}
	p.join = pick(d, 0, 1, 1, 2)
	p.readers = pick(newDice(o.Seed^0x51a9), 0, 1, n)
	p.drawClocks(newDice(o.Seed^0xc10c), newDice(o.Seed^0xb127))
	if p.changes = newDice(o.Seed ^ 0xe7a5); p.adversary == outage || drawsOutage(o, n) {
		p.drawOutage(o, d)
	} else if p.drawEras(o) > 1 {
		p.questions = pick(p.changes, 0, 1, 3, 6)
		p.window = min(p.window, 4)
		p.steps += p.eras * 2 * p.window * epochEvents(n)
		p.behind = p.changes.below(4 * p.window)
		p.drawJoiners(o)
		p.parting = newDice(o.Seed ^ 0x9a27).flip()
		p.lagging = p.changes.oneIn(3) // not more often: meanwhile all get the last block
		if p.changes.oneIn(3) {
			p.retain = 0 // an empty disk needs the batches of all blocks
			p.disturb = append(p.disturb, disturbance{step: p.changes.below(p.epochs * epochEvents(n)), after: 1 + p.changes.below(epochEvents(n)), torn: !p.changes.oneIn(4), does: reopens})
		}
		if p.rules < 2 && p.changes.flip() { // the next era has to cope with whatever the earlier rules leave behind
			p.drifts, p.ahead = nil, false
			p.drawAnyClocks(p.changes)
		}
	}
	p.drawFastIDs(newDice(o.Seed ^ 0xfa57))
	return p
}

// drawEras draws the number of eras: one in most seeds.
func (p *plan) drawEras(o Options) int {
	if p.eras = max(o.Eras, 1); o.Eras == 0 && p.changes.oneIn(eraSeeds) {
		p.eras = 2 + p.changes.below(3)
	}
	return p.eras
}

// eraSeeds is N if one seed in N has several eras.
const eraSeeds = 12

// drawJoiners draws the nodes that may become members later. Some of them are faulty too, or crash. And
// in place of a faulty member, a correct one may be away for so long that it misses whole eras.
func (p *plan) drawJoiners(o Options) {
	d, n := p.changes, p.quorum.All()
	if away := slices.IndexFunc(p.liars, func(names []string) bool { return names != nil }); away >= 0 && o.Faulty == Drawn && d.flip() {
		p.liars[away] = nil
		p.liarCount--
		p.disturb = append(p.disturb, disturbance{step: d.below(2 * epochEvents(n)), node: away, peer: away, after: p.steps, away: true})
	}
	for range p.eras - 1 {
		if d.flip() {
			p.disturb = append(p.disturb, disturbance{after: 1 + d.below(epochEvents(n)), torn: d.flip(), does: stopsAll, at: pick(d, replica.EndKnown, replica.EndHere, replica.EndHere, replica.EndProved)})
		}
		if at := d.below(n); d.flip() { // a member sleeps through the end
			p.disturb = append(p.disturb, disturbance{node: at, peer: at, after: 2 * p.window * epochEvents(n), at: replica.EndKnown})
		}
	}
	for id := n; id < min(n+2+2*p.quorum.Faulty(), bft.MaxNodes); id++ {
		names := []string(nil)
		if o.Faulty != 0 && d.oneIn(3) {
			if names = o.Byzantine; len(names) == 0 {
				names = p.drawLies(d)
			}
			p.confides = p.confides || slices.Contains(names, accomplice)
		}
		p.liars, p.faces = append(p.liars, names), append(p.faces, d.flip())
		p.skews, p.trips = append(p.skews, d.below(p.skews[0]+1)), append(p.trips, pick(d, p.trips...))
		for range d.below(3) {
			step := d.below(p.steps)
			p.disturb = append(p.disturb, disturbance{step: step, node: id, peer: pick(d, id, id, d.below(n)), after: 1 + d.below(epochEvents(n)), torn: p.sync > 0 && d.flip()})
		}
	}
}

// fails reports whether a node is one of the f that may fail: it is faulty, loses its disk, or is away.
func (p *plan) fails(id bft.ID) bool {
	return p.faulty(id) || slices.ContainsFunc(p.disturb, func(x disturbance) bool {
		return x.node == int(id) && x.node == x.peer && (x.does == loses || x.after >= p.steps)
	})
}

// longSeeds is N if one seed in N has a hundred blocks or more.
const longSeeds = 24

// lives is how often most runs with a short memory go past its limits.
const lives = 4

// drawMemory draws the limits of the log. In two of three seeds they are so small that a run goes past each
// of them again and again.
func (p *plan) drawMemory(o Options, d *dice) {
	n := p.quorum.All()
	apart := pick(d, 0, 100, ledger.MaxSkew/4)
	for range n {
		p.skews = append(p.skews, d.below(apart+1))
	}
	p.pace = pick(d, 10*time.Microsecond, time.Millisecond, 10*time.Millisecond)
	for range n {
		trip := pick(d, 0, time.Millisecond, 300*time.Millisecond)
		p.trips = append(p.trips, replica.Trip{Least: trip, Usual: 2 * trip})
	}
	long := p.epochs >= 2*epochsOfFour // long enough for a restart to leave blocks out, if limits are small
	if !long && d.oneIn(3) {
		return
	}
	p.window = min(p.window, pick(d, 1, 2, 4, ledger.DefaultEpochs))
	beyond := pick(d, 1, 2, 4, 12) // K blocks are always remembered
	p.limits = ledger.Limits{Blocks: p.window + beyond, Values: (p.window + beyond) * pick(d, 0, 0, 1, 4), Span: pick[uint64](d, 1, 1, ledger.MaxSkew), Uncertified: pick(d, 2, 4, 16, 0)}
	if o.Epochs == Drawn && n <= 7 {
		p.epochs = max(p.epochs, min(lives*p.limits.Blocks, 2*epochsOfFour))
	}
	if long {
		p.limits.Uncertified = 4
	}
	p.retain = uint64(pick(d, 0, 1, 2, 4))
	// Otherwise new values would be older than everything that the log remembers.
	p.pace = time.Duration(pick(d, 3, 10)*ledger.MaxSkew) * time.Millisecond / time.Duration(beyond*epochEvents(n)/2)
}

// steady removes all mishaps from the plan, and lets every message take as long as delay.
func (p *plan) steady(delay time.Duration) {
	p.limits, p.retain = ledger.Limits{}, 0
	p.pace = 4 * delay / time.Duration(epochEvents(p.quorum.All()))
	p.leak, p.twice, p.lost, p.retry, p.disturb, p.newborn = 0, 0, 0, 0, nil, false
	p.sync = 1 // messages that are due at the same time share a sync and a frame
	p.join = 1 // and so they arrive together
}

// hop returns the delay of a message if all take equally long: a quarter of an epoch.
func (p *plan) hop() time.Duration { return p.pace * time.Duration(epochEvents(p.quorum.All())/4) }

func drawSize(o Options, d *dice) (n, f int) {
	n, f = o.Nodes, o.Faulty
	if n == Drawn {
		n = pick(d, 1, 4, 4, 4, 4, 4, 4, 4, 4, 5, 6, 7, 7, 7, 10, 13, 16)
		if d.oneIn(3) {
			n = 4
		}
		n = max(n, 3*f+1)
	}
	most := (n - 1) / 3
	if f == Drawn {
		f = most
		if d.oneIn(4) {
			f = d.below(most + 1)
		}
	}
	return n, f
}

// defaultEpochs makes seeds with many nodes about as long as those with few.
func defaultEpochs(n int) int { return max(2, epochsOfFour*4/n) }

const epochsOfFour = 10

// epochEvents is that number for the latest era.
func (w *world) epochEvents() int { return epochEvents(w.latest().quorum.All()) }

// epochEvents is roughly the number of events in an epoch of n nodes.
func epochEvents(n int) int { return 6*n*n*n + 50*n }

func (p *plan) drawLiars(o Options, d *dice) {
	ids := slices.Collect(p.quorum.IDs())
	shuffle(d, ids)
	gang, names := d.flip() || p.splits(), o.Byzantine
	for _, id := range ids[:p.liarCount] {
		if len(o.Byzantine) == 0 && (len(names) == 0 || !gang) {
			names = p.drawLies(d)
		}
		p.liars[id] = names
		p.confides = p.confides || slices.Contains(names, accomplice)
	}
}

// splits reports whether the schedule needs faulty nodes that tell one consistent
// story.
func (p *plan) splits() bool { return p.adversary == split || p.adversary == coinAware }

// drawLies draws one to three behaviours, and adds those that suit the schedule.
func (p *plan) drawLies(d *dice) []string {
	names := Behaviours()
	shuffle(d, names)
	names = names[:1+d.below(3)]
	add := func(name string) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if p.splits() && !d.oneIn(4) || d.oneIn(3) {
		add(twoFaced)
	}
	if p.splits() && d.oneIn(3) {
		add(accomplice)
	}
	if p.limits.Blocks > 0 && d.oneIn(4) {
		add(oldBatches)
	}
	if p.epochs >= 2*epochsOfFour && d.oneIn(3) {
		add(silent) // its slot is out for a long time
	}
	return names
}

// drawDisturbances draws none for every second seed. The other seeds get some crashes,
// possibly of more than f nodes at once, and some link resets.
func (p *plan) drawDisturbances(d *dice) {
	if d.flip() {
		return
	}
	n, span := p.quorum.All(), p.epochs*epochEvents(p.quorum.All())
	for range (1 + d.below(4)) * max(1, p.epochs/20) {
		x := disturbance{step: d.below(span), node: d.below(n), after: 1 + d.below(pick(d, span, min(span, 10*epochEvents(n)))/3)}
		x.peer, x.torn = x.node, p.sync > 0 && d.flip()
		if d.flip() && n > 1 {
			x.peer = (x.node + 1 + d.below(n-1)) % n
		}
		p.disturb = append(p.disturb, x)
	}
	if d.oneIn(3) {
		at := d.below(n)
		p.disturb = append(p.disturb, disturbance{step: d.below(span), node: at, peer: at, after: 1 + d.below(span/8), torn: d.flip(), does: stopsAll})
	}
	if p.splits() || d.oneIn(4) { // nodes crash again and again right after writing a block, and are soon back
		p.sync = 2
		for i := range 12 {
			at := d.below(n)
			p.disturb = append(p.disturb, disturbance{step: i * span / 12, node: at, peer: at, after: 1 + d.below(pick(d, 1, 50)), torn: true})
		}
	}
}

// late returns the f correct nodes that the slowest-f schedule delays. If the plan is
// turning, these are f+1 nodes, only their headers are late, and one of them is down.
// Then blocks have as few slots as possible.
func (p *plan) late() []bool {
	n, left := p.quorum.All(), p.quorum.Faulty()
	if p.turning {
		left++
	}
	late := make([]bool, len(p.liars))
	for i := range n {
		if id := (i + p.steps) % n; left > 0 && !p.faulty(bft.ID(id)) {
			late[id] = true
			left--
		}
	}
	return late
}

// String describes the plan.
func (p *plan) String() string {
	var liars []string
	for id, names := range p.liars {
		if names != nil {
			liars = append(liars, fmt.Sprintf("node %d: %s", id, strings.Join(names, "+")))
		}
	}
	crashed, lost, resets := 0, 0, 0
	for _, x := range p.disturb {
		switch {
		case x.does == loses:
			lost++
		case x.node == x.peer && x.does == crashes:
			crashed++
		case x.node != x.peer:
			resets++
		}
	}
	memory := ""
	if p.limits != (ledger.Limits{}) {
		memory = fmt.Sprintf(" and a memory of %d blocks", p.limits.Blocks)
	}
	for _, x := range p.drifts {
		memory += fmt.Sprintf(", clocks off by %v", time.Duration(x.by)*time.Millisecond)
	}
	return fmt.Sprintf("%d nodes, %d faulty (%s), version %d, K=%d%s, %d epochs, adversary %s, %d crashes, %d lost disks, %d link resets",
		p.quorum.All(), p.liarCount, strings.Join(liars, "; "), p.rules, p.window, memory, p.epochs, p.adversary, crashed, lost, resets)
}

// dice is the only source of randomness in a run.
type dice struct{ src *rand.PCG }

// stream separates the simulator's random numbers from others with the same seed.
const stream = 0x51_6d_75_6c

func newDice(seed uint64) *dice { return &dice{rand.NewPCG(seed, stream)} }

// below returns a number from 0 to n-1. The bias, 2^-64*n, does not matter.
func (d *dice) below(n int) int {
	hi, _ := bits.Mul64(d.src.Uint64(), uint64(n))
	return int(hi)
}

// oneIn returns true with probability 1/n, and never if n is 0.
func (d *dice) oneIn(n int) bool { return n > 0 && d.below(n) == 0 }

func (d *dice) flip() bool { return d.src.Uint64()>>63 == 1 }

// pick returns a random element of the list.
func pick[T any](d *dice, list ...T) T { return list[d.below(len(list))] }

// shuffle puts a list into random order.
func shuffle[T any](d *dice, list []T) {
	for i := len(list) - 1; i > 0; i-- {
		j := d.below(i + 1)
		list[i], list[j] = list[j], list[i]
	}
}

// mix is one step of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014), a bijection.
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
