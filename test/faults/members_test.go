package faults

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"abad/client"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/net/nettest"
	"abad/proof"
)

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
			if log, err := os.ReadFile(d.log); err != nil || bytes.Contains(log, []byte("the end of the era is scheduled")) {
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

// The certificate of a vote names the key that has signed it, also when the cluster has another one by now.
func TestAVoteIsProvedAfterANewKey(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 1)}
	m.start(0)
	m.ready(0)
	key, node := m.roster(0).Group.PublicKey(), m.nodes[0].client
	if _, err := node.Vote(within(t), "attack", true); err != nil {
		t.Fatal(err)
	}
	proved := func() {
		t.Helper()
		d, err := node.WaitDecision(within(t), "attack")
		if err := cmp.Or(err, proof.CheckDecision(key, d)); err != nil {
			t.Fatal(err)
		}
	}
	proved()
	command(t, "member", "renew", "--home", m.nodes[0].home)
	m.inEra(2)
	m.ready(0)
	proved()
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
	m.said(0, "the end of the era is scheduled") // if the new member dies before that, the others may wait for it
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

// The operator of a member that has missed changes gives it the present cluster.toml, as is necessary if all peers that it knew have left.
func TestEnterAnEraByHand(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	m.submit(3, "before")
	m.kill(3)
	away, stay := m.nodes[3], &members{cluster: &cluster{t: t, nodes: m.nodes[:3]}}
	for era := uint64(2); era <= 3; era++ {
		for _, d := range stay.nodes {
			command(t, "member", "renew", "--home", d.home)
		}
		stay.inEra(era)
		stay.submit(0, fmt.Sprint("era ", era))
	}
	if err := os.WriteFile(filepath.Join(away.home, home.ClusterFile), m.roster(0).Encode(), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(away.home, home.CoinKeyFile)); err != nil {
		t.Fatal(err)
	}
	m.start(3)
	m.ready(m.all()...)
	m.oneLog()
	m.noFaults()
	m.kill(0)
	m.submit(3, "it votes")
}

// members is a cluster whose members change.
type members struct {
	*cluster
	extra int // members that have joined so far
}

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

// follower returns a follower of the first two nodes, as a cluster of its own. It has the first cluster.toml.
func (m *members) follower() *cluster {
	m.t.Helper()
	dir, port := m.t.TempDir(), nettest.FreePorts(m.t, 1)
	key := filepath.Join(dir, home.ClusterFile)
	if err := os.WriteFile(key, m.roster(0).Encode(), 0o600); err != nil {
		m.t.Fatal(err)
	}
	f := clusterIn(m.t, dir, 1, port)
	f.nodes[0].host = []string{program, "follow", "--home", f.nodes[0].home, "--port", fmt.Sprint(port), "--key", key, "--api", m.nodes[0].url + "," + m.nodes[min(1, len(m.nodes)-1)].url}
	return f
}
