package home

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/access"
	"abad/internal/base/freeport"
	"abad/internal/base/names"
	"abad/internal/base/system"
)

// CreateOptions describes a new cluster.
type CreateOptions struct {
	Dir   string // Create makes a directory for each node in it: node0, node1, ...
	Nodes int    // 1 to bft.MaxNodes
	// Hosts says where the nodes will run. It has one host for all nodes, or one for
	// each. Default: 127.0.0.1 for all.
	Hosts []string
	// Names has the name of each member, or is empty.
	Names []string
	// Port and APIPort are the ports for peers (UDP) and clients (TCP) of the first
	// node on a host. Further nodes on the same host get the next ports. Default: 7400
	// and 7500.
	Port, APIPort int
	// TLS lets other machines reach the APIs. Each home gets a certificate, and all accept
	// the same token with the role submit. [OperatorDir] has what clients need.
	TLS bool
	// Found leaves out the key of the cluster. The nodes make it together when they start, see
	// [Founding]. They are numbered by their addresses, so all ports need as many digits.
	Found bool
	Rand  io.Reader // default: crypto/rand.Reader
}

const (
	defaultHost    = "127.0.0.1"
	defaultPort    = 7400
	defaultAPIPort = 7500
)

// CreateOnFreePorts is [Create] for a cluster on this machine. Its ports are reserved until the process ends.
func CreateOnFreePorts(dir string, nodes int) ([]string, error) {
	first, err := freeport.Reserve(2 * nodes)
	if err != nil {
		return nil, err
	}
	return Create(CreateOptions{Dir: dir, Nodes: nodes, Port: first, APIPort: first + nodes})
}

// Create makes the homes of a new cluster and returns their directories. Each is
// complete. Move it to its machine, and delete it here. Without Found, Create is the trusted
// dealer of the threshold key and knows all secrets, but a home contains only the secrets of
// its own node. Create overwrites nothing, and after an error there are no new homes.
func Create(o CreateOptions) ([]string, error) {
	o = o.withDefaults()
	q, err := bft.NewQuorum(o.Nodes)
	if err != nil {
		return nil, err
	}
	spots, err := o.spots()
	if err != nil {
		return nil, err
	}
	if len(o.Names) > 0 && len(o.Names) != o.Nodes {
		return nil, fmt.Errorf("%d names for %d nodes: give one for each", len(o.Names), o.Nodes)
	}
	var members names.List
	for _, name := range o.Names {
		if err := members.Add(name); err != nil {
			return nil, err
		}
	}
	c := &cluster{spots: spots, keys: make([]ed25519.PrivateKey, o.Nodes)}
	c.roster = Roster{Window: DefaultWindow, Nodes: make([]Node, o.Nodes), Rules: bft.NewestRules}
	if _, err := io.ReadFull(o.Rand, c.roster.Cluster[:]); err != nil {
		return nil, fmt.Errorf("generate the cluster id: %w", err)
	}
	for i := range c.keys {
		if c.keys[i], err = newNodeKey(o.Rand); err != nil {
			return nil, err
		}
		c.roster.Nodes[i] = Node{Key: c.keys[i].Public().(ed25519.PublicKey), Addr: spots[i].address, API: spots[i].publicAPI, Name: members.Of(bft.ID(i))}
	}
	if o.Found {
		c.founders = c.roster.Cards()
	} else if err := c.deal(q, o.Rand); err != nil {
		return nil, fmt.Errorf("deal the threshold key: %w", err)
	}
	if o.TLS {
		c.token = access.NewToken()
	}
	return c.write(o.Dir)
}

func (o CreateOptions) withDefaults() CreateOptions {
	if len(o.Hosts) == 0 {
		o.Hosts = []string{defaultHost}
	}
	o.Port = cmp.Or(o.Port, defaultPort)
	o.APIPort = cmp.Or(o.APIPort, defaultAPIPort)
	o.Rand = cmp.Or(o.Rand, rand.Reader)
	return o
}

// cluster is a new cluster with all its secrets.
type cluster struct {
	roster   Roster
	keys     []ed25519.PrivateKey
	secrets  []coin.Secret
	founders []Card // if the nodes make the threshold key themselves
	spots    []spot
	token    access.Token // for all nodes, with the role submit; "" without TLS
	moving   func(i int)  // for tests: called before home i is moved to its place

	certificates []byte // of all homes that are written
}

// deal makes the cluster's key. Each node gets its row of it, as after a founding, so that the others
// can give a lost one back. In a cluster that is too large for this, it gets only its share.
func (c *cluster) deal(q bft.Quorum, random io.Reader) (err error) {
	if q.All() > MaxFounders {
		c.roster.Group, c.secrets, err = coin.Deal(q.All(), q.Amplify(), random)
		return err
	}
	var seed [64]byte // twice the size of a secret
	if _, err := io.ReadFull(random, seed[:]); err != nil {
		return err
	}
	commitments, rows := coin.NewSharing(q.Amplify()).Deal(q.All(), seed[:])
	c.secrets = make([]coin.Secret, q.All())
	for i, row := range rows {
		if c.roster.Group, c.secrets[i], err = coin.NewSecret(q.All(), bft.ID(i), row, commitments); err != nil {
			return err
		}
	}
	return nil
}

// spot has the addresses of a node.
type spot struct {
	address   string // where peers reach the node
	listen    string
	api       string // where the node serves clients; without TLS only on its own machine
	publicAPI string // the same for the roster, where a loopback address means HTTP and any other HTTPS; can be empty
}

// spots returns the addresses of all nodes.
func (o CreateOptions) spots() ([]spot, error) {
	if len(o.Hosts) != 1 && len(o.Hosts) != o.Nodes {
		return nil, fmt.Errorf("%d hosts for %d nodes: give one for all or one for each", len(o.Hosts), o.Nodes)
	}
	hosts := make([]string, len(o.Hosts))
	for i, host := range o.Hosts {
		var err error
		if hosts[i], err = bareHost(host); err != nil {
			return nil, err
		}
	}
	return o.spread(hosts, neighbours(hosts))
}

// spread gives ports to all nodes. here are the hosts that share this machine, with their addresses.
func (o CreateOptions) spread(hosts []string, here map[string]string) ([]spot, error) {
	used, usedAPI := make(map[string]int), make(map[string]int) // number of nodes at an address so far
	spots := make([]spot, o.Nodes)
	for i := range spots {
		host := hosts[i%len(hosts)]
		at, shared := here[host]
		if !shared {
			at = addressKey(net.JoinHostPort(host, ""))
		}
		apiAt := at
		if shared && !o.TLS && !local(host) {
			apiAt = defaultHost
		}
		port, err := portAbove("port", o.Port, used[at])
		if err != nil {
			return nil, err
		}
		apiPort, err := portAbove("API port", o.APIPort, usedAPI[apiAt])
		if err != nil {
			return nil, err
		}
		used[at]++
		usedAPI[apiAt]++
		spots[i] = newSpot(host, port, apiPort, o.TLS, shared)
	}
	return spots, nil
}

// newSpot returns the addresses of a node. A node has all interfaces of its machine for itself, unless it is
// on loopback or shares the machine with nodes at other addresses.
func newSpot(host, port, apiPort string, tls, shared bool) spot {
	s := spot{address: net.JoinHostPort(host, port), listen: ":" + port, api: net.JoinHostPort(defaultHost, apiPort)}
	if shared || local(host) {
		s.listen = s.address
	}
	at := net.JoinHostPort(host, apiPort)
	switch {
	case local(host):
		s.api = at
		if !tls {
			s.publicAPI = at
		}
	case tls:
		s.api, s.publicAPI = ":"+apiPort, at
		if shared {
			s.api = at
		}
	}
	return s
}

// neighbours returns the address of each host that is this machine, if there are several of them. That is a
// rehearsal: all nodes run here. It asks no name server.
func neighbours(hosts []string) map[string]string {
	own, err := net.InterfaceAddrs()
	if err != nil {
		return nil
	}
	offline := net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return nil, errors.ErrUnsupported
	}}
	here := make(map[string]string)
	for _, host := range hosts {
		found, err := offline.LookupNetIP(context.Background(), "ip", host) // an address, or in /etc/hosts
		if err != nil || here[host] != "" {
			continue
		}
		ip := found[0].Unmap()
		for _, other := range found { // who listens at a name takes IPv4 if it has both
			if other.Unmap().Is4() && !ip.Is4() {
				ip = other.Unmap()
			}
		}
		if ip.IsLoopback() || slices.ContainsFunc(own, func(a net.Addr) bool {
			n, ok := a.(*net.IPNet)
			return ok && n.IP.Equal(ip.AsSlice())
		}) {
			here[host] = ip.String()
		}
	}
	if len(here) < 2 {
		return nil
	}
	return here
}

func portAbove(name string, first, n int) (string, error) {
	if first < 1 || first > 65535 {
		return "", fmt.Errorf("the %s is %d, and must be from 1 to 65535", name, first)
	}
	if first+n > 65535 {
		return "", fmt.Errorf("the %s of node %d on its host would be %d, above the maximum of 65535", name, n, first+n)
	}
	return strconv.Itoa(first + n), nil
}

// made matches the names of the directories that [Create] makes.
var made = regexp.MustCompile(`^(node[0-9]+|` + OperatorDir + `)$`)

// write first makes the homes in a temporary directory, and then moves them to their
// places. So a failure leaves nothing behind that looks like a node.
func (c *cluster) write(dir string) (homes []string, err error) {
	if err := checkVacant(dir); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	temp, err := os.MkdirTemp(dir, ".init-")
	if err != nil {
		return nil, err
	}
	defer func() {
		err = errors.Join(err, os.RemoveAll(temp))
	}()
	for i := range c.keys {
		if err := c.writeHome(i, filepath.Join(temp, homeName(i))); err != nil {
			return nil, err
		}
	}
	if c.token != "" {
		if err := c.writeOperator(temp, dir); err != nil {
			return nil, err
		}
		if err := os.Rename(filepath.Join(temp, OperatorDir), filepath.Join(dir, OperatorDir)); err != nil {
			return nil, err
		}
	}
	for i := range c.keys {
		home := filepath.Join(dir, homeName(i))
		if c.moving != nil {
			c.moving(i)
		}
		if err := os.Rename(filepath.Join(temp, homeName(i)), home); err != nil {
			for _, made := range append(homes, filepath.Join(dir, OperatorDir)) {
				err = errors.Join(err, os.RemoveAll(made))
			}
			return nil, err
		}
		homes = append(homes, home)
	}
	return homes, system.SyncDir(dir)
}

func homeName(i int) string { return fmt.Sprintf("node%d", i) }

// checkVacant refuses a directory that contains any node, even one with an index that
// the new cluster does not have. Otherwise homes of two clusters could be mixed.
func checkVacant(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, e := range entries {
		if e.Name() == ConfigFile {
			return fmt.Errorf("%s is the home of a single node and cannot contain a cluster", dir)
		}
		if made.MatchString(e.Name()) {
			return fmt.Errorf("%s: %w; refusing to overwrite", filepath.Join(dir, e.Name()), fs.ErrExist)
		}
	}
	return nil
}

func (c *cluster) writeHome(i int, dir string) error {
	nodeKey, err := encodeNodeKey(c.keys[i])
	if err != nil {
		return err
	}
	threshold := []file{{FoundersFile, append(foundersLines(c.founders, bft.NewestRules), apiLines(c.roster.Nodes)...), 0o644}}
	if c.founders == nil {
		coinKey, err := shareFile(c.secrets[i], c.roster.Rules)
		if err != nil {
			return err
		}
		threshold = []file{{ClusterFile, c.roster.Encode(), 0o644}, {CoinKeyFile, coinKey, 0o600}}
	}
	if err := os.MkdirAll(filepath.Join(dir, DataDir), 0o700); err != nil {
		return err
	}
	secure, err := c.secure(i)
	if err != nil {
		return err
	}
	return writeFiles(dir, append(append(secure, threshold...), []file{
		{ConfigFile, encodeConfig(c.spots[i].listen, c.spots[i].api, secure != nil), 0o644},
		{NodeKeyFile, nodeKey, 0o600},
		{FirstFile, []byte(firstText), 0o644},
		{".gitignore", []byte("*\n"), 0o644}, // so that nobody commits keys
	}...))
}

// firstText explains the file to its readers.
const firstText = `This node has never run in this era of the log. Its first start removes this file.

An empty data directory without this file means that the node's data was lost. The
node then does not vote until it cannot contradict its earlier votes. So do not copy
this file back into the home of a node that has run.
`
