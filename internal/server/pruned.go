package server

import (
	"errors"
	"net/http"

	"abad/api"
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
	p := pruned(source, err, "the values of this block were")
	return p.withHint("continue from there, ?from=%d, or ask a node that keeps more blocks", p.first)
}

// pruned begins with what was pruned, and its verb.
func pruned(source Source, err error, what string) *problem {
	gap, named := errors.AsType[logstore.GapError](err)
	if !named {
		gap.Last = source.First() - 1
	}
	p := problemf(http.StatusGone, "%s pruned on this node; the first available block is %d", what, gap.Last+1)
	if gap.First > 1 {
		p = problemf(http.StatusGone, "%s pruned before this node could copy blocks %d to %d; its log continues with block %d", what, gap.First, gap.Last, gap.Last+1)
	}
	p.first = gap.Last + 1
	return p.withCode(api.CodePruned)
}
