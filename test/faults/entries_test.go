package faults

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/topic"
)

// Topics have one rule: every answer is what the log implies. [history.checkTopics] works that out by itself, from the entries that
// clients have signed. So numbers have no gaps, each condition has one winner, and a retry gets the first receipt.

// A tally has these, and the outcomes.
const (
	repeatedEntries = "entries that are in the log again"
	forgedEntries   = "forged entries in the log"
	earlyEntries    = "entries in the log before the upgrade"
	damagedTopics   = "damaged indexes of topics"
	loneTopics      = "proved topics at a copy that is alone"
	keptValues      = "copies with current values of pruned blocks"
)

// entry is a signed entry that clients send. Its nonce is a label that no other one has.
type entry struct {
	*topic.Signed
	after    sighting // when it was signed
	forged   bool     // its signature is bad, or it is for another cluster
	possible bool     // some request was not refused for certain
}

// said is an answer about topics.
type said[T any] struct {
	by     string
	answer T
}

// listAfter is a page of the list of all topics.
type listAfter struct {
	api.TopicList
	after string
}

// topicHistory is the part of a history that is about topics.
type topicHistory struct {
	entries  map[string]*entry // by their bytes
	receipts []said[api.TopicReceipt]
	lists    []said[api.TopicPage]
	names    []said[listAfter]
}

// newEntry records an entry that is about to be sent.
func (h *history) newEntry(s *topic.Signed, forged bool) *entry {
	e := &entry{Signed: s, after: h.end, forged: forged}
	h.topics.entries[string(s.Encode())] = e
	return e
}

// appended records the answer to entries. The errors are those of package client.
func (h *history) appended(r request, entries []*entry, receipts []api.TopicReceipt, err error) {
	_, unsettled := errors.AsType[*client.UnsettledEntries](err)
	for i, e := range entries {
		if e.possible = e.possible || err == nil || unsettled; err == nil {
			h.topics.receipts = append(h.topics.receipts, said[api.TopicReceipt]{r.by, receipts[i]})
			h.reached(r, client.Position{Block: receipts[i].Block, Index: receipts[i].Index + 1})
		}
	}
}

// topicPage records a page. Unless it is fresh it can be behind its node's log, because its proof may be older.
func (h *history) topicPage(r request, p api.TopicPage, fresh bool) {
	r.own = sighting{}
	h.topics.lists = append(h.topics.lists, said[api.TopicPage]{r.by, p})
	h.height(r, p.Height, fresh)
}

// topicNames records a page of the list of all topics.
func (h *history) topicNames(r request, l listAfter) {
	h.topics.names = append(h.topics.names, said[listAfter]{r.by, l})
	h.height(r, l.Height, false)
}

// model is the topics that a log implies. It knows no times.
type model struct {
	receipts         map[bft.Hash]api.TopicReceipt
	entries, changes map[string][]api.TopicEntry // by topic
}

// apply judges an entry that is new, as docs/topics.md says.
func (m model) apply(e *entry, at client.Position) api.Outcome {
	count, version := uint64(len(m.entries[e.Topic])), uint64(len(m.changes[e.Topic]))
	policy := &topic.Policy{Owner: e.Writer} // whoever comes first
	if version > 0 {
		policy = m.changes[e.Topic][version-1].Policy
	}
	r := api.TopicReceipt{Topic: e.Topic, Digest: e.Digest(), Count: count, Block: at.Block, Index: at.Index}
	shown := api.TopicEntry{Number: count, Block: at.Block, Index: at.Index, Writer: e.Writer, Digest: e.Digest()}
	switch {
	case e.Policy != nil && e.IfVersion != version, e.IfCount != nil && *e.IfCount != count:
		r.Outcome = api.EntryConditionFailed
	case e.Writer != policy.Owner && (e.Policy != nil || !policy.Anybody && !slices.Contains(policy.Writers, e.Writer)):
		r.Outcome = api.EntryNotAllowed
	case e.Policy != nil:
		r.Outcome, shown.Change, shown.Policy = api.EntryChanged, true, e.Policy
	default:
		r.Outcome, r.Number, r.Count, shown.Number = api.EntryAppended, count+1, count+1, count+1
		if version == 0 {
			shown.Policy = policy
		}
		m.entries[e.Topic] = append(m.entries[e.Topic], shown)
	}
	if m.receipts[r.Digest] = r; shown.Policy != nil {
		m.changes[e.Topic] = append(m.changes[e.Topic], shown)
	}
	return r.Outcome
}

// list returns the list that a page is a part of, as it was at the page's height.
func (m model) list(p api.TopicPage) []api.TopicEntry {
	whole := m.entries[p.Topic]
	if p.Changes {
		whole = m.changes[p.Topic]
	}
	return slices.DeleteFunc(slices.Clone(whole), func(e api.TopicEntry) bool { return e.Block > p.Height || p.Writer != nil && e.Writer != *p.Writer })
}

// topics returns the topics after a name at a height, in the order of their names.
func (m model) topics(height uint64, after string) (all []string) {
	for _, name := range slices.Sorted(maps.Keys(m.changes)) {
		if name <= after {
			continue
		}
		p := api.TopicPage{Topic: name, Height: height}
		count := len(m.list(p))
		if p.Changes = true; len(m.list(p)) > 0 {
			changes := m.list(p)
			all = append(all, fmt.Sprint(api.Topic{Name: name, Count: uint64(count), Version: uint64(len(changes)), Policy: *changes[len(changes)-1].Policy}))
		}
	}
	return all
}

// describe returns what pruning leaves of an entry, without its time. The client has checked the rest against the digest.
func describe(e api.TopicEntry) string {
	return fmt.Sprintf("number %d at %d.%d, digest %s, by %s, change %v, policy %q", e.Number, e.Block, e.Index, e.Digest, e.Writer, e.Change, e.Policy.Encode())
}

// checkTopics compares all answers with the whole log. Entries count only after the block lastWithout. It returns what the log had.
func (h *history) checkTopics(log []client.Entry, lastWithout uint64) tally {
	m, had := model{map[bft.Hash]api.TopicReceipt{}, map[string][]api.TopicEntry{}, map[string][]api.TopicEntry{}}, tally{}
	for _, v := range log {
		e := h.topics.entries[string(v.Value)]
		switch {
		case e == nil:
			continue
		case e.forged:
			had[forgedEntries]++
		case v.Block <= lastWithout:
			had[earlyEntries]++
		case m.receipts[e.Digest()].Outcome != "":
			had[repeatedEntries]++
		default:
			had[entriesWith(m.apply(e, v.Position()))]++
		}
		if !e.possible {
			h.violate("exactly once", "%s is at %s, and was refused", e.Nonce, v.Position())
		}
		if v.Position().Before(e.after.end) {
			h.violate("order", "%s is at %s, and was signed when the log had reached %v", e.Nonce, v.Position(), e.after)
		}
	}
	for _, s := range h.topics.receipts {
		got := s.answer
		h.blockTime(s.by, got.Block, got.Time)
		if got.Time = 0; got != m.receipts[got.Digest] {
			h.violate("topics", "%s gives the receipt %+v, and the log implies %+v", s.by, got, m.receipts[got.Digest])
		}
	}
	for _, s := range h.topics.lists {
		h.checkList(s.by, s.answer, m.list(s.answer))
	}
	for _, s := range h.topics.names {
		got, want := []string(nil), m.topics(s.answer.Height, s.answer.after)
		for _, t := range s.answer.Topics {
			got = append(got, fmt.Sprint(t))
		}
		if s.answer.More && len(got) < len(want) {
			want = want[:len(got)]
		}
		if !slices.Equal(got, want) {
			h.violate("topics", "%s lists %.3000s after block %d, and the log implies %.3000s", s.by, fmt.Sprint(got), s.answer.Height, fmt.Sprint(want))
		}
	}
	return had
}

func entriesWith(o api.Outcome) string { return "entries: " + string(o) }

func (h *history) checkList(by string, p api.TopicPage, want []api.TopicEntry) {
	if p.Count != uint64(len(want)) || p.Offset+uint64(len(p.Entries)) > p.Count {
		h.violate("topics", "%s counts %d in a list of %s after block %d, and the log implies %d", by, p.Count, p.Topic, p.Height, len(want))
		return
	}
	for i, e := range p.Entries {
		h.blockTime(by, e.Block, e.Time)
		if want := describe(want[p.Offset+uint64(i)]); describe(e) != want {
			h.violate("topics", "%s shows in %s: %s. The log implies: %s", by, p.Topic, describe(e), want)
		}
	}
}

func (h *history) blockTime(by string, height, time uint64) {
	h.claim("agreement", fmt.Sprint("the time of block ", height), fmt.Sprint(time), by)
}

// settledLog returns the entries at the positions of their receipts. That is the log as far as topics go, if every entry has one.
func (h *history) settledLog() (log []client.Entry) {
	byDigest := map[bft.Hash]*entry{}
	for _, e := range h.topics.entries {
		byDigest[e.Digest()] = e
	}
	for _, s := range h.topics.receipts {
		log = append(log, client.Entry{Block: s.answer.Block, Index: s.answer.Index, Value: byDigest[s.answer.Digest].Encode()})
	}
	slices.SortStableFunc(log, func(a, b client.Entry) int {
		return slices.Compare([]uint64{a.Block, a.Index}, []uint64{b.Block, b.Index})
	})
	return slices.CompactFunc(log, func(a, b client.Entry) bool { return a.Position() == b.Position() && bytes.Equal(a.Value, b.Value) })
}

// dropAfter forgets what was said about the blocks that a forced restart has dropped.
func (h *history) dropAfter(height uint64) {
	t := &h.topics
	t.receipts = slices.DeleteFunc(t.receipts, func(s said[api.TopicReceipt]) bool { return s.answer.Block > height })
	t.lists = slices.DeleteFunc(t.lists, func(s said[api.TopicPage]) bool { return s.answer.Height > height })
	t.names = slices.DeleteFunc(t.names, func(s said[listAfter]) bool { return s.answer.Height > height })
	for _, e := range t.entries {
		e.after = sighting{}
	}
	h.end = sighting{}
	clear(h.ends)
	clear(h.facts) // checkTopics claims the times again
}
