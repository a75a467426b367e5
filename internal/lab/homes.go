package lab

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"abad/bft"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/freeport"
	"abad/internal/member/home"
	"abad/internal/monitor/survey"
)

// Home is the home of a node on this machine.
type Home struct {
	Dir    string
	API    string // URL
	Owner  home.Identity
	config home.Config
}

// Key says who makes the key of a new cluster.
type Key int

const (
	// Dealt means this process, at once.
	Dealt Key = iota
	// Founded means the nodes, when they start. If they are too many for that, it is like Dealt.
	Founded
)

// maxFounded is the largest cluster that founds itself within a second. With 16 nodes on one
// machine it takes five, and with 32 a minute.
const maxFounded = 7

// Ports has the first ports of a cluster. Node i uses Peer+i and API+i.
type Ports struct{ Peer, API int }

// free reports whether all ports for n nodes are free on loopback.
func (p Ports) free(n int) bool { return freeport.Free(p.Peer, n) && freeport.Free(p.API, n) }

// FreePorts reserves ports for n nodes until this process ends.
func FreePorts(n int) (Ports, error) {
	first, err := freeport.Reserve(2 * n)
	return Ports{Peer: first, API: first + n}, err
}

// Create creates a cluster on this machine in dir. It uses the wanted ports if there are any and they
// are free, and otherwise others. It returns the ports.
func Create(dir string, nodes int, key Key, want Ports) ([]Home, Ports, error) {
	ports := want
	if want == (Ports{}) || !want.free(nodes) {
		var err error
		if ports, err = FreePorts(nodes); err != nil {
			return nil, ports, err
		}
	}
	dirs, err := home.Create(home.CreateOptions{Dir: dir, Nodes: nodes, Port: ports.Peer, APIPort: ports.API, Found: key == Founded && nodes <= maxFounded})
	if err != nil {
		return nil, ports, err
	}
	homes, err := Load(dirs)
	return homes, ports, err
}

// Find returns the homes in dir, in order. If dir does not exist or is a file, there are
// none.
func Find(dir string) ([]Home, error) {
	var dirs []string
	for i := 0; ; i++ {
		path := filepath.Join(dir, fmt.Sprintf("node%d", i))
		if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
			return Load(dirs)
		} else if err != nil {
			return nil, err
		}
		dirs = append(dirs, path)
	}
}

// Load returns the homes in these directories.
func Load(dirs []string) ([]Home, error) {
	var homes []Home
	for i, dir := range dirs {
		conf, err := home.ReadConfig(dir) // there may be no more yet
		if err != nil {
			return nil, err
		}
		owner := home.Identify(dir)
		if owner.Node < 0 {
			owner.Node = bft.ID(i) // as abad init names them
		}
		homes = append(homes, Home{Dir: dir, API: conf.OwnURL(), Owner: owner, config: conf})
	}
	return homes, nil
}

// occupantPatience is how long those who have the ports of a cluster may take to say who they are.
const occupantPatience = 2 * time.Second

// Occupants says for each home who has its ports, or "" if they are free.
func Occupants(ctx context.Context, homes []Home) (who []string) {
	ctx, cancel := context.WithTimeout(ctx, occupantPatience)
	defer cancel()
	for _, h := range homes {
		who = append(who, h.occupant(ctx))
	}
	return who
}

// occupant says who has the ports of a node that is about to start. It returns "" if they are free. Errors
// other than a port in use are for the node itself to report.
func (h Home) occupant(ctx context.Context) string {
	taken := ""
	if udp, err := net.ListenPacket("udp", h.config.Listen); err == nil {
		udp.Close()
	} else if errors.Is(err, syscall.EADDRINUSE) {
		taken = "UDP port " + h.config.Listen
	}
	if tcp, err := net.Listen("tcp", h.config.API); err == nil {
		tcp.Close()
	} else if errors.Is(err, syscall.EADDRINUSE) {
		taken = h.config.API
	}
	if taken == "" {
		return ""
	}
	if api, err := h.client(); err == nil {
		defer api.Close()
		if st, err := api.Status(ctx); err == nil && h.target().Check(st) == nil {
			return "it is already running"
		} else if err == nil {
			return fmt.Sprintf("node %d of cluster %s is using %s", st.Node, st.Cluster.Short(), taken)
		}
	}
	return "another program is using " + taken
}

// target says who should answer at the API of a home.
func (h Home) target() survey.Target {
	return survey.Target{Name: h.API, Node: int(h.Owner.Node), Cluster: h.Owner.Cluster}
}

// client returns a client for the node, with what abad init --tls made for clients.
func (h Home) client() (*client.Client, error) {
	conf := client.Config{URL: h.API}
	if o, ok := home.ReadOperator(filepath.Join(filepath.Dir(h.Dir), home.OperatorDir)); ok {
		pool, err := access.Trusted(o.CA)
		if err != nil {
			return nil, err
		}
		conf.Token, conf.RootCAs = o.Token, pool
	} else if key, err := home.ReadNodeKey(h.Dir); err == nil && h.config.Access.TLS {
		conf.Token, conf.Members = string(access.HomeToken(key)), access.Pin(h.API, key.Public().(ed25519.PublicKey))
	}
	return client.New(conf)
}
