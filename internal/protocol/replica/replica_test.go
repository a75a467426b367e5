package replica

import (
	"slices"
	"testing"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
	"abad/rbc"
)

var start = time.UnixMilli(1_000_000_000)

// at returns a time after the start.
func at(ms int) time.Time { return start.Add(time.Duration(ms) * time.Millisecond) }

// newReplica returns node 0 of four, with all links up.
func newReplica(t *testing.T, pack func() (Batch, bool)) *Replica {
	t.Helper()
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{Pack: pack, Config: ledger.Config{Quorum: q, Signer: cointest.Signers(4, q.Amplify(), 1)[0]}})
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	for id := range q.IDs() {
		if err := r.Input(start, ledger.Link{Peer: id, Up: true}); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

// own returns a small batch of node 0.
func own(i byte) Batch {
	return Batch{ledger.Hold{Digest: bft.Hash{i}, Values: []batch.Name{{i}}}, []byte{i}}
}

// headersIn returns the batches that the headers among the messages list, by epoch.
func headersIn(t *testing.T, list []bft.Envelope[ledger.Msg]) map[uint64][]bft.Hash {
	t.Helper()
	found := map[uint64][]bft.Hash{}
	for _, e := range list {
		if e.Msg.ACS.RBC.Kind != rbc.Val {
			continue
		}
		h, err := ledger.DecodeHeader(e.Msg.ACS.RBC.Payload)
		if err != nil {
			t.Fatal(err)
		}
		found[e.Msg.Epoch] = h.Batches
	}
	return found
}

// val returns the header of a peer, without batches.
func val(from bft.ID, epoch uint64) ledger.Msg {
	return ledger.Msg{Epoch: epoch, ACS: acs.Msg{Slot: from, RBC: rbc.Msg{Kind: rbc.Val, Payload: ledger.Header{Time: 1}.Encode()}}}
}

// A small batch of this node travels with the header that lists it, after one sync for
// both.
func TestABatchGoesWithItsHeader(t *testing.T) {
	r := newReplica(t, nil)
	r.Hold(at(0), own(1))
	out := r.Ready(at(0))
	if !out.Sync || len(out.Journal) == 0 || len(out.Batches) != 1 || out.Batches[0].Epoch != 1 {
		t.Errorf("%+v", out)
	}
	if listed := headersIn(t, out.Messages)[1]; !slices.Equal(listed, []bft.Hash{{1}}) {
		t.Errorf("the header lists %v", listed)
	}
}

// If no header will follow soon, a small batch is pushed like a large one. The same
// happens if too many bytes would go before a header.
func TestSmallBatchesThatNoHeaderFollows(t *testing.T) {
	for name, c := range map[string]struct {
		change func(r *Replica)
		pushed int
	}{
		"as usual":                   {func(*Replica) {}, 0},
		"much goes with this header": {func(r *Replica) { r.framed = framed{r.last + 1, maxFrames} }, 1},
		"much went with the last":    {func(r *Replica) { r.framed = framed{r.last, maxFrames} }, 0},
		"the window is full":         {func(r *Replica) { r.last = r.window }, 1},
		"the node is silent":         {func(r *Replica) { _ = r.Input(start, ledger.Mute{Until: 100}) }, 1},
	} {
		r := newReplica(t, nil)
		c.change(r)
		r.Hold(start, own(1))
		if out := r.Ready(at(1000)); len(out.Offer) != c.pushed || len(out.Batches) != 1-c.pushed {
			t.Errorf("%s: %d batches are pushed and %d go with a header", name, len(out.Offer), len(out.Batches))
		}
	}
}

// A message that can wait goes with the next one that cannot, or alone after its time.
// Its journal entries are not synced before that either.
func TestMessagesWaitForOthers(t *testing.T) {
	r := newReplica(t, nil)
	say := func(epoch uint64, wait time.Duration) {
		r.synced.journal = append(r.synced.journal, Record{Epoch: epoch})
		r.say(start, bft.Envelope[ledger.Msg]{To: bft.Everyone, Msg: ledger.Msg{Epoch: epoch}}, wait)
	}
	ready := func(ms, messages int, wake time.Time) {
		t.Helper()
		out := r.Ready(at(ms))
		if len(out.Messages) != messages || len(out.Journal) != messages || out.Sync != (messages > 0) || !out.Wake.Equal(wake) {
			t.Errorf("after %d ms: %d messages after %d entries, and %v until the next", ms, len(out.Messages), len(out.Journal), out.Wake.Sub(start))
		}
	}
	say(1, time.Second)
	ready(0, 0, at(1000))
	say(2, 0)
	ready(0, 2, time.Time{})
	say(3, time.Second)
	ready(999, 0, at(1000))
	ready(1000, 1, time.Time{})
}

// The values of clients go into a batch right before an epoch may be opened: after a
// rest, or when a peer has opened the next epoch. A peer can cause this once per epoch.
func TestEpochTakesWaitingValues(t *testing.T) {
	made := 0
	r := newReplica(t, func() (Batch, bool) { made++; return own(byte(made)), true })
	r.pacer.took.add(start, minRest)
	listed := map[uint64][]bft.Hash{}
	ready := func(ms, want int) {
		t.Helper()
		out := r.Ready(at(ms))
		for epoch, list := range headersIn(t, out.Messages) {
			listed[epoch] = list
		}
		if made != want {
			t.Errorf("after %d ms: %d batches, want %d", ms, made, want)
		}
	}
	r.Hold(at(0), own(100)) // opens epoch 1
	ready(0, 0)
	rest := int(minRest / time.Millisecond)
	ready(rest-1, 0)
	ready(rest, 1)
	for from := range bft.ID(3) {
		r.Handle(at(rest+1), from+1, val(from+1, 3).Set())
	}
	ready(rest+1, 2)
	ready(rest+30, 3)
	for epoch, want := range map[uint64]bft.Hash{1: {100}, 2: {1}, 3: {2}} {
		if !slices.Contains(listed[epoch], want) {
			t.Errorf("the header of epoch %d lists %v", epoch, listed[epoch])
		}
	}
}

// A node that does not know how long epochs take opens one after the other. But it does not
// wait for ever for one that no other node needs.
func TestAnEpochThatNobodyNeeds(t *testing.T) {
	r := newReplica(t, nil)
	r.Hold(at(0), own(1)) // opens epoch 1
	for _, ms := range []int{0, 999, 1000} {
		if out := r.Ready(at(ms)); out.Opens.IsZero() != (ms == 1000) || ms < 1000 && (!out.Opens.Equal(at(1000)) || out.Wake.After(at(1000))) {
			t.Errorf("after %d ms: the next opens at %v, and the node wakes at %v", ms, out.Opens, out.Wake)
		}
	}
}

// If n-f nodes have opened an epoch, it ends, however long it takes. More epochs would only make it
// slower. This is how a hundred nodes on two processors start. With fewer, f nodes could make one wait
// for an epoch that no correct node needs.
func TestAnEpochThatAllNeed(t *testing.T) {
	for _, others := range []bft.ID{1, 2} { // of three others
		r := newReplica(t, nil)
		r.Hold(at(0), own(1)) // opens epoch 1
		for from := range others {
			r.Handle(at(500), from+1, val(from+1, 1).Set())
		}
		for _, ms := range []int{999, 20_000} {
			if out := r.Ready(at(ms)); out.Opens.IsZero() != (others == 1 && ms > 1000) {
				t.Errorf("%d others have opened it: after %d ms, another epoch is opened at %v", others, ms, out.Opens)
			}
		}
	}
}

// A block is everywhere if every node says that it has it.
func TestEverywhere(t *testing.T) {
	r := newReplica(t, nil)
	for id, height := range []uint64{0, 3, 4, 5} { // the claim of node 0 about itself does not count
		r.Heard(time.Time{}, bft.ID(id), height)
	}
	if got := r.everywhere(); got != 0 {
		t.Errorf("block %d is everywhere, and this node has none", got)
	}
	for epoch := uint64(1); epoch <= 4; epoch++ {
		block := &ledger.Block{Header: ledger.BlockHeader{Era: 1, Epoch: epoch, Previous: r.log.Hash()}}
		if err := r.Restore(block, nil, true); err != nil {
			t.Fatal(err)
		}
	}
	if got := r.everywhere(); got != 3 {
		t.Errorf("at height 4, and with the others at 3, 4 and 5, block %d is everywhere", got)
	}
}

func TestUnanimous(t *testing.T) {
	for _, c := range []struct {
		slots []acs.Slot
		want  bool
	}{
		{[]acs.Slot{{Accepted: true, Unanimous: true}, {Accepted: true, Unanimous: true}}, true},
		{[]acs.Slot{{Accepted: true, Unanimous: true}, {Accepted: true}}, false},
		{[]acs.Slot{{Accepted: true, Unanimous: true}, {}}, true},
	} {
		if got := unanimous(c.slots); got != c.want {
			t.Errorf("%+v: %v", c.slots, got)
		}
	}
}

// A block needs the votes on disk that have decided it. Here they are all this node's own.
func TestVotesBeforeTheirBlock(t *testing.T) {
	q, err := bft.NewQuorum(1)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{Config: ledger.Config{Quorum: q, Signer: cointest.Signers(1, 1, 1)[0]}})
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	r.Hold(start, own(1))
	out := r.Ready(start)
	if len(out.Blocks) != 1 || out.Blocks[0].After == 0 || out.Blocks[0].After != len(out.Journal) {
		t.Errorf("%d blocks, %d journal entries: %+v", len(out.Blocks), len(out.Journal), out.Blocks)
	}
}

// A process may get no processor for so long that an epoch opens, ends, and the rest is over before the driver
// hears of any of it. The next value must not wait for that epoch.
func TestAnEpochBetweenTwoCallsOfReady(t *testing.T) {
	q, err := bft.NewQuorum(1)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{Config: ledger.Config{Quorum: q, Signer: cointest.Signers(1, 1, 1)[0]}})
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	r.Hold(at(0), own(1))
	if out := r.Ready(at(50)); len(out.Blocks) != 1 || !out.Opens.IsZero() {
		t.Errorf("%d blocks, and the next epoch opens %v after the first", len(out.Blocks), out.Opens.Sub(start))
	}
	r.Hold(at(60), own(2))
	if out := r.Ready(at(60)); len(out.Blocks) != 1 || !out.Opens.Equal(at(60).Add(minRest)) {
		t.Errorf("%d blocks, and the next epoch opens %v after the first", len(out.Blocks), out.Opens.Sub(start))
	}
}

// A node that is behind does not wait for an epoch that the others have finished: the values of its clients
// would wait too.
func TestAnEpochThatOthersHaveFinished(t *testing.T) {
	r := newReplica(t, nil)
	r.Hold(at(0), own(1)) // opens epoch 1
	for from := range bft.ID(3) {
		r.Handle(at(1), from+1, val(from+1, 1).Set())
	}
	for i, from := range []bft.ID{1, 2} {
		r.Heard(time.Time{}, from, 1)
		for _, ms := range []int{999, 1000} {
			if out := r.Ready(at(ms)); out.Opens.IsZero() != (i == 1 && ms == 1000) {
				t.Errorf("%d others have the block: after %d ms, another epoch is opened at %v", i+1, ms, out.Opens)
			}
		}
	}
}

// A node that says nothing stores the batches of its peers all the same. It needs them while it catches up.
func TestSilentNodeStoresBatches(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{Config: ledger.Config{Quorum: q, Signer: cointest.Signers(4, 2, 1)[0]}})
	r.Recall(start, Past{Silent: 100})
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	r.Ready(start)
	b := own(1)
	b.Author = 1
	r.Hold(start, b)
	out := r.Ready(start)
	if out.Sync || out.Wake.IsZero() {
		t.Fatalf("it is synced at once: %v, or never: the next wake is at %v", out.Sync, out.Wake)
	}
	if !r.Ready(out.Wake).Sync {
		t.Error("it is not synced")
	}
}

// decide has the peers say all that epoch 1 needs. The last one has not sent its READY yet, and AUX has decided. It returns that
// READY.
func decide(t *testing.T, r *Replica) (late ledger.Set) {
	t.Helper()
	r.Hold(at(0), own(1))
	for from := range bft.ID(3) {
		r.Handle(at(1), from+1, val(from+1, 1).Set())
	}
	var votes, ready acs.Set
	for _, e := range r.Ready(at(1)).Messages {
		if m := e.Msg.ACS; m.RBC.Kind == rbc.Echo {
			ready = append(ready, acs.Msg{Slot: m.Slot, First: true, RBC: rbc.Msg{Kind: rbc.Ready, Hash: m.RBC.Hash}})
			votes = append(votes, m, ready[len(ready)-1], acs.Msg{Slot: m.Slot, ABA: aba.Msg{Kind: aba.Aux, Values: aba.One}})
		}
	}
	r.stragglers.prompt = promptBlocks
	for from := range bft.ID(2) {
		r.Handle(at(2), from+1, ledger.Set{Epoch: 1, ACS: slices.Clone(votes)})
	}
	if r.log.Height() != 1 {
		t.Fatal("there is no block")
	}
	return ledger.Set{Epoch: 1, ACS: ready}
}

func TestFirstVotesAfterTheirBlock(t *testing.T) {
	r := newReplica(t, nil)
	late := decide(t, r)
	if r.stragglers.lacking != 1 {
		t.Fatal("a block has all first votes, though one node has not voted")
	}
	if r.Handle(at(3), 3, late); r.stragglers.lacking != 0 {
		t.Error("the last first votes do not count")
	}
}

// The position of a new block travels with the next messages. If there are none, it goes alone, before peers
// send their votes for stragglers. It never needs a sync.
func TestPositionTravelsWithVotes(t *testing.T) {
	for _, votes := range []bool{false, true} {
		r := newReplica(t, nil)
		r.Trips([]Trip{{}, {Least: 15 * time.Millisecond}, {Least: 15 * time.Millisecond}, {}})
		decide(t, r)
		r.synced.messages, r.synced.due = nil, time.Time{} // they have left before the block
		if out := r.Ready(at(2)); len(out.Blocks) != 1 || out.Announce || !out.Wake.Equal(at(12)) {
			t.Errorf("%d blocks; the position goes at once: %v, or after %v", len(out.Blocks), out.Announce, out.Wake.Sub(at(2)))
		}
		if votes {
			r.Hold(at(5), own(2))
			r.Ready(at(5))
		}
		if out := r.Ready(at(12)); out.Announce == votes || out.Sync || r.Ready(at(13)).Announce {
			t.Errorf("with votes %v: the position goes alone: %v, after a sync: %v", votes, out.Announce, out.Sync)
		}
	}
}
