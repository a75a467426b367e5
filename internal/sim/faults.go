package sim

import (
	"slices"

	"abad/bft"
	"abad/ledger"
)

// faults are the crashes, link resets and partitions of a run.
type faults struct {
	queue []disturbance // not begun yet
	ends  []disturbance // begun; step says when they end
}

// tornWait is how many epochs a torn crash waits for its block.
const tornWait = 3

// disturb begins or ends one disturbance that is due. If idle is set, nothing else can
// happen, so it takes the next one early.
func (w *world) disturb(idle bool) bool {
	f := &w.faults
	due := func(x disturbance) bool {
		if x.at != endOpen {
			return w.reached(x.at)
		}
		return idle || x.step <= w.step && (w.ripe(x) || w.step > x.step+tornWait*w.epochEvents())
	}
	if i := slices.IndexFunc(f.queue, due); i >= 0 {
		x := f.queue[i]
		f.queue = slices.Delete(f.queue, i, i+1)
		w.beginDisturbance(x)
		x.step = w.step + x.after
		f.ends = append(f.ends, x)
		return true
	}
	over := func(x disturbance) bool { return idle || x.step <= w.step }
	if i := slices.IndexFunc(f.ends, over); i >= 0 {
		x := f.ends[i]
		f.ends = slices.Delete(f.ends, i, i+1)
		w.endDisturbance(x)
		return true
	}
	return false
}

// ripe reports whether a crash happens where it does most harm.
func (w *world) ripe(x disturbance) bool {
	n := w.nodes[x.node]
	return !x.torn || x.does == loses && n.leads() || x.does != loses && n.unwritten()
}

func (w *world) beginDisturbance(x disturbance) {
	if x.node != x.peer {
		w.disconnect(bft.ID(x.node), bft.ID(x.peer))
		return
	}
	n := w.nodes[x.node]
	switch {
	case x.does == stopsAll:
		w.blackout(x.after)
	case !n.correct():
	case x.does == saves:
		n.saved = n.disk.clone()
	default:
		w.stats.Crashes++
		n.crash()
		if x.does == loses {
			w.stats.Lost++
			n.lose()
		}
	}
}

func (w *world) endDisturbance(x disturbance) {
	if x.node != x.peer {
		w.connect(bft.ID(x.node), bft.ID(x.peer))
		return
	}
	w.nodes[x.node].restart()
}

// disconnect ends a link. Messages on their way are lost, and both nodes notice.
func (w *world) disconnect(a, b bft.ID) {
	if a == b || !w.nodes[a].peers[b].up && !w.nodes[b].peers[a].up {
		return
	}
	w.gens[int(a)*w.n+int(b)]++
	w.gens[int(b)*w.n+int(a)]++
	w.remark("the link of nodes %d and %d goes down", a, b)
	for _, pair := range [...][2]bft.ID{{a, b}, {b, a}} {
		n := w.nodes[pair[0]]
		n.peers[pair[1]].up, n.peers[pair[1]].noted = false, false
		if n.r != nil {
			n.input(ledger.Link{Peer: n.place(pair[1]), Up: false})
			n.step()
		}
	}
}

// connect begins a link between two nodes that are up. Each node tells the other its
// position, and sends again all retained messages that the other can use.
func (w *world) connect(a, b bft.ID) {
	if a == b || w.nodes[a].peers[b].up || w.behind(a, b) || w.nodes[a].r == nil || w.nodes[b].r == nil {
		return
	}
	w.gens[int(a)*w.n+int(b)]++
	w.gens[int(b)*w.n+int(a)]++
	if w.step > 0 {
		w.remark("the link of nodes %d and %d comes up", a, b)
	}
	w.nodes[a].peers[b].up, w.nodes[b].peers[a].up = true, true
	w.attach(a, b)
	w.attach(b, a)
	w.wakePulls(-1)
}

// attach sets up one side of a new link.
func (w *world) attach(at, to bft.ID) {
	n := w.nodes[at]
	n.out.rewind(to)
	for _, e := range n.spoken {
		n.sendDecision(to, e)
	}
	n.input(ledger.Link{Peer: n.place(to), Up: true})
	n.hearPosition(to, w.nodes[to].position())
	n.step()
}
