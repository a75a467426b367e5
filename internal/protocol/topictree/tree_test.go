package topictree

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"golang.org/x/mod/sumdb/tlog"
	"pgregory.net/rapid"

	"abad/bft"
)

func leaves(count int) (list []bft.Hash) {
	for i := range count {
		list = append(list, Leaf(fmt.Append(nil, i)))
	}
	return list
}

func frontierOf(list []bft.Hash) (f Frontier) {
	for _, leaf := range list {
		f.Append(leaf, nil)
	}
	return f
}

func TestRootsAreThoseOfRFC6962(t *testing.T) {
	var stored []tlog.Hash
	reader := tlog.HashReaderFunc(func(indexes []int64) (hashes []tlog.Hash, _ error) {
		for _, i := range indexes {
			hashes = append(hashes, stored[i])
		}
		return hashes, nil
	})
	for n := range int64(70) {
		more, _ := tlog.StoredHashes(n, fmt.Append(nil, n), reader)
		stored = append(stored, more...)
		if want, err := tlog.TreeHash(n+1, reader); err != nil || frontierOf(leaves(int(n+1))).Root() != bft.Hash(want) {
			t.Fatalf("%d leaves: %v", n+1, err)
		}
	}
}

func TestEveryRangeIsProved(t *testing.T) {
	for count := range uint64(20) {
		all := leaves(int(count))
		list := List{Count: count, Root: frontierOf(all).Root()}
		for first := range count {
			for last := first + 1; last <= count; last++ {
				var hashes []bft.Hash
				Outside(count, first, last, func(begin, end uint64) { hashes = append(hashes, frontierOf(all[begin:end]).Root()) })
				if f, err := CheckRange(list, first, all[first:last], hashes); err != nil || !slices.Equal(f.Hashes, frontierOf(all[:first]).Hashes) {
					t.Fatalf("%d to %d of %d: %v", first, last, count, err)
				}
				for name, err := range map[string]error{
					"moved":       second(CheckRange(list, first+1, all[first:last], hashes)),
					"shortened":   second(CheckRange(list, first, all[first:last-1], hashes)),
					"a hash more": second(CheckRange(list, first, all[first:last], append(hashes, bft.Hash{}))),
				} {
					if err == nil && (name != "shortened" || last > 1) {
						t.Fatalf("%d to %d of %d, %s: it holds", first, last, count, name)
					}
				}
			}
		}
	}
}

func second(_ Frontier, err error) error { return err }

// The root depends on the lists alone, and exactly the nodes that are not dropped belong to it.
func TestMap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		editor := func(nodes map[bft.Hash][]byte) Editor {
			return Editor{
				Nodes: func(hash bft.Hash) ([]byte, error) { return nodes[hash], nil },
				Drop:  func(hash bft.Hash) { delete(nodes, hash) },
				Put:   func(hash bft.Hash, node []byte) { nodes[hash] = node },
			}
		}
		ids := rapid.Custom(func(t *rapid.T) ListID { // with long common prefixes
			return ListID{0: rapid.ByteMax(2).Draw(t, "first"), 3: rapid.ByteMax(1).Draw(t, "fourth"), 31: rapid.ByteMax(40).Draw(t, "last")}
		})
		nodes, want, root := map[bft.Hash][]byte{}, map[ListID]List{}, bft.Hash{}
		for round := range rapid.Uint64Range(1, 8).Draw(t, "rounds") {
			var changed []List
			for _, id := range rapid.SliceOfNDistinct(ids, 1, 30, rapid.ID).Draw(t, "ids") {
				want[id] = List{id, round + 1, bft.Hash{1}}
				changed = append(changed, want[id])
			}
			var err error
			if root, err = editor(nodes).Set(root, changed); err != nil {
				t.Fatal(err)
			}
		}
		atOnce := map[bft.Hash][]byte{}
		if other, _ := editor(atOnce).Set(bft.Hash{}, slices.Collect(maps.Values(want))); other != root || len(atOnce) != len(nodes) {
			t.Fatalf("%d nodes, and %d if all lists are set at once", len(nodes), len(atOnce))
		}
		id := ids.Draw(t, "id")
		if got, err := Lookup(root, id, editor(nodes).Nodes); err != nil || got.Count != want[id].Count {
			t.Fatalf("%+v, %v", got, err)
		}
	})
}
