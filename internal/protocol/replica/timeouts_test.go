package replica

import (
	"slices"
	"testing"
	"time"

	"abad/acs"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/rbc"
)

// The wait depends on how long enough slots took, and has a limit.
func TestTimeouts(t *testing.T) {
	for took, want := range map[time.Duration]time.Duration{
		0: 0, 20 * time.Millisecond: timeoutParts * 20 * time.Millisecond, time.Second: maxTimeout,
	} {
		var p timeouts
		now := time.Now()
		p.begin(1, time.Millisecond, took, 0, now)
		p.done(1)
		if at := p.next(now); !at.IsZero() {
			t.Errorf("an epoch that is done has a timeout at %v", at)
		}
		p.begin(2, time.Hour, took, 0, now)
		if got := p.next(now).Sub(now); got != want {
			t.Errorf("enough slots took %v: waits %v, want %v", took, got, want)
		}
	}
	var p timeouts
	now := time.Now()
	p.begin(1, time.Hour, time.Second, 3*maxTimeout, now)
	if got := p.next(now).Sub(now); got != 3*maxTimeout {
		t.Errorf("processors keep epochs waiting for %v: waits %v", 3*maxTimeout, got)
	}
}

// Each timeout ends once. It ends early if there is no header for any missing slot,
// because a node that is down is not worth as long a wait as a slow one. It also ends early
// if the slots with a header are decided in the meantime. An epoch in which all are decided
// needs none.
func TestTimeoutsEnd(t *testing.T) {
	var p timeouts
	now := time.Now()
	for e := range uint64(5) {
		p.begin(e, 5*time.Millisecond, 20*time.Millisecond, 0, now)
	}
	coming := []uint64{1, 3}
	undecided := func(epoch uint64) (missing, seen bft.IDSet) {
		if slices.Contains(coming, epoch) {
			seen.Add(1)
		}
		if epoch != 4 {
			missing.Add(2)
		}
		return missing, seen
	}
	for _, c := range []struct {
		after time.Duration
		want  []uint64
	}{{4 * time.Millisecond, nil}, {5 * time.Millisecond, []uint64{0, 2}}, {6 * time.Millisecond, nil}, {7 * time.Millisecond, []uint64{3}}, {59 * time.Millisecond, nil}, {60 * time.Millisecond, []uint64{1}}, {time.Hour, nil}} {
		if c.after == 7*time.Millisecond {
			coming = coming[:1]
		}
		if got := p.over(now.Add(c.after), undecided); !slices.Equal(got, c.want) {
			t.Errorf("after %v, the timeouts of %v are over, want %v", c.after, got, c.want)
		}
	}
}

// The time that headers take depends on the fastest nodes that are enough. So a faulty
// node cannot make others hold back votes for longer, whenever its header comes.
func TestHowLongHeadersTake(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		after []time.Duration // when the headers of nodes 1 to 3 arrive; node 3 is faulty
		want  time.Duration
		late  time.Duration // of the last one, after enough
	}{
		"all correct":         {[]time.Duration{5, 6, 7}, 6, 1},
		"one just in time":    {[]time.Duration{5, 6, 10}, 6, 4},
		"one never":           {[]time.Duration{5, 6, time.Hour}, 6, 0},
		"one first":           {[]time.Duration{5, 6, 1}, 5, 1},
		"one before the rest": {[]time.Duration{-3, 6, -3}, 0, 6},
	} {
		var h headers
		start := time.Now()
		for e := range uint64(3 * headerEpochs) {
			for at := -10 * time.Nanosecond; at < 20; at++ {
				if at == 0 {
					h.opened(q, e+1, start)
				}
				for i, after := range c.after {
					if at == after {
						h.heard(q, bft.ID(i+1), e+1, start.Add(at), false)
						h.heard(q, bft.ID(i+1), e+1, start.Add(at), false) // the second one must not count
					}
				}
			}
		}
		if h.took.value != c.want || h.late() != c.late {
			t.Errorf("%s: %d ns, and the last one %d later, want %d and %d", name, h.took.value, h.late(), c.want, c.late)
		}
	}
}

// hop is the delay between correct nodes in a [troubled] cluster, in steps. What takes never steps is lost.
const hop, never = 50, 1_000_000

// conduct says how much longer than a hop a message of a faulty node takes.
type conduct func(m sent) int

// sent is a header, a batch, or else votes.
type sent struct {
	epoch         uint64
	to            bft.ID
	header, batch bool
}

func lateBy(steps int, is func(sent) bool) conduct {
	return func(m sent) int {
		if is(m) {
			return steps
		}
		return 0
	}
}

func anything(sent) bool { return true }

// troubled is a cluster whose last f nodes behave in some way.
type troubled struct {
	*lockstep
	conduct conduct
	born    map[bft.Hash]birth
	took    [][]time.Duration // by author: from a batch until its block
}

type birth struct {
	author bft.ID
	at     time.Time
}

func newTroubled(t *testing.T, n int, how conduct) *troubled {
	c := &troubled{lockstep: newLockstepWith(t, n, bft.NewestRules, hop*stepTime), conduct: how, born: map[bft.Hash]birth{}}
	c.later, c.route = map[time.Time][]flight{}, c.steps
	c.onBlock = func(b Block) {
		for _, taken := range b.Block.Batches {
			born := c.born[taken.Digest]
			c.took[born.author] = append(c.took[born.author], c.now.Sub(born.at))
		}
	}
	return c
}

func (c *troubled) steps(f flight) int {
	m := sent{epoch: c.replicas[f.from].last, to: f.to, batch: f.data == nil}
	if m.batch {
		c.born[f.batch.Digest] = birth{f.from, c.now}
	}
	if int(f.from) < c.replicas[0].quorum.Wait() {
		return hop
	}
	if !m.batch {
		set, err := ledger.Decode(f.data)
		c.must(err)
		m.epoch, m.header = set.Epoch, slices.ContainsFunc(set.ACS, func(m acs.Msg) bool { return m.RBC.Kind == rbc.Val })
	}
	return hop + c.conduct(m)
}

// run gives some nodes so many batches each, some steps apart.
func (c *troubled) run(batches, apart int, nodes []*Replica) {
	c.took = make([][]time.Duration, len(c.replicas))
	for range batches {
		for _, r := range nodes {
			c.waiting[r.self] = true
			b, _ := c.pack(r.self)
			r.Hold(c.now, b)
		}
		for range apart {
			c.step()
		}
	}
}

// median returns how long the batches of a node took in the last run.
func (c *troubled) median(node int) time.Duration {
	if len(c.took[node]) == 0 {
		c.tb.Fatalf("no block has a batch of node %d", node)
	}
	slices.Sort(c.took[node])
	return c.took[node][len(c.took[node])/2]
}

// Batches that are so many steps apart keep many epochs open, or one at a time.
const often, seldom = 23, 601

// besideDead is the most that a block may take beside faulty nodes: 1.15 times the four hops that it takes beside dead ones.
const besideDead = 4 * hop * stepTime * 115 / 100

func isHeader(m sent) bool { return m.header }
func isBatch(m sent) bool  { return m.batch }

// toFew gives each header to f correct nodes, too few to accept it and too many to skip it.
func toFew(f bft.ID) conduct {
	return lateBy(never, func(m sent) bool { return m.header && m.to >= f })
}

func TestLaggardsCostNoMoreThanDeadNodes(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		nodes, apart int
		conduct      conduct
	}{
		"late batches":             {4, often, lateBy(8*hop, isBatch)},
		"late batches of two":      {7, often, lateBy(8*hop, isBatch)},
		"late batches in turns":    {4, often, lateBy(8*hop, func(m sent) bool { return m.batch && m.epoch/20%2 == 0 })},
		"every other header":       {4, often, lateBy(6*hop, func(m sent) bool { return m.header && m.epoch%2 == 0 })},
		"one header in 16":         {4, often, lateBy(5*hop, func(m sent) bool { return m.header && m.epoch%16 == 0 })},
		"just before the timeout":  {4, often, lateBy(2*hop-2, isHeader)},
		"while the votes wait":     {4, seldom, lateBy(3*hop, isHeader)},
		"quiet, and just in time":  {4, seldom, lateBy(2*hop-2, anything)},
		"headers for one node":     {4, often, toFew(1)},
		"headers of two for two":   {7, often, toFew(2)},
		"headers for each in turn": {4, often, lateBy(never, func(m sent) bool { return m.header && uint64(m.to) != m.epoch%3 })},
		"twice as far":             {4, often, lateBy(hop-2, anything)},
		"far away":                 {4, often, lateBy(7*hop, anything)},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := newTroubled(t, c.nodes, c.conduct)
			cluster.run(80, c.apart, cluster.replicas)
			cluster.run(50, c.apart, cluster.replicas)
			if got := cluster.median(0); got > besideDead {
				t.Errorf("a batch takes %v, want %v at most", got, besideDead)
			}
			if got := cluster.median(c.nodes - 1); got > 32*hop*stepTime {
				t.Errorf("a laggard's batch takes %v", got)
			}
		})
	}
}

// Blocks have the header of a late node while all clients are there, and if it is only a little late, now and then.
func TestLateNodesThatAreWorthAWait(t *testing.T) {
	for name, c := range map[string]struct {
		idle    int
		conduct conduct
	}{
		"all clients":  {3, lateBy(4*hop, isBatch)},
		"now and then": {0, lateBy(2*hop+5, func(m sent) bool { return m.batch && m.epoch%24 == 0 })},
	} {
		cluster := newTroubled(t, 4, c.conduct)
		cluster.onBlock = func(b Block) {
			if h := b.Block.Header; len(h.Accepted) < 4 {
				t.Fatalf("%s: block %d has the slots %v", name, h.Epoch, h.Accepted)
			}
		}
		cluster.run(150, often, cluster.replicas[c.idle:])
	}
}

func TestLaggardsAreLaterThanTheOthers(t *testing.T) {
	r := newReplica(t, nil)
	r.Hold(start, own(1))
	if r.wasLate(3, 20*lateSlot); !r.laggards().Has(3) {
		t.Error("the only late node is no laggard")
	}
	if r.wasLate(2, 10*lateSlot); r.laggards().Len() > 0 {
		t.Error("there are laggards although more than f nodes are late")
	}
	r.wasLate(3, lateBlocks*lateSlot)
	for epoch := range uint64(5 * lateBlocks) {
		r.lateness.committed(r.quorum, epoch, start)
	}
	if r.laggards().Len() > 0 {
		t.Error("a node stays a laggard although it is no longer late")
	}
}

// reformed returns a cluster in which node 3 behaves well, and is shunned by the first so many nodes.
func reformed(t *testing.T, shunning int) *troubled {
	c := newTroubled(t, 4, lateBy(0, anything))
	c.run(20, often, c.replicas)
	for _, r := range c.replicas[:shunning] {
		r.wasLate(3, lateBlocks*lateSlot)
		r.lateness.spoiled[3] = maxSpoiled
	}
	c.run(20, often, c.replicas)
	return c
}

// Another node dies. If its link does not show that, the next block is overdue first.
func TestAShunnedNodeIsNeeded(t *testing.T) {
	for noticed, most := range map[bool]time.Duration{true: 13 * hop * stepTime, false: 22 * hop * stepTime} {
		c := reformed(t, 3)
		c.route = func(f flight) int {
			if f.from == 2 {
				return never
			}
			return c.steps(f)
		}
		c.run(3, often, c.replicas) // its last messages arrive
		for _, r := range c.replicas {
			c.must(r.Input(c.now, ledger.Link{Peer: 2, Up: !noticed}))
		}
		c.run(120, often, c.replicas) // an overdue block holds up about 50 of them
		if median, longest := c.median(0), slices.Max(c.took[0]); median > besideDead || longest > most {
			t.Errorf("noticed %v: a batch takes %v, and %v at most", noticed, median, longest)
		}
	}
}

// Older releases shun nobody. The others must follow their echoes, or each slot of that node would need two rounds.
func TestNotAllNodesShun(t *testing.T) {
	c := reformed(t, 2)
	if c.run(20, often, c.replicas); c.median(0) > besideDead {
		t.Errorf("a batch takes %v", c.median(0))
	}
}

func TestShunningEndsWithTheTerm(t *testing.T) {
	c := reformed(t, 3)
	if c.run(termBlocks, often, c.replicas); c.median(3) <= besideDead {
		t.Fatal("the node is not shunned")
	}
	if c.run(20, often, c.replicas); c.median(3) > besideDead {
		t.Errorf("in the next term, its batches take %v", c.median(3))
	}
}

func TestHeadersAsideAreBounded(t *testing.T) {
	c := reformed(t, 3)
	r := c.replicas[0]
	last := r.log.Height() + r.window
	want := len(r.lateness.aside) + 1
	for i, epoch := range []uint64{last, last, last + 1} {
		if news := r.Handle(c.now, 3, val(3, epoch).Set()); news != (i == 0) || len(r.lateness.aside) != want {
			t.Errorf("header %d: news %v, and %d are aside, want %d", i, news, len(r.lateness.aside), want)
		}
	}
}
