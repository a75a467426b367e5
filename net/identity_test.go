package net

import (
	"crypto/ed25519"
	"slices"
	"strings"
	"testing"

	"abad/bft"
	"abad/internal/base/codec"
)

func TestStrangerIsRefused(t *testing.T) {
	c := newCluster(t, 2, nil)
	node := c.start(0)
	_, stranger, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	for range 3 {
		r, err := c.rawDial(stranger)
		if err == nil { // the client finishes the TLS handshake before the server
			err = r.closed()
		}
		if err == nil || !strings.Contains(err.Error(), "CRYPTO_ERROR") {
			t.Errorf("a stranger got: %v", err)
		}
	}
	eventually(t, "three refused", func() bool { return node.Stats().Refused[CauseKey] == 3 })
	node.stop() // so that the log is complete
	if n := node.log.count("connection refused"); n != 1 || node.log.count("cause=key") != 1 {
		t.Errorf("%d lines", n)
	}
	if _, ok := node.Inbox().Take(); ok {
		t.Error("an event of a stranger")
	}
}

// The dialer accepts only the key of the node that it dials, not that of another peer.
func TestDialerPinsTheKey(t *testing.T) {
	c := newCluster(t, 3, nil)
	c.start(0)
	conf := c.config(2)
	conf.Peers = append([]Peer(nil), c.peers...)
	conf.Peers[1].Addr = c.peers[0].Addr
	node := c.startWith(2, conf)
	eventually(t, "refused", func() bool { return node.Stats().Refused[CauseKey] > 0 })
	eventually(t, "the reason", func() bool {
		return strings.Contains(node.Stats().Peers[1].LastError, "node 0 answers at the address of node 1")
	})
	if node.Stats().Peers[1].Up {
		t.Error("node 0 passes for node 1")
	}
}

func TestHelloMismatch(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*Config)
		cause  Cause
		reason string
	}{
		"cluster": {func(c *Config) { c.Cluster = bft.Sum([]byte("other")) }, CauseCluster, "node 0 is in cluster " + bft.Sum([]byte("cluster")).Short() + ", node 1 in " + bft.Sum([]byte("other")).Short()},
		"era":     {func(c *Config) { c.Ended = bft.Ended{{}} }, CauseEra, "node 0 is in era 1, node 1 in 2. It follows automatically."},
		"rules":   {func(c *Config) { c.Rules = 1 }, CauseEra, "the log has protocol version 0 for node 0, and 1 for node 1: compare the lines rules_since"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, 2, nil)
			acceptor := c.start(0)
			conf := c.config(1)
			test.change(&conf)
			dialer := c.startWith(1, conf)
			eventually(t, "both refuse a few times", func() bool {
				return acceptor.Stats().Refused[test.cause] > 2 && dialer.Stats().Refused[CauseByPeer] > 2
			})
			for _, node := range []*testNode{acceptor, dialer} {
				node.stop() // so that the log is complete
				if n := node.log.count(test.reason); n != 1 {
					t.Errorf("node %d gives the reason %d times", node.conf.Self, n)
				}
				if _, ok := node.Inbox().Take(); ok {
					t.Error("an event of a refused link")
				}
			}
		})
	}
}

// Nodes cannot connect if their operators reopened the log after different blocks.
func TestErasDiffer(t *testing.T) {
	a, b := bft.Tip{Height: 7, Hash: bft.Sum([]byte("a"))}, bft.Tip{Height: 8, Hash: bft.Sum([]byte("b"))}
	many := slices.Repeat(bft.Ended{a}, 2*bft.MaxEnded)
	for _, c := range []struct {
		own, their bft.Ended
		want       string
	}{
		{bft.Ended{a}, bft.Ended{a}, ""},
		{bft.Ended{a}, bft.Ended{b}, "nodes 3 and 5 continue after different blocks, " + a.String() + " and " + b.String()},
		{bft.Ended{a}, bft.Ended{b, b}, "nodes 3 and 5 continue after different blocks"},
		{bft.Ended{a}, bft.Ended{a, b}, "node 3 is in era 2, node 5 in 3. It follows automatically."},
		{many.Short(), slices.Clone(many).Short(), ""},
		{many.Short(), append(many, a).Short(), "nodes 3 and 5 are in different eras, after blocks " + a.String()},
		{bft.Ended{a}, nil, "node 5 is in era 1, node 3 in 2. It follows automatically."},
	} {
		err := hello{Node: 5, Ended: c.their}.check(hello{Node: 3, Ended: c.own}, 5)
		if c.want == "" && err == nil {
			continue
		}
		if err == nil || !strings.HasPrefix(err.Error(), c.want) || c.want == "" || causeOf(err) != CauseEra {
			t.Errorf("%v\nwant %s", err, c.want)
		}
	}
}

func TestHelloIsChecked(t *testing.T) {
	right := hello{Version: version, Cluster: bft.Sum([]byte("cluster")), Node: 1}
	for name, test := range map[string]struct {
		cause Cause
		first []byte
	}{
		"version":   {CauseVersion, hello{Version: version + 1, Cluster: right.Cluster, Node: 1}.encode()},
		"node":      {CauseNode, hello{Version: version, Cluster: right.Cluster, Node: 0}.encode()},
		"too long":  {CauseHello, appendFrame(nil, make([]byte, maxHello+1))},
		"malformed": {CauseHello, appendFrame(nil, []byte("nonsense"))},
		"a frame":   {CauseVersion, appendFrame(nil, encodeFrame(Position{}, nil))},
		"short":     {CauseHello, appendFrame(nil, codec.Marshal([]any{version, right.Cluster}))},
		"nothing":   {CauseHello, appendFrame(nil, codec.Marshal([]any{}))},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, 2, nil)
			node := c.start(0)
			r, err := c.rawDial(c.keys[1])
			if err != nil {
				t.Fatal(err)
			}
			r.write(test.first)
			if err := r.closed(); !remoteCode(err, codeRefused) {
				t.Errorf("closed with %v", err)
			}
			eventually(t, "counted", func() bool { return node.Stats().Refused[test.cause] == 1 })
		})
	}
}

// Nodes of other releases hear what is wrong, whatever else their HELLO has.
func TestHelloOfOtherReleases(t *testing.T) {
	cluster := bft.Sum([]byte("cluster"))
	own := hello{Version: version, Cluster: cluster}
	for name, test := range map[string]struct {
		fields []any
		want   string
	}{
		"version 1":        {[]any{1, cluster, 1, 1, 5, 4}, "node 0 speaks version 3, node 1 version 1: node 1 needs a newer release"},
		"a later version":  {[]any{4, "x", []any{1.5, []any{nil}}}, "node 0 speaks version 3, node 1 version 4: node 0 needs a newer release"},
		"a later release":  {[]any{version, cluster, 1, 5, 4, nil, 0, "new", map[int]any{1: 1.5}}, ""},
		"with other types": {[]any{version, cluster, "1", 5, 4, nil}, "cannot unmarshal"},
	} {
		their, err := readHello(readerOf(appendFrame(nil, codec.Marshal(test.fields))))
		if err == nil {
			err = their.check(own, 1)
		}
		if test.want == "" && (err != nil || their.position() != Position{Committed: 5, Certified: 4}) || test.want != "" && (err == nil || !strings.Contains(err.Error(), test.want)) {
			t.Errorf("%s: %+v, %v", name, their, err)
		}
	}
}

// The members of a cluster learn which rules of the log the programs of the others know. One that names no
// rules still gets a link.
func TestPeersKnowRules(t *testing.T) {
	for protocol, want := range map[string]bft.Rules{alpn: 0, alpn + "+1": 1} {
		if rules, known := rulesOf(protocol); !known || rules != want {
			t.Errorf("%s means rules %d, %v", protocol, rules, known)
		}
	}
	if _, known := rulesOf("abad/2"); known {
		t.Error("another wire format is accepted")
	}
	c := newCluster(t, 2, nil)
	older, newer := c.config(0), c.start(1)
	older.protocols = []string{alpn}
	c.startWith(0, older)
	eventually(t, "a link", func() bool { return newer.Stats().Peers[0].Up })
	if rules := newer.Stats().Peers[0].Rules; rules != 0 {
		t.Errorf("a program without numbers knows rules %d", rules)
	}
	if ours := protocols(1); slices.Contains(ours, alpn) || !slices.Contains(ours, alpn+"+1") {
		t.Errorf("a log with rules 1 is for programs that speak %q", ours)
	}
}
