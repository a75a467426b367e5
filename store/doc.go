// Package store keeps on disk what a node must not forget: the journal of its inputs,
// its batches, the blocks and their certificates. It knows no rules of the protocols.
// Records are opaque bytes in a fixed order.
//
// Everything is in one badger database, under several families of keys (keys.go). Only
// large batches are in separate files (files.go).
//
// Every write is durable when the call returns nil. After a crash, a write is there
// completely or not at all, and none is there without all earlier ones.
//
// # Writes
//
// Writes are committed in groups. They wait in a queue. One of the waiting callers
// takes everything that is queued, writes it as one group and wakes the others, until
// its own write is done.
//
// Small writes go to the redo log (redo.go), with a single request to the disk that
// bypasses the system's cache. They also stay in memory until there are
// enough of them for a badger transaction, which runs in parallel with the next writes.
// Large writes go to badger at once, together with all earlier ones. A large batch goes
// to a file, and is on disk before its record. So payload is written once, and a vote
// waits for one sync. On macOS it also waits for the drive's cache (drivecache.go).
//
// # Reads
//
// Reads first look at the recent writes in memory, and then in badger. The store sets
// badger's timestamps itself ("managed" mode). So a read sees exactly the durable data,
// and never waits for a running commit.
//
// # Disk failures
//
// After the first failed write, the store has failed: this write and all later ones
// return [ErrFailed] with the cause. A node that continued with a hole in its journal
// could contradict itself.
//
// Badger writes through memory maps, where a full disk kills the process instead of
// returning an error. So the store fails while there is still free space.
//
// If a merge cannot create, map or sync a table, badger reports nothing and deletes the
// tables that it was merging. So the store also fails while there are still free inodes.
// That does not help if another program takes them all during a merge, or after an I/O error.
//
// # Damage
//
// Each record has a checksum (checksum.go). A block, a certificate, a batch or a list of names that is damaged or missing is an
// [ErrCorrupt], and the store goes on until [Store.Repair] brings a good copy. Journal and meta records exist nowhere else. A
// census notices if one of them is missing (census.go), and the store fails with [ErrDamaged].
//
// Badger repairs some damage by deleting data, and only logs some failures. The store
// promises more. After "refused", nothing was deleted, and a copy of the file can be put back. [Options].Salvage
// keeps what it can of damaged tables and value logs instead (salvage.go).
//
//	what badger does                            what the store does                 where
//	cuts a log at the first entry it can't read refused, unless a crash explains it damage.go, mark.go
//	cuts the manifest, and deletes its tables   refused, unless a crash explains it damage.go
//	goes on without a table, or panics          refused                             damage.go, verify.go
//	makes a missing file anew                   refused                             mark.go
//	logs that a value can't be read, gives none a checksum does not match           checksum.go
//	logs that it can't sync, returns nil        fails, acknowledges nothing         write.go, options.go
//	tries for ever to make a file               fails, gives up after Patience      store.go, options.go
//	collects a damaged file up to the damage    overwrites the damage first         garbage.go
//	deletes a file that somebody reads          keeps it until then                 upkeep.go
//
// TestAFlippedByte and TestADeletedFile try every kind of file. Of a store that was not closed,
// the last transaction can be damaged without notice, because that looks like a crash.
//
// # Memory
//
// When a value log is written through a memory map, its pages stay resident, one byte
// for each byte of payload. Run returns them to the system, and collects the garbage of
// dropped batches. Badger does neither by itself.
package store
