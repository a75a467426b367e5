package metrics_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v2"

	"abad/internal/testing/tier"
)

// Files for operators.
const (
	rulesDir  = "../../../deploy/prometheus"
	dashboard = "../../../deploy/grafana/abad.json"
	runbook   = "../../../docs/runbook.md"
)

// rule is a rule in a file for Prometheus.
type rule struct {
	Record, Alert, Expr string
	Labels, Annotations map[string]string
}

func readRules(t *testing.T, name string) (rules []rule) {
	t.Helper()
	var file struct{ Groups []struct{ Rules []rule } }
	readYAML(t, name, &file)
	for _, g := range file.Groups {
		rules = append(rules, g.Rules...)
	}
	if len(rules) == 0 {
		t.Fatalf("%s has no rule", name)
	}
	return rules
}

func readYAML(t *testing.T, name string, into any) {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(rulesDir, name))
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal(data, into); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
}

// queries returns all queries of the rules and the dashboard, by where they are.
func queries(t *testing.T) map[string]string {
	t.Helper()
	all := make(map[string]string)
	for _, r := range append(readRules(t, "abad.rules.yml"), readRules(t, "abad.alerts.yml")...) {
		all[r.Record+r.Alert] = r.Expr
	}
	for _, p := range readPanels(t) {
		for _, target := range p.Targets {
			all[p.Title+" "+target.RefID] = target.Expr
		}
	}
	return all
}

// panel is a panel of the Grafana dashboard.
type panel struct {
	ID          int
	Type, Title string
	GridPos     struct{ X, Y, W, H int }
	Targets     []struct{ Expr, RefID string }
}

func readPanels(t *testing.T) []panel {
	t.Helper()
	data, err := os.ReadFile(dashboard)
	if err != nil {
		t.Fatal(err)
	}
	var d struct{ Panels []panel }
	if err := json.Unmarshal(data, &d); err != nil {
		t.Fatal(err)
	}
	return d.Panels
}

var names = regexp.MustCompile(`\b(?:abad_|go_|process_|job:|instance:)[a-zA-Z0-9_:]+`)

// All metrics in rules and panels exist: a real node or follower exports them, or a rule records
// them.
func TestNamesExist(t *testing.T) {
	known := map[string]bool{}
	for name, family := range answered(t, startCluster(t).URLs[0]).families {
		known[name] = true
		if family.GetType().String() == "HISTOGRAM" {
			known[name+"_bucket"], known[name+"_sum"], known[name+"_count"] = true, true, true
		}
	}
	for name := range scrape(t, startFollower(t)).families {
		known[name] = true
	}
	for _, r := range readRules(t, "abad.rules.yml") {
		known[r.Record] = true
	}
	count := 0
	for where, query := range queries(t) {
		found := names.FindAllString(query, -1)
		count += len(found)
		for _, name := range found {
			if !known[name] {
				t.Errorf("%s: there is no metric %s", where, name)
			}
		}
	}
	if count < 100 {
		t.Errorf("only %d names were found: the test does not look right", count)
	}
}

// Each alert has a severity, a summary and a link to its entry in the runbook. The
// runbook has no other entries.
func TestAlertsHaveTheirRunbook(t *testing.T) {
	page, err := os.ReadFile(runbook)
	if err != nil {
		t.Fatal(err)
	}
	var headings []string
	for _, m := range regexp.MustCompile(`(?m)^### (Abad\w+)$`).FindAllSubmatch(page, -1) {
		headings = append(headings, string(m[1]))
	}
	var alerts []string
	for _, r := range readRules(t, "abad.alerts.yml") {
		alerts = append(alerts, r.Alert)
		if !slices.Contains([]string{"critical", "warning", "info"}, r.Labels["severity"]) {
			t.Errorf("%s has severity %q", r.Alert, r.Labels["severity"])
		}
		if r.Annotations["summary"] == "" || r.Annotations["description"] == "" {
			t.Errorf("%s does not say what is wrong", r.Alert)
		}
		if want := `{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#` + strings.ToLower(r.Alert); r.Annotations["runbook_url"] != want {
			t.Errorf("%s links to %q, want %q", r.Alert, r.Annotations["runbook_url"], want)
		}
	}
	slices.Sort(headings)
	slices.Sort(alerts)
	if !slices.Equal(headings, alerts) {
		t.Errorf("the runbook has %v\nand the alerts are %v", headings, alerts)
	}
}

// The tests for promtool have each alert fire, and not fire.
func TestAlertsAreTested(t *testing.T) {
	tier.Slow(t)
	fires, quiet := map[string]bool{}, map[string]bool{}
	files := []string{"abad.alerts.test.yml", "abad.slow.test.yml"}
	for _, name := range files {
		var file struct {
			Tests []struct {
				Checks []struct {
					Alertname string
					Alerts    []any `yaml:"exp_alerts"`
				} `yaml:"alert_rule_test"`
			}
		}
		readYAML(t, name, &file)
		for _, test := range file.Tests {
			for _, c := range test.Checks {
				if len(c.Alerts) > 0 {
					fires[c.Alertname] = true
				} else {
					quiet[c.Alertname] = true
				}
			}
		}
		promtool(t, nil, "test", "rules", filepath.Join(rulesDir, name))
	}
	for _, r := range readRules(t, "abad.alerts.yml") {
		if !fires[r.Alert] || !quiet[r.Alert] {
			t.Errorf("%s: seen to fire: %v, seen not to: %v", r.Alert, fires[r.Alert], quiet[r.Alert])
		}
	}
	promtool(t, nil, "check", "rules", filepath.Join(rulesDir, "abad.rules.yml"), filepath.Join(rulesDir, "abad.alerts.yml"))
	promtool(t, nil, "check", "config", filepath.Join(rulesDir, "prometheus.yml"))
}

// Grafana can show the dashboard, and Prometheus can parse its queries.
func TestDashboard(t *testing.T) {
	panels := readPanels(t)
	ids := map[int]bool{}
	var rules strings.Builder
	rules.WriteString("groups:\n  - name: dashboard\n    rules:\n")
	for i, p := range panels {
		if g := p.GridPos; ids[p.ID] || p.Title == "" || g.X < 0 || g.W < 1 || g.H < 1 || g.X+g.W > 24 {
			t.Errorf("panel %d %q: %+v", p.ID, p.Title, g)
		}
		ids[p.ID] = true
		for _, o := range panels[:i] {
			if a, b := p.GridPos, o.GridPos; a.X < b.X+b.W && b.X < a.X+a.W && a.Y < b.Y+b.H && b.Y < a.Y+a.H {
				t.Errorf("%q lies on %q", p.Title, o.Title)
			}
		}
		if p.Type != "row" && len(p.Targets) == 0 {
			t.Errorf("%q shows nothing", p.Title)
		}
		for _, target := range p.Targets {
			// Grafana replaces its variables before it sends a query.
			query := strings.NewReplacer("$__rate_interval", "5m", "$job", "abad", "$instance", ".*").Replace(target.Expr)
			quoted, err := json.Marshal(query) // JSON is also valid YAML
			if err != nil {
				t.Fatal(err)
			}
			rules.WriteString("      - record: a:panel:" + strings.ToLower(target.RefID) + "\n        expr: " + string(quoted) + "\n        labels: {panel: \"" + p.Title + "\"}\n")
		}
	}
	if len(panels) < 10 {
		t.Errorf("only %d panels", len(panels))
	}
	file := filepath.Join(t.TempDir(), "panels.yml")
	if err := os.WriteFile(file, []byte(rules.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	promtool(t, nil, "check", "rules", file)
}
