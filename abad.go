// Package abad embeds a node of an abad cluster in a Go program. A cluster of n nodes replicates an append-only log by
// asynchronous Byzantine fault-tolerant consensus. It tolerates f faulty nodes, crashed or malicious, where f is the
// largest number with n ≥ 3f+1.
//
// You need this package only if your program is itself a node; abad start is built on it. To use a cluster that runs
// elsewhere, see package [abad/client]. To verify proofs offline, see [abad/proof]. Those two also work on Windows,
// where the functions that create or run a node return an error.
//
// # Running a node
//
// A node's home is the directory with its keys, settings and data. The command abad init creates one for each node, and
// so does [NewCluster] for tests. [Open] opens a home, and [Node.Run] runs the node:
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
// A Node lasts for one era: a stretch of the log with one membership and one set of key shares. A membership change or
// key rotation ends the era, and Node.Run returns [ErrNextEra]. A long-running program should therefore call [Run],
// which opens the next Node by itself.
//
// The file example_test.go runs four nodes in one process. Run it with go test -v -run Example.
//
// # Using a node
//
//   - The log is a sequence of blocks, numbered by their height from 1. Each block holds values, which are arbitrary
//     bytes. [Node.Submit] appends a value, and [Node.Blocks] reads the log. Call [Node.Fresh] first for a linearizable
//     read.
//   - A topic is a named sequence of signed entries within the log (see [abad/topic]). [Node.Append] writes an entry,
//     [Node.FollowTopic] reads entries, and [Node.ProveTopic] proves that none is missing.
//   - A sealed value is encrypted to the cluster's threshold key, so that no node can read it until its position is
//     final. [Node.SubmitSealed] submits one.
//   - [Node.Decide], [Node.Agree] and [Node.Attest] take part, as this node, in a binary agreement, an agreement on a
//     value, and a threshold signature.
//
// [Follow] runs a follower instead of a node: a verified, read-only copy of the log that does not vote.
package abad

import (
	"context"
	"crypto/x509"
	"io"
	"log/slog"
	"net"
	"os"
	"time"

	"abad/client"
	"abad/internal/base/system"
	"abad/internal/member"
	"abad/internal/member/home"
	"abad/internal/node"
)

// Options has settings that are not in the node's home. The zero value is usable.
type Options struct {
	// Log receives the node's log messages. If it is nil, they go to Output, in the format and at the level set in
	// config.toml.
	Log *slog.Logger
	// Output receives the log messages if Log is nil. The default is standard error.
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

// ErrNextEra is returned by [Node.Run] when the cluster's membership or key has changed. Call [Found] and then [Open]
// again, or use [Run], which does that for you.
var ErrNextEra = member.ErrNextEra

// ErrReopen is returned by [Node.Run] when the node must restart: a full disk has space again, or a damaged store can
// be repaired. Call [Open] again, or use [Run]. Only Run replaces a store that is too damaged for Open.
var ErrReopen = member.ErrReopen

// ErrLeft is the error of [Node.Run] when this node is no longer a member of the cluster.
var ErrLeft = member.ErrLeft

// Run runs the node whose home is dir until ctx ends. It calls [Found], [Open] and [Node.Run], and starts over after
// [ErrNextEra] and [ErrReopen]. It passes patience to Found.
//
// Run calls opened with each new Node, and with a context that ends when that Node stops. The function must not block.
//
// The API's socket stays open across a membership change, so clients wait briefly instead of being refused.
func Run(ctx context.Context, dir string, patience time.Duration, o Options, opened func(context.Context, *Node)) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	return member.Run(ctx, dir, o.member(patience), func(ctx context.Context, n *member.Node) { opened(ctx, &Node{n, n.Node}) })
}

// Found bootstraps a cluster without a trusted dealer. If abad bootstrap has prepared the home in dir, Found runs
// distributed key generation with the other members. It returns once this node has its key share and the others no
// longer need it to get theirs. [Open] can then open the home. It is safe to interrupt Found and call it again.
//
// The argument patience is the bootstrap timeout: how long to wait for the last members once the others are present.
// Zero means 10 minutes.
//
// Found also gets the key share of a node that joins a running cluster (abad join), and completes a membership change
// after [ErrNextEra]. If there is nothing to do, it returns nil at once.
func Found(ctx context.Context, dir string, patience time.Duration, o Options) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	return member.Ready(ctx, dir, o.member(patience))
}

// Recover restores the lost key share of the home in dir, with the help of f+1 other nodes. The home's own node must be
// stopped. If the membership or the key has changed in the meantime, Recover brings the home up to date. It does not
// work in clusters of more than 108 nodes.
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

// Run runs the node until ctx ends, and then returns nil. It returns earlier with [ErrNextEra], [ErrReopen], [ErrLeft],
// or an error that describes a local failure. Peers and clients cannot cause such a failure.
func (n *Node) Run(ctx context.Context) error { return n.member.Run(ctx) }

// URL returns the address of the node's HTTP API, or "" with [Options].NoAPI. Pass it to [abad/client], or to an
// application's host in [abad/app].
func (n *Node) URL() string { return n.member.URL }

// Reload reads the home again and applies the log level, which is the only setting that
// can change while the node runs. It logs the result. Tokens and certificates do not
// need it, because they are read again whenever their files change.
func (n *Node) Reload() { n.member.Reload() }

// FollowConfig describes a read-only follower.
type FollowConfig struct {
	// Dir is the follower's home. Follow creates it if necessary, and stores the log there.
	Dir string
	// Port is the API's port for clients on this machine. It is used only when Follow creates Dir. After that, the
	// config.toml in Dir sets the address.
	Port int
	// Roster is the path of the cluster's cluster.toml, which lists its members and keys. Get it from a source that you
	// trust.
	Roster string
	// Nodes are the sources of the log, one per element: the field Others is ignored. They need not be trusted, and can be
	// other followers. An element without a URL stands for all members that publish an API address, even after the
	// membership changes.
	Nodes []client.Config
	// Reload makes the follower reload its settings, like [Node.Reload], whenever it delivers a signal. It can be nil.
	Reload <-chan os.Signal

	// Tiles is a directory in which the follower publishes all values as a transparency log (see docs/transparency.md).
	// The follower also serves these files, without requiring a token. If Tiles is empty, it does neither.
	Tiles string
	// Origin is the name of the transparency log, and Policy is the path of the file that lists its witnesses. Without a
	// Policy, the follower signs checkpoints alone.
	Origin, Policy string
	// WitnessCAs are the trusted root certificates for the witnesses' addresses. The default is the system's.
	WitnessCAs *x509.CertPool
	// WitnessInterval spaces out the requests to a witness that is not a follower, such as a public one with a quota. The
	// default is 10 seconds.
	WitnessInterval time.Duration
}

// Follow runs a follower until ctx ends. A follower copies a cluster's log, verifies all of it, and serves it read-only
// through the same API as a node. It continues across a change of membership or key once its sources prove the change.
// An error reports a local failure, or that the log has forked.
func Follow(ctx context.Context, c FollowConfig, o Options) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	return member.Follow(ctx, member.FollowerConfig(c), o.member(0))
}

// NewCluster creates the homes of a cluster in dir, and returns their paths. All nodes listen on free ports of this
// machine, so it is for tests and experiments. For a cluster on several machines, see abad init.
func NewCluster(dir string, nodes int) (homes []string, err error) {
	if err := system.CheckNode(); err != nil {
		return nil, err
	}
	return home.CreateOnFreePorts(dir, nodes)
}
