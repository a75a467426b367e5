package node

import (
	"slices"

	"abad/internal/log/logstore"
	"abad/internal/protocol/outcome"
)

// chooseProtocol is the one place that gives the parts what is in their files legacy*.go. Otherwise they run version 2.
func (n *Node) chooseProtocol() {
	c := n.config
	switch {
	case c.Rules < outcome.Rules:
		n.Mempool.UseLegacy(c.Rules)
		n.Outcomes.UseLegacy(c.hooks.awaitLinks)
	case slices.ContainsFunc(c.Former, func(era logstore.Former) bool { return era.Rules < outcome.Rules }):
		n.Outcomes.UseUpgraded(c.hooks.awaitLinks)
	default:
		return
	}
	n.Attester.UseLegacyNames(c.Rules)
}

// votesAhead reports whether nodes that are behind do so, and can use a [preview].
func (c Config) votesAhead() bool { return c.Rules >= 3 }
