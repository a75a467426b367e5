package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/text"
	"abad/topic"
)

// entryPrinter prints entries, and counts them.
type entryPrinter struct {
	out           *bufio.Writer
	json          bool
	count, pruned int
}

func newEntryPrinter(c *cli.Context) *entryPrinter {
	return &entryPrinter{out: bufio.NewWriter(c.App.Writer), json: c.Bool("json")}
}

// print marks a pruned value like a sealed one, so that no value can look like it: see [content].
func (p *entryPrinter) print(entries ...api.TopicEntry) error {
	for _, e := range entries {
		value := plain(e.Value)
		if p.count++; e.Pruned {
			p.pruned++
			value += " pruned"
		}
		if p.json {
			_ = json.NewEncoder(p.out).Encode(e) // Flush has the error
		} else {
			fmt.Fprintln(p.out, e.Number, blockTime(e.Time), e.Writer.Fingerprint(), value)
		}
	}
	return p.out.Flush()
}

// warnOfPruned says what is left of the entries without values.
func (p *entryPrinter) warnOfPruned(errs io.Writer, proved bool) {
	if p.pruned > 0 {
		fmt.Fprintf(errs, "abad: warning: the values of %d of these entries were pruned; %s\n", p.pruned, map[bool]string{
			true: "their numbers, times and writers are proved", false: "without --key or further nodes, their writers are only the node's word"}[proved])
	}
}

// logQuery reads the flags of abad log --topic, except --writer.
func logQuery(c *cli.Context) (q api.TopicQuery, err error) {
	if q.Topic, err = topicName(c); err != nil {
		return q, err
	}
	q.Last, q.Limit = uint64(c.Int("last")), min(c.Int("limit"), api.MaxEntries)
	if c.IsSet("from") {
		if q.From, err = strconv.ParseUint(text.Trim(c.String("from")), 10, 64); err != nil || q.From == 0 {
			return q, usagef("--from: %q is not the number of an entry, which counts from 1", c.String("from"))
		}
	}
	if !c.IsSet("since") {
		return q, nil
	} else if c.IsSet("from") || c.IsSet("last") {
		return q, usagef("--since sets the start, so it cannot be combined with --from or --last")
	}
	since := text.Trim(c.String("since"))
	if ago, err := time.ParseDuration(since); err == nil && ago >= 0 {
		q.Since = time.Now().Add(-ago)
	} else if q.Since, err = time.Parse(time.RFC3339, since); err != nil {
		if q.Since, err = time.Parse(time.DateOnly, since); err != nil {
			return q, usagef("--since: %q is not a time like 2027-01-31T12:00:00Z, a date like 2027-01-31, or a duration like 24h", since)
		}
	}
	return q, nil
}

// writerFlag reads --writer. A fingerprint is looked up in all versions of the policy.
func writerFlag(c *cli.Context, node *client.Client, name string) (*topic.Key, error) {
	var known []topic.Key
	if arg := text.Unquote(c.String("writer")); strings.HasPrefix(arg, fingerprintPrefix) {
		for e, err := range node.Entries(c.Context, api.TopicQuery{Topic: name, Changes: true}) {
			if err != nil {
				return nil, err
			}
			for _, key := range append(e.Policy.Writers, e.Policy.Owner) {
				if key.Fingerprint() == arg {
					known = []topic.Key{key}
				}
			}
		}
	}
	key, err := onePublicKey("--writer", known, c.String("writer"))
	return &key, err
}

func printTopicLog(c *cli.Context) error {
	q, err := logQuery(c)
	if err != nil {
		return err
	}
	follow, limit, p := c.Bool("follow"), c.Int("limit"), newEntryPrinter(c)
	if !follow {
		limit = cmp.Or(limit, c.Int("last")) // and not those that come meanwhile
	}
	return withTrustAnd(c, client.Config{}, func(node *client.Client, t trust) (err error) {
		if c.IsSet("writer") {
			if q.Writer, err = writerFlag(c, node, q.Topic); err != nil {
				return err
			}
		}
		var page api.TopicPage
		for page, err = range node.TopicPages(c.Context, q) {
			if limit > 0 {
				page.Entries = page.Entries[:min(len(page.Entries), limit-p.count)]
			}
			if err = cmp.Or(err, t.checkHead(page)); err == nil {
				err = p.print(page.Entries...)
			}
			if err != nil {
				return err
			} else if q = q.After(page); limit > 0 && p.count == limit {
				break
			}
		}
		if p.warnOfPruned(c.App.ErrWriter, page.Proof != nil); p.count == 0 {
			if _, err := findTopic(c, node, q.Topic); follow && errors.Is(err, client.ErrNoTopic) {
				fmt.Fprintf(c.App.ErrWriter, "abad: waiting for the topic %q, which does not exist yet\n", q.Topic)
			} else if err != nil {
				return err
			} else if !follow && !p.json {
				fmt.Fprintln(c.App.ErrWriter, "abad: the topic has no such entries")
			}
		}
		if t.key != nil && page.End() {
			fmt.Fprintf(c.App.ErrWriter, "abad: proved: up to block %d, no entry is missing\n", page.Height)
		} else if t.key != nil {
			fmt.Fprintf(c.App.ErrWriter, "abad: proved: up to the last of these entries, none is missing; at block %d, more follow\n", page.Height)
		}
		if !follow || limit > 0 && p.count == limit {
			return nil
		}
		for e, err := range node.FollowTopic(c.Context, q) {
			if c.Context.Err() == context.Canceled {
				return nil // ctrl-C is the normal end
			} else if err == nil {
				err = p.print(e)
			}
			if err != nil || p.count == limit {
				return err
			}
		}
		return nil
	})
}

// entryQuery reads the arguments of abad get and abad proof. Without a NUMBER, From is 0.
func entryQuery(c *cli.Context) (q api.TopicQuery, err error) {
	if q.Topic, err = topicName(c); err == nil {
		q.From, err = numberArgument(c, "NUMBER")
	}
	return q, err
}

// entryPage returns the page with one entry: that with the number From, or else the last.
func entryPage(c *cli.Context, node *client.Client, t trust, q api.TopicQuery) (api.TopicPage, error) {
	if q.Limit = 1; q.From == 0 {
		q.Last = 1
	}
	page, err := node.TopicPage(c.Context, q)
	switch err = cmp.Or(err, t.checkHead(page)); {
	case err != nil:
	case page.Count == 0:
		_, err = findTopic(c, node, q.Topic)
		err = cmp.Or(err, fmt.Errorf("the topic %q has no entries up to block %d", q.Topic, page.Height))
	case len(page.Entries) == 0:
		err = fmt.Errorf("the topic %q has no entry %d: at block %d, its count is %d", q.Topic, q.From, page.Height, page.Count)
	case len(page.Entries) > 1:
		err = fmt.Errorf("the node has sent %d entries instead of one", len(page.Entries))
	}
	return page, err
}

func printTopicValue(c *cli.Context) error {
	q, err := entryQuery(c)
	if err != nil {
		return err
	}
	return withTrust(c, func(node *client.Client, t trust) error {
		page, err := entryPage(c, node, t, q)
		if err != nil {
			return err
		}
		switch e := page.Entries[0]; {
		case e.Pruned:
			return hintf(fmt.Errorf("the value of entry %d of the topic %q was pruned", e.Number, q.Topic), "list a node or a follower that keeps all blocks in --api")
		case c.Bool("json"):
			return printJSON(c, e)
		default:
			_, err = verbatim(c.App.Writer).Write(e.Value)
			return err
		}
	})
}
