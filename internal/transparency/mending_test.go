package transparency

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

// alone starts one follower, and lets it sign 600 values. It returns the names of its files, and what they have.
func (w *world) alone() (m *member, names []string, files map[string][]byte) {
	m, files = w.members[0], map[string][]byte{}
	w.start(m)
	for _, n := range []int{200, 0, 200, 150, 50} {
		w.decide(n)
		w.expect(3*time.Second, "m0", m)
	}
	root := os.DirFS(filepath.Dir(m.conf.Tiles))
	w.check(fs.WalkDir(root, ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			names, files[name] = append(names, name), must(fs.ReadFile(root, name))
		}
		return err
	}))
	return m, names, files
}

func (w *world) flip(m *member, name string, at int, bits byte) {
	path := filepath.Join(filepath.Dir(m.conf.Tiles), name)
	data := must(os.ReadFile(path))
	data[at] ^= bits
	w.check(os.WriteFile(path, data, 0o600))
}

func (m *member) tile(path string) ([]byte, error) {
	content, err := m.log.Tile(must(tiles.ParsePath(path)))
	if err != nil {
		return nil, err
	}
	var data bytes.Buffer
	err = errors.Join(content.Send(&data), content.Close())
	return data.Bytes(), err
}

// serves checks that a follower gives the right tiles, and that their files are right afterwards.
func (w *world) serves(m *member, files map[string][]byte) {
	w.Helper()
	for name, want := range files {
		path, _ := strings.CutPrefix(name, "www/")
		if !strings.HasPrefix(path, "tile/") {
			continue
		}
		if got, err := m.tile(path); err != nil || !bytes.Equal(got, want) {
			w.Fatalf("%s is served wrong: %v", path, err)
		}
		if got, err := os.ReadFile(m.log.dir.File(path)); err == nil && !bytes.Equal(got, want) {
			w.Fatalf("%s is not mended", path)
		}
	}
	if got := must(m.log.File(PolicyFile)); !bytes.Equal(got, files["www/policy"]) {
		w.Fatalf("the policy is\n%s", got)
	}
	if s, err := w.policy.Open(must(m.log.File(CheckpointFile))); err != nil || s.Tree != treeOf(w.values) {
		w.Fatalf("the checkpoint is %v: %v", s, err)
	}
	w.proves(m)
}

// One byte changes in any file, while the follower runs or is stopped. Readers or new values come first.
func TestAChangedByte(t *testing.T) {
	tier.Slow(t)
	first, until := tier.Seed(t, 0), time.Now().Add(tier.Hunt(t))
	for seed := first; (seed < first+64 || time.Now().Before(until)) && !t.Failed(); seed += 4 {
		t.Run("", func(t *testing.T) { // waits for its parts
			for way := range uint64(4) {
				t.Run(fmt.Sprint("seed ", seed+way), func(t *testing.T) {
					simulate(t, 1, func(w *world) { w.changeAByte(seed + way) })
				})
			}
		})
	}
}

func (w *world) changeAByte(seed uint64) {
	m, names, files := w.alone()
	r, stopped, readers := rand.New(rand.NewPCG(seed, 1)), seed&1 == 0, seed&2 == 0
	name := names[seed/4%uint64(len(names))]
	at := r.IntN(len(files[name]))
	w.Logf("byte %d of %s, stopped: %t", at, name, stopped)
	if stopped {
		w.check(w.stop(m))
	}
	w.flip(m, name, at, 1<<r.IntN(8))
	if stopped {
		if _, err := ReadPolicy(filepath.Join(m.conf.Tiles, PolicyFile)); err != nil { // it may be another log's
			if _, err := Open(m.conf); err == nil || !strings.Contains(err.Error(), "remove it") {
				w.Fatal(err)
			}
			w.lose(m, name)
		}
		w.start(m)
	}
	if readers {
		w.serves(m, files)
	}
	for _, n := range []int{1, 200} {
		w.decide(n)
		time.Sleep(3 * time.Second)
	}
	w.serves(m, files)
	w.expect(0, "m0", m)
}

// What cannot be computed again is neither served nor called unknown.
func TestDamageToWhatIsPruned(t *testing.T) {
	simulate(t, 1, func(w *world) {
		m, _, files := w.alone()
		m.copy.pruned = 3
		w.lose(m, "www/tile/0/000")
		w.serves(m, files) // the bundle has its leaves
		w.flip(m, "www/tile/entries/000", 100, 1)
		for path, want := range map[string]error{
			"entries/000": ErrDamaged, "entries/001": nil, "0/000.p/7": nil,
			"0/002": ErrNoTile, "0/002.p/89": ErrNoTile, "1/000.p/3": ErrNoTile, "9/000.p/1": ErrNoTile,
		} {
			if _, err := m.tile("tile/" + path); !errors.Is(err, want) || want == ErrDamaged && !strings.Contains(err.Error(), path) {
				w.Errorf("%s: %v", path, err)
			}
		}
		w.lose(m, "www/tile/0/000")
		if proof, err := m.prove(w.Context(), 1, 0); !errors.Is(err, ErrDamaged) {
			w.Errorf("%s, %v", proof, err)
		}
	})
}

// A byte that changes after the check is not sent.
func TestDamageDuringARequest(t *testing.T) {
	simulate(t, 1, func(w *world) {
		m, _, files := w.alone()
		content := must(m.log.Tile(must(tiles.ParsePath("tile/entries/000"))))
		defer content.Close()
		w.flip(m, "www/tile/entries/000", 100, 1)
		var sent bytes.Buffer
		if err := content.Send(&sent); err == nil || !bytes.HasPrefix(files["www/tile/entries/000"], sent.Bytes()) {
			w.Errorf("%d bytes are sent: %v", sent.Len(), err)
		}
	})
}

// Until it has signed, a follower does not know which tiles there are.
func TestTilesWhileStarting(t *testing.T) {
	simulate(t, 1, func(w *world) {
		m, _, _ := w.alone()
		w.check(w.stop(m))
		w.lose(m, "copy www/tile/entries/001")
		w.start(m)
		for path, want := range map[string]error{"entries/000": nil, "entries/001": ErrStarting, "0/003": ErrStarting} {
			if _, err := m.tile("tile/" + path); !errors.Is(err, want) {
				w.Errorf("%s: %v", path, err)
			}
		}
	})
}

func TestTheChecksumOfAMark(t *testing.T) {
	m := mark{c2sp.Checkpoint{Origin: origin, Tree: treeOf([]string{"one"})}, 7, bft.Sum(nil)}
	if released, err := parseMark(m.with(m.block.String())); err != nil || *released != m {
		t.Errorf("without a checksum: %v", err)
	}
	for at := range len(m.String()) {
		for bit := range 8 {
			text := []byte(m.String())
			text[at] ^= 1 << bit
			if got, err := parseMark(string(text)); err == nil && *got != m {
				t.Fatalf("%q is taken", text)
			}
		}
	}
}

// repairing is a copy that cannot give values for a while.
type repairing struct {
	*copyOfLog
	fails atomic.Bool
}

var errRepairing = errors.New("a record is being repaired")

func (r *repairing) Values(height uint64) ([]batch.Value, error) {
	if r.fails.Load() && height == r.Height() {
		return nil, errRepairing
	}
	return r.copyOfLog.Values(height)
}

func TestRunAgain(t *testing.T) {
	simulate(t, 1, func(w *world) {
		m := w.members[0]
		m.log = must(Open(m.conf))
		var ctx context.Context
		ctx, m.cancel = context.WithCancel(w.Context())
		m.ended = make(chan error, 1)
		blocks := &repairing{copyOfLog: m.copy}
		run := func() { m.ended <- m.log.Run(ctx, blocks) }
		go run()
		for range 3 {
			synctest.Wait()
			blocks.fails.Store(true)
			w.decide(300)
			if err := <-m.ended; !errors.Is(err, errRepairing) {
				w.Fatal(err)
			}
			blocks.fails.Store(false)
			go run()
			w.expect(3*time.Second, "m0", m)
			w.proves(m)
		}
		if m.copy.read != 3 {
			w.Errorf("%d blocks were read", m.copy.read)
		}
	})
}
