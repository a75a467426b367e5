// Package api has the JSON documents of the HTTP API. The server and the client share
// them.
//
// IDs and hashes are lower-case hexadecimal. Payloads are base64 (RFC 4648, section 4,
// with padding). Heights and counts are JSON numbers. Later versions may add members,
// so readers must ignore unknown ones.
package api

import (
	"encoding/base64"
	"encoding/hex"
	"strconv"

	"abad/batch"
	"abad/bft"
)

// IDHeader is the request header with the id of a submitted value, as 32 hexadecimal
// digits. Answers repeat it. The name of the header is from the IETF draft on
// idempotency keys.
const IDHeader = "Idempotency-Key"

// OwnIDHeader, with the value "true", says that the client has made the ids of a request at random. The node then takes
// the values even if it knows the ids from others: a faulty node that has seen an id cannot use it up.
const OwnIDHeader = "Abad-Own-Id"

// RequestIDHeader identifies a request in logs. Every answer has it. The server keeps
// the client's id if that has at most 64 letters, digits and - _ . : / + =. Otherwise
// it makes one.
const RequestIDHeader = "X-Request-Id"

// ClusterHeader names the cluster that a request is for, in hexadecimal. A node of another one refuses the request
// with status 412. Pages and streams of the log have the header too, with the node's cluster.
const ClusterHeader = "Abad-Cluster"

// Receipt is the answer to a submission once the value is in a block.
type Receipt struct {
	Block uint64        `json:"block"` // height of the block
	Index uint64        `json:"index"` // among the block's values, from 0
	ID    batch.ValueID `json:"id"`
	MS    float64       `json:"ms"`              // time from the node's accepting the value until it was in a block, in milliseconds
	Ahead bool          `json:"ahead,omitempty"` // f+1 other nodes have the block, but this one does not have it yet
	// Sealed says whether the nodes open a sealed value. Answers on a stream of values do not have it.
	Sealed Sealed `json:"sealed,omitempty"`
}

// Pending is the answer to a submission whose value is in no block yet.
type Pending struct {
	ID      batch.ValueID `json:"id"`
	Pending bool          `json:"pending"` // always true
}

// States of a [Value].
const (
	Undecided = "pending"
	Decided   = "decided"
)

// Value is the state of a value that was submitted to a node.
type Value struct {
	ID    batch.ValueID `json:"id"`
	State string        `json:"state"` // [Undecided] or [Decided]
	Block uint64        `json:"block"` // 0 while the value is pending
	Index uint64        `json:"index"`
	// Others says that later values have the same id, because of a race or a faulty node. This is the first one.
	Others bool `json:"others,omitempty"`
}

// RecordAgreement is the type of an entry that is a node's proposal in an agreement.
const RecordAgreement = "agreement"

// RecordOutcome is the type of an entry that makes the outcome of a vote or an agreement final.
const RecordOutcome = "outcome"

// Entry is a value in the log.
type Entry struct {
	Block uint64        `json:"block"`
	Index uint64        `json:"index"`
	ID    batch.ValueID `json:"id"`
	Value []byte        `json:"value"`          // as it was submitted, and as proofs have it; see [Entry.Content]
	Type  string        `json:"type,omitempty"` // type of a record that the nodes wrote themselves, which are shown on request; "" for a client's value

	Sealed  Sealed `json:"sealed,omitempty"`
	Text    []byte `json:"text,omitempty"`    // what was in a sealed value that is open
	Opening string `json:"opening,omitempty"` // the cluster's signature that opens it, in hexadecimal

	Of *Summary `json:"-"` // the block, with its first value in a stream that has summaries; nil otherwise
}

// Summary is what a stream of values says about each block, if it is asked to.
type Summary struct {
	Height uint64 `json:"height"`
	Era    uint64 `json:"era"`
	Time   uint64 `json:"time"`   // of the log, in Unix milliseconds
	Values uint64 `json:"values"` // number of values that the block adds to the log

	Hash     bft.Hash `json:"hash"`
	Previous bft.Hash `json:"previous"` // of the block before, which a stream leaves out if it has no values
}

// Position returns the position of the entry in the log.
func (e Entry) Position() Position { return Position{e.Block, e.Index} }

// Content returns what the sender has to say: the value, or its text if it was sealed. It is nil if that is not open.
func (e Entry) Content() []byte {
	if e.Sealed != "" {
		return e.Text
	}
	return e.Value
}

// Append appends the entry to buf as JSON. The result is that of encoding/json, but
// without its allocations, because clients read millions of entries.
func (e Entry) Append(buf []byte) []byte {
	buf = append(buf, `{"block":`...)
	buf = strconv.AppendUint(buf, e.Block, 10)
	buf = append(buf, `,"index":`...)
	buf = strconv.AppendUint(buf, e.Index, 10)
	buf = append(buf, `,"id":"`...)
	buf = hex.AppendEncode(buf, e.ID[:])
	buf = append(buf, `","value":"`...)
	buf = base64.StdEncoding.AppendEncode(buf, e.Value)
	if e.Type != "" {
		buf = append(buf, `","type":"`...)
		buf = append(buf, e.Type...) // a constant that needs no escaping
	}
	if e.Sealed != "" {
		buf = append(append(buf, `","sealed":"`...), e.Sealed...) // so is this
	}
	if len(e.Text) > 0 {
		buf = base64.StdEncoding.AppendEncode(append(buf, `","text":"`...), e.Text)
	}
	if e.Opening != "" {
		buf = append(append(buf, `","opening":"`...), e.Opening...)
	}
	return append(buf, `"}`...)
}

// Size returns the largest size that [Entry.Append] can add, in bytes.
func (e Entry) Size() int {
	size := EntrySize(len(e.Value))
	if e.Sealed != "" {
		size += len(`,"sealed":"","text":"","opening":""`) + len(e.Sealed) + base64.StdEncoding.EncodedLen(len(e.Text)) + len(e.Opening)
	}
	return size
}

// EntrySize returns the largest size that [Entry.Append] can add for a payload of this
// size that is not sealed, in bytes: two numbers of 20 digits, the id, and 60 bytes of JSON.
func EntrySize(payload int) int {
	return base64.StdEncoding.EncodedLen(payload) + 2*20 + 2*len(batch.ValueID{}) + 60
}

// Page is a part of the log.
type Page struct {
	Values []Entry  `json:"values"`
	Next   Position `json:"next"`   // where the next part begins
	Height uint64   `json:"height"` // height of the last block; the log ends here if Next is beyond it
}

// End reports whether the log ends with this page.
func (p Page) End() bool { return p.Next.Block > p.Height }

// Error is the body of every answer that reports an error.
type Error struct {
	Error string `json:"error"`          // for people
	Code  Code   `json:"code,omitempty"` // for programs; release 34f4a9ca and earlier ones send none
	Hint  string `json:"hint,omitempty"` // what to do about it
	// Height is the last block that was searched for a value that was not found.
	Height *uint64 `json:"height,omitempty"`
	// First is the next block that has its values, if some that were asked for are pruned.
	First uint64 `json:"first,omitempty"`

	RequestID string `json:"request_id,omitempty"` // also in the node's log
}
