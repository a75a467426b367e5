package client

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"

	"abad/api"
)

// A true proof can be an old one. This file decides how new a page must be: docs/topics.md, "What a reader accepts".

// blockID names a block. A forced restart gives heights out again, in a later era.
type blockID struct{ era, height uint64 }

func (b blockID) before(other blockID) bool {
	return cmp.Or(cmp.Compare(b.era, other.era), cmp.Compare(b.height, other.height)) < 0
}

// provable returns the last block for which a node with this status can be held to prove its topics. A new signature takes other
// members, so any but a healthy member may have only the one that it has stored.
func provable(s Status) uint64 {
	switch {
	case s.Topics == nil:
		return 0
	case s.Node >= 0 && s.Ready && s.Topics.Trouble == "":
		return s.Height
	}
	return s.Topics.Signed
}

// horizon is what the nodes' statuses say about the end of the log.
type horizon struct {
	heard  []standing
	needed int // f+1
}

// survey returns the statuses that came since a mark.
func (c *Client) survey(ctx context.Context, since uint64) horizon {
	h, heard := horizon{needed: 1}, c.census(ctx, anyNode, since)
	for node, r := range heard {
		if r.err == nil && c.belongs(ctx, heard, node) == nil {
			h.heard = append(h.heard, r.standing)
		}
	}
	if len(c.each) > 1 {
		claims, _ := c.reports.claims()
		h.needed = c.weakQuorumBy(claims)
	}
	return h
}

// dropped reports whether a forced restart has dropped a block, on the word of f+1 nodes.
func (h horizon) dropped(b blockID) bool {
	witnesses := 0
	for _, s := range h.heard {
		if b.height > 0 && s.ended.Of(b.height) > b.era {
			witnesses++
		}
	}
	return witnesses > 0 && witnesses >= h.needed
}

// reported returns the highest block that f+1 nodes have reported.
func (h horizon) reported() uint64 {
	var heights []uint64
	for _, s := range h.heard {
		if !h.dropped(blockID{s.era, s.provable}) {
			heights = append(heights, s.provable)
		}
	}
	if slices.Sort(heights); len(heights) < h.needed {
		return 0
	}
	return heights[len(heights)-h.needed]
}

// history is what a client has learned about the topics from earlier calls.
type history struct {
	mu       sync.Mutex
	seen     blockID // the newest that a page has proved
	written  uint64  // the highest block in a receipt, which can be one node's lie
	receipts uint64  // how often written was offered a value
}

func (k *history) see(b blockID) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.seen.before(b) {
		k.seen = b
	}
}

// newest returns the newest block that a page has proved, unless it has been dropped.
func (k *history) newest(h horizon) blockID {
	k.mu.Lock()
	defer k.mu.Unlock()
	if h.dropped(k.seen) {
		k.seen = blockID{}
	}
	return k.seen
}

func (k *history) wrote(receipts []api.TopicReceipt) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, r := range receipts {
		k.written, k.receipts = max(k.written, r.Block), k.receipts+1
	}
}

// floor is how new an answer must be.
type floor struct {
	horizon
	history *history // nil if the client has one node, and so trusts it
	height  uint64
}

// floorOf returns the floor of a read that has begun before the statuses came.
func (c *Client) floorOf(ctx context.Context, h horizon) floor {
	k := &c.history
	f := floor{h, k, max(h.reported(), k.newest(h).height)}
	k.mu.Lock()
	written, receipts := k.written, k.receipts
	if k.mu.Unlock(); written <= f.height {
		return f
	}
	// The linearizable height covers every true receipt, so a false one cannot stop all later reads.
	if end, err := c.Fresh(ctx); err == nil {
		written = min(written, end)
		k.mu.Lock()
		if k.receipts == receipts {
			k.written = written
		}
		k.mu.Unlock()
	}
	f.height = max(f.height, written)
	return f
}

// least returns the oldest block that the next answer may be of.
func (f floor) least() blockID {
	if f.history == nil {
		return blockID{}
	}
	seen := f.history.newest(f.horizon)
	return blockID{seen.era, max(seen.height, f.height)}
}

// admit returns why a proved page of a block will not do, or else remembers the block.
func (f floor) admit(b, least blockID) error {
	switch {
	case b.height < least.height:
		return tooOld(b.height, least.height)
	case b.era < least.era, f.dropped(b):
		return outdated("its answer is as of block %d in era %d, which a forced restart has dropped", b.height, b.era)
	case f.history != nil:
		f.history.see(b)
	}
	return nil
}

func tooOld(height, least uint64) error {
	return outdated("it is behind: its answer is as of block %d, and the log has reached block %d", height, least)
}

func outdated(format string, args ...any) error {
	return &Error{
		Status: http.StatusServiceUnavailable, Code: api.CodeNotFresh, kind: behind, Message: fmt.Sprintf(format, args...),
		Hint: "retry, or list more nodes of the cluster",
	}
}
