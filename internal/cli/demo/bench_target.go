package demo

import (
	"fmt"
	"math"
	"os"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/internal/base/text"
	"abad/internal/cli/connect"
	"abad/internal/lab"
)

// The target and the warnings go to standard error, before any load, so that they appear with --json too.

// benchTarget describes the cluster that a benchmark loads.
func benchTarget(b lab.Bench) string {
	if b.URLs == nil {
		return "a temporary cluster on this machine"
	}
	var urls []string
	for _, url := range b.URLs {
		urls = append(urls, text.Printable(text.HideInURL(url)))
	}
	return "the running cluster at " + strings.Join(urls, ", ")
}

// announceTarget names the target of a plain abad bench, and warns of what a run leaves in a live log.
func announceTarget(c *cli.Context, b lab.Bench) {
	if b.URLs == nil {
		announceTemporary(c, "")
		return
	}
	fmt.Fprintf(c.App.ErrWriter, "abad: target: %s\n", benchTarget(b))
	if !b.Scenario.Idle {
		fmt.Fprintf(c.App.ErrWriter, "abad: warning: %s\n", leftInLog(b))
		fmt.Fprintln(c.App.ErrWriter, "abad: hint: press Ctrl-C to stop; without --cluster, abad bench uses a temporary cluster")
	}
}

// announceTemporary names the target of a benchmark that starts its own nodes.
func announceTemporary(c *cli.Context, detail string) {
	fmt.Fprintf(c.App.ErrWriter, "abad: target: %s%s\n", benchTarget(lab.Bench{}), detail)
	if c.IsSet("cluster") { // releases have accepted it, so it cannot be an error
		fmt.Fprintln(c.App.ErrWriter, "abad: warning: --cluster is ignored: a suite starts its own clusters")
	}
	for _, name := range []string{"ABAD_API", connect.ClusterVariable} {
		if os.Getenv(name) != "" {
			fmt.Fprintf(c.App.ErrWriter, "abad: hint: %s is ignored: only abad bench --cluster loads a running cluster\n", name)
		}
	}
}

// leftInLog says what a benchmark adds to the log, warm-up included.
func leftInLog(b lab.Bench) string {
	s := b.Scenario
	seconds := s.Warmup.Seconds() + s.Seconds
	if s.Sealed || s.Topics {
		seconds *= 2 // each rate runs with plain values first
	}
	values, unlimited := 0.0, false
	for _, rate := range b.Rates {
		values, unlimited = values+math.Ceil(rate*seconds), unlimited || rate == 0
	}
	seconds *= float64(len(b.Rates))
	amount := fmt.Sprintf("about %.0f random values of %d bytes", values, s.Size)
	if s.Alone {
		amount = fmt.Sprintf("random values of %d bytes, one at a time for %g s", s.Size, seconds)
	} else if unlimited {
		amount = fmt.Sprintf("random values at full speed for %g s, possibly gigabytes", seconds)
	}
	warning := "this run writes to a live log, and what it writes stays there: " + amount
	if s.Topics {
		warning += ", and new topics under bench/"
	}
	return warning
}
