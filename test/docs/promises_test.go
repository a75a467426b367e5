package docs_test

import (
	"crypto/ed25519"
	"flag"
	"fmt"
	"go/types"
	"log/slog"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/urfave/cli/v2"
	"golang.org/x/tools/go/packages"

	"abad/api"
	abadcli "abad/internal/cli"
	"abad/internal/cli/admin"
	"abad/internal/cli/command"
	"abad/internal/cli/demo"
	"abad/internal/monitor/doctor"
	"abad/internal/node/offline"
	"abad/internal/server"
	"abad/internal/server/metrics"
	"abad/internal/sim/flp"
	"abad/internal/testing/apitest"
	"abad/internal/transparency"
)

var update = flag.Bool("update", false, "add what is new to testdata/api.txt, and write the reference in docs")

const (
	promisesFile = "../../testdata/api.txt"
	unreleased   = "next"
)

// Programs, scripts and dashboards use what a release has. Later releases can add to that, but neither remove
// nor change anything. The listing has a heading for each release.
func TestPromises(t *testing.T) {
	file, err := os.ReadFile(promisesFile)
	if err != nil {
		t.Fatal(err)
	}
	today := map[string]bool{}
	for _, line := range slices.Concat(goNames(t), commandLine(t), metricNames(t)) {
		today[line] = true
	}
	release := ""
	for line := range strings.Lines(string(file)) {
		line = strings.TrimSpace(line)
		if heading, ok := strings.CutPrefix(line, "# "); ok {
			release = heading
		} else if line != "" && !today[line] && release == unreleased {
			t.Errorf("%s is gone or changed, and no release had it: delete its line from testdata/api.txt", line)
		} else if line != "" && !today[line] {
			t.Errorf("released in %s: %s is gone or changed; keep it, or an alias that does the same", release, line)
		}
		delete(today, line)
	}
	added := slices.Sorted(maps.Keys(today))
	released, next, found := strings.Cut(string(file), "# "+unreleased+"\n")
	switch {
	case !found:
		t.Errorf("testdata/api.txt has no heading %q", "# "+unreleased)
	case len(added) == 0:
	case *update:
		all := slices.AppendSeq(added, strings.Lines(next))
		for i := range all {
			all[i] = strings.TrimSpace(all[i])
		}
		slices.Sort(all)
		if err := os.WriteFile(promisesFile, []byte(released+"# "+unreleased+"\n"+strings.Join(all, "\n")+"\n"), 0o666); err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("testdata/api.txt lacks what is new. This adds it: go test ./test/docs -run TestPromises -update\n%s", strings.Join(added, "\n"))
	}
}

// goNames lists what other modules can use of the packages.
func goNames(t *testing.T) (lines []string) {
	loaded, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes | packages.NeedModule, Dir: "../.."}, "./...")
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range loaded {
		if p.Name == "main" || strings.Contains(p.PkgPath, "/internal/") {
			continue
		}
		for _, name := range p.Types.Scope().Names() {
			object := p.Types.Scope().Lookup(name)
			if !object.Exported() {
				continue
			}
			for _, line := range declared(p.PkgPath+"."+name, object) {
				lines = append(lines, "go "+strings.ReplaceAll(line, p.Module.Path, "abad")) // whoever owns the module chooses its path
			}
		}
	}
	return lines
}

func declared(name string, object types.Object) []string {
	t := object.Type()
	switch object := object.(type) {
	case *types.Const:
		basic, ok := t.(*types.Basic)
		limit := ok && basic.Info()&(types.IsUntyped|types.IsString) == types.IsUntyped
		if limit || object.Name() == "Version" || object.Name() == "NewestRules" {
			return []string{name + " const " + typeText(t)} // the value can grow
		}
		return []string{name + " const " + typeText(t) + " = " + object.Val().ExactString()}
	case *types.TypeName:
		if original, ok := types.Unalias(t).(*types.Named); ok && object.IsAlias() && !strings.Contains(original.Obj().Pkg().Path(), "/internal/") {
			return []string{name + " = " + typeText(t)}
		}
		return members(name, t)
	}
	return []string{name + " " + typeText(t)}
}

// members lists a type with its fields and methods. Another method breaks those who implement an interface, so that is
// one line.
func members(name string, t types.Type) []string {
	lines := []string{name + " type"}
	switch under := t.Underlying().(type) {
	case *types.Interface:
		return []string{name + " " + typeText(under)}
	case *types.Struct:
		for i := range under.NumFields() {
			if f := under.Field(i); f.Exported() {
				lines = append(lines, strings.TrimSpace(name+"."+f.Name()+" "+typeText(f.Type())+" "+under.Tag(i)))
			}
		}
	default:
		lines[0] += " " + typeText(under)
	}
	ofValues := types.NewMethodSet(t)
	for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		m := method.Obj()
		if !m.Exported() {
			continue
		}
		receiver := "*"
		if ofValues.Lookup(m.Pkg(), m.Name()) != nil {
			receiver = ""
		}
		lines = append(lines, name+"."+m.Name()+" method of "+receiver+"T: "+typeText(m.Type()))
	}
	return lines
}

// typeText returns a type without the names of parameters, and with what aliases stand for.
func typeText(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Pointer:
		return "*" + typeText(t.Elem())
	case *types.Slice:
		return "[]" + typeText(t.Elem())
	case *types.Map:
		return "map[" + typeText(t.Key()) + "]" + typeText(t.Elem())
	case *types.Tuple:
		var list []string
		for v := range t.Variables() {
			list = append(list, typeText(v.Type()))
		}
		return "(" + strings.Join(list, ", ") + ")"
	case *types.Signature:
		text := "func" + typeText(t.Params())
		if t.Variadic() {
			text += "..."
		}
		if t.Results().Len() > 0 {
			text += " " + typeText(t.Results())
		}
		return text
	case *types.Interface:
		var list []string
		for m := range t.Methods() {
			list = append(list, m.Name()+" "+typeText(m.Type()))
		}
		return "interface{" + strings.Join(list, "; ") + "}"
	default:
		// Releases have listed this type by its older name, which Go keeps as an alias.
		return strings.ReplaceAll(t.String(), "encoding/json/jsontext.Value", "encoding/json.RawMessage")
	}
}

// commandLine lists commands, flags, variables, exit codes, and the JSON that has no type in a public package.
func commandLine(t *testing.T) (lines []string) {
	var look func(path string, commands []*cli.Command)
	look = func(path string, commands []*cli.Command) {
		for _, c := range commands {
			if c.Hidden && !strings.HasPrefix(c.Usage, "deprecated") {
				continue // the program runs it itself
			}
			for _, name := range c.Names() {
				lines = append(lines, "command "+path+name)
			}
			for _, f := range c.Flags {
				if !f.(cli.VisibleFlag).IsVisible() && !strings.HasPrefix(f.(cli.DocGenerationFlag).GetUsage(), "deprecated") {
					continue
				}
				kind := strings.TrimSuffix(strings.TrimPrefix(fmt.Sprintf("%T", f), "*cli."), "Flag")
				for _, name := range f.Names() {
					lines = append(lines, "flag "+path+c.Name+" "+abadcli.Dashed(name)+" "+kind)
				}
				for _, name := range f.(cli.DocGenerationFlag).GetEnvVars() {
					lines = append(lines, "variable "+name+" of "+path+c.Name+" "+abadcli.Dashed(f.Names()[0]))
				}
			}
			look(path+c.Name+" ", c.Subcommands)
		}
	}
	look("abad ", abadcli.NewApp().Commands)
	for name, code := range map[string]int{"failure": command.ExitFailure, "wrong command line": command.ExitUsage, "sim found a violation of safety": demo.ExitSafety, "sim found a violation of liveness": demo.ExitLiveness} {
		lines = append(lines, fmt.Sprintf("exit %d %s", code, name))
	}
	for cmd, document := range map[string]any{
		"status --cluster --json": admin.ClusterDocument{}, "doctor --json": doctor.Finding{}, "inspect --json": offline.Report{}, "sim flp --json": flp.Report{},
		"version --json": abadcli.VersionDocument{}, "token list --json": admin.TokenList{}, "member list --home --json": admin.HomeMembers{}, "sim --json": demo.SimDocument{},
		"bench attack --json": demo.AttackDocument{},
	} {
		lines = append(lines, jsonFields("json abad "+cmd+" ", reflect.TypeOf(document))...)
	}
	return append(lines, ofHosts(t)...)
}

func jsonFields(path string, t reflect.Type) (lines []string) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || t == reflect.TypeFor[api.Status]() { // that is listed itself
		return nil
	}
	for f := range t.Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		lines = append(lines, path+name+" "+f.Type.Kind().String())
		lines = append(lines, jsonFields(path+name+".", f.Type)...)
	}
	return lines
}

// ofHosts lists the flags and variables of the programs that package app makes.
func ofHosts(t *testing.T) (lines []string) {
	var source []byte
	for _, file := range []string{"../../app/main.go", "../../app/user.go"} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		source = append(source, text...)
	}
	for _, m := range regexp.MustCompile(`f\.[A-Z]\w+\("([\w-]+)"`).FindAllSubmatch(source, -1) {
		lines = append(lines, fmt.Sprintf("flag of app.Main -%s", m[1]))
	}
	for _, m := range regexp.MustCompile(`Getenv\("(\w+)"`).FindAllSubmatch(source, -1) {
		lines = append(lines, fmt.Sprintf("variable %s of app.Main", m[1]))
	}
	return lines
}

// metricNames lists metrics with their labels. A name that ends with _total is a counter: a test of the metrics
// sees to that.
func metricNames(t *testing.T) (lines []string) {
	for _, m := range describeMetrics(t) {
		lines = append(lines, fmt.Sprintf("metric %s{%s}", m.name, m.labels))
	}
	return lines
}

type metric struct {
	name, labels, quotedHelp string
	histogram                bool
}

// describeMetrics returns the metrics of nodes and followers.
func describeMetrics(t *testing.T) (list []metric) {
	all := metrics.New("", "")
	if _, err := server.New(server.Config{Node: apitest.New(), Metrics: all.Registry}); err != nil {
		t.Fatal(err)
	}
	_, key, _ := ed25519.GenerateKey(nil)
	tlog, err := transparency.Open(transparency.Config{
		Tiles: t.TempDir(), State: t.TempDir(), Origin: "log", LogKey: key, CosignerKey: key, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	defer tlog.Close()
	all.Registry.MustRegister(tlog.Metrics()...)
	families, err := all.Registry.Gather() // a description has no type, and the node's own are all gauges and counters
	if err != nil {
		t.Fatal(err)
	}
	histograms := map[string]bool{}
	for _, f := range families {
		histograms[f.GetName()] = f.GetType().String() == "HISTOGRAM"
	}
	all.Watch(nil)
	described := make(chan *prometheus.Desc)
	go func() { all.Registry.Describe(described); close(described) }()
	for d := range described {
		m := regexp.MustCompile(`fqName: "(abad_\w+)", help: (".*?"), (?:unit: ".*", )?constLabels: {(.*)}, variableLabels: {(.*)}}`).FindStringSubmatch(d.String())
		if m != nil {
			list = append(list, metric{m[1], regexp.MustCompile(`="[^"]*"`).ReplaceAllString(m[3], "") + m[4], m[2], histograms[m[1]]})
		}
	}
	return list
}
