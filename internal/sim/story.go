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
	if v.Epoch != 0 && (r.Epoch != v.Epoch && about) || v.Slot >= 0 && (r.Slot != v.Slot || r.Kind == "CERT") && about {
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
			why = b.why(r)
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
	case doHears:
		fmt.Fprintf(out, "%6d  node %d  hears %s of node %d, sent at %d\n", r.Step, r.Node, words(r), r.From, r.Sent)
	case doSays:
		fmt.Fprintf(out, "%6d  node %d  says %s: %s\n", r.Step, r.Node, words(r), why)
	}
}

// words returns the name of a message as in the papers.
func words(r Record) string {
	place := fmt.Sprintf(" [epoch %d, slot %d]", r.Epoch, r.Slot)
	switch r.Kind {
	case "VAL", "ECHO", "READY", "FETCH", "FOUND":
		first := ""
		if r.First {
			first = ", first"
		}
		return fmt.Sprintf("%s(%s%s)%s", r.Kind, r.Value, first, place)
	case "DECIDE":
		return fmt.Sprintf("DECIDE(%s)%s", r.Value, place)
	case "BVAL", "AUX", "CONF":
		return fmt.Sprintf("%s(%d,%s)%s", r.Kind, r.Round, r.Value, place)
	case "SHARE":
		return fmt.Sprintf("SHARE(%d)%s", r.Round, place)
	case "CERT":
		return fmt.Sprintf("CERT(%d)", r.Epoch)
	}
	return r.Kind
}

// book records what every node has heard, in order to explain what the node says.
type book struct {
	quorum bft.Quorum
	heard  map[fact]bft.IDSet
}

// fact is something that a node can hear from several others.
type fact struct {
	node  int
	epoch uint64
	slot  int
	kind  string
	round uint32
	value string
	first bool
}

func newBook(q bft.Quorum) *book { return &book{q, map[fact]bft.IDSet{}} }

// record records what a node hears, also from itself. READY is also a vote for 1 in round
// 0.
func (b *book) record(r Record) {
	from := r.From
	switch r.Do {
	case doSays:
		from = r.Node
	case doHears:
	default:
		return
	}
	b.add(b.fact(r, r.Kind, r.Round, r.Value), from)
	if r.Kind == "READY" {
		b.add(b.fact(r, "BVAL", 0, "{1}"), from)
	}
	if first := b.fact(r, "BVAL", 0, r.Value); r.First {
		first.first = true
		if r.Kind == "READY" {
			first.value = "{1}"
		}
		b.add(first, from)
	}
}

func (b *book) fact(r Record, kind string, round uint32, value string) fact {
	return fact{node: r.Node, epoch: r.Epoch, slot: r.Slot, kind: kind, round: round, value: value}
}

func (b *book) add(f fact, from int) {
	set := b.heard[f]
	set.Add(bft.ID(from))
	b.heard[f] = set
}

func (b *book) of(r Record, kind string, round uint32, value string) bft.IDSet {
	return b.heard[b.fact(r, kind, round, value)]
}

// why returns the rule by which a correct node says something, and the votes behind it.
func (b *book) why(r Record) string {
	q := b.quorum
	switch r.Kind {
	case "VAL":
		return "it opens the epoch and proposes this header"
	case "ECHO":
		return "the proposer's header is here, and every batch that it lists"
	case "READY":
		echo := b.of(r, "ECHO", 0, r.Value)
		if echo.Add(bft.ID(r.Slot)); echo.Len() >= q.Echo() { // the proposer's echo is implied
			return grounds("Echo", q.Echo(), "ECHO", echo)
		}
		return grounds("Amplify", q.Amplify(), "READY", b.of(r, "READY", 0, r.Value))
	case "FETCH":
		return "the header is accepted and not here"
	case "FOUND":
		return "it was asked for the header"
	case "BVAL":
		return b.whyBVal(r)
	case "AUX":
		return "rule B, the value is in bin: " + grounds("Deliver", q.Deliver(), "BVAL", b.of(r, "BVAL", r.Round, r.Value))
	case "CONF":
		return "rule E: AUX(0) of " + names(b.of(r, "AUX", r.Round, "{0}")) + ", AUX(1) of " + names(b.of(r, "AUX", r.Round, "{1}"))
	case "SHARE":
		return "rule G, the outcome is fixed: CONF{0} of " + names(b.of(r, "CONF", r.Round, "{0}")) + ", CONF{1} of " +
			names(b.of(r, "CONF", r.Round, "{1}")) + ", CONF{0,1} of " + names(b.of(r, "CONF", r.Round, "{0,1}"))
	case "DECIDE":
		return b.whyDecide(r)
	case "CERT":
		return "it has committed the block"
	}
	return "?"
}

func (b *book) whyBVal(r Record) string {
	said := b.of(r, "BVAL", r.Round, r.Value)
	switch {
	case said.Len() >= b.quorum.Amplify():
		return "rule A, relay: " + grounds("Amplify", b.quorum.Amplify(), "BVAL", said)
	case r.Round == 0:
		return "it rejects the slot: enough others are settled, or it is benched and its proposer seems down"
	}
	return fmt.Sprintf("its estimate after round %d", r.Round-1)
}

func (b *book) whyDecide(r Record) string {
	if said := b.of(r, "DECIDE", 0, r.Value); said.Len() >= b.quorum.Amplify() {
		return grounds("Amplify", b.quorum.Amplify(), "DECIDE", said)
	}
	first := b.fact(r, "BVAL", 0, r.Value)
	first.first = true
	if set := b.heard[first]; set.Len() >= b.quorum.All() {
		return "unanimity: the first vote of all nodes"
	}
	for round := uint32(maxRounds); ; round-- {
		if aux := b.of(r, "AUX", round, r.Value); aux.Len() >= b.quorum.Wait() {
			return fmt.Sprintf("the coin of round %d is %s, and so %s", round, r.Value, grounds("Wait", b.quorum.Wait(), "AUX", aux))
		}
		if conf := b.of(r, "CONF", round, r.Value); conf.Len() >= b.quorum.Wait() {
			return fmt.Sprintf("the common coin of round %d is %s, and so %s", round, r.Value, grounds("Wait", b.quorum.Wait(), "CONF", conf))
		}
		if round == 0 {
			return "by a coin that this part of the trace does not show"
		}
	}
}

func grounds(quorum string, needs int, kind string, from bft.IDSet) string {
	return fmt.Sprintf("%s of %s, and %s is %d", kind, names(from), quorum, needs)
}

func names(set bft.IDSet) string {
	if set == (bft.IDSet{}) {
		return "nobody"
	}
	return fmt.Sprintf("nodes %v", slices.Collect(set.All()))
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
	"VAL": "#1b6ca8", "ECHO": "#3fa7d6", "READY": "#0b8457", "FETCH": "#888", "FOUND": "#888",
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
	low, high := 0, len(d.steps)
	for low < high {
		if mid := (low + high) / 2; d.steps[mid] < step {
			low = mid + 1
		} else {
			high = mid
		}
	}
	return low
}

func y(node int) int { return diagramMargin + diagramLane*node }

func (d *diagram) frame(cast *Cast) {
	fmt.Fprintf(&d.text, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="12">`+"\n",
		max(d.width(), 700), d.height(cast))
	fmt.Fprintf(&d.text, `<rect width="100%%" height="100%%" fill="white"/><text x="10" y="20">%s</text>`+"\n", escape(cast.Command))
	for id := range cast.Nodes {
		colour := "#444"
		for _, faulty := range cast.Faulty {
			if faulty == id {
				colour = "#c00"
			}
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
