package text

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

// split returns the lines with | between them, and after them the warnings and the error.
func split(r io.Reader, most int) (lines, said string) {
	var all []string
	for line, err := range Split(r, most, func(doubt string) { said += doubt + "." }) {
		if long, is := errors.AsType[*LongLineError](err); is {
			all = append(all, fmt.Sprint(long.Size, " bytes"))
		} else if err != nil {
			said += err.Error()
		} else {
			all = append(all, string(line))
		}
	}
	return strings.Join(all, "|"), said
}

func TestSplit(t *testing.T) {
	type result struct{ lines, said string }
	wide := string(utf16le("one\r\n"))
	cases := map[string]result{
		"":         {},
		"a\rb":     {"a|b", ""},
		"a\r\rb\r": {"a|b", ""},
		"one\rtwo\rthree\rfour\rfive\rsix\rseven\r": {"one|two|three|four|five|six|seven", ""},
		"\ufeffa\r\n\ufeff\r\n\ufeffb\r\n\x1a":      {"a|b", ""},
		wide + wide:                                 {"one|one", ""},
		"\x1b[1m\a\x01 a,b;\"c\" \n":                {"\x1b[1m\a\x01 a,b;\"c\" ", ""},
		"10%\r20%\n1\r2\n":                          {"10%\r20%|1\r2", "line 1 has a carriage return (CR) within it."},
		"a\ncaf\xe9\n\xfc\n":                        {"a|caf\xe9|\xfc", "line 2 is not UTF-8."},
		"\xffa\n":                                   {"\xffa", "line 1 is not UTF-8."},
		"a\ufeffb\n":                                {"a\ufeffb", "line 1 has a byte order mark within it, as where two files were joined."},
		"{\n \"a\": 1\n}\n":                         {"{| \"a\": 1|}", "line 1 looks like the start of JSON on several lines."},
		strings.Repeat("x", 31) + "\n":              {strings.Repeat("x", 31), ""},
		strings.Repeat("x", 32) + "\nb\n" + strings.Repeat("x", 3*headSize): {fmt.Sprint("33 bytes|b|", 3*headSize, " bytes"), ""},
		string(utf16le("ਪੰਜਾਬੀ")):                                           {"ਪੰਜਾਬੀ", ""},
		wide + "two three\n":                                                {"one", "not plain text: line 2 is not UTF-16, as the start is: it is binary data, or files in different encodings were joined"},
	}
	for _, data := range saved("one\n\nzwei ü\t \n三 🎲") {
		cases[string(data)] = result{"one|zwei ü\t |三 🎲", ""}
	}
	for data, want := range cases {
		for _, r := range []io.Reader{strings.NewReader(data), iotest.OneByteReader(strings.NewReader(data))} {
			if lines, said := split(r, 32); lines != want.lines || said != want.said {
				t.Errorf("%.60q: %.60q, %q", data, lines, said)
			}
		}
	}
}

// Nothing of what is no text gets through, although it may begin like one.
func TestNotText(t *testing.T) {
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	io.WriteString(w, "a\nb\n")
	w.Close()
	wide := string(utf16le("one\r\ntwo\r\n"))
	for data, want := range map[string]string{
		zipped.String():       "it is compressed with gzip",
		"PK\x03\x04\n":        "it is a ZIP archive",
		"%PDF-1.4\n1 0 obj\n": "it is a PDF document",
		"a" + strings.Repeat("\x00", tarMagic-1) + "ustar": "it is a tar archive",
		"\xff\xfe\x00\x00a\x00\x00\x00":                    "it is in UTF-32",
		"\x89PNG\r\n\x1a\n\x00\x00\x00\r":                  "line 3 has a NUL byte",
		"./a\x00./b\x00":                                   "line 1 has a NUL byte",
		"a\n\x9f\x86\x08\x11\n":                            "line 2 is binary data",
		wide[2:]:                                           "line 1 has NUL bytes, like UTF-16",
		"\x00" + wide[2:]:                                  "line 1 has NUL bytes, like UTF-16",
		"zero\n" + wide:                                    "line 2 has NUL bytes, like UTF-16",
		"\xff\xfea\x00\x00\xd8b\x00":                       "line 1 is not UTF-16",
		"\xff\xfea\x00b":                                   "line 1 is not UTF-16",
	} {
		if lines, said := split(strings.NewReader(data), 1<<10); lines != "" || !strings.Contains(said, want) {
			t.Errorf("%.40q: %q, %s", data, lines, said)
		}
		if err := Check([]byte(data)); !errors.Is(err, ErrNotText) || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: %v", data, err)
		}
	}
	// A stream that has begun as a text goes on, as in all releases, but with a warning.
	if lines, said := split(io.MultiReader(strings.NewReader("a\n"), strings.NewReader("bb\x00\nc\n")), 32); lines != "a|bb\x00|c" || !strings.Contains(said, "line 2 has a NUL") {
		t.Errorf("later in a stream: %q, %s", lines, said)
	}
}

func TestSplitWaitsForNoMoreThanALine(t *testing.T) {
	for _, line := range []string{"5\n", "5\r\n", "\ufeff5\n", string(utf16le("5\r\n"))} {
		if lines, _ := split(io.MultiReader(strings.NewReader(line), iotest.ErrReader(errors.New("waited for more"))), 32); lines != "5" {
			t.Errorf("%q: %q", line, lines)
		}
	}
}

// Unless Split says something, the lines have all bytes but those that it is known to leave out.
func FuzzSplit(f *testing.F) {
	for _, data := range saved("a\n\r\nb") {
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		lines, said := split(bytes.NewReader(data), len(data)*2)
		bare := func(s string) string {
			return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return invisible(r) || r == '|' || r == endOfFile }), "")
		}
		if said == "" && bare(lines) != bare(string(Clean(data))) {
			t.Fatalf("%q", lines)
		}
	})
}
