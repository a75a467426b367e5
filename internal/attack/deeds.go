package attack

import (
	"context"
	"sync"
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
		{Name: "member: votes for unreachable rounds", do: rounds},
		{Name: "member: the same votes again", do: stale},
		{Name: "member: requests for shares", do: shares},
		{Name: "member: requests for blocks", do: blocks},
		{Name: "member: headers of what is not there", do: ghosts},
		{Name: "member: the ids of others' values", do: ids},
		{Name: "member: another story for everybody", do: stories},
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
