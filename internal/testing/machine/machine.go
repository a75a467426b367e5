// Package machine runs programs as goroutines under package synctest, and treats them as a kernel treats processes: each has
// sockets and a directory, and can be frozen and killed. Its disk can fail. The package knows nothing of abad.
package machine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"os"
	"os/exec"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"testing/synctest"
	"unsafe"
)

// ErrKilled is what a program gets from its machine after [Machine.Kill].
var ErrKilled = errors.New("the process was killed")

// World has the machines of one bubble, and the network between them.
type World struct {
	route Route
	// Outside has the goroutines that no program has started. It is never frozen or killed.
	Outside *Machine

	machines sync.Map // by the labels of their goroutines
	disks    sync.Map // by their directories
	started  atomic.Int64

	mu        sync.Mutex
	sockets   map[netip.AddrPort][]*socket
	listeners map[netip.AddrPort]*listener
	ephemeral uint32
}

// NewWorld must be called in a bubble.
func NewWorld(route Route) *World {
	w := &World{route: route, sockets: map[netip.AddrPort][]*socket{}, listeners: map[netip.AddrPort]*listener{}}
	w.Outside = w.newMachine(nil)
	takeFiles(w)
	return w
}

// takeFiles makes package os call [World.Intercept], in a build that can.
var takeFiles = func(*World) {}

// Machine is one run of a program.
type Machine struct {
	Owner any // for the caller

	world     *World
	dir, link string // the program knows only the link, so a kill can take the directory from it
	disk      *Disk
	struck    atomic.Bool
	cancel    context.CancelFunc
	ended     chan struct{}
	err       error

	mu     sync.Mutex
	thawed sync.Cond
	frozen int
	killed bool
	open   map[io.Closer]bool
}

func (w *World) newMachine(owner any) *Machine {
	m := &Machine{Owner: owner, world: w, ended: make(chan struct{}), open: map[io.Closer]bool{}}
	m.thawed.L = &m.mu
	return m
}

// labels identifies the profiler's labels of the calling goroutine, which inherits them from the one that started it.
//
//go:linkname labels runtime/pprof.runtime_getProfLabel
func labels() unsafe.Pointer

// Current returns the machine of the calling goroutine.
func (w *World) Current() *Machine {
	if m, known := w.machines.Load(labels()); known {
		return m.(*Machine)
	}
	return w.Outside
}

// Start runs a program with a directory. Profiles and stack traces show the name.
func (w *World) Start(name, dir string, owner any, program func(ctx context.Context, dir string) error) (*Machine, error) {
	m := w.newMachine(owner)
	m.disk, m.dir, m.link = w.Disk(dir), dir, fmt.Sprint(dir, ".run", w.started.Add(1))
	if err := os.Symlink(dir, m.link); err != nil {
		return nil, err
	}
	var ctx context.Context
	ctx, m.cancel = context.WithCancel(context.Background())
	go pprof.Do(ctx, pprof.Labels("machine", name), func(ctx context.Context) {
		defer close(m.ended)
		w.machines.Store(labels(), m)
		m.err = program(ctx, m.link)
		if !m.isKilled() {
			m.disk.dropCache()
		}
		m.cutOff()
	})
	return m, nil
}

// Ended is closed when the program has returned.
func (m *Machine) Ended() <-chan struct{} { return m.ended }

// Wait returns the program's error.
func (m *Machine) Wait() error {
	<-m.ended
	return m.err
}

// Stop cancels the program's context.
func (m *Machine) Stop() { m.cancel() }

// Freeze blocks the program at its sockets and at [Machine.Proceed], until Thaw has been called as often. Unlike those of a
// stopped process, its timers run.
func (m *Machine) Freeze() { m.change(func() { m.frozen++ }) }

// Thaw undoes one Freeze.
func (m *Machine) Thaw() { m.change(func() { m.frozen-- }) }

func (m *Machine) change(do func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	do()
	m.thawed.Broadcast()
}

// Proceed waits while the machine is frozen. The error can be [ErrKilled].
func (m *Machine) Proceed() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for m.frozen > 0 && !m.killed {
		m.thawed.Wait()
	}
	if m.killed {
		return ErrKilled
	}
	return nil
}

// Kill takes no time, and leaves the directory as it is at this moment. Goroutines cannot be killed, so the program ends in the
// background, without sockets and with files that nobody reads again.
func (m *Machine) Kill() error {
	m.Freeze()
	synctest.Wait()
	m.disk.dropCache()
	remains := m.link + ".killed"
	if err := errors.Join(os.Rename(m.dir, remains), os.Remove(m.link), os.Symlink(remains, m.link)); err != nil {
		return err
	}
	if out, err := exec.Command("cp", "-a", remains, m.dir).CombinedOutput(); err != nil {
		return fmt.Errorf("copy %s: %w: %s", m.dir, err, out)
	}
	m.cutOff()
	m.cancel()
	go func() {
		<-m.ended
		os.RemoveAll(remains)
	}()
	return nil
}

func (m *Machine) isKilled() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.killed
}

// cutOff closes all sockets, and refuses new ones.
func (m *Machine) cutOff() {
	var open map[io.Closer]bool
	m.change(func() { m.killed, open, m.open = true, m.open, nil })
	for c := range open {
		c.Close()
	}
}

// own makes a socket end with the machine.
func (m *Machine) own(c io.Closer) error {
	m.mu.Lock()
	killed := m.killed
	if !killed {
		m.open[c] = true
	}
	m.mu.Unlock()
	if killed {
		c.Close()
		return ErrKilled
	}
	return nil
}

func (m *Machine) disown(c io.Closer) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.open, c)
}
