package top

import (
	"fmt"
	"io"
	"strings"

	"abad/api"
	"abad/internal/monitor/survey"
)

// bars are the levels of a plot that is one line high.
var bars = []rune(" ▁▂▃▄▅▆▇█")

// plot draws the values in one line. The largest has the full height.
func plot(values []float64) string {
	most := 0.0
	for _, v := range values {
		most = max(most, v)
	}
	line := make([]rune, len(values))
	for i, v := range values {
		line[i] = bars[0]
		if v > 0 {
			line[i] = bars[1+int(v/most*float64(len(bars)-2))]
		}
	}
	return string(line)
}

// Characters for the progress of a slot.
const legend = "· nothing yet  V header  E echoed  R ready  A agreement  1 in  0 out"

// slotSign returns the character for the latest step of a slot.
func slotSign(s api.Slot, t api.Thresholds) rune {
	switch {
	case s.Decided && s.Accepted:
		return '1'
	case s.Decided:
		return '0'
	case len(s.Aux) > 0:
		return 'A'
	case len(s.Ready) >= max(t.Deliver, 1):
		return 'R'
	case len(s.Echo) >= max(t.Echo, 1):
		return 'E'
	case s.Val:
		return 'V'
	}
	return '·'
}

func slotSigns(e api.EpochView, t api.Thresholds) string {
	line := make([]rune, len(e.Slots))
	for i, s := range e.Slots {
		line[i] = slotSign(s, t)
	}
	return string(line)
}

// progress describes how far an epoch is.
func progress(e api.EpochView) string {
	decided, in, rounds := 0, 0, 0
	for _, s := range e.Slots {
		if s.Decided {
			decided++
		}
		if s.Accepted {
			in++
		}
		rounds = max(rounds, s.Rounds)
	}
	text := fmt.Sprintf("%d of %d decided, %d in", decided, len(e.Slots), in)
	if rounds > 1 {
		text += fmt.Sprintf(", up to %d rounds", rounds)
	}
	if e.For > 0 {
		text += ", " + survey.Milliseconds(e.For)
	}
	return text
}

// title returns the heading, with the name of the cluster.
func (s Sample) title() string {
	best := s.best()
	if best < 0 {
		return "abad top"
	}
	st := s.Survey.Answers[best].Status
	return fmt.Sprintf("abad top  cluster %s  era %d  %d nodes, %d may be faulty", st.Cluster.Short(), st.Era, st.Nodes, st.Faulty)
}

func (s Sample) clock() string { return s.Survey.Time.Format("15:04:05 MST") }

// speedLine and latencyLine return the text beside the plots.
func (s Sample) speedLine() string {
	values, _, _ := s.series()
	return fmt.Sprintf("%.1f values/s", speed(values))
}

func (s Sample) latencyLine() string {
	_, mean, most := s.series()
	m, worst, ok := latency(mean, most)
	if !ok {
		return "no recent block"
	}
	return fmt.Sprintf("%s mean, %s max", survey.Milliseconds(m), survey.Milliseconds(worst))
}

// Print writes the sample as text without colors, for a pipe or a file.
func (s Sample) Print(out io.Writer) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s  %s\n%s\n\n", s.title(), s.clock(), s.Survey.Verdict())
	if err := s.Survey.Print(&b); err != nil {
		return err
	}
	for _, p := range s.Survey.Problems() {
		fmt.Fprintf(&b, "problem: %s\n", p)
	}
	if s.Reporter >= 0 {
		fmt.Fprintf(&b, "\n%s, last %d seconds: %s, block latency %s\n", s.Survey.Label(s.Reporter), recent, s.speedLine(), s.latencyLine())
		for _, e := range s.epochs() {
			fmt.Fprintf(&b, "epoch %d  %s  %s\n", e.Epoch, slotSigns(e, s.Epochs.Thresholds), progress(e))
		}
	}
	_, err := io.WriteString(out, b.String())
	return err
}

// table returns the table of the nodes with its header. The most important columns are
// on the left, because a narrow terminal cuts the others off.
func (s Sample) table() [][]string {
	rows := [][]string{{"node", "state", "height", "sees " + s.Survey.Ruler(), "rtt", "open", "certified", "faults", "api"}}
	for _, r := range s.Survey.Rows() {
		rows = append(rows, []string{r.Node, r.State, r.Height, "     " + r.Sees, r.RTT, r.Open, r.Certified, r.Faults, r.Name})
	}
	return rows
}

// good reports whether the node answers and is ready.
func good(a survey.Answer) bool { return a.Err == nil && a.Status.Ready }
