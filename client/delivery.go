package client

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"abad/api"
	"abad/batch"
)

// refusalWait is how long a value that a node has refused waits for other nodes that do not answer, and how long
// for a node that has not reached the height in its id.
const refusalWait = 5 * time.Second

// delivery takes values to one node after the other, under the same ids, until each has an answer. A faulty node
// can refuse a value and put it into the log all the same, so no refusal ends that while another node may take it.
type delivery struct {
	*Client
	parcels []parcel
	ownIDs  bool // the client has made the ids, so no other value has a right to them
	began   time.Time
	alive   time.Time     // when a node last said that it is busy, or is working on the values
	spent   map[int]error // the nodes whose quotas will not recover soon, in this round
	last    error         // of the last request, if that has failed as a whole
}

// parcel is a value on its way.
type parcel struct {
	batch.Value
	answer Answer
	done   bool
	sent   bool    // a request may have reached a node
	err    error   // the last one
	heard  []reply // by node; nil until one has failed
}

// reply is what a node has said about a value, other than a receipt.
type reply struct {
	refusal error // nil: it may still take the value
	holds   bool  // it may have taken the value
	unasked bool  // it was not offered the value, see [errHeldBack]
	denies  bool  // the id has expired there, and its log does not have the value
}

func (r reply) outsider() bool {
	return codeOf(r.refusal) == api.CodeReadOnly || errors.Is(r.refusal, ErrOtherLog)
}

// deliver returns an answer for each value. whole is not nil if they all have that error.
func (c *Client) deliver(ctx context.Context, values []batch.Value, ownIDs bool) (answers []Answer, whole error) {
	c.recheckToken(ctx)
	d := delivery{Client: c, parcels: make([]parcel, len(values)), ownIDs: ownIDs || c.insists, began: time.Now()}
	d.alive = d.began
	for i, v := range values {
		d.parcels[i].Value = v
	}
	ended := d.run(ctx)
	alike := d.last != nil
	answers = make([]Answer, len(values))
	for i := range d.parcels {
		p := &d.parcels[i]
		if !p.done {
			p.giveUp(ended)
		}
		answers[i], alike = p.answer, alike && p.answer.Err != nil && errors.Is(p.err, d.last)
	}
	if alike {
		whole = answers[max(0, slices.IndexFunc(answers, func(a Answer) bool { return isUnsettled(a.Err) }))].Err
	}
	return answers, whole
}

// run asks all nodes in each round, and pauses in between. It returns the cause if ctx has ended.
func (d *delivery) run(ctx context.Context) error {
	r, wait := newRetry(0), d.waitPerNode(ctx)
	var pause time.Duration
	hope := false // in this round, a node has failed for a reason that may pass soon
	round := job{need: writing, retried: true, ask: func(at context.Context, node *Client) error {
		asked := time.Now()
		if r.attempts = d.attempts * d.choices(); len(d.each) == 1 {
			wait = d.waitPerNode(ctx)
		}
		err := d.ask(ctx, at, node, wait)
		switch {
		case !slices.ContainsFunc(d.parcels, func(p parcel) bool { return !p.done }):
			return nil
		case outlasts(err):
			if d.spent == nil {
				d.spent = map[int]error{}
			}
			d.spent[node.index] = err
		case errors.Is(err, errPending):
			r.reset()
			hope = true
			pause, d.alive = min(pause, max(0, quickPending-time.Since(asked))), time.Now()
		case passing(err):
			next, again := r.again(err)
			if hope = true; !again {
				return errEnough
			}
			if pause = min(pause, next); hasStatus(err, http.StatusTooManyRequests) {
				d.alive = time.Now()
			}
		default:
			pause = min(pause, r.backoff.Next())
		}
		return cmp.Or(err, errPending)
	}}
	round.skip = func(node *Client) bool { return len(d.dueAt(node.index)) == 0 }
	round.barred = func(node *Client, why error) {
		for _, p := range d.openAt(node.index) {
			p.note(node.index, len(d.each), unsent{why})
		}
		d.last, pause = why, min(pause, r.backoff.Next())
	}
	for round.begun = new(d.reports.recent()); ; round.begun = nil { // the id may just have taken the statuses
		pause, hope, d.spent = maxRetryAfter, false, nil
		err := d.tour(ctx, round)
		switch {
		case !slices.ContainsFunc(d.parcels, func(p parcel) bool { return !p.done }):
			return nil
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case len(d.spent) > 0 && (!hope || time.Since(d.alive) >= refusalWait || errors.Is(err, errEnough)):
			d.refuseForQuotas()
		}
		if errors.Is(err, errEnough) || d.conclude() {
			return nil
		}
		if ended := sleepJittered(ctx, pause); ended != nil {
			return ended
		}
	}
}

// refuseForQuotas ends the values that are left, rather than wait for hours. Those that were held back get their turn first.
func (d *delivery) refuseForQuotas() {
	for node, err := range d.spent {
		for _, p := range d.openAt(node) {
			p.heard[node].refusal = err
		}
	}
	for i := range d.parcels {
		if p := &d.parcels[i]; !p.done && !p.heldBack() {
			p.refuse(d.believed(p))
		}
	}
}

// openAt returns the values that a node may still take.
func (d *delivery) openAt(node int) (open []*parcel) {
	for i := range d.parcels {
		if p := &d.parcels[i]; !p.done && !p.refusedAt(node) {
			open = append(open, p)
		}
	}
	return open
}

// dueAt returns those of them that overtake no value which this node has refused, and another may still take.
func (d *delivery) dueAt(node int) (due []*parcel) {
	for i := range d.parcels {
		switch p := &d.parcels[i]; {
		case p.done:
		case p.refusedAt(node):
			return due
		default:
			due = append(due, p)
		}
	}
	return due
}

func (p *parcel) heldBack() bool { return p.count(func(r reply) bool { return r.unasked }) > 0 }

func (p *parcel) refusedAt(node int) bool {
	return p.heard != nil && p.heard[node].refusal != nil && !ahead(p.ID, p.heard[node].refusal)
}

// ahead reports whether a node has refused an id because of a height that it may reach in a moment.
func ahead(id batch.ValueID, err error) bool {
	_, ok := id.Height()
	return ok && hasStatus(err, http.StatusTooEarly)
}

// ask sends a node the values that it may still take, within the context at, and records what it says. The error is that of the
// last value without an answer.
func (d *delivery) ask(ctx, at context.Context, to *Client, wait time.Duration) (err error) {
	node := to.index
	open := d.dueAt(node)
	values := make([]batch.Value, len(open))
	for i, p := range open {
		values[i] = p.Value
	}
	answers, failed := d.offer(at, to, values, wait)
	d.last = failed
	placed := -1 // the last value with a receipt
	for i, a := range answers {
		if a.Err == nil {
			open[i].answer, open[i].done, placed = a, true, i
		}
	}
	var looking context.Context // one limit for all values, so that a faulty node cannot keep them from the others
	for i, p := range open {
		if p.done {
			continue
		}
		why := answers[i].Err
		p.note(node, len(d.each), why)
		if looking == nil && (expired(why) || hasStatus(why, http.StatusConflict)) {
			var cancel context.CancelFunc
			looking, cancel = context.WithTimeout(ctx, d.waitPerNode(ctx))
			defer cancel()
		}
		switch {
		case expired(why): // a correct node says that only if no other can take the value, so the order is safe
			d.lookUp(ctx, looking, to, p)
		case i < placed: // at another node it would come after its successors
			p.refuse(d.believed(p))
		case hasStatus(why, http.StatusConflict) && !d.ownIDs:
			d.checkConflict(looking, node, p)
		}
		if !p.done && !errors.Is(why, errHeldBack) {
			err = why
		}
	}
	return err
}

// expired reports whether a node has refused a value because its id is too old.
func expired(err error) bool { return hasStatus(err, http.StatusGone) }

// note records the error of a request to one of so many nodes.
func (p *parcel) note(node, nodes int, err error) {
	if p.heard == nil {
		p.heard = make([]reply, nodes)
	}
	r := &p.heard[node]
	p.err, p.sent, r.refusal = err, p.sent || !neverSent(err), nil
	r.unasked = errors.Is(err, errHeldBack)
	refused, ok := errors.AsType[*Error](err)
	if !neverSent(err) && (!ok || refused.mayHold()) {
		r.holds = true
	}
	if ok && !refused.Passing() || errors.Is(err, ErrProtocol) {
		r.refusal = err
	}
}

// lookUp finds out whether the log has a value whose id has expired at a node. Only that node's 404 counts: another
// one may lack the value's block.
func (d *delivery) lookUp(ctx, looking context.Context, node *Client, p *parcel) {
	receipt, err := node.locate(looking, p.Value)
	if err == nil {
		p.answer, p.done = Answer{ID: p.ID, Receipt: receipt, Came: time.Now()}, true
		return
	}
	p.heard[node.index].denies = errors.Is(err, errNotInLog)
	if denials := p.count(func(r reply) bool { return r.denies }); denials > d.nodes.liars() && denials >= d.weakQuorum(ctx) {
		told, _ := errors.AsType[*Error](p.err)
		p.refuse(&Error{Status: told.Status, Code: told.Code, Message: told.Message, Hint: neverInLog}) // the node's hint says to find that out
	}
}

const neverInLog = "the value is not in the log and will never be accepted under this id: submit it under a new id"

// checkConflict ends a submission whose id the caller has used before. Only the node that took the other value
// refuses this one, so the rest are asked what their logs have.
func (d *delivery) checkConflict(ctx context.Context, refuser int, p *parcel) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	others, v := make(chan error, len(d.each)), p.Value
	for node, c := range d.each {
		if node != refuser {
			go func() {
				_, err := c.locate(ctx, v)
				others <- err
			}()
		}
	}
	for left, agreed := len(d.each)-1, 1; left > 0; left-- {
		if errors.Is(<-others, errOtherValue) {
			if agreed++; agreed > d.nodes.liars() {
				p.refuse(&Unsettled{ID: p.ID, Err: p.err}) // the node that has refused it has seen it
				return
			}
		}
	}
}

var (
	errNotInLog   = errors.New("the log has no value with this id")
	errOtherValue = errors.New("the log has another value with this id")
)

// locate asks the client's only node where a value is.
func (c *Client) locate(ctx context.Context, v batch.Value) (Receipt, error) {
	var at api.Value
	err := c.get(ctx, "/v1/values/"+v.ID.String(), bounds{maxReceipt, maxReceipt}, &at)
	switch {
	case isDenial(err):
		return Receipt{}, errNotInLog
	case err != nil:
		return Receipt{}, err
	case at.State != api.Decided:
		return Receipt{}, errPending
	}
	page, err := c.Page(ctx, Position{Block: at.Block, Index: at.Index}, 1)
	switch {
	case err != nil:
		return Receipt{}, err
	case len(page.Values) != 1 || !bytes.Equal(page.Values[0].Value, v.Payload):
		return Receipt{}, errOtherValue
	}
	return Receipt{Block: at.Block, Index: at.Index, ID: v.ID, Sealed: promised(page.Values[0].Sealed)}, nil
}

// promised returns what the receipt of an entry has said.
func promised(s api.Sealed) api.Sealed {
	switch s {
	case api.SealedPending, api.SealedLost, api.SealedGarbled:
		return api.SealedOpen
	}
	return s
}

// conclude ends the values that nearly all nodes have refused, or some while the others are silent. It reports
// whether all values are done.
func (d *delivery) conclude() bool {
	all, late := true, time.Since(d.alive) >= refusalWait
	for i := range d.parcels {
		p := &d.parcels[i]
		if p.done {
			continue
		}
		if p.heldBack() {
			all = false
			continue
		}
		refusals := p.count(func(r reply) bool { return r.refusal != nil })
		if time.Since(d.began) < refusalWait {
			refusals -= p.count(func(r reply) bool { return ahead(p.ID, r.refusal) })
		}
		// An address that is no member of the cluster does not speak for those that are.
		if outsiders := p.count(reply.outsider); outsiders < len(d.each) {
			refusals -= outsiders
		}
		if refusals >= d.nodes.most() || refusals > 0 && late || len(d.each) == p.count(func(r reply) bool { return r.refusal != nil && !ahead(p.ID, r.refusal) }) {
			p.refuse(d.believed(p))
		}
		all = all && p.done
	}
	return all
}

// believed returns the refusal that most nodes agree on: as it is if the value will not be in the log, or else in an
// [*Unsettled].
func (d *delivery) believed(p *parcel) error {
	err, voices := p.err, 0
	members := p.count(func(r reply) bool { return r.refusal != nil && !r.outsider() })
	for _, r := range p.heard {
		if members > 0 && r.outsider() {
			continue
		}
		if alike := p.count(func(other reply) bool { return other.refusal != nil && statusOf(other.refusal) == statusOf(r.refusal) }); r.refusal != nil && alike > voices {
			err, voices = r.refusal, alike
		}
	}
	switch {
	case !p.sent, voices > 0 && (len(p.Payload) == 0 || len(p.Payload) > batch.MaxPayload): // no block has such a value
		return err
	case len(d.each) > 1: // a faulty node can refuse it like all others, and log it
		return &Unsettled{ID: p.ID, Err: err}
	case expired(err), voices == 0, p.heard[0].holds:
		return &Unsettled{ID: p.ID, Err: err}
	}
	return err
}

func (p *parcel) count(is func(reply) bool) (n int) {
	for _, r := range p.heard {
		if is(r) {
			n++
		}
	}
	return n
}

func (p *parcel) refuse(err error) {
	if kept, ok := err.(unsent); ok {
		err = kept.error // callers may assert its type
	}
	p.answer, p.done = Answer{ID: p.ID, Err: err, Came: time.Now()}, true
}

// giveUp ends a value when ctx has ended for this cause, or with nil when the attempts are used up.
func (p *parcel) giveUp(cause error) {
	err := p.err
	if i := slices.IndexFunc(p.heard, func(r reply) bool { return r.refusal != nil }); i >= 0 {
		err = p.heard[i].refusal // says more than that another node is down
	}
	if err == nil { // no node was asked
		err = cause
	} else if cause != nil && !errors.Is(err, cause) {
		err = fmt.Errorf("%w; last error: %w", cause, err)
	}
	if p.sent {
		err = &Unsettled{ID: p.ID, Err: err}
	}
	p.refuse(err)
}
