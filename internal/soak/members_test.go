package soak

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"abad/client"
	"abad/internal/home"
	"abad/internal/tier"
	"abad/net/nettest"
)

// The members and the key change again and again under load, while single nodes or all of them are killed at
// random moments.
// At the end all members have one log with every acknowledged value once.
func TestMembersChangeAndNodesAreKilled(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	t.Run("new keys", func(t *testing.T) { changeAndKill(t) })
	t.Run("one key", func(t *testing.T) { changeAndKill(t, "--keep-key") })
}

func changeAndKill(t *testing.T, flags ...string) {
	t.Parallel()
	seed := uint64(time.Now().UnixNano())
	t.Logf("seed %d", seed)
	r := rand.New(rand.NewPCG(3, seed))
	m := &members{cluster: newCluster(t, 4), r: r, flags: flags}
	first := m.roster(0).Group.PublicKey().String()
	m.startAll()
	m.ready(m.all()...)
	load := m.load(1) // clients of the first members, who stay
	kills, changes := 0, map[string]int{}
	for begin, era := time.Now(), uint64(2); era <= 3 || time.Since(begin) < length(t, 0); era++ {
		changes[m.change()]++
		for range r.IntN(4) {
			load.reach(load.count()+r.IntN(30), time.Now().Add(time.Duration(r.IntN(1000))*time.Millisecond))
			some := []int{r.IntN(len(m.nodes))}
			if r.IntN(3) == 0 { // a power cut
				some = m.all()
			}
			m.kill(some...)
			kills += len(some)
			for _, i := range some {
				m.start(i)
			}
		}
		m.inEra(era)
		m.ready(m.all()...)
		if same := m.roster(0).Group.PublicKey().String() == first; same != (len(flags) > 0) {
			t.Errorf("era %d has the first key: %v", era, same)
		}
		if t.Failed() {
			return
		}
	}
	load.end()
	m.submit(0, "the last one")
	load.check(m.oneLog())
	m.noFaults()
	t.Logf("changes %v, %d kills, %d values acknowledged", changes, kills, load.count())
}

// All operators give a change up when the log already has the end of the era. The next era begins all the same.
func TestEverybodyGivesUpTooLate(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	m.submit(0, "before")
	for i := range m.nodes {
		command(t, "member", "renew", "--home", m.nodes[i].home)
	}
	m.poll("the end of the era", func() error {
		for _, d := range m.nodes { // a slow one follows the others without ever seeing it
			if log, err := os.ReadFile(d.log); err != nil || bytes.Contains(log, []byte("the log says when the era ends")) {
				return err
			}
		}
		return errors.New("no node has logged it")
	})
	for _, d := range m.nodes {
		if err := home.WriteChange(d.home, nil); err != nil {
			t.Fatal(err)
		}
	}
	m.inEra(2)
	m.submit(0, "after")
	m.oneLog()
}

// A member is killed when it has entered an era, and does not have its share of the key yet. When it comes back, the
// cluster has another key again.
func TestKilledBeforeItsShare(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	stay := &members{cluster: &cluster{t: t, nodes: m.nodes[:3]}}
	for era := range uint64(2) {
		for _, d := range stay.nodes {
			command(t, "member", "renew", "--home", d.home)
		}
		if stay.inEra(era + 2); era == 0 {
			m.inEra(2)
			m.kill(3)
			if err := os.Remove(filepath.Join(m.nodes[3].home, home.CoinKeyFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				t.Fatal(err)
			}
		}
	}
	stay.submit(0, "without it")
	m.start(3)
	m.ready(m.all()...)
	m.oneLog()
}

// A new member dies as soon as the others know that it has its share. The cluster goes on without it, and changes its key again. Then the
// new member comes back, and so does the one whose place it has. That one was away too, and learns that it is out.
func TestNewMemberMissesItsEra(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 4)}
	first, err := os.ReadFile(filepath.Join(m.nodes[0].home, home.ClusterFile))
	if err != nil {
		t.Fatal(err)
	}
	m.startAll()
	m.ready(m.all()...)
	m.submit(0, "before")
	m.kill(3)
	old, card := *m.nodes[3], m.newcomer()
	m.nodes = slices.Delete(m.nodes, 3, 4)
	for i := range 3 {
		command(t, "member", "replace", "--home", m.nodes[i].home, "3", card)
	}
	command(t, "join", "--home", m.nodes[3].home, filepath.Join(m.nodes[0].home, home.ChangeFile))
	m.start(3)
	m.said(0, "the log says when the era ends") // if the new member dies before that, the others may wait for it
	m.kill(3)
	stay := &members{cluster: &cluster{t: t, nodes: m.nodes[:3]}}
	stay.inEra(2)
	for i := range 3 {
		command(t, "member", "renew", "--home", m.nodes[i].home)
	}
	stay.inEra(3)
	stay.submit(0, "after")
	m.start(3)
	m.ready(m.all()...)
	m.oneLog()

	m.nodes = append(m.nodes, &old)
	m.start(4)
	m.said(4, "this node is no longer a member")
	m.kill(4)
	if (&home.Home{Dir: old.home}).HasShare() {
		t.Error("the member that was away has left, and keeps its share")
	}
	command(t, "inspect", "--home", old.home) // its log stays
	m.nodes = m.nodes[:4]

	// A follower with the first cluster.toml follows through both changes, and knows them after a restart.
	key, dir, port := filepath.Join(t.TempDir(), "cluster.toml"), t.TempDir(), nettest.FreePorts(t, 1)
	if err := os.WriteFile(key, first, 0o600); err != nil {
		t.Fatal(err)
	}
	api, err := client.New(client.Config{URL: fmt.Sprint("http://127.0.0.1:", port)})
	if err != nil {
		t.Fatal(err)
	}
	m.nodes = append(m.nodes, &daemon{log: key + ".log", client: api, host: []string{
		program, "follow", "--home", filepath.Join(dir, "copy"), "--port", fmt.Sprint(port), "--key", key, "--api", fmt.Sprint("http://127.0.0.1:", m.first),
	}})
	m.start(4)
	m.oneLog()
	m.kill(4)
	m.start(4)
	m.submit(0, "more")
	m.oneLog()
}

// members is a cluster of 4 to 7 members. The first four stay, others come and go.
type members struct {
	*cluster
	r     *rand.Rand
	flags []string // of each change
	extra int      // members that have joined so far
}

// change makes the operators want a change, and starts or stops who joins or leaves. It returns what changes.
func (m *members) change() string {
	m.t.Helper()
	n := len(m.nodes)
	what := []string{"renew"}
	leaves := -1
	if n < 7 {
		what = append(what, "add", "add")
	}
	if n > 4 {
		what = append(what, "replace", "remove")
		leaves = 4 + m.r.IntN(n-4)
	}
	args := []string{what[m.r.IntN(len(what))]}
	joins := args[0] == "add" || args[0] == "replace"
	if args[0] == "replace" || args[0] == "remove" {
		args = append(args, fmt.Sprint(m.place(leaves)))
	} else {
		leaves = -1
	}
	if joins {
		args = append(args, m.newcomer())
	}
	// Enough operators want it, or all. The others have to follow.
	want := slices.DeleteFunc(m.r.Perm(n), func(i int) bool { return i == leaves })
	if m.r.IntN(2) == 0 {
		want = want[:n-(n-1)/3]
	}
	m.t.Logf("%v of %d members, by %v", args, n, want)
	for _, i := range want {
		command(m.t, slices.Concat([]string{"member", args[0], "--home", m.nodes[i].home}, m.flags, args[1:])...)
	}
	if joins {
		command(m.t, "join", "--home", m.nodes[n].home, filepath.Join(m.nodes[want[0]].home, home.ChangeFile))
		m.start(n)
	}
	if leaves >= 0 {
		m.kill(leaves)
		m.nodes = slices.Delete(m.nodes, leaves, leaves+1)
	}
	return args[0]
}

// place returns the number that a daemon has in its cluster.
func (m *members) place(i int) int { return int(m.home(i).Self) }

func (m *members) roster(i int) home.Roster { return m.home(i).Roster }

func (m *members) home(i int) *home.Home {
	m.t.Helper()
	h, err := home.LoadWithoutShare(m.nodes[i].home)
	if err != nil {
		m.t.Fatal(err)
	}
	return h
}

// newcomer makes the home of a new member, and returns its card.
func (m *members) newcomer() string {
	m.t.Helper()
	m.extra++
	port := nettest.FreePorts(m.t, 1)
	dir := filepath.Join(m.t.TempDir(), fmt.Sprint("new", m.extra))
	out, err := exec.Command(program, "card", "--home", dir, "--address", fmt.Sprint("127.0.0.1:", port), "--api-port", fmt.Sprint(port)).Output()
	if err != nil {
		m.t.Fatal(err)
	}
	url := fmt.Sprint("http://127.0.0.1:", port)
	node, err := client.New(client.Config{URL: url})
	if err != nil {
		m.t.Fatal(err)
	}
	m.nodes = append(m.nodes, &daemon{home: dir, log: dir + ".log", client: node, url: url})
	return string(out[:len(out)-1])
}

// inEra waits until all members are in an era.
func (m *members) inEra(era uint64) {
	m.t.Helper()
	for i, d := range m.nodes {
		m.poll(fmt.Sprintf("era %d at daemon %d", era, i), func() error {
			h, err := home.LoadWithoutShare(d.home)
			if err == nil && h.Roster.Ended.Era() != era {
				err = fmt.Errorf("it is in era %d", h.Roster.Ended.Era())
			}
			return err
		})
	}
}
