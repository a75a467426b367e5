// Package peers is a node's way to the other members. It owns the transport, what they report of their logs ([Positions]) and
// of their links ([Reports]), and the count of their faults. requests.go is the table of all requests between nodes, and says
// which package sends and serves each. It calls no other part, and no goroutine outlives a call: package node runs the transport.
package peers

import (
	"context"
	"errors"
	"iter"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/retry"
	"abad/net"
)

// AskTimeout is for requests with small answers.
const AskTimeout = 5 * time.Second

// Peers are the other members, and the links to them. Copies share their state.
type Peers struct {
	*net.Transport
	Self      bft.ID
	Quorum    bft.Quorum
	Positions *Positions
	Faults    *Faults

	handlers  map[byte]handler // by kind
	waitQuiet bool             // see [Peers.Patient]
}

// New makes the transport, which does not run yet. Unless c has an OnRequest, [Peers.Answer] gets the requests.
func New(c net.Config) (p Peers, err error) {
	if p.Quorum, err = bft.NewQuorum(len(c.Peers)); err != nil {
		return p, err
	}
	p.Self, p.Faults, p.handlers = c.Self, newFaults(c), map[byte]handler{}
	if c.RequestCost = p.Cost; c.OnRequest == nil {
		c.OnRequest = p.Answer
	}
	p.Transport, err = net.New(c)
	p.Positions = newPositions(p)
	return p, err
}

// Patient returns peers that also wait for quiet links. A busy peer can be quiet, and that must not cause a refusal which
// clients do not retry.
func (p Peers) Patient() Peers {
	p.waitQuiet = true
	return p
}

// Others returns all members but this one.
func (p Peers) Others() iter.Seq[bft.ID] {
	return func(yield func(bft.ID) bool) {
		for id := range p.Quorum.IDs() {
			if id != p.Self && !yield(id) {
				return
			}
		}
	}
}

// Trips returns the time of so many round trips.
func (p Peers) Trips(count int) time.Duration { return retry.Trips(p, count) }

// question asks one peer. The function that it returns uses the answer.
type question func(context.Context, bft.ID) (use func() (enough bool), err error)

// ErrNotYet is the error of a [question] whose answer the peer will have later.
var ErrNotYet = errors.New("the peer has not reached that point yet")

// AskUntil asks all peers at once, and each again until it answers or refuses (see [retry.Ask]). Answers are used one at
// a time, on this goroutine. It returns when one is enough, when [Peers.HeardAll], or when ctx ends, with the last
// errors of the peers that did not answer.
func (p Peers) AskUntil(ctx context.Context, ask question) error {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type answer struct {
		from bft.ID
		use  func() bool
	}
	answers, failed := make(chan answer, p.Quorum.All()), make([]error, p.Quorum.All())
	for id := range p.Others() {
		asking.Go(func() {
			retry.Ask(ctx, p, id, func() retry.Result {
				use, err := ask(ctx, id)
				if failed[id] = err; Refused(err) {
					use = func() bool { return false }
				} else if err != nil {
					return retry.InVain
				}
				answers <- answer{id, use}
				return retry.Done
			})
		})
	}
	var heard bft.IDSet
	for ctx.Err() == nil {
		changed := p.LinksChanged()
		if len(answers) == 0 && p.HeardAll(heard) {
			break
		}
		select {
		case a := <-answers:
			if heard.Add(a.from); a.use() {
				cancel()
			}
		case <-changed:
		case <-ctx.Done():
		}
	}
	cancel()
	asking.Wait()
	return errors.Join(failed...)
}

// AskAll is [Peers.AskUntil] for a caller that can do without enough answers. It gives up after [Peers.Patience].
func (p Peers) AskAll(ctx context.Context, ask question) error {
	ctx, cancel := context.WithTimeout(ctx, p.Patience())
	defer cancel()
	return p.AskUntil(ctx, ask)
}

// Patience is how long a client waits until it hears that peers do not answer.
func (p Peers) Patience() time.Duration { return retry.Hold + p.Trips(4) }

// HeardAll reports whether it is useless to wait for more peers than these: with this node they are n-f, and the
// links of the others are down or quiet.
func (p Peers) HeardAll(heard bft.IDSet) bool {
	for id := range p.Others() {
		if !heard.Has(id) && (p.Answers(id) || p.waitQuiet && p.RTT(id) > 0) {
			return false
		}
	}
	return heard.Len()+1 >= p.Quorum.Wait()
}
