package member

import (
	"context"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/follow"
	"abad/internal/log/health"
	"abad/internal/member/home"
	"abad/internal/page"
	"abad/internal/server"
	"abad/internal/server/metrics"
	"abad/internal/transparency"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

// FollowerConfig is abad.FollowConfig.
type FollowerConfig struct {
	Dir    string
	Port   int
	Roster string
	Nodes  []client.Config
	Reload <-chan os.Signal

	Tiles, Origin, Policy string
	WitnessCAs            *x509.CertPool
	WitnessInterval       time.Duration
}

// errMoved is the error of a follower that has found the next era, or links from earlier ones.
var errMoved = errors.New("the cluster has entered its next era")

// follower is what outlasts an era.
type follower struct {
	home      *home.Home
	nodes     []client.Config
	peers     []follow.Peer        // made of nodes, for one era
	published *transparency.Config // nil without tiles
	options   Options              // with the log
	level     *slog.LevelVar
	links     []proof.Link // the most that it has had, stored or not
}

// Follow runs a follower until ctx ends. It goes from era to era like a member, but has no key and no share, so it needs
// none of the states.
func Follow(ctx context.Context, c FollowerConfig, o Options) error {
	l, err := loadFollower(c, o)
	if err != nil {
		return err
	}
	l.nodes = c.Nodes
	if err := l.connect(l.home.Roster); err != nil {
		return err
	}
	defer l.disconnect()
	defer l.options.socket.close()
	var reloading sync.WaitGroup
	defer reloading.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	reloading.Go(func() { l.reload(ctx, c) })
	err = reopening(ctx, c.Dir, l.options, func() (home.Config, error) { return l.home.Config, nil }, func() error { return l.run(ctx) })
	if err == nil {
		l.options.Log.Info("follower stopped")
	}
	return err
}

// connect makes the clients for an era, whose members may have other APIs and keys than the operator's file says.
func (l *follower) connect(r home.Roster) error {
	l.disconnect()
	given := l.home.Roster
	r = withAPIs(r, given)
	for _, n := range l.nodes {
		urls := []string{n.URL}
		if n.URL == "" {
			urls = r.URLs(n.Token)
			for _, old := range given.Nodes {
				if old.API != "" && old.Card().API == "" { // only this file has it
					urls = append(urls, home.APIURL(old.API))
				}
			}
		}
		for _, url := range urls {
			conf := n
			conf.URL, conf.Others, conf.Members = url, nil, given.Pins(url)
			maps.Copy(conf.Members, n.Members)
			maps.Copy(conf.Members, r.Pins(url))
			api, err := client.New(conf)
			if err != nil {
				return err
			}
			if !slices.ContainsFunc(l.peers, func(p follow.Peer) bool { return p.Name == api.URL() }) { // or it would count twice
				l.peers = append(l.peers, follow.Peer{Name: api.URL(), API: api})
			}
		}
	}
	return nil
}

// withAPIs returns an era with the API addresses of the operator's file, where it has none itself. Those of the same era always
// prevail, because an edit of that file is how an address changes within an era.
func withAPIs(r, given home.Roster) home.Roster {
	same := r.Hash() == given.Hash()
	r.Nodes = slices.Clone(r.Nodes)
	for i, n := range r.Nodes {
		if id, is := given.Index(n.Key); is && given.Nodes[id].API != "" && (same || n.API == "") {
			r.Nodes[i].API = given.Nodes[id].API
		}
	}
	return r
}

func (l *follower) disconnect() {
	for _, p := range l.peers {
		p.API.Close()
	}
	l.peers = nil
}

// loadFollower reads the home, and makes what it lacks.
func loadFollower(c FollowerConfig, o Options) (_ *follower, err error) {
	h := &home.Home{Dir: c.Dir}
	l := &follower{home: h, options: o}
	if h.Roster, err = home.ReadRoster(c.Roster); err != nil {
		return nil, err
	}
	if err := h.Roster.CheckRules(c.Roster); err != nil {
		return nil, err
	}
	if err := h.CheckUser(); err != nil && !errors.Is(err, fs.ErrNotExist) { // before root writes anything
		return nil, err
	}
	if l.published, err = tlogConfig(c); err != nil {
		return nil, err
	}
	if h.Config, err = home.NewFollower(c.Dir, c.Port); err != nil {
		return nil, err
	}
	if l.published != nil && h.Config.Store.RetainHeaders > 0 {
		return nil, errors.New("a transparency log needs all headers to check and rebuild its tiles: remove store.retain_headers from config.toml")
	}
	if err := store.Free(h.Data()); err != nil {
		return nil, err
	}
	l.options.Log, l.level = o.logger(h.Config)
	l.options.socket = new(socket)
	warnOfNodeSettings(l.options.Log, h.Config)
	return l, nil
}

// warnOfNodeSettings names the settings that mean nothing to a follower. They are no error: its config.toml may be a copy
// of a node's, which every release has taken.
func warnOfNodeSettings(log *slog.Logger, c home.Config) {
	const noValues = "a follower accepts no values from clients or members"
	for _, s := range []struct {
		key, why string
		set      bool
	}{
		{"listen", "a follower has no peer connections", c.Listen != ""},
		{"peers.no_duplicates", "a follower has no peer connections", c.Peers.NoDuplicates},
		{"peers.no_window_floor", "a follower has no peer connections", c.Peers.NoWindowFloor},
		{"limits.max_value", noValues, c.Limits.MaxValue != 0},
		{"limits.batch_target", noValues, c.Limits.BatchTarget != 0},
		{"limits.backlog", noValues, c.Limits.Backlog != 0},
		{"limits.member_bytes", noValues, c.Limits.MemberBytes != 0},
		{"limits.token_bytes", noValues, c.Limits.TokenBytes != 0},
		{"store.prune_anyway", "a follower never retains values for other nodes", c.Store.PruneAnyway},
	} {
		if s.set {
			log.Warn("a setting in "+home.ConfigFile+" applies only to nodes and has no effect", "key", s.key, "why", s.why)
		}
	}
}

// reload reads the follower's files again after each signal.
func (l *follower) reload(ctx context.Context, c FollowerConfig) {
	read := func() (home.Config, error) {
		_, err := home.ReadRoster(c.Roster)
		if err == nil && c.Policy != "" {
			_, err = transparency.ReadPolicy(c.Policy)
		}
		if err != nil {
			return home.Config{}, err
		}
		conf, err := home.ReadConfig(c.Dir)
		warnOfNodeSettings(l.options.Log, conf)
		return conf, err
	}
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.Reload:
			reload(l.options.Log, l.level, read)
		}
	}
}

// run follows from era to era, and replaces a damaged store.
func (l *follower) run(ctx context.Context) error {
	for {
		known, err := latest(l.home)
		if err == nil {
			err = l.connect(known.Roster)
		}
		if err != nil {
			return err
		}
		switch err := l.followEra(ctx, l.completeLinks(ctx, known)); {
		case errors.Is(err, errMoved):
		case errors.Is(err, store.ErrDamaged) && !errors.Is(err, ErrReopen):
			if err := replaceCopy(ctx, l.home, known.Roster, l.peers, l.options, err); err != nil {
				return unlessStopped(ctx, err)
			}
		default:
			return err
		}
	}
}

// latest returns the latest era that a follower knows: its operator's, or a later one that follows from it.
func latest(h *home.Home) (home.Introduction, error) {
	i, err := h.ReadFollowed()
	if i != nil && (i.Roster.Hash() == h.Roster.Hash() || follows(*i, h.Roster)) {
		return *i, nil
	}
	given := home.Introduction{Roster: h.Roster} // the operator may have a later era now, or another cluster
	if i != nil {
		given = withLinks(given, i.Links)
	}
	return given, err
}

// followEra follows until the end of an era. Then the error is [errMoved].
func (l *follower) followEra(ctx context.Context, known home.Introduction) error {
	h, peers, published, o := l.home, l.peers, l.published, l.options
	r, settings, log := known.Roster, h.Config, o.Log
	keys := Keys(r)
	conf := follow.Config{
		Keys: keys, Rules: ledger.Config{Cluster: r.Cluster, Ended: r.Ended, Quorums: keys.Quorums(), Roster: r.Hash(), Rules: r.Rules, FormerRules: keys.FormerRules()}, Quorum: r.Quorum(),
		Names: r.Names(), Peers: peers, Links: known.Links, Dir: h.Data(), Log: log, Scrub: time.Duration(settings.Store.Scrub), Retain: retention(settings.Store),
		PruneCurrentValues: settings.Store.PruneCurrentValues,
	}
	for _, n := range r.Nodes {
		conf.Members = append(conf.Members, n.Key)
	}
	conf.Next = func(ctx context.Context) error {
		next := askNodes(ctx, r, peers, askTimeout)
		if next == nil {
			return nil
		}
		log.Info("the membership or the key has changed", "era", next.Roster.Ended.Era())
		if err := h.WriteFollowed(withLinks(*next, known.Links)); err != nil {
			return err
		}
		return errMoved
	}
	meters := metrics.New(o.Version, o.Revision)
	needed := max(1, min(len(peers), r.Quorum().All())-r.Quorum().Faulty())
	served := server.Config{
		Metrics: meters.Registry, Page: page.Handlers(), Level: l.level, Profiles: o.Profiles, Log: log,
		Eras:    func() (api.Eras, error) { return known.Document(), nil },
		Issuers: issuers(h.Dir, r, nil, needed, len(peers)-needed, log),
	}
	var room tileRoom
	if published != nil {
		published.Quorum, published.Log = r.Quorum(), log
		tlog, err := transparency.Open(*published)
		if err != nil {
			return err
		}
		defer tlog.Close()
		served.Tlog, conf.Unneeded, conf.Full, conf.AllHeaders = tlog, tlog.Height, room.full.Load, true
		served.Metrics.MustRegister(tlog.Metrics()...)
	}
	url := ""
	if !o.NoAPI {
		if err := openAPI(&served, h, o.socket); err != nil {
			return err
		}
		defer served.Listener.Close()
		url = address(served)
	}
	f, err := follow.New(conf)
	if err != nil {
		return err
	}
	replacing := watchCopy(f, h.Data())
	served.Follower, served.Incomplete = f, replacing.behind.Load
	meters.WatchFollower(f)
	api, err := server.New(served)
	if err != nil {
		closed, end := context.WithCancel(ctx)
		end()
		return errors.Join(err, f.Run(closed))
	}
	log.Info("following", "height", f.Height(), "nodes", len(peers), "api", url)
	parts, ctx := errgroup.WithContext(ctx)
	parts.Go(func() error { return f.Run(ctx) })
	parts.Go(func() error { return l.awaitLinks(ctx, known) })
	if !o.NoAPI {
		parts.Go(func() error { return api.Run(ctx) })
		parts.Go(func() error { followTokenLists(ctx, served.Issuers, peers, log); return nil })
	}
	parts.Go(func() error {
		announce(ctx, log, f.Status, func(s health.Status) []any { return []any{"height", s.Height, "api", url} })
		return nil
	})
	if served.Tlog != nil {
		log.Info("publishing all values as a transparency log, which needs no token", "origin", served.Tlog.Origin(), "dir", published.Tiles, "url", url+"/tlog/")
		parts.Go(func() error {
			publish := func(ctx context.Context) error {
				return f.RetryAfterFill(ctx, transparency.ErrPruned, func(ctx context.Context) error { return served.Tlog.Run(ctx, f) })
			}
			if err := f.Retry(ctx, room.await(log, publish)); !errors.Is(err, store.ErrClosed) { // then the follower has the reason
				return err
			}
			return nil
		})
	}
	parts.Go(func() error { return replacing.finish(ctx, log, r, peers) })
	if err = parts.Wait(); errors.Is(err, store.ErrDamaged) {
		return fmt.Errorf("%w: %w", ErrReopen, err) // which mends the store, or finds that it must be replaced
	}
	return err
}

// tlogConfig reads keys and policy of the transparency log. It returns nil if there is none.
func tlogConfig(c FollowerConfig) (conf *transparency.Config, err error) {
	switch {
	case c.Tiles == "" && c.Origin == "" && c.Policy == "":
		return nil, nil
	case c.Tiles == "" || c.Origin == "" && c.Policy == "":
		return nil, errors.New("a transparency log needs a directory for its tiles, and an origin or a policy")
	case c.WitnessInterval < 0:
		return nil, fmt.Errorf("the interval for witnesses, %v, is negative", c.WitnessInterval)
	case within(c.Dir, c.Tiles):
		return nil, fmt.Errorf("%s is public and would contain the keys in %s: choose another directory for the tiles", c.Tiles, c.Dir)
	case within(c.Tiles, filepath.Join(c.Dir, home.DataDir)) || within(c.Tiles, filepath.Join(c.Dir, home.TlogDir)):
		return nil, fmt.Errorf("the follower needs %s for itself: choose another directory for the tiles", c.Tiles)
	}
	conf = &transparency.Config{Tiles: c.Tiles, State: filepath.Join(c.Dir, home.TlogDir), Origin: c.Origin, RootCAs: c.WitnessCAs, Interval: c.WitnessInterval}
	random := rand.Reader
	if c.Policy != "" {
		if conf.Policy, err = transparency.ReadPolicy(c.Policy); err != nil {
			return nil, err
		}
		random = nil // new keys would not be in it
	}
	conf.LogKey, conf.CosignerKey, err = home.TlogKeys(c.Dir, random)
	if random == nil && errors.Is(err, fs.ErrNotExist) {
		err = fmt.Errorf("%w: %w", transparency.ErrNoCard, err)
	}
	return conf, err
}

// within reports whether a path is a directory or below it. Neither has to exist.
func within(path, dir string) bool {
	rest, err := filepath.Rel(resolve(dir), resolve(path))
	return err == nil && filepath.IsLocal(rest)
}

// resolve returns a path without links, as far as it exists.
func resolve(path string) string {
	path, _ = filepath.Abs(path) // fails only if nothing can be opened either
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	if above := filepath.Dir(path); above != path {
		return filepath.Join(resolve(above), filepath.Base(path))
	}
	return path
}

// askNodes asks nodes for later eras, and returns the one that follows from a roster and that a [poll] believes. Nodes
// that know none are asked again while it waits for others.
func askNodes(ctx context.Context, r home.Roster, peers []follow.Peer, patience time.Duration) *home.Introduction {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	replied := make(chan reply)
	for i, p := range peers {
		again := lookout{atOnce: true, pause: soon(), look: func(ctx context.Context) news {
			said := reply{from: bft.ID(i)}
			if document, err := p.API.Eras(ctx); err == nil {
				if next, err := home.ReadEras(document); err == nil && follows(next, r) {
					said.era = &next
				}
			}
			select {
			case replied <- said:
			case <-ctx.Done():
			}
			return later(said.era)
		}}
		asking.Go(func() { _, _ = again.run(ctx) })
	}
	said, heard := poll{quorum: r.Quorum()}, map[bft.ID]bool{}
	// The last f peers are too few to contradict what f+1 say.
	for missing := len(peers); missing > 0 && (missing > said.quorum.Faulty() || said.confirmed() == nil); missing = len(peers) - len(heard) {
		select {
		case a := <-replied:
			if heard[a.from] = true; a.era != nil {
				said.add(*a.era, true)
			}
		case <-ctx.Done():
			return said.believed()
		}
	}
	return said.believed()
}
