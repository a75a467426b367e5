package transparency

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/mod/sumdb/note"

	"abad/internal/c2sp"
	"abad/internal/pace"
	"abad/internal/tiles"
)

// publisher collects cosignatures for the newest tree, and writes checkpoints. It writes none that the policy refuses,
// and none that is smaller than the last.
type publisher struct {
	identity
	pause    time.Duration
	log      *slog.Logger
	cosigner *cosigner
	others   *others
	found    *c2sp.Signed // in the directory at the start; nil: none that is valid

	published newest[c2sp.Signed]
	cosigned  *prometheus.GaugeVec

	written   time.Time // when the last checkpoint was
	stuck     time.Time // since when there is no quorum; zero: there is
	witnesses []*witness
	reports   pace.Throttle[string]
}

// witness is what we remember of one.
type witness struct {
	c2sp.Party
	size   int64        // of the last tree that it has cosigned
	theirs *c2sp.Signed // a valid checkpoint that it has published, until our tree is as large
	ahead  int          // how often in a row it had cosigned a larger tree
	failed bool         // the log says so
}

// reply is what a witness gives.
type reply struct {
	from      *witness
	signature note.Signature
	err       error
	theirs    *c2sp.Signed // with [errAhead]: the valid checkpoint of a member, or nil
}

func newPublisher(conf Config, c *cosigner, o *others, found *c2sp.Signed) *publisher {
	p := &publisher{
		identity: c.self, pause: conf.pause, log: conf.Log, cosigner: c, others: o, found: found,
		reports: pace.Throttle[string]{Period: time.Minute},
		cosigned: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "abad_tlog_cosigned_size", Help: "Values in the last published checkpoint that has the cosignature of a witness.",
		}, []string{"witness"}),
	}
	for _, w := range o.witnesses {
		p.witnesses = append(p.witnesses, &witness{Party: w})
	}
	for _, w := range p.policy.Witnesses {
		p.cosigned.WithLabelValues(w.Name)
	}
	return p
}

func (p *publisher) run(ctx context.Context) error {
	if p.found != nil {
		if _, err := p.cosigner.head.wait(ctx, func(h *head) bool { return h.N >= p.found.N }); err != nil {
			return err
		}
		if err := p.adopt(ctx, *p.found); err != nil {
			return err
		}
	}
	var last *head
	var collected c2sp.Signed
	retry := pace.Backoff{Min: p.pause, Max: reportPause}
	for {
		// While the log rests, those who have not cosigned are asked again.
		wait, cancel := ctx, context.CancelFunc(func() {})
		if last != nil && len(p.missing(collected)) > 0 {
			wait, cancel = context.WithTimeout(ctx, retry.Next())
		}
		next, _ := p.cosigner.head.wait(wait, func(h *head) bool { return h != last })
		if cancel(); ctx.Err() != nil {
			return ctx.Err()
		}
		if next != nil {
			last, collected = next, c2sp.Signed{Checkpoint: next.Checkpoint, Signatures: slices.Clone(next.Signatures)}
			retry.Reset()
		}
		if err := p.round(ctx, &collected); err != nil {
			return err
		}
	}
}

func (p *publisher) missing(s c2sp.Signed) []*witness {
	return slices.DeleteFunc(slices.Clone(p.witnesses), func(w *witness) bool { _, signed := s.By(w.Key); return signed })
}

// round asks all witnesses whose cosignatures are missing, and publishes what it can. A silent one delays that by a pause.
func (p *publisher) round(ctx context.Context, s *c2sp.Signed) error {
	missing := p.missing(*s)
	replies := make(chan reply, len(missing))
	asking, cancel := context.WithTimeout(ctx, askTimeout)
	var asked sync.WaitGroup
	defer asked.Wait()
	defer cancel()
	request := c2sp.Signed{Checkpoint: s.Checkpoint, Signatures: []note.Signature{s.Signatures[0]}} // some take only short ones
	for _, w := range missing {
		asked.Go(func() { replies <- p.ask(asking, w, request) })
	}
	tick := time.NewTicker(p.pause)
	defer tick.Stop()
	for open := len(missing); ; {
		if open > 0 {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case <-tick.C:
			case r := <-replies:
				if ctx.Err() == nil {
					p.record(r, s)
				}
				if open--; open > 0 {
					continue
				}
			}
		}
		lack := p.policy.CheckQuorum(*s)
		if lack == nil {
			if err := p.publish(ctx, *s); err != nil || open == 0 || p.cosigner.head.get().N > s.N {
				return err
			}
		} else if theirs := p.takeReached(); theirs != nil {
			return p.adopt(ctx, *theirs)
		} else if open == 0 {
			p.complain(*s, lack)
			return nil
		}
	}
}

func (p *publisher) ask(ctx context.Context, w *witness, s c2sp.Signed) reply {
	r := reply{from: w}
	r.signature, r.err = p.others.cosignature(ctx, w.Party, &w.size, s, tiles.NewReader(s.Tree, p.cosigner.dir.Read))
	if errors.Is(r.err, errAhead) && p.others.isMember(w.Party) {
		// A follower that lags behind the others gets no cosignature while the log grows. It takes their checkpoints.
		if data, err := p.others.checkpoint(ctx, w.Party); err == nil {
			if theirs, err := p.policy.Open(data); err == nil {
				r.theirs = &theirs
			}
		}
	}
	return r
}

// aheadRounds is how often in a row a witness may be ahead before that is worth a line in the log.
const aheadRounds = 10

// record takes what a reply has, and logs when a witness begins or ends to fail.
func (p *publisher) record(r reply, s *c2sp.Signed) {
	w := r.from
	if w.theirs == nil || !p.improves(*w.theirs) { // a newer one would be out of reach again
		w.theirs = r.theirs
	}
	if w.ahead++; !errors.Is(r.err, errAhead) {
		w.ahead = 0
	}
	if r.err == nil {
		s.Signatures = append(s.Signatures, r.signature)
		if w.failed {
			p.log.Info("a witness cosigns again", "witness", w.Name)
		}
		w.failed = false
	} else if w.ahead == 0 || w.ahead >= aheadRounds {
		if due, _ := p.reports.Allow(w.Name, time.Now()); due {
			w.failed = true
			p.log.Warn("a witness does not cosign", "witness", w.Name, "url", w.URL, "err", r.err)
		}
	}
}

// complain logs that there has been no quorum for a while.
func (p *publisher) complain(s c2sp.Signed, lack error) {
	switch {
	case !p.improves(s):
	case p.stuck.IsZero():
		p.stuck = time.Now()
	case time.Since(p.stuck) > reportPause:
		if due, _ := p.reports.Allow("", time.Now()); due {
			p.log.Warn("no new checkpoint is published", "values", s.N, "err", lack)
		}
	}
}

// takeReached returns the largest checkpoint of the others that our tree has reached, if it is news.
func (p *publisher) takeReached() (best *c2sp.Signed) {
	size := p.cosigner.head.get().N
	for _, w := range p.witnesses {
		if s := w.theirs; s != nil && s.N <= size {
			if w.theirs = nil; p.improves(*s) && (best == nil || s.N > best.N) {
				best = s
			}
		}
	}
	return best
}

// adopt publishes a checkpoint that has its quorum already, if our tree begins with it.
func (p *publisher) adopt(ctx context.Context, s c2sp.Signed) error {
	root, err := tiles.NewReader(p.cosigner.head.get().Tree, p.cosigner.dir.Read).Root(s.N)
	if err != nil {
		return damaged(p.cosigner.dir, err)
	}
	_, by, err := p.policy.OpenLog(s.Bytes())
	if err != nil {
		return err
	}
	if !p.cosigner.evidence.compare(&claim{Checkpoint: s.Checkpoint, by: by, request: s.Bytes()}, root) || s.Extension != "" {
		return nil
	}
	signatures := []note.Signature{p.identity.log.Sign(s.Checkpoint)}
	for _, w := range p.policy.Witnesses {
		if signature, signed := s.By(w.Key); signed {
			signatures = append(signatures, signature)
		}
	}
	return p.publish(ctx, c2sp.Signed{Checkpoint: s.Checkpoint, Signatures: signatures})
}

// improves reports whether a checkpoint is larger than the published one, or has more cosignatures.
func (p *publisher) improves(s c2sp.Signed) bool {
	last := p.published.get()
	return last == nil || s.N > last.N || s.N == last.N && len(p.policy.Cosigners(s)) > len(p.policy.Cosigners(*last))
}

func (p *publisher) publish(ctx context.Context, s c2sp.Signed) error {
	if !p.improves(s) {
		return nil
	}
	if err := pace.Sleep(ctx, time.Until(p.written.Add(p.pause))); err != nil {
		return err
	}
	s.Signatures = slices.Clone(s.Signatures)
	if err := p.cosigner.dir.Pin(s.N); err != nil {
		return err
	}
	if err := p.cosigner.dir.Replace(CheckpointFile, s.Bytes()); err != nil {
		return err
	}
	p.written, p.stuck = time.Now(), time.Time{}
	cosigners := p.policy.Cosigners(s)
	for _, name := range cosigners {
		p.cosigned.WithLabelValues(name).Set(float64(s.N))
	}
	if p.published.get() == nil {
		p.log.Info("a checkpoint is published", "values", s.N, "cosigned_by", cosigners)
	}
	p.published.set(&s)
	return nil
}
