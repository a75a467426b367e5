// Package logsync copies a log from peers that may lie, be slow or say nothing. A node that is behind
// uses it over its links, and a follower (package follow) over HTTP. Each brings a [Source].
//
//	copier -> peer   which blocks come from this height on?
//	peer -> copier   an offer: blocks, each with the hash of the one before, and certificates
//
// The last block has a certificate, or is the known end of an era. That proves the others, and they have the
// digests of their batches. A certificate by an earlier key is not enough, see [Copier.Confirm].
//
// [Copier.Next] and [Copier.Await] choose whom to ask, and return only what is proved. The caller gets the batches and
// stores all of it, because a node does that through its replica, and a follower by itself. Then it
// tells [Copier.Judge] whether the peer has kept its word.
//
// # Memory
//
// An offer has up to [MaxOfferBytes], and at most four of them are read at once.
package logsync

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"slices"
	"sync"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/ledger"
)

// maxAsked is how many peers are asked at once.
const maxAsked = 4

// Source is the way to the peers. It need not check what they say.
type Source interface {
	// Offer asks a peer for blocks. If the offer has a stream, that ends with ctx.
	Offer(ctx context.Context, peer bft.ID, r Request) (Offer, error)
	// Signed returns nil if the present key of the cluster signs this block.
	Signed(ctx context.Context, height uint64, hash bft.Hash) error
	// Failed hears that a peer has failed. It returns up to how long such a peer is left alone if it
	// keeps failing. 0: others are asked first, and that is all.
	Failed(peer bft.ID, err error) (longestPause time.Duration)
}

// Request says which blocks come next.
type Request struct {
	From   uint64        // the first block
	Values uint64        // the first block whose batches are wanted; [NoValues]: none are
	Wait   time.Duration // how long the peer waits for block From, if it does not have it yet
	AtOnce int           // how many peers are asked without waiting for a turn, as far as memory allows; 0: one
	Work   time.Duration // how long a peer may need to read the blocks, beyond its turn
	// Progress is for the source to call while an offer arrives. It can be nil.
	Progress func()
}

// NoValues asks for blocks without their batches.
const NoValues = math.MaxUint64

// Config describes a log and its peers.
type Config struct {
	Rules  ledger.Config // Cluster, Ended, Quorums, Roster and the rules of each era
	Keys   logstore.Keys
	Source Source
	Peers  int // how many there are; they count from 0
	// Turn returns how long a peer may send nothing of its offer before the next one is asked too. It is also the
	// first pause of a peer that has failed.
	Turn func() time.Duration
	// Has reports whether the copy itself proves a block. It can be nil.
	Has func(Block) bool
}

// Copier gets proved blocks from peers. It is safe for concurrent use.
type Copier struct {
	Peers *Peers
	conf  Config

	verifier verifier

	mu        sync.Mutex
	chain     hashChain     // of an earlier key
	chainTime time.Duration // how long a peer may take for it
	chainSlow bool          // some peer has taken longer
}

// New returns a copier.
func New(conf Config) *Copier {
	return &Copier{Peers: NewPeers(conf.Peers), conf: conf, verifier: verifier{keys: conf.Keys}, chainTime: firstChainTime}
}

// Range is consecutive blocks of the log.
type Range struct {
	Peer    bft.ID // who has sent them
	Last    uint64 // the last block that this peer says it can prove, if it says so
	Blocks  []Block
	Batches map[bft.Hash][]byte // those that the peer has sent along, by digest
	Stream  *Stream             // has the batches that were asked for; nil: the source has no streams

	First uint64 // see [Offer].First

	end context.CancelFunc
}

// Close ends the stream, if there is one.
func (r *Range) Close() {
	r.end()
	if r.Stream != nil {
		r.Stream.Close()
	}
}

// answer is what came of asking a peer.
type answer struct {
	*Range
	err   error
	lacks bool        // it has not the first values that were asked for
	keep  func() bool // lets the stream go on when the other answers end
}

// Next asks each candidate once, the best first, and returns the first offer that is proved. The caller must close it.
// It has no blocks if a peer has waited in vain, see [Request].Wait. Next returns nil if no peer has helped.
// If all of them are left alone at present, it first waits until that ends for one.
func (c *Copier) Next(ctx context.Context, candidates []bft.ID, r Request) *Range {
	candidates, later := c.Peers.ready(candidates, time.Now())
	if len(candidates) == 0 {
		_ = pace.Sleep(ctx, time.Until(later)) // the caller looks at ctx
		return nil
	}
	var tried []bft.ID
	return c.first(ctx, r, nil, func([]bft.ID, int) (bft.ID, bool) {
		peer, ok := c.Peers.Pick(candidates, tried)
		if ok {
			tried = append(tried, peer)
		} else if len(tried) > 0 {
			c.extendChainTime()
		}
		return peer, ok
	})
}

// Ask asks one peer, whatever it has done before, and returns its offer if that is proved. The caller must close it.
func (c *Copier) Ask(ctx context.Context, peer bft.ID, r Request) (*Range, error) {
	c.Peers.Pick([]bft.ID{peer}, nil)
	a := c.ask(ctx, ctx, peer, r)
	if a.keep(); a.err != nil {
		a.Close()
		c.extendChainTime()
		return nil, a.err
	}
	return a.Range, nil
}

// Await is like Next, but goes on asking until it has an offer or ctx ends. The candidates come in groups, the
// preferred one first. They may change: changed returns a channel that is closed then.
func (c *Copier) Await(ctx context.Context, candidates func() [][]bft.ID, changed func() <-chan struct{}, r Request) *Range {
	return c.first(ctx, r, changed, func(except []bft.ID, _ int) (bft.ID, bool) {
		for _, group := range candidates() {
			ready, _ := c.Peers.ready(group, time.Now())
			if peer, ok := c.Peers.Pick(ready, except); ok {
				return peer, true
			}
		}
		c.extendChainTime()
		return 0, false
	})
}

// first returns the first good offer of the peers that pick returns.
func (c *Copier) first(ctx context.Context, r Request, changed func() <-chan struct{}, pick func([]bft.ID, int) (bft.ID, bool)) *Range {
	var asked []bft.ID // those that have not answered
	hedge := pace.Hedge[bft.ID, answer]{
		Pick: pick, Changed: changed, AtOnce: maxAsked,
		Turn: func(peer bft.ID, pending int) (turn, longest time.Duration) {
			if asked = append(asked, peer); pending+1 < min(r.AtOnce, maxAsked) {
				return 0, 0
			}
			turn = c.conf.Turn() + r.Work
			return turn, turn + 2*c.Peers.leastCost(peer)
		},
		Ask: func(asking context.Context, peer bft.ID, progress func()) answer {
			r := r
			r.Progress = progress
			return c.ask(ctx, asking, peer, r)
		},
	}
	for a := range hedge.Answers(ctx) {
		asked = slices.DeleteFunc(asked, func(peer bft.ID) bool { return peer == a.Peer })
		switch gone, headless := errors.AsType[Gone](a.err); {
		case headless:
			c.Peers.setGone(a.Peer, r.From, gone.First)
		case a.err != nil:
			c.Judge(a.Peer, a.err)
		case len(a.Blocks) == 0 && r.Wait == 0: // it has no certificate yet, and the next peer may
		case len(a.Blocks) == 0:
			c.Peers.Demote(a.Peer) // it may be hiding blocks
			a.keep()
			return a.Range
		case a.lacks:
			c.Peers.setFirst(a.Peer, a.First) // another peer may have the values still
		default:
			c.Peers.setFirst(a.Peer, 0)
			c.Peers.Demote(asked...)
			a.keep()
			return a.Range
		}
	}
	return nil
}

// ask asks one peer, which [Peers.Pick] has returned. The answer is closed when asking ends, unless it is kept.
func (c *Copier) ask(ctx, asking context.Context, peer bft.ID, r Request) answer {
	ctx, end := context.WithCancel(ctx)
	a := answer{Range: &Range{Peer: peer, end: end}}
	defer context.AfterFunc(asking, end)()
	began := time.Now()
	o, err := c.conf.Source.Offer(ctx, peer, r)
	a.Last, a.First, a.Stream = o.Last, o.First, o.Stream
	switch {
	case err != nil:
	case len(o.Blocks) > 0:
		if a.Blocks, err = c.verifier.verify(c.conf.Rules, r.From, o.Blocks); err == nil {
			a.Batches, err = byDigest(a.Blocks, o.Batches)
		}
		if err != nil {
			err = Lie{err}
		} else {
			a.Blocks, err = c.confirmed(ctx, peer, a.Blocks)
		}
	case time.Since(began) < r.Wait/2:
		err = errors.New("it does not wait for the next block")
	}
	if a.err = err; err == nil && len(a.Blocks) > 0 && a.First > r.Values && a.Blocks[len(a.Blocks)-1].Height() >= r.Values {
		a.lacks = a.Stream == nil || c.Peers.lacks(peer, r.Values) || !a.Stream.hasBatch() // they may end before its gap
	}
	took := time.Since(began)
	if r.Wait > 0 {
		took = 0 // it is the time until the log had the next block, and says nothing about the peer
	}
	if asking.Err() != nil {
		err = nil // another peer was faster
	}
	c.Peers.Done(peer, took, err)
	a.keep = context.AfterFunc(asking, a.Close)
	return a
}

// byDigest indexes the batches that came with some blocks. It stops at the first one that they do not have.
func byDigest(blocks []Block, list [][]byte) (map[bft.Hash][]byte, error) {
	taken := map[bft.Hash]int{}
	for _, b := range blocks {
		for _, t := range b.Batches {
			taken[t.Digest]++
		}
	}
	batches := make(map[bft.Hash][]byte, len(list))
	for _, data := range list {
		d := batch.Digest(data)
		if taken[d]--; taken[d] < 0 {
			return nil, fmt.Errorf("batch %s is in none of the blocks", d.Short())
		}
		batches[d] = data
	}
	return batches, nil
}

// Gone is the error of a [Source] for a peer that says it does not have the headers.
type Gone struct {
	First uint64 // the next block whose values it has
	Err   error
}

func (g Gone) Error() string { return g.Err.Error() }

// Lie is an error that no correct peer causes. So nothing is lost if that peer is left alone for long.
type Lie struct{ Err error }

func (l Lie) Error() string { return l.Err.Error() }
func (l Lie) Unwrap() error { return l.Err }

// liePause is how long a peer is left alone after its first [Lie].
const liePause = time.Second

// Judge records what came of a peer's blocks: nil, or what was wrong with them or their batches.
func (c *Copier) Judge(peer bft.ID, err error) {
	if err == nil {
		c.Peers.trust(peer)
		return
	}
	pause := c.conf.Turn()
	if _, lie := errors.AsType[Lie](err); lie {
		pause = max(pause, liePause)
	}
	c.Peers.blame(peer, pause, c.conf.Source.Failed(peer, err))
}

// progressPause is the least time between log lines about a catch-up.
const progressPause = 10 * time.Second

// Progress measures and logs how fast a catch-up is. The zero value is ready to use.
type Progress struct {
	mu    sync.Mutex
	began time.Time // zero: no catch-up
	first uint64    // height at that time
	said  time.Time // zero: nothing logged in this catch-up
	speed float64   // blocks per second
}

// Advance records the current height, and the height to reach.
func (p *Progress) Advance(log *slog.Logger, height, most uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	if p.began.IsZero() {
		p.began, p.first = now, height
		return
	}
	if passed := now.Sub(p.began).Seconds(); passed > 0 {
		p.speed = float64(height-p.first) / passed
	}
	if now.Sub(p.began) < progressPause || now.Sub(p.said) < progressPause {
		return
	}
	p.said = now
	log.Info("catching up", "height", height, "of", most, "blocks_per_second", int(p.speed),
		"left", p.left(height, most).Round(time.Second))
}

// Finish ends the catch-up if the last known block is here.
func (p *Progress) Finish(log *slog.Logger, height, most uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if height < most {
		return // not finished
	}
	if !p.said.IsZero() {
		log.Info("caught up", "height", height, "blocks", height-p.first, "took", time.Since(p.began).Round(time.Second))
	}
	p.began, p.said, p.speed = time.Time{}, time.Time{}, 0
}

// Left estimates how long the catch-up will take. 0 means that there is none, or that the speed is
// unknown.
func (p *Progress) Left(height, most uint64) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.left(height, most)
}

func (p *Progress) left(height, most uint64) time.Duration {
	if p.speed <= 0 || most <= height {
		return 0
	}
	return time.Duration(float64(most-height) / p.speed * float64(time.Second))
}
