// Package abad runs a node of a cluster within a Go program. The nodes of a cluster
// agree on a log of values, even if up to a third of them are faulty in any way.
//
//	n, err := abad.Open("cluster/node0", abad.Options{}) // a home from `abad init`
//	if err != nil {
//		log.Fatal(err) // its port can be in use
//	}
//	go use(ctx, n)
//	if err := n.Run(ctx); err != nil {
//		log.Fatal(err)
//	}
//
// While it runs, [Node.Submit] puts values into the log, [Node.Blocks] reads it, and [Node.Decide]
// votes. [Node.SubmitSealed] hides a value from all nodes until its place is final. [Node.Append] and [Node.FollowTopic]
// write and read topics.
//
// The command `abad start` uses this package. To use a cluster without running a node,
// see package client. To check what nodes say, see package proof. On Windows only those work,
// and the functions here return an error.
package abad

import (
	"context"
	"crypto/x509"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"time"

	"abad/client"
	"abad/internal/home"
	"abad/internal/member"
	"abad/internal/node"
	"abad/internal/system"
)

// Options has settings that are not in the node's home. The zero value is usable.
type Options struct {
	// Log gets the log lines of the node. Nil: they go to Output, with the format and
	// the level from config.toml.
	Log *slog.Logger
	// Output gets the log if Log is nil. Nil: standard error.
	Output io.Writer
	// NoAPI disables the HTTP API, so that commands and browsers cannot reach the node.
	NoAPI bool
	// Profiles enables /debug/pprof/ in the API even if there are no tokens.
	Profiles bool
	// Wrap wraps the UDP socket, for tests with delays and losses.
	Wrap func(net.PacketConn) net.PacketConn
}

func (o Options) member(patience time.Duration) member.Options {
	return member.Options{
		Log: o.Log, Output: o.Output, NoAPI: o.NoAPI, Profiles: o.Profiles, Wrap: o.Wrap,
		Version: Version, Revision: Revision(), Patience: patience,
	}
}

// ErrNextEra is the error of [Node.Run] when the members of the cluster or its key have changed. Call
// [Found] and then [Open] again, or let [Run] do all that.
var ErrNextEra = member.ErrNextEra

// ErrReopen is the error of [Node.Run] when a full disk has room again, or a damaged store can be repaired. Call [Open]
// again, or let [Run] do that. Only Run replaces a store that Open refuses as damaged.
var ErrReopen = member.ErrReopen

// ErrLeft is the error of [Node.Run] when this node is no longer a member of the cluster.
var ErrLeft = member.ErrLeft

// Run runs the node of a home until ctx ends: [Found], [Open] and [Node.Run], and again in each era and after [ErrReopen]. It calls
// opened with each new Node, which must not block; ctx ends with that node. patience is for Found.
//
// The socket of the API stays open between two eras, so clients wait for a moment and are not refused.
func Run(ctx context.Context, dir string, patience time.Duration, o Options, opened func(context.Context, *Node)) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	return member.Run(ctx, dir, o.member(patience), func(ctx context.Context, n *member.Node) { opened(ctx, &Node{n, n.Node}) })
}

// Found makes the key of a new cluster together with the other members, if the home in dir is
// waiting for that (see `abad found`). Then [Open] can open it. Found returns when the node has
// its share of the key and the others no longer need it for theirs. It can be interrupted and
// called again. patience is how long to wait for the last members once the others are there; 0
// means 10 minutes. If there is nothing to found, it returns nil at once.
//
// It does the same for a node that joins a cluster (`abad join`), and finishes what a node has to do at
// the beginning of an era, see [ErrNextEra].
func Found(ctx context.Context, dir string, patience time.Duration, o Options) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	return member.Ready(ctx, dir, o.member(patience))
}

// Recover gets the share of the cluster's key for a home that has lost it, from f+1 other nodes. The
// node of this home must not run. Clusters of more than 108 nodes cannot do this. If the members or the key have
// changed meanwhile, the home gets to their era.
func Recover(ctx context.Context, dir string) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	return member.Recover(ctx, dir)
}

// Node is a node of a cluster. It is safe for concurrent use. Create one with [Open],
// and run it once.
type Node struct {
	member *member.Node
	node   *node.Node
}

// Open reads the home of a node, and opens its store and the socket of its API. The
// caller must then call [Node.Run], which closes both.
func Open(dir string, o Options) (*Node, error) {
	if err := system.CheckNode(); err != nil {
		return nil, err
	}
	n, err := member.Open(dir, o.member(0))
	if err != nil {
		return nil, err
	}
	return &Node{n, n.Node}, nil
}

// Run runs the node until ctx ends, and then returns nil. An error means a problem of
// this node, [ErrNextEra], [ErrReopen] or [ErrLeft]. Peers and clients cannot cause one.
func (n *Node) Run(ctx context.Context) error { return n.member.Run(ctx) }

// URL returns the address of the node's API, or "" with [Options].NoAPI. Package app runs
// an application beside it.
func (n *Node) URL() string { return n.member.URL }

// Reload reads the home again and applies the log level, which is the only setting that
// can change while the node runs. It logs the result. Tokens and certificates do not
// need it, because they are read again whenever their files change.
func (n *Node) Reload() { n.member.Reload() }

// ReadCluster returns the configuration of a client that uses all nodes in a cluster.toml with this token. It verifies their
// TLS certificates and the cluster's signatures with the keys in that file.
func ReadCluster(file, token string) (client.Config, error) {
	r, err := home.ReadRoster(file)
	if err != nil {
		return client.Config{}, err
	}
	urls := r.URLs(token)
	if len(urls) == 0 {
		return client.Config{}, fmt.Errorf("%s lists no API addresses", file)
	}
	return client.Config{URL: urls[0], Others: urls[1:], Token: token, Members: r.Pins(urls...), Key: r.Group.PublicKey()}, nil
}

// FollowConfig describes a read-only follower.
type FollowConfig struct {
	// Dir is its home. Follow makes it, and keeps the log there.
	Dir string
	// Port is for clients on this machine. It matters only when Follow makes Dir. Then config.toml there
	// says how to reach the follower.
	Port int
	// Roster is the path of the cluster's cluster.toml, from somebody you trust.
	Roster string
	// Nodes are the nodes to ask, each by itself: Others is ignored. They need no trust, and can be other
	// followers. One without a URL stands for the members whose APIs are in the membership, also after a change.
	Nodes []client.Config
	// Reload makes the follower do what [Node.Reload] does, each time it delivers a signal. It can be nil.
	Reload <-chan os.Signal

	// Tiles is a directory in which the follower publishes all values as a transparency log, see
	// docs/transparency.md. It serves them too, without a token. "": it does neither.
	Tiles string
	// Origin is the name of that log, and Policy the path of the file that says who cosigns it. With only Origin, the
	// follower signs alone.
	Origin, Policy string
	// WitnessCAs are the trusted certificates for the addresses in the policy. nil: those of the system.
	WitnessCAs *x509.CertPool
	// WitnessInterval is the time for each request to a witness that is no follower, such as a public one with a quota. 0: 10 s.
	WitnessInterval time.Duration
}

// Follow copies the log of a cluster and verifies all of it. Until ctx ends, it serves the log with the
// API of a node. When the members or the key change, it goes on if its nodes prove that. An error is about
// this machine, or says that the cluster has two logs.
func Follow(ctx context.Context, c FollowConfig, o Options) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	return member.Follow(ctx, member.FollowerConfig(c), o.member(0))
}

// NewCluster creates the homes of a cluster on this machine, with free ports. It is for
// tests and for trying things out. For a cluster on several machines, see `abad init`.
func NewCluster(dir string, nodes int) (homes []string, err error) {
	if err := system.CheckNode(); err != nil {
		return nil, err
	}
	return home.CreateOnFreePorts(dir, nodes)
}
