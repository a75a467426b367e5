package read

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
	"abad/internal/httpio"
	"abad/internal/log/topics"
	"abad/internal/server/form"
	"abad/topic"
)

// parseTopicQuery undoes [api.TopicQuery.Parameters]. It allows some more parameters, and returns them all.
func parseTopicQuery(r *http.Request, more ...string) (q api.TopicQuery, given url.Values, err error) {
	if q.Topic, err = form.PathTopic(r); err != nil {
		return q, nil, err
	}
	if given, err = httpio.Query(r, append([]string{"writer", "changes", "offset", "from", "since", "last"}, more...)...); err != nil {
		return q, nil, err
	}
	var errs [8]error
	q.Changes, errs[0] = httpio.ParseSwitch(given, "changes")
	q.Offset, errs[1] = httpio.ParseNumber(given, "offset")
	q.From, errs[2] = httpio.ParseNumber(given, "from")
	q.Last, errs[3] = httpio.ParseNumber(given, "last")
	q.Limit, errs[4] = parseLimit(given)
	if given.Has("since") {
		if q.Since, err = time.Parse(time.RFC3339, strings.ReplaceAll(given.Get("since"), " ", "+")); err != nil { // a plus arrives as a space
			errs[5] = httpio.Problemf(http.StatusBadRequest, "since=%s: is not a time like 2027-01-31T12:00:00Z", httpio.Short(given.Get("since")))
		}
	}
	if given.Has("writer") {
		q.Writer = new(topic.Key)
		if *q.Writer, err = parseWriter(given.Get("writer")); err != nil {
			errs[6] = httpio.Problemf(http.StatusBadRequest, "writer: %s", err)
		}
	}
	// Zero counts too, although a query cannot tell it from a parameter that is absent.
	if starts := slices.DeleteFunc([]string{"offset", "from", "since", "last"}, func(name string) bool { return !given.Has(name) }); len(starts) > 1 {
		errs[7] = httpio.Problemf(http.StatusBadRequest, "%s each say where to begin, and cannot be combined", strings.Join(starts, " and "))
	}
	if err = cmp.Or(errs[:]...); err == nil {
		if err = q.Check(); err != nil {
			err = httpio.Problemf(http.StatusBadRequest, "%s", err)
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
func (s *Service) fromTheEnd(r *http.Request, q api.TopicQuery, given url.Values) (api.TopicQuery, error) {
	if !given.Has("last") || q.Last > 0 {
		return q, nil
	}
	q.Offset = math.MaxUint64
	page, err := s.source.Topics().Page(r.Context(), q, topics.Read{Turn: s.readersTurn})
	q.Offset = page.Count
	return q, err
}

func (s *Service) GetTopic(w *httpio.Reply, r *http.Request) error {
	q, given, err := parseTopicQuery(r, "limit", "wait", "proof", "height")
	wait, badWait := httpio.ParseWait(given)
	proved, badProof := httpio.ParseSwitch(given, "proof")
	least, badHeight := httpio.ParseNumber(given, "height")
	if err := cmp.Or(err, badWait, badProof, badHeight); err != nil {
		return err
	}
	if q, err = s.fromTheEnd(r, q, given); err != nil {
		return err
	}
	t := s.source.Topics()
	if err := s.watchers.WaitAtMost(w, r, wait, func(ctx context.Context) error { return t.WaitEntries(ctx, q) }); err != nil {
		return err
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	confirmed, _ := FreshAt(r)
	memory := s.answers.Reserve(w)
	defer memory.Release()
	read := s.topicRead(memory)
	read.Height, read.Proof = max(least, confirmed), proved
	page, err := t.Page(r.Context(), q, read)
	if err != nil {
		return err
	}
	return s.answerExpanded(r.Context(), w, httpio.Marshal(page))
}

// topicRead reads a page that takes its memory from a reservation, and has references in place of large values.
func (s *Service) topicRead(memory *httpio.Reservation) topics.Read {
	return topics.Read{Turn: s.readersTurn, Room: room(memory), Replace: func(e api.TopicEntry) []byte {
		if len(e.Value) <= InlineBytes {
			return e.Value
		}
		return refer(api.Position{Block: e.Block, Index: e.Index}, payloadPart, e.Value)
	}}
}

// room returns a function for [topics.Read].Room. A page grows beyond a piece only while there is memory for it. So
// nobody is refused for lack of memory: pages get shorter.
func room(memory *httpio.Reservation) func(bytes int) bool {
	free := httpio.PieceBytes
	return func(bytes int) bool {
		for free -= pageCopies * bytes; free < 0; free += httpio.PieceBytes {
			if !memory.Acquire(httpio.PieceBytes) {
				return false
			}
		}
		return true
	}
}

// pageCopies is the memory of a page of topics, as a multiple of its bytes: the page, and twice its JSON.
const pageCopies = 4

// readersTurn is [topics.Read].Turn.
func (s *Service) readersTurn(ctx context.Context) (end func(), err error) {
	ended, err := s.reader.awaitTurn(ctx)
	return func() { ended(0) }, err
}

// GetTopicStream sends entries as server-sent events. The id of an event is its place in the list, from 1.
func (s *Service) GetTopicStream(w *httpio.Reply, r *http.Request) error {
	q, given, err := parseTopicQuery(r)
	last, repeated := httpio.OneHeader(r, "Last-Event-ID")
	if err := cmp.Or(err, repeated); err != nil {
		return err
	}
	head := streamHead
	if last != "" {
		q = api.TopicQuery{Topic: q.Topic, Writer: q.Writer, Changes: q.Changes}
		if q.Offset, err = strconv.ParseUint(last, 10, 64); err != nil {
			return httpio.Problemf(http.StatusBadRequest, "the header Last-Event-ID: %q is not a number", httpio.Short(last))
		}
	} else if given.Has("last") && q.Last == 0 {
		if q, err = s.fromTheEnd(r, q, given); err != nil {
			return err
		}
		head += fmt.Sprintf("id: %d\n\n", q.Offset) // or a reader that reconnects before its first entry would skip some
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	memory := s.answers.Reserve(w)
	defer memory.Release()
	ctx, t := r.Context(), s.source.Topics()
	for events := []byte(head); ; events = []byte(":\n\n") {
		page, err := t.Page(ctx, q, s.topicRead(memory))
		if w.Status != 0 && (ctx.Err() != nil || s.explain(err) != nil) {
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
		memory.Release()
		_ = httpio.WaitUntil(ctx, time.Now().Add(httpio.Heartbeat), func(ctx context.Context) error { return t.WaitEntries(ctx, q) }) // the next page has the error
		_ = s.slowDown(ctx)
	}
}

func (s *Service) ListTopics(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "prefix", "after", "limit")
	if err != nil {
		return err
	}
	limit, err := parseLimit(q)
	if err != nil {
		return err
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	memory := s.answers.Reserve(w)
	defer memory.Release()
	list, err := s.source.Topics().List(r.Context(), q.Get("prefix"), q.Get("after"), min(limit, api.MaxEntries), s.topicRead(memory))
	if err == nil {
		httpio.Answer(w, http.StatusOK, list)
	}
	return err
}

// GetTopicRecords answers a follower.
func (s *Service) GetTopicRecords(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "height", "from")
	height, badHeight := httpio.ParseNumber(q, "height")
	from, badFrom := httpio.ParseNumber(q, "from")
	if err := cmp.Or(err, badHeight, badFrom); err != nil {
		return err
	}
	a, err := s.source.Topics().Answer(r.Context(), topics.Request{Height: height, From: from}, s.readersTurn)
	if err != nil {
		return err
	}
	body := codec.Marshal(a)
	return w.Holding(len(body), func() { httpio.AnswerText(w, http.StatusOK, "application/cbor", body) })
}

// GetTopicValues answers a follower.
func (s *Service) GetTopicValues(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "places")
	if err != nil {
		return err
	}
	var places []uint64
	for text := range strings.SplitSeq(q.Get("places"), ",") {
		place, err := strconv.ParseUint(text, 10, 64)
		if err != nil || len(places) == topics.MaxWanted {
			return httpio.Problemf(http.StatusBadRequest, "places=%s: is not 1 to %d numbers with commas between them", httpio.Short(q.Get("places")), topics.MaxWanted)
		}
		places = append(places, place)
	}
	entries, err := s.source.Topics().Values(r.Context(), places, s.readersTurn)
	if err != nil {
		return err
	}
	body := codec.Marshal(entries)
	return w.Holding(len(body), func() { httpio.AnswerText(w, http.StatusOK, "application/cbor", body) })
}
