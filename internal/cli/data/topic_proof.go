package data

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/base/codec"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/ledger"
	"abad/proof"
)

// provedRange reads the flags that make abad proof prove a range.
func provedRange(c *cli.Context) (proof.Range, error) {
	r, err := parseRange(c)
	switch {
	case err != nil:
	case c.NArg() > 0 && (r != entryRange{} || c.IsSet("limit")):
		err = command.Usagef("NUMBER selects one entry, so it cannot be combined with a range")
	case c.IsSet("limit") && (c.IsSet("to") || c.IsSet("until")):
		err = command.Usagef("--limit sets the end, so it cannot be combined with --to or --until")
	case c.IsSet("limit") && c.Int("limit") < 1:
		err = command.Usagef("--limit: a range has at least 1 entry")
	default:
		return checkedRange(r)
	}
	return proof.Range{}, err
}

func checkedRange(r entryRange) (proof.Range, error) {
	if err := proof.Range(r).Check(); err != nil {
		return proof.Range{}, command.Usagef("%w", err)
	}
	return proof.Range(r), nil
}

func printTopicProof(c *cli.Context) error {
	q, err := entryQuery(c)
	if err != nil {
		return err
	}
	r, err := provedRange(c)
	if err != nil {
		return err
	}
	return connect.WithTrust(c, func(node *client.Client, t connect.Trust) (err error) {
		if t.Key == nil && !getsProofs(c, node, q.Topic) {
			if node, err = provingClient(c, node, q.Topic); err != nil {
				return err
			}
			defer node.Close()
		}
		if q.From > 0 {
			page, err := entryPage(c, node, t, q)
			if err != nil {
				return err
			} else if page.Entries[0].Pruned {
				warnOfMissing(c, 1)
			}
			return command.PrintJSON(c, page)
		}
		if c.IsSet("limit") {
			if r.To, err = lastWithin(c, node, api.TopicQuery{Topic: q.Topic, From: r.From, Since: r.Since, Limit: 1}); err != nil {
				return err
			}
		}
		return printPages(c, node, t, q.Topic, r)
	})
}

// lastWithin returns the number of the last of --limit entries that answer a query, or 0 if there are none.
func lastWithin(c *cli.Context, node *client.Client, q api.TopicQuery) (uint64, error) {
	page, err := node.TopicPage(c.Context, q)
	if err != nil || len(page.Entries) == 0 {
		return 0, err
	}
	return min(page.Offset+uint64(c.Int("limit")), page.Count), nil
}

// printPages prints the proof of a range, or of a whole topic.
func printPages(c *cli.Context, node *client.Client, t connect.Trust, name string, r proof.Range) error {
	show := command.Progress(c.App.ErrWriter)
	var entries, last api.TopicPage
	var all, missing uint64
	for page, err := range node.ProveTopic(c.Context, name, r) {
		show("")
		if errors.Is(err, proof.ErrUnfinished) && r.To > 0 {
			return command.Hintf(err, "without --to, the proof goes up to the last entry; if this node may be behind, use --fresh")
		} else if errors.Is(err, proof.ErrUnfinished) {
			return command.Hintf(err, "without --until, the proof goes up to the last block. An idle cluster makes no blocks: once that time has passed, submit any value, and try again with --fresh")
		} else if err = cmp.Or(err, checkHead(t, page.TopicPage)); err != nil {
			return err
		} else if err := command.PrintJSON(c, page); err != nil {
			return err
		}
		if last = page.TopicPage; page.Changes {
			continue
		}
		entries = last
		for _, e := range page.Entries {
			if entryRange(r).endsBefore(e) {
				break
			} else if all++; e.Pruned {
				missing++
			}
		}
		if !page.End() && r.IsZero() {
			show("abad: %d of %d entries", all, page.Count)
		} else if !page.End() {
			show("abad: %d entries", all)
		}
	}
	switch {
	case last.Count == 0:
		fmt.Fprintf(c.App.ErrWriter, "abad: this proves that there is no topic %q up to block %d\n", name, entries.Height)
	case all == 0 && !r.IsZero():
		fmt.Fprintf(c.App.ErrWriter, "abad: this proves that the topic has no entries %v\n", r)
	case missing > 0:
		warnOfMissing(c, missing)
	}
	return nil
}

func warnOfMissing(c *cli.Context, n uint64) {
	fmt.Fprintf(c.App.ErrWriter, "abad: warning: %s, so abad verify accepts it only with --allow-missing; list a node or a follower that keeps all blocks in --api\n", valuesMissing(n))
}

func valuesMissing(n uint64) string {
	if n == 1 {
		return "1 value is missing from this proof"
	}
	return fmt.Sprintf("%d values are missing from this proof", n)
}

// getsProofs reports whether enough nodes confirm the cluster's key. Then a faulty one cannot spoil the proof with another.
func getsProofs(c *cli.Context, node *client.Client, name string) bool {
	if len(text.List(c.String("api"))) < 2 {
		return false
	}
	page, _ := node.TopicPage(c.Context, api.TopicQuery{Topic: name, Changes: true, Limit: 1})
	return page.Proof != nil
}

// provingClient returns a client that gets proofs, with a key that a node names: whoever verifies them brings a trusted one.
func provingClient(c *cli.Context, node *client.Client, name string) (*client.Client, error) {
	key, err := node.ClaimedKey(c.Context, name)
	if err != nil {
		return nil, err
	}
	return connect.NewClientWith(c, client.Config{Key: key, Attempts: 1})
}

// signedHeader returns the header of the block as of which a page is proved.
func signedHeader(page api.TopicPage) (ledger.BlockHeader, error) {
	var p proof.TopicProof
	err := codec.Unmarshal(page.Proof, &p)
	return p.Head.Header, err
}

// checkHead refuses a proved page if the cluster.toml shows that a forced restart has dropped its block.
func checkHead(t connect.Trust, page api.TopicPage) error {
	if t.Roster == nil || len(page.Proof) == 0 {
		return nil
	}
	h, err := signedHeader(page)
	if err == nil && h.Epoch > 0 && t.Roster.Ended.Of(h.Epoch) > h.Era {
		return command.Hintf(fmt.Errorf("%w: it is of block %d in era %d, which a forced restart has dropped (step: %s)", proof.ErrInvalid, h.Epoch, h.Era, proof.StepBlock), "get a new proof from a node")
	}
	return err
}
