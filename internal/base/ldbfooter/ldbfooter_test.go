package ldbfooter

import (
	"bytes"
	"encoding/binary"
	"testing"
)

func TestBelow(t *testing.T) {
	const limit = 300
	for large := range 4 {
		for number, want := range map[uint64]bool{limit - 1: true, limit: false} {
			footer := make([]byte, Size)
			binary.PutUvarint(footer[large:], number)
			if got := Below(footer, limit); got != want {
				t.Errorf("with %d as number %d: %v, want %v", number, large, got, want)
			}
		}
	}
	if Below(bytes.Repeat([]byte{0xff}, Size), limit) || Below(make([]byte, 3), limit) {
		t.Error("a footer without four numbers passes")
	}
}
