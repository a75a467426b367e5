package faults

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
)

// history checks what clients are told, as they are told it. It has two rules:
//
//   - A fact has one answer, whoever gives it and whenever: the value at a position, the position of a value, the hash of a block,
//     the outcome of a name. See [history.claim].
//   - Nothing is before the end of the log as anybody had seen it when a request began: neither the position of a new value, nor the
//     end that a fresh read gives. Every answer says where in the log it belongs, so this is all of linearizability, and needs no search.
//     Plain reads are held to what the same store has shown.
//
// [history.checkAccepted] and questions_test.go add the rules for values without a receipt and for votes, and entries_test.go that for topics.
type history struct {
	began time.Time

	mu         sync.Mutex
	facts      map[string]claim
	values     map[string]*value // by label
	end        sighting
	ends       map[string]sighting // by store
	pages      []pageRead
	hashes     [][]byte // of blocks
	accepted   []*acceptance
	offers     map[offer]int       // those under way, and those that may have counted
	ballots    map[string]*ballots // by store and name
	topics     topicHistory
	violations []string
}

type claim struct {
	answer, by string
	when       time.Duration
}

// sighting says that the log has everything before a position.
type sighting struct {
	claim
	end client.Position
}

// value is a text that clients submit. Its first line is a label that no other one has.
type value struct {
	label string
	text  []byte
	after sighting // when it was first submitted

	id       batch.ValueID // zero until it is known
	timeless bool          // the id shows no age. It never expires, and the value can repeat once the log has forgotten it
	refusal  error         // the last one
	possible bool          // some submission was not refused for certain
}

// acceptance is a 202 for a value that nobody submits again.
type acceptance struct {
	*value
	by    *target
	store string // which had it on disk
	// probes have ids of the same age, and went to the same node afterwards. One in the log shows that the node was not
	// cut off until the id expired.
	probes  []*value
	expired bool // a probe got 410, or the node has left and so is cut off for good
}

// pageRead says how many values a node has shown between two positions.
type pageRead struct {
	by       string
	from, to client.Position
	count    int
}

// request is the moment at which a client begins to ask.
type request struct {
	by    string
	store string // "" if it can be lost at any time
	end   sighting
	own   sighting // the end that the store had shown
}

const nowhere = "nowhere"

func newHistory() *history {
	return &history{
		began: time.Now(), facts: map[string]claim{}, values: map[string]*value{}, ends: map[string]sighting{}, hashes: [][]byte{make([]byte, 32)},
		offers: map[offer]int{}, ballots: map[string]*ballots{}, topics: topicHistory{entries: map[string]*entry{}},
	}
}

func (h *history) now() time.Duration { return time.Since(h.began).Round(time.Millisecond) }

func (c claim) String() string { return fmt.Sprintf("%s (%s at %v)", c.answer, c.by, c.when) }

// locked runs a function with the lock. The methods below need it, unless they say otherwise.
func (h *history) locked(do func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	do()
}

func (h *history) violate(promise, format string, args ...any) {
	h.violations = append(h.violations, promise+": "+fmt.Sprintf(format, args...))
}

func (h *history) claim(promise, fact, answer, by string) {
	now := claim{answer, by, h.now()}
	if first, known := h.facts[fact]; !known {
		h.facts[fact] = now
	} else if first.answer != answer {
		h.violate(promise, "%s is %v, and %v", fact, first, now)
	}
}

func (h *history) begin(by, store string) request { return request{by, store, h.end, h.ends[store]} }

// newValue returns a value that is about to be submitted.
func (h *history) newValue(padding []byte) *value {
	v := &value{label: fmt.Sprint("value ", len(h.values)), after: h.end}
	v.text = append([]byte(v.label+"\n"), padding...)
	h.values[v.label] = v
	return v
}

func (v *value) place() string { return "the position of " + v.label }

// logged reports whether anybody has been told a position of the value.
func (h *history) logged(v *value) bool {
	c, known := h.facts[v.place()]
	return known && c.answer != nowhere
}

// placed records that a value is at a position.
func (h *history) placed(by string, v *value, at client.Position) {
	h.claim("agreement", "the text at "+at.String(), v.label, by)
	if !v.timeless || !h.logged(v) {
		h.claim("exactly once", v.place(), at.String(), by)
	}
	if at.Before(v.after.end) {
		h.violate("order", "%s is at %s, and was submitted when the log had reached %v", v.label, at, v.after)
	}
}

// reached records that the log has everything before a position, and that the store of the request has too, if it has one.
func (h *history) reached(r request, end client.Position) {
	s := sighting{claim{end.String(), r.by, h.now()}, end}
	if h.end.end.Before(end) {
		h.end = s
	}
	if r.store != "" && h.ends[r.store].end.Before(end) {
		h.ends[r.store] = s
	}
}

// submitted records the answer to a submission. The errors are those of package client.
func (h *history) submitted(r request, v *value, receipt client.Receipt, err error) {
	_, unsettled := errors.AsType[*client.Unsettled](err)
	refusal, _ := errors.AsType[*client.Error](err)
	v.possible = v.possible || err == nil || unsettled
	if err != nil && !unsettled {
		v.refusal = fmt.Errorf("%s at %v: %w", r.by, h.now(), err)
	}
	switch {
	case err == nil:
		at := client.Position{Block: receipt.Block, Index: receipt.Index}
		h.claim("agreement", "the id at "+at.String(), receipt.ID.String(), r.by)
		h.placed("a receipt of "+r.by, v, at)
		if receipt.Ahead {
			r.store = ""
		}
		h.reached(r, client.Position{Block: at.Block, Index: at.Index + 1})
	case !unsettled && refusal != nil && refusal.Status == http.StatusGone:
		h.claim("exactly once", v.place(), nowhere, "a refusal of "+r.by)
	}
}

// entry records an entry of the log.
func (h *history) entry(by string, e client.Entry) {
	at := e.Position()
	h.claim("agreement", "the id at "+at.String(), e.ID.String(), by)
	h.claim("agreement", "the hash of the bytes at "+at.String(), fmt.Sprintf("%.8x", sha256.Sum256(e.Value)), by)
	switch {
	case e.Type != "", e.Sealed == api.SealedPending, h.topics.entries[string(e.Value)] != nil:
		return
	case e.Sealed == api.SealedExpired:
		h.claim("sealed values", "the text at "+at.String(), "shut", by)
		return
	}
	label, _, _ := bytes.Cut(e.Content(), []byte("\n"))
	if v := h.values[string(label)]; v != nil && bytes.Equal(v.text, e.Content()) {
		h.placed(by, v, at)
	} else {
		h.violate("integrity", "%s shows %.60q (%s) at %s, which nobody has submitted", by, e.Content(), e.Sealed, at)
	}
}

// block records the hash of a block.
func (h *history) block(by string, height uint64, hash bft.Hash) {
	h.claim("agreement", fmt.Sprint("the hash of block ", height), hash.String(), by)
	h.hashes = append(h.hashes, hash[:])
}

// height records that a read has found the end of the log after a block.
func (h *history) height(r request, height uint64, fresh bool) {
	end := client.Position{Block: height + 1}
	if fresh && end.Before(r.end.end) {
		h.violate("fresh reads", "%s gives height %d to a read that began when the log had reached %v", r.by, height, r.end)
	}
	if end.Before(r.own.end) {
		h.violate("durability", "%s gives height %d, and had reached %v before", r.by, height, r.own)
	}
	h.reached(r, end)
}

// page records a part of the log, with the nodes' own records.
func (h *history) page(r request, from client.Position, p client.Page, fresh bool) {
	for _, e := range p.Values {
		h.entry(r.by, e)
	}
	h.pages = append(h.pages, pageRead{r.by, from, p.Next, len(p.Values)})
	h.height(r, p.Height, fresh)
}

// checkAccepted wants an accepted value in the log, unless its node has lost the store or was cut off until the id expired.
func (h *history) checkAccepted(a *acceptance, has map[string]bool) {
	inTouch := slices.ContainsFunc(a.probes, func(v *value) bool { return has[v.label] })
	if !has[a.label] && a.by.store == a.store && (inTouch || !a.expired) {
		var probes []string
		for _, v := range a.probes {
			probes = append(probes, fmt.Sprintf("%s at %v", v.label, h.facts[v.place()]))
		}
		h.violate("liveness", "%s has accepted %s and was not cut off until its id expired, but the final log lacks it; its probes: %q", a.by.name, a.label, probes)
	}
}

// conclude compares everything with the whole log, whose entries have been recorded. No request may be under way.
func (h *history) conclude(log []client.Entry) {
	has := map[string]bool{}
	for _, e := range log {
		has[h.facts["the text at "+e.Position().String()].answer] = true
	}
	for _, v := range h.values {
		if !has[v.label] {
			h.claim("durability", v.place(), nowhere, "the final log")
		} else if !v.possible {
			h.violate("exactly once", "%s is at %v, and was refused by %v", v.label, h.facts[v.place()], v.refusal)
		}
	}
	for _, a := range h.accepted {
		h.checkAccepted(a, has)
	}
	for _, p := range h.pages {
		if count := p.countIn(log); count != p.count {
			h.violate("agreement", "%s has shown %d values from %s to %s, and the final log has %d", p.by, p.count, p.from, p.to, count)
		}
	}
}

// checkKept wants a copy that neither prunes nor loses its store to hold all that it has ever shown.
func (h *history) checkKept(by string, held []client.Entry) {
	for _, p := range h.pages {
		if p.by == by && p.countIn(held) < p.count {
			h.violate("durability", "%s has shown %d values from %s to %s, and now holds %d", by, p.count, p.from, p.to, p.countIn(held))
		}
	}
}

// countIn returns how many entries of a log lie within the page.
func (p pageRead) countIn(log []client.Entry) (count int) {
	for _, e := range log {
		if !e.Position().Before(p.from) && e.Position().Before(p.to) {
			count++
		}
	}
	return count
}
