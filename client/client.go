package client

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/access"
	"abad/internal/base/text"
)

// These are aliases for the types of the same name in package [api], which documents them.
type (
	Receipt  = api.Receipt
	Entry    = api.Entry
	Page     = api.Page
	Position = api.Position
	Block    = api.Block
	Status   = api.Status
	Peer     = api.Peer
)

// ParsePosition parses a position like "12" or "12.3".
func ParsePosition(text string) (Position, error) { return api.ParsePosition(text) }

// Config says which nodes to use. Only URL is required.
type Config struct {
	// URL is the address of a node's API. The default scheme is http. A port alone means that port on this machine.
	URL string
	// Others lists more nodes or followers of the same cluster, each under one address. The client fails over to them, as
	// the package comment describes. Requests that concern one particular node go only to URL: votes, proposals,
	// attestations, backups, the log level and the node's counters.
	Others []string
	// Connections limits the number of connections for submissions. Further submissions wait for a free one. Each
	// connection takes a file descriptor on both sides. The default is 1024.
	Connections int
	// Attempts is how many times in a row Submit and Stream try to reach a node. By default they try until ctx ends.
	Attempts int
	// Records makes the methods that read the log also return the records that the
	// nodes wrote themselves. These entries have a Type.
	Records bool
	// Blocks makes [Client.Stream] ask for a summary of each block (see [api.Entry].Of). Nodes of older versions send
	// none.
	Blocks bool
	// OwnIDs declares that the ids passed to [Client.SubmitID] and [Client.SubmitOrdered] belong to the caller's values,
	// even if another value has used them. Set it if others can predict your ids, for example because they are hashes of
	// the payloads. Nobody can then block a value by using its id first, except at nodes of version 0.2.0 and earlier.
	OwnIDs bool
	// Fresh makes reads linearizable: they see everything that was acknowledged or read, at any node, before they began. A
	// read that cannot be confirmed fails (see [Client.Fresh]). With several nodes, Page, Log, Block, Header, Certificate,
	// Decision and Agreement ask all of them, and return what f+1 agree on. Check and proofs are up to date too, but come
	// from one node. Fresh does not apply to Status or to streams.
	Fresh bool
	// Token is the access token for the API, if it needs one. It is sent only over https, or within this machine.
	Token string
	// RootCAs are the trusted root certificates for https. The default is the system's.
	RootCAs *x509.CertPool
	// Members maps the host:port of each node's API to that node's key from cluster.toml. A TLS certificate signed by such
	// a key is trusted too, but only at that address. ReadCluster in package abad fills in this field.
	Members map[string]ed25519.PublicKey
	// Key is the cluster's public key, from a source that you trust. The client seals values to it, and uses it to verify
	// topics and the results of Proof, ProofAt, Get, GetAt, CertifiedBlock and Beacon. A key from before a key rotation
	// works too, unless f+1 of its shares are in the wrong hands. If Key is nil, the client relies on the nodes (see
	// [Client.SealingKey]).
	Key *coin.PublicKey
	// Notify is called when the client fails over, waits long for a node, or returns a result that may be out of date.
	// Calls come from any goroutine, one at a time, and must not use the client. The same notice is repeated at most once
	// a minute. If Notify is nil, a client with several addresses returns an error rather than a result that may be out of
	// date.
	Notify func(Notice)
}

// Client talks to the nodes of one cluster. Create one with [New]. It is safe for concurrent use.
type Client struct {
	nodes    nodes // URLs without a trailing slash
	attempts int
	each     []*Client // one for each node alone, in the order of nodes
	of       *Client   // the client in whose each this one is, or nil
	index    int       // in of.each
	token    string
	notices  notices
	now      func() time.Time // this machine's clock; tests change it
	reports  reports
	history  history
	sealing  sealing
	records  bool
	blocks   bool
	fresh    bool
	insists  bool // see [Config].OwnIDs
	connections
	lends bool        // see [Client.forSubmission]; that connection counts toward [Config].Connections
	lent  atomic.Bool // a submission has it

	straggler atomic.Pointer[straggler] // the last one, see [Client.do]

	name      *hostName // of the first node; nil if the client does not choose among its addresses
	at        *address  // nil unless the client stands for one of those
	isGroup   bool      // each has those of a name
	resolve   func(ctx context.Context, host string) ([]netip.Addr, error)
	connectTo func(netip.Addr) connections

	bound     atomic.Pointer[binding]      // nil: any cluster will do
	cluster   atomic.Pointer[bft.Hash]     // see [Client.clusterID]
	pageKey   atomic.Pointer[confirmedKey] // see [Client.keyOfPages]
	maySubmit atomic.Bool                  // a node has confirmed the token's role, see [Client.screen]
	dials     atomic.Uint64                // number of connections of submits and reads so far
	calls     atomic.Uint64                // of [Client.Status] so far
}

type connections struct {
	submits *http.Client // has a limit, and its own connections, so that readers
	reads   *http.Client // never wait for submissions
	probes  *http.Client // has a new connection for each request
}

const (
	dialTimeout = 5 * time.Second
	// idleTimeout is shorter than the server's two minutes. So the server rarely closes
	// a connection just when the client uses it.
	idleTimeout = 90 * time.Second
	maxHeader   = 64 << 10
)

var dialer = net.Dialer{Timeout: dialTimeout}

// New returns a client. It does not connect yet.
func New(conf Config) (*Client, error) {
	c := &Client{attempts: conf.Attempts, records: conf.Records, blocks: conf.Blocks, fresh: conf.Fresh, insists: conf.OwnIDs, sealing: sealing{trusted: conf.Key}, now: time.Now}
	conf.Token = text.Trim(conf.Token) // from a file, it may end with its line
	c.token, c.notices.to, c.notices.told = conf.Token, conf.Notify, map[string]time.Time{}
	for _, url := range append([]string{conf.URL}, conf.Others...) {
		if shown := text.Hide(url, conf.Token); shown != url { // it would be in each error, and go to a name server
			return nil, fmt.Errorf("api url %q: must not contain a token", text.HideInURL(shown))
		}
		if text.MayBePrivateKey(url) {
			return nil, errors.New("api url: it looks like a private key, not like an address")
		}
		base, err := parseURL(text.Trim(url))
		if err != nil {
			return nil, err
		}
		if err := conf.checkToken(base); err != nil {
			return nil, err
		}
		if !slices.Contains(c.nodes.urls, base) { // a node has one voice
			c.nodes.urls = append(c.nodes.urls, base)
		}
	}
	if conf.Connections < 0 || conf.Attempts < 0 {
		return nil, fmt.Errorf("client config: Connections or Attempts is negative")
	}
	conf.Connections = cmp.Or(conf.Connections, 1024)
	c.lends = conf.Connections > 1
	c.resolve, c.connectTo = resolve, func(ip netip.Addr) connections { return c.connect(conf, ip) }
	c.connections = c.connectTo(netip.Addr{})
	for i, url := range c.nodes.urls {
		node := &Client{nodes: nodes{urls: []string{url}}, of: c, index: i, connections: c.connections}
		node.name = hostNameOf(node)
		c.each = append(c.each, node)
	}
	c.name, c.reports.nodes = c.each[0].name, make([]reporter, len(c.each))
	return c, nil
}

// connect returns connections that go to ip, whatever the host in a URL is. With the zero ip they go to that host.
func (c *Client) connect(conf Config, ip netip.Addr) connections {
	dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
		if _, port, err := net.SplitHostPort(addr); err == nil && ip.IsValid() {
			addr = net.JoinHostPort(ip.String(), port)
		}
		return dialer.DialContext(ctx, network, addr)
	}
	counted := func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := dial(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		c.dials.Add(1)
		return &link{Conn: conn}, nil
	}
	made := connections{pool(conf, max(conf.Connections-1, 1), counted), pool(conf, 0, counted), pool(conf, 0, dial)}
	for _, t := range made.probes.Transport.(bearer).transports {
		t.DisableKeepAlives = true
	}
	return made
}

// forSubmission returns the connections for a submission to the client's only node. One submission at a time uses those of
// reads, where the status has left one open.
func (c *Client) forSubmission() (via *http.Client, release func()) {
	if c.whole().lends && c.lent.CompareAndSwap(false, true) {
		return c.reads, func() { c.lent.Store(false) }
	}
	return c.submits, func() {}
}

// whole returns the client that has the binding and the key.
func (c *Client) whole() *Client { return cmp.Or(c.of, c) }

// pool returns an HTTP client with at most this many connections. 0: no limit. It speaks HTTP/1.1, with which
// a node takes more values a second than with HTTP/2 (abad bench --requests, with and without --http2).
func pool(conf Config, connections int, dial func(ctx context.Context, network, addr string) (net.Conn, error)) *http.Client {
	const idleReaders = 16
	transport := &http.Transport{
		Proxy:                  http.ProxyFromEnvironment, // never for loopback addresses
		DialContext:            dial,
		TLSHandshakeTimeout:    dialTimeout,
		MaxConnsPerHost:        connections,
		MaxIdleConnsPerHost:    max(connections, idleReaders),
		IdleConnTimeout:        idleTimeout,
		MaxResponseHeaderBytes: maxHeader,
		DisableCompression:     true,
		TLSClientConfig:        access.ClientTLS("", nil, conf.RootCAs),
	}
	transports := map[string]*http.Transport{"": transport}
	for address, key := range conf.Members {
		host, _, _ := net.SplitHostPort(address)
		pinned := transport.Clone()
		pinned.TLSClientConfig = access.ClientTLS(host, key, conf.RootCAs)
		transports[strings.ToLower(address)] = pinned
	}
	return &http.Client{
		Transport: bearer{transports, conf.Token},
		// The API does not redirect. A stranger's redirect must not get the values.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// URL returns [Config.URL] in full: with its scheme, and without a slash at the end.
func (c *Client) URL() string { return c.nodes.own() }

// Close closes idle connections.
func (c *Client) Close() {
	c.reports.stop()
	for _, node := range c.each {
		if g := node.name.known(); g != nil {
			g.Close()
		}
	}
	c.closeIdle()
}

func (c *Client) closeIdle() {
	for _, node := range c.each {
		if s := node.straggler.Load(); s != nil {
			s.cancel(nil)
		}
		node.submits.CloseIdleConnections()
		node.reads.CloseIdleConnections()
	}
}

func parseURL(given string) (string, error) {
	if shown := text.HideInURL(given); strings.ContainsAny(given, "?#") || shown != given && !atInPath(given) {
		return "", fmt.Errorf("api url %q: must contain only a scheme, a host and a path", shown)
	}
	full := given
	if _, err := strconv.ParseUint(strings.TrimPrefix(given, ":"), 10, 16); err == nil {
		full = "127.0.0.1:" + strings.TrimPrefix(given, ":")
	}
	if !strings.Contains(full, "://") {
		if start, _, more := strings.Cut(full, "/"); more && slices.Contains([]string{"http", "http:", "https", "https:"}, start) {
			return "", fmt.Errorf("api url %q: missing :// after the scheme", given)
		}
		full = "http://" + full
	}
	u, err := url.Parse(full)
	switch {
	case err != nil:
		return "", fmt.Errorf("api url %q: %w", given, err)
	case u.Scheme != "http" && u.Scheme != "https":
		return "", fmt.Errorf("api url %q: the scheme must be http or https, not %q", given, u.Scheme)
	case u.Hostname() == "":
		return "", fmt.Errorf("api url %q: has no host", given)
	}
	return strings.TrimRight(u.String(), "/"), nil
}

// atInPath reports whether the @ of an address is a part of its path.
func atInPath(address string) bool {
	u, err := url.Parse(address)
	return err == nil && u.User == nil && u.Hostname() != "" && (u.Scheme == "http" || u.Scheme == "https")
}

var errToken = errors.New("client config: Token contains a character that is invalid in an HTTP header")

// checkToken refuses addresses to which the token would travel unencrypted.
func (c Config) checkToken(base string) error {
	if c.Token == "" {
		return nil
	}
	if text.IsPrivateKey(c.Token) {
		return errors.New("client config: Token is a private key, which must not be sent to a node")
	}
	for _, b := range []byte(c.Token) {
		if b <= ' ' || b > '~' {
			return errToken
		}
	}
	u, err := url.Parse(base)
	if err != nil || u.Scheme == "https" {
		return err
	}
	if ip, err := netip.ParseAddr(u.Hostname()); u.Hostname() == "localhost" || err == nil && ip.IsLoopback() {
		return nil
	}
	return fmt.Errorf("api url %q: a token requires https: over http, anyone on the network path could read it", base)
}

// bearer adds the token to each request (RFC 6750, section 2.1).
type bearer struct {
	transports map[string]*http.Transport // for the address of each member, and "" for all others
	token      string
}

func (b bearer) RoundTrip(r *http.Request) (*http.Response, error) {
	if b.token != "" {
		r = r.Clone(r.Context())
		r.Header.Set("Authorization", "Bearer "+b.token)
	}
	if len(b.transports) > 1 {
		if pinned := b.transports[access.HostPort(r.URL)]; pinned != nil {
			return pinned.RoundTrip(r)
		}
	}
	return b.transports[""].RoundTrip(r)
}

// CloseIdleConnections is called by that of [http.Client].
func (b bearer) CloseIdleConnections() {
	for _, t := range b.transports {
		t.CloseIdleConnections()
	}
}

// clone returns a bearer without connections.
func (b bearer) clone() bearer {
	own := bearer{map[string]*http.Transport{}, b.token}
	for address, t := range b.transports {
		own.transports[address] = t.Clone()
	}
	return own
}
