package node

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
	"abad/internal/logsync"
	"abad/internal/pace"
	"abad/internal/replica"
	"abad/ledger"
	"abad/store"
)

// errHave ends a push of a batch that is already here.
var errHave = errors.New("have it")

// intake takes in the batches of peers. It checks them, stores them and tells the driver. If an
// author has too much that is in no block or in none of its headers, the node stops reading from
// it, and flow control makes the author wait.
type intake struct {
	store       *store.Store
	tell        func(context.Context, ledger.In) error
	limit       int64
	noProposals *proposalFilter
	spare       sync.Pool // buffers (*[]byte) for large pushes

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

func newIntake(nodes int, limit int64, s *store.Store, tell func(context.Context, ledger.In) error) *intake {
	return &intake{
		store: s, tell: tell, limit: limit, noProposals: newProposalFilter(),
		arriving: map[arrival]time.Time{}, lastPart: make([]time.Time, nodes), pending: map[bft.Hash]pendingBatch{},
		backlog: make([]int64, nodes), unlisted: make([]pace.Bucket, nodes), pulled: make([]int64, nodes), freed: make(chan struct{}),
	}
}

// push receives one pushed batch.
func (k *intake) push(ctx context.Context, from bft.ID, head []byte, size int64, body io.Reader) error {
	var digest bft.Hash
	if err := digest.UnmarshalBinary(head); err != nil {
		return fmt.Errorf("push: %w", err)
	}
	if size <= 0 || size > batch.MaxSize {
		return fmt.Errorf("push: %w: %d bytes", batch.ErrMalformed, size)
	}
	if err := k.beginPush(ctx, from, size); err != nil {
		return err
	}
	defer k.endPush(from, size)
	if k.has(digest) {
		return errHave
	}
	data := k.buffer(int(size))
	coming := arrival{digest, from}
	defer k.arrived(coming)
	if err := k.read(coming, body, data); err != nil {
		return fmt.Errorf("push of batch %s: %w", digest.Short(), err)
	}
	if k.has(digest) {
		return errHave // it came from another peer, and may even have been in the log and forgotten
	}
	if err := k.accept(ctx, source{id: from}, digest, data); err != nil {
		return err
	}
	if len(data) >= store.LargeBatch {
		k.spare.Put(&data) // it is on disk, and nobody else uses the buffer
	}
	return nil
}

// read fills data and notes the progress.
func (k *intake) read(a arrival, body io.Reader, data []byte) error {
	for step := range slices.Chunk(data, pushStep) {
		k.progressed(a)
		if k.isPending(a.digest) {
			return errHave // another peer was faster, and this one can stop
		}
		if _, err := io.ReadFull(body, step); err != nil {
			return err
		}
	}
	return nil
}

// buffer returns a buffer. Its contents are garbage.
func (k *intake) buffer(size int) []byte {
	if spare, ok := k.spare.Get().(*[]byte); ok && cap(*spare) >= size {
		return (*spare)[:size]
	}
	return make([]byte, size)
}

// accept checks a batch against its digest, stores it and tells the driver.
func (k *intake) accept(ctx context.Context, from source, digest bft.Hash, data []byte) error {
	if err := logsync.CheckDigest(data, digest); err != nil {
		return err
	}
	names, err := batch.Check(data)
	if err != nil {
		return fmt.Errorf("batch %s: %w", digest.Short(), err)
	}
	return k.keep(ctx, from, digest, data, names)
}

// keep takes in a checked batch. The driver writes small batches together with its next messages.
// It hears of a large batch only when that is on disk, because its messages would have to wait for
// the write. After that the caller may reuse data.
func (k *intake) keep(ctx context.Context, from source, digest bft.Hash, data []byte, names []batch.Name) error {
	hold := k.queue(from, digest, data, names)
	if len(data) >= store.LargeBatch {
		if err := hold.stored(); err != nil {
			return err
		}
	}
	// Do this even if the link is lost. If a batch is stored but the ledger does not know it,
	// nobody would fetch it, and it would be missing for ever.
	return k.tell(context.WithoutCancel(ctx), hold)
}

// queue starts to store a checked batch. It returns what the driver must be told.
func (k *intake) queue(from source, digest bft.Hash, data []byte, names []batch.Name) queuedBatch {
	k.noProposals.note(digest, data)
	stored := k.store.QueueBatch(digest, from.id, data)
	k.charge(digest, pendingBatch{source: from, size: int64(len(data))})
	return queuedBatch{replica.Batch{Hold: ledger.Hold{Digest: digest, Author: from.id, Values: names}}, stored}
}

// queuedBatch is a batch on its way to disk. Messages that depend on it wait until it is stored.
type queuedBatch struct {
	replica.Batch
	stored func() error // waits until it is on disk
}

// pushBegins notes that a peer has begun to push a batch. The push may have to wait for others of
// the same peer. The caller must call ended at its end.
func (k *intake) pushBegins(from bft.ID, head []byte) (ended func()) {
	a := arrival{from: from}
	if a.digest.UnmarshalBinary(head) != nil {
		return func() {}
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if _, some := k.arriving[a]; !some {
		k.arriving[a] = time.Time{} // no progress yet
	}
	return func() { k.arrived(a) }
}

func (k *intake) hasBegun(a arrival) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, some := k.arriving[a]
	return some
}

// progressed notes that a peer has sent more of a batch, by push or as an answer. Pushes wait while a peer
// answers. If these answers did not count as progress, each would make this node request what the pushes bring.
func (k *intake) progressed(a arrival) {
	k.mu.Lock()
	defer k.mu.Unlock()
	now := time.Now()
	k.arriving[a], k.lastPart[a.from] = now, now
}

func (k *intake) arrived(a arrival) {
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.arriving, a)
}

// isArriving reports whether some peer is sending this batch and has made progress recently, by the
// timeout for that peer. If the peer has died, the transfer would otherwise end only with the
// connection, many seconds later.
func (k *intake) isArriving(d bft.Hash, timeout func(bft.ID) time.Duration) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	for id := range bft.ID(len(k.backlog)) {
		if at, some := k.arriving[arrival{d, id}]; some && time.Since(at) < timeout(id) {
			return true
		}
	}
	return false
}

// isSending reports whether a peer has sent a part of any batch within the timeout.
func (k *intake) isSending(from bft.ID, timeout time.Duration) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return time.Since(k.lastPart[from]) < timeout
}

// has reports whether the batch is stored, or was in a block that is pruned. A batch that the log
// already has must not come in again: some nodes would list it, and others would not vouch for it.
func (k *intake) has(d bft.Hash) bool {
	if k.isPending(d) {
		return true
	}
	has, err := k.store.HasBatch(d)
	if !has && err == nil {
		has, err = k.store.WasTaken(d)
	}
	return err == nil && has
}

// isPending reports whether the ledger knows the batch and no block has it.
func (k *intake) isPending(d bft.Hash) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, pending := k.pending[d]
	return pending
}
