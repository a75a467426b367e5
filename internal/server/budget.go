package server

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"abad/internal/node/mempool"

	"abad/api"
	"abad/batch"
	"abad/internal/pace"
	"abad/topic"
)

// tokenPart is the part of the member's budget that a token has by default. So one that runs wild leaves room for the
// node's other clients.
const tokenPart = 2

// quotaPatience is how long a stream waits for a quota. That slows down a client that is a little too fast, and tells any other why
// nothing happens.
const quotaPatience = 3 * time.Second

var errTokenBudget = fmt.Errorf("%w: the token has exhausted its byte quota", mempool.ErrBusy)

// overdraft is [errTokenBudget] or [mempool.ErrBudget], with the time until values are taken again.
type overdraft struct {
	error
	wait time.Duration
}

func (o overdraft) Unwrap() error { return o.error }

// overBudget explains that a budget is used up.
func overBudget(err overdraft) *problem {
	p := busy("this member has exhausted its byte quota").withCode(api.CodeOverBudget).
		withHint("it refills within a day, and when nodes prune or get more disk space; other members have their own quotas")
	if errors.Is(err, errTokenBudget) {
		p.text = "this token has exhausted its byte quota"
		p.withHint("it refills within a day, and when the node prunes; token_bytes in its config.toml sets it, and the tokens that one member has issued count as one").because("budget")
	}
	p.wait = (max(err.wait, 1) + time.Second - 1).Truncate(time.Second)
	p.text += fmt.Sprintf(": try again in %v", p.wait)
	return p
}

// tokenBudgets limits the bytes that each token adds to the log. Clients without one share the member's budget.
type tokenBudgets struct {
	size    int64 // 0: see tokenPart
	members int

	mu       sync.Mutex
	accounts pace.Budget[string]
	refunded int64 // see [mempool.Budget]
}

// enqueue gives the node as many values as the client's budget allows. Like the node's, it may end in the last of them.
func (t *tokenBudgets) enqueue(to Node, client string, came time.Time, vs []batch.Value) (Ticket, error) {
	if !strings.HasPrefix(client, tokenClient) {
		return enqueueAt(to, came, vs)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	member := to.Budget()
	size := cmp.Or(t.size, max(member.Size/tokenPart, 1))
	t.accounts.Refill(size, time.Now())
	if member.Refunded > t.refunded {
		t.accounts.Refund(member.Refunded - t.refunded)
		t.refunded = member.Refunded
	}
	allowed, weight := 0, int64(1)
	if strings.HasPrefix(client, guestClient) { // all other members together have as much as one token
		weight = int64(t.members - 1)
	}
	for left := size - t.accounts.Used(client); left > 0 && allowed < len(vs); allowed++ {
		left -= weight * sizeInLog(vs[allowed])
	}
	if allowed == 0 {
		return nil, overdraft{errTokenBudget, max(pace.Payback(t.accounts.Used(client)-size+1, size), member.Wait)}
	}
	ticket, err := enqueueAt(to, came, vs[:allowed])
	if err == nil {
		t.accounts.Add(client, weight*sizeInLog(vs[:ticket.Len()]...))
	}
	return ticket, err
}

func enqueueAt(to Node, came time.Time, vs []batch.Value) (Ticket, error) {
	ticket, err := to.Enqueue(came, vs...)
	if errors.Is(err, mempool.ErrBudget) {
		err = overdraft{err, to.Budget().Wait}
	}
	return ticket, err
}

func sizeInLog(vs ...batch.Value) (bytes int64) {
	for _, v := range vs {
		bytes += int64(len(v.Payload)+batch.Overhead) + topic.Cost(v.Payload)
	}
	return bytes
}
