package proof

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"abad/api"
)

// ErrUnfinished says that a range ends after the block of its proof: the topic has fewer entries than To, or the block
// is older than Until. Entries of the range may still come, so nothing can prove it complete yet.
var ErrUnfinished = errors.New("the range has not ended")

// Range is a part of a topic. It begins with From or Since, and ends with To or Until. A zero field sets no bound, so
// the zero Range is the whole topic. In JSON, the times are Unix milliseconds.
type Range struct {
	From, To     uint64    // the numbers of its first and its last entry
	Since, Until time.Time // it has the entries from Since up to, but excluding, Until
}

// maxTime is the last millisecond of the year 9999, where the dates of some languages end.
const maxTime = 253402300799999

// bounds is a [Range] in the units of records.
type bounds struct {
	From  uint64 `json:"from,omitempty"`
	To    uint64 `json:"to,omitempty"`
	Since uint64 `json:"since,omitempty"`
	Until uint64 `json:"until,omitempty"`
}

func (r Range) bounds() bounds { return bounds{r.From, r.To, toMillis(r.Since), toMillis(r.Until)} }

// toMillis rounds up, which keeps the same blocks on each side of the time.
func toMillis(t time.Time) uint64 {
	if t.IsZero() {
		return 0
	}
	return uint64(max(1, t.Add(time.Millisecond-1).UnixMilli()))
}

func fromMillis(ms uint64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(int64(ms)).UTC()
}

// IsZero reports whether the range has no bounds.
func (r Range) IsZero() bool { return r.bounds() == bounds{} }

// Check returns what is wrong with a range, or nil.
func (r Range) Check() error { return r.bounds().check() }

func (b bounds) check() error {
	switch {
	case max(b.From, b.To) > maxExact || max(b.Since, b.Until) > maxTime:
		return errors.New("a bound of the range is too large")
	case b.From > 0 && b.Since > 0 || b.To > 0 && b.Until > 0:
		return errors.New("a range begins with either from or since, and ends with either to or until")
	case b.To > 0 && b.To < b.From || b.Until > 0 && b.Until <= b.Since:
		return errors.New("the range ends before it begins")
	}
	return nil
}

// String returns the bounds, like "from entry 2 to entry 4".
func (r Range) String() string {
	var words []string
	if r.From > 0 {
		words = append(words, fmt.Sprint("from entry ", r.From))
	}
	if !r.Since.IsZero() {
		words = append(words, "since "+timeText(toMillis(r.Since)))
	}
	if r.To > 0 {
		words = append(words, fmt.Sprint("to entry ", r.To))
	}
	if !r.Until.IsZero() {
		words = append(words, "until "+timeText(toMillis(r.Until)))
	}
	return cmp.Or(strings.Join(words, " "), "without bounds")
}

func timeText(ms uint64) string { return time.UnixMilli(int64(ms)).UTC().Format(time.RFC3339Nano) }

// MarshalJSON implements [json.Marshaler].
func (r Range) MarshalJSON() ([]byte, error) { return json.Marshal(r.bounds()) }

// UnmarshalJSON implements [json.Unmarshaler]. It refuses what [Range.Check] refuses.
func (r *Range) UnmarshalJSON(data []byte) error {
	var b bounds
	if err := json.Unmarshal(data, &b); err != nil {
		return err
	}
	if err := b.check(); err != nil {
		return err
	}
	*r = Range{b.From, b.To, fromMillis(b.Since), fromMillis(b.Until)}
	return nil
}

// below reports whether an entry or a change comes before the range.
func (b bounds) below(e api.TopicEntry) bool { return e.Number < b.From || e.Time < b.Since }

// beyond reports whether it comes after the range. A change has the number of the entry before it.
func (b bounds) beyond(e api.TopicEntry) bool {
	return b.Until > 0 && e.Time >= b.Until || b.To > 0 && (e.Number > b.To || e.Change && e.Number == b.To)
}

// closedBy reports whether no later item of the same list can be in the range.
func (b bounds) closedBy(e api.TopicEntry, changes bool) bool {
	return b.beyond(e) || !changes && b.To > 0 && e.Number == b.To
}

// endedBy returns an [ErrUnfinished] unless the range has ended by a block with this time, after which the topic has
// count entries.
func (b bounds) endedBy(count, blockTime uint64) error {
	if count < b.To {
		return fmt.Errorf("%w: the topic has only %d entries", ErrUnfinished, count)
	} else if blockTime < b.Until {
		return fmt.Errorf("%w: the last block is of %s, so entries before %s may follow", ErrUnfinished, timeText(blockTime), timeText(b.Until))
	}
	return nil
}

// Page is a page of the proof of a topic, as abad proof --topic prints it.
type Page struct {
	// Range is what the proof claims to have completely. It counts only on the first page.
	Range Range `json:"range,omitzero"`
	api.TopicPage
}
