package faults

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/proof"
)

// A tally has these.
const (
	loneProofs    = "proofs by a copy that is alone"
	prunedBeacons = "beacons of retired keys that were pruned before a copy got them"
	lostHeaders   = "corrupt headers that the peers had pruned"
	loneBeacons   = "beacons at a copy that is alone"
)

// readHeaders reads the header of each block. A start would find the damage first, and clients seldom meet it.
func (t *trial) readHeaders(p *process) {
	for height, end := uint64(1), t.end().Block; height < end; height++ {
		t.try(fmt.Sprint("block ", height, " at ", p.name), func(ctx context.Context) error {
			switch err := t.workload.headerAt(ctx, p.target, height); {
			case hasCode(err, api.CodeCorrupt) && t.isBeyondRepair(ctx, p, height):
				t.total[lostHeaders]++
			case !t.mayLackHeader(p, height, err):
				return err
			}
			return nil
		})
	}
}

// isBeyondRepair reports whether a node lists a block as corrupt, and its correct peers have pruned too much of it to replace it.
func (t *trial) isBeyondRepair(ctx context.Context, p *process, block uint64) bool {
	copies, hasBatches := 0, !inGap(ctx, p, block)
	for _, peer := range t.with(plain, fragile) {
		if _, err := peer.plain.Header(ctx, block); !t.mayLackHeader(peer, block, err) && !listsAsCorrupt(ctx, peer, block) {
			copies, hasBatches = copies+1, hasBatches || !inGap(ctx, peer, block)
		}
	}
	repairable := copies > (len(t.members)-1)/3 || copies > 0 && hasBatches
	return !repairable && listsAsCorrupt(ctx, p, block)
}

func listsAsCorrupt(ctx context.Context, p *process, block uint64) bool {
	s, _ := p.client.Status(ctx)
	return s.Integrity != nil && slices.Contains(s.Integrity.Blocks, block)
}

// end is the end of the log as far as anybody has seen it.
func (t *trial) end() (end client.Position) {
	t.h.locked(func() { end = t.h.end.end })
	return end
}

// readLog reads what a copy holds of the log up to its end, with all sealed values opened.
func (t *trial) readLog(p *process) (log []client.Entry) {
	end, afterGap := t.end(), true
	for from := (client.Position{Block: 1}); from.Before(end); {
		t.try(fmt.Sprint("log from ", from, " at ", p.name), func(ctx context.Context) error {
			var page client.Page
			err := t.workload.ask(p.target, func() (_ func(request), err error) {
				page, err = p.plain.Page(ctx, from, 1000)
				return unless(err, func(r request) { t.h.page(r, from, page, false) })
			})
			pending := slices.IndexFunc(page.Values, func(e client.Entry) bool { return e.Sealed == api.SealedPending })
			switch {
			case t.mayLack(p, from.Block, err):
				from, afterGap = client.Position{Block: from.Block + 1}, true
				return nil
			case err != nil:
				return err
			case page.Next == from:
				return fmt.Errorf("it has block %d, and not %s", page.Height, end)
			case pending >= 0:
				return fmt.Errorf("it lacks the opening of %s", page.Values[pending].Position())
			case afterGap && len(page.Values) > 0:
				if err := t.streamBegins(ctx, p, page.Values[0]); err != nil {
					return err
				}
				afterGap = false
			}
			log, from = append(log, page.Values...), page.Next
			return nil
		})
	}
	return log
}

// streamBegins returns nil if a copy can stream its log from an entry on.
func (t *trial) streamBegins(ctx context.Context, p *process, first client.Entry) error {
	for e, err := range p.plain.Stream(ctx, first.Position()) {
		if err == nil && !sameEntry(e, first) {
			t.h.locked(func() {
				t.h.violate("agreement", "%s streams another value than it has at %s", p.name, first.Position())
			})
		}
		return err
	}
	return ctx.Err()
}

// checkCopies reads all correct copies, and returns what each holds. The archive comes last, so it has all that the others have.
func (t *trial) checkCopies(r *rand.Rand) map[*process][]client.Entry {
	held := map[*process][]client.Entry{}
	for _, p := range append(t.with(plain, fragile), t.followers()...) {
		log := t.readLog(p)
		for _, e := range append(someOf(r, 10, log), log[:min(1, len(log))]...) {
			if e.Type != "" || e.ID == (batch.ValueID{}) {
				continue
			}
			t.try(fmt.Sprint("proof of ", e.Position(), " at ", p.name), func(ctx context.Context) error {
				err := t.workload.proveAt(ctx, p.target, e.ID)
				if t.mayLack(p, e.Block, err) && inGap(ctx, p, e.Block) { // it happens to have the batches, but has no index there
					_, err = p.plain.ProofAt(ctx, e.Position())
				}
				if !p.prunes() || !t.mayLack(p, e.Block, err) {
					return err
				}
				return nil
			})
		}
		if held[p] = log; !p.prunes() && p.stores == 0 {
			t.h.checkKept(p.name, log)
		}
	}
	if t.fills {
		t.total[filledGaps]++
	}
	return held
}

// inGap reports whether the status of a copy says that it lacks the values of a block.
func inGap(ctx context.Context, p *process, block uint64) bool {
	s, _ := p.client.Status(ctx)
	for _, gap := range s.Gaps {
		if gap.First <= block && block <= gap.Last {
			return true
		}
	}
	return len(s.Gaps) == 0 && block < s.First
}

// alone runs a function while all other processes are frozen, so that a copy can neither ask for what it lacks nor have it signed.
func (t *trial) alone(p *process, do func() error) error {
	defer t.hold(frozen, slices.DeleteFunc(slices.Clone(t.processes), func(other *process) bool { return other == p })...)()
	return do()
}

// checkBeacons wants the beacon of each block that a copy holds. Between two attempts, it can copy what it lacks.
func (t *trial) checkBeacons(p *process, end uint64) {
	next := uint64(1)
	t.await("the beacons at "+p.name, func() error {
		err := t.alone(p, func() error {
			for ; next < end; next++ {
				if err := briefly(func(ctx context.Context) error { return t.beaconAt(ctx, p, next) }); err != nil {
					return fmt.Errorf("block %d has none: %w", next, err)
				}
			}
			return nil
		})
		for ; next < end && t.beaconIsPruned(p, next); next++ {
			t.total[prunedBeacons]++
		}
		return err
	})
}

// beaconIsPruned reports whether a copy has got a block, and all its sources have pruned the header and retired the key before it
// could get the beacon.
func (t *trial) beaconIsPruned(p *process, block uint64) bool {
	key, present := t.keys[t.roster().Ended.Of(block)-1], t.keys[len(t.keys)-1]
	if key.String() == present.String() || !t.mayLackHeader(p, block, &client.Error{Code: api.CodePruned}) {
		return false
	}
	return !slices.ContainsFunc(t.with(plain, fragile), func(source *process) bool {
		return source != p && briefly(func(ctx context.Context) error { _, err := source.client.Beacon(ctx, block); return err }) == nil
	})
}

// beaconAt verifies a beacon only at the archive. The other copies must have the same.
func (t *trial) beaconAt(ctx context.Context, p *process, block uint64) error {
	b, err := p.client.Beacon(ctx, block)
	if err != nil {
		if _, missing := p.client.Header(ctx, block); t.mayLackHeader(p, block, missing) {
			return nil
		}
		return err
	}
	if p == t.archive {
		header, err := p.client.Header(ctx, block)
		if err != nil {
			return err
		}
		if err := proof.CheckBeacon(t.keys[header.Era-1], b); err != nil {
			t.h.violate("randomness", "beacon %d of %s: %v", block, p.name, err)
		}
	}
	t.h.claim("randomness", fmt.Sprint("beacon ", block), b.Randomness, p.name)
	t.h.claim("randomness", fmt.Sprint("the signature of beacon ", block), b.Signature, p.name)
	t.total[loneBeacons]++
	return nil
}

// retire switches off all processes. Then the follower starts again and proves values of every block, and the archive and
// one node prove some. All three prove their topics.
func (t *trial) retire(r *rand.Rand, held map[*process][]client.Entry, topics map[*process]map[string][]api.TopicEntry) {
	t.hold(down, t.processes...)
	for _, p := range append(t.followers(), oneOf(r, t.with(plain, fragile)...)) {
		values := held[p]
		if p != t.follower {
			values = someOf(r, 20, values)
		} else { // a block can have hundreds of names
			values = slices.DeleteFunc(slices.Clone(values), func(e client.Entry) bool { return e.Index >= 8 && r.IntN(32) > 0 })
		}
		p.down--
		t.try("a start of "+p.name+" alone", func(ctx context.Context) error {
			_, err := p.client.Status(ctx)
			return err
		})
		proving, ctx := errgroup.WithContext(context.Background())
		proving.SetLimit(4)
		for _, e := range values {
			proving.Go(func() error { return t.proveAlone(ctx, p, e) })
		}
		if err := proving.Wait(); err != nil {
			t.h.violate("proof", "%v", err)
		}
		t.total[loneProofs] += len(values)
		t.proveTopicsAlone(p, topics[p])
		t.hold(down, p)
	}
}

// proveAlone gets a proof, which the client checks with the cluster's first key.
func (t *trial) proveAlone(ctx context.Context, p *process, e client.Entry) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	switch got, err := p.plain.ProofAt(ctx, e.Position()); {
	case p.prunes() && t.mayLack(p, e.Block, err):
	case err != nil:
		return fmt.Errorf("%s holds the value at %s, and cannot prove it alone: %w", p.name, e.Position(), err)
	case got.ID != e.ID || !bytes.Equal(got.Value, e.Value):
		return fmt.Errorf("%s holds value %s at %s, and proves value %s", p.name, e.ID, e.Position(), got.ID)
	}
	return nil
}
