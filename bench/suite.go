package bench

import (
	"bytes"
	"fmt"
	"strings"
	"time"

	"abad/internal/netem"
)

// Scenario is a run on its own cluster.
type Scenario struct {
	Name     string // also the name of its file
	What     string // description for the table
	Target   string // target for the table; can be empty
	Nodes    int
	Size     int
	Rate     float64 // 0: as many as possible
	Seconds  float64
	Warmup   time.Duration
	Clients  int
	Requests bool // one value a request
	Bulk     int  // see [Config]
	HTTP2    int  // see [Config]
	Sealed   bool // each run comes twice: with plain values, and with sealed ones
	Topics   bool // each run comes twice: with plain values, and with signed entries

	RandomIDs bool // see [Config]
	Alone     bool // one value at a time
	Idle      bool // no values at all
	Ceiling   bool // also measure the ceiling, before and after the run
	Retain    int  // number of blocks whose payload the nodes keep; 0: all
	Faults    []Fault
	Moving    MovingFault
	Network   netem.Network
	Delay     time.Duration // the delay of Network, if all links have the same
	// Figure returns the result for the table.
	Figure func(Result) string
}

// faultAfter is the part of a run after which the fault happens.
const faultAfter = 0.4

// Suite returns the scenarios for the targets of the project. The short suite takes
// about a minute, with shorter runs and fewer of them.
func Suite(full bool) []Scenario {
	long := 4.0
	if full {
		long = 30
	}
	delayed := func(s Scenario) Scenario {
		s.Delay = 50 * time.Millisecond
		s.Network = netem.Uniform(s.Nodes, s.Delay)
		return s
	}
	fault := func(kind string, node int) []Fault {
		return []Fault{{Kind: kind, Node: node, At: faultAfter * 2 * long}}
	}
	base := Scenario{Nodes: 4, Size: 250, Seconds: long, Warmup: time.Second}
	with := func(change func(*Scenario)) Scenario {
		s := base
		change(&s)
		return s
	}
	list := []Scenario{
		with(func(s *Scenario) {
			s.Name, s.What, s.Target = "saturation", "saturation, n=4, 250 B: of the ceiling", "0.5"
			s.Ceiling, s.Figure = true, wireRatio
		}),
		with(func(s *Scenario) {
			s.Name, s.What, s.Target = "killed", "the same, one of four killed: of the three-node ceiling", "0.5"
			s.Ceiling, s.Seconds, s.Faults = true, 2*long, fault("kill", 3)
			s.Figure = func(r Result) string {
				return fmt.Sprintf("%.3f (%.1f of %.1f MB/s)", r.AfterWire, r.After, r.AfterCeiling)
			}
		}),
		with(func(s *Scenario) {
			s.Name, s.What = "requests", "one value a request, 1,000 clients: p50, CPU per value"
			s.Requests, s.Figure = true, perRequest
		}),
		with(func(s *Scenario) {
			s.Name, s.What, s.Target = "rate5000", "p50 / p99 at 5,000 values/s, n=4", "8 / 40 ms"
			s.Rate, s.Figure = 5000, latencies
		}),
		delayed(with(func(s *Scenario) {
			s.Name, s.What, s.Target = "delay50-loaded", "50 ms one way, 1,000 values/s: p50 in delays", "3.6"
			s.Rate, s.Warmup, s.Figure = 1000, 2*time.Second, inDelays
		})),
		delayed(with(func(s *Scenario) {
			s.Name, s.What, s.Target = "delay50-alone", "50 ms one way, one value on an idle cluster: p50 in delays", "4.6"
			s.Alone, s.Figure = true, inDelays
		})),
		delayed(with(func(s *Scenario) {
			s.Name, s.What, s.Target = "delay50-dead", "50 ms one way, one node dead: p50 in delays", "5"
			s.Rate, s.Warmup, s.Figure = 1000, 5*time.Second, inDelays
			s.Faults = []Fault{{Kind: "kill", Node: 3, At: -4}}
		})),
		with(func(s *Scenario) {
			s.Name, s.What, s.Target = "stopped", "one node stopped (SIGSTOP): throughput of before", "0.7"
			s.Seconds, s.Faults = 2*long, fault("stop", 3)
			s.Figure = func(r Result) string {
				return fmt.Sprintf("%.2f, %d values without an answer", r.AfterRatio, r.Missing)
			}
		}),
		with(func(s *Scenario) {
			s.Name, s.What, s.Target = "idle", "idle, n=4: of a core / bytes per second and link", "1 % / 1000"
			s.Idle = true
			s.Figure = func(r Result) string { return fmt.Sprintf("%.2f %% / %.0f", 100*r.CPU, r.LinkBytes) }
		}),
	}
	if !full {
		return list
	}
	list = append(list, with(func(s *Scenario) {
		s.Name, s.What, s.Target = "far", "one node 300 ms away: MB/s, to compare with saturation", "0.7 of it"
		s.Network = netem.Uniform(4, 0)
		for i := range 3 {
			s.Network.Delay[i][3], s.Network.Delay[3][i] = 300, 300
		}
		s.Figure = func(r Result) string {
			return fmt.Sprintf("%.1f, %d values without an answer", r.Payload, r.Missing)
		}
	}), with(func(s *Scenario) {
		s.Name, s.What = "http2", "one value a request, 1,000 clients on one connection of HTTP/2 to each node: p50, CPU per value"
		s.Requests, s.HTTP2, s.Figure = true, 1, perRequest
	}), with(func(s *Scenario) {
		s.Name, s.What, s.Target = "bulk", "100 values a request, as JSON Lines: p50, CPU per value", "5 times the values/s of one a request"
		s.Requests, s.Bulk, s.Figure = true, 100, perRequest
	}), with(func(s *Scenario) {
		s.Name, s.What = "regions", "ten regions of a public cloud, 1,000 values/s: p50 / p99"
		s.Nodes, s.Rate, s.Network, s.Warmup, s.Figure = 10, 1000, netem.Regions().Network(10), 3*time.Second, latencies
	}), with(func(s *Scenario) {
		s.Name, s.What, s.Target = "five-minutes", "saturation for five minutes: RSS per node, mean / most", "flat, < 400 MB"
		s.Seconds, s.Retain = 300, 512 // everything would be 100 GB
		s.Figure = func(r Result) string { return fmt.Sprintf("%.0f / %.0f MB", r.RSSMean, r.RSS) }
	}))
	for _, mb := range []float64{2, 10} {
		list = append(list, with(func(s *Scenario) {
			s.Name, s.What = fmt.Sprintf("links%g", mb), fmt.Sprintf("saturation, links of %g MB/s: of the ceiling", mb)
			s.Ceiling, s.Warmup, s.Network.Bandwidth, s.Figure = true, 5*time.Second, mb, wireRatio
		}))
	}
	for _, n := range []int{7, 16, 32} {
		list = append(list, with(func(s *Scenario) {
			s.Name, s.What = fmt.Sprintf("nodes%d", n), fmt.Sprintf("n=%d on one machine: values/s, CPU per value and node", n)
			s.Nodes, s.Clients, s.Warmup = n, 2*n, 5*time.Second
			s.Figure = func(r Result) string {
				return fmt.Sprintf("%.0f values/s, %.1f µs", r.Values, r.CPUPerReceiver/1000)
			}
		}))
	}
	return list
}

func wireRatio(r Result) string {
	return fmt.Sprintf("%.3f (%.1f of %.1f MB/s)", r.Ratio, r.Payload, r.Ceiling)
}

func latencies(r Result) string { return fmt.Sprintf("%.1f / %.1f ms", r.P50, r.P99) }

func perRequest(r Result) string { return fmt.Sprintf("%.1f ms, %.0f µs", r.P50, r.CPUPerValue/1000) }

func inDelays(r Result) string { return fmt.Sprintf("%.2f", r.P50D) }

// Row is a row of the table.
type Row struct {
	Scenario Scenario
	Result   Result
}

// Table returns the rows as a Markdown table.
func Table(rows []Row, machine string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Measured %s.\n\n", machine)
	b.WriteString("| what | target | measured | values/s | MB/s | sent per payload byte | coins | RSS, MB |\n|---|---|---|---|---|---|---|---|\n")
	for _, row := range rows {
		r := row.Result
		fmt.Fprintf(&b, "| %s | %s | %s | %.0f | %.2f | %.3f | %d | %.0f |\n", row.Scenario.What, row.Scenario.Target,
			row.Scenario.Figure(r), r.Values, r.Payload, r.Sent, r.Coins, r.RSS)
	}
	return b.String()
}

// The page has the table between these lines.
const (
	tableBegin = "<!-- bench: begin -->\n"
	tableEnd   = "<!-- bench: end -->\n"
)

// Rewrite replaces the table in a page.
func Rewrite(page []byte, table string) ([]byte, error) {
	begin, end := bytes.Index(page, []byte(tableBegin)), bytes.Index(page, []byte(tableEnd))
	if begin < 0 || end < begin {
		return nil, fmt.Errorf("the page has no lines %q and %q", strings.TrimSpace(tableBegin), strings.TrimSpace(tableEnd))
	}
	out := append([]byte(nil), page[:begin+len(tableBegin)]...)
	return append(append(out, table...), page[end:]...), nil
}
