package home

import (
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/internal/base/access"
	"abad/internal/testing/tier"
)

func TestHosts(t *testing.T) {
	type node struct{ addr, listen, api, public string }
	for name, c := range map[string]struct {
		o    CreateOptions
		want []node
	}{
		"one machine": {CreateOptions{Nodes: 2, Port: 100, APIPort: 200}, []node{
			{"127.0.0.1:100", "127.0.0.1:100", "127.0.0.1:200", "127.0.0.1:200"},
			{"127.0.0.1:101", "127.0.0.1:101", "127.0.0.1:201", "127.0.0.1:201"},
		}},
		"one host that others reach": {CreateOptions{Nodes: 2, Hosts: []string{"10.0.0.1"}}, []node{
			{"10.0.0.1:7400", ":7400", "127.0.0.1:7500", ""},
			{"10.0.0.1:7401", ":7401", "127.0.0.1:7501", ""},
		}},
		"a host each": {CreateOptions{Nodes: 3, Hosts: []string{"a.example", "fd00::1", "[fd00::2]"}}, []node{
			{"a.example:7400", ":7400", "127.0.0.1:7500", ""},
			{"[fd00::1]:7400", ":7400", "127.0.0.1:7500", ""},
			{"[fd00::2]:7400", ":7400", "127.0.0.1:7500", ""},
		}},
		"two on one of them": {CreateOptions{Nodes: 3, Hosts: []string{"a.example", "b.example", "A.example"}}, []node{
			{"a.example:7400", ":7400", "127.0.0.1:7500", ""},
			{"b.example:7400", ":7400", "127.0.0.1:7500", ""},
			{"A.example:7401", ":7401", "127.0.0.1:7501", ""},
		}},
		"a rehearsal": {CreateOptions{Nodes: 3, Hosts: []string{"127.0.0.2", "127.0.0.3", "127.0.0.2"}}, []node{
			{"127.0.0.2:7400", "127.0.0.2:7400", "127.0.0.2:7500", "127.0.0.2:7500"},
			{"127.0.0.3:7400", "127.0.0.3:7400", "127.0.0.3:7500", "127.0.0.3:7500"},
			{"127.0.0.2:7401", "127.0.0.2:7401", "127.0.0.2:7501", "127.0.0.2:7501"},
		}},
		"a rehearsal with TLS": {CreateOptions{Nodes: 2, Hosts: []string{"127.0.0.2", "::1"}, TLS: true}, []node{
			{"127.0.0.2:7400", "127.0.0.2:7400", "127.0.0.2:7500", ""},
			{"[::1]:7400", "[::1]:7400", "[::1]:7500", ""},
		}},
		"two names of one address": {CreateOptions{Nodes: 2, Hosts: []string{"127.0.0.1", "localhost"}}, []node{
			{"127.0.0.1:7400", "127.0.0.1:7400", "127.0.0.1:7500", "127.0.0.1:7500"},
			{"localhost:7401", "localhost:7401", "localhost:7501", "localhost:7501"},
		}},
		"the last ports": {CreateOptions{Nodes: 2, Hosts: []string{"::1"}, Port: 65534, APIPort: 65534}, []node{
			{"[::1]:65534", "[::1]:65534", "[::1]:65534", "[::1]:65534"},
			{"[::1]:65535", "[::1]:65535", "[::1]:65535", "[::1]:65535"},
		}},
	} {
		for i, dir := range create(t, c.o) {
			h, err := Load(dir)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			n := h.Roster.Nodes[i]
			if got := (node{n.Addr, h.Config.Listen, h.Config.API, n.API}); got != c.want[i] {
				t.Errorf("%s: node %d is %+v", name, i, got)
			}
		}
	}
}

func TestCreateRefuses(t *testing.T) {
	for _, c := range []struct {
		o    CreateOptions
		want string
	}{
		{CreateOptions{}, "a membership has 1 to 256 nodes, not 0"},
		{CreateOptions{Nodes: 257}, "a membership has 1 to 256 nodes, not 257"},
		{CreateOptions{Nodes: 4, Hosts: []string{"a", "b"}}, "2 hosts for 4 nodes: give one for all or one for each"},
		{CreateOptions{Nodes: 1, Hosts: []string{""}}, "a host is empty"},
		{CreateOptions{Nodes: 1, Hosts: []string{"a.example:7400"}}, `"a.example:7400" has a port: give only the host`},
		{CreateOptions{Nodes: 1, Hosts: []string{"0.0.0.0"}}, `"0.0.0.0" is a wildcard address`},
		{CreateOptions{Nodes: 1, Hosts: []string{"a b"}}, `"a b" is neither a host name nor an IP address`},
		{CreateOptions{Nodes: 1, Hosts: []string{strings.Repeat("a", maxHost+1)}}, "is neither a host name nor an IP address"},
		{CreateOptions{Nodes: 1, Port: -1}, "the port is -1, and must be from 1 to 65535"},
		{CreateOptions{Nodes: 1, Port: 65536}, "the port is 65536, and must be from 1 to 65535"},
		{CreateOptions{Nodes: 2, Port: 65535}, "the port of node 1 on its host would be 65536, above the maximum of 65535"},
		{CreateOptions{Nodes: 2, APIPort: 65535}, "the API port of node 1 on its host would be 65536"},
		{CreateOptions{Nodes: 1, Rand: strings.NewReader("short")}, "generate the cluster id: unexpected EOF"},
		{CreateOptions{Nodes: 1, Rand: strings.NewReader(strings.Repeat("x", 40))}, "generate a node key: unexpected EOF"},
		{CreateOptions{Nodes: 1, Rand: strings.NewReader(strings.Repeat("x", 70))}, "deal the threshold key: "},
	} {
		c.o.Dir = filepath.Join(t.TempDir(), "new")
		homes, err := Create(c.o)
		if err == nil || homes != nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v\nwant %s", err, c.want)
		}
		if _, err := os.Stat(c.o.Dir); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: something was written", c.want)
		}
	}
}

func TestCreateTakesTheLongestHost(t *testing.T) {
	if err := checkHost(strings.Repeat("a", maxHost)); err != nil {
		t.Error(err)
	}
}

func TestCreateOverwritesNothing(t *testing.T) {
	for _, there := range []string{"node0", "node2", "node9"} {
		dir := t.TempDir()
		path := filepath.Join(dir, there)
		if err := os.WriteFile(path, []byte("mine"), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := Create(CreateOptions{Dir: dir, Nodes: 3})
		if !errors.Is(err, fs.ErrExist) || !strings.Contains(err.Error(), path+": file already exists; refusing to overwrite") {
			t.Errorf("%s is there: %v", there, err)
		}
		entries, err := os.ReadDir(dir)
		if err != nil || len(entries) != 1 {
			t.Errorf("%s is no longer alone: %v, %v", there, entries, err)
		}
		if data, err := os.ReadFile(path); string(data) != "mine" {
			t.Errorf("%s was changed: %v", there, err)
		}
	}
}

func TestCreateLeavesOtherFilesAlone(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "notes.txt"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	create(t, CreateOptions{Dir: dir, Nodes: 1})
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) != 2 || entries[0].Name() != "node0" || entries[1].Name() != "notes.txt" {
		t.Errorf("%v, %v", entries, err)
	}
}

func TestFailureLeavesNoNode(t *testing.T) {
	// The last home cannot be moved to its place, because another directory takes it
	// after the check. A second command at the same moment would do this.
	dir := t.TempDir()
	c := &cluster{}
	loaded, err := Load(create(t, CreateOptions{Nodes: 1})[0])
	if err != nil {
		t.Fatal(err)
	}
	c.roster = loaded.Roster
	secret, err := os.ReadFile(filepath.Join(loaded.Dir, CoinKeyFile))
	if err != nil {
		t.Fatal(err)
	}
	share, err := parseCoinKey(secret)
	if err != nil {
		t.Fatal(err)
	}
	for range 3 {
		c.keys = append(c.keys, loaded.NodeKey)
		c.secrets = append(c.secrets, share)
		c.spots = append(c.spots, spot{})
	}
	block := filepath.Join(dir, "node2", "in the way")
	c.moving = func(i int) {
		if i == 2 {
			if err := os.MkdirAll(block, 0o700); err != nil {
				t.Error(err)
			}
		}
	}
	if homes, err := c.write(dir); err == nil || homes != nil {
		t.Fatalf("homes %v", homes)
	}
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) != 1 || entries[0].Name() != "node2" {
		t.Errorf("left behind: %v, %v", entries, err)
	}
	if _, err := os.Stat(block); err != nil {
		t.Errorf("what was in the way is gone: %v", err)
	}
}

func TestTheLargestRosterIsRead(t *testing.T) {
	tier.Slow(t)
	hosts := make([]string, 256)
	for i := range hosts {
		hosts[i] = fmt.Sprintf("%0*d.example", maxHost-len(".example"), i)
	}
	dir := filepath.Join(t.TempDir(), "c")
	homes, err := Create(CreateOptions{Dir: dir, Nodes: 256, Hosts: hosts, Rand: rand.NewChaCha8([32]byte{1})})
	if err != nil {
		t.Fatal(err)
	}
	h, err := Load(homes[255])
	if err != nil || h.Self != 255 || h.CoinKey.Threshold() != 86 {
		t.Errorf("%v", err)
	}
}

// All nodes accept the token that comes with TLS, so a faulty one can use what a client shows it.
// It must not be able to vote for the others.
func TestSharedTokenCannotVote(t *testing.T) {
	homes, err := Create(CreateOptions{Dir: t.TempDir(), Nodes: 4, TLS: true})
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range homes {
		grants, err := ReadTokens(filepath.Join(dir, TokensFile))
		if err != nil || len(grants) != 1 || grants[0].Role != access.Submit {
			t.Errorf("%+v, %v", grants, err)
		}
	}
}

// With TLS, the certificate of each API is valid for its host and for localhost.
func TestCertificates(t *testing.T) {
	hosts := []string{"10.0.0.1", "node1.example.org", "2001:db8::2", "127.0.0.1"}
	dir := t.TempDir()
	homes, err := Create(CreateOptions{Dir: dir, Nodes: 4, Hosts: hosts, TLS: true})
	if err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(filepath.Join(dir, OperatorDir, caFile))
	if err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(data)
	for i, dir := range homes {
		h, err := Load(dir)
		if err != nil {
			t.Fatal(err)
		}
		a := h.Config.Access.In(dir)
		c, err := access.LoadCertificate(a.Certificate, a.Key)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{hosts[i], "localhost", "127.0.0.1", "::1"} {
			if _, err := c.Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: name}); err != nil {
				t.Errorf("node %d: %v", i, err)
			}
		}
		if _, err := c.Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: "example.org"}); err == nil {
			t.Errorf("the certificate of node %d is valid for another host", i)
		}
	}
}

// Names in /etc/hosts and addresses of interfaces can be this machine too. Nodes that share it cannot all listen
// on every interface. Without TLS, their APIs have different ports of 127.0.0.1.
func TestNeighboursListenApart(t *testing.T) {
	hosts := []string{"10.0.0.1", "a.example", "b.example", "c.example"}
	here := map[string]string{"10.0.0.1": "10.0.0.1", "a.example": "fd00::1", "b.example": "fd00::1"}
	for tls, want := range map[bool][]spot{
		false: {
			{"10.0.0.1:7400", "10.0.0.1:7400", "127.0.0.1:7500", ""},
			{"a.example:7400", "a.example:7400", "127.0.0.1:7501", ""},
			{"b.example:7401", "b.example:7401", "127.0.0.1:7502", ""},
			{"c.example:7400", ":7400", "127.0.0.1:7500", ""},
		},
		true: {
			{"10.0.0.1:7400", "10.0.0.1:7400", "10.0.0.1:7500", "10.0.0.1:7500"},
			{"a.example:7400", "a.example:7400", "a.example:7500", "a.example:7500"},
			{"b.example:7401", "b.example:7401", "b.example:7501", "b.example:7501"},
			{"c.example:7400", ":7400", ":7500", "c.example:7500"},
		},
	} {
		got, err := CreateOptions{Nodes: 4, TLS: tls}.withDefaults().spread(hosts, here)
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("TLS %v: %+v, %v", tls, got, err)
		}
	}
}
