package node

import (
	"context"
	"testing"

	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/logsync"
)

// Former members may keep their shares of the old key. With these they can certify another past, and a
// member that is faulty can offer it to a new one. But f+1 present members have to sign it, or it has to
// lead to the end of the era.
func TestAnotherPast(t *testing.T) {
	before, c := newCluster(t, 3), newCluster(t, 4)
	past, other := before.forge(logsync.OfferBlocks+40, 10), before.forge(logsync.OfferBlocks+40, 10)
	q, err := bft.NewQuorum(3)
	if err != nil {
		t.Fatal(err)
	}
	for i := range c.confs {
		c.confs[i].Former = []logstore.Former{{Quorum: q, Key: before.confs[0].CoinKey.Group().PublicKey()}}
		if i < 3 {
			c.give(i, past)
		}
	}
	c.reopenAfter(bft.Tip{Height: uint64(len(past.blocks)), Hash: past.blocks[len(past.blocks)-1].Hash()})
	c.startAll()
	c.submitAll(100, 110, 0, 1, 2)
	c.sameLogs(len(past.blocks)+10, 0, 1, 2, 3)
	for name, f := range map[string]*forged{"the log": past, "another past": other} {
		block := logsync.Block{Block: f.blocks[9], Certificate: f.certs[9]}
		for _, i := range []int{1, 3} {
			n := c.nodes[i]
			confirm := func() error { return n.driver.catchUp.copier.Confirm(within(t), 0, block) }
			if f == past {
				onDemand(t, func() (bool, error) { return true, confirm() })
			} else if confirm() == nil {
				t.Errorf("node %d believes in %s", i, name)
			}
			alone := logsync.New(logsync.Config{Rules: n.rules, Keys: n.keys, Source: unsigned{linkSource{peers: n.peers}}, Peers: 4})
			if err := alone.Confirm(within(t), 0, block); (err == nil) != (f == past) {
				t.Errorf("nobody signs, and for node %d %s ends with %v", i, name, err)
			}
		}
	}
}

// unsigned is a source whose members sign nothing.
type unsigned struct{ linkSource }

func (unsigned) Signed(context.Context, uint64, bft.Hash) error { return logstore.ErrUncertified }
