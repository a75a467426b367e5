package home

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"abad/batch"
	"abad/internal/base/system"
	"abad/internal/base/text"
)

// MinRetain is the minimum number of blocks that keep their values. A peer can be
// behind by the blocks without a certificate and the open epochs, and still take part.
const MinRetain = 512

// Config is the configuration of a node. The zero value is usable.
type Config struct {
	// Listen is the UDP address for peers. Default: the node's address in cluster.toml.
	Listen string
	// API is the TCP address for clients. Default: 127.0.0.1:7500.
	API    string
	Access Access
	Log    Log
	Limits Limits
	Store  Store
	Peers  Peers
}

// Peers configures the connections to other nodes.
type Peers struct {
	// NoDuplicates keeps lossy connections from sending their packets twice. Default: false.
	NoDuplicates bool `toml:"no_duplicates"`
	// NoWindowFloor lets every lost packet shrink the congestion window. Default: false.
	NoWindowFloor bool `toml:"no_window_floor"`
}

// Store configures what the node keeps.
type Store struct {
	// Retain is the number of blocks that keep their values. Default: 0, which means
	// all.
	Retain uint64
	// RetainAge is how long blocks keep their values, and RetainBytes how large these
	// may be together. The last [MinRetain] blocks always do. Default: 0, no limit.
	RetainAge   Duration `toml:"retain_age"`
	RetainBytes Size     `toml:"retain_bytes"`
	// RetainHeaders is the number of blocks that keep their headers and certificates. Blocks
	// with values always do. Default: 0, which means all.
	RetainHeaders uint64 `toml:"retain_headers"`
	// PruneAnyway deletes the values of older blocks even if some node of the cluster
	// may still need them. Default: false.
	PruneAnyway bool `toml:"prune_anyway"`
	// PruneCurrentValues deletes the last value of each topic with its block, like any
	// other. Default: false.
	PruneCurrentValues bool `toml:"prune_current_values"`
	// Scrub is how often the whole store is read and checked. Default: 0, which means
	// seven days.
	Scrub Duration
}

// Log configures the log of a node.
type Log struct {
	Level  slog.Level // debug, info, warn or error; default: info
	Format string     // text or json; default: text
}

// Limits limit the resources that clients and peers can use. 0 means the default of
// package node.
type Limits struct {
	// MaxValue is the maximum payload of a value, in bytes. Default: 1 MiB.
	MaxValue int `toml:"max_value"`
	// BatchTarget is the size at which a batch is packed at the latest, in bytes.
	// Default: 1 MiB.
	BatchTarget int `toml:"batch_target"`
	// Backlog is the maximum size of the batches from one node that are in no block
	// yet, in bytes. Default: 64 MiB.
	Backlog int64
	// MemberBytes is how much each member may add to this node's disk at once, and
	// again each day. Default: a share of the free space.
	MemberBytes Size `toml:"member_bytes"`
	// TokenBytes is the same for each token. Default: half of this member's budget.
	TokenBytes Size `toml:"token_bytes"`
}

const (
	defaultAPI = "127.0.0.1:7500"
	minBacklog = 4 * batch.MaxSize // with less, a correct author could get stuck
	maxBacklog = 1 << 40
	// Less than these is a mistake: a missing unit, or minutes that were meant as months.
	minSize      = 1e6
	minRetainAge = Duration(time.Hour)
	// minRetainHeaders is more than twice the blocks that a start reads.
	minRetainHeaders = 20000
)

// OwnURL returns the URL of the node's API on the same machine.
func (c Config) OwnURL() string {
	scheme, address := "http://", c.API
	if c.Access.HTTPS() {
		scheme = "https://"
	}
	if host, port, err := net.SplitHostPort(address); err == nil {
		if ip, err := netip.ParseAddr(host); host == "" || err == nil && ip.IsUnspecified() {
			address = net.JoinHostPort("localhost", port)
		}
	}
	return scheme + address
}

func (c Config) withDefaults(own Node) Config {
	c.Listen = cmp.Or(c.Listen, own.Addr)
	c.API = cmp.Or(c.API, defaultAPI)
	c.Log.Format = cmp.Or(c.Log.Format, "text")
	return c
}

// ParseConfig reads config.toml. Errors contain the file name. Missing keys leave their
// fields zero.
func ParseConfig(file string, data []byte) (Config, error) {
	var c Config
	d := decode(file, data, &c)
	if d.err != nil && strings.Contains(d.err.Error(), "slog: level string") {
		d.err = fmt.Errorf("%w; the levels are debug, info, warn and error", d.err)
	}
	if c.Listen != "" {
		d.address("listen", 0, c.Listen, true)
	}
	if c.API != "" {
		d.address("api", 0, c.API, true)
	}
	c.checkAccess(d)
	if f := c.Log.Format; f != "" && f != "text" && f != "json" {
		d.wrong("log.format", 0, "%.60q is not one of text, json", f)
	}
	for _, limit := range []struct {
		key                string
		value, least, most int
	}{
		{"limits.max_value", c.Limits.MaxValue, 1, batch.MaxPayload},
		{"limits.batch_target", c.Limits.BatchTarget, 1, batch.MaxSize},
		{"limits.backlog", int(c.Limits.Backlog), minBacklog, maxBacklog},
	} {
		if limit.value != 0 {
			d.between(limit.key, 0, limit.value, limit.least, limit.most)
		}
	}
	for _, limit := range []struct {
		key  string
		size Size
	}{{"limits.member_bytes", c.Limits.MemberBytes}, {"limits.token_bytes", c.Limits.TokenBytes}, {"store.retain_bytes", c.Store.RetainBytes}} {
		if limit.size != 0 && limit.size < minSize {
			d.wrong(limit.key, 0, `%d bytes is below the minimum of "1MB"`, limit.size)
		}
	}
	if age := c.Store.RetainAge; age != 0 && age < minRetainAge {
		d.wrong("store.retain_age", 0, `%v is less than "1h"; for months, write days: "180d"`, time.Duration(age))
	}
	if retain := int64(c.Store.Retain); retain < 0 {
		d.wrong("store.retain", 0, "%d is negative", retain)
	} else if retain > 0 {
		c.Store.Retain = max(c.Store.Retain, MinRetain) // the first release took less
	}
	switch s, headers := c.Store, int64(c.Store.RetainHeaders); {
	case headers == 0:
	case headers < minRetainHeaders:
		d.wrong("store.retain_headers", 0, "%d is below the minimum of %d blocks; 0 retains all", headers, minRetainHeaders)
	case s.Retain == 0 && s.RetainAge == 0 && s.RetainBytes == 0:
		d.wrong("store.retain_headers", 0, "blocks with values keep their headers, so also set retain, retain_age or retain_bytes")
	}
	if d.err != nil {
		return Config{}, d.err
	}
	return c, nil
}

// encodeConfig returns config.toml for a new node. secure says whether the node has a
// certificate.
func encodeConfig(listen, api string, secure bool) []byte {
	comment := "# "
	if secure {
		comment = ""
	}
	return fmt.Appendf(nil, `# How this node runs. Commented-out settings show their defaults. Remove the #
# to change one. The node reads this file at startup.

# UDP address (host:port) for peer connections. An empty host means all interfaces.
# Default: the node's address in cluster.toml.
listen = %[1]q

# TCP address (host:port) of the HTTP API for clients and operators. Access from other
# machines requires TLS and tokens; see [access]. Default: %[2]q.
api = %[3]q

[log]
# Minimum level of log messages: debug, info, warn or error. Default: "info".
# level = "info"

# Format of log messages: text or json. Default: "text".
# format = "text"

[limits]
# Maximum size of a submitted value in bytes, from 1 to 8388568. Default: 1048576 (1 MiB).
# max_value = 1048576

# A batch is closed once it reaches this many bytes, from 1 to 8388608. Default: 1048576 (1 MiB).
# batch_target = 1048576

# Maximum size in bytes of one node's uncommitted batches, from 33554432 (32 MiB) to 1099511627776
# (1 TiB). Clients get backpressure before the limit is reached. Default: 67108864 (64 MiB).
# backlog = 67108864

# Quota of each member: how much data it may add to this node's disk in one burst, and
# again each day. A size such as "50GB", at least "1MB".
# Default: 0, which means the free disk space divided by twice the number of members.
# member_bytes = 0

# Quota of each API token of this node: how much data its clients may submit in one
# burst, and again each day. All tokens that a member has issued count as one, and the
# other members divide one such quota among them. Each such token gets at most half of its
# member's part. A size such as "5GB", at least "1MB".
# Default: 0, which means half of this member's quota.
# token_bytes = 0

[store]
# Number of recent blocks whose values are retained, at least 512 (a smaller number is
# raised to 512). Older blocks are pruned to their headers and block certificates. Values
# that another node does not have yet are retained longer. Default: 0, which means all.
# retain = 0

# How long values are retained: a duration such as "30d", at least "1h". The strictest
# of retain, retain_age and retain_bytes applies, and the last 512 blocks always keep
# their values. Default: 0, which means no limit.
# retain_age = 0

# Maximum total size of the retained values: a size such as "50GB", at least "1MB". The
# last 512 blocks always keep their values. Default: 0, which means no limit.
# retain_bytes = 0

# Number of recent blocks whose headers and block certificates are retained, at least
# 20000. Blocks that have their values always keep them. A follower with --tiles needs
# sources with all headers. Default: 0, which means all.
# retain_headers = 0

# Prune the values of older blocks even if another node does not have them yet, instead
# of keeping up to twice the retention for it. Blocks that fewer than n-f members have are
# never pruned. Default: false.
# prune_anyway = false

# The last value of each topic outlives pruning if it has at most 64 KiB. Set this to true
# to prune it like any other, and to delete those that were kept. Default: false.
# prune_current_values = false

# How often the whole store is read and checked for corruption, such as "7d" or "36h".
# Default: "7d".
# scrub = "7d"

[peers]
# A lightly loaded peer connection that loses packets sends every packet twice, outside
# congestion control. Set this to true to disable the duplicates. Default: false.
# no_duplicates = false

# A peer connection slows down only for packet loss that indicates congestion. Set this to true
# to slow down for every loss, as standard QUIC does. Default: false.
# no_window_floor = false

[access]
# Serve HTTPS and require tokens. The certificate is signed by the node's key, so clients
# verify it with cluster.toml. Default: false.
# tls = false

# PEM files with a TLS certificate (including its chain) and its private key, for browsers
# and other clients without cluster.toml. They are generated by "abad access" or supplied by
# you. Set both or neither. They are reloaded when they change. Paths are relative to this
# directory. Default: none.
%[4]scertificate = %[5]q
%[4]skey = %[6]q

# File with the hashes of the API tokens. "abad token new NAME --role read" adds a token.
# Without the file and without tls, every user on this machine may use the API.
# Default: "tokens.toml".
# tokens = "tokens.toml"

# Origins of other web pages that may call the API (CORS), such as
# "https://ops.example.org"; at most 64. Default: none.
# origins = []
`, listen, defaultAPI, api, comment, certificateFile, certificateKeyFile)
}

// Access configures access to the API.
type Access struct {
	// TLS makes a node serve HTTPS, with a certificate that its own key vouches for, and require tokens. Default: false.
	TLS bool
	// Certificate and Key are PEM files for TLS. Default: none. With neither, the API uses plain
	// HTTP, which is allowed only on loopback.
	Certificate, Key string
	// Tokens is the file with the hashes of tokens. If it does not exist, everybody on
	// this machine may use the API. Default: tokens.toml.
	Tokens string
	// Origins are the origins of web pages that may use the API from a browser, like
	// https://ops.example.org. Default: none.
	Origins []string
}

// HTTPS reports whether the API is encrypted.
func (a Access) HTTPS() bool { return a.TLS || a.Certificate != "" }

// TokensFile is the name of the file with the hashes of tokens.
const TokensFile = "tokens.toml"

// maxOrigins is more than anybody needs.
const maxOrigins = 64

// checkAccess refuses half a certificate, and an API without TLS that other machines can reach.
func (c Config) checkAccess(d *document) {
	a := c.Access
	switch host, _, err := net.SplitHostPort(c.API); {
	case a.Certificate != "" && a.Key == "":
		d.wrong("access.certificate", 0, "needs a key too: key = \"api.key\"")
	case a.Key != "" && a.Certificate == "":
		d.wrong("access.key", 0, "needs a certificate too: certificate = \"api.crt\"")
	case err == nil && !local(host) && !a.HTTPS():
		d.wrong("api", 0, "%w", errPlain)
	}
	if len(a.Origins) > maxOrigins {
		d.wrong("access.origins", 0, "%d exceeds the maximum of %d", len(a.Origins), maxOrigins)
	}
	for i, origin := range a.Origins {
		if err := checkOrigin(origin); err != nil {
			d.wrong("access.origins", 0, "%w", err)
		}
		a.Origins[i] = browserOrigin(origin)
	}
	if a.Tokens != text.Trim(a.Tokens) { // there is no such file, so no token would be needed
		d.wrong("access.tokens", 0, "%.100q has leading or trailing whitespace", a.Tokens)
	}
}

// checkOrigin accepts scheme://host[:port] as browsers write it (RFC 6454, section
// 6.2).
func checkOrigin(text string) error {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || u.Scheme+"://"+u.Host != text {
		return fmt.Errorf("%.100q is not an origin like https://ops.example.org", text)
	}
	return nil
}

// browserOrigin returns an origin as browsers send it: in lower case, and without the default port.
func browserOrigin(origin string) string {
	if origin = strings.ToLower(origin); strings.HasPrefix(origin, "https:") {
		return strings.TrimSuffix(origin, ":443")
	}
	return strings.TrimSuffix(origin, ":80")
}

var errPlain = errors.New("other machines can reach this address, and values and tokens would cross the network unencrypted: " +
	"set tls = true in [access], or run abad access --home DIR to create a TLS certificate; or use an address on 127.0.0.1")

// In returns a with absolute paths for the home in dir, and with the default for
// Tokens.
func (a Access) In(dir string) Access {
	a.Tokens = cmp.Or(a.Tokens, TokensFile)
	for _, path := range []*string{&a.Certificate, &a.Key, &a.Tokens} {
		if *path != "" && !filepath.IsAbs(*path) {
			*path = filepath.Join(dir, *path)
		}
	}
	return a
}

var hostName = regexp.MustCompile(`^[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?\.?$`)

// maxHost is the maximum length of a DNS name (RFC 1035, section 2.3.4).
const maxHost = 253

// checkHost accepts a host name or an IP address that other machines can reach.
func checkHost(host string) error {
	if ip, err := netip.ParseAddr(host); err == nil {
		if ip.IsUnspecified() {
			return fmt.Errorf("%q is a wildcard address, which other machines cannot connect to", host)
		}
		if ip.Zone() == "" {
			return nil
		}
		host = ip.Zone() // netip accepts anything there, even what moves a terminal's cursor
	}
	if len(host) > maxHost || !hostName.MatchString(host) {
		return fmt.Errorf("%.300q is neither a host name nor an IP address%s", host, text.Oddity(host))
	}
	return nil
}

// checkAddress accepts host:port. If listen is set, the host can be empty or
// unspecified. Otherwise other machines must be able to reach it.
func checkAddress(address string, listen bool) error {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return fmt.Errorf("%.300q is not host:port", address)
	}
	if n, err := strconv.Atoi(port); err != nil || n < 1 || n > 65535 || port != strconv.Itoa(n) {
		return fmt.Errorf("the port in %.300q is not a number from 1 to 65535", address)
	}
	if !listen {
		return checkHost(host)
	}
	if ip, err := netip.ParseAddr(host); host == "" || err == nil && ip.IsUnspecified() {
		return nil
	}
	return checkHost(host)
}

// addressKey returns a normal form, which is the same for all spellings of an address.
func addressKey(address string) string {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	if ip, err := netip.ParseAddr(host); err == nil {
		host = ip.Unmap().String()
	}
	return net.JoinHostPort(strings.TrimSuffix(strings.ToLower(host), "."), port)
}

// bareHost checks a host from the options of Create. An IPv6 address can be in
// brackets.
func bareHost(host string) (string, error) {
	if strings.HasPrefix(host, "[") && strings.HasSuffix(host, "]") {
		host = host[1 : len(host)-1]
	}
	if host == "" {
		return "", errors.New("a host is empty")
	}
	if _, _, err := net.SplitHostPort(host); err == nil {
		return "", fmt.Errorf("%.300q has a port: give only the host", host)
	}
	if _, err := netip.ParseAddr(host); err != nil && strings.Trim(host, "0123456789.") == "" {
		return "", fmt.Errorf("%.300q is numeric but not an IP address, which has four parts without leading zeros", host)
	}
	return host, checkHost(host)
}

// local reports whether only this machine can reach a host.
func local(host string) bool {
	ip, err := netip.ParseAddr(host)
	return err == nil && ip.IsLoopback() || strings.EqualFold(host, "localhost")
}

// APIURL returns the URL of the API at host:port. It uses https, unless only this
// machine can reach the host, because an API refuses plain HTTP elsewhere.
// An address that begins with https:// is its own URL.
func APIURL(address string) string {
	if strings.HasPrefix(address, cardAPI) {
		return address
	}
	if host, _, err := net.SplitHostPort(address); err == nil && local(host) {
		return "http://" + address
	}
	return "https://" + address
}

// NewFollower returns the configuration of a follower's home. If dir does not have one, it makes one,
// which serves the log on this port of the machine itself. A follower has no keys.
func NewFollower(dir string, port int) (Config, error) {
	if err := checkFollower(dir); err != nil {
		return Config{}, err
	}
	if err := cmp.Or(finishTransaction(dir), system.Reachable(filepath.Join(dir, DataDir)), system.Reachable(filepath.Join(dir, ConfigFile))); err != nil {
		return Config{}, err
	}
	if _, err := os.Stat(filepath.Join(dir, ConfigFile)); !errors.Is(err, fs.ErrNotExist) {
		if err != nil {
			return Config{}, err
		}
		return ReadConfig(dir)
	}
	api, err := portAbove("port", port, 0)
	if err != nil {
		return Config{}, err
	}
	if err := makeData(dir); err != nil {
		return Config{}, err
	}
	if err := system.Replace(filepath.Join(dir, ConfigFile), fmt.Appendf(nil, followerText, net.JoinHostPort(defaultHost, api)), 0o644, nil); err != nil {
		return Config{}, err
	}
	return ReadConfig(dir)
}

// checkFollower refuses a directory that cannot be the home of a follower.
func checkFollower(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, NodeKeyFile)); err == nil {
		return fmt.Errorf("%s is the home of a node, and a follower needs its own", dir)
	}
	return checkFormats(dir)
}

const followerText = `# Configuration of this read-only follower. It reads this file at startup. [access] and [log] have the
# same settings as in a node's config.toml.

# TCP address (host:port) of the HTTP API. Access from other machines requires TLS and tokens.
api = %q

[store]
# Retention of values: by number of blocks (at least 512), by age (such as "30d", at least "1h") and by
# total size (such as "50GB", at least "1MB"). The strictest limit applies, and the last 512 blocks
# always keep their values. Default: 0, which means no limit.
# retain = 0
# retain_age = 0
# retain_bytes = 0

# Number of recent blocks whose headers and block certificates are retained, at least 20000. Blocks that
# have their values always keep them. Not with --tiles. Default: 0, which means all.
# retain_headers = 0

# The last value of each topic outlives pruning if it has at most 64 KiB. Set this to true
# to prune it like any other, and to delete those that were kept. Default: false.
# prune_current_values = false

[access]
# certificate = "api.crt"
# key = "api.key"
`
