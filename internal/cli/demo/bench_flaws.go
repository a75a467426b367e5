package demo

import (
	"fmt"
	"math"
	"slices"

	"github.com/urfave/cli/v2"

	"abad/bench"
	"abad/internal/lab"
	"abad/internal/monitor/survey"
)

// The least that a run needs for its figures to mean anything. Below these limits they are wrong, and not just noisy.
const (
	valuesForMedian = 10
	valuesForP99    = 50 // with fewer, 99% of the values rounds to all of them
	leastBlocks     = 5  // receipts come a block at a time, so with fewer, one more changes the throughput by over a fifth
	// A run must last several median latencies. Without a rate, latency is the time to drain the queues, which must turn over twice.
	latenciesWithRate    = 3
	latenciesWithoutRate = 2
	secondsAfterFault    = 3 // the figure after a fault leaves out the first two
	idleSeconds          = 1 // processor time is counted in ticks of 10 ms, and an idle node uses about one a second
)

// flaw is why the figures of a run mean nothing, and what to do about it. The zero value is a sound run.
type flaw struct{ cause, remedy string }

// tooShort is the flaw of a run that needs at least so many seconds.
func tooShort(r bench.Result, seconds float64, format string, args ...any) flaw {
	return flaw{
		"the run was too short: " + fmt.Sprintf(format, args...),
		fmt.Sprintf("measure for longer, such as --seconds %.0f", math.Ceil(max(seconds, 2*r.Seconds))),
	}
}

// flawOf returns the most basic flaw of a run.
func flawOf(s bench.Scenario, r bench.Result) flaw {
	if s.Idle {
		if r.Seconds < idleSeconds {
			return tooShort(r, 10, "%.3g s cannot show what an idle cluster uses", r.Seconds)
		}
		return flaw{}
	}
	if f := flawOfCount(r, s.Alone); f != (flaw{}) {
		return f
	}
	// Overload comes before length, because a longer run would not help.
	if f := flawOfTrend(r); f != (flaw{}) {
		return f
	}
	if f := flawOfLength(r); f != (flaw{}) {
		return f
	}
	if blocks := r.Blocks * r.Seconds; blocks > 0 && math.Round(blocks) < leastBlocks { // 0: the nodes do not say
		return tooShort(r, 4*leastBlocks/r.Blocks, "it covers fewer than %d blocks", leastBlocks)
	}
	if len(r.Faults) > 0 && r.Faults[0].At > 0 {
		last := 0.0
		for _, f := range r.Faults {
			last = max(last, f.At)
		}
		if r.Seconds < last+secondsAfterFault {
			return tooShort(r, last+2*secondsAfterFault, "the figure after a fault needs %d s after the last one", secondsAfterFault)
		}
	}
	return flaw{}
}

// flawOfCount checks that there were enough values. If the median is all that matters, a few will do.
func flawOfCount(r bench.Result, medianOnly bool) flaw {
	receipts := math.Round(r.Values * r.Seconds)
	values := receipts
	if r.Rate > 0 && r.Refused == 0 {
		values = math.Round(r.Rate * r.Seconds) // a late receipt has a latency too
	}
	least, figure := float64(valuesForP99), "p99"
	if medianOnly {
		least, figure = valuesForMedian, "median"
	}
	switch {
	case receipts == 0:
		return flaw{
			"no receipt arrived during the measurement, so the run was too short or the cluster was stalled",
			"raise --seconds or lower the load, and check that enough nodes are up",
		}
	case r.Refused > 0 && values < least:
		return flaw{"the nodes refused so many values that too few were measured", "lower the load, or raise the client's quota"}
	case values < least:
		return tooShort(r, 2*least*r.Seconds/max(values, 1), "a %s needs at least %.0f values, and it had %.0f", figure, least, values)
	case float64(r.Missing) > receipts:
		return flaw{
			"most values never got a receipt, so the latencies only show how long the benchmark waited",
			"lower the load, and check that enough nodes are up",
		}
	}
	return flaw{}
}

// flawOfLength compares the length of a run with its latency.
func flawOfLength(r bench.Result) flaw {
	p50, least := r.P50, float64(latenciesWithoutRate)
	if r.Read != nil {
		p50 = max(p50, r.Read.P50)
	}
	if r.Rate > 0 {
		least = latenciesWithRate
	}
	if 1000*r.Seconds >= least*p50 {
		return flaw{}
	}
	f := tooShort(r, 10*p50/1000, "%.3g s is less than %.0f times the median latency of %s", r.Seconds, least, survey.Milliseconds(p50))
	if r.Rate > 0 {
		f.remedy += "; if the latency grows with the run, lower --rate"
	}
	return f
}

// flawOfTrend looks for a run that never reached a steady state, by comparing its thirds.
func flawOfTrend(r bench.Result) flaw {
	n := len(r.Timeline) / 3
	if n < 2 || len(r.Faults) > 0 || r.Moving != (bench.MovingFault{}) { // faults are meant to change things
		return flaw{}
	}
	var rate, p50 [3]float64
	for i := range 3 {
		var latencies []float64
		for _, m := range r.Timeline[len(r.Timeline)*i/3:][:n] {
			if rate[i] += m.Rate / float64(n); m.Rate > 0 {
				latencies = append(latencies, m.P50)
			}
		}
		if slices.Sort(latencies); len(latencies) > 0 {
			p50[i] = latencies[len(latencies)/2]
		}
	}
	// Latency that gains 100 ms a second means that a tenth of the load goes into queues. A single stall is no trend.
	const leastGain = 100
	rise, between := p50[2]-p50[0], r.Seconds*2/3
	steady := min(p50[1]-p50[0], p50[2]-p50[1]) > rise/5
	switch {
	case r.Rate > 0 && p50[0] > 0 && steady && rise > max(p50[0]/2, leastGain*max(between, 1)):
		return flaw{
			fmt.Sprintf("queues were still filling: the median latency rose from %s to %s, so it depends on the length of the run",
				survey.Milliseconds(p50[0]), survey.Milliseconds(p50[2])),
			"lower --rate until the cluster keeps up",
		}
	case rate[0] < min(rate[1], rate[2])/2 && (r.Rate == 0 || rate[0] < r.Rate/2):
		return flaw{
			fmt.Sprintf("throughput had not settled: it rose from %.0f to %.0f values/s during the measurement", rate[0], rate[2]),
			"raise --warmup, or use an idle machine",
		}
	}
	return flaw{}
}

// warnOfFlaws says which runs of a benchmark mean nothing.
func warnOfFlaws(c *cli.Context, s bench.Scenario, results []bench.Result) {
	for _, r := range results {
		f, run := flawOf(s, r), ""
		switch {
		case f == flaw{}:
			continue
		case c.IsSet("suite"): // it ignores the flags that a remedy names
			run, f.remedy = s.Name+": ", "use an idle machine, or measure this load for longer with --seconds and --warmup in place of --suite"
		case r.Sealed:
			run = fmt.Sprintf("sealed values%s: ", atRate(r))
		case r.Topics:
			run = fmt.Sprintf("topics%s: ", atRate(r))
		case len(results) > 1:
			run = fmt.Sprintf("plain values%s: ", atRate(r))
		}
		f.warn(c, run)
	}
}

func atRate(r bench.Result) string {
	if r.Rate == 0 {
		return ""
	}
	return fmt.Sprintf(" at %g/s", r.Rate)
}

// flawOfAttack judges only the medians. Growing queues during an attack are a finding.
func flawOfAttack(a lab.Attacked) flaw {
	for _, phase := range []lab.Phase{a.Before, a.During} {
		for _, f := range []flaw{flawOfCount(phase.Result, true), flawOfLength(phase.Result)} {
			if f != (flaw{}) {
				return f
			}
		}
	}
	return flaw{}
}

func (f flaw) warn(c *cli.Context, run string) {
	if f != (flaw{}) {
		fmt.Fprintf(c.App.ErrWriter, "abad: warning: %s%s\nabad: hint: %s\n", run, f.cause, f.remedy)
	}
}
