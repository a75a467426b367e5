package repo_test

import (
	"go/doc/comment"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The Go code in package comments is also in a file that is compiled.
func TestCodeInComments(t *testing.T) {
	t.Chdir(root)
	indented := regexp.MustCompile(`(?m)^\t+`)
	for _, pack := range []string{".", "app", "app/apptest", "client", "proof"} {
		files, err := filepath.Glob(pack + "/*.go")
		if err != nil {
			t.Fatal(err)
		}
		if pack == "app/apptest" { // tests of applications use it
			files = append(files, "examples/slots/slots_test.go")
		}
		var compiled string
		var shown []string
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if strings.HasSuffix(file, "_test.go") {
				compiled += indented.ReplaceAllString(string(text), "")
				continue
			}
			parsed, err := parser.ParseFile(token.NewFileSet(), file, text, parser.ParseComments|parser.PackageClauseOnly)
			if err != nil {
				t.Fatal(err)
			}
			for _, part := range new(comment.Parser).Parse(parsed.Doc.Text()).Content {
				if code, ok := part.(*comment.Code); ok && regexp.MustCompile(`:= |^(func|type) `).MatchString(code.Text) {
					shown = append(shown, indented.ReplaceAllString(code.Text, ""))
				}
			}
		}
		if len(shown) == 0 && pack != "proof" {
			t.Errorf("package %s has no example in its comment", pack)
		}
		for _, code := range shown {
			if !strings.Contains(compiled, code) {
				t.Errorf("package %s: no file that is compiled has\n%s", pack, code)
			}
		}
	}
}
