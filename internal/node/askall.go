package node

import (
	"context"
	"errors"
	"iter"
	"sync"
	"time"

	"abad/bft"
	"abad/net"
)

// askTimeout is for requests with small answers.
const askTimeout = 5 * time.Second

// peers are the other members, and the links to them.
type peers struct {
	self      bft.ID
	quorum    bft.Quorum
	transport *net.Transport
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

// askAll asks all peers at once. What ask returns uses the answer: one at a time, on this
// goroutine, until one reports that no more are needed. askAll returns after [sharesTimeout] at the
// latest, or three round trips where these are long, with the errors of the peers that did not answer.
func (p peers) askAll(ctx context.Context, ask func(context.Context, bft.ID) (use func() (enough bool), err error)) (failed error) {
	var asking sync.WaitGroup
	defer asking.Wait()
	patience := sharesTimeout
	for id := range p.quorum.IDs() {
		patience = max(patience, min(3*p.transport.RTT(id), askTimeout))
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	type answer struct {
		use func() bool
		err error
	}
	answers := make(chan answer, p.quorum.All())
	for id := range p.others() {
		asking.Go(func() {
			use, err := ask(ctx, id)
			answers <- answer{use, err}
		})
	}
	for range p.quorum.All() - 1 {
		a := <-answers
		if a.err != nil {
			failed = errors.Join(failed, a.err)
		} else if a.use() {
			break
		}
	}
	return failed
}
