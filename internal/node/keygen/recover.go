package keygen

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/node/wire"
	"abad/internal/protocol/dkg"
	"abad/net"
)

// maxAnswer is the limit for an answer: the commitments of as many members as possible.
const maxAnswer = 128 << 10

// answer is what a member says when it is asked for a row of the key.
type answer struct {
	from bft.ID
	msg  []byte
	err  error
}

// ask asks a member until it answers that it runs its node, and what it knows of this node's row.
func ask(ctx context.Context, transport *net.Transport, id bft.ID, answers chan<- answer) {
	// A member that refuses makes a new link when it begins to run its node, so there is no hurry on this one.
	retry.AskEvery(ctx, transport, id, pace.Backoff{Min: retry.Hold / 4, Max: retry.Hold}, func() retry.Result {
		msg, err := transport.Request(ctx, id, wire.AskKey, nil, maxAnswer, nil)
		if errors.Is(err, net.ErrDown) {
			return retry.InVain
		}
		select {
		case answers <- answer{id, msg, err}:
		case <-ctx.Done():
		}
		if err != nil {
			return retry.InVain
		}
		return retry.Done
	})
}

// ErrRefused says that so many nodes refuse to help that the others are too few.
var ErrRefused = errors.New("too few nodes can help to recover the share")

// Recover gets the share of a node that has lost it from f+1 others, which have to run. The node itself
// must not run. It takes the secret only if it belongs to this group.
func Recover(ctx context.Context, conf net.Config, group coin.Group) (secret coin.Secret, err error) {
	q, err := bft.NewQuorum(len(conf.Peers))
	if err != nil {
		return secret, err
	}
	transport, err := net.New(conf)
	if err != nil {
		return secret, err
	}
	ctx, cancel := context.WithCancel(ctx)
	var parts sync.WaitGroup
	defer parts.Wait()
	defer cancel()
	broken, answers := make(chan error, 1), make(chan answer)
	parts.Go(func() { broken <- transport.Run(ctx) })
	for id := range q.IDs() {
		if id != conf.Self {
			parts.Go(func() { ask(ctx, transport, id, answers) })
		}
	}
	machine := dkg.New(dkg.Config{Quorum: q, Self: conf.Self, Sharing: coin.NewSharing(q.Amplify())})
	var refused bft.IDSet
	for {
		select {
		case <-ctx.Done():
			return secret, context.Cause(ctx)
		case err := <-broken:
			return secret, errors.Join(err, context.Cause(ctx))
		case a := <-answers:
			var why *net.AnswerError
			if errors.As(a.err, &why) {
				if refused.Add(a.from); q.All()-1-refused.Len() < q.Amplify() {
					return secret, fmt.Errorf("%w: %w", ErrRefused, why)
				}
			}
			if a.err != nil {
				continue
			}
			step, _ := (&call{From: a.from, Msg: a.msg}).apply(machine)
			for _, out := range step.Out {
				if key, ok := out.(dkg.Key); ok {
					_, secret, err = coin.NewSecret(q.All(), conf.Self, key.Row, key.Commitments)
					if err == nil {
						_, err = coin.NewKey(group, secret)
					}
					return secret, err
				}
			}
		}
	}
}
