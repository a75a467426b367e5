package tiles

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math/bits"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/base/system"
	"abad/internal/testing/tier"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func value(i int64) []byte { return fmt.Append(nil, "value ", i) }

// rootOfValues is the definition in RFC 6962, section 2.1.
func rootOfValues(from, to int64) tlog.Hash {
	switch to - from {
	case 0:
		return sha256.Sum256(nil)
	case 1:
		return sha256.Sum256(append([]byte{0}, value(from)...))
	}
	middle := from + 1<<(bits.Len64(uint64(to-from-1))-1)
	left, right := rootOfValues(from, middle), rootOfValues(middle, to)
	return sha256.Sum256(slices.Concat([]byte{1}, left[:], right[:]))
}

func open(t testing.TB) *Dir {
	d := must(Open(t.TempDir()))
	t.Cleanup(func() { d.Close() })
	return d
}

// grow goes on from a tree to a size.
func grow(t *testing.T, d *Dir, from tlog.Tree, size int64) tlog.Tree {
	t.Helper()
	w, err := d.Resume(from)
	check(t, err)
	for i := from.N; i < size; i++ {
		check(t, w.Append(value(i)))
	}
	check(t, w.Flush())
	return w.Tree()
}

func files(t *testing.T, d *Dir) string {
	t.Helper()
	var names []string
	check(t, fs.WalkDir(os.DirFS(d.path), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			names = append(names, strings.TrimPrefix(name, "tile/"))
		}
		return err
	}))
	return strings.Join(names, " ")
}

// At each size around the edges of tiles, the tree has the right root, can be resumed, and has all earlier ones.
func TestTree(t *testing.T) {
	tier.Slow(t)
	d := open(t)
	var tree tlog.Tree
	var earlier []tlog.Tree
	for _, size := range []int64{0, 1, 2, 3, 255, 256, 257, 512, 1000, 65535, 65536, 65537, 66000} {
		if tree = grow(t, d, tree, size); tree.N != size || tree.Hash != rootOfValues(0, size) {
			t.Fatalf("%d values give %v", size, tree)
		}
		earlier = append(earlier, tree)
	}
	for _, old := range earlier {
		if root, err := NewReader(tree, d.Read).Root(old.N); err != nil || root != old.Hash {
			t.Errorf("the root of %d values: %v, %v", old.N, root, err)
		}
		if again := grow(t, d, old, old.N+300); again.Hash != rootOfValues(0, again.N) { // as after a crash
			t.Errorf("from %d values on: %v", old.N, again)
		}
	}
	for i, r := int64(100), NewReader(tree, d.Read); i < tree.N; {
		for _, leaf := range must(r.Leaves(i)) {
			if !bytes.Equal(leaf, value(i)) {
				t.Fatalf("leaf %d is %q", i, leaf)
			}
			i++
		}
	}
}

func TestLongValues(t *testing.T) {
	d := open(t)
	w := must(d.Resume(tlog.Tree{}))
	fits, long := bytes.Repeat([]byte{'a'}, 65535), bytes.Repeat([]byte{'b'}, 65536)
	check(t, errors.Join(w.Append(fits), w.Append(long), w.Flush()))
	sum := sha256.Sum256(long)
	if got := must(os.ReadFile(d.File("tile/entries/000.p/2"))); !bytes.Equal(got, slices.Concat([]byte{0xff, 0xff}, fits, []byte{0, 32}, sum[:])) {
		t.Errorf("the bundle has %d bytes", len(got))
	}
}

// A plain web server has the partial tiles of the last two checkpoints, and no others beside full ones.
func TestPartialTiles(t *testing.T) {
	d := open(t)
	want := func(names string) {
		t.Helper()
		if got := files(t, d); got != names {
			t.Fatalf("there are %s\nand not   %s", got, names)
		}
	}
	tree := grow(t, d, grow(t, d, tlog.Tree{}, 3), 7)
	check(t, d.Pin(5, d.Read))
	want("0/000.p/3 0/000.p/5 0/000.p/7 entries/000.p/3 entries/000.p/5 entries/000.p/7")
	tree = grow(t, d, tree, 258)
	check(t, d.Pin(258, d.Read))
	check(t, d.Pin(258, d.Read))
	want("0/000 0/000.p/5 0/001.p/2 1/000.p/1 entries/000 entries/000.p/5 entries/001.p/2")
	if got := must(os.ReadFile(d.File("tile/entries/000.p/5"))); !bytes.HasSuffix(got, []byte("\x00\x07value 4")) {
		t.Errorf("%q", got)
	}
	grow(t, d, tree, 259)
	check(t, d.Pin(259, d.Read))
	want("0/000 0/001.p/2 0/001.p/3 1/000.p/1 entries/000 entries/001.p/2 entries/001.p/3")
}

// The tiles of another log stay, whether they are narrower or wider than ours.
func TestNothingIsOverwritten(t *testing.T) {
	for _, sizes := range [][2]int64{{3, 2}, {3, 3}, {3, 4}, {3, 256}, {256, 3}, {256, 256}} {
		d := open(t)
		theirs := grow(t, d, tlog.Tree{}, sizes[0])
		w := must(d.Resume(tlog.Tree{}))
		var err error
		for range sizes[1] {
			err = errors.Join(err, w.Append([]byte("other")))
		}
		if err = errors.Join(err, w.Flush()); !errors.Is(err, ErrDiffers) {
			t.Errorf("%v: %v", sizes, err)
		}
		if _, err := NewReader(theirs, d.Read).Leaves(0); err != nil {
			t.Errorf("%v: %v", sizes, err)
		}
	}
}

// Neither a reader nor a writer goes on with a file that is changed, cut short or gone.
func TestDamage(t *testing.T) {
	d := open(t)
	tree := grow(t, d, tlog.Tree{}, 600)
	for _, name := range strings.Fields(files(t, d)) {
		path := d.File("tile/" + name)
		good := must(os.ReadFile(path))
		changed := slices.Clone(good)
		changed[len(good)-1] ^= 1
		for _, bad := range [][]byte{changed, good[:len(good)-1], {}, nil} {
			if check(t, os.Remove(path)); bad != nil {
				check(t, os.WriteFile(path, bad, 0o644))
			}
			var err error
			for from := int64(0); from < tree.N && err == nil; from += Width {
				_, err = NewReader(tree, d.Read).Leaves(from)
			}
			if err == nil {
				t.Errorf("%s of %d bytes is read", name, len(bad))
			}
			if _, err := d.Resume(tree); (err != nil) != (bad == nil || strings.Contains(name, ".p")) {
				t.Errorf("%s of %d bytes is resumed: %v", name, len(bad), err)
			}
			check(t, os.WriteFile(path, good, 0o644))
		}
	}
	full := grow(t, d, tree, 768) // it has no partial bundle
	full.Hash[0] ^= 1
	if _, err := d.Resume(full); err == nil {
		t.Error("a tree with another root is resumed")
	}
}

func TestOneWriterAtATime(t *testing.T) {
	path := t.TempDir()
	d := must(Open(path))
	if _, err := Open(path); !errors.Is(err, system.ErrLocked) {
		t.Error(err)
	}
	check(t, os.WriteFile(filepath.Join(path, unfinished+"half"), nil, 0o600))
	check(t, d.unlock()) // it is killed
	if d = must(Open(path)); files(t, d) != "" {
		t.Error(files(t, d))
	}
	check(t, d.Close())
}

func TestPaths(t *testing.T) {
	for path, want := range map[string]tlog.Tile{
		"tile/0/000": {H: 8, W: 256}, "tile/2/x001/x002/003.p/255": {H: 8, L: 2, N: 1002003, W: 255}, "tile/entries/x001/000.p/1": {H: 8, L: -1, N: 1000, W: 1},
	} {
		if got, err := ParsePath(path); got != want || err != nil {
			t.Errorf("%s: %v, %v", path, got, err)
		}
	}
	for _, path := range []string{"", "0/000", "tile/data/000", "tile/0/0", "tile/00/000", "tile/-1/000", "tile/0/000.p/0", "tile/0/000.p/256", "tile/0/x000/001", "tile/0/../000"} {
		if got, err := ParsePath(path); err == nil {
			t.Errorf("%s: %v", path, got)
		}
	}
}

func FuzzParsePath(f *testing.F) {
	f.Add(Path(tlog.Tile{H: height, L: bundles, N: 1234067, W: 5}))
	f.Fuzz(func(t *testing.T, path string) {
		if tile, err := ParsePath(path); err == nil && (Path(tile) != path || !filepath.IsLocal(path)) {
			t.Errorf("%q: %v", path, tile)
		}
	})
}

// Whatever a source gives as a bundle, the reader returns the true leaves or none.
func FuzzBundle(f *testing.F) {
	d := open(f)
	w := must(d.Resume(tlog.Tree{}))
	check(f, errors.Join(w.Append(value(0)), w.Append(value(1)), w.Flush()))
	f.Add(w.bundle)
	f.Fuzz(func(t *testing.T, data []byte) {
		leaves, err := NewReader(w.Tree(), func(tile tlog.Tile) ([]byte, error) {
			if tile.L != bundles {
				return d.Read(tile)
			}
			start, err := Cut(tile, bytes.NewReader(data), int64(len(data)))
			if err != nil {
				return data, nil
			}
			return data[:start.Size()], nil
		}).Leaves(0)
		if err == nil && !slices.EqualFunc(leaves, [][]byte{value(0), value(1)}, bytes.Equal) {
			t.Errorf("%q", leaves)
		}
	})
}

func BenchmarkAppend(b *testing.B) {
	w, value := must(open(b).Resume(tlog.Tree{})), make([]byte, 250)
	b.ReportAllocs()
	for b.Loop() {
		check(b, w.Append(value))
	}
	check(b, w.Flush())
}
