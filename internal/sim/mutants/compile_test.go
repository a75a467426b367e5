package mutants

import (
	"cmp"
	"go/ast"
	"go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"abad/internal/tier"
)

// A patch can fit and not compile. Its turn in TestTeeth may come many commits later.
func TestPatchesCompile(t *testing.T) {
	tier.Slow(t)
	root, err := Root(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	list := exec.Command("go", "list", "-deps", "-export", "-f", "{{.ImportPath}} {{.Export}}", "./internal/sim/mutants/hunt")
	list.Dir = root
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	exports := map[string]string{}
	for line := range strings.Lines(string(out)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[path] = file
	}
	positions := token.NewFileSet()
	checker := types.Config{Importer: importer.ForCompiler(positions, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })}
	for _, b := range Bugs() {
		texts, err := b.apply(root)
		if err != nil {
			t.Fatal(err)
		}
		for patched := range texts {
			p, err := build.ImportDir(filepath.Dir(patched), 0)
			if err != nil {
				t.Fatal(err)
			}
			var files []*ast.File
			for _, name := range p.GoFiles {
				var source any // nil: the file
				if text, is := texts[filepath.Join(p.Dir, name)]; is {
					source = text
				}
				file, broken := parser.ParseFile(positions, filepath.Join(p.Dir, name), source, parser.SkipObjectResolution)
				files, err = append(files, file), cmp.Or(err, broken)
			}
			if err == nil {
				_, err = checker.Check(p.Name, positions, files, nil)
			}
			if err != nil {
				t.Errorf("bug %s: %v", b.Name, err)
			}
		}
	}
}
