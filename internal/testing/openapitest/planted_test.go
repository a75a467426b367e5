package openapitest

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// example is small, so that each planted change is cheap to check.
const example = `{
"openapi": "3.1.0",
"info": {"title": "votes", "version": "1"},
"servers": [{"url": "/"}],
"security": [{}],
"paths": {
	"/votes/all": {"get": {"responses": {"204": {"description": "nothing"}}}},
	"/votes/{round}": {"post": {
		"operationId": "vote",
		"x-role": "submit",
		"parameters": [
			{"name": "round", "in": "path", "required": true, "schema": {"type": "integer"}},
			{"name": "Voter-ID", "in": "header", "schema": {"$ref": "#/components/schemas/Name"}},
			{"$ref": "#/components/parameters/Wait"}
		],
		"requestBody": {"required": true, "content": {
			"text/plain": {},
			"application/json": {"schema": {"$ref": "#/components/schemas/Vote"}}
		}},
		"responses": {"200": {"$ref": "#/components/responses/Counted"}, "204": {"description": "nothing"}}
	}}
},
"components": {
	"parameters": {"Wait": {"name": "wait", "in": "query", "schema": {"type": "boolean", "default": true}}},
	"responses": {"Counted": {
		"description": "the tally",
		"headers": {"Age": {"required": true, "schema": {"type": "integer"}}},
		"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Tally"}}}
	}},
	"schemas": {
		"Name": {"type": "string", "maxLength": 3},
		"Voter": {"type": "object", "properties": {"name": {"$ref": "#/components/schemas/Name"}}},
		"Vote": {"type": "object", "required": ["yes"], "properties": {
			"yes": {"type": "boolean"},
			"by": {"$ref": "#/components/schemas/Voter"}
		}},
		"Tally": {"type": "object", "required": ["count"], "properties": {
			"count": {"type": "integer"},
			"description": {"type": "string", "enum": ["open", "closed"]},
			"voters": {"type": "array", "items": {"$ref": "#/components/schemas/Voter"}}
		}}
	}
}}`

const (
	vote    = "paths /votes/{round} post "
	schemas = "components schemas "
	wait    = "components parameters Wait "
	counted = "components responses Counted "
)

func parse(t *testing.T, text string) any {
	t.Helper()
	v, err := decode([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func original(t *testing.T) *Description { return &Description{child(parse(t, example))} }

// planted returns the example with a JSON value at a place. An empty value removes what is there.
func planted(t *testing.T, at, value string) *Description {
	t.Helper()
	d, names := original(t), strings.Fields(at)
	parent, name := child(d.root, names[:len(names)-1]...), names[len(names)-1]
	if value == "" {
		delete(parent, name)
	} else {
		parent[name] = parse(t, value)
	}
	return d
}

// expect fails unless the error contains want. If that is empty, there must be no error.
func expect(t *testing.T, err error, want string) {
	t.Helper()
	if want == "" && err != nil {
		t.Errorf("got %v, want no error", err)
	}
	if want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
		t.Errorf("got %v, want an error with %q", err, want)
	}
}

func TestBreakingChangesAreReported(t *testing.T) {
	for _, c := range []struct{ name, at, value, want string }{
		{"removed field", schemas + "Tally properties count", "", "Tally properties count: removed"},
		{"removed field named like a keyword", schemas + "Tally properties description", "", "description: removed"},
		{"removed path", "paths /votes/all", "", "/votes/all: removed"},
		{"removed method", vote, "", "post: removed"},
		{"removed parameter", vote + "parameters", "[]", "query wait: removed"},
		{"removed status", vote + "responses 204", "", "204: removed"},
		{"removed content type", vote + "requestBody content text/plain", "", "text/plain: removed"},
		{"removed header", counted + "headers", "", "Age: removed"},
		{"removed choice", schemas + "Tally properties description enum", `["open"]`, "enum: removed [closed]"},
		{"removed server", "servers", "[]", "servers /: removed"},
		{"changed type", schemas + "Tally properties count type", `"string"`, "type: changed from integer to string"},
		{"changed reference", schemas + "Tally properties voters items $ref", `"#/components/schemas/Name"`, "items type: changed"},
		{"changed default", wait + "schema default", "false", "default: changed"},
		{"changed limit", schemas + "Name maxLength", "2", "maxLength: changed"},
		{"changed operation id", vote + "operationId", `"cast"`, "operationId: changed"},
		{"changed role", vote + "x-role", `"operate"`, "x-role: changed"},
		{"changed security", "security", `[{"token": []}]`, "security: changed"},
		{"moved parameter", wait + "in", `"header"`, "in: changed"},
		{"new required parameter", "paths /votes/all get parameters", `[{"name": "n", "in": "query", "required": true}]`, "query n: new and required"},
		{"new body", "paths /votes/all get requestBody", `{"required": true}`, "requestBody: added"},
		{"new limit in a request", schemas + "Name minLength", "2", "minLength: added"},
		{"parameter becomes required", wait + "required", "true", "required: added"},
		{"request field becomes required", schemas + "Vote required", `["yes", "by"]`, "required: added [by]"},
		{"nested request field becomes required", schemas + "Voter required", `["name"]`, "required: added [name]"},
		{"response field becomes optional", schemas + "Tally required", "[]", "required: removed [count]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := strings.Join(Breaks(original(t), planted(t, c.at, c.value)), "\n")
			if !strings.Contains(got, c.want) {
				t.Errorf("got %q, want a line with %q", got, c.want)
			}
		})
	}
}

func TestHarmlessChangesAreAllowed(t *testing.T) {
	for _, c := range []struct{ at, value string }{
		{"paths /voters", "{}"},
		{"paths /votes/all delete", "{}"},
		{"paths /votes/all get parameters", `[{"$ref": "#/components/parameters/Wait"}]`},
		{vote + "responses 404", "{}"},
		{counted + "description", `"other words"`},
		{schemas + "Vote properties why", `{"type": "string"}`},
		{schemas + "Voter properties name", `{"type": "string", "maxLength": 3}`},
		{schemas + "Tally required", `["voters", "count"]`},
		{schemas + "Tally properties count minimum", "0"},
	} {
		if got := Breaks(original(t), planted(t, c.at, c.value)); len(got) > 0 {
			t.Errorf("%s: got %q, want no breaking change", c.at, got)
		}
	}
}

func TestInvalidDescriptionsAreRefused(t *testing.T) {
	expect(t, original(t).Validate(), "")
	for _, c := range []struct{ name, at, value, want string }{
		{"no version", "info version", "", "missing property 'version'"},
		{"response without a description", counted + "description", "", "missing property 'description'"},
		{"misspelled member", vote + "paramters", "[]", "paramters"},
		{"misspelled keyword", schemas + "Name maxLenght", "3", "maxLenght"},
		{"unknown type", schemas + "Name type", `"text"`, "Name/type"},
		{"malformed pattern", schemas + "Name pattern", `"("`, "Name/pattern"},
		{"malformed status", vote + "responses 20", `{"description": "short"}`, "'20'"},
		{"optional path parameter", wait + "in", `"path"`, "missing property 'required'"},
		{"dangling reference", schemas + "Name", "", "leads nowhere"},
	} {
		t.Run(c.name, func(t *testing.T) { expect(t, planted(t, c.at, c.value).Validate(), c.want) })
	}
}

func TestRequestParameters(t *testing.T) {
	for _, c := range []struct{ name, target, header, value, want string }{
		{"as described", "/votes/1?wait=false", "Voter-ID", "123", ""},
		{"unknown path", "/votes/1/2", "Voter-ID", "a", ErrNoPath.Error()},
		{"unknown method", "/votes/all", "Voter-ID", "a", "method POST"},
		{"unknown in the query", "/votes/1?fresh=true", "Voter-ID", "a", `"fresh" is not described`},
		{"unknown header", "/votes/1", "Other", "a", `"Other" is not described`},
		{"wrong in the path", "/votes/one", "Voter-ID", "a", "want integer"},
		{"wrong in the query", "/votes/1?wait=1", "Voter-ID", "a", "want boolean"},
		{"wrong header", "/votes/1", "Voter-ID", "1234", "maxLength"},
		{"unknown content type", "/votes/1", "Content-Type", "text/html", "content type"},
		{"no body", "/votes/1", "Content-Type", "", "content type"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := httptest.NewRequest("POST", c.target, nil)
			r.Header.Set("Content-Type", "text/plain; charset=utf-8")
			r.Header.Set(c.header, c.value)
			expect(t, original(t).CheckRequest(r, nil), c.want)
		})
	}
	r := httptest.NewRequest("POST", "/votes/1", nil)
	expect(t, planted(t, wait+"required", "true").CheckRequest(r, nil), `"wait": it is required`)
	r.Header.Set("Voter-ID", "a\n")
	expect(t, planted(t, schemas+"Name pattern", `"^a{1,1001}$"`).CheckRequest(r, nil), "does not match pattern")
}

func TestRequestBodies(t *testing.T) {
	r := httptest.NewRequest("POST", "/votes/1", nil)
	r.Header.Set("Content-Type", "application/json")
	for _, c := range []struct{ body, want string }{
		{`{"yes": true}`, ""},
		{``, "not JSON"},
		{`{}`, "missing property 'yes'"},
		{`{"yes": 1}`, "want boolean"},
		{`{"yes": true, "by": {"age": 1}}`, "'age' not allowed"},
	} {
		expect(t, original(t).CheckRequest(r, []byte(c.body)), c.want)
	}
}

func TestResponses(t *testing.T) {
	const json = "application/json"
	for _, c := range []struct {
		name                  string
		status                int
		age, kind, body, want string
	}{
		{"as described", 200, "1", json, `{"count": 1}`, ""},
		{"empty as described", 204, "", "", "", ""},
		{"unknown status", 201, "1", json, `{"count": 1}`, "status 201"},
		{"unknown content type", 200, "1", "text/plain", "1", "content type"},
		{"unknown field", 200, "1", json, `{"count": 1, "voters": [{"age": 1}]}`, "'age' not allowed"},
		{"unexpected body", 204, "", json, "{}", "content type"},
		{"missing body", 200, "1", json, "", "not JSON"},
		{"missing field", 200, "1", json, "{}", "missing property 'count'"},
		{"missing header", 200, "", json, `{"count": 1}`, "it is required"},
		{"wrong field", 200, "1", json, `{"count": null}`, "want integer"},
		{"wrong header", 200, "old", json, `{"count": 1}`, "want integer"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := &http.Response{
				Request:    httptest.NewRequest("POST", "/votes/1", nil),
				StatusCode: c.status,
				Header:     http.Header{"Content-Type": {c.kind}, "Age": strings.Fields(c.age)},
			}
			expect(t, original(t).CheckResponse(r, []byte(c.body)), c.want)
		})
	}
}
