package home

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/BurntSushi/toml"

	"abad/internal/base/release"
	"abad/internal/base/text"
)

// document is a TOML file that was read into a struct. It keeps the first error, so its
// readers need no checks between keys.
type document struct {
	file, text string
	err        error
}

// Limits for the form of a document. The memory and time of the toml package grow with
// the square of the nesting depth, and both dots in a key and braces increase it.
const (
	maxLine   = 1 << 10 // our longest line has an address with a name of 253 letters
	maxBraces = 2       // within each other; a library that writes our files needs one
)

// checkForm checks these limits. A comma between the elements of an array counts as the end of a line, because
// libraries write whole arrays on one.
func checkForm(file, text string) error {
	line, start, depth := 1, 0, 0
	for i := 0; i < len(text); {
		c, size := text[i], tokenSize(text[i:])
		if i += size; i-start > maxLine {
			return fmt.Errorf("%s:%d: the line has more than %d bytes", file, line, maxLine)
		}
		line += strings.Count(text[i-size:i], "\n")
		switch c {
		case '\n', ',':
			start = i
		case '{':
			if depth++; depth > maxBraces {
				return fmt.Errorf("%s:%d: more than %d nested inline tables: write them as [name]", file, line, maxBraces)
			}
		case '}':
			depth = max(depth-1, 0)
		}
	}
	return nil
}

// tokenSize returns the size of the string or comment with which a text begins, or else 1.
func tokenSize(text string) int {
	quote := text[:1]
	if quote != "#" && quote != `"` && quote != "'" {
		return 1
	}
	if three := strings.Repeat(quote, 3); quote != "#" && strings.HasPrefix(text, three) {
		quote = three
	}
	for i := len(quote); i < len(text); i++ {
		switch {
		case text[i] == '\n' && len(quote) == 1:
			return i
		case text[i] == '\\' && quote[0] == '"':
			i++
		case quote != "#" && strings.HasPrefix(text[i:], quote):
			if len(quote) == 1 {
				return i + 1
			}
			return len(text) - len(strings.TrimLeft(text[i:], quote[:1])) // its content may end in quotes
		}
	}
	return len(text)
}

// tomlTypes puts the toml package's words for a wrong type into those of a file.
var tomlTypes = strings.NewReplacer(
	"incompatible types: TOML value has type ", "it is ", "; destination has type ", ", and must be ",
	"float64", "a floating-point number", "int64", "an integer", "integer", "an integer in plain digits",
	"string", "a string in quotes", "boolean", "true or false, without quotes", "bool", "a boolean",
	"[]map[string]any", "an array of tables, [[name]]", "map[string]any", "a table", "[]any", "an array", "slice", "an array")

// whyNotTOML returns a clause with the likely cause of a syntax error in a line, or "".
func (d *document) whyNotTOML(number int) string {
	if strings.HasPrefix(strings.TrimSpace(d.text), "{") {
		return "; the file is JSON, not TOML"
	}
	for line := range strings.Lines(d.text) {
		if number--; number == 0 {
			return text.Oddity(line)
		}
	}
	return ""
}

// decode reads a TOML file into a struct. Unknown keys are errors: such a key may be a
// misspelt limit that would not take effect.
func decode(file string, data []byte, into any) *document {
	if err := text.Check(data); err != nil {
		return &document{file: file, err: fmt.Errorf("%s: %w", file, err)}
	}
	data, err := release.Text(file, data)
	d := &document{file: file, text: string(data), err: err}
	if d.err == nil {
		d.err = checkForm(file, d.text)
	}
	if d.err != nil {
		return d
	}
	meta, err := toml.Decode(d.text, into)
	if at, ok := errors.AsType[toml.ParseError](err); ok {
		d.err = fmt.Errorf("%s:%d: %.60q: %s%s", file, at.Position.Line, text.HideKey(at.LastKey), at.Message, d.whyNotTOML(at.Position.Line))
	} else if err != nil { // the wrong type; if many tables have the key, the line is that of the last one
		_, what, _ := strings.Cut(err.Error(), "last key ")
		key, why, _ := strings.Cut(what, "): ")
		d.err = fmt.Errorf("%s: %s: %s", file, key, tomlTypes.Replace(why))
	}
	known := keys(reflect.TypeOf(into).Elem(), "")
	for _, key := range meta.Keys() {
		if d.err == nil && !slices.Contains(known, key.String()) {
			if ours := foreignSetting(into, key[len(key)-1]); ours != "" {
				d.wrong(key.String(), anywhere, "unknown key; %s", ours)
			}
			hint := ""
			if near := Nearest(key[len(key)-1], known); near != "" {
				hint = "did you mean " + near + ", or "
			}
			d.wrong(key.String(), anywhere, "unknown key; %sis it from a newer release?", hint)
		}
	}
	return d
}

// keys lists the keys of a struct, with their tables. The library also takes them in capitals.
func keys(t reflect.Type, table string) (list []string) {
	for _, f := range reflect.VisibleFields(t) {
		key, inner := table+cmp.Or(f.Tag.Get("toml"), strings.ToLower(f.Name)), f.Type
		if inner.Kind() == reflect.Slice {
			inner = inner.Elem()
		}
		list = append(list, key)
		if inner.Kind() == reflect.Struct {
			list = append(list, keys(inner, key+".")...)
		}
	}
	return list
}

// wrong records an error about a key, unless there was an earlier one. at is the index of
// the key's table among those with the same name.
func (d *document) wrong(key string, at int, format string, args ...any) {
	if d.err != nil {
		return
	}
	place := d.file
	if line := d.line(key, at); line > 0 {
		place = fmt.Sprintf("%s:%d", place, line)
	}
	d.err = fmt.Errorf("%s: %.60q: %w", place, key, fmt.Errorf(format, args...))
}

func (d *document) address(key string, at int, address string, listen bool) {
	if err := checkAddress(address, listen); err != nil {
		d.wrong(key, at, "%w", err)
	}
}

func (d *document) between(key string, at, value, least, most int) {
	if value < least || value > most {
		d.wrong(key, at, "%d is not between %d and %d", value, least, most)
	}
}

var (
	headerLine = regexp.MustCompile(`^\s*\[\[?\s*"?([^\]"]*?)"?\s*\]`)
	keyLine    = regexp.MustCompile(`^\s*"?([^"=#]*?)"?\s*=`)
)

// anywhere stands for the index of a table that has the key.
const anywhere = -1

// line returns the line of a key. The toml package knows the positions of keys, but
// shows them only in its own errors. If the key is not in the table, line returns the
// line of the table's header. It returns 0 if it does not understand the layout of the
// file.
func (d *document) line(key string, at int) int {
	dot := strings.LastIndexByte(key, '.')
	name, last := key[:max(dot, 0)], key[dot+1:]
	table, seen, header := "", map[string]int{}, 0
	for i, text := range strings.Split(d.text, "\n") {
		if m := headerLine.FindStringSubmatch(text); m != nil {
			table = m[1]
			if seen[table]++; table == name && seen[table] == at+1 || table == key {
				header = i + 1
			}
			continue
		}
		if table != name || name != "" && at != anywhere && seen[table] != at+1 {
			continue
		}
		if m := keyLine.FindStringSubmatch(text); m != nil && m[1] == last {
			return i + 1
		}
	}
	return header
}
