// Package abad_test checks the architecture: which package may import which, and that
// the protocols are pure.
package abad_test

import (
	"cmp"
	"go/ast"
	"go/types"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

// rooms lists for each package which packages of this module it may import.
var rooms = map[string][]string{
	"internal/text":      {},
	"internal/access":    {"internal/text"},
	"bft":                {},
	"internal/codec":     {},
	"internal/release":   {"internal/text"},
	"internal/pace":      {},
	"internal/system":    {},
	"internal/badgerdir": {},
	"batch":              {"bft"},
	"rbc":                {"bft", "internal/codec"},
	"coin/bls12381":      {},
	"coin":               {"bft", "internal/codec", "coin/bls12381"},
	"aba":                {"bft", "internal/codec", "coin"},
	"acs":                {"bft", "internal/codec", "coin", "rbc", "aba"},
	"internal/dkg":       {"bft", "internal/codec", "coin", "acs"},
	"ledger":             {"bft", "internal/codec", "batch", "coin", "rbc", "aba", "acs"},
	"internal/decision":  {"bft", "internal/codec", "coin", "aba"},
	"internal/agree":     {"bft", "internal/codec", "coin", "internal/decision"},
	"internal/attest":    {"bft", "internal/codec", "coin", "internal/decision"},
	"internal/replica":   {"bft", "batch", "acs", "aba", "rbc", "ledger", "internal/decision"},
	"api":                {"bft", "batch"},
	"client":             {"bft", "batch", "internal/pace", "internal/text", "api", "coin", "proof"}, // the last two only for the deprecated Verify
	"proof":              {"bft", "internal/codec", "internal/release", "internal/text", "batch", "coin", "ledger", "internal/decision", "internal/attest", "api"},
	"app":                {"bft", "batch", "internal/codec", "internal/release", "internal/pace", "internal/text", "internal/access", "internal/system", "internal/badgerdir", "api", "client"},
	"app/apptest":        {"bft", "api", "app"},
	"examples/web":       {"internal/page"},
	"examples/shop":      {"app"},
	"examples/slots":     {"app"},
	"examples/chat":      {"app"},
	"examples/arena":     {"app"},
	"examples/play":      {"app", "client", "examples/web", "examples/shop", "examples/slots", "examples/chat", "examples/arena"},
	"internal/sim":       {"bft", "internal/codec", "batch", "coin", "coin/cointest", "rbc", "aba", "acs", "ledger", "internal/decision", "internal/replica"},
	"internal/generals":  {"bft", "coin", "coin/cointest", "aba", "internal/decision", "internal/text"},
	"internal/lab":       {"bft", "batch", "coin", "aba", "api", "client", "proof", "app", "bench", "examples/play", "internal/pace", "internal/text", "internal/access", "internal/decision", "internal/home", "internal/survey", "internal/freeport", "internal/netem", "internal/attack", "internal/generals"},
	"internal/page":      {},
	"net":                {"bft", "internal/codec", "internal/pace"},
	"internal/wire":      {"bft", "internal/decision", "net"},
	"store":              {"bft", "internal/codec", "internal/release", "internal/pace", "internal/system", "internal/badgerdir", "batch"},
	"internal/logstore":  {"bft", "internal/codec", "batch", "coin", "ledger", "proof", "store"},
	"internal/logsync":   {"bft", "internal/codec", "internal/pace", "batch", "ledger", "store", "internal/logstore"},
	"internal/health":    {"bft", "api"},
	"internal/follow":    {"bft", "internal/codec", "internal/pace", "batch", "ledger", "proof", "store", "internal/logstore", "internal/logsync", "internal/health", "api", "client"},
	"internal/metrics":   {"net", "store", "internal/node"},
	"internal/survey":    {"bft", "api", "client"},
	"internal/top":       {"api", "internal/survey"},
	"internal/doctor":    {"bft", "net", "internal/access", "internal/text", "internal/home", "internal/release", "internal/system", "client", "api"},
}

// pure packages have no goroutines, clock, randomness, logs or IO, and do not iterate
// over maps.
var pure = []string{"bft", "internal/codec", "batch", "rbc", "aba", "acs", "ledger", "internal/decision", "internal/agree", "internal/attest", "internal/replica", "internal/dkg"}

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
		loaded[strings.TrimPrefix(p.PkgPath, p.Module.Path+"/")] = p
	}
	return loaded
}

func TestArrowsPointDown(t *testing.T) {
	var names []string
	for name := range rooms {
		names = append(names, name)
	}
	for name, p := range load(t, packages.NeedName|packages.NeedImports|packages.NeedModule, names) {
		for path := range p.Imports {
			if room, ours := strings.CutPrefix(path, p.Module.Path+"/"); ours && !slices.Contains(rooms[name], room) {
				t.Errorf("%s imports %s", name, room)
			}
		}
	}
}

func TestProtocolsArePure(t *testing.T) {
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
	found := map[string]bool{}
	for _, p := range load(t, read, []string{"net", "internal/node", "internal/pace"}) {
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

// All files in docs/architecture.md exist.
func TestArchitectureFilesExist(t *testing.T) {
	page, err := os.ReadFile("docs/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	dir, named := "", regexp.MustCompile("`([a-z0-9/]+/)?([a-z_]+\\.go)`").FindAllStringSubmatch(string(page), -1)
	if len(named) < 15 {
		t.Errorf("only %d files are named", len(named))
	}
	for _, m := range named {
		dir = cmp.Or(m[1], dir) // a name without a directory is in that of the previous one
		if _, err := os.Stat(dir + m[2]); err != nil {
			t.Error(err)
		}
	}
}
