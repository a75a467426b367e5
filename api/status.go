package api

import (
	"time"

	"abad/bft"
)

// Status is the state of a node.
type Status struct {
	Node      bft.ID    `json:"node"`              // -1: a follower, which is no member
	Height    uint64    `json:"height"`            // height of the last block
	Hash      bft.Hash  `json:"hash"`              // hash of the last block; zero if there is none
	Ready     bool      `json:"ready"`             // whether the node is not behind, and has links to enough peers for a decision
	Unready   []string  `json:"unready,omitempty"` // why the node is not ready, for people
	Peers     []Peer    `json:"peers"`             // the other nodes in roster order
	Nodes     int       `json:"nodes"`
	Faulty    int       `json:"faulty"` // f, the number of nodes that can fail at the same time
	Cluster   bft.Hash  `json:"cluster"`
	Era       uint64    `json:"era"`
	Ended     []bft.Tip `json:"ended"`               // last block of each earlier era, like 812:5f3a...
	Rules     bft.Rules `json:"rules"`               // the protocol version in this era
	NewRules  bft.Rules `json:"new_rules,omitempty"` // a newer protocol version that this node supports; the next membership change activates it
	Certified uint64    `json:"certified"`           // the last block with a certificate, which proves all earlier ones
	Silent    uint64    `json:"silent"`              // last epoch in which this node does not vote because it lost its store; 0 if it did not
	Stuck     bool      `json:"stuck"`               // more than f nodes have lost their stores, so they cannot resume voting by themselves: see abad reopen
	Converted *uint64   `json:"converted,omitempty"` // set if the store is from version 0.1.0 and needs abad reopen: the last block whose values the node lacks
	Behind    uint64    `json:"behind"`              // number of blocks that peers have certificates for and this node lacks
	Open      []Epoch   `json:"open"`                // epochs in progress
	Waiting   int       `json:"waiting"`             // number of batches here that are in no block yet
	Queued    int64     `json:"queued"`              // bytes of this node's values that are in no block yet
	Values    uint64    `json:"values"`              // number of values in blocks since the process started
	Coins     uint64    `json:"coins"`               // number of common coins used since the process started
	MaxValue  int       `json:"max_value"`           // limit for a payload at this node, in bytes
	First     uint64    `json:"first"`               // block from which all values are here; earlier ones were pruned, unless Gaps says otherwise
	Unindexed uint64    `json:"unindexed,omitempty"` // number of blocks that the index of ids still lacks, while it is being built

	// Name is the node's name as a member, if it has one.
	Name string `json:"name,omitempty"`
	// Names has the names of all members in roster order, with "" for one without. It is nil if none has a name.
	Names []string `json:"names,omitempty"`

	// Gaps has all blocks whose values are not here. A member omits it if these are just the blocks before First.
	Gaps []Range `json:"gaps,omitempty"`
	// HeaderGaps has those of them whose headers are not here either.
	HeaderGaps []Range `json:"header_gaps,omitempty"`
	// Unopened has the blocks among which sealed values are pending, because no peer that responds has their openings.
	Unopened []Range `json:"unopened,omitempty"`

	Started time.Time `json:"started"`
	Skew    float64   `json:"skew_s,omitempty"` // seconds by which the node's clock is ahead of the others; only if this is a minute or more
	// IDTime is the time to use in new ids, in Unix milliseconds, according to the clocks in the log. It is set only while
	// the node is cut off, when an id with its height may already have expired (since protocol version 2).
	IDTime uint64 `json:"id_time,omitempty"`
	// Lag is the age of a follower's copy in seconds: the follower has every block that a ready node had that long ago.
	// Until it knows of such a moment, Lag is the time since it started.
	Lag float64 `json:"lag_s,omitempty"`
	// Blocked says why a node cannot recover by itself, and what its operator can do. It is empty otherwise.
	Blocked string `json:"blocked,omitempty"`
	// Halted says why a running node does not vote, or why a follower does not copy. It is empty otherwise.
	Halted    Halt       `json:"halted,omitempty"`
	Integrity *Integrity `json:"integrity,omitempty"` // nil from releases that do not check their store
	// AccusationTrouble says why the node cannot read or write a record of a peer's violation. It is empty otherwise.
	AccusationTrouble string `json:"accusation_trouble,omitempty"`
	// Topics is nil before protocol version 3.
	Topics *TopicStatus `json:"topics,omitempty"`
	// Signature is the node's own signature on its height after a linearizable read. It is set if the request has a nonce.
	Signature []byte `json:"signature,omitempty"`
}

// Halt is a reason why a node does not vote.
type Halt string

// The reasons. Later releases may add some.
const (
	HaltDiskFull Halt = "disk_full"      // or out of inodes or file descriptors; it resumes when there is room
	HaltCorrupt  Halt = "corrupt"        // it resumes when peers have repaired the records that it needs
	HaltTwoLogs  Halt = "two_logs"       // its blocks differ from the certified ones
	HaltTransfer Halt = "state_transfer" // it resumes when it has the state of its peers, which have pruned or must confirm its backup
)

// Integrity reports the corruption that a node has found in its store. A scrub is the periodic check of the whole
// store.
type Integrity struct {
	Corrupt   int       `json:"corrupt"`           // records that wait for a good copy
	Blocks    []uint64  `json:"blocks,omitempty"`  // the first 100 blocks that these belong to
	Repaired  uint64    `json:"repaired"`          // records and files, since the store was made
	ScrubLeft uint64    `json:"scrub_left"`        // blocks that the present scrub has not read yet; 0: none is under way
	Scrubbed  time.Time `json:"scrubbed,omitzero"` // when the last scrub ended
}

// Epoch is an epoch in progress.
type Epoch struct {
	Epoch   uint64 `json:"epoch"`
	Decided int    `json:"decided"` // number of decided slots
}

// Peer is what a node knows of another node.
type Peer struct {
	Node      bft.ID  `json:"node"`
	Name      string  `json:"name,omitempty"` // at a follower, of the member that the source says it is
	Up        bool    `json:"up"`
	Height    uint64  `json:"height"` // according to its last message
	Certified uint64  `json:"certified"`
	Addr      string  `json:"addr"`
	RTT       float64 `json:"rtt_ms"`
	Faults    uint64  `json:"faults"`          // number of messages from this peer that no correct node sends, until the operator clears them
	Error     string  `json:"error,omitempty"` // why the link is down
}

// Ready is the response of /readyz. The status is 200 if all checks pass. Otherwise it is 503, and the response also
// has the fields of an [Error].
type Ready struct {
	Ready  bool         `json:"ready"`
	Checks []ReadyCheck `json:"checks"`
	*Error              // nil if the node is ready
}

// ReadyCheck is one condition for a node to be ready.
type ReadyCheck struct {
	Name string `json:"name"` // "driver", "store", "memory", "peers", "caught_up", "values" or "topics"
	OK   bool   `json:"ok"`
	Text string `json:"text"` // details for people
}

// Stats has the counters of a node, for benchmarks. They start at 0 with the process,
// except for Height and Transactions, which the store remembers.
type Stats struct {
	Time time.Time `json:"time"` // when the counters were read

	Height       uint64 `json:"height"`
	Values       uint64 `json:"values"`       // number of values in blocks
	Coins        uint64 `json:"coins"`        // number of common coins used
	Transactions uint64 `json:"transactions"` // number of synced writes to the store
	Queued       int64  `json:"queued"`       // bytes of this node's values that are in no block yet

	MessagesIn  uint64  `json:"messages_in"`
	MessagesOut uint64  `json:"messages_out"`
	Wire        Traffic `json:"wire"`    // QUIC packets, without the headers of UDP and IP
	Control     Traffic `json:"control"` // frames with votes
	Push        Traffic `json:"push"`    // batches that this node sent or got without a request
	Request     Traffic `json:"request"` // answers to requests

	Slots  uint64 `json:"slots"`  // number of slots in blocks that this node voted on
	Rounds uint64 `json:"rounds"` // number of rounds that these slots took

	CPU         int64  `json:"cpu_ns"`      // processor time of the process, user and system
	RSS         int64  `json:"rss"`         // memory of the process in bytes; 0 if the system does not tell
	Allocations uint64 `json:"allocations"` // number of memory allocations
	Allocated   uint64 `json:"allocated"`   // bytes of all allocations
}

// Traffic counts units and bytes of one kind. The bytes include our own framing, but
// that of QUIC only in Wire.
type Traffic struct {
	In       uint64 `json:"in"`
	Out      uint64 `json:"out"`
	BytesIn  uint64 `json:"bytes_in"`
	BytesOut uint64 `json:"bytes_out"`
}

// LogLevel is the lowest level of the lines that a node logs.
type LogLevel struct {
	Level string `json:"level"` // "debug", "info", "warn" or "error"
}

// TokenLists has, for each member, the signed list of its tokens that are not revoked. A member token is an API token
// that one member issues and all nodes accept.
type TokenLists struct {
	Lists [][]byte `json:"lists"`
	// Waiting says that the sender may have missed a revocation, and so takes no member tokens.
	Waiting bool `json:"waiting,omitempty"`
}

// Range is the blocks from First to Last.
type Range struct {
	First uint64 `json:"first"`
	Last  uint64 `json:"last"`
}
