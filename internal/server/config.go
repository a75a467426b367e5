package server

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"syscall"

	"github.com/prometheus/client_golang/prometheus"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/server/read"
	"abad/internal/transparency"
)

// Config says what to serve, and where.
type Config struct {
	Node Node
	// Follower is served instead of Node, if that is nil: only the log, and nothing that a member of
	// the cluster does.
	Follower read.Source
	// Tlog is served to everybody, below /tlog/. Nil: there is none.
	Tlog *transparency.Log
	// Metrics are served at /metrics. [New] adds those of the API. Nil: no metrics.
	Metrics *prometheus.Registry
	// Members says who the members of the cluster are, and Eras leads to its present key. Nil: these paths
	// do not exist.
	Members func(context.Context) (api.Members, error)
	Eras    func() (api.Eras, error)
	// Halted says why the node does not vote, see [node.Node.Halted]. Nil: it always does.
	Halted func() error
	// Incomplete reports whether damage has left the node with less of the log than it had. Readers would take
	// what it lacks for absent, so they get an error. Nil: it has not.
	Incomplete func() bool
	// Page has the files for browsers by path; "/" is the page itself. Nil: no page.
	Page map[string]http.Handler
	// Listen is the TCP address; "" means 127.0.0.1:7500. Port 0 means any free port. To learn
	// which one, use [Config.Open] and set Listener.
	Listen   string
	Listener net.Listener // an open socket to use instead of Listen; Run closes it
	// TLS turns on HTTPS; nil: HTTP. Policy says who may do what, and is asked at every request;
	// nil: everybody may do everything. An address that other machines can reach needs both.
	TLS    *tls.Config
	Policy func() access.Policy
	// Issuers checks member tokens; nil: none is accepted.
	Issuers *access.Members
	// Origins are the origins of web pages that may use the API, besides the page that it serves
	// itself.
	Origins []string
	// Level can be changed at /v1/log/level; nil: that path does not exist.
	Level *slog.LevelVar
	// Profiles serves net/http/pprof even while no token is needed.
	Profiles bool
	Limits   Limits
	Log      *slog.Logger // nil: discard
}

func (c Config) withDefaults() Config {
	c.Listen = cmp.Or(c.Listen, "127.0.0.1:7500")
	c.Limits = c.Limits.withDefaults()
	if c.Policy == nil {
		c.Policy = func() access.Policy { return access.Policy{} }
	}
	c.Log = cmp.Or(c.Log, slog.New(slog.DiscardHandler))
	return c
}

func (c Config) validate() error {
	if c.Node == nil && c.Follower == nil {
		return fmt.Errorf("api config: Node: is missing")
	}
	if c.Limits.Connections < 0 || c.Limits.Waiting < 0 || c.Limits.Watching < 0 || c.Limits.Bodies < 0 || c.Limits.Readers < 0 || c.Limits.Answers < 0 || c.Limits.Requests < 0 || c.Limits.TokenBytes < 0 {
		return fmt.Errorf("api config: Limits: a limit is negative: %+v", c.Limits)
	}
	if c.Listener != nil {
		return c.checkExposed(c.Listener.Addr().String())
	}
	return c.checkExposed(c.Listen)
}

// checkExposed refuses an address that other machines can reach, unless there are TLS and tokens.
func (c Config) checkExposed(address string) error {
	if c.TLS == nil {
		return checkLoopback(address)
	}
	if checkLoopback(address) != nil && !c.Policy().Enforced { // revoking the last token must not stop a node
		return fmt.Errorf("api address %q %w", address, ErrNoToken)
	}
	return nil
}

// Open opens the socket for Listener. Use it to learn the address or an error early. It refuses
// what [New] would refuse.
func (c Config) Open() (net.Listener, error) {
	c = c.withDefaults()
	if err := c.checkExposed(c.Listen); err != nil {
		return nil, err
	}
	if c.TLS != nil {
		return listen(c.Listen)
	}
	return Listen(c.Listen)
}

// ErrNotLoopback: other machines can reach this address, so it needs TLS.
var ErrNotLoopback = errors.New("is not a loopback address; other machines can reach it, " +
	"so it needs TLS and a token (or use 127.0.0.1, [::1] or localhost)")

// ErrNoToken: other machines can reach this address, and nobody has a token yet.
var ErrNoToken = errors.New("is reachable from other machines, but no token protects it")

// Listen opens the socket of the API. It returns [ErrNotLoopback] if other machines can reach the
// address.
func Listen(address string) (net.Listener, error) {
	if err := checkLoopback(address); err != nil {
		return nil, err
	}
	ln, err := listen(address)
	if err != nil {
		return nil, err
	}
	// localhost may resolve to something else.
	if err := checkLoopback(ln.Addr().String()); err != nil {
		return nil, errors.Join(err, ln.Close())
	}
	return ln, nil
}

// listen is Listen without this check.
func listen(address string) (net.Listener, error) {
	ln, err := net.Listen("tcp", address)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return nil, fmt.Errorf("api address %q is in use, is another node running there?: %w", address, err)
	case err != nil:
		return nil, fmt.Errorf("api address %q: %w", address, err)
	}
	return ln, nil
}

func checkLoopback(address string) error {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return fmt.Errorf("api address %q: %w", address, err)
	}
	if !access.Loopback(host) {
		return fmt.Errorf("api address %q %w", address, ErrNotLoopback)
	}
	return nil
}
