package release

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	clean "abad/internal/base/text"
)

const sentence = "x.toml was written by a newer release (format 9, this program supports 5): run that release"

func TestText(t *testing.T) {
	for text, rest := range map[string]string{
		"":                                    "",
		"a = 1\n":                             "a = 1\n",
		"format = 1\na = 1\n":                 "\na = 1\n",
		"# one\nformat 1\r\na\r\n":            "# one\n\na\n",
		"a = 1\nformat=1 # the first\nb = 2":  "a = 1\n\nb = 2",
		"format = \"json\"\n":                 "format = \"json\"\n",
		"format = 0\n":                        "format = 0\n",
		"format9\nformats = 9\nmy format 9\n": "format9\nformats = 9\nmy format 9\n",
		"[log]\nformat = 9\n":                 "[log]\nformat = 9\n",
		"a = 1\n [[b]]\nformat = 9\n":         "a = 1\n [[b]]\nformat = 9\n",
	} {
		if got, err := Text("x.toml", []byte(text)); err != nil || string(got) != rest {
			t.Errorf("%q becomes %q, %v", text, got, err)
		}
	}
	for _, text := range []string{
		"format = 9", "\ufeffformat = 9\r\n", "# a\n\n\t format\t9  \na", "a = {{{{\nformat=9 # x\n[b", strings.Repeat("x", 1<<20) + "\nformat 9\n",
	} {
		before := strings.Clone(text)
		if _, err := Text("x.toml", []byte(text)); err == nil || err.Error() != sentence || text != before {
			t.Errorf("%.50q: %v", text, err)
		}
	}
}

func TestCBOR(t *testing.T) {
	encode := func(v any) []byte {
		data, err := cbor.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	strange := map[any]any{-1: 9, 0: cbor.Tag{Number: 99, Content: "x"}, "name": []any{1.5, nil}, 1: map[string]int{"a": 1}}
	for name, data := range map[string][]byte{
		"alone": encode(map[int]int{-1: 9}), "with strangers": encode(strange), "more follows": append(encode(strange), 0xff),
		"of no fixed length": {0xbf, 0x20, 0x09, 0x00, 0x9f, 0xff, 0xff},
	} {
		var newer *NewerError
		if err := CBOR("x.toml", data); !errors.As(err, &newer) || err.Error() != sentence {
			t.Errorf("%s: %v", name, err)
		}
	}
	for name, data := range map[string][]byte{
		"none": encode(map[int]int{0: 9}), "the first": encode(map[int]int{-1: 1}), "a list": encode([]int{-1, 9}), "a word": encode(map[int]string{-1: "9"}),
		"nothing": nil, "cut off": encode(strange)[:9],
	} {
		if err := CBOR("x.toml", data); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Whatever a text has, at most one line goes, and no other line of the clean text changes or moves.
func FuzzText(f *testing.F) {
	f.Add([]byte("# a\r\nformat = 1\n[b]\nformat = 2\n"))
	f.Add([]byte("\ufefformat 7"))
	f.Fuzz(func(t *testing.T, text []byte) {
		rest, _ := Text("", text)
		before, after := bytes.Split(clean.Clean(text), []byte("\n")), bytes.Split(rest, []byte("\n"))
		if len(before) != len(after) {
			t.Fatalf("%q becomes %q", text, rest)
		}
		gone := 0
		for i, line := range before {
			if bytes.Equal(line, after[i]) {
				continue
			}
			if gone++; gone > 1 || len(after[i]) > 0 || !bytes.Contains(line, []byte("format")) {
				t.Fatalf("%q becomes %q", text, rest)
			}
		}
	})
}
