package data

import (
	"context"
	"fmt"
	"io"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/text"
)

const (
	// decisionTime is ample for a working cluster to finish the blocks that it has begun.
	decisionTime = 3 * time.Second
	// confirmationWait is how long a reader waits for a linearizable height, before it reads on.
	confirmationWait = 5 * time.Second
)

// rangeEnd tells a reader that follows when no more entries can come before --until. A block of that time shows it. But an
// idle cluster makes no block, and a stalled one finishes its blocks late. So otherwise the cluster must confirm twice after
// that time that it has no newer block.
type rangeEnd struct {
	node  *client.Client
	until time.Time // zero: never
	errs  io.Writer

	height    uint64
	confirmed time.Time // when the cluster has first confirmed that height; zero after a failure
	told      bool      // that it waits
}

// reached takes each page that ends its list.
func (e *rangeEnd) reached(ctx context.Context, page api.TopicPage) bool {
	asked := time.Now()
	if e.until.IsZero() || page.Proof == nil && asked.Before(e.until) {
		return false
	}
	brief, cancel := context.WithTimeout(ctx, confirmationWait)
	defer cancel()
	if !e.timeOf(brief, page).Before(e.until) {
		return true
	} else if asked.Before(e.until) {
		return false
	}
	height, err := e.node.Fresh(brief)
	switch {
	case err != nil:
		if e.confirmed = (time.Time{}); !e.told && ctx.Err() == nil {
			e.told = true
			fmt.Fprintf(e.errs, "abad: waiting, since entries from before --until may still come: %s\n", text.OneLine(err.Error()))
		}
	case e.confirmed.IsZero() || height != e.height:
		e.height, e.confirmed = height, time.Now()
	case page.Height >= height && asked.Sub(e.confirmed) >= decisionTime:
		fmt.Fprintln(e.errs, "abad: the cluster is idle, and by this machine's clock --until has passed")
		return true
	}
	return false
}

// timeOf returns the time of a page's block, or the year 1970 if that is unknown.
func (e *rangeEnd) timeOf(ctx context.Context, page api.TopicPage) time.Time {
	header, _ := signedHeader(page)
	if page.Proof == nil && page.Height > 0 {
		block, _ := e.node.Header(ctx, page.Height)
		header.Time = block.Time
	}
	return time.UnixMilli(int64(header.Time))
}
