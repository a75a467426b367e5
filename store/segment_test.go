package store

import (
	"bytes"
	"os"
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

// A table is rebuilt once between scrubs, but a slot can be lost after that.
func TestPruningBesideASlotThatIsLostLater(t *testing.T) {
	r := &series{disk: disk{dir: t.TempDir()}, name: "blocks", kinds: "b", scanned: map[uint64]bool{}}
	data := bytes.Repeat([]byte{7}, 3*pageSize)
	must(t, r.append([]item{{'b', 1, data}, {'b', 2, data}, {'b', 3, data}}))
	r.rebuildTable(0)
	changeByte(t, filepath.Join(r.dir, r.fileName(0)), int(r.slotOf('b', 2))+slotSize-1, 1)
	must(t, r.free(0, 1, 3))
	if got, err := r.get('b', 2); err != nil || !bytes.Equal(got.data, data) {
		t.Errorf("%d bytes, %v", len(got.data), err)
	}
}

// A write is cut short, and the next start appends within the length that the torn frame claims.
func TestFramesAfterATornOne(t *testing.T) {
	r := &series{disk: disk{dir: t.TempDir()}, name: "blocks", kinds: "b", scanned: map[uint64]bool{}}
	f, err := r.open(r.fileName(0), os.O_RDWR|os.O_CREATE)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	data := bytes.Repeat([]byte{7}, 100)
	if _, err := f.WriteAt(f.appendFrame(nil, r.firstFrame(), 'b', 1, data)[:frameHead+50], r.firstFrame()); err != nil {
		t.Fatal(err)
	}
	if err := r.append([]item{{'b', 1, data}}); err != nil {
		t.Fatal(err)
	}
	r.rebuildTable(0)
	if got, err := r.peek('b', 1); err != nil || !bytes.Equal(got.data, data) {
		t.Errorf("got %x, %v", got.data, err)
	}
}
