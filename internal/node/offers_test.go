package node

import (
	"bytes"
	"context"
	"errors"
	"testing"
	"time"

	"abad/internal/log/fresh"
	"abad/internal/log/logstore"
	"abad/internal/node/wire"
)

// A node cannot get the blocks, because nobody has the payload of the first one any more. It still
// gives correct receipts for new values of its clients.
func TestReceiptsOfANodeThatIsBehind(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range 3 {
			c.confs[i].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
				if kind == wire.AskSnapshot { // node 3 has to stay behind
					return nil, errors.New("unknown request")
				}
				return honest()
			}
			c.start(i)
		}
		c.confs[3].hooks.askAheadAfter = 100 * time.Millisecond
		c.submitAll(0, 30, 0, 1, 2)
		ctx := within(t)
		first, err := c.nodes[0].Block(1)
		if err != nil {
			t.Fatal(err)
		}
		for i := range 3 {
			if err := c.nodes[i].WaitHeight(ctx, 1); err != nil {
				t.Fatal(err)
			}
			eventually(t, "node 3 is to be sent nothing more", func() bool { return c.nodes[i].peers.Held().Messages == 0 })
			for _, taken := range first.Batches {
				if err := c.nodes[i].store.DropBatch(taken.Digest); err != nil {
					t.Fatal(err)
				}
			}
		}
		c.start(3)
		for i := 30; i < 33; i++ {
			want := value(i)
			r, err := c.nodes[3].Mempool.Submit(ctx, want)
			if err != nil {
				t.Fatal(err)
			}
			if err := c.nodes[1].WaitHeight(ctx, r.Block); err != nil {
				t.Fatal(err)
			}
			if !r.Ahead {
				t.Errorf("receipt %+v does not say that the block is not here", r)
			}
			values, err := c.nodes[1].Values(r.Block)
			if err != nil || r.Index >= uint64(len(values)) || values[r.Index].ID != want.ID || !bytes.Equal(values[r.Index].Payload, want.Payload) {
				t.Fatalf("receipt %+v of value %d: %v", r, i, err)
			}
		}
		if _, err := c.nodes[3].Block(1); !errors.Is(err, logstore.ErrNotFound) {
			t.Errorf("node 3 has got block 1: %v", err)
		}
		soon, cancel := context.WithTimeout(ctx, 200*time.Millisecond)
		defer cancel()
		if height, err := c.nodes[3].Fresh(soon); !errors.Is(err, fresh.ErrUnconfirmed) {
			t.Errorf("a fresh read lacks what the node has acknowledged: height %d, %v", height, err)
		}
	})
}
