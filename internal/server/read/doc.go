// Package read has the handlers that read the log: values, blocks, proofs and topics in [Service], beacons in [Beacons],
// and the transparency log in [Tlog]. It owns the quotas of readers and followers, and their cache of blocks.
//
// Nodes and followers are both a [Source], so it imports nothing of internal/node. Of internal/server it imports only form.
package read
