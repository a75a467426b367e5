package faults

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"runtime"
	"slices"
	"time"

	"abad/internal/testing/knobs"
)

// moment is when a fault strikes: after a time, or so many writes after the first node has reached an event.
type moment struct {
	After  time.Duration `json:",omitempty"`
	At     knobs.Event   `json:",omitempty"`
	Writes int           `json:",omitempty"`

	passed callSites // if set, only writes from other places count
}

// callSites is a set of places in the code, by their call stacks.
type callSites map[[24]uintptr]bool

// addCaller reports whether the caller's place is new.
func (s callSites) addCaller() bool {
	var stack [24]uintptr
	runtime.Callers(0, stack[:])
	had := s[stack]
	s[stack] = true
	return !had
}

// outageEnds is an event of the trial: the others have pruned past a node that is about to return.
const outageEnds knobs.Event = "the end of an outage"

func drawMoment(r *rand.Rand, at knobs.Event) moment {
	switch at {
	case "":
		return moment{After: between(r, 0, 7*short).Round(time.Millisecond)}
	case outageEnds:
		return moment{At: at}
	}
	m := moment{At: at}
	m.Writes = oneOf(r, 0, r.IntN(m.mostWrites()))
	return m
}

// mostWrites is more than the work takes that begins with the event.
func (m moment) mostWrites() int {
	if m.At == knobs.Write || m.At == knobs.Install {
		return 24
	}
	return 4
}

func (m moment) String() string {
	switch {
	case m.At == "":
		return fmt.Sprint("after ", m.After)
	case m.passed != nil:
		return fmt.Sprint("at another write after ", m.At)
	case m.Writes == 0:
		return fmt.Sprint("at ", m.At)
	}
	return fmt.Sprint(m.Writes, " writes after ", m.At)
}

// trouble is a fault under way. The faults of a round take turns in one goroutine, and each runs until it sleeps.
type trouble struct {
	*trial
	*stage
	r      *rand.Rand
	moment moment
	yield  func(time.Duration) bool

	trap   trap     // holds caught until the fault sleeps again
	caught *process // the one that has reached the moment; nil: none has
}

// stage is what the faults of a round know of each other.
type stage struct {
	begun, over  int
	awaited      *moment // by the next step
	outageIsOver bool
	// countingFrames is how many faults wait for the frame at which they strike.
	countingFrames int
}

// isImminent reports whether a fault is about to strike that needs no state transfer for it.
func (s *stage) isImminent() bool {
	return s.countingFrames > 0 || s.awaited != nil && !slices.Contains(transfer, s.awaited.At)
}

func (f *trouble) sleep(d time.Duration) {
	f.release()
	f.yield(d)
}

func (f *trouble) pause(least, most time.Duration) { f.sleep(between(f.r, least, most)) }

func (f *trouble) release() {
	if f.trap != nil {
		f.trap.release()
	}
	f.trap, f.caught = nil, nil
}

// eventPatience is how long a fault waits for its event after all that could cause it.
const eventPatience = 3 * time.Second

// awaitMoment waits until one of some processes reaches a moment, or it is too late for that.
func (f *trouble) awaitMoment(m moment, mayCome func() bool, among ...*process) {
	f.release()
	if m.At == "" {
		f.sleep(m.After)
	} else if m.At == outageEnds {
		for !f.outageIsOver && mayCome() {
			f.sleep(short / 10)
		}
	} else {
		f.trap = f.backend.setTrap(m, among)
	}
	for late := time.Now().Add(eventPatience); f.trap != nil && time.Now().Before(late); f.yield(time.Millisecond) {
		if f.caught = f.trap.caught(); f.caught != nil {
			f.note("%s is %v", f.caught.name, m)
			f.total[faultsAt(m.At)]++
			return
		}
		if mayCome() {
			late = time.Now().Add(eventPatience)
		}
	}
	f.release()
}

func never() bool { return false }

func faultsAt(e knobs.Event) string { return "faults at " + string(e) }

// perform runs the step with this number.
func (f *trouble) perform(number int, s step) {
	for f.begun < number {
		f.sleep(short / 10)
	}
	f.awaited = &s.moment
	f.awaitMoment(s.moment, func() bool { return f.over < f.begun }, append(f.plugged(), f.follower)...)
	f.begun, f.awaited = f.begun+1, nil
	if kind := faultNamed(s.Fault); kind.needs == "" || len(f.with(kind.needs)) > 0 { // the departure ends these roles
		defer f.span(kind.name)()
		kind.inject(f)
	}
	f.release()
	f.over++
}

// play returns when all faults of a round are over.
func (t *trial) play(r round) {
	type turn struct {
		due  time.Time
		next func() (time.Duration, bool)
	}
	var turns []*turn
	shared := new(stage)
	for number, s := range r.Steps {
		next, _ := iter.Pull(func(yield func(time.Duration) bool) {
			f := &trouble{trial: t, stage: shared, r: rand.New(rand.NewPCG(s.Seed, 0)), moment: s.moment, yield: yield}
			f.perform(number, s)
		})
		turns = append(turns, &turn{time.Now(), next})
	}
	for len(turns) > 0 {
		first := slices.MinFunc(turns, func(a, b *turn) int { return a.due.Compare(b.due) })
		for time.Now().Before(first.due) {
			t.tick(time.Until(first.due))
		}
		if pause, more := first.next(); more {
			first.due = time.Now().Add(pause)
		} else {
			turns = slices.DeleteFunc(turns, func(other *turn) bool { return other == first })
		}
	}
}
