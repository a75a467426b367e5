// Package follow mirrors the log of a cluster without being a member of it. It verifies everything
// with the key of the cluster, so each peer may lie, or say nothing.
//
// Package logsync gets proved blocks from the peers, here by GET /v1/blocks?from=H+1. Their batches follow in
// the same answer. A batch goes to the disk when it fits its digest. A block becomes visible when all of its
// batches are there. So a crash leaves nothing behind that is not proved, and the next start goes on from there.
//
// A follower asks one peer. If no offer comes within a second, it asks the next one too, and takes the
// first offer that is proved. So a peer that hides new blocks delays nothing for long. One that lies or
// is too slow is not asked for a while, each time longer.
//
// It also asks each peer for its status every two seconds, to know whether the copy is up to date.
//
// The openings of sealed values come apart from their blocks, by GET /v1/openings (package unseal), and beacons by
// GET /v1/beacons (package beacons).
//
// Peers may have pruned old values. If all have, or if f+1 say so and the others do not answer, the
// follower continues where the first of them does, and keeps what it has. It copies the headers and certificates in between, unless
// those are gone too. What blocks say of their pruned batches takes the word of f+1 peers. A filler fetches what was skipped from
// any peer whose status says that it has some of it.
//
// This layer may import client, internal/log and what is below them, but not internal/node.
//
// # Memory
//
// Beside the offers (see package logsync), batches of 8 MiB wait for the disk.
package follow
