package server

import (
	"errors"
	"net/http"
	"strings"

	"abad/api"
	"abad/bft"
	"abad/internal/base/access"
)

// guardConfig says who may call.
type guardConfig struct {
	// Policy says who may do what, and is asked again while a request runs.
	Policy func() access.Policy
	// Issuers checks member tokens; nil: none is accepted.
	Issuers *access.Members
	// Origins are those of the web pages that may use the API, besides its own.
	Origins []string
	// Tlog says that there is a transparency log, which everybody may read.
	Tlog bool
	// Cluster returns the id of the cluster.
	Cluster func() bft.Hash
}

// guard decides which requests are served, and has the routes for sessions and for lists of tokens.
type guard struct {
	conf     guardConfig
	origins  *http.CrossOriginProtection
	sessions *sessions
}

// newGuard returns an error if one of the origins is malformed.
func newGuard(conf guardConfig) (*guard, error) {
	origins := http.NewCrossOriginProtection()
	for _, origin := range conf.Origins {
		if err := origins.AddTrustedOrigin(origin); err != nil {
			return nil, err
		}
	}
	return &guard{conf: conf, origins: origins, sessions: newSessions()}, nil
}

// authorise checks that the request has a token or session with this role (RFC 6750).
func (g *guard) authorise(w *reply, r *http.Request, role access.Role) error {
	grant, err := g.grant(r, w.policy, role)
	if grant.Name != "" {
		w.who, w.client, w.topics = grant.Name, clientOf(grant), topicsOf(grant)
	}
	return err
}

// withLease runs a handler for as long as its request has the role, see [leased].
func (g *guard) withLease(role access.Role, h handle) handle {
	if role == access.Nobody {
		return h
	}
	return leased(func(r *http.Request, topics string) error {
		grant, err := g.grant(r, g.conf.Policy(), role)
		if now := topicsOf(grant); err == nil && now != "" && now != topics {
			err = problemf(http.StatusForbidden, "the permissions of token %q changed during this request", grant.Name).withHint("send it again")
		}
		return err
	}, h)
}

// grant returns the grant that gives a request this role. It is empty if none is needed.
func (g *guard) grant(r *http.Request, policy access.Policy, role access.Role) (grant access.Grant, err error) {
	if role == access.Nobody || !policy.Enforced {
		return grant, nil
	}
	if len(r.Header["Authorization"]) > 0 {
		grant, err = g.bearer(r, policy)
	} else if grant, err = g.sessions.find(r, policy.Grants, g.conf.Issuers); errors.Is(err, errNoSession) {
		return grant, problemf(http.StatusUnauthorized, "a token is required").withChallenge(`Bearer realm="abad"`).
			withHint(`send "Authorization: Bearer TOKEN" with a token of role %s; the node's operator creates it: abad token new NAME --role %s`, role, role)
	}
	switch {
	case err != nil:
		return access.Grant{}, invalidToken(err)
	case grant.Role < role:
		return grant, problemf(http.StatusForbidden, "token %q has the role %s, but this request requires %s", grant.Name, grant.Role, role).
			withChallenge(`Bearer realm="abad", error="insufficient_scope", scope="`+role.String()+`"`).
			withHint("use a token with that role; the node's operator creates it: abad token new --home DIR --role %s NAME", role)
	}
	return grant, nil
}

var (
	errUnknownToken = errors.New("the token is not valid on this node")
	errBrokenTokens = errors.New("this node cannot read its tokens")
)

// invalidToken explains why a token has no grant.
func invalidToken(err error) *problem {
	hint := "ask your organization for a new one: abad token issue --home DIR NAME"
	switch {
	case errors.Is(err, access.ErrUninformed):
		return problemf(http.StatusServiceUnavailable, "this node %v", err).withCode(api.CodeNotReady).withRetry().
			withHint("use another node; on the node's own machine, --home DIR needs no token")
	case errors.Is(err, errUnknownToken):
		hint = "each node has its own tokens, unless their hashes were copied; abad token list --home DIR lists them"
	case errors.Is(err, errBrokenTokens):
		hint = "the node's log shows why, and so does abad token list --home DIR"
	case errors.Is(err, access.ErrOtherCluster):
		hint = "use the token with the cluster.toml of the member that issued it"
	case errors.Is(err, access.ErrNoMember):
		hint = "tokens end when their member leaves or changes its node key; a current member issues a new one: abad token issue --home DIR NAME"
	}
	return problemf(http.StatusUnauthorized, "%v", err).withChallenge(`Bearer realm="abad", error="invalid_token"`).withHint("%s", hint).because("token")
}

// topicsOf returns how the topics begin that the holder of a grant may attest.
func topicsOf(grant access.Grant) string {
	if grant.Role == access.App {
		return grant.Name + "/"
	}
	return ""
}

// checkCluster refuses a request that is for another cluster: this node has taken the address of one of its nodes.
func (g *guard) checkCluster(r *http.Request) error {
	for _, given := range r.Header[api.ClusterHeader] {
		var wanted bft.Hash
		if wanted.UnmarshalText([]byte(given)) != nil {
			return problemf(http.StatusBadRequest, "the header %s: %q is not a cluster id", api.ClusterHeader, short(given)).
				withHint("it has 64 hexadecimal digits, as cluster in /v1/status")
		}
		if own := g.conf.Cluster(); wanted != own {
			return problemf(http.StatusPreconditionFailed, "this node is in cluster %s, and the request is for cluster %s", own.Short(), wanted.Short()).
				withHint("this address belongs to another cluster: use a node of your cluster")
		}
	}
	return nil
}

// bearer returns the grant of the request's token.
func (g *guard) bearer(r *http.Request, policy access.Policy) (access.Grant, error) {
	if given := r.Header.Values("Authorization"); len(given) == 1 {
		scheme, text, _ := strings.Cut(given[0], " ")
		switch token := access.Token(strings.TrimLeft(text, " ")); {
		case !strings.EqualFold(scheme, "Bearer"):
		case token.OfMember() && g.conf.Issuers != nil:
			if r.Method == http.MethodPost && r.URL.Path == tokenListsPath {
				return g.conf.Issuers.CheckCourier(token)
			}
			return g.conf.Issuers.Check(r.Context(), token)
		default:
			if grant, known := policy.Grants.Find(token); known {
				return grant, nil
			}
		}
	}
	if policy.Broken {
		return access.Grant{}, errBrokenTokens
	}
	return access.Grant{}, errUnknownToken
}
