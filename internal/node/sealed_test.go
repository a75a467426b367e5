package node

import (
	"context"
	"crypto/ed25519"
	"errors"
	"math"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/unseal"
	"abad/internal/node/mempool"
	"abad/internal/node/peers"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/seal"
)

func (c *cluster) key() *coin.PublicKey { return c.confs[0].CoinKey.Group().PublicKey() }

// sealed returns value i, sealed.
func (c *cluster) sealed(i int) batch.Value {
	v := value(i)
	return batch.Value{ID: v.ID, Payload: seal.New(c.key(), v.ID, v.Payload)}
}

// resigned returns the ciphertext of a sealed value under a new id and a new sender's key, as anybody can make it.
func resigned(v batch.Value, id batch.ValueID) batch.Value {
	const idAt = len("abad/sealed/v1") + len(seal.KeyID{})
	public, secret, _ := ed25519.GenerateKey(nil)
	data := slices.Clone(v.Payload[:len(v.Payload)-ed25519.SignatureSize])
	copy(data[idAt:], slices.Concat(id[:], public))
	return batch.Value{ID: id, Payload: append(data, ed25519.Sign(secret, data)...)}
}

func openingOf(t testing.TB, v batch.Value) logstore.OpeningName {
	t.Helper()
	s, err := seal.Parse(v)
	if err != nil {
		t.Fatal(err)
	}
	return logstore.NameOf(s)
}

func (c *cluster) submit(i int, v batch.Value) mempool.Receipt {
	c.t.Helper()
	r, err := c.nodes[i].Mempool.Submit(within(c.t), v)
	if err != nil {
		c.t.Fatal(err)
	}
	return r
}

// shows checks what nodes show at the place of a receipt.
func (c *cluster) shows(r mempool.Receipt, state api.Sealed, text string, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		if err := c.nodes[i].WaitHeight(within(c.t), r.Block); err != nil {
			c.t.Fatal(err)
		}
		values, err := c.nodes[i].Values(r.Block)
		if err != nil {
			c.t.Fatal(err)
		}
		list, err := c.nodes[i].Unseal(within(c.t), r.Block, values)
		if list == nil {
			list = make([]logstore.Unsealed, len(values))
		}
		if u := list[r.Index]; err != nil || u.State != state || string(u.Text) != text {
			c.t.Errorf("node %d shows %q %q at %d.%d, want %q %q (%v)", i, u.State, u.Text, r.Block, r.Index, state, text, err)
		}
	}
}

func (c *cluster) unsealed(height uint64, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		eventually(c.t, "the openings", func() bool { return c.nodes[i].copy.Unsealer.Height() >= height })
	}
}

// givesNothing has a node ask others for an opening, over its links. Any share would make the value readable to f nodes.
func (c *cluster) givesNothing(asker int, name logstore.OpeningName, nodes ...int) {
	c.t.Helper()
	var asking sync.WaitGroup
	for _, i := range nodes {
		asking.Go(func() {
			ctx := within(c.t)
			ask := func() ([]unseal.Answer, error) {
				return peers.AskOpenings.Ask(ctx, c.nodes[asker].peers, bft.ID(i), []logstore.OpeningName{name})
			}
			answers, err := ask()
			for err != nil && pace.Sleep(ctx, c.nodes[asker].peers.Trips(2)) == nil { // until there is a link
				answers, err = ask()
			}
			if err != nil || slices.ContainsFunc(answers, func(a unseal.Answer) bool { return a.Share != nil || a.Opening != nil }) {
				c.t.Errorf("node %d answers %v, %v", i, answers, err)
			}
		})
	}
	asking.Wait()
}

// newKey moves the stores of a stopped cluster into an era with another key.
func (c *cluster) newKey() *cluster {
	next := newCluster(c.t, len(c.confs))
	for i, conf := range c.confs {
		next.confs[i].Dir = conf.Dir
		next.confs[i].Former = []logstore.Former{{Quorum: c.nodes[0].quorum, Key: c.key(), Rules: conf.Rules}}
	}
	next.reopen()
	return next
}

func TestSealedValuesAreOpened(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		for _, all := range [][]int{{0}, {0, 1, 2, 3}} {
			c := newCluster(t, len(all))
			c.startAll()
			c.shows(c.submit(0, c.sealed(0)), api.SealedOpen, "value 0", all...)
			c.shows(c.submit(0, value(1)), "", "", all...)
			c.noFaults(all...)
		}
	})
}

func TestBadSealsCostNoSignature(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		short, flipped := c.sealed(1), c.sealed(2)
		short.Payload = short.Payload[:len(short.Payload)-1]
		flipped.Payload[len(flipped.Payload)-1] ^= 1
		for _, bad := range []struct {
			batch.Value
			want api.Sealed
		}{
			{newCluster(t, 4).sealed(0), api.SealedForeign},
			{short, api.SealedMalformed},
			{batch.Value{ID: value(3).ID, Payload: []byte("abad/sealed/v1")}, api.SealedMalformed},
			{flipped, api.SealedForged},
		} {
			c.shows(c.submit(0, bad.Value), bad.want, "", 0, 1, 2, 3)
		}
		c.unsealed(c.nodes[0].Height(), 0, 1, 2, 3)
		for i, n := range c.nodes {
			if n.copy.Unsealer.Opened() > 0 {
				t.Errorf("node %d has opened %d values", i, n.copy.Unsealer.Opened())
			}
		}
	})
}

// Node 3 sees a bid, and wants to read it while it can still put its own in front.
func TestAFaultyNodeCannotReadABidEarly(t *testing.T) {
	tier.Slow(t)
	begin := func(t *testing.T) (*cluster, batch.Value, logstore.OpeningName) {
		t.Parallel()
		c := newCluster(t, 4)
		c.startAll()
		bid := c.sealed(0)
		return c, bid, openingOf(t, bid)
	}
	t.Run("by a copy in a value of its own", func(t *testing.T) {
		c, bid, name := begin(t)
		c.shows(c.submit(3, resigned(bid, value(1).ID)), api.SealedGarbled, "", 0, 1, 2, 3)
		changed := batch.Value{ID: bid.ID, Payload: slices.Clone(bid.Payload)}
		changed.Payload[len(changed.Payload)-ed25519.SignatureSize-1] ^= 1
		c.shows(c.submit(3, changed), api.SealedForged, "", 0, 1, 2, 3)
		c.givesNothing(3, name, 0, 1, 2)
		c.shows(c.submit(0, bid), api.SealedOpen, "value 0", 0, 1, 2, 3)
	})
	t.Run("by a replay under another id", func(t *testing.T) {
		c, bid, name := begin(t)
		c.shows(c.submit(3, batch.Value{ID: value(1).ID, Payload: bid.Payload}), api.SealedForged, "", 0, 1, 2, 3)
		c.givesNothing(3, name, 0, 1, 2)
		c.shows(c.submit(0, bid), api.SealedOpen, "value 0", 0, 1, 2, 3)
	})
	t.Run("by submitting it first, which only gives it its place", func(t *testing.T) {
		c, bid, _ := begin(t)
		first := c.submit(3, bid)
		c.shows(first, api.SealedOpen, "value 0", 3)
		c.submit(3, value(1))
		if own := c.submit(0, bid); own.Block != first.Block || own.Index != first.Index {
			t.Errorf("the bidder's receipt is %+v, and the bid was read at %+v", own, first)
		}
	})
	t.Run("by a batch whose block skips it", func(t *testing.T) {
		t.Parallel()
		c := newCluster(t, 4)
		for i := range c.confs {
			c.confs[i].hooks.limits, c.confs[i].Epochs = ledger.Limits{Blocks: 20, Span: ledger.MaxSkew + 1000}, 4
		}
		c.startAll()
		id := c.nodes[0].Mempool.NewID()
		bid := batch.Value{ID: id, Payload: seal.New(c.key(), id, []byte("too late"))}
		for !c.expired(3, bid) {
			c.submit(3, batch.Value{ID: c.nodes[3].Mempool.NewID(), Payload: []byte("filler")})
		}
		force(t, c.nodes[3], bid)
		eventually(t, "a block has its batch", func() bool { return !c.nodes[3].store.IsPending(batch.Digest(testnet.Batch([]batch.Value{bid}))) })
		id = c.nodes[3].Mempool.NewID()
		c.shows(c.submit(3, batch.Value{ID: id, Payload: seal.New(c.key(), id, []byte("later"))}), api.SealedOpen, "later", 0, 1, 2)
		c.givesNothing(3, openingOf(t, bid), 0, 1, 2)
	})
	t.Run("by asking while it is on the disks and in no block, also after a restart", func(t *testing.T) {
		c, bid, name := begin(t)
		c.submit(0, value(1))
		c.sameLogs(1, 0, 1, 2, 3)
		c.kill(1)
		c.kill(2)
		ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), bid)
		if err != nil || ticket.Stored(within(t)) != nil {
			t.Fatal(err)
		}
		c.givesNothing(3, name, 0)
		c.kill(0)
		c.start(0)
		c.givesNothing(3, name, 0)
		c.start(1)
		c.shows(c.submit(0, bid), api.SealedOpen, "value 0", 0, 1, 3)
	})
	t.Run("by holding it back until the key has changed", func(t *testing.T) {
		c, bid, name := begin(t)
		c.submit(0, value(1))
		c.killAll()
		next := c.newKey()
		next.startAll()
		next.shows(next.submit(3, bid), api.SealedExpired, "", 0, 1, 2, 3)
		again := next.sealed(2)
		next.shows(next.submit(0, again), api.SealedOpen, "value 2", 0, 1, 2, 3)
		next.givesNothing(3, name, 0, 1, 2)
		copy(name[:], again.Payload[len("abad/sealed/v1"):][:len(seal.KeyID{})])
		next.givesNothing(3, name, 0, 1, 2)
	})
}

// The shares of f nodes open nothing, and the others give none for a value that never gets into the log.
func TestFNodesAskEarly(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 7)
		c.startAll()
		bid := c.sealed(0)
		s, _ := seal.Parse(bid)
		c.shows(c.submit(5, c.sealed(1)), api.SealedOpen, "value 1", 0, 1, 2, 3, 4)
		var shares []coin.Share
		for _, faulty := range []int{5, 6} {
			c.givesNothing(faulty, logstore.NameOf(s), 0, 1, 2, 3, 4)
			shares = append(shares, coin.Share{From: bft.ID(faulty), Sig: c.confs[faulty].CoinKey.Sign(s.Message())})
			if text, err := s.Open(shares[len(shares)-1].Sig); err == nil {
				t.Errorf("a share opens %q", text)
			}
		}
		// One more is all that they lack.
		opening, err := c.confs[0].CoinKey.Combine(s.Message(), append(shares, coin.Share{Sig: c.confs[0].CoinKey.Sign(s.Message())}))
		if text, _ := s.Open(opening); err != nil || string(text) != "value 0" {
			t.Errorf("f+1 shares open %q, %v", text, err)
		}
	})
}

// deaf makes a node's unsealer hear nobody, until the channel is closed.
func deaf(until <-chan struct{}) func(*Node) {
	type askOpenings = func(context.Context, bft.ID, []logstore.OpeningName) ([]unseal.Answer, error)
	return func(n *Node) {
		for _, path := range []string{"conf.Ask", "late.u.conf.Ask"} {
			ask := n.unsealing().Ask
			*inside[askOpenings](n.copy.Unsealer, path) = func(ctx context.Context, peer bft.ID, names []logstore.OpeningName) ([]unseal.Answer, error) {
				if err := awaitClosed(ctx, until); err != nil {
					return nil, err
				}
				return ask(ctx, peer, names)
			}
		}
	}
}

// All nodes stop between a block and its openings. They do not prune it before, and open it afterwards. Then each can
// read it alone.
func TestRestartBeforeTheOpening(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range c.confs {
			c.confs[i].Retain.Blocks, c.confs[i].PruneAnyway = 1, true
		}
		c.meddle = deaf(nil)
		c.startAll()
		r := c.submit(0, c.sealed(0))
		for i := 1; c.nodes[0].Outcomes.Prunable(math.MaxUint64) <= r.Block || c.nodes[0].head.Certified() <= r.Block+1; i++ {
			c.submit(0, value(i))
		}
		if unneeded := c.nodes[0].copy.Unneeded(); unneeded >= r.Block {
			t.Errorf("block %d is not open, and those up to %d may be pruned", r.Block, unneeded)
		}
		c.killAll()
		for i := range c.confs {
			c.confs[i].Retain.Blocks = 0
		}
		c.meddle = nil
		c.startAll()
		c.shows(r, api.SealedOpen, "value 0", 0, 1, 2, 3)
		c.killAll()
		c.start(2)
		c.shows(r, api.SealedOpen, "value 0", 2)
	})
}

// The era does not end before n-f nodes have all openings. So a new member can get them, even from one node alone.
func TestOpeningsOutliveTheKey(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, hears := newCluster(t, 4), make(chan struct{})
		c.start(0)
		c.start(1)
		c.meddle = deaf(hears)
		c.start(2)
		c.start(3)
		r := c.submit(0, c.sealed(0))
		for _, n := range c.nodes {
			if err := n.Succeed(within(t), bft.Sum([]byte("the next era"))); err != nil {
				t.Fatal(err)
			}
		}
		for _, n := range c.nodes {
			eventually(t, "the last block", func() bool { return n.head.EraEnd() > 0 && n.Height() == n.head.EraEnd() })
		}
		last := c.nodes[0].Height()
		for _, n := range c.nodes[2:] {
			for _, open := range []bft.ID{0, 1} {
				eventually(t, "the claims", func() bool { return n.peers.Positions.Of(open).Committed == last })
			}
			var claimed uint64
			if err := n.driver.do(within(t), func() { claimed = n.driver.position().Committed }); err != nil || claimed >= last || n.head.Over() {
				t.Fatalf("a node without the opening claims block %d of %d", claimed, last)
			}
		}
		close(hears)
		for _, n := range c.nodes {
			if over, err := n.AwaitEnd(within(t)); over == nil {
				t.Fatal("the era does not end: ", err)
			}
		}
		c.unsealed(last, 0, 1, 2, 3)
		c.killAll()

		next := c.newKey()
		next.confs[3].Dir = t.TempDir()
		for _, i := range []int{1, 2} {
			next.start(i)
			if err := next.nodes[i].store.DropMeta(logstore.Opening{}.Record(openingAt(t, next.nodes[i], r)).Name); err != nil {
				t.Fatal(err)
			}
		}
		next.start(0)
		next.start(3)
		next.shows(r, api.SealedOpen, "value 0", 3)
	})
}

func openingAt(t *testing.T, n *Node, r mempool.Receipt) logstore.OpeningName {
	values, err := n.Values(r.Block)
	if err != nil {
		t.Fatal(err)
	}
	return openingOf(t, values[r.Index])
}

// If a log was reopened and nobody has an old opening, readers are told so, and later values are opened.
func TestAnOpeningThatNobodyHas(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.meddle = deaf(nil)
		c.startAll()
		r := c.submit(0, c.sealed(0))
		c.killAll()
		next := c.newKey()
		next.startAll()
		next.shows(next.submit(0, next.sealed(1)), api.SealedOpen, "value 1", 0, 1, 2, 3)
		next.shows(r, api.SealedLost, "", 0, 1, 2, 3)
	})
}

// A disk that gives a wrong opening must not make a value look garbled at one node.
func TestADamagedOpening(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.startAll()
		n, bid := c.nodes[0], c.sealed(0)
		r := c.submit(0, bid)
		c.shows(r, api.SealedOpen, "value 0", 0)
		wrong := logstore.Opening{Signature: n.config.CoinKey.Sign([]byte("something else"))}.Record(openingOf(t, bid))
		if err := n.store.SetMeta(wrong.Name, wrong.Data); err != nil {
			t.Fatal(err)
		}
		if u, err := n.TryUnseal(r.Block, bid); !errors.Is(err, coin.ErrBadSignature) {
			t.Errorf("%+v, %v", u, err)
		}
	})
}

// Members of the released programs open nothing, so under their rules a sealed value is bytes like any.
func TestNoOpeningsUnderRules0(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range c.confs {
			c.confs[i].Rules = 0
		}
		c.startAll()
		bid := c.sealed(0)
		r := c.submit(0, bid)
		c.shows(r, "", "", 0, 1, 2, 3)
		c.unsealed(r.Block, 0, 1, 2, 3)
		c.givesNothing(3, openingOf(t, bid), 0, 1, 2)
		c.killAll()
		next := c.newKey()
		for i := range next.confs {
			next.confs[i].Rules = 1
		}
		next.startAll()
		next.shows(r, "", "", 0)
	})
}
