package faults

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/member/home"
	"abad/internal/testing/proctest"
	"abad/internal/testing/tier"
	"abad/net/nettest"
	"abad/topic"
)

// release is an earlier release whose nodes and clients work together with today's.
type release struct {
	commit string
	rules  bft.Rules              // the newest that it knows; with rules 1 came sealed values, --keep-key and today's hosts
	build  func() (string, error) // returns its program, which is built once, with an application beside it
}

// releases begins with the one before this.
var releases = []release{
	newRelease("c2a98e9", "go1.26.12", 3),
	newRelease("9eec08b", "go1.26.12", 2),
	newRelease("34f4a9c", "go1.26.12", 1),
	newRelease("112e69c", "go1.26.12", 0),
}

var errNoCommit = errors.New("this clone does not have the commit")

// newRelease builds with the Go of the release's time, because a later one has other JSON and Unicode.
func newRelease(commit, toolchain string, rules bft.Rules) release {
	return release{commit, rules, sync.OnceValues(func() (string, error) {
		if err := exec.Command("git", "cat-file", "-e", commit+"^{commit}").Run(); err != nil {
			return "", fmt.Errorf("%w: git: %w", errNoCommit, err)
		}
		source := filepath.Join(filepath.Dir(program), commit)
		if err := os.Mkdir(source, 0o700); err != nil {
			return "", err
		}
		const build = `git -C "$(git rev-parse --show-toplevel)" archive "$0" | tar x -C "$1" && cd "$1" &&
			GOTOOLCHAIN=$2 go build -buildvcs=false -ldflags "-s -w" -o . ./cmd/abad ./examples/counter`
		if out, err := exec.Command("sh", "-c", build, commit, source, toolchain).CombinedOutput(); err != nil {
			return "", fmt.Errorf("build: %w\n%s", err, out)
		}
		return filepath.Join(source, "abad"), nil
	})}
}

// withReleases runs a test with each release. Only the last one is built for every commit.
func withReleases(t *testing.T, test func(*testing.T, release)) {
	t.Parallel()
	for i, r := range releases {
		t.Run(r.commit, func(t *testing.T) {
			if i == 0 {
				tier.Slow(t)
			} else {
				tier.Release(t)
			}
			t.Parallel()
			test(t, r)
		})
	}
}

// mixed is a cluster that an earlier release has made.
type mixed struct {
	*members
	old string // program
}

func newMixed(t *testing.T, r release) *mixed {
	t.Helper()
	old := oldProgram(t, r)
	m := &mixed{&members{cluster: newClusterBy(t, old, 4)}, old}
	for i := range m.nodes {
		m.runs(i, m.old)
	}
	return m
}

func oldProgram(t *testing.T, r release) string {
	t.Helper()
	old, err := r.build()
	if errors.Is(err, errNoCommit) {
		tier.Lacks(t, fmt.Sprintf("release %s: %v", r.commit, err))
	}
	if err != nil {
		t.Fatalf("release %s: %v", r.commit, err)
	}
	return old
}

// runs says which program a node has from its next start on.
func (m *mixed) runs(i int, program string) {
	m.nodes[i].host = []string{program, "start", "--home", m.nodes[i].home}
}

// replace stops a node, and starts it with this program.
func (m *mixed) replace(i int, program string) {
	m.t.Helper()
	m.stop(i)
	m.runs(i, program)
	m.start(i)
	m.ready(i)
}

// goBack gives a node the old program again. That refuses the store if it was converted, and restores its backup.
func (m *mixed) goBack(i int, converted bool) {
	m.t.Helper()
	dir, backup := m.nodes[i].home, filepath.Join(m.t.TempDir(), "backup")
	command(m.t, "backup", "--api", m.nodes[i].url, backup)
	m.stop(i)
	if out, err := exec.Command(m.old, "inspect", "--home", dir).CombinedOutput(); converted && err == nil {
		m.t.Fatalf("the old program opens the store: %s", out)
	} else if !converted && err != nil {
		m.t.Fatalf("the old program refuses the store: %v: %s", err, out)
	}
	command(m.t, "inspect", "--home", dir)
	if err := os.RemoveAll(filepath.Join(dir, home.DataDir)); err != nil {
		m.t.Fatal(err)
	}
	if out, err := exec.Command(m.old, "restore", "--home", dir, backup).CombinedOutput(); err != nil {
		m.t.Fatalf("restore: %v: %s", err, out)
	}
	m.runs(i, m.old)
	m.start(i)
	m.ready(i)
}

// oldClient submits with the program of the old release until the load ends. It repeats a value until it
// has a receipt.
func (l *load) oldClient(old string, node int) {
	l.done.Go(func() {
		for n := range l.turns {
			id, value := client.NewID(), fmt.Sprintf("old client of node %d, value %d", node, n)
			l.mu.Lock()
			l.values[id] = value
			l.mu.Unlock()
			var errs bytes.Buffer
			for begin := time.Now(); ; {
				cmd := exec.Command(old, "submit", "--api", fmt.Sprint("http://127.0.0.1:", l.c.first+node), "--id", id.String(), value)
				errs.Reset()
				cmd.Stderr = &errs
				out, err := cmd.Output()
				var r client.Receipt
				if _, bad := fmt.Sscanf(string(out), "%d %d", &r.Block, &r.Index); err == nil && bad == nil {
					l.acknowledge(id, r)
					break
				}
				if time.Since(begin) > patience {
					l.t.Errorf("%s: %v: %s", value, err, errs.String())
					l.stop()
					return
				}
			}
		}
	})
}

// An old node among new ones, under load by old and new clients, while nodes are killed now and then.
// It decides, agrees and attests with the others, and all have one log with every acknowledged value once.
func TestOneOldNode(t *testing.T) {
	withReleases(t, oneOldNode)
}

func oneOldNode(t *testing.T, earlier release) {
	m := newMixed(t, earlier)
	for i := range 3 {
		m.runs(i, program)
	}
	m.startAll()
	m.ready(m.all()...)
	load := m.load(1)
	load.oldClient(m.old, 0)
	load.oldClient(m.old, 3)
	r := rand.New(rand.NewPCG(4, uint64(time.Now().UnixNano())))
	kills := 0
	for deadline := time.Now().Add(length(t, 0)); kills < 4 || time.Now().Before(deadline) && !t.Failed(); kills++ {
		m.kill(r.IntN(4))
		for i, d := range m.nodes {
			if d.proc == nil {
				m.start(i)
			}
		}
		load.reach(load.count()+50+r.IntN(200), time.Now().Add(patience))
		m.together(fmt.Sprint("question ", kills))
	}
	for _, d := range m.nodes {
		command(t, "member", "renew", "--home", d.home)
	}
	m.inEra(2) // with the old rules
	m.ready(m.all()...)
	key := m.roster(3).Group.PublicKey().String()
	for _, d := range m.nodes[:3] { // the old one follows; one of 112e69c cannot want that
		command(t, "member", "renew", "--home", d.home, "--keep-key")
	}
	m.inEra(3)
	m.ready(m.all()...)
	if m.roster(3).Group.PublicKey().String() != key {
		t.Error("the key has not stayed")
	}
	m.together("with the kept key")
	load.end()
	m.submit(3, "the last one")
	load.check(m.oneLog())
	if earlier.rules >= 1 {
		m.sealTogether()
	}
	m.noFaults()
	t.Logf("%d kills, %d values acknowledged", kills, load.count())
}

// sealTogether checks that each program opens what the other one seals, and reads the text in its proofs.
func (m *mixed) sealTogether() {
	m.t.Helper()
	key := filepath.Join(m.nodes[3].home, home.ClusterFile)
	run := func(program, input string, args ...string) string {
		m.t.Helper()
		cmd := exec.Command(program, args...)
		cmd.Stdin = strings.NewReader(input)
		return proctest.Output(m.t, cmd)
	}
	type side struct{ program, url string }
	old, now := side{m.old, m.nodes[3].url}, side{program, m.nodes[0].url}
	for _, way := range [][2]side{{old, now}, {now, old}} {
		from, to, id := way[0], way[1], ""
		var at client.Position
		text := "sealed at " + from.url
		receipt := run(from.program, "", "submit", "--api", from.url, "--sealed", "--key", key, text)
		if _, err := fmt.Sscan(receipt, &at.Block, &at.Index, &id); err != nil {
			m.t.Fatalf("the receipt %q: %v", receipt, err)
		}
		m.oneLog() // so the other node has the block
		proof := run(to.program, "", "proof", "--api", to.url, id)
		if got := run(from.program, proof, "verify", "--key", key, "--proof", "-"); got != text {
			m.t.Errorf("%q is opened as %q", text, got)
		}
	}
}

// together checks that the nodes decide, agree and attest something, whatever their programs.
func (m *mixed) together(name string) {
	m.t.Helper()
	m.ready(m.all()...)
	ctx := within(m.t)
	for i, d := range m.nodes {
		_, voted := d.client.Vote(ctx, name, true)
		_, proposed := d.client.Propose(ctx, name, []byte("yes"))
		_, said := d.client.Attest(ctx, name, []byte("yes"))
		for _, err := range []error{voted, proposed, said} {
			refused := (*client.Error)(nil)
			if tooLate := errors.As(err, &refused) && refused.Status == http.StatusConflict; err != nil && !tooLate {
				m.t.Fatalf("node %d: %v", i, err)
			}
		}
	}
	for i, d := range m.nodes {
		decided, err := d.client.WaitDecision(ctx, name)
		if err != nil || decided.Value == nil || !*decided.Value {
			m.t.Fatalf("node %d: decision %+v, %v", i, decided, err)
		}
		agreed, err := d.client.WaitAgreement(ctx, name)
		if err != nil || string(agreed.Value) != "yes" {
			m.t.Fatalf("node %d: agreement %+v, %v", i, agreed, err)
		}
		attested, err := d.client.WaitAttestation(ctx, name)
		if err != nil || string(attested.Value) != "yes" {
			m.t.Fatalf("node %d: attestation %+v, %v", i, attested, err)
		}
	}
}

// Members found a cluster with programs of two releases.
func TestFoundersOfTwoReleases(t *testing.T) {
	withReleases(t, foundersOfTwoReleases)
}

func foundersOfTwoReleases(t *testing.T, earlier release) {
	dir, first, cards := t.TempDir(), nettest.FreePorts(t, 4), filepath.Join(t.TempDir(), "cards.txt")
	m := &mixed{&members{cluster: clusterIn(t, dir, 4, first)}, oldProgram(t, earlier)}
	programs, list := []string{m.old, program, m.old, program}, []byte(nil)
	for i, d := range m.nodes {
		card := proctest.Output(t, exec.Command(programs[i], "card", "--home", d.home, "--address", fmt.Sprint("127.0.0.1:", first+i), "--api-port", fmt.Sprint(first+i)))
		list = append(list, card...)
	}
	if err := os.WriteFile(cards, list, 0o600); err != nil {
		t.Fatal(err)
	}
	for i, d := range m.nodes {
		args := []string{"found", "--home", d.home, cards}
		if programs[i] == program && earlier.rules < bft.NewestRules {
			args = append(args, "--rules", fmt.Sprint(int(earlier.rules)))
		}
		proctest.Output(t, exec.Command(programs[i], args...))
		m.runs(i, programs[i])
	}
	m.startAll()
	m.ready(m.all()...)
	for i := range m.nodes {
		m.submit(i, fmt.Sprint("founder ", i))
	}
	m.oneLog()
	m.noFaults()
}

// A release is rolled out under load, one node after the other, and the first one goes back once. Clients
// need nothing but patience. Then a change of the key brings the new rules, and topics. If the release has topics
// already, they work at every step.
func TestRollingUpgrade(t *testing.T) {
	withReleases(t, rollingUpgrade)
}

func rollingUpgrade(t *testing.T, earlier release) {
	m := newMixed(t, earlier)
	m.startAll()
	m.ready(m.all()...)
	load := m.load(1)
	load.oldClient(m.old, 1)
	topics := m.scribe()
	early := topics.script()[0]
	hadTopics := earlier.rules >= topic.Rules // they came with today's store format
	if hadTopics {
		topics.resend(m.nodes...)
	}
	for step, i := range []int{0, 1, 2, 3} {
		m.replace(i, program)
		m.together(fmt.Sprint("step ", step))
		if hadTopics {
			topics.write(m.nodes[i])
			topics.check(m.nodes[i], m.nodes[3])
		} else if err := topics.appendAt(within(t), topics.at(m.nodes[3]), early); !hasCode(err, api.CodeNoTopics) { // it is the last one to be replaced
			t.Errorf("step %d: an entry gets %v", step, err)
		}
		if step == 0 { // the old program has to cope with what the new one keeps
			if err := m.nodes[0].client.PruneDecision(within(t), "step 0"); err != nil {
				t.Error(err)
			}
		}
		load.reach(load.count()+100, time.Now().Add(patience))
	}
	if hadTopics { // the old program goes on with the store and the index of the new one
		m.replace(0, m.old)
		topics.write(m.nodes[0])
		topics.check(m.nodes[0])
		m.replace(0, program)
	}
	m.goBack(0, !hadTopics) // last, because a restored node abstains from votes for the rest of its era
	load.reach(load.count()+100, time.Now().Add(patience))
	m.replace(0, program)
	if !hadTopics {
		if err := topics.submitAsValue(within(t), topics.at(m.nodes[0]), early); err != nil { // it does not count there, and can later
			t.Fatal(err)
		}
	}
	follower := m.follower()
	if earlier.rules >= 2 {
		follower.nodes[0].host[0] = m.old
		follower.start(0)
	}
	for _, d := range m.nodes {
		command(t, "member", "renew", "--home", d.home)
	}
	m.inEra(2)
	m.ready(m.all()...)
	load.reach(load.count()+100, time.Now().Add(patience))
	load.end()
	load.check(m.oneLog())
	m.noFaults()
	if now := m.status(0); now.Rules != bft.NewestRules {
		t.Errorf("the new era has rules %d", now.Rules)
	}
	topics.resend(m.nodes...)
	topics.check(m.nodes...)
	if first := topics.h.settledLog()[0]; !hadTopics && first.Block <= m.roster(0).Ended.Last().Height {
		t.Errorf("an entry counts at %s, before the upgrade", first.Position())
	}
	if earlier.rules >= 2 {
		m.oldClientWorks()
	}
	if earlier.rules == bft.NewestRules { // the old follower needs no help
		topics.check(follower.nodes[0])
		(&cluster{t: t, nodes: []*daemon{m.nodes[0], follower.nodes[0]}}).oneLog()
	} else if earlier.rules >= 2 {
		m.oldProgramOnlyFollows(m.restartAfterUpgrade(follower))
	}
	t.Logf("%d values acknowledged", load.count())
}

// Hosts are upgraded one after the other, and those of 112e69c then change their rules. All along they have one state, also
// after refused commands, and serve the clients of both releases. At the end, one of them reads the whole log again.
func TestRollingUpgradeOfHosts(t *testing.T) {
	withReleases(t, rollingUpgradeOfHosts)
}

func rollingUpgradeOfHosts(t *testing.T, earlier release) {
	old := oldProgram(t, earlier)
	c := newCluster(t, 4)
	h, key, total := c.hosts(), filepath.Join(t.TempDir(), "user.key"), 0
	use := func() {
		t.Helper()
		for i := range h.nodes {
			for _, client := range []string{old, program} {
				total++
				h.does(client, i, key, `{"add": 1}`, total)
				h.refuses(client, i, key, `{"add": 11}`, "add 1 to 10")
				h.refuses(client, i, key, `{"add": "one"}`, "error")
			}
		}
		h.oneState(h.last(3))
	}
	for _, d := range h.nodes {
		d.host[0] = counterBeside(old)
	}
	c.startAll()
	h.startAll()
	for i, d := range h.nodes {
		use()
		if earlier.rules == 0 {
			total += 2
			h.does(program, i, key, `{"add": 1, "add": 2}`, total)
		}
		h.stop(i)
		d.host[0] = counterBeside(program)
		h.start(i)
	}
	use()
	if earlier.rules == 0 {
		from := h.last(3) + 16 // among the next commands
		for i, d := range h.nodes {
			h.stop(i)
			d.host = append(d.host, "--rules-from", fmt.Sprint(from))
			h.start(i)
		}
		use()
	}
	h.refuses(old, 0, key, `{"add": 1, "add": 2}`, "twice")
	h.stop(0)
	if err := os.RemoveAll(c.nodes[0].home + "-host"); err != nil {
		t.Fatal(err)
	}
	h.start(0)
	h.checked = 0
	use()
}
