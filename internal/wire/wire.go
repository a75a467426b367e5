// Package wire numbers the messages and requests between members. Nodes speak them, and so do
// members that are making their key (package keygen).
package wire

import (
	"abad/bft"
	"abad/internal/decision"
	"abad/net"
)

// Kinds of messages, in the first byte.
const (
	LedgerMsg   byte = 1 // a set of votes, see package ledger
	DecisionMsg byte = 2
	BatchMsg    byte = 3 // a small batch
	FoundingMsg byte = 4
	StampMsg    byte = 5 // only for peers that have answered SwapStamp
)

// Kinds of requests, with what the body has.
const (
	AskBatch      byte = 1  // its digest
	AskBlocks     byte = 2  // a [BlockRequest]
	AskTip        byte = 3  // how long the asking node is silent
	AskDecided    byte = 4  // the name of a decision
	AskLinks      byte = 5  // nothing
	AskShares     byte = 6  // the height of a block to sign
	AskLocks      byte = 12 // as AskClaim, with the answer of release 9eec08bf
	AskKey        byte = 7  // nothing; the answer helps the asking member to its share of the key
	AskAttested   byte = 8  // topics
	AskBeacon     byte = 9  // the height of a block of an earlier key
	AskOpenings   byte = 10 // the names of openings of sealed values
	AskOutcome    byte = 11 // the outcome of a vote or an agreement to sign
	AwaitAttested byte = 13 // topics, as for AskAttested; the peer answers when it has said something on one of them
	AskBlock      byte = 14 // its height; for a repair
	AskNames      byte = 15 // the height of a block whose names of values need a repair
	AskHoldings   byte = 16 // nothing; the asking node has a damaged store
	SwapStamp     byte = 17 // a stamp of the asking node's store, or nothing; the answer has the one before
	AskBudget     byte = 18 // nothing; the answer says how many bytes the asking member may add
	AskFrontier   byte = 19 // nothing; the answer is for fresh reads, and empty while the peer is not sure of its past
	AskClaim      byte = 20 // the name of a vote that was open when an era with rules 0 or 1 ended
)

// BlockRequest asks for certified blocks from a height on.
type BlockRequest struct {
	From uint64 `cbor:"0,keyasint"`
	// Whole asks for small batches too. A node that is far behind has none of them.
	Whole bool `cbor:"1,keyasint,omitempty"`
}

// Frame puts the kind before a message.
func Frame(kind byte, msg []byte) []byte {
	return append(append(make([]byte, 0, 1+len(msg)), kind), msg...)
}

// Decision puts a message about a decision on a link.
func Decision(to bft.ID, msg decision.Msg) net.Outgoing {
	return net.Outgoing{Topic: msg.Name, To: to, Msg: Frame(DecisionMsg, msg.Encode())}
}
