package node

import (
	"errors"
	"fmt"
	"sync"
	"testing"

	"abad/internal/base/codec"
	"abad/internal/protocol/agree"
	"abad/store"
)

// Nodes agree on one of their values, and still do after a restart. A node cannot change its
// proposal.
func TestAgreements(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		ctx := within(t)
		for i := range 3 {
			if _, err := c.nodes[i].Outcomes.Propose(ctx, "capital", []byte([]string{"athens", "byzantium", "byzantium"}[i])); err != nil {
				t.Fatal(err)
			}
		}
		c.agreed("capital", "byzantium", 2, 0, 1, 2, 3)
		if _, err := c.nodes[3].Outcomes.Propose(ctx, "capital", []byte("athens")); !errors.Is(err, agree.ErrAgreed) {
			t.Errorf("a proposal after the agreement: %v", err)
		}

		st, err := c.nodes[0].Outcomes.Propose(ctx, "port", []byte("piraeus"))
		if err != nil || st.Agreed || len(st.Proposals) != 1 {
			t.Errorf("%+v, %v", st, err)
		}
		c.kill(0)
		c.start(0)
		if _, err := c.nodes[0].Outcomes.Propose(ctx, "port", []byte("piraeus")); err != nil {
			t.Errorf("the same again: %v", err)
		}
		if _, err := c.nodes[0].Outcomes.Propose(ctx, "port", []byte("corinth")); !errors.Is(err, agree.ErrProposed) {
			t.Errorf("another proposal: %v", err)
		}
		c.agreed("capital", "byzantium", 2, 0)
		if _, err := c.nodes[0].Outcomes.Agreement("nobody's"); !errors.Is(err, agree.ErrUnknown) {
			t.Errorf("an unknown name: %v", err)
		}
		for i := range agree.MaxOpen - 1 {
			if _, err := c.nodes[0].Outcomes.Propose(ctx, fmt.Sprint(i), []byte("v")); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := c.nodes[0].Outcomes.Propose(ctx, "more", []byte("v")); !errors.Is(err, agree.ErrTooMany) {
			t.Errorf("proposal %d: %v", agree.MaxOpen+1, err)
		}
	})
}

// A node that was away during an agreement reads it from the log.
func TestAgreementOfALateNode(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		ctx := within(t)
		for i := range 3 {
			c.start(i)
		}
		for i := range 3 {
			if _, err := c.nodes[i].Outcomes.Propose(ctx, "x", []byte("a")); err != nil {
				t.Fatal(err)
			}
		}
		c.start(3)
		c.agreed("x", "a", 3, 0, 1, 2, 3)
	})
}

// agreed checks the agreement on a name at these nodes.
func (c *cluster) agreed(name, value string, by int, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		st, err := c.nodes[i].Outcomes.WaitAgreement(within(c.t), name)
		if err != nil || string(st.Value) != value || len(st.For) != by {
			c.t.Errorf("node %d, %q: %+v, %v", i, name, st, err)
		}
	}
}

// An agreement contains the position of the deciding proposal in the log, even if the block has
// other values before it and has skipped some.
func TestPlaceOfAnAgreement(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		ctx := within(t)
		var load sync.WaitGroup
		for i := range 40 {
			for _, n := range c.nodes {
				load.Go(func() {
					if _, err := n.Mempool.Submit(ctx, value(i)); err != nil {
						t.Error(err)
					}
				})
			}
		}
		for i := range 3 {
			if _, err := c.nodes[i].Outcomes.Propose(ctx, "place", []byte("here")); err != nil {
				t.Fatal(err)
			}
		}
		load.Wait()
		c.agreed("place", "here", 3, 0, 1, 2, 3)
		for _, n := range c.nodes {
			st, err := n.Outcomes.Agreement("place")
			if err != nil {
				t.Fatal(err)
			}
			values, err := n.Values(st.At.Block)
			if err != nil || st.At.Index >= uint64(len(values)) {
				t.Fatalf("%d values, %+v, %v", len(values), st.At, err)
			}
			if p, err := agree.Decode(values[st.At.Index].Payload); err != nil || p.Name != "place" {
				t.Errorf("at %+v is %q, %v", st.At, p.Name, err)
			}
		}
	})
}

// The outcomes of the first release are final, until the members change.
func TestFormerAgreements(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.confs[0].Rules = 0 // another version needs another key
		c.give(0, c.forge(7, 10))
		s, err := store.Open(c.confs[0].Dir, store.Options{Log: c.confs[0].Log})
		if err == nil {
			book := map[int]any{0: 7, 2: []agree.Agreement{{Name: "colour", Agreed: true, Value: []byte("blue")}}}
			err = errors.Join(s.SetMeta("former-agreements", codec.Marshal(book)), s.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
		c.start(0)
		if st, err := c.nodes[0].Outcomes.WaitAgreement(within(t), "colour"); err != nil || string(st.Value) != "blue" {
			t.Errorf("%+v, %v", st, err)
		}
		if _, err := c.nodes[0].Outcomes.Propose(within(t), "colour", []byte("red")); !errors.Is(err, agree.ErrAgreed) {
			t.Errorf("somebody proposes again: %v", err)
		}
	})
}
