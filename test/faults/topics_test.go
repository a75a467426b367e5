package faults

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/internal/log/logstore"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/store"
	"abad/topic"
)

// topicsDir is the index of topics, and valuesDir has their current values. Both are within a store's directory.
const topicsDir, valuesDir = "topics", "topic-values"

// damagesOfTopics each get the index, one of its files, and a byte of that.
var damagesOfTopics = map[string]func(dir, path string, at int64) error{
	"a changed byte":   func(_, path string, at int64) error { return changeByte(path, at, 1) },
	"a file cut short": func(_, path string, at int64) error { return os.Truncate(path, at) },
	"a missing file":   func(_, path string, _ int64) error { return os.Remove(path) },
	"no directory":     func(dir, _ string, _ int64) error { return os.RemoveAll(dir) },
}

// damageTopics returns what it has done, or "" if there was nothing to damage.
func damageTopics(t *testing.T, r *rand.Rand, d *daemon, dir, damage string) (what string) {
	data := filepath.Join(d.home, home.DataDir)
	files := filesByKind(t, data)[dir]
	maps.DeleteFunc(files, func(path string, _ int) bool { return filepath.Base(path) == "LOG" }) // nobody reads it
	if len(files) == 0 {
		return ""
	}
	path := oneOf(r, slices.Sorted(maps.Keys(files))...)
	at := someByte(r, path, files[path])
	if damagesOfTopics[damage](filepath.Join(data, dir), path, int64(at)) != nil { // the file is gone
		return ""
	}
	return fmt.Sprintf("%s (%s, byte %d)", damage, filepath.Join(dir, filepath.Base(path)), at)
}

// scribe is the client of topics in tests that are no trials. It waits for every receipt.
type scribe struct {
	*workload
	c      *cluster
	roster home.Roster // the first one
}

func (m *members) scribe() *scribe {
	roster := m.roster(0)
	return &scribe{newWorkload(newHistory(), roster.Cluster), m.cluster, roster}
}

// at names no store, because these tests take them away.
func (s *scribe) at(d *daemon) *target {
	return newTarget(s.c.t, s.roster.Group.PublicKey(), d.url, d.url)
}

// write sends entries with every outcome to a node.
func (s *scribe) write(d *daemon) {
	s.c.t.Helper()
	s.script()
	s.resend(d)
}

// resend sends all entries so far to these nodes.
func (s *scribe) resend(nodes ...*daemon) {
	s.c.t.Helper()
	for _, d := range nodes {
		to := s.at(d)
		s.c.poll("receipts from "+d.url, func() error { return s.appendAt(within(s.c.t), to, s.sent...) })
	}
}

// check has daemons prove and list their topics, and checks all answers so far. It returns how many values they lack.
func (s *scribe) check(daemons ...*daemon) (pruned int) {
	t := s.c.t
	t.Helper()
	for _, d := range daemons {
		to := s.at(d)
		for _, name := range s.someTopics() {
			var entries []api.TopicEntry
			s.c.poll(fmt.Sprint("the topic ", name, " at ", d.url), func() (err error) {
				entries, err = s.proveTopic(within(t), to, name, s.lastReceipt())
				return err
			})
			pruned += len(slices.DeleteFunc(entries, func(e api.TopicEntry) bool { return !e.Pruned }))
		}
		s.c.poll("the list of topics at "+d.url, func() error { return s.listTopics(to) })
	}
	if s.h.checkTopics(s.h.settledLog(), 0); len(s.h.violations) > 0 {
		t.Fatal(violation + s.h.violations[0])
	}
	return pruned
}

// prune drops the values up to a block at all nodes. Without knobs they would need hundreds of blocks for that.
func (c *cluster) prune(height uint64) {
	c.t.Helper()
	for i, d := range c.nodes {
		c.stop(i)
		s, err := store.Open(filepath.Join(d.home, home.DataDir), store.Options{})
		if err == nil {
			err = errors.Join(logstore.SetPruned(s, height), s.DropBatches(height), s.Close())
		}
		if err != nil {
			c.t.Fatal(err)
		}
	}
	c.startAll()
}

// prunedTopics returns a cluster whose nodes have all pruned its first entries, and a follower that has come too late for them.
func prunedTopics(t *testing.T) (*members, *cluster, *scribe) {
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	s := m.scribe()
	s.write(m.nodes[0])
	old := s.lastReceipt()
	s.write(m.nodes[1])
	s.resend(m.nodes...)
	m.prune(old)
	m.ready(m.all()...)
	follower := m.follower()
	follower.start(0)
	if s.check(follower.nodes[0]) == 0 {
		t.Fatal("no entry is pruned")
	}
	return m, follower, s
}

// The index of a node and of a follower is damaged, and no log has the first entries. No answer is ever wrong, and both get
// their topics back without a person.
func TestADamagedIndexOfTopics(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m, follower, s := prunedTopics(t)
	victims, r := &cluster{t: t, nodes: []*daemon{m.nodes[3], follower.nodes[0]}}, rand.New(rand.NewPCG(seed(t), 0))
	for _, damage := range slices.Sorted(maps.Keys(damagesOfTopics)) {
		for i, d := range victims.nodes {
			victims.stop(i)
			what := damageTopics(t, r, d, topicsDir, damage)
			if t.Log(what); what == "" {
				t.Fatalf("%s has no index", d.home)
			}
		}
		victims.startAll()
		s.write(m.nodes[3])
		s.check(victims.nodes...)
	}
}

// All stores are lost, and two backups are left, without the values of the first entries. Their entries keep their receipts. Later ones
// are judged anew, also by a follower that has kept its index.
func TestTopicsAfterAForcedRestart(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m, follower, s := prunedTopics(t)
	restored := m.nodes[:2] // the others take a snapshot, which needs f+1 sources
	for _, d := range restored {
		command(t, "backup", "--api", d.url, d.home+".backup")
	}
	s.write(m.nodes[2])
	s.check(m.nodes[0], follower.nodes[0])
	m.kill(m.all()...)
	follower.stop(0)
	f, index := follower.nodes[0], filepath.Join(t.TempDir(), topicsDir)
	err := os.Rename(filepath.Join(f.home, home.DataDir, topicsDir), index)
	for _, d := range append(m.nodes, f) {
		err = errors.Join(err, os.RemoveAll(filepath.Join(d.home, home.DataDir)))
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range restored {
		command(t, "restore", "--home", d.home, d.home+".backup")
	}
	var last uint64
	lines := command(t, "reopen", "--cluster", filepath.Dir(m.nodes[0].home))
	if _, err := fmt.Sscanf(lines, "abad reopen --home %s --after %d:%s", new(string), &last, new(string)); err != nil || last >= s.lastReceipt() {
		t.Fatalf("the last entry is in block %d: %v: %s", s.lastReceipt(), err, lines)
	}
	s.h.dropAfter(last)
	for _, d := range m.nodes {
		command(t, "reopen", "--home", d.home, "--after", strings.Fields(lines)[5])
	}
	m.startAll()
	m.ready(m.all()...)
	s.check(m.nodes...)

	// This one takes a number that a dropped entry had.
	first := s.sign(writerKeys[0], topic.Entry{Topic: busyTopics[0]})
	m.poll("a receipt", func() error { return s.appendAt(within(t), s.at(m.nodes[1]), first) })
	s.resend(m.nodes...)
	data := filepath.Join(f.home, home.DataDir)
	err = errors.Join(os.Mkdir(data, 0o700), os.Rename(index, filepath.Join(data, topicsDir)),
		os.WriteFile(f.host[slices.Index(f.host, "--key")+1], m.roster(0).Encode(), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	follower.start(0)
	s.check(append(m.nodes, f)...)
}
