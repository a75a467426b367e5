package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"abad/api"
)

// nodes has the addresses that the client can use. All nodes have the same log and recognize a value by its id, so any of
// them can take submissions and serve the log.
type nodes struct {
	urls   []string
	at     atomic.Uint32 // where the next tour begins
	proven atomic.Uint32 // 1 + the node that was found fit and has done its jobs since; 0: none
}

// own returns the node for requests that concern a single node.
func (n *nodes) own() string { return n.urls[0] }

// liars returns how many of these nodes can be faulty. A client with one node trusts it.
func (n *nodes) liars() int { return min(len(n.urls)-1, max(1, quorumOf(n.urls).Faulty())) }

// most returns how many nodes the client can wait for, but at least one that is correct.
func (n *nodes) most() int { return max(len(n.urls)-n.liars(), n.liars()+1) }

// leave makes the next tour begin after this node. If several goroutines see it fail, only one of them has an effect.
func (n *nodes) leave(node int) {
	n.proven.CompareAndSwap(uint32(node+1), 0)
	n.at.CompareAndSwap(uint32(node), uint32((node+1)%len(n.urls)))
}

// need is what a job needs of a node.
type need int

const (
	latest  need = iota // the end of the log, or what else changes: the node must be up to date
	lasting             // what never changes once it is there: only a 404 can be stale
	itself              // the status, which says how far it can be trusted
	news                // what is yet to come: the node must stay up to date
	writing             // a member that can decide
)

// mayBeStale reports whether a node's answer may be out of date. doubt is why the node is not fit, and err is its answer.
func mayBeStale(needs need, doubt, err error) bool {
	if err != nil {
		return doubt != nil && needs != writing && isDenial(err)
	}
	return needs == latest && doubt != nil || needs == itself && doubt == errUnconfirmed
}

// job is work that any node can do.
type job struct {
	need need
	ask  func(ctx context.Context, node *Client) error // errEnough ends the tour

	begun   *uint64                                       // at the first stop, statuses count from this [reports.mark] on; nil: from the start of the tour
	home    bool                                          // begin at [Config].URL, whose own view is the best answer
	retried bool                                          // the caller starts another tour after an error that may pass
	hasty   bool                                          // there are other nodes, so no address of this name is worth a long wait
	denied  func(error) bool                              // counts a 404, and reports whether there are enough; nil: one is
	final   func() bool                                   // reports whether the answer is good even from a node that is behind
	skip    func(node *Client) bool                       // reports whether there is nothing to ask it
	barred  func(node *Client, why error)                 // learns of a node that must not be asked
	stuck   func(ctx context.Context, node *Client) error // for [Client.watch]: why a healthy node's answer is overdue
}

// errEnough means that a job needs no further node.
var errEnough = errors.New("enough")

// tour is how the client uses several addresses. It takes a job to one node after the other until it is done: first to those
// that are fit for it, then to the rest, and last it waits for one that was slow. Each move is a [Notice].
func (c *Client) tour(ctx context.Context, j job) error {
	if c.of != nil { // this is a stop of a tour
		return c.spread(ctx, j)
	}
	start := c.reports.mark()
	t := trip{Client: c, job: j, since: start, failures: make([]error, len(c.each)), slow: -1}
	if j.begun != nil {
		t.since = *j.begun
	}
	if len(c.each) == 1 { // a status can only lead to a warning
		t.since = c.reports.recent()
	}
	if !j.home {
		t.first = int(c.nodes.at.Load())
	}
	for step := range c.each {
		t.stops = append(t.stops, stop{node: (t.first + step) % len(c.each)})
	}
	for len(t.stops) > 0 {
		s := t.stops[0]
		t.stops = t.stops[1:]
		if done, err := t.visit(ctx, s); done {
			return err
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		t.since = max(t.since, start) // whatever has happened to that node may have happened to others
		if len(t.stops) == 0 && t.slow >= 0 && !s.patient && !j.hasty {
			t.stops = append(t.stops, stop{node: t.slow, second: true, patient: true})
		}
	}
	return t.verdict()
}

// read is a tour with a result.
func read[T any](ctx context.Context, c *Client, j job, ask func(context.Context, *Client) (T, error)) (document T, err error) {
	j.ask = func(ctx context.Context, node *Client) (err error) {
		document, err = ask(ctx, node)
		return err
	}
	j.final = func() bool { return final(document) }
	if err := c.tour(ctx, j); err != nil {
		return *new(T), err
	}
	return document, nil
}

// final reports whether a document will never change, or is openly the view of one node.
func final(document any) bool {
	switch d := document.(type) {
	case Page:
		return !d.End()
	case api.TopicPage:
		return !d.End()
	case Decision:
		return d.Proof != nil
	case Agreement:
		return d.State == "agreed"
	case Attestation:
		return d.State == "attested"
	case Status, Members:
		return true
	}
	return false
}

// getting asks a node for the document at a path.
func getting[T any](path string, most bounds) func(context.Context, *Client) (T, error) {
	return func(ctx context.Context, node *Client) (document T, err error) {
		err = node.get(ctx, path, most, &document)
		return document, err
	}
}

// trip is a tour under way.
type trip struct {
	*Client
	job
	first    int
	stops    []stop
	since    uint64  // statuses count if they came after this, see [reports.mark]
	failures []error // by node
	untold   []int   // nodes whose failure was in no notice yet
	slow     int     // the first node that was fit and did not answer in time, or -1
}

type stop struct {
	node    int
	second  bool // no node that is fit has done the job
	patient bool // nobody else is left
}

// visit takes the job to one node.
func (t *trip) visit(ctx context.Context, s stop) (done bool, err error) {
	node, alone := t.each[s.node], len(t.each) == 1
	if t.skip != nil && t.skip(node) {
		return false, nil
	}
	if t.isGroup && s.second && useless(t.failures[s.node]) && slices.ContainsFunc(t.failures, func(err error) bool { return err != nil && !useless(err) }) {
		return false, nil
	}
	var doubt error
	if t.need != lasting && t.need != writing || t.nodes.proven.Load() != uint32(s.node+1) {
		doubt = t.vet(ctx, s.node, t.since, t.need)
	}
	switch {
	case ctx.Err() != nil:
		return true, context.Cause(ctx)
	case doubt == nil, alone:
	case errors.Is(doubt, ErrOtherLog):
		if t.barred != nil {
			t.barred(node, doubt)
		}
		fallthrough
	case isBehind(doubt) && t.need != itself, neverSent(doubt) && t.need != writing:
		t.fail(s.node, doubt)
		return false, nil
	case !s.second:
		t.fail(s.node, doubt)
		at := len(t.stops)
		for isUnready(doubt) && at > 0 && t.stops[at-1].second && !isUnready(t.failures[t.stops[at-1].node]) {
			at-- // it answers, at least
		}
		t.stops = slices.Insert(t.stops, at, stop{node: s.node, second: true})
		return false, nil
	}
	t.tell(s.node)
	began := time.Now()
	err = t.attend(ctx, s)
	denied := t.need != writing && isDenial(err)
	if denied && t.need == lasting {
		if doubt = t.vet(ctx, s.node, t.since, latest); doubt == nil && !alone {
			err = t.attend(ctx, s) // it may have caught up since
			denied = isDenial(err)
		}
	}
	if time.Since(began) > reportAge {
		t.since = t.reports.mark()
	}
	stale := mayBeStale(t.need, doubt, err)
	switch {
	case stale && !alone && (err != nil || t.notices.to == nil && (t.final == nil || !t.final())): // nobody would know
		t.fail(s.node, doubt)
		return false, nil
	case stale && (!alone || isUnready(doubt)):
		t.notify(Notice{URL: node.URL(), Err: doubt, Stale: true})
	}
	switch {
	case err == nil, errors.Is(err, errEnough):
		if s.node != t.first {
			t.nodes.at.Store(uint32(s.node))
		}
		if doubt == nil && err == nil {
			t.nodes.proven.Store(uint32(s.node + 1))
		}
		return true, err
	case ctx.Err() != nil:
		return true, err
	case denied:
		t.failures[s.node] = err
		return t.denied == nil || t.denied(err), err
	case errors.As(err, new(stalled)) && doubt == nil && t.slow < 0 && !alone && t.need != news && t.need != writing:
		t.slow = s.node
	}
	t.fail(s.node, err)
	return false, nil
}

// attend asks a node, and gives up when it hangs or falls out.
func (t *trip) attend(ctx context.Context, s stop) error {
	node, j := t.each[s.node], t.job
	j.hasty = len(t.each) > 1 && !s.patient
	if t.need == news || t.need == writing {
		watched := t.job
		if node.name.lookUp(ctx) != nil {
			watched.stuck = nil // the group looks at the address that has the job
		}
		ctx, stop := t.watch(ctx, s.node, watched)
		defer stop()
		return node.spread(ctx, j)
	}
	if given, _ := ctx.Value(stallKey{}).(stall); j.hasty && !given.idle {
		ctx = withStall(ctx, patience(ctx, turnWait))
	}
	return node.spread(ctx, j)
}

func (t *trip) fail(node int, err error) {
	t.nodes.leave(node)
	t.failures[node] = err
	if !slices.Contains(t.untold, node) {
		t.untold = append(t.untold, node)
	}
}

// tell says why the job has come to this node.
func (t *trip) tell(next int) {
	for _, node := range t.untold {
		if node != next {
			t.notify(Notice{URL: t.nodes.urls[node], Err: t.failures[node], Next: t.nodes.urls[next]})
		}
	}
	t.untold = t.untold[:0]
}

// verdict returns the error of a job that no node has done. One that may pass comes first, unless so many nodes refuse that
// the others would too.
func (t *trip) verdict() error {
	var passes, lacks, refusals []error
	gone := 0
	for step := range t.failures {
		switch err := t.failures[(t.first+step)%len(t.failures)]; {
		case err == nil:
		case passing(err), errors.Is(err, errPending):
			passes = append(passes, err)
		case cannot(err), expired(err):
			if lacks = append(lacks, err); expired(err) {
				gone++
			}
		default:
			refusals = append(refusals, err)
		}
	}
	// That a node is behind only matters because of what is wrong with the one that is not.
	if len(lacks)+len(refusals) > 0 {
		passes = slices.DeleteFunc(passes, isBehind)
	}
	if t.isGroup && slices.ContainsFunc(t.failures, func(err error) bool { return err != nil && !notListening(err) }) {
		passes = slices.DeleteFunc(passes, notListening)
	}
	var verdict error
	for _, errs := range [][]error{lacks, refusals, passes} {
		if len(errs) > 0 && (verdict == nil || len(refusals)+gone < t.nodes.most() || !passing(errs[0])) {
			verdict = commonest(errs)
		}
	}
	again := t.retried && passing(verdict)
	for _, node := range t.untold {
		if err := t.failures[node]; err != nil && (again || err != verdict) {
			t.notify(Notice{URL: t.nodes.urls[node], Err: err, Waiting: again})
		}
	}
	return verdict
}

// commonest returns an error with the status that most nodes have given. Among equals, one that the user can mend comes first.
func commonest(failures []error) error {
	counts := map[int]int{}
	for _, err := range failures {
		counts[statusOf(err)]++
	}
	weight := func(err error) int {
		if untrusted(err) || outlasts(err) {
			return 2*counts[statusOf(err)] + 1
		}
		return 2 * counts[statusOf(err)]
	}
	return slices.MaxFunc(failures, func(a, b error) int { return cmp.Compare(weight(a), weight(b)) })
}

// find asks one node after the other for a value until one shows it. The error has status 404 only if f+1 nodes say so that
// are up to date.
func find[T any](ctx context.Context, c *Client, ask func(context.Context, *Client) (T, error)) (T, error) {
	var denial error
	denials := 0
	document, err := read(ctx, c, job{need: lasting, denied: func(err error) bool {
		denial, denials = err, denials+1
		return denials >= c.nodes.most() && denials >= c.weakQuorum(ctx)
	}}, ask)
	if err == nil || denials == 0 || ctx.Err() != nil {
		return document, err
	}
	needed := c.weakQuorum(ctx)
	if denials >= needed {
		return document, denial
	}
	return document, &Error{
		Status: http.StatusServiceUnavailable, Code: api.CodeUnsure,
		Message: fmt.Sprintf("the value may be in the log: %d nodes must confirm its absence, but only %d did", needed, denials),
		Hint:    "retry later, or list more nodes of the cluster",
	}
}
