package text

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// ErrNotText marks data that is not text, or is in an encoding that this package does not read.
var ErrNotText = errors.New("not plain text")

const bom = "\ufeff"

// signatures are the first bytes of formats that get mistaken for the text in them.
var signatures = []struct{ start, kind string }{
	{"\x1f\x8b", "compressed with gzip"},
	{"\x28\xb5\x2f\xfd", "compressed with zstd"},
	{"\xfd7zXZ\x00", "compressed with xz"},
	{"BZh91AY&SY", "compressed with bzip2"},
	{"\x04\x22\x4d\x18", "compressed with lz4"},
	{"PK\x03\x04", "a ZIP archive or an office document"},
	{"\xd0\xcf\x11\xe0", "an office document"},
	{"%PDF-", "a PDF document"},
	{`{\rtf1`, "an RTF document"},
	{"\xff\xfe\x00\x00", "in UTF-32"},
	{"\x00\x00\xfe\xff", "in UTF-32"},
}

// tarMagic is where a tar archive says that it is one.
const tarMagic = 257

// Container says what data with these first bytes is, like "compressed with gzip", or returns "".
func Container(head []byte) string {
	for _, s := range signatures {
		if bytes.HasPrefix(head, []byte(s.start)) {
			return s.kind
		}
	}
	if len(head) > tarMagic && head[tarMagic-1] == 0 && bytes.HasPrefix(head[tarMagic:], []byte("ustar")) {
		return "a tar archive"
	}
	return ""
}

// IsUTF16 reports whether data begins with a byte order mark of UTF-16.
func IsUTF16(data []byte) bool {
	return bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff"))
}

// Check returns an [ErrNotText] that says what data is, unless [Clean] makes a text of it. A text in an encoding like
// Latin-1 passes: its other letters may be in comments.
func Check(data []byte) error {
	if err := checkContainer(data); err != nil {
		return err
	}
	return checkLines(Clean(data), IsUTF16(data))
}

func checkContainer(head []byte) error {
	if kind := Container(head); kind != "" {
		return fmt.Errorf("%w: it is %s", ErrNotText, kind)
	}
	return nil
}

// checkLines checks the first lines of a decoded text. wide says whether it was UTF-16.
func checkLines(data []byte, wide bool) error {
	number := 0
	for line := range bytes.Lines(data) {
		number++
		if err := checkLine(number, line, wide); err != nil {
			return err
		}
	}
	return nil
}

// wideASCII matches UTF-16 of either byte order that was read as bytes.
var wideASCII = regexp.MustCompile(`^\x{fffd}{0,2}\x00?([\t\r -~]\x00){2}|^\x{fffd}{0,2}\x00?[\t\r -~]\x00\n`)

func checkLine(number int, line []byte, wide bool) error {
	var defect string
	switch nul := bytes.IndexByte(line, 0) >= 0; {
	case wide && (bytes.Contains(line, []byte("\ufffd")) || endsNarrow(line)):
		defect = "is not UTF-16, as the start is: it is binary data, or files in different encodings were joined"
	case nul && wideASCII.Match(line):
		defect = "has NUL bytes, like UTF-16 without a byte order mark; save it as UTF-8"
	case nul:
		defect = "has a NUL byte, like binary data"
	case !utf8.Valid(line) && bytes.ContainsFunc(line, isBinary):
		defect = "is binary data"
	default:
		return nil
	}
	return fmt.Errorf("%w: line %d %s", ErrNotText, number, defect)
}

// isBinary reports whether a character is a control that not even a terminal's output has.
func isBinary(r rune) bool { return r < '\a' || '\r' < r && r < ' ' && r != '\x1b' && r != endOfFile }

// endOfFile is what DOS and its copy command put at the end of a text.
const endOfFile = '\x1a'

// endsNarrow reports whether a line that was decoded from UTF-16 ends like UTF-8 that was appended to it. Its last
// two bytes, a letter and \n, have become a letter of Gurmukhi or Gujarati, and those before one of another script.
func endsNarrow(line []byte) bool {
	last, size := utf8.DecodeLastRune(line)
	before, _ := utf8.DecodeLastRune(line[:len(line)-size])
	return last>>8 == '\n' && before >= 0x2020 && before != utf8.RuneError
}

// Oddity names the first character of a line that looks like another or cannot be seen, as a clause for the error
// about that line: "; it has a no-break space". It returns "" if there is none.
func Oddity(line string) string {
	if !utf8.ValidString(line) {
		return "; it is not UTF-8, but perhaps Latin-1 or Windows-1252"
	}
	for _, r := range line {
		var name string
		switch {
		case r < utf8.RuneSelf:
			continue
		case strings.ContainsRune("‘’‚‛“”„‟«»", r):
			name = "a typographic quote"
		case unicode.Is(unicode.Pd, r) || r == '−':
			name = "a typographic dash"
		case r == '\u00a0' || r == '\u202f':
			name = "a no-break space"
		case string(r) == bom:
			name = "a byte order mark"
		case unicode.IsSpace(r) || unicode.Is(unicode.Cf, r):
			name = "an invisible character"
		default:
			continue
		}
		return fmt.Sprintf("; it has %s (%U)", name, r)
	}
	return ""
}
