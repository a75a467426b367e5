package repo_test

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// source is a Go file of the repository.
type source struct {
	*ast.File
	dir, name string // like "./store" and "redo.go"
}

func (s source) String() string { return s.dir + "/" + s.name }
func (s source) isTest() bool   { return strings.HasSuffix(s.name, "_test.go") }

// builtInCI reports whether the file is compiled with these tags.
func (s source) builtInCI(t *testing.T, tags ...string) bool {
	ci := build.Default
	ci.GOOS, ci.GOARCH, ci.CgoEnabled, ci.BuildTags = "linux", "amd64", false, tags
	built, err := ci.MatchFile(s.dir, s.name)
	if err != nil {
		t.Fatal(err)
	}
	for dir := path.Clean(s.dir); dir != "."; dir = path.Dir(dir) { // what ./... leaves out
		_, noModule := os.Stat(dir + "/go.mod")
		name := path.Base(dir)
		built = built && noModule != nil && name != "testdata" && name[0] != '.' && name[0] != '_'
	}
	return built
}

func sources(t *testing.T) (all []source) {
	err := fs.WalkDir(os.DirFS("."), ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case file == ".git" && entry.IsDir():
			return fs.SkipDir
		case err != nil || !strings.HasSuffix(file, ".go"):
			return err
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution|parser.ParseComments)
		all = append(all, source{parsed, strings.TrimSuffix("./"+path.Dir(file), "/."), path.Base(file)})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// calls returns the calls of methods and of other packages' functions, like "t.Skip".
func calls(n ast.Node) (list []string) {
	for n := range ast.Preorder(n) {
		if call, ok := n.(*ast.CallExpr); ok {
			if f, ok := call.Fun.(*ast.SelectorExpr); ok {
				receiver, _ := f.X.(*ast.Ident)
				list = append(list, receiver.String()+"."+f.Sel.Name)
			}
		}
	}
	return list
}

func readFile(t *testing.T, name string) string {
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// Every test, benchmark and fuzz target is run by a target that CI or make release-check calls.
func TestEveryCheckIsInATarget(t *testing.T) {
	t.Chdir(root)
	check, skip := regexp.MustCompile(`^(Test|Example|Benchmark|Fuzz)`), regexp.MustCompile(`\.Skip(f|Now)?$|^testing\.Short$`)
	checks := 0
	for _, s := range sources(t) {
		if !s.isTest() {
			continue
		}
		for _, d := range s.Decls {
			called := calls(d)
			if slices.ContainsFunc(called, skip.MatchString) {
				t.Errorf("%s skips a test: use tier.Slow or tier.Lacks, so that CI runs it", s)
			}
			f, ok := d.(*ast.FuncDecl)
			if !ok || f.Recv != nil || !check.MatchString(f.Name.Name) || f.Name.Name == "TestMain" {
				continue
			}
			checks++
			if s.dir == "./tools/compare" && strings.HasPrefix(f.Name.Name, "Test") {
				continue // a module of its own, which .ci/compare tests
			}
			if !s.builtInCI(t, "browser") {
				t.Errorf("%s: no target compiles %s", s, f.Name)
			}
		}
	}
	if checks < 1000 {
		t.Errorf("only %d checks were found", checks)
	}
	for file, lines := range map[string][]string{
		".ci/run": {
			"test) make test", "step test", "tests=(test-slow race)", "linters=(lint lint-tools advisories manifests)",
			"release=(deploy test-release rehearsal clients compare benchmarks)", "step race-slow",
		},
		".ci/compare": {"-C tools/compare test"},
		"Makefile":    {"$(LONGEST) ./...", "$(or $(IN),$(LONGEST) ./...)", "ABAD_TESTS=slow scripts/browser", "ABAD_TESTS=release", "-bench .", "scripts/fuzz"},
	} {
		for _, line := range lines {
			if !regexp.MustCompile(`(?m)^[^#]*` + regexp.QuoteMeta(line) + `( |$)`).MatchString(readFile(t, file)) {
				t.Errorf("%s does not say %q", file, line)
			}
		}
	}
}

// notRaced has the packages with goroutines that make race leaves out, and why.
var notRaced = map[string]string{
	"./internal/cli/admin":       "some tests of the commands are in COMMANDS",
	"./internal/cli/data":        "some tests of the commands are in COMMANDS",
	"./examples/play":            "its tests start it as a program",
	"./internal/lab/attack":      "it is the faulty member, in programs that tests start",
	"./internal/testing/apitest": "it serves the tests of other packages",
	"./internal/sim":             "each goroutine runs seeds of its own",
	"./internal/sim/flp":         "each goroutine runs seeds of its own",
}

func TestWhatHasGoroutinesIsRaced(t *testing.T) {
	t.Chdir(root)
	raced := strings.Fields(regexp.MustCompile(`(?m)^CONCURRENT = .*`).FindString(readFile(t, "Makefile")))
	for _, s := range sources(t) {
		if s.isTest() || slices.Contains(raced, s.dir) || notRaced[s.dir] != "" || !s.builtInCI(t) {
			continue
		}
		starts := slices.ContainsFunc(calls(s.File), func(call string) bool { return strings.HasSuffix(call, ".Go") })
		for n := range ast.Preorder(s.File) {
			_, is := n.(*ast.GoStmt)
			starts = starts || is
		}
		if starts {
			t.Errorf("%s starts goroutines: add its package to CONCURRENT in the Makefile", s)
		}
	}
}
