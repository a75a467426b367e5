package sim

import (
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// faults are the crashes, link resets and partitions of a run.
type faults struct {
	queue []disturbance // not begun yet
	ends  []disturbance // begun; step says when they end
	cuts  map[link]bool // links that stay down, also when a node restarts
}

// link is two nodes, the lower one first.
type link [2]bft.ID

func linkOf(a, b bft.ID) link {
	return link{min(a, b), max(a, b)}
}

// tornWait is how many epochs a torn crash waits for its block.
const tornWait = 3

// disturb begins or ends one disturbance that is due. If idle is set, nothing else can
// happen, so it takes the next one early.
func (w *world) disturb(idle bool) bool {
	f := &w.faults
	due := func(x disturbance) bool {
		if x.does == reopens {
			return (idle || x.step <= w.step) && w.keeper() != nil && (!x.torn || w.keeper().disk.height() < uint64(len(w.facts.log)))
		}
		if x.at != replica.EndOpen {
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
	over := func(x disturbance) bool { return idle && !x.away || x.step <= w.step }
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
	case x.does == reopens:
		w.reopen(x.after)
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
	if a == b || w.nodes[a].peers[b].up || w.cuts[linkOf(a, b)] || w.behind(a, b) || w.nodes[a].r == nil || w.nodes[b].r == nil {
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
	n.out.Rewind(to)
	for _, e := range n.spoken {
		n.sendDecision(to, e)
	}
	n.input(ledger.Link{Peer: n.place(to), Up: true})
	n.hearPosition(to, w.nodes[to].position())
	n.unsealSoon()
	n.step()
}

// crash stops a node between two instructions. If it was writing, some of the data may
// have reached the disk: blocks and journal entries in their order, up to some point. Often
// that is right after a block.
func (n *node) crash() {
	n.halt()
	n.unplug()
}

// blackout crashes all correct nodes at the same event, and lets them restart one by one.
func (w *world) blackout(longest int) {
	var up []*node // the others come back when their own time has come
	for _, n := range w.nodes {
		if n.correct() && n.r != nil {
			up = append(up, n)
			n.halt()
		}
	}
	for _, n := range up {
		n.unplug()
		w.stats.Crashes++
		w.faults.ends = append(w.faults.ends, disturbance{step: w.step + 1 + w.dice.below(longest), node: int(n.id), peer: int(n.id)})
	}
}

func (n *node) halt() {
	if n.r == nil {
		return
	}
	if n.writing {
		out := n.ready()
		blocks, entries := len(out.Blocks), len(out.Journal)
		wrote := n.w.dice.below(blocks + entries + 1)
		if blocks > 0 && n.w.dice.flip() {
			wrote = out.Blocks[blocks-1].After + blocks
		}
		if wrote == blocks+entries && n.w.dice.flip() {
			wrote = lastWrite
		}
		n.sync(&out, wrote)
	}
	n.w.noteRejections(n)
	n.r, n.m, n.certs, n.open = nil, nil, nil, nil
	n.life++
	n.writing, n.waking, n.following, n.begun, n.decided, n.leaving = false, false, false, false, false, false
	n.resting, n.packing, n.host.reading = false, false, false
	n.inbox, n.spoken, n.wants, n.unsealer = nil, nil, bft.Hash{}, unsealer{}
	n.emptyOutbox()
	n.w.remark("node %d crashes with %d blocks on disk", n.id, n.disk.height())
}

// unplug ends the links of a node that has crashed.
func (n *node) unplug() {
	for id := range n.peers {
		n.w.disconnect(n.id, bft.ID(id))
	}
}

// restart builds the node again from its disk, as the driver does: blocks, batches,
// journal, and the messages that follow from the journal.
func (n *node) restart() {
	if n.r != nil || n.outside() || n.left {
		return
	}
	n.w.remark("node %d restarts with %d blocks and %d journal entries", n.id, n.disk.height(), len(n.disk.journal))
	n.restore()
	n.release()
	n.unsealSoon()
	n.takePart()
	for id := range n.peers {
		n.w.connect(n.id, bft.ID(id))
	}
}

// restore makes a replica from the disk, up to where it would resume.
func (n *node) restore() {
	n.newReplica()
	n.restoreBlocks()
	n.told, n.compared = 0, 0
	n.tellTime()
	for _, number := range n.disk.pending() {
		n.held(number)
		n.input(n.holdOf(number))
	}
	n.restoreQuestions()
	n.replay()
}

func (n *node) resume() {
	err := n.try(func() error { return n.r.Resume(n.now()) })
	n.sound(err, "resume")
}

func (n *node) restoreBlocks() {
	stored := n.disk.blocks
	err := n.r.RestoreLog(replica.Stored{
		Height: n.disk.height(), Certified: n.disk.certified,
		Block: func(height uint64) (*ledger.Block, error) { return stored[height-1].Block, nil },
		Names: func(b *ledger.Block) ([]batch.Name, error) {
			c := stored[b.Header.Epoch-1]
			return slices.Concat(c.Values, c.Carried), nil
		},
		Restored: func(_ *ledger.Block, misfit error) error { return misfit },
	})
	n.sound(err, "restoring its blocks")
	n.expiry = replica.ExpiryOf(n.m)
	n.disk.certified = max(n.disk.certified, n.m.CertifiedHeight()) // the end of an era proves its blocks
	n.w.sameState(n)
}

// replay repeats the calls in the journal, epoch by epoch.
func (n *node) replay() {
	slices.SortStableFunc(n.disk.journal, func(a, b replica.Record) int { return int(int64(a.Epoch - b.Epoch)) })
	for _, j := range n.disk.journal {
		entry := j.Entry
		entry.Set = slices.Clone(entry.Set) // the ledger keeps what it gets
		if n.w.plan.distrust {
			var err error
			if entry, err = ledger.DecodeEntry(n.era().quorum, entry.Encode()); err != nil {
				n.w.fail(Safety, "a node's own log", "node %d: journal of epoch %d: %v", n.id, j.Epoch, err)
				return
			}
		}
		err := n.try(func() error { return n.r.Replay(n.now(), j.Epoch, entry) })
		n.sound(err, "replay of epoch %d", j.Epoch)
	}
}
