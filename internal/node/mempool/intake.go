package mempool

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logsync"
	"abad/internal/protocol/chain"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/store"
)

// errHave ends a push of a batch that is already here.
var errHave = errors.New("batch already stored")

// intake takes in the batches of peers. It checks them, stores them and tells the driver. If an
// author has too much that is in no block or in none of its headers, the node stops reading from
// it, and flow control makes the author wait.
type intake struct {
	store *store.Store
	tell  func(context.Context, ledger.In) error
	limit int64
	plain *plainBatches
	stamp stamps

	index func(digest bft.Hash, data []byte, values int) // see [logstore.Reader.Arrived]

	sealed *sealedLoad
	budget *budget

	admitting sync.Mutex // held from the look at the room for sealed values until they are charged

	mu       sync.Mutex
	arriving map[arrival]time.Time     // batches on their way, and when the last bytes came
	lastPart []time.Time               // when each peer last sent a part of a batch
	pending  map[bft.Hash]pendingBatch // here, but in no block
	backlog  []int64                   // per author: bytes of pending batches that it pushed
	unlisted []pace.Bucket             // per author: limits what it pushes and does not list
	pulled   []int64                   // per proposer: bytes of pending batches that were pulled for it
	freed    chan struct{}             // closed and replaced when there may be room again
}

// arrival is a batch being received from a peer.
type arrival struct {
	digest bft.Hash
	from   bft.ID
}

// pushStep is how many bytes count as progress. A push that trickles byte by byte does not count as
// arriving.
const pushStep = 16 << 10

func newIntake(nodes int, limit int64, s *store.Store, sealed *sealedLoad, tell func(context.Context, ledger.In) error) *intake {
	return &intake{
		store: s, tell: tell, limit: limit, plain: newPlainBatches(), stamp: stamps{store: s}, sealed: sealed, budget: new(budget),
		index:    func(bft.Hash, []byte, int) {},
		arriving: map[arrival]time.Time{}, lastPart: make([]time.Time, nodes), pending: map[bft.Hash]pendingBatch{},
		backlog: make([]int64, nodes), unlisted: make([]pace.Bucket, nodes), pulled: make([]int64, nodes), freed: make(chan struct{}),
	}
}

// push receives one pushed batch.
func (in *intake) push(ctx context.Context, from bft.ID, head []byte, size int64, body io.Reader) error {
	var digest bft.Hash
	if err := digest.UnmarshalBinary(head); err != nil {
		return fmt.Errorf("push: %w", err)
	}
	if size <= 0 || size > batch.MaxSize {
		return fmt.Errorf("push: %w: %d bytes", batch.ErrMalformed, size)
	}
	if err := in.beginPush(ctx, from, size); err != nil {
		return err
	}
	defer in.endPush(from, size)
	if in.has(digest) {
		return errHave
	}
	if !in.budget.admits(account{id: from}) {
		return errOverdrawn
	}
	data := make([]byte, size)
	coming := arrival{digest, from}
	defer in.arrived(coming)
	if err := in.readPush(coming, body, data); err != nil {
		return fmt.Errorf("push of batch %s: %w", digest.Short(), err)
	}
	if in.has(digest) {
		return errHave // it came from another peer, and may even have been in the log and forgotten
	}
	return in.accept(ctx, account{id: from}, digest, data, false)
}

// readPush fills data and records the progress.
func (in *intake) readPush(a arrival, body io.Reader, data []byte) error {
	for step := range slices.Chunk(data, pushStep) {
		in.progressed(a)
		if in.isPending(a.digest) {
			return errHave // another peer was faster, and this one can stop
		}
		if _, err := io.ReadFull(body, step); err != nil {
			return err
		}
	}
	return nil
}

// accept checks a batch against its digest, stores it and tells the driver. One that a block needs is never refused.
func (in *intake) accept(ctx context.Context, from account, digest bft.Hash, data []byte, needed bool) error {
	if err := logsync.CheckDigest(data, digest); err != nil {
		return err
	}
	names, err := batch.Check(data)
	if err != nil {
		return fmt.Errorf("batch %s: %w", digest.Short(), err)
	}
	return in.deliver(ctx, from, digest, data, names, needed)
}

// deliver takes in a checked batch. The driver writes small batches together with its next messages.
// It hears of a large batch only when that is on disk, because its messages would have to wait for
// the write.
func (in *intake) deliver(ctx context.Context, from account, digest bft.Hash, data []byte, names []batch.Name, needed bool) error {
	hold, err := in.enqueue(from, digest, data, names, needed)
	if err != nil {
		return err
	}
	if len(data) >= store.LargeBatch {
		if err := hold.Stored(); err != nil {
			return err
		}
	}
	// Do this even if the link is lost. If a batch is stored but the ledger does not know it,
	// nobody would fetch it, and it would be missing for ever.
	return in.tell(context.WithoutCancel(ctx), hold)
}

// enqueue starts to store a checked batch. It returns what the driver must be told, [errSealed] or [errOverdrawn]. Then
// the batch is pulled when a header lists it.
func (in *intake) enqueue(from account, digest bft.Hash, data []byte, names []batch.Name, needed bool) (QueuedBatch, error) {
	sealed := countSealed(data)
	if sealed > 0 && !needed {
		in.admitting.Lock()
		defer in.admitting.Unlock()
		if !in.sealed.admits(from, sealed, time.Now()) {
			return QueuedBatch{}, fmt.Errorf("batch %s: %w", digest.Short(), errSealed)
		}
	}
	lent, err := in.budget.take(from, costOf(data), needed)
	if err != nil {
		return QueuedBatch{}, fmt.Errorf("batch %s: %w", digest.Short(), err)
	}
	stale := in.stamp.mayBeForgotten(data) || needed && !in.store.IsPending(digest) && in.has(digest)
	in.plain.examine(digest, data)
	in.index(digest, data, len(names))
	stored := in.store.QueueBatch(digest, from.id, data)
	in.charge(digest, pendingBatch{account: from, size: int64(len(data)), sealed: sealed, stored: stored})
	return QueuedBatch{replica.Batch{Hold: ledger.Hold{Digest: digest, Author: from.id, Values: names, Sealed: sealed, Shelved: lent, Stale: stale}}, stored}, nil
}

// QueuedBatch is a batch on its way to disk. Messages that depend on it wait until it is stored.
type QueuedBatch struct {
	replica.Batch
	Stored func() error // waits until it is on disk
}

// pushBegins records that a peer has begun to push a batch. The push may have to wait for others of
// the same peer. The caller must call ended at its end.
func (in *intake) pushBegins(from bft.ID, head []byte) (ended func()) {
	a := arrival{from: from}
	if a.digest.UnmarshalBinary(head) != nil {
		return func() {}
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	if _, some := in.arriving[a]; !some {
		in.arriving[a] = time.Time{} // no progress yet
	}
	return func() { in.arrived(a) }
}

func (in *intake) hasBegun(a arrival) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	_, some := in.arriving[a]
	return some
}

// progressed records that a peer has sent more of a batch, by push or as an answer. Pushes wait while a peer
// answers. If these answers did not count as progress, each would make this node request what the pushes bring. But nothing
// waits behind a batch of a single step.
func (in *intake) progressed(a arrival) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if !in.arriving[a].IsZero() {
		in.lastPart[a.from] = time.Now()
	}
	in.arriving[a] = time.Now()
}

func (in *intake) arrived(a arrival) {
	in.mu.Lock()
	defer in.mu.Unlock()
	delete(in.arriving, a)
}

// isArriving reports whether some peer is sending this batch and has made progress recently, by the
// timeout for that peer. If the peer has died, the transfer would otherwise end only with the
// connection, many seconds later.
func (in *intake) isArriving(d bft.Hash, timeout func(bft.ID) time.Duration) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	for id := range bft.ID(len(in.backlog)) {
		if at, some := in.arriving[arrival{d, id}]; some && time.Since(at) < timeout(id) {
			return true
		}
	}
	return false
}

// isSending reports whether a peer has sent a part of any batch within the timeout.
func (in *intake) isSending(from bft.ID, timeout time.Duration) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return time.Since(in.lastPart[from]) < timeout
}

// has reports whether the batch is stored, or was in a block that is pruned. A batch that the log
// already has must not come in again: some nodes would list it, and others would not vouch for it.
func (in *intake) has(d bft.Hash) bool {
	if in.isPending(d) {
		return true
	}
	var p chain.Presence
	var err error
	if p.Stored, err = in.store.HasBatch(d); !p.Stored && err == nil {
		p.Taken, err = in.store.WasTaken(d)
	}
	return err == nil && !p.Wanted()
}

// isPending reports whether the ledger knows the batch and no block has it.
func (in *intake) isPending(d bft.Hash) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	_, pending := in.pending[d]
	return pending
}

// isPendingOf reports whether a batch is a pending one of an account.
func (in *intake) isPendingOf(a account, d bft.Hash) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	b, pending := in.pending[d]
	return pending && b.account == a
}

// awaitStored writes a pending batch now. A small one would wait for the driver's next sync.
func (in *intake) awaitStored(d bft.Hash) error {
	in.mu.Lock()
	stored := in.pending[d].stored
	in.mu.Unlock()
	if stored == nil {
		return nil
	}
	return stored()
}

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
	sealed int          // values
	listed bool         // by its author
	stored func() error // waits until it is on disk; nil: it is
}

// charge adds a pending batch to its account. Small batches count as [MaxSmall] bytes,
// because they cost more than their bytes.
func (in *intake) charge(digest bft.Hash, o pendingBatch) {
	o.size = max(o.size, MaxSmall)
	in.mu.Lock()
	defer in.mu.Unlock()
	if _, known := in.pending[digest]; known {
		return
	}
	in.pending[digest] = o
	*in.balance(o.account) += o.size
	in.sealed.add(o.account, o.sealed)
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
func (in *intake) committed(height uint64, digests []bft.Hash, fetched bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for _, d := range digests {
		if o, ok := in.pending[d]; ok {
			if fetched {
				in.markListed(d, o)
			}
			delete(in.pending, d)
			*in.balance(o.account) -= o.size
			in.sealed.place(o.account, o.sealed, height)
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
