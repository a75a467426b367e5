package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/pace"
	"abad/internal/wire"
	"abad/net"
)

// A node whose own records are damaged begins with an empty store, but only when that is safe: n-f others must take part, so
// that at most f nodes do this at once, and f+1 of them must have the whole log, so that a correct one has.

// holdings answers [wire.AskHoldings].
type holdings struct {
	Votes bool `cbor:"0,keyasint,omitempty"` // it is not silent
	Whole bool `cbor:"1,keyasint,omitempty"` // it has pruned nothing, is not far behind, and knows of no corrupt record
}

// maxHoldings is more than the size of an answer.
const maxHoldings = 64

func (n *Node) serveHoldings(ctx context.Context) ([]byte, error) {
	s, err := n.Status(ctx)
	votes := s.Halted == "" && s.Silent == 0
	return codec.Marshal(holdings{votes, votes && s.Ready && s.First == 1 && s.Integrity.Corrupt == 0}), err
}

// AwaitReplacement returns nil when the peers can replace the store of a node that does not run. Until then it tells waits why they cannot.
func AwaitReplacement(ctx context.Context, links net.Config, waits func(why string)) error {
	links.OnPush = func(context.Context, bft.ID, []byte, int64, io.Reader) error { return ErrStopped }
	links.OnRequest = func(context.Context, bft.ID, byte, []byte) ([]byte, error) {
		return nil, errors.New("the store of this node is damaged")
	}
	quorum, err := bft.NewQuorum(len(links.Peers))
	if err != nil {
		return err
	}
	transport, err := net.New(links)
	if err != nil {
		return err
	}
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	running.Go(func() { cancel(transport.Run(ctx)) })
	for pauses := (pace.Backoff{Min: 10 * pastPausePerNode, Max: maxPastPause}); pauses.Wait(ctx) == nil; {
		voting, whole := askHoldings(ctx, peers{self: links.Self, quorum: quorum, transport: transport})
		switch {
		case voting < quorum.Wait():
			waits(fmt.Sprintf("%d other nodes are voting, %d required", voting, quorum.Wait()))
		case whole < quorum.Amplify():
			waits(fmt.Sprintf("%d other nodes have all values of the log, %d required", whole, quorum.Amplify()))
		default:
			return nil
		}
	}
	return context.Cause(ctx)
}

func askHoldings(ctx context.Context, p peers) (voting, whole int) {
	_ = p.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		var h holdings
		answer, err := p.transport.Request(ctx, id, wire.AskHoldings, nil, maxHoldings, nil)
		if err == nil {
			err = codec.Unmarshal(answer, &h)
		}
		return func() bool {
			if h.Votes {
				voting++
			}
			if h.Whole {
				whole++
			}
			return voting >= p.quorum.Wait() && whole >= p.quorum.Amplify()
		}, err
	})
	return voting, whole
}
