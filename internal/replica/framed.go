package replica

import "time"

// maxFrames limits the bytes of batches that are sent before a header, because votes
// wait behind them.
const maxFrames = 64 << 10

// framed counts the bytes of batches that are sent with the header of an epoch.
type framed struct {
	epoch uint64
	bytes int
}

// frame sends a small batch of this node with the next messages, which will most likely
// include the header that lists it. If no header will follow soon, the batch must be
// pushed instead. That is the case if the node is behind, muted, or waits for others.
func (r *Replica) frame(now time.Time, b Batch) {
	next, height := r.last+1, r.log.Height()
	if r.framed.epoch != next {
		r.framed = framed{epoch: next}
	}
	if next <= max(height, r.log.Muted()) || next > height+r.window || r.framed.bytes+len(b.Data) > maxFrames {
		r.ready.Offer = append(r.ready.Offer, b.Digest)
		return
	}
	r.framed.bytes += len(b.Data)
	r.synced.framed = append(r.synced.framed, Framed{next, b.Data})
	r.syncWithin(now, lull)
}
