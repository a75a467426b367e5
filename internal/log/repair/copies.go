package repair

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/protocol/chain"
	"abad/ledger"
	"abad/store"
)

// repair makes one record whole. It writes nothing if that is sound by now, or not needed.
func (r *Repairer) repair(ctx context.Context, c store.Corruption) (written bool, err error) {
	s := r.conf.Store
	var data []byte // nil: there is nothing to write
	switch {
	case c.Kind == store.KindNote: // nobody knows which it was
		if err := r.conf.Rewind(); err != nil {
			return false, err
		}
		return true, s.Resolve(c)
	case c.Kind == store.KindBatch:
		data, err = r.batch(ctx, c)
	case c.Height == 0 || c.Height > s.Height(): // the damage is in its key
	case !s.HasBlock(c.Height): // it was pruned meanwhile
	case c.Kind == store.KindBlock:
		data, err = r.block(ctx, c.Height)
	case c.Kind == store.KindCertificate:
		data, err = r.certificate(ctx, c.Height)
	default:
		data, err = r.names(ctx, c.Height)
	}
	switch {
	case err != nil:
		return false, err
	case data == nil:
		return false, s.Resolve(c)
	}
	if err := s.Repair(c, data); err != nil {
		return false, err
	}
	if c.Kind == store.KindBlock { // the rest could not be checked without it
		Check(s, r.conf.Keys, c.Height, nil)
	}
	return true, nil
}

const (
	// turn is how long a peer has before the next one is asked too, and roundTimeout how long all have.
	turn         = 250 * time.Millisecond
	roundTimeout = time.Minute
	// slowFor is how long a peer that has not answered is asked last, and not waited for beyond its turn.
	slowFor = time.Minute
)

var (
	// ErrWrongCopy is what [Source].Lied hears.
	ErrWrongCopy = errors.New("invalid copy of a record")
	errNoCopy    = errors.New("no peer has supplied an intact copy")
	errGone      = errors.New("the peers that answer no longer have it")
)

// answer is what came of asking a peer.
type answer[T any] struct {
	peer bft.ID
	got  T
	err  error
}

// askEach asks one peer after the other, until take accepts an answer. If there is none, it returns those that had errors.
func askEach[T any](ctx context.Context, r *Repairer, ask func(context.Context, bft.ID) (T, error), take func(bft.ID, T) bool) (failed []error, err error) {
	ctx, cancel := pace.WithTimeout(ctx, roundTimeout, r.conf.Trip)
	defer cancel()
	peers, quick := r.order()
	asked, heard := 0, map[bft.ID]bool{}
	defer func() { r.noteSlow(peers[:asked], heard) }()
	hedge := pace.Hedge[bft.ID, answer[T]]{
		Pick: func([]bft.ID, int) (bft.ID, bool) {
			if asked == len(peers) {
				return 0, false
			}
			asked++
			return peers[asked-1], true
		},
		Turn: func(bft.ID, int) (_, longest time.Duration) { return turn, turn },
		Ask: func(ctx context.Context, peer bft.ID, _ func()) answer[T] {
			got, err := ask(ctx, peer)
			return answer[T]{peer, got, err}
		},
	}
	for a := range hedge.Answers(ctx) {
		if heard[a.peer] = true; a.err != nil {
			failed = append(failed, fmt.Errorf("peer %d: %w", a.peer, a.err))
		} else if take(a.peer, a.got) {
			return nil, nil
		}
		if len(heard) >= len(peers)-r.conf.Quorum.Faulty() { // the others may never answer, and the next round is soon
			wait := turn
			if slices.ContainsFunc(peers[:quick], func(peer bft.ID) bool { return !heard[peer] }) {
				wait = longestPause
			}
			defer time.AfterFunc(wait, cancel).Stop()
		}
	}
	return failed, errors.Join(errNoCopy, errors.Join(failed...))
}

// order returns the peers, beginning with another one each time, and how many come before the slow ones.
func (r *Repairer) order() (peers []bft.ID, quick int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var slow []bft.ID
	first := int(r.turn.Add(1) % (1 << 30))
	for i := range r.conf.Peers {
		if peer := r.conf.Peers[(first+i)%len(r.conf.Peers)]; time.Now().Before(r.slow[peer]) {
			slow = append(slow, peer)
		} else {
			peers = append(peers, peer)
		}
	}
	return append(peers, slow...), len(peers)
}

// noteSlow does not prolong a peer's time as a slow one: it may have the only copy.
func (r *Repairer) noteSlow(asked []bft.ID, heard map[bft.ID]bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, peer := range asked {
		if now := time.Now(); !heard[peer] && now.After(r.slow[peer]) {
			r.slow[peer] = now.Add(slowFor)
		}
	}
}

// mostLack reports whether all peers but f say that they do not have a record.
func (r *Repairer) mostLack(failed []error) bool { return r.restLack(0, failed) }

// restLack is mostLack if so many peers have given a copy, which are too few to be believed.
func (r *Repairer) restLack(given int, failed []error) bool {
	without := slices.DeleteFunc(slices.Clone(failed), func(err error) bool { return !errors.Is(err, store.ErrNotFound) })
	if given > 0 && len(without) == 0 {
		return false
	}
	return given+len(without) >= min(r.conf.Quorum.Wait()-1, len(r.conf.Peers))
}

// orGone adds [errGone] to the error of a round if [Repairer.restLack] holds.
func (r *Repairer) orGone(err error, given int, failed []error) error {
	if len(failed) > 0 && r.restLack(given, failed) {
		return errors.Join(errGone, err)
	}
	return err
}

func (r *Repairer) blame(peer bft.ID, c store.Corruption) {
	r.conf.Source.Lied(peer, fmt.Errorf("%w: %s", ErrWrongCopy, c))
}

func (r *Repairer) batch(ctx context.Context, c store.Corruption) (data []byte, err error) {
	s := r.conf.Store
	if _, err := logstore.ReadBatch(s, c.Digest); err == nil {
		return nil, nil
	}
	if pruned, err := s.WasTaken(c.Digest); pruned && c.Height == 0 || err != nil { // a later block can have it too
		return nil, err
	}
	if lacks, err := logstore.Lacks(s, c.Height); lacks || err != nil {
		return nil, err
	}
	if c.Height == 0 && r.conf.Voter == nil { // peers are asked by height, and the scrub will find that
		return nil, nil
	}
	failed, err := askEach(ctx, r,
		func(ctx context.Context, peer bft.ID) ([]byte, error) { return r.conf.Source.Batch(ctx, peer, c) },
		func(peer bft.ID, got []byte) bool {
			if data = got; batch.Digest(got) != c.Digest {
				r.blame(peer, c)
				return false
			}
			return true
		})
	if err == nil || c.Height > 0 || !r.mostLack(failed) {
		return data, r.orGone(err, 0, failed)
	}
	// So few have it that no block does, and the damage may be in its key. If a block takes it after all, it is fetched then.
	if !s.IsPending(c.Digest) {
		return nil, nil
	}
	if r.conf.Voter.Started() {
		return nil, r.orGone(err, 0, failed)
	}
	r.conf.Log.Error("an uncommitted batch is corrupt, and no peer has it: its values are lost", "batch", c.Digest.Short())
	return nil, s.DropBatch(c.Digest)
}

// blockCopy is a peer's copy of a block, and what is known of it.
type blockCopy struct {
	logsync.RawBlock
	hash   bft.Hash // zero: the log cannot have it
	proved bool     // its header is the right one
	fits   bool     // and so is the rest
}

func (r *Repairer) block(ctx context.Context, height uint64) (record []byte, err error) {
	s, keys := r.conf.Store, r.conf.Keys
	var want bft.Hash
	if end, known := keys.Ended.At(height); known {
		want = end.Hash
	} else if next, err := logstore.ReadBlock(s, height+1); err == nil {
		want = next.Header.Previous
	}
	if have, err := logstore.HashAt(s, height); err == nil && have == want {
		return nil, nil
	}
	own, _ := logstore.ReadCertificate(s, height)
	proves := func(c ledger.Certificate, hash bft.Hash) bool { // an earlier key may be in other hands by now
		return keys.Of(height) == keys.Present && verify(keys, height, hash, c) == nil
	}
	lacks, err := logstore.Lacks(s, height)
	if err != nil {
		return nil, err
	}
	enough := r.conf.Quorum.Amplify()
	if lacks { // a follower may have fewer peers, and had only their word for such a block
		enough = min(enough, len(r.conf.Peers))
	}
	said, given := logsync.Tally{}, 0
	if r.offered[height] == nil {
		r.offered[height] = map[bft.ID]bft.Hash{}
	}
	failed, err := askEach(ctx, r,
		func(ctx context.Context, peer bft.ID) (c blockCopy, err error) {
			if c.RawBlock, err = r.conf.Source.Block(ctx, peer, height); err != nil {
				return c, err
			}
			if block, err := chain.Decode(r.conf.Rules, height, c.Block); err == nil {
				c.hash = block.Hash()
				c.proved = c.hash == want || want.IsZero() && (proves(own, c.hash) || proves(c.Certificate, c.hash))
				c.fits = c.proved && r.fitsBatches(ctx, peer, block)
			}
			return c, nil
		},
		func(peer bft.ID, c blockCopy) bool {
			if c.hash.IsZero() {
				r.blame(peer, store.Corruption{Kind: store.KindBlock, Height: height})
				return false
			}
			digest := bft.Sum(c.Block)
			record, r.offered[height][peer] = c.Block, digest
			given++
			same := said.Add(peer, digest)
			return c.fits || c.proved && same >= enough || want.IsZero() && same >= r.conf.Quorum.Amplify()
		})
	if err != nil {
		return nil, r.orGone(err, given, failed)
	}
	for peer, offered := range r.offered[height] { // until the right block is found, the fault may be here
		if offered != bft.Sum(record) {
			r.blame(peer, store.Corruption{Kind: store.KindBlock, Height: height})
		}
	}
	delete(r.offered, height)
	return record, nil
}

// fitsBatches reports whether the batches confirm what a peer's block says of them, see [logsync.Block]. The peer is asked
// for those that cannot be read here.
func (r *Repairer) fitsBatches(ctx context.Context, peer bft.ID, block *ledger.Block) bool {
	for _, t := range block.Batches {
		data, err := logstore.ReadBatch(r.conf.Store, t.Digest)
		if err != nil {
			data, err = r.conf.Source.Batch(ctx, peer, store.Corruption{Kind: store.KindBatch, Height: block.Header.Epoch, Digest: t.Digest})
		}
		if err != nil || batch.Digest(data) != t.Digest || batch.Count(data) != int(t.Total) {
			return false
		}
	}
	skips := logstore.SkipCheck{Store: r.conf.Store}
	return skips.Check(block) == nil
}

// blameOthers blames those who have said something else than what was right.
func (r *Repairer) blameOthers(said logsync.Tally, right bft.Hash, c store.Corruption) {
	for hash, peers := range said {
		for _, peer := range peers {
			if hash != right {
				r.blame(peer, c)
			}
		}
	}
}

func (r *Repairer) certificate(ctx context.Context, height uint64) ([]byte, error) {
	s, keys := r.conf.Store, r.conf.Keys
	hash, err := logstore.HashAt(s, height)
	if err != nil {
		return nil, err
	}
	c, err := logstore.ReadCertificate(s, height)
	if err == nil && verify(keys, height, hash, c) == nil {
		return nil, nil
	}
	failed, err := askEach(ctx, r,
		func(ctx context.Context, peer bft.ID) (logsync.RawBlock, error) {
			got, err := r.conf.Source.Block(ctx, peer, height)
			if err == nil && got.Certificate.IsZero() {
				err = store.ErrNotFound
			}
			return got, err
		},
		func(peer bft.ID, got logsync.RawBlock) bool {
			if c = got.Certificate; verify(keys, height, hash, c) == nil {
				return true
			}
			if block, err := ledger.DecodeBlock(got.Block); err != nil || block.Hash() == hash {
				r.blame(peer, store.Corruption{Kind: store.KindCertificate, Height: height})
			}
			return false
		})
	// With a damaged file, the store does not know whether the block had one. Those of the milestones keep the log provable.
	_, unread := s.Certificate(height)
	present, spare := keys.Of(height) == keys.Present, errors.Is(unread, store.ErrCorrupt) && height%ledger.MilestoneBlocks != 0
	switch {
	case err == nil:
	case (spare || !present) && height < s.Certified() && r.mostLack(failed): // a later certificate proves the block
		return nil, nil
	case present: // nobody can sign with an earlier key
		c, err = r.conf.Certify(ctx, height)
	}
	return c.Encode(), err
}

func (r *Repairer) names(ctx context.Context, height uint64) ([]byte, error) {
	s, voter := r.conf.Store, r.conf.Voter
	block, err := logstore.ReadBlock(s, height)
	if err != nil {
		return nil, err
	}
	names, err := takenNames(s, block)
	pruned := errors.Is(err, store.ErrNotFound)
	switch {
	case pruned && (voter == nil || height < voter.FirstRemembered()):
		return []byte{}, nil
	case voter == nil, err == nil && s.NamesWere(height, names):
		return names, err
	}
	var digest bft.Hash
	said, given := logsync.Tally{}, 0
	failed, unagreed := askEach(ctx, r,
		func(ctx context.Context, peer bft.ID) ([]byte, error) { return voter.Names(ctx, peer, height, false) },
		func(peer bft.ID, got []byte) bool {
			if digest.UnmarshalBinary(got) != nil {
				r.blame(peer, store.Corruption{Kind: store.KindNames, Height: height})
				return false
			}
			given++
			return said.Add(peer, digest) >= r.conf.Quorum.Amplify()
		})
	if unagreed != nil && (err != nil || height >= voter.FirstRemembered() || !r.restLack(given, failed)) {
		return nil, r.orGone(unagreed, given, failed)
	}
	if unagreed != nil { // too many peers have pruned them, and no vote depends on what the block carried
		return names, nil
	}
	r.blameOthers(said, digest, store.Corruption{Kind: store.KindNames, Height: height})
	if err == nil && batch.Digest(names) == digest {
		return names, nil
	}
	_, err = askEach(ctx, r,
		func(ctx context.Context, peer bft.ID) ([]byte, error) { return voter.Names(ctx, peer, height, true) },
		func(peer bft.ID, got []byte) bool {
			if names = append([]byte{}, got...); batch.Digest(got) != digest {
				r.blame(peer, store.Corruption{Kind: store.KindNames, Height: height})
				return false
			}
			return true
		})
	return names, err
}
