package server

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"abad/internal/base/pace"
	"abad/internal/httpio"
	"abad/internal/node"
	"abad/internal/server/auth"
	"abad/internal/server/form"
	"abad/internal/server/read"
	"abad/internal/server/submit"
	"abad/internal/server/votes"
)

// waitingName names the quota of waiting submissions in metrics and logs.
const waitingName = "waiting"

// Server serves one node. Create it with [New] and run it once.
type Server struct {
	conf   Config
	source read.Source // the node or the follower
	router http.Handler
	log    *slog.Logger

	guard       *auth.Guard
	reads       *read.Service
	beacons     *read.Beacons
	tlog        *read.Tlog
	submissions *submit.Service
	votes       *votes.Service
	reports     *reports
	operations  *operations
	explainer   explainer

	// Several parts share each of these.
	waiting  *httpio.Quota // submissions
	watchers *httpio.Quota // requests that wait for decisions, agreements and attestations
	others   *httpio.Quota // requests of paths without a limit of their own
	answers  *httpio.Quota // bytes
	bodies   *httpio.IncomingBodies
	senders  *httpio.Senders

	refused      httpio.Refusals
	refusedTotal *prometheus.CounterVec
	requests     requests
	scraper      http.Handler // nil: no metrics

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
	guard, err := auth.New(auth.Config{
		Policy: conf.Policy, Issuers: conf.Issuers, Origins: conf.Origins, Tlog: conf.Tlog != nil, Cluster: source.Cluster,
	})
	if err != nil {
		return nil, fmt.Errorf("api config: Origins: %w", err)
	}
	s := &Server{
		conf:      conf,
		source:    source,
		log:       conf.Log,
		guard:     guard,
		explainer: explainer{source: source, whyHalted: conf.Halted, incomplete: conf.Incomplete},

		waiting:  httpio.NewQuota(waitingName, 2*int64(conf.Limits.Waiting)),
		watchers: httpio.NewQuota("watching", 2*int64(conf.Limits.Watching)),
		others:   httpio.NewQuota("requests", 2*int64(conf.Limits.Requests)),
		answers:  httpio.NewQuota("answers", 2*conf.Limits.Answers),
		bodies:   httpio.NewIncomingBodies(2 * max(conf.Limits.Bodies, form.LargestCost(maxValue))),

		refusedTotal: newRefusedCounter(),
		requests:     newRequests(),
	}
	s.refused = httpio.NewRefusals(conf.Log, func(reason, client string) { s.refusedTotal.WithLabelValues(reason, client).Inc() })
	s.senders = httpio.NewSenders(s.answers, s.refused)
	s.wireParts()
	if conf.Metrics != nil {
		if err := s.registerMetrics(conf.Metrics); err != nil {
			return nil, fmt.Errorf("api config: Metrics: %w", err)
		}
		s.scraper = newScraper(conf.Metrics)
	}
	s.router = guard.WithOrigins(s.routes())
	return s, nil
}

// wireParts creates the parts that have handlers. A follower has all of them too, but no route leads to those that need a node.
func (s *Server) wireParts() {
	conf, explain, members := s.conf, s.explainer.explain, 0
	if conf.Issuers != nil {
		members = conf.Issuers.Len()
	}
	s.submissions = submit.New(submit.Config{
		Node: conf.Node, Explain: explain, Waiting: s.waiting, Bodies: s.bodies, TokenBytes: conf.Limits.TokenBytes, Members: members, Log: s.log,
	})
	s.votes = votes.New(votes.Config{Node: conf.Node, Explain: explain, Waiting: s.waiting, Watchers: s.watchers, Bodies: s.bodies})
	s.reads = read.New(read.Config{
		Source: s.source, Stopped: node.ErrStopped, Explain: explain, Submitted: s.submissions.Submitted,
		Readers: conf.Limits.Readers, Memory: usableMemory(), Watchers: s.watchers, Answers: s.answers,
	})
	s.beacons = read.NewBeacons(s.source, s.watchers, s.others)
	s.tlog = read.NewTlog(read.TlogConfig{
		Source: s.source, Tlog: conf.Tlog, Readers: s.reads.Readers(), Watchers: s.watchers, Waiting: s.waiting, Bodies: s.bodies, Log: s.log,
	})
	s.reports = &reports{conf: conf, source: s.source, explain: explain}
	s.operations = &operations{conf: conf, admitFollower: s.reads.AdmitFollower, profiling: httpio.NewQuota("profiles", 1)}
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
	clients := httpio.NewConns(ln, s.conf.Limits.Connections, func(from string) { s.refused.Count("connections", from) })
	base, stop := context.WithCancelCause(context.WithoutCancel(ctx))
	defer stop(nil)
	srv := &http.Server{
		Handler:     s,
		BaseContext: func(net.Listener) context.Context { return base },
		ErrorLog:    slog.NewLogLogger(s.log.Handler(), slog.LevelDebug),
	}
	s.log.Info("api is listening", "addr", ln.Addr().String())
	err := httpio.ServeConns(ctx, srv, clients, s.conf.TLS, func() { stop(httpio.ErrStopping) })
	if pace.Within(base.Done(), httpio.StopTimeout, s.drain) != nil {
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
