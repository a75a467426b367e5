package sim

import (
	"errors"
	"slices"

	"abad/bft"
	"abad/internal/protocol/chain"
	"abad/ledger"
)

// servedBlocks is the number of blocks in an answer. More follow if the last one has no
// certificate.
const servedBlocks = 3

// follow makes the node ask its peers for certified blocks. The adversary chooses when,
// and the node may count the votes itself before that.
func (n *node) follow() {
	n.asked = 0
	if !n.following {
		n.following = true
		n.w.later(n, event{kind: evFollow})
	}
}

// fetch asks one of the peers that claim to have more blocks, starting with the
// highest, and adopts the blocks that are proved. If no peer helps, it waits until some
// peer announces a new position.
func (n *node) fetch() {
	n.following = false
	var ahead []bft.ID
	for id := range n.peers {
		if n.peers[id].up && n.peers[id].at.certified > n.disk.certified {
			ahead = append(ahead, bft.ID(id))
		}
	}
	if n.asked >= len(ahead) {
		return
	}
	slices.SortStableFunc(ahead, func(a, b bft.ID) int {
		return int(int64(n.peers[b].at.certified - n.peers[a].at.certified))
	})
	from := n.w.nodes[ahead[n.asked]]
	n.asked++
	before := n.disk.certified
	if span, ok := n.verifyBlocks(before+1, from.blocks(before+1, n.id)); ok && n.confirmed(from, span[len(span)-1].Block) {
		for _, b := range span {
			if !n.adopt(b) {
				break
			}
		}
	}
	asked := n.asked
	n.following = true
	n.w.later(n, event{kind: evFollow})
	if n.disk.certified > before {
		asked = 0
	}
	n.asked = asked
}

// blocks answers a request for the blocks from a height on.
func (n *node) blocks(from uint64, to bft.ID) []chain.Block {
	if n.r == nil {
		return nil
	}
	if n.liar != nil {
		if forged, lies := n.liar.answer(from); lies {
			return forged
		}
	}
	var list []chain.Block
	proved := true
	for h := from; h <= n.disk.certified && (!proved || len(list) < servedBlocks); h++ {
		list = append(list, n.disk.served(h))
		_, last := n.disk.ended.At(h)
		proved = last || !n.disk.certs[h-1].IsZero()
	}
	return list
}

func (d *disk) served(height uint64) chain.Block {
	return chain.Block{Block: d.blocks[height-1].Block, Certificate: d.certs[height-1]}
}

// verifyBlocks sends the node an answer with the blocks from a height on, and reports whether they are proved.
func (n *node) verifyBlocks(from uint64, list []chain.Block) ([]chain.Block, bool) {
	raw := make([]chain.RawBlock, len(list))
	for i, b := range list {
		raw[i] = chain.RawBlock{Block: b.Encode(), Certificate: b.Certificate}
	}
	rules := ledger.Config{Cluster: n.w.cluster, Roster: n.w.roster, Ended: n.disk.ended}
	blocks, err := chain.Verify(rules, from, raw, func(blocks []chain.Block) error {
		for _, b := range blocks {
			if !b.Certificate.IsZero() && !n.w.proved(b.Height(), b.Hash(), b.Certificate) {
				return errors.New("a wrong certificate")
			}
		}
		return nil
	})
	return blocks, err == nil && len(blocks) > 0
}

// retired reports whether the key of a block is another than that of the node's era.
func (n *node) retired(height uint64) bool {
	return n.w.eras[n.disk.ended.Of(height)-1].verifier != n.era().verifier
}

// confirmed reports whether f+1 present members sign a block, or the peer has all blocks from there to the
// end of the era, whose hash is known. Faulty members sign everything.
func (n *node) confirmed(by *node, b *ledger.Block) bool {
	h, last := b.Header.Epoch, n.disk.ended.Last().Height
	if !chain.NeedsConfirmation(n.disk.ended, h, n.retired(h)) || by.disk.height() >= last && b.Hash() == n.w.facts.log[h-1].hash {
		return true
	}
	signed := 0
	for _, id := range n.era().members {
		m := n.w.nodes[id]
		if m.liar != nil || m.r != nil && m.disk.height() >= h && m.disk.blocks[h-1].Block.Hash() == b.Hash() {
			signed++
		}
	}
	return signed >= n.era().quorum.Amplify()
}

// adopt gives a proved block to the ledger. If the block is new, its batches come with
// it.
func (n *node) adopt(b chain.Block) bool {
	adopt := ledger.Adopt{Block: b.Block, Certificate: b.Certificate}
	h := b.Block.Header.Epoch
	if h > n.m.Height() {
		for _, t := range b.Block.Batches {
			number, exists := n.w.numbers[t.Digest]
			if !exists || !n.fetchBatch(number) {
				return false
			}
			bundle := &n.w.batches[number]
			adopt.Batches = append(adopt.Batches, ledger.Hold{Digest: t.Digest, Author: n.author(number), Values: bundle.values})
		}
		n.w.stats.Adopted++
	}
	n.input(adopt)
	n.carryOut()
	return n.m.Height() >= h
}

// fetchBatch fetches a batch unless it is stored already, and reports whether it is
// stored now.
func (n *node) fetchBatch(number int) bool {
	if n.disk.holds(number) {
		return true
	}
	for _, from := range n.w.nodes {
		if from != n && from.serves(n.id, number) {
			n.disk.put(number)
			n.w.wakePulls(number)
			return true
		}
	}
	return false
}
