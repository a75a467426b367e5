// Package wire numbers the messages and requests between members. Nodes speak them, and so do
// members that are making their key (package keygen).
package wire

import (
	"abad/bft"
	"abad/internal/protocol/decision"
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

// Kinds of requests. Package node/peers has the table of their bodies and answers.
const (
	AskBatch        byte = 1
	AskBlocks       byte = 2
	AskTip          byte = 3
	AskDecided      byte = 4
	AskLinks        byte = 5
	AskShares       byte = 6
	AskLocks        byte = 12
	AskKey          byte = 7
	AskAttested     byte = 8
	AskBeacon       byte = 9
	AskOpenings     byte = 10
	AskOutcome      byte = 11
	AwaitAttested   byte = 13
	AskBlock        byte = 14
	AskNames        byte = 15
	AskHoldings     byte = 16
	SwapStamp       byte = 17
	AskBudget       byte = 18
	AskFrontier     byte = 19
	AskClaim        byte = 20
	AskSnapshot     byte = 21
	AskChunk        byte = 22
	AskBeacons      byte = 23
	AskBeaconShares byte = 24
	AskOlder        byte = 25
	AskTopics       byte = 26
	AskTopicsShare  byte = 27
	AskTokenLists   byte = 28
	AskBatches      byte = 29
	AskTopicValues  byte = 30
	AskResultNames  byte = 31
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
