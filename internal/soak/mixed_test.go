package soak

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"abad/bft"
	"abad/client"
	"abad/net/nettest"
)

// released is the release before this one. Its nodes and clients work together with today's.
const released = "112e69c"

// previous returns the program of that release, built from the repository's history with an application beside it.
var previous = sync.OnceValues(func() (string, error) {
	if shallow, err := exec.Command("git", "rev-parse", "--is-shallow-repository").Output(); err != nil || string(shallow) == "true\n" {
		return "", errShallow
	}
	source := filepath.Join(filepath.Dir(program), released)
	if err := os.Mkdir(source, 0o700); err != nil {
		return "", err
	}
	const build = `git -C "$(git rev-parse --show-toplevel)" archive "$0" | tar x -C "$1" && cd "$1" &&
		go build -trimpath -buildvcs=false -ldflags "-s -w" -o . ./cmd/abad ./examples/counter`
	if out, err := exec.Command("sh", "-c", build, released, source).CombinedOutput(); err != nil {
		return "", fmt.Errorf("build release %s: %w\n%s", released, err, out)
	}
	return filepath.Join(source, "abad"), nil
})

var errShallow = errors.New("this clone has no history")

// mixed is a cluster that release 112e69c has made.
type mixed struct {
	*members
	old string // program
}

func newMixed(t *testing.T) *mixed {
	t.Helper()
	old := oldProgram(t)
	m := &mixed{&members{cluster: newClusterBy(t, old, 4)}, old}
	for i := range m.nodes {
		m.runs(i, m.old)
	}
	return m
}

func oldProgram(t *testing.T) string {
	t.Helper()
	if os.Getenv(huntEnv) == "" {
		t.Skip("make hunt runs the previous release beside this one")
	}
	old, err := previous()
	if errors.Is(err, errShallow) {
		t.Skipf("RELEASE %s IS NOT TRIED: %v", released, err)
	}
	if err != nil {
		t.Fatal(err)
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

// oldClient submits with the program of the old release until the load ends. It repeats a value until it
// has a receipt.
func (l *load) oldClient(old string, node int) {
	l.done.Go(func() {
		for n := 0; l.stopping.Err() == nil; n++ {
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
	t.Parallel()
	m := newMixed(t)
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
			if d.cmd == nil {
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
	for _, d := range m.nodes[:3] { // the old one cannot want that, and follows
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
	m.noFaults()
	t.Logf("%d kills, %d values acknowledged", kills, load.count())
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
	t.Parallel()
	dir, first, cards := t.TempDir(), nettest.FreePorts(t, 4), filepath.Join(t.TempDir(), "cards.txt")
	m := &mixed{&members{cluster: clusterIn(t, dir, 4, first)}, oldProgram(t)}
	programs, list := []string{m.old, program, m.old, program}, []byte(nil)
	for i, d := range m.nodes {
		card, err := exec.Command(programs[i], "card", "--home", d.home, "--address", fmt.Sprint("127.0.0.1:", first+i), "--api-port", fmt.Sprint(first+i)).Output()
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, card...)
	}
	if err := os.WriteFile(cards, list, 0o600); err != nil {
		t.Fatal(err)
	}
	for i, d := range m.nodes {
		args := []string{"found", "--home", d.home, cards}
		if programs[i] == program {
			args = append(args, "--rules", "0")
		}
		if out, err := exec.Command(programs[i], args...).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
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
// need nothing but patience. Then a change of the key brings the new rules.
func TestRollingUpgrade(t *testing.T) {
	t.Parallel()
	m := newMixed(t)
	m.startAll()
	m.ready(m.all()...)
	load := m.load(1)
	load.oldClient(m.old, 1)
	for step, i := range []int{0, 0, 0, 1, 2, 3} {
		next := program
		if step == 1 {
			next = m.old
		}
		m.replace(i, next)
		m.together(fmt.Sprint("step ", step))
		if step == 0 { // the old program has to cope with what the new one keeps
			if err := m.nodes[0].client.PruneDecision(within(t), "step 0"); err != nil {
				t.Error(err)
			}
		}
		load.reach(load.count()+100, time.Now().Add(patience))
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
	t.Logf("%d values acknowledged", load.count())
}

// Hosts are upgraded one after the other, and then change their rules. All along they have one state, also after refused
// commands, and serve the clients of both releases. At the end, one of them reads the whole log again.
func TestRollingUpgradeOfHosts(t *testing.T) {
	t.Parallel()
	old := oldProgram(t)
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
		total += 2
		h.does(program, i, key, `{"add": 1, "add": 2}`, total)
		h.stop(i)
		d.host[0] = counterBeside(program)
		h.start(i)
	}
	use()
	from := h.last(3) + 16 // among the next commands
	for i, d := range h.nodes {
		h.stop(i)
		d.host = append(d.host, "--rules-from", fmt.Sprint(from))
		h.start(i)
	}
	use()
	h.refuses(old, 0, key, `{"add": 1, "add": 2}`, "twice")
	h.stop(0)
	if err := os.RemoveAll(c.nodes[0].home + "-host"); err != nil {
		t.Fatal(err)
	}
	h.start(0)
	h.checked = 0
	use()
}
