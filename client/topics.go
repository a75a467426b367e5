package client

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/proof"
	"abad/topic"
)

// A page has about 2 MiB of values and policies, and one entry more. An entry has ten commas, and one for each writer of its policy.
var topicBounds = bounds{24 << 20, 1 << 16}

// topicWait is how long one node is asked for new entries. Then the next one is, so none can withhold them for longer.
const topicWait = 5 * time.Second

// ErrNoTopic means that the topic does not exist: no entry has created it.
var ErrNoTopic = errors.New("there is no such topic")

// TopicPage returns the first page of entries that match a query. Most programs use [Client.Entries], which reads all
// pages.
//
// The client verifies the writer's signature on each entry that is not pruned. With [Config].Key or several nodes, it
// also verifies the page's Proof, which shows that the page has exactly the entries of its range, in order, as of block
// Height. With [Config].Fresh, that block is no older than the call.
//
// The client skips a node whose page fails the checks of [proof.TopicChecker], or that has pruned entries which another
// node still has.
func (c *Client) TopicPage(ctx context.Context, q api.TopicQuery) (api.TopicPage, error) {
	return c.nextPage(ctx, &proof.TopicChecker{Query: q}, 0)
}

// TopicPages iterates over all pages of entries that match a query, and stops after an error. Use it instead of
// [Client.Entries] to keep the proofs, for example for [proof.CheckTopic].
func (c *Client) TopicPages(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicPage, error] {
	return c.topicPages(ctx, q, 0)
}

// Entries iterates over the entries of a topic that match a query, up to the topic's current end. It verifies them as
// [Client.TopicPage] describes, and stops after an error.
func (c *Client) Entries(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicEntry, error] {
	return entriesOf(c.topicPages(ctx, q, 0))
}

// FollowTopic is like [Client.Entries], but then waits for new entries. It reconnects until ctx ends, and never skips
// or repeats an entry.
func (c *Client) FollowTopic(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicEntry, error] {
	return entriesOf(c.topicPages(ctx, q, topicWait))
}

func entriesOf(pages iter.Seq2[api.TopicPage, error]) iter.Seq2[api.TopicEntry, error] {
	return func(yield func(api.TopicEntry, error) bool) {
		for page, err := range pages {
			if err != nil {
				yield(api.TopicEntry{}, err)
				return
			}
			for _, e := range page.Entries {
				if !yield(e, nil) {
					return
				}
			}
		}
	}
}

// topicPages does not end with the list if it waits.
func (c *Client) topicPages(ctx context.Context, q api.TopicQuery, wait time.Duration) iter.Seq2[api.TopicPage, error] {
	return func(yield func(api.TopicPage, error) bool) {
		checker := &proof.TopicChecker{Query: q}
		for {
			var page api.TopicPage
			began := time.Now()
			next := func() (err error) { page, err = c.nextPage(ctx, checker, wait); return err }
			var err error
			if wait == 0 {
				err = next()
			} else {
				err = retrying(ctx, c, next)
			}
			if !yield(page, err) || err != nil || wait == 0 && page.End() {
				return
			}
			if len(page.Entries) == 0 {
				c.nodes.leave(int(c.nodes.at.Load()))
				_ = sleepJittered(ctx, minPause-min(minPause, time.Since(began))+1) // the next request has the error
			}
		}
	}
}

// nextPage gets the page that a checker expects, and advances it.
func (c *Client) nextPage(ctx context.Context, checker *proof.TopicChecker, wait time.Duration) (_ api.TopicPage, err error) {
	if err := checker.Query.Check(); err != nil {
		return api.TopicPage{}, err
	}
	// The key and the id can take statuses, which the tour need not ask for again.
	j := job{begun: new(c.reports.mark())}
	var cluster bft.Hash // a proof has its own
	if checker.Key, err = c.keyOfPages(ctx); err == nil && checker.Key == nil {
		cluster, err = c.clusterID(ctx)
	}
	if err != nil {
		return api.TopicPage{}, err
	}
	asked, least := checker.Query.Parameters(), uint64(0)
	switch {
	case wait > 0:
		asked.Set("wait", wait.String())
		j.need, j.retried = news, true
	case c.fresh && len(c.each) == 1:
		asked.Set("fresh", "true")
		j.need = lasting // the node confirms that it is up to date
	case c.fresh: // the proof shows that one node's page is up to date
		if least, err = c.Fresh(ctx); err != nil {
			return api.TopicPage{}, err
		}
		asked.Set("height", strconv.FormatUint(least, 10))
		j.need = lasting
	}
	if checker.Key != nil {
		asked.Set("proof", "true")
	}
	var best *api.TopicPage
	var after proof.TopicChecker
	_, err = read(ctx, c, j, func(ctx context.Context, node *Client) (page api.TopicPage, err error) {
		if wait > 0 {
			ctx = withIdling(ctx, wait+turnWait)
		}
		if err = node.get(ctx, "/v1/topics/"+checker.Query.Topic+"?"+asked.Encode(), topicBounds, &page); err != nil {
			return page, noTopics(err)
		}
		if checker.Key == nil && page.Cluster != cluster || page.Height < least {
			return page, node.protocol("the page is of another cluster, or of a block before %d", least)
		}
		if page.Count < checker.Count {
			return page, &Error{Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Message: "this node has fewer entries than were read already"}
		}
		check := *checker
		if err := check.Check(page); err != nil {
			return page, err
		}
		if checker.Key == nil { // or it would look proved
			page.Key, page.Proof = "", nil
		}
		pruned := firstPruned(page)
		if pruned < 0 || best == nil || pruned > firstPruned(*best) {
			best, after = &page, check
		}
		if pruned >= 0 && len(c.each) > 1 {
			err = errPrunedEntries
		}
		return page, err
	})
	if best == nil || err != nil && firstPruned(*best) < 0 {
		return api.TopicPage{}, err
	}
	*checker = after
	return *best, nil
}

// confirmedKey is the cluster's key, as f+1 nodes have reported it.
type confirmedKey struct {
	key   *coin.PublicKey
	asked time.Time
}

// keyOfPages returns the key that must prove pages, or nil if the client has one node, and so trusts it. Writers' signatures are
// not enough: a node could show an entry that it has signed itself, or a claim that has lost.
func (c *Client) keyOfPages(ctx context.Context) (*coin.PublicKey, error) {
	if key := c.trusted(); key != nil || len(c.each) == 1 {
		return key, nil
	}
	known := c.pageKey.Load()
	if known != nil && time.Since(known.asked) < keyAge {
		return known.key, nil
	}
	key, err := c.confirmKey(ctx)
	if err != nil && known == nil {
		return nil, err
	} else if err != nil { // proofs have the links from it to any later key
		key = known.key
	}
	c.pageKey.Store(&confirmedKey{key, time.Now()})
	return key, nil
}

func (c *Client) confirmKey(ctx context.Context) (*coin.PublicKey, error) {
	if err := c.canConfirm(ctx, "the cluster's key"); err != nil {
		return nil, err
	}
	digits, err := confirm(withStall(ctx, patience(ctx, turnWait)), c, func(ctx context.Context, node *Client) (string, error) {
		eras, err := node.Eras(ctx)
		return eras.Key, err
	})
	if passing(err) {
		if _, none := c.Status(ctx); none == nil { // as when only an archive is left
			err = &Error{
				Status: http.StatusServiceUnavailable, Code: api.CodeUnsure, Message: "too few nodes confirm the cluster's key: " + err.Error(),
				Hint: "supply the key from a cluster.toml that you trust, or list only a node that you trust",
			}
		}
	}
	if err != nil {
		return nil, noTopics(err)
	}
	return parseKey(digits)
}

var errPrunedEntries = &Error{Status: http.StatusGone, Code: api.CodePruned, Message: "this node has pruned the values of some entries"}

func firstPruned(page api.TopicPage) int {
	return slices.IndexFunc(page.Entries, func(e api.TopicEntry) bool { return e.Pruned && !page.Changes })
}

// Topic returns the state of a topic, with the guarantees of [Client.TopicPage]. The error can be [ErrNoTopic].
func (c *Client) Topic(ctx context.Context, name string) (api.Topic, error) {
	changes, err := c.TopicPage(ctx, api.TopicQuery{Topic: name, Changes: true, Last: 1})
	if err != nil {
		return api.Topic{}, err
	}
	if changes.Count == 0 {
		return api.Topic{}, fmt.Errorf("%w: %q, up to block %d", ErrNoTopic, name, changes.Height)
	}
	entries, err := c.TopicPage(ctx, api.TopicQuery{Topic: name, From: 1 << 53})
	return api.Topic{Name: name, Count: entries.Count, Version: changes.Count, Policy: *changes.Entries[0].Policy}, err
}

// Topics iterates over the topics whose names begin with prefix, sorted by name, and stops after an error. The list is
// not proved: each page of it is one node's claim.
func (c *Client) Topics(ctx context.Context, prefix string) iter.Seq2[api.Topic, error] {
	return func(yield func(api.Topic, error) bool) {
		for after, more := "", true; more; {
			path := c.freshly("/v1/topics?" + url.Values{"prefix": {prefix}, "after": {after}}.Encode())
			list, err := read(ctx, c, job{}, func(ctx context.Context, node *Client) (list api.TopicList, err error) {
				err, last := noTopics(node.get(ctx, path, topicBounds, &list)), after
				for _, t := range list.Topics {
					if t.Name <= last || !strings.HasPrefix(t.Name, prefix) || topic.CheckName(t.Name) != nil {
						return list, node.protocol("the topic %.300q does not belong into the list", t.Name)
					}
					last = t.Name
				}
				return list, err
			})
			if err != nil {
				yield(api.Topic{}, err)
				return
			}
			for _, t := range list.Topics {
				if after = t.Name; !yield(t, nil) {
					return
				}
			}
			more = list.More && len(list.Topics) > 0
		}
	}
}

// RawTopicRecords is for followers; other programs use [Client.Entries]. It returns the cluster's signature on the
// state of all topics, or the records of that state, as the first node sends them. The caller must not trust the
// result.
func (c *Client) RawTopicRecords(ctx context.Context, height, from uint64) ([]byte, error) {
	return getting[[]byte](fmt.Sprintf("/v1/topic-records?height=%d&from=%d", height, from), bounds{4 << 20, 4 << 20})(ctx, c)
}
