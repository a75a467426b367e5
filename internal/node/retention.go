package node

import "abad/internal/logstore"

// newPruner makes the pruner of a node. It keeps a block until every node of the roster has reported a certificate for
// it, because otherwise a peer that was away for long could not catch up from here. The operator can turn this off.
func (n *Node) newPruner(d *driver) (*logstore.Pruner, error) {
	c := n.config
	conf := logstore.PrunerConfig{
		Store: n.store, Retain: c.Retain, Log: c.Log, Now: c.hooks.now,
		Unneeded: n.lastUnneeded, RestoreFrom: d.replica.Log().RestoreFrom, Freed: n.budget.refund,
	}
	if len(c.Ended) > 0 {
		conf.Old = c.Ended[0].Height
	}
	return logstore.NewPruner(conf)
}

// lastUnneeded is the last block whose values nobody needs: neither the agreements and the unsealer of this node, nor a
// peer. With PruneAnyway peers do not count.
func (n *Node) lastUnneeded() uint64 {
	if n.config.PruneAnyway {
		return n.agreer.prunable(n.unsealer.Height())
	}
	return n.agreer.prunable(min(n.unsealer.Height(), n.lastCertifiedByAll()))
}

// lastCertifiedByAll is the last block that all other nodes have certified, as far as this node knows.
func (n *Node) lastCertifiedByAll() uint64 {
	least := n.Height()
	for id := range n.peers.others() {
		least = min(least, n.driver.catchUp.positions.of(id).Certified)
	}
	return least
}
