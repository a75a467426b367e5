package node

import (
	"context"
	"slices"
	"sync"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/node/signer"
	"abad/store"
)

const (
	// replicatedMeta has the height of [replicated], for a node that starts alone.
	replicatedMeta = "replicated"
	// replicatedStep is after how many blocks it is stored again. A crash loses less than the least retention.
	replicatedStep = 256
)

// replicated is the last block that n-f members have claimed to have. f+1 of them are correct, and can supply a snapshot to a node
// that lacks it. So no later block is ever pruned: nodes that vote ahead can decide blocks that only one correct node has.
type replicated struct {
	peers peers.Peers
	head  *head.Head
	store *store.Store

	mu      sync.Mutex
	known   uint64
	leaving bft.IDSet // see [Node.SetLeaving]
	stored  uint64    // only run uses it
}

func newReplicated(p peers.Peers, h *head.Head, s *store.Store) (*replicated, error) {
	r := &replicated{peers: p, head: h, store: s}
	_, err := logstore.ReadMeta(s, replicatedMeta, &r.stored)
	r.known = r.stored
	return r, err
}

func (r *replicated) height() uint64 {
	room, _ := r.store.Room()
	r.mu.Lock()
	defer r.mu.Unlock()
	leaving := r.leaving
	if room < store.RoomAmple { // or a faulty member could fill the disk by holding up a change
		leaving = bft.IDSet{}
	}
	r.known = max(r.known, r.claimedWithout(leaving))
	return r.known
}

// claimedWithout returns the last block that n-f members claim to have, not counting some.
func (r *replicated) claimedWithout(some bft.IDSet) uint64 {
	own := r.head.Certified()
	claims := []uint64{own}
	for id := range r.peers.Others() {
		if !some.Has(id) {
			claims = append(claims, min(own, r.peers.Positions.Of(id).Certified))
		}
	}
	if slices.Sort(claims); len(claims) < r.peers.Quorum.Wait() {
		return 0
	}
	return claims[len(claims)-r.peers.Quorum.Wait()]
}

// PrepareToLose returns when n-f members that stay are past all values that this node lacks, and has called [Node.SetLeaving]. So the
// node can bring f+1 correct ones up to date in the next era, and these can supply a snapshot.
func (n *Node) PrepareToLose(ctx context.Context, leaving bft.IDSet) error {
	await := func() error {
		needed := n.Lacking().Last()
		if !n.config.Retain.All() {
			needed = max(needed, n.replicated.height())
		}
		return n.peers.Positions.Changed.Wait(ctx, func() bool {
			return n.replicated.claimedWithout(leaving) >= min(needed, n.head.Certified())
		})
	}
	if err := await(); err != nil { // pruning goes on while a change waits for a dead member
		return err
	}
	n.SetLeaving(leaving)
	return await()
}

// SetLeaving says which members do not count as copies of the log when this node prunes. Once the end of the era is scheduled,
// that cannot be taken back.
func (n *Node) SetLeaving(leaving bft.IDSet) {
	n.replicated.mu.Lock()
	defer n.replicated.mu.Unlock()
	if leaving.Len() > 0 || n.head.EraEnd() == 0 {
		n.replicated.leaving = leaving
	}
}

// run stores the height now and then, and when ctx ends. It does so without a retention too, which a full disk may call for later.
func (r *replicated) run(ctx context.Context) {
	for ended := false; !ended; {
		ended = pace.Sleep(ctx, signer.PrunePause) != nil
		height := r.height()
		due := height >= r.stored+replicatedStep || ended && height > r.stored
		if due && logstore.HasRoom(r.store) && r.store.SetMeta(replicatedMeta, codec.Marshal(height)) == nil {
			r.stored = height
		}
	}
}

// prunerConfig describes the pruner of a node. It waits for peers that are behind, unless the operator has turned that off.
func (n *Node) prunerConfig() logstore.PrunerConfig {
	c := n.config
	conf := logstore.PrunerConfig{
		Retain: c.Retain, Now: c.hooks.now, Freed: func(bytes int64) { n.Mempool.Refund(bytes) },
		RestoreFrom: func(height uint64) uint64 {
			return n.driver.replica.Log().RestoreFrom(min(height, n.head.Certified(), n.transfer.Oldest()))
		},
	}
	if !c.PruneAnyway {
		conf.Fetched = n.lastFetched
	}
	return conf
}

// unneededByPeers returns the last block up to a height whose values no peer needs that continues from a snapshot or cannot get one.
func (n *Node) unneededByPeers(height uint64) uint64 {
	last := min(n.replicated.height(), height)
	if n.canWaitForPeers() {
		last = min(last, n.transfer.Oldest())
	}
	return last
}

// lastFetched is [logstore.PrunerConfig].Fetched. A peer that has not reported yet may be anywhere. If the disk runs low, the
// f peers that are furthest behind do not count.
func (n *Node) lastFetched(pruned uint64) uint64 {
	heights := []uint64{n.Height()}
	for id := range n.peers.Others() {
		if at := n.peers.Positions.Of(id).Certified; at >= pruned || !n.peers.Positions.Reported(id) {
			heights = append(heights, at)
		}
	}
	if slices.Sort(heights); n.canWaitForPeers() {
		return heights[0]
	}
	return heights[max(len(heights)-n.quorum.Wait(), 0)]
}

// canWaitForPeers reports whether the disk has room for values that only a peer needs.
func (n *Node) canWaitForPeers() bool {
	room, _ := n.store.Room()
	return room == store.RoomAmple
}
