package badgerdir

import "sync"

// smallMemTable still has room for badger's longest key, in a transaction that may fill 15 percent of it.
const smallMemTable = 512 << 10

// small has the directories that get a small memtable. They are kept here so that the store needs no public option.
var small sync.Map

// UseSmallMemTable makes the store in dir cheaper to open, until undo is called: badger clears a whole memtable at
// every start. It is only for tests.
func UseSmallMemTable(dir string) (undo func()) {
	small.Store(dir, true)
	return func() { small.Delete(dir) }
}

// MemTableSize returns the size of the memtable for dir, in bytes: the usual one, unless a test chose a small one.
func MemTableSize(dir string, usual int64) int64 {
	if _, ok := small.Load(dir); ok {
		return smallMemTable
	}
	return usual
}
