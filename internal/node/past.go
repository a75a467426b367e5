package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/pace"
	"abad/internal/replica"
	"abad/internal/retry"
	"abad/internal/wire"
	"abad/ledger"
	"abad/store"
)

// The replica decides whether this node is silent, and until when (see [replica.Past]).
// Here its past is stored, and its questions go to the peers.

const (
	// pastMeta is the name of the node's [past] in the store.
	pastMeta = "past"
	// metMeta is the name of [replica.Past].Met in the store.
	metMeta = "met"
	// pastPausePerNode makes the least pause before a peer is asked again. Where many nodes start at once, the
	// questions would otherwise keep the processors from making links.
	pastPausePerNode = 3 * time.Millisecond
	// maxPastPause is the longest one.
	maxPastPause = 3 * time.Second
)

// past is the stored form of [replica.Past], without Met.
type past struct {
	Ended  bft.Ended `cbor:"0,keyasint,omitempty"` // the store is of the era after these
	Silent uint64    `cbor:"1,keyasint,omitempty"`
	New    bool      `cbor:"2,keyasint,omitempty"`
}

// recallPast gives the replica its past. If the store is empty or of another era, the past begins
// now.
func (n *Node) recallPast() error {
	p, known, err := readPast(n.store)
	if err == nil && (!known || !slices.Equal(p.Ended, n.config.Ended)) {
		p, err = n.enterEra(p, known)
	}
	if err != nil {
		return err
	}
	met, err := readMet(n.store)
	converted := uint64(0)
	switch known, broken := logstore.ReadMeta(n.store, convertedMeta, &converted); {
	case broken != nil:
		return broken
	case known && len(n.config.Ended) == 0:
		n.driver.converted = &converted
	case converted > n.config.Ended.Forgotten() && converted >= n.driver.replica.Log().RestoreFrom(n.store.Height()):
		return fmt.Errorf("the store comes from a backup without the values of blocks up to %d, which its peers still track: move %s away, and the node fetches them", converted, n.config.Dir)
	}
	n.driver.replica.Recall(time.Now(), replica.Past{New: p.New, Silent: p.Silent, Met: met})
	n.witnesses.begin(n.driver.replica.Past())
	return err
}

// ErrForgotten says that the log has headers of this node, or a peer has a stamp of it, that its
// store does not know. So the node has run with another store, or with a later state of this one.
// After a restart it is silent at first.
var ErrForgotten = errors.New("the store is not the one that this node last ran with: restart the node, and it will not vote until it cannot contradict its earlier votes")

// markForgotten records that the store does not know what the node has said.
func markForgotten(s *store.Store) error {
	p, _, err := readPast(s)
	if err != nil {
		return err
	}
	p.Silent = replica.Forgotten
	return p.write(s)
}

func readPast(s *store.Store) (p past, known bool, err error) {
	known, err = logstore.ReadMeta(s, pastMeta, &p)
	return p, known, err
}

func readMet(s *store.Store) (met bft.IDSet, err error) {
	_, err = logstore.ReadMeta(s, metMeta, &met)
	return met, err
}

func (p past) write(s *store.Store) error { return s.SetMeta(pastMeta, codec.Marshal(p)) }

// persistPast stores a past that has changed.
func (d *driver) persistPast(now *replica.Past) error {
	if now == nil {
		return nil
	}
	p, _, err := readPast(d.store)
	if err != nil {
		return err
	}
	if p.Silent != now.Silent {
		d.log.Warn("recovering: not voting until peers have committed this block, because this node may already have voted on the blocks up to it", "block", now.Silent, "height", d.store.Height())
	}
	p.Silent, p.New = now.Silent, now.New
	return errors.Join(p.write(d.store), d.store.SetMeta(metMeta, codec.Marshal(now.Met)))
}

// askPeersForPast asks the peers for as long as the replica needs their answers.
func (n *Node) askPeersForPast(ctx context.Context) error {
	asks := false
	if n.driver.do(ctx, func() { asks = n.driver.replica.Asks(); n.driver.warnStuck() }) != nil || !asks {
		return nil
	}
	var asking sync.WaitGroup
	for id := range n.peers.others() {
		asking.Go(func() { n.askPast(ctx, id) })
	}
	asking.Wait()
	return nil
}

// askPast asks a peer as soon as there is a link to it, and then less and less often.
func (n *Node) askPast(ctx context.Context, id bft.ID) {
	pauses := pace.Backoff{Min: time.Duration(n.quorum.All()) * pastPausePerNode, Max: maxPastPause}
	retry.AskEvery(ctx, n.transport, id, pauses, func() retry.Result {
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
	if !d.replica.Past().New && !d.hasStarted() {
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
			d.log.Error("more nodes have lost their stores than the cluster tolerates: this node would never vote again. Run abad reopen", "may_fail", d.quorum.Faulty())
		}
	}
}

// askTip asks a peer how far it is, and checks its proof.
func (n *Node) askTip(ctx context.Context, id bft.ID, silent uint64) (a replica.Answer, err error) {
	answer, err := n.transport.Request(ctx, id, wire.AskTip, codec.Marshal(tipRequest{silent}), logsync.OfferBytes, nil)
	if err != nil {
		return a, err
	}
	var t tipAnswer
	if err := codec.Unmarshal(answer, &t); err != nil {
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
		if err := errors.Join(n.rules.Check(h), n.driver.certifier.verify(h.Epoch, h.Hash(), t.Block.Certificate)); err != nil {
			return a, fmt.Errorf("proof of block %d: %w", h.Epoch, err)
		}
		a.Proved = h.Epoch
	}
	return a, nil
}

// tipRequest asks for a [tipAnswer]. Release 112e69c sends nothing in its place, and ignores it.
type tipRequest struct {
	Silent uint64 `cbor:"0,keyasint,omitempty"` // [past.Silent]
}

// tipAnswer is a node's height, and the last block that it can prove.
type tipAnswer struct {
	Height uint64           `cbor:"0,keyasint"`
	Block  logsync.RawBlock `cbor:"1,keyasint,omitzero"`
	Silent uint64           `cbor:"2,keyasint,omitempty"` // [past.Silent]
	Met    bool             `cbor:"3,keyasint,omitempty"` // it has heard the asking node speak in this era
}

// serveTip answers a peer that does not know its past, and lets the log grow if the peer waits for that.
func (n *Node) serveTip(ctx context.Context, from bft.ID, body []byte) ([]byte, error) {
	var r tipRequest
	if len(body) > 0 {
		if err := codec.Unmarshal(body, &r); err != nil {
			return nil, fmt.Errorf("request for the last block: %w", err)
		}
	}
	if err := n.driver.do(ctx, func() { n.driver.replica.Asked(time.Now(), from, r.Silent) }); err != nil {
		return nil, err
	}
	return encodeTip(n.store, n.head.certified.Load(), from)
}

func encodeTip(s *store.Store, certified uint64, from bft.ID) ([]byte, error) {
	p, _, err := readPast(s)
	if err != nil {
		return nil, err
	}
	met, err := readMet(s)
	if err != nil {
		return nil, err
	}
	t := tipAnswer{Height: s.Height(), Silent: p.Silent, Met: met.Has(from)}
	if certified > 0 {
		b, err := logsync.ReadRaw(s, certified)
		if err != nil {
			return nil, err
		}
		t.Block = b
	}
	return codec.Marshal(t), nil
}
