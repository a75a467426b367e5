package server

import (
	"net"
	"net/http"
	"strings"
)

// anyOrigin paths cost nothing and change nothing: probes, which must always get an answer, and the
// files of the page.
func anyOrigin(path string) bool {
	return public[path] || strings.HasPrefix(path, "/page/")
}

// admit refuses requests that a browser sends for another site's page. While no token is needed, it
// also refuses what proxies forward.
func (s *Server) admit(r *http.Request) error {
	open := !s.conf.Policy().Enforced
	if r.URL.Path == "/healthz" || r.URL.Path == "/readyz" {
		return nil
	}
	if name := forwarding(r.Header); open && name != "" {
		return problemf(http.StatusForbidden, "a proxy sent this for somebody else (%s), and this API asks nobody for a token", name).
			withHint("anybody behind the proxy could vote and read backups: make a token first, abad token new --home DIR --role ROLE NAME, and show it").
			because("proxy")
	}
	host := r.Host
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	} else if len(host) > 1 && host[0] == '[' && host[len(host)-1] == ']' {
		host = host[1 : len(host)-1]
	}
	// HTTP/1.0 requests may have no host, but browsers do not use it. If a token is needed, DNS
	// rebinding is useless, because the browser has none to send.
	if r.Host != "" && !loopback(host) && open {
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
	if r.Method == http.MethodOptions {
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
		switch low := strings.ToLower(name); {
		case low == "forwarded", low == "via", low == "x-real-ip",
			strings.HasPrefix(low, "x-forwarded"), strings.HasPrefix(low, "x-original-"), strings.HasPrefix(low, "x-envoy-"),
			strings.HasSuffix(low, "client-ip"), strings.HasSuffix(low, "clientip"), strings.HasSuffix(low, "connecting-ip"):
			return name
		}
	}
	return ""
}
