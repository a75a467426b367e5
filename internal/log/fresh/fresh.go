// Package fresh has what the linearizable reads of nodes and followers share: each read needs answers to questions that
// were asked after it began, and reads that come together share these questions.
package fresh

import (
	"context"
	"errors"
	"sync"

	"abad/internal/base/pace"
)

// ErrUnconfirmed is the error of a fresh read that could be stale.
var ErrUnconfirmed = errors.New("cannot confirm that the local log is up to date")

// Reply is what has come of a question. It is zero if nothing has yet.
type Reply[A any] struct {
	Answer *A
	Err    error // why there is no answer so far
}

// Poll has the questions to a number of sources. Each source has one at a time, however many reads wait, and none
// waits for another source. It is safe for concurrent use.
type Poll[A any] struct {
	wanted  pace.Broadcast // a read has begun
	replied pace.Broadcast

	mu      sync.Mutex
	begun   uint64 // reads so far, and so the number of the last one
	waiting int    // those that have not ended
	last    []lastReply[A]
}

// lastReply is good for the reads up to a number: they had begun when its question was asked.
type lastReply[A any] struct {
	Reply[A]
	upTo uint64
}

// NewPoll returns a poll of so many sources. For each, one goroutine has to call [Poll.Await] and [Poll.Ask].
func NewPoll[A any](sources int) *Poll[A] { return &Poll[A]{last: make([]lastReply[A], sources)} }

// due reports whether a read may lack the answer of a source, and returns the number of the last read.
func (p *Poll[A]) due(source int) (upTo uint64, due bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	last := p.last[source]
	return p.begun, p.waiting > 0 && (last.upTo < p.begun || last.Answer == nil)
}

// Await waits until a source has to be asked, and returns false if ctx ends.
func (p *Poll[A]) Await(ctx context.Context, source int) bool {
	_ = p.wanted.Wait(ctx, func() bool {
		_, due := p.due(source)
		return due
	})
	return ctx.Err() == nil
}

// Ask asks a source, unless no read needs that any more. It returns the error of ask.
func (p *Poll[A]) Ask(source int, ask func() (A, error)) error {
	upTo, due := p.due(source)
	if !due {
		return nil
	}
	answer, err := ask()
	reply := Reply[A]{Err: err}
	if err == nil {
		reply.Answer = &answer
	}
	p.mu.Lock()
	p.last[source] = lastReply[A]{reply, upTo}
	p.mu.Unlock()
	p.replied.Signal()
	return err
}

// Read calls done with the replies by source until it returns true: whenever one comes, and when grown signals. A
// source's first answer stays, or a read at a node that is a little behind a busy log would never catch up with it. The
// error is the cause of ctx's end.
func (p *Poll[A]) Read(ctx context.Context, grown *pace.Broadcast, done func([]Reply[A]) bool) error {
	p.mu.Lock()
	p.begun++
	p.waiting++
	number := p.begun
	p.mu.Unlock()
	defer func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.waiting--
	}()
	p.wanted.Signal()
	for replies := make([]Reply[A], len(p.last)); ; {
		replied, grew := p.replied.Next(), grown.Next()
		p.mu.Lock()
		for i, last := range p.last {
			if replies[i].Answer == nil && last.upTo >= number {
				replies[i] = last.Reply
			}
		}
		p.mu.Unlock()
		if done(replies) {
			return nil
		}
		select {
		case <-replied:
		case <-grew:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}
