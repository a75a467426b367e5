// Package attack does to a cluster what hostile clients and one hostile member can do, and
// looks whether a value was lost or is in the log twice. [Deeds] is the list.
//
// The member has the keys of one home, whose daemon does not run. Until its deed begins it
// proposes a header for every epoch, as a node without values does, and says nothing else.
package attack

import (
	"context"
	"fmt"
	"sync"
	"time"

	"abad/batch"
	"abad/client"
	"abad/internal/base/pace"
)

// Target is what there is to attack.
type Target struct {
	Member *Member // speaks for one of the nodes
	API    string  // of another node, host:port
	Reader string  // a token for it that may only read
	Writer string  // one that may submit
}

// Deed is one attack.
type Deed struct {
	Name  string
	do    func(ctx context.Context, t Target)
	crowd func(t Target) crowd // in place of do
}

// Do goes on until ctx ends. It calls ready once, when the deed is under way: ten thousand
// connections are not made in a moment.
func (d Deed) Do(ctx context.Context, t Target, ready func()) {
	if d.crowd != nil {
		d.crowd(t).gather(ctx, t, ready)
		return
	}
	ready()
	d.do(ctx, t)
}

// Deeds are all attacks, those of clients first.
func Deeds() []Deed {
	return []Deed{
		{Name: "client: idle connections", crowd: idle},
		{Name: "client: requests that wait", crowd: waiting},
		{Name: "client: streams of the log", crowd: streams},
		{Name: "client: bodies that never come", crowd: announced},
		{Name: "client: costly requests", do: costly},
		{Name: "client: flood of values", do: submitMany},
		{Name: "member: batches that it does not list", do: unlisted},
		{Name: "member: batches of one byte", do: tiny},
		{Name: "member: batches that one node does not get", do: partial},
		{Name: "member: flood of sealed values", do: sealed},
		{Name: "member: votes for unreachable rounds", do: rounds},
		{Name: "member: the same votes again", do: stale},
		{Name: "member: requests for shares", do: shares},
		{Name: "member: requests for blocks", do: blocks},
		{Name: "member: headers of what is not there", do: ghosts},
		{Name: "member: the ids of others' values", do: ids},
		{Name: "member: another story for everybody", do: stories},
		{Name: "member: claims to be behind", do: behind},
		{Name: "member: claims to be ahead", do: ahead},
	}
}

// sideBySide runs so many loops side by side until ctx ends.
func sideBySide(ctx context.Context, loops int, once func(i int)) {
	var all sync.WaitGroup
	for i := range loops {
		all.Go(func() {
			for ctx.Err() == nil {
				once(i)
			}
		})
	}
	all.Wait()
}

// Receipts are those that clients got. The log has to keep to them.
type Receipts struct {
	mu  sync.Mutex
	got []client.Receipt
}

// Add takes an answer.
func (r *Receipts) Add(a client.Answer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if a.Err == nil {
		r.got = append(r.got, a.Receipt)
	}
}

// Check reads the log of a node. Lost are receipts whose value is not where they say, twice are
// all values that the log has again, whoever submitted them.
func (r *Receipts) Check(ctx context.Context, node *client.Client) (lost, twice int, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	last := uint64(0)
	for _, receipt := range r.got {
		last = max(last, receipt.Block)
	}
	for {
		status, err := node.Status(ctx)
		if err == nil && status.Height >= last {
			break
		}
		if pace.Sleep(ctx, 50*time.Millisecond); ctx.Err() != nil {
			return 0, 0, fmt.Errorf("a node did not reach block %d: %w", last, context.Cause(ctx))
		}
	}
	places := map[client.Position]batch.ValueID{}
	names := map[batch.Name]bool{}
	for e, err := range node.Log(ctx, client.Position{}) {
		if err != nil {
			return 0, 0, err
		}
		places[e.Position()] = e.ID
		name := batch.Value{ID: e.ID, Payload: e.Value}.Name()
		if names[name] {
			twice++
		}
		names[name] = true
	}
	for _, receipt := range r.got {
		if places[client.Position{Block: receipt.Block, Index: receipt.Index}] != receipt.ID {
			lost++
		}
	}
	return lost, twice, nil
}
