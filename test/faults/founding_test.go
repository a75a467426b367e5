package faults

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/member/home"
	"abad/internal/node/wire"
	"abad/internal/protocol/dkg"
	"abad/internal/testing/tier"
	"abad/net"
	"abad/net/nettest"
)

// newFounders makes the homes of members that have exchanged their cards.
func newFounders(t *testing.T, n int) *cluster {
	t.Helper()
	if err := lookAtSources(); err != nil {
		t.Fatal(err)
	}
	dir, first, cards := t.TempDir(), nettest.FreePorts(t, n), ""
	c := clusterIn(t, dir, n, first)
	for i, d := range c.nodes {
		cards += command(t, "card", "--home", d.home, "--address", fmt.Sprint("127.0.0.1:", first+i), "--api-port", fmt.Sprint(first+i))
	}
	list := filepath.Join(dir, "cards.txt")
	if err := os.WriteFile(list, []byte(cards), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, d := range c.nodes {
		command(t, "found", "--home", d.home, list)
		d.flags = []string{"--patience", "1s"}
	}
	return c
}

// Three daemons found a cluster although the fourth member lies: it deals one secret to node 0, and
// another one to the others, with wrong rows, and it votes on both sides. When it has become honest,
// it gets its share too.
func TestFoundingWithALiar(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newFounders(t, 4)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- lie(ctx, c.nodes[3].home) }()
	c.start(1)
	c.said(1, "violated the protocol") // before the others are there, who could do without the liar
	c.start(0)
	c.start(2)
	c.ready(0, 1, 2)
	c.submit(0, "three are enough")
	stop()
	if err := <-ended; err != nil {
		t.Fatal(err)
	}
	c.start(3)
	c.ready(3)
	c.submit(3, "I have my share")
	c.oneLog()
	c.noFaults()
	for _, d := range c.nodes[1:] {
		a, err := os.ReadFile(filepath.Join(c.nodes[0].home, home.ClusterFile))
		b, err2 := os.ReadFile(filepath.Join(d.home, home.ClusterFile))
		if err != nil || err2 != nil || !bytes.Equal(a, b) {
			t.Errorf("%s is not the same everywhere: %v, %v", home.ClusterFile, err, err2)
		}
	}
	noSecrets(t, c)
}

// Founders are killed again and again, each time after some more lines in their logs, until all are
// ready. They have one key, and nobody has seen another one contradict itself.
func TestFoundersAreKilled(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	r := rand.New(rand.NewPCG(2, uint64(time.Now().UnixNano())))
	kills := 0
	for begin := time.Now(); kills == 0 || time.Since(begin) < length(t, 0); {
		c := newFounders(t, 4)
		c.startAll()
		for range 20 {
			i := r.IntN(4)
			size, ready := r.IntN(700), false
			if before, err := os.Stat(c.nodes[i].log); err == nil {
				size += int(before.Size())
			}
			c.poll("a longer log", func() error {
				now, err := os.ReadFile(c.nodes[i].log)
				if ready = bytes.Contains(now, []byte("msg=ready")); err == nil && !ready && len(now) < size {
					err = fmt.Errorf("node %d has written %d bytes, not %d", i, len(now), size)
				}
				return err
			})
			if !ready {
				c.kill(i)
				c.start(i)
				kills++
			}
		}
		c.ready(c.all()...)
		c.submit(r.IntN(4), "we have a key")
		c.oneLog()
		c.noFaults()
		for _, d := range c.nodes {
			log, err := os.ReadFile(d.log)
			if err != nil || bytes.Contains(log, []byte("violated the protocol")) {
				t.Errorf("%s blames a founder: %v", d.log, err)
			}
		}
		c.kill(c.all()...)
	}
	t.Logf("%d kills", kills)
}

// noSecrets checks that no file but coin.key has a node's share of the key, or what else it knows of
// the key. The files include the logs.
func noSecrets(t *testing.T, c *cluster) {
	t.Helper()
	var secrets [][]byte
	for _, d := range c.nodes {
		h, err := home.Load(d.home)
		if err != nil {
			t.Fatal(err)
		}
		row, _, ok := h.CoinKey.Secret().Row()
		if !ok {
			t.Fatalf("%s has no row of the key", d.home)
		}
		for part := range slices.Chunk(row.Bytes(), 32) {
			secrets = append(secrets, part, hex.AppendEncode(nil, part), base64.StdEncoding.AppendEncode(nil, part[:30]))
		}
	}
	files := 0
	err := filepath.WalkDir(filepath.Dir(c.nodes[0].home), func(path string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) { // the nodes are running
			return nil
		}
		if err != nil || !entry.Type().IsRegular() || entry.Name() == home.CoinKeyFile {
			return err
		}
		data, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		files++
		data = bytes.TrimRight(data, "\x00") // badger makes its files long beforehand
		for _, secret := range secrets {
			if bytes.Contains(data, secret) {
				t.Errorf("%s has a secret", path)
			}
		}
		return err
	})
	if err != nil || files < 20 {
		t.Errorf("%d files were read: %v", files, err)
	}
}

// lie takes the place of a member in the founding, until ctx ends.
func lie(ctx context.Context, dir string) error {
	f, err := home.LoadFounding(dir)
	if err != nil {
		return err
	}
	q, err := bft.NewQuorum(len(f.Members))
	if err != nil {
		return err
	}
	conf := net.Config{Self: f.Self, Key: f.NodeKey, Cluster: f.Cluster, Rules: f.Rules, Listen: f.Config.Listen}
	for _, m := range f.Members {
		conf.Peers = append(conf.Peers, net.Peer{Key: m.Key, Addr: m.Addr})
	}
	links, err := net.New(conf)
	if err != nil {
		return err
	}
	var faces [2]*dkg.Machine // the first one speaks to node 0, the second one to the others
	var say func(face int, step dkg.Step)
	say = func(face int, step dkg.Step) {
		for _, e := range step.Send {
			for to := range q.IDs() {
				switch {
				case e.To != bft.Everyone && e.To != to:
				case to == f.Self:
					say(face, faces[face].Handle(to, e.Msg))
				case min(int(to), 1) == face:
					msg := e.Msg
					if msg.Kind == dkg.Row && to > 0 {
						msg.Secret = slices.Clone(msg.Secret)
						msg.Secret[31] ^= 1
					}
					links.Send(net.Outgoing{Topic: "lies", To: to, Msg: wire.Frame(wire.FoundingMsg, msg.Encode())})
				}
			}
		}
	}
	for i := range faces {
		faces[i] = dkg.New(dkg.Config{Quorum: q, Self: f.Self, Seed: []byte{byte(i)}, Sharing: coin.NewSharing(q.Amplify())})
		step, err := faces[i].Input(dkg.Deal{})
		if err != nil {
			return err
		}
		say(i, step)
	}
	ended := make(chan error, 1)
	go func() { ended <- links.Run(ctx) }()
	for {
		select {
		case err := <-ended:
			return err
		case <-links.Inbox().Ready():
		}
		for event, some := links.Inbox().Take(); some; event, some = links.Inbox().Take() {
			for _, raw := range event.Msgs {
				msg, err := dkg.Decode(raw[1:])
				if raw[0] != wire.FoundingMsg || err != nil {
					continue // its node runs already
				}
				for i, face := range faces {
					say(i, face.Handle(event.From, msg))
				}
			}
		}
	}
}
