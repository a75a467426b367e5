package text

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

// jsonLines returns the lines as "NUMBER:TEXT", and how much memory was asked for.
func jsonLines(r io.Reader, most int) (lines []string, grown int) {
	for line, err := range JSONLines(r, most, func(n int) error { grown += n; return nil }) {
		if err != nil {
			return append(lines, err.Error()), grown
		}
		if _, long := errors.AsType[*LongLineError](line.Err); long {
			line.Text = []byte("long")
		}
		lines = append(lines, fmt.Sprintf("%d:%s", line.Number, line.Text))
	}
	return lines, grown
}

func TestJSONLinesAtTheirLimit(t *testing.T) {
	for _, most := range []int{5, LineBuffer - 1, LineBuffer, LineBuffer + 1, 3 * LineBuffer} {
		full := strings.Repeat("x", most)
		for _, end := range []string{"", "\r\n"} {
			got, grown := jsonLines(strings.NewReader(full+"\r\n"+full+"y\n\n"+full+full+"\n1\n"+full+end), most)
			if !slices.Equal(got, []string{"1:" + full, "2:long", "4:long", "5:1", "6:" + full}) || grown > most || (grown > 0) != (most >= LineBuffer) {
				t.Errorf("at most %d bytes: %.10q with %d more bytes", most, got, grown)
			}
		}
	}
}

// A line that a broken stream has left incomplete may still be valid JSON.
func TestJSONLinesThatAreCutOff(t *testing.T) {
	got, _ := jsonLines(io.MultiReader(strings.NewReader("1\n2"), iotest.ErrReader(io.ErrUnexpectedEOF)), 10)
	if !slices.Equal(got, []string{"1:1", "unexpected EOF"}) {
		t.Errorf("%q", got)
	}
}

// The lines do not depend on how the bytes arrive.
func FuzzJSONLines(f *testing.F) {
	for _, seed := range []string{"1\r\n\r\n2\r3\n", "\ufeff{}\n\ufeff{}\n\x1a", "\xff\xfe1\x00\r\x00\n\x00", "12345678901\n1"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, data string) {
		if Container([]byte(data)) != "" {
			return // it is known only by the bytes that come first
		}
		want, _ := jsonLines(strings.NewReader(data), 10)
		if got, _ := jsonLines(iotest.OneByteReader(strings.NewReader(data)), 10); !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	})
}
