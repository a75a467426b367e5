package logsync

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/ledger"
)

// forged is a log that was made without votes, by a cluster of one node.
type forged struct {
	rules   ledger.Config
	keys    logstore.Keys
	blocks  []Block
	raw     []RawBlock
	batches [][]byte // one for each block
}

// forge makes a log. All logs have the same key. Those with another story have other blocks.
func forge(t *testing.T, blocks int, story byte) *forged {
	t.Helper()
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	if err != nil {
		t.Fatal(err)
	}
	key, err := coin.NewKey(group, secrets[0])
	if err != nil {
		t.Fatal(err)
	}
	l := &forged{keys: logstore.Keys{Present: group.PublicKey()}}
	var previous bft.Hash
	for i := range uint64(blocks) {
		builder := batch.NewBuilder([16]byte{story})
		builder.Add(batch.Value{ID: batch.ValueID{1}, Payload: fmt.Append(nil, "value ", i)})
		data := builder.Bytes()
		digest := batch.Digest(data)
		b := Block{Block: &ledger.Block{Batches: []ledger.Taken{{Digest: digest, Total: 1}}, Header: ledger.BlockHeader{
			Version: ledger.BlockVersion, Era: l.rules.Ended.Era(), Epoch: i + 1, Time: i + 1, Previous: previous, Values: 1,
			Root: ledger.MerkleRoot([]bft.Hash{digest}),
		}}}
		previous = b.Hash()
		msgs := l.keys.Messages(b.Height(), previous)
		b.Certificate = ledger.Certificate{Block: key.Sign(msgs[0]), Beacon: key.Sign(msgs[1])}
		l.blocks, l.raw, l.batches = append(l.blocks, b), append(l.raw, RawBlock{Block: b.Encode(), Certificate: b.Certificate}), append(l.batches, data)
	}
	return l
}

func (l *forged) copier(s *source, turn time.Duration) *Copier {
	turn = cmp.Or(turn, time.Hour)
	return New(Config{Rules: l.rules, Keys: l.keys, Source: s, Peers: len(s.peers), Turn: func() time.Duration { return turn }})
}

// peer answers requests.
type peer func(context.Context, Request) (Offer, error)

// honest offers four blocks at a time.
func (l *forged) honest(_ context.Context, r Request) (Offer, error) {
	from, to := min(int(r.From)-1, len(l.raw)), min(int(r.From)+3, len(l.raw))
	return Offer{Blocks: l.raw[from:to], Batches: l.batches[from:to]}, nil
}

// liar offers blocks with the certificate of another one.
func (l *forged) liar(_ context.Context, r Request) (Offer, error) {
	return Offer{Blocks: []RawBlock{{Block: l.raw[r.From-1].Block, Certificate: l.raw[r.From].Certificate}}}, nil
}

func silent(ctx context.Context, _ Request) (Offer, error) {
	<-ctx.Done()
	return Offer{}, context.Cause(ctx)
}

func empty(context.Context, Request) (Offer, error) { return Offer{}, nil }

// after delays the answers of a peer.
func after(d time.Duration, p peer) peer {
	return func(ctx context.Context, r Request) (Offer, error) {
		if err := pace.Sleep(ctx, d); err != nil {
			return Offer{}, err
		}
		return p(ctx, r)
	}
}

// source has peers in memory.
type source struct {
	peers  []peer
	signed bft.Hash      // the one block that the present key signs
	pause  time.Duration // the longest one
	failed map[bft.ID]error

	mu    sync.Mutex
	asked []bft.ID
}

func newSource(peers ...peer) *source { return &source{peers: peers, failed: map[bft.ID]error{}} }

func (s *source) all() (list []bft.ID) {
	for id := range bft.ID(len(s.peers)) {
		list = append(list, id)
	}
	return list
}

func (s *source) Offer(ctx context.Context, id bft.ID, r Request) (Offer, error) {
	s.mu.Lock()
	s.asked = append(s.asked, id)
	s.mu.Unlock()
	return s.peers[id](ctx, r)
}

func (s *source) Signed(_ context.Context, _ uint64, hash bft.Hash) error {
	if hash != s.signed {
		return logstore.ErrUncertified
	}
	return nil
}

func (s *source) Failed(id bft.ID, err error) time.Duration {
	s.failed[id] = err
	return s.pause
}

// expect calls Next, and checks whom it asks and how long it takes. Its result is closed.
func (s *source) expect(t *testing.T, c *Copier, r Request, took time.Duration, asked ...bft.ID) *Range {
	t.Helper()
	began := time.Now()
	s.asked = nil
	got := c.Next(t.Context(), s.all(), r)
	if got != nil {
		got.Close()
	}
	if !slices.Equal(s.asked, asked) || time.Since(began) != took {
		t.Fatalf("it asks %v in %v, want %v in %v", s.asked, time.Since(began), asked, took)
	}
	return got
}

// A liar and a peer without blocks are passed over. Only the liar is blamed, and then it is asked last.
func TestLiarIsPassedOver(t *testing.T) {
	l := forge(t, 6, 0)
	synctest.Test(t, func(t *testing.T) {
		s := newSource(l.liar, empty, l.honest)
		c := l.copier(s, 0)
		r := s.expect(t, c, Request{From: 1}, 0, 0, 1, 2)
		if r == nil || r.Peer != 2 || len(r.Blocks) != 4 || !bytes.Equal(r.Batches[l.blocks[0].Batches[0].Digest], l.batches[0]) {
			t.Fatalf("%+v", r)
		}
		if s.failed[0] == nil || len(s.failed) != 1 {
			t.Errorf("blamed: %v", s.failed)
		}
		s.expect(t, c, Request{From: 5}, 0, 1, 2)
		c.Judge(2, errors.New("its batches do not exist"))
		s.expect(t, c, Request{From: 5}, 0, 1, 0, 2)
	})
}

// A silent peer costs one hedge, and only once. No more than maxAsked are asked at once.
func TestSilentPeers(t *testing.T) {
	l := forge(t, 6, 0)
	synctest.Test(t, func(t *testing.T) {
		const hedge = time.Second
		r := Request{From: 1, Wait: time.Minute}
		s := newSource(silent, silent, l.honest)
		c := l.copier(s, hedge)
		c.Peers.Demote(2) // it had no new block a while ago
		s.expect(t, c, r, 2*hedge, 0, 1, 2)
		s.expect(t, c, r, 0, 2)
		if len(s.failed) > 0 {
			t.Errorf("blamed for being slower: %v", s.failed)
		}

		first := make(chan context.Context, 1)
		s = newSource(func(ctx context.Context, r Request) (Offer, error) { first <- ctx; return silent(ctx, r) }, silent, silent, silent, nil)
		s.peers[4] = after(1, func(ctx context.Context, r Request) (Offer, error) {
			if (<-first).Err() == nil {
				t.Error("the oldest request goes on")
			}
			return l.honest(ctx, r)
		})
		s.expect(t, l.copier(s, hedge), r, maxAsked*hedge+1, 0, 1, 2, 3, 4)
	})
}

// Await waits for no peer: it asks new candidates at once, and again those that have failed. A liar has longer pauses.
func TestAwait(t *testing.T) {
	l := forge(t, 6, 0)
	synctest.Test(t, func(t *testing.T) {
		const turn = time.Millisecond
		began, failures := time.Now(), 2
		s := newSource(silent, l.liar, func(ctx context.Context, r Request) (Offer, error) {
			if failures--; failures >= 0 {
				return Offer{}, errors.New("the link has ended")
			}
			return l.honest(ctx, r)
		})
		s.pause = time.Hour
		changed := make(chan struct{})
		time.AfterFunc(100*turn, func() { close(changed) })
		waits := func() bool { return time.Since(began) < 100*turn }
		r := l.copier(s, turn).Await(t.Context(), func() [][]bft.ID {
			if waits() {
				return [][]bft.ID{{0}, {1}}
			}
			return [][]bft.ID{{0}, {1, 2}}
		}, func() <-chan struct{} {
			if waits() {
				return changed
			}
			return nil
		}, Request{From: 1})
		r.Close()
		if took := time.Since(began); took > 110*turn || !slices.Equal(s.asked, []bft.ID{0, 1, 2, 2, 2}) {
			t.Errorf("it asks %v in %v", s.asked, took)
		}
	})
}

// Of several peers that are asked at once, a silent one costs nothing.
func TestAtOnce(t *testing.T) {
	l := forge(t, 6, 0)
	synctest.Test(t, func(t *testing.T) {
		s := newSource(silent, after(time.Millisecond, l.honest), l.honest)
		began := time.Now()
		r := l.copier(s, time.Second).Next(t.Context(), s.all(), Request{From: 1, AtOnce: 2})
		if r.Close(); r.Peer != 1 || time.Since(began) != time.Millisecond || len(s.asked) != 2 {
			t.Errorf("it asks %v in %v", s.asked, time.Since(began))
		}
	})
}

// The answer that is returned goes on until it is closed, because its batches are still to come. The others end.
func TestOnlyTheBestAnswerGoesOn(t *testing.T) {
	l := forge(t, 1, 0)
	synctest.Test(t, func(t *testing.T) {
		var answers [2]context.Context
		watched := func(i int, p peer) peer {
			return func(ctx context.Context, r Request) (Offer, error) { answers[i] = ctx; return p(ctx, r) }
		}
		s := newSource(watched(0, silent), watched(1, l.honest))
		r := l.copier(s, time.Second).Next(t.Context(), s.all(), Request{From: 1})
		if synctest.Wait(); answers[0].Err() == nil || answers[1].Err() != nil {
			t.Errorf("the answers end with %v and %v", answers[0].Err(), answers[1].Err())
		}
		if r.Close(); answers[1].Err() == nil {
			t.Error("a closed answer goes on")
		}
	})
}

// Within its turn a slow peer gets its time, and afterwards a faster one is asked.
func TestSlowPeer(t *testing.T) {
	l := forge(t, 6, 0)
	synctest.Test(t, func(t *testing.T) {
		s := newSource(after(time.Minute, l.honest), l.honest)
		c := l.copier(s, 0)
		s.expect(t, c, Request{From: 1}, time.Minute, 0)
		s.expect(t, c, Request{From: 5}, 0, 1)
	})
}

// A peer may wait in vain for the next block, and then the next one has its turn. One that does not wait would make
// the copier spin.
func TestWaitingPeers(t *testing.T) {
	l := forge(t, 1, 0)
	synctest.Test(t, func(t *testing.T) {
		r := Request{From: 1, Wait: time.Minute}
		s := newSource(empty, after(r.Wait, empty), after(r.Wait, empty))
		s.pause = time.Hour
		c := l.copier(s, 0)
		if got := s.expect(t, c, r, r.Wait, 0, 1); got == nil || len(got.Blocks) > 0 || s.failed[0] == nil || len(s.failed) != 1 {
			t.Errorf("%+v; blamed: %v", got, s.failed)
		}
		s.expect(t, c, r, r.Wait, 2)
	})
}

// A peer that keeps failing is left alone for longer each time, up to what the source says. A good answer ends that.
func TestPauses(t *testing.T) {
	l := forge(t, 6, 0)
	synctest.Test(t, func(t *testing.T) {
		s := newSource(l.liar)
		const firstPause = time.Second
		s.pause = 3 * firstPause
		c := l.copier(s, firstPause)
		for range 2 {
			for _, pause := range []time.Duration{firstPause, 2 * firstPause, s.pause, s.pause} {
				s.expect(t, c, Request{From: 1}, 0, 0)
				s.expect(t, c, Request{From: 1}, pause)
			}
			c.Judge(0, nil)
		}
	})
}

// A peer that has pruned the values that come next is passed over, and is counted.
func TestPrunedPeers(t *testing.T) {
	l := forge(t, 6, 0)
	from := func(first uint64) peer {
		return func(ctx context.Context, r Request) (Offer, error) {
			o, err := l.honest(ctx, r)
			o.First = first
			return o, err
		}
	}
	synctest.Test(t, func(t *testing.T) {
		s := newSource(from(4), from(3))
		s.pause = time.Hour
		c := l.copier(s, 0)
		if r := s.expect(t, c, Request{From: 1, Values: 1}, 0, 0, 1); r != nil {
			t.Errorf("%+v", r)
		}
		if count, first := c.Peers.Pruned(1); count != 2 || first != 3 {
			t.Errorf("%d peers begin with block %d or later", count, first)
		}
		s.expect(t, c, Request{From: 1, Values: 3}, 0, 1)
		c.Judge(0, errors.New("a lie"))
		if count, _ := c.Peers.Pruned(1); count != 0 {
			t.Error("a liar counts")
		}
	})
}

// ended makes the log that of an era with an earlier key.
func (l *forged) ended() *forged {
	last := l.blocks[len(l.blocks)-1]
	l.rules.Ended = bft.Ended{{Height: last.Height(), Hash: last.Hash()}}
	l.keys = logstore.Keys{Present: new(coin.PublicKey), Former: []logstore.Former{{Key: l.keys.Present}}, Ended: l.rules.Ended}
	return l
}

// Former members can certify another past. It counts only if the present key signs it, or if it leads to the end of
// the era.
func TestFormerKey(t *testing.T) {
	l, other := forge(t, 14, 0).ended(), forge(t, 14, 1)
	synctest.Test(t, func(t *testing.T) {
		s := newSource(l.honest)
		s.signed = l.blocks[3].Hash()
		if s.expect(t, l.copier(s, 0), Request{From: 1}, 0, 0) == nil {
			t.Errorf("a block that the present key signs: %v", s.failed)
		}

		spliced := func(ctx context.Context, r Request) (Offer, error) {
			if r.From == 1 {
				return other.honest(ctx, r)
			}
			return l.honest(ctx, r)
		}
		s = newSource(other.honest, spliced, l.honest)
		c := l.copier(s, 0)
		if r := s.expect(t, c, Request{From: 1}, 0, 0, 0, 0, 0, 1, 1, 2, 2, 2, 2); r == nil || r.Peer != 2 || len(s.failed) != 2 {
			t.Errorf("%+v; blamed: %v", r, s.failed)
		}
		s.expect(t, c, Request{From: 5}, 0, 2) // the hashes are known by now
		if !c.chain.has(l.blocks[13]) || c.Confirm(t.Context(), 0, other.blocks[7]) == nil {
			t.Error("it does not know the hashes")
		}
	})
}

// A peer that is too slow on its way to the end of the era does not keep the copier from the others. All get more time
// in the end.
func TestSlowChain(t *testing.T) {
	l := forge(t, 6, 0).ended()
	synctest.Test(t, func(t *testing.T) {
		const each = 3 * firstChainTime / 2
		s := newSource(after(each, l.honest), after(each, l.honest))
		c := l.copier(s, 0)
		if r := s.expect(t, c, Request{From: 1}, 2*(each+firstChainTime), 0, 0, 1, 1); r != nil || !errors.Is(s.failed[0], ErrSlow) {
			t.Errorf("%+v; blamed: %v", r, s.failed)
		}
		if s.expect(t, c, Request{From: 1}, 2*each, 0, 0) == nil {
			t.Error("it never has enough time")
		}
	})
}

var errNoBlocks = errors.New("no blocks, and nobody to blame")

// An answer with blocks is verified before anything in it is used.
func TestAnswersWithBlocks(t *testing.T) {
	l := forge(t, maxOfferBlocks+1, 0)
	good := l.raw
	// offered returns what a copier makes of a peer's answer, and why it blames the peer.
	offered := func(from uint64, answer []byte) (*Range, error) {
		s := newSource(func(context.Context, Request) (Offer, error) { return DecodeMessage(answer) })
		r := l.copier(s, 0).Next(t.Context(), s.all(), Request{From: from, Values: NoValues})
		return r, s.failed[0]
	}
	check := func(from uint64, blocks []RawBlock) error {
		r, err := offered(from, codec.Marshal(message{Blocks: blocks}))
		if r != nil {
			r.Close()
		} else if err == nil {
			err = errNoBlocks
		}
		return err
	}
	if err := check(1, good[:OfferBlocks]); err != nil {
		t.Errorf("a good answer: %v", err)
	}
	if err := check(3, good[2:5]); err != nil {
		t.Errorf("a good answer: %v", err)
	}
	if err := check(1, nil); !errors.Is(err, errNoBlocks) {
		t.Errorf("no blocks: %v", err)
	}
	few := slices.Clone(good[:20]) // only the last one has a certificate
	for i := range few[:19] {
		few[i].Certificate = ledger.Certificate{}
	}
	if err := check(1, few); err != nil {
		t.Errorf("blocks that the last one's certificate proves: %v", err)
	}
	forged := slices.Clone(few)
	other := *l.blocks[9].Block
	other.Header.Time++
	forged[9].Block = other.Encode()
	swapped := func(change func(a, b *RawBlock)) []RawBlock {
		list := append([]RawBlock{}, good[:20]...)
		change(&list[17], &list[18])
		return list
	}
	for what, answer := range map[string][]RawBlock{
		"one block too many":     good,
		"a forged block between": forged,
		"nothing proves the end": few[:19],
		"not from where asked":   good[1:3],
		"a gap":                  append(append([]RawBlock{}, good[:2]...), good[3:5]...),
		"certificates swapped":   swapped(func(a, b *RawBlock) { a.Certificate, b.Certificate = b.Certificate, a.Certificate }),
		"blocks swapped":         swapped(func(a, b *RawBlock) { *a, *b = *b, *a }),
		"another beacon":         swapped(func(a, b *RawBlock) { a.Certificate.Beacon = b.Certificate.Beacon }),
		"half a certificate":     swapped(func(a, _ *RawBlock) { a.Certificate.Beacon = nil }),
		"bytes that are nothing": swapped(func(a, _ *RawBlock) { a.Block = []byte("x") }),
	} {
		if err := check(1, answer); err == nil || errors.Is(err, errNoBlocks) {
			t.Errorf("%s: %v", what, err)
		}
	}
	for what, batches := range map[string][][]byte{"of another block": l.batches[:2], "twice": {l.batches[0], l.batches[0]}} {
		if _, err := offered(1, codec.Marshal(message{Blocks: good[:1], Batches: batches})); err == nil {
			t.Errorf("a batch %s", what)
		}
	}
	if _, err := offered(1, []byte("x")); err == nil {
		t.Error("bytes that are no answer")
	}
	if _, err := offered(1, codec.Marshal(message{Blocks: good[:1], Batches: make([][]byte, 1<<17)})); err == nil {
		t.Error("many empty batches, which take much more memory than bytes")
	}
}

// The fastest peer gets the requests. When it is busy, others get some, and a peer that failed gets
// none for a while.
func TestPick(t *testing.T) {
	c := NewPeers(4)
	all := []bft.ID{0, 1, 2, 3}
	ask := func(want bft.ID) {
		t.Helper()
		if got, ok := c.Pick(all, nil); !ok || got != want {
			t.Fatalf("asked %d, want %d: %+v", got, want, c.list)
		}
	}
	for id := range bft.ID(4) {
		ask(id) // nothing is known about the peers yet
	}
	c.Done(0, 40*time.Millisecond, nil)
	c.Done(1, time.Millisecond, nil)
	c.Done(2, 5*time.Second, errors.New("no answer"))
	c.Done(3, 8*time.Millisecond, nil)
	ask(1)
	ask(3)
	ask(1)
	ask(0)
	var tried []bft.ID
	for range 4 {
		id, ok := c.Pick(all, tried)
		if !ok || slices.Contains(tried, id) {
			t.Fatalf("asked %d again", id)
		}
		tried = append(tried, id)
	}
	if _, ok := c.Pick(all, tried); ok {
		t.Error("somebody is asked twice")
	}
	if _, ok := c.Pick(nil, nil); ok {
		t.Error("nobody has it, and somebody is asked")
	}
}

// A long catch-up logs its progress every ten seconds, and its end. A short one logs nothing.
func TestProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		log := slog.New(slog.NewTextHandler(&out, nil))
		var p Progress
		p.Advance(log, 0, 1000)
		time.Sleep(time.Second)
		p.Advance(log, 1000, 1000)
		p.Finish(log, 1000, 1000)
		if out.Len() > 0 {
			t.Errorf("a catch-up of a second says %q", out.String())
		}
		if p.Left(1000, 1000) != 0 {
			t.Error("something is left")
		}
		p.Advance(log, 1000, 6000)
		for s := range 50 {
			time.Sleep(time.Second)
			p.Advance(log, 1000+uint64(s+1)*100, 6000)
			if s == 20 {
				if eta := p.Left(3100, 6000); eta != 29*time.Second {
					t.Errorf("%v left, want 29s", eta)
				}
			}
		}
		p.Finish(log, 5000, 6000) // a peer sent no more blocks
		p.Finish(log, 6000, 6000)
		if got := strings.Count(out.String(), "catching up"); got != 5 {
			t.Errorf("%d lines in 50 seconds:\n%s", got, out.String())
		}
		for _, want := range []string{"height=2000 of=6000 blocks_per_second=100 left=40s", `msg="caught up" height=6000 blocks=5000 took=50s`} {
			if !strings.Contains(out.String(), want) {
				t.Errorf("no %q in\n%s", want, out.String())
			}
		}
	})
}
