package transfer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/repair"
	"abad/internal/node/peers"
	"abad/internal/protocol/replica"
	"abad/net"
)

const (
	// firstPatience is how long peers have for a snapshot before another one is asked for. It doubles.
	firstPatience = 5 * time.Second
	// chunksAtOnce is how many chunks are requested at once.
	chunksAtOnce = 4
)

// blocked says why a node cannot recover as things are, and what its operator can do.
type blocked struct {
	text  string
	stuck bool // see [Progress]
}

func (b blocked) Error() string { return b.text }

// errAgain marks what the next attempt may overcome.
var errAgain = errors.New("too few peers supply the same snapshot")

// poll is what the peers answer to one request.
type poll struct {
	answers map[bft.ID]peers.SnapshotAnswer
	older   []bft.ID // these do not know the request
}

// poll asks all peers, and stops waiting as soon as enough returns true.
func (t *Transfer) poll(ctx context.Context, height uint64, enough func(poll) bool) poll {
	p := poll{answers: map[bft.ID]peers.SnapshotAnswer{}}
	r := peers.SnapshotRequest{Next: t.store.Height() + 1, Height: height, Parts: t.names}
	ctx, cancel := context.WithTimeout(ctx, retry.Hold+t.peers.Patience())
	defer cancel()
	_ = t.peers.AskUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		a, err := peers.AskSnapshot.Ask(ctx, t.peers, id, r)
		switch {
		case peers.Refused(err):
			return func() bool { p.older = append(p.older, id); return false }, nil
		case errors.Is(err, peers.ErrMalformed) || errors.Is(err, net.ErrTooLarge) || len(a.Digests)%len(bft.Hash{}) != 0:
			t.lied(id, "its list of chunks is malformed or too long")
			return func() bool { return false }, nil
		}
		return func() bool { p.answers[id] = a; return enough(p) }, err
	})
	slices.Sort(p.older)
	return p
}

func (t *Transfer) lied(peer bft.ID, what string) {
	t.peers.Faults.Record(bft.Fault{Peer: peer, Why: fmt.Errorf("%w: snapshot: %s", repair.ErrWrongCopy, what)})
}

// count returns how many answers are of some kind.
func (p poll) count(is func(peers.SnapshotAnswer) bool) (n int) {
	for _, a := range p.answers {
		if is(a) {
			n++
		}
	}
	return n
}

// reached returns the highest block that so many peers can make a snapshot of, or have passed.
func (p poll) reached(count int) (height uint64, known bool) {
	var heights []uint64
	for _, a := range p.answers {
		if a.Able {
			heights = append(heights, a.Height)
		}
	}
	if slices.Sort(heights); len(heights) < count {
		return 0, false
	}
	return heights[len(heights)-count], true
}

// agreed returns the digests that so many peers give, and these peers.
func (p poll) agreed(count int) (digests []byte, from []bft.ID) {
	said := map[string][]bft.ID{}
	for id, a := range p.answers {
		if said[string(a.Digests)] = append(said[string(a.Digests)], id); len(a.Digests) > 0 && len(said[string(a.Digests)]) >= count {
			digests = a.Digests
		}
	}
	if digests == nil {
		return nil, nil
	}
	return digests, said[string(digests)]
}

// search is what one attempt to get a snapshot leaves to the next.
type search struct {
	margin   uint64 // how far the log moves while a request is under way
	patience time.Duration
	// ahead says that the next attempt asks for a block that the log is about to reach. Every other one asks for the last certified
	// block, which is always to be had while the log stands still, but not from release 0.4.0.
	ahead bool
}

// fetch makes one attempt to get a snapshot of this height or a later one. The error can be [blocked] or [errAgain].
func (t *Transfer) fetch(ctx context.Context, least uint64) (*manifest, error) {
	enough := t.peers.Quorum.Amplify()
	ready := func(p poll) bool { height, known := p.reached(enough); return known && height >= least }
	p := t.poll(ctx, 0, ready)
	if !ready(p) {
		return nil, t.whyNot(ctx, p, least)
	}
	// A correct peer has this block. The answers alone may be old, or include a liar's low one.
	current := func(p poll) uint64 {
		height, _ := p.reached(enough)
		return max(height, t.peers.Positions.Credible().Committed)
	}
	made := func(a peers.SnapshotAnswer) bool { return len(a.Digests) > 0 }
	useless := func(p poll) bool {
		return t.peers.Quorum.All()-1-p.count(func(a peers.SnapshotAnswer) bool { return !made(a) && !a.Pending }) < enough
	}
	t.search.patience = max(t.search.patience, firstPatience)
	first := current(p)
	ahead, target := t.search.ahead, first+t.search.margin
	if t.search.ahead = !ahead; !ahead {
		target = max(t.peers.Positions.Credible().Certified, t.conf.Keys.Ended.Last().Height, least)
	}
	for height, began := first, time.Now(); ctx.Err() == nil; {
		p = t.poll(ctx, target, func(p poll) bool { digests, _ := p.agreed(enough); return digests != nil || useless(p) })
		if digests, from := p.agreed(enough); digests != nil {
			for id, a := range p.answers {
				if made(a) && !bytes.Equal(a.Digests, digests) {
					t.lied(id, fmt.Sprintf("its state after block %d differs from that of %d other nodes", target, len(from)))
				}
			}
			return t.receive(ctx, target, digests, from)
		}
		before, pending := height, p.count(func(a peers.SnapshotAnswer) bool { return a.Pending })
		switch height = current(p); {
		case height < target && height == before: // the log stands still
			t.search.margin = 0
		case height < target:
			began = time.Now()
			continue
		case pending > 0 && pending+p.count(made) >= enough && time.Since(began) < t.search.patience:
			_ = pace.Sleep(ctx, t.peers.Trips(1))
			continue
		case time.Since(began) >= t.search.patience:
			t.search.patience *= 2
			fallthrough
		case ahead:
			t.search.margin = min(max(2*t.search.margin, height-first)+1, maxAhead/2)
		}
		break
	}
	return nil, errAgain
}

// whyNot explains a poll in which too few peers can make a snapshot.
func (t *Transfer) whyNot(ctx context.Context, p poll, least uint64) error {
	enough, faulty, lost := t.peers.Quorum.Amplify(), t.peers.Quorum.Faulty(), 0
	if t.conf.Head.Unconfirmed() {
		_ = t.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
			tip, err := peers.AskTip.Ask(ctx, t.peers, id, peers.TipRequest{})
			return func() bool {
				if tip.Silent == replica.Forgotten {
					lost++
					delete(p.answers, id)
				}
				return false
			}, err
		})
	}
	able := p.count(func(a peers.SnapshotAnswer) bool { return a.Able && a.Height >= least })
	switch height, known := p.reached(enough); {
	case t.conf.Head.Unconfirmed() && (lost > faulty || lost == faulty && !known): // f peers can lie, to have a false backup accepted
		return blocked{fmt.Sprintf("more nodes have lost their stores than the %d that may fail: run abad reopen", faulty), true}
	case len(p.older) > 0:
		return blocked{text: fmt.Sprintf("nodes %v run abad 0.3.0 or earlier, which cannot supply a snapshot: upgrade at least %d of the other nodes", p.older, enough)}
	case known && t.conf.Head.Unconfirmed():
		return blocked{text: fmt.Sprintf("the backup has %d blocks, and its peers only %d: stop this node, and move its data away", least, height)}
	}
	return blocked{text: fmt.Sprintf("%d peers can supply a snapshot, and %d are required: start the other nodes. If their stores are lost, "+
		"restore a backup at each node that lacks the log, and run abad reopen for its home", able, enough)}
}

// download gets the chunks with these digests.
func (t *Transfer) download(ctx context.Context, s *snapshot, digests []byte, from []bft.ID) error {
	chunks := slices.Collect(slices.Chunk(digests, len(bft.Hash{})))
	work, ctx := errgroup.WithContext(ctx)
	for first := range min(chunksAtOnce, len(chunks)) {
		work.Go(func() error {
			sources := slices.Concat(from[first%len(from):], from[:first%len(from)])
			for index := first; index < len(chunks); index += chunksAtOnce {
				t.report("fetching the state after block %d: %d of %d MiB", s.height, index, len(chunks))
				data, err := t.chunk(ctx, sources, peers.ChunkRequest{Height: s.height, Index: uint64(index)}, bft.Hash(chunks[index]))
				if err == nil && !hasRoom(t.store) {
					err = errNoRoom
				}
				if err == nil {
					_, err = s.file.WriteAt(data, int64(index)*chunkSize)
				}
				if err != nil {
					return err
				}
			}
			return nil
		})
	}
	return work.Wait()
}

// chunk asks one peer after the other, and moves the one that supplies it to the front.
func (t *Transfer) chunk(ctx context.Context, sources []bft.ID, r peers.ChunkRequest, digest bft.Hash) ([]byte, error) {
	type answer struct {
		peer bft.ID
		data []byte
	}
	hedge := pace.Hedge[bft.ID, answer]{
		Pick: func(except []bft.ID, _ int) (bft.ID, bool) {
			i := slices.IndexFunc(sources, func(id bft.ID) bool { return !slices.Contains(except, id) })
			return sources[max(i, 0)], i >= 0
		},
		Turn: func(bft.ID, int) (turn, longest time.Duration) { return t.peers.Patience(), t.peers.Patience() },
		Ask: func(ctx context.Context, peer bft.ID, _ func()) answer {
			data, err := peers.AskChunk.Ask(ctx, t.peers, peer, r)
			if errors.Is(err, net.ErrTooLarge) || err == nil && bft.Sum(data) != digest {
				t.lied(peer, fmt.Sprintf("chunk %d does not match its digest", r.Index))
				data = nil
			}
			return answer{peer, data}
		},
	}
	var failed bft.IDSet
	for a := range hedge.Answers(ctx) {
		if len(a.data) > 0 {
			i := slices.Index(sources, a.peer)
			sources[0], sources[i] = sources[i], sources[0]
			return a.data, nil
		}
		if failed.Add(a.peer); failed.Len() == len(sources) {
			break
		}
	}
	return nil, errAgain
}
