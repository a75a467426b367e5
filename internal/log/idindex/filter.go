package idindex

// maxFiltered is the most entries for which a run has a filter; a larger one is read for each lookup. No run is less than
// a third of all later ones together (see [mergeable]), so filters take less than 100 MB, however long the log is.
const maxFiltered = 10_000_000

// filter is a Bloom filter with 16 bits for each entry, and all bits of a hash in one word. One in 200 absent hashes passes.
// The words are in the order of the hashes, so it is filled from a run without waiting for memory.
type filter []uint64

// newFilter returns nil if there are too many entries.
func newFilter(entries int) filter {
	if entries > maxFiltered {
		return nil
	}
	return make(filter, entries/4+1)
}

func (f filter) place(hash uint64) (word *uint64, bits uint64) {
	m := hash * 0x9e3779b97f4a7c15
	return &f[hash*uint64(len(f))>>hashBits], 1<<(m>>58) | 1<<(m>>52&63) | 1<<(m>>46&63) | 1<<(m>>40&63) | 1<<(m>>34&63) | 1<<(m>>28&63)
}

func (f filter) add(hash uint64) {
	if f != nil {
		word, bits := f.place(hash)
		*word |= bits
	}
}

// excludes reports whether the hash was not added for sure.
func (f filter) excludes(hash uint64) bool {
	if f == nil {
		return false
	}
	word, bits := f.place(hash)
	return *word&bits != bits
}
