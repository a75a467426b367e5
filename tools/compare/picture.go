package main

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"math"
	"slices"
	"strconv"
	"time"
)

// The picture has no background, so its colours must stand out from both white and black.
const ink = "#768390"

var colours = []string{"#2f81f7", "#d9730d", "#a371f7", "#2da44e", "#cf4f8b"}

const (
	panelWidth, panelHeight, panelGap = 250, 160, 24
	left, top, bottom                 = 62, 88, 46
	lastDecade                        = 4 // 10 s
)

// scale is the power of ten, in ms, at which the axis of latency begins.
type scale int

// scaleFor leaves out what is below a round trip, since no system commits sooner.
func scaleFor(delay time.Duration) scale {
	return scale(len(strconv.FormatInt(2*delay.Milliseconds(), 10)) - 1)
}

// height returns the y of a latency in ms. What is beyond the scale lies on its edge.
func (s scale) height(ms float64) float64 {
	decade := min(max(math.Log10(ms), float64(s)), lastDecade)
	return top + panelHeight*(lastDecade-decade)/float64(lastDecade-s)
}

// shown is a panel of the picture.
type shown struct {
	name  string
	round result
}

// panels returns each system's round under the moving freeze with the median p50, with the timeouts that the table shows.
func (p *plan) panels(all map[cell][]result) (panels []shown) {
	for _, s := range p.systems {
		v, rounds := p.best(all, p.freezeRow(), s)
		rounds = slices.SortedFunc(slices.Values(rounds), func(a, b result) int { return cmp.Compare(a.p50, b.p50) })
		panels = append(panels, shown{v.name, rounds[len(rounds)/2]})
	}
	return panels
}

// draw returns the picture as SVG. Its only figure is the p50: the table's other medians can be those of other rounds.
func (p *plan) draw(all map[cell][]result) []byte {
	var b bytes.Buffer
	r, panels := p.rows[p.freezeRow()], p.panels(all)
	w, h := left+max(3, len(panels))*(panelWidth+panelGap), top+panelHeight+bottom
	title := fmt.Sprintf("Latency while one node after another is frozen for %g s", r.period.Seconds())
	if r.delay > 0 {
		title += fmt.Sprintf(", with %d ms between nodes", r.delay.Milliseconds())
	}
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" role="img" font-family="system-ui, sans-serif" font-size="13" fill="%s">`+"\n", w, h, ink)
	fmt.Fprintf(&b, `<title>%s</title>`+"\n"+`<text x="%d" y="20" font-size="15" font-weight="bold">%[1]s</text>`+"\n", title, left)
	axis := scaleFor(r.delay)
	for i, label := range []string{"1 ms", "10 ms", "100 ms", "1 s", "10 s"}[axis:] {
		fmt.Fprintf(&b, `<text x="%d" y="%.0f" text-anchor="end">%s</text>`+"\n", left-8, axis.height(math.Pow10(int(axis)+i))+4, label)
	}
	fmt.Fprintf(&b, `<text x="%d" y="%d">seconds, at %d values/s; dashed lines: the freeze moves; crosses: no answer</text>`+"\n", left, h-8, r.rate)
	for j, s := range panels {
		fmt.Fprintf(&b, `<g transform="translate(%d)">`+"\n", left+j*(panelWidth+panelGap))
		panel(&b, s.name, colours[j%len(colours)], s.round, r.length, axis)
		b.WriteString("</g>\n")
	}
	b.WriteString("</svg>\n")
	return b.Bytes()
}

func panel(b *bytes.Buffer, name, colour string, r result, length time.Duration, axis scale) {
	x := func(t time.Duration) float64 { return panelWidth * max(t, 0).Seconds() / length.Seconds() }
	fmt.Fprintf(b, `<text y="%d" font-size="15" font-weight="bold" fill="%s">%s</text>`+"\n", top-32, colour, html.EscapeString(name))
	fmt.Fprintf(b, `<text y="%d" font-size="15">median %s ms</text>`+"\n", top-13, number(roundTime(r.p50)))
	step := (length/8 + time.Second - 1).Truncate(time.Second)
	for t := time.Duration(0); t <= length; t += step {
		fmt.Fprintf(b, `<text x="%.0f" y="%d" text-anchor="middle">%g</text>`+"\n", x(t), top+panelHeight+17, t.Seconds())
	}
	var grid, moves, dots, crosses bytes.Buffer
	for i := int(axis); i <= lastDecade; i++ {
		fmt.Fprintf(&grid, "M0 %.0fh%d", axis.height(math.Pow10(i)), panelWidth)
	}
	for _, t := range r.faults {
		if t < length {
			fmt.Fprintf(&moves, "M%.1f %dv%d", x(t), top, panelHeight)
		}
	}
	for _, s := range r.samples {
		if s.answered {
			fmt.Fprintf(&dots, "M%.1f %.1fh.1", x(s.due), axis.height(s.latency()))
		} else {
			fmt.Fprintf(&crosses, "M%.1f %dl6 6m0-6l-6 6", x(s.due)-3, top-3)
		}
	}
	fmt.Fprintf(b, `<path d="%s" stroke="%s" stroke-opacity=".4"/>`+"\n", &grid, ink)
	fmt.Fprintf(b, `<path d="%s" stroke="%s" stroke-opacity=".5" stroke-dasharray="2 4"/>`+"\n", &moves, ink)
	fmt.Fprintf(b, `<path d="%s" stroke="%s" stroke-width="2" stroke-linecap="round"/>`+"\n", &dots, colour)
	if crosses.Len() > 0 {
		fmt.Fprintf(b, `<path d="%s" stroke="%s"/>`+"\n", &crosses, colour)
	}
}
