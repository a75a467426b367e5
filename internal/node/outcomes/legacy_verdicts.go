package outcomes

import (
	"fmt"
	"sync"

	"abad/aba"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/protocol/handover"
	"abad/store"
)

// verdictMeta is the prefix of the stored verdicts.
const verdictMeta = "verdict/"

// verdictCache keeps what polls have shown, so that a faulty member cannot take it back. Only names with a stance get one.
type verdictCache struct {
	// store keeps a value ruled out after a restart, when the members that showed it may be gone. It is nil under rules 0 and 1,
	// because the present era can still decide that value.
	store *store.Store
	first uint64 // see [Service.firstWithOutcomes]: a verdict concerns only the eras before it

	mu    sync.Mutex
	named map[string]handover.Verdict
}

func (v *verdictCache) meta(name string) string { return fmt.Sprint(verdictMeta, v.first, "/", name) }

func (v *verdictCache) of(name string) handover.Verdict { return v.add(name, handover.Verdict{}) }

func (v *verdictCache) add(name string, news handover.Verdict) handover.Verdict {
	v.mu.Lock()
	defer v.mu.Unlock()
	before, cached := v.named[name]
	if !cached {
		before = v.read(name)
	}
	known := before.Union(news)
	if v.named == nil {
		v.named = map[string]handover.Verdict{}
	}
	v.named[name] = known
	if v.store != nil && known != before && known.RuledOut != aba.None && logstore.HasRoom(v.store) {
		_ = v.store.SetMeta(v.meta(name), codec.Marshal(known)) // a store that fails stops the node
	}
	return known
}

// read returns a zero verdict if the store has none, or one that cannot be decoded. The node then depends on its peers again.
func (v *verdictCache) read(name string) (stored handover.Verdict) {
	if v.store == nil {
		return handover.Verdict{}
	}
	if _, err := logstore.ReadMeta(v.store, v.meta(name), &stored); err != nil {
		return handover.Verdict{}
	}
	return stored
}
