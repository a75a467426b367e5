package faults

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"abad/api"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/topic"
)

// Names are claimed, updated and read back. One new follower replays their blocks, and another comes after the pruning.
// A hunt has 100,000 names.
func TestManyNames(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	names, step, untilReady := 1000, 50, patience
	if tier.Hunt(t) > 0 {
		names, step = 100_000, 1000
		untilReady += time.Minute // nodes ask their peers for so many lost values for as long as docs/topics.md allows
	}
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	began, id, last := time.Now(), m.roster(0).Cluster, uint64(0)
	for count, value := range []string{"claimed", "updated"} {
		for first := 0; first < names; first += step {
			entries := make([]*topic.Signed, step)
			for i := range entries {
				name := registered(first + i)
				entries[i], _ = topic.Sign(writerKeys[0], topic.Entry{Cluster: id, Topic: name, Value: []byte(value + name), IfCount: new(uint64(count))})
			}
			receipts, err := m.nodes[first/step%4].client.AppendSigned(within(t), entries...)
			for _, r := range receipts {
				err, last = errors.Join(err, r.Err()), max(last, r.Block)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		t.Logf("%d names are %s after %v", names, value, time.Since(began))
	}
	archive, late := m.follower(), m.follower()
	archive.start(0)
	daemons := append([]*daemon{archive.nodes[0]}, m.nodes...)
	for _, d := range daemons {
		m.listsNames(d, names)
	}
	for i := range names {
		d := daemons[i%len(daemons)]
		page, err := d.client.TopicPage(t.Context(), api.TopicQuery{Topic: registered(i), Last: 1})
		if err != nil || page.Count != 2 || string(page.Entries[0].Value) != "updated"+registered(i) {
			t.Fatalf("%s gives %+v, want the update of %s: %v", d.url, page, registered(i), err)
		}
	}
	t.Log("copied and read back after ", time.Since(began))
	m.prune(last)
	for i := range m.nodes {
		m.pollFor(untilReady, "a ready node", func() error { return m.checkReady(i) })
	}
	late.start(0)
	m.listsNames(late.nodes[0], names)
	for _, d := range append(daemons, late.nodes[0]) {
		if log, err := os.ReadFile(d.log); err != nil || bytes.Contains(log, []byte("index of topics")) {
			t.Errorf("%s has rebuilt its index: %v", d.url, err)
		}
	}

	// A node that is alone rebuilds its index from the records in it.
	late.stop(0)
	archive.stop(0)
	m.poll("a head", func() error {
		if signed := m.status(0).Topics.Signed; signed < last {
			return fmt.Errorf("it is of block %d, want %d", signed, last)
		}
		return nil
	})
	m.kill(m.all()...)
	index := filepath.Join(m.nodes[0].home, home.DataDir, topicsDir)
	if err := os.Rename(index, index+".damaged"); err != nil {
		t.Fatal(err)
	}
	began = time.Now()
	m.start(0)
	m.listsNames(m.nodes[0], names)
	t.Log("rebuilt and listed in ", time.Since(began))
}

func registered(i int) string { return fmt.Sprintf("names/%06d", i) }

// listsNames waits until a daemon has two entries for each name, and then lists them.
func (c *cluster) listsNames(d *daemon, names int) {
	c.t.Helper()
	for seen := (api.TopicStatus{}); seen.Entries < uint64(2*names) || seen.Trouble != ""; {
		c.poll("progress of the topics at "+d.url, func() error {
			s, err := d.client.Status(within(c.t))
			if err != nil || *s.Topics == seen {
				return fmt.Errorf("it has %+v: %v", s.Topics, err)
			}
			seen = *s.Topics
			return nil
		})
	}
	listed := 0
	for got, err := range d.client.Topics(c.t.Context(), "") {
		if err != nil || got.Name != registered(listed) || got.Count != 2 {
			c.t.Fatalf("%s lists %+v, want %s with two entries: %v", d.url, got, registered(listed), err)
		}
		listed++
	}
	if listed != names {
		c.t.Fatalf("%s lists %d names, want %d", d.url, listed, names)
	}
}

// No node has records. Every tool says so, and the runbook's remedy works: a copy of a follower's index.
func TestOnlyAFollowerHasTheTopics(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m, follower, s := prunedTopics(t)
	follower.stop(0)
	index := func(d *daemon) string { return filepath.Join(d.home, home.DataDir, topicsDir) }
	restart := func(change func(dir string) error) {
		m.kill(m.all()...)
		for _, d := range m.nodes {
			if err := change(index(d)); err != nil {
				t.Fatal(err)
			}
		}
		m.startAll()
		m.ready(m.all()...)
	}
	d := m.nodes[0]
	exports := func(line string) {
		resp, err := http.Get(d.url + "/metrics")
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if text, err := io.ReadAll(resp.Body); !bytes.Contains(text, []byte("\n"+line+"\n")) {
			t.Errorf("the metrics lack %q: %v", line, err)
		}
	}

	restart(os.RemoveAll)
	exports("abad_topics_unavailable 1")
	for want, args := range map[string][]string{
		"unavailable: ":         {"status", "--api", d.url},
		"node 0 has no topics":  {"status", "--cluster", filepath.Dir(d.home)},
		"AbadTopicsUnavailable": {"doctor", "--home", d.home},
	} {
		if out, _ := exec.Command(program, args...).CombinedOutput(); !bytes.Contains(out, []byte(want)) {
			t.Errorf("%q does not say %q:\n%s", args, want, out)
		}
	}

	restart(func(dir string) error { return os.CopyFS(dir, os.DirFS(index(follower.nodes[0]))) })
	s.write(d)
	s.check(m.nodes...)
	exports("abad_topics_unavailable 0")
}
