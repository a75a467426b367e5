package soak

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/home"
	"abad/net/nettest"
	"abad/topic"
)

// keepEnv names a directory for the logs and the timeline of each trial. Without it, only those of a failure are kept.
const keepEnv = "ABAD_SOAK_KEEP"

// violation begins each line that reports a broken promise.
const violation = "violation of "

// trial is one cluster of real daemons under a workload, through the rounds of faults of a plan.
type trial struct {
	*cluster
	plan
	dir      string // for logs and the timeline
	h        *history
	workload *workload
	network  *network
	mounts   []string

	processes []*process // all that there have been
	members   []*process // in the order of the roster, of the next era if that is wanted
	follower  *process
	archive   *process          // a follower without faults, which has the whole log; the follower itself if no node prunes
	fills     bool              // the follower has the archive among its sources
	era       uint64            // that the cluster is in, or on its way to
	keys      []*coin.PublicKey // by era
	open      []openVote

	total tally
	spans []span
	notes bytes.Buffer
}

// tally counts what trials have done.
type tally map[string]int

// A tally has these, and the names of the faults.
const (
	acceptedValues = "accepted values"
	refusedTurns   = "votes that stayed open and final through an upgrade"
	liarsUpgrade   = "upgrades with a Byzantine node"
)

// runTrial fails the test if a promise is broken. ownDisks gives each home a file system that can be filled.
func runTrial(test *testing.T, p plan, ownDisks bool, total tally) {
	test.Log(p)
	t := &trial{cluster: newCluster(test, len(p.roles)), plan: p, h: newHistory(), network: newNetwork(test), era: 1, total: total}
	t.workload = newWorkload(t.h, (&members{cluster: t.cluster}).roster(0).Cluster)
	t.workload.early = cmp.Or(p.limits.Values, 300) / 3
	if keep := os.Getenv(keepEnv); keep != "" {
		t.must(os.MkdirAll(keep, 0o700))
	}
	var err error
	t.dir, err = os.MkdirTemp(os.Getenv(keepEnv), fmt.Sprintf("abad-soak-%d-nodes-seed-%d-", len(p.roles), p.seed))
	t.must(err)
	defer t.report()
	t.workload.oldRules.Store(p.rules < 2)
	t.setUp(ownDisks)
	t.awaitAll()

	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { t.workload.run(ctx, p.seed, logClients) })
	running.Go(func() { t.workload.run(ctx, p.seed, topicClients) })
	stop := func() { cancel(); running.Wait() }
	defer stop()
	if p.retain > 0 {
		running.Go(func() { t.watchArchive(ctx) })
		t.await("the first pruning", func() error { return prunedPast(1, t.members) })
	}
	r := rand.New(rand.NewPCG(p.seed, 1))
	for round, calm := 0, true; round < p.rounds; round++ {
		drawn := t.drawRound(r)
		changes := slices.ContainsFunc(drawn, func(f fault) bool { return f.name == changeFault.name })
		if (changes || drawn[0].part == everything) && !calm {
			t.awaitAll()
		}
		t.round(r, drawn)
		if calm = r.IntN(3) > 0 || uint64(len(t.keys)) < t.era || round == p.rounds-1; calm {
			t.awaitAll()
		}
	}
	if t.workload.oldRules.Load() || t.rules < bft.NewestRules && t.era == 1 {
		t.round(r, []fault{changeFault})
		t.awaitAll()
	}
	if len(t.with(fragile)) > 0 { // a node that has lost its store votes on names only in the next era
		t.want(t.members, "renew")
		t.awaitAll()
	}
	stop()
	t.conclude(r)
}

func (t *trial) setUp(ownDisks bool) {
	first, err := home.ReadRoster(filepath.Join(t.nodes[0].home, home.ClusterFile))
	t.must(err)
	first.Window, first.Rules = t.window, t.rules
	t.keys = append(t.keys, first.Group.PublicKey())
	r := rand.New(rand.NewPCG(t.seed, 2))
	for i, role := range t.roles {
		d := t.nodes[i]
		t.must(os.WriteFile(filepath.Join(d.home, home.ClusterFile), first.Encode(), 0o600))
		if share := filepath.Join(d.home, home.CoinKeyFile); t.rules < bft.NewestRules { // its first line names the rules
			data, err := os.ReadFile(share)
			first := map[bft.Rules]string{2: "format 3\n"}[t.rules]
			t.must(errors.Join(err, os.WriteFile(share, append([]byte(first), data[bytes.IndexByte(data, '\n')+1:]...), 0o600)))
		}
		if ownDisks {
			t.mountDisk(d.home)
		}
		p := t.adopt(d, fmt.Sprint("node", i), role)
		t.plugIn(p, first.Nodes[i].Addr)
		t.configureRetention(p)
		if role == fragile && r.IntN(2) == 0 {
			scrubOften(t.t, d.home)
		}
		t.members = append(t.members, p)
	}
	t.follower = t.newFollower("follower", first, ownDisks)
	if t.archive = t.follower; t.retain > 0 {
		t.archive = t.newFollower("archive", first, ownDisks)
	}
	t.tellAddresses()
}

func (t *trial) newFollower(name string, first home.Roster, ownDisk bool) *process {
	dir, port := filepath.Join(t.t.TempDir(), name), nettest.FreePorts(t.t, 1)
	_, err := home.NewFollower(dir, port)
	t.must(err)
	if ownDisk {
		t.mountDisk(dir)
	}
	t.must(os.WriteFile(dir+".toml", first.Encode(), 0o600))
	d := &daemon{home: dir, url: fmt.Sprint("http://127.0.0.1:", port)}
	d.client, err = client.New(client.Config{URL: d.url})
	t.must(err)
	t.nodes = append(t.nodes, d)
	return t.adopt(d, name, follower)
}

// followers returns the follower, and then the archive if that is another process.
func (t *trial) followers() []*process { return slices.Compact([]*process{t.follower, t.archive}) }

func (t *trial) memberURLs() (urls []string) {
	for _, p := range t.members {
		urls = append(urls, p.plain.URL())
	}
	return urls
}

// tellSources restarts the followers whose sources have changed.
func (t *trial) tellSources() {
	for _, p := range t.followers() {
		urls := t.memberURLs()
		if p == t.follower && t.fills {
			urls = append(urls, t.archive.url)
		}
		host := p.commandLine("follow", "--key", p.home+".toml", "--api", strings.Join(urls, ","))
		if !slices.Equal(host, p.host) {
			p.host = host
			t.kill(p.index)
		}
	}
}

// tellAddresses gives the addresses of the members to the clients and the followers.
func (t *trial) tellAddresses() {
	t.tellSources()
	var to targets
	for _, p := range t.members {
		to.members = append(to.members, p.target)
	}
	if old := t.workload.targets.Load(); old != nil && slices.Equal(old.members, to.members) {
		return
	}
	urls := t.memberURLs()
	for i, p := range t.members { // a client begins with its first address
		if p.role == byzantine {
			urls[0], urls[i] = urls[i], urls[0]
			to.liars = append(to.liars, p.target)
		}
	}
	to.all, to.readers = newTarget(t.t, t.keys[0], everybody, urls...), append(slices.Clone(to.members), t.follower.target)
	t.workload.targets.Store(&to)
}

// drawRound returns one to four faults. A change of members comes first.
func (t *trial) drawRound(r *rand.Rand) (drawn []fault) {
	var weighted []fault
	for _, f := range t.faults {
		if f.possible(t) {
			weighted = append(weighted, slices.Repeat([]fault{f}, f.weight)...)
		}
	}
	for range 1 + r.IntN(4) {
		f := oneOf(r, weighted...)
		switch {
		case f.part == everything:
			return []fault{f}
		case slices.ContainsFunc(drawn, func(other fault) bool { return other.part == f.part }):
		case f.name == changeFault.name:
			drawn = slices.Insert(drawn, 0, f)
		default:
			drawn = append(drawn, f)
		}
	}
	return drawn
}

// round injects faults at about the same time, and returns when all are over.
func (t *trial) round(r *rand.Rand, drawn []fault) {
	type turn struct {
		due  time.Time
		next func() (time.Duration, bool)
	}
	var turns []*turn
	due := time.Now()
	for _, f := range drawn {
		own := rand.New(rand.NewPCG(t.seed, r.Uint64()))
		next, _ := iter.Pull(func(yield func(time.Duration) bool) {
			defer t.span(f.name)()
			f.inject(&trouble{trial: t, r: own, sleep: func(d time.Duration) { yield(d) }})
		})
		turns, due = append(turns, &turn{due, next}), due.Add(between(r, time.Millisecond, 7*short))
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

// tick lets a moment pass, and ends the trial at the first violation.
func (t *trial) tick(most time.Duration) {
	<-time.After(min(most, 50*time.Millisecond))
	t.supervise()
	broken := false
	t.h.locked(func() { broken = len(t.h.violations) > 0 })
	if broken {
		t.t.FailNow()
	}
}

// await waits for something that must happen without a person.
func (t *trial) await(what string, check func() error) { t.awaitWith(t.tick, what, check) }

// until is await for a fault. The other faults of the round go on meanwhile.
func (f *trouble) until(what string, check func() error) {
	f.awaitWith(func(pause time.Duration) { f.sleep(min(pause, short)) }, what, check)
}

func (t *trial) awaitWith(sleep func(time.Duration), what string, check func() error) {
	for late, pause := time.Now().Add(2*patience), time.Millisecond; ; pause *= 2 {
		err := check()
		if err == nil {
			return
		}
		if time.Now().After(late) {
			t.h.locked(func() { t.h.violate("progress", "waited in vain for %s, %v: %v", what, 2*patience, err) })
			t.tellStatus()
		}
		pause = min(pause, time.Second)
		sleep(pause)
	}
}

// try is await for a request.
func (t *trial) try(what string, ask func(context.Context) error) {
	t.await(what, func() error {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		return ask(ctx)
	})
}

func (t *trial) submitAt(p *process) {
	t.try("receipt from "+p.name, func(ctx context.Context) error {
		return t.workload.sendNew(ctx, p.target, t.workload.newValue(rand.New(rand.NewPCG(t.seed, 3))))
	})
}

// awaitReady waits for a node in the latest era. How long a catch-up takes depends on the machine, so the wait begins anew each
// time that the node has halved its distance.
func (t *trial) awaitReady(p *process) {
	for ready, behind := false, uint64(math.MaxUint64); !ready; {
		t.try("readiness of "+p.name, func(ctx context.Context) error {
			s, err := p.plain.Status(ctx)
			switch ready = err == nil && s.Ready && s.Era == t.era; {
			case err != nil || ready:
				return err
			case s.Behind > 0 && s.Behind <= behind/2:
				behind = s.Behind
				return nil
			}
			return fmt.Errorf("it is in era %d of %d, %q", s.Era, t.era, s.Unready)
		})
	}
}

// awaitAll waits until every correct member is in the latest era and takes values, those that leave have gone, and the follower
// is up to date.
func (t *trial) awaitAll() {
	defer t.span(recoverySpan)()
	t.supervise()
	for _, p := range t.with(plain, fragile) {
		t.awaitReady(p)
		t.submitAt(p)
		if p.rotten {
			t.readHeaders(p)
		}
		t.checkEdited(p)
	}
	t.await("end of the members that leave", func() error {
		if i := slices.IndexFunc(t.processes, func(p *process) bool { return p.leaves && p.down == 0 }); i >= 0 {
			return fmt.Errorf("%s runs", t.processes[i].name)
		}
		return nil
	})
	roster, err := home.ReadRoster(filepath.Join(t.with(plain)[0].home, home.ClusterFile))
	t.must(err)
	if uint64(len(t.keys)) < t.era {
		t.keys = append(t.keys, roster.Group.PublicKey())
	}
	if t.era > 1 && roster.Rules < bft.NewestRules {
		t.t.Fatalf("%sprogress: era %d still has protocol version %d", violation, t.era, roster.Rules)
	}
	if t.workload.upgrade.Load() {
		t.endUpgrade()
	}
	t.tellAddresses()
	t.supervise()
	t.try("fresh read at the follower", func(ctx context.Context) error {
		_, err := t.follower.fresh.Fresh(ctx)
		return err
	})
	t.checkLogs()
	for _, p := range t.processes {
		p.rotten, p.rolledBack, p.wasAway = false, false, false
	}
}

// conclude asks everybody for everything, when the clients have stopped.
func (t *trial) conclude(r *rand.Rand) {
	w, correct := t.workload, t.with(plain, fragile)
	for _, q := range w.questions {
		t.putQuestion(r, q, someOf(r, 2, correct)...)
	}
	for _, q := range []question{voteOn(0), agreementOn(0)} { // these are new
		t.putQuestion(r, q, correct...)
	}
	for _, a := range t.h.accepted {
		a.expired = a.expired || !slices.Contains(w.targets.Load().members, a.by)
		if !a.expired && !t.h.logged(a.value) && !slices.ContainsFunc(a.probes, t.h.logged) {
			t.try("probe for "+a.label, func(ctx context.Context) error { return w.probe(ctx, a) })
		}
	}
	topics := t.finishTopics(rand.New(rand.NewPCG(t.seed, 4)))
	for _, p := range correct { // what it has accepted comes before
		t.submitAt(p)
	}
	held, end := t.checkCopies(r), t.end().Block
	t.h.conclude(held[t.archive])
	for what, count := range t.h.checkTopics(held[t.archive], t.lastWithoutTopics()) {
		t.total[what] += count
	}
	w.checkDecisions(t.keys)
	for _, p := range append(correct, t.followers()...) {
		t.checkBeacons(p, end)
	}
	t.supervise()
	t.checkLogs()
	t.retire(r, held, topics)
	for _, p := range t.processes {
		t.checkRun(p, nil)
	}
}

// lastWithoutTopics returns the last block before the upgrade, which is the first change of members.
func (t *trial) lastWithoutTopics() uint64 {
	if t.rules >= topic.Rules {
		return 0
	}
	roster, err := home.ReadRoster(filepath.Join(t.with(plain)[0].home, home.ClusterFile))
	t.must(err)
	return roster.Ended[0].Height
}

// note adds a line to the story of the trial.
func (t *trial) note(format string, args ...any) {
	fmt.Fprintf(&t.notes, "%s %8v %s\n", time.Now().Format("15:04:05.000"), t.h.now(), fmt.Sprintf(format, args...))
}

// report ends a trial. It keeps the logs, the story and the timeline if anybody may want them, and after a failure the homes too.
func (t *trial) report() {
	total := t.total
	t.kill(t.all()...)
	for _, v := range t.h.violations[:min(5, len(t.h.violations))] {
		t.t.Error(violation + v)
		t.note("%s", violation+v)
	}
	total["trials"]++
	for _, a := range t.h.accepted {
		if total[acceptedValues]++; !t.h.logged(a.value) {
			total[acceptedValues+" that are not in the log"]++
		}
	}
	for _, s := range t.spans {
		total[s.name]++
	}
	for _, s := range t.workload.samples {
		if total["operations"]++; s.answered {
			total["answered: "+s.kind]++
		}
	}
	err := errors.Join(
		os.WriteFile(filepath.Join(t.dir, "story.txt"), t.notes.Bytes(), 0o600),
		os.WriteFile(filepath.Join(t.dir, "timeline.svg"), t.timeline(), 0o600))
	if t.t.Failed() {
		for _, p := range t.processes {
			err = errors.Join(err, exec.Command("cp", "-a", p.home, filepath.Join(t.dir, p.name)).Run())
		}
		t.t.Logf("logs, homes, story.txt and timeline.svg are in %s\nthe same faults again: ABAD_HUNT=1s ABAD_HUNT_SEED=%d go test ./internal/soak -run '^%s$'",
			t.dir, t.seed, strings.Split(t.t.Name(), "/")[0])
		t.nodes = nil // their logs are too long to show
	} else if os.Getenv(keepEnv) == "" {
		err = errors.Join(err, os.RemoveAll(t.dir))
	}
	for _, dir := range t.mounts {
		err = errors.Join(err, exec.Command("umount", dir).Run())
	}
	if err != nil {
		t.t.Error(err)
	}
}
