package text

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf16"
)

// Printable returns text from outside as one line that a terminal shows and does not obey. Controls, line ends and
// what is invisible or turns the direction are written like \u001b, so compact JSON stays JSON with the same meaning.
func Printable(text string) string {
	var out strings.Builder
	for _, r := range text { // a byte that is not UTF-8 becomes U+FFFD
		if unicode.IsGraphic(r) {
			out.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&out, `\u%04x`, unit)
		}
	}
	return out.String()
}
