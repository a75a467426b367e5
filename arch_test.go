// Package abad_test checks the architecture: which package may import which, that parts
// do not hold their owner, and that the protocols are pure.
package abad_test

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

// room is a package, and those of this module that it may import. Paths are without "internal/".
type room struct{ name, imports string }

// house has the packages that run in a node or beside it, from the bottom up.
var house = []room{
	// The ground: what knows nothing of a cluster.
	{"text", ""},
	{"codec", ""},
	{"lanes", ""},
	{"pace", ""},
	{"system", ""},
	{"badgerdir", ""},
	{"freeport", ""},
	{"release", "text"},
	{"page", ""},
	{"c2sp", "text"},
	{"tiles", "system"},

	// The rules: values, no IO.
	{"bft", ""},
	{"names", "text bft"},
	{"access", "text codec pace bft"},
	{"batch", "lanes bft"},
	{"coin/bls12381", ""},
	{"coin", "codec bft coin/bls12381"},
	{"seal", "batch coin"},
	{"topic", "text bft"},
	{"rbc", "codec bft"},
	{"aba", "codec bft coin"},
	{"acs", "codec bft coin rbc aba"},
	{"ledger", "codec bft batch coin rbc acs"},
	{"dkg", "codec bft coin acs"},
	{"decision", "codec bft coin aba"},
	{"agree", "codec bft coin decision"},
	{"outcome", "codec bft coin ledger decision agree"},
	{"handover", "bft coin aba decision outcome"},
	{"attest", "codec bft coin decision"},
	{"chain", "bft coin ledger"},
	{"outbox", "bft"},
	{"replica", "bft batch rbc aba acs ledger decision"},

	// Disks and links.
	{"store", "codec pace system badgerdir release bft batch ledger"},
	{"retry", "pace bft"},
	{"net", "codec pace bft outbox"},
	{"wire", "bft decision net"},

	// What strangers use.
	{"topic/sshkey", "text pace system topic"},
	{"api", "bft batch topic"},
	{"topictree", "bft topic api"},
	{"proof", "text codec release bft batch coin seal topic ledger decision attest api topictree"},
	{"client", "text pace access bft batch coin seal topic api proof"},
	{"probe", ""},
	{"app", "text probe codec pace system badgerdir release access bft batch coin seal api client"},

	// The daemon.
	{"home", "text names codec system freeport release access bft batch coin ledger net api proof"},
	{"keygen", "codec pace retry bft coin dkg store net wire"},
	{"health", "names bft api"},
	{"accusation", "text system bft"},
	{"fresh", "pace api"},
	{"idindex", "pace system bft batch api"},
	{"logstore", "codec pace bft batch coin seal ledger chain store api proof idindex"},
	{"unseal", "codec pace retry bft batch coin seal store api logstore"},
	{"topics", "codec pace system bft batch coin topic ledger store api topictree proof logstore"},
	{"beacons", "codec pace coin ledger store logstore"},
	{"logsync", "codec pace bft batch ledger chain store logstore"},
	{"repair", "codec pace bft batch ledger chain store api logstore logsync"},
	{"follow", "names codec pace bft batch ledger store api proof client health fresh logstore beacons unseal logsync repair topics"},
	{"transparency", "text pace system release c2sp tiles bft batch ledger"},
	{"node/head", "pace bft replica net"},
	{"node/peers", "codec pace bft batch coin rbc aba acs ledger decision outcome handover attest replica store retry net wire api logstore beacons unseal logsync repair topics names health accusation"},
	{"node/spelling", "text bft decision"},
	{"node/rollback", "codec pace bft replica store retry wire logstore node/head node/peers"},
	{"node/signer", "codec pace bft coin ledger chain store retry net logstore beacons node/head node/peers"},
	{"node/attester", "codec pace bft coin decision attest store retry logstore node/head node/peers node/spelling node/rollback node/signer"},
	{"node/mempool", "codec pace bft batch seal ledger agree outcome chain replica store retry net logstore logsync node/head node/peers topic"},
	{"node/catchup", "pace bft batch ledger chain store net wire logstore logsync repair node/head node/peers node/signer"},
	{"node/transfer", "codec pace system bft ledger replica store retry net logstore logsync repair node/head node/peers node/rollback node/mempool node/catchup"},
	{"node/outcomes", "text codec pace system bft batch coin aba ledger decision agree outcome handover replica store retry fresh logstore node/head node/peers node/spelling node/signer node/mempool node/transfer"},
	{"node/offline", "codec pace bft ledger store net wire logstore beacons repair node/head node/peers node/rollback node/transfer node/outcomes"},
	{"node", "names codec pace system access bft batch coin acs ledger dkg decision outcome replica store retry net wire api proof health fresh logstore beacons unseal logsync repair node/head node/peers node/rollback node/signer node/attester node/mempool node/catchup node/transfer node/outcomes node/offline topic topics accusation"},
	{"metrics", "names bft store net api health node/peers node/mempool node"},
	{"server", "text pace system access c2sp tiles bft batch coin seal aba ledger decision agree outcome handover attest store api proof fresh logstore beacons unseal transparency node/peers node/spelling node/attester node/mempool node/transfer node/outcomes node codec topic topics"},
	{"member", "text names pace system access page bft coin ledger dkg replica store retry net api proof client home keygen health logstore beacons follow transparency node/mempool node/offline node metrics server accusation"},
	{".", "system bft batch seal decision agree outcome api client home fresh logstore node/mempool node member topic topics"},

	// What looks at a cluster.
	{"survey", "text names bft api client health"},
	{"top", "api survey"},
	{"doctor", "text system badgerdir release access bft store net api client home health accusation"},

	// Applications.
	{"liar", ""}, // abad play lets people make a host lie
	{"examples/web", "page"},
	{"examples/counter", "app"},
	{"examples/shop", "app"},
	{"examples/slots", "app"},
	{"examples/chat", "app"},
	{"examples/arena", "app"},
	{"examples/auction", "seal app"},
	{"examples/poker/deck", "coin/bls12381"},
	{"examples/poker", "app examples/poker/deck"},
	{"examples/play", "client app liar examples/web examples/shop examples/slots examples/chat examples/arena examples/auction examples/poker"},
}

// apart has the proving ground, which runs in no node, and the program, which has commands for all of it.
var apart = []room{
	{"bft/bfttest", "bft"},
	{"coin/cointest", "bft coin/bls12381 coin"},
	{"net/nettest", "freeport"},
	{"testnet", "pace system badgerdir bft batch coin store net net/nettest"},
	{"proctest", "net/nettest"},
	{"access/certtest", ""},
	{"site", ""},
	{"app/apptest", "probe bft coin seal api app"},
	{"server/apitest", "bft batch ledger api logstore node/mempool node server testnet topics"},
	{"server/openapitest", ""},
	{"statetest", ""},
	{"tier", ""},
	{"browser", "tier"},
	{"clientcases", ""},
	{"disks", ""},
	{"soak", ""},
	{"soak/knobs", "pace ledger"},
	{"soak/machine", ""},
	{"soak/memo", ""},
	{"spec", ""},
	{"sim", "text codec bft batch coin rbc aba acs ledger decision agree outcome handover chain outbox replica coin/cointest"},
	{"spec/record", "bft rbc aba acs ledger sim"},
	{"sim/exhaust", ""},
	{"chart", ""},
	{"sim/play", "bft aba acs sim"},
	{"sim/play/web", "access page sim/play"},
	{"sim/flp", "bft coin aba coin/cointest chart"},
	{"sim/mutants/found", "sim"},
	{"sim/mutants", "sim/mutants/found"},
	{"sim/mutants/hunt", "sim sim/mutants/found"},
	{"generals", "text bft coin aba decision coin/cointest"},
	{"netem", "text"},
	{"attack", "codec pace bft batch coin seal rbc aba acs ledger decision net wire logsync client home netem"},
	{"bench", "text pace system access bft batch coin seal net api client netem chart topic"},
	{"lab", "text pace freeport access bft batch coin aba decision api proof client app home survey examples/play generals netem attack bench topic"},
	{"cmd/abad", "codec text names pace system freeport release access c2sp tiles bft batch coin seal ledger store api proof client home keygen logstore transparency node/offline node server member . survey top doctor examples/play sim sim/play sim/play/web sim/flp generals netem attack bench lab topic topic/sshkey health accusation"},
}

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

// Every package is listed, and imports only what is listed before it. So nothing in the house imports the proving ground.
func TestArrowsPointDown(t *testing.T) {
	short := strings.NewReplacer("internal/", "")
	allowed := map[string][]string{}
	for _, r := range slices.Concat(house, apart) {
		for _, below := range strings.Fields(r.imports) {
			if _, before := allowed[below]; !before {
				t.Errorf("%s may import %s, which is not below it", r.name, below)
			}
		}
		allowed[r.name] = strings.Fields(r.imports)
	}
	unseen := maps.Clone(allowed)
	delete(unseen, "browser") // it has a build tag
	for path, p := range load(t, packages.NeedName|packages.NeedImports|packages.NeedModule, []string{"..."}) {
		name := short.Replace(path)
		imports, listed := allowed[name]
		if delete(unseen, name); !listed {
			t.Errorf("package %s is not listed", path)
		}
		for path := range p.Imports {
			if room, ours := inModule(p, path); ours && !slices.Contains(imports, short.Replace(room)) {
				t.Errorf("%s imports %s", name, room)
			}
		}
	}
	for name := range unseen {
		t.Errorf("there is no package %s", name)
	}
}

// owners has the type that owns all others in its package.
var owners = map[string][]string{
	"internal/node": {"Node", "driver"}, "internal/member": {"life"}, "internal/follow": {"Follower"},
	"internal/log/logsync": {"Copier"}, "internal/server": {"Server"}, "internal/transparency": {"Log"},
}

// A part gets what it needs, and not its owner. The driver is a part of the node, and an owner itself.
func TestPartsDoNotHoldTheirOwner(t *testing.T) {
	tier.Slow(t)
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
