package rollback

import (
	"bytes"
	"context"
	"fmt"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/store"
)

const (
	// keptMeta is the name of the peers' stamps in the store.
	keptMeta = "stamps"
	// KeepPause is the least time between two writes of the stamps, however many arrive.
	KeepPause = time.Second
)

// stampKeeper keeps the last stamp of each peer. It needs no driver.
type stampKeeper struct {
	store *store.Store
	wake  chan struct{} // a stamp is not stored yet

	mu     sync.Mutex
	stamps [][]byte  // by peer; after a change of members they may be at wrong places, where they mean nothing
	fresh  bft.IDSet // whose stamps have come in this run
}

func newStampKeeper(s *store.Store, nodes int) (*stampKeeper, error) {
	k := &stampKeeper{store: s, wake: make(chan struct{}, 1), stamps: make([][]byte, nodes)}
	var stored [][]byte
	_, err := logstore.ReadMeta(s, keptMeta, &stored)
	copy(k.stamps, stored)
	return k, err
}

// trailer keeps the stamp at the end of a frame, if that message is one.
func (k *stampKeeper) trailer(from bft.ID, msg []byte) bool {
	if len(msg) == 0 || msg[0] != wire.StampMsg {
		return false
	}
	_, err := k.keep(from, msg[1:])
	return err == nil
}

// keep returns a peer's last stamp, and keeps the next one in its place unless that is empty or older. Stamps in frames and
// in requests can overtake each other.
func (k *stampKeeper) keep(from bft.ID, next []byte) (peers.KeptStamp, error) {
	if len(next) > peers.MaxStamp {
		return peers.KeptStamp{}, fmt.Errorf("a stamp of %d bytes, at most %d", len(next), peers.MaxStamp)
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	last := peers.KeptStamp{Stamp: k.stamps[from], Vouches: k.fresh.Has(from)}
	if len(next) > 0 && !older(next, last.Stamp) {
		k.stamps[from] = bytes.Clone(next)
		k.fresh.Add(from)
		pace.Wake(k.wake)
	}
	return last, nil
}

// run stores the stamps, for the case that both nodes restart.
func (k *stampKeeper) run(ctx context.Context) error {
	for ctx.Err() == nil {
		select {
		case <-k.wake:
			if err := k.write(); err != nil {
				return err
			}
			_ = pace.Sleep(ctx, KeepPause)
		case <-ctx.Done():
		}
	}
	if len(k.wake) > 0 {
		return k.write()
	}
	return nil
}

func (k *stampKeeper) write() error {
	k.mu.Lock()
	data := codec.Marshal(k.stamps)
	k.mu.Unlock()
	return k.store.SetMeta(keptMeta, data)
}
