package faults

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/member/home"
	"abad/net/nettest"
	"abad/topic"
)

// trial is one cluster of daemons under a workload, through the rounds of faults of a plan.
type trial struct {
	*cluster
	plan
	backend    backend
	dir        string // for logs, the story and the timeline
	h          *history
	workload   *workload
	network    *network
	tokens     tokens
	background sync.WaitGroup

	processes []*process // all that there have been
	members   []*process // in the order of the roster, of the next era if that is wanted
	follower  *process
	archive   *process          // a follower without faults, which has the whole log; the follower itself if no node prunes
	fills     bool              // the follower has the archive among its sources
	era       uint64            // that the cluster is in, or on its way to
	keys      []*coin.PublicKey // by era
	rules     bft.Rules         // of the last of these
	open      []openVote
	// needsEverybody says that the pending change cannot begin without f members: they must approve it, or show their version.
	needsEverybody bool
	// withholdsBlocks says that no request for blocks reaches a node.
	withholdsBlocks bool

	total tally
	spans []span
	story *os.File
}

// tally counts what trials have done.
type tally map[string]int

// A tally has these, and the names of the faults.
const (
	acceptedValues = "accepted values"
	refusedTurns   = "votes that stayed open and final through an upgrade"
	liarsUpgrade   = "upgrades with a Byzantine node"
	secondUpgrades = "upgrades that needed a second change"
)

// runTrial fails the test if a promise is broken. It leaves its files in dir.
func runTrial(test *testing.T, p plan, newBackend func(*trial) backend, dir string, total tally) {
	t := &trial{cluster: newCluster(test, len(p.Nodes)), plan: p, dir: dir, h: newHistory(), network: newNetwork(), era: 1, rules: p.Rules, total: total}
	t.backend, t.story = newBackend(t), must(os.Create(filepath.Join(dir, storyFile)))
	t.workload = newWorkload(t.h, (&members{cluster: t.cluster}).roster(0).Cluster)
	t.workload.early = cmp.Or(p.Limits.Values, 300) / 3
	t.workload.oldRules.Store(p.Rules < 2)
	defer t.report()
	t.setUp()
	t.awaitAll()

	defer t.background.Wait()
	ctx, endPruning := context.WithCancel(context.Background())
	defer endPruning()
	if p.prunes() {
		t.background.Go(func() { t.watchArchive(ctx) })
	}
	stopClients := t.startClients()
	defer stopClients()
	t.awaitBlock(p.Age)
	t.playRounds()
	stopClients()
	t.checkPruning()
	endPruning() // a Byzantine node can make the log grow under the checks
	t.conclude(rand.New(rand.NewPCG(p.Seed, 1)))
}

func (t *trial) startClients() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { t.workload.run(ctx, t.plan, logClients) })
	running.Go(func() { t.workload.run(ctx, t.plan, topicClients) })
	running.Go(func() { t.workload.hurry(ctx, t.Seed) })
	if t.Tokens {
		t.tokens.r = rand.New(rand.NewPCG(t.Seed, 2))
	}
	return func() {
		t.tokens.r = nil
		cancel()
		running.Wait()
	}
}

// playRounds returns when all correct nodes are back.
func (t *trial) playRounds() {
	calm := true
	play := func(r round) {
		alone := faultNamed(r.Steps[0].Fault).part == everything
		if (alone || r.has(changeFault)) && !calm {
			t.awaitAll()
		}
		if r.has(changeFault) {
			t.prepareChange()
		}
		t.play(r)
		if calm = r.Calm || r.has(changeFault); calm {
			t.awaitAll()
		}
		if r.has(changeFault) && t.rules == 1 {
			t.renewAgain()
		}
	}
	upgrade := round{Steps: []step{{Fault: changeFault.name, Seed: t.Seed}}}
	for _, r := range t.Rounds {
		if t.rules == 1 && (r.has(departureFault) || r.has(changeFault) && r.has(outageFault)) { // the upgrade needs everybody
			play(upgrade)
		}
		play(r)
	}
	if t.rules == 1 {
		play(upgrade)
	}
	if !calm {
		t.awaitAll()
	}
	// A node that has lost its store votes on names only in the next era.
	if slices.ContainsFunc(t.with(plain, fragile), func(p *process) bool { return p.stores > 0 }) {
		t.want(t.with(plain, fragile), "renew")
		t.awaitAll()
	}
	t.awaitBlock(t.end().Block + leastRetain)
}

func (t *trial) setUp() {
	first, err := home.ReadRoster(filepath.Join(t.nodes[0].home, home.ClusterFile))
	t.must(err)
	first.Window, first.Rules = t.Window, t.Rules
	t.keys = append(t.keys, first.Group.PublicKey())
	for i, s := range t.Nodes {
		d := t.nodes[i]
		t.must(os.WriteFile(filepath.Join(d.home, home.ClusterFile), first.Encode(), 0o600))
		if share := filepath.Join(d.home, home.CoinKeyFile); t.Rules < bft.NewestRules { // its first line names the rules
			data, err := os.ReadFile(share)
			first := map[bft.Rules]string{2: "format 3\n"}[t.Rules]
			t.must(errors.Join(err, os.WriteFile(share, append([]byte(first), data[bytes.IndexByte(data, '\n')+1:]...), 0o600)))
		}
		p := t.adopt(d, fmt.Sprint("node", i), s, i, first.Nodes[i].Addr)
		t.configure(p)
		t.members = append(t.members, p)
	}
	t.follower = t.newFollower("follower", first, t.Follower)
	if t.archive = t.follower; t.prunes() {
		t.archive = t.newFollower("archive", first, retention{})
	}
	t.tellAddresses()
}

func (t *trial) newFollower(name string, first home.Roster, retain retention) *process {
	dir, port := filepath.Join(t.t.TempDir(), name), nettest.FreePorts(t.t, 1)
	_, err := home.NewFollower(dir, port)
	t.must(err)
	d := &daemon{home: dir, url: fmt.Sprint("http://127.0.0.1:", port)}
	t.nodes = append(t.nodes, d)
	p := t.adopt(d, name, settings{Role: follower, Retain: retain}, -1, "")
	if t.follower == nil && slices.ContainsFunc(t.Rounds, func(r round) bool { return r.has(followerPagesFault) }) {
		p.Scrub = followerScrub
	}
	t.configure(p)
	t.must(os.WriteFile(p.rosterFile(), first.Encode(), 0o600))
	return p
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
		if !slices.Equal(urls, p.sources) {
			p.sources = urls
			p.kill()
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

// tick lets a moment pass, and ends the trial at the first violation.
func (t *trial) tick(most time.Duration) {
	<-time.After(min(most, 50*time.Millisecond))
	t.supervise()
	t.rotateToken()
	broken := false
	t.h.locked(func() { broken = len(t.h.violations) > 0 })
	if broken {
		t.t.FailNow()
	}
}

// await waits for something that must happen without a person.
func (t *trial) await(what string, check func() error) { t.awaitWith(t.tick, 2*patience, what, check) }

// until is await for a fault. The other faults of the round go on meanwhile.
func (f *trouble) until(what string, check func() error) {
	f.awaitWith(func(pause time.Duration) { f.sleep(min(pause, short)) }, 2*patience, what, check)
}

func (t *trial) awaitWith(sleep func(time.Duration), limit time.Duration, what string, check func() error) {
	for late, pause := time.Now().Add(limit), time.Millisecond; ; pause *= 2 {
		err := check()
		if err == nil {
			return
		}
		if time.Now().After(late) {
			t.violate("progress", "waited in vain for %s, %v: %v", what, limit, err)
		}
		pause = min(pause, 4*short)
		for next := time.Now().Add(pause); time.Now().Before(next); {
			sleep(time.Until(next))
		}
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
		return t.workload.sendNew(ctx, p.target, t.workload.newValue(rand.New(rand.NewPCG(t.Seed, 3))))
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
	if t.isSimulated() { // there a node catches up at any load, and a long wait would only cost blocks
		defer t.workload.slow.Store(false)
		defer time.AfterFunc(4*time.Second, func() { t.workload.slow.Store(true) }).Stop()
	}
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
		if i := slices.IndexFunc(t.processes, func(p *process) bool { return p.leaves && p.down == 0 && p.role != departed }); i >= 0 {
			return fmt.Errorf("%s runs", t.processes[i].name)
		}
		return nil
	})
	if uint64(len(t.keys)) < t.era {
		t.enteredEra()
	}
	t.tellAddresses()
	t.supervise()
	t.try("fresh read at the follower", func(ctx context.Context) error {
		_, err := t.follower.fresh.Fresh(ctx)
		return err
	})
	if t.follower.rotten {
		t.awaitScrub(t.follower)
	}
	t.checkLogs()
	for _, p := range t.processes {
		p.joins, p.recovering, p.rotten, p.rolledBack, p.wasAway = false, false, false, false, false
	}
}

// conclude asks everybody for everything, when the clients have stopped.
func (t *trial) conclude(r *rand.Rand) {
	w, correct := t.workload, t.with(plain, fragile)
	t.note("the clients have stopped")
	t.h.accepted = slices.DeleteFunc(t.h.accepted, func(a *acceptance) bool { return a.by.faulty.Load() })
	t.checkTokens()
	for _, q := range w.questions {
		t.putQuestion(r, q, someOf(r, 2, correct)...)
	}
	for _, q := range []question{voteOn(0), agreementOn(0)} { // these are new
		t.putQuestion(r, q, correct...)
	}
	for _, a := range t.h.accepted {
		a.expired = a.expired || !slices.Contains(w.targets.Load().members, a.by)
		if !a.expired && !a.timeless && !t.h.logged(a.value) && !slices.ContainsFunc(a.probes, t.h.logged) {
			t.try("probe for "+a.label, func(ctx context.Context) error { return w.probe(ctx, a) })
		}
	}
	topics := t.finishTopics(rand.New(rand.NewPCG(t.Seed, 4)))
	for _, p := range correct { // what it has accepted comes before
		t.submitAt(p)
	}
	if t.isSimulated() {
		t.checkLatency()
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
	t.retire(r, held, topics)
	for _, p := range t.processes {
		t.checkRun(p, nil)
	}
	t.checkLogs()
}

// lastWithoutTopics returns the last block before the upgrade.
func (t *trial) lastWithoutTopics() (last uint64) {
	roster := t.roster()
	if roster.Rules < topic.Rules {
		return math.MaxUint64
	}
	for era, former := range roster.Former {
		if former.Rules < topic.Rules {
			last = roster.Ended[era].Height
		}
	}
	return last
}
