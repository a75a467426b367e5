//go:build browser

package browser

import (
	"encoding/json"
	"os"

	"github.com/chromedp/chromedp"

	"abad/internal/testing/tier"
)

// violation is a rule of axe-core that the page breaks, and where.
type violation struct {
	ID, Help string
	Nodes    []struct {
		HTML           string
		FailureSummary string
	}
}

// Accessible fails the test for each rule of WCAG 2.2 A and AA that axe-core finds broken, at each width, in light
// and in dark. ABAD_AXE names axe.min.js, which scripts/browser gets.
func (tab *Tab) Accessible(what string, widths ...int64) {
	tab.t.Helper()
	name := os.Getenv("ABAD_AXE")
	if name == "" {
		tier.Lacks(tab.t, "axe-core, in ABAD_AXE")
	}
	if tab.Eval("typeof axe") == "undefined" {
		axe, err := os.ReadFile(name)
		tab.check(err)
		_, err = chromedp.Run(tab.Ctx, chromedp.Evaluate[bool](string(axe)+"\n;true"))
		tab.check(err)
	}
	for _, width := range widths {
		for _, scheme := range []string{"light", "dark"} {
			tab.Size(width, 800)
			tab.Scheme(scheme)
			answer := tab.Await(`axe.run({runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]}).then((r) => JSON.stringify(r.violations))`)
			var violations []violation
			tab.check(json.Unmarshal([]byte(answer), &violations))
			for _, v := range violations {
				for _, n := range v.Nodes {
					tab.t.Errorf("%s, %s at %d: %s: %s: %s\n%s", what, scheme, width, v.ID, v.Help, n.HTML, n.FailureSummary)
				}
			}
		}
	}
}
