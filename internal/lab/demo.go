package lab

import (
	"context"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/lab/attack"
	"abad/internal/monitor/survey"
)

const (
	demoNodes = 4
	// demoTime bounds the whole demo. It needs a twentieth of it; a machine that
	// needs more has something to tell.
	demoTime = 90 * time.Second
)

// Demo lets four nodes agree, while one crashes and then lies, and tells that to out. It fails unless all honest
// nodes have the same log, with every value exactly once. With bold, headings are so on a terminal.
func Demo(ctx context.Context, out, errs io.Writer, verbose, bold bool) error {
	ctx, cancel := context.WithTimeoutCause(ctx, demoTime, fmt.Errorf("timed out after %v", demoTime))
	defer cancel()
	s := &story{out: out, verbose: verbose, bold: bold}
	s.say("Four nodes, each a separate process, agree on one log. Any one of them may crash or act maliciously.")
	return withFleet(ctx, "demo", demoNodes, Founded, errs, func(ctx context.Context, f *fleet) error {
		s.fleet = f
		return s.tell(ctx)
	})
}

// story runs the demo and prints it.
type story struct {
	out     io.Writer
	verbose bool
	bold    bool   // headings
	shown   uint64 // blocks told of so far
	*fleet
	sent []*submission
}

// submission is a submitted value, with its position in the log.
type submission struct {
	node    int
	text    string
	id      batch.ValueID
	receipt api.Receipt
	err     error
}

// The values of each act.
var (
	allWords   = []string{"athens", "byzantium", "corinth", "delphi", "ephesus", "gortyn", "halicarnassus", "ithaca"}
	crashWords = []string{"knossos", "lesbos", "miletus", "naxos", "olympia", "pergamon"}
	lieWords   = []string{"rhodes", "sparta", "thebes", "troy", "xanthos", "zakros"}
)

func (s *story) say(format string, args ...any) { fmt.Fprintf(s.out, format+"\n", args...) }

// heading is a line in bold, after an empty one.
func (s *story) heading(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if s.bold {
		text = "\x1b[1m" + text + "\x1b[0m"
	}
	s.say("\n%s", text)
}

// detail is a table for those who want to see everything.
func (s *story) detail(rows func(w io.Writer)) {
	if !s.verbose {
		return
	}
	w := tabwriter.NewWriter(s.out, 0, 0, 2, ' ', 0)
	rows(w)
	w.Flush()
	s.say("")
}

// live returns the numbers of the running nodes.
func (s *story) live() []int {
	var live []int
	for i, p := range s.nodes {
		if p.running() {
			live = append(live, i)
		}
	}
	return live
}

// tell is the demo once the homes are there.
func (s *story) tell(ctx context.Context) error {
	if err := s.start(demoNodes); err != nil {
		return err
	}
	if err := s.connect(ctx, ""); err != nil {
		return err
	}
	s.heading("1. All four are running.")
	s.detail(func(w io.Writer) {
		for _, p := range s.nodes {
			fmt.Fprintf(w, "   node %d\tpid %d\t%s\n", p.node, p.pid(), s.homes[p.node].API)
		}
	})
	if err := s.act(ctx, allWords); err != nil {
		return err
	}

	victim := s.nodes[len(s.nodes)-1]
	s.heading("2. Node %d crashes: kill -9 %d", victim.node, victim.pid())
	victim.Kill()
	if err := s.act(ctx, crashWords); err != nil {
		return err
	}

	s.heading("3. Node %d comes back as a Byzantine node: it tells every other node something different.", victim.node)
	liar, err := attack.NewMember(s.homes[victim.node].Dir)
	if err != nil {
		return err
	}
	liar.Lie(true)
	s.hostile.Go(func() { liar.Run(ctx) }) // if it cannot, nobody catches it
	if err := s.lie(ctx, liar); err != nil {
		return err
	}
	return s.compare(ctx)
}

// lie is the act in which a liar has taken the place of the last node.
func (s *story) lie(ctx context.Context, liar *attack.Member) error {
	// The others need not wait for the liar, and ignore lies about a finished epoch. A link that is
	// up may still be that of the killed process. So the values wait until each node has heard a lie.
	last, liedAbout := bft.ID(len(s.nodes)-1), uint64(0)
	heard := func(st api.Status) bool {
		if slices.ContainsFunc(st.Peers, func(p api.Peer) bool { return p.Node == last && p.Faults > 0 }) {
			return true
		}
		if next := st.Height + 1; next > liedAbout {
			liar.Equivocate(next)
			liedAbout = next
		}
		return false
	}
	for _, node := range s.live() {
		if _, err := awaitStatus(ctx, s.apis[node], heard); err != nil {
			return fmt.Errorf("node %d has not detected the Byzantine node: %w", node, err)
		}
	}
	if err := s.act(ctx, lieWords); err != nil {
		return err
	}
	caught := uint64(0)
	for _, node := range s.live() {
		st, err := s.apis[node].Status(ctx)
		if err != nil {
			return fmt.Errorf("node %d: %w", node, err)
		}
		for _, p := range st.Peers {
			caught += p.Faults
		}
	}
	s.say("   They caught it contradicting itself %d times.", caught)
	return nil
}

// act submits values at all live nodes and compares what came of them.
func (s *story) act(ctx context.Context, words []string) error {
	sent, err := s.submit(ctx, words)
	if err != nil {
		return err
	}
	if err := s.sameBlocks(ctx); err != nil {
		return err
	}
	var took []float64
	for _, v := range sent {
		took = append(took, v.receipt.MS)
	}
	slices.Sort(took)
	s.say("   %d values decided, half of them within %s. Nodes %s have the same log.", len(sent), survey.Milliseconds(took[len(took)/2]), numbers(s.live()))
	return nil
}

// submit sends the words at once, in turn to the live nodes.
func (s *story) submit(ctx context.Context, words []string) ([]*submission, error) {
	live := s.live()
	var sent []*submission
	var all sync.WaitGroup
	for i, word := range words {
		v := &submission{node: live[i%len(live)], text: word, id: s.apis[live[i%len(live)]].NewID()}
		sent = append(sent, v)
		all.Go(func() {
			v.receipt, v.err = s.apis[v.node].SubmitID(ctx, v.id, []byte(v.text))
		})
	}
	all.Wait()
	for _, v := range sent {
		if v.err != nil {
			return nil, fmt.Errorf("submit %q at node %d: %w", v.text, v.node, v.err)
		}
	}
	s.sent = append(s.sent, sent...)
	s.detail(func(w io.Writer) {
		fmt.Fprintln(w, "   value\tat\tblock\tindex\tlatency")
		for _, v := range sent {
			fmt.Fprintf(w, "   %s\tnode %d\t%d\t%d\t%s\n", v.text, v.node, v.receipt.Block, v.receipt.Index, survey.Milliseconds(v.receipt.MS))
		}
	})
	return sent, nil
}

// numbers lists nodes as one says them: 0, 1 and 2.
func numbers(nodes []int) string {
	var text []string
	for _, n := range nodes {
		text = append(text, fmt.Sprint(n))
	}
	last := len(text) - 1
	if last < 1 {
		return strings.Join(text, "")
	}
	return strings.Join(text[:last], ", ") + " and " + text[last]
}

// shownHash is how many hexadecimal digits of a hash people see. Programs compare the
// whole hash.
const shownHash = 10

// sameBlocks waits until every live node has the blocks of all values so far, and compares
// them.
func (s *story) sameBlocks(ctx context.Context) error {
	live, first, last := s.live(), s.shown+1, uint64(0)
	for _, v := range s.sent {
		last = max(last, v.receipt.Block)
	}
	s.shown = last
	blocks := make([][]bft.Hash, len(live))
	for i, node := range live {
		if _, err := awaitStatus(ctx, s.apis[node], func(st api.Status) bool { return st.Height >= last }); err != nil {
			return fmt.Errorf("node %d: %w", node, err)
		}
		for height := first; height <= last; height++ {
			b, err := s.apis[node].Block(ctx, height)
			if err != nil {
				return fmt.Errorf("node %d: block %d: %w", node, height, err)
			}
			blocks[i] = append(blocks[i], b.Hash)
		}
	}
	s.detail(func(w io.Writer) {
		fmt.Fprint(w, "   block")
		for _, node := range live {
			fmt.Fprintf(w, "\tnode %d", node)
		}
		for height := first; height <= last; height++ {
			fmt.Fprintf(w, "\n   %d", height)
			for i := range live {
				fmt.Fprintf(w, "\t%s", blocks[i][height-first].String()[:shownHash])
			}
		}
		fmt.Fprintln(w)
	})
	for i := range live {
		if !slices.Equal(blocks[i], blocks[0]) {
			return fmt.Errorf("nodes %d and %d have different blocks", live[0], live[i])
		}
	}
	return nil
}

// compare reads the whole log of each live node, and checks that all are the same.
func (s *story) compare(ctx context.Context) error {
	live := s.live()
	want := make(map[batch.ValueID]string)
	for _, v := range s.sent {
		want[v.id] = v.text
	}
	var first []api.Entry
	for i, node := range live {
		var log []api.Entry
		for e, err := range s.apis[node].Log(ctx, api.Position{Block: 1}) {
			if err != nil {
				return fmt.Errorf("log of node %d: %w", node, err)
			}
			log = append(log, e)
		}
		if err := exactlyOnce(log, want); err != nil {
			return fmt.Errorf("log of node %d: %w", node, err)
		}
		if i == 0 {
			first = log
		} else if !reflect.DeepEqual(log, first) {
			return fmt.Errorf("the logs of nodes %d and %d differ", live[0], node)
		}
	}
	s.heading("All %d values are in the same order on every honest node, each exactly once.", len(s.sent))
	s.say("Next: to keep such a cluster running, follow docs/quickstart.md")
	return nil
}

// exactlyOnce checks that a log holds the wanted values and nothing else.
func exactlyOnce(log []api.Entry, want map[batch.ValueID]string) error {
	seen := make(map[batch.ValueID]bool)
	for _, e := range log {
		text, known := want[e.ID]
		switch {
		case !known:
			return fmt.Errorf("value %s at %v was never submitted", e.ID, e.Position())
		case seen[e.ID]:
			return fmt.Errorf("value %s at %v is in the log twice", e.ID, e.Position())
		case string(e.Value) != text:
			return fmt.Errorf("value %s at %v is %q, not %q", e.ID, e.Position(), e.Value, text)
		}
		seen[e.ID] = true
	}
	for id, text := range want {
		if !seen[id] {
			return fmt.Errorf("value %s, %q, is missing", id, text)
		}
	}
	return nil
}
