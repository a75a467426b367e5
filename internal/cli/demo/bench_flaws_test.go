package demo

import (
	"strings"
	"testing"
	"time"

	"abad/bench"
	"abad/internal/lab"
)

// steadyRun is a run in which nothing changes. A rate of 0 is saturation.
func steadyRun(seconds, rate, values, p50, blocks float64) bench.Result {
	r := bench.Result{Seconds: seconds, Rate: rate, Values: values, P50: p50, Blocks: blocks}
	for i := range int(10 * seconds) {
		r.Timeline = append(r.Timeline, bench.Moment{Second: (float64(i) + 0.5) / 10, Rate: values, P50: p50})
	}
	return r
}

func TestFlawsOfRuns(t *testing.T) {
	usual := func(change func(*bench.Result)) bench.Result {
		r := steadyRun(10, 200, 200, 180, 6)
		change(&r)
		return r
	}
	over := func(rate float64, change func(*bench.Moment)) bench.Result {
		return usual(func(r *bench.Result) {
			r.Rate = rate
			for i := range r.Timeline {
				change(&r.Timeline[i])
			}
		})
	}
	rising := func(m *bench.Moment) { m.P50 += 200 * m.Second }
	killed := over(200, rising)
	killed.Faults = []bench.Fault{{Kind: "kill", At: 7}}
	for name, c := range map[string]struct {
		bench.Scenario
		r    bench.Result
		want string // "": sound
	}{
		"the suite's saturation": {r: steadyRun(4, 0, 62_200, 1050, 5)},
		"slow links":             {r: steadyRun(10, 0, 19_600, 3340, 2)},
		"32 nodes":               {r: steadyRun(10, 200, 190, 2632, 0.6)},
		"10 values/s for 5 s":    {r: steadyRun(5, 10, 9.8, 10, 10)},
		"the suite's lone value": {Scenario: bench.Scenario{Alone: true}, r: steadyRun(4, 0, 3, 223, 3)},
		"idle":                   {Scenario: bench.Scenario{Idle: true}, r: steadyRun(1, 0, 0, 0, 0)},
		"no statistics":          {r: steadyRun(10, 200, 200, 180, 0)},
		"five blocks":            {r: steadyRun(10, 0, 9000, 2000, 0.5)},
		"a fault":                {r: killed},
		"a drift":                {r: over(200, func(m *bench.Moment) { m.P50 += 30 * m.Second })},
		"a late stall": {r: over(200, func(m *bench.Moment) {
			if m.Second > 7 {
				m.P50 = 2000
			}
		})},

		"idle for a moment": {bench.Scenario{Idle: true}, steadyRun(0.9, 0, 0, 0, 0), "too short: 0.9 s cannot show"},
		"few lone values":   {bench.Scenario{Alone: true}, steadyRun(3, 0, 3, 223, 3), "a median needs at least 10 values, and it had 9"},
		"49 values":         {r: steadyRun(7, 7, 7, 10, 7), want: "a p99 needs at least 50 values, and it had 49; measure for longer, such as --seconds 15"},
		"no receipt":        {r: steadyRun(10, 0, 0, 0, 0), want: "no receipt arrived"},
		"refused":           {r: usual(func(r *bench.Result) { r.Values, r.Refused = 1, 1990 }), want: "refused so many"},
		"unanswered":        {r: usual(func(r *bench.Result) { r.Values, r.Missing = 50, 1500 }), want: "most values never got a receipt"},
		"a busy machine":    {r: steadyRun(3, 0, 9000, 7000, 2), want: "3 s is less than 2 times the median latency of 7s; measure for longer, such as --seconds 70"},
		"few latencies":     {r: steadyRun(0.5, 200, 200, 180, 10), want: "less than 3 times the median latency"},
		"slow to open":      {r: usual(func(r *bench.Result) { r.Read = &bench.Reading{P50: 6000} }), want: "median latency of 6s"},
		"four blocks":       {r: steadyRun(10, 0, 9000, 2000, 0.4), want: "fewer than 5 blocks"},
		"a late fault":      {r: usual(func(r *bench.Result) { r.Faults = []bench.Fault{{At: 1}, {At: 7.5}} }), want: "3 s after the last one"},
		"overload":          {r: over(200, rising), want: "queues were still filling"},
		"a cold start":      {r: over(0, func(m *bench.Moment) { m.Rate *= m.Second }), want: "raise --warmup"},
	} {
		f := flawOf(c.Scenario, c.r)
		if got := f.cause + "; " + f.remedy; (f == flaw{}) != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestFlawsOfAttacks(t *testing.T) {
	sound, short := lab.Phase{Result: steadyRun(3, 10, 10, 200, 5)}, lab.Phase{Result: steadyRun(3, 10, 10, 1500, 1)}
	if f := flawOfAttack(lab.Attacked{Before: sound, During: sound}); f != (flaw{}) {
		t.Error(f)
	}
	if f := flawOfAttack(lab.Attacked{Before: sound, During: short}); !strings.Contains(f.cause, "too short") {
		t.Error(f)
	}
}

func TestBenchSaysWhatStaysInTheLog(t *testing.T) {
	for want, b := range map[string]lab.Bench{
		"about 3600 random values of 250 bytes":                              {Rates: []float64{100, 200}},
		"about 1200 random values of 250 bytes":                              {Rates: []float64{50}, Scenario: bench.Scenario{Sealed: true}},
		"about 4800 random values of 250 bytes, and new topics under bench/": {Rates: []float64{200}, Scenario: bench.Scenario{Topics: true}},
		"random values at full speed for 24 s, possibly gigabytes":           {Rates: []float64{0, 100}},
		"random values of 250 bytes, one at a time for 12 s":                 {Rates: []float64{0}, Scenario: bench.Scenario{Alone: true}},
	} {
		b.Scenario.Size, b.Scenario.Warmup, b.Scenario.Seconds = 250, 2*time.Second, 10
		if got := leftInLog(b); !strings.HasSuffix(got, "stays there: "+want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
	if got := benchTarget(lab.Bench{URLs: []string{"https://ann:secret@a.example"}}); strings.Contains(got, "secret") {
		t.Error(got)
	}
}
