package node

import (
	"context"
	"sync/atomic"

	"abad/internal/pace"
	"abad/net"
	"abad/store"
)

// head is how far the log is, for all goroutines. The driver and the writer of certificates move it.
type head struct {
	height    atomic.Uint64   // the last block that is durable
	certified atomic.Uint64   // the last block with a stored certificate, which also proves all earlier blocks
	end       atomic.Uint64   // the last block of the era; 0: the log does not say yet
	logTime   atomic.Uint64   // of the last block
	changed   pace.Broadcast  // signals new durable blocks, certificates and results of decisions
	ended     <-chan struct{} // closed when the driver has ended, and the head moves no more
}

// over reports whether the era has ended: its last block has a certificate.
func (h *head) over() bool {
	end := h.end.Load()
	return end > 0 && h.certified.Load() >= end
}

// position is what this node tells its peers: how many durable blocks and certificates it has.
func (h *head) position(s *store.Store) net.Position {
	return net.Position{Committed: s.Height(), Certified: h.certified.Load()}
}

// waitFor waits until a condition on the store holds, or the driver has ended.
func (h *head) waitFor(ctx context.Context, holds func() bool) error {
	for {
		changed := h.changed.Next()
		if holds() {
			return nil
		}
		select {
		case <-changed:
		case <-h.ended:
			return ErrStopped
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}
