package replica

import (
	"abad/bft"
	"abad/ledger"
)

// Backlogged reports whether the log may forget an id before its turn comes, while so many values wait at a node. That is so if
// the log's memory is crowded, or if more values wait than the node's share: the others may have as many. The node gives no 202 then.
func Backlogged(newer ledger.Newer, waiting int) bool {
	return newer.Crowded || max(waiting, newer.Used) > newer.Share
}

// MaxBatchValues returns the most values that a new batch may have, given the log's memory in values and the largest cluster.
// A batch can outlive its era, and shares shrink as members join. One that exceeds its author's share can expire before its turn.
func MaxBatchValues(memory, maxNodes int) int { return max(1, memory/2/maxNodes) }

// LacksHeaders returns the epoch of the next block if enough nodes have proposed in it, but too few of these headers
// have got their votes. Otherwise it returns 0. Faulty nodes alone cannot open such an epoch.
//
// Under protocol versions 0 to 2, where nobody gives up, one header can hold up an epoch too: if f = 1, a slot with a
// READY may need the echoes of all correct nodes (see acs/frozen.go).
func LacksHeaders(log *ledger.Machine, q bft.Quorum) uint64 {
	next, seen, delivered, needsEchoes := log.Height()+1, 0, 0, false
	for _, slot := range log.Slots(next) {
		if slot.Seen || slot.Delivered {
			seen++
		}
		if slot.Delivered {
			delivered++
		} else if q.Faulty() == 1 && !slot.Decided && slot.Ready.Len() > 0 && slot.GivenUp.Len() == 0 {
			needsEchoes = true
		}
	}
	if seen < q.Wait() || delivered >= q.Wait() && !needsEchoes {
		return 0
	}
	return next
}
