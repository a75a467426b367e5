package data

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/cli/connect"
)

// readNewest calls read with the position of the last n values and their number. If the node prunes the first of them
// before read has begun to print, it tries again with those that are left.
func readNewest(c *cli.Context, log *tail, n int, read func(from api.Position, found int) (begun bool, err error)) error {
	found, next, err := findNewest(c, log, n)
	if err == nil && len(found) == 0 && c.Bool("follow") {
		_, err = read(next, 0)
	}
	for ahead := new(lead); len(found) > 0; {
		var begun bool
		begun, err = read(found[0], len(found))
		first, pruned := ahead.after(err, found[0])
		if begun || !pruned {
			break
		}
		if found = slices.DeleteFunc(found, func(p api.Position) bool { return p.Block < first }); len(found) > 0 {
			fmt.Fprintf(c.App.ErrWriter, pruningNote, found[0].Block)
		}
	}
	return err
}

// tail reads the log, and keeps a page that has its end, so that the newest values are fetched only once.
type tail struct {
	node *client.Client
	from api.Position
	kept *api.Page // from there on
}

// Page is [client.Client.Page].
func (t *tail) Page(ctx context.Context, from api.Position, limit int) (api.Page, error) {
	if t.kept == nil || from.Before(t.from) {
		page, err := t.node.Page(ctx, from, limit)
		if err == nil && page.End() {
			t.from, t.kept = from, &page
		}
		return page, err
	}
	page := *t.kept
	for len(page.Values) > 0 && page.Values[0].Position().Before(from) {
		page.Values = page.Values[1:]
	}
	if 0 < limit && limit < len(page.Values) {
		page.Values, page.Next = page.Values[:limit], page.Values[limit].Position()
	}
	return page, nil
}

// freshHeight is [client.Client.Fresh]. A linearizable read from about the last block on tells the height and has the values too.
func (t *tail) freshHeight(ctx context.Context, about uint64) (uint64, error) {
	page, err := t.Page(ctx, api.Position{Block: max(about, 1)}, 0)
	if refused, is := errors.AsType[*client.Error](err); is && refused.Status < http.StatusInternalServerError { // that block may be pruned
		return t.node.Fresh(ctx)
	}
	return page.Height, err
}

const pruningNote = "abad: this node is pruning its oldest values; starting at block %d\n"

// lead is how many blocks a reader leaves out to get ahead of a node that prunes again before each request.
type lead uint64

// after returns the block to try next if an error says that a position is pruned. The lead grows with each call.
func (l *lead) after(err error, from api.Position) (first uint64, pruned bool) {
	refused, is := errors.AsType[*client.Error](err)
	if !is || refused.Status != http.StatusGone {
		return 0, false
	}
	first = refused.First + uint64(*l)
	*l += *l + 1
	return first, refused.First > from.Block && first > from.Block
}

// findNewest returns the positions of the last n values, or of fewer if the node has no more, and the end of the log. Any
// release can tell: it reads backwards, each time twice as many blocks.
func findNewest(c *cli.Context, log *tail, n int) (found []api.Position, next api.Position, err error) {
	status, err := connect.CurrentStatus(c, log.node)
	if err == nil && c.Bool("fresh") {
		status.Behind = 0
		status.Height, err = log.freshHeight(c.Context, status.Height)
	}
	if err != nil {
		return nil, next, err
	}
	next = api.Position{Block: status.Height + 1}
	first, end, ahead := api.Position{Block: 1}, next, new(lead)
	if connect.OneNode(c.String("api")) { // otherwise another may keep more than this one
		first.Block = max(status.First, 1)
	}
	for blocks := uint64(1); len(found) < n && first.Before(end); {
		from := first
		if end.Block-first.Block > blocks {
			from.Block = end.Block - blocks
		}
		before, err := positions(c.Context, log, from, end)
		if refused, is := errors.AsType[*client.Error](err); is && refused.Status == http.StatusGone && first.Block < status.First {
			first.Block = status.First
			continue
		} else if block, pruned := ahead.after(err, from); pruned {
			first.Block = block
			continue
		} else if err != nil {
			return nil, next, err
		}
		found, end, blocks = append(before, found...), from, 2*blocks
	}
	if status.Behind > 0 {
		fmt.Fprintf(c.App.ErrWriter, "abad: this node is %d blocks behind, and lacks the newest values\n", status.Behind)
	}
	switch {
	case len(found) >= n:
		return found[len(found)-n:], next, nil
	case *ahead > 0 && len(found) > 0:
		fmt.Fprintf(c.App.ErrWriter, pruningNote, found[0].Block)
	case first.Block > 1 && len(status.Gaps) > 0 && status.Gaps[len(status.Gaps)-1].First > 1:
		gap := status.Gaps[len(status.Gaps)-1]
		fmt.Fprintf(c.App.ErrWriter, "abad: this node has %d values after blocks %d to %d, which it lacks; --from reads earlier ones\n", len(found), gap.First, gap.Last)
	case first.Block > 1:
		fmt.Fprintf(c.App.ErrWriter, "abad: this node has %d values: those before block %d were pruned\n", len(found), first.Block)
	case len(found) == 0:
		fmt.Fprintln(c.App.ErrWriter, "abad: the log has no values yet")
	}
	return found, next, nil
}

// positions returns those of the values from one position up to another.
func positions(ctx context.Context, log *tail, from, end api.Position) (list []api.Position, err error) {
	for from.Before(end) {
		page, err := log.Page(ctx, from, 0)
		if err != nil {
			return nil, err
		}
		for _, e := range page.Values {
			if e.Position().Before(end) {
				list = append(list, e.Position())
			}
		}
		if from = page.Next; page.End() {
			break
		}
	}
	return list, nil
}
