// Package openapitest compares an OpenAPI description with requests, with responses, and with its earlier versions.
//
// The schemas of OpenAPI 3.1 are JSON Schema, which a library validates. Of the rest, this package understands only
// what subset.json allows. To use more of OpenAPI, add it there and to the checks.
package openapitest

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/dlclark/regexp2"
	"github.com/santhosh-tekuri/jsonschema/v6"
)

//go:embed subset.json
var subset []byte

type object = map[string]any

// Description describes an HTTP API. It is safe for concurrent use.
type Description struct {
	root object
}

// Read returns the description in a file.
func Read(t testing.TB, path string) *Description {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	root, err := decode(data)
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	return &Description{child(root)}
}

// Validate returns an error unless the description is valid OpenAPI that this package understands.
// The other checks assume that it is.
func (d *Description) Validate() error {
	schema, err := decode(subset)
	if err != nil {
		return err
	}
	if err := validate(schema, d.root); err != nil {
		return fmt.Errorf("not OpenAPI, or more of it than openapitest/subset.json allows: %w", err)
	}
	var errs []error
	walk(d.root, func(o object) {
		if ref, ok := o["$ref"].(string); ok && d.target(ref) == nil {
			errs = append(errs, fmt.Errorf("the reference %q leads nowhere", ref))
		}
	})
	return errors.Join(errs...)
}

// target returns what a reference points to, or nil.
func (d *Description) target(ref string) object {
	path, ok := strings.CutPrefix(ref, "#/")
	if !ok {
		return nil
	}
	return child(d.root, strings.Split(path, "/")...)
}

// resolve returns a copy of an object, in which a reference is replaced by the members of its target.
func (d *Description) resolve(v any) object {
	resolved := object{}
	if ref, ok := child(v)["$ref"].(string); ok {
		resolved = d.resolve(d.target(ref))
	}
	maps.Copy(resolved, child(v))
	delete(resolved, "$ref")
	return resolved
}

// checkValue validates a JSON value against one of the description's schemas, and refuses unknown fields.
func (d *Description) checkValue(schema, value any) error {
	return validate(closed(object{"allOf": []any{schema}, "components": d.root["components"]}), value)
}

// closed returns a copy of a schema whose objects can have only the fields that are described.
func closed(v any) any {
	switch v := v.(type) {
	case object:
		copied := object{}
		for name, member := range v {
			copied[name] = closed(member)
		}
		if v["type"] == "object" && v["properties"] != nil {
			copied["additionalProperties"] = false
		}
		return copied
	case []any:
		copied := make([]any, len(v))
		for i, item := range v {
			copied[i] = closed(item)
		}
		return copied
	}
	return v
}

func validate(schema, value any) error {
	const name = "urn:abad:schema"
	compiler := jsonschema.NewCompiler()
	compiler.AssertFormat()
	compiler.UseRegexpEngine(compilePattern)
	if err := compiler.AddResource(name, schema); err != nil {
		return err
	}
	compiled, err := compiler.Compile(name)
	if err != nil {
		return err
	}
	return compiled.Validate(value)
}

// pattern is a regular expression of JavaScript, as JSON Schema specifies. Package regexp refuses more than 1,000
// repetitions, which a released description has.
type pattern struct{ *regexp2.Regexp }

func compilePattern(text string) (jsonschema.Regexp, error) {
	compiled, err := regexp2.Compile(text, regexp2.ECMAScript)
	return pattern{compiled}, err
}

func (p pattern) MatchString(text string) bool {
	matches, _ := p.Regexp.MatchString(text) // it fails only after a timeout, and there is none
	return matches
}

// decode parses JSON without rounding its numbers.
func decode(data []byte) (any, error) { return jsonschema.UnmarshalJSON(bytes.NewReader(data)) }

// child returns the object that these names lead to, or nil.
func child(v any, names ...string) object {
	o, _ := v.(object)
	for _, name := range names {
		o, _ = o[name].(object)
	}
	return o
}

// items returns the items of an array, or nil.
func items(v any) []any {
	list, _ := v.([]any)
	return list
}

// walk visits every object in a JSON value.
func walk(v any, visit func(object)) {
	if o := child(v); o != nil {
		visit(o)
		for _, member := range o {
			walk(member, visit)
		}
	}
	for _, item := range items(v) {
		walk(item, visit)
	}
}
