package badgerdir

// Files come and go in numbers while a database merges its tables, so a program keeps inodes in reserve.
const (
	// MergeInodes is enough for two merges at the same time, and for new logs and tables.
	MergeInodes = 256
	// MinInodes is where a program stops writing, so that it can still close and open its database.
	MinInodes = 2 * MergeInodes
)
