package main

import (
	"cmp"
	"fmt"
	"math"
	"os"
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

// readDoc returns what stands before, between and after the marks.
func (p *plan) readDoc() (before, between, after string, err error) {
	beginMark, endMark := p.marks()
	text, err := os.ReadFile(p.doc)
	if err != nil {
		return "", "", "", err
	}
	before, rest, _ := strings.Cut(string(text), beginMark)
	between, after, ok := strings.Cut(rest, endMark)
	if !ok {
		return "", "", "", fmt.Errorf("%s has no lines %s and %s", p.doc, strings.TrimSpace(beginMark), endMark)
	}
	return before, between, after, nil
}

func (p *plan) writeDoc(table string) error {
	beginMark, endMark := p.marks()
	before, _, after, err := p.readDoc()
	if err != nil {
		return err
	}
	return os.WriteFile(p.doc, []byte(before+beginMark+table+endMark+after), 0o644)
}

// readTable returns the document's table. It must have the plan's conditions, because one sentence states them for all lines.
func (p *plan) readTable() (t table, err error) {
	_, text, _, err := p.readDoc()
	if err != nil {
		return t, err
	}
	t.conditions = p.conditions()
	head, body, _ := strings.Cut(text, legend)
	var ok bool
	if t.caveat, ok = strings.CutPrefix(head, t.conditions); !ok {
		return t, fmt.Errorf("-keep: the table in %s does not begin with %q", p.doc, t.conditions)
	}
	row := ""
	for line := range strings.SplitSeq(body, "\n") {
		if note, ok := strings.CutPrefix(line, "- "); ok {
			t.notes = append(t.notes, note)
		} else if strings.HasPrefix(line, "| ") && !strings.HasPrefix(line, "| row |") {
			e, ok := readEntry(line)
			if !ok {
				return t, fmt.Errorf("-keep: cannot read %q in %s", line, p.doc)
			}
			row = cmp.Or(e.row, row)
			e.row = row
			t.entries = append(t.entries, e)
		}
	}
	return t, nil
}

func readEntry(line string) (e entry, ok bool) {
	fields := strings.Split(strings.Trim(line, "|"), "|")
	if len(fields) != len(columns)+3 { // with the row, the system and its wins
		return e, false
	}
	e.row, e.variant = strings.TrimSpace(fields[0]), strings.TrimSpace(fields[1])
	for _, field := range fields[2 : 2+len(columns)] {
		figure, err := math.NaN(), error(nil)
		if digits := strings.ReplaceAll(strings.Trim(field, " *"), ",", ""); digits != "" {
			figure, err = strconv.ParseFloat(digits, 64)
		}
		if err != nil {
			return e, false
		}
		e.figures = append(e.figures, figure)
	}
	return e, true
}

// update replaces the lines that were measured again, and adds the new ones.
func (t *table) update(fresh table) {
	t.conditions, t.caveat = fresh.conditions, cmp.Or(fresh.caveat, t.caveat)
	for _, e := range fresh.entries {
		t.entries = place(t.entries, e, func(e entry) (string, string) { return e.row, e.system() })
	}
	for _, note := range fresh.notes {
		t.notes = place(t.notes, note, func(note string) (string, string) {
			subject, _, _ := strings.Cut(note, ": ")
			return "", subject
		})
	}
}

// place puts an item where one with the same group and name is, or else at the end of its group, or else at the end.
func place[T any](all []T, item T, key func(T) (group, name string)) []T {
	group, name := key(item)
	at := len(all)
	for i, other := range all {
		if g, n := key(other); g == group && n == name {
			all[i] = item
			return all
		} else if g == group {
			at = i + 1
		}
	}
	return slices.Insert(all, at, item)
}
