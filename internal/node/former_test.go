package node

import (
	"context"
	"errors"
	"testing"

	"abad/bft"
	"abad/internal/logstore"
	"abad/net"
)

// Former members may keep their shares of the old key. With these they can certify another past, and a
// member that is faulty can offer it to a new one. But f+1 present members have to sign it, or it has to
// lead to the end of the era.
func TestAnotherPast(t *testing.T) {
	before, c := newCluster(t, 3), newCluster(t, 4)
	past, other := before.forge(rangeBlocks+40, 10), before.forge(rangeBlocks+40, 10)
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
		from := &blockRange{from: 0, blocks: []fetchedBlock{{ProvedBlock: ProvedBlock{f.blocks[9], f.certs[9]}}}}
		for _, i := range []int{1, 3} {
			confirm := func() error { return c.nodes[i].driver.follower.confirm(within(t), from) }
			if f == past {
				onDemand(t, func() (bool, error) { return true, confirm() })
			} else if confirm() == nil {
				t.Errorf("node %d believes in %s", i, name)
			}
			follower := c.nodes[i].driver.follower
			signed := follower.signed
			follower.signed = func(context.Context, uint64, bft.Hash) error { return logstore.ErrUncertified }
			if err := confirm(); (err == nil) != (f == past) {
				t.Errorf("nobody signs, and for node %d %s ends with %v", i, name, err)
			}
			if _, known := follower.chain.at(uint64(len(past.blocks))); f == past && !known {
				t.Errorf("node %d does not know the hashes", i)
			}
			follower.signed = signed
		}
	}

	// A peer that is too slow does not keep the node from the others. All get more time in the end.
	f := c.nodes[3].driver.follower
	f.chain, f.chainTime = chain{}, 1
	f.signed = func(context.Context, uint64, bft.Hash) error { return logstore.ErrUncertified }
	if s, err := f.askPeer(within(t), 0, 1, false); !errors.Is(err, net.ErrSlow) {
		t.Errorf("%v, %v", s, err)
	}
	for ctx := within(t); f.askOne(ctx, 1, false) == nil; {
		if ctx.Err() != nil {
			t.Fatal("it never has enough time")
		}
	}
}
