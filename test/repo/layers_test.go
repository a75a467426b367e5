package repo_test

import (
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

// layers lists the folders from the bottom up. A package imports only its own layer and those before it. So no node contains
// internal/testing, internal/sim or internal/lab, and no client a store or QUIC.
var layers = strings.Fields(`
	bft internal/base
	batch coin seal topic rbc aba acs ledger api internal/protocol
	proof client internal/httpio app
	store net internal/transparency internal/log internal/follow internal/node internal/server internal/page internal/member .
	internal/monitor
	internal/testing internal/sim spec examples internal/netem bench internal/lab
	internal/cli cmd test
`)

// nodeParts says which other parts each part of the node may import.
var nodeParts = map[string]string{
	"wire":       "",
	"keygen":     "wire",
	"accusation": "",
	"head":       "",
	"peers":      "wire accusation",
	"spelling":   "",
	"rollback":   "wire head peers",
	"signer":     "head peers",
	"attester":   "head peers spelling rollback signer",
	"mempool":    "head peers",
	"catchup":    "wire head peers signer",
	"transfer":   "head peers rollback mempool catchup",
	"outcomes":   "head peers spelling signer mempool transfer",
	"offline":    "wire head peers rollback transfer outcomes",
}

// deterministic packages are not pure, since they have caches or pools. But they do no I/O, so pure ones may import them.
var deterministic = []string{"coin", "coin/bls12381", "internal/base/lanes"}

// withoutNode has the parts of the server that followers use too.
var withoutNode = []string{"internal/server/read", "internal/server/auth", "internal/server/form"}

func withoutIO(dir string) bool {
	return slices.Contains(pure, dir) || slices.Contains(deterministic, dir)
}

func within(dir, folder string) bool { return dir == folder || strings.HasPrefix(dir, folder+"/") }

// layerOf returns the index of a package's layer, or -1. A public package for tests, like coin/cointest, counts as internal/testing.
func layerOf(dir string) int {
	if path.Base(dir) == path.Dir(dir)+"test" {
		dir = "internal/testing"
	}
	return slices.IndexFunc(layers, func(layer string) bool { return within(dir, layer) })
}

// brokenRule returns the rule that forbids an import, or "".
func brokenRule(from, to string) string {
	part, fromPart := strings.CutPrefix(from, "internal/node/")
	other, toPart := strings.CutPrefix(to, "internal/node/")
	switch {
	case layerOf(to) > layerOf(from):
		return fmt.Sprintf("a package imports only its own layer and those below it, and %s is above %s", layers[layerOf(to)], layers[layerOf(from)])
	case withoutIO(from) && !withoutIO(to):
		return "a pure package imports only pure ones"
	case from == "internal/sim" && !withoutIO(to) && to != "coin/cointest" && to != "internal/base/text":
		return "the simulator has no real disk, link or clock"
	case within(to, "internal/testing") && to != "internal/testing/liar" && !within(from, "internal/testing") && !within(from, "test"):
		return "only tests import the helpers of tests, except for the liar of abad play"
	case fromPart && toPart && !slices.Contains(strings.Fields(nodeParts[part]), other):
		return "a part of the node imports only the parts that nodeParts lists for it"
	case slices.Contains(withoutNode, from) && within(to, "internal/node"):
		return "what followers serve too does not import the node"
	case slices.Contains(withoutNode, from) && within(to, "internal/server") && !slices.Contains(withoutNode, to):
		return "what followers serve too imports no part of the server that needs the node"
	case within(from, "examples") && from != "examples/play" && from != "examples/web" && within(to, "internal"):
		return "an example application imports only public packages"
	}
	return ""
}

func TestArrowsPointDown(t *testing.T) {
	t.Chdir(root)
	for from, p := range load(t, packages.NeedName|packages.NeedImports|packages.NeedModule, []string{"..."}) {
		if layerOf(from) < 0 {
			t.Errorf("package %s is in no layer", from)
			continue
		}
		for imported := range p.Imports {
			if to, ours := inModule(p, imported); ours && brokenRule(from, to) != "" {
				t.Errorf("%s imports %s: %s (docs/architecture.md#layers)", from, to, brokenRule(from, to))
			}
		}
	}
}

func TestWrongImportsNameTheirRule(t *testing.T) {
	for _, c := range []struct{ from, to, rule string }{
		{"internal/log/logstore", "internal/node/peers", "internal/node is above internal/log"},
		{"internal/member", "internal/sim", "internal/sim is above internal/member"},
		{".", "internal/lab", "internal/lab is above ."},
		{"internal/node", "coin/cointest", "internal/testing is above internal/node"},
		{"client", "store", "store is above client"},
		{"ledger", "internal/base/system", "a pure package"},
		{"coin", "internal/base/pace", "a pure package"},
		{"internal/sim", "store", "no real disk"},
		{"internal/cli/admin", "internal/testing/knobs", "only tests import"},
		{"internal/node/mempool", "internal/node/transfer", "a part of the node"},
		{"internal/server/read", "internal/node/mempool", "does not import the node"},
		{"internal/server/read", "internal/server/submit", "needs the node"},
		{"examples/shop", "internal/base/text", "only public packages"},
	} {
		if got := brokenRule(c.from, c.to); !strings.Contains(got, c.rule) {
			t.Errorf("%s imports %s: got the rule %q, want %q", c.from, c.to, got, c.rule)
		}
	}
}

// Each layer in internal says in its comment what it may import, and the picture in the manual has all layers in their order.
func TestLayersAreDescribed(t *testing.T) {
	t.Chdir(root)
	comments := map[string]string{}
	for _, s := range sources(t) {
		if !s.isTest() {
			comments[path.Clean(s.dir)] += strings.Join(strings.Fields(s.Doc.Text()), " ")
		}
	}
	for _, layer := range layers {
		if within(layer, "internal") && !strings.Contains(comments[layer], "may import") {
			t.Errorf("the package comment of %s does not say what it may import", layer)
		}
	}
	for _, dir := range slices.Concat(layers, withoutNode, deterministic) {
		if _, err := os.Stat(dir); err != nil {
			t.Error(err)
		}
	}
	for part := range nodeParts {
		if comments["internal/node/"+part] == "" {
			t.Errorf("the node has no part %s with a package comment", part)
		}
	}
	var drawn []string
	picture := strings.Split(readFile(t, "docs/architecture.md"), "```")[1]
	for line := range strings.Lines(strings.ReplaceAll(picture, "(root)", ".")) {
		if cells := strings.Split(line, "|"); len(cells) > 2 {
			drawn = append(drawn, strings.Fields(cells[1])...)
		}
	}
	if slices.Reverse(drawn); !slices.Equal(drawn, layers) {
		t.Errorf("the picture in docs/architecture.md has the layers\n%v, want\n%v", drawn, layers)
	}
}
