package data

import (
	"context"
	"fmt"
	"io"
	"time"

	"abad/api"
	"abad/client"
	"abad/topic"
)

const (
	// The log is readable while topics are not. So a request for receipts gets receiptsWait, and after a failure
	// the next one is due in receiptsPause.
	receiptsWait, receiptsPause = 5 * time.Second, 30 * time.Second
	// ignored stands for the outcome of an entry that has none.
	ignored api.Outcome = "ignored"
)

// refusalNote ends the line of an entry that does not count.
func refusalNote(why api.Outcome) string {
	switch why {
	case "":
		return ""
	case api.EntryNotAllowed:
		return " (refused: not allowed)"
	case api.EntryConditionFailed:
		return " (refused: condition failed)"
	case ignored:
		return " (ignored: repeated or invalid)"
	}
	return " (refused: for a reason that this release does not know)"
}

// refusals finds the signed entries that do not count, for a reader that goes forward in the plain log.
type refusals struct {
	node   *client.Client
	errs   io.Writer
	known  api.TopicReceipts
	failed time.Time // zero after a success
}

// of returns why a value does not count in its topic. It returns "" if it does, if it is no entry, or after a warning.
func (r *refusals) of(ctx context.Context, e api.Entry) api.Outcome {
	at := e.Position()
	if !topic.Is(e.Value) {
		return ""
	} else if _, err := topic.Parse(e.Value); err != nil || !r.known.Reaches(at) && !r.fetch(ctx, at) {
		return ""
	}
	for _, receipt := range r.known.Receipts {
		if receipt.Position() == at && receipt.Outcome.Counts() {
			return ""
		} else if receipt.Position() == at {
			return receipt.Outcome
		}
	}
	return ignored
}

func (r *refusals) fetch(ctx context.Context, from api.Position) bool {
	if time.Since(r.failed) < receiptsPause {
		return false
	}
	brief, cancel := context.WithTimeout(ctx, receiptsWait)
	defer cancel()
	found, err := r.node.TopicReceipts(brief, from)
	if err == nil {
		r.known, r.failed = found, time.Time{}
		return true
	}
	if r.failed.IsZero() && ctx.Err() == nil {
		fmt.Fprintf(r.errs, "abad: warning: from %s on, entries that their topics have refused may not be marked: %v\n", from, err)
	}
	r.failed = time.Now()
	return false
}
