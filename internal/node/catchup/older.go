package catchup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/log/repair"
	"abad/internal/node/peers"
	"abad/internal/protocol/chain"
	"abad/ledger"
	"abad/store"
)

// After a snapshot (see package transfer) a node gets the blocks before it, the newest first. It cannot replay them, and most have
// no values any more. So it takes what f+1 peers give alike.

// Errors of [Syncer.Confirmed].
var (
	ErrUnconfirmed = errors.New("too few peers give the same block")
	ErrDropped     = errors.New("too few peers retain the header")
	// ErrScarce is an [ErrUnconfirmed] that may last: some peers have dropped the header, and the silent ones may be faulty.
	ErrScarce = fmt.Errorf("%w, and some have dropped its header", ErrUnconfirmed)
	// ErrFork says that the blocks of the peers do not continue those of the store.
	ErrFork = errors.New("the log of the peers does not continue that of the store")
)

const (
	// olderBlocks is how many blocks an answer has at most, and olderCost what reading one of them takes.
	olderBlocks = 1024
	olderCost   = 15 * time.Microsecond
)

// fullAnswer reports whether an answer with so many blocks and bytes ends here.
func fullAnswer(r peers.OlderRequest, blocks, size int) bool {
	return uint64(blocks) > r.Last-r.First || blocks >= olderBlocks || size >= logsync.OfferBytes
}

// serveOlder gives blocks from the last one down, as far as the store has them.
func (c *Syncer) serveOlder(_ context.Context, from bft.ID, r peers.OlderRequest) (blocks []logsync.RawBlock, err error) {
	if r.First == 0 || r.First > r.Last || r.Last > c.store.Height() || c.conf.Signer.RestsOnRetiredKey(r.Last) {
		return nil, fmt.Errorf("this node cannot vouch for blocks %d to %d", r.First, r.Last)
	}
	for size := 0; !fullAnswer(r, len(blocks), size); {
		b, err := logsync.ReadRaw(c.store, r.Last-uint64(len(blocks)))
		if errors.Is(err, store.ErrNotFound) || err != nil && len(blocks) > 0 {
			break
		} else if err != nil {
			return nil, err
		}
		blocks, size = append(blocks, b), size+len(b.Block)
	}
	c.peers.Charge(from, time.Duration(len(blocks))*olderCost)
	return blocks, nil
}

// olderAnswers has the blocks that each peer gives, in descending order.
type olderAnswers map[bft.ID][]logsync.RawBlock

// askOlder asks all peers for blocks, until their answers so far are enough.
func (c *Syncer) askOlder(ctx context.Context, r peers.OlderRequest, enough func(all olderAnswers, latest []logsync.RawBlock) bool) olderAnswers {
	answers := olderAnswers{}
	ctx, cancel := context.WithTimeout(ctx, peers.AskTimeout+c.peers.Patience())
	defer cancel()
	_ = c.peers.AskUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		list, err := peers.AskOlder.Ask(ctx, c.peers, id, r)
		return func() bool { answers[id] = list; return enough(answers, list) }, err
	})
	return answers
}

// without returns how many peers lack the first block.
func (a olderAnswers) without() int {
	return len(a) - countAt(a, 0, func(logsync.RawBlock) bool { return true })
}

// dropped reports whether only peers that may all be faulty can have the first block.
func (a olderAnswers) dropped(q bft.Quorum) bool { return a.without() >= q.Wait()-1 }

// failure returns the error for answers that do not confirm a block.
func (a olderAnswers) failure(q bft.Quorum, height uint64) error {
	why := ErrUnconfirmed
	switch without := a.without(); {
	case a.dropped(q):
		why = ErrDropped
	case without >= q.Amplify(), without > 0 && len(a) >= q.Wait()-1:
		why = ErrScarce
	}
	return fmt.Errorf("block %d: %w", height, why)
}

// unavailable reports whether an error says that the correct peers alone may never confirm a block.
func unavailable(err error) bool { return errors.Is(err, ErrDropped) || errors.Is(err, ErrScarce) }

// Confirmed returns the last block of a range and some before it, in descending order. Each has a certificate if some peer gives one.
func (c *Syncer) Confirmed(ctx context.Context, first, last uint64) (blocks []logsync.Block, err error) {
	r, q := peers.OlderRequest{First: first, Last: last}, c.peers.Quorum
	var agreed [][]byte
	size := 0
	answers := c.askOlder(ctx, r, func(answers olderAnswers, list []logsync.RawBlock) bool {
		for i := len(agreed); i < len(list) && !fullAnswer(r, i, size); i++ {
			if countAt(answers, i, func(b logsync.RawBlock) bool { return bytes.Equal(b.Block, list[i].Block) }) < q.Amplify() {
				break
			}
			agreed, size = append(agreed, list[i].Block), size+len(list[i].Block)
		}
		return fullAnswer(r, len(agreed), size) || answers.dropped(q)
	})
	if len(agreed) == 0 {
		return nil, answers.failure(q, last)
	}
	for i, record := range agreed {
		block, err := chain.Decode(c.conf.Rules, last-uint64(i), record)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrFork, err)
		}
		blocks = append(blocks, logsync.Block{Block: block, Certificate: c.certificateAt(answers, i, block)})
	}
	return blocks, nil
}

// countAt returns how many answers have a block of some kind at an index.
func countAt(answers map[bft.ID][]logsync.RawBlock, i int, is func(logsync.RawBlock) bool) (n int) {
	for _, list := range answers {
		if i < len(list) && is(list[i]) {
			n++
		}
	}
	return n
}

// certificateAt returns a true certificate of the block at an index. One that f+1 peers give needs no pairing. A peer whose answer
// is false is not heard again.
func (c *Syncer) certificateAt(answers map[bft.ID][]logsync.RawBlock, i int, block *ledger.Block) ledger.Certificate {
	for id, list := range answers {
		if i >= len(list) {
			continue
		}
		cert, height := list[i].Certificate, block.Header.Epoch
		same := func(b logsync.RawBlock) bool {
			return bytes.Equal(b.Certificate.Block, cert.Block) && bytes.Equal(b.Certificate.Beacon, cert.Beacon)
		}
		switch {
		case !bytes.Equal(list[i].Block, block.Encode()):
		case cert.IsZero():
			continue
		case countAt(answers, i, same) >= c.peers.Quorum.Amplify() || c.conf.Signer.Verify(height, block.Hash(), cert) == nil:
			return cert
		}
		c.peers.Faults.Record(bft.Fault{Peer: id, Why: fmt.Errorf("%w of block %d", repair.ErrWrongCopy, height)})
		delete(answers, id)
	}
	return ledger.Certificate{}
}

// checkFollows checks a block against the one before it, if the store has that.
func (c *Syncer) checkFollows(b *ledger.Block) error {
	before := b.Header.Epoch - 1
	if !c.store.HasBlock(before) {
		return nil
	}
	hash, err := logstore.HashAt(c.store, before)
	if err == nil && hash != b.Header.Previous {
		return fmt.Errorf("%w: they have another block %d", ErrFork, before)
	}
	return err
}

// eachConfirmed visits the blocks of a range, several at a time and in descending order.
func (c *Syncer) eachConfirmed(ctx context.Context, first, last uint64, visit func([]logsync.Block) error) error {
	for first <= last {
		blocks, err := c.Confirmed(ctx, first, last)
		if err == nil {
			err = visit(blocks)
		}
		if err != nil {
			return err
		}
		last -= uint64(len(blocks))
	}
	return nil
}

// FillHeaders stores the blocks of a range that the store has skipped, without their values.
func (c *Syncer) FillHeaders(ctx context.Context, first, last uint64) error {
	for _, gap := range slices.Backward(c.store.Gaps()) {
		if err := c.eachConfirmed(ctx, max(first, gap.First), min(last, gap.Last), c.storeHeaders); err != nil {
			return err
		}
	}
	return nil
}

// storeHeaders takes blocks in descending order.
func (c *Syncer) storeHeaders(blocks []logsync.Block) error {
	if err := c.checkFollows(blocks[len(blocks)-1].Block); err != nil {
		return err
	}
	var headers []store.Block
	var certificates []store.Certificate
	for _, b := range blocks {
		headers = append(headers, store.Block{Height: b.Height(), Record: b.Encode(), Gone: logstore.Digests(b.Block)})
		if !b.Certificate.IsZero() {
			certificates = append(certificates, store.Certificate{Height: b.Height(), Data: b.Certificate.Encode()})
		}
	}
	defer c.conf.Filled(blocks[len(blocks)-1].Height(), blocks[0].Height())
	return c.store.Fill(headers, certificates)
}
