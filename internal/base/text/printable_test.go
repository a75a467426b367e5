package text_test

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode"

	"abad/internal/base/text"
)

var printable = map[string]string{
	"":                           "",
	`grüß 世界 🙂 "a\b"`:            `grüß 世界 🙂 "a\b"`,
	"\x1b]0;title\a\x1b[2J":      `\u001b]0;title\u0007\u001b[2J`,
	"a\nb\r\tc\x00":              `a\u000ab\u000d\u0009c\u0000`,
	"\x7f\u0085\u009b":           `\u007f\u0085\u009b`,
	"\u202e\u2066\u200b\u2028":   `\u202e\u2066\u200b\u2028`,
	"\U000e0041":                 `\udb40\udc41`,
	"\x9b31m \xc2 \xe2\x80 \xff": "\ufffd31m \ufffd \ufffd\ufffd \ufffd",
}

func TestPrintable(t *testing.T) {
	for given, want := range printable {
		if got := text.Printable(given); got != want {
			t.Errorf("%q is shown as %q, not %q", given, got, want)
		}
	}
}

// A screen does to each line what Printable does, however the bytes are cut, and JSON keeps its meaning.
func FuzzScreen(f *testing.F) {
	for given := range printable {
		for piece := range uint8(4) {
			f.Add(given, piece)
		}
	}
	f.Fuzz(func(t *testing.T, given string, piece uint8) {
		through := func(data []byte) string {
			var out strings.Builder
			screen := text.NewScreen(&out)
			for data = append(data, '\n'); len(data) > 0; {
				n, err := screen.Write(data[:min(len(data), int(piece)+1)])
				if err != nil {
					t.Fatal(err)
				}
				data = data[n:]
			}
			return out.String()
		}
		line := strings.NewReplacer("\n", "", "\t", "").Replace(given)
		want := text.Printable(line)
		if strings.ContainsFunc(want, func(r rune) bool { return !unicode.IsGraphic(r) }) {
			t.Errorf("%q is shown as %q", line, want)
		}
		if got := through([]byte(line + "\t\n" + line)); got != want+"\t\n"+want+"\n" {
			t.Errorf("%q passes as %q", line, got)
		}
		document, _ := json.Marshal(given)
		var after string
		if err := json.Unmarshal([]byte(through(document)), &after); err != nil || after != string([]rune(given)) {
			t.Errorf("%s has become %q: %v", document, after, err)
		}
	})
}
