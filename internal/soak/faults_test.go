package soak

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"abad/batch"
	"abad/internal/home"
	"abad/net/nettest"
)

// fault is a kind of trouble. It undoes what it has done before it returns, but for the damage.
type fault struct {
	name     string
	weight   int
	possible func(*trial) bool
	part     string // what it works on: a round has one fault for each part
	inject   func(*trouble)
}

// trouble is a fault under way. The faults of a round take turns in one goroutine, and each runs until it sleeps.
type trouble struct {
	*trial
	r     *rand.Rand
	sleep func(time.Duration)
}

// everything is the part of a fault that has its round to itself, and begins when everybody is back.
const everything = "everything"

const short = 100 * time.Millisecond

var (
	killFault   = fault{"kill", 4, always, "processes", (*trouble).crash}
	changeFault = fault{"change of members", 2, always, "members", (*trouble).changeMembers}
)

var faults = []fault{
	killFault,
	changeFault,
	{"moving freeze", 2, always, "scheduler", (*trouble).freeze},
	{"partition", 3, always, "links", (*trouble).partition},
	{"slow links", 1, always, "delays", (*trouble).slowLinks},
	{"wrong clocks", 2, newRules, "clocks", (*trouble).wrongClocks},
	{"full disk", 1, always, "disks", (*trouble).fillDisk},
	{"rot", 5, has(fragile), "disks", (*trouble).rot},
	{"old store", 1, has(fragile), "disks", (*trouble).putBack},
	{"old store in a stall", 1, has(fragile), everything, (*trouble).putBackInAStall},
	{"lost store", 1, has(fragile), "disks", (*trouble).loseStore},
	{"twins", 5, has(byzantine), "twins", (*trouble).twins},
	{"own backup", 1, has(fragile), "disks", (*trouble).restoreOwnBackup},
	{"foreign backup", 4, func(t *trial) bool { return has(fragile)(t) && t.era > 1 }, "disks", (*trouble).restoreForeignBackup}, // see docs/members.md
	{"long outage", 1, func(t *trial) bool { return t.retain > 0 }, everything, (*trouble).outage},
	{"gap", 2, (*trial).allPrune, "follower", (*trouble).gap},
}

func always(*trial) bool { return true }

func newRules(t *trial) bool { return t.era > 1 || t.rules >= 2 }

func has(r role) func(*trial) bool { return func(t *trial) bool { return len(t.with(r)) > 0 } }

func (f *trouble) pause(least, most time.Duration) { f.sleep(between(f.r, least, most)) }

// with returns the members that have one of these roles.
func (t *trial) with(roles ...role) []*process {
	return slices.DeleteFunc(slices.Clone(t.members), func(p *process) bool { return !slices.Contains(roles, p.role) })
}

func (f *trouble) some(list []*process) []*process { return someOf(f.r, 1+f.r.IntN(len(list)), list) }

func names(list []*process) string {
	var all []string
	for _, p := range list {
		all = append(all, p.name)
	}
	return strings.Join(all, ", ")
}

// crash kills one, some or all processes several times, also while they start. Some get a moment to stop in order.
func (f *trouble) crash() {
	for range 1 + f.r.IntN(4) {
		everybody := append(slices.Clone(f.members), f.follower)
		victims := someOf(f.r, oneOf(f.r, 1, 1, 1, 2, 3, len(everybody)), everybody)
		if f.r.IntN(3) == 0 {
			f.stopInOrder(victims)
		} else {
			f.note("kill %s", names(victims))
		}
		start := f.hold(down, victims...)
		f.sleep(oneOf(f.r, 0, between(f.r, 0, 2*time.Second)))
		start()
		f.pause(0, time.Second)
	}
}

func (f *trouble) stopInOrder(list []*process) {
	f.note("stop %s", names(list))
	late := time.Now().Add(time.Second)
	for _, p := range list {
		if p.proc == nil || p.stopped {
			continue
		}
		p.proc.Signal(syscall.SIGTERM)
		select {
		case <-p.proc.Ended:
			err := p.proc.Wait()
			if p.proc = nil; err != nil && err.Error() != "signal: terminated" { // that is before it handles signals
				f.ended(p, err)
			}
		case <-time.After(time.Until(late)):
			f.kill(p.index)
		}
	}
}

// freeze stops f nodes, and others at the moment when those go on.
func (f *trouble) freeze() {
	thaw := func() {}
	for range 3 + f.r.IntN(8) {
		victims := someOf(f.r, (len(f.members)-1)/3, f.members)
		f.note("freeze %s", names(victims))
		next := f.hold(frozen, victims...)
		thaw()
		thaw = next
		f.pause(short, 7*short)
	}
	thaw()
}

// plugged returns the processes that run as nodes, also twins and those that leave.
func (t *trial) plugged() []*process {
	return slices.DeleteFunc(slices.Clone(t.processes), func(p *process) bool { return !slices.Contains(t.network.plugs, p.plug) })
}

func both(a, b *process) []link { return []link{{a.plug, b.plug}, {b.plug, a.plug}} }

// partition cuts the nodes into two sides, or cuts single links in one direction.
func (f *trouble) partition() {
	for range 1 + f.r.IntN(3) {
		var links []link
		side := someOf(f.r, 1+f.r.IntN(len(f.members)/2), f.members)
		oneWay := f.r.IntN(3) == 0
		for _, a := range f.plugged() {
			for _, b := range f.plugged() {
				if oneWay && f.r.IntN(4) == 0 {
					links = append(links, link{a.plug, b.plug})
					a.wasAway, b.wasAway = true, true
				} else if !oneWay && slices.Contains(side, a) && !slices.Contains(side, b) {
					links = append(links, both(a, b)...)
					a.wasAway, b.wasAway = true, true
				}
			}
		}
		if oneWay {
			f.note("cut a quarter of the links in one direction")
		} else {
			f.note("cut off %s", names(side))
		}
		mend := f.network.cut(links)
		f.pause(3*short, 3*time.Second)
		mend()
	}
}

func (f *trouble) slowLinks() {
	victims := f.some(f.members)
	set := func(delay time.Duration, loss float64) {
		f.network.change(func() {
			for _, p := range victims {
				p.plug.delay, p.plug.loss, p.wasAway = delay, loss, true
			}
		})
	}
	delay, loss := between(f.r, 5*time.Millisecond, 2*short), oneOf(f.r, 0, 0.02, 0.2)
	f.note("delay the packets of %s by %v, and lose %v of them", names(victims), delay, loss)
	set(delay, loss)
	f.pause(time.Second, 4*time.Second)
	set(0, 0)
}

// wrongClocks sets any number of clocks wrong. Rules 1 promise nothing then.
func (f *trouble) wrongClocks() {
	victims, offsets := f.some(f.members), []time.Duration{3 * time.Second, 20 * time.Second, time.Hour, 48 * time.Hour}
	sign := oneOf[time.Duration](f.r, -1, -1, 1)
	for _, p := range victims {
		ahead := sign * oneOf(f.r, offsets...)
		f.setClock(p, ahead)
		f.note("the clock of %s is off by %v", p.name, ahead)
	}
	f.pause(time.Second, 5*time.Second)
	for _, p := range victims {
		f.setClock(p, 0)
	}
}

func (f *trouble) fillDisk() {
	p, free := oneOf(f.r, append(f.with(plain, fragile), f.follower)...), oneOf[int64](f.r, 0, 20<<20, 200<<20)
	f.note("the disk of %s has %d MiB left", p.name, free>>20)
	p.wasAway = true
	f.leaveFree(p, free)
	f.pause(time.Second, 4*time.Second)
	f.leaveFree(p, diskSize)
}

// rot changes bytes in a store: anywhere in a file, or where it has a [trouble.landmark]. It also damages the index of topics.
func (f *trouble) rot() {
	for _, p := range f.some(f.with(fragile)) {
		if f.r.IntN(2) == 0 { // that moves its recent writes to the segments
			f.stopInOrder([]*process{p})
			f.supervise()
			f.pause(5*short, time.Second)
		}
		p.rotten, p.damaged = true, true
		f.changeStore(p)
		kinds := filesByKind(f.t, p.data())
		for range 1 + f.r.IntN(6) {
			files := kinds[oneOf(f.r, kindsOfFiles...)]
			if len(files) == 0 {
				continue
			}
			path := oneOf(f.r, slices.Sorted(maps.Keys(files))...)
			at := someByte(f.r, path, files[path])
			if f.r.IntN(3) > 0 {
				path, at = findIn(kinds, f.landmark(), path, at)
			}
			if filepath.Base(path) == "REDO" { // damage to the last write looks like a crash, and the store goes back
				p.rolledBack = true
			}
			if changeByte(path, int64(at), 1<<f.r.IntN(8)) == nil { // otherwise the file is gone
				f.note("change byte %d of %s at %s", at, filepath.Base(path), p.name)
			}
		}
		if what := damageTopics(f.t, f.r, p.daemon, oneOf(f.r, slices.Sorted(maps.Keys(damagesOfTopics))...)); what != "" {
			f.note("damage the topics of %s: %s", p.name, what)
			f.total[damagedTopics]++
		}
	}
	f.pause(short, 2*time.Second)
}

// landmark returns bytes that every store has: of the hash of a block, or of the name, id or text of a value.
func (f *trouble) landmark() (some []byte) {
	v, id, _ := f.workload.oldValue(f.r)
	if v == nil || f.r.IntN(2) == 0 {
		f.h.locked(func() { some = oneOf(f.r, f.h.hashes...) })
		return some
	}
	name := batch.Value{ID: id, Payload: v.text}.Name()
	return oneOf(f.r, name[len(name)-8:], []byte(v.label+"\n"), id[:])
}

// findIn returns where segments or batch files have some bytes, or else the given place.
func findIn(kinds map[string]map[string]int, what []byte, path string, at int) (string, int) {
	for _, kind := range []string{"blocks", "values", "names", "batches"} {
		for file, used := range kinds[kind] {
			if i := bytes.Index(readStart(file, used), what); i >= 0 {
				return file, i + len(what)/2
			}
		}
	}
	return path, at
}

func readStart(path string, size int) []byte {
	data := make([]byte, size)
	if file, err := os.Open(path); err == nil {
		file.ReadAt(data, 0)
		file.Close()
	}
	return data
}

// putBack replaces a store by a copy from a moment ago.
func (f *trouble) putBack() {
	p := oneOf(f.r, f.with(fragile)...)
	restore := f.backUp(p)
	f.pause(0, time.Second)
	p.rolledBack = true
	restore()
}

// putBackInAStall does that while all peers hear the node, and not each other. So it has spoken in epochs that stay open, and
// has no excuse for contradicting itself.
func (f *trouble) putBackInAStall() {
	p := oneOf(f.r, f.with(fragile)...)
	thaw := f.hold(frozen, p)
	restore := f.backUp(p)
	f.pause(short, 5*short)
	var links []link
	for _, a := range f.members {
		for _, b := range f.members {
			if a != p && b != p {
				links = append(links, link{a.plug, b.plug})
			}
		}
	}
	defer f.network.cut(links)()
	thaw()
	f.pause(time.Second, 2*time.Second)
	restore()
	f.pause(2*time.Second, 3*time.Second)
}

// backUp copies a store, as nobody should, and returns what puts the copy back.
func (f *trouble) backUp(p *process) (restore func()) {
	old := filepath.Join(p.home, "snapshot")
	f.must(os.MkdirAll(p.data(), 0o700)) // it may just have been lost
	f.snapshot(p, p.data(), old)
	return func() {
		f.note("put back an old store of %s", p.name)
		defer f.hold(down, p)()
		f.must(os.RemoveAll(p.data()))
		f.must(os.Rename(old, p.data()))
		f.changeStore(p)
	}
}

func (f *trouble) loseStore() {
	victims := f.some(f.with(fragile))
	f.note("delete the store of %s", names(victims))
	defer f.hold(down, victims...)()
	for _, p := range victims {
		f.deleteStore(p)
	}
	f.pause(0, time.Second)
}

func (t *trial) deleteStore(p *process) {
	t.checkRun(p, nil)
	t.must(os.RemoveAll(p.data()))
	p.damaged = false
	t.changeStore(p)
}

// twins runs a second process with the home of each Byzantine node (Bano et al., 2020). Each other node hears one of the two,
// and which one changes. The second one then ends.
func (f *trouble) twins() {
	var pairs [][2]*process
	for _, p := range f.with(byzantine) {
		dir, api := filepath.Join(f.t.TempDir(), "twin"), nettest.FreeAddrs(f.t, 1)[0]
		f.snapshot(p, p.home, dir)
		setConfig(f.t, dir, "api", api)
		f.nodes = append(f.nodes, &daemon{home: dir, url: "http://" + api})
		twin := f.adopt(f.nodes[len(f.nodes)-1], fmt.Sprint("twin", len(f.nodes)), byzantine)
		f.plugIn(twin, p.public)
		p.liar.twins.Store(&[]string{p.url, twin.url})
		pairs = append(pairs, [2]*process{p, twin})
	}
	mend := func() {}
	for range 2 + f.r.IntN(10) {
		var links []link
		for _, pair := range pairs {
			correct := f.with(plain, fragile)
			side := someOf(f.r, 1+f.r.IntN(len(correct)-1), correct)
			f.note("%s hear %s in place of %s", names(side), pair[1].name, pair[0].name)
			for _, p := range f.plugged() {
				if slices.Contains(side, p) {
					links = append(links, both(p, pair[0])...)
				} else {
					links = append(links, both(p, pair[1])...)
				}
			}
		}
		next := f.network.cut(links)
		mend()
		mend = next
		f.supervise()
		for late := time.Now().Add(5 * time.Second); time.Now().Before(late) && !logSays(f.t, pairs[0][1].daemon, "peer connected"); {
			f.sleep(short)
		}
		f.pause(short, time.Second)
	}
	for _, pair := range pairs {
		p, twin := pair[0], pair[1]
		f.hold(down, twin)
		f.network.disconnect(twin.plug)
		p.liar.twins.Store(&[]string{p.url})
	}
	mend()
}

// changeMembers makes the operators want a change. It comes whenever the cluster gets to it, at the latest in [trial.awaitAll].
func (f *trouble) changeMembers() {
	if f.workload.oldRules.Load() {
		f.beginUpgrade(f.r)
	}
	args, operators := []string{oneOf(f.r, "renew", "replace", "add")}, slices.Clone(f.members)
	var leaver, newcomer *process
	switch last := len(f.members) - 1; {
	case args[0] == "add" && last == len(f.roles):
		leaver, args = f.members[last], []string{"remove", fmt.Sprint(last)}
		f.members = f.members[:last]
	case args[0] == "add":
		newcomer = f.newcomer(&args)
		f.members = append(f.members, newcomer)
	case args[0] == "replace":
		leaver = oneOf(f.r, f.with(plain)...)
		place := slices.Index(f.members, leaver)
		args = append(args, fmt.Sprint(place))
		newcomer = f.newcomer(&args)
		f.members[place] = newcomer
	}
	if f.r.IntN(3) == 0 {
		args = slices.Insert(args, 1, "--keep-key")
	}
	if f.r.IntN(2) == 0 && len(f.with(plain)) == len(f.members) { // the others have to follow
		operators = someOf(f.r, len(operators)-(len(operators)-1)/3, slices.DeleteFunc(operators, func(p *process) bool { return p == leaver }))
	}
	f.want(operators, args...)
	if newcomer != nil {
		correct := operators[slices.IndexFunc(operators, func(p *process) bool { return p.role != byzantine })]
		command(f.t, "join", "--home", newcomer.home, filepath.Join(correct.home, home.ChangeFile))
	}
	if leaver != nil {
		leaver.leaves = true
	}
	f.supervise()
}

// want runs abad member for some operators.
func (t *trial) want(operators []*process, args ...string) {
	t.note("abad member %.40s, by %s", strings.Join(args, " "), names(operators))
	for _, p := range operators {
		command(t.t, slices.Concat([]string{"member", args[0], "--home", p.home}, args[1:])...)
	}
	t.era++
}

// newcomer makes the home of a new member, and adds its card to a command line.
func (t *trial) newcomer(args *[]string) *process {
	card := (&members{cluster: t.cluster}).newcomer()
	*args = append(*args, card)
	d := t.nodes[len(t.nodes)-1]
	t.mountDisk(d.home)
	p := t.adopt(d, fmt.Sprint("new", len(t.nodes)), plain)
	public, _, _ := strings.Cut(card, "/")
	t.plugIn(p, public)
	t.configureRetention(p)
	return p
}
