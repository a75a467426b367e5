package docs_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// apiObject has what the reference shows of the objects of OpenAPI, whichever kind they are.
type apiObject struct {
	Ref                             string `json:"$ref"`
	Role                            string `json:"x-role"`
	Name, In, Summary, Description  string
	ContentEncoding                 string
	Tags                            []string
	Type, Default, Const, Required  any
	Enum                            []any
	Schema, Items, RequestBody      *apiObject
	Parameters, OneOf, AnyOf, AllOf []apiObject
	Content, Responses, Properties  map[string]apiObject
}

func routesReference(t *testing.T, page *markdown) {
	var api struct {
		Tags       []apiObject
		Paths      map[string]map[string]apiObject
		Components struct{ Parameters, Responses, Schemas map[string]apiObject }
	}
	data, err := os.ReadFile("../../internal/server/openapi.json")
	if err = cmp.Or(err, json.Unmarshal(data, &api)); err != nil {
		t.Fatal(err)
	}
	page.para("# HTTP routes")
	page.para("Every node serves this description at `/v1/openapi.json`. [The HTTP API](api.md) explains errors, retries, access control and limits. " +
		"Every `GET` also works as `HEAD`. Clients must ignore fields that they do not know.")

	var routes markdown
	var overview [][]string
	shown := 0
	for _, tag := range api.Tags {
		routes.para("## Routes: %s", tag.Name)
		routes.para("%s", prose(tag.Description))
		for _, url := range slices.Sorted(maps.Keys(api.Paths)) {
			for _, method := range []string{"get", "post", "put", "delete"} {
				op := api.Paths[url][method]
				if !slices.Contains(op.Tags, tag.Name) {
					continue
				}
				shown++
				name := strings.ToUpper(method) + " " + url
				overview = append(overview, []string{link(code(name), name), op.Role, prose(op.Summary)})
				routes.para("### %s", code(name))
				routes.para("%s", prose(strings.TrimSuffix(op.Summary, ".")+". "+op.Description))
				var rows [][]string
				for _, p := range op.Parameters {
					if p.Ref != "" {
						p = api.Components.Parameters[path.Base(p.Ref)]
					}
					rows = append(rows, []string{code(p.Name), p.In, p.Schema.kind(), prose(p.Description)})
				}
				if body := op.RequestBody; body != nil {
					rows = append(rows, []string{"", "body", body.media(), prose(body.Description)})
				}
				routes.table([]string{"parameter", "in", "type", "meaning"}, rows)
				rows = nil
				var usual []string
				for _, status := range slices.Sorted(maps.Keys(op.Responses)) {
					if r := op.Responses[status]; r.Ref != "" {
						usual = append(usual, status)
					} else {
						rows = append(rows, []string{status, r.media(), prose(r.Description)})
					}
				}
				if len(usual) > 0 {
					rows = append(rows, []string{link("errors", "Error statuses"), link("Error", "Error"), strings.Join(usual, ", ")})
				}
				routes.table([]string{"status", "body", "meaning"}, rows)
			}
		}
	}
	for _, methods := range api.Paths {
		shown -= len(methods)
	}
	if shown != 0 {
		t.Error("a route has a method that is not shown, or not exactly one known tag")
	}
	page.table([]string{"route", "role", "summary"}, overview)
	page.WriteString(routes.String())

	page.para("## Error statuses")
	var rows [][]string
	for _, status := range slices.Sorted(maps.Keys(api.Components.Responses)) {
		rows = append(rows, []string{status, prose(api.Components.Responses[status].Description)})
	}
	page.table([]string{"status", "meaning"}, rows)

	page.para("## Schemas")
	for _, name := range slices.Sorted(maps.Keys(api.Components.Schemas)) {
		schema := api.Components.Schemas[name]
		page.para("### %s", name)
		if schema.Description != "" {
			page.para("%s", prose(schema.Description))
		}
		if schema.Properties == nil {
			page.para("Type: %s.", schema.kind())
		}
		page.table([]string{"field", "type", "meaning"}, schema.fields(""))
	}
}

// fields returns a row for each field of a schema, and for those of the objects in it that have no name.
func (o apiObject) fields(prefix string) (rows [][]string) {
	if o.Items != nil {
		return o.Items.fields(prefix)
	}
	required, _ := o.Required.([]any)
	for _, name := range slices.Sorted(maps.Keys(o.Properties)) {
		field := o.Properties[name]
		kind := field.kind()
		if !slices.Contains(required, any(name)) {
			kind += ", optional"
		}
		rows = append(rows, []string{code(prefix + name), kind, prose(field.Description)})
		rows = append(rows, field.fields(prefix+name+".")...)
	}
	return rows
}

// kind describes the type of a schema.
func (o *apiObject) kind() string {
	if o == nil {
		return ""
	}
	var choices []string
	for _, choice := range slices.Concat(o.OneOf, o.AnyOf, o.AllOf) {
		choices = append(choices, choice.kind())
	}
	for _, value := range append(o.Enum, o.Const) {
		if value != nil {
			choices = append(choices, code(cmp.Or(fmt.Sprint(value), `""`)))
		}
	}
	kind := strings.ReplaceAll(strings.Trim(fmt.Sprint(cmp.Or(o.ContentEncoding, fmt.Sprint(o.Type))), "[]"), " ", " or ")
	switch {
	case o.Ref != "":
		kind = link(path.Base(o.Ref), path.Base(o.Ref))
	case len(choices) > 0:
		kind = strings.Join(choices, " or ")
	case o.Items != nil:
		kind = "array of " + o.Items.kind()
	case o.Type == nil:
		kind = "any"
	}
	if o.Default != nil {
		kind += ", default " + code(fmt.Sprint(o.Default))
	}
	return kind
}

// media describes the body of a request or a response.
func (o apiObject) media() string {
	var kinds []string
	for _, name := range slices.Sorted(maps.Keys(o.Content)) {
		switch schema := o.Content[name].Schema; {
		case schema != nil && name == "application/json":
			kinds = append(kinds, schema.kind())
		case schema != nil && schema.Ref != "":
			kinds = append(kinds, code(name)+" of "+schema.kind())
		default:
			kinds = append(kinds, code(name))
		}
	}
	return strings.Join(kinds, ", ")
}
