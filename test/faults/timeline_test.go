package faults

import (
	"bytes"
	"fmt"
	"html"
	"math"
	"slices"
	"strings"
	"time"
)

// span is a fault, or the wait until everybody is back.
type span struct {
	name     string
	from, to time.Duration
}

const recoverySpan = "wait for all"

// span begins a span, and returns what ends it.
func (t *trial) span(name string) (end func()) {
	i := len(t.spans)
	t.spans = append(t.spans, span{name, t.h.now(), math.MaxInt64})
	t.note("%s begins", name)
	return func() { t.spans[i].to = t.h.now(); t.note("%s is over", name) }
}

// timeline draws a row for each kind of fault, and below them the latency of each submission of the client that knows all members.
func (t *trial) timeline() []byte {
	const left, width, row, decade = 140.0, 830.0, 18.0, 45.0
	var rows []string
	for _, s := range t.spans {
		if !slices.Contains(rows, s.name) {
			rows = append(rows, s.name)
		}
	}
	length, top := t.h.now(), 50+row*float64(len(rows))
	x := func(at time.Duration) float64 { return left + width*min(at, length).Seconds()/length.Seconds() }
	y := func(took time.Duration) float64 {
		return top + decade*(1-math.Log10(max(took, time.Millisecond).Seconds()))
	}
	bottom := y(time.Millisecond)

	var b bytes.Buffer
	text := func(x, y float64, anchor, text string) {
		fmt.Fprintf(&b, `<text x="%.0f" y="%.0f" text-anchor="%s">%s</text>`+"\n", x, y, anchor, html.EscapeString(text))
	}
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1000 %.0f" font-family="sans-serif" font-size="12">`+
		`<rect width="100%%" height="100%%" fill="white"/>`+"\n", bottom+50)
	text(10, 18, "start", t.title())
	for i, name := range rows {
		text(left-8, 44+row*float64(i), "end", name)
	}
	for _, s := range t.spans {
		color := map[bool]string{true: "#9ab", false: "#d9822b"}[s.name == recoverySpan]
		fmt.Fprintf(&b, `<rect x="%.1f" y="%.0f" width="%.1f" height="13" fill="%s"/>`+"\n",
			x(s.from), 33+row*float64(slices.Index(rows, s.name)), max(2, x(s.to)-x(s.from)), color)
	}
	for took := time.Millisecond; took <= 10*time.Second; took *= 10 {
		fmt.Fprintf(&b, `<path d="M%.0f %.0fh%.0f" stroke="#ddd"/>`+"\n", left, y(took), width)
		text(left-8, y(took)+4, "end", took.String())
	}
	for at := time.Duration(0); at < length; at += (length/10 + 5*time.Second).Truncate(5 * time.Second) {
		text(x(at), bottom+16, "middle", at.String())
	}
	dots := map[bool]*strings.Builder{true: {}, false: {}}
	for _, s := range t.workload.samples {
		if s.kind == submitKind && (s.answered || s.took > short) { // others have given up at once, on purpose
			fmt.Fprintf(dots[s.answered], "M%.1f %.1fh0", x(s.call), y(s.took))
		}
	}
	const style = `stroke-width="3" stroke-linecap="round" opacity=".7"`
	fmt.Fprintf(&b, `<path d="%s" stroke="#1f5fa8" %s/>`+"\n"+`<path d="%s" stroke="#c22" %s/>`+"\n", dots[true], style, dots[false], style)
	text(left, bottom+38, "start", "Each dot is a submission, at the time when it began. Blue: latency until the receipt. Red: the client gave up or was refused.")
	b.WriteString("</svg>\n")
	return b.Bytes()
}
