// Package store is a node's durable storage. It keeps what a node must not forget: the journal of its protocol inputs,
// which it replays after a crash, its batches of values, and the blocks with their certificates. It knows nothing of
// the protocols: records are opaque bytes in a fixed order.
//
// Only a program that builds its own node, or works on a stopped node's data, needs it. Start with [Open] and [Store].
// [Restore] creates a store from a backup.
//
// Every write is durable when the call returns nil. After a crash, a write is there
// completely or not at all, and none is there without all earlier ones.
//
// # Files
//
// What is decided is appended once to segments (segment.go, log.go), and large batches to files of their own (files.go). What is
// small and changes is in a file and its copy, from which each start fills badger (records.go). Outcomes go on from there to an archive
// (archive.go). An index leads from digests to blocks, and from names to outcomes (hashes.go). So no index has anything that the other
// files lack, and a start reads nothing that grows with the log. README.md lists the files.
//
// # Writes
//
// Writes are committed in groups. They wait in a queue. One of the waiting callers
// takes everything that is queued, writes it as one group and wakes the others, until
// its own write is done.
//
// Small writes go to the redo log (redo.go), with a single request to the disk that bypasses the system's cache. They also stay in
// memory until there are enough of them for a fold (fold.go), which moves them to the other files in parallel with the next writes.
// Large writes are folded at once, together with all earlier ones. A large batch goes to a file, and is on disk before its
// record. So a vote waits for one sync.
//
// # Disk failures
//
// After the first failed write, the store has failed: this write and all later ones
// return [ErrFailed] with the cause. A node that continued with a hole in its journal
// could contradict itself.
//
// Opening a store, small writes and pruning (prune.go) need no free space. Where the file system copies on write, they take it
// from what the store has held back (spare.go).
//
// # Damage
//
// Each record has a checksum (frame.go), and a page that cannot be read counts as changed (unreadable.go).
// A block, a certificate, a batch or a list of names that is damaged or missing is an
// [ErrCorrupt], and the store goes on until [Store.Repair] brings a good copy. Journal and meta records exist nowhere else. If
// both copies of one are lost, the store fails with [ErrDamaged]. Of a store that was not closed, the last write can be damaged without
// notice, because that looks like a crash.
//
// # Earlier formats
//
// Format 8 is converted in place and in the background (convert8.go). Format 5 is copied (convert.go).
package store
