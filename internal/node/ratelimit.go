package node

import (
	"time"

	"abad/internal/pace"
)

const (
	// redundantRate is how many messages without news a peer may send per second. They cost a
	// twentieth of a processor. Correct peers send some too, because votes arrive that are no
	// longer needed: a few thousand per second with 16 nodes at full speed.
	redundantRate = 10_000
	// redundantBurst is how many may come at once. After a reconnect, a peer repeats everything
	// that has no certificate yet.
	redundantBurst = 40_000
	// bytesPerMessage and votesPerMessage are how many bytes, and how many votes in a set, cost as
	// much as one more message, even if some are news. Otherwise a faulty peer could hide thousands
	// of old votes, or megabytes, behind each new vote. Correct peers send a few headers and sets
	// for each epoch, of up to 34 KiB.
	bytesPerMessage = 1 << 10
	votesPerMessage = 32
	// batchCost is how many messages a small batch counts as, even though it is news. Every node
	// writes it to disk, and nodes that lack it have to request it. A correct peer makes one per
	// epoch, about fifty per second.
	batchCost = 50
	// faultCost is how many messages a faulty one counts as.
	faultCost = 1000
	// maxRedundantWait is the longest wait that one frame can cause. So a peer that was repaired is
	// soon heard again.
	maxRedundantWait = 10 * time.Second
)

// chargeRedundant counts a peer's messages without news. It returns how long the node should stop reading from the
// peer.
func chargeRedundant(b *pace.Bucket, messages int, now time.Time) time.Duration {
	b.Add(min(time.Duration(messages)*time.Second/redundantRate, maxRedundantWait), now)
	return b.Delay(redundantBurst*time.Second/redundantRate, now)
}
