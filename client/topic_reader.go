package client

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"slices"
	"strconv"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/proof"
)

// topicReader reads the pages of one list, in order.
type topicReader struct {
	client  *Client
	checker proof.TopicChecker
	fresh   bool            // see [Config].Fresh
	follows bool            // it goes on after the end of the list
	claimed *coin.PublicKey // proves the pages if the client has no key for that
	// mark is the last block on which the pages so far depend. Its era may be a later one in which the log still had it.
	mark  blockID
	count uint64 // of the last page
}

func (c *Client) newTopicReader(q api.TopicQuery) *topicReader {
	return &topicReader{client: c, checker: proof.TopicChecker{Query: q}, fresh: c.fresh}
}

// topicPages waits so long for each page, and once it has reached the end of the list, for atEnd. With 0 it ends there.
func (c *Client) topicPages(ctx context.Context, q api.TopicQuery, wait, atEnd time.Duration) iter.Seq2[api.TopicPage, error] {
	return func(yield func(api.TopicPage, error) bool) {
		r, wait := c.newTopicReader(q), wait
		r.follows = atEnd > 0
		for {
			var page api.TopicPage
			began := time.Now()
			next := func() (err error) { page, err = r.next(ctx, wait); return err }
			var err error
			if wait == 0 {
				err = next()
			} else {
				err = retrying(ctx, c, next)
			}
			if !yield(page, err) || err != nil || atEnd == 0 && page.End() {
				return
			}
			if page.End() {
				wait = atEnd
			}
			if len(page.Entries) == 0 {
				c.nodes.leave(int(c.nodes.at.Load()))
				_ = sleepJittered(ctx, minPause-min(minPause, time.Since(began))+1) // the next request has the error
			}
		}
	}
}

// next returns the next page, unless a forced restart has dropped what came before it. If it fails, the reader is unchanged.
func (r *topicReader) next(ctx context.Context, wait time.Duration) (api.TopicPage, error) {
	c := r.client
	page, after, err := r.fetch(ctx, wait)
	if err != nil {
		if r.mark.height > 0 && ctx.Err() == nil && !errors.Is(err, ErrUnreachable) && !errors.Is(err, ErrOtherLog) {
			if lost := r.checkMark(c.survey(ctx, c.reports.mark())); lost != nil {
				return api.TopicPage{}, lost
			}
		}
		return api.TopicPage{}, err
	}
	// A proof shows that its page continues the earlier ones. Without one, only the era tells.
	era := page.Era
	if after.Key != nil {
		era = after.Header.Era
	} else if r.mark.height > 0 && era != r.mark.era || era == 0 && (r.mark.height > 0 || r.follows || !page.End()) {
		status, err := c.status(ctx, "")
		if err == nil {
			err = r.checkMark(horizon{[]standing{status.standing}, 1})
		}
		if era = status.era; err != nil {
			return api.TopicPage{}, err
		}
	}
	switch n := len(page.Entries); {
	case n > 0 && page.End():
		r.mark.height = page.Entries[n-1].Block
	case n > 0 || page.Count != r.count:
		r.mark.height = page.Height
	}
	r.checker, r.mark.era, r.count = after, era, page.Count
	return page, nil
}

func (r *topicReader) checkMark(h horizon) error {
	if !h.dropped(r.mark) {
		return nil
	}
	return fmt.Errorf("%w: a forced restart has dropped block %d, and with it entries of the topic %q that this reader may have read",
		ErrOtherLog, r.mark.height, r.checker.Query.Topic)
}

// fetch returns the page that the checker expects, and the checker after it.
func (r *topicReader) fetch(ctx context.Context, wait time.Duration) (_ api.TopicPage, after proof.TopicChecker, err error) {
	c, checker := r.client, r.checker
	if err := checker.Query.Check(); err != nil {
		return api.TopicPage{}, after, err
	}
	// The key, the id and the floor take statuses, which the tour need not ask for again.
	j := job{begun: new(c.reports.mark())}
	var cluster bft.Hash // a proof has its own
	if checker.Key, err = c.keyOfPages(ctx); err == nil && checker.Key == nil {
		if checker.Key = r.claimed; checker.Key == nil {
			cluster, err = c.clusterID(ctx)
		}
	}
	var f floor
	if err == nil && len(c.each) > 1 {
		f = c.floorOf(ctx, c.survey(ctx, *j.begun))
		err = r.checkMark(f.horizon)
	}
	if err != nil {
		return api.TopicPage{}, after, err
	}
	asked := checker.Query.Parameters()
	switch {
	case wait > 0:
		asked.Set("wait", wait.String())
		j.need, j.retried = news, true
	case r.fresh && len(c.each) == 1:
		asked.Set("fresh", "true")
		j.need = lasting // the node confirms that it is up to date
	case r.fresh: // the proof shows that one node's page is up to date
		end, err := c.Fresh(ctx)
		if err != nil {
			return api.TopicPage{}, after, err
		}
		f.height, j.need = max(f.height, end), lasting
	}
	if checker.Key != nil {
		asked.Set("proof", "true")
	}
	var best *api.TopicPage
	_, err = read(ctx, c, j, func(ctx context.Context, node *Client) (page api.TopicPage, err error) {
		if wait > 0 {
			ctx = withIdling(ctx, wait+turnWait)
		}
		least := f.least()
		if least.height > 0 {
			asked.Set("height", strconv.FormatUint(least.height, 10))
		}
		if err = node.get(ctx, "/v1/topics/"+checker.Query.Topic+"?"+asked.Encode(), topicBounds, &page); err != nil {
			return page, noTopics(err)
		}
		if checker.Key == nil && page.Cluster != cluster {
			return page, node.protocol("the page is of another cluster")
		}
		if page.Count < checker.Count {
			return page, &Error{Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Message: "this node has fewer entries than were read already"}
		}
		check := checker
		if err := check.Check(page); err != nil {
			return page, err
		}
		if checker.Key == nil { // or it would look proved
			page.Key, page.Proof = "", nil
		} else if err := f.admit(blockID{check.Header.Era, page.Height}, least); err != nil {
			return page, err
		}
		pruned := firstPruned(page)
		if pruned < 0 || best == nil || pruned >= firstPruned(*best) {
			best, after = &page, check
		}
		if pruned >= 0 && len(c.each) > 1 {
			err = errPrunedEntries
		}
		return page, err
	})
	if best == nil || err != nil && firstPruned(*best) < 0 {
		return api.TopicPage{}, after, err
	}
	return *best, after, nil
}

var errPrunedEntries = &Error{Status: http.StatusGone, Code: api.CodePruned, Message: "this node has pruned the values of some entries"}

func firstPruned(page api.TopicPage) int {
	return slices.IndexFunc(page.Entries, func(e api.TopicEntry) bool { return e.Pruned && !page.Changes })
}
