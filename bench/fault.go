package bench

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"abad/internal/pace"
)

// Fault is a fault of one node during a run.
type Fault struct {
	Kind string  `json:"kind"` // "kill" or "stop"
	Node int     `json:"node"` // index in Config.Nodes
	At   float64 `json:"at_s"` // seconds after the start of the measurement; negative during the warm-up
}

// ParseFault parses a text like "3@10" or "3@10s": node 3, ten seconds after the start.
func ParseFault(kind, text string) (Fault, error) {
	wrong := func() (Fault, error) {
		return Fault{}, fmt.Errorf("%q is not a node and a time, like 3@10s", text)
	}
	node, when, ok := strings.Cut(text, "@")
	if !ok {
		return wrong()
	}
	n, err := strconv.ParseUint(node, 10, 16)
	if err != nil {
		return wrong()
	}
	at, err := strconv.ParseFloat(when, 64)
	if err != nil {
		d, err := time.ParseDuration(when)
		if err != nil {
			return wrong()
		}
		at = d.Seconds()
	}
	if !(at >= 0 && at <= 24*3600) {
		return wrong()
	}
	return Fault{Kind: kind, Node: int(n), At: at}, nil
}

func (f Fault) check(c Config) error {
	switch {
	case f.Node >= len(c.Nodes):
		return fmt.Errorf("%s %d@%gs: there are %d nodes", f.Kind, f.Node, f.At, len(c.Nodes))
	case c.Nodes[f.Node].Process == nil:
		return fmt.Errorf("%s %d@%gs: the node is not ours", f.Kind, f.Node, f.At)
	case f.At >= c.Seconds || f.At < -c.Warmup.Seconds():
		return fmt.Errorf("%s %d@%gs: the run has %g seconds", f.Kind, f.Node, f.At, c.Seconds)
	}
	return nil
}

// strike waits for the time of the fault, and causes it.
func (f Fault) strike(ctx context.Context, start time.Time, n Node) error {
	if pace.Sleep(ctx, time.Until(start.Add(seconds(f.At)))) != nil {
		return nil
	}
	var err error
	if f.Kind == "kill" {
		err = n.Process.Kill()
	} else {
		err = n.Process.Stop()
	}
	if err != nil {
		return fmt.Errorf("%s node %d: %w", f.Kind, f.Node, err)
	}
	return nil
}

func seconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }
