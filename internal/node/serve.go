package node

import (
	"fmt"
	"io"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logsync"
	"abad/internal/wire"
	"abad/store"
)

// requestCost estimates the processor time of an answer: two signatures, about sixty blocks with
// their small batches, the commitments of a large cluster's key, or the statements on as many
// topics as a request can have.
func requestCost(kind byte) time.Duration {
	switch kind {
	case wire.AskShares, wire.AskKey:
		return 1500 * time.Microsecond
	case wire.AskBlocks:
		return 4 * time.Millisecond
	case wire.AskAttested:
		return time.Millisecond
	}
	return 0
}

// serve answers requests of peers. They get blocks only up to the height certified.
func serve(s *store.Store, ended bft.Ended, certified uint64, kind byte, body []byte) ([]byte, error) {
	switch kind {
	case wire.AskBatch:
		var d bft.Hash
		if err := d.UnmarshalBinary(body); err != nil {
			return nil, err
		}
		return s.Batch(d)
	case wire.AskBlocks:
		var r wire.BlockRequest
		if err := codec.Unmarshal(body, &r); err != nil {
			return nil, fmt.Errorf("request for blocks: %w", err)
		}
		return logsync.Log{Store: s, Ended: ended, Certified: certified}.Message(r.From, r.Whole)
	case wire.AskDecided:
		return serveDecided(s, string(body))
	}
	return nil, fmt.Errorf("unknown request %d", kind)
}

// Send answers a follower, see [logsync.Log.Send].
func (n *Node) Send(w io.Writer, from, values uint64) error {
	return logsync.Log{Store: n.store, Ended: n.config.Ended, Certified: n.head.certified.Load()}.Send(w, from, values)
}
