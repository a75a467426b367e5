package text

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Hex decodes hexadecimal digits as tools print them: in either case, in quotes, after 0x, with colons or blanks
// between them, or on several lines. The error repeats none of them, since they may be a secret.
func Hex(text string) ([]byte, error) {
	text = strings.ToLower(Unquote(text))
	digits := strings.Map(func(r rune) rune {
		if r == ':' || invisible(r) {
			return -1
		}
		return r
	}, strings.TrimPrefix(text, "0x"))
	data, err := hex.DecodeString(digits)
	switch {
	case digits == "":
		return nil, errors.New("it is empty")
	case err == nil:
		return data, nil
	case errors.Is(err, hex.ErrLength):
		return nil, fmt.Errorf("it has an odd number of hexadecimal digits, %d", len(digits))
	case digits[0] == '{' || digits[0] == '[':
		return nil, errors.New("it is JSON, not hexadecimal digits")
	case strings.HasPrefix(digits, "-----begin"):
		return nil, errors.New("it is PEM, not hexadecimal digits")
	}
	return nil, fmt.Errorf("it has more than hexadecimal digits%s", Oddity(digits))
}

// Base64 decodes base64 with padding (RFC 4648, section 4), on one line or several. It does not guess at other
// spellings, because data that was cut off or mangled looks the same. The error says which one it seems to be.
func Base64(text string) ([]byte, error) {
	data, err := base64.StdEncoding.DecodeString(text)
	switch {
	case err == nil:
		return data, nil
	case strings.HasPrefix(text, "data:"):
		return nil, errors.New("it is a data URL; only what follows the comma is base64")
	case strings.ContainsAny(text, " \t"):
		return nil, errors.New("it contains whitespace")
	case strings.ContainsAny(text, "-_"):
		return nil, errors.New("it has - or _ of base64url, in place of + and /")
	}
	if _, raw := base64.RawStdEncoding.DecodeString(text); raw == nil {
		return nil, errors.New("it lacks its padding (=), or is truncated")
	}
	return nil, err
}

const (
	pemBegin  = "-----BEGIN "
	pemDashes = "-----"
)

// PEM returns the blocks of a clean text (RFC 7468), whatever is around them and however their lines are indented,
// wrapped or joined. A block that cannot be read is an error: [pem.Decode] would skip it.
func PEM(data []byte) (blocks []*pem.Block, err error) {
	parts := strings.Split(string(data), pemBegin)
	line := 1
	for i, part := range parts[1:] {
		before := parts[i]
		line += strings.Count(before, "\n")
		if strings.HasPrefix(Trim(before[strings.LastIndexByte(before, '\n')+1:]), "#") {
			continue // it is commented out
		}
		kind, rest, _ := strings.Cut(part, pemDashes)
		body, _, ended := strings.Cut(rest, pemDashes+"END "+kind+pemDashes)
		if !ended {
			return nil, fmt.Errorf("the PEM block in line %d has no END line: it is truncated or damaged", line)
		}
		if strings.HasPrefix(kind, "ENCRYPTED") || strings.Contains(body, "Proc-Type:") {
			return nil, fmt.Errorf("the PEM block in line %d is encrypted: openssl pkey -in FILE prints it without the passphrase", line)
		}
		block := &pem.Block{Type: kind}
		body = strings.NewReplacer(`\r`, "", `\n`, "").Replace(body) // as in a string of JSON
		if block.Bytes, err = Base64(strings.Join(strings.FieldsFunc(body, invisible), "")); err != nil {
			return nil, fmt.Errorf("the PEM block in line %d is damaged: %w", line, err)
		}
		blocks = append(blocks, block)
	}
	if len(parts) == 1 && bytes.HasPrefix(bytes.TrimSpace(data), []byte("LS0tLS1CRUdJTi")) {
		return nil, errors.New("it is base64-encoded PEM, as in a Kubernetes Secret: base64 -d decodes it")
	}
	return blocks, nil
}

// invisible reports whether a character is white space or has no shape.
func invisible(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) }

// Unquote returns a text as [Trim] does, and without one pair of quotes around it, also typographic ones.
func Unquote(text string) string {
	text = Trim(text)
	first, a := utf8.DecodeRuneInString(text)
	last, b := utf8.DecodeLastRuneInString(text)
	for _, quotes := range []string{`"“”„`, "'‘’‚"} {
		if len(text) >= a+b && strings.ContainsRune(quotes, first) && strings.ContainsRune(quotes, last) &&
			!strings.ContainsRune(text[a:len(text)-b], last) { // as in "a","b"
			return Trim(text[a : len(text)-b])
		}
	}
	return text
}
