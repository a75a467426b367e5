package member

import (
	"context"
	"errors"
	"sync"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/client"
	"abad/internal/follow"
	"abad/internal/home"
	"abad/internal/metrics"
	"abad/internal/server"
	"abad/ledger"
	"abad/store"
)

// FollowerConfig is abad.FollowConfig.
type FollowerConfig struct {
	Dir    string
	Port   int
	Roster string
	Nodes  []client.Config
}

// errMoved is the error of a follower that has found the next era.
var errMoved = errors.New("the cluster is in its next era")

// Follow runs a follower until ctx ends. It goes from era to era like a member, but has no key and no share, so it needs
// none of the states.
func Follow(ctx context.Context, c FollowerConfig, o Options) error {
	r, err := home.ReadRoster(c.Roster)
	if err != nil {
		return err
	}
	settings, err := home.NewFollower(c.Dir, c.Port)
	if err != nil {
		return err
	}
	h := &home.Home{Dir: c.Dir, Config: settings, Roster: r}
	if err := h.CheckUser(); err != nil {
		return err
	}
	if err := store.Free(h.Data()); err != nil {
		return err
	}
	var peers []follow.Peer
	for _, n := range c.Nodes {
		n.Others = nil
		api, err := client.New(n)
		if err != nil {
			return err
		}
		defer api.Close()
		peers = append(peers, follow.Peer{Name: n.URL, API: api})
	}
	o.socket = new(socket)
	defer o.socket.close()
	for {
		known, err := latest(h)
		if err != nil {
			return err
		}
		if err := followEra(ctx, h, known, peers, o); !errors.Is(err, errMoved) {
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
	return home.Introduction{Roster: h.Roster}, err // the operator may have another cluster now
}

// followEra follows until the end of an era. Then the error is [errMoved].
func followEra(ctx context.Context, h *home.Home, known home.Introduction, peers []follow.Peer, o Options) error {
	r, settings := known.Roster, h.Config
	log, level := o.logger(settings)
	keys := Keys(r)
	conf := follow.Config{
		Keys: keys, Rules: ledger.Config{Cluster: r.Cluster, Ended: r.Ended, Quorums: keys.Quorums(), Roster: r.Hash(), Rules: r.Rules, FormerRules: keys.FormerRules()}, Quorum: r.Quorum(),
		Peers: peers, Links: known.Links, Dir: h.Data(), Log: log,
	}
	conf.Next = func(ctx context.Context) error {
		next := askNodes(ctx, r, peers)
		if next == nil {
			return nil
		}
		log.Info("the members or the key have changed", "era", next.Roster.Ended.Era())
		if err := h.WriteFollowed(*next); err != nil {
			return err
		}
		return errMoved
	}
	served := server.Config{
		Metrics: metrics.New(o.Version, o.Revision).Registry, Level: level, Profiles: o.Profiles, Log: log,
		Eras: func() (api.Eras, error) { return known.Document(), nil },
	}
	if err := openAPI(&served, settings, o.socket); err != nil {
		return err
	}
	f, err := follow.New(conf)
	if err != nil {
		served.Listener.Close()
		return err
	}
	served.Follower = f
	api, err := server.New(served)
	if err != nil {
		closed, end := context.WithCancel(ctx)
		end()
		return errors.Join(err, f.Run(closed), served.Listener.Close())
	}
	log.Info("following", "height", f.Height(), "nodes", len(peers), "api", address(served))
	parts, ctx := errgroup.WithContext(ctx)
	parts.Go(func() error { return f.Run(ctx) })
	parts.Go(func() error { return api.Run(ctx) })
	return parts.Wait()
}

// askNodes asks nodes for later eras, and returns the latest that follows from a roster.
func askNodes(ctx context.Context, r home.Roster, peers []follow.Peer) (latest *home.Introduction) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	answers := make([]home.Introduction, len(peers))
	var asking sync.WaitGroup
	for i, p := range peers {
		asking.Go(func() {
			document, err := p.API.Eras(ctx)
			if err != nil {
				return
			}
			if next, err := home.ReadEras(document); err == nil && follows(next, r) {
				answers[i] = next
			}
		})
	}
	asking.Wait()
	for i, a := range answers {
		if len(a.Links) > 0 && (latest == nil || a.Roster.Ended.Era() > latest.Roster.Ended.Era()) {
			latest = &answers[i]
		}
	}
	return latest
}
