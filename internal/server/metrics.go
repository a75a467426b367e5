package server

import (
	"crypto/tls"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"abad/internal/base/access"
	"abad/internal/base/pace"
)

// maxScrapes is how many scrapes can run at once: two Prometheus servers and somebody who looks.
// Each one walks over the files of the store.
const maxScrapes = 4

// Labels for requests that reach no handler: those for unknown paths, and those that [Server.admit]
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

// registerMetrics adds the metrics of the API to the registry.
func (s *Server) registerMetrics(registry *prometheus.Registry) error {
	inUse := func(name, help string, q *quota) prometheus.Collector {
		return prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "abad_api_" + name, Help: help},
			func() float64 { return float64(q.Used()) })
	}
	for _, q := range []*quota{s.waiting, s.bodies.quota, s.readers} {
		s.refused.counts.WithLabelValues(q.name, access.ThisMachine) // so that rates include the first refusal
	}
	expiry := prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "abad_api_certificate_expiry_timestamp_seconds", Help: "Unix time in seconds at which the API's TLS certificate expires; 0 if there is none.",
	}, func() float64 { return expiry(s.conf.TLS) })
	for _, c := range []prometheus.Collector{
		expiry, s.requests, s.refused.counts,
		inUse("waiting_submissions", "Submissions whose clients are waiting for a receipt.", s.waiting),
		inUse("watching_requests", "API requests that are waiting for a decision, an agreement or an attestation.", s.watchers),
		inUse("body_bytes", "Bytes of API request bodies held in memory.", s.bodies.quota),
		inUse("readers", "API requests that are reading the log, as pages or streams.", s.readers),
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
func (s *Server) getMetrics(w *reply, r *http.Request) error {
	setHeaders(w, "text/plain") // the handler replaces it with the version that the client accepts
	s.scraper.ServeHTTP(w, r)
	return nil
}

func newScraper(registry *prometheus.Registry) http.Handler {
	return promhttp.HandlerFor(registry, promhttp.HandlerOpts{MaxRequestsInFlight: maxScrapes})
}

// refusalLogPause is the least time between two log lines about refusals with the same reason.
const refusalLogPause = 10 * time.Second

// refusals records refused requests in metrics and in the log.
type refusals struct {
	counts *prometheus.CounterVec
	log    *slog.Logger
	lines  *pace.Throttle[string] // by reason
	cuts   *pace.Throttle[string] // by client and path
}

func newRefusals(log *slog.Logger) refusals {
	return refusals{
		counts: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "abad_api_refused_total",
			Help: "Requests and connections refused by the API. The limit label is the limit that was reached (waiting, watching, bodies, readers, followers, answers, requests, profiles, connections, budget) or the access check that failed (token, origin, host, proxy). The client label is a token, this machine or elsewhere.",
		}, []string{"limit", "client"}),
		log: log, lines: &pace.Throttle[string]{Period: refusalLogPause}, cuts: &pace.Throttle[string]{Period: refusalLogPause},
	}
}

// cutOff logs why an answer ends early. Each client and path has its own lines, so that a backup is not lost among streams.
func (r refusals) cutOff(w *reply, why string, args ...any) {
	client, _ := accountOf(w.client)
	if due, skipped := r.cuts.Allow(client+" "+short(w.path), time.Now()); due {
		r.log.Warn(why, append([]any{"client", client, "request", w.id, "path", short(w.path), "times", skipped + 1}, args...)...)
	}
}

// count counts a refusal. Reasons are a few constants.
func (r refusals) count(reason, client string) {
	client, _ = accountOf(client)
	label := client
	if client != access.ThisMachine && !strings.HasPrefix(client, tokenClient) {
		label = "elsewhere" // there are too many addresses for labels
	}
	r.counts.WithLabelValues(reason, label).Inc()
	if due, skipped := r.lines.Allow(reason, time.Now()); due {
		r.log.Warn("api refused a client", "client", client, "limit", reason, "times", skipped+1)
	}
}
