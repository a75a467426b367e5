package node

import (
	"bytes"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/replica"
	"abad/internal/wire"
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
		return int(d.faults.count(3)), int(d.intake.held()[3])
	}
	for _, bad := range [][]byte{{wire.BatchMsg}, wire.Frame(wire.BatchMsg, []byte("no batch")), wire.Frame(wire.BatchMsg, data[:len(data)-1]), wire.Frame(wire.BatchMsg, large(t))} {
		before, _ := heard(nil)
		if faults, held := heard(bad); faults != before+1 || held != 0 {
			t.Errorf("%d bytes: %d faults, %d bytes held", len(bad), faults-before, held)
		}
	}
	before, _ := heard(nil)
	d.intake.limit = 0
	if faults, held := heard(raw); faults != before || held != 0 {
		t.Errorf("over the limit: %d faults, %d bytes held", faults-before, held)
	}
	d.intake.limit = 1 << 20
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
	after := func(d time.Duration) int { return len(n.batcher.overdue(small.since.Add(d))) }
	if got := after(reofferAfter / 2); got != 0 {
		t.Errorf("%d are offered again at once", got)
	}
	if got := n.batcher.overdue(small.since.Add(2 * reofferAfter)); len(got) != 1 || got[0] != large.Digest {
		t.Errorf("after %v: %v, want the large one", 2*reofferAfter, got)
	}
	n.batcher.epochOpens(time.Now(), reofferSmallAfter)
	if got := after(3 * reofferSmallAfter); got != 1 {
		t.Errorf("%d are offered again after %v although epochs are slow, want the large one", got, 3*reofferSmallAfter)
	}
	n.batcher.epochOpens(time.Time{}, time.Millisecond/2)
	if got := after(7 * reofferSmallAfter); got != 2 {
		t.Errorf("%d are offered again after %v, want both", got, 7*reofferSmallAfter)
	}
}
