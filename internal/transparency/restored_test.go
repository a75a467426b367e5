package transparency

import (
	"fmt"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/testing/statetest"
	"abad/internal/testing/tier"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

// A follower runs twice, with the same keys. One of the two is stopped again and again, also before it has signed what
// it has written, and may lose files.
func TestRestoredEqualsRanThrough(t *testing.T) {
	tier.Slow(t)
	var reached sync.Map
	t.Cleanup(func() {
		for _, want := range []string{"tiles that are not signed", "the end of a tile", "lost files", "tiles of other members"} {
			if _, is := reached.Load(want); !is {
				t.Errorf("no restart with %s", want)
			}
		}
	})
	for seed := range uint64(4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulate(t, []int{4, 1, 1, 1}[seed%4], func(w *world) { w.restoreTree(seed, &reached) })
		})
	}
}

func (w *world) restoreTree(seed uint64, reached *sync.Map) {
	r := rand.New(rand.NewPCG(seed, 1))
	ran, alone, dir := w.members[0], len(w.members) == 1, w.TempDir()
	restored := &member{name: "restored", conf: ran.conf, copy: new(copyOfLog)}
	restored.conf.Tiles, restored.conf.State = filepath.Join(dir, "www"), filepath.Join(dir, "tlog")
	restored.conf.Log = slog.New(slog.NewTextHandler(restored, nil))
	w.members = append(w.members, restored)
	w.start(w.members...)
	decide := func() {
		toEdge := tiles.Width - len(w.values)%tiles.Width
		w.decide([]int{0, 1, r.IntN(tiles.Width), toEdge - 1, toEdge, toEdge + 1}[r.IntN(6)])
	}
	compare := func(when string) {
		time.Sleep(time.Minute)
		synctest.Wait()
		if len(restored.ended) > 0 {
			w.Fatalf("block %d, %s: %v", len(w.blocks), when, w.stop(restored))
		}
		if diff := w.diffTrees(ran, restored); diff != "" {
			w.Fatalf("block %d, %s:\n%s", len(w.blocks), when, diff)
		}
	}
	for range 6 {
		for range r.IntN(3) {
			decide()
			synctest.Wait()
		}
		if len(w.values)/tiles.Width > int(restored.log.cosigner.head.get().N)/tiles.Width {
			reached.Store("tiles that are not signed", true)
		} else if len(w.values) > 0 && len(w.values)%tiles.Width == 0 {
			reached.Store("the end of a tile", true)
		}
		w.check(w.stop(restored))
		if r.IntN(2) == 0 {
			w.lose(restored, []string{"tlog", "tlog/sizes", "www/tile/0", "www/checkpoint", "www", "tlog www"}[r.IntN(6)])
			reached.Store("lost files", true)
			if !alone {
				restored.copy.pruned = uint64(r.IntN(len(w.blocks) + 1))
			}
		}
		w.start(restored)
		compare("restored")
		decide()
		compare("going on")
	}
	if restored.logged("the tiles are copied") > 0 {
		reached.Store("tiles of other members", true)
	}
}

// served returns the files that readers get. A partial tile depends on when trees were signed, and the checkpoint's are checked.
func (w *world) served(m *member) map[string]string {
	files, root := map[string]string{}, os.DirFS(m.conf.Tiles)
	w.check(fs.WalkDir(root, ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() && !strings.Contains(name, ".p/") && name != CheckpointFile {
			files[name] = string(must(fs.ReadFile(root, name)))
		}
		return err
	}))
	size, cosigners := w.published(m)
	files[CheckpointFile] = fmt.Sprint(size, cosigners)
	return files
}

// diffTrees compares two followers that are at rest.
func (w *world) diffTrees(a, b *member) string {
	all := func(m *member) []any {
		// The sizes of the last blocks wait for the next tree that is signed.
		w.check(m.log.state.added.Flush())
		l, head := m.log, m.log.cosigner.head.get()
		list := []any{l, head, must(l.state.sizeAfter(head.height)), w.served(m), must(os.ReadFile(l.state.sizes.Name()))}
		for _, s := range []*c2sp.Signed{&head.Signed, l.publisher.best.get(), l.publisher.published.get()} {
			list = append(list, s, w.policy.Cosigners(*s))
		}
		return list
	}
	w.proves(b)
	return statetest.Diff(all(a), all(b),
		// Each has its own files, connections, log lines and metrics.
		"transparency.Config.Tiles", "transparency.Config.State", "transparency.Config.Log", "tiles.Dir.path",
		"transparency.state.dir", "transparency.state.sizes", "transparency.state.added", "transparency.builder.blocks",
		"transparency.Log.original", "tiles.Mender.Leaves", "tiles.Mender.Mended", "transparency.others.client", "transparency.cosigner.evidence", "transparency.publisher.log", "transparency.publisher.cosigned",
		"transparency.builder.reports", "transparency.publisher.reports", "transparency.witness.failed",
		"transparency.publisher.work", "tiles.Writer.writing", "tiles.Writer.failed", "transparency.newest.changed",
		// What it found at its start is a lower bound, which the tree has passed.
		"transparency.Log.earlier", "transparency.state.last", "transparency.builder.least", "transparency.publisher.found", "transparency.publisher.least",
		// These say whom it asks next, and which partial tiles of earlier checkpoints stay.
		"transparency.builder.turns", "tiles.Dir.pinned",
		// Compared by what they point to.
		"transparency.newest.value",
		// They have the time at which they were made, and the order in which they came. Their signers are compared.
		"c2sp.Signed.Signatures",
		// An empty block makes no new tree, unless it is signed again. The size after that block is compared.
		"transparency.head.height",
	)
}
