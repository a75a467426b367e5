package topics

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/protocol/topictree"
	"abad/proof"
	"abad/topic"
)

const (
	// readPatience is how long a reader waits until the topics have caught up with the log. That usually takes a millisecond.
	readPatience = 2 * time.Second
	// A page ends with the entry that brings it to pageBytes, or the batches that were read for it to pageWork.
	pageBytes, pageWork = 2 << 20, 32 << 20
)

// ErrUnavailable says that the topics here are behind the log, or being built again.
var ErrUnavailable = errors.New("topics are unavailable at this node")

// Await waits briefly until the topics have the entries up to a block. The errors are [topic.ErrOldRules], [ErrUnavailable],
// [Config].Stopped and those of ctx, as for all reads.
func (s *Service) Await(ctx context.Context, height uint64) error {
	_, err := s.await(ctx, height, false)
	return err
}

// await returns an unchecked view only to a caller that signs its root, or reads under a signed one.
func (s *Service) await(ctx context.Context, height uint64, unchecked bool) (v view, err error) {
	if err := s.Enabled(); err != nil {
		return v, err
	}
	var trouble error
	reached := func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		if trouble = cmp.Or(s.trouble, s.rebuilding); s.shown != nil {
			v = *s.shown
		}
		if s.stopped {
			err = s.conf.Stopped
		}
		return s.stopped || s.shown != nil && v.height >= height && (unchecked || !v.unchecked)
	}
	if reached() {
		return v, err
	}
	brief, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	if s.changed.Wait(brief, reached) == nil || ctx.Err() != nil {
		return v, cmp.Or(err, context.Cause(ctx))
	}
	if trouble == nil {
		trouble = fmt.Errorf("they have reached block %d of %d", v.height, height)
	}
	return v, fmt.Errorf("%w: %v", ErrUnavailable, trouble)
}

// errFreed says that a view was so old that its map is gone.
var errFreed = fmt.Errorf("%w: they have changed during the read", ErrUnavailable)

// explain returns the error for a reader, and has a damaged index built again.
func (v view) explain(err error) error {
	switch {
	case errors.Is(err, errMissing) && v.height < v.state.oldest.Load():
		return errFreed
	case errors.Is(err, errDamaged):
		v.fail(err)
		return fmt.Errorf("%w: %v", ErrUnavailable, errDamaged)
	case errors.Is(err, errClosed):
		return fmt.Errorf("%w: %v", ErrUnavailable, err)
	}
	return err
}

// read calls use with the topics after a block, or a later one.
func (s *Service) read(ctx context.Context, height uint64, use func(view) error) error {
	for {
		v, err := s.await(ctx, height, false)
		if err == nil {
			err = v.explain(use(v))
		}
		if err != errFreed || ctx.Err() != nil {
			return err
		}
	}
}

// readSigned calls use with the topics of a head. It tries for one of the wanted height, and insists on the least one.
func (s *Service) readSigned(ctx context.Context, wanted, least uint64, use func(view, keptHead) error) error {
	if _, err := s.await(ctx, wanted, true); err != nil {
		return err
	}
	for s.awaitHead(ctx, wanted); ; {
		s.mu.Lock()
		if !s.provable(least) {
			s.mu.Unlock()
			return cmp.Or(context.Cause(ctx), ErrUnsigned)
		}
		v, head := *s.shown, *s.head
		s.mu.Unlock()
		v.Root, v.height = head.Root, head.Header.Epoch
		if err := v.explain(use(v, head)); err != errFreed {
			return err
		}
	}
}

// proveList looks a list up, and puts its path into a proof.
func (v view) proveList(id topictree.ListID, p *proof.TopicProof) (topictree.List, error) {
	return topictree.Lookup(v.Root, id, func(hash bft.Hash) ([]byte, error) {
		node, err := v.state.node(hash)
		p.Nodes = append(p.Nodes, node)
		return node, err
	})
}

// proveRange completes the proof of so many records after offset others.
func (v view) proveRange(list topictree.List, offset uint64, count int, p *proof.TopicProof) (err error) {
	first := offset
	if offset > 0 {
		first--
		p.Before, err = v.state.item(list.ID, first)
	}
	topictree.Outside(list.Count, first, offset+uint64(count), func(begin, end uint64) {
		hash, failed := v.state.subtree(list.ID, begin, end)
		p.Hashes, err = append(p.Hashes, hash), cmp.Or(err, failed)
	})
	return err
}

// Turn waits until a reader may use the processor. Nil: it always may.
type Turn func(context.Context) (end func(), err error)

func (t Turn) run(ctx context.Context, work func() error) error {
	if t != nil {
		end, err := t(ctx)
		if err != nil {
			return err
		}
		defer end()
	}
	return work()
}

// Read says how to read a page.
type Read struct {
	Height uint64 // the page must be of this block or a later one
	Proof  bool
	Turn   Turn
	// Room learns about how many bytes each item of a page has, and reports whether another may follow. Nil: always.
	Room func(bytes int) bool
	// Replace returns what the page has in place of a value that is in the log. Nil: the value.
	Replace func(api.TopicEntry) []byte
}

// itemBytes is about the size of an entry or a topic, apart from its texts.
const itemBytes = 256

func (r Read) room(bytes int) bool { return r.Room == nil || r.Room(itemBytes+bytes) }

// Page answers a query, as of the last block that the log has here. A proof is of an earlier one if too few nodes respond,
// and the error can then be [ErrUnsigned].
func (s *Service) Page(ctx context.Context, q api.TopicQuery, r Read) (page api.TopicPage, err error) {
	if err := cmp.Or(s.Enabled(), q.Check()); err != nil {
		return page, err
	}
	height := max(r.Height, s.conf.Reader.Height())
	fill := func(v view, p *proof.TopicProof) error {
		return r.Turn.run(ctx, func() (err error) { page, err = s.page(v, q, p, r); return err })
	}
	if !r.Proof {
		err = s.read(ctx, height, func(v view) error { return fill(v, nil) })
		return page, err
	}
	if err := s.Await(ctx, height); err != nil {
		return page, err
	}
	err = s.readSigned(ctx, height, r.Height, func(v view, head keptHead) error {
		p := &proof.TopicProof{Head: head.TopicHead}
		err := fill(v, p)
		page.Key, page.Proof = head.Key, p.Encode()
		return err
	})
	return page, err
}

// begin returns where in its list the answer to a query begins.
func (v view) begin(q api.TopicQuery, list topictree.List) (uint64, error) {
	switch {
	case q.Last > 0:
		return list.Count - min(list.Count, q.Last), nil
	case q.From > 0 && q.Writer == nil && !q.Changes:
		return min(q.From-1, list.Count), nil
	case q.From > 0 || !q.Since.IsZero():
		return search(list.Count, func(i uint64) (bool, error) {
			r, err := v.state.record(list.ID, i)
			return !q.Skips(r.Count, r.Time), err
		})
	}
	return min(q.Offset, list.Count), nil
}

// page completes p, unless that is nil.
func (s *Service) page(v view, q api.TopicQuery, p *proof.TopicProof, read Read) (api.TopicPage, error) {
	page := api.TopicPage{Cluster: s.conf.Cluster, Topic: q.Topic, Writer: q.Writer, Changes: q.Changes, Height: v.height, Entries: []api.TopicEntry{}}
	list, err := v.proveList(topictree.Selected(q.Topic, q.Writer, q.Changes), cmp.Or(p, new(proof.TopicProof)))
	if page.Count = list.Count; err == nil {
		page.Offset, err = v.begin(q, list)
	}
	if err != nil {
		return page, err
	}
	limit, size, values := min(cmp.Or(q.Limit, api.MaxEntries), api.MaxEntries), 0, s.conf.Reader.NewCursor()
	kept := sync.OnceValues(func() (*topic.Signed, error) { return s.keptEntry(q.Topic) })
	for room := true; room && !page.End() && len(page.Entries) < limit && size < pageBytes && values.Work() < pageWork; {
		r, err := v.state.record(list.ID, page.Offset+uint64(len(page.Entries)))
		if err != nil {
			return page, err
		}
		signed, err := loggedEntry(r, values)
		pruned := errors.Is(err, logstore.ErrPruned)
		if pruned {
			signed, err = s.prunedEntry(v, r, page.Offset+uint64(len(page.Entries))+1 == list.Count, kept)
		}
		if err != nil {
			return page, err
		}
		e := entryOf(r, signed)
		policy := len(e.Policy.Encode())
		if size += len(e.Value) + policy; read.Replace != nil && !pruned {
			e.Value = read.Replace(e)
		}
		page.Entries, room = append(page.Entries, e), read.room(len(e.Header)+len(e.Value)+len(e.Signature)+policy)
	}
	if p == nil {
		page.Era = s.conf.Keys.Ended.Era()
		return page, nil
	}
	return page, v.proveRange(list, page.Offset, len(page.Entries), p)
}

// loggedEntry reads the entry of a record from the log.
func loggedEntry(r topictree.Record, values *logstore.Cursor) (*topic.Signed, error) {
	v, err := values.At(r.Block, r.Index)
	if err != nil {
		return nil, err
	}
	signed, err := topic.Parse(bytes.Clone(v.Payload))
	if err != nil || signed.Digest() != r.Digest {
		return nil, fmt.Errorf("%w: the log has another value at %d.%d", errDamaged, r.Block, r.Index)
	}
	return signed, nil
}

// prunedEntry returns the entry of a record if it is the one that is kept, or else nil. A current value is not called pruned while
// it may be about to arrive. last says that the record ends its list.
func (s *Service) prunedEntry(v view, r topictree.Record, last bool, kept func() (*topic.Signed, error)) (*topic.Signed, error) {
	awaited := last && s.AwaitsValues() // first, because the value may arrive in between
	signed, trouble := kept()
	if signed != nil && isCurrent(r, signed) {
		return signed, nil
	}
	if trouble == nil && awaited {
		trouble = fmt.Errorf("%w: %v", ErrUnavailable, errValuesAwaited)
	}
	if trouble == nil || !last || r.Outcome != api.EntryAppended {
		return nil, nil
	}
	entries, err := v.state.list(v.Root, topictree.Entries(r.Topic))
	if err != nil || entries.Count > r.Count {
		return nil, err
	}
	return nil, trouble
}

// entryOf adds its entry to a record, unless that is nil.
func entryOf(r topictree.Record, signed *topic.Signed) api.TopicEntry {
	e := r.Entry()
	if signed != nil {
		e.Header, e.Value = signed.Split()
		e.Pruned, e.Signature = false, signed.Armor()
	}
	return e
}

// WaitEntries waits until the answer to a query has an entry.
func (s *Service) WaitEntries(ctx context.Context, q api.TopicQuery) error {
	for seen := (version{}); ; {
		changed, some := s.changed.Next(), false
		err := s.read(ctx, 0, func(v view) error {
			if v.version == seen {
				return nil
			}
			list, err := v.state.list(v.Root, topictree.Selected(q.Topic, q.Writer, q.Changes))
			if err != nil {
				return err
			}
			offset, err := v.begin(q, list)
			seen, some = v.version, offset < list.Count
			return err
		})
		if some || err != nil {
			return err
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// settle completes a pending receipt if the view has the outcome.
func (v view) settle(receipt *api.TopicReceipt) error {
	if receipt.Outcome != api.EntryPending {
		return nil
	}
	place, known, err := v.state.number(digestKey + string(receipt.Digest[:]))
	if !known || place >= v.Records {
		return err
	}
	r, err := v.state.record(topictree.Journal, place)
	if err == nil && r.Digest != receipt.Digest {
		return errMalformed
	}
	if err == nil {
		*receipt = r.Receipt()
	}
	return err
}

// List returns the first topics whose names have a prefix, and come after another name.
func (s *Service) List(ctx context.Context, prefix, after string, limit int, r Read) (found api.TopicList, err error) {
	if err := s.Enabled(); err != nil {
		return found, err
	}
	err = s.read(ctx, s.conf.Reader.Height(), func(v view) error {
		return r.Turn.run(ctx, func() (err error) { found, err = v.topics(prefix, after, limit, r); return err })
	})
	return found, err
}

func (v view) topics(prefix, after string, limit int, r Read) (api.TopicList, error) {
	found := api.TopicList{Topics: []api.Topic{}, Height: v.height}
	for last, size, room := nameKey+after, 0, true; ; {
		keys, err := v.state.keys(nameKey+prefix, last, limit+1)
		if err != nil || len(keys) == 0 {
			return found, err
		}
		for _, last = range keys {
			t, err := v.topic(last[len(nameKey):])
			if err != nil {
				return found, err
			} else if t.Version == 0 { // it is of a later block
				continue
			}
			if found.More = len(found.Topics) == limit || size >= pageBytes || !room; found.More {
				return found, nil
			}
			policy := len(t.Policy.Encode())
			found.Topics, size, room = append(found.Topics, t), size+policy, r.room(len(t.Name)+policy)
		}
	}
}

func (v view) topic(name string) (api.Topic, error) {
	changes, err := v.state.list(v.Root, topictree.Changes(name))
	if err != nil || changes.Count == 0 {
		return api.Topic{}, err
	}
	policy, err := v.state.policy(name, changes.Count)
	if err != nil {
		return api.Topic{}, err
	}
	entries, err := v.state.list(v.Root, topictree.Entries(name))
	return api.Topic{Name: name, Count: entries.Count, Version: changes.Count, Policy: *policy}, err
}
