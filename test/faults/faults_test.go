package faults

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"abad/batch"
	"abad/internal/testing/knobs"
	"abad/net/nettest"
)

// fault is a kind of trouble. It undoes what it has done before it returns, but for the damage.
type fault struct {
	name   string
	weight int
	part   string // what it works on: a round has one fault for each part
	inject func(*trouble)

	needs  role            // a member with it; "": none
	only   func(plan) bool // nil: any plan can have it
	causes []knobs.Event   // at which the next faults of its round can strike
}

// everything is the part of a fault that has its round to itself, and begins when everybody is back.
const everything = "everything"

const short = 100 * time.Millisecond

var transfer = []knobs.Event{knobs.Download, knobs.Install}

var (
	killFault      = fault{name: "kill", weight: 6, part: "processes", inject: (*trouble).crash}
	changeFault    = fault{name: "change of members", weight: 5, part: "members", inject: (*trouble).changeMembers, causes: []knobs.Event{knobs.LastBlock}}
	departureFault = fault{name: "departure", inject: (*trouble).depart}
	outageFault    = fault{
		name: "long outage", weight: 10, part: "outage", inject: (*trouble).outage, only: plan.prunes,
		causes: []knobs.Event{outageEnds, outageEnds, outageEnds, knobs.Download, knobs.Install, knobs.Install},
	}
)

var faults = []fault{
	killFault,
	changeFault,
	departureFault,
	outageFault,
	badPagesFault,
	followerPagesFault,
	shortWritesFault,
	failedSyncsFault,
	lagFault,
	{name: "gap", weight: 1, part: "follower", inject: (*trouble).gap, only: plan.allPrune},
	{name: "moving freeze", weight: 2, part: "scheduler", inject: (*trouble).freeze},
	{name: "partition", weight: 3, part: "links", inject: (*trouble).partition},
	{name: "slow links", weight: 2, part: "delays", inject: (*trouble).slowLinks},
	{name: "wrong clocks", weight: 2, part: "clocks", inject: (*trouble).wrongClocks},
	{name: "full disk", weight: 2, part: "disks", inject: (*trouble).fillDisk},
	{name: "rot", weight: 6, part: "disks", inject: (*trouble).rot, needs: fragile},
	{name: "old store", weight: 2, part: "disks", inject: (*trouble).putBack, needs: fragile},
	{name: "old store in a stall", weight: 1, part: everything, inject: (*trouble).putBackInAStall, needs: fragile},
	{name: "lost store", weight: 3, part: "disks", inject: (*trouble).loseStore, needs: fragile, causes: transfer},
	{name: "own backup", weight: 3, part: "disks", inject: (*trouble).restoreOwnBackup, needs: fragile, causes: transfer},
	{name: "foreign backup", weight: 4, part: "disks", inject: (*trouble).restoreForeignBackup, needs: fragile, causes: transfer},
	{name: "twins", weight: 5, part: "twins", inject: (*trouble).twins, needs: byzantine},
	{name: "other lies", weight: 2, part: "lies", inject: (*trouble).changeLies, needs: byzantine},
}

func faultNamed(name string) fault {
	i := slices.IndexFunc(faults, func(f fault) bool { return f.name == name })
	if i < 0 {
		panic("there is no fault named " + name)
	}
	return faults[i]
}

func (f fault) possible(p plan) bool {
	hasRole := f.needs == "" || slices.ContainsFunc(p.Nodes, func(s settings) bool { return s.Role == f.needs })
	return hasRole && (f.only == nil || f.only(p))
}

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

// someFragile returns up to so many fragile nodes, which count among the f until all are back.
func (f *trouble) someFragile(most int) []*process {
	victims := someOf(f.r, 1+f.r.IntN(most), f.with(fragile))
	for _, p := range victims {
		p.recovering = true
	}
	return victims
}

// crash kills one, some or all processes several times, also while they start. Some get a moment to stop in order. If an event
// has set it off, it strikes at that event each time.
func (f *trouble) crash() {
	if f.caught != nil && f.moment.At != knobs.Write && f.r.IntN(3) > 0 {
		f.crashAtEachWrite(f.caught)
		return
	}
	for turns := 1 + f.r.IntN(4); turns > 0; turns-- {
		everybody := append(slices.Clone(f.members), f.follower)
		victims, caught, mend := someOf(f.r, oneOf(f.r, 1, 1, 1, 2, 3, len(everybody)), everybody), f.caught, func() {}
		switch way := f.r.IntN(4); {
		case caught != nil:
			victims[0] = caught
		case way == 0:
			f.stopInOrder(victims)
		case way == 1:
			mend = f.lastWords(victims)
		}
		f.note("kill %s", names(victims))
		start := f.hold(down, victims...)
		mend()
		f.sleep(oneOf(f.r, 0, between(f.r, 0, 2*time.Second)))
		start()
		if caught != nil && turns > 1 {
			f.awaitMoment(drawMoment(f.r, f.moment.At), never, caught)
		} else {
			f.pause(0, time.Second)
		}
	}
}

// crashAtEachWrite kills a process once at each place in the code that writes, until it has done what it was at. To count
// writes would skip the last ones, because each start has less left to do.
func (f *trouble) crashAtEachWrite(p *process) {
	next := moment{At: f.moment.At, Writes: 1, passed: callSites{}}
	for writes := 1; f.caught != nil && writes <= f.moment.mostWrites(); writes++ {
		f.note("kill %s", p.name)
		f.hold(down, p)()
		f.awaitMoment(next, never, p)
	}
}

// lastWords lets the next frames of nodes that are about to die reach only one peer.
func (f *trouble) lastWords(dying []*process) (mend func()) {
	const framesOfABlock = 12
	f.countingFrames++
	defer func() { f.countingFrames-- }()
	for range 1 + f.r.IntN(framesOfABlock) {
		if f.awaitMoment(moment{At: knobs.Frame}, never, dying...); f.caught == nil {
			break
		}
	}
	var links []link
	for _, p := range dying {
		peers := slices.DeleteFunc(f.plugged(), func(peer *process) bool { return peer == p || peer.isAway() })
		for _, deaf := range someOf(f.r, max(0, len(peers)-1), peers) {
			links, deaf.wasAway = append(links, link{p, deaf}), true
		}
	}
	mend = f.network.cut(links)
	f.pause(time.Millisecond, short/2)
	return mend
}

func (f *trouble) stopInOrder(list []*process) {
	f.note("stop %s", names(list))
	late := time.Now().Add(time.Second)
	for _, p := range list {
		if p.run == nil || p.stopped {
			continue
		}
		p.run.stop()
		select {
		case <-p.run.ended():
			if err := p.run.wait(); err != nil {
				f.ended(p, err)
			}
			p.run = nil
		case <-time.After(time.Until(late)):
			p.kill()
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
	return slices.DeleteFunc(slices.Clone(t.processes), func(p *process) bool { return p.public == "" })
}

func both(a, b *process) []link { return []link{{a, b}, {b, a}} }

// partition cuts the nodes into two sides, or cuts single links in one direction.
func (f *trouble) partition() {
	for range 1 + f.r.IntN(3) {
		var links []link
		side := someOf(f.r, 1+f.r.IntN(len(f.members)/2), f.members)
		oneWay := f.r.IntN(3) == 0
		for _, a := range f.plugged() {
			for _, b := range f.plugged() {
				if oneWay && f.r.IntN(4) == 0 {
					links = append(links, link{a, b})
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
		for _, p := range victims {
			f.network.slowDown(p, slowness{delay, loss})
			p.wasAway = true
		}
	}
	delay, loss := between(f.r, 5*time.Millisecond, 2*short), oneOf(f.r, 0, 0.02, 0.2)
	f.note("delay the packets of %s by %v, and lose %v of them", names(victims), delay, loss)
	set(delay, loss)
	f.pause(time.Second, 4*time.Second)
	set(0, 0)
}

// wrongClocks sets any number of clocks wrong. Rules 1 promise nothing then.
func (f *trouble) wrongClocks() {
	if f.rules < 2 {
		return
	}
	victims, offsets := f.some(f.members), []time.Duration{3 * time.Second, 20 * time.Second, time.Hour, 48 * time.Hour}
	sign := oneOf[time.Duration](f.r, -1, -1, 1)
	for _, p := range victims {
		p.clockError = sign * oneOf(f.r, offsets...)
		f.tellKnobs(p)
		f.note("the clock of %s is off by %v", p.name, p.clockError)
	}
	f.pause(time.Second, 5*time.Second)
	for _, p := range victims {
		p.clockError = 0
		f.tellKnobs(p)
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
	for _, p := range f.someFragile(2) {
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
		for _, dir := range []string{topicsDir, valuesDir} {
			if what := damageTopics(f.t, f.r, p.daemon, dir, oneOf(f.r, slices.Sorted(maps.Keys(damagesOfTopics))...)); what != "" {
				f.note("damage the topics of %s: %s", p.name, what)
				f.total[damagedTopics]++
			}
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
	p := f.someFragile(1)[0]
	restore := f.backUp(p)
	f.pause(0, time.Second)
	p.rolledBack = true
	restore()
}

// putBackInAStall does that while all peers hear the node, and not each other. So it has spoken in epochs that stay open, and
// has no excuse for contradicting itself.
func (f *trouble) putBackInAStall() {
	p := f.someFragile(1)[0]
	thaw := f.hold(frozen, p)
	restore := f.backUp(p)
	f.pause(short, 5*short)
	var links []link
	for _, a := range f.members {
		for _, b := range f.members {
			if a != p && b != p {
				links = append(links, link{a, b})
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
	victims := f.someFragile(2)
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
		twin := f.adopt(f.nodes[len(f.nodes)-1], fmt.Sprint("twin", len(f.nodes)), p.settings, p.place, p.public)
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
		twin.public = ""
		p.liar.twins.Store(&[]string{p.url})
	}
	mend()
}

// changeLies gives the Byzantine nodes other ways to treat their peers. These last.
func (f *trouble) changeLies() {
	for _, p := range f.with(byzantine) {
		p.Lies = drawLies(f.r)
		f.note("%s lies: %+v", p.name, p.Lies)
		f.tellKnobs(p)
	}
}
