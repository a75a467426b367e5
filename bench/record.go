package bench

import (
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// Latencies are recorded from 1 µs to 1 h, with three digits for the whole run and two
// for each part of the timeline.
const (
	longest      = int64(time.Hour / time.Microsecond)
	digits       = 3
	digitsInSlot = 2
)

// record has the measurements of a run. All clients write to it.
type record struct {
	start time.Time // start of the measurement
	end   time.Time
	slot  time.Duration // length of a part of the timeline

	mu      sync.Mutex
	latency *hdrhistogram.Histogram
	slots   []*hdrhistogram.Histogram // latencies for each part of the timeline, by the time of the answer
	// values counts the answers that arrived during the measurement. meant counts the
	// values that were planned for that time, and missing those of them without an
	// answer.
	values, meant, missing, refused int
	last                            time.Time     // of the last answer, and not before start
	pause                           time.Duration // the longest between two answers
}

func newRecord(start time.Time, length time.Duration) *record {
	r := &record{start: start, last: start, end: start.Add(length), slot: slotLength(length), latency: histogram(digits)}
	r.slots = make([]*hdrhistogram.Histogram, int(length/r.slot)+1)
	return r
}

func histogram(digits int) *hdrhistogram.Histogram { return hdrhistogram.New(1, longest, digits) }

// slotLength divides a run into about a hundred parts of at least 100 ms.
func slotLength(length time.Duration) time.Duration {
	return max(100*time.Millisecond, (length / 100).Round(100*time.Millisecond))
}

// answered records an answer that arrived now, to a value that was planned for the time
// meant. It counts for the throughput if now is within the measurement, and for the
// latency if meant is.
func (r *record) answered(meant, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.pauseUntil(now)
	if now.After(r.last) {
		r.last = now
	}
	if !now.Before(r.start) && now.Before(r.end) {
		r.values++
		i := int(now.Sub(r.start) / r.slot)
		if r.slots[i] == nil {
			r.slots[i] = histogram(digitsInSlot)
		}
		r.slots[i].RecordValue(micros(now.Sub(meant)))
	}
	if r.within(meant) {
		r.meant++
		r.latency.RecordValue(micros(now.Sub(meant)))
	}
}

// unanswered records a value that has no answer at the end. Its latency is at least the
// time until now. To leave it out would make the result too good.
func (r *record) unanswered(meant, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.within(meant) {
		r.meant++
		r.missing++
		r.pauseUntil(now)
		r.latency.RecordValue(micros(now.Sub(meant)))
	}
}

// pauseUntil records that no answer has come since the last one. A pause that begins during the measurement counts
// in full.
func (r *record) pauseUntil(now time.Time) {
	if r.last.Before(r.end) {
		r.pause = max(r.pause, now.Sub(r.last))
	}
}

func (r *record) within(meant time.Time) bool {
	return !meant.Before(r.start) && meant.Before(r.end)
}

func micros(d time.Duration) int64 { return min(max(d.Microseconds(), 1), longest) }

// refuse records a value that a node has refused.
func (r *record) refuse() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.refused++
}

// Moment is a part of the timeline.
type Moment struct {
	Second float64 `json:"second"` // middle of the part, in seconds after the start of the measurement
	Rate   float64 `json:"values_per_s"`
	P50    float64 `json:"p50_ms"`
	P99    float64 `json:"p99_ms"`
}

// timeline returns all complete parts.
func (r *record) timeline() []Moment {
	var list []Moment
	for i, slot := range r.slots[:int(r.end.Sub(r.start)/r.slot)] {
		m := Moment{Second: (float64(i) + 0.5) * r.slot.Seconds()}
		if slot != nil {
			m.Rate = float64(slot.TotalCount()) / r.slot.Seconds()
			m.P50, m.P99 = quantile(slot, 50), quantile(slot, 99)
		}
		list = append(list, m)
	}
	return list
}

// quantile returns a quantile in milliseconds.
func quantile(h *hdrhistogram.Histogram, percent float64) float64 {
	return float64(h.ValueAtQuantile(percent)) / 1000
}
