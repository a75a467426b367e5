package sim

import (
	"slices"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/coin"
)

// Submit gives a node a client's value. The same text is the same value.
func (h *Hand) Submit(id int, text string) {
	h.act(func() {
		n := h.w.nodes[id]
		n.launch(n.newBatch([]batch.Name{h.value(text)}))
		n.step()
	})
}

func (h *Hand) value(text string) batch.Name {
	v, known := h.values[text]
	if !known {
		v = h.w.newValue(h.w.now())
		h.values[text], h.names[v] = v, text
	}
	return v
}

// Vote gives a node its vote in the one-shot decision.
func (h *Hand) Vote(id int, v bool) { h.act(func() { h.w.nodes[id].voteFor(&h.w.questions[0], v) }) }

// SetCut cuts a link, and its frames are lost. Or it heals it, and the nodes repeat what is still needed.
func (h *Hand) SetCut(a, b int, cut bool) {
	h.act(func() {
		if h.w.cuts[linkOf(bft.ID(a), bft.ID(b))] = cut; cut {
			h.w.disconnect(bft.ID(a), bft.ID(b))
		} else {
			h.w.connect(bft.ID(a), bft.ID(b))
		}
	})
}

// Cut reports whether a link is cut.
func (h *Hand) Cut(a, b int) bool { return h.w.cuts[linkOf(bft.ID(a), bft.ID(b))] }

// SetClock stops the clock of a node, so that none of its timers fires, or lets it go on.
func (h *Hand) SetClock(id int, stopped bool) { h.act(func() { h.setClock(id, stopped) }) }

func (h *Hand) setClock(id int, stopped bool) {
	h.stopped[id] = stopped
	h.resume()
}

// SetDisk stalls the disk of a node, which then hears and cannot speak, or lets it write.
func (h *Hand) SetDisk(id int, stalled bool) { h.act(func() { h.setDisk(id, stalled) }) }

func (h *Hand) setDisk(id int, stalled bool) {
	if n := h.w.nodes[id]; n.r != nil && n.writing != stalled {
		n.writing = stalled
		n.step()
		h.resume()
	}
}

// resume puts the events that wait back into the pool. Some may have to wait on.
func (h *Hand) resume() {
	for _, e := range h.waiting {
		h.w.enqueue(e)
	}
	h.waiting = nil
}

// Kill crashes a node. It loses what it has not synced. If written is set, its stalled disk has just written all
// that was due, and none of the messages that waited for that has left.
func (h *Hand) Kill(id int, written bool) {
	h.act(func() {
		n := h.w.nodes[id]
		if written {
			n.ahead += time.Second // beyond every wait for other votes
			out := n.ready()
			n.sync(&out, lastWrite)
			h.book.synced(id)
		}
		h.book.crashed(id)
		n.writing, h.stopped[id] = false, false
		n.crash()
		h.killed(n)
	})
}

// Restart starts a node from its disk.
func (h *Hand) Restart(id int) { h.act(h.w.nodes[id].restart) }

// NodeState is how a node is.
type NodeState struct {
	Faulty, Down, Stopped, Stalled bool
	Behaviour                      string // of a faulty node, if it has one
	Height                         int    // the number of blocks on its disk
	Decided                        aba.Set
}

// Node returns the state of a node.
func (h *Hand) Node(id int) NodeState {
	n := h.w.nodes[id]
	s := NodeState{Faulty: !n.correct(), Down: n.r == nil, Stopped: h.stopped[id], Stalled: n.writing, Height: len(n.disk.blocks)}
	if n.lies() {
		s.Behaviour = n.liar.does[0].name
	}
	for _, v := range []aba.Set{aba.Zero, aba.One} {
		if h.Heard(id, Record{Kind: "DECIDE", Value: v.String()}).Has(n.id) {
			s.Decided = v
		}
	}
	if len(n.disk.results) > 0 {
		s.Decided = aba.Of(n.disk.results[0].Value)
	}
	return s
}

// Block is a block on a node's disk.
type Block struct {
	Hash            string
	In              bft.IDSet // the slots
	Values, Skipped []string  // the second were in its batches, and in the log already
}

// Block returns a block that a node has. The first has height 1.
func (h *Hand) Block(id, height int) Block {
	c := h.w.nodes[id].disk.blocks[height-1]
	b := Block{Hash: c.Block.Hash().Short()}
	for _, slot := range c.Block.Header.Accepted {
		b.In.Add(slot)
	}
	for _, t := range c.Block.Batches {
		for i, v := range h.w.batches[h.w.numbers[t.Digest]].values {
			if t.Skipped(i) {
				b.Skipped = append(b.Skipped, h.names[v])
			} else {
				b.Values = append(b.Values, h.names[v])
			}
		}
	}
	return b
}

// Slots returns the slots of an epoch at a node that is up; nil if it has none.
func (h *Hand) Slots(id int, epoch uint64) []acs.Slot { return h.w.nodes[id].m.Slots(epoch) }

// Heard returns who has sent a node a message. That includes the node itself.
func (h *Hand) Heard(id int, r Record) bft.IDSet {
	r.Node = id
	return h.book.of(r, r.Kind, r.Round, r.Value)
}

// Echoes returns how many ECHOs the nodes wait for.
func (h *Hand) Echoes() int { return h.book.echo }

// Word says what the value of a vote stands for.
func (h *Hand) Word(r Record) string { return h.book.word(r.Epoch, r.Value) }

// Versions returns the headers that anybody has named for a slot, in the order of their first mention.
func (h *Hand) Versions(epoch uint64, slot int) []string { return h.versions[slotOf{epoch, slot}] }

func (h *Hand) noteVersion(r Record) {
	at := slotOf{r.Epoch, r.Slot}
	if (r.Kind == "VAL" || r.Kind == "ECHO" || r.Kind == "READY") && !slices.Contains(h.versions[at], r.Value) {
		h.versions[at] = append(h.versions[at], r.Value)
	}
}

// Coin returns the coin of a round, if the adversary can know it by now. Epoch 0 is the one-shot decision;
// in others the round must be random.
func (h *Hand) Coin(epoch uint64, slot int, round uint32) (v, known bool) {
	if epoch == 0 && !aba.Random(round) {
		return aba.Constant(true, round), true
	}
	e, shares := h.w.latest(), 0
	for id, n := range h.w.nodes {
		if !n.correct() || h.Heard(id, Record{Epoch: epoch, Slot: slot, Kind: "SHARE", Round: round}).Has(n.id) {
			shares++
		}
	}
	if shares < e.quorum.Amplify() && h.flaw != PublicCoin {
		return false, false
	}
	return e.toss(h.coinName(epoch, slot, round)), true
}

func (h *Hand) coinName(epoch uint64, slot int, round uint32) []byte {
	era := bft.Ended(nil).Era()
	if epoch == 0 {
		return coin.DecisionMessage(h.w.cluster, era, h.w.questions[0].name, round)
	}
	return coin.EpochMessage(h.w.cluster, era, epoch, bft.ID(slot), round)
}
