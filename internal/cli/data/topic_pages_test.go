package data

import (
	"io"
	"strings"
	"testing"
)

// The decoder reads ahead, and what it has of the next page must not count for this one.
func TestEachPageHasItsOwnLimit(t *testing.T) {
	padding := strings.Repeat("x", maxProofFile)
	for _, c := range []struct{ size, pages int }{{maxProofFile * 9 / 16, 2}, {maxProofFile, 0}} {
		var parts []io.Reader
		for range 2 {
			parts = append(parts, strings.NewReader(`{"padding":"`), strings.NewReader(padding[:c.size]), strings.NewReader("\"}\n"))
		}
		var pages int
		var last error
		for _, last = range pagesIn(readsFully{io.MultiReader(parts...)}) {
			if last == nil {
				pages++
			}
		}
		if pages != c.pages || last != nil && !strings.HasSuffix(last.Error(), "it is too large") {
			t.Errorf("%d pages of %d bytes, want %d: %v", pages, c.size, c.pages, last)
		}
	}
}

// readsFully fills each buffer, as a file does.
type readsFully struct{ io.Reader }

func (r readsFully) Read(p []byte) (int, error) {
	n, err := io.ReadFull(r.Reader, p)
	if err == io.ErrUnexpectedEOF {
		err = nil
	}
	return n, err
}
