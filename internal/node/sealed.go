package node

import (
	"context"
	"fmt"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/unseal"
	"abad/internal/wire"
)

// unsealing ties the unsealer to this node's links and driver.
func (n *Node) unsealing() unseal.Config {
	d := n.driver
	return unseal.Config{
		Reader: n.Reader, Store: n.store, Keys: n.keys, Key: n.config.CoinKey, Log: n.config.Log,
		Peers: slices.Collect(n.peers.others()), Witnesses: n.quorum.All() - 1, Ask: n.peers.askOpenings, Links: n.transport, Plain: d.intake.plain.has,
		Lied: func(peer bft.ID, why error) { d.faults.record(bft.Fault{Peer: peer, Why: why}) },
		Passed: func(ctx context.Context, height uint64, opened int) {
			d.intake.sealed.unsealed(height, opened)
			if opened > 0 {
				n.head.changed.Signal()
			}
			if height > 0 && height == n.head.end.Load() { // other blocks are no news for the replica
				_ = d.do(ctx, func() { d.replica.Unsealed(time.Now(), height) }) // an error means that the node is stopping
			}
		},
	}
}

func (p peers) askOpenings(ctx context.Context, peer bft.ID, names []logstore.OpeningName) (answers []unseal.Answer, err error) {
	data, err := p.transport.Request(ctx, peer, wire.AskOpenings, codec.Marshal(names), unseal.MaxAnswer, nil)
	if err == nil {
		err = codec.Unmarshal(data, &answers)
	}
	return answers, err
}

func (n *Node) serveOpenings(ctx context.Context, body []byte) ([]byte, error) {
	var names []logstore.OpeningName
	if err := codec.Unmarshal(body, &names); err != nil {
		return nil, fmt.Errorf("request for openings: %w", err)
	}
	answers, err := n.unsealer.Answer(ctx, names)
	return codec.Marshal(answers), err
}
