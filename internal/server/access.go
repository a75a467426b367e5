package server

import (
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/rs/cors"

	"abad/api"
	"abad/bft"
	"abad/internal/base/access"
	"abad/internal/log/logstore"
)

// public paths need no token. They serve probes and the files of the page, and reveal only whether
// the process works.
var public = map[string]bool{
	"/": true, "/healthz": true, "/readyz": true, "/v1/openapi.json": true,
}

// operations are paths whose answers contain more than the log, so even reading them needs the role
// for operators.
var operations = map[string]bool{"/v1/backup": true, "/v1/log/level": true}

// needed returns the role that a method of a path requires. Everything that is not listed and
// changes something is for operators. So a new path is never open by mistake.
func needed(path, method string) access.Role {
	reads := method == http.MethodGet || method == http.MethodHead
	switch {
	case reads && public[path], strings.HasPrefix(path, tlogPrefix):
		return access.Nobody
	case operations[path] || strings.HasPrefix(path, "/debug/"):
		return access.Operate
	case reads:
		return access.Read
	case path == "/v1/values" || path == "/v1/values/stream" || path == "/v1/bulk" || path == "/v1/topics" || path == topicPath:
		return access.Submit
	case path == "/v1/attestations/{name...}":
		return access.App // if the topic is its own, see postStatement
	case path == "/v1/session" || path == tokenListsPath:
		return access.Read
	}
	return access.Operate
}

// authorise checks that the request has a token or session with this role (RFC 6750).
func (s *Server) authorise(w *reply, r *http.Request, role access.Role) error {
	grant, err := s.grant(r, w.policy, role)
	if grant.Name != "" {
		w.who, w.client, w.topics = grant.Name, s.clientOf(grant), topicsOf(grant)
	}
	return err
}

// Clients that begin so are all tokens of this node's member, and of another one. No name of a token has a space.
const (
	ownClient   = tokenClient + "of this member"
	guestClient = tokenClient + "of member "
)

// tokenMark stands between a member and one of its tokens in the name of a client.
const tokenMark = logstore.GroupMark

// clientOf returns whose quotas a grant uses. A member cannot get more by issuing more tokens, and each of them gets only a
// part. A token that replaces another of the same name does not inherit its use.
func (s *Server) clientOf(g access.Grant) string {
	issued := strconv.FormatInt(g.Claims.Terms.Issued, 36)
	switch {
	case g.Member == "":
		return tokenClient + g.Name
	case g.Own:
		return ownClient + tokenMark + issued + " " + g.Name
	}
	return guestClient + g.Member + tokenMark + issued + " " + g.Name
}

// accountOf returns a client without the token, if that is a member's. Logs and metrics know only accounts.
func accountOf(client string) (account string, shared bool) {
	account, _, shared = strings.Cut(client, tokenMark)
	return account, shared
}

// grant returns the grant that gives a request this role. It is empty if none is needed.
func (s *Server) grant(r *http.Request, policy access.Policy, role access.Role) (grant access.Grant, err error) {
	if role == access.Nobody || !policy.Enforced {
		return grant, nil
	}
	if len(r.Header["Authorization"]) > 0 {
		grant, err = s.bearer(r, policy)
	} else if grant, err = s.sessions.find(r, policy.Grants, s.conf.Issuers); errors.Is(err, errNoSession) {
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
func (s *Server) checkCluster(r *http.Request) error {
	for _, given := range r.Header[api.ClusterHeader] {
		var wanted bft.Hash
		if wanted.UnmarshalText([]byte(given)) != nil {
			return problemf(http.StatusBadRequest, "the header %s: %q is not a cluster id", api.ClusterHeader, short(given)).
				withHint("it has 64 hexadecimal digits, as cluster in /v1/status")
		}
		if own := s.source.Cluster(); wanted != own {
			return problemf(http.StatusPreconditionFailed, "this node is in cluster %s, and the request is for cluster %s", own.Short(), wanted.Short()).
				withHint("this address belongs to another cluster: use a node of your cluster")
		}
	}
	return nil
}

// bearer returns the grant of the request's token.
func (s *Server) bearer(r *http.Request, policy access.Policy) (access.Grant, error) {
	if given := r.Header.Values("Authorization"); len(given) == 1 {
		scheme, text, _ := strings.Cut(given[0], " ")
		switch token := access.Token(strings.TrimLeft(text, " ")); {
		case !strings.EqualFold(scheme, "Bearer"):
		case token.OfMember() && s.conf.Issuers != nil:
			if r.Method == http.MethodPost && r.URL.Path == tokenListsPath {
				return s.conf.Issuers.CheckCourier(token)
			}
			return s.conf.Issuers.Check(r.Context(), token)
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

// anyOrigin paths cost nothing and change nothing: probes, which must always get an answer, and the
// files of the page.
func anyOrigin(path string) bool {
	return public[path] || strings.HasPrefix(path, "/page/")
}

// admit refuses requests that a browser sends for another site's page. While no token is needed, it
// also refuses what proxies forward.
func (s *Server) admit(r *http.Request, policy access.Policy) error {
	open := !policy.Enforced
	if r.URL.Path == "/healthz" || r.URL.Path == "/readyz" || s.forStrangers(r) {
		return nil
	}
	if name := forwarding(r.Header); open && name != "" {
		return problemf(http.StatusForbidden, "the request came through a proxy (%s), but this API does not require tokens", name).
			withHint("anyone behind the proxy could vote and read backups: create a token first, abad token new --home DIR --role ROLE NAME, and send it").
			because("proxy")
	}
	// HTTP/1.0 requests may have no host, but browsers do not use it. If a token is needed, DNS
	// rebinding is useless, because the browser has none to send.
	if open && r.Host != "" && !access.Loopback(r.Host) {
		return problemf(http.StatusMisdirectedRequest, "the host %q is not allowed for this API", short(r.Host)).
			withHint("use 127.0.0.1, [::1] or localhost; other names are refused because a web page could use one to reach the API (DNS rebinding)").
			because("host")
	}
	if !anyOrigin(r.URL.Path) && s.crossOrigin(r) {
		return problemf(http.StatusForbidden, "cross-origin browser request refused").
			withHint("type the address yourself, or use a program; allowed origins are listed in [access] of config.toml").
			because("origin")
	}
	return nil
}

// crossOrigin reports whether a browser says that another site's page caused the request. That
// includes GET: such a page could not read a backup, but could still start one. OPTIONS is allowed,
// because it only asks.
func (s *Server) crossOrigin(r *http.Request) bool {
	if r.Method == http.MethodOptions || r.Header["Sec-Fetch-Site"] == nil && r.Header["Origin"] == nil { // no browser
		return false
	}
	changing := *r
	changing.Method = http.MethodPost // otherwise the check allows GET
	return s.origins.Check(&changing) != nil
}

// forwarding returns the header that shows that a proxy forwards the request, or "": those of RFC
// 7239 and RFC 9110 (section 7.6.3), and older ones.
func forwarding(h http.Header) string {
	for name := range h {
		switch name {
		case "Accept", "Accept-Encoding", "Authorization", "Content-Length", "Content-Type", "User-Agent", api.ClusterHeader, api.IDHeader:
			continue // the usual ones, without a copy in lower case
		}
		switch low := strings.ToLower(name); {
		case low == "forwarded", low == "via", low == "x-real-ip",
			strings.HasPrefix(low, "x-forwarded"), strings.HasPrefix(low, "x-original-"), strings.HasPrefix(low, "x-envoy-"),
			strings.HasSuffix(low, "client-ip"), strings.HasSuffix(low, "clientip"), strings.HasSuffix(low, "connecting-ip"):
			return name
		}
	}
	return ""
}

// preflightAge is how long a browser may cache what a page can do. No browser does it for longer.
const preflightAge = 2 * time.Hour

// withCORS lets pages from these origins read answers (Fetch standard, section 3.2). Without origins
// it sends no such header.
func withCORS(origins []string, next http.Handler) http.Handler {
	if len(origins) == 0 {
		return next
	}
	return cors.New(cors.Options{
		AllowedOrigins: origins,
		AllowedMethods: []string{http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodDelete},
		AllowedHeaders: []string{"Authorization", "Content-Type", "Last-Event-ID", api.ClusterHeader, api.CodesHeader, api.IDHeader, api.OwnIDHeader, api.RequestIDHeader},
		ExposedHeaders: []string{"Retry-After", api.ClusterHeader, api.IDHeader, api.RequestIDHeader},
		MaxAge:         int(preflightAge.Seconds()),
	}).Handler(next)
}
