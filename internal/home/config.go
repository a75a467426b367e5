package home

import (
	"fmt"
	"log/slog"
	"net"
	"net/netip"

	"abad/batch"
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
}

// Store configures what the node keeps.
type Store struct {
	// Retain is the number of blocks that keep their values. Default: 0, which means
	// all.
	Retain uint64
	// PruneAnyway deletes the values of older blocks even if some node of the cluster
	// may still need them. Default: false.
	PruneAnyway bool `toml:"prune_anyway"`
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
	// BatchTarget is the size at which a batch is sealed at the latest, in bytes.
	// Default: 1 MiB.
	BatchTarget int `toml:"batch_target"`
	// Backlog is the maximum size of the batches from one node that are in no block
	// yet, in bytes. Default: 64 MiB.
	Backlog int64
}

const (
	defaultAPI = "127.0.0.1:7500"
	minBacklog = 4 * batch.MaxSize // with less, a correct author could get stuck
	maxBacklog = 1 << 40
)

// OwnURL returns the URL of the node's API on the same machine.
func (c Config) OwnURL() string {
	scheme, address := "http://", c.API
	if c.Access.Certificate != "" {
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
	if c.Listen == "" {
		c.Listen = own.Addr
	}
	if c.API == "" {
		c.API = defaultAPI
	}
	if c.Log.Format == "" {
		c.Log.Format = "text"
	}
	return c
}

// ParseConfig reads config.toml. Errors contain the file name. Missing keys leave their
// fields zero.
func ParseConfig(file string, data []byte) (Config, error) {
	var c Config
	d := decode(file, data, &c)
	if c.Listen != "" {
		d.address("listen", 0, c.Listen, true)
	}
	if c.API != "" {
		d.address("api", 0, c.API, true)
	}
	c.checkAccess(d)
	if f := c.Log.Format; f != "" && f != "text" && f != "json" {
		d.wrong("log.format", 0, "%.60q is none of text, json", f)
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
	if retain := int64(c.Store.Retain); retain < 0 {
		d.wrong("store.retain", 0, "%d is negative", retain)
	} else if retain > 0 {
		c.Store.Retain = max(c.Store.Retain, MinRetain) // the first release took less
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
	return fmt.Appendf(nil, `# How this node runs. The lines that are commented out show the defaults. Remove the #
# to change one. The node reads this file when it starts.

# Where the node listens for its peers (UDP). An empty host means all interfaces.
# Default: the node's address in cluster.toml.
listen = %[1]q

# Where the node serves clients and operators (HTTP). Other machines can reach it
# only with TLS and tokens, see [access]. Default: %[2]q.
api = %[3]q

[log]
# debug, info, warn or error. Default: "info".
# level = "info"

# text or json. Default: "text".
# format = "text"

[limits]
# The largest value that clients can submit, in bytes. Default: 1048576 (1 MiB).
# max_value = 1048576

# The size at which a batch is closed at the latest, in bytes. Default: 1048576 (1 MiB).
# batch_target = 1048576

# The maximum size of one node's batches that are in no block yet, in bytes. Clients
# are asked to slow down before that. Default: 67108864 (64 MiB).
# backlog = 67108864

[store]
# How many blocks keep their values, at least 512. Of older blocks, only headers and
# certificates remain. Values that some node of the cluster does not have yet are kept
# for longer. Default: 0, which means all.
# retain = 0

# Delete the values of older blocks even if some node does not have them yet. Then a
# node that was down for a long time cannot catch up from this one. Default: false.
# prune_anyway = false

[access]
# Files with a certificate (PEM, with its chain) and its key, from "abad access" or from
# you. They are read again when they change. Paths are relative to this directory.
# Default: none, plain HTTP.
%[4]scertificate = %[5]q
%[4]skey = %[6]q

# The file with the hashes of tokens. "abad token new NAME --role read" adds a token.
# If the file does not exist, everybody on this machine may use the API. Default:
# "tokens.toml".
# tokens = "tokens.toml"

# Origins of other web pages that may use the API, like "https://ops.example.org".
# Default: none.
# origins = []
`, listen, defaultAPI, api, comment, certificateFile, certificateKeyFile)
}
