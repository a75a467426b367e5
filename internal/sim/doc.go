// Package sim runs a whole cluster in one goroutine, against an adversary. The nodes are
// the replicas of package replica, the same code that a daemon runs. Disks, links, clocks
// and signatures (package cointest) are simulated. A run is a function of its seed.
//
// One event happens at a time, and the adversary picks it. The adversary may
//
//   - delay and reorder messages without bound, and deliver them twice;
//   - let each node's clock run as it likes, and with it all timeouts;
//   - let any job take any time: a disk write, a signature, a search for batches or blocks;
//   - reset a link, partition the network, and heal it;
//   - crash a node at any event, with or without the data that it had not synced, and
//     restart it, or cut the power of all nodes at once;
//   - destroy the disk of a node or its newest records, or put a backup in its place;
//   - set clocks ahead or back for a while, under rules 2 any of them and by days;
//   - lose a PUSH, because nothing depends on its arrival;
//   - speak for at most f faulty nodes, and know everything that any node knows.
//
// A node that has lost its disk counts among those f until it speaks again. The adversary
// cannot forge signatures. Messages between correct nodes arrive, unless the sender gets
// a certificate for their epoch first. Then the certified block arrives instead.
//
// A run has two phases. In the safety phase the adversary does its worst while clients
// submit values. In the liveness phase it gives in: links heal, nodes come back, and the
// order is random but fair. Then the events must run out, and all correct nodes must have
// the same certified log with every value in it, at the place that its receipt names. The
// applications beside them must have the randomness of each block. In some runs the nodes also
// vote and agree on names. In some the members and the key change, values are sealed, and the log is reopened.
//
// Checkers (check*.go) look at every step. A failure has the name of its property, its
// class ([Safety] or [Liveness]) and its seed, which reproduces it.
//
// A run without failures says little unless the simulator is known to find bugs. Package
// mutants plants some bugs, and measures how soon the simulator finds them.
//
// A new fault is drawn in plan.go and applied in faults.go, and a new lie goes into the table in lies.go. Faults of whole daemons,
// with their stores and sockets, are injected in test/faults.
//
// This layer may import those below it, above all the protocols. No node imports it.
package sim
