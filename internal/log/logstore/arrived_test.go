package logstore

import (
	"testing"

	"abad/batch"
	"abad/bft"
)

// A peer can push batches that no block takes.
func TestArrivedIDsAreBounded(t *testing.T) {
	const values = 4096 - arrivedCost
	b := batch.NewBuilder([16]byte{})
	for range values {
		b.Add(batch.Value{Payload: []byte("v")})
	}
	r, data := NewReader(ReaderConfig{}), b.Bytes()
	for i := range maxArrived/4096 + 1 {
		r.Arrived(bft.Hash{byte(i)}, data, values)
	}
	if _, known := r.arrived.take(bft.Hash{0}); known {
		t.Error("the oldest batch is still there")
	}
	if got, _ := r.arrived.take(bft.Hash{1}); len(got.ids) != values {
		t.Errorf("the next one has %d ids", len(got.ids))
	}
}
