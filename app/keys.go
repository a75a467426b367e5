package app

import (
	"context"
	"encoding/hex"
	"fmt"
	"sync"

	"abad/api"
	"abad/bft"
	"abad/coin"
)

// eraKeys is what a host has heard from its node about the cluster's keys.
type eraKeys struct {
	mu    sync.Mutex
	list  []*coin.PublicKey // of era 1 and all later ones
	rules bft.Rules         // of the log

	reopened []uint64 // see [api.Eras]
}

func (k *eraKeys) get() ([]*coin.PublicKey, bft.Rules) {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.list, k.rules
}

// learnKeys asks the node for the keys of all eras.
func (h *Host) learnKeys(ctx context.Context) ([]*coin.PublicKey, error) {
	eras, err := h.node.Eras(ctx)
	if err != nil {
		return nil, err
	}
	all := append(eras.Before, api.Era{Era: eras.Era, Key: eras.Key})
	h.keys.mu.Lock()
	defer h.keys.mu.Unlock()
	for i := len(h.keys.list); i < len(all); i++ {
		key, err := parseKey(all[i].Key)
		if err != nil || all[i].Era != uint64(i+1) {
			return nil, fmt.Errorf("the node has no key for era %d", i+1)
		}
		h.keys.list = append(h.keys.list, key)
	}
	if len(eras.Reopened) > len(h.keys.reopened) {
		h.keys.reopened = eras.Reopened
		h.machine.noteReopenings(uint64(len(eras.Reopened)))
	}
	return h.keys.list, nil
}

func parseKey(text string) (*coin.PublicKey, error) {
	data, err := hex.DecodeString(text)
	if err != nil {
		return nil, err
	}
	return coin.ParsePublicKey(data)
}

// noteEra keeps up with the node's era. After a failure the key is the old one until the next call.
func (h *Host) noteEra(ctx context.Context, status api.Status) {
	if known, _ := h.keys.get(); uint64(len(known)) < status.Era {
		if _, err := h.learnKeys(ctx); err != nil {
			h.options.Log.Debug("the key of the cluster is not known", "err", err)
		}
	}
	h.keys.mu.Lock()
	defer h.keys.mu.Unlock()
	h.keys.rules = max(h.keys.rules, status.Rules)
}

// keyOf is [Block].Key.
func (h *Host) keyOf(ctx context.Context, era uint64) (*coin.PublicKey, error) {
	keys, _ := h.keys.get()
	if uint64(len(keys)) < era {
		err := h.patiently(ctx, func() (err error) {
			keys, err = h.learnKeys(ctx)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	if era == 0 || uint64(len(keys)) < era {
		return nil, fmt.Errorf("the node knows %d eras", len(keys))
	}
	return keys[era-1], nil
}
