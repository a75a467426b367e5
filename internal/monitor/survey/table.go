package survey

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/log/health"
)

// Row is a row of the table, for one node.
type Row struct {
	Node, State, Height, Certified, Open, RTT, Faults, Sees, Name string
}

// Rows returns the rows in the order of the targets.
func (s *Survey) Rows() []Row {
	var rows []Row
	faults := map[int]uint64{}
	for _, a := range s.Accusations() {
		faults[int(a.Node)] = a.Faults
	}
	for _, a := range s.Answers {
		r := s.row(a)
		if a.Err == nil || faults[a.Node] > 0 {
			r.Faults = fmt.Sprint(faults[a.Node])
		}
		rows = append(rows, r)
	}
	return rows
}

func (s *Survey) row(a Answer) Row {
	r := Row{Node: "?", State: "no answer", Height: "-", Certified: "-", Open: "-", RTT: "-", Faults: "-", Name: text.Printable(a.Name)}
	if a.Node >= 0 {
		r.Node = s.Names.Cell(bft.ID(a.Node))
	}
	r.Sees = s.Sees(a)
	if a.Barred() && barrier(a.Err).untrusted {
		r.State = "not trusted"
	} else if a.Barred() {
		r.State = "access denied"
	}
	if errors.Is(a.Err, ErrStranger) {
		r.State = "another node"
	}
	if a.Err != nil {
		return r
	}
	st := a.Status
	r.State, r.Height, r.Certified = State(st), fmt.Sprint(st.Height), fmt.Sprint(st.Certified)
	r.Open = fmt.Sprint(len(st.Open))
	if rtt, ok := medianRTT(st); ok {
		r.RTT = Milliseconds(rtt)
	}
	return r
}

// State describes the state of a node in one or two words.
func State(s api.Status) string {
	switch {
	case s.Ready:
		return "ready"
	case s.Blocked != "":
		return "blocked"
	case s.Halted == api.HaltTransfer:
		return "recovering"
	case s.Halted != "":
		return "halted"
	case s.Silent > 0:
		return "recovering"
	case s.Behind > 0:
		return fmt.Sprintf("%d behind", s.Behind)
	}
	return "not ready"
}

func medianRTT(s api.Status) (float64, bool) {
	var all []float64
	for _, p := range s.Peers {
		if p.Up {
			all = append(all, p.RTT)
		}
	}
	if len(all) == 0 {
		return 0, false
	}
	slices.Sort(all)
	return all[len(all)/2], true
}

// Characters in [Survey.Sees].
const (
	SignSelf    = '.'
	SignUp      = '+'
	SignDown    = '-'
	SignUnknown = '?'
)

// Sees returns a character for each node of the roster, which shows this node's link to
// it.
func (s *Survey) Sees(a Answer) string {
	signs := make([]rune, s.Nodes())
	for n := range signs {
		signs[n] = SignUnknown
		if n == a.Node {
			signs[n] = SignSelf
		} else if p, ok := peer(a.Status, n); a.Err == nil && ok {
			signs[n] = SignDown
			if p.Up {
				signs[n] = SignUp
			}
		}
	}
	return string(signs)
}

// Ruler returns a heading for [Survey.Sees], with the last digit of each node.
func (s *Survey) Ruler() string {
	var b strings.Builder
	for n := range s.Nodes() {
		fmt.Fprint(&b, n%10)
	}
	return b.String()
}

// Print writes a table of all nodes.
func (s *Survey) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	sees := strings.TrimSpace("sees " + s.Ruler())
	fmt.Fprintf(w, "node\tstate\theight\tcertified\topen\trtt\tfaults\t%s\tapi\n", sees)
	for _, r := range s.Rows() {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n", r.Node, r.State, r.Height, r.Certified, r.Open, r.RTT, r.Faults,
			strings.Repeat(" ", len("sees "))+r.Sees, r.Name)
	}
	return w.Flush()
}

// Verdict returns one line about the cluster, with the number of nodes that can still
// fail.
func (s *Survey) Verdict() string {
	n, barred := s.Nodes(), s.barred()
	if n == 0 && barred == len(s.Answers) && barred > 0 && s.untrusted() == 0 {
		return "unknown: all nodes deny access"
	}
	if n == 0 && barred > 0 {
		return "unknown: " + s.whyBarred(len(s.Answers))
	}
	if n == 0 {
		return "no node answers"
	}
	problems := len(s.Problems()) - len(s.barriers())
	text := "healthy"
	switch {
	case problems > 0:
		text = fmt.Sprintf("%s, %d %s", s.State(), problems, plural("problem", problems))
	case barred > 0:
		text = "partly unknown: " + s.whyBarred(n)
	}
	q, _ := bft.NewQuorum(n) // the answer was plausible
	return text + ": " + health.SpareText(q, s.Spare())
}

// whyBarred says how many of n nodes refuse this client, and how many it refuses.
func (s *Survey) whyBarred(n int) string {
	var parts []string
	untrusted := s.untrusted()
	if denied := s.barred() - untrusted; denied > 0 {
		parts = append(parts, fmt.Sprintf("%d of %d nodes denied access", denied, n))
	}
	if untrusted > 0 {
		parts = append(parts, fmt.Sprintf("this client does not trust the TLS certificates of %d of %d nodes", untrusted, n))
	}
	return strings.Join(parts, ", and ")
}

// State is the word for a cluster with problems. A broken one decides nothing, or cannot be relied on.
func (s *Survey) State() string {
	if s.Nodes() == 0 || s.Spare() < 0 {
		return "broken"
	}
	return "degraded"
}

// Milliseconds shows a time for people: 23.8ms, 1.24s or 8m9s.
func Milliseconds(ms float64) string {
	d := time.Duration(ms * float64(time.Millisecond))
	switch {
	case d < time.Second:
		return fmt.Sprintf("%.1fms", ms)
	case d < time.Minute:
		return d.Round(10 * time.Millisecond).String()
	}
	return d.Round(time.Second).String()
}

func plural(word string, n int) string {
	if n == 1 {
		return word
	}
	return word + "s"
}
