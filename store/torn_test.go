package store

import (
	"bytes"
	"os"
	"testing"
)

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
