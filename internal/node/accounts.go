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

// account says to whom a batch is charged. A pushed batch is charged to its author, a
// pulled one to the proposer that lists it. These are separate accounts, because a correct node
// also lists batches of others.
type account struct {
	id     bft.ID
	pulled bool
}

type pendingBatch struct {
	account
	size   int64
	listed bool // by its author
}

// charge adds a pending batch to its account. Small batches count as [maxSmall] bytes,
// because they cost more than their bytes.
func (in *intake) charge(digest bft.Hash, o pendingBatch) {
	o.size = max(o.size, maxSmall)
	in.mu.Lock()
	defer in.mu.Unlock()
	if _, known := in.pending[digest]; known {
		return
	}
	in.pending[digest] = o
	*in.balance(o.account) += o.size
	if !o.listed && !o.pulled {
		in.unlisted[o.id].Add(unlistedCost(o.size), time.Now())
	}
}

func (in *intake) balance(of account) *int64 {
	if of.pulled {
		return &in.pulled[of.id]
	}
	return &in.backlog[of.id]
}

// listed records that headers of their authors list these batches.
func (in *intake) listed(digests []bft.Hash) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for _, d := range digests {
		if o, ok := in.pending[d]; ok {
			in.markListed(d, o)
		}
	}
	in.wakeWaiters()
}

func (in *intake) markListed(d bft.Hash, o pendingBatch) {
	if !o.listed && !o.pulled {
		in.unlisted[o.id].Add(unlistedCost(-o.size), time.Now())
	}
	o.listed = true
	in.pending[d] = o
}

// committed removes the batches of a block from the accounts. If the block was fetched, this node
// has not seen its headers, so its batches count as listed.
func (in *intake) committed(digests []bft.Hash, fetched bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for _, d := range digests {
		if o, ok := in.pending[d]; ok {
			if fetched {
				in.markListed(d, o)
			}
			delete(in.pending, d)
			*in.balance(o.account) -= o.size
		}
	}
	in.wakeWaiters()
}

// wakeWaiters wakes those who wait for room.
func (in *intake) wakeWaiters() {
	close(in.freed)
	in.freed = make(chan struct{})
}

// beginPush waits until an author is within its limits. Until endPush, the push counts as unlisted.
func (in *intake) beginPush(ctx context.Context, author bft.ID, size int64) error {
	for {
		in.mu.Lock()
		wait, full, freed := in.unlisted[author].Delay(unlistedCost(unlistedBurst), time.Now()), in.backlog[author] >= in.limit, in.freed
		if wait == 0 && !full {
			in.unlisted[author].Add(unlistedCost(size), time.Now())
			in.mu.Unlock()
			return nil
		}
		in.mu.Unlock()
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
func (in *intake) endPush(author bft.ID, size int64) {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.unlisted[author].Add(unlistedCost(-size), time.Now())
	in.wakeWaiters()
}

// full reports whether an author has too many bytes that are in no block.
func (in *intake) full(author bft.ID) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.backlog[author] >= in.limit
}

// pullsTooMuch reports whether a proposer lists more than a correct one can: so much was pulled for
// it that is in no block.
func (in *intake) pullsTooMuch(proposer bft.ID) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.pulled[proposer] >= in.limit*int64(len(in.pulled))
}

// held is how many bytes of each peer's account are in no block.
func (in *intake) held() []int64 {
	in.mu.Lock()
	defer in.mu.Unlock()
	sums := slices.Clone(in.backlog)
	for id, pulled := range in.pulled {
		sums[id] += pulled
	}
	return sums
}
