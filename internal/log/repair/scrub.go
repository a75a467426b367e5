package repair

import (
	"context"
	"errors"
	"time"

	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/ledger"
)

// A scrub reads the whole store, from the last block to the first. It rests between its steps. Damage seldom comes alone, so
// any finding begins a scrub that hurries.

const (
	// DefaultPeriod is how often a scrub begins.
	DefaultPeriod = 7 * 24 * time.Hour
	// usualRest is how much longer a scrub rests than it works, unless it would not end within its period then. It always rests
	// as long as it works.
	usualRest = 100
	// startPause leaves the disk to a node that has just started.
	startPause = time.Minute
	// savePause is how often a scrub stores how far it is.
	savePause = time.Minute
	// stateMeta is the name of the [state] in the store.
	stateMeta = "scrub"
)

// state is what outlasts a restart. Times are Unix milliseconds.
type state struct {
	Left       uint64 `cbor:"0,keyasint,omitempty"` // blocks in the scrub that is under way
	Hurries    bool   `cbor:"1,keyasint,omitempty"`
	Began      int64  `cbor:"2,keyasint,omitempty"`
	Ended      int64  `cbor:"3,keyasint,omitempty"` // the last complete one
	Repaired   uint64 `cbor:"4,keyasint,omitempty"`
	Unrepaired bool   `cbor:"5,keyasint,omitempty"` // corrupt records are listed, or a scrub for them has yet to begin
}

func (r *Repairer) load() error {
	_, err := logstore.ReadMeta(r.conf.Store, stateMeta, &r.state)
	return err
}

// change changes the state, and returns it.
func (r *Repairer) change(change func(*state)) state {
	r.mu.Lock()
	defer r.mu.Unlock()
	change(&r.state)
	return r.state
}

// update also stores it. If that fails, so has the store.
func (r *Repairer) update(change func(*state)) {
	if s := r.change(change); logstore.HasRoom(r.conf.Store) {
		_ = r.conf.Store.SetMeta(stateMeta, codec.Marshal(s))
	}
}

func (r *Repairer) current() state { return r.change(func(*state) {}) }

// scrub runs one scrub after the other until ctx ends.
func (r *Repairer) scrub(ctx context.Context) {
	for wait, alarmed := min(startPause, r.conf.Period), false; ctx.Err() == nil; {
		if s := r.current(); s.Hurries {
			wait = 0
		} else if since := time.Since(time.UnixMilli(s.Began)); s.Left == 0 && since >= 0 {
			wait = max(wait, r.conf.Period-since)
		}
		if !alarmed {
			select {
			case <-ctx.Done():
				return
			case <-r.alarm:
				alarmed = true
			case <-time.After(wait):
			}
		}
		r.update(func(s *state) {
			if s.Left == 0 || alarmed && !s.Hurries {
				s.Left, s.Hurries, s.Began = r.conf.Store.Height(), alarmed, time.Now().UnixMilli()
			}
		})
		err := r.pass(ctx)
		if alarmed, wait = errors.Is(err, errAlarm), 0; err != nil && !alarmed {
			r.conf.Log.Debug("scrub", "err", err)
			_ = pace.Sleep(ctx, startPause)
		} else if alarmed && ctx.Err() != nil {
			pace.Wake(r.alarm) // for the next start
		}
	}
}

var errAlarm = errors.New("damage was found")

// pass does the rest of a scrub.
func (r *Repairer) pass(ctx context.Context) error {
	s := r.conf.Store
	p := pacer{Repairer: r, woken: time.Now()}
	if err := s.Verify(func() error { return p.rest(ctx, 0) }); err != nil {
		return err
	}
	for pending := range s.Pending() {
		_, _ = logstore.ReadBatch(s, pending.Digest) // the store lists it if it is corrupt
	}
	var next *ledger.Block
	for height, saved := min(r.current().Left, s.Height()), time.Now(); height > 0; height-- {
		if height = logstore.Headless(s).Previous(height); height == 0 {
			break
		}
		next, _ = Check(s, r.conf.Keys, height, next)
		if r.conf.Scrubbed != nil {
			r.conf.Scrubbed(height)
		}
		if err := errors.Join(s.Err(), p.rest(ctx, height)); err != nil {
			return err
		}
		if r.change(func(s *state) { s.Left = height }); time.Since(saved) > savePause {
			saved = time.Now()
			r.update(func(*state) {})
		}
	}
	select {
	case <-r.alarm: // for what this scrub has found
		if !r.current().Hurries {
			return errAlarm
		}
	default:
	}
	r.update(func(s *state) { s.Left, s.Hurries, s.Ended = 0, false, time.Now().UnixMilli() })
	return nil
}

// pacer spreads the steps of a scrub over time.
type pacer struct {
	*Repairer
	woken time.Time
	owed  time.Duration
}

// shortestRest keeps timers from being what takes the time.
const shortestRest = 5 * time.Millisecond

// rest is called after a step, with the number of blocks that are left; 0: they have not begun.
func (p *pacer) rest(ctx context.Context, left uint64) error {
	worked, s := time.Since(p.woken), p.current()
	alarm, rest := p.alarm, worked
	if s.Hurries {
		alarm = nil
	} else {
		// Aim at half of the period. The tables get a share like that of so many blocks.
		spare := p.conf.Period/2 - time.Since(time.UnixMilli(s.Began))
		rest = max(worked, min(usualRest*worked, spare/time.Duration(max(left, s.Left, 1))))
	}
	defer func() { p.woken = time.Now() }()
	if p.owed += rest; p.owed < shortestRest {
		return ctx.Err()
	}
	rest, p.owed = p.owed, 0
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-alarm:
		return errAlarm
	case <-time.After(rest):
		return nil
	}
}
