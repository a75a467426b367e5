package store

import (
	"bytes"
	"slices"
	"sync"
)

// recent has the writes that are in the redo log and not yet folded. Reads look here first.
type recent struct {
	mu     sync.RWMutex
	latest layer
	older  layer // writes that are being folded, older than latest; nil: none
}

// layer has entries by the first byte of their key, and then by key.
type layer map[byte]map[string]entry

// put adds entries. Their slices must not change afterwards.
func (l layer) put(entries ...entry) {
	for _, e := range entries {
		if l[e.key[0]] == nil {
			l[e.key[0]] = map[string]entry{}
		}
		l[e.key[0]][string(e.key)] = e
	}
}

func (l layer) sorted() (all []entry) {
	for _, family := range l {
		for _, e := range family {
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, b entry) int { return bytes.Compare(a.key, b.key) })
	return all
}

// add adds entries, and calls beside in the same step.
func (r *recent) add(entries []entry, beside func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.latest.put(entries...)
	beside()
}

// age makes the latest layer the older one, which does not change any more.
func (r *recent) age() layer {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.older, r.latest = r.latest, layer{}
	return r.older
}

// forget drops the older layer.
func (r *recent) forget() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.older = nil
}

// get returns the entry of a key.
func (r *recent) get(key []byte) (e entry, ok bool) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if e, ok = r.latest[key[0]][string(key)]; !ok {
		e, ok = r.older[key[0]][string(key)]
	}
	return e, ok
}

// from returns the entries whose keys begin with prefix, in order. It calls beside while no entries can be added.
func (r *recent) from(prefix []byte, beside func()) []entry {
	all := layer{}
	r.mu.RLock()
	for _, l := range []layer{r.older, r.latest} {
		for family, entries := range l {
			if len(prefix) > 0 && family != prefix[0] {
				continue
			}
			for _, e := range entries {
				if bytes.HasPrefix(e.key, prefix) {
					all.put(e)
				}
			}
		}
	}
	beside()
	r.mu.RUnlock()
	return all.sorted()
}
