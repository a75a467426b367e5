package transparency

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/mod/sumdb/note"
	"golang.org/x/sync/errgroup"

	"abad/internal/base/pace"
	"abad/internal/transparency/c2sp"
)

// publisher collects cosignatures, and writes checkpoints. It writes none that the policy refuses, and none that is smaller
// than the last.
//
// It asks the members for each tree as soon as that is signed, even if answers for earlier ones are open: a moment later the others have
// signed larger trees of their own. So as many rounds run at once as [askTimeout] has pauses.
type publisher struct {
	self      identity
	log       *slog.Logger
	cosigner  *cosigner
	others    *others
	witnesses []*witness // followers
	outsiders []*witness
	interval  time.Duration // for each request to an outsider
	found     *c2sp.Signed  // in the directory at the start; nil: none that is valid
	least     int64         // no smaller tree is published
	work      *errgroup.Group

	ripe            newest[c2sp.Signed] // the best that has its quorum, or would with the outsiders
	best, published newest[c2sp.Signed]
	witnessed       atomic.Pointer[c2sp.Signed] // has its quorum and an outsider, and was not looked at by write
	cosigned        *prometheus.GaugeVec

	mu      sync.Mutex // held while ripe or best is replaced, and for what follows
	stuck   time.Time  // since when no tree gets ripe; zero: they do
	starved time.Time  // since when ripe trees lack only outsiders; zero: the last one has its quorum
	due     time.Time  // when the outsiders may be asked again
	reports pace.Throttle[string]
}

// witness is what we remember of one.
type witness struct {
	c2sp.Party
	outside  bool
	size     atomic.Int64 // of the last tree that it has cosigned
	adopting atomic.Bool  // its checkpoint waits for our tree

	// These belong to the publisher's mu.
	ahead   int       // how often in a row it had cosigned a larger tree
	failed  bool      // the log says so
	refuses bool      // its last answer was that it does not know our key
	until   time.Time // it is not asked before this
	holds   pace.Backoff
}

func newPublisher(conf Config, c *cosigner, o *others, found *c2sp.Signed) *publisher {
	p := &publisher{
		self: c.self, log: conf.Log, cosigner: c, others: o, found: found, interval: cmp.Or(conf.Interval, DefaultInterval),
		reports: pace.Throttle[string]{Period: time.Minute},
		cosigned: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "abad_tlog_cosigned_size", Help: "Number of values in the last published checkpoint that this witness cosigned.",
		}, []string{"witness"}),
	}
	for _, w := range o.witnesses {
		if o.isFollower(w) {
			p.witnesses = append(p.witnesses, &witness{Party: w})
		} else {
			p.outsiders = append(p.outsiders, &witness{Party: w, outside: true, holds: pace.Backoff{Max: longestHold}})
		}
	}
	for _, w := range p.self.policy.Witnesses {
		p.cosigned.WithLabelValues(w.Name)
	}
	return p
}

func (p *publisher) run(ctx context.Context) error {
	if p.found != nil {
		p.learn(*p.found, p.interval)
		if err := p.adopt(ctx, *p.found); err != nil {
			return err
		}
	}
	p.work, ctx = errgroup.WithContext(ctx)
	p.work.Go(func() error { return p.write(ctx) })
	p.work.Go(func() error { return p.askOutsiders(ctx) })
	for _, w := range p.witnesses {
		p.work.Go(func() error { return p.gather(ctx, w) })
	}
	for last := (*head)(nil); ; {
		next, err := p.cosigner.head.wait(ctx, func(h *head) bool { return h != last })
		if err != nil {
			return p.work.Wait()
		}
		last = next
		p.work.Go(func() error { p.collect(ctx, next); return nil })
	}
}

// collect gets the members' cosignatures for a tree. While the log rests, those who have not given one are asked again.
func (p *publisher) collect(ctx context.Context, h *head) {
	s := c2sp.Signed{Checkpoint: h.Checkpoint, Signatures: slices.Clone(h.Signatures)}
	for retry := (pace.Backoff{Min: pause, Max: reportPause}); ; {
		p.round(ctx, &s)
		if lack := p.checkRipe(s); lack != nil && ctx.Err() == nil {
			p.complain(s, lack)
		}
		if len(missing(p.witnesses, s)) == 0 || p.cosigner.head.get() != h || retry.Wait(ctx) != nil || p.cosigner.head.get() != h {
			return
		}
	}
}

// missing returns the witnesses that have not cosigned.
func missing(witnesses []*witness, s c2sp.Signed) []*witness {
	return slices.DeleteFunc(slices.Clone(witnesses), func(w *witness) bool { _, signed := s.By(w.Key); return signed })
}

// forRequest returns a checkpoint with only our signature as the log. Some witnesses take only short ones.
func forRequest(s c2sp.Signed) c2sp.Signed {
	return c2sp.Signed{Checkpoint: s.Checkpoint, Signatures: s.Signatures[:1:1]}
}

// checkRipe checks that a checkpoint would have its quorum if the outsiders cosigned it.
func (p *publisher) checkRipe(s c2sp.Signed) error {
	var names []string
	for _, w := range p.outsiders {
		names = append(names, w.Name)
	}
	return p.self.policy.CheckQuorum(s, names...)
}

// round asks once for the cosignatures that are missing. A silent witness delays the checkpoint by a pause.
func (p *publisher) round(ctx context.Context, s *c2sp.Signed) {
	missing := slices.DeleteFunc(missing(p.witnesses, *s), p.held)
	replies := make(chan []note.Signature, len(missing))
	request := forRequest(*s)
	for _, w := range missing {
		p.work.Go(func() error { return p.ask(ctx, w, request, replies) })
	}
	grace := time.After(pause)
	for open := len(missing); open > 0; {
		select {
		case <-grace:
			grace = nil
		case signatures := <-replies:
			s.Signatures, open = append(s.Signatures, signatures...), open-1
		}
		if grace == nil {
			p.offer(*s)
		}
	}
	p.offer(*s)
}

// ask sends one reply, with a cosignature or without.
func (p *publisher) ask(ctx context.Context, w *witness, s c2sp.Signed, replies chan<- []note.Signature) error {
	signature, _, err := p.cosignature(ctx, w, s)
	if err == nil {
		replies <- []note.Signature{signature}
		return nil
	}
	replies <- nil
	// A follower that lags behind the others gets no cosignature while the log grows. It takes their checkpoints.
	if errors.Is(err, errAhead) {
		return p.takeCheckpoint(ctx, w)
	}
	return nil
}

func (p *publisher) cosignature(ctx context.Context, w *witness, s c2sp.Signed) (signature note.Signature, requests int, err error) {
	signature, requests, err = p.others.cosignature(ctx, w, s, p.cosigner.tiles.Reader(s.Tree))
	if ctx.Err() == nil {
		p.record(w, err)
	}
	return signature, requests, err
}

// takeCheckpoint adopts what a member has published, if that is valid.
func (p *publisher) takeCheckpoint(ctx context.Context, w *witness) error {
	if w.adopting.Swap(true) {
		return nil
	}
	defer w.adopting.Store(false)
	if data, err := p.others.checkpoint(ctx, w.Party); err == nil {
		if theirs, err := p.self.policy.Open(data); err == nil {
			return p.adopt(ctx, theirs)
		}
	}
	return nil
}

// adopt offers a checkpoint that has its quorum already, when our tree is as large and begins with it.
func (p *publisher) adopt(ctx context.Context, s c2sp.Signed) error {
	own, err := p.cosigner.head.wait(ctx, func(h *head) bool { return h.N >= s.N })
	if err != nil {
		return err
	}
	root, err := p.cosigner.tiles.Reader(own.Tree).Root(s.N)
	if err != nil {
		return damaged(p.cosigner.tiles.Dir, err)
	}
	_, by, err := p.self.policy.OpenLog(s.Bytes())
	if err != nil {
		return err
	}
	if !p.cosigner.evidence.compare(&claim{Checkpoint: s.Checkpoint, by: by, request: s.Bytes()}, root) || s.Extension != "" {
		return nil
	}
	signatures := []note.Signature{p.self.log.Sign(s.Checkpoint)}
	for _, w := range p.self.policy.Witnesses {
		if signature, signed := s.By(w.Key); signed {
			signatures = append(signatures, signature)
		}
	}
	// Whoever got it is due first again, even after two requests. If the members took turns, each would need two.
	p.learn(s, 2*p.interval+patience)
	p.offer(c2sp.Signed{Checkpoint: s.Checkpoint, Signatures: signatures})
	return nil
}

// offer has a checkpoint published if it has its quorum, and more values or cosignatures than the best one so far.
func (p *publisher) offer(s c2sp.Signed) {
	if s.N < p.least || p.checkRipe(s) != nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	s, better := merge(&p.ripe, s)
	if better {
		p.stuck = time.Time{}
	}
	if p.self.policy.CheckQuorum(s) != nil {
		if p.starved.IsZero() {
			p.starved = time.Now()
		}
		return
	}
	if len(missing(p.outsiders, s)) < len(p.outsiders) {
		p.witnessed.Store(&s)
	}
	if _, better := merge(&p.best, s); better {
		p.starved = time.Time{}
	}
}

// merge returns a checkpoint with the signatures that best has for the same tree. It replaces best, if it has more values or signatures.
func merge(best *newest[c2sp.Signed], s c2sp.Signed) (_ c2sp.Signed, better bool) {
	old, added := best.get(), s.Signatures
	if s.Signatures = nil; old != nil && old.N == s.N {
		s.Signatures = slices.Clone(old.Signatures)
	}
	for _, a := range added {
		if !slices.ContainsFunc(s.Signatures, func(o note.Signature) bool { return o.Name == a.Name && o.Hash == a.Hash }) {
			s.Signatures = append(s.Signatures, a)
		}
	}
	if better = old == nil || s.N > old.N || s.N == old.N && len(s.Signatures) > len(old.Signatures); better {
		best.set(&s)
	}
	return s, better
}

// write publishes the best checkpoint, again and again.
func (p *publisher) write(ctx context.Context) error {
	for {
		s, err := p.best.wait(ctx, func(s *c2sp.Signed) bool { return s != p.published.get() })
		if err != nil {
			return err
		}
		// If the policy does not need an outsider, a larger tree is ready by the time of its answer.
		if w, last := p.witnessed.Swap(nil), p.published.get(); w != nil && last != nil && w.N < s.N && w.N >= last.N &&
			(w.N > last.N || len(w.Signatures) > len(last.Signatures)) {
			s = w
		}
		if err := p.cosigner.tiles.Dir.Pin(s.N, p.cosigner.tiles.Source(p.cosigner.head.get().Tree)); err != nil {
			return err
		}
		if err := p.cosigner.tiles.Dir.Replace(CheckpointFile, s.Bytes()); err != nil {
			return err
		}
		cosigners := p.self.policy.Cosigners(*s)
		for _, name := range cosigners {
			p.cosigned.WithLabelValues(name).Set(float64(s.N))
		}
		if p.published.get() == nil {
			p.log.Info("a checkpoint is published", "values", s.N, "cosigned_by", cosigners)
		}
		p.published.set(s)
		if err := pace.Sleep(ctx, pause); err != nil {
			return err
		}
	}
}

// aheadRounds is how often in a row a witness may be ahead before that is worth a line in the log.
const aheadRounds = 10

// record logs when a witness begins or ends to fail.
func (p *publisher) record(w *witness, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if w.ahead++; !errors.Is(err, errAhead) {
		w.ahead = 0
	}
	held := p.hold(w, err)
	answer, answered := errors.AsType[*answerError](err)
	w.refuses = answered && answer.status == http.StatusForbidden
	switch {
	case err == nil && w.failed:
		w.failed = false
		p.log.Info("a witness cosigns again", "witness", w.Name)
	case err != nil && (w.ahead == 0 || w.ahead >= aheadRounds):
		if due, _ := p.reports.Allow(w.Name, time.Now()); due {
			w.failed = true
			details := []any{"witness", w.Name, "url", w.URL, "err", err}
			if held > 0 {
				details = append(details, "asked_again_in", held.Round(time.Second))
			}
			if w.outside && w.refuses {
				details = append(details, "hint", "it does not know the log key of this follower. One member whose key it knows is enough")
			}
			p.log.Warn("a witness does not cosign", details...)
		}
	}
}

// complain logs that there has been no quorum for a while.
func (p *publisher) complain(s c2sp.Signed, lack error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch ripe := p.ripe.get(); {
	case ripe != nil && ripe.N >= s.N:
	case p.stuck.IsZero():
		p.stuck = time.Now()
	case time.Since(p.stuck) > reportPause:
		if due, _ := p.reports.Allow("", time.Now()); due {
			p.log.Warn("no new checkpoint is published", "values", s.N, "err", lack)
		}
	}
}

// pause returns how long the builder should wait between two trees. If all members sign larger trees before the others'
// requests arrive, nobody gets a quorum. So then they all slow down. Those that an outsider refuses slow down more if it
// cosigns nothing: the only member whose key it knows may lag, and must get ahead of their trees.
func (p *publisher) pause() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	refused := slices.ContainsFunc(p.outsiders, func(w *witness) bool { return w.refuses })
	if refused && !p.starved.IsZero() && time.Since(p.starved) > 2*p.interval+patience {
		return 3 * longestPause
	}
	if p.stuck.IsZero() {
		return pause
	}
	return min(max(pause, time.Since(p.stuck)), longestPause)
}
