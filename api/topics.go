package api

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"time"

	"abad/bft"
	"abad/topic"
)

// Outcome says whether a topic accepted a signed entry. Except for [EntryPending], it is final, and the same at all
// correct nodes.
type Outcome string

// The outcomes.
const (
	EntryAppended        Outcome = "appended"
	EntryChanged         Outcome = "changed"          // it was a change of the policy, and has taken effect
	EntryNotAllowed      Outcome = "not_allowed"      // the policy at its position in the log does not allow its writer
	EntryConditionFailed Outcome = "condition_failed" // this is tested first
	EntryPending         Outcome = "pending"          // send it again to learn more
)

// Counts reports whether the topic accepted the entry or the policy change.
func (o Outcome) Counts() bool { return o == EntryAppended || o == EntryChanged }

// TopicReceipt is the answer to a signed entry.
type TopicReceipt struct {
	Topic   string   `json:"topic"`
	Digest  bft.Hash `json:"digest"` // see [topic.Signed.Digest]
	Outcome Outcome  `json:"outcome"`
	Number  uint64   `json:"number,omitempty"` // the entry's number in the topic, if it was appended
	Count   uint64   `json:"count"`            // the number of entries in the topic, right after this one
	Block   uint64   `json:"block"`
	Index   uint64   `json:"index"`
	Time    uint64   `json:"time"` // of the block, in Unix milliseconds
}

// Err returns nil if the topic accepted the entry. Otherwise the error wraps [topic.ErrNotAllowed] or
// [topic.ErrConditionFailed], or says that the entry is still pending.
func (r TopicReceipt) Err() error {
	switch {
	case r.Outcome.Counts():
		return nil
	case r.Outcome == EntryNotAllowed:
		return fmt.Errorf("%w to the topic %q", topic.ErrNotAllowed, r.Topic)
	case r.Outcome == EntryConditionFailed:
		return fmt.Errorf("%w: the count of the topic %q is %d", topic.ErrConditionFailed, r.Topic, r.Count)
	}
	return errors.New("the outcome of the entry is not known yet")
}

// TopicRefusal is the response when a single entry is posted and the topic rejects it.
type TopicRefusal struct {
	Error
	TopicReceipt
}

// MaxEntries is how many entries a request can append, and how many a page has at most.
const MaxEntries = 1000

// Append is a request to append entries, in this order.
type Append struct {
	Entries [][]byte `json:"entries"` // each as it is in the log, in base64
	// After is the height of a block that contains the entries, according to another node. This node waits briefly for
	// that block, so that it need not put them into the log again.
	After uint64 `json:"after,omitempty"`
}

// Appended answers an [Append].
type Appended struct {
	Receipts []TopicReceipt `json:"receipts"`
}

// TopicEntry is an entry that a topic has accepted.
type TopicEntry struct {
	Number uint64    `json:"number"` // from 1; for a change, that of the last entry before it
	Block  uint64    `json:"block"`
	Index  uint64    `json:"index"`
	Time   uint64    `json:"time"` // of the block, in Unix milliseconds
	Writer topic.Key `json:"writer"`
	Digest bft.Hash  `json:"digest"`

	// Change says that this is a policy change rather than an ordinary entry. Policy is set for a change, and for an entry
	// that created its topic.
	Change bool          `json:"change,omitempty"`
	Policy *topic.Policy `json:"policy,omitempty"`

	// Pruned says that the node has deleted Header, Value and Signature. The signed message is Header followed by Value.
	Pruned    bool   `json:"pruned,omitempty"`
	Header    string `json:"header,omitempty"`
	Value     []byte `json:"value,omitempty"`     // base64
	Signature string `json:"signature,omitempty"` // as ssh-keygen writes it
}

// TopicQuery selects a list: all entries of a topic, one writer's entries, or the topic's policy changes. With only
// Topic set, it selects all entries from the start. To begin later, set at most one of Offset, From, Since and Last.
type TopicQuery struct {
	Topic   string
	Writer  *topic.Key // only the entries of this writer
	Changes bool       // the versions of the policy, in place of the entries

	Offset uint64    // skip this many items of the list
	From   uint64    // begin with the first item that has at least this number
	Since  time.Time // begin with the first item that is no older than this
	Last   uint64    // begin this many items before the end
	Limit  int       // the most items on a page; 0 means [MaxEntries]
}

// Parameters returns the query as GET /v1/topics/NAME takes it.
func (q TopicQuery) Parameters() url.Values {
	v := url.Values{}
	for name, n := range map[string]uint64{"offset": q.Offset, "from": q.From, "last": q.Last, "limit": uint64(max(q.Limit, 0))} {
		if n > 0 {
			v.Set(name, strconv.FormatUint(n, 10))
		}
	}
	if !q.Since.IsZero() {
		v.Set("since", q.Since.UTC().Format(time.RFC3339Nano))
	}
	if q.Writer != nil {
		v.Set("writer", q.Writer.String())
	}
	if q.Changes {
		v.Set("changes", "true")
	}
	return v
}

// Check returns what is wrong with a query, or nil.
func (q TopicQuery) Check() error {
	starts := slices.DeleteFunc([]bool{q.Offset > 0, q.From > 0, !q.Since.IsZero(), q.Last > 0}, func(set bool) bool { return !set })
	switch {
	case len(starts) > 1:
		return errors.New("offset, from, since and last each say where to begin, and cannot be combined")
	case q.Changes && q.Writer != nil:
		return errors.New("changes and writer cannot be combined")
	case q.Limit < 0:
		return errors.New("the limit is negative")
	}
	return topic.CheckName(q.Topic)
}

// After returns the query for the next page, given a page that answers q.
func (q TopicQuery) After(page TopicPage) TopicQuery {
	if len(page.Entries) == 0 && q.Last == 0 {
		return q
	}
	return TopicQuery{Topic: q.Topic, Writer: q.Writer, Changes: q.Changes, Offset: page.Offset + uint64(len(page.Entries)), Limit: q.Limit}
}

// Skips reports whether From or Since exclude an item with this number and time.
func (q TopicQuery) Skips(number, unixMilli uint64) bool {
	return number < q.From || time.UnixMilli(int64(unixMilli)).Before(q.Since)
}

// TopicPage is one page of the list that a [TopicQuery] selects. [abad/proof.TopicChecker] verifies it.
type TopicPage struct {
	Cluster bft.Hash   `json:"cluster"`
	Topic   string     `json:"topic"`
	Writer  *topic.Key `json:"writer,omitempty"`
	Changes bool       `json:"changes,omitempty"`

	Height  uint64       `json:"height"` // the page shows the list as it was after this block
	Count   uint64       `json:"count"`  // the length of the whole list; 0 for a topic that does not exist
	Offset  uint64       `json:"offset"` // how many of its items come before these
	Entries []TopicEntry `json:"entries"`

	// Era is the node's present era, as in its status. A page with a proof omits it, because the proof names an era itself.
	Era uint64 `json:"era,omitempty"`

	Key   string `json:"key,omitempty"`   // the cluster's key that has signed, according to this node
	Proof []byte `json:"proof,omitempty"` // base64, on request; docs/proofs.md has the format
}

// End reports whether the list ends with this page.
func (p TopicPage) End() bool { return p.Offset+uint64(len(p.Entries)) >= p.Count }

// Topic is the state of a topic.
type Topic struct {
	Name    string       `json:"name"`
	Count   uint64       `json:"count"`   // the number of entries
	Version uint64       `json:"version"` // the version of the policy, from 1
	Policy  topic.Policy `json:"policy"`
}

// TopicList is a page of topics, sorted by name. It is one node's claim, and has no proof.
type TopicList struct {
	Topics []Topic `json:"topics"`
	More   bool    `json:"more"` // there are more after the last one
	Height uint64  `json:"height"`
}

// TopicStatus says how far a node or a follower has computed its topics.
type TopicStatus struct {
	Height  uint64 `json:"height"`            // the last block that it has applied
	Entries uint64 `json:"entries"`           // how many it has judged, including refused ones
	Signed  uint64 `json:"signed"`            // the block up to which it can prove topics without other nodes
	Trouble string `json:"trouble,omitempty"` // why it cannot go on for now
}
