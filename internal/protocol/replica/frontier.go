package replica

import "abad/bft"

// Frontier says which blocks a node may have helped to decide. Fresh reads ask for it, see [NoneAfter].
type Frontier struct {
	// Settled is its last block, or a later one that it has joined, or the last epoch of which it does not know what it has said.
	Settled uint64 `cbor:"0,keyasint"`
	// Spoken has for each epoch after that the slots on which it has sent any message. Empty ones at the end are left out.
	Spoken []bft.IDSet `cbor:"1,keyasint,omitempty"`
}

// spoke records a message of this node. A replay of the journal repeats these calls.
func (r *Replica) spoke(epoch uint64, slot bft.ID) {
	if epoch > r.log.Height() {
		slots := r.spoken[epoch]
		slots.Add(slot)
		r.spoken[epoch] = slots
	}
}

// Frontier returns that of this node. Settled is [Forgotten] while the node does not know how long it is silent.
func (r *Replica) Frontier() Frontier {
	f := Frontier{Settled: max(r.log.Joined(), r.log.Muted())}
	for epoch := r.log.Joined() + r.window; epoch > f.Settled; epoch-- {
		if slots, some := r.spoken[epoch]; some {
			if f.Spoken == nil {
				f.Spoken = make([]bft.IDSet, epoch-f.Settled)
			}
			f.Spoken[epoch-f.Settled-1] = slots
		}
	}
	return f
}

// NoneAfter reports whether the frontiers of different nodes prove that no correct node had a block after this height
// when the first of them was taken. They do if the next epoch has a slot on which n-f nodes had said nothing: a block
// takes a decision on every slot, each decision takes the votes of n-f nodes, and two such groups share a correct node.
//
// The last epoch in which a node has voted would not do as its answer. Nodes vote on any header, also in an epoch that too
// few have opened, and on an idle cluster that epoch never ends. But then at most f correct nodes have opened it, nobody gives
// up, and at most f nodes are suspects. That leaves a correct node on whose slot no correct node ever speaks.
func NoneAfter(q bft.Quorum, height uint64, frontiers []Frontier) bool {
	var spoken []bft.IDSet // in the next epoch, by the nodes that are not beyond it
	for _, f := range frontiers {
		switch {
		case f.Settled > height:
		case height-f.Settled < uint64(len(f.Spoken)):
			spoken = append(spoken, f.Spoken[height-f.Settled])
		default:
			spoken = append(spoken, bft.IDSet{})
		}
	}
	for slot := range q.IDs() {
		silent := 0
		for _, slots := range spoken {
			if !slots.Has(slot) {
				silent++
			}
		}
		if silent >= q.Wait() {
			return true
		}
	}
	return false
}
