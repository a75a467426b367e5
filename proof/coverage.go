package proof

import (
	"errors"
	"iter"
	"slices"

	"abad/api"
	"abad/coin"
	"abad/internal/protocol/topictree"
	"abad/ledger"
	"abad/topic"
)

// ProvedTopic is what [CheckTopic] or [CheckRange] has verified: a whole topic, a range of it, or else one entry.
type ProvedTopic struct {
	Name     string
	Header   ledger.BlockHeader // the block as of which the proof holds; its Epoch is the height, and it names the Era
	Count    uint64             // the number of entries in the topic
	Complete bool               // the proof covers all entries and policy changes
	Range    Range              // if it is not zero, the proof covers all entries of this range, and Complete is false

	// Missing is how many of the proved entries have no value. A node may have pruned it, or whoever held the proof may
	// have removed it: nobody can tell which.
	Missing uint64

	// Policy is the policy at the end of the topic or the Range, and InitialPolicy that before the Range. They are nil if
	// the topic did not exist then, or if the proof has no pages of changes.
	Policy, InitialPolicy *topic.Policy
}

// CheckTopic verifies the proof of a topic, as abad proof --topic prints it. The proof of a complete topic consists of
// all pages of its entries, followed by all pages of its policy changes. The proof of a single entry is one page with
// that entry. The result's Complete field says which it was. For the proof of a range, use [CheckRange].
//
// CheckTopic calls checked with each page that it has verified. The entries on that page are in the topic, but only a
// nil error and Complete show that there are no others, and only a Missing of 0 that all have their values. The error
// comes from pages or checked, or wraps [ErrInvalid].
func CheckTopic(key *coin.PublicKey, pages iter.Seq2[api.TopicPage, error], checked func(api.TopicPage) error) (t ProvedTopic, err error) {
	return CheckRange(key, Range{}, func(yield func(Page, error) bool) {
		pages(func(page api.TopicPage, err error) bool { return yield(Page{TopicPage: page}, err) })
	}, func(page api.TopicPage, _ ProvedTopic) error { return checked(page) })
}

// CheckRange is like [CheckTopic], but also verifies the proof of a range.
//
// Unless wanted is zero, the proof must have all entries of that range, and may have more. Otherwise the result says
// what the proof covers, which its maker has chosen. The pages that checked gets have only the entries and changes in
// the result's Range. It also gets the result so far, which is not proved yet.
func CheckRange(key *coin.PublicKey, wanted Range, pages iter.Seq2[Page, error], checked func(api.TopicPage, ProvedTopic) error) (t ProvedTopic, err error) {
	if key == nil {
		return t, errors.New("a proof cannot be checked without the cluster's key")
	} else if err := wanted.Check(); err != nil {
		return t, err
	}
	var entries, changes *excerpt
	var stated Range
	for page, err := range pages {
		if err != nil {
			return t, err
		}
		if entries == nil {
			if err := page.Range.Check(); err != nil {
				return t, StepEncoding.failf("%w", err)
			}
			t.Name, t.Range, stated = page.Topic, wanted, page.Range
			if wanted.IsZero() {
				t.Range = stated
			}
			entries = newExcerpt(key, api.TopicQuery{Topic: t.Name, Offset: page.Offset})
		} else if changes == nil && page.Changes && !t.Range.IsZero() {
			changes = newExcerpt(key, api.TopicQuery{Topic: t.Name, Changes: true, Offset: page.Offset})
		} else if changes == nil && page.Changes && entries.end {
			changes = newExcerpt(key, api.TopicQuery{Topic: t.Name, Changes: true})
		}
		if changes == nil {
			err = entries.add(page.TopicPage)
			t.Header, t.Count = entries.Header, page.Count
		} else {
			err = changes.add(page.TopicPage)
		}
		if err != nil {
			return t, err
		}
		if page.Changes && changes.items == len(page.Entries) && changes.before != nil {
			t.InitialPolicy, t.Policy = changes.before.Policy, changes.before.Policy
		}
		within := t.count(page.TopicPage)
		if err := checked(within, t); err != nil {
			return t, err
		}
	}
	if entries == nil {
		return t, StepComplete.failf("it has no pages")
	}
	if t.Range.IsZero() {
		t.Complete = changes != nil && covers(bounds{}, entries, changes) == nil
		if !t.Complete && (changes != nil || entries.pages != 1 || entries.items != 1) {
			return t, StepComplete.failf("it has neither a whole topic with its changes, nor a single entry, and states no range")
		}
		return t, nil
	}
	if !stated.IsZero() && changes == nil {
		return t, StepComplete.failf("it lacks the changes of the policy")
	}
	for _, r := range []Range{stated, wanted} {
		if err := covers(r.bounds(), entries, changes); !r.IsZero() && err != nil {
			return t, StepComplete.failf("it does not cover the range %v: %w", r, err)
		}
	}
	return t, nil
}

// count notes the missing values and the policies of a verified page, and returns it with only the items in the range.
func (t *ProvedTopic) count(page api.TopicPage) api.TopicPage {
	b := t.Range.bounds()
	for _, e := range page.Entries {
		switch {
		case b.below(e):
			if page.Offset++; page.Changes {
				t.InitialPolicy, t.Policy = e.Policy, e.Policy
			}
		case b.beyond(e):
		case page.Changes && e.Block <= t.Header.Epoch:
			t.Policy = e.Policy
		case !page.Changes && e.Pruned:
			t.Missing++
		}
	}
	page.Entries = slices.DeleteFunc(slices.Clone(page.Entries), func(e api.TopicEntry) bool { return b.below(e) || b.beyond(e) })
	return page
}

// excerpt is the part of one list that a proof has.
type excerpt struct {
	TopicChecker
	pages, items int
	before       *api.TopicEntry // the item before the first; nil if the list begins here
	end          bool            // the list ends here
}

func newExcerpt(key *coin.PublicKey, q api.TopicQuery) *excerpt {
	return &excerpt{TopicChecker: TopicChecker{Key: key, Query: q}}
}

func (x *excerpt) add(page api.TopicPage) error {
	if err := x.Check(page); err != nil {
		return err
	}
	if x.items == 0 && page.Offset > 0 { // an empty page does not bind the next one to its history
		var p TopicProof
		_ = decode("the proof", page.Proof, &p)       // Check has decoded it
		before, _ := topictree.DecodeRecord(p.Before) // the list has it
		x.before = new(before.Entry())
	}
	x.pages, x.items, x.end = x.pages+1, x.items+len(page.Entries), page.End()
	return nil
}

// spans reports whether the excerpt reaches both ends of a range, or of the list.
func (x *excerpt) spans(b bounds) (begin, end bool) {
	return x.before == nil || b.below(*x.before), x.end || x.last != nil && b.closedBy(*x.last, x.Query.Changes)
}

// covers returns what the excerpts lack of a range, or nil. changes may be nil.
func covers(b bounds, entries, changes *excerpt) error {
	head := entries.Header
	if begin, end := entries.spans(b); !begin {
		return errors.New("entries at its beginning are left out")
	} else if !end {
		return errors.New("it does not show that no more entries follow")
	}
	if err := b.endedBy(entries.Count, head.Time); err != nil || changes == nil {
		return err
	}
	if begin, end := changes.spans(b); !begin || !end {
		return errors.New("changes of the policy are left out")
	}
	return inStep(head, changes.Header)
}

// inStep checks that the head of the changes tells the policies up to the head of the entries. A forced restart begins
// an era, and the changes after it may not be those of the blocks that it has dropped.
func inStep(entries, changes ledger.BlockHeader) error {
	if changes.Epoch < entries.Epoch || entries.Epoch > 0 && changes.Era != entries.Era {
		return errors.New("the changes of the policy are of an earlier block or another era than the entries")
	}
	return nil
}
