package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"abad/api"
	"abad/internal/base/codec"
	"abad/internal/log/topics"
	"abad/topic"
)

// parseTopicQuery undoes [api.TopicQuery.Parameters]. It allows some more parameters, and returns them all.
func parseTopicQuery(r *http.Request, more ...string) (q api.TopicQuery, given url.Values, err error) {
	if q.Topic, err = pathTopic(r); err != nil {
		return q, nil, err
	}
	if given, err = query(r, append([]string{"writer", "changes", "offset", "from", "since", "last"}, more...)...); err != nil {
		return q, nil, err
	}
	var errs [8]error
	q.Changes, errs[0] = parseSwitch(given, "changes")
	q.Offset, errs[1] = parseNumber(given, "offset")
	q.From, errs[2] = parseNumber(given, "from")
	q.Last, errs[3] = parseNumber(given, "last")
	q.Limit, errs[4] = parseLimit(given)
	if given.Has("since") {
		if q.Since, err = time.Parse(time.RFC3339, strings.ReplaceAll(given.Get("since"), " ", "+")); err != nil { // a plus arrives as a space
			errs[5] = problemf(http.StatusBadRequest, "since=%s: is not a time like 2027-01-31T12:00:00Z", short(given.Get("since")))
		}
	}
	if given.Has("writer") {
		q.Writer = new(topic.Key)
		if *q.Writer, err = parseWriter(given.Get("writer")); err != nil {
			errs[6] = problemf(http.StatusBadRequest, "writer: %s", err)
		}
	}
	// Zero counts too, although a query cannot tell it from a parameter that is absent.
	if starts := slices.DeleteFunc([]string{"offset", "from", "since", "last"}, func(name string) bool { return !given.Has(name) }); len(starts) > 1 {
		errs[7] = problemf(http.StatusBadRequest, "%s each say where to begin, and cannot be combined", strings.Join(starts, " and "))
	}
	if err = cmp.Or(errs[:]...); err == nil {
		if err = q.Check(); err != nil {
			err = problemf(http.StatusBadRequest, "%s", err)
		}
	}
	return q, given, err
}

// keyDigits is the length of an Ed25519 key in a .pub file.
const keyDigits = 68

// parseWriter reads one key, whose pluses may have arrived as spaces. A comment may follow it.
func parseWriter(text string) (topic.Key, error) {
	kind, rest, _ := strings.Cut(text, " ")
	digits, comment := rest[:min(len(rest), keyDigits)], rest[min(len(rest), keyDigits):]
	key, err := topic.ParseKey(kind + " " + strings.ReplaceAll(digits, " ", "+"))
	const keyStart = "AAAA" // of every SSH key in base64
	if err == nil && (strings.Contains(comment, keyStart) || comment != "" && !unicode.IsSpace(rune(comment[0]))) {
		err = errors.New("it must be one key, and only a comment may follow that")
	}
	return key, err
}

// fromTheEnd gives last=0 its meaning, which a query has no way to say: it begins after the items that its list has now.
func (s *logService) fromTheEnd(r *http.Request, q api.TopicQuery, given url.Values) (api.TopicQuery, error) {
	if !given.Has("last") || q.Last > 0 {
		return q, nil
	}
	q.Offset = math.MaxUint64
	page, err := s.source.Topics().Page(r.Context(), q, topics.Read{Turn: s.readersTurn})
	q.Offset = page.Count
	return q, err
}

func (s *logService) getTopic(w *reply, r *http.Request) error {
	q, given, err := parseTopicQuery(r, "limit", "wait", "proof", "height")
	wait, badWait := parseWait(given)
	proved, badProof := parseSwitch(given, "proof")
	least, badHeight := parseNumber(given, "height")
	if err := cmp.Or(err, badWait, badProof, badHeight); err != nil {
		return err
	}
	if q, err = s.fromTheEnd(r, q, given); err != nil {
		return err
	}
	t := s.source.Topics()
	if err := s.watchers.waitAtMost(w, r, wait, func(ctx context.Context) error { return t.WaitEntries(ctx, q) }); err != nil {
		return err
	}
	reserved, err := s.readers.admitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.release()
	confirmed, _ := freshAt(r)
	memory := s.answers.reserve(w)
	defer memory.release()
	read := s.topicRead(memory)
	read.Height, read.Proof = max(least, confirmed), proved
	page, err := t.Page(r.Context(), q, read)
	if err != nil {
		return err
	}
	return s.answerExpanded(r.Context(), w, marshal(page))
}

// topicRead reads a page that takes its memory from a reservation, and has references in place of large values.
func (s *logService) topicRead(memory *reservation) topics.Read {
	return topics.Read{Turn: s.readersTurn, Room: room(memory), Replace: func(e api.TopicEntry) []byte {
		if len(e.Value) <= inlineBytes {
			return e.Value
		}
		return refer(api.Position{Block: e.Block, Index: e.Index}, payloadPart, e.Value)
	}}
}

// room returns a function for [topics.Read].Room. A page grows beyond a piece only while there is memory for it. So
// nobody is refused for lack of memory: pages get shorter.
func room(memory *reservation) func(bytes int) bool {
	free := pieceBytes
	return func(bytes int) bool {
		for free -= pageCopies * bytes; free < 0; free += pieceBytes {
			if !memory.acquire(pieceBytes) {
				return false
			}
		}
		return true
	}
}

// pageCopies is the memory of a page of topics, as a multiple of its bytes: the page, and twice its JSON.
const pageCopies = 4

// readersTurn is [topics.Read].Turn.
func (s *logService) readersTurn(ctx context.Context) (end func(), err error) {
	ended, err := s.reader.awaitTurn(ctx)
	return func() { ended(0) }, err
}

// getTopicStream sends entries as server-sent events. The id of an event is its place in the list, from 1.
func (s *logService) getTopicStream(w *reply, r *http.Request) error {
	q, given, err := parseTopicQuery(r)
	last, repeated := oneHeader(r, "Last-Event-ID")
	if err := cmp.Or(err, repeated); err != nil {
		return err
	}
	head := streamHead
	if last != "" {
		q = api.TopicQuery{Topic: q.Topic, Writer: q.Writer, Changes: q.Changes}
		if q.Offset, err = strconv.ParseUint(last, 10, 64); err != nil {
			return problemf(http.StatusBadRequest, "the header Last-Event-ID: %q is not a number", short(last))
		}
	} else if given.Has("last") && q.Last == 0 {
		if q, err = s.fromTheEnd(r, q, given); err != nil {
			return err
		}
		head += fmt.Sprintf("id: %d\n\n", q.Offset) // or a reader that reconnects before its first entry would skip some
	}
	reserved, err := s.readers.admitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.release()
	memory := s.answers.reserve(w)
	defer memory.release()
	ctx, t := r.Context(), s.source.Topics()
	for events := []byte(head); ; events = []byte(":\n\n") {
		page, err := t.Page(ctx, q, s.topicRead(memory))
		if w.status != 0 && (ctx.Err() != nil || s.explain(err) != nil) {
			return nil // the client continues after its last event
		} else if err != nil {
			return err
		}
		for i, e := range page.Entries {
			document, _ := json.Marshal(e) // it has only texts and numbers
			events = fmt.Appendf(events, "id: %d\nevent: entry\ndata: %s\n\n", page.Offset+uint64(i)+1, document)
		}
		q = q.After(page)
		if s.sendEvents(ctx, w, events, true) != nil || r.Method == http.MethodHead {
			return nil
		}
		memory.release()
		_ = waitUntil(ctx, time.Now().Add(heartbeat), func(ctx context.Context) error { return t.WaitEntries(ctx, q) }) // the next page has the error
		_ = s.slowDown(ctx)
	}
}

func (s *logService) listTopics(w *reply, r *http.Request) error {
	q, err := query(r, "prefix", "after", "limit")
	if err != nil {
		return err
	}
	limit, err := parseLimit(q)
	if err != nil {
		return err
	}
	reserved, err := s.readers.admitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.release()
	memory := s.answers.reserve(w)
	defer memory.release()
	list, err := s.source.Topics().List(r.Context(), q.Get("prefix"), q.Get("after"), min(limit, api.MaxEntries), s.topicRead(memory))
	if err == nil {
		answer(w, http.StatusOK, list)
	}
	return err
}

// getTopicRecords answers a follower.
func (s *logService) getTopicRecords(w *reply, r *http.Request) error {
	q, err := query(r, "height", "from")
	height, badHeight := parseNumber(q, "height")
	from, badFrom := parseNumber(q, "from")
	if err := cmp.Or(err, badHeight, badFrom); err != nil {
		return err
	}
	a, err := s.source.Topics().Answer(r.Context(), topics.Request{Height: height, From: from}, s.readersTurn)
	if err != nil {
		return err
	}
	body := codec.Marshal(a)
	return w.holding(len(body), func() { answerText(w, http.StatusOK, "application/cbor", body) })
}

// getTopicValues answers a follower.
func (s *logService) getTopicValues(w *reply, r *http.Request) error {
	q, err := query(r, "places")
	if err != nil {
		return err
	}
	var places []uint64
	for text := range strings.SplitSeq(q.Get("places"), ",") {
		place, err := strconv.ParseUint(text, 10, 64)
		if err != nil || len(places) == topics.MaxWanted {
			return problemf(http.StatusBadRequest, "places=%s: is not 1 to %d numbers with commas between them", short(q.Get("places")), topics.MaxWanted)
		}
		places = append(places, place)
	}
	entries, err := s.source.Topics().Values(r.Context(), places, s.readersTurn)
	if err != nil {
		return err
	}
	body := codec.Marshal(entries)
	return w.holding(len(body), func() { answerText(w, http.StatusOK, "application/cbor", body) })
}
