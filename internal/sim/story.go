package sim

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"abad/bft"
)

// View selects a part of a trace. Negative numbers, and epoch 0, mean all.
type View struct {
	Epoch      uint64
	Slot, Node int
	Deliveries bool // show what nodes hear, too
}

func (v View) shows(r Record) bool {
	if r.Do == doPlan || r.Do == doEnds {
		return true
	}
	about := r.Do == doHears || r.Do == doSays
	if v.Epoch != 0 && (r.Epoch != v.Epoch && about) || v.Slot >= 0 && (r.Slot != v.Slot || r.Epoch == 0 || r.Kind == "CERT") && about {
		return false
	}
	if v.Node >= 0 && r.Node != v.Node && r.Do != doNote {
		return false
	}
	return r.Do == doSays || r.Do == doNote || v.Deliveries
}

// Explain writes a trace as a story: who says what, by which rule, and for what reason.
func Explain(out io.Writer, trace []Record, view View) error {
	cast := trace[0].Plan
	quorum, err := bft.NewQuorum(cast.Nodes)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrTrace, err)
	}
	b := newBook(quorum)
	var text strings.Builder
	for _, r := range trace {
		why := ""
		if r.Do == doSays {
			why = b.why(r).String()
		}
		b.record(r)
		if view.shows(r) {
			writeLine(&text, r, why)
		}
	}
	_, err = io.WriteString(out, text.String())
	return err
}

func writeLine(out *strings.Builder, r Record, why string) {
	switch r.Do {
	case doPlan:
		fmt.Fprintf(out, "%s\n%s\n\n", r.Plan.Command, r.Plan.Text)
	case doEnds:
		fmt.Fprintf(out, "\nafter %d events: %s\n", r.Step, r.Text)
	case doNote:
		fmt.Fprintf(out, "%6d  --  %s\n", r.Step, r.Text)
	case doDoes:
		fmt.Fprintf(out, "%6d  node %d  does: %s\n", r.Step, r.Node, r.Text)
	case doBlames:
		fmt.Fprintf(out, "%6d  node %d  blames node %d: %s\n", r.Step, r.Node, r.From, r.Text)
	case doHears:
		fmt.Fprintf(out, "%6d  node %d  hears %s of node %d, sent at %d\n", r.Step, r.Node, words(r), r.From, r.Sent)
	case doSays:
		fmt.Fprintf(out, "%6d  node %d  says %s: %s\n", r.Step, r.Node, words(r), why)
	}
}

// words returns the name of a message as in the papers.
func words(r Record) string {
	place := fmt.Sprintf(" [epoch %d, slot %d]", r.Epoch, r.Slot)
	if r.Epoch == 0 {
		place = fmt.Sprintf(" [question %d]", r.Slot)
	}
	switch r.Kind {
	case "VAL", "ECHO", "READY", "FETCH", "FOUND":
		first := ""
		if r.First {
			first = ", first"
		}
		return fmt.Sprintf("%s(%s%s)%s", r.Kind, r.Value, first, place)
	case "NOTHING":
		return "ECHO(nothing)" + place
	case "PASS":
		return "PASS" + place
	case "DECIDE":
		return fmt.Sprintf("DECIDE(%s)%s", r.Value, place)
	case "BVAL", "AUX", "CONF":
		return fmt.Sprintf("%s(%d,%s)%s", r.Kind, r.Round, r.Value, place)
	case "SHARE":
		return fmt.Sprintf("SHARE(%d)%s", r.Round, place)
	case "CERT":
		if r.Epoch == 0 {
			return "CERT" + place
		}
		return fmt.Sprintf("CERT(%d)", r.Epoch)
	}
	return r.Kind
}

// Layout of a space-time diagram, in pixels.
const (
	diagramStep   = 7 // one event
	diagramLane   = 90
	diagramMargin = 60
	// diagramMost is the largest number of messages that a browser can still show.
	diagramMost = 20_000
)

// colours of the messages, by their purpose.
var colours = map[string]string{
	"VAL": "#1b6ca8", "ECHO": "#3fa7d6", "NOTHING": "#888", "PASS": "#888", "READY": "#0b8457", "FETCH": "#888", "FOUND": "#888",
	"BVAL": "#d08700", "AUX": "#c1440e", "CONF": "#8e3b8e", "SHARE": "#b5179e", "DECIDE": "#111", "CERT": "#bbb",
}

// Diagram draws the messages in a part of a trace as a space-time diagram. Time goes
// right, one step per event shown. Each message is a line from where it was sent to
// where it was handled. Faulty nodes are red.
func Diagram(out io.Writer, trace []Record, view View) error {
	view.Deliveries = true
	shown, columns := []Record{}, map[int]int{}
	for _, r := range trace {
		if r.Do != doHears && r.Do != doSays || !view.shows(r) || len(shown) == diagramMost {
			continue
		}
		shown = append(shown, r)
		if _, known := columns[r.Step]; !known {
			columns[r.Step] = len(columns)
		}
	}
	d := &diagram{columns: columns, steps: slices.Sorted(maps.Keys(columns))}
	d.frame(trace[0].Plan)
	for _, r := range shown {
		d.draw(r)
	}
	d.legend(trace[0].Plan)
	d.text.WriteString("</svg>\n")
	_, err := io.WriteString(out, d.text.String())
	return err
}

type diagram struct {
	text    strings.Builder
	columns map[int]int // by step
	steps   []int
}

func (d *diagram) width() int { return 2*diagramMargin + diagramStep*len(d.steps) }

func (d *diagram) height(cast *Cast) int { return diagramMargin + diagramLane*cast.Nodes + 30 }

func (d *diagram) x(step int) int { return diagramMargin + diagramStep*d.column(step) }

// column returns the column of the first shown step that is not before this one. A
// message sent at a step that is not shown begins there.
func (d *diagram) column(step int) int {
	if c, known := d.columns[step]; known {
		return c
	}
	c, _ := slices.BinarySearch(d.steps, step)
	return c
}

func y(node int) int { return diagramMargin + diagramLane*node }

func (d *diagram) frame(cast *Cast) {
	fmt.Fprintf(&d.text, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">`+"\n",
		max(d.width(), 700), d.height(cast))
	fmt.Fprintf(&d.text, `<rect width="100%%" height="100%%" fill="white"/><text x="10" y="20">%s</text>`+"\n", escape(cast.Command))
	for id := range cast.Nodes {
		colour := "#444"
		if slices.Contains(cast.Faulty, id) {
			colour = "#c00"
		}
		fmt.Fprintf(&d.text, `<text x="10" y="%d" fill="%s">node %d</text><line x1="%d" y1="%d" x2="%d" y2="%d" stroke="%s"/>`+"\n",
			y(id)+4, colour, id, diagramMargin, y(id), d.width()-diagramMargin/2, y(id), colour)
	}
}

func (d *diagram) draw(r Record) {
	colour, known := colours[r.Kind]
	if !known {
		return
	}
	at := d.x(r.Step)
	if r.Do == doHears {
		fmt.Fprintf(&d.text, `<line x1="%d" y1="%d" x2="%d" y2="%d" stroke="%s" stroke-width="0.8" opacity="0.6"><title>%s, node %d to node %d</title></line>`+"\n",
			d.x(r.Sent), y(r.From), at, y(r.Node), colour, escape(words(r)), r.From, r.Node)
		return
	}
	radius := 3
	if r.Kind == "DECIDE" || r.Kind == "CERT" {
		radius = 6
	}
	fmt.Fprintf(&d.text, `<circle cx="%d" cy="%d" r="%d" fill="%s"><title>node %d says %s at %d</title></circle>`+"\n",
		at, y(r.Node), radius, colour, r.Node, escape(words(r)), r.Step)
}

func (d *diagram) legend(cast *Cast) {
	x := diagramMargin
	for _, kind := range slices.Sorted(maps.Keys(colours)) {
		fmt.Fprintf(&d.text, `<circle cx="%d" cy="%d" r="5" fill="%s"/><text x="%d" y="%d">%s</text>`+"\n",
			x, d.height(cast)-20, colours[kind], x+9, d.height(cast)-16, kind)
		x += 75
	}
}

func escape(s string) string {
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;").Replace(s)
}
