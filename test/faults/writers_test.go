package faults

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"sync"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/proof"
	"abad/topic"
)

// The clients of topics have their own pace, so they take no turn from the others. It is slow, because each proof costs a pairing.
var topicClients = clients{stream: 2 << 32, slower: 4, most: 10, operations: []operation{
	{"append", 6, (*workload).appendSome},
	{"claim", 1, (*workload).claim},
	{manyNamesKind, 6, (*workload).writeManyNames},
	{"change writers", 2, (*workload).changeWriters},
	{"append again", 3, (*workload).appendAgain},
	{"entry as a value", 2, (*workload).submitEntry},
	{"read a topic", 2, (*workload).readTopic},
}}

// busyTopics get most entries. Others are claimed once.
var busyTopics = []string{"audit", "counter"}

// writers is what the clients of topics know. It has the lock of the history.
type writers struct {
	cluster bft.Hash
	sent    []*entry             // not the forged ones
	known   map[string]api.Topic // from receipts, so it may be stale
	claims  int
}

var writerKeys = func() (keys []ed25519.PrivateKey) {
	for i := range byte(3) {
		keys = append(keys, ed25519.NewKeyFromSeed(bytes.Repeat([]byte{i}, ed25519.SeedSize)))
	}
	return keys
}()

func publicOf(key ed25519.PrivateKey) topic.Key { return topic.Key(key.Public().(ed25519.PublicKey)) }

func claimed(number int) string { return fmt.Sprint("names/", number) }

// sign gives an entry its label and, unless it is a change, a value.
func (w *workload) sign(key ed25519.PrivateKey, e topic.Entry) (signed *entry) {
	w.h.locked(func() {
		if e.Cluster, e.Nonce = w.cluster, fmt.Sprint("entry-", len(w.sent)); e.Policy == nil {
			e.Value = append([]byte(e.Nonce), e.Value...)
		}
		signed = w.h.newEntry(must(topic.Sign(key, e)), false)
		w.sent = append(w.sent, signed)
	})
	return signed
}

// must is for what only a bug in the test can make fail.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// someWriter returns what is known of a topic, and a key: more often the owner's.
func (w *workload) someWriter(r *rand.Rand, name string) (t api.Topic, key ed25519.PrivateKey) {
	w.h.locked(func() { t = w.known[name] })
	if i := slices.IndexFunc(writerKeys, func(k ed25519.PrivateKey) bool { return publicOf(k) == t.Policy.Owner }); i >= 0 && r.IntN(2) == 0 {
		return t, writerKeys[i]
	}
	return t, oneOf(r, writerKeys...)
}

// oldEntry returns an entry that was sent, more often a recent one. It is nil if there is none.
func (w *workload) oldEntry(r *rand.Rand) (e *entry) {
	w.h.locked(func() {
		if count := len(w.sent); count > 0 {
			e = w.sent[count-1-r.IntN(min(count, oneOf(r, 10, count)))]
		}
	})
	return e
}

func (w *workload) appendAt(ctx context.Context, to *target, entries ...*entry) error {
	var signed []*topic.Signed
	for _, e := range entries {
		signed = append(signed, e.Signed)
	}
	defer w.h.locked(func() {
		if to.faulty.Load() {
			w.h.appended(request{}, entries, nil, &client.UnsettledEntries{})
		}
	})
	return w.ask(to, func() (func(request), error) {
		receipts, err := to.plain.AppendSigned(ctx, signed...)
		return func(r request) {
			w.h.appended(r, entries, receipts, err)
			for i, receipt := range receipts {
				w.learn(entries[i], receipt)
			}
		}, err
	})
}

// learn notes what the next conditions should say.
func (w *workload) learn(e *entry, r api.TopicReceipt) {
	t := w.known[e.Topic]
	switch t.Count = max(t.Count, r.Count); {
	case r.Outcome == api.EntryChanged && e.IfVersion >= t.Version:
		t.Version, t.Policy = e.IfVersion+1, *e.Policy
	case r.Outcome == api.EntryAppended && t.Version == 0:
		t.Version, t.Policy.Owner = 1, e.Writer
	}
	w.known[e.Topic] = t
}

// appendSome sends one to three entries in a request. Half of them have a condition.
func (w *workload) appendSome(ctx context.Context, r *rand.Rand) error {
	name := oneOf(r, busyTopics...)
	var entries []*entry
	for i := range oneOf[uint64](r, 1, 1, 2, 3) {
		t, key := w.someWriter(r, name)
		e := topic.Entry{Topic: name, Value: make([]byte, oneOf(r, 0, 0, 0, 2000))}
		if r.IntN(2) == 0 {
			e.IfCount = new(t.Count + i)
		}
		entries = append(entries, w.sign(key, e))
	}
	return w.appendAt(ctx, w.writer(r), entries...)
}

// claim lets two keys race for a new topic.
func (w *workload) claim(ctx context.Context, r *rand.Rand) error {
	e := topic.Entry{IfCount: new(uint64)}
	w.h.locked(func() { w.claims++; e.Topic = claimed(w.claims) })
	keys, other := someOf(r, 2, writerKeys), w.writer(r)
	var both sync.WaitGroup
	defer both.Wait()
	both.Go(func() { w.appendAt(ctx, other, w.sign(keys[0], e)) })
	return w.appendAt(ctx, w.writer(r), w.sign(keys[1], e))
}

const manyNamesKind = "many names"

// mostNames is enough for buckets of the topics' map to split twice.
const mostNames = 2500

// writeManyNames claims new topics, or appends to old ones, all in one request.
func (w *workload) writeManyNames(ctx context.Context, r *rand.Rand) error {
	count, first := oneOf(r, 5, 20, 100, 400), 0
	w.h.locked(func() {
		if w.claims < mostNames && r.IntN(3) > 0 {
			first, w.claims = w.claims+1, w.claims+count
		} else {
			count = min(count, 20, w.claims)
			first = 1 + r.IntN(w.claims-count+1)
		}
	})
	if count == 0 {
		return errIdle
	}
	var entries []*entry
	for number := range count {
		entries = append(entries, w.sign(writerKeys[0], topic.Entry{Topic: claimed(first + number)}))
	}
	return w.appendAt(ctx, w.writer(r), entries...)
}

// changeWriters may also pass the topic on. A version is not always known, so some changes guess the next one.
func (w *workload) changeWriters(ctx context.Context, r *rand.Rand) error {
	name := oneOf(r, busyTopics...)
	t, key := w.someWriter(r, name)
	policy := &topic.Policy{Owner: publicOf(oneOf(r, key, oneOf(r, writerKeys...))), Anybody: r.IntN(4) == 0}
	for _, writer := range someOf(r, r.IntN(3), writerKeys) {
		if !policy.Anybody {
			policy.Writers = append(policy.Writers, publicOf(writer))
		}
	}
	return w.appendAt(ctx, w.writer(r), w.sign(key, topic.Entry{Topic: name, Policy: policy, IfVersion: t.Version + oneOf[uint64](r, 0, 0, 0, 1)}))
}

func (w *workload) appendAgain(ctx context.Context, r *rand.Rand) error {
	e := w.oldEntry(r)
	if e == nil {
		return errIdle
	}
	return w.appendAt(ctx, w.writer(r), e)
}

// submitEntry sends an entry as a plain value: an old one, or a forgery of a new one, which then follows. Only Byzantine nodes take
// that, and all before the upgrade.
func (w *workload) submitEntry(ctx context.Context, r *rand.Rand) error {
	known := w.targets.Load()
	to, e := oneOf(r, known.members...), w.oldEntry(r)
	if len(known.liars) > 0 {
		to = oneOf(r, known.liars...)
	}
	if e != nil && r.IntN(2) == 0 {
		return w.submitAsValue(ctx, to, e)
	}
	_, key := w.someWriter(r, busyTopics[0])
	e = w.sign(key, topic.Entry{Topic: busyTopics[0]})
	w.submitAsValue(ctx, to, w.forge(r, key, e))
	return w.appendAt(ctx, w.writer(r), e)
}

func (w *workload) submitAsValue(ctx context.Context, to *target, e *entry) error {
	w.h.locked(func() { e.possible = true })
	_, err := to.plain.Submit(ctx, e.Encode())
	return err
}

// forge returns an entry for another cluster, or with a bad signature and so with the same digest.
func (w *workload) forge(r *rand.Rand, key ed25519.PrivateKey, e *entry) (forged *entry) {
	data := slices.Clone(e.Encode())
	data[bytes.Index(data, e.Writer[:])+len(e.Writer)+r.IntN(ed25519.SignatureSize)] ^= 1
	signed, elsewhere := must(topic.Parse(data)), e.Entry
	if elsewhere.Cluster[0]++; r.IntN(3) == 0 {
		signed = must(topic.Sign(key, elsewhere))
	}
	w.h.locked(func() { forged = w.h.newEntry(signed, true) })
	return forged
}

// readTopic reads a page of any list. Clients check its proof with the cluster's first key.
func (w *workload) readTopic(ctx context.Context, r *rand.Rand) error {
	q := api.TopicQuery{Limit: 5}
	var count uint64
	w.h.locked(func() {
		q.Topic = oneOf(r, oneOf(r, busyTopics...), oneOf(r, busyTopics...), claimed(r.IntN(w.claims+1)))
		count = w.known[q.Topic].Count
	})
	*oneOf(r, &q.Last, &q.From, &q.Offset) = r.Uint64N(count + 2)
	if q.Changes = r.IntN(4) == 0; !q.Changes && r.IntN(3) == 0 {
		q.Writer = new(publicOf(oneOf(r, writerKeys...)))
	}
	_, err := w.topicPageAt(ctx, w.checker(r), q, r.IntN(2) == 0)
	return err
}

func (w *workload) topicPageAt(ctx context.Context, to *target, q api.TopicQuery, fresh bool) (page api.TopicPage, _ error) {
	from := to.plain
	if fresh {
		from = to.fresh
	}
	err := w.ask(to, func() (_ func(request), err error) {
		page, err = from.TopicPage(ctx, q)
		return unless(err, func(r request) { w.h.topicPage(r, page, fresh) })
	})
	return page, err
}

// script returns entries for new topics that have every outcome, if they come in this order.
func (w *workload) script() (entries []*entry) {
	var name, other string
	w.h.locked(func() { w.claims += 2; name, other = claimed(w.claims-1), claimed(w.claims) })
	owner, writer := writerKeys[0], writerKeys[1]
	allow := func(version uint64, writers ...topic.Key) topic.Entry {
		return topic.Entry{Topic: name, IfVersion: version, Policy: &topic.Policy{Owner: publicOf(owner), Writers: writers}}
	}
	return []*entry{
		w.sign(owner, topic.Entry{Topic: name, IfCount: new(uint64)}),
		w.sign(writer, topic.Entry{Topic: name, IfCount: new(uint64)}),
		w.sign(writer, topic.Entry{Topic: name}),
		w.sign(owner, allow(1, publicOf(writer))),
		w.sign(writer, topic.Entry{Topic: name, IfCount: new(uint64(1))}),
		w.sign(writer, allow(2)),
		w.sign(owner, allow(2)),
		w.sign(writer, topic.Entry{Topic: name}),
		w.sign(writer, topic.Entry{Topic: other}),
		w.sign(owner, topic.Entry{Topic: busyTopics[0]}),
	}
}

// someTopics returns the busy ones, the first and the last two that were claimed, and one that does not exist.
func (w *workload) someTopics() (names []string) {
	w.h.locked(func() {
		names = append([]string{claimed(0), claimed(1), claimed(w.claims - 1), claimed(w.claims)}, busyTopics...)
	})
	return slices.Compact(names)
}

// proveTopic reads a whole topic as abad proof does, and checks it as abad verify does. It must be proved up to a block.
func (w *workload) proveTopic(ctx context.Context, to *target, name string, height uint64) (entries []api.TopicEntry, err error) {
	pages := func(yield func(api.TopicPage, error) bool) {
		for _, changes := range []bool{false, true} {
			for q, end := (api.TopicQuery{Topic: name, Changes: changes}), false; !end; {
				page, err := w.topicPageAt(ctx, to, q, false)
				if q, end = q.After(page), page.End(); !yield(page, err) {
					return
				}
			}
		}
	}
	proved, err := proof.CheckTopic(to.key, pages, func(p api.TopicPage) error { entries = append(entries, p.Entries...); return nil })
	if err == nil && (!proved.Complete || proved.Header.Epoch < height) {
		err = fmt.Errorf("the proof is of block %d, not %d. Complete: %v", proved.Header.Epoch, height, proved.Complete)
	}
	return entries, err
}

// listTopics asks without package client, which does not pass on the height.
func (w *workload) listTopics(to *target) error {
	for after := ""; ; {
		var list api.TopicList
		err := w.ask(to, func() (func(request), error) {
			status, body := get(fmt.Sprint(to.plain.URL(), "/v1/topics?limit=", api.MaxEntries, "&after=", url.QueryEscape(after)))
			err := json.Unmarshal([]byte(body), &list)
			if status != http.StatusOK {
				err = fmt.Errorf("%d %s", status, body)
			}
			return unless(err, func(r request) { w.h.topicNames(r, listAfter{list, after}) })
		})
		if err != nil || !list.More {
			return err
		}
		after = list.Topics[len(list.Topics)-1].Name
	}
}

// lastReceipt returns the last block that has an entry with a receipt.
func (w *workload) lastReceipt() (height uint64) {
	w.h.locked(func() {
		for _, s := range w.h.topics.receipts {
			height = max(height, s.answer.Block)
		}
	})
	return height
}

// finishTopics writes entries with every outcome, and sends them and some old ones again to every correct node. Then all copies
// prove some topics, and list them all. It returns what each has proved.
func (t *trial) finishTopics(r *rand.Rand) map[*process]map[string][]api.TopicEntry {
	if t.rules < topic.Rules {
		return nil
	}
	w, correct := t.workload, t.with(plain, fragile)
	entries := append(someOf(r, 20, w.sent), w.script()...)
	for _, p := range correct {
		t.try("receipts for entries from "+p.name, func(ctx context.Context) error { return w.appendAt(ctx, p.target, entries...) })
	}
	held, height := map[*process]map[string][]api.TopicEntry{}, w.lastReceipt()
	for _, p := range append(correct, t.followers()...) {
		held[p] = map[string][]api.TopicEntry{}
		for _, name := range w.someTopics() {
			t.try(fmt.Sprint("the topic ", name, " at ", p.name), func(ctx context.Context) (err error) {
				held[p][name], err = w.proveTopic(ctx, p.target, name, height)
				for _, e := range held[p][name] {
					if e.Pruned && !t.mayLack(p, e.Block, &client.Error{Code: api.CodePruned}) {
						return fmt.Errorf("it lacks the value of entry %d, in block %d", e.Number, e.Block)
					}
				}
				return err
			})
		}
		t.try("the list of topics at "+p.name, func(context.Context) error { return w.listTopics(p.target) })
		t.checkCurrentValues(p, r)
	}
	return held
}

// sampledValues is how many claimed topics each copy is asked for.
const sampledValues = 100

// checkCurrentValues wants a copy to have the last value of each topic, whatever it has pruned, skipped or lost.
func (t *trial) checkCurrentValues(p *process, r *rand.Rand) {
	w, names, sizes := t.workload, slices.Clone(busyTopics), map[bft.Hash]int{}
	t.h.locked(func() {
		for _, number := range r.Perm(w.claims)[:min(w.claims, sampledValues)] {
			names = append(names, claimed(1+number))
		}
		for _, e := range w.sent {
			sizes[e.Digest()] = len(e.Value)
		}
	})
	at, counted := newTarget(t.t, nil, p.plain.URL(), p.plain.URL()), false // a proof for each would cost too much
	for _, name := range names {
		t.try(fmt.Sprint("the current value of ", name, " at ", p.name), func(ctx context.Context) error {
			page, err := at.plain.TopicPage(ctx, api.TopicQuery{Topic: name, Last: 1}) // it checks the digest and the signature
			if err != nil || len(page.Entries) == 0 {
				return err
			}
			e := page.Entries[0]
			if e.Pruned && sizes[e.Digest] <= topic.MaxCurrent {
				return fmt.Errorf("it lacks that of entry %d, in block %d", e.Number, e.Block)
			}
			if !counted && inGap(ctx, p, e.Block) {
				counted = true
				t.total[keptValues]++
			}
			return nil
		})
	}
}

// proveTopicsAlone wants a copy to prove again what it has proved before. A Byzantine node may have added entries since.
func (t *trial) proveTopicsAlone(p *process, before map[string][]api.TopicEntry) {
	for name, want := range before {
		var got []api.TopicEntry
		t.try(fmt.Sprint("the topic ", name, " at ", p.name, " alone"), func(ctx context.Context) (err error) {
			got, err = t.workload.proveTopic(ctx, p.target, name, 0)
			return err
		})
		has := map[string]bool{}
		for _, e := range got {
			has[describe(e)] = true
		}
		if i := slices.IndexFunc(want, func(e api.TopicEntry) bool { return !has[describe(e)] }); i >= 0 {
			t.h.violate("proof", "%s has proved in %s, and does not alone: %s", p.name, name, describe(want[i]))
		}
		t.total[loneTopics]++
	}
}
