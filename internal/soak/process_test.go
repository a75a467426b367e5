package soak

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"abad/client"
	"abad/coin"
	"abad/internal/home"
	"abad/internal/proctest"
	"abad/internal/soak/knobs"
	"abad/net/nettest"
)

// process is a daemon in a trial. Faults overlap, so it counts those that keep it down or frozen.
type process struct {
	*daemon
	*target
	index  int // in the cluster
	role   role
	public string // its address in the roster
	plug   *plug
	liar   *lyingAPI // if it is Byzantine

	down, frozen int
	stopped      bool // it has got SIGSTOP
	leaves       bool
	prunes       bool
	stores       int  // how many it has lost
	damaged      bool // bytes of its store were changed

	// Since all were last back:
	rotten     bool // bytes were changed
	rolledBack bool
	edited     []question // in a backup that it has restored
	wasAway    bool       // peers may not have heard it

	// How much of its log [trial.checkRun] and [trial.checkLogs] have read.
	runsRead, blamesRead int
}

// adopt makes a process of a daemon, which is not started yet.
func (t *trial) adopt(d *daemon, name string, role role) *process {
	p := &process{daemon: d, index: slices.Index(t.nodes, d), role: role}
	d.log = filepath.Join(t.dir, name+".log")
	d.host = p.commandLine("start")
	url := d.url
	if role == byzantine {
		p.liar = newLiar(t.t, d.url)
		url = p.liar.url
	}
	p.target = newTarget(t.t, t.keys[0], name, url)
	p.faulty, p.store = role == byzantine, name
	t.setClock(p, 0)
	t.processes = append(t.processes, p)
	return p
}

func (p *process) commandLine(verb string, flags ...string) []string {
	return append([]string{"env", knobs.Env + "=" + p.knobsFile(), program, verb, "--home", p.home}, flags...)
}

func newTarget(t *testing.T, key *coin.PublicKey, name string, urls ...string) *target {
	open := func(fresh bool) *client.Client {
		c, err := client.New(client.Config{URL: urls[0], Others: urls[1:], Key: key, Records: true, Fresh: fresh})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		return c
	}
	return &target{name: name, plain: open(false), fresh: open(true), key: key}
}

// plugIn makes a node listen behind its address in the roster.
func (t *trial) plugIn(p *process, public string) {
	private := nettest.FreeAddrs(t.t, 1)[0]
	setConfig(t.t, p.home, "listen", private)
	p.public, p.plug = public, t.network.connect(public, private)
}

func (p *process) knobsFile() string { return p.home + ".knobs" }
func (p *process) data() string      { return filepath.Join(p.home, home.DataDir) }

func (t *trial) setClock(p *process, ahead time.Duration) {
	repeats := p.role == byzantine && !t.workload.oldRules.Load() // rules 1 do not prevent it
	if repeats && t.seed%2 == 0 {                                 // with stale headers of others, that sets a block's clock back
		ahead -= time.Hour
	}
	data, _ := json.Marshal(knobs.Knobs{Limits: t.limits, Clock: ahead, Byzantine: p.role == byzantine, Repeats: repeats, Archived: t.archivedFile()})
	t.must(os.WriteFile(p.knobsFile()+".new", data, 0o600))
	t.must(os.Rename(p.knobsFile()+".new", p.knobsFile()))
}

func (t *trial) must(err error) {
	t.t.Helper()
	if err != nil {
		t.t.Fatal(err)
	}
}

func (t *trial) shell(args ...string) {
	t.t.Helper()
	proctest.Output(t.t, exec.Command(args[0], args[1:]...))
}

// supervise does what a service manager does, and what the faults want.
func (t *trial) supervise() {
	for _, p := range t.processes {
		p.wasAway = p.wasAway || p.down > 0 || p.frozen > 0
		if p.proc != nil {
			select {
			case <-p.proc.Ended:
				err := p.proc.Wait()
				p.proc = nil
				t.ended(p, err)
			default:
			}
		}
		if p.down > 0 {
			t.kill(p.index)
			continue
		}
		if p.proc == nil {
			t.checkRun(p, nil)
			t.start(p.index)
			p.stopped = false
		}
		if frozen := p.frozen > 0; frozen != p.stopped {
			p.proc.Signal(map[bool]syscall.Signal{true: syscall.SIGSTOP, false: syscall.SIGCONT}[frozen]) // it may just have ended
			p.stopped = frozen
		}
	}
}

// ended judges a process that has ended by itself.
func (t *trial) ended(p *process, err error) {
	if p.leaves && logSays(t.t, p.daemon, "this node is no longer a member") {
		p.down++
		return
	}
	t.note("%s has ended: %v", p.name, err)
	p.wasAway = true
	t.checkRun(p, cmp.Or(err, errors.New("exit status 0")))
}

// changeStore tells the history that a process has another store from now on, or may get one at any time.
func (t *trial) changeStore(p *process) {
	p.stores++
	t.h.locked(func() {
		if p.store = ""; !p.damaged {
			p.store = fmt.Sprint(p.name, ", store ", p.stores)
		}
	})
}

// hold raises a counter of processes until release is called.
func (t *trial) hold(counter func(*process) *int, list ...*process) (release func()) {
	count := func(by int) {
		for _, p := range list {
			*counter(p) += by
		}
		t.supervise()
	}
	count(1)
	return func() { count(-1) }
}

func down(p *process) *int   { return &p.down }
func frozen(p *process) *int { return &p.frozen }

// snapshot copies a directory of a process as it is at one moment.
func (t *trial) snapshot(p *process, from, to string) {
	defer t.hold(frozen, p)()
	t.await("a frozen process", func() error {
		if p.proc == nil {
			return nil
		}
		threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", p.proc.Pid))
		for _, thread := range threads {
			if stat, err := os.ReadFile(thread); err == nil && !bytes.Contains(stat, []byte(") T ")) {
				return fmt.Errorf("%s runs", p.name)
			}
		}
		return nil
	})
	t.shell("cp", "-a", from, to)
}

// diskSize is nominal: a tmpfs takes only the memory that is used.
const diskSize = 16 << 30

// mountDisk puts a home on a file system of its own.
func (t *trial) mountDisk(dir string) {
	t.must(os.Rename(dir, dir+".new"))
	t.must(os.Mkdir(dir, 0o700))
	t.shell("mount", "-t", "tmpfs", "-o", fmt.Sprint("mode=700,size=", int64(diskSize)), "none", dir)
	t.mounts = append(t.mounts, dir)
	t.shell("cp", "-a", dir+".new/.", dir)
}

// leaveFree shrinks or grows the disk of a process.
func (t *trial) leaveFree(p *process, free int64) {
	t.await("another size of the disk", func() error { // the node may write meanwhile
		var disk syscall.Statfs_t
		t.must(syscall.Statfs(p.home, &disk))
		size := int64(disk.Blocks-disk.Bfree)*int64(disk.Bsize) + free
		return exec.Command("mount", "-o", fmt.Sprint("remount,size=", size), "--options-source", "disable", "none", p.home).Run()
	})
}

var (
	blame = regexp.MustCompile(`(?m)^.*(?:peer misbehaves|a member violated the protocol|a member does what no correct one does).* peer=(\d+).*$`)
	crash = regexp.MustCompile(`(?m)^(?:panic|fatal error): .*$`)
)

// unread returns the whole lines of the log after so many bytes, and counts them too.
func (p *process) unread(read *int) []byte {
	log, _ := os.ReadFile(p.log) // there is none before the first start
	log = log[*read : bytes.LastIndexByte(log, '\n')+1]
	*read += len(log)
	return log
}

// checkRun judges the last run of a process. exit is nil unless that has ended by itself.
func (t *trial) checkRun(p *process, exit error) {
	log := p.unread(&p.runsRead)
	at := crash.FindIndex(log)
	t.h.locked(func() {
		switch {
		case p.faulty:
		case at != nil:
			t.h.violate("limits", "%s: %s", p.name, log[at[0]:at[1]])
		case exit != nil:
			t.h.violate("recovery", "%s has ended by itself: %v\n%s", p.name, exit, log[max(0, len(log)-500):])
		}
	})
}

// checkLogs looks for correct nodes that others have caught in a contradiction. A node that was rolled back may contradict
// only what it has told a peer that was away: any other would have shown it its stamp. A process that is not plain keeps its
// number in all eras.
func (t *trial) checkLogs() {
	for _, p := range t.processes {
		for _, found := range blame.FindAllSubmatch(p.unread(&p.blamesRead), -1) {
			peer, _ := strconv.Atoi(string(found[1]))
			if p.faulty || peer < len(t.members) && (t.members[peer].faulty || t.members[peer].rolledBack && p.wasAway) {
				continue
			}
			t.h.locked(func() { t.h.violate("recovery", "%s blames a correct node: %s", p.name, found[0]) })
		}
	}
}
