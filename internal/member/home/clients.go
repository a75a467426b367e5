package home

import (
	"cmp"
	"crypto/ed25519"
	"crypto/tls"
	"net"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"abad/internal/base/access"
)

// URLs returns the APIs that a roster knows. That of the token's issuer comes first: the client trusts it most, and has the
// largest quota there.
func (r Roster) URLs(token string) (urls []string) {
	claims, _ := access.Token(strings.TrimSpace(token)).Claims() // other tokens have no issuer
	for _, n := range r.Nodes {
		switch {
		case n.API == "":
		case access.IssuerOf(r.Cluster, n.Key) == claims.Issuer:
			urls = slices.Insert(urls, 0, APIURL(n.API))
		default:
			urls = append(urls, APIURL(n.API))
		}
	}
	return urls
}

// Pins returns whose key vouches for the TLS certificate at each of these URLs, by host:port. That is the member with this
// API, or else the only member on that host, if the roster lacks its API.
func (r Roster) Pins(urls ...string) map[string]ed25519.PublicKey {
	pins := map[string]ed25519.PublicKey{}
	for _, text := range urls {
		u, err := url.Parse(text)
		if err != nil {
			continue // the client says what is wrong
		}
		at := access.HostPort(u)
		var onHost []Node
		for _, n := range r.Nodes {
			if host, _, _ := net.SplitHostPort(n.Addr); addressKey(net.JoinHostPort(host, "")) == addressKey(net.JoinHostPort(u.Hostname(), "")) {
				onHost = append(onHost, n)
			}
		}
		if i := slices.IndexFunc(r.Nodes, func(n Node) bool { return addressKey(strings.TrimPrefix(n.API, cardAPI)) == addressKey(at) }); i >= 0 {
			pins[at] = r.Nodes[i].Key
		} else if len(onHost) == 1 && onHost[0].API == "" {
			pins[at] = onHost[0].Key
		}
	}
	return pins
}

// Certificate returns the TLS certificate that the node's key vouches for, or nil for a follower. It is for the hosts that the
// node has had at its start, and for those that are in cluster.toml now. report gets the result of each later reading.
func (h *Home) Certificate(report func(error)) (*access.File[*tls.Certificate], error) {
	if h.NodeKey == nil {
		return nil, nil
	}
	key, path := h.NodeKey, filepath.Join(h.Dir, ClusterFile)
	first := h.Roster.hostsOf(key)
	return access.Open(func(old *tls.Certificate) (*tls.Certificate, error) {
		r, err := ReadRoster(path)
		if err != nil && old != nil { // a founding has no such file yet
			return old, err
		}
		c, err := access.MemberCertificate(key, append(r.hostsOf(key), first...)...)
		return cmp.Or(c, old), err
	}, report, path)
}

// hostsOf returns the hosts of a member's addresses.
func (r Roster) hostsOf(key ed25519.PrivateKey) (hosts []string) {
	if self, listed := r.Index(key.Public().(ed25519.PublicKey)); listed {
		for _, address := range []string{r.Nodes[self].Addr, strings.TrimPrefix(r.Nodes[self].API, cardAPI)} {
			host, _, _ := net.SplitHostPort(address)
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// ReadNodeKey reads the key of a home, also before it has a cluster.
func ReadNodeKey(dir string) (ed25519.PrivateKey, error) {
	return readNodeKey(filepath.Join(dir, NodeKeyFile))
}
