package topics

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/proof"
	"abad/store"
	"abad/topic"
)

var testCluster = bft.Hash{7}

// rig is a service on a real store, under simulated time. The test makes the blocks, and says when the cluster signs.
type rig struct {
	*Service
	t        *testing.T
	config   Config
	grown    pace.Broadcast
	stop     func()
	silent   atomic.Bool // the cluster signs nothing
	rebuilds atomic.Int64
}

func newRig(t *testing.T) *rig {
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	must(t, err)
	key, err := coin.NewKey(group, secrets[0])
	must(t, err)
	r, disk, keys := &rig{t: t}, testnet.OpenStore(t), logstore.Keys{Present: group.PublicKey(), Rules: topic.Rules}
	r.config = Config{
		Store: disk, Dir: t.TempDir(), Cluster: testCluster, Keys: keys, Log: slog.New(slog.NewTextHandler(r, nil)), Stopped: store.ErrClosed,
		Reader:    logstore.NewReader(logstore.ReaderConfig{Store: disk, Keys: keys, Height: disk.Height, Wait: r.grown.Wait}),
		Plain:     func(bft.Hash) bool { return false },
		AskValues: func(context.Context, bft.ID, []uint64) ([][]byte, error) { return nil, errors.New("unknown request") },
		Certify: func(_ context.Context, head proof.TopicHead) ([]byte, error) {
			if r.silent.Load() {
				return nil, ErrUnsigned
			}
			return key.Sign(head.Message()), nil // the only share is the signature
		},
	}
	r.start()
	return r
}

// Write gets the lines of the log.
func (r *rig) Write(line []byte) (int, error) {
	if strings.Contains(string(line), "building the index of topics again") {
		r.rebuilds.Add(1)
	}
	r.t.Logf("%s", line)
	return len(line), nil
}

func (r *rig) start() {
	s := New(r.config)
	r.Service = s
	r.stop = testnet.Go(r.t, func(ctx context.Context) error {
		s.Run(ctx)
		return nil
	})
	synctest.Wait()
}

// rest leaves time for flushes, heads and retries.
func rest() { time.Sleep(10 * time.Second) }

func (r *rig) path(name string) string { return filepath.Join(r.config.Dir, name) }

func (r *rig) sign(writer byte, e topic.Entry) *topic.Signed {
	e.Cluster = testCluster
	signed, err := topic.Sign(signerOf(writer), e)
	must(r.t, err)
	return signed
}

// grow adds a block, and lets the service apply it.
func (r *rig) grow(entries ...*topic.Signed) {
	disk, b := r.config.Store, batch.NewBuilder([16]byte{})
	height := disk.Height() + 1
	for _, e := range entries {
		b.Add(batch.Value{Payload: e.Encode()})
	}
	b.Add(batch.Value{Payload: fmt.Append(nil, "a plain value of block ", height)})
	data, count := b.Bytes(), len(entries)+1
	block := &ledger.Block{
		Header:  ledger.BlockHeader{Version: ledger.BlockVersion, Cluster: testCluster, Era: 1, Epoch: height, Values: uint64(count)},
		Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: uint32(count)}},
	}
	block.Header.Root = ledger.MerkleRoot(block.Leaves())
	must(r.t, disk.PutBatch(batch.Digest(data), 0, data))
	must(r.t, disk.Commit([]store.Block{{Height: height, Record: block.Encode(), Taken: logstore.Digests(block)}}, nil))
	r.grown.Signal()
	synctest.Wait()
}

// prune drops all values that the service allows, except those of so many blocks.
func (r *rig) prune(keep uint64) {
	height := r.config.Store.Height()
	r.Prunable(height - min(height, keep)) // the keeper begins
	time.Sleep(2 * sweepPause)
	synctest.Wait()
	r.drop(r.Prunable(height - min(height, keep)))
}

func (r *rig) drop(last uint64) {
	if last >= r.config.Reader.First() {
		must(r.t, logstore.SetPruned(r.config.Store, last), r.config.Store.DropBatches(last))
	}
}

// edit changes the keys with a prefix in an index that is closed. Checksums stay right, as after a bug. nil deletes.
func (r *rig) edit(dir, prefix string, change func(value []byte) []byte) {
	db, err := openDatabase(r.path(dir), true)
	must(r.t, err)
	defer db.close()
	keys, err := db.keys(prefix, "", 1<<20)
	if len(keys) == 0 {
		r.t.Fatalf("%s has no key with the prefix %q: %v", dir, prefix, err)
	}
	for _, key := range keys {
		value, err := db.get(key)
		must(r.t, err)
		db.put(key, change(value))
	}
	must(r.t, db.flush())
}

func deleted([]byte) []byte { return nil }

// proved returns a page whose proof holds.
func (r *rig) proved(name string) (api.TopicPage, error) {
	checker := proof.TopicChecker{Key: r.config.Keys.Present, Query: api.TopicQuery{Topic: name}}
	page, err := r.Page(r.t.Context(), checker.Query, Read{Proof: true})
	if err == nil {
		must(r.t, checker.Check(page))
	}
	return page, err
}

// servesNothing checks that all kinds of reads are refused, and that the status says so.
func (r *rig) servesNothing() {
	r.t.Helper()
	ctx := r.t.Context()
	_, page := r.Page(ctx, api.TopicQuery{Topic: "names/0"}, Read{})
	_, proof := r.proved("names/0")
	_, list := r.List(ctx, "", "", 10, Read{})
	backup := r.Export(r.config.Store.Height(), func(store.Meta) error { return nil })
	for kind, err := range map[string]error{"a page": page, "a proof": proof, "a list": list, "a backup": backup} {
		if !errors.Is(err, ErrUnavailable) {
			r.t.Errorf("%s: %v, want it to be unavailable", kind, err)
		}
	}
	began := time.Now()
	if _, err := r.Receipts(ctx, api.Position{}, 1, Read{}); !errors.Is(err, ErrUnavailable) || time.Since(began) > 0 {
		r.t.Errorf("receipts: %v after %v, want them to be unavailable at once", err, time.Since(began))
	}
	if status, _ := r.Status(); status.Trouble == "" {
		r.t.Error("the status has no trouble")
	}
}
