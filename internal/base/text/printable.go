package text

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// Printable returns text from outside as one line that a terminal shows and does not obey. Controls, line ends and
// what is invisible or turns the direction are written like \u001b, so compact JSON stays JSON with the same meaning.
func Printable(text string) string { return string(appendPrintable(nil, []byte(text), false)) }

// OneLine is [Printable] for a message that can have several lines, such as that of [errors.Join].
func OneLine(message string) string { return Printable(strings.ReplaceAll(message, "\n", "; ")) }

// appendPrintable is [Printable]. With layout, line feeds and tabs stay.
func appendPrintable(out, text []byte, layout bool) []byte {
	for _, r := range string(text) { // a byte that is not UTF-8 becomes U+FFFD
		if ' ' <= r && r <= '~' || layout && (r == '\n' || r == '\t') || unicode.IsGraphic(r) {
			out = utf8.AppendRune(out, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			out = fmt.Appendf(out, `\u%04x`, unit)
		}
	}
	return out
}

// Screen makes all that a program writes [Printable], whoever has said it. Line feeds and tabs pass, so a text that
// must not pose as a line of its own still needs Printable. A Write becomes at most one Write, and is safe for
// concurrent use.
type Screen struct {
	out    io.Writer
	redact bool
	failed func(error) // can be nil
	mu     sync.Mutex
	begun  []byte // of a character whose rest comes with the next Write
}

// NewScreen returns a screen in front of out.
func NewScreen(out io.Writer) *Screen { return &Screen{out: out} }

// NewMessageScreen returns a screen for errors and logs. It also passes each Write through [Conceal].
func NewMessageScreen(out io.Writer) *Screen { return &Screen{out: out, redact: true} }

// NewResultScreen returns a screen for the results of a command. It calls failed after each write that fails.
func NewResultScreen(out io.Writer, failed func(error)) *Screen {
	return &Screen{out: out, failed: failed}
}

func (s *Screen) pass(data []byte) (int, error) {
	n, err := s.out.Write(data)
	if err != nil && s.failed != nil {
		s.failed(err)
	}
	return n, err
}

func (s *Screen) Write(data []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	text := data
	if len(s.begun) > 0 {
		text = append(s.begun, data...)
	}
	whole := max(0, len(text)-utf8.UTFMax+1)
	for whole < len(text) && utf8.FullRune(text[whole:]) {
		whole++
	}
	s.begun = append([]byte(nil), text[whole:]...)
	if whole == 0 {
		return len(data), nil
	}
	text = appendPrintable(make([]byte, 0, whole), text[:whole], true)
	if s.redact {
		text = []byte(Conceal(string(text)))
	}
	if _, err := s.pass(text); err != nil {
		return 0, err
	}
	return len(data), nil
}

// Behind returns what is behind a [Screen], for bytes that are no text and for a program's own controls. Any other
// writer is returned as it is.
func Behind(w io.Writer) io.Writer {
	if s, ok := w.(*Screen); ok {
		return s.out
	}
	return w
}

// Raw is [Behind], but the screen still learns of a write that fails.
func Raw(w io.Writer) io.Writer {
	if s, ok := w.(*Screen); ok {
		return raw{s}
	}
	return w
}

type raw struct{ screen *Screen }

func (r raw) Write(data []byte) (int, error) { return r.screen.pass(data) }
