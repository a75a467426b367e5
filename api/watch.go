package api

import (
	"time"

	"abad/bft"
)

// Epochs has the epochs in progress, as seen by one node.
type Epochs struct {
	Height uint64      `json:"height"` // height of the last block
	Open   []EpochView `json:"open"`   // in ascending order
	// Last is the last epoch that this process completed itself, in its final state.
	// Blocks from peers do not count.
	Last       *EpochView `json:"last,omitempty"`
	Thresholds Thresholds `json:"thresholds"`
}

// Thresholds has the quorum sizes of reliable broadcast and binary agreement in this cluster.
type Thresholds struct {
	Echo    int `json:"echo"`    // number of ECHO for one header after which a node sends READY
	Deliver int `json:"deliver"` // number of READY after which a node accepts the header
	Wait    int `json:"wait"`    // number of AUX that end a round: n-f
}

// EpochView is an epoch, as seen by one node.
type EpochView struct {
	Epoch uint64  `json:"epoch"`
	For   float64 `json:"for_ms"` // time since this node opened the epoch; for a finished one, until its block was on disk; 0 if this node did not open it
	Slots []Slot  `json:"slots"`  // in roster order
}

// Slot is the part of one proposer in an epoch: the broadcast of its header, and the
// agreement on whether the header is in.
type Slot struct {
	Val         bool     `json:"val"`         // whether the header has arrived
	Echo        []bft.ID `json:"echo"`        // nodes whose ECHO has arrived
	Conflicting []bft.ID `json:"conflicting"` // nodes of echo that echoed another header than the majority: the proposer lies, or they do
	Ready       []bft.ID `json:"ready"`       // nodes whose READY has arrived
	Aux         []bft.ID `json:"aux"`         // nodes whose AUX has arrived, in round AuxRound; empty once all nodes have decided
	AuxRound    int      `json:"aux_round"`
	Rounds      int      `json:"rounds"` // number of rounds at this node
	Coins       int      `json:"coins"`
	Benched     bool     `json:"benched"`  // whether the proposer was suspected from the start; only in protocol versions 0 to 2
	Rejected    bool     `json:"rejected"` // whether this node voted against the slot
	Decided     bool     `json:"decided"`
	Accepted    bool     `json:"accepted"` // whether the header is in the block, once this is decided
}

// Activity describes the recent past at one node.
type Activity struct {
	Time      time.Time   `json:"time"`
	Blocks    []BlockNote `json:"blocks"`    // the newest blocks, at most 128, in order
	Seconds   []Second    `json:"seconds"`   // the last 120 seconds, without those that have no block
	Proposers []Proposer  `json:"proposers"` // in roster order, for the same blocks
}

// BlockNote is a short description of a block.
type BlockNote struct {
	Height   uint64   `json:"height"`
	Time     uint64   `json:"time"`    // of the log, in Unix milliseconds
	Took     float64  `json:"took_ms"` // time from opening the epoch until the block was on disk; 0 if the block came from peers or is from an earlier process
	Values   uint64   `json:"values"`
	Accepted []bft.ID `json:"accepted"`
}

// Second counts the blocks that this node stored within one second.
type Second struct {
	Second int64   `json:"second"` // in Unix time
	Blocks int     `json:"blocks"`
	Values uint64  `json:"values"`
	Mean   float64 `json:"mean_ms"` // mean time of the blocks whose epochs this node opened; 0 if there are none
	Most   float64 `json:"most_ms"`
}

// Proposer says how many of the newest blocks have a header of this node.
type Proposer struct {
	Node     bft.ID `json:"node"`
	Accepted int    `json:"accepted"`
	Blocks   int    `json:"blocks"` // number of blocks that were counted
}

// Links has the links between all nodes, as each node sees its own.
type Links struct {
	Views []View `json:"views"` // in roster order
	// Accusations has the nodes that the views accuse of violating the protocol.
	Accusations []Accusation `json:"accusations,omitempty"`
	// Spare is how many more nodes may fail, and negative if too many have. It is nil from older releases.
	Spare *int `json:"spare,omitempty"`
}

// Accusation says which nodes report that another has violated the protocol. Either it is faulty or all of them are.
// Votes are not signed, so this proves nothing to a third party.
type Accusation struct {
	Node   bft.ID   `json:"node"` // the accused
	By     []bft.ID `json:"by"`
	Faults uint64   `json:"faults"` // number of invalid messages that they report together
	Text   string   `json:"text"`   // the same for people
}

// View has the links of one node. Nobody else has checked what it says.
type View struct {
	Node  bft.ID `json:"node"`
	Error string `json:"error,omitempty"` // why the node did not answer; then Links is empty
	Idle  bool   `json:"idle,omitempty"`  // the node says that it does not vote: it is halted, or has lost its store
	Links []Link `json:"links"`           // in roster order; ignore the node's entry for itself
}

// Link is one node's view of its connection to a peer.
type Link struct {
	Up     bool    `json:"up"`
	RTT    float64 `json:"rtt_ms"`
	Faults uint64  `json:"faults"` // number of messages from the other node that no correct node sends
}

// Check is the result of checking the proof of a value at the node.
type Check struct {
	Entry
	Valid  bool     `json:"valid"`
	Error  string   `json:"error,omitempty"` // why the proof is not valid
	Key    string   `json:"key"`             // public key of the cluster that was used for the check, in hexadecimal
	Hash   bft.Hash `json:"hash"`            // hash of the block's header, which the certificate signs
	Batch  bft.Hash `json:"batch"`           // BLAKE3-256 of the value's batch
	Record uint32   `json:"record"`          // index of the value in its batch
	Path   int      `json:"path"`            // number of hashes from the batch to the root
	Bytes  int      `json:"bytes"`           // size of the proof in bytes
}
