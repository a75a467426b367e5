package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"abad/internal/node/head"
	"abad/internal/node/wire"
	"abad/ledger"

	"abad/batch"
	"abad/internal/node/mempool"
	"abad/internal/testing/tier"
)

// promised reports whether a node says within a moment that a value is on its disk, as with a 202.
func (s scene) promised(t *mempool.Ticket) bool {
	ctx, cancel := context.WithTimeout(within(s.t), time.Second)
	defer cancel()
	return t.Stored(ctx) == nil
}

// A node misses a few blocks, far fewer than the log remembers. Whatever it has accepted meanwhile gets into the log, also if
// the id was old.
func TestAnAcceptedValueDoesNotExpireAtOnce(t *testing.T) {
	tier.Slow(t)
	forgetful(t, 2, func(s scene) {
		var ids []batch.ValueID
		for i := range 30 {
			time.Sleep(2 * time.Second)
			ids = append(ids, s.nodes[0].Mempool.NewID(), bornIn(0, "").ID)
			s.put(0, bornIn(0, fmt.Sprint(i)))
		}
		s.quiet()
		s.network.Set(0, frozen)
		tickets := map[batch.ValueID]*mempool.Ticket{}
		for _, id := range append(ids, s.nodes[0].Mempool.NewID(), bornIn(0, "").ID) {
			if ticket, err := s.nodes[0].Mempool.Enqueue(time.Now(), batch.Value{ID: id, Payload: []byte("late")}); err == nil {
				tickets[id] = ticket
			}
		}
		for id, ticket := range tickets {
			if !s.promised(ticket) {
				delete(tickets, id)
			}
		}
		if len(tickets) < 2 {
			s.t.Errorf("only %d values are accepted", len(tickets))
		}
		for range 2 {
			s.submit(1, nil)
		}
		s.network.Set(0, present)
		for id, ticket := range tickets {
			if _, err := ticket.Wait(within(s.t), 0); err != nil {
				s.t.Errorf("value %s was accepted: %v", id, err)
			}
		}
	})
}

// During a stall, the nodes get more values than the log can remember. Some of them expire, but none that was accepted.
func TestNoPromiseBehindALongQueue(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		const delay = 10 * time.Millisecond
		c := newClusterWithDelay(t, 4, delay)
		s := scene{c, c.network, delay}
		for i := range s.confs {
			s.confs[i].Epochs, s.confs[i].hooks.limits = 2, ledger.Limits{Blocks: 1000, Values: 80, Span: 1000} // longer than it takes to reconnect
		}
		s.startAll()
		s.submitEach(0, 0, 3)
		s.quiet()
		for i := range s.nodes {
			s.network.Set(i, frozen)
		}
		var accepted, others []*mempool.Ticket
		for range 40 {
			for _, n := range s.nodes {
				ticket, err := n.Mempool.Enqueue(time.Now(), batch.Value{ID: batch.NewIDAfter(n.Height(), [16]byte{14: byte(len(others)), 15: byte(len(accepted))}), Payload: []byte("v")})
				if err != nil {
					t.Fatal(err)
				}
				if s.promised(ticket) {
					accepted = append(accepted, ticket)
				} else {
					others = append(others, ticket)
				}
			}
		}
		for i := range s.nodes {
			s.network.Set(i, present)
		}
		expired := func(ticket *mempool.Ticket) bool {
			_, err := ticket.Wait(within(t), 0)
			return errors.Is(err, mempool.ErrExpired)
		}
		if len(accepted) != 40 || slices.ContainsFunc(accepted, expired) || !slices.ContainsFunc(others, expired) {
			t.Errorf("%d values are accepted. One of them has expired: %t", len(accepted), slices.ContainsFunc(accepted, expired))
		}
		// The log has just taken a burst, so the next batch may have to wait.
		var ticket *mempool.Ticket
		var err error
		time.Sleep(10 * time.Second)
		for range 3 { // the last K blocks count too, so let them have only a repeat
			if ticket, err = s.nodes[1].Mempool.Enqueue(time.Now(), timeless(999)); err != nil || expired(ticket) {
				t.Fatalf("a single value is not taken: %v", err)
			}
		}
		time.Sleep(10 * time.Second)
		for i := range 50 {
			if ticket, err = s.nodes[1].Mempool.Enqueue(time.Now(), timeless(1000+i)); err != nil {
				t.Fatal(err)
			}
		}
		if expired(ticket) {
			t.Fatal("the burst has expired")
		}
		s.network.Set(1, frozen)
		if ticket, err = s.nodes[1].Mempool.Enqueue(time.Now(), batch.Value{ID: s.nodes[1].Mempool.NewID(), Payload: []byte("v")}); err != nil || s.promised(ticket) {
			t.Errorf("a value is accepted while the log is crowded: %v", err)
		}
	})
}

// After a restart a node may be in no block for a while. Its peers can list its batches only if they get them unasked.
func TestAcceptedValuesArePushedAfterARestart(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitEach(0, 0, 1)
		c.killAll()
		c.start(0)
		ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), timeless(1))
		if err != nil || ticket.Stored(within(t)) != nil {
			t.Fatal("the value is not accepted", err)
		}
		c.kill(0)
		c.confs[0].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskBatch {
				return nil, errors.New("not now")
			}
			return honest()
		}
		c.start(0)
		c.start(1)
		eventually(t, "node 1 has the batch", func() bool { return len(slices.Collect(c.nodes[1].store.Pending())) > 0 })
	})
}

// A node that knows that it is far behind cannot tell what has expired.
func TestNoPromiseFromFarBehind(t *testing.T) {
	tier.Slow(t)
	forgetful(t, 2, func(s scene) {
		s.submit(3, nil)
		old := []batch.Value{{ID: s.nodes[3].Mempool.NewID(), Payload: []byte("height")}, bornIn(0, "time")}
		s.kill(3)
		s.put(0, bornIn(time.Second, "moves the horizon"))
		s.forget()
		release := make(chan struct{})
		for i := range 3 {
			s.kill(i)
			s.confs[i].hooks.answer = func(ctx context.Context, _ byte, answer func() ([]byte, error)) ([]byte, error) {
				if err := awaitClosed(ctx, release); err != nil {
					return nil, err
				}
				return answer()
			}
		}
		s.startAll()
		n := s.nodes[3]
		eventually(s.t, "node 3 knows that it is behind", func() bool { return n.peers.Positions.Credible().Committed > 40 })
		var tickets []*mempool.Ticket
		for _, v := range append(old, batch.Value{ID: n.Mempool.NewID(), Payload: []byte("new")}) {
			ticket, err := n.Mempool.Enqueue(time.Now(), v)
			if err != nil {
				s.t.Fatal(err)
			}
			if tickets = append(tickets, ticket); s.promised(ticket) != (string(v.Payload) == "new") {
				s.t.Errorf("the value %q: only the new one is to be accepted", v.Payload)
			}
		}
		close(release)
		for _, ticket := range tickets[:len(old)] {
			if _, err := ticket.Wait(within(s.t), 0); !errors.Is(err, mempool.ErrExpired) {
				s.t.Errorf("an old id: %v", err)
			}
		}
	})
}

// A client waits for its receipt, and gets a 202 when its time is up. In between the log says that the node leaves.
func TestNoPromiseOnceTheEndIsKnown(t *testing.T) {
	forgetful(t, 2, func(s scene) {
		s.submit(3, nil)
		s.quiet()
		n := s.nodes[3]
		s.network.Partition(func(from, _ int) bool { return from == 3 })
		ticket, err := n.Mempool.Enqueue(time.Now(), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("last")})
		for _, stays := range s.nodes[:3] {
			err = errors.Join(err, stays.Succeed(within(s.t), [32]byte{1}))
		}
		if err != nil {
			s.t.Fatal(err)
		}
		eventually(s.t, "node 3 knows that it leaves", n.head.Leaving)
		if s.promised(ticket) {
			s.t.Error("the node accepts a value that no other one has")
		}
	})
}

func awaitClosed(ctx context.Context, closed <-chan struct{}) error {
	return head.New(time.Time{}).Await(ctx, closed)
}
