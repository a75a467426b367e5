package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"abad/internal/base/pace"
)

// Deadlines of a connection, or of a stream of HTTP/2, which free what slow or silent clients hold. There is no deadline for
// a request as a whole, because a submission may wait for long.
const (
	// readTimeout is enough for a body of 1 MiB at 35 kB/s.
	readTimeout = 30 * time.Second
	// writeTimeout is how long a client has for a piece of an answer. It has room for a program that waits for a
	// passphrase, and for a slow reader whose kernel asks for more only in large steps.
	writeTimeout = 5 * time.Minute
	// stallTime replaces writeTimeout when another request needs the reader's place, see [senders.makeRoom].
	stallTime = 30 * time.Second
	// idleTimeout is longer than the 90 s after which Go's clients close idle connections. So the
	// server never closes one just as a request arrives. It also applies to the first header: a
	// browser opens connections before it needs them, and on a busy machine uses them much later.
	// If one is closed by then, the page lacks a script. [conns] limits what silent clients hold.
	idleTimeout = 2 * time.Minute
	// stopTimeout is how long answers have to finish when the server stops. Waiting submissions and
	// streams end at once.
	stopTimeout = 2 * time.Second
)

// maxHeader is enough for long cookies of other services on the same host, because browsers send
// cookies to all ports.
const maxHeader = 16 << 10

// errStopping is the cause when the server cancels the contexts of requests.
var errStopping = errors.New("the API is stopping")

// Server serves one node. Create it with [New] and run it once.
type Server struct {
	conf   Config
	source Source // the node or the follower
	router http.Handler
	log    *slog.Logger

	waiting   *quota // submissions
	watchers  *quota // requests that wait for decisions, agreements and attestations
	readers   *quota // pages and streams
	followers *quota // that are being sent blocks, and backups
	others    *quota // all other requests
	profiling *quota
	answers   *quota // bytes
	senders   senders

	bodies *incomingBodies
	held   *quota // bytes of those that wait for room on the links
	turns  turns

	reader  *logReader
	origins *http.CrossOriginProtection
	refused refusals

	sessions *sessions
	recent   *recent
	claiming sync.Mutex // from the look into recent until the ids are in it
	sealers  sealers
	budgets  tokenBudgets
	probes   singleflight.Group // shared by simultaneous probes

	requests requests
	scraper  http.Handler // nil: no metrics

	running sync.RWMutex // every request holds a read lock
	stopped bool
}

// New creates a server. It starts nothing. Errors name the wrong field.
func New(conf Config) (*Server, error) {
	conf = conf.withDefaults()
	if err := conf.validate(); err != nil {
		return nil, err
	}
	source, maxValue := conf.Follower, 0
	if conf.Node != nil {
		source, maxValue = conf.Node, conf.Node.Limits().MaxValue
	}
	s := &Server{
		source:  source,
		recent:  newRecent(recentValues),
		sealers: sealers{buckets: map[string]pace.Bucket{}},
		budgets: tokenBudgets{size: conf.Limits.TokenBytes, parts: map[string]parts{}},
		conf:    conf,
		log:     conf.Log,
		origins: http.NewCrossOriginProtection(),
		refused: newRefusals(conf.Log),

		sessions: newSessions(),

		waiting:   newQuota("waiting", 2*int64(conf.Limits.Waiting)),
		watchers:  newQuota("watching", 2*int64(conf.Limits.Watching)),
		bodies:    newIncomingBodies(2 * max(conf.Limits.Bodies, largestCost(maxValue))),
		held:      newQuota("bodies", max(conf.Limits.Bodies, largestCost(maxValue))),
		readers:   newQuota("readers", 2*int64(conf.Limits.Readers)),
		followers: newQuota("followers", maxFollowers()),
		others:    newQuota("requests", 2*int64(conf.Limits.Requests)),
		profiling: newQuota("profiles", 1),
		answers:   newQuota("answers", 2*conf.Limits.Answers),

		requests: newRequests(),
	}
	s.senders.refused, s.senders.memory, s.senders.all = s.refused, s.answers, map[*exchange]struct{}{}
	if conf.Issuers != nil {
		s.budgets.members = conf.Issuers.Len()
	}
	s.reader = newLogReader(source, s.crowded)
	for _, origin := range conf.Origins {
		if err := s.origins.AddTrustedOrigin(origin); err != nil {
			return nil, fmt.Errorf("api config: Origins: %w", err)
		}
	}
	if conf.Metrics != nil {
		if err := s.registerMetrics(conf.Metrics); err != nil {
			return nil, fmt.Errorf("api config: Metrics: %w", err)
		}
		s.scraper = newScraper(conf.Metrics)
	}
	routes := s.routes()
	s.router = s.withOpenTlog(routes, withCORS(conf.Origins, routes))
	return s, nil
}

// Run serves until ctx ends. Then it waits for the last answers and returns nil. It returns an
// error if it cannot listen.
func (s *Server) Run(ctx context.Context) error {
	ln := s.conf.Listener
	if ln == nil {
		var err error
		if ln, err = s.conf.Open(); err != nil {
			return err
		}
	}
	clients := newConns(ln, s.conf.Limits.Connections, func(from string) { s.refused.count("connections", from) })
	base, stop := context.WithCancelCause(context.WithoutCancel(ctx))
	defer stop(nil)
	srv := &http.Server{
		Handler:     s,
		BaseContext: func(net.Listener) context.Context { return base },
		ErrorLog:    slog.NewLogLogger(s.log.Handler(), slog.LevelDebug),
	}
	s.log.Info("api is listening", "addr", ln.Addr().String())
	err := serveConns(ctx, srv, clients, s.conf.TLS, func() { stop(errStopping) })
	if pace.Within(base.Done(), stopTimeout, s.drain) != nil {
		s.log.Warn("api stopped with requests still in progress")
	}
	return err
}

// drain waits for running requests and prevents new ones. A connection may have read a request just
// before it was closed.
func (s *Server) drain() error {
	s.running.Lock()
	defer s.running.Unlock()
	s.stopped = true
	return nil
}

// Serve runs a server with short answers until ctx ends. It keeps as many connections as most.
func Serve(ctx context.Context, srv *http.Server, ln net.Listener, secure *tls.Config, most int) error {
	return serveConns(ctx, srv, newConns(ln, most, func(string) {}), secure, func() {})
}

// serveConns runs a server until ctx ends, and returns an error if that is not the reason. ending is called before it
// waits for the last answers, for stopTimeout at most.
//
// Whoever connected before gets an answer, and whoever connects later waits for the next server if the socket
// stays open. So a client does not notice when one server follows another.
func serveConns(ctx context.Context, srv *http.Server, clients *conns, secure *tls.Config, ending func()) error {
	handler := srv.Handler
	srv.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		connOf(r).addSeats(0)
		handler.ServeHTTP(w, r)
	})
	srv.ConnContext = withConn
	srv.ReadHeaderTimeout, srv.IdleTimeout, srv.MaxHeaderBytes = idleTimeout, idleTimeout, maxHeader
	allowHTTP2(srv)
	var ln net.Listener = clients
	if secure != nil {
		ln = tls.NewListener(ln, offerHTTP2(secure))
	}
	served := make(chan error, 1)
	go func() { served <- srv.Serve(ln) }()
	var err error
	select {
	case <-ctx.Done():
		_ = ln.Close()
		<-served
	case err = <-served:
	}
	ending()
	grace, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	// From now on, net/http would close a connection when its first request comes.
	for clients.anyNew() && pace.Sleep(grace, time.Millisecond) == nil {
	}
	if srv.Shutdown(grace) != nil {
		srv.Close()
	}
	return err
}
