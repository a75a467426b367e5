package transparency

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/mod/sumdb/note"
	"golang.org/x/sync/errgroup"

	"abad/internal/c2sp"
	"abad/internal/pace"
)

// publisher collects cosignatures, and writes checkpoints. It writes none that the policy refuses, and none that is smaller
// than the last.
//
// It asks for each tree as soon as that is signed, even if answers for earlier ones are open: a moment later the others have
// signed larger trees of their own. So as many rounds run at once as [askTimeout] has pauses.
type publisher struct {
	self      identity
	log       *slog.Logger
	cosigner  *cosigner
	others    *others
	witnesses []*witness
	found     *c2sp.Signed // in the directory at the start; nil: none that is valid
	least     int64        // no smaller tree is published
	work      *errgroup.Group

	best, published newest[c2sp.Signed]
	cosigned        *prometheus.GaugeVec

	mu      sync.Mutex // held while best is replaced, and for what follows
	stuck   time.Time  // since when there is no quorum; zero: there is
	reports pace.Throttle[string]
}

// witness is what we remember of one.
type witness struct {
	c2sp.Party
	size     atomic.Int64 // of the last tree that it has cosigned
	adopting atomic.Bool  // its checkpoint waits for our tree

	// These belong to the publisher's mu.
	ahead  int  // how often in a row it had cosigned a larger tree
	failed bool // the log says so
}

func newPublisher(log *slog.Logger, c *cosigner, o *others, found *c2sp.Signed) *publisher {
	p := &publisher{
		self: c.self, log: log, cosigner: c, others: o, found: found, reports: pace.Throttle[string]{Period: time.Minute},
		cosigned: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "abad_tlog_cosigned_size", Help: "Values in the last published checkpoint that has the cosignature of a witness.",
		}, []string{"witness"}),
	}
	for _, w := range o.witnesses {
		p.witnesses = append(p.witnesses, &witness{Party: w})
	}
	for _, w := range p.self.policy.Witnesses {
		p.cosigned.WithLabelValues(w.Name)
	}
	return p
}

func (p *publisher) run(ctx context.Context) error {
	if p.found != nil {
		if err := p.adopt(ctx, *p.found); err != nil {
			return err
		}
	}
	p.work, ctx = errgroup.WithContext(ctx)
	p.work.Go(func() error { return p.write(ctx) })
	for last := (*head)(nil); ; {
		next, err := p.cosigner.head.wait(ctx, func(h *head) bool { return h != last })
		if err != nil {
			return p.work.Wait()
		}
		last = next
		p.work.Go(func() error { p.collect(ctx, next); return nil })
	}
}

// collect gets cosignatures for a tree. While the log rests, those who have not given one are asked again.
func (p *publisher) collect(ctx context.Context, h *head) {
	s := c2sp.Signed{Checkpoint: h.Checkpoint, Signatures: slices.Clone(h.Signatures)}
	for retry := (pace.Backoff{Min: pause, Max: reportPause}); ; {
		p.round(ctx, &s)
		if lack := p.self.policy.CheckQuorum(s); lack != nil && ctx.Err() == nil {
			p.complain(s, lack)
		}
		if len(p.missing(s)) == 0 || p.cosigner.head.get() != h || retry.Wait(ctx) != nil || p.cosigner.head.get() != h {
			return
		}
	}
}

func (p *publisher) missing(s c2sp.Signed) []*witness {
	return slices.DeleteFunc(slices.Clone(p.witnesses), func(w *witness) bool { _, signed := s.By(w.Key); return signed })
}

// round asks once for the cosignatures that are missing. A silent witness delays the checkpoint by a pause.
func (p *publisher) round(ctx context.Context, s *c2sp.Signed) {
	missing := p.missing(*s)
	replies := make(chan []note.Signature, len(missing))
	request := c2sp.Signed{Checkpoint: s.Checkpoint, Signatures: []note.Signature{s.Signatures[0]}} // some take only short ones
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
	signature, err := p.others.cosignature(ctx, w.Party, &w.size, s, p.cosigner.tiles.Reader(s.Tree))
	if ctx.Err() == nil {
		p.record(w, err)
	}
	if err == nil {
		replies <- []note.Signature{signature}
		return nil
	}
	replies <- nil
	// A follower that lags behind the others gets no cosignature while the log grows. It takes their checkpoints.
	if !errors.Is(err, errAhead) || !p.others.isMember(w.Party) || w.adopting.Swap(true) {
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
	p.offer(c2sp.Signed{Checkpoint: s.Checkpoint, Signatures: signatures})
	return nil
}

// offer has a checkpoint published if it has its quorum, and more values or cosignatures than the best one so far.
func (p *publisher) offer(s c2sp.Signed) {
	if s.N < p.least || p.self.policy.CheckQuorum(s) != nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if best := p.best.get(); best == nil || s.N > best.N || s.N == best.N && len(s.Signatures) > len(best.Signatures) {
		s.Signatures, p.stuck = slices.Clone(s.Signatures), time.Time{}
		p.best.set(&s)
	}
}

// write publishes the best checkpoint, again and again.
func (p *publisher) write(ctx context.Context) error {
	for {
		s, err := p.best.wait(ctx, func(s *c2sp.Signed) bool { return s != p.published.get() })
		if err != nil {
			return err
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
	switch {
	case err == nil && w.failed:
		w.failed = false
		p.log.Info("a witness cosigns again", "witness", w.Name)
	case err != nil && (w.ahead == 0 || w.ahead >= aheadRounds):
		if due, _ := p.reports.Allow(w.Name, time.Now()); due {
			w.failed = true
			p.log.Warn("a witness does not cosign", "witness", w.Name, "url", w.URL, "err", err)
		}
	}
}

// complain logs that there has been no quorum for a while.
func (p *publisher) complain(s c2sp.Signed, lack error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch best := p.best.get(); {
	case best != nil && best.N >= s.N:
	case p.stuck.IsZero():
		p.stuck = time.Now()
	case time.Since(p.stuck) > reportPause:
		if due, _ := p.reports.Allow("", time.Now()); due {
			p.log.Warn("no new checkpoint is published", "values", s.N, "err", lack)
		}
	}
}

// pause returns how long the builder should wait between two trees. If all members sign larger trees before the others'
// requests arrive, nobody gets a quorum. So then they all slow down.
func (p *publisher) pause() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stuck.IsZero() {
		return pause
	}
	return min(max(pause, time.Since(p.stuck)), longestPause)
}
