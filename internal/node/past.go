package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/logsync"
	"abad/internal/node/offline"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// The replica decides whether this node is silent, and until when (see [replica.Past]).
// Here it gets its past from the store, and its questions go to the peers.

const (
	// pastPausePerNode makes the least pause before a peer is asked again. Where many nodes start at once, the
	// questions would otherwise keep the processors from making links.
	pastPausePerNode = 3 * time.Millisecond
	// maxPastPause is the longest one.
	maxPastPause = 3 * time.Second
)

// recallPast gives the replica its past. If the store is empty or of another era, the past begins
// now.
func (n *Node) recallPast() error {
	p, known, err := rollback.ReadPast(n.store)
	if err == nil && (!known || !slices.Equal(p.Ended, n.config.Ended)) {
		p, err = n.enterEra(p, known)
	}
	if err != nil {
		return err
	}
	met, err := rollback.ReadMet(n.store)
	switch converted, known, broken := offline.Converted(n.store); {
	case broken != nil:
		return broken
	case known && len(n.config.Ended) == 0:
		n.driver.converted = &converted
	case converted > n.config.Ended.Forgotten() && converted >= n.driver.replica.Log().RestoreFrom(n.store.Height()):
		return fmt.Errorf("the store comes from a backup without the values of blocks up to %d, which its peers still track: move %s away, and the node fetches them", converted, n.config.Dir)
	}
	n.driver.replica.Recall(time.Now(), replica.Past{New: p.New, Silent: p.Silent, Met: met})
	n.rollback.Begin(n.driver.replica.Past())
	return err
}

// persistPast stores a past that has changed.
func (d *driver) persistPast(now *replica.Past) error {
	if now == nil {
		return nil
	}
	p, _, err := rollback.ReadPast(d.store)
	if err != nil {
		return err
	}
	if p.Silent != now.Silent {
		d.log.Warn("recovering: not voting until peers have committed this block, because this node may already have voted on the blocks up to it", "block", now.Silent, "height", d.store.Height())
	}
	p.Silent, p.New = now.Silent, now.New
	return errors.Join(p.Write(d.store), rollback.WriteMet(d.store, now.Met))
}

// askPeersForPast asks the peers for as long as the replica needs their answers.
func (n *Node) askPeersForPast(ctx context.Context) error {
	asks := false
	if n.driver.do(ctx, func() { asks = n.driver.replica.Asks(); n.driver.warnStuck() }) != nil || !asks {
		return nil
	}
	var asking sync.WaitGroup
	for id := range n.peers.Others() {
		asking.Go(func() { n.askPast(ctx, id) })
	}
	asking.Wait()
	return nil
}

// askPast asks a peer as soon as there is a link to it, and then less and less often.
func (n *Node) askPast(ctx context.Context, id bft.ID) {
	pauses := pace.Backoff{Min: time.Duration(n.quorum.All()) * pastPausePerNode, Max: maxPastPause}
	retry.AskEvery(ctx, n.peers, id, pauses, func() retry.Result {
		asks, silent := false, uint64(0)
		if n.driver.do(ctx, func() { asks, silent = n.driver.replica.Asks(), n.driver.replica.Past().Silent }) != nil || !asks {
			return retry.Done
		}
		a, err := n.askTip(ctx, id, silent)
		if err != nil {
			return retry.InVain
		}
		told := silent
		if n.driver.do(ctx, func() { n.driver.answered(id, a); silent = n.driver.replica.Past().Silent }) != nil {
			return retry.Done
		}
		if silent != told { // the peer has to hear up to where the log must grow
			return retry.Progress
		}
		return retry.InVain
	})
}

// answered gives the replica an answer. A node that is new takes part from the time when it
// knows this for sure.
func (d *driver) answered(from bft.ID, a replica.Answer) {
	d.replica.Answered(time.Now(), from, a)
	if !d.replica.Past().New && !d.head.HasStarted() {
		if err := d.resume(); err != nil {
			d.failed = err
		}
	}
	d.warnStuck()
}

// warnStuck logs once that the silence of this node cannot end.
func (d *driver) warnStuck() {
	if stuck := d.replica.Stuck(); stuck != d.stuck {
		if d.stuck = stuck; stuck && d.converted != nil {
			d.log.Warn(convertedText)
		} else if stuck {
			d.log.Error("more nodes have lost their stores than the cluster tolerates: this node would never vote again. Run abad reopen", "may_fail", d.peers.Quorum.Faulty())
		}
	}
}

// askTip asks a peer how far it is, and checks its proof.
func (n *Node) askTip(ctx context.Context, id bft.ID, silent uint64) (a replica.Answer, err error) {
	t, err := peers.AskTip.Ask(ctx, n.peers, id, peers.TipRequest{Silent: silent})
	if err != nil {
		return a, err
	}
	a = replica.Answer{Height: t.Height, Proved: n.config.Ended.Last().Height, Silent: t.Silent, Met: t.Met}
	if len(t.Block.Block) == 0 {
		return a, nil
	}
	block, err := ledger.DecodeBlock(t.Block.Block)
	if err != nil {
		return a, err
	}
	if h := block.Header; h.Epoch > a.Proved {
		if err := errors.Join(n.rules.Check(h), n.Signer.Verify(h.Epoch, h.Hash(), t.Block.Certificate)); err != nil {
			return a, fmt.Errorf("proof of block %d: %w", h.Epoch, err)
		}
		a.Proved = h.Epoch
	}
	return a, nil
}

// serveTip answers a peer that does not know its past, and lets the log grow if the peer waits for that.
func (n *Node) serveTip(ctx context.Context, from bft.ID, r peers.TipRequest) (t peers.TipAnswer, err error) {
	if n.head.Unconfirmed() {
		return peers.TipAnswer{Silent: replica.Forgotten}, nil
	}
	var joined uint64
	if err := n.driver.do(ctx, func() { n.driver.replica.Asked(time.Now(), from, r.Silent); joined = n.driver.replica.Joined() }); err != nil {
		return t, err
	}
	certified := n.head.Certified()
	p, _, err := rollback.ReadPast(n.store)
	if err != nil {
		return t, err
	}
	met, err := rollback.ReadMet(n.store)
	t = peers.TipAnswer{Height: max(n.store.Height(), joined), Silent: p.Silent, Met: met.Has(from)}
	if err == nil && certified > 0 {
		t.Block, err = logsync.ReadRaw(n.store, certified)
	}
	return t, err
}

// wentBack ends the node, whose store does not know what it has said in epochs up to last. If it is or was silent in all
// of these, the loss is an old one.
func (d *driver) wentBack(peer bft.ID, last uint64) {
	if last > d.replica.Past().Silent {
		d.log.Warn("the store was rolled back: a peer has seen messages from this node that the store has no record of", "peer", peer)
		d.failed = errors.Join(rollback.ErrForgotten, rollback.MarkForgotten(d.store))
	}
}
