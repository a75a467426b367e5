package sim

import (
	"fmt"

	"abad/aba"
	"abad/batch"
	"abad/bft"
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
	w      *world
	epochs []*epochFacts         // by number
	log    []logged              // each block, as the first correct node committed it
	full   uint64                // the last block with headers of 2f+1 nodes
	states map[[2]int]bft.Hash   // digest of the ledger's memory at each height, by era
	values map[batch.Name]uint64 // the block that has it
	taken  map[bft.Hash]uint64   // the block that has the batch
	clock  uint64                // the latest time on the clock of a correct node so far
	owed   map[batch.Name]bool   // whether a correct node took it from a client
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
	time    uint64
	wall    uint64 // the same by the clocks of the nodes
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
	decided  aba.Set
	tosses   []toss // of rounds 3, 7, ...

	rounds uint32
}

func (f *facts) init(w *world) {
	*f = facts{w: w, states: map[[2]int]bft.Hash{}, values: map[batch.Name]uint64{}, taken: map[bft.Hash]uint64{}, owed: map[batch.Name]bool{}, refused: map[batch.Name]uint64{}, shares: map[string]tossed{}, words: map[word]bft.Hash{}, eras: eraFacts{spoken: map[uint64]uint64{}}}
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
}
