package metrics

import (
	"math"
	"strconv"
	"time"

	"abad/bft"
	"abad/internal/base/names"
	"abad/internal/node"
	"abad/store"
)

// Metrics of the log, and of everything that waits for it.
var (
	nodeInfo    = gauge("node_info", "Always 1. The node label is this node's index in the membership.", "node")
	memberInfo  = gauge("member_info", "Always 1, for each member. The node label is its index, as in the peer and proposer labels, and name is its name, or empty.", "node", "name")
	nodes       = gauge("nodes", "Number of nodes in the membership (n).")
	needed      = gauge("nodes_needed", "Quorum size (n-f): the number of nodes that must participate for the log to grow.")
	height      = gauge("height", "Height of the last block that is durably stored here.")
	certified   = gauge("certified_height", "Height of the last block with a block certificate, which also proves all earlier blocks.")
	unsealed    = gauge("unsealed_height", "Height up to which this node has the openings of all sealed (threshold-encrypted) values.")
	openings    = counter("openings_total", "Openings of sealed (threshold-encrypted) values that this node has computed or fetched since the process started.")
	blocks      = counter("blocks_total", "Blocks committed since the process started.")
	values      = counter("values_total", "Values in the blocks committed since the process started.")
	bytesTaken  = counter("committed_bytes_total", "Bytes of the batches in the blocks committed since the process started.")
	coins       = counter("coins_total", "Common coins used by completed binary agreements.")
	slots       = counter("slots_total", "Slots (one proposal in one epoch) of committed blocks, by proposer and outcome: accepted or rejected.", "proposer", "outcome")
	benched     = counter("slots_benched_total", "Slots whose binary agreement started biased toward rejection because the proposer had been absent. Counts only epochs in which this node voted. Always 0 in a new cluster.", "proposer")
	blockTime   = gauge("block_timestamp_seconds", "Timestamp in the header of the last block, in Unix seconds: the median of the proposers' clocks. 0 until this process commits a block.")
	committedAt = gauge("block_committed_timestamp_seconds", "Unix time in seconds at which this node committed the last block, by its own clock.")

	submissions = counter("submissions_total", "Values that clients submitted to this node, by outcome: accepted, busy, stopped, empty or too_large.", "outcome")
	ownValues   = gauge("own_values", "Values submitted to this node that are not yet in a block.")
	ownBytes    = gauge("own_bytes", "Bytes of the values submitted to this node that are not yet in a block.")
	ownLimit    = gauge("own_limit_bytes", "Limit on abad_own_bytes, in bytes. At the limit, submissions are refused as busy.")
	ownOldest   = gauge("own_oldest_seconds", "Age in seconds of the oldest value submitted to this node that is not yet in a block; 0 if there is none.")
	inputs      = gauge("driver_queue_inputs", "Local inputs (those not from peers) that are queued for the node's main loop.")
	heldBytes   = gauge("batches_held_bytes", "Bytes of a peer's batches that this node holds and that are not yet in a block.", "peer")
	heldLimit   = gauge("batches_held_limit_bytes", "Limit on abad_batches_held_bytes for each peer, in bytes. At the limit, this node stops reading the batches that the peer pushes.")
)

func (s scrape) members(count int, list names.List) {
	for id := range bft.ID(count) {
		s.put(memberInfo, 1, strconv.Itoa(int(id)), list.Of(id))
	}
}

func (s scrape) node(f node.Metrics) {
	s.members(f.Nodes, f.Names)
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
	driverAnswers = gauge("driver_answers", "1 if the node's main loop (the driver), which handles all messages, responded to this scrape. If 0, the metrics that come from it are missing.")
	ready         = gauge("ready", "1 if this node can commit blocks: it has caught up, is not recovering from a lost store, and is connected to enough nodes. On a follower, 1 if its copy of the log is up to date. Otherwise 0.")
	nodesSeen     = gauge("nodes_seen", "Nodes that this node is connected to, including itself.")
	behind        = gauge("behind_blocks", "Blocks that peers have certified and this node does not have yet.")
	catchUpLeft   = gauge("catch_up_left_seconds", "Estimated seconds until catch-up completes, at its rate so far; 0 if the node is not catching up or there is no estimate.")
	silent        = gauge("silent_epochs", "Remaining epochs in which this node does not vote because it lost its store; +Inf if too many nodes have lost theirs.")
	openEpochs    = gauge("open_epochs", "Epochs in which this node has proposed and which it has not yet committed.")
	batchesHeld   = gauge("batches_held", "Batches that this node holds and that are not yet in a block.")
	orphans       = gauge("batches_orphaned", "Batches from other nodes that blocks have passed over, and that this node therefore also proposes.")
	peerHeight    = gauge("peer_height", "Height of a peer's last block, as reported by the peer.", "peer")
	peerCertified = gauge("peer_certified_height", "Height up to which a peer has all block certificates, as reported by the peer.", "peer")
)

func (s scrape) readiness(st node.Status) {
	s.put(ready, truth(st.Ready))
	s.put(noTopics, truth(st.Topics != nil && st.Topics.Trouble != ""))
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
	storeSize = gauge("store_size_bytes", "Disk space used by the store in bytes, by part: tree (journal, blocks and block certificates), values (batches), recent (redo log, memtables and their write-ahead logs) or other.", "part")
	storeFree = gauge("store_free_bytes", "Free space on the store's file system in bytes; 0 if the operating system does not report it.")
	storeMin  = gauge("store_min_free_bytes", "Minimum free disk space in bytes. Below it, the node refuses values and stops voting.")

	storeInodes = gauge("store_free_inodes", "Free inodes on the store's file system; 0 if it does not count them. Below 512, the node refuses values and stops voting.")
)

func (s scrape) disk(u store.Usage) {
	s.put(storeSize, float64(u.Tree), "tree")
	s.put(storeSize, float64(u.Recent), "recent")
	s.put(storeSize, float64(u.Values), "values")
	s.put(storeSize, float64(u.Other), "other")
	s.putCount(storeFree, u.Free)
	s.putCount(storeMin, u.MinFree)
	s.putCount(storeInodes, u.FreeInodes)
}
