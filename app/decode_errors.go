//go:build goexperiment.jsonv2

package app

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// asReleased words an error of package json as Go 1.26 does. Rules 0 hash the text of a refusal, so with another one
// an old log would give another state. The body was decoded into v.
func asReleased(err error, body []byte, v any) error {
	switch err := err.(type) {
	case *json.SyntaxError:
		return reworded{syntaxText(err, body), err}
	case *json.UnmarshalTypeError:
		if corrupt, ok := errors.AsType[base64.CorruptInputError](err); ok {
			return corrupt
		}
		return reworded{typeText(err, body, reflect.ValueOf(v)), err}
	}
	return err
}

type reworded struct {
	text  string
	cause error
}

func (r reworded) Error() string { return r.text }
func (r reworded) Unwrap() error { return r.cause }

var (
	// badEscape ends before the first byte that an escape cannot have.
	badEscape = regexp.MustCompile(`^(?:[^\\]|\\["\\/bfnrt]|\\u[[:xdigit:]]{4})*\\(u[[:xdigit:]]{0,3})?`)
	exponent  = regexp.MustCompile(`[eE][+-]?$`)
)

func syntaxText(err *json.SyntaxError, body []byte) string {
	text := err.Error()
	read := body[:min(int(err.Offset), len(body))]
	_, size := utf8.DecodeLastRune(read)
	at := len(read) - size
	_, place, _ := strings.CutLast(text, "' ")
	switch {
	case strings.HasPrefix(text, "invalid escape"):
		match := badEscape.FindSubmatch(body)
		if match == nil {
			return text
		}
		if at, place = len(match[0]), "in string escape code"; match[1] != nil {
			place = `in \u hexadecimal character escape`
		}
	case text == "exceeded max depth":
		place = text
	case place == "in string":
		place = "in string literal"
	case place == "in numeric literal" && bytes.HasSuffix(body[:at], []byte(".")):
		place = "after decimal point in numeric literal"
	case place == "in numeric literal" && exponent.Match(body[:at]):
		place = "in exponent of numeric literal"
	}
	if place == "" || at >= len(body) {
		return text
	}
	return fmt.Sprintf("invalid character %q %s", rune(body[at]), place)
}

// typeText names the innermost struct, and the fields on the way as they are declared, without indexes and keys.
func typeText(err *json.UnmarshalTypeError, body []byte, v reflect.Value) string {
	var owner string
	var path []string
	for name := range pointerAt(body, err.Offset).Tokens() {
		switch v = targetOf(v); v.Kind() {
		case reflect.Struct:
			t := v.Type()
			f, ok := dominantField(t, name)
			if !ok {
				v = reflect.Value{}
				break
			}
			for i, index := range f.Index[:len(f.Index)-1] {
				embedded := t.FieldByIndex(f.Index[:i+1])
				if v = v.Field(index); v.Kind() == reflect.Pointer && v.IsNil() && !embedded.IsExported() {
					return fmt.Sprintf("json: cannot set embedded pointer to unexported struct: %v", v.Type().Elem())
				}
				v, path = targetOf(v), append(path, embedded.Name)
			}
			v, owner, path = v.Field(f.Index[len(f.Index)-1]), t.Name(), append(path, f.Name)
		case reflect.Slice, reflect.Array:
			if i, err := strconv.Atoi(name); err == nil && 0 <= i && i < v.Len() {
				v = v.Index(i)
				break
			}
			fallthrough
		case reflect.Map:
			v = reflect.Zero(v.Type().Elem())
		default:
			v = reflect.Value{}
		}
	}
	place := "Go value"
	if len(path) > 0 {
		place = "Go struct field " + owner + "." + strings.Join(path, ".")
	}
	return fmt.Sprintf("json: cannot unmarshal %s into %s of type %s", err.Value, place, err.Type)
}

// targetOf follows pointers, also those in interfaces, as package json does. A nil pointer leads to a zero value.
func targetOf(v reflect.Value) reflect.Value {
	for range 100 { // an interface can point to itself
		switch {
		case v.Kind() == reflect.Pointer && v.IsNil():
			v = reflect.Zero(v.Type().Elem())
		case v.Kind() == reflect.Pointer, v.Kind() == reflect.Interface && v.Elem().Kind() == reflect.Pointer:
			v = v.Elem()
		default:
			return v
		}
	}
	return v
}

// dominantField is fieldOf, except that a name from a tag wins over the same name at the same depth, as in package json.
// fieldOf cannot change, because it decides which commands rules 1 accept.
func dominantField(t reflect.Type, name string) (reflect.StructField, bool) {
	first, ok := fieldOf(t, name)
	for _, f := range fieldsOf(t) {
		if tag, _, _ := strings.Cut(f.Tag.Get("json"), ","); tag == first.Name && len(f.Index) == len(first.Index) {
			return f, ok
		}
	}
	return first, ok
}

// pointerAt returns the path of the token that ends at offset. That in an error is ambiguous if a key has a dot.
func pointerAt(body []byte, offset int64) jsontext.Pointer {
	d := jsontext.NewDecoder(bytes.NewReader(body), json.DefaultOptionsV1())
	for d.InputOffset() < offset {
		if _, err := d.ReadToken(); err != nil {
			break
		}
	}
	return d.StackPointer()
}
