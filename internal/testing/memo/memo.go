// Package memo remembers the results of pure functions for as long as the process runs. The daemons and clients of a simulated
// trial all check the same signatures, which would take most of its time. Like package knobs, no released program has it.
package memo

import "sync"

var results sync.Map

// Key is the name of a function and its arguments, which must be comparable.
type Key [4]any

// Of calls compute only for a new key.
func Of[V any](key Key, compute func() V) V {
	v, known := results.Load(key)
	if !known {
		v, _ = results.LoadOrStore(key, compute())
	}
	return v.(V)
}

// Try is Of for a function that can fail.
func Try[V any](key Key, compute func() (V, error)) (V, error) {
	type result struct {
		value V
		err   error
	}
	r := Of(key, func() (r result) { r.value, r.err = compute(); return r })
	return r.value, r.err
}

// Signed calls check with those hashes and signatures that it has not yet accepted for this key.
func Signed[P comparable](key any, hashes, signatures []*P, check func(hashes, signatures []*P) bool) bool {
	var newHashes, newSignatures []*P
	for i := range hashes {
		if _, known := results.Load(Key{"signed", key, *hashes[i], *signatures[i]}); !known {
			newHashes, newSignatures = append(newHashes, hashes[i]), append(newSignatures, signatures[i])
		}
	}
	if len(newHashes) > 0 && !check(newHashes, newSignatures) {
		return false
	}
	for i := range newHashes {
		results.Store(Key{"signed", key, *newHashes[i], *newSignatures[i]}, true)
	}
	return true
}
