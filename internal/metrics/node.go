package metrics

import (
	"math"
	"strconv"
	"time"

	"abad/internal/node"
	"abad/store"
)

// Metrics of the log, and of everything that waits for it.
var (
	nodeInfo    = gauge("node_info", "1, with this node's place in the roster.", "node")
	nodes       = gauge("nodes", "Nodes of the roster.")
	needed      = gauge("nodes_needed", "Nodes that have to take part for the log to grow: n-f.")
	height      = gauge("height", "The last block that is durable here.")
	certified   = gauge("certified_height", "The last block with a certificate, which proves those before it.")
	unsealed    = gauge("unsealed_height", "The last block up to which this node has the openings of all sealed values.")
	openings    = counter("openings_total", "Openings of sealed values that this node has made or fetched since the start of the process.")
	blocks      = counter("blocks_total", "Blocks committed since the start of the process.")
	values      = counter("values_total", "Values in these blocks.")
	bytesTaken  = counter("committed_bytes_total", "Bytes of the batches that these blocks took.")
	coins       = counter("coins_total", "Common coins taken in agreements that have ended.")
	slots       = counter("slots_total", "Slots of these blocks, by proposer and by what the agreement on them said.", "proposer", "outcome")
	benched     = counter("slots_benched_total", "Slots that began with bias 0 because their proposer had been absent; of epochs that this node voted in.", "proposer")
	blockTime   = gauge("block_timestamp_seconds", "Time of the last block by its header: the median of the proposers' clocks. 0 before the first of this process.")
	committedAt = gauge("block_committed_timestamp_seconds", "When that block was committed here, by this node's clock.")

	submissions = counter("submissions_total", "Values that clients gave to this node, by how they were received.", "outcome")
	ownValues   = gauge("own_values", "Values submitted here that are in no block.")
	ownBytes    = gauge("own_bytes", "Bytes of the values submitted here that are in no block.")
	ownLimit    = gauge("own_limit_bytes", "Bytes of such values from which on submissions are refused as busy.")
	ownOldest   = gauge("own_oldest_seconds", "Age of the oldest value submitted here that is in no block; 0 if none waits.")
	inputs      = gauge("driver_queue_inputs", "Inputs of this node itself that wait for the driver.")
	heldBytes   = gauge("batches_held_bytes", "Bytes of a peer's batches that are here and in no block.", "peer")
	heldLimit   = gauge("batches_held_limit_bytes", "Bytes of such batches from which on a peer's pushes are not read.")
)

func (s scrape) node(f node.Metrics) {
	s.put(nodeInfo, 1, strconv.Itoa(f.Self))
	s.put(nodes, float64(f.Nodes))
	s.put(needed, float64(f.Needed))
	s.putCount(height, f.Height)
	s.putCount(certified, f.Certified)
	s.putCount(unsealed, f.Unsealed)
	s.putCount(openings, f.Openings)
	s.putCount(blocks, f.Blocks)
	s.putCount(values, f.Values)
	s.putCount(bytesTaken, f.Bytes)
	s.putCount(coins, f.Coins)
	for i, c := range f.Slots {
		proposer := strconv.Itoa(i)
		s.putCount(slots, c.Accepted, proposer, "accepted")
		s.putCount(slots, c.Rejected, proposer, "rejected")
		s.putCount(benched, c.Benched, proposer)
	}
	s.put(blockTime, unixSeconds(f.BlockTime))
	s.put(committedAt, unixSeconds(f.Committed))
	for outcome, count := range f.Own.Submissions {
		s.putCount(submissions, count, string(outcome))
	}
	s.put(ownValues, float64(f.Own.Values))
	s.put(ownBytes, float64(f.Own.Bytes))
	s.put(ownLimit, float64(f.MaxQueue))
	age := 0.0
	if !f.Own.Oldest.IsZero() {
		age = time.Since(f.Own.Oldest).Seconds()
	}
	s.put(ownOldest, age)
	s.put(inputs, float64(f.Inputs))
	for i, held := range f.Held {
		if i != f.Self {
			s.put(heldBytes, float64(held), strconv.Itoa(i))
		}
	}
	s.put(heldLimit, float64(f.HeldLimit))
	s.budgets(f.Budget, f.Accounts)
}

// Metrics that only the driver knows.
var (
	driverAnswers = gauge("driver_answers", "Whether the driver, which handles all messages, answered this scrape; if it did not, the metrics that only it knows are missing.")
	ready         = gauge("ready", "Whether this node can decide: it has caught up, keeps no silence and sees enough nodes. Of a follower: whether its copy is up to date.")
	nodesSeen     = gauge("nodes_seen", "Nodes that this node has a link to, itself included.")
	behind        = gauge("behind_blocks", "Blocks that peers have certified and this node lacks.")
	catchUpLeft   = gauge("catch_up_left_seconds", "How long the catch-up will take at its speed so far; 0 if there is none, or nobody knows.")
	silent        = gauge("silent_epochs", "Epochs that this node leaves to the others because its store was lost; infinitely many if too many nodes have lost theirs.")
	openEpochs    = gauge("open_epochs", "Epochs that this node has proposed in and not committed.")
	batchesHeld   = gauge("batches_held", "Batches that are here and in no block.")
	orphans       = gauge("batches_orphaned", "Batches of other authors that blocks passed by, so that this node lists them too.")
	peerHeight    = gauge("peer_height", "The last block of a peer, as it said.", "peer")
	peerCertified = gauge("peer_certified_height", "The highest block up to which a peer has all certificates, as it said.", "peer")
)

func (s scrape) readiness(st node.Status) {
	s.put(ready, truth(st.Ready))
	s.putCount(behind, st.Behind)
	s.put(catchUpLeft, st.Left.Seconds())
}

func (s scrape) status(st node.Status) {
	s.readiness(st)
	seen := 1
	for _, p := range st.Peers {
		if p.Up {
			seen++
		}
		peer := strconv.Itoa(int(p.Node))
		s.putCount(peerHeight, p.Height, peer)
		s.putCount(peerCertified, p.Certified, peer)
	}
	s.put(nodesSeen, float64(seen))
	switch {
	case st.Stuck:
		s.put(silent, math.Inf(1))
	case st.Silent > st.Height:
		s.putCount(silent, st.Silent-st.Height)
	default:
		s.put(silent, 0)
	}
	s.put(openEpochs, float64(len(st.Open)))
	s.put(batchesHeld, float64(st.Waiting))
	s.put(orphans, float64(st.Orphans))
}

// Metrics of the store.
var (
	storeSize = gauge("store_size_bytes", "What the store takes on the disk: tree has the journal, blocks and certificates, values the batches.", "part")
	storeFree = gauge("store_free_bytes", "What the store's file system has left; 0 where the system does not say.")
	storeMin  = gauge("store_min_free_bytes", "With less than that left, the node takes no values and does not vote.")
)

func (s scrape) disk(u store.Usage) {
	s.put(storeSize, float64(u.Tree), "tree")
	s.put(storeSize, float64(u.Recent), "recent")
	s.put(storeSize, float64(u.Values), "values")
	s.put(storeSize, float64(u.Other), "other")
	s.putCount(storeFree, u.Free)
	s.putCount(storeMin, u.MinFree)
}
