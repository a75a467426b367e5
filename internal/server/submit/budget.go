package submit

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/httpio"
	"abad/internal/node/mempool"
	"abad/topic"
)

// tokenPart is the part of the member's budget that a token has by default. So one that runs wild leaves room for the
// node's other clients.
const tokenPart = 2

// quotaPatience is how long a stream waits for a quota. That slows down a client that is a little too fast, and tells any other why
// nothing happens.
const quotaPatience = 3 * time.Second

var errTokenBudget = fmt.Errorf("%w: the token has exhausted its byte quota", mempool.ErrBusy)

// Overdraft is [errTokenBudget] or [mempool.ErrBudget], with the time until values are taken again.
type Overdraft struct {
	error
	wait time.Duration
}

func (o Overdraft) Unwrap() error { return o.error }

// OverBudget explains that a budget is used up.
func OverBudget(err Overdraft) *httpio.Problem {
	p := httpio.Busy("this member has exhausted its byte quota").WithCode(api.CodeOverBudget).
		WithHint("it refills within a day, and when nodes prune or get more disk space; other members have their own quotas")
	if errors.Is(err, errTokenBudget) {
		p.Text = "this token has exhausted its byte quota"
		p.WithHint("it refills within a day, and when the node prunes; token_bytes in its config.toml sets it, and the tokens of one member share one quota, of which each gets at most half").Because("budget")
	}
	p.Wait = (max(err.wait, 1) + time.Second - 1).Truncate(time.Second)
	p.Text += fmt.Sprintf(": try again in %v", p.Wait)
	return p
}

// tokenBudgets limits the bytes that each token adds to the log. Clients without one share the member's budget.
type tokenBudgets struct {
	size    int64 // 0: see tokenPart
	members int

	mu       sync.Mutex
	accounts pace.Budget[string]
	parts    map[string]parts // by account
	refunded int64            // see [mempool.Budget]
}

// enqueue gives the node as many values as the client's budget allows. Like the node's, it may end in the last of them.
func (t *tokenBudgets) enqueue(to Node, client string, came time.Time, vs []batch.Value) (Ticket, error) {
	if !strings.HasPrefix(client, httpio.TokenClient) {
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
	if strings.HasPrefix(client, httpio.GuestClient) { // all other members together have as much as one token
		weight = int64(t.members - 1)
	}
	account, shared := httpio.AccountOf(client)
	used := t.accounts.Used(account)
	left, owed := size-used, used-size+1
	if shared {
		if t.parts[account] == nil {
			t.parts[account] = parts{}
		}
		left, owed = t.parts[account].room(client, used, size)
	}
	for ; left > 0 && allowed < len(vs); allowed++ {
		left -= weight * sizeInLog(vs[allowed])
	}
	if allowed == 0 {
		return nil, Overdraft{errTokenBudget, max(pace.Payback(owed, size), member.Wait)}
	}
	ticket, err := enqueueAt(to, came, vs[:allowed])
	if err == nil {
		bytes := weight * sizeInLog(vs[:ticket.Len()]...)
		if t.accounts.Add(account, bytes); shared {
			t.parts[account].add(client, bytes, used)
		}
	}
	return ticket, err
}

// parts says which fraction of what a member's account has used is due to each of its tokens. So they all get back in
// proportion.
type parts map[string]float64

// room returns how many bytes a token may still add, or else how many its account has to get back first. A token may use as
// much as it leaves to the others: the first gets half.
func (p parts) room(client string, used, size int64) (left, owed int64) {
	heaviest := 0.0
	for other, part := range p {
		if other != client {
			heaviest = max(heaviest, part)
		}
	}
	// A token's last value may be larger than the whole quota, so the heaviest other token counts as half of it at most.
	own, whole := p[client], float64(size)
	free := max(whole-float64(used)*(1+own), whole/2-float64(used)*(1+own-heaviest))
	if free > 0 {
		return int64(math.Ceil(free / 2)), 0
	}
	return 0, used - int64(max(whole/(1+own), whole/2/(1+own-heaviest))) + 1
}

// add charges a token. A faulty member can sign any number of them, so the lightest is forgotten.
func (p parts) add(client string, bytes, used int64) {
	all, lightest := float64(used+bytes), ""
	for token := range p {
		if p[token] *= float64(used) / all; lightest == "" || p[token] < p[lightest] {
			lightest = token
		}
	}
	if _, known := p[client]; !known && len(p) == access.MaxGrants {
		delete(p, lightest)
	}
	p[client] += float64(bytes) / all
}

func enqueueAt(to Node, came time.Time, vs []batch.Value) (Ticket, error) {
	ticket, err := to.Enqueue(came, vs...)
	if errors.Is(err, mempool.ErrBudget) {
		err = Overdraft{err, to.Budget().Wait}
	}
	return ticket, err
}

func sizeInLog(vs ...batch.Value) (bytes int64) {
	for _, v := range vs {
		bytes += int64(len(v.Payload)+batch.Overhead) + topic.Cost(v.Payload)
	}
	return bytes
}
