package follow

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/seal"
	"abad/store"
)

// history is a cluster of one node with a value in each block, and stopped followers that have copied it up to some heights.
type history struct {
	*apitest.Cluster
	t       *testing.T
	entries map[uint64]api.Entry // by block
	dirs    map[uint64]string    // by height
	height  uint64
}

func newHistory(t *testing.T, heights ...uint64) *history {
	h := &history{Cluster: apitest.StartCluster(t, 1, nil), t: t, entries: map[uint64]api.Entry{}, dirs: map[uint64]string{}}
	node := connect(t, h.URLs[0])
	for _, height := range heights {
		for h.height < height {
			if h.height%4 == 2 {
				id := h.Nodes[0].Mempool.NewID()
				receipt, err := node.SubmitID(t.Context(), id, seal.New(config(t, h.Cluster).Keys.Present, id, []byte("sealed")))
				h.must(err)
				h.height = receipt.Block
			} else {
				h.height = submit(t, h.Cluster, fmt.Sprint("value ", h.height+1))
			}
		}
		conf := config(t, h.Cluster, h.URLs...)
		f, api, stop := run(t, conf)
		same(t, h.Cluster, f, api, h.height)
		testnet.Eventually(t, "it has the beacons", func() bool { return f.copy.Beacons.Has(h.height) })
		stop()
		h.dirs[height] = conf.Dir
	}
	for e, err := range node.Log(t.Context(), client.Position{Block: 1}) {
		h.must(err)
		h.entries[e.Block] = e
	}
	return h
}

func (h *history) must(errs ...error) {
	h.t.Helper()
	if err := errors.Join(errs...); err != nil {
		h.t.Fatal(err)
	}
}

const nowhere = "http://127.0.0.1:1"

// follow runs a follower in a directory, or in a new one if that is "".
func (h *history) follow(dir string, sources ...string) (*Follower, *client.Client, func()) {
	conf := config(h.t, h.Cluster, sources...)
	if dir != "" {
		conf.Dir = dir
	}
	return run(h.t, conf)
}

// pruned returns a source that has the log up to a height, without the values and the headers of the first blocks.
func (h *history) pruned(height, values, headers uint64) string {
	s, err := store.Open(h.dirs[height], store.Options{})
	h.must(err)
	h.must(logstore.SetPruned(s, values), s.DropBatches(values))
	_, err = s.DropNames(1, values)
	h.must(err, s.DropBlocks(headers, nil), s.Close())
	_, source, _ := h.follow(h.dirs[height], nowhere)
	return source.URL()
}

// awaitGaps waits until a follower has the last block, and just these gaps.
func (h *history) awaitGaps(of *client.Client, values, headers string) {
	h.t.Helper()
	testnet.Eventually(h.t, "the gaps are "+values+" and "+headers, func() bool {
		s, err := of.Status(h.t.Context())
		return err == nil && s.Certified >= h.height && fmt.Sprint(s.Gaps) == values && fmt.Sprint(s.HeaderGaps) == headers
	})
}

// serves checks that a follower has the values of some blocks: by position, by id and opened, and their beacons.
func (h *history) serves(f *Follower, first, last uint64) {
	h.t.Helper()
	for block := first; block <= last; block++ {
		want := h.entries[block]
		testnet.Eventually(h.t, fmt.Sprint("block ", block, " is served"), func() bool {
			values, err := f.Values(block)
			h.must(err)
			opened, err := f.TryUnseal(block, values[0])
			h.must(err)
			at, err := f.Find(h.t.Context(), want.ID)
			if errors.Is(err, logstore.ErrNotFound) {
				h.t.Fatal(err)
			}
			_, beacon := f.StoredBeacon(block)
			return err == nil && beacon && at.Block == block && opened.State == want.Sealed && string(opened.Text) == string(want.Text)
		})
	}
}

// A follower is down until its source has pruned the blocks after its last one.
func TestGap(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		headers               uint64
		skipped, partlyFilled string
	}{"of values": {0, "[]", "[]"}, "of headers": {20, "[{7 20}]", "[{13 20}]"}} {
		t.Run(name, func(t *testing.T) {
			h := newHistory(t, 6, 12, 24)
			short, dir := h.pruned(24, 20, c.headers), h.dirs[6]
			f, archive, stop := h.follow(dir, short)
			h.awaitGaps(archive, "[{7 20}]", c.skipped)
			h.serves(f, 1, 6)
			h.serves(f, 21, 24)
			for _, read := range []func(client.Position) func(func(api.Entry, error) bool){
				func(from client.Position) func(func(api.Entry, error) bool) { return archive.Log(t.Context(), from) },
				func(from client.Position) func(func(api.Entry, error) bool) { return archive.Stream(t.Context(), from) },
			} {
				var last uint64
				var refused *client.Error
				for e, err := range read(client.Position{Block: 1}) {
					if errors.As(err, &refused) || err != nil || e.Block != last+1 {
						break
					}
					last = e.Block
				}
				if last != 6 || refused == nil || refused.First != 21 || !strings.Contains(refused.Message, "blocks 7 to 20") {
					t.Errorf("a reader ends after block %d with %v", last, refused)
				}
			}
			// A client of an earlier release connects again at its last value.
			again, err := http.NewRequestWithContext(t.Context(), http.MethodGet, archive.URL()+"/v1/log/stream?from=6.0", nil)
			h.must(err)
			again.Header.Set(api.ClusterHeader, f.Cluster().String())
			answer, err := http.DefaultClient.Do(again)
			h.must(err)
			if answer.Body.Close(); answer.StatusCode != http.StatusGone {
				t.Errorf("a stream that only repeats a value: status %d", answer.StatusCode)
			}
			if _, err := f.Find(t.Context(), h.entries[9].ID); !errors.Is(err, logstore.ErrPruned) {
				t.Errorf("a value in the gap: %v", err)
			}

			g, second, _ := h.follow("", archive.URL())
			h.awaitGaps(second, "[{7 20}]", c.skipped)
			h.serves(g, 1, 6)

			// One source claims to have everything, and one has a part of the gap.
			stop()
			h.must(logstore.DropIndex(dir))
			_, part, _ := h.follow(h.dirs[12], nowhere)
			boaster := liar(t, h.URLs[0], func(w http.ResponseWriter, _ *http.Request, honest []byte) {
				w.Write(bytes.ReplaceAll(honest, []byte("value "), []byte("VALUE ")))
			})
			f, archive, stop = h.follow(dir, boaster, short, part.URL())
			h.awaitGaps(archive, "[{13 20}]", c.partlyFilled)
			h.serves(f, 1, 12)

			stop()
			f, archive, _ = h.follow(dir, short, h.URLs[0])
			h.awaitGaps(archive, "[]", "[]")
			h.serves(f, 1, 24)
			same(t, h.Cluster, f, archive, h.height)
		})
	}
}

// spoiling returns a source with the whole log that cannot deliver the value of one block.
func (h *history) spoiling(block uint64) string {
	return liar(h.t, h.URLs[0], func(w http.ResponseWriter, _ *http.Request, honest []byte) {
		w.Write(bytes.ReplaceAll(honest, fmt.Append(nil, "value ", block), fmt.Append(nil, "VALUE ", block)))
	})
}

// provesAlone checks the proofs of a stopped follower up to a block.
func (h *history) provesAlone(dir string, last uint64) {
	h.t.Helper()
	f, _, stop := h.follow(dir, nowhere)
	defer stop()
	for block := uint64(1); block <= last; block++ {
		v, p, err := f.Prove(h.t.Context(), block, 0)
		h.must(err)
		h.must(p.Verify(f.conf.Keys.Present, v))
	}
}

// A follower has stored a part of an offer, without the certificate at its end. The blocks after that part may never come.
func TestBlocksBeforeTheirCertificate(t *testing.T) {
	tier.Slow(t)
	h := newHistory(t, 24)
	conf := config(t, h.Cluster, h.spoiling(14))
	f, err := New(conf)
	h.must(err)
	r, err := f.copier.Ask(t.Context(), 0, logsync.Request{From: 1, Values: 1})
	h.must(err)
	for i := range r.Blocks[:len(r.Blocks)-1] {
		r.Blocks[i].Certificate = ledger.Certificate{}
	}
	lie, err := f.write(r.Blocks, r.Stream, 1)
	if r.Close(); lie == nil || f.Height() != 13 {
		t.Fatalf("it has %d blocks: %v", f.Height(), lie)
	}
	stopped, stop := context.WithCancel(t.Context())
	stop()
	h.must(err, f.Run(stopped))
	h.provesAlone(conf.Dir, 13)

	_, archive, stop := h.follow(conf.Dir, h.pruned(24, 20, 20))
	h.awaitGaps(archive, "[{14 20}]", "[{14 20}]")
	g, second, stopSecond := h.follow("", archive.URL())
	h.awaitGaps(second, "[{14 20}]", "[{14 20}]")
	stop()
	stopSecond()
	h.provesAlone(conf.Dir, 13)
	h.provesAlone(g.conf.Dir, 13)

	f, archive, _ = h.follow(conf.Dir, h.URLs[0])
	h.awaitGaps(archive, "[]", "[]")
	testnet.Eventually(t, "the bridge is deleted", func() bool {
		bridge, err := logstore.ReadBridge(f.store, 14)
		return err == nil && len(bridge.Blocks) == 0
	})
}

// One block that the only source cannot deliver does not hold up the others. Who waits for them, waits through the source's pauses.
func TestFillPassesOverABlock(t *testing.T) {
	tier.Slow(t)
	h := newHistory(t, 4, 6, 24)
	short := h.pruned(24, 20, 0)
	for _, height := range []uint64{4, 6} {
		_, archive, stop := h.follow(h.dirs[height], short)
		h.awaitGaps(archive, fmt.Sprintf("[{%d 20}]", height+1), "[]")
		stop()
	}
	f, archive, stop := h.follow(h.dirs[6], h.spoiling(10))
	h.must(f.RetryAfterFill(t.Context(), logstore.ErrPruned, func(context.Context) error {
		_, err := f.Values(20)
		return err
	}))
	h.awaitGaps(archive, "[{10 10}]", "[]")
	stop()

	// This source fails as a whole on any offer with block 5.
	damaged := liar(t, h.URLs[0], func(w http.ResponseWriter, r *http.Request, body []byte) {
		if r.URL.Path == "/v1/blocks" && r.URL.Query().Get("from") == "5" {
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		w.Write(body)
	})
	f, _, _ = h.follow(h.dirs[4], damaged)
	testnet.Eventually(t, "the blocks after it", func() bool { return !f.Lacks(9) && !f.Lacks(20) })
}

// An empty follower begins where its source does, and gets the rest from a source that comes later, within its own retention.
func TestStartAfterDroppedHeaders(t *testing.T) {
	h := newHistory(t, 24)
	conf := config(t, h.Cluster, h.pruned(24, 20, 16))
	_, copied, stop := run(t, conf)
	h.awaitGaps(copied, "[{1 20}]", "[{1 16}]")
	stop()

	conf.Peers, conf.Retain = slices.Concat(conf.Peers, config(t, h.Cluster, h.URLs...).Peers), logstore.Retention{Blocks: 14}
	f, copied, _ := run(t, conf)
	h.awaitGaps(copied, "[{1 10}]", "[]")
	h.serves(f, 11, 24)
	if !f.Whole() {
		t.Error("it lacks nothing that it retains, and does not say so")
	}
}

// A follower that cannot go on names the way out.
func TestStuckFollowerSaysWhy(t *testing.T) {
	h := newHistory(t, 8)
	short := h.pruned(8, 4, 4)
	tiles, few := config(t, h.Cluster, short), config(t, h.Cluster, short, nowhere)
	tiles.AllHeaders = true
	few.Quorum, _ = bft.NewQuorum(4)
	for want, conf := range map[string]Config{"a transparency log needs all headers": tiles, "only on the word of 2": few} {
		f, _, _ := run(t, conf)
		testnet.Eventually(t, want, func() bool {
			s, err := f.Status(t.Context())
			return err == nil && s.Height == 0 && strings.Contains(strings.Join(s.Unready, ""), want)
		})
	}
}

func TestASourceCannotSplitGapsWithoutEnd(t *testing.T) {
	var gaps logstore.Ranges
	for i := range uint64(logstore.MaxGaps / 2) {
		gaps = gaps.With(10*i+1, 10*i+5)
	}
	lacks := logstore.Ranges{{First: 1, Last: 2}}
	if got := fillable(gaps[:len(gaps)-1], 15, lacks, nil); fmt.Sprint(got) != "[{3 5} {11 15}]" {
		t.Errorf("below the limit: %v", got)
	}
	if got := fillable(gaps, 15, lacks, nil); fmt.Sprint(got) != "[{11 15}]" {
		t.Errorf("at the limit: %v", got)
	}
}
