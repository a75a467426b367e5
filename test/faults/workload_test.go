package faults

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/ledger"
	"abad/proof"
)

// target is what a client talks to: one process, or all members.
type target struct {
	name         string
	plain, fresh *client.Client
	key          *coin.PublicKey // with which they check proofs
	store        string          // see [request]; it has the lock of the history
	faulty       atomic.Bool     // nothing is promised about its answers
}

// targets are the addresses that clients know at some time.
type targets struct {
	all     *target
	members []*target
	readers []*target // the members and the follower
	liars   []*target
}

// workload is all kinds of clients. They begin an operation at a steady pace, and tell the history what they hear.
type workload struct {
	h        *history
	targets  atomic.Pointer[targets]
	guest    atomic.Pointer[target] // has a member token, which may be revoked; nil: there are none
	wanted   atomic.Uint64          // see [workload.hurry]
	slow     atomic.Bool            // the clients leave out most operations
	oldRules atomic.Bool            // some members may still have rules 1
	upgrade  atomic.Bool            // it is under way

	// These have the lock of the history.
	values    []*value
	early     int                     // how many more values rules 1 can remember until their time has come
	names     int                     // of votes, and of agreements
	questions []question              // all that have been asked
	decisions map[string]api.Decision // by node and certificate
	samples   []sample
	writers
}

func newWorkload(h *history, cluster bft.Hash) *workload {
	return &workload{h: h, decisions: map[string]api.Decision{}, writers: writers{cluster: cluster, known: map[string]api.Topic{}}}
}

// sample is an operation, for the timeline.
type sample struct {
	kind       string
	call, took time.Duration
	answered   bool
}

type operation struct {
	kind   string
	weight int
	do     func(w *workload, ctx context.Context, r *rand.Rand) error
}

// clients begin operations at one pace.
type clients struct {
	stream     uint64        // of their random numbers
	slower     time.Duration // times the pace of the plan
	most       int           // operations under way
	operations []operation
	votes      bool // more often during the upgrade
}

const (
	submitKind = "submit"
	// An operation without an answer keeps its place for a while, or clients that give up would flood a slow cluster.
	afterFailure = time.Second
)

var logClients = clients{stream: 1 << 32, slower: 1, most: 40, operations: operations, votes: true}

var operations = []operation{
	{submitKind, 24, (*workload).submit},
	{"submit with an id", 16, (*workload).submitWithID},
	{"submit again", 12, (*workload).submitAgain},
	{"submit without waiting", 6, (*workload).submitWithoutWaiting},
	{"replay", 3, (*workload).replay},
	{"submit in order", 2, (*workload).submitInOrder},
	{"submit sealed", 3, (*workload).submitSealed},
	{"read", 8, func(w *workload, ctx context.Context, r *rand.Rand) error { return w.read(ctx, r, false) }},
	{"fresh read", 8, func(w *workload, ctx context.Context, r *rand.Rand) error { return w.read(ctx, r, true) }},
	{"status", 8, (*workload).status},
	{"header", 4, (*workload).header},
	{"fresh lookup", 4, (*workload).lookUp},
	{"proof", 2, (*workload).prove},
	{"beacon", 1, (*workload).beacon},
	voting,
	{"agree", 1, (*workload).agree},
}

var voting = operation{"vote", 1, (*workload).vote}

// errIdle says that an operation had nothing to ask.
var errIdle = errors.New("nothing to do")

// run goes on until ctx ends, and waits for the last answers.
func (w *workload) run(ctx context.Context, p plan, c clients) {
	var weighted []operation
	for _, o := range c.operations {
		if slices.Contains(p.Load, o.kind) {
			weighted = append(weighted, slices.Repeat([]operation{o}, o.weight)...)
		}
	}
	if len(weighted) == 0 {
		return
	}
	var running sync.WaitGroup
	defer running.Wait()
	tick, places := time.NewTicker(c.slower*p.Pace), make(chan struct{}, c.most)
	defer tick.Stop()
	for count := uint64(0); ctx.Err() == nil; count++ {
		if <-tick.C; w.slow.Load() && count%8 > 0 {
			continue
		}
		places <- struct{}{}
		running.Go(func() {
			defer func() { <-places }()
			r := rand.New(rand.NewPCG(p.Seed, c.stream+count))
			o, call := oneOf(r, weighted...), w.h.now()
			if c.votes && w.upgrade.Load() && r.IntN(4) == 0 { // so that the era ends in the middle of some votes
				o = voting
			}
			within, cancel := context.WithTimeout(ctx, oneOf(r, 20*time.Millisecond, time.Second, 2*time.Second, 3*time.Second, 8*time.Second))
			defer cancel()
			err := o.do(w, within, r)
			if err == errIdle {
				return
			}
			took := w.h.now() - call
			if w.h.locked(func() { w.samples = append(w.samples, sample{o.kind, call, took, err == nil}) }); err != nil {
				pace.Sleep(ctx, afterFailure-took)
			}
		})
	}
}

// hurry submits value after value while the log is shorter than wanted, until ctx ends.
func (w *workload) hurry(ctx context.Context, seed uint64) {
	r := rand.New(rand.NewPCG(seed, 3<<32))
	for to := w.writer(r); pace.Sleep(ctx, short/10) == nil; {
		var end uint64
		if w.h.locked(func() { end = w.h.end.end.Block }); end >= w.wanted.Load() {
			continue
		}
		soon, cancel := context.WithTimeout(ctx, 4*short)
		if to.faulty.Load() || w.sendNew(soon, to, w.newValue(r)) != nil {
			to = oneOf(r, w.targets.Load().members...)
		}
		cancel()
	}
}

// ask makes a request, and gives the answer to the history unless the target is faulty. ask returns what does that.
func (w *workload) ask(to *target, ask func() (record func(request), err error)) error {
	var r request
	w.h.locked(func() { r = w.h.begin(to.name, to.store) })
	record, err := ask()
	if to.faulty.Load() {
		return err
	}
	w.h.locked(func() {
		if to.store != r.store { // either store may have answered
			r.store, r.own = "", sighting{}
		}
		// The client of all members passes on what a liar has said, if no other answers.
		if to.name != everybody && (errors.Is(err, proof.ErrInvalid) || errors.Is(err, client.ErrProtocol)) {
			w.h.violate("integrity", "%s answers: %v", to.name, err)
		}
		record(r)
	})
	return err
}

const everybody = "the client of all members"

func (w *workload) writer(r *rand.Rand) *target {
	t := w.targets.Load()
	return oneOf(r, w.anyMember(r), oneOf(r, t.members...), oneOf(r, t.members...))
}

// anyMember returns a client that has the addresses of all members, or one with a member token.
func (w *workload) anyMember(r *rand.Rand) *target {
	if guest := w.guest.Load(); guest != nil && r.IntN(3) > 0 {
		return guest
	}
	return w.targets.Load().all
}

func (w *workload) reader(r *rand.Rand) *target { return oneOf(r, w.targets.Load().readers...) }

// checker returns a target for reads that several nodes confirm, or that have a proof.
func (w *workload) checker(r *rand.Rand) *target {
	return oneOf(r, w.targets.Load().all, w.reader(r), w.reader(r))
}

func (w *workload) newValue(r *rand.Rand) (v *value) {
	padding := make([]byte, r.IntN(20))
	if r.IntN(20) == 0 { // the store keeps these in other files
		padding = make([]byte, oneOf(r, 2000, 20_000, 100_000))
	}
	for i := range padding {
		padding[i] = byte(r.Uint32())
	}
	w.h.locked(func() { v = w.h.newValue(padding); w.values = append(w.values, v) })
	return v
}

// oldValue returns a value and its id, more often a recent one. It is nil if the id is not known.
func (w *workload) oldValue(r *rand.Rand) (v *value, id batch.ValueID, logged bool) {
	w.h.locked(func() {
		if count := len(w.values); count > 0 {
			v = w.values[count-1-r.IntN(min(count, oneOf(r, 30, 300, count)))]
			id, logged = v.id, w.h.logged(v)
		}
	})
	if id == (batch.ValueID{}) {
		return nil, id, false
	}
	return v, id, logged
}

// send submits values by some method of the client.
func (w *workload) send(to *target, values []*value, submit func() []client.Answer) error {
	var answers []client.Answer
	err := w.ask(to, func() (func(request), error) {
		answers = submit()
		return func(r request) {
			for i, a := range answers {
				w.h.submitted(r, values[i], a.Receipt, a.Err)
			}
		}, answers[0].Err
	})
	if to.faulty.Load() {
		w.h.locked(func() {
			for _, v := range values {
				v.possible = true
			}
		})
	}
	return err
}

func (w *workload) sendNew(ctx context.Context, to *target, values ...*value) error {
	var texts [][]byte
	for _, v := range values {
		texts = append(texts, v.text)
	}
	return w.send(to, values, func() []client.Answer {
		answers := to.plain.SubmitAll(ctx, texts)
		w.h.locked(func() {
			for i, a := range answers {
				if !to.faulty.Load() { // a liar's height may be no birth at all
					values[i].id = a.ID
				}
			}
		})
		return answers
	})
}

func (w *workload) sendAs(ctx context.Context, to *target, v *value, id batch.ValueID) error {
	return w.send(to, []*value{v}, func() []client.Answer {
		receipt, err := to.plain.SubmitID(ctx, id, v.text)
		return []client.Answer{{Receipt: receipt, Err: err}}
	})
}

func (w *workload) submit(ctx context.Context, r *rand.Rand) error {
	return w.sendNew(ctx, w.anyMember(r), w.newValue(r))
}

// submitWithID makes the id from a clock that may be wrong, and half the time sends the value to two nodes at once.
func (w *workload) submitWithID(ctx context.Context, r *rand.Rand) error {
	v, ahead := w.newValue(r), oneOf(r, 0, between(r, -6*time.Second, 0), between(r, -6*time.Second, 3*time.Second), time.Hour)
	w.h.locked(func() {
		if ahead == time.Hour && w.oldRules.Load() {
			if w.early--; w.early < 0 {
				ahead = between(r, -6*time.Second, 0)
			}
		}
		v.id = bornIn(ahead)
	})
	var both sync.WaitGroup
	defer both.Wait()
	if other := w.writer(r); r.IntN(2) == 0 {
		both.Go(func() { w.sendAs(ctx, other, v, v.id) })
	}
	return w.sendAs(ctx, w.writer(r), v, v.id)
}

// submitWithoutWaiting leaves a value to one node. It is not among the old values, so only that node can get it into the log.
func (w *workload) submitWithoutWaiting(ctx context.Context, r *rand.Rand) error {
	a := &acceptance{by: oneOf(r, w.targets.Load().members...)}
	if a.by.faulty.Load() {
		return errIdle
	}
	id := a.by.plain.NewID()
	if ledger.TimeOf(id.Birth()) > uint64(time.Now().UnixMilli()) { // from wrong clocks. The node would hold the value for up to two days
		id = bornIn(0)
	}
	timeless := r.IntN(3) == 0
	if timeless {
		id = must(batch.ParseID(fmt.Sprint("name-", r.Uint64())))
	}
	w.h.locked(func() { a.value = w.h.newValue(nil); a.id, a.possible, a.timeless = id, true, timeless })
	err := w.ask(a.by, func() (func(request), error) {
		return unless(postWithoutWaiting(ctx, a.by.plain.URL(), a.value), func(r request) {
			if a.store = r.store; a.store != "" {
				w.h.accepted = append(w.h.accepted, a)
			}
		})
	})
	if err == nil && !timeless {
		w.probe(ctx, a)
	}
	return err
}

// postWithoutWaiting returns nil for a 202, which package client does not pass on.
func postWithoutWaiting(ctx context.Context, url string, v *value) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url+"/v1/values?wait=false", bytes.NewReader(v.text))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/octet-stream")
	req.Header.Set("Authorization", "Bearer "+string(operatorToken))
	req.Header.Set(api.IDHeader, v.id.String())
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if body, _ := io.ReadAll(resp.Body); resp.StatusCode != http.StatusAccepted {
		return fmt.Errorf("%s: %s", resp.Status, body)
	}
	return nil
}

// probe adds one to [acceptance.probes]. It returns nil if that is in the log or has expired.
func (w *workload) probe(ctx context.Context, a *acceptance) error {
	var v *value
	w.h.locked(func() { v = w.h.newValue(nil); a.probes = append(a.probes, v) })
	err := w.sendAs(ctx, a.by, v, batch.NewID(a.id.Birth(), randomID()))
	if refusal, is := errors.AsType[*client.Error](err); is && refusal.Status == http.StatusGone {
		w.h.locked(func() { a.expired = true })
		return nil
	}
	return err
}

func (w *workload) submitAgain(ctx context.Context, r *rand.Rand) error {
	v, id, _ := w.oldValue(r)
	if v == nil {
		return errIdle
	}
	return w.sendAs(ctx, w.writer(r), v, id)
}

// replay makes a Byzantine node propose values that the log has, or has had.
func (w *workload) replay(ctx context.Context, r *rand.Rand) error {
	var values []batch.Value
	for range 50 {
		if v, id, logged := w.oldValue(r); logged && len(v.text) < 100 {
			values = append(values, batch.Value{ID: id, Payload: v.text})
		}
	}
	liars := w.targets.Load().liars
	if len(liars) == 0 || len(values) == 0 {
		return errIdle
	}
	_, err := oneOf(r, liars...).plain.SubmitOrdered(ctx, values)
	return err
}

func (w *workload) submitInOrder(ctx context.Context, r *rand.Rand) error {
	return w.sendNew(ctx, w.writer(r), w.newValue(r), w.newValue(r), w.newValue(r))
}

func (w *workload) submitSealed(ctx context.Context, r *rand.Rand) error {
	to, v := w.anyMember(r), w.newValue(r)
	return w.send(to, []*value{v}, func() []client.Answer {
		answers := to.plain.SubmitSealedOrdered(ctx, [][]byte{v.text})
		if errors.Is(answers[0].Err, client.ErrShut) { // on one node's word
			answers[0].Err = &client.Unsettled{Err: answers[0].Err}
		}
		return answers
	})
}

// someBlock returns a block of the log, more often a recent one.
func (w *workload) someBlock(r *rand.Rand) (block uint64) {
	w.h.locked(func() { block = max(1, w.h.end.end.Block) })
	return block - r.Uint64N(min(block, oneOf(r, 5, 5, block)))
}

func (w *workload) read(ctx context.Context, r *rand.Rand, fresh bool) error {
	to, from := w.reader(r), client.Position{Block: w.someBlock(r)}
	api := to.plain
	if fresh {
		to = w.checker(r)
		api = to.fresh
	}
	return w.ask(to, func() (func(request), error) {
		page, err := api.Page(ctx, from, 50)
		return unless(err, func(r request) { w.h.page(r, from, page, fresh) })
	})
}

// unless returns what [workload.ask] needs, for a request whose errors say nothing.
func unless(err error, record func(request)) (func(request), error) {
	if err != nil {
		return func(request) {}, err
	}
	return record, nil
}

func (w *workload) status(ctx context.Context, r *rand.Rand) error {
	return w.statusAt(ctx, w.reader(r))
}

func (w *workload) statusAt(ctx context.Context, to *target) error {
	return w.ask(to, func() (func(request), error) {
		s, err := to.plain.Status(ctx)
		return unless(err, func(r request) {
			if s.Halted == api.HaltTwoLogs {
				w.h.violate("agreement", "%s has another log than the others", r.by)
			}
			w.h.block(r.by, s.Height, s.Hash)
			w.h.height(r, s.Height, false)
		})
	})
}

func (w *workload) header(ctx context.Context, r *rand.Rand) error {
	return w.headerAt(ctx, w.reader(r), w.someBlock(r))
}

func (w *workload) headerAt(ctx context.Context, to *target, height uint64) error {
	return w.ask(to, func() (func(request), error) {
		b, err := to.plain.Header(ctx, height)
		return unless(err, func(r request) {
			w.h.block(r.by, height, b.Hash)
			w.h.blockTime(r.by, height, b.Time)
			w.h.block(r.by+" in the next block", height-1, b.Previous)
		})
	})
}

func (w *workload) lookUp(ctx context.Context, r *rand.Rand) error {
	v, id, logged := w.oldValue(r)
	if v == nil {
		return errIdle
	}
	to := w.reader(r)
	return w.ask(to, func() (func(request), error) {
		found, err := to.fresh.Find(ctx, id)
		if refusal, is := errors.AsType[*client.Error](err); is && refusal.Status == http.StatusNotFound {
			err = nil
		}
		return unless(err, func(r request) {
			if found.State == api.Decided {
				w.h.placed("a lookup at "+r.by, v, client.Position{Block: found.Block, Index: found.Index})
			} else if logged {
				w.h.violate("fresh reads", "%s does not find %s (state %q), which is at %v", r.by, v.label, found.State, w.h.facts[v.place()])
			}
		})
	})
}

func (w *workload) prove(ctx context.Context, r *rand.Rand) error {
	v, id, _ := w.oldValue(r)
	if v == nil {
		return errIdle
	}
	return w.proveAt(ctx, w.checker(r), id)
}

// proveAt gets a value with its proof. Clients check that with the cluster's first key.
func (w *workload) proveAt(ctx context.Context, to *target, id batch.ValueID) error {
	return w.ask(to, func() (func(request), error) {
		e, err := to.plain.Get(ctx, id)
		return unless(err, func(r request) { w.h.entry("a proof of "+r.by, e) })
	})
}

func (w *workload) beacon(ctx context.Context, r *rand.Rand) error {
	to, round := w.checker(r), w.someBlock(r)
	return w.ask(to, func() (func(request), error) {
		b, err := to.plain.Beacon(ctx, round)
		return unless(err, func(r request) { w.h.claim("randomness", fmt.Sprint("beacon ", round), b.Randomness, r.by) })
	})
}
