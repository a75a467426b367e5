package member

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"abad/internal/node/mempool"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/member/home"
	"abad/internal/node"
	"abad/internal/node/accusation"
	"abad/internal/page"
	"abad/internal/server"
	"abad/internal/server/metrics"
	"abad/store"
)

// Node is a member's node in one era, with its API.
type Node struct {
	Node *node.Node
	Home *home.Home
	URL  string // of the API; "" without one

	api       *server.Server // nil without an API
	quorum    bft.Quorum
	replacing *replacement
	options   Options
	log       *slog.Logger
	level     *slog.LevelVar
	wants     atomic.Pointer[wanted] // nil: the operator wants no change
}

// Open reads the home of a node, and opens its store and the socket of its API. [Node.Run] closes both.
func Open(dir string, o Options) (*Node, error) {
	h, err := home.Load(dir)
	if err != nil {
		return nil, err
	}
	if err := h.CheckUser(); err != nil {
		return nil, err
	}
	if err := store.Free(h.Data()); err != nil { // check this first, because "port in use" would be a less helpful error
		return nil, err
	}
	n := newNode(h, o)
	if err := h.KeepRoster(); err != nil {
		n.log.Warn("the membership file needs attention", "err", err)
	}
	if err := home.CanEnter(dir); err != nil {
		n.log.Warn("this node would stop if its peers changed the membership or the key", "err", err)
	}
	served := server.Config{Level: n.level, Profiles: o.Profiles, Log: n.log}
	if !o.NoAPI {
		if err := openAPI(&served, h, o.socket); err != nil {
			return nil, err
		}
		n.URL = address(served)
	}
	if err := n.open(served); err != nil {
		if served.Listener != nil {
			served.Listener.Close()
		}
		return nil, err
	}
	return n, nil
}

func newNode(h *home.Home, o Options) *Node {
	if o.accusations == nil {
		o.accusations = accusation.Open(h.Accusations())
	}
	n := &Node{Home: h, quorum: h.Roster.Quorum(), options: o, replacing: newReplacement(h.Data())}
	n.log, n.level = o.logger(h.Config)
	return n
}

func (n *Node) open(served server.Config) (err error) {
	h, o := n.Home, n.options
	meters := metrics.New(o.Version, o.Revision)
	conf := nodeConfig(h)
	conf.Log, conf.Wrap, conf.Observers = conf.Names.Logger(n.log), o.Wrap, meters.Observers()
	conf.BeforeWrite(o.torn)
	conf.Accusations = o.accusations
	conf.Issuers = issuers(h.Dir, h.Roster, h.NodeKey, n.quorum.Wait()-1, 0, n.log)
	if n.Node, err = node.New(conf); err != nil {
		return err
	}
	if n.Node.Entered() {
		if err := h.MarkStarted(); err != nil {
			return err
		}
	}
	if o.NoAPI {
		return nil
	}
	meters.Watch(n.Node)
	served.Node, served.Metrics, served.Page = server.Of(n.Node), meters.Registry, page.Handlers()
	served.Members, served.Eras = n.members, h.Eras
	served.Issuers = conf.Issuers
	served.Halted, served.Incomplete = n.Node.Halted, func() bool { return n.replacing.is.Load() || !n.Node.Entered() }
	n.api, err = server.New(served)
	return err
}

// nodeConfig returns the configuration of the node in a home.
func nodeConfig(h *home.Home) node.Config {
	conf := node.Config{
		Self:    h.Self,
		Cluster: h.Roster.Cluster,
		Ended:   h.Roster.Ended,
		Roster:  h.Roster.Hash(),
		Rules:   h.Roster.Rules,
		Epochs:  h.Roster.Window,
		Peers:   h.Links().Peers,
		Names:   h.Roster.Names(),
		NodeKey: h.NodeKey,
		CoinKey: h.CoinKey,
		Listen:  h.Config.Listen,
		Dir:     h.Data(),
		First:   h.First,
		Scrub:   time.Duration(h.Config.Store.Scrub),
		Retain:  retention(h.Config.Store), PruneAnyway: h.Config.Store.PruneAnyway, PruneCurrentValues: h.Config.Store.PruneCurrentValues,
		NoDuplicates: h.Config.Peers.NoDuplicates, NoWindowFloor: h.Config.Peers.NoWindowFloor,
		Limits: mempool.Limits{
			MaxValue:    h.Config.Limits.MaxValue,
			BatchTarget: h.Config.Limits.BatchTarget,
			Backlog:     h.Config.Limits.Backlog,
			MemberBytes: int64(h.Config.Limits.MemberBytes),
		},
	}
	if known, err := h.Introduction(); err == nil { // see [Node.repairEras]
		conf.Introduction, conf.Links = known.Encode(), known.Links
	}
	conf.Former = Keys(h.Roster).Former
	return conf
}

// retention returns which blocks of a node or a follower keep their values.
func retention(s home.Store) logstore.Retention {
	return logstore.Retention{Blocks: s.Retain, Age: time.Duration(s.RetainAge), Bytes: int64(s.RetainBytes), Least: home.MinRetain, Headers: s.RetainHeaders}
}

// Keys returns the keys that a cluster has had.
func Keys(r home.Roster) logstore.Keys {
	k := logstore.Keys{Present: r.Group.PublicKey(), Ended: r.Ended, Rules: r.Rules}
	for _, f := range r.Former {
		quorum, _ := bft.NewQuorum(f.Nodes) // the roster was checked
		k.Former = append(k.Former, logstore.Former{Quorum: quorum, Key: f.Key, Rules: f.Rules, Kept: f.Kept})
	}
	return k
}

// runParts runs the node and its API until ctx ends.
func (n *Node) runParts(ctx context.Context) error {
	parts, ctx := errgroup.WithContext(ctx)
	parts.Go(func() error { return n.Node.Run(ctx) })
	if n.api != nil {
		parts.Go(func() error { return n.api.Run(ctx) })
	}
	parts.Go(func() error { n.announce(ctx); return nil })
	parts.Go(func() error { return n.repairEras(ctx) })
	parts.Go(func() error {
		n.replacing.finish(ctx, n.log, retention(n.Home.Config.Store).All(), n.Node.Status)
		return nil
	})
	return parts.Wait()
}

// Reload reads the home again and applies the log level.
func (n *Node) Reload() {
	reload(n.log, n.level, func() (home.Config, error) {
		h, err := home.Load(n.Home.Dir)
		if err != nil {
			return home.Config{}, err
		}
		return h.Config, nil
	})
}

// announce logs when the node has become ready, with its addresses, and why it is not.
func (n *Node) announce(ctx context.Context) {
	select {
	case <-n.Node.Listening(): // a cluster of one node is ready before that
	case <-ctx.Done():
		return
	}
	announce(ctx, n.Home.Roster.Names().Logger(n.log), n.Node.Status, func(s node.Status) []any {
		return []any{"node", s.Node, "nodes", s.Nodes, "height", s.Height, "peers", n.Node.Addr().String(), "api", n.URL}
	})
}
