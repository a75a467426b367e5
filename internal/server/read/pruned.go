package read

import (
	"errors"
	"net/http"

	"abad/api"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
)

// prunedForGood reports whether an error is about values that this node is not about to fetch.
func prunedForGood(err error) bool {
	return errors.Is(err, logstore.ErrPruned) && !errors.Is(err, logstore.ErrUnsure)
}

// cannotRead explains why a reader cannot begin, and where the log of this node continues.
func cannotRead(source Source, err error) error {
	if !prunedForGood(err) {
		return err
	}
	p := Pruned(source, err, "the values of this block were")
	return p.WithHint("continue from there, ?from=%d, or ask a node that keeps more blocks", p.First)
}

// Pruned begins with what was pruned, and its verb.
func Pruned(source Source, err error, what string) *httpio.Problem {
	gap, named := errors.AsType[logstore.GapError](err)
	if !named {
		gap.Last = source.First() - 1
	}
	p := httpio.Problemf(http.StatusGone, "%s pruned on this node; the first available block is %d", what, gap.Last+1)
	if gap.First > 1 {
		p = httpio.Problemf(http.StatusGone, "%s pruned before this node could copy blocks %d to %d; its log continues with block %d", what, gap.First, gap.Last, gap.Last+1)
	}
	p.First = gap.Last + 1
	return p.WithCode(api.CodePruned)
}
