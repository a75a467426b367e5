package faults

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/member/home"
	"abad/internal/testing/tier"
	"abad/proof"
)

// receipted is a value that a cluster has taken.
type receipted struct {
	batch.Value
	text  []byte // what readers get, if it is sealed
	block uint64
}

// submitEachKind submits a small value, a sealed one, and one that goes to a batch file.
func (c *cluster) submitEachKind() (list []receipted) {
	c.t.Helper()
	node, text := c.nodes[0].client, []byte(noise(20))
	sealed, err := node.Seal(within(c.t), text)
	if err != nil {
		c.t.Fatal(err)
	}
	list = []receipted{
		{Value: batch.Value{ID: node.NewID(), Payload: []byte(noise(20))}},
		{Value: sealed, text: text},
		{Value: batch.Value{ID: node.NewID(), Payload: []byte(noise(100_000))}},
	}
	for i, v := range list {
		r, err := node.SubmitID(within(c.t), v.ID, v.Payload)
		if err != nil {
			c.t.Fatal(err)
		}
		list[i].block = r.Block
	}
	return list
}

// readsAndProves waits until a daemon gives these values, and proofs for them under the cluster's first key.
func (c *cluster) readsAndProves(i int, key *coin.PublicKey, values []receipted) {
	c.t.Helper()
	for _, v := range values {
		c.poll(fmt.Sprintf("the value in block %d at daemon %d", v.block, i), func() error {
			e, err := c.nodes[i].client.Get(within(c.t), v.ID)
			if err != nil {
				return err
			}
			if e.Block != v.block || !bytes.Equal(e.Value, v.Payload) || !bytes.Equal(e.Text, v.text) {
				return fmt.Errorf("it is %.200s", fmt.Sprintf("%+v", e))
			}
			_, err = c.nodes[i].client.Verify(within(c.t), key, v.Value)
			return err
		})
	}
}

// renewKey takes a cluster to its second era.
func (m *members) renewKey() {
	m.t.Helper()
	for _, d := range m.nodes {
		command(m.t, "member", "renew", "--home", d.home)
	}
	m.inEra(2)
	m.ready(m.all()...)
	for _, d := range m.nodes { // these have yet to learn a key
		var err error
		if d.client, err = client.New(client.Config{URL: d.url}); err != nil {
			m.t.Fatal(err)
		}
	}
}

// newest returns the last file of a kind, and how many of its bytes are in use.
func (d *daemon) newest(t *testing.T, kind string) (path string, used int64) {
	files := filesByKind(t, filepath.Join(d.home, home.DataDir))[kind]
	path = slices.Max(slices.Collect(maps.Keys(files)))
	return path, int64(files[path])
}

// A whole file of a node and of a follower is damaged. They name it and repair it, although nobody reads it and no scrub is due.
// The log has sealed values of a retired key and of the present one.
func TestADamagedFile(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	victims := &cluster{t: t, nodes: []*daemon{m.nodes[3], m.follower().nodes[0]}}
	victims.start(1)
	key, values := m.roster(0).Group.PublicKey(), m.submitEachKind()
	m.renewKey()
	values = append(values, m.submitEachKind()...)
	stopAll := func(c *cluster) {
		for i := range c.nodes {
			c.stop(i)
		}
	}
	whole := func() {
		t.Helper()
		for i := range victims.nodes {
			victims.readsAndProves(i, key, values)
		}
	}
	whole()
	m.stop(2) // so that it has segments to take
	m.start(2)
	stopAll(victims)

	damages := map[string]func(d *daemon, path string, used int64) error{
		"missing":   func(_ *daemon, path string, _ int64) error { return os.Remove(path) },
		"cut short": func(_ *daemon, path string, used int64) error { return os.Truncate(path, used-10) },
		"swapped": func(d *daemon, path string, _ int64) error {
			other, _ := d.newest(t, "names")
			return errors.Join(os.Rename(path, path+".old"), os.Rename(other, path), os.Rename(path+".old", other))
		},
		"foreign": func(_ *daemon, path string, _ int64) error {
			other, _ := m.nodes[2].newest(t, filepath.Base(filepath.Dir(path)))
			return exec.Command("cp", other, path).Run()
		},
	}
	for _, c := range []struct{ kind, damage, state string }{
		{"blocks", "missing", "stopped"},
		{"blocks", "swapped", "killed"},
		{"values", "foreign", "stopped"},
		{"values", "missing", "about to stop"},
		{"names", "cut short", "stopped"},
		{"notes", "missing", "stopped"},
		{"notes", "foreign", "killed"},
		{"batches", "swapped", "stopped"},
		{"batches", "cut short", "running"},
	} {
		t.Log(c)
		victims.startAll()
		values = append(values, m.submitEachKind()...)
		whole()
		var repaired []uint64
		for i := range victims.nodes {
			repaired = append(repaired, victims.status(i).Integrity.Repaired)
		}
		switch c.state {
		case "stopped":
			stopAll(victims)
		case "killed":
			victims.kill(0, 1)
		}
		began, names := time.Now(), []string{}
		for _, d := range victims.nodes {
			path, used := d.newest(t, c.kind)
			if err := errors.Join(os.Truncate(d.log, 0), damages[c.damage](d, path, used)); err != nil {
				t.Fatal(err)
			}
			names = append(names, c.kind+"/"+filepath.Base(path))
		}
		if c.state == "about to stop" {
			stopAll(victims)
		}
		if c.state != "running" {
			out, err := exec.Command(program, "inspect", "--home", m.nodes[3].home).CombinedOutput()
			if err == nil || !bytes.Contains(out, []byte(names[0])) {
				t.Errorf("%v: inspect: %v\n%s", c, err, out)
			}
			victims.startAll()
		}
		for i := range victims.nodes {
			victims.said(i, "file="+names[i])
			victims.poll("a repair", func() error {
				if s := victims.status(i); !s.Ready || s.Integrity.Repaired == repaired[i] || s.Integrity.Corrupt > 0 || !s.Integrity.Scrubbed.After(began) {
					return fmt.Errorf("daemon %d: %+v", i, s.Integrity)
				}
				return nil
			})
		}
		whole()
		stopAll(victims)
		command(t, "inspect", "--home", m.nodes[3].home)
	}

	t.Log("without peers")
	m.kill(0, 1, 2)
	for _, d := range victims.nodes {
		if path, used := d.newest(t, "blocks"); os.Truncate(path, used-1000) != nil {
			t.Fatal(path, "cannot be cut")
		}
	}
	victims.startAll()
	for _, d := range victims.nodes {
		for _, path := range []string{fmt.Sprint("/v1/log?limit=1&from=", values[8].block), "/v1/values/" + values[8].ID.String()} {
			victims.poll(path, func() error {
				if status, body := get(d.url + path); status != http.StatusOK {
					return fmt.Errorf("%s: %d %s", d.url, status, body)
				}
				return nil
			})
		}
	}
	for i := range 3 {
		m.start(i)
	}
	values = append(values, m.submitEachKind()...)
	whole()
	m.noFaults()
}

// All nodes lose their index and one file of their own records at once, and nothing else with them. They have pruned, and changed their key.
func TestWithoutRedundantFiles(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m := &members{cluster: newCluster(t, 4)}
	for _, d := range m.nodes {
		setStore(t, d.home, fmt.Sprint("retain = ", home.MinRetain))
	}
	m.startAll()
	m.ready(m.all()...)
	key, oldest := m.roster(0).Group.PublicKey(), m.submit(0, "pruned")
	for r := oldest; r.Block < oldest.Block+home.MinRetain+100; {
		r = m.submit(0, "filler")
	}
	var values []receipted
	outcomes := map[string]bool{}
	goOn := func() {
		t.Helper()
		values = append(values, m.submitEachKind()...)
		name, vote := fmt.Sprint("vote-", len(outcomes)), len(outcomes)%2 == 0
		for _, d := range m.nodes[:3] {
			if _, err := d.client.Vote(within(t), name, vote); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := m.nodes[0].client.WaitDecision(within(t), name); err != nil {
			t.Fatal(err)
		}
		outcomes[name] = vote
	}
	goOn()
	m.renewKey()
	keys := []*coin.PublicKey{key, m.roster(0).Group.PublicKey()}
	check := func() {
		t.Helper()
		m.ready(m.all()...)
		for i, d := range m.nodes {
			m.readsAndProves(i, key, values)
			for name, vote := range outcomes {
				got, err := d.client.WaitDecision(within(t), name)
				if err != nil || *got.Value != vote || !slices.ContainsFunc(keys, func(k *coin.PublicKey) bool { return proof.CheckDecision(k, got) == nil }) {
					t.Errorf("node %d, %s: %+v, %v", i, name, got, err)
				}
			}
			m.poll("a pruned log", func() error {
				if first := m.status(i).First; first <= oldest.Block {
					return fmt.Errorf("it begins with block %d", first)
				}
				return nil
			})
		}
	}
	for _, state := range []string{"killed", "stopped", "running"} {
		t.Log(state)
		goOn()
		if state == "killed" {
			m.kill(m.all()...)
		}
		for i, d := range m.nodes {
			if state == "stopped" {
				m.stop(i)
			}
			var paths []string
			for _, pattern := range []string{"digests/*", "spare/*", []string{"records-*[0-9]", "records-*.copy"}[i%2]} {
				found, _ := filepath.Glob(filepath.Join(d.home, home.DataDir, pattern))
				paths = append(paths, found...)
			}
			if len(paths) < 3 {
				t.Fatalf("there are only %v", paths)
			}
			for _, path := range paths {
				if err := os.Remove(path); err != nil {
					t.Fatal(err)
				}
			}
		}
		if state == "running" {
			goOn()
			check()
			for i := range m.nodes {
				m.stop(i)
			}
		}
		m.startAll()
		check()
	}
	goOn()
	check()
	m.noFaults()
	for _, d := range m.nodes {
		if logSays(t, d, "will be replaced") || logSays(t, d, "recovering") {
			t.Errorf("%s has lost its store", d.home)
		}
	}
}
