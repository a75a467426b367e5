package node

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/pace"
	"abad/internal/replica"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// A small batch counts as held when it arrives, and is stored with the next messages. A malformed
// one is the sender's fault. One that has no room is not.
func TestSmallBatches(t *testing.T) {
	n := unstarted(t)
	d := n.driver
	digest, data, _ := someBatch()
	raw := wire.Frame(wire.BatchMsg, data)
	heard := func(raw []byte) (faults, held int) {
		d.handleMessage(3, raw)
		return int(d.peers.faults.count(3)), int(d.mempool.intake.held()[3])
	}
	for _, bad := range [][]byte{{wire.BatchMsg}, wire.Frame(wire.BatchMsg, []byte("no batch")), wire.Frame(wire.BatchMsg, data[:len(data)-1]), wire.Frame(wire.BatchMsg, large(t))} {
		before, _ := heard(nil)
		if faults, held := heard(bad); faults != before+1 || held != 0 {
			t.Errorf("%d bytes: %d faults, %d bytes held", len(bad), faults-before, held)
		}
	}
	before, _ := heard(nil)
	d.mempool.intake.limit = 0
	if faults, held := heard(raw); faults != before || held != 0 {
		t.Errorf("over the limit: %d faults, %d bytes held", faults-before, held)
	}
	d.mempool.intake.limit = 1 << 20
	for range 2 { // the second time it is known
		if faults, held := heard(raw); faults != before || held != maxSmall || len(d.stored) != 1 {
			t.Errorf("%d faults, %d bytes held, %d to be stored", faults-before, held, len(d.stored))
		}
	}
	clear(raw) // the frame's buffer will be reused
	if err := d.persist(replica.Ready{}); err != nil {
		t.Fatal(err)
	}
	if got, err := n.store.Batch(digest); err != nil || !bytes.Equal(got, data) {
		t.Errorf("stored: %x, %v", got, err)
	}
}

// large returns a batch that is too large for a frame.
func large(t *testing.T) []byte {
	t.Helper()
	b := batch.NewBuilder([16]byte{1})
	b.Add(largeValue(1))
	return b.Bytes()
}

func largeValue(i int) batch.Value {
	v := value(i)
	v.Payload = make([]byte, maxSmall)
	return v
}

// A batch that travelled in a frame is not pushed again while epochs take long.
func TestWhenBatchesAreOfferedAgain(t *testing.T) {
	n := unstarted(t)
	small, _ := launchOne(t, n, value(1))
	made, large := launchOne(t, n, largeValue(2))
	made.since = small.since
	after := func(d time.Duration) int { return len(n.Mempool.batcher.overdue(small.since.Add(d))) }
	if got := after(reofferAfter / 2); got != 0 {
		t.Errorf("%d are offered again at once", got)
	}
	if got := n.Mempool.batcher.overdue(small.since.Add(2 * reofferAfter)); len(got) != 1 || got[0] != large.Digest {
		t.Errorf("after %v: %v, want the large one", 2*reofferAfter, got)
	}
	n.Mempool.batcher.epochOpens(time.Now(), reofferSmallAfter)
	if got := after(3 * reofferSmallAfter); got != 1 {
		t.Errorf("%d are offered again after %v although epochs are slow, want the large one", got, 3*reofferSmallAfter)
	}
	n.Mempool.batcher.epochOpens(time.Time{}, time.Millisecond/2)
	if got := after(7 * reofferSmallAfter); got != 2 {
		t.Errorf("%d are offered again after %v, want both", got, 7*reofferSmallAfter)
	}
}

// A peer can repeat itself as much as correct peers do. Beyond that it has to wait, as
// redundantRate says.
func TestMessagesThatTellNothing(t *testing.T) {
	var i pace.Bucket
	now := time.Now()
	for range 5 {
		if wait := chargeRedundant(&i, redundantBurst, now); wait != 0 {
			t.Errorf("what a reconnect brings waits for %v", wait)
		}
		now = now.Add(redundantBurst * time.Second / redundantRate)
	}
	chargeRedundant(&i, redundantBurst, now)
	if wait := chargeRedundant(&i, redundantRate, now); wait != time.Second {
		t.Errorf("a second's worth too much waits for %v", wait)
	}
	if wait := chargeRedundant(&i, 0, now.Add(time.Second)); wait != 0 {
		t.Errorf("after a second it still waits for %v", wait)
	}
}

// The node stops reading for a while from a peer that sends old votes, garbage or many tiny
// batches. An ordinary frame delays nobody.
func TestIdlePeersWait(t *testing.T) {
	header := ledger.Msg{Epoch: 1, ACS: acs.Msg{Slot: 1, RBC: rbc.Msg{Kind: rbc.Val, Payload: ledger.Header{Time: 1}.Encode()}}}.Set()
	vote := wire.Frame(wire.LedgerMsg, header.Encode())
	var tiny [][]byte
	for i := range redundantBurst/batchCost + 100 {
		b := batch.NewBuilder([16]byte{})
		b.Add(batch.Value{ID: batch.ValueID(binary.BigEndian.AppendUint64(make([]byte, 8), uint64(i))), Payload: []byte("x")})
		tiny = append(tiny, wire.Frame(wire.BatchMsg, b.Bytes()))
	}
	var hidden [][]byte // a new vote in each, and a payload for which nobody has asked
	payload := rbc.Msg{Kind: rbc.Found, Payload: make([]byte, rbc.MaxPayload)}
	for i := range redundantBurst*bytesPerMessage/rbc.MaxPayload + 1 {
		set := ledger.Set{Epoch: uint64(1 + i/100), ACS: acs.Set{
			{ABA: aba.Msg{Kind: aba.Aux, Round: uint32(i % 100), Values: aba.One}}, {RBC: payload},
		}}
		hidden = append(hidden, wire.Frame(wire.LedgerMsg, set.Encode()))
	}
	for name, c := range map[string]struct {
		msgs  [][]byte
		waits uint64
	}{
		"a vote":                     {[][]byte{vote}, 0},
		"old votes":                  {slices.Repeat([][]byte{vote}, redundantBurst+100), 1},
		"garbage":                    {slices.Repeat([][]byte{{wire.LedgerMsg, 'x'}}, redundantBurst/faultCost+1), 1},
		"tiny batches":               {tiny, 1},
		"megabytes behind new votes": {hidden, 1},
	} {
		n := unstarted(t)
		n.driver.handleEvent(net.Event{Kind: net.Frame, From: 1, Msgs: c.msgs})
		for id := range bft.ID(4) {
			want := uint64(0)
			if id == 1 {
				want = c.waits
			}
			if got := n.peers.Stats().Peers[id].Control.Delayed; got != want {
				t.Errorf("%s: node %d waits %d times, want %d", name, id, got, want)
			}
		}
	}
}
