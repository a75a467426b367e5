package bench

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/pace"
	"abad/topic"
)

// requestGap is the least time planned between two requests of an appender. Entries that fall due meanwhile share the next one, as
// plain values share a stream. Their wait counts as latency. Up to 50 entries per second, none has to wait.
const requestGap = 20 * time.Millisecond

// appender is a client that signs entries, with its own key and for its own topic. No request waits for the answer to another.
type appender struct {
	*source
	node    *client.Client
	name    string
	private ed25519.PrivateKey

	mu      sync.Mutex
	numbers []uint64 // of the receipts
	unknown uint64   // entries that may count or not
}

// newAppenders makes an appender of each source. The topics are new in each run.
func newAppenders(clients []*client.Client, sources []*source) (appenders []loader) {
	run := strings.ToLower(rand.Text())
	for i, s := range sources {
		_, private, _ := ed25519.GenerateKey(nil) // never fails
		appenders = append(appenders, &appender{source: s, node: clients[i%len(clients)], name: fmt.Sprintf("bench/%s/%d", run, i), private: private})
	}
	return appenders
}

func (w *appender) run(ctx context.Context) error {
	var requests sync.WaitGroup
	defer requests.Wait()
	most := min(api.MaxEntries, api.MaxOrdered/w.conf.valueSize())
	var next time.Time // follows the plan and not the clock, or late timers would add up and count as latency
	for first, ok := w.awaitDue(ctx); ok; first, ok = w.awaitDue(ctx) {
		now, values := time.Now(), []sent{w.draw(first)}
		for due := w.sched.due(); due.Before(now) && due.Before(w.stop) && len(values) < most; due = w.sched.due() {
			values = append(values, w.draw(due))
			w.sched.next()
		}
		requests.Go(func() { w.send(ctx, values) })
		if len(values) < most {
			if first.After(next) {
				next = first
			}
			next = next.Add(requestGap)
			_ = pace.Sleep(ctx, time.Until(next)) // the loop ends with ctx
		}
	}
	requests.Wait()
	w.recordMissed(time.Now())
	return w.checkTopic(ctx)
}

// send signs and appends the values in one request, and records the receipts.
func (w *appender) send(ctx context.Context, values []sent) {
	var receipts []api.TopicReceipt
	var err error
	entries := make([]*topic.Signed, len(values))
	for i := 0; i < len(values) && err == nil; i++ {
		entries[i], err = w.node.Sign(ctx, w.private, topic.Entry{Topic: w.name, Value: w.value(values[i])})
	}
	if err == nil {
		receipts, err = w.node.AppendSigned(ctx, entries...)
	}
	came := time.Now()
	_, unsettled := errors.AsType[*client.UnsettledEntries](err)
	w.mu.Lock()
	defer w.mu.Unlock()
	for i, v := range values {
		switch {
		case err == nil:
			w.numbers = append(w.numbers, receipts[i].Number)
			w.count(v, client.Answer{Came: came, Err: receipts[i].Err()})
		case unsettled || ctx.Err() != nil:
			w.unknown++
			w.record.unanswered(v.meant, came)
		default:
			w.count(v, client.Answer{Came: came, Err: err})
		}
	}
}

// checkTopic wants each entry to count once. If the time is up, it has only the receipts to go by.
func (w *appender) checkTopic(ctx context.Context) error {
	if len(w.numbers) == 0 {
		return nil
	}
	page, err := w.node.TopicPage(ctx, api.TopicQuery{Topic: w.name, Last: 1})
	if ctx.Err() != nil {
		page.Count = slices.Max(w.numbers)
	} else if err != nil {
		return fmt.Errorf("read the topic %s: %w", w.name, err)
	}
	if !countOnce(w.numbers, w.unknown, page.Count) {
		return fmt.Errorf("entries were lost or duplicated: the topic %s has %d, which does not fit the numbers in %d receipts", w.name, page.Count, len(w.numbers))
	}
	return nil
}

// countOnce reports whether each receipt has a number of its own, and entries without a receipt explain the other numbers up to count.
func countOnce(numbers []uint64, unknown, count uint64) bool {
	distinct := slices.Compact(slices.Sorted(slices.Values(numbers)))
	return len(distinct) == len(numbers) && distinct[0] > 0 && slices.Max(distinct) <= count && count <= uint64(len(numbers))+unknown
}
