package auth

import (
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/rs/cors"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/httpio"
	"abad/internal/transparency"
)

// anyOrigin paths cost nothing and change nothing: probes, which must always get an answer, and the
// files of the page.
func anyOrigin(path string) bool {
	return public[path] || strings.HasPrefix(path, "/page/")
}

// Admit refuses requests that a browser sends for another site's page. While no token is needed, it
// also refuses what proxies forward.
func (g *Guard) Admit(r *http.Request, policy access.Policy) error {
	open := !policy.Enforced
	if r.URL.Path == "/healthz" || r.URL.Path == "/readyz" || g.forStrangers(r) {
		return nil
	}
	if name := forwarding(r.Header); open && name != "" {
		return httpio.Problemf(http.StatusForbidden, "the request came through a proxy (%s), but this API does not require tokens", name).
			WithHint("anyone behind the proxy could vote and read backups: create a token first, abad token new --home DIR --role ROLE NAME, and send it").
			Because("proxy")
	}
	// HTTP/1.0 requests may have no host, but browsers do not use it. If a token is needed, DNS
	// rebinding is useless, because the browser has none to send.
	if open && r.Host != "" && !access.Loopback(r.Host) {
		return httpio.Problemf(http.StatusMisdirectedRequest, "the host %q is not allowed for this API", httpio.Short(r.Host)).
			WithHint("use 127.0.0.1, [::1] or localhost; other names are refused because a web page could use one to reach the API (DNS rebinding)").
			Because("host")
	}
	if !anyOrigin(r.URL.Path) && g.crossOrigin(r) {
		return httpio.Problemf(http.StatusForbidden, "cross-origin browser request refused").
			WithHint("type the address yourself, or use a program; allowed origins are listed in [access] of config.toml").
			Because("origin")
	}
	return nil
}

// crossOrigin reports whether a browser says that another site's page caused the request. That
// includes GET: such a page could not read a backup, but could still start one. OPTIONS is allowed,
// because it only asks.
func (g *Guard) crossOrigin(r *http.Request) bool {
	if r.Method == http.MethodOptions || r.Header["Sec-Fetch-Site"] == nil && r.Header["Origin"] == nil { // no browser
		return false
	}
	changing := *r
	changing.Method = http.MethodPost // otherwise the check allows GET
	return g.origins.Check(&changing) != nil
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

// WithOrigins tells browsers which pages may read the answers of the routes.
func (g *Guard) WithOrigins(routes http.Handler) http.Handler {
	return g.withOpenTlog(routes, withCORS(g.conf.Origins, routes))
}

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

// forStrangers reports whether a request is for the files of the transparency log, or for a cosignature. What guards the API
// against proxies, other names and other sites' pages has nothing to guard there. Other routes match some paths below /tlog/.
func (g *Guard) forStrangers(r *http.Request) bool {
	if !g.conf.Tlog {
		return false
	}
	name, below := strings.CutPrefix(r.URL.EscapedPath(), tlogPrefix)
	return below && (name == transparency.CheckpointFile || name == transparency.PolicyFile || name == "add-checkpoint" || strings.HasPrefix(name, "tile/"))
}

// withOpenTlog lets every page read the transparency log, errors too. All other requests go to rest.
func (g *Guard) withOpenTlog(routes, rest http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !g.forStrangers(r) {
			rest.ServeHTTP(w, r)
			return
		}
		h := w.Header()
		h.Set("Access-Control-Allow-Origin", "*") // whatever the request says, since caches keep tiles for all
		h.Set("Access-Control-Expose-Headers", "Retry-After")
		if r.Method != http.MethodOptions {
			routes.ServeHTTP(w, r)
			return
		}
		h.Set("Access-Control-Allow-Headers", "*")
		h.Set("Access-Control-Max-Age", strconv.Itoa(int(preflightAge.Seconds())))
		w.WriteHeader(http.StatusNoContent)
	})
}
