// Package node runs a replica (package replica) on real disks and links. Only one goroutine, the driver, touches the replica.
//
//	clients -> mempool -> store -> peers                     own batches; small ones go in a frame
//	peers   -> mempool -> store                              their batches
//	           both -> driver: receive -> replica -> journal, one sync -> send -> receipts
//	driver  -> signer, mempool, catchup -> driver            what takes too long for a tick
//
// In each tick (tick.go) the driver gives the replica everything that has arrived. It writes blocks and journal with one sync.
// Only then does it send messages and receipts.
//
// This layer may import internal/log, store, net and the layers below them. It knows nothing of HTTP or of the files of a home.
//
// # Parts
//
// [Node] wires the parts (wiring.go) and runs them. Each is a subpackage, owns its state and its goroutines, and imports
// only parts that come before it in this list. None imports node: the few calls to the driver are functions in its Config.
//
//	head      how far the log and the node are
//	peers     the transport, the peers' positions and faults, and the table of requests
//	spelling  the names in clients' requests
//	rollback  keeps the node silent if its store was lost or rolled back
//	signer    signs blocks, and stores their certificates
//	attester  attestations
//	mempool   every batch that is in no block yet, tickets and quotas
//	catchup   gets blocks from peers, for the log, for receipts and for repairs
//	transfer  snapshots, for a node that cannot replay the log or has a backup
//	outcomes  votes and agreements
//	offline   the store of a node that does not run
//
// Beside them, wire numbers the messages between nodes, accusation records what peers did wrong, and keygen generates a key with peers.
//
// This package owns the replica, the store's lifetime, and the status. fresh.go has linearizable reads, past.go the questions of a
// node that is new or has lost its store, era.go the change of era, pruning.go what must not be pruned yet, and halt.go a node that
// runs and cannot vote. legacy.go is the one place that chooses between today's protocol and the parts' files legacy*.go. Package
// logcopy owns what a follower has too: the reader, beacons, topics (topics.go), openings, repairs and the pruner.
package node
