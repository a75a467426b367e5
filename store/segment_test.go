package store

import (
	"bytes"
	"path/filepath"
	"testing"
)

// A full disk refuses a rebuilt table. Pruning must still know the frames whose slots are only in memory.
func TestPruningBesideAnUnwrittenTable(t *testing.T) {
	r := &series{disk: disk{dir: t.TempDir()}, name: "blocks", kinds: "b", scanned: map[uint64]bool{}}
	data := bytes.Repeat([]byte{7}, 3*pageSize)
	must(t, r.append([]item{{'b', 1, data}, {'b', 2, data}, {'b', 3, data}}))
	changeByte(t, filepath.Join(r.dir, r.fileName(0)), int(r.slotOf('b', 2))+slotSize-1, 1)
	r.readOnly = true // as good as a refused write
	r.rebuildTable(0)
	r.readOnly = false
	must(t, r.free(0, 1, 3))
	if got, err := r.get('b', 2); err != nil || !bytes.Equal(got.data, data) {
		t.Errorf("%d bytes, %v", len(got.data), err)
	}
}
