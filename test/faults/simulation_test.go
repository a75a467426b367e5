package faults

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"slices"
	"sync"
	"testing/synctest"
	"time"

	"abad/client"
	"abad/internal/member"
	"abad/internal/testing/knobs"
	"abad/internal/testing/machine"
)

// simulation is the back end that runs the daemons in this process, in simulated time. It needs a program that was built with
// [trialPatches], and takes over its sockets for good.
type simulation struct {
	t     *trial
	world *machine.World

	mu    sync.Mutex
	knobs map[*process]knobs.Knobs
	free  map[*process]int64
	traps []*simulatedTrap
}

func inSimulation(t *trial) backend {
	s := &simulation{t: t, knobs: map[*process]knobs.Knobs{}, free: map[*process]int64{nil: diskSize}}
	s.world = machine.NewWorld(func(from, to *machine.Machine) (bool, time.Duration, bool) {
		return t.network.route(from.Owner.(*process), to.Owner.(*process))
	})
	knobs.Here = func() knobs.Host { return s.hostOf(s.world.Current()) }
	http.DefaultTransport = &http.Transport{
		MaxIdleConnsPerHost: 64,
		DialContext: func(ctx context.Context, _, address string) (net.Conn, error) {
			return s.world.Outside.Dial(ctx, address)
		},
	}
	return s
}

func (t *trial) isSimulated() bool {
	_, is := t.backend.(*simulation)
	return is
}

func (s *simulation) locked(do func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	do()
}

func (s *simulation) provide(p *process)                  { s.leaveFree(p, diskSize) }
func (s *simulation) setKnobs(p *process, to knobs.Knobs) { s.locked(func() { s.knobs[p] = to }) }
func (s *simulation) disk(p *process) *machine.Disk       { return s.world.Disk(p.home) }
func (*simulation) close() error                          { return nil }

// leaveFree changes only what the daemon is told. Its writes succeed.
func (s *simulation) leaveFree(p *process, free int64) error {
	s.locked(func() { s.free[p] = free })
	return nil
}

func (s *simulation) start(p *process) run {
	log, err := os.OpenFile(p.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	s.t.must(err)
	var sources []client.Config
	for _, url := range p.sources {
		sources = append(sources, client.Config{URL: url, Token: string(operatorToken)})
	}
	m, err := s.world.Start(p.name, p.home, p, func(ctx context.Context, dir string) (err error) {
		defer log.Close()
		if options := (member.Options{Output: log}); sources == nil {
			err = member.Run(ctx, dir, options, nil)
		} else {
			err = member.Follow(ctx, member.FollowerConfig{Dir: dir, Roster: p.rosterFile(), Nodes: sources}, options)
		}
		if err != nil {
			fmt.Fprintln(log, "abad: error:", err)
		}
		return err
	})
	s.t.must(err)
	return simulatedRun{m, s.t, log}
}

type simulatedRun struct {
	*machine.Machine
	t   *trial
	log *os.File
}

func (r simulatedRun) struck() bool           { return r.Struck() }
func (r simulatedRun) stop()                  { r.Stop() }
func (r simulatedRun) ended() <-chan struct{} { return r.Ended() }
func (r simulatedRun) wait() error            { return r.Wait() }

func (r simulatedRun) kill() {
	r.log.Close()
	r.t.must(r.Kill())
}

func (r simulatedRun) setFrozen(frozen bool) {
	if frozen {
		r.Freeze()
	} else {
		r.Thaw()
	}
}

func (simulatedRun) standsStill() bool {
	synctest.Wait()
	return true
}

// simulatedHost is what a daemon sees of the simulation.
type simulatedHost struct {
	*machine.Machine
	s *simulation
	p *process // nil for the clients
}

func (s *simulation) hostOf(m *machine.Machine) simulatedHost {
	p, _ := m.Owner.(*process)
	return simulatedHost{m, s, p}
}

func (h simulatedHost) Knobs() (k knobs.Knobs) {
	h.s.locked(func() { k = h.s.knobs[h.p] })
	return k
}

func (h simulatedHost) FreeSpace(uint64) (free uint64) {
	h.s.locked(func() { free = uint64(h.s.free[h.p]) })
	return free
}

func (h simulatedHost) Busy(func() float64) float64 { return h.p.Busy }

func (h simulatedHost) Dial(ctx context.Context, _ *net.Dialer, address string) (net.Conn, error) {
	return h.Machine.Dial(ctx, address)
}

func (h simulatedHost) Reach(e knobs.Event) error {
	if e == knobs.Write {
		time.Sleep(h.p.Sync)
	}
	if err := h.Proceed(); err != nil {
		return err
	}
	h.s.locked(func() {
		for _, trap := range h.s.traps {
			trap.count(h, e)
		}
	})
	return h.Proceed()
}

// simulatedTrap has the lock of the simulation.
type simulatedTrap struct {
	s      *simulation
	moment moment
	among  []*process

	first  *machine.Machine // to reach the event
	writes int              // by it since then
}

func (s *simulation) setTrap(m moment, among []*process) trap {
	t := &simulatedTrap{s: s, moment: m, among: among}
	s.locked(func() { s.traps = append(s.traps, t) })
	return t
}

func (t *simulatedTrap) sprung() bool { return t.first != nil && t.writes == t.moment.Writes }

func (t *simulatedTrap) count(h simulatedHost, e knobs.Event) {
	switch {
	case t.sprung():
		return
	case t.first == nil && e == t.moment.At && slices.Contains(t.among, h.p):
		t.first = h.Machine
	case t.first == h.Machine && e == knobs.Write && (t.moment.passed == nil || t.moment.passed.addCaller()):
		t.writes++
	}
	if t.sprung() {
		t.first.Freeze()
	}
}

func (t *simulatedTrap) caught() (p *process) {
	t.s.locked(func() {
		if t.sprung() {
			p = t.first.Owner.(*process)
		}
	})
	return p
}

func (t *simulatedTrap) release() {
	t.s.locked(func() {
		t.s.traps = slices.DeleteFunc(t.s.traps, func(other *simulatedTrap) bool { return other == t })
		if t.sprung() {
			t.first.Thaw()
		}
	})
}
