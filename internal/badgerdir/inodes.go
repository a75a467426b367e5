package badgerdir

// If a merge cannot create a table, badger 4.9.6 reports nothing and deletes the tables that it was merging. So badger must not
// run out of inodes.
const (
	// MergeInodes must be free while badger runs. The largest usual merge, of the 15 tables of 8 MiB that level 0 can have, makes
	// some 70 tables of 2 MiB. The rest is for a second merge at the same time, and for new logs and tables.
	MergeInodes = 256
	// MinInodes is where a program stops writing, so that it can still close and open its database.
	MinInodes = 2 * MergeInodes
)
