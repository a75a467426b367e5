package member

import (
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/follow"
	"abad/internal/member/home"
)

// policy returns the access rules of a home. It reads the file of tokens again whenever that changes.
func policy(h *home.Home, log *slog.Logger) (func() access.Policy, error) {
	path, own := h.Config.Access.Tokens, 0
	read := func(old access.Policy) (access.Policy, error) {
		p, err := home.ReadPolicy(path, old)
		if own = len(p.Grants); h.NodeKey != nil && h.Config.Access.HTTPS() {
			p.Grants = append(p.Grants, access.Grant{Name: access.HomeGrant, Role: access.Operate, Hash: access.HomeToken(h.NodeKey).Hash()})
		}
		p.Enforced = p.Enforced || h.Config.Access.TLS
		return p, err
	}
	file, err := access.Open(read, renewal(log, "api tokens", path, "only previous tokens that are still in the file are accepted"), path)
	if err != nil {
		return nil, err
	}
	if file.Get().Enforced && own == 0 && !h.Config.Access.TLS {
		log.Warn("all tokens are revoked, so only member tokens can use the api: abad token new creates one", "file", path)
	}
	return file.Get, nil
}

// issuers returns what checks the member tokens of an era, once so many sources have sent their lists. A follower has no key.
func issuers(dir string, r home.Roster, key ed25519.PrivateKey, sources, spare int, log *slog.Logger) *access.Members {
	path := filepath.Join(dir, home.TokenListsFile)
	report := func(err error) {
		if err != nil {
			log.Warn("cannot read all lists of tokens; the other nodes supply them", "file", path, "err", err)
		}
	}
	file, err := access.Open(func(access.TokenLists) (access.TokenLists, error) { return home.ReadTokenLists(dir) }, report, path)
	report(err)
	var self access.Issuer
	if key != nil {
		self = access.IssuerOf(r.Cluster, key.Public().(ed25519.PublicKey))
	}
	return access.NewMembers(access.MembersConfig{
		Cluster: r.Cluster, Self: self, Key: key, Names: r.Issuers(), Sources: sources, Spare: spare,
		Stored: file.Get, Store: func(newer access.TokenLists) error { return home.StoreTokenLists(dir, r, newer) },
	})
}

// followTokenLists gets the lists from a follower's sources. One that requires no tokens needs them for those that follow it.
func followTokenLists(ctx context.Context, to *access.Members, sources []follow.Peer, log *slog.Logger) {
	warnings := pace.Throttle[string]{Period: 60 * access.ListPause}
	var asking sync.WaitGroup
	defer asking.Wait()
	for _, source := range sources {
		ask := func() bool {
			lists, err := source.API.TokenLists(ctx)
			if refusal, is := errors.AsType[*client.Error](err); is && (refusal.Status == http.StatusUnauthorized || refusal.Code == api.CodeNotReady) {
				to.Refused(source.Name)
			} else if err != nil {
				to.Missed(source.Name)
			}
			if err != nil {
				return false // the follower reports a source that is down
			}
			heard := to.Heard
			if lists.Waiting {
				heard = to.HeardWaiting
			}
			if err := heard(ctx, source.Name, lists.Lists); err != nil && !errors.Is(err, context.Cause(ctx)) {
				if due, _ := warnings.Allow(source.Name, time.Now()); due {
					log.Warn("cannot keep a source's lists of tokens", "source", source.Name, "err", err)
				}
			}
			return !lists.Waiting
		}
		asking.Go(func() {
			for failed := (pace.Backoff{Min: 100 * time.Millisecond, Max: access.ListPause}); ctx.Err() == nil; {
				pause := access.ListPause
				if ask() {
					failed.Reset()
				} else {
					pause = failed.Next()
				}
				_ = pace.Sleep(ctx, pause) // the loop ends with ctx
			}
		})
	}
}
