// Package text reads what people type and save. Editors, shells and spreadsheets write the same text in many
// ways: with a byte order mark, as UTF-16, with other line ends, with blanks that nobody sees. The readers of all
// formats get it in one: UTF-8, with lines that end in \n.
//
// Data that is no text, like the contents of a file that is one value, does not go through here.
package text

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"unicode"
	"unicode/utf8"

	encoding "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

// NewReader returns a reader of the same text in UTF-8 without a byte order mark. All lines end in \n, also those
// that ended in \r\n or \r. A text without a byte order mark is taken to be UTF-8, and its bytes are not checked.
// It fails with an [ErrNotText] if the first bytes are those of a [Container].
func NewReader(r io.Reader) io.Reader { return &reader{in: decode(r)} }

type reader struct {
	in      io.Reader
	carried bool // whether the last byte was a \r
}

func (r *reader) Read(p []byte) (int, error) {
	n, err := r.in.Read(p)
	if !r.carried && bytes.IndexByte(p[:n], '\r') < 0 {
		return n, err
	}
	kept := p[:0]
	for _, b := range p[:n] {
		second := b == '\n' && r.carried
		if r.carried = b == '\r'; r.carried {
			b = '\n'
		}
		if !second {
			kept = append(kept, b)
		}
	}
	return len(kept), err
}

// headSize is as much as a pipe holds.
const headSize = 64 << 10

// decoder is the reader of [NewReader], but all line ends stay: a \r within a line can be data.
type decoder struct {
	in   *bufio.Reader
	out  io.Reader // nil before the first byte
	wide bool      // whether the text is in UTF-16
}

func decode(r io.Reader) *decoder { return &decoder{in: bufio.NewReaderSize(r, headSize)} }

func (d *decoder) Read(p []byte) (int, error) {
	if d.out == nil {
		first, err := d.in.Peek(1)
		if err != nil {
			return 0, err
		}
		// The library waits for three bytes. Somebody who types may have typed only two.
		marked := first[0] >= 0xef
		if marked {
			_, _ = d.in.Peek(2)
		}
		head, _ := d.in.Peek(d.in.Buffered())
		if err := checkContainer(head); err != nil {
			return 0, err
		}
		if d.out, d.wide = d.in, IsUTF16(head); marked {
			d.out = transform.NewReader(d.in, encoding.BOMOverride(transform.Nop))
		}
	}
	return d.out.Read(p)
}

// Clean returns a text as [NewReader] reads it, and without what joining files leaves in it: byte order marks at the
// start of lines, and Ctrl-Z after the last one.
func Clean(data []byte) []byte {
	clean, err := io.ReadAll(&reader{in: transform.NewReader(bytes.NewReader(data), encoding.BOMOverride(transform.Nop))})
	if err != nil {
		panic(fmt.Sprintf("text: internal error: %v", err)) // wrong bytes become U+FFFD
	}
	clean = bytes.ReplaceAll(bytes.TrimPrefix(clean, []byte(bom)), []byte("\n"+bom), []byte("\n"))
	if bytes.HasSuffix(clean, []byte{'\n', endOfFile}) {
		return clean[:len(clean)-1]
	}
	return clean
}

// Dash is the name that stands for standard input or output.
const Dash = "-"

var taken atomic.Bool // whether standard input has a reader

// Open opens a file, or standard input for [Dash]. That can be read only once.
func Open(name string) (*os.File, error) {
	if name != Dash {
		file, err := os.Open(name)
		if failed, is := errors.AsType[*fs.PathError](err); is && MayBePrivateKey(name) {
			failed.Path = Redacted
			return nil, fmt.Errorf("the name of the file looks like a private key itself: %w", failed)
		} else if is {
			failed.Path = Redact(name) // as when a token and a path are swapped
		}
		return file, err
	}
	if taken.Swap(true) {
		return nil, errors.New("standard input can be read only once, and two arguments are -")
	}
	return os.Stdin, nil
}

// Read returns the text of a file, or of standard input for [Dash], as [Clean] does. If it fails [Check], the error
// is an [ErrNotText].
func Read(name string, most int) ([]byte, error) {
	file, err := Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return ReadFrom(file, name, most)
}

// ReadFrom is [Read] for a file that is open.
func ReadFrom(file io.Reader, name string, most int) ([]byte, error) {
	data, err := readAtMost(file, name, most)
	if err != nil {
		return Clean(data), err // the start of a long file can tell what it is
	}
	if err := Check(data); err != nil {
		return nil, fmt.Errorf("%s: %w", FileName(name), err)
	}
	return Clean(data), nil
}

// ReadBytes returns the bytes of a file, or of standard input for [Dash]. It reads no more than it has to, because the
// name may be that of a disk.
func ReadBytes(name string, most int) ([]byte, error) {
	file, err := Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readAtMost(file, name, most)
}

func readAtMost(file io.Reader, name string, most int) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(file, int64(most)+1))
	if err == nil && len(data) > most {
		err = fmt.Errorf("%s has more than %d bytes", FileName(name), most)
	}
	return data, err
}

// FileName returns the name of a file for errors.
func FileName(file string) string {
	if file == Dash {
		return "standard input"
	}
	return file
}

// Word returns a path as one word of a command line that somebody can copy into a shell.
func Word(path string) string {
	plain := func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("/._-+:@%,=", r) || r == filepath.Separator
	}
	if path != "" && strings.IndexFunc(path, func(r rune) bool { return !plain(r) }) < 0 {
		return path
	}
	return Quote(path)
}

// Quote returns a path in quotes, for scripts of a POSIX shell.
func Quote(path string) string { return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'" }

// Lines iterates over the lines of a text that say something, with their numbers from 1. It leaves out comments,
// which begin with #, and blanks at both ends.
func Lines(data []byte) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		number := 0
		for line := range strings.Lines(string(Clean(data))) {
			number++
			line, _, _ = strings.Cut(line, "#")
			if line = Trim(line); line != "" && !yield(number, line) {
				return
			}
		}
	}
}

// Trim returns a text without white space and invisible characters at both ends. They come with what is copied
// from a web page or a chat.
func Trim(text string) string { return strings.TrimFunc(text, invisible) }

// Environment trims the variables with this prefix, and takes away quotes around them. A file that sets them may have
// been saved on Windows, and docker run --env-file keeps the quotes that a shell removes.
func Environment(prefix string) {
	for _, line := range os.Environ() {
		name, value, _ := strings.Cut(line, "=")
		if trimmed := Unquote(value); strings.HasPrefix(name, prefix) && trimmed != value {
			os.Setenv(name, trimmed) // the name is valid
		}
	}
}

// Normal returns the one spelling of a name that people type. Names that look the same have the same: with accents as
// macOS or others write them, with letters of full width, with other blanks, with the quotes, dashes and ligatures that
// a word processor or a telephone puts in place of what was typed, or with characters that cannot be seen. Upper and
// lower case differ, and so do letters of different scripts.
func Normal(name string) string {
	if !utf8.ValidString(name) {
		return name
	}
	seen := strings.Map(func(r rune) rune {
		if unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) &&
			!unicode.Is(unicode.Prepended_Concatenation_Mark, r) && !tag(r) {
			return -1
		}
		return r
	}, plain.Replace(width.Fold.String(name)))
	return norm.NFC.String(strings.Join(strings.Fields(seen), " "))
}

// tag reports whether a character is a part of a flag: without it, England's is Scotland's.
func tag(r rune) bool { return 0xe0020 <= r && r <= 0xe007f }

// plain undoes what programs correct while somebody types.
var plain = strings.NewReplacer(
	"‘", "'", "’", "'", "‚", "'", "‛", "'", "“", `"`, "”", `"`, "„", `"`, "‟", `"`,
	"\u2010", "-", "\u2011", "-", "\u2012", "-", "–", "-", "—", "-", "―", "-", "−", "-", "…", "...",
	"ﬀ", "ff", "ﬁ", "fi", "ﬂ", "fl", "ﬃ", "ffi", "ﬄ", "ffl", "ﬅ", "st", "ﬆ", "st")
