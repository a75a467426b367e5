package node

import (
	"context"

	"abad/bft"
	"abad/internal/logstore"
	"abad/ledger"
	"abad/net"
)

// Over is the end of an era, as a node has it on its disk.
type Over struct {
	Last        bft.Tip
	Header      ledger.BlockHeader // of that block; Next names the next era
	Certificate []byte             // of that block
	Met         bft.IDSet          // the members that this node has heard in this era
}

// Succeed tells the node that the next era can begin, see [ledger.Succeed].
func (n *Node) Succeed(ctx context.Context, next bft.Hash) error {
	return n.driver.tell(ctx, ledger.Succeed{Next: next})
}

// End returns the last block of the era, or 0 while the log does not say when it ends.
func (n *Node) End(ctx context.Context) (last uint64, err error) {
	err = n.driver.do(ctx, func() { last, _ = n.driver.replica.Log().End() })
	return last, err
}

// Transport returns the node's links.
func (n *Node) Transport() *net.Transport { return n.transport }

// AwaitEnd returns when the node has the last block of its era with the certificate, or nil when the
// node stops. It goes on running, and helps the others to the same.
func (n *Node) AwaitEnd(ctx context.Context) (*Over, error) {
	over := new(Over)
	if n.head.waitFor(ctx, n.head.over) != nil || n.driver.do(ctx, func() { over.Met = n.driver.replica.Past().Met }) != nil {
		return nil, nil
	}
	over.Last.Height = n.head.end.Load()
	block, err := logstore.ReadBlock(n.store, over.Last.Height)
	if err != nil {
		return nil, err
	}
	c, err := logstore.ReadCertificate(n.store, over.Last.Height)
	if err != nil {
		return nil, err
	}
	over.Last.Hash, over.Header, over.Certificate = block.Hash(), block.Header, c.Block
	return over, nil
}
