package server_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/pb33f/libopenapi"
)

// corrected has the failures of this test that stay, because what a release said was wrong. Say so beside each.
//
// One correction is in no description: the log of fb49bce also had the proposals of agreements, as if they were
// values. They are left out now, unless a request has records=true. So clients of that release, which want no gaps,
// stop at a block that has both.
var corrected = map[string]bool{}

// Programs use the API as a release has described it. Later releases add to that. They neither remove nor change
// anything, and require nothing more of a request.
func TestReleasedDescriptions(t *testing.T) {
	now, err := os.ReadFile(specFile)
	if err != nil {
		t.Fatal(err)
	}
	for _, release := range []string{"fb49bce", "112e69c", "34f4a9c", "9eec08b"} {
		then, err := os.ReadFile("../../testdata/releases/" + release + "/openapi.json")
		if err != nil {
			t.Fatal(err)
		}
		for _, broken := range breaks(t, then, now) {
			if broken = "released in " + release + ": " + broken; !corrected[broken] {
				t.Errorf("%s; internal/server/%s and the API have to keep it", broken, specFile)
			}
		}
	}
}

func breaks(t *testing.T, then, now []byte) (list []string) {
	t.Helper()
	old, err := libopenapi.NewDocument(then)
	if err != nil {
		t.Fatal(err)
	}
	updated, err := libopenapi.NewDocument(withoutNewResponses(t, then, now))
	if err != nil {
		t.Fatal(err)
	}
	changes, err := libopenapi.CompareDocuments(old, updated)
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(changes)
	if err != nil {
		t.Fatal(err)
	}
	var tree any
	if err := json.Unmarshal(text, &tree); err != nil {
		t.Fatal(err)
	}
	var look func(path string, v any)
	look = func(path string, v any) {
		switch v := v.(type) {
		case object:
			if v["breaking"] == true && !(v["changeText"] == "property_added" && v["property"] == "required" && !sent(now, path)) {
				list = append(list, fmt.Sprintf("%s: %s: %v, from %v to %v", strings.TrimSpace(path), v["changeText"], v["property"], v["original"], v["new"]))
			}
			for name, child := range v {
				look(path+" "+name, child)
			}
		case []any:
			for _, child := range v {
				look(strings.TrimSuffix(path, " changes"), child)
			}
		}
	}
	look("", tree)
	return list
}

// withoutNewResponses leaves out the statuses that an operation has got since. They break nothing, and libopenapi writes
// to a new response from the goroutines of all operations that share it.
func withoutNewResponses(t *testing.T, then, now []byte) []byte {
	t.Helper()
	var old, updated object
	if err := errors.Join(json.Unmarshal(then, &old), json.Unmarshal(now, &updated)); err != nil {
		t.Fatal(err)
	}
	child := func(v any, names ...string) object {
		o, _ := v.(object)
		for _, name := range names {
			o, _ = o[name].(object)
		}
		return o
	}
	for path, methods := range child(old, "paths") {
		for method, operation := range child(methods) {
			had := child(operation, "responses")
			maps.DeleteFunc(child(updated, "paths", path, method, "responses"), func(status string, _ any) bool { return had[status] == nil })
		}
	}
	text, err := json.MarshalIndent(updated, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// sent reports whether a schema, like "components schemas Vote", is that of a request. Answers can have more.
func sent(spec []byte, path string) bool {
	return strings.Contains(path, " requestBody ") || regexp.MustCompile(`"requestBody": {[^}]*/`+strings.Fields(path)[2]+`"`).Match(spec)
}
