package faults

import (
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
)

// A cluster of 34f4a9c is upgraded node by node, and gets the newest rules with abad member renew. At each step it takes new values
// with all kinds of ids, and gets all earlier ones again.
func TestNoValueIsRepeatedAcrossRules(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	m := newMixed(t, releaseOf(t, "34f4a9c"))
	m.startAll()
	m.ready(m.all()...)
	var sent []batch.Value
	places := map[batch.ValueID]client.Position{}
	submit := func(node int, v batch.Value) {
		t.Helper()
		r, err := m.nodes[node%len(m.nodes)].client.SubmitID(within(t), v.ID, v.Payload)
		if err != nil {
			t.Fatalf("%s: %v", v.Payload, err)
		}
		at := client.Position{Block: r.Block, Index: r.Index}
		if first, again := places[v.ID]; again && first != at {
			t.Errorf("%s: at %s, and now at %s", v.Payload, first, at)
		}
		places[v.ID] = at
	}
	turn := 0
	step := func(name string, ids map[string]batch.ValueID) {
		t.Helper()
		for kind, id := range ids {
			sent = append(sent, batch.Value{ID: id, Payload: fmt.Appendf(nil, "%s, with %s", name, kind)})
		}
		turn++
		for i, v := range sent { // each time at another node
			submit(turn+i, v)
		}
	}
	usual := func() map[string]batch.ValueID {
		none, err := batch.ParseID(rand.Text())
		if err != nil {
			t.Fatal(err)
		}
		return map[string]batch.ValueID{"a right time": bornIn(0), "a time that is a little fast": bornIn(2 * time.Second), "no time": none}
	}
	underRules1 := func() map[string]batch.ValueID {
		ids := usual()
		ids["a time that is 8 hours fast"], ids["a time that is 3 days fast"] = bornIn(8*time.Hour), bornIn(72*time.Hour)
		ids["a time that is 20 years fast"], ids["a height"] = bornIn(20*365*24*time.Hour), batch.NewIDAfter(1, randomID())
		return ids
	}
	step("the old release", underRules1())
	for i := range m.nodes {
		m.replace(i, program)
		step(fmt.Sprint("node ", i, " is upgraded"), underRules1())
	}
	if got := command(t, "status", "--api", m.nodes[0].url); !strings.Contains(got, "abad member renew activates protocol version 3") {
		t.Errorf("the status does not say how to get the newest rules:\n%s", got)
	}
	follower := m.follower()
	follower.start(0)
	for _, d := range m.nodes {
		command(t, "member", "renew", "--home", d.home)
	}
	m.inEra(2)
	m.ready(m.all()...)
	if r := m.roster(0); r.Rules != bft.NewestRules || r.Former[0].Rules != 1 {
		t.Fatalf("rules %d follow rules %d", r.Rules, r.Former[0].Rules)
	}
	step("the newest rules, before their first block", nil)
	step("the newest rules", usual())
	m.kill(m.all()...)
	m.startAll()
	m.ready(m.all()...)
	step("a restart", usual())
	m.oldClientWorks()
	log := m.oneLog()
	for _, v := range sent {
		if e, ok := log[v.ID]; !ok || e.Position() != places[v.ID] {
			t.Errorf("%s: its receipt says %s, and the log %s", v.Payload, places[v.ID], e.Position())
		}
	}
	m.noFaults()
	m.oldProgramOnlyFollows(follower.nodes[0])
}

// oldProgramOnlyFollows checks that the old release copies the log with the present cluster.toml, as others do, and runs no node.
func (m *mixed) oldProgramOnlyFollows(others ...*daemon) {
	m.t.Helper()
	follower := m.follower()
	follower.nodes[0].host[0] = m.old
	follower.start(0)
	(&cluster{t: m.t, nodes: append(others, m.nodes[0], follower.nodes[0])}).oneLog()

	m.stop(0)
	if out, err := exec.CommandContext(within(m.t), m.old, "start", "--home", m.nodes[0].home).CombinedOutput(); !strings.Contains(string(out), "coin.key was written by a newer release") {
		m.t.Errorf("the old program does not refuse a home with the newest rules: %v\n%s", err, out)
	}
}

// restartAfterUpgrade checks that a follower of the old release has stopped with the first era, and gives it the present cluster.toml.
func (m *mixed) restartAfterUpgrade(follower *cluster) *daemon {
	m.t.Helper()
	d, now := follower.nodes[0], m.roster(0)
	m.poll("a follower that asks for the new cluster.toml", func() error {
		s, err := d.client.Status(within(m.t))
		if last := now.Ended.Last().Height; err == nil && (s.Height != last || !strings.Contains(fmt.Sprint(s.Unready), "with the new cluster.toml")) {
			err = fmt.Errorf("the era ends with block %d, and it is at %d: %q", last, s.Height, s.Unready)
		}
		return err
	})
	follower.stop(0)
	if err := os.WriteFile(d.host[slices.Index(d.host, "--key")+1], now.Encode(), 0o600); err != nil {
		m.t.Fatal(err)
	}
	follower.start(0)
	return d
}

// oldClientWorks uses the program of the old release with the present cluster.toml.
func (m *mixed) oldClientWorks() {
	m.t.Helper()
	key := filepath.Join(m.nodes[0].home, home.ClusterFile)
	for _, args := range [][]string{
		{"submit", "--verify", "--key", key, "of the old client"},
		{"submit", "-"},
		{"status"},
		{"member"},
		{"log"},
	} {
		cmd := exec.CommandContext(within(m.t), m.old, append([]string{args[0], "--api", m.nodes[1].url}, args[1:]...)...)
		cmd.Stdin = strings.NewReader("one\ntwo\nthree\n")
		if out, err := cmd.CombinedOutput(); err != nil || args[0] == "log" && strings.Count(string(out), " three\n") != 1 {
			m.t.Errorf("%s: %v\n%s", cmd, err, out)
		}
	}
	m.sealTogether()
}

func releaseOf(t *testing.T, commit string) release {
	t.Helper()
	for _, r := range releases {
		if r.commit == commit {
			return r
		}
	}
	t.Fatalf("%s is no release", commit)
	return release{}
}

// bornIn returns an id from a clock that is fast by this much.
func bornIn(d time.Duration) batch.ValueID {
	return batch.NewID(uint64(time.Now().Add(d).UnixMilli()), randomID())
}

func randomID() (id [16]byte) {
	rand.Read(id[:])
	return id
}
