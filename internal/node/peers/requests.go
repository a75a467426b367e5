package peers

import (
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/log/beacons"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/log/topics"
	"abad/internal/log/unseal"
	"abad/internal/node/wire"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// The requests between nodes. Each has its body and its answer, its kind, the largest answer in bytes, the processor time
// of an answer, and the words with which a malformed body is refused.
var (
	// Package mempool sends and serves these.
	AskBatch  = Request[bft.Hash, []byte]{wire.AskBatch, batch.MaxSize, 0, ""}
	AskBudget = Request[Nothing, GrantAnswer]{wire.AskBudget, 32, 0, ""}

	// Package mempool sends and serves this too. The answer has an entry for each digest, which is empty if the peer lacks the batch or has no room.
	AskBatches = Request[[]bft.Hash, [][]byte]{wire.AskBatches, BatchesSize + 8*MaxBatches, 0, "request for batches: "}

	// Package catchup sends and serves these. The answer to AskBlocks is a [logsync.Offer], and its cost that of about sixty blocks.
	AskBlocks = Request[wire.BlockRequest, []byte]{wire.AskBlocks, logsync.MaxOfferBytes, 4 * time.Millisecond, "request for blocks: "}
	AskBlock  = Request[uint64, logsync.RawBlock]{wire.AskBlock, logsync.OfferBytes, readCost, "request for a block: "}
	AskNames  = Request[NamesRequest, []byte]{wire.AskNames, maxNames, readCost, "request for names: "}
	AskOlder  = Request[OlderRequest, []logsync.RawBlock]{wire.AskOlder, 2 * logsync.OfferBytes, readCost, "request for older blocks: "}

	// Package transfer sends and serves these. Only a release without them refuses AskSnapshot.
	AskSnapshot = Request[SnapshotRequest, SnapshotAnswer]{wire.AskSnapshot, maxDigests, readCost, "request for a snapshot: "}
	AskChunk    = Request[ChunkRequest, []byte]{wire.AskChunk, ChunkSize, readCost, "request for a chunk: "}

	// Package signer sends and serves these, for a height. The commitments to the key of 256 nodes take 17 KB.
	AskShares = Request[uint64, ledger.Cert]{wire.AskShares, 4 * ledger.ShareSize, signCost, "request for shares: "}
	AskBeacon = Request[uint64, BeaconAnswer]{wire.AskBeacon, 32 << 10, 0, "request for a beacon: "}

	// Package signer sends and serves these too. The answer has a signature for each block, which is empty if the peer has none.
	AskBeacons      = Request[BeaconsRequest, [][]byte]{wire.AskBeacons, maxBeacons, 2 * time.Millisecond, "request for beacons: "}
	AskBeaconShares = Request[BeaconsRequest, [][]byte]{wire.AskBeaconShares, maxBeacons, 0, "request for shares of beacons: "}

	// Package rollback sends and serves this. The body is a new stamp, or empty.
	SwapStamp = Request[[]byte, KeptStamp]{wire.SwapStamp, 2 * MaxStamp, 0, ""}

	// Package attester sends and serves these, and attest encodes them. AwaitAttested is held until the peer has said something.
	AskAttested   = Request[[]byte, []byte]{wire.AskAttested, attest.MaxAnswer, time.Millisecond, ""}
	AwaitAttested = Request[[]byte, []byte]{wire.AwaitAttested, attest.MaxAnswer, time.Millisecond, ""}

	// Package outcomes sends and serves these. Those with the name of a vote are for protocol versions 0 and 1, and the upgrade from them.
	AskOutcome = Request[OutcomeRequest, []byte]{wire.AskOutcome, coin.SignatureSize, signCost, "request to sign an outcome: "}
	AskDecided = Request[string, decision.Result]{wire.AskDecided, 1 << 10, 0, ""}
	AskClaim   = Request[string, handover.Claim]{wire.AskClaim, handover.MaxClaim, readCost, ""}
	AskLocks   = Request[string, handover.Claim]{wire.AskLocks, handover.MaxClaim, readCost, ""} // as release 9eec08bf answers

	// Package outcomes sends and serves this too, under those versions only. The answer has the next names in order, and none at the end.
	AskResultNames = Request[string, []string]{wire.AskResultNames, MaxResultNames*(decision.MaxName+2) + 3, time.Millisecond, ""}

	// Package node sends and serves these for package topics. The share is of the head of a height, and values are named by their places in the journal.
	AskTopics      = Request[topics.Request, topics.Answer]{wire.AskTopics, topics.MaxAnswer, 10 * time.Millisecond, "request for the records of topics: "}
	AskTopicsShare = Request[uint64, []byte]{wire.AskTopicsShare, coin.SignatureSize, signCost, "request to sign the topics: "}
	AskTopicValues = Request[[]uint64, [][]byte]{wire.AskTopicValues, topics.MaxAnswer, 10 * time.Millisecond, "request for the values of topics: "}

	// Package node sends and serves this. The body is the hash of the asking node's lists, and the limit depends on n.
	AskTokenLists = Request[bft.Hash, [][]byte]{wire.AskTokenLists, 0, time.Millisecond, "request for the lists of tokens: "}

	// [Reports] sends and serves this.
	AskLinks = Request[Nothing, report]{wire.AskLinks, maxReport, 0, ""}

	// Package node serves these. Packages offline and peers send AskHoldings, keygen AskKey, and node the others. The frontier is nil
	// while the peer is not sure of its past.
	AskTip      = Request[TipRequest, TipAnswer]{wire.AskTip, logsync.OfferBytes, 0, "request for the last block: "}
	AskFrontier = Request[Nothing, *replica.Frontier]{wire.AskFrontier, maxFrontier, 0, ""}
	AskOpenings = Request[[]logstore.OpeningName, []unseal.Answer]{wire.AskOpenings, unseal.MaxAnswer, readCost, "request for openings: "}
	AskHoldings = Request[Nothing, Holdings]{wire.AskHoldings, 64, readCost, ""}
	AskKey      = Request[Nothing, []byte]{wire.AskKey, 0, signCost, ""}
)

const (
	readCost = 200 * time.Microsecond
	signCost = 1500 * time.Microsecond // two signatures, or the commitments of a large cluster's key

	// An answer to [AskBatches] has at most MaxBatches batches, of BatchesSize bytes together.
	MaxBatches, BatchesSize = ledger.MaxListed, 1 << 20

	// MaxResultNames is how many names an answer to [AskResultNames] has at most.
	MaxResultNames = 1024

	// ChunkSize is the size of a snapshot's chunks in bytes, but for the last one.
	ChunkSize = 1 << 20
	// maxDigests is the room for the digests of a snapshot of 64 GiB.
	maxDigests = 2<<20 + 64

	// MaxStamp limits a peer's stamp, in bytes. That of this release has 56.
	MaxStamp = 128
	// maxNames is the size of the most names that a block can have, its own and carried ones.
	maxNames = (ledger.MaxValues + ledger.MemoryValues) * len(batch.Name{})
	// maxBeacons is the size of the signatures of a group, with their lengths.
	maxBeacons = beacons.MaxGroup*(coin.SignatureSize+2) + 3
	// maxFrontier is the size of a [replica.Frontier] at most: 64 open epochs, with 37 bytes for the slots of each.
	maxFrontier = 64*37 + 16
)

// Nothing is the body of a request that needs none. Whatever a peer sends in its place is ignored.
type Nothing struct{}

// TipRequest asks for a [TipAnswer]. Release 112e69c sends nothing in its place, and ignores it.
type TipRequest struct {
	Silent uint64 `cbor:"0,keyasint,omitempty"` // see [replica.Past]
}

// TipAnswer is a node's height, and the last block that it can prove.
type TipAnswer struct {
	Height uint64           `cbor:"0,keyasint"`
	Block  logsync.RawBlock `cbor:"1,keyasint,omitzero"`
	Silent uint64           `cbor:"2,keyasint,omitempty"` // see [replica.Past]
	Met    bool             `cbor:"3,keyasint,omitempty"` // it has heard the asking node speak in this era
}

// KeptStamp answers [SwapStamp].
type KeptStamp struct {
	Stamp []byte `cbor:"0,keyasint,omitempty"` // the last one of the asking node
	// Vouches says that the peer has been running ever since it got the stamp. So it has missed no later one, unless it
	// was cut off.
	Vouches bool `cbor:"1,keyasint,omitempty"`
}

// BeaconsRequest names at most [beacons.MaxGroup] blocks, both ends included.
type BeaconsRequest struct {
	From uint64 `cbor:"0,keyasint"`
	To   uint64 `cbor:"1,keyasint"`
	// Await makes [AskBeacons] wait a little for the beacon of this block, and leave out those that the peer has not verified.
	Await uint64 `cbor:"2,keyasint,omitempty"`
}

// BeaconAnswer answers [AskBeacon]: the beacon of a block from before the present key, or a share of it.
type BeaconAnswer struct {
	Beacon []byte        `cbor:"0,keyasint,omitempty"`
	Signed SignedBeacons `cbor:"1,keyasint"` // only this one
}

// SignedBeacons has the last beacons that a node of an earlier release has signed with its share of a key.
type SignedBeacons struct {
	_           struct{} `cbor:",toarray"`
	From        bft.ID   // the node's number in that era
	Nodes       int      // of that era
	Commitments []string // to the key, see [coin.ParseGroup]
	First       uint64   // the height of the first one
	Shares      []byte   // one after the other
}

// At returns the share for one block; nil: there is none.
func (s SignedBeacons) At(height uint64) []byte {
	if i := (height - s.First) * ledger.ShareSize; height >= s.First && i+ledger.ShareSize <= uint64(len(s.Shares)) {
		return s.Shares[i : i+ledger.ShareSize]
	}
	return nil
}

// NamesRequest asks for the digest of a block's stored names, or for all of them.
type NamesRequest struct {
	Height uint64 `cbor:"0,keyasint"`
	Whole  bool   `cbor:"1,keyasint,omitempty"`
}

// OlderRequest asks for the blocks from Last down to First. The answer may end sooner.
type OlderRequest struct {
	First uint64 `cbor:"0,keyasint"`
	Last  uint64 `cbor:"1,keyasint"`
}

// SnapshotRequest asks for the digests of the derived state after a block.
type SnapshotRequest struct {
	Height uint64   `cbor:"0,keyasint,omitempty"` // 0: it only asks whether the peer can make snapshots
	Parts  []string `cbor:"1,keyasint,omitempty"` // sorted
	Next   uint64   `cbor:"2,keyasint,omitempty"` // the first block that the asking node lacks
}

// SnapshotAnswer answers [AskSnapshot]. If it has neither Digests nor Pending, the peer has passed that height.
type SnapshotAnswer struct {
	Height  uint64 `cbor:"0,keyasint,omitempty"` // of its last block
	Lacks   bool   `cbor:"1,keyasint,omitempty"` // it lacks values from block Next on
	Able    bool   `cbor:"2,keyasint,omitempty"` // it can make snapshots
	Sound   bool   `cbor:"3,keyasint,omitempty"` // it also knows of no corrupt record
	Pending bool   `cbor:"4,keyasint,omitempty"` // it is making this one
	Digests []byte `cbor:"5,keyasint,omitempty"` // of the chunks, one after the other
}

// ChunkRequest asks for a chunk of the snapshot that the peer has made for the asking node.
type ChunkRequest struct {
	Height uint64 `cbor:"0,keyasint"`
	Index  uint64 `cbor:"1,keyasint,omitempty"`
}

// OutcomeRequest asks for a share of the signature of a record, or of the certificate of a vote. The answer is the
// share, or empty if the peer does not have that outcome.
type OutcomeRequest struct {
	Outcome     outcome.Outcome `cbor:"0,keyasint"`
	Certificate bool            `cbor:"1,keyasint,omitempty"`
}

// GrantAnswer answers [AskBudget].
type GrantAnswer struct {
	Size uint64 `cbor:"0,keyasint"`
	Left uint64 `cbor:"1,keyasint"`
}

// Holdings answers [AskHoldings].
type Holdings struct {
	Votes bool `cbor:"0,keyasint,omitempty"` // it is not silent
	Whole bool `cbor:"1,keyasint,omitempty"` // it has pruned nothing, is not far behind, and knows of no corrupt record
}
