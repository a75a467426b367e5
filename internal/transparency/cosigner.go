package transparency

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/base/pace"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

// cosigner is a witness that trusts only its own tree. It has always cosigned the newest one, so a request can succeed
// only for that, or for a larger one. Those wait until the builder has come so far, and are then signed from small to
// large, before the builder's tree. So no signature is of a smaller tree than the one before, and nobody can make another's
// request fail by asking first.
type cosigner struct {
	self     identity
	tiles    *tiles.Mender
	evidence *evidence

	head    newest[head]
	mu      sync.Mutex          // held while signing
	waiting []*claim            // bounded by the API's limit on requests
	early   map[c2sp.Key]*claim // of each member, the smallest that was too large to be compared
}

// head is the last tree that the follower has signed, with both its keys.
type head struct {
	c2sp.Signed
	height uint64 // of its last block
}

// claim is a checkpoint that a member has signed.
type claim struct {
	c2sp.Checkpoint
	by      c2sp.Party
	request []byte
	verdict chan verdict // capacity 1
}

type verdict struct {
	root      tlog.Hash // ours, at the size of the claim
	signature note.Signature
}

// Refusal is the answer to a request that is not cosigned.
type Refusal struct {
	Status int   // of HTTP
	Size   int64 // with 409: that of the last tree that was cosigned
	Err    error
}

func (r *Refusal) Error() string { return r.Err.Error() }

func refusef(status int, format string, args ...any) *Refusal {
	return &Refusal{Status: status, Err: fmt.Errorf(format, args...)}
}

// advance signs a tree that is durable.
func (c *cosigner) advance(tree tlog.Tree, height uint64) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	ours := c.tiles.Reader(tree)
	slices.SortStableFunc(c.waiting, func(a, b *claim) int { return cmp.Compare(a.N, b.N) })
	for len(c.waiting) > 0 && c.waiting[0].N <= tree.N {
		if err := c.judge(c.waiting[0], ours); err != nil {
			return err
		}
		c.waiting = slices.Delete(c.waiting, 0, 1)
	}
	for key, claim := range c.early {
		if claim.N <= tree.N {
			if err := c.examine(claim, ours); err != nil {
				return err
			}
			delete(c.early, key)
		}
	}
	checkpoint := c.self.checkpoint(tree)
	signatures := []note.Signature{c.self.log.Sign(checkpoint), c.self.cosigner.Sign(checkpoint)}
	c.head.set(&head{c2sp.Signed{Checkpoint: checkpoint, Signatures: signatures}, height})
	return nil
}

// judge signs a claim if it has our root. The caller holds mu.
func (c *cosigner) judge(claim *claim, ours *tiles.Reader) (err error) {
	var v verdict
	if v.root, err = ours.Root(claim.N); err != nil {
		return damaged(c.tiles.Dir, err)
	}
	if v.root == claim.Hash {
		v.signature = c.self.cosigner.Sign(claim.Checkpoint)
	}
	claim.verdict <- v
	return nil
}

// answer returns the line of a cosignature.
func (c *cosigner) answer(ctx context.Context, request []byte) ([]byte, error) {
	r, err := c2sp.ParseRequest(request)
	if err != nil {
		return nil, &Refusal{Status: http.StatusBadRequest, Err: err}
	}
	signed, by, err := c.self.policy.OpenLog(r.Note)
	switch {
	case errors.Is(err, c2sp.ErrOrigin):
		return nil, &Refusal{Status: http.StatusNotFound, Err: err}
	case errors.Is(err, c2sp.ErrSignature):
		return nil, &Refusal{Status: http.StatusForbidden, Err: err}
	case err != nil:
		return nil, &Refusal{Status: http.StatusBadRequest, Err: err}
	}
	claim := &claim{Checkpoint: signed.Checkpoint, by: by, request: request, verdict: make(chan verdict, 1)}
	v, refused := c.await(ctx, r, claim)
	if refused != nil {
		return nil, cmp.Or(c.suspect(claim), refused)
	}
	if !c.evidence.compare(claim, v.root) {
		return nil, refusef(http.StatusUnprocessableEntity, "the first %d values have the root %s here", claim.N, v.root)
	}
	return []byte(c2sp.Line(v.signature)), nil
}

func (c *cosigner) await(ctx context.Context, r c2sp.Request, claim *claim) (verdict, error) {
	if err := c.admit(r, claim); err != nil {
		return verdict{}, err
	}
	defer c.withdraw(claim)
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	select {
	case v := <-claim.verdict:
		return v, nil
	case <-ctx.Done():
		return verdict{}, refusef(http.StatusServiceUnavailable, "this follower has %d values, and not yet %d", c.head.get().N, claim.N)
	}
}

// suspect compares a claim that is refused, now or when our tree is as large. A lie is one whatever else is wrong.
func (c *cosigner) suspect(claim *claim) error {
	c.mu.Lock()
	last := c.head.get()
	early := last == nil || last.N < claim.N
	if other := c.early[claim.by.Key]; early && (other == nil || claim.N < other.N) {
		c.early[claim.by.Key] = claim
	}
	c.mu.Unlock()
	if early {
		return nil
	}
	return c.examine(claim, c.tiles.Reader(last.Tree))
}

func (c *cosigner) examine(claim *claim, ours *tiles.Reader) error {
	root, err := ours.Root(claim.N)
	if err != nil {
		return damaged(c.tiles.Dir, err)
	}
	c.evidence.compare(claim, root)
	return nil
}

// admit makes the checks of tlog-witness, in its order. If they pass, the claim gets a verdict once we have its size.
func (c *cosigner) admit(r c2sp.Request, claim *claim) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	last := c.head.get()
	switch {
	case claim.Extension != "": // f+1 cosignatures would seem to vouch for them
		return refusef(http.StatusBadRequest, "checkpoints of this log have no extension lines")
	case r.Old > claim.N:
		return refusef(http.StatusBadRequest, "the old size %d is above the new one, %d", r.Old, claim.N)
	case last == nil:
		return &Refusal{Status: http.StatusServiceUnavailable, Err: ErrStarting}
	case r.Old != last.N:
		return &Refusal{Status: http.StatusConflict, Size: last.N, Err: fmt.Errorf("the last tree that was cosigned has %d values", last.N)}
	case !consistent(r.Hashes, last.Tree, claim.Tree):
		return refusef(http.StatusUnprocessableEntity, "the proof does not lead from the root of %d values here to that of the checkpoint", last.N)
	case claim.N == last.N:
		return c.judge(claim, c.tiles.Reader(last.Tree))
	}
	c.waiting = append(c.waiting, claim)
	return nil
}

func consistent(proof tlog.TreeProof, old, tree tlog.Tree) bool {
	if old.N == 0 {
		return len(proof) == 0 && (tree.N > 0 || tree == old)
	}
	return tlog.CheckTree(proof, tree.N, tree.Hash, old.N, old.Hash) == nil
}

func (c *cosigner) withdraw(gone *claim) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.waiting = slices.DeleteFunc(c.waiting, func(c *claim) bool { return c == gone })
}

// newest is a value that is replaced, and never changed. At first there is none.
type newest[T any] struct {
	value   atomic.Pointer[T]
	changed pace.Broadcast
}

func (n *newest[T]) get() *T { return n.value.Load() }

func (n *newest[T]) set(v *T) {
	n.value.Store(v)
	n.changed.Signal()
}

// wait waits for a value that is good enough.
func (n *newest[T]) wait(ctx context.Context, enough func(*T) bool) (*T, error) {
	var v *T
	if err := n.changed.Wait(ctx, func() bool { v = n.get(); return v != nil && enough(v) }); err != nil {
		return nil, err
	}
	return v, nil
}
