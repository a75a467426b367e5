package server

import (
	"crypto/tls"
	"net/http"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"abad/internal/base/access"
	"abad/internal/httpio"
)

// maxScrapes is how many scrapes can run at once: two Prometheus servers and somebody who looks.
// Each one walks over the files of the store.
const maxScrapes = 4

// Labels for requests that reach no handler: those for unknown paths, and those that [auth.Guard.Admit]
// refuses.
const (
	otherRoute   = "other"
	refusedRoute = "refused"
)

// requests counts requests by route and code. The number of labels is limited: a route is a pattern
// of the table or one of the above. A code is a status, or "gone" if the client left before the
// answer.
type requests struct{ *prometheus.CounterVec }

func newRequests() requests {
	return requests{prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "abad_api_requests_total", Help: "Completed HTTP API requests, by route and status code.",
	}, []string{"route", "code"})}
}

// of returns what counts the requests of a route. It creates the first series, so that rates include
// the first request.
func (c requests) of(route string) (count func(status int)) {
	ok := c.WithLabelValues(route, strconv.Itoa(http.StatusOK))
	return func(status int) {
		if status == http.StatusOK {
			ok.Inc()
		} else {
			c.count(route, status)
		}
	}
}

func (c requests) count(route string, status int) {
	code := "gone"
	if status != 0 {
		code = strconv.Itoa(status)
	}
	c.WithLabelValues(route, code).Inc()
}

func newRefusedCounter() *prometheus.CounterVec {
	return prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "abad_api_refused_total",
		Help: "Requests and connections refused by the API. The limit label is the limit that was reached (waiting, watching, bodies, readers, followers, answers, requests, profiles, connections, budget) or the access check that failed (token, origin, host, proxy). The client label is a token, this machine or elsewhere.",
	}, []string{"limit", "client"})
}

// registerMetrics adds the metrics of the API to the registry.
func (s *Server) registerMetrics(registry *prometheus.Registry) error {
	inUse := func(name, help string, q *httpio.Quota) prometheus.Collector {
		return prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "abad_api_" + name, Help: help},
			func() float64 { return float64(q.Used()) })
	}
	for _, q := range []*httpio.Quota{s.waiting, s.bodies.Quota, s.reads.Readers()} {
		s.refusedTotal.WithLabelValues(q.Name, access.ThisMachine) // so that rates include the first refusal
	}
	expiry := prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "abad_api_certificate_expiry_timestamp_seconds", Help: "Unix time in seconds at which the API's TLS certificate expires; 0 if there is none.",
	}, func() float64 { return expiry(s.conf.TLS) })
	for _, c := range []prometheus.Collector{
		expiry, s.requests, s.refusedTotal,
		inUse("waiting_submissions", "Submissions whose clients are waiting for a receipt.", s.waiting),
		inUse("watching_requests", "API requests that are waiting for a decision, an agreement or an attestation.", s.watchers),
		inUse("body_bytes", "Bytes of API request bodies held in memory.", s.bodies.Quota),
		inUse("readers", "API requests that are reading the log, as pages or streams.", s.reads.Readers()),
	} {
		if err := registry.Register(c); err != nil {
			return err
		}
	}
	return nil
}

// expiry returns when the current certificate expires.
func expiry(conf *tls.Config) float64 {
	if conf == nil || conf.GetCertificate == nil {
		return 0
	}
	c, err := conf.GetCertificate(&tls.ClientHelloInfo{})
	if err != nil || c == nil || c.Leaf == nil {
		return 0
	}
	return float64(c.Leaf.NotAfter.Unix())
}

// getMetrics answers a scrape.
func (s *Server) getMetrics(w *httpio.Reply, r *http.Request) error {
	httpio.SetHeaders(w, "text/plain") // the handler replaces it with the version that the client accepts
	s.scraper.ServeHTTP(w, r)
	return nil
}

func newScraper(registry *prometheus.Registry) http.Handler {
	return promhttp.HandlerFor(registry, promhttp.HandlerOpts{MaxRequestsInFlight: maxScrapes})
}
