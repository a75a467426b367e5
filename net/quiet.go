package net

import (
	"fmt"
	"log/slog"
	"time"
)

const (
	// quietFor is the period in which lines of one kind are counted.
	quietFor = time.Minute
	// once and often are the numbers of lines per period. A failure is logged once. A
	// link can go down and come up again. If this goes on, there is one line per
	// period, with the number of changes that were left out.
	once  = 1
	often = 2
)

// linkKind is the kind of all lines about a link going up and down.
func linkKind(p *peer) string { return fmt.Sprintf("link %d", p.id) }

// leftOut tells in a line how many others were left out, if any.
func leftOut(skipped int) slog.Attr {
	if skipped == 0 {
		return slog.Attr{} // handlers ignore it
	}
	return slog.Int("skipped", skipped)
}
