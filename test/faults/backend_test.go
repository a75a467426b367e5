package faults

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"abad/internal/testing/knobs"
	"abad/internal/testing/machine"
	"abad/internal/testing/proctest"
	"abad/net/nettest"
)

// backend runs the daemons of a trial: [kernel] as processes, or [simulation] as goroutines in simulated time.
type backend interface {
	// provide gives a daemon its disk, and a node its socket.
	provide(*process)
	start(*process) run
	setKnobs(*process, knobs.Knobs)
	leaveFree(p *process, bytes int64) error
	disk(*process) *machine.Disk
	// setTrap returns nil if the back end cannot stop a daemon at an event.
	setTrap(m moment, among []*process) trap
	close() error
}

// run is a daemon from its start to its end.
type run interface {
	kill()
	stop() // in order
	setFrozen(bool)
	// standsStill reports whether a freeze has taken effect.
	standsStill() bool
	// struck reports whether a write or a sync was made to fail.
	struck() bool
	ended() <-chan struct{}
	wait() error
}

// trap freezes the first daemon that reaches a moment.
type trap interface {
	caught() *process // nil: none yet
	release()
}

// diskSize is nominal: a tmpfs takes only the memory that is used.
const diskSize = 16 << 30

// kernel is the back end of real processes.
type kernel struct {
	t        *trial
	relay    *relay
	ownDisks bool // each home gets a file system that can be filled
	mounts   []string
}

func withProcesses(ownDisks bool) func(*trial) backend {
	return func(t *trial) backend { return &kernel{t: t, relay: newRelay(t.t, t.network), ownDisks: ownDisks} }
}

func (k *kernel) provide(p *process) {
	t := k.t
	if k.ownDisks {
		t.must(os.Rename(p.home, p.home+".new"))
		t.must(os.Mkdir(p.home, 0o700))
		t.shell("mount", "-t", "tmpfs", "-o", fmt.Sprint("mode=700,size=", int64(diskSize)), "none", p.home)
		k.mounts = append(k.mounts, p.home)
		t.shell("cp", "-a", p.home+".new/.", p.home)
	}
	if p.public != "" {
		private := nettest.FreeAddrs(t.t, 1)[0]
		setConfig(t.t, p.home, "listen", private)
		k.relay.connect(p, private)
	}
}

func knobsFile(p *process) string { return p.home + ".knobs" }

func (k *kernel) setKnobs(p *process, to knobs.Knobs) {
	k.t.must(os.WriteFile(knobsFile(p)+".new", must(json.Marshal(to)), 0o600))
	k.t.must(os.Rename(knobsFile(p)+".new", knobsFile(p)))
}

func (k *kernel) start(p *process) run {
	p.host = []string{"env", knobs.Env + "=" + knobsFile(p), "ABAD_TOKEN=" + string(operatorToken), program}
	if p.role == follower {
		p.host = append(p.host, "follow", "--home", p.home, "--key", p.rosterFile(), "--api", strings.Join(p.sources, ","))
	} else {
		p.host = append(p.host, "start", "--home", p.home)
	}
	k.t.start(p.index)
	return child{p.proc}
}

// leaveFree can fail because the daemon writes meanwhile.
func (k *kernel) leaveFree(p *process, free int64) error {
	var disk syscall.Statfs_t
	k.t.must(syscall.Statfs(p.home, &disk))
	size := int64(disk.Blocks-disk.Bfree)*int64(disk.Bsize) + free
	return exec.Command("mount", "-o", fmt.Sprint("remount,size=", size), "--options-source", "disable", "none", p.home).Run()
}

func (*kernel) disk(*process) *machine.Disk     { return new(machine.Disk) }
func (*kernel) setTrap(moment, []*process) trap { return nil }

func (k *kernel) close() (err error) {
	for _, dir := range k.mounts {
		err = errors.Join(err, exec.Command("umount", dir).Run())
	}
	return err
}

// child is the run of a real process. A signal fails only if it has just ended.
type child struct{ *proctest.Process }

func (child) struck() bool             { return false }
func (c child) kill()                  { c.Kill() }
func (c child) stop()                  { c.Signal(syscall.SIGTERM) }
func (c child) ended() <-chan struct{} { return c.Ended }

func (c child) wait() error {
	if err := c.Wait(); err != nil && err.Error() != "signal: terminated" { // that is before it handles signals
		return err
	}
	return nil
}

func (c child) setFrozen(frozen bool) {
	c.Signal(map[bool]syscall.Signal{true: syscall.SIGSTOP, false: syscall.SIGCONT}[frozen])
}

func (c child) standsStill() bool {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", c.Pid))
	for _, thread := range threads {
		if stat, err := os.ReadFile(thread); err == nil && !bytes.Contains(stat, []byte(") T ")) {
			return false
		}
	}
	return true
}
