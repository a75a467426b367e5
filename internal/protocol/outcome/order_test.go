package outcome

import (
	"fmt"
	"slices"
	"testing"

	"abad/bft"
	"abad/ledger"
	"abad/rbc"
)

// listed returns the batches in the first header of node 0, which holds these.
func listed(t *testing.T, held []ledger.Hold) []bft.Hash {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	m := ledger.New(ledger.Config{Quorum: q, Rules: Rules, Signer: keys(2)[0]})
	for _, h := range held {
		if _, err := m.Input(h); err != nil {
			t.Fatal(err)
		}
	}
	step, err := m.Input(ledger.Resume{})
	if err != nil {
		t.Fatal(err)
	}
	more, _ := m.Input(ledger.MayOpen{})
	for _, e := range append(step.Send, more.Send...) {
		if msg := e.Msg.ACS.RBC; msg.Kind == rbc.Val {
			h, err := ledger.DecodeHeader(msg.Payload)
			if err != nil {
				t.Fatal(err)
			}
			return h.Batches
		}
	}
	t.Fatal("node 0 opens no epoch")
	return nil
}

// The header of a faulty node lists as many batches as it may, each with a forged record. A correct node has nine, and only
// its last one has a record. The slots take turns, and the faulty one begins.
func TestTheRecordOfACorrectNodeIsRead(t *testing.T) {
	var held []ledger.Hold
	for i := range byte(9) {
		held = append(held, ledger.Hold{Digest: bft.Hash{i + 1}, Urgent: i == 8})
	}
	turn := slices.Index(listed(t, held), held[8].Digest)
	r, missed := newReader(t), 0
	forged := slices.Repeat([][][]byte{{record(vote("forged", false), 2, 1)}}, ledger.MaxListed)
	for k := range 50 {
		own := [][]byte{record(vote(fmt.Sprint(k), true), 2, 2)}
		if len(r.block(slices.Insert(slices.Clone(forged), turn+1, own)...)) == 0 {
			missed++
		}
	}
	if missed > 0 {
		t.Errorf("%d of 50 blocks do not read their only valid record, which is batch %d of its header", missed, turn)
	}
}
