package proof

import (
	"fmt"
	"iter"
	"slices"

	"abad/api"
	"abad/bft"
	"abad/internal/protocol/topictree"
	"abad/ledger"
)

// Assemble iterates over the pages that prove a range of a topic to [CheckRange], or the whole topic if the range is
// zero. They have no value from outside the range. It stops after an error, which can be an [ErrUnfinished].
//
// read iterates over the pages that answer a query, with their proofs, and must have verified them. Most programs call
// [abad/client.Client.ProveTopic] instead.
func Assemble(name string, r Range, read func(api.TopicQuery) iter.Seq2[api.TopicPage, error]) iter.Seq2[Page, error] {
	return func(yield func(Page, error) bool) {
		if err := r.Check(); err != nil {
			yield(Page{}, err)
			return
		}
		b, stated := r.bounds(), r
		var head ledger.BlockHeader // of the entries
		for _, changes := range []bool{false, true} {
			q := api.TopicQuery{Topic: name, Changes: changes, From: b.From, Since: fromMillis(b.Since)}
			if !changes && b.To > 0 {
				q.Limit = int(min(b.To-max(b.From, 1)+1, api.MaxEntries))
			}
			for page, err := range read(q) {
				var p TopicProof
				if err == nil {
					err = decodePage(page, true, &p)
				}
				if err == nil && !changes {
					head, err = p.Head.Header, b.endedBy(page.Count, p.Head.Header.Time)
				} else if err == nil {
					if err = inStep(head, p.Head.Header); err != nil {
						err = fmt.Errorf("%w: try again", err)
					}
				}
				last := slices.IndexFunc(page.Entries, func(e api.TopicEntry) bool { return b.closedBy(e, changes) })
				if err == nil && last >= 0 {
					page, err = b.cut(page, p, last+1)
				}
				if err != nil {
					yield(Page{}, err)
					return
				}
				if !yield(Page{stated, page}, nil) {
					return
				}
				if stated = (Range{}); last >= 0 {
					break
				}
			}
		}
	}
}

// cut returns a page with its first n entries, and the hashes that prove these. The last loses its value if it is beyond
// the range.
func (b bounds) cut(page api.TopicPage, p TopicProof, n int) (api.TopicPage, error) {
	type span struct{ begin, end uint64 }
	first, known := page.Offset-min(page.Offset, 1), map[span]bft.Hash{}
	var outside []span
	topictree.Outside(page.Count, first, page.Offset+uint64(len(page.Entries)), func(begin, end uint64) { outside = append(outside, span{begin, end}) })
	if len(outside) != len(p.Hashes) {
		return page, fmt.Errorf("the page has %d hashes instead of %d", len(p.Hashes), len(outside))
	}
	for i, s := range outside {
		known[s] = p.Hashes[i]
	}
	var subtree func(begin, end uint64) bft.Hash
	subtree = func(begin, end uint64) bft.Hash {
		if hash, has := known[span{begin, end}]; has {
			return hash
		} else if end-begin == 1 {
			return topictree.Leaf(topictree.RecordOf(page.Topic, page.Entries[begin-page.Offset]).Encode())
		}
		middle := topictree.Split(begin, end)
		return topictree.Node(subtree(begin, middle), subtree(middle, end))
	}
	p.Hashes = nil
	topictree.Outside(page.Count, first, page.Offset+uint64(n), func(begin, end uint64) { p.Hashes = append(p.Hashes, subtree(begin, end)) })

	page.Entries, page.Proof = slices.Clone(page.Entries[:n]), p.Encode()
	if e := &page.Entries[n-1]; b.beyond(*e) {
		e.Pruned, e.Header, e.Value, e.Signature = true, "", nil, ""
	}
	return page, nil
}
