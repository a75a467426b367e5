package server

import (
	"log/slog"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"abad/internal/access"
	"abad/internal/pace"
)

// refusalLogPause is the least time between two log lines about refusals with the same reason.
const refusalLogPause = 10 * time.Second

// refusals records refused requests in metrics and in the log.
type refusals struct {
	counts *prometheus.CounterVec
	log    *slog.Logger
	lines  *pace.Throttle[string] // by reason
}

func newRefusals(log *slog.Logger) refusals {
	return refusals{
		counts: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "abad_api_refused_total",
			Help: "What the API itself refused, by reason (waiting, watching, bodies, readers, requests, profiles, connections: a limit; token, origin, host, proxy: who asked) and client (a token, this machine or elsewhere).",
		}, []string{"limit", "client"}),
		log: log, lines: &pace.Throttle[string]{Period: refusalLogPause},
	}
}

// count counts a refusal. Reasons are a few constants.
func (r refusals) count(reason, client string) {
	label := client
	if client != access.ThisMachine && !strings.HasPrefix(client, tokenClient) {
		label = "elsewhere" // there are too many addresses for labels
	}
	r.counts.WithLabelValues(reason, label).Inc()
	if due, skipped := r.lines.Allow(reason, time.Now()); due {
		r.log.Warn("api refuses a client", "client", client, "limit", reason, "times", skipped+1)
	}
}
