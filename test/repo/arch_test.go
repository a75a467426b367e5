package repo_test

import (
	"cmp"
	"go/ast"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"abad/internal/testing/tier"
)

// root is the root of the repository, in which all these tests run.
const root = "../.."

// pure packages have no goroutines, clock, randomness, logs or IO, and do not iterate
// over maps.
var pure = []string{"bft", "internal/base/codec", "batch", "rbc", "aba", "acs", "ledger", "internal/protocol/decision", "internal/protocol/agree", "internal/protocol/outcome", "internal/protocol/handover", "internal/protocol/attest", "internal/protocol/chain", "internal/protocol/outbox", "internal/protocol/replica", "internal/protocol/dkg"}

// forbidden lists the imports that pure packages must not have.
var forbidden = []string{
	"context", "crypto/rand", "io/fs", "log", "log/slog", "math/rand", "math/rand/v2",
	"net", "net/http", "os", "sync", "sync/atomic", "syscall", "unsafe",
}

// clocks lists what pure packages must not use from package time. They may use times
// and durations.
var clocks = []string{"After", "AfterFunc", "NewTicker", "NewTimer", "Now", "Since", "Sleep", "Tick", "Until"}

// read is what to load of a package. Its imports are loaded in compiled form.
const read = packages.NeedName | packages.NeedModule | packages.NeedImports | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo

func load(t *testing.T, mode packages.LoadMode, names []string) map[string]*packages.Package {
	t.Helper()
	var paths []string
	for _, name := range names {
		paths = append(paths, "./"+name)
	}
	list, err := packages.Load(&packages.Config{Mode: mode}, paths...)
	if err != nil {
		t.Fatal(err)
	}
	loaded := map[string]*packages.Package{}
	for _, p := range list {
		for _, err := range p.Errors {
			t.Fatal(err)
		}
		name, _ := inModule(p, p.PkgPath)
		loaded[name] = p
	}
	return loaded
}

// inModule returns the directory of a package of p's module.
func inModule(p *packages.Package, path string) (dir string, ours bool) {
	if path == p.Module.Path {
		return ".", true
	}
	return strings.CutPrefix(path, p.Module.Path+"/")
}

// owners has the type that owns all others in its package.
var owners = map[string][]string{
	"internal/node": {"Node", "driver"}, "internal/member": {"life"}, "internal/follow": {"Follower"},
	"internal/log/logsync": {"Copier"}, "internal/server": {"Server"}, "internal/transparency": {"Log"},
	"internal/log/logcopy": {"Copy"},
}

// A part gets what it needs, and not its owner. The driver is a part of the node, and an owner itself.
func TestPartsDoNotHoldTheirOwner(t *testing.T) {
	tier.Slow(t)
	t.Chdir(root)
	for name, p := range load(t, read, slices.Collect(maps.Keys(owners))) {
		scope := p.Types.Scope()
		for i, owner := range owners[name] {
			whole := types.NewPointer(scope.Lookup(owner).Type())
			for _, part := range scope.Names() {
				fields, ok := scope.Lookup(part).Type().Underlying().(*types.Struct)
				if !ok || slices.Contains(owners[name][:i], part) {
					continue
				}
				for f := range fields.Fields() {
					if types.Identical(f.Type(), whole) {
						t.Errorf("%s: %s.%s points to the %s", name, part, f.Name(), owner)
					}
				}
			}
		}
	}
}

// In the node, only the files legacy*.go compare protocol versions.
func TestOnlyLegacyFilesChooseByVersion(t *testing.T) {
	tier.Slow(t)
	t.Chdir(root)
	found := false
	for _, p := range load(t, read, []string{"internal/node/..."}) {
		for _, file := range p.Syntax {
			for n := range ast.Preorder(file) {
				if e, ok := n.(*ast.BinaryExpr); ok && p.TypesInfo.TypeOf(e.X).String() == "abad/bft.Rules" {
					at := p.Fset.Position(n.Pos())
					if found = true; !strings.HasPrefix(filepath.Base(at.Filename), "legacy") {
						t.Errorf("%s compares protocol versions", at)
					}
				}
			}
		}
	}
	if !found {
		t.Error("not even those files compare any")
	}
}

func TestProtocolsArePure(t *testing.T) {
	t.Chdir(root)
	found := map[string]bool{}
	for name, p := range load(t, read, pure) {
		for path := range p.Imports {
			if slices.Contains(forbidden, path) {
				t.Errorf("%s imports %s", name, path)
			}
		}
		for _, file := range p.Syntax {
			ast.Inspect(file, func(n ast.Node) bool {
				if what := impure(p.TypesInfo, n); what != "" {
					t.Errorf("%s: %s", p.Fset.Position(n.Pos()), what)
				}
				return true
			})
		}
		found[name] = len(p.Syntax) > 0
	}
	for _, name := range pure {
		if !found[name] {
			t.Errorf("nothing was read of %s", name)
		}
	}
}

// The check finds each of these in packages that may have them.
func TestImpureIsFound(t *testing.T) {
	tier.Slow(t)
	t.Chdir(root)
	found := map[string]bool{}
	for _, p := range load(t, read, []string{"net", "internal/node/mempool", "internal/base/pace"}) {
		for _, file := range p.Syntax {
			ast.Inspect(file, func(n ast.Node) bool {
				found[impure(p.TypesInfo, n)] = true
				return true
			})
		}
	}
	for _, what := range []string{"a goroutine", "a channel", "iterates over a map", "reads the clock"} {
		if !found[what] {
			t.Errorf("%s was not found in packages that have it", what)
		}
	}
}

func impure(info *types.Info, n ast.Node) string {
	switch n := n.(type) {
	case *ast.GoStmt:
		return "a goroutine"
	case *ast.ChanType, *ast.SendStmt, *ast.SelectStmt:
		return "a channel"
	case *ast.SelectorExpr:
		if f, ok := info.Uses[n.Sel].(*types.Func); ok && f.Pkg() != nil && f.Pkg().Path() == "time" && f.Signature().Recv() == nil && slices.Contains(clocks, f.Name()) {
			return "reads the clock"
		}
	case *ast.RangeStmt:
		if t := info.TypeOf(n.X); t != nil {
			if _, isMap := t.Underlying().(*types.Map); isMap {
				return "iterates over a map"
			}
		}
	}
	return ""
}

// All files that the maps of the code name exist.
func TestArchitectureFilesExist(t *testing.T) {
	t.Chdir(root)
	for name, least := range map[string]int{"docs/architecture.md": 15, "internal/README.md": 15, "internal/member/README.md": 5} {
		page, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		dir, named := "", regexp.MustCompile("`([a-z0-9/]+/)?([a-z_]+\\.go)`").FindAllStringSubmatch(string(page), -1)
		if len(named) < least {
			t.Errorf("%s names only %d files", name, len(named))
		}
		for _, m := range named {
			dir = cmp.Or(m[1], dir) // a name without a directory is in that of the previous one
			if _, err := os.Stat(dir + m[2]); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}
