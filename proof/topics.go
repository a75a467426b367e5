package proof

import (
	"bytes"
	"slices"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/topictree"
	"abad/ledger"
	"abad/topic"
)

// TopicChecker verifies the pages that answer a query, one at a time and in order. Use it to read a topic, or one
// writer's entries. For a saved proof, use [CheckRange].
//
// Without a Key, it verifies only that each entry is signed by its writer for this topic, and that the numbers are
// consistent. A node can then still hide, repeat or reorder entries, add entries by writers who were not allowed, and
// invent pruned ones. With a Key, each page must carry a proof that rules all this out.
type TopicChecker struct {
	Key *coin.PublicKey
	// Query is what the next page must answer. Check advances it.
	Query api.TopicQuery
	// Header is the header of the block as of which the last page was proved.
	Header ledger.BlockHeader
	// Count is the known length of the list. No later page may claim a shorter one.
	Count uint64

	last *api.TopicEntry // so far
	end  []bft.Hash      // the frontier after it, if that is proved
}

// Check checks the next page. If that fails, the checker is unchanged, and the error is an [ErrInvalid].
func (c *TopicChecker) Check(page api.TopicPage) error {
	var p TopicProof
	if err := decodePage(page, c.Key != nil, &p); err != nil {
		return err
	}
	if err := c.checkOrder(page); err != nil {
		return err
	}
	if err := checkSignatures(page); err != nil {
		return err
	}
	var proved provedRange
	if c.Key != nil {
		var err error
		if proved, err = c.checkProof(page, &p); err != nil {
			return err
		}
	}
	c.Header, c.Query, c.Count = p.Head.Header, c.Query.After(page), max(c.Count, proved.count)
	if n := len(page.Entries); n > 0 { // without a proof, the offset of an empty page is only a claim
		c.Count, c.last, c.end = max(c.Count, page.Offset+uint64(n)), new(page.Entries[n-1]), proved.end.Hashes
	}
	return nil
}

func decodePage(page api.TopicPage, withProof bool, p *TopicProof) error {
	if err := topic.CheckName(page.Topic); err != nil {
		return StepEncoding.failf("%w", err)
	}
	if len(page.Entries) > api.MaxEntries || page.Changes && page.Writer != nil {
		return StepEncoding.failf("the page has more than %d entries, or is of two lists", api.MaxEntries)
	}
	err := exact(page.Height, page.Count, page.Offset)
	for _, e := range page.Entries {
		if err == nil {
			err = exact(e.Number, e.Block, e.Index, e.Time)
		}
	}
	if err == nil && withProof {
		if err = decode("the proof", page.Proof, p); err != nil {
			return StepEncoding.failf("%w", err)
		}
	}
	return err
}

// checkOrder checks what needs no proof: the page is of the list that was asked for, and begins and continues as it should.
func (c *TopicChecker) checkOrder(page api.TopicPage) error {
	q, whole := c.Query, page.Writer == nil && !page.Changes
	if topictree.Selected(page.Topic, page.Writer, page.Changes) != topictree.Selected(q.Topic, q.Writer, q.Changes) {
		return StepOrder.failf("the page is of another topic or list")
	}
	if page.Count < c.Count {
		return StepOrder.failf("the list has shrunk from %d entries to %d", c.Count, page.Count)
	}
	offset := page.Offset
	switch {
	case q.Last > 0:
		offset = page.Count - min(page.Count, q.Last)
	case q.From > 0 && whole:
		offset = min(q.From-1, page.Count)
	case q.From == 0 && q.Since.IsZero():
		offset = min(q.Offset, page.Count)
	}
	if n := uint64(len(page.Entries)); page.Offset != offset || offset+n > page.Count || n == 0 && !page.End() {
		return StepOrder.failf("the page has %d of %d entries after the first %d, and should begin after %d", n, page.Count, page.Offset, offset)
	}
	last := c.last
	for i, e := range page.Entries {
		switch {
		case whole && e.Number != offset+uint64(i)+1, q.Skips(e.Number, e.Time), page.Writer != nil && e.Writer != *page.Writer,
			page.Changes && e.Policy == nil, !page.Changes && e.Change:
			return StepOrder.failf("entry %d does not belong at place %d of the list", e.Number, offset+uint64(i)+1)
		case last != nil && !(api.Position{Block: last.Block, Index: last.Index}).Before(api.Position{Block: e.Block, Index: e.Index}):
			return StepOrder.failf("entry %d is not after entry %d in the log", e.Number, last.Number)
		}
		last = &page.Entries[i]
	}
	return nil
}

func checkSignatures(page api.TopicPage) error {
	var signed []*topic.Signed
	var numbers []uint64
	for _, e := range page.Entries {
		if p := e.Policy; p != nil && !e.Change && (e.Number != 1 || p.Owner != e.Writer || p.Anybody || len(p.Writers) > 0) {
			return StepEntry.failf("entry %d cannot have set this policy", e.Number)
		}
		if e.Pruned && e.Header == "" && len(e.Value) == 0 && e.Signature == "" {
			continue
		}
		s, err := topic.ParseArmored(slices.Concat([]byte(e.Signature), []byte(e.Header), e.Value))
		if err != nil {
			return StepEntry.failf("entry %d: %w", e.Number, err)
		}
		switch header, _ := s.Split(); {
		case e.Pruned || header != e.Header || s.Armor() != e.Signature || s.Writer != e.Writer || s.Digest() != e.Digest:
			return StepEntry.failf("entry %d: its header, value, signature, writer and digest do not fit together", e.Number)
		case s.Cluster != page.Cluster || s.Topic != page.Topic:
			return StepEntry.failf("entry %d is signed for another cluster or topic", e.Number)
		case e.Change != (s.Policy != nil) || e.Change && !bytes.Equal(e.Value, e.Policy.Encode()):
			return StepEntry.failf("entry %d is not the change that is signed", e.Number)
		case s.IfCount != nil && *s.IfCount+1 != e.Number:
			return StepEntry.failf("entry %d is signed for another number", e.Number)
		}
		signed, numbers = append(signed, s), append(numbers, e.Number)
	}
	if bad := topic.VerifyAll(signed); len(bad) > 0 {
		return StepEntry.failf("entry %d: %w", numbers[bad[0]], topic.ErrSignature)
	}
	return nil
}

func (c *TopicChecker) checkProof(page api.TopicPage, p *TopicProof) (r provedRange, err error) {
	if h := p.Head.Header; h.Epoch != page.Height || h.Cluster != page.Cluster {
		return r, StepBlock.failf("the head is of block %d in cluster %s, and the page is not", h.Epoch, h.Cluster.Short())
	}
	var records [][]byte
	for _, e := range page.Entries {
		records = append(records, topictree.RecordOf(page.Topic, e).Encode())
	}
	if r, err = p.verifyRange(topictree.Selected(page.Topic, page.Writer, page.Changes), page.Offset, records); err != nil {
		return r, err
	}
	before, _ := topictree.DecodeRecord(p.Before) // the list has it
	switch q := c.Query; {
	case r.count != page.Count:
		return r, StepRange.failf("the list has %d entries, not %d", r.count, page.Count)
	case c.end != nil && !slices.Equal(c.end, r.begin.Hashes):
		return r, StepRange.failf("the page continues other entries than those before it: has there been a forced restart?")
	case page.Offset > 0 && (q.From > 0 || !q.Since.IsZero()) && !q.Skips(before.Count, before.Time):
		return r, StepRange.failf("the page leaves out entry %d", before.Count)
	}
	return r, p.Head.verify(c.Key, page.Key)
}
