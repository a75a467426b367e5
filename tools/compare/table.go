package main

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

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

// table is what a document shows. Figures are rounded, so that they are compared as they are printed.
type table struct {
	conditions string // what all its runs have in common
	caveat     string // see crowded
	entries    []entry
	notes      []string // the settings
}

// entry is one system in one row.
type entry struct {
	row, variant string
	figures      []float64 // by column; NaN: none
}

func (e entry) system() string {
	name, _, _ := strings.Cut(e.variant, ", ")
	return name
}

func (p *plan) conditions() string {
	text := fmt.Sprintf("Medians of %d rounds", p.rounds)
	if p.rounds == 1 {
		text = "One round"
	}
	text += fmt.Sprintf(" of %g s", p.rows[0].length.Seconds())
	if p.warmUp > 0 {
		text += fmt.Sprintf(" after %d s of warm-up", p.warmUp)
	}
	text += fmt.Sprintf(", on %d cores (%s/%s, %s)", runtime.NumCPU(), runtime.GOOS, runtime.GOARCH, runtime.Version())
	if p.delay > 0 {
		text += fmt.Sprintf(", with %s between nodes, one way", p.delay)
	}
	return text + ", and " + congestionControl(p.line) + " for the peers' TCP"
}

// table returns the medians, with the settings that were tried.
func (p *plan) table(all map[cell][]result, caveat string) table {
	t := table{conditions: p.conditions(), caveat: caveat}
	for i, r := range p.rows {
		for _, s := range p.systems {
			v, rounds := p.best(all, i, s)
			e := entry{row: r.title, variant: v.name}
			for _, c := range columns {
				figure := c.round(median(rounds, c.of))
				if c.closedLoop && r.rate > 0 {
					figure = math.NaN()
				}
				e.figures = append(e.figures, figure)
			}
			t.entries = append(t.entries, e)
		}
	}
	for _, s := range p.systems {
		nodes := fmt.Sprint(s.nodes, " nodes")
		if p.delay > 0 && s.nodes != distantNodes {
			nodes += fmt.Sprintf(" (%d if one is distant)", distantNodes)
		}
		t.notes = append(t.notes, fmt.Sprintf("%s, %s: %s.", strings.TrimSpace(s.name+" "+s.version), nodes, cmp.Or(list(s.settings), "its defaults")))
		for _, r := range p.rows {
			for _, v := range p.variants(s, r) {
				if note := fmt.Sprintf("%s: also %s.", v.name, list(v.timeouts)); v.timeouts != nil && !slices.Contains(t.notes, note) {
					t.notes = append(t.notes, note)
				}
			}
		}
	}
	return t
}

const legend = ". The best figure of each row is bold. Of the timeouts that a peer tried in a row, it is shown with those that gave the lowest p50; within 5%, the p99 decides."

// String returns the table in Markdown.
func (t table) String() string {
	var b strings.Builder
	b.WriteString(t.conditions + t.caveat + legend + "\n\n| row | system |")
	for _, c := range columns {
		fmt.Fprintf(&b, " %s%s |", c.name, c.unit)
	}
	isAbad := func(e entry) bool { return e.system() != etcdName && e.system() != cometBFTName }
	base := t.entries[max(0, slices.IndexFunc(t.entries, isAbad))].system()
	fmt.Fprintf(&b, " beats %s in |\n|---|---|%s---|\n", base, strings.Repeat("--:|", len(columns)))
	for i, e := range t.entries {
		title := e.row
		if i > 0 && t.entries[i-1].row == e.row {
			title = ""
		}
		fmt.Fprintf(&b, "| %s | %s |", title, e.variant)
		var wins []string
		for j, c := range columns {
			own := e.figures[j]
			if math.IsNaN(own) {
				b.WriteString(" |")
				continue
			}
			beats, beaten := false, false
			for _, other := range t.entries {
				if other.row != e.row {
					continue
				}
				beats, beaten = beats || c.better(own, other.figures[j]), beaten || c.better(other.figures[j], own)
				if other.system() == base && c.better(own, other.figures[j]) {
					wins = append(wins, c.name)
				}
			}
			if beats && !beaten {
				fmt.Fprintf(&b, " **%s** |", number(own))
			} else {
				fmt.Fprintf(&b, " %s |", number(own))
			}
		}
		fmt.Fprintf(&b, " %s |\n", strings.Join(wins, ", "))
	}
	b.WriteString("\n- " + strings.Join(t.notes, "\n- ") + "\n")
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
