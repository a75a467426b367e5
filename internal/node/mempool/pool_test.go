package mempool

import (
	"context"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/testing/testnet"
	"abad/ledger"
)

const smallBudget = 1 << 20

type discard struct{}

func (discard) Observe(float64) {}

// newPool returns the pool of node 0 of 4. It does not run, and nobody hears what it tells the ledger.
func newPool(t *testing.T) *Pool {
	t.Helper()
	links, s := testnet.NewMembers(t, 4).Links(0), testnet.OpenStore(t)
	others, err := peers.New(links)
	if err != nil {
		t.Fatal(err)
	}
	p, err := New(Config{
		Peers: others, Head: head.New(time.Now()), Store: s, Limits: Limits{}.WithDefaults(), Log: links.Log, Now: time.Now, Commit: discard{},
		Reader:    logstore.NewReader(logstore.ReaderConfig{Store: s, Dir: t.TempDir(), Log: links.Log}),
		FreeSpace: func() (uint64, error) { return 1 << 40, nil },
		Tell:      func(context.Context, ledger.In) error { return nil },
		Look:      func(context.Context, func(*ledger.Machine)) error { return head.ErrStopped },
	})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// received gives a pool a batch in a frame, and reports whether it has taken it.
func received(p *Pool, from bft.ID, data []byte) bool {
	_, news := p.Receive(from, data)
	return news
}
