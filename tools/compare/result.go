package main

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"
)

// sample is the fate of one value. Times count from the end of the warm-up.
type sample struct {
	due      time.Duration
	done     time.Duration // its receipt, or the end of the run
	answered bool
}

func (s sample) latency() float64 { return milliseconds(s.done - s.due) }

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// result is what one run showed.
type result struct {
	p50, p99, pause float64 // ms
	answered        float64 // percent
	rate            float64 // receipts a second

	samples []sample // without the warm-up
	faults  []time.Duration
}

func (r result) String() string {
	return fmt.Sprintf("p50 %.1f ms, p99 %.1f ms, longest pause %.0f ms, %.1f %% answered, %.0f values/s", r.p50, r.p99, r.pause, r.answered, r.rate)
}

func summarize(samples []sample, length time.Duration) (r result) {
	var latencies []float64
	for _, s := range samples {
		if s.answered && s.done >= 0 && s.done < length {
			r.rate++
		}
		if s.done >= 0 { // also what has waited since the warm-up
			r.samples, latencies = append(r.samples, s), append(latencies, s.latency())
			if s.answered {
				r.answered++
			}
		}
	}
	if len(latencies) == 0 {
		return r
	}
	slices.Sort(latencies)
	rank := func(share float64) float64 { return latencies[int(math.Ceil(share*float64(len(latencies))))-1] }
	r.p50, r.p99, r.pause = rank(0.5), rank(0.99), milliseconds(longestPause(samples))
	r.rate /= length.Seconds()
	r.answered *= 100 / float64(len(latencies))
	return r
}

// longestPause is the longest time after the warm-up in which a value waited and no receipt came.
func longestPause(samples []sample) (longest time.Duration) {
	samples = slices.SortedFunc(slices.Values(samples), func(a, b sample) int { return cmp.Compare(a.done, b.done) })
	oldest := time.Duration(math.MaxInt64) // of the values that wait
	for i, s := range slices.Backward(samples) {
		oldest = min(oldest, s.due)
		since := max(oldest, 0)
		if i > 0 {
			since = max(since, samples[i-1].done)
		}
		longest = max(longest, s.done-since)
	}
	return longest
}

func median(rounds []result, of func(result) float64) float64 {
	var all []float64
	for _, r := range rounds {
		all = append(all, of(r))
	}
	slices.Sort(all)
	return (all[(len(all)-1)/2] + all[len(all)/2]) / 2
}
