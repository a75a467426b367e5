package faults

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"abad/client"
	"abad/coin"
	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/member/home"
	"abad/internal/node/wire"
	"abad/internal/testing/knobs"
	"abad/internal/testing/proctest"
)

// process is a daemon in a trial. Faults overlap, so it counts those that keep it down or frozen.
type process struct {
	*daemon
	*target
	settings
	index   int // in the cluster
	place   int // in the roster, in all its eras; -1 for a follower
	role    role
	public  string    // its address in the roster; "" for a follower
	sources []string  // of a follower
	liar    *lyingAPI // if it is Byzantine
	run     run       // nil: it is down
	guests  []*target // clients with a member token that have only its address

	down, frozen int
	isolated     int
	stopped      bool          // its run is frozen
	clockError   time.Duration // besides that of its settings
	leaves       bool
	stores       int  // how many it has lost
	damaged      bool // bytes of its store were changed

	// Since all were last back:
	joins      bool
	recovering bool // a fault has taken or changed its store, or is about to
	rotten     bool // bytes were changed
	rolledBack bool
	edited     []question // in a backup that it has restored
	wasAway    bool       // peers may not have heard it

	// How much of its log [trial.checkRun] and [trial.checkLogs] have read.
	runsRead, checked int
}

// adopt makes a process of a daemon, which is not started yet.
func (t *trial) adopt(d *daemon, name string, s settings, place int, public string) *process {
	p := &process{daemon: d, settings: s, index: slices.Index(t.nodes, d), place: place, role: s.Role, public: public}
	d.log, d.client = filepath.Join(t.dir, name+".log"), must(client.New(client.Config{URL: d.url, Token: string(operatorToken)}))
	url := d.url
	if p.role == byzantine {
		p.liar = newLiar(t.t, d.url)
		url = p.liar.url
	}
	p.target = newTarget(t.t, t.keys[0], name, url)
	p.faulty.Store(p.role == byzantine)
	p.store = name
	t.backend.provide(p)
	t.tellKnobs(p)
	t.processes = append(t.processes, p)
	return p
}

// configure writes the settings of a process into its new home.
func (t *trial) configure(p *process) {
	store := p.Retain.lines()
	if p.Scrub > 0 {
		store = append(store, fmt.Sprintf(`scrub = "%vs"`, p.Scrub.Seconds()))
	}
	setStore(t.t, p.home, strings.Join(store, "\n"))
	addSetting(t.t, p.home, "limits", fmt.Sprintf("batch_target = %d\nmember_bytes = %d", p.BatchTarget, p.Quota))
	if t.Tokens {
		t.must(home.AcceptToken(filepath.Join(p.home, home.TokensFile), "operator", access.Operate, operatorToken))
	}
}

func newTarget(t *testing.T, key *coin.PublicKey, name string, urls ...string) *target {
	return newTargetWith(t, operatorToken, key, name, urls...)
}

func newTargetWith(t *testing.T, token access.Token, key *coin.PublicKey, name string, urls ...string) *target {
	open := func(fresh bool) *client.Client {
		c, err := client.New(client.Config{URL: urls[0], Others: urls[1:], Token: string(token), Key: key, Records: true, Fresh: fresh})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		return c
	}
	return &target{name: name, plain: open(false), fresh: open(true), key: key}
}

func (p *process) data() string { return filepath.Join(p.home, home.DataDir) }
func (p *process) isAway() bool { return p.down > 0 || p.isolated > 0 }
func (p *process) prunes() bool { return p.Retain.Blocks > 0 }

// rosterFile is the cluster.toml of a follower.
func (p *process) rosterFile() string { return p.home + ".toml" }

func (t *trial) tellKnobs(p *process) {
	k := knobs.Knobs{Limits: t.Limits, Clock: p.Clock + p.clockError, Byzantine: p.faulty.Load(), Lies: p.Lies, Archived: t.archivedFile()}
	k.Repeats = k.Byzantine && !t.workload.oldRules.Load() // rules 1 do not prevent it
	if k.Repeats && t.Seed%2 == 0 {                        // with stale headers of others, that sets a block's clock back
		k.Clock -= time.Hour
	}
	if k.PeerLags = t.withholdsBlocks; k.PeerLags {
		k.Lies.Answers = map[byte]knobs.Lie{}
		maps.Copy(k.Lies.Answers, p.Lies.Answers)
		k.Lies.Answers[wire.AskBlocks] = knobs.Ignore
	}
	if t.needsEverybody && p.role == byzantine { // it is free to withhold its approval, and then the trial would have no change
		k.Lies.Answers = maps.Clone(k.Lies.Answers)
		delete(k.Lies.Answers, wire.AskLinks)
	}
	t.backend.setKnobs(p, k)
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
		if p.run != nil && pace.Closed(p.run.ended()) {
			t.ended(p, p.run.wait())
		}
		if p.down > 0 {
			p.kill()
			continue
		}
		if p.run == nil {
			t.checkRun(p, nil)
			p.run, p.stopped = t.backend.start(p), false
		}
		if frozen := p.frozen > 0; frozen != p.stopped {
			p.run.setFrozen(frozen)
			p.stopped = frozen
		}
	}
}

func (p *process) kill() {
	if p.run != nil {
		p.run.kill()
		p.run = nil
	}
}

// ended judges a process that has ended by itself.
func (t *trial) ended(p *process, err error) {
	struck := p.run != nil && p.run.struck()
	p.run = nil
	if p.role == departed || p.leaves && logSays(t.t, p.daemon, "this node is no longer a member") {
		p.down++
		return
	}
	t.note("%s has ended: %v", p.name, err)
	p.wasAway = true
	if struck && err != nil && strings.Contains(err.Error(), syscall.EIO.Error()) { // a lack of space only halts it
		t.checkRun(p, nil)
		return
	}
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

func down(p *process) *int     { return &p.down }
func isolated(p *process) *int { return &p.isolated }
func frozen(p *process) *int   { return &p.frozen }

// snapshot copies a directory of a process as it is at one moment.
func (t *trial) snapshot(p *process, from, to string) {
	defer t.hold(frozen, p)()
	t.await("a frozen process", func() error {
		if p.run != nil && !p.run.standsStill() {
			return fmt.Errorf("%s runs", p.name)
		}
		return nil
	})
	t.shell("cp", "-a", from, to)
}

// leaveFree shrinks or grows the disk of a process.
func (t *trial) leaveFree(p *process, free int64) {
	t.await("another size of the disk", func() error { return t.backend.leaveFree(p, free) })
}
