package text

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// JSON decodes one document in UTF-8, and ignores members that into does not have. It refuses what encoding/json
// would change or choose silently: bytes that are not UTF-8, half a surrogate pair, and a member that is there twice.
func JSON(data []byte, into any) error { return decodeJSON(data, into, false) }

// StrictJSON is [JSON] for documents that people write: an unknown member is an error, because it may be misspelt.
func StrictJSON(data []byte, into any) error { return decodeJSON(data, into, true) }

func decodeJSON(data []byte, into any, strict bool) error {
	data = bytes.TrimPrefix(data, []byte(bom)) // RFC 8259, section 8.1
	if !utf8.Valid(data) {
		return notUTF8(data)
	}
	in := json.NewDecoder(bytes.NewReader(data))
	if strict {
		in.DisallowUnknownFields()
	}
	if err := in.Decode(into); err != nil {
		return explainJSON(data, err)
	}
	if len(bytes.TrimLeft(data[in.InputOffset():], " \t\r\n")) > 0 {
		return errors.New("it goes on after its end, and must be one JSON document, not several")
	}
	return checkJSON(data)
}

func notUTF8(data []byte) error {
	if kind := Container(data); kind != "" {
		return fmt.Errorf("it is %s, not JSON in UTF-8", kind)
	}
	if IsUTF16(data) {
		return errors.New("it is in UTF-16, not in UTF-8")
	}
	return errors.New("it is not UTF-8, but perhaps Latin-1 or Windows-1252")
}

// explainJSON says in the terms of JSON what encoding/json says in those of Go.
func explainJSON(data []byte, err error) error {
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		at := min(max(int(syntax.Offset)-1, 0), len(data)-1)
		for !utf8.RuneStart(data[at]) {
			at--
		}
		line := 1 + bytes.Count(data[:at], []byte{'\n'})
		r, _ := utf8.DecodeRune(data[at:])
		switch odd := Oddity(string(r)); {
		case r == 0:
			return fmt.Errorf("line %d is not JSON; it has a NUL byte, like UTF-16 or binary data", line)
		case odd != "":
			return fmt.Errorf("line %d is not JSON%s", line, odd)
		}
		return fmt.Errorf("line %d is not JSON: %w", line, err)
	}
	if corrupt, ok := errors.AsType[base64.CorruptInputError](err); ok {
		return fmt.Errorf("a member is not base64 with + and / and padding (RFC 4648, section 4): %w", corrupt)
	}
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		what, is := "it", "a JSON "+wrong.Value
		for name := range strings.SplitSeq(wrong.Field, ".") {
			if strings.Trim(name, "0123456789") != "" { // not an index
				what = fmt.Sprintf("%.40q", name)
			}
		}
		if digits, ok := strings.CutPrefix(wrong.Value, "number "); ok {
			is = fmt.Sprintf("%.40s", digits)
		}
		return fmt.Errorf("%s is %s, and must be %s", what, is, jsonType(wrong.Type))
	}
	switch err {
	case io.EOF:
		return errors.New("it is empty, not JSON")
	case io.ErrUnexpectedEOF:
		return fmt.Errorf("the JSON is cut off: %w", err)
	}
	return errors.New(strings.TrimPrefix(err.Error(), "json: "))
}

func jsonType(t reflect.Type) string {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch kind := t.Kind(); {
	case kind == reflect.String || reflect.PointerTo(t).Implements(reflect.TypeFor[interface{ UnmarshalText([]byte) error }]()):
		return "a string"
	case kind == reflect.Bool:
		return "true or false"
	case reflect.Int <= kind && kind <= reflect.Uint64:
		return fmt.Sprintf("an integer (%s) in plain digits", kind)
	case kind == reflect.Float32 || kind == reflect.Float64:
		return "a number"
	case kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		return "a string in base64"
	case kind == reflect.Slice || kind == reflect.Array:
		return "an array"
	}
	return "one object"
}

// maxMembers limits an object. It is many times what any of ours has.
const maxMembers = 1 << 10

// checkJSON looks in a valid document for what programs read differently (RFC 7493, sections 2.1 and 2.3). Names
// that differ in case are the same, as they are for encoding/json.
func checkJSON(data []byte) error {
	var open []map[string]bool // the names in each object that has begun
	var last []byte            // string, with its quotes
	for i := 0; i < len(data); i++ {
		switch data[i] {
		case '{':
			open = append(open, map[string]bool{})
		case '}':
			open = open[:len(open)-1]
		case '"':
			size, err := stringSize(data[i:])
			if err != nil {
				return err
			}
			last, i = data[i:i+size], i+size-1
		case ':':
			name := string(last[1 : len(last)-1])
			if strings.Contains(name, `\`) {
				_ = json.Unmarshal(last, &name) // it is valid
			}
			seen, folded := open[len(open)-1], strings.ToLower(strings.ToUpper(name))
			if seen[folded] {
				return fmt.Errorf("the member %.40q is there twice", name)
			}
			if seen[folded] = true; len(seen) > maxMembers {
				return fmt.Errorf("an object has more than %d members", maxMembers)
			}
		}
	}
	return nil
}

// stringSize returns the size of the valid JSON string with which data begins.
func stringSize(data []byte) (int, error) {
	const escape = len(`\u0000`)
	unit := func(at int) rune {
		if data[at] != '\\' || data[at+1] != 'u' {
			return 0
		}
		n, _ := strconv.ParseUint(string(data[at+2:at+escape]), 16, 16)
		return rune(n)
	}
	i := 1
	for data[i] != '"' {
		switch first := unit(i); {
		case utf16.IsSurrogate(first):
			if utf16.DecodeRune(first, unit(i+escape)) == unicode.ReplacementChar {
				return 0, fmt.Errorf("%s is half a character (a lone surrogate), as after a string was cut in JavaScript", data[i:i+escape])
			}
			i += 2 * escape
		case data[i] == '\\':
			i += 2
		default:
			i++
		}
	}
	return i + 1, nil
}
