package repo_test

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
)

// The program type-checks for every system of a release. That takes seconds, and compiling it takes minutes.
func TestTypesOnAllSystems(t *testing.T) {
	tier.Slow(t)
	t.Chdir(root)
	targets := regexp.MustCompile(`TARGETS:-(.+)}`).FindStringSubmatch(readFile(t, "scripts/release"))[1]
	for target := range strings.FieldsSeq(targets) {
		goos, goarch, _ := strings.Cut(target, "/")
		t.Run(goos+"-"+goarch, func(t *testing.T) { checkTypes(t, goos, goarch) })
	}
}

// listedPackage is what go list says of a package.
type listedPackage struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string
	Module          struct{ Main bool }

	checked map[string]*types.Package
}

// Import implements [types.Importer].
func (p listedPackage) Import(path string) (*types.Package, error) {
	if path == "unsafe" {
		return types.Unsafe, nil
	} else if vendored := p.ImportMap[path]; vendored != "" {
		path = vendored
	}
	return p.checked[path], nil
}

func checkTypes(t *testing.T, goos, goarch string) {
	list := exec.Command("go", "list", "-deps", "-json=ImportPath,Dir,GoFiles,ImportMap,Module", "./cmd/abad")
	list.Env = append(os.Environ(), "GOOS="+goos, "GOARCH="+goarch, "CGO_ENABLED=0")
	positions, checked := token.NewFileSet(), map[string]*types.Package{}
	for listed := json.NewDecoder(strings.NewReader(proctest.Output(t, list))); listed.More(); { // dependencies come first
		p := listedPackage{checked: checked}
		if err := listed.Decode(&p); err != nil {
			t.Fatal(err)
		}
		var files []*ast.File
		for _, name := range p.GoFiles {
			file, err := parser.ParseFile(positions, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, file)
		}
		conf := types.Config{Importer: p, Sizes: types.SizesFor("gc", goarch), IgnoreFuncBodies: !p.Module.Main}
		var err error
		if checked[p.ImportPath], err = conf.Check(p.ImportPath, positions, files, nil); err != nil {
			t.Fatal(err)
		}
	}
}
