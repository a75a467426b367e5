package soak

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/home"
	"abad/internal/tier"
	"abad/net/nettest"
)

// Clients seal and submit while nodes are killed, the key changes, and newcomers take the place of a member. At the end
// each text is open once, at the place of its receipt, for all members and a follower.
func TestSealedWhileMembersChange(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	r := rand.New(rand.NewPCG(4, seed(t)))
	m := &members{cluster: newCluster(t, 4)}
	m.startAll()
	m.ready(m.all()...)
	follower := m.follower()
	follower.start(0)
	s := m.seal()
	kills, era := 0, uint64(1)
	for begin := time.Now(); (era < 3 || time.Since(begin) < length(t, 0)) && !t.Failed(); {
		s.reach(s.count()+5, time.Now().Add(patience)) // each era has something to open
		if era++; era%2 == 0 {
			for _, d := range m.nodes {
				command(t, "member", "renew", "--home", d.home)
			}
		} else {
			m.replaceLast()
		}
		for range 1 + r.IntN(3) {
			s.reach(s.count()+r.IntN(30), time.Now().Add(time.Duration(r.IntN(1000))*time.Millisecond))
			victim, some := m.cluster, []int{r.IntN(len(m.nodes))}
			switch r.IntN(5) {
			case 0: // a power cut
				some = m.all()
			case 1:
				victim, some = follower, follower.all()
			}
			victim.kill(some...)
			kills += len(some)
			for _, i := range some {
				victim.start(i)
			}
		}
		m.inEra(era)
		m.ready(m.all()...)
	}
	s.end()
	last := m.submit(0, "the last one")
	first := m.opened(0, last)
	for _, other := range [][]client.Entry{m.opened(1, last), m.opened(2, last), m.opened(3, last), follower.opened(0, last)} {
		for i, e := range other {
			if i >= len(first) || !bytes.Equal(e.Append(nil), first[i].Append(nil)) {
				t.Fatalf("a log differs from that of node 0 at %s: it is %s, %q", e.Position(), e.Sealed, e.Text)
			}
		}
	}
	open := 0
	for _, e := range first {
		receipt := s.acked[e.ID]
		switch {
		case e.Sealed == api.SealedExpired && receipt.Block == 0:
		case e.Sealed == api.SealedOpen && receipt.Block == e.Block && receipt.Index == e.Index && s.values[e.ID] == string(e.Text):
			open++
		default:
			t.Errorf("the value at %s is %q with the text %q, and has the receipt %+v", e.Position(), e.Sealed, e.Text, receipt)
		}
	}
	if open != s.count() {
		t.Errorf("%d of %d texts are open", open, s.count())
	}
	m.noFaults()
	t.Logf("%d eras, %d kills; %d texts are open, and %d values have expired", era, kills, open, len(first)-open)
}

// seal starts a client at each of the three members that stay. They know the first key, and send one to three texts at a time.
func (m *members) seal() *load {
	l := m.load(0)
	for i := range 3 {
		node, err := client.New(client.Config{URL: m.nodes[i].url, Others: []string{m.nodes[(i+1)%3].url}, Key: m.roster(0).Group.PublicKey()})
		if err != nil {
			m.t.Fatal(err)
		}
		l.done.Go(func() {
			defer node.Close()
			for n := 0; l.stopping.Err() == nil; n++ {
				var texts [][]byte
				for part := range i + 1 {
					texts = append(texts, fmt.Appendf(nil, "client %d, text %d.%d", i, n, part))
				}
				l.submitSealed(node, texts)
			}
		})
	}
	m.t.Cleanup(l.end)
	return l
}

func (l *load) submitSealed(node *client.Client, texts [][]byte) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	var before client.Position
	for i, a := range node.SubmitSealedOrdered(ctx, texts) {
		at := client.Position{Block: a.Receipt.Block, Index: a.Receipt.Index}
		if a.Err != nil || !before.Before(at) {
			l.t.Errorf("%s is at %s, and the one before at %s: %v", texts[i], at, before, a.Err)
			l.stop()
			return
		}
		before = at
		l.mu.Lock()
		l.values[a.ID] = string(texts[i])
		l.mu.Unlock()
		l.acknowledge(a.ID, a.Receipt)
	}
}

// replaceLast gives the place of the fourth member to a new one, which never had a share of the earlier keys.
func (m *members) replaceLast() {
	m.t.Helper()
	place, card := fmt.Sprint(m.place(3)), m.newcomer()
	for i := range 3 {
		command(m.t, "member", "replace", "--home", m.nodes[i].home, place, card)
	}
	command(m.t, "join", "--home", m.nodes[4].home, filepath.Join(m.nodes[0].home, home.ChangeFile))
	m.start(4)
	m.kill(3)
	m.nodes = slices.Delete(m.nodes, 3, 4)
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
	f.nodes[0].host = []string{program, "follow", "--home", f.nodes[0].home, "--port", fmt.Sprint(port), "--key", key, "--api", m.nodes[0].url + "," + m.nodes[1].url}
	return f
}

// opened returns the log of a daemon before a value. Streams wait for openings, so nothing in it is pending.
func (c *cluster) opened(i int, end client.Receipt) (entries []client.Entry) {
	c.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	stalled := time.AfterFunc(patience, cancel) // the log of a hunt is long
	defer stalled.Stop()
	for e, err := range c.nodes[i].client.Stream(ctx, client.Position{Block: 1}) {
		if err != nil {
			c.tellStatus()
			c.t.Fatalf("the log of %s after %d values: %v", c.nodes[i].home, len(entries), err)
		}
		if e.ID == end.ID {
			break
		}
		entries = append(entries, e)
		stalled.Reset(patience)
	}
	return entries
}
