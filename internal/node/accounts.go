package node

import (
	"context"
	"slices"
	"time"

	"abad/bft"
)

const (
	// unlistedRate is how many bytes per second a peer may push without listing them in its own
	// headers. A correct peer lists all its batches, unless it dies.
	unlistedRate = 1 << 20
	// unlistedBurst is how many such bytes may come at once. The header follows a little later,
	// perhaps a second on long, busy links.
	unlistedBurst = 8 << 20
)

// unlistedCost is what pushed bytes that no header lists cost in the bucket of their author.
func unlistedCost(bytes int64) time.Duration {
	return time.Duration(bytes) * time.Second / unlistedRate
}

// source says to whose account a batch is charged. A pushed batch is charged to its author, a
// pulled one to the proposer that lists it. These are separate accounts, because a correct node
// also lists batches of others.
type source struct {
	id     bft.ID
	pulled bool
}

type pendingBatch struct {
	source
	size   int64
	listed bool // by its author
}

// charge adds a pending batch to its source's account. Small batches count as [maxSmall] bytes,
// because they cost more than their bytes.
func (k *intake) charge(digest bft.Hash, o pendingBatch) {
	o.size = max(o.size, maxSmall)
	k.mu.Lock()
	defer k.mu.Unlock()
	if _, known := k.pending[digest]; known {
		return
	}
	k.pending[digest] = o
	*k.account(o.source) += o.size
	if !o.listed && !o.pulled {
		k.unlisted[o.id].Add(unlistedCost(o.size), time.Now())
	}
}

func (k *intake) account(of source) *int64 {
	if of.pulled {
		return &k.pulled[of.id]
	}
	return &k.backlog[of.id]
}

// listed notes that headers of their authors list these batches.
func (k *intake) listed(digests []bft.Hash) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, d := range digests {
		if o, ok := k.pending[d]; ok {
			k.list(d, o)
		}
	}
	k.free()
}

func (k *intake) list(d bft.Hash, o pendingBatch) {
	if !o.listed && !o.pulled {
		k.unlisted[o.id].Add(unlistedCost(-o.size), time.Now())
	}
	o.listed = true
	k.pending[d] = o
}

// committed removes the batches of a block from the accounts. If the block was fetched, this node
// has not seen its headers, so its batches count as listed.
func (k *intake) committed(digests []bft.Hash, fetched bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, d := range digests {
		if o, ok := k.pending[d]; ok {
			if fetched {
				k.list(d, o)
			}
			delete(k.pending, d)
			*k.account(o.source) -= o.size
		}
	}
	k.free()
}

// free wakes those who wait for room.
func (k *intake) free() {
	close(k.freed)
	k.freed = make(chan struct{})
}

// beginPush waits until an author is within its limits. Until endPush, the push counts as unlisted.
func (k *intake) beginPush(ctx context.Context, author bft.ID, size int64) error {
	for {
		k.mu.Lock()
		wait, full, freed := k.unlisted[author].Delay(unlistedCost(unlistedBurst), time.Now()), k.backlog[author] >= k.limit, k.freed
		if wait == 0 && !full {
			k.unlisted[author].Add(unlistedCost(size), time.Now())
			k.mu.Unlock()
			return nil
		}
		k.mu.Unlock()
		if full {
			wait = time.Hour // until a block takes something
		}
		timer := time.NewTimer(wait)
		select {
		case <-freed:
		case <-timer.C:
		case <-ctx.Done():
		}
		timer.Stop()
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
}

// endPush ends what beginPush started. If the batch has arrived, it has been charged by now.
func (k *intake) endPush(author bft.ID, size int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.unlisted[author].Add(unlistedCost(-size), time.Now())
	k.free()
}

// full reports whether an author has too many bytes that are in no block.
func (k *intake) full(author bft.ID) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.backlog[author] >= k.limit
}

// pullsTooMuch reports whether a proposer lists more than a correct one can: so much was pulled for
// it that is in no block.
func (k *intake) pullsTooMuch(proposer bft.ID) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.pulled[proposer] >= k.limit*int64(len(k.pulled))
}

// held is how many bytes of each peer's account are in no block.
func (k *intake) held() []int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	sums := slices.Clone(k.backlog)
	for id, pulled := range k.pulled {
		sums[id] += pulled
	}
	return sums
}
