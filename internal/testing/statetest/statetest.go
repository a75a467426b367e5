// Package statetest compares whole states, for tests that a restored state equals the one that ran through.
// A field that is added later is compared without anybody thinking of it.
package statetest

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// maxShown limits the lines of a result. The first differences usually explain the others.
const maxShown = 12

// Diff returns a line for each place where a and b differ, or "" if there is none.
//
// It follows pointers and looks at unexported fields. No Equal method is asked, because it could forget a field.
// Nil and empty slices or maps are alike, functions are alike if both are set, and channels if they hold as
// many elements. Types of package sync are left out.
//
// ignore lists further fields to leave out, like "ledger.Machine.now".
func Diff(a, b any, ignore ...string) string {
	w := walk{ignore: ignore, pairs: map[pair]bool{}}
	w.compare(reflect.ValueOf(a), reflect.ValueOf(b))
	return strings.Join(w.lines, "\n")
}

type walk struct {
	ignore []string
	pairs  map[pair]bool // pointers that were followed, against cycles
	path   []any         // names of fields, indexes and keys
	lines  []string
}

type pair struct {
	a, b uintptr
	t    reflect.Type
}

type field string

func (w *walk) differ(a, b any) {
	if len(w.lines) == maxShown {
		return
	}
	var path strings.Builder
	for _, step := range w.path {
		if name, ok := step.(field); ok {
			fmt.Fprintf(&path, ".%s", name)
		} else {
			fmt.Fprintf(&path, "[%.80s]", fmt.Sprint(step))
		}
	}
	w.lines = append(w.lines, fmt.Sprintf("%s: %.80s and %.80s", &path, fmt.Sprint(a), fmt.Sprint(b)))
}

func (w *walk) into(step any, a, b reflect.Value) {
	w.path = append(w.path, step)
	w.compare(a, b)
	w.path = w.path[:len(w.path)-1]
}

func (w *walk) compare(a, b reflect.Value) {
	if !a.IsValid() || !b.IsValid() || a.Type() != b.Type() {
		if a.IsValid() || b.IsValid() {
			w.differ(typeOf(a), typeOf(b))
		}
		return
	}
	switch t := a.Type(); a.Kind() {
	case reflect.Pointer:
		if p := (pair{a.Pointer(), b.Pointer(), t}); p.a != p.b && !w.pairs[p] {
			w.pairs[p] = true
			w.compare(a.Elem(), b.Elem())
		}
	case reflect.Interface:
		w.compare(a.Elem(), b.Elem())
	case reflect.Struct:
		if t.PkgPath() == "sync" {
			return
		}
		for i := range t.NumField() {
			if f := t.Field(i).Name; !slices.Contains(w.ignore, fieldName(t, f)) {
				w.into(field(f), a.Field(i), b.Field(i))
			}
		}
	case reflect.Slice, reflect.Array:
		if t.Kind() == reflect.Array && t.Elem().Kind() == reflect.Uint8 { // a hash is one line
			if !a.Equal(b) {
				w.differ(fmt.Sprintf("%x", a), fmt.Sprintf("%x", b))
			}
			return
		}
		if a.Len() != b.Len() {
			w.differ(fmt.Sprint(a.Len(), " elements"), b.Len())
			return
		}
		for i := range a.Len() {
			w.into(i, a.Index(i), b.Index(i))
		}
	case reflect.Map:
		for _, key := range a.MapKeys() {
			w.into(key, a.MapIndex(key), b.MapIndex(key))
		}
		for _, key := range b.MapKeys() {
			if !a.MapIndex(key).IsValid() {
				w.into(key, reflect.Value{}, b.MapIndex(key))
			}
		}
	case reflect.Func:
		if a.IsNil() != b.IsNil() {
			w.differ(a, b)
		}
	case reflect.Chan:
		if a.Len() != b.Len() {
			w.differ(fmt.Sprint(a.Len(), " queued"), b.Len())
		}
	default:
		if !a.Equal(b) {
			w.differ(a, b)
		}
	}
}

func typeOf(v reflect.Value) any {
	if !v.IsValid() {
		return "nothing"
	}
	return v.Type()
}

// fieldName leaves out the arguments of a generic type.
func fieldName(t reflect.Type, field string) string {
	name, _, _ := strings.Cut(t.String(), "[")
	return name + "." + field
}
