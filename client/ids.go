package client

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptrace"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/text"
)

const (
	// reportAge is how long a node's height is used. The log remembers at least five seconds. After half of it the
	// client asks again in the background, so a busy one never waits.
	reportAge = time.Second
	// straggle is how long an id waits for further nodes if those that have answered are enough for a time.
	straggle = time.Second
	// linkWait is how long a submission waits for a node that is not cut off.
	linkWait = 2 * time.Second
	// heightSlack is by how many blocks nodes can differ that are not behind.
	heightSlack = 32
	// This machine's clock counts as right if it is less than that behind or ahead of the nodes'. Date has whole
	// seconds, and a node corrects its own clock only from a minute on.
	clockBehind, clockAhead = 2 * time.Second, time.Minute + 2*time.Second
	// timeZones is how far a clock is corrected on the word of nodes that can all be faulty. Rules 1 see no birth in
	// an id that is a day ahead, and could take its value twice.
	timeZones = 15 * time.Hour
)

// NewID returns an id for a value. The id contains this machine's time, so it works only if the clock is right. Prefer
// [Client.NewID].
func NewID() batch.ValueID { return birth{}.id(time.Now()) }

// NewID returns an id for [Client.SubmitID]. Ids expire, so submit the value soon. The id does not depend on this
// machine's clock: it contains the log's height. It contains the nodes' time instead if too few nodes agree on a
// height, or if the cluster runs protocol version 0 or 1.
//
// Unless the nodes have sent their status within the last second, NewID asks them, and waits at most five seconds. If
// none responds, it uses their last responses, or else this machine's clock.
func (c *Client) NewID() batch.ValueID {
	b, _ := c.birth(context.Background()) // a wrong birth gets a refusal, and never a repeat
	return b.id(c.now())
}

// awaitBirth retries like a submission until a node has answered. Nodes that are cut off get a moment for their links:
// after a restart the log can be far from where they have left it.
func (c *Client) awaitBirth(ctx context.Context) (birth, error) {
	linked := time.Now().Add(linkWait)
	if end, ok := ctx.Deadline(); ok && time.Until(end) < 4*linkWait {
		linked = time.Now().Add(time.Until(end) / 4)
	}
	for r := newRetry(c.attempts); ; c.reports.forgetFailures() {
		b, err := c.birth(ctx)
		if err == nil && b.cutOff && time.Now().Before(linked) && pace.Sleep(ctx, min(reportAge/5, time.Until(linked))) == nil {
			continue
		}
		if !passing(err) {
			return b, context.Cause(ctx) // a node that refuses its status refuses the value too, or takes it
		}
		pause, again := r.again(err)
		if !again {
			return b, err
		}
		for node, err := range c.reports.failures() {
			c.notify(Notice{URL: c.nodes.urls[node], Err: err, Waiting: true})
		}
		if ended := sleepJittered(ctx, pause); ended != nil {
			return b, fmt.Errorf("%w; last error: %w", ended, err)
		}
	}
}

// birth is what new ids contain.
type birth struct {
	byHeight bool
	height   uint64
	offset   time.Duration // to add to this machine's clock
	cutOff   bool          // no node that has answered knows where the log is
}

func (b birth) id(now time.Time) batch.ValueID {
	var random [16]byte
	rand.Read(random[:]) // never fails
	if b.byHeight {
		return batch.NewIDAfter(b.height, random)
	}
	return batch.NewID(uint64(now.Add(b.offset).UnixMilli()), random)
}

// report is the outcome of a request for a node's status.
type report struct {
	birth // on this node's word
	standing
	serial uint64 // counts the reports of all nodes
	faulty int    // f, on its word
	err    error  // birth is empty then
	hung   bool   // no answer came in time, so ids do not wait for the next one
	came   time.Time
	call   uint64 // [Client].calls when the request began
	body   []byte
}

// document returns the status, as a copy that the caller may change.
func (r report) document() (s Status) {
	_ = json.Unmarshal(r.body, &s) // it was parsed before
	return s
}

// reports has the last report of each node.
type reports struct {
	changed pace.Broadcast
	cluster atomic.Pointer[bft.Hash] // that of the nodes that the client has used

	mu    sync.Mutex
	nodes []reporter // like [Client].each
	count uint64
	last  birth
	until time.Time // last is good until then
}

// mark returns the serial of the last report.
func (r *reports) mark() uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.count
}

// recent returns a mark after which all reports are statuses of the last second.
func (r *reports) recent() (mark uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, node := range r.nodes {
		if node.err != nil || time.Since(node.came) >= reportAge {
			mark = max(mark, node.serial)
		}
	}
	return mark
}

// of returns the last report of a node.
func (r *reports) of(node int) report {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.nodes[node].report
}

// keep records a status that a node has sent for another purpose, so that it need not be asked again.
func (r *reports) keep(node int, got report) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !got.came.Before(r.nodes[node].came) {
		r.count++
		got.serial = r.count
		r.nodes[node].report = got
		r.changed.Signal()
	}
}

// lastReport returns the last report of the node or address that the client stands for.
func (c *Client) lastReport() report {
	if c.at != nil {
		return c.at.group.reports.of(c.at.place)
	}
	return c.of.reports.of(c.index)
}

type reporter struct {
	report
	asked  time.Time
	cancel context.CancelFunc // of the request that is under way; nil: none
}

// birth asks the nodes unless their reports are fresh. If none has answered, it returns the last birth with the error.
func (c *Client) birth(ctx context.Context) (birth, error) {
	for since, limit := time.Now().Add(-reportAge), patience(ctx, turnWait); ; {
		changed := c.reports.changed.Next()
		b, wait, err := c.weighReports(since, limit)
		if wait <= 0 {
			return b, err
		}
		select {
		case <-changed:
		case <-time.After(wait):
		case <-ctx.Done():
			return b, context.Cause(ctx)
		}
	}
}

// weighReports returns the birth by the reports since a time, or how long to wait for more. Once there is one, no node has
// more time than limit.
func (c *Client) weighReports(since time.Time, limit time.Duration) (b birth, wait time.Duration, err error) {
	r, now := &c.reports, time.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	if now.Before(r.until) {
		return r.last, 0, nil
	}
	var heard []birth
	var asked time.Time // the last node that is worth waiting for
	for i := range r.nodes {
		node := &r.nodes[i]
		if node.cancel == nil && now.Sub(node.came) >= reportAge/2 {
			c.askReport(i, now)
		}
		switch fresh := node.came.After(since); {
		case fresh && node.err == nil:
			heard = append(heard, node.birth)
		case fresh || node.hung:
			if !passing(err) {
				err = node.err
			}
		case node.asked.After(asked):
			asked = node.asked
		}
	}
	liars := c.nodes.liars()
	b = vouched(heard, liars)
	b.cutOff = len(heard) > 0 && !slices.ContainsFunc(heard, func(one birth) bool { return !one.cutOff })
	switch enough := len(heard) >= len(r.nodes)-liars; {
	case asked.IsZero(), len(heard) > 0 && now.Sub(asked) >= limit, len(heard) >= c.nodes.most() && agree(heard, b):
	case enough && (len(heard) > 2*liars || len(heard) == 1 && heard[0].offset == 0): // more would only be better
		if wait = min(straggle, limit) - now.Sub(asked); wait > 0 {
			return r.last, wait, nil
		}
	default:
		return r.last, reportAge / 2, nil // each request ends after turnWait
	}
	if len(heard) == 0 {
		return r.last, 0, err
	}
	r.last, r.until = b, now.Add(reportAge/10)
	return b, 0, nil
}

// vouched returns a birth that so many liars cannot move past what correct nodes say, if there are enough reports for
// that. If not, this machine's clock is one more voice for the time.
func vouched(heard []birth, liars int) birth {
	var heights []uint64
	var offsets []time.Duration
	for _, one := range heard {
		if offsets = append(offsets, one.offset); one.byHeight {
			heights = append(heights, one.height)
		}
	}
	if len(heights) > liars { // so a correct node has rules 2, and has reached that height
		slices.Sort(heights)
		if b := (birth{byHeight: true, height: heights[len(heights)-1-liars]}); len(heard) > 2*liars || agree(heard, b) {
			return b
		}
	}
	if len(heard) == 0 || liars < len(heard) && len(heard) <= 2*liars {
		offsets = append(offsets, 0)
	}
	slices.Sort(offsets)
	if median := offsets[len(offsets)/2]; len(heard) > liars || median.Abs() <= timeZones {
		return birth{offset: median}
	}
	return birth{}
}

// agree reports whether further reports are not needed, because none of these contradicts a birth.
func agree(heard []birth, b birth) bool {
	return !slices.ContainsFunc(heard, func(one birth) bool {
		if b.byHeight {
			return !one.byHeight || one.height > b.height+heightSlack
		}
		return one.byHeight || (one.offset-b.offset).Abs() > clockBehind
	})
}

// askReport starts a request that serves all callers, and so outlives this one. The caller holds the lock.
func (c *Client) askReport(i int, now time.Time) {
	r := &c.reports
	ctx, cancel := context.WithTimeout(context.Background(), turnWait)
	r.nodes[i].asked, r.nodes[i].cancel = now, cancel
	go func() {
		defer cancel()
		var got report
		err := c.each[i].spread(ctx, job{need: itself, hasty: true, ask: func(ctx context.Context, node *Client) (err error) {
			got, err = node.report(context.Background(), ctx, "") // so that the end of ctx is an ErrUnreachable
			return err
		}})
		if err != nil && err == ctx.Err() { // of a tour
			err = c.each[i].connectionError(context.Background(), err)
		}
		got.err, got.hung, got.came = err, ctx.Err() == context.DeadlineExceeded, time.Now()
		r.mu.Lock()
		if err != nil {
			got.faulty = r.nodes[i].faulty
		}
		r.count++
		got.serial = r.count
		r.nodes[i] = reporter{report: got}
		r.mu.Unlock()
		r.changed.Signal()
	}()
}

// report asks the client's only node. The request ends with attempt, and the error is the cause of ctx if that has ended.
func (c *Client) report(ctx, attempt context.Context, query string) (report, error) {
	var on *link
	attempt = httptrace.WithClientTrace(context.WithValue(attempt, statusKey{}, true), &httptrace.ClientTrace{
		GotConn: func(got httptrace.GotConnInfo) { on = linkOf(got.Conn) },
	})
	now, call := c.whole().now, c.whole().calls.Load()
	req, err := http.NewRequestWithContext(attempt, http.MethodGet, c.nodes.own()+"/v1/status"+query, http.NoBody)
	if err != nil {
		return report{}, err
	}
	req.Header.Set("User-Agent", "abad")
	resp, body, err := c.do(ctx, c.reads, req, statusBounds)
	if err != nil {
		return report{}, err
	}
	var s Status
	if err := json.Unmarshal(body, &s); err != nil {
		return report{}, c.protocol("its status: %w", err)
	}
	on.remember(peer{c.URL(), s.Cluster})
	if err := c.whole().bound.Load().check(s.Cluster); err != nil {
		if on != nil { // it would stay with that node after the address has returned to this cluster
			on.Close()
		}
		return report{}, err
	}
	const most = 1 << 40 // far more than an id has room for, and far from an overflow
	r := report{faulty: (s.Nodes - 1) / 3, standing: standingOf(s), came: time.Now(), call: call, body: body}
	r.unready = text.Hide(r.unready, c.whole().token)
	r.byHeight, r.height = s.Rules >= 2 && s.IDTime == 0, min(s.Height, most)+min(s.Behind, most)
	r.cutOff = s.Rules >= 2 && cutOff(s)
	if s.IDTime > 0 {
		r.offset = time.UnixMilli(int64(min(s.IDTime, batch.FirstHeight))).Sub(now())
	} else if date, err := http.ParseTime(resp.Header.Get("Date")); err == nil {
		if offset := date.Sub(now()) - time.Duration(s.Skew*float64(time.Second)); offset > clockBehind || offset < -clockAhead {
			r.offset = offset
		}
	}
	return r, nil
}

// cutOff reports whether the log may have gone on without a node knowing, so that its height may have expired.
func cutOff(s Status) bool {
	links := 0
	for _, p := range s.Peers {
		if p.Up {
			links++
		}
	}
	return s.Faulty > 0 && links <= s.Faulty && links < len(s.Peers)
}

// failures returns the error of each node whose last report is one.
func (r *reports) failures() map[int]error {
	r.mu.Lock()
	defer r.mu.Unlock()
	failures := map[int]error{}
	for i, node := range r.nodes {
		if node.err != nil {
			failures[i] = node.err
		}
	}
	return failures
}

// forgetFailures makes the next id ask the nodes that have failed or were cut off, and wait for them.
func (r *reports) forgetFailures() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range r.nodes {
		if node := &r.nodes[i]; node.err != nil || node.cutOff {
			node.hung, node.came = false, time.Time{}
		}
	}
}

// stop ends the requests that are under way.
func (r *reports) stop() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, node := range r.nodes {
		if node.cancel != nil {
			node.cancel()
		}
	}
}

// weakQuorum returns how many nodes have to deny a value, so that a correct one is among them: f+1 of the cluster,
// which can have more nodes than the client knows. A client with one node trusts it.
func (c *Client) weakQuorum(ctx context.Context) int {
	if len(c.each) < 2 {
		return 1
	}
	c.birth(ctx) // asks all nodes
	f := quorumOf(c.nodes.urls).Faulty()
	late := time.After(patience(ctx, turnWait))
	for over := false; ; {
		changed := c.reports.changed.Next()
		// Those that have not answered yet matter only if their claims could change the result.
		if claims, open := c.reports.claims(); over || open <= f && claims[f-open] == claims[f] {
			return c.weakQuorumBy(claims)
		}
		select {
		case <-changed:
		case <-late:
			over = true
		case <-ctx.Done():
			return len(c.each) + 1
		}
	}
}

// weakQuorumBy is [Client.weakQuorum] by the result of [reports.claims].
func (c *Client) weakQuorumBy(claims []int) int {
	return 1 + max(c.nodes.liars(), claims[quorumOf(c.nodes.urls).Faulty()])
}

// claims returns the f of each node, the highest first, and how many have not had their time to say it.
func (r *reports) claims() (claims []int, open int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, node := range r.nodes {
		if node.cancel != nil && node.came.IsZero() {
			open++
		}
		claims = append(claims, node.faulty)
	}
	slices.SortFunc(claims, func(a, b int) int { return cmp.Compare(b, a) })
	return claims, open
}
