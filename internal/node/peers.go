package node

import (
	"context"
	"errors"
	"iter"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/retry"
	"abad/net"
)

// askTimeout is for requests with small answers.
const askTimeout = 5 * time.Second

// peers are the other members, and the links to them. Copies share their state.
type peers struct {
	*net.Transport
	self      bft.ID
	quorum    bft.Quorum
	positions *positions
	faults    *faults

	handlers  map[byte]handler // by kind
	waitQuiet bool             // see [peers.patient]
}

// newPeers makes the transport, which does not run yet. Unless c has an OnRequest, [peers.Answer] gets the requests.
func newPeers(c net.Config) (p peers, err error) {
	if p.quorum, err = bft.NewQuorum(len(c.Peers)); err != nil {
		return p, err
	}
	p.self, p.faults, p.handlers = c.Self, newFaults(len(c.Peers), c.Log), map[byte]handler{}
	if c.RequestCost = p.Cost; c.OnRequest == nil {
		c.OnRequest = p.Answer
	}
	p.Transport, err = net.New(c)
	p.positions = newPositions(p)
	return p, err
}

// patient returns peers that also wait for quiet links. A busy peer can be quiet, and that must not cause a refusal which
// clients do not retry.
func (p peers) patient() peers {
	p.waitQuiet = true
	return p
}

// others returns all members but this one.
func (p peers) others() iter.Seq[bft.ID] {
	return func(yield func(bft.ID) bool) {
		for id := range p.quorum.IDs() {
			if id != p.self && !yield(id) {
				return
			}
		}
	}
}

// trips returns the time of so many round trips.
func (p peers) trips(count int) time.Duration { return retry.Trips(p, count) }

// question asks one peer. The function that it returns uses the answer.
type question func(context.Context, bft.ID) (use func() (enough bool), err error)

// errNotYet is the error of a [question] whose answer the peer will have later.
var errNotYet = errors.New("the peer has not reached that point yet")

// askUntil asks all peers at once, and each again until it answers or refuses (see [retry.Ask]). Answers are used one at
// a time, on this goroutine. It returns when one is enough, when [peers.heardAll], or when ctx ends, with the last
// errors of the peers that did not answer.
func (p peers) askUntil(ctx context.Context, ask question) error {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type answer struct {
		from bft.ID
		use  func() bool
	}
	answers, failed := make(chan answer, p.quorum.All()), make([]error, p.quorum.All())
	for id := range p.others() {
		asking.Go(func() {
			retry.Ask(ctx, p, id, func() retry.Result {
				use, err := ask(ctx, id)
				if failed[id] = err; refused(err) {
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
		if len(answers) == 0 && p.heardAll(heard) {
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

// askAll is [peers.askUntil] for a caller that can do without enough answers. It gives up after [peers.patience].
func (p peers) askAll(ctx context.Context, ask question) error {
	ctx, cancel := context.WithTimeout(ctx, p.patience())
	defer cancel()
	return p.askUntil(ctx, ask)
}

// patience is how long a client waits until it hears that peers do not answer.
func (p peers) patience() time.Duration { return retry.Hold + p.trips(4) }

// heardAll reports whether it is useless to wait for more peers than these: with this node they are n-f, and the
// links of the others are down or quiet.
func (p peers) heardAll(heard bft.IDSet) bool {
	for id := range p.others() {
		if !heard.Has(id) && (p.Answers(id) || p.waitQuiet && p.RTT(id) > 0) {
			return false
		}
	}
	return heard.Len()+1 >= p.quorum.Wait()
}
