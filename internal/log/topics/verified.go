package topics

import (
	"sync"

	"abad/bft"
	"abad/topic"
)

// rememberedEntries is how many entries a generation has: a few seconds of a busy node.
const rememberedEntries = 1 << 13

// verified remembers the entries that have passed the door, so that neither their block nor a retry costs their signatures again.
type verified struct {
	mu            sync.Mutex
	recent, older map[signature]bool
}

// signature stands for all bytes of an entry: the first 128 include the signature, and the digest covers the rest.
type signature struct {
	first  [128]byte
	digest bft.Hash
}

func signatureOf(e *topic.Signed) signature { return signature{[128]byte(e.Encode()), e.Digest()} }

// verifyAll is [topic.VerifyAll]. With remember, it keeps the entries if all are good.
func (v *verified) verifyAll(entries []*topic.Signed, remember bool) (bad []int) {
	var unknown []*topic.Signed
	var places []int
	v.mu.Lock()
	for i, e := range entries {
		if s := signatureOf(e); !v.recent[s] && !v.older[s] {
			unknown, places = append(unknown, e), append(places, i)
		}
	}
	v.mu.Unlock()
	for _, i := range topic.VerifyAll(unknown) {
		bad = append(bad, places[i])
	}
	if !remember || len(bad) > 0 {
		return bad
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, e := range unknown {
		if v.recent == nil || len(v.recent) == rememberedEntries {
			v.recent, v.older = map[signature]bool{}, v.recent
		}
		v.recent[signatureOf(e)] = true
	}
	return nil
}
