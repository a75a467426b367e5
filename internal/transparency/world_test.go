package transparency

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
	"abad/ledger"
)

// These tests run in the time of synctest, with real files. Blocks come from the test, and requests go to the other
// follower without a socket. The scripts of test/cli have real clusters and real HTTP.

const origin = "logs.example/test"

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// copyOfLog is what a follower has of the log.
type copyOfLog struct {
	mu      sync.Mutex
	blocks  [][]string
	pruned  uint64
	changed pace.Broadcast

	reading time.Duration // the values of a block
	read    int           // blocks so far
}

func (c *copyOfLog) add(blocks ...[]string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.blocks = append(c.blocks, blocks...)
	c.changed.Signal()
}

func (c *copyOfLog) Height() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return uint64(len(c.blocks))
}

func (c *copyOfLog) Lacks(height uint64) bool { return height <= c.pruned }

func (c *copyOfLog) WaitHeight(ctx context.Context, height uint64) error {
	for changed := c.changed.Next(); c.Height() < height; changed = c.changed.Next() {
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

func (c *copyOfLog) Block(height uint64) (*ledger.Block, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := bft.Sum(fmt.Append(nil, c.blocks[:height]))
	return &ledger.Block{Header: ledger.BlockHeader{Epoch: height, Previous: all, Values: uint64(len(c.blocks[height-1]))}}, nil
}

func (c *copyOfLog) Values(height uint64) (values []batch.Value, _ error) {
	time.Sleep(c.reading)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read++
	for _, v := range c.blocks[height-1] {
		if height <= c.pruned {
			v = "unchecked"
		}
		values = append(values, batch.Value{Payload: []byte(v)})
	}
	return values, nil
}

type member struct {
	name string
	conf Config
	copy *copyOfLog
	lag  time.Duration // of its blocks

	mu     sync.Mutex
	log    *Log             // nil: it is down
	answer http.HandlerFunc // in place of its own; nil: honest
	lines  bytes.Buffer
	cancel func()
	ended  chan error
}

func (m *member) Write(line []byte) (int, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.lines.Write(line)
}

func (m *member) logged(text string) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return strings.Count(m.lines.String(), text)
}

func (m *member) prove(ctx context.Context, height, index uint64) ([]byte, error) {
	return m.log.Prove(ctx, must(m.copy.Block(height)).Header, index)
}

func (m *member) behave(answer http.HandlerFunc) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.answer = answer
}

type world struct {
	*testing.T
	members []*member
	policy  *c2sp.Policy
	public  http.HandlerFunc // a witness that is no member
	delay   time.Duration    // of each message
	blocks  [][]string
	values  []string
}

// simulate runs a test with the followers of n members, which are not started yet.
func simulate(t *testing.T, n int, test func(w *world)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, cards, q := &world{T: t, delay: 20 * time.Millisecond}, new(c2sp.Policy), must(bft.NewQuorum(n))
		for i := range n {
			m, dir := &member{name: fmt.Sprint("m", i), copy: new(copyOfLog)}, t.TempDir()
			key := func(use string) ed25519.PrivateKey {
				seed := sha256.Sum256([]byte(m.name + use))
				return ed25519.NewKeyFromSeed(seed[:])
			}
			m.conf = Config{
				Tiles: filepath.Join(dir, "www"), State: filepath.Join(dir, "tlog"), LogKey: key("log"), CosignerKey: key("cosigner"),
				Quorum: q, Log: slog.New(slog.NewTextHandler(m, nil)),
			}
			w.check(cards.Add([]byte(must(Card(origin, m.name, "http://"+m.name, m.conf.LogKey, m.conf.CosignerKey)).String())))
			w.members = append(w.members, m)
		}
		w.policy = must(NewPolicy(cards, q))
		for _, m := range w.members {
			m.conf.Policy = w.policy
		}
		defer func() {
			for _, m := range w.members {
				if err := w.stop(m); err != nil || t.Failed() {
					t.Errorf("%s: %v\n%.3000s", m.name, err, m.lines.String())
				}
			}
		}()
		test(w)
	})
}

func (w *world) check(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) start(members ...*member) {
	w.Helper()
	for _, m := range members {
		l, err := Open(m.conf)
		w.check(err)
		l.others.client.Transport = w
		ctx, cancel := context.WithCancel(context.Background())
		m.mu.Lock()
		m.log, m.cancel, m.ended = l, cancel, make(chan error, 1)
		m.mu.Unlock()
		go func() { m.ended <- l.Run(ctx, m.copy) }()
		synctest.Wait()
	}
}

// stop returns the error with which the follower has ended.
func (w *world) stop(m *member) error {
	m.mu.Lock()
	l := m.log
	m.log = nil
	m.mu.Unlock()
	if l == nil {
		return nil
	}
	synctest.Wait()
	m.cancel()
	return errors.Join(<-m.ended, l.Close())
}

func (w *world) RoundTrip(r *http.Request) (*http.Response, error) {
	m := &member{answer: w.public}
	if r.URL.Host != "public" {
		m = w.members[slices.IndexFunc(w.members, func(m *member) bool { return m.name == r.URL.Host })]
	}
	if err := pace.Sleep(r.Context(), w.delay); err != nil {
		return nil, err
	}
	m.mu.Lock()
	l, answer := m.log, m.answer
	m.mu.Unlock()
	out := httptest.NewRecorder()
	switch {
	case answer != nil:
		answer(out, r)
	case l == nil:
		return nil, errors.New("connection refused")
	default:
		serve(l, out, r)
	}
	if err := pace.Sleep(r.Context(), w.delay); err != nil {
		return nil, err
	}
	return out.Result(), nil
}

// serve answers like a plain web server, with add-checkpoint beside it.
func serve(l *Log, out http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodGet {
		http.ServeFile(out, r, l.dir.File(r.URL.Path))
		return
	}
	line, err := l.Cosign(r.Context(), must(io.ReadAll(r.Body)))
	if refused, ok := errors.AsType[*Refusal](err); ok {
		out.WriteHeader(refused.Status)
		line = fmt.Appendln(nil, refused.Size)
	} else if err != nil {
		out.WriteHeader(http.StatusInternalServerError)
	}
	out.Write(line)
}

// decide adds a block of n values to all copies, each after its lag.
func (w *world) decide(n int) {
	var block []string
	for range n {
		block = append(block, fmt.Sprint("value ", len(w.values)+len(block)))
	}
	w.blocks, w.values = append(w.blocks, block), append(w.values, block...)
	for _, m := range w.members {
		if copy := m.copy; m.lag == 0 {
			copy.add(block)
		} else {
			time.AfterFunc(m.lag, func() { copy.add(block) })
		}
	}
}

// hashes computes a tree without tiles.
func hashes(values []string) tlog.HashReader {
	var stored []tlog.Hash
	read := tlog.HashReaderFunc(func(indexes []int64) (list []tlog.Hash, _ error) {
		for _, i := range indexes {
			list = append(list, stored[i])
		}
		return list, nil
	})
	for i, v := range values {
		stored = append(stored, must(tlog.StoredHashes(int64(i), []byte(v), read))...)
	}
	return read
}

func treeOf(values []string) tlog.Tree {
	return tlog.Tree{N: int64(len(values)), Hash: must(tlog.TreeHash(int64(len(values)), hashes(values)))}
}

// signed returns the checkpoint of any values, with the signature of a member as the log.
func signed(m *member, values []string) c2sp.Signed {
	c := c2sp.Checkpoint{Origin: origin, Tree: treeOf(values)}
	return c2sp.Signed{Checkpoint: c, Signatures: []note.Signature{must(c2sp.NewSigner(origin, c2sp.LogKey, m.conf.LogKey)).Sign(c)}}
}

func request(m *member, old int, values []string) c2sp.Request {
	r := c2sp.Request{Old: int64(old), Note: signed(m, values).Bytes()}
	if old > 0 && old <= len(values) {
		r.Hashes = must(tlog.ProveTree(int64(len(values)), r.Old, hashes(values)))
	}
	return r
}

// published returns the size and the cosigners of a member's checkpoint. That has to be valid, true and its own, and a
// plain web server has to have its tiles.
func (w *world) published(m *member) (size int, cosigners string) {
	w.Helper()
	synctest.Wait()
	data, err := os.ReadFile(filepath.Join(m.conf.Tiles, CheckpointFile))
	if errors.Is(err, os.ErrNotExist) {
		return -1, ""
	}
	s, err := m.conf.Policy.Open(data)
	w.check(err)
	if _, own := s.By(must(c2sp.NewSigner(origin, c2sp.LogKey, m.conf.LogKey)).Key); !own || s.Checkpoint != signed(m, w.values[:s.N]).Checkpoint {
		w.Fatalf("%s has published\n%s", m.name, data)
	}
	if s.N > 0 {
		_, err = tiles.NewReader(s.Tree, func(t tlog.Tile) ([]byte, error) { return os.ReadFile(filepath.Join(m.conf.Tiles, tiles.Path(t))) }).Leaves(s.N - 1)
		w.check(err)
	}
	return int(s.N), strings.Join(w.policy.Cosigners(s), " ")
}

// expect waits, and then wants all values in the checkpoints of some members.
func (w *world) expect(after time.Duration, cosigners string, members ...*member) {
	w.Helper()
	time.Sleep(after)
	for _, m := range members {
		if size, got := w.published(m); size != len(w.values) || got != cosigners {
			w.Fatalf("%s has %d of %d values, cosigned by %q and not %q", m.name, size, len(w.values), got, cosigners)
		}
	}
}

// proves checks the proofs of the first and the last value of each block.
func (w *world) proves(m *member) {
	w.Helper()
	before := 0
	for i, block := range w.blocks {
		for _, index := range []int{0, len(block) - 1}[:min(len(block), 2)] {
			p := must(c2sp.ParseProof(must(m.prove(w.Context(), uint64(i+1), uint64(index)))))
			if _, err := p.Verify(w.policy, []byte(block[index])); err != nil || p.Index != int64(before+index) {
				w.Fatalf("%d.%d: index %d, %v", i+1, index, p.Index, err)
			}
		}
		before += len(block)
	}
}
