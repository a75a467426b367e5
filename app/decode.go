package app

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// Decode parses the body as JSON into v. An unknown field is an error, so that a typo does not go unnoticed. So is a
// duplicate field, because another program might display the one that is ignored.
//
// Use int64 for numbers. An int has 32 bits on some hosts, which would reject a command that the others accept.
func (c Command) Decode(v any) error {
	d := json.NewDecoder(bytes.NewReader(c.Body))
	d.DisallowUnknownFields()
	err := asReleased(d.Decode(v), c.Body, v)
	if err == nil {
		if _, end := d.Token(); end != io.EOF {
			err = errors.New("something follows its end")
		}
	}
	if err == nil && c.Rules >= 1 {
		d = json.NewDecoder(bytes.NewReader(c.Body))
		d.UseNumber()
		err = checkMembers(d, reflect.TypeOf(v))
	}
	if err != nil {
		return fmt.Errorf("the command is not understood: %w", err)
	}
	if c.decoded != nil {
		c.decoded(v)
	}
	return nil
}

// checkMembers reads a value that was decoded into the type t, and looks for two members of an object that
// went to one place. With t nil, only equal names do.
func checkMembers(d *json.Decoder, t reflect.Type) error {
	open, err := d.Token()
	if open != json.Delim('{') && open != json.Delim('[') {
		return err
	}
	for t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	seen := map[string]bool{}
	for d.More() {
		var name string
		if open == json.Delim('{') {
			token, err := d.Token()
			if err != nil {
				return err
			}
			name, _ = token.(string)
		}
		place, inner := placeOf(t, name)
		if seen[place] {
			return fmt.Errorf("the member %.40q is there twice", name)
		}
		seen[place] = open == json.Delim('{')
		if err := checkMembers(d, inner); err != nil {
			return err
		}
	}
	_, err = d.Token()
	return err
}

// placeOf returns where in a t package json puts a member, and its type if that is known.
func placeOf(t reflect.Type, name string) (string, reflect.Type) {
	if t == nil {
		return name, nil
	}
	switch t.Kind() {
	case reflect.Slice, reflect.Array:
		return name, t.Elem()
	case reflect.Map:
		return keyOf(t, name), t.Elem()
	}
	if f, ok := fieldOf(t, name); ok {
		return f.Name, f.Type
	}
	return name, nil
}

// fieldOf returns the field for a member, if t is a struct. A field also takes a name that differs in case, unless
// another field has exactly that one.
func fieldOf(t reflect.Type, name string) (f reflect.StructField, ok bool) {
	if t == nil || t.Kind() != reflect.Struct {
		return f, false
	}
	fields := fieldsOf(t)
	i := slices.IndexFunc(fields, func(f reflect.StructField) bool { return f.Name == name })
	if i < 0 {
		i = slices.IndexFunc(fields, func(f reflect.StructField) bool { return strings.EqualFold(f.Name, name) })
	}
	if i < 0 {
		return f, false
	}
	return fields[i], true
}

// keyOf returns the key that a member has in a map. With numbers as keys, "1" and "01" have the same.
func keyOf(t reflect.Type, name string) string {
	if t.Key() == reflect.TypeFor[string]() {
		return name
	}
	member, _ := json.Marshal(map[string]bool{name: true}) // never fails
	one := reflect.New(reflect.MapOf(t.Key(), reflect.TypeFor[bool]()))
	if json.Unmarshal(member, one.Interface()) == nil {
		if written, err := json.Marshal(one.Interface()); err == nil {
			return string(written)
		}
	}
	return name
}

// fieldsOf returns the fields of a struct under the names that they have in JSON, before those of embedded structs.
func fieldsOf(t reflect.Type) (fields []reflect.StructField) {
	if known, ok := knownFields.Load(t); ok {
		return known.([]reflect.StructField)
	}
	indexes := [][]int{nil} // of structs, in t
	for structs, i := []reflect.Type{t}, 0; i < len(structs); i++ {
		for f := range structs[i].Fields() {
			f.Index = slices.Concat(indexes[i], f.Index)
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			inner := f.Type
			if inner.Kind() == reflect.Pointer {
				inner = inner.Elem()
			}
			switch embedded := f.Anonymous && inner.Kind() == reflect.Struct; {
			case f.Tag.Get("json") == "-":
			case embedded && name == "":
				if !slices.Contains(structs, inner) {
					structs, indexes = append(structs, inner), append(indexes, f.Index)
				}
			case embedded || f.IsExported():
				f.Name = cmp.Or(name, f.Name)
				fields = append(fields, f)
			}
		}
	}
	knownFields.Store(t, fields)
	return fields
}

var knownFields sync.Map // by type
