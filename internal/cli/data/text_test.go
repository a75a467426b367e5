package data

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/internal/testing/tier"
)

func TestPlain(t *testing.T) {
	for given, want := range map[string]string{
		"hello world": "hello world", "grüß": "grüß", "": `""`, `"quoted"`: `"\"quoted\""`,
		"two\nlines": `"two\nlines"`, "\x1b[31mred": `"\x1b[31mred"`, "\xff": `"\xff"`, "a\u202eb": `"a\u202eb"`,
	} {
		if got := plain([]byte(given)); got != want {
			t.Errorf("%q is shown as %s, not %s", given, got, want)
		}
	}
}

// A line can be as long as the largest value. A longer one is refused without keeping
// it in memory, and the next line is read normally. Blank lines are no values. A \r within a line is data.
func TestLines(t *testing.T) {
	tier.Slow(t)
	long := strings.Repeat("x", batch.MaxSize-1) // with its line feed it has the largest size
	input := "\ufeffone\r\n\r\n \u00a0\n10%\r20%\n" + long + "\n" + long + "y\n" + " last "
	var got []string
	for line, err := range valueLines(strings.NewReader(input), io.Discard) {
		if err != nil {
			if !errors.Is(err, errLine) {
				t.Fatal(err)
			}
			line = []byte("refused")
		}
		got = append(got, string(line[:min(len(line), 10)]))
	}
	if want := []string{"one", "10%\r20%", "xxxxxxxxxx", "refused", " last "}; !slices.Equal(got, want) {
		t.Errorf("%q, not %q", got, want)
	}
}

type broken struct{ io.Reader }

func (b broken) Read(p []byte) (int, error) {
	if n, err := b.Reader.Read(p); err == nil {
		return n, nil
	}
	return 0, io.ErrUnexpectedEOF
}

// If reading fails within a line, the incomplete line is not a value.
func TestLinesOfABrokenInput(t *testing.T) {
	var got []string
	var last error
	for line, err := range valueLines(broken{strings.NewReader("one\ntw")}, io.Discard) {
		if last = err; err == nil {
			got = append(got, string(line))
		}
	}
	if !slices.Equal(got, []string{"one"}) || !errors.Is(last, io.ErrUnexpectedEOF) {
		t.Errorf("%q, and then %v", got, last)
	}
}

// The line for a value says "ahead" if the node does not have the block yet, because a
// read from this node would not find the value.
func TestReceiptLine(t *testing.T) {
	var out strings.Builder
	s := submitter{out: &out}
	for _, ahead := range []bool{false, true} {
		if err := s.print(api.Receipt{Block: 3, Index: 1, MS: 2.5, Ahead: ahead}); err != nil {
			t.Fatal(err)
		}
	}
	const place = "3 1 00000000000000000000000000000000 2.5ms"
	if want := place + "\n" + place + " ahead\n"; out.String() != want {
		t.Errorf("%q, want %q", out.String(), want)
	}
}
