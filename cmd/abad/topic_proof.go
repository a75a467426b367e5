package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"regexp"
	"slices"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/text"
	"abad/proof"
	"abad/topic"
)

func printTopicProof(c *cli.Context) error {
	q, err := entryQuery(c)
	if err != nil {
		return err
	}
	return withTrust(c, func(node *client.Client, t trust) (err error) {
		if t.key == nil && !getsProofs(c, node, q.Topic) {
			if node, err = provingClient(c, node, q.Topic); err != nil {
				return err
			}
			defer node.Close()
		}
		if q.From > 0 {
			page, err := entryPage(c, node, t, q)
			if err != nil {
				return err
			}
			return printJSON(c, page)
		}
		show, height := progress(c.App.ErrWriter), uint64(0)
		var page api.TopicPage
		for _, q.Changes = range []bool{false, true} {
			height = page.Height
			for page, err = range node.TopicPages(c.Context, q) {
				show("")
				if err = cmp.Or(err, t.checkHead(page)); err == nil {
					err = printJSON(c, page)
				}
				if err != nil {
					return err
				} else if !page.End() {
					show("abad: %d of %d entries", page.Offset+uint64(len(page.Entries)), page.Count)
				}
			}
		}
		if page.Height < height {
			return hintf(errors.New("the proof is incomplete: the changes of the policy came from a node that is behind"), "run the command again")
		} else if page.Count == 0 {
			fmt.Fprintf(c.App.ErrWriter, "abad: this proves that there is no topic %q up to block %d\n", q.Topic, height)
		}
		return nil
	})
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
// The last proof that an archive has got can be older than the last key that it knows.
func provingClient(c *cli.Context, node *client.Client, name string) (*client.Client, error) {
	eras, err := node.Eras(c.Context)
	if err != nil {
		return nil, err
	}
	for _, era := range slices.Backward(append(eras.Before, api.Era{Key: eras.Key})) {
		var key *coin.PublicKey
		if key, err = hexKey(era.Key); err != nil {
			return nil, fmt.Errorf("the node's key %.200q: %w", era.Key, err)
		}
		if node, err = newClientWith(c, client.Config{Key: key, Attempts: 1}); err != nil {
			return nil, err
		}
		if _, err = node.TopicPage(c.Context, api.TopicQuery{Topic: name, Changes: true, Limit: 1}); err == nil {
			return node, nil
		}
		if node.Close(); !ofAnotherKey(err) {
			break
		}
	}
	return nil, err
}

// checkHead refuses a proved page if the cluster.toml shows that a forced restart has dropped its block.
func (t trust) checkHead(page api.TopicPage) error {
	var p proof.TopicProof
	if t.roster == nil || len(page.Proof) == 0 {
		return nil
	} else if err := codec.Unmarshal(page.Proof, &p); err != nil {
		return err
	}
	if h := p.Head.Header; h.Epoch > 0 && t.roster.Ended.Of(h.Epoch) > h.Era {
		return hintf(fmt.Errorf("%w: it is of block %d in era %d, which a forced restart has dropped (step: %s)", proof.ErrInvalid, h.Epoch, h.Era, proof.StepBlock), "get a new proof from a node")
	}
	return nil
}

// topicPage matches the beginning of the proof of a topic, and of no other.
var topicPage = regexp.MustCompile(`"(entries|offset)"\s*:`)

// maxCommas is twice what a client takes in a page. Each can cost the memory of an entry.
const maxCommas = 1 << 17

// pagesIn iterates over JSON documents, on a line each or not. It has only one in memory.
func pagesIn(in io.Reader) iter.Seq2[api.TopicPage, error] {
	return func(yield func(api.TopicPage, error) bool) {
		limited := &io.LimitedReader{R: text.NewReader(in)}
		for d, n := json.NewDecoder(limited), 1; ; n++ {
			var data json.RawMessage
			var page api.TopicPage
			limited.N = maxProofFile
			err := d.Decode(&data)
			switch {
			case limited.N == 0 || bytes.Count(data, []byte{','}) > maxCommas:
				err = errors.New("it is too large")
			case err == io.EOF:
				return
			case err == nil:
				err = cmp.Or(checkPageMembers(data), text.JSON(data, &page))
			}
			if err != nil {
				err = fmt.Errorf("page %d of the proof: %w", n, err)
			}
			if !yield(page, err) || err != nil {
				return
			}
		}
	}
}

// checkPageMembers is [checkMembers] for a page, its entries and their policies. What does not decode fails later.
func checkPageMembers(data []byte) error {
	var page struct{ Entries []json.RawMessage }
	_ = json.Unmarshal(data, &page)
	err := checkMembers(data)
	for _, entry := range page.Entries {
		var e struct{ Policy json.RawMessage }
		_ = json.Unmarshal(entry, &e)
		err = cmp.Or(err, checkMembers(entry), checkMembers(e.Policy))
	}
	return err
}

// topic prints the entries of a proof as they are checked, and then says what it proves.
func (v verifier) topic(in io.Reader) error {
	p, wanted := newEntryPrinter(v.Context), v.String("topic")
	if v.given {
		p.out.Reset(io.Discard)
	}
	var read api.TopicPage
	var last api.TopicEntry
	pages := func(yield func(api.TopicPage, error) bool) {
		pagesIn(in)(func(page api.TopicPage, err error) bool { read = page; return yield(page, err) })
	}
	t, err := proof.CheckTopic(v.trust.key, pages, func(page api.TopicPage) error {
		if wanted != "" && page.Topic != wanted {
			return fmt.Errorf("the proof is of the topic %q, not of %q", page.Topic, wanted)
		} else if err := v.trust.checkHead(page); err != nil || page.Changes || len(page.Entries) == 0 {
			return err
		}
		last = page.Entries[len(page.Entries)-1]
		return p.print(page.Entries...)
	})
	switch {
	case ofAnotherKey(err): // say which
		q := api.TopicQuery{Topic: read.Topic, Changes: read.Changes, Offset: read.Offset}
		return cmp.Or(v.trust.check(func(key *coin.PublicKey) error { return (&proof.TopicChecker{Key: key, Query: q}).Check(read) }), err)
	case err != nil:
		return err
	case wanted != "" && !t.Complete:
		return hintf(fmt.Errorf("the proof is only of entry %d, and --topic demands the whole topic", last.Number), "abad proof --topic %s prints that proof", wanted)
	case v.given && p.count != 1:
		return hintf(fmt.Errorf("the proof has %d entries, so it cannot be compared with one value", p.count), "abad proof --topic %s NUMBER proves a single entry", t.Name)
	case v.given && last.Pruned:
		return fmt.Errorf("the value of entry %d was pruned, so the proof cannot show that it is yours", last.Number)
	case v.given && !bytes.Equal(v.value, last.Value):
		return v.respelt(fmt.Errorf("%w: entry %d has another value (step: %s)", proof.ErrInvalid, last.Number, proof.StepValue), last.Value)
	}
	p.warnOfPruned(v.App.ErrWriter, true)
	return v.sayTopic(t, last)
}

// sayTopic says what is proved. With --json that is the last line.
func (v verifier) sayTopic(t proof.ProvedTopic, last api.TopicEntry) error {
	until, errs := "before the first block", v.App.ErrWriter
	if t.Header.Epoch > 0 {
		until = fmt.Sprintf("up to block %d (%s)", t.Header.Epoch, blockTime(t.Header.Time))
	}
	switch {
	case !t.Complete:
		fmt.Fprintf(errs, "entry %d of the topic %q is in the cluster with this key, written by %s\n", last.Number, t.Name, last.Writer.Fingerprint())
		fmt.Fprintf(errs, "%s the topic's count is %d; the proof shows no other entry\n", until, t.Count)
	case t.Policy == nil:
		fmt.Fprintf(errs, "the cluster with this key has no topic %q %s\n", t.Name, until)
	default:
		fmt.Fprintf(errs, "this is the whole topic %q of the cluster with this key, %s\n", t.Name, until)
		fmt.Fprintf(errs, "its count is %d, and its owner is %s\n", t.Count, t.Policy.Owner.Fingerprint())
	}
	if !v.Bool("json") {
		return nil
	}
	return printJSON(v.Context, struct {
		Topic    string        `json:"topic"`
		Block    uint64        `json:"block"`
		Time     uint64        `json:"time"`
		Count    uint64        `json:"count"`
		Complete bool          `json:"complete"`
		Policy   *topic.Policy `json:"policy,omitempty"`
	}{t.Name, t.Header.Epoch, t.Header.Time, t.Count, t.Complete, t.Policy})
}
