package node

import (
	"errors"
	"testing"

	"abad/batch"
	"abad/coin"
	"abad/internal/logstore"
	"abad/proof"
)

// Every value in the log has a proof that needs only the public key, even if the block skipped
// duplicates.
func TestProve(t *testing.T) {
	c := newCluster(t, 4)
	c.startAll()
	c.submitAll(0, 100, 0, 1, 2, 3)
	ctx := within(t)
	again, err := c.nodes[2].Submit(ctx, value(7))
	if err != nil {
		t.Fatal(err)
	}
	n := c.nodes[1]
	if err := n.WaitCertificate(ctx, c.nodes[2].Height()); err != nil {
		t.Fatal(err)
	}
	key, err := coin.ParsePublicKey(n.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	for i := range 100 {
		r, err := n.Find(ctx, value(i).ID)
		if err != nil {
			t.Fatal(err)
		}
		if i == 7 && (r.Block != again.Block || r.Index != again.Index) {
			t.Errorf("a repeat has receipt %+v, the log says %+v", again, r)
		}
		var v batch.Value
		p := onDemand(t, func() (p *proof.Proof, err error) {
			v, p, err = n.Prove(ctx, r.Block, r.Index)
			return p, err
		})
		if v.ID != value(i).ID || string(v.Payload) != string(value(i).Payload) {
			t.Errorf("value %d is proved as %q", i, v.Payload)
		}
		if err := p.Verify(key, value(i)); err != nil {
			t.Errorf("value %d: %v", i, err)
		}
	}
	if _, err := n.Find(ctx, value(100).ID); !errors.Is(err, logstore.ErrNotFound) {
		t.Errorf("an unknown value: %v", err)
	}
	if _, _, err := n.Prove(ctx, 1, 1000); !errors.Is(err, logstore.ErrNotFound) {
		t.Errorf("a value beyond the block: %v", err)
	}
	if _, _, err := n.Prove(ctx, n.Height()+1, 0); !errors.Is(err, logstore.ErrNotFound) {
		t.Errorf("a value of a block to come: %v", err)
	}
}
