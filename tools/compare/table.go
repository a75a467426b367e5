package main

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// marks returns the lines around the table. A document can have one with a delay, and one without.
func (p *plan) marks() (begin, end string) {
	name := "compare"
	if p.delay > 0 {
		name = "compare -delay"
	}
	return "<!-- " + name + ": begin -->\n", "<!-- " + name + ": end -->"
}

type column struct {
	name, unit   string
	of           func(result) float64
	round        func(float64) float64
	moreIsBetter bool
	closedLoop   bool // it says nothing where the rate is given
}

var columns = []column{
	{name: "p50", unit: ", ms", of: func(r result) float64 { return r.p50 }, round: roundTime},
	{name: "p99", unit: ", ms", of: func(r result) float64 { return r.p99 }, round: roundTime},
	{name: "longest pause", unit: ", ms", of: func(r result) float64 { return r.pause }, round: roundTime},
	{name: "answered", unit: ", %", of: func(r result) float64 { return r.answered }, round: roundShare, moreIsBetter: true},
	{name: "values/s", of: func(r result) float64 { return r.rate }, round: math.Round, moreIsBetter: true, closedLoop: true},
}

func roundTime(ms float64) float64 {
	if ms < 10 {
		return math.Round(ms*10) / 10
	}
	return math.Round(ms)
}

// roundShare rounds down, so that 100 means all.
func roundShare(percent float64) float64 { return math.Floor(percent*10+1e-6) / 10 }

func (c column) better(a, b float64) bool { return a != b && a > b == c.moreIsBetter }

// table returns the medians in Markdown, with the settings that gave them. Figures are compared as they are printed.
func (p *plan) table(all map[cell][]result, caveat string) string {
	var b strings.Builder
	rounds := fmt.Sprintf("Medians of %d rounds", p.rounds)
	if p.rounds == 1 {
		rounds = "One round"
	}
	if p.delay > 0 {
		caveat = fmt.Sprintf(", with %s between nodes, one way%s", p.delay, caveat)
	}
	fmt.Fprintf(&b, "%s of %g s, on %d cores (%s/%s, %s)%s. The best figure of each row is bold.\n\n| row | system |",
		rounds, p.rows[0].length.Seconds(), runtime.NumCPU(), runtime.GOOS, runtime.GOARCH, runtime.Version(), caveat)
	for _, c := range columns {
		fmt.Fprintf(&b, " %s%s |", c.name, c.unit)
	}
	base := max(0, slices.IndexFunc(p.systems, func(s *system) bool { return !s.isPeer() }))
	fmt.Fprintf(&b, " beats %s in |\n|---|---|%s---|\n", p.systems[base].name, strings.Repeat("--:|", len(columns)))
	for i, r := range p.rows {
		title := r.title
		for j, s := range p.systems {
			fmt.Fprintf(&b, "| %s | %s |", title, s.name)
			title = ""
			var wins []string
			for _, c := range columns {
				if c.closedLoop && r.rate > 0 {
					b.WriteString(" |")
					continue
				}
				var figures []float64
				for k := range p.systems {
					figures = append(figures, c.round(median(all[cell{i, k}], c.of)))
				}
				own := figures[j]
				beaten := slices.ContainsFunc(figures, func(other float64) bool { return c.better(other, own) })
				beats := slices.ContainsFunc(figures, func(other float64) bool { return c.better(own, other) })
				if beats && !beaten {
					fmt.Fprintf(&b, " **%s** |", number(own))
				} else {
					fmt.Fprintf(&b, " %s |", number(own))
				}
				if c.better(own, figures[base]) {
					wins = append(wins, c.name)
				}
			}
			fmt.Fprintf(&b, " %s |\n", strings.Join(wins, ", "))
		}
	}
	b.WriteString("\n")
	for _, s := range p.systems {
		fmt.Fprintf(&b, "- %s, %d nodes: %s.\n", strings.TrimSpace(s.name+" "+s.version), s.nodes, cmp.Or(list(s.settings), "its defaults"))
		if len(s.timeouts) > 0 {
			fmt.Fprintf(&b, "  In the rows with a fault also %s.\n", list(s.timeouts))
		}
	}
	return b.String()
}

func list(settings map[string]string) string {
	var all []string
	for _, key := range slices.Sorted(maps.Keys(settings)) {
		all = append(all, "`"+key+"="+settings[key]+"`")
	}
	return strings.Join(all, ", ")
}

func number(x float64) string {
	if x >= 1000 {
		return thousands(int(x))
	}
	return strconv.FormatFloat(x, 'f', -1, 64)
}

func thousands(n int) string {
	if n < 1000 {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%s,%03d", thousands(n/1000), n%1000)
}

// readDoc returns what stands before and after the marks.
func (p *plan) readDoc() (before, after string, err error) {
	file := p.doc
	beginMark, endMark := p.marks()
	text, err := os.ReadFile(file)
	if err != nil {
		return "", "", err
	}
	before, rest, _ := strings.Cut(string(text), beginMark)
	_, after, ok := strings.Cut(rest, endMark)
	if !ok {
		return "", "", fmt.Errorf("%s has no lines %s and %s", file, strings.TrimSpace(beginMark), endMark)
	}
	return before, after, nil
}

func (p *plan) writeDoc(table string) error {
	beginMark, endMark := p.marks()
	before, after, err := p.readDoc()
	if err != nil {
		return err
	}
	return os.WriteFile(p.doc, []byte(before+beginMark+table+endMark+after), 0o644)
}
