package logcopy

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/proof"
	"abad/store"
	"abad/topic"
)

const height = 8

// alone describes the copy of a cluster's only node, whose retention keeps one of its blocks.
func alone(t *testing.T) Config {
	key, s := testnet.NewMembers(t, 1).CoinKeys[0], testnet.OpenStore(t)
	for h := range uint64(height) {
		data := testnet.Batch([]batch.Value{testnet.Value(int(h))})
		block := &ledger.Block{
			Header:  ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1, Epoch: h + 1, Values: 1},
			Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 1}},
		}
		block.Header.Root = ledger.MerkleRoot(block.Leaves())
		must(t, s.PutBatch(batch.Digest(data), 0, data))
		must(t, s.Commit([]store.Block{{Height: h + 1, Record: block.Encode(), Taken: logstore.Digests(block)}}, nil))
	}
	quorum, err := bft.NewQuorum(1)
	must(t, err)
	conf := Config{
		Store: s, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler), Quorum: quorum,
		Keys:   logstore.Keys{Present: key.Group().PublicKey(), Rules: topic.Rules},
		Reader: logstore.ReaderConfig{Height: s.Height, Certified: s.Height, Wait: new(pace.Broadcast).Wait},
		Pruner: logstore.PrunerConfig{Retain: logstore.Retention{Blocks: 1}},
	}
	conf.Unsealer.Key, conf.Unsealer.Passed = key, func(context.Context, uint64, int) {}
	conf.Topics.Certify = func(_ context.Context, head proof.TopicHead) ([]byte, error) { return key.Sign(head.Message()), nil }
	return conf
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// indexes runs each index that reads values before they may go.
var indexes = map[string]func(*Copy, context.Context) error{
	"unsealer": func(c *Copy, ctx context.Context) error { return c.Unsealer.Run(ctx) },
	"topics":   func(c *Copy, ctx context.Context) error { c.Topics.Run(ctx); return nil },
}

func start(t *testing.T, c *Copy, index string) (stop func()) {
	return testnet.Go(t, func(ctx context.Context) error { return indexes[index](c, ctx) })
}

// pruned prunes for a while, and returns the last block without its values.
func pruned(t *testing.T, c *Copy) uint64 {
	for range 5 { // the topics record their progress when they are asked
		time.Sleep(10 * time.Second)
		_, err := c.Pruner.Prune(height)
		must(t, err)
	}
	return c.Reader.First() - 1
}

func TestPruningWaitsForEachIndex(t *testing.T) {
	for late := range indexes {
		t.Run(late, func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) {
				c, err := New(alone(t))
				must(t, err)
				for index := range indexes {
					if index != late {
						defer start(t, c, index)()
					}
				}
				if got := pruned(t, c); got != 0 {
					t.Errorf("%d blocks are pruned before the index has read any", got)
				}
				defer start(t, c, late)()
				if got := pruned(t, c); got != height-1 {
					t.Errorf("%d blocks are pruned after the index has read all, want %d", got, height-1)
				}
			})
		})
	}
}

func TestPruningWaitsForTheCaller(t *testing.T) {
	for name, c := range map[string]struct{ unneeded, released, asked, want uint64 }{
		"Unneeded": {unneeded: 3, released: height, asked: 3, want: 3},
		"Release":  {unneeded: height, released: 2, asked: height - 1, want: 2},
	} {
		t.Run(name, func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) {
				conf, asked := alone(t), uint64(0)
				conf.Pruner.Retain.Least = 1
				conf.Unneeded = func(h uint64) uint64 { return min(h, c.unneeded) }
				conf.Release = func(h uint64) uint64 { asked = max(asked, h); return min(h, c.released) }
				log, err := New(conf)
				must(t, err)
				for index := range indexes {
					defer start(t, log, index)()
				}
				if got := pruned(t, log); got != c.want || asked != c.asked {
					t.Errorf("%d blocks are pruned and Release was asked for %d, want %d and %d", got, asked, c.want, c.asked)
				}
			})
		})
	}
}
