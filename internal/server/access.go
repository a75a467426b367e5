package server

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"encoding/hex"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/rs/cors"

	"abad/api"
	"abad/bft"
	"abad/internal/access"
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
	case path == "/v1/values" || path == "/v1/values/stream":
		return access.Submit
	case path == "/v1/attestations/{name...}":
		return access.App // if the topic is its own, see postStatement
	case path == "/v1/session":
		return access.Read
	}
	return access.Operate
}

// authorise checks that the request has a token or session with this role (RFC 6750).
func (s *Server) authorise(w *reply, r *http.Request, role access.Role) error {
	if role == access.Nobody || !w.policy.Enforced {
		return nil
	}
	var grant access.Grant
	var known bool
	if len(r.Header["Authorization"]) > 0 {
		grant, known = bearer(r, w.policy.Grants)
	} else if grant, known = s.sessions.find(r, w.policy.Grants); !known {
		w.Header().Set("WWW-Authenticate", `Bearer realm="abad"`)
		return problemf(http.StatusUnauthorized, "a token is needed here").
			withHint(`send "Authorization: Bearer TOKEN" with one of role %s; whoever runs the node makes it: abad token new NAME --role %s`, role, role)
	}
	if !known {
		w.Header().Set("WWW-Authenticate", `Bearer realm="abad", error="invalid_token"`)
		return problemf(http.StatusUnauthorized, "the token is not one of this node's").
			withHint("each node has tokens of its own, unless their hashes were copied; abad token list --home DIR shows whose there are").
			because("token")
	}
	w.who, w.client = grant.Name, tokenClient+grant.Name
	if grant.Role == access.App {
		w.topics = grant.Name + "/"
	}
	if grant.Role < role {
		w.Header().Set("WWW-Authenticate", `Bearer realm="abad", error="insufficient_scope", scope="`+role.String()+`"`)
		return problemf(http.StatusForbidden, "token %q has the role %s, and this needs %s", grant.Name, grant.Role, role).
			withHint("use a token with that role")
	}
	return nil
}

// checkCluster refuses a request that is for another cluster: this node has taken the address of one of its nodes.
func (s *Server) checkCluster(r *http.Request) error {
	for _, given := range r.Header[api.ClusterHeader] {
		var wanted bft.Hash
		if wanted.UnmarshalText([]byte(given)) != nil {
			return problemf(http.StatusBadRequest, "the header %s: %q is not the id of a cluster", api.ClusterHeader, short(given)).
				withHint("it has 64 hexadecimal digits, as cluster in /v1/status")
		}
		if own := s.source.Cluster(); wanted != own {
			return problemf(http.StatusPreconditionFailed, "this node is in cluster %s, and the request is for cluster %s", own.Short(), wanted.Short()).
				withHint("another cluster has this address now: turn to a node of yours")
		}
	}
	return nil
}

// bearer returns the grant of the request's token.
func bearer(r *http.Request, grants access.Grants) (access.Grant, bool) {
	given := r.Header.Values("Authorization")
	if len(given) != 1 {
		return access.Grant{}, false
	}
	scheme, token, _ := strings.Cut(given[0], " ")
	grant, known := grants.Find(access.Token(strings.TrimLeft(token, " ")))
	return grant, known && strings.EqualFold(scheme, "Bearer")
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
		return problemf(http.StatusForbidden, "a proxy sent this for somebody else (%s), and this API asks nobody for a token", name).
			withHint("anybody behind the proxy could vote and read backups: make a token first, abad token new --home DIR --role ROLE NAME, and show it").
			because("proxy")
	}
	// HTTP/1.0 requests may have no host, but browsers do not use it. If a token is needed, DNS
	// rebinding is useless, because the browser has none to send.
	if open && r.Host != "" && !access.Loopback(r.Host) {
		return problemf(http.StatusMisdirectedRequest, "the host %q is not this API's", short(r.Host)).
			withHint("call it by 127.0.0.1, [::1] or localhost; other names are refused because a web page could use one to reach you (DNS rebinding)").
			because("host")
	}
	if !anyOrigin(r.URL.Path) && s.crossOrigin(r) {
		return problemf(http.StatusForbidden, "a browser sent this for a page of another origin").
			withHint("type the address yourself, or use a program; an origin that may call is listed in [access] of config.toml").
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
		AllowedHeaders: []string{"Authorization", "Content-Type", "Last-Event-ID", api.ClusterHeader, api.CodesHeader, api.IDHeader, api.RequestIDHeader},
		ExposedHeaders: []string{"Retry-After", api.ClusterHeader, api.IDHeader, api.RequestIDHeader},
		MaxAge:         int(preflightAge.Seconds()),
	}).Handler(next)
}

// sessionAge is how long a browser stays logged in: one working day.
const sessionAge = 12 * time.Hour

// sessions are for browsers, where some requests cannot send a token, such as those of EventSource.
// A page posts the token once and gets a cookie (RFC 6265). The node stores no sessions, only one
// key per process. The cookie contains the token's name and an expiry time, with a MAC over both
// and the token's hash. So a session also ends when the token is revoked or the node restarts.
type sessions struct {
	key  [32]byte
	name string // of the cookie; browsers send cookies of a host to all its ports
}

func newSessions() sessions {
	var s sessions
	rand.Read(s.key[:]) // never fails
	sum := sha256.Sum256(s.key[:])
	s.name = "abad_session_" + hex.EncodeToString(sum[:4])
	return s
}

func (s *sessions) code(g access.Grant, end string) string {
	mac := hmac.New(sha256.New, s.key[:])
	mac.Write(binary.BigEndian.AppendUint16(nil, uint16(len(g.Name))))
	mac.Write([]byte(g.Name + end))
	mac.Write(g.Hash[:])
	return hex.EncodeToString(mac.Sum(nil))
}

// find returns the grant of the request's session.
func (s *sessions) find(r *http.Request, grants access.Grants) (access.Grant, bool) {
	cookie, err := r.Cookie(s.name)
	if err != nil {
		return access.Grant{}, false
	}
	parts := strings.Split(cookie.Value, ":") // names contain no colon
	if len(parts) != 3 {
		return access.Grant{}, false
	}
	end, err := strconv.ParseInt(parts[1], 10, 64)
	if err != nil || time.Now().Unix() >= end {
		return access.Grant{}, false
	}
	for _, g := range grants {
		if g.Name == parts[0] && subtle.ConstantTimeCompare([]byte(s.code(g, parts[1])), []byte(parts[2])) == 1 {
			return g, true
		}
	}
	return access.Grant{}, false
}

// postSession starts a session for the token of the request.
func (s *Server) postSession(w *reply, r *http.Request) error {
	if w.policy.Enforced {
		grant, known := bearer(r, w.policy.Grants)
		if !known {
			return problemf(http.StatusUnauthorized, "a session is made of a token").withHint(`send "Authorization: Bearer TOKEN"`)
		}
		end := strconv.FormatInt(time.Now().Add(sessionAge).Unix(), 10)
		s.setSession(w, r, grant.Name+":"+end+":"+s.sessions.code(grant, end), int(sessionAge.Seconds()))
	}
	setHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// deleteSession deletes the cookie in the browser.
func (s *Server) deleteSession(w *reply, r *http.Request) error {
	s.setSession(w, r, "", -1)
	setHeaders(w, "application/json")
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// setSession sets the cookie. Scripts cannot read it, and browsers send it only for pages of the
// same site. That includes other ports of this machine, whose pages [Server.admit] refuses.
func (s *Server) setSession(w http.ResponseWriter, r *http.Request, value string, age int) {
	http.SetCookie(w, &http.Cookie{
		Name: s.sessions.name, Value: value, Path: "/", MaxAge: age,
		HttpOnly: true, SameSite: http.SameSiteStrictMode,
		Secure: r.TLS != nil || strings.EqualFold(r.Header.Get("X-Forwarded-Proto"), "https"),
	})
}
