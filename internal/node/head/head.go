// Package head says how far a node is, for all of its goroutines. It owns the durable and certified heights, the end of the era,
// and the phase: restoring, started, stopped (and perhaps halted), closed. The driver and package signer move the heights, and
// package node the phase. It calls no other part, and has no goroutine.
package head

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/protocol/replica"
	"abad/net"
)

// ErrStopped says that the node is stopping or has failed. A submitted value may still get into the log.
var ErrStopped = errors.New("the node has stopped")

// Head is how far the log and the node are. It is safe for concurrent use.
type Head struct {
	// Changed signals new durable blocks, certificates, results of decisions, links, and the end of voting.
	Changed pace.Broadcast

	height    atomic.Uint64
	claimed   atomic.Uint64 // the height for peers, see [replica.Replica.Claimed]
	joined    atomic.Uint64
	certified atomic.Uint64
	logTime   atomic.Uint64
	end       atomic.Uint64
	next, own atomic.Value  // the era that follows by the log, and the last one that this node is ready for
	wanted    atomic.Uint64 // the last block for whose certificate a reader has waited
	wants     chan struct{} // capacity 1: wanted has grown

	created                  time.Time
	started, stopped, closed chan struct{}
	halted                   atomic.Pointer[error]
	unconfirmed              atomic.Bool
}

// New returns the head of a node that is restoring an empty log.
func New(created time.Time) *Head {
	return &Head{
		wants: make(chan struct{}, 1), created: created,
		started: make(chan struct{}), stopped: make(chan struct{}), closed: make(chan struct{}),
	}
}

// Height returns the last block that is durable.
func (h *Head) Height() uint64 { return h.height.Load() }

// Certified returns the last block with a stored certificate, which also proves all earlier blocks.
func (h *Head) Certified() uint64 { return h.certified.Load() }

// LogTime returns the time of the last block in Unix milliseconds.
func (h *Head) LogTime() uint64 { return h.logTime.Load() }

// EraEnd returns the last block of the era, or 0 while the log does not say.
func (h *Head) EraEnd() uint64 { return h.end.Load() }

// SetHeight records the last durable block and its time.
func (h *Head) SetHeight(height, logTime uint64) {
	h.logTime.Store(logTime)
	h.height.Store(height)
}

// SetCertified records the last stored certificate.
func (h *Head) SetCertified(height uint64) { h.certified.Store(height) }

// SetClaimed records the height that peers are told.
func (h *Head) SetClaimed(height uint64) { h.claimed.Store(height) }

// SetEraEnd records with which block the era ends, and which era follows.
func (h *Head) SetEraEnd(last uint64, next bft.Hash) {
	h.next.Store(next)
	h.end.Store(last)
}

// SetSuccessor records for which next era this node is ready.
func (h *Head) SetSuccessor(next bft.Hash) { h.own.Store(next) }

// Leaving reports whether the era ends, and this node has no part in the next one so far.
func (h *Head) Leaving() bool { return h.EraEnd() > 0 && h.next.Load() != h.own.Load() }

// Over reports whether the era has ended: its last block has a certificate.
func (h *Head) Over() bool {
	return replica.StageOf(h.EraEnd(), h.Height(), h.Certified()) == replica.EndProved
}

// Position is what this node tells its peers: how many durable blocks and certificates it has.
func (h *Head) Position() net.Position {
	at := net.Position{Committed: h.claimed.Load(), Certified: h.Certified()}
	if joined := h.joined.Load(); joined > at.Committed {
		at.Joined = joined
	}
	return at
}

// SetJoined sets the block after which the node votes ahead, see [net.Position].
func (h *Head) SetJoined(height uint64) { h.joined.Store(height) }

// Want asks the driver for a certificate that proves a block.
func (h *Head) Want(height uint64) {
	for old := h.wanted.Load(); old < height; old = h.wanted.Load() {
		if h.wanted.CompareAndSwap(old, height) {
			pace.Wake(h.wants)
		}
	}
}

// Wanted returns the last block for which a certificate is wanted. Wants has a token when that has grown.
func (h *Head) Wanted() uint64         { return h.wanted.Load() }
func (h *Head) Wants() <-chan struct{} { return h.wants }

// Wait waits until a condition on the store holds, or the node is closed.
func (h *Head) Wait(ctx context.Context, holds func() bool) error {
	return h.Changed.WaitOrStop(ctx, h.closed, ErrStopped, holds)
}

// Created returns when the node was opened.
func (h *Head) Created() time.Time { return h.created }

// Start records that the node takes part. A new one does so only after its peers have confirmed that it is new.
func (h *Head) Start() { close(h.started) }

// Stop records that the node no longer takes part.
func (h *Head) Stop() {
	close(h.stopped)
	h.Changed.Signal()
}

// Close records that the node no longer serves readers either.
func (h *Head) Close() { close(h.closed) }

// Started and Stopped return channels that Start and Stop close.
func (h *Head) Started() <-chan struct{} { return h.started }
func (h *Head) Stopped() <-chan struct{} { return h.stopped }

// HasStarted, HasStopped and IsClosed report whether Start, Stop and Close were called.
func (h *Head) HasStarted() bool { return pace.Closed(h.started) }
func (h *Head) HasStopped() bool { return pace.Closed(h.stopped) }
func (h *Head) IsClosed() bool   { return pace.Closed(h.closed) }

// WaitStarted waits until the node takes part.
func (h *Head) WaitStarted(ctx context.Context) error { return h.Await(ctx, h.started) }

// Await waits until a channel is closed, or the node stops taking part.
func (h *Head) Await(ctx context.Context, done <-chan struct{}) error {
	select {
	case <-done:
		return nil
	case <-h.stopped:
		return ErrStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Halt records why the node cannot vote. Halted returns that, or nil.
func (h *Head) Halt(why error) { h.halted.Store(&why) }
func (h *Head) Halted() error {
	if why := h.halted.Load(); why != nil {
		return *why
	}
	return nil
}

// SetUnconfirmed records that the store is a backup which the peers have not confirmed. Such a node is halted, for whatever cause, and
// vouches for nothing. Unconfirmed reports whether it was called.
func (h *Head) SetUnconfirmed()   { h.unconfirmed.Store(true) }
func (h *Head) Unconfirmed() bool { return h.unconfirmed.Load() }
