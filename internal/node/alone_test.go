package node

import (
	"bytes"
	"testing"
	"time"

	"abad/internal/node/mempool"
)

// Nobody has asked for a proof before the peers stop. The node waits for them once, not for each proof.
func TestTheLastNodeProvesAlone(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		var receipts []mempool.Receipt
		tenASecond(c, func(r mempool.Receipt) { receipts = append(receipts, r) })
		var backup bytes.Buffer
		if err := c.nodes[1].Backup(&backup); err != nil {
			t.Fatal(err)
		}
		proveAll := func(who string, n *Node) {
			began, headers := time.Now(), 0
			for _, r := range receipts {
				v, p, err := n.Prove(within(t), r.Block, r.Index)
				if err == nil {
					err = p.Verify(c.key(), v)
				}
				if err != nil {
					t.Fatalf("%s, block %d: %v", who, r.Block, err)
				}
				headers += len(p.Headers)
			}
			if took := time.Since(began); headers == 0 || took > 2*time.Second {
				t.Errorf("%s: %d headers in %v", who, headers, took)
			}
		}
		for i := 1; i < 4; i++ {
			c.kill(i)
		}
		proveAll("the last node", c.nodes[0])
		c.kill(0)
		c.lose(1, backup.Bytes())
		c.start(1)
		proveAll("a restored backup", c.nodes[1])
	})
}
