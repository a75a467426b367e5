package server

import (
	"log/slog"
	"strings"
	"time"

	"abad/internal/base/access"
	"abad/internal/base/pace"
)

// refusalLogPause is the least time between two log lines about refusals with the same reason.
const refusalLogPause = 10 * time.Second

// refusals records refused requests in metrics and in the log.
type refusals struct {
	metric func(reason, client string)
	log    *slog.Logger
	lines  *pace.Throttle[string] // by reason
	cuts   *pace.Throttle[string] // by client and path
}

// newRefusals returns a record that calls metric for each refusal, with labels of which there are few.
func newRefusals(log *slog.Logger, metric func(reason, client string)) refusals {
	return refusals{
		metric: metric, log: log, lines: &pace.Throttle[string]{Period: refusalLogPause}, cuts: &pace.Throttle[string]{Period: refusalLogPause},
	}
}

// logCutOff logs why an answer ends early. Each client and path has its own lines, so that a backup is not lost among streams.
func (e *exchange) logCutOff(why string, args ...any) {
	r := e.senders.refused
	client, _ := accountOf(e.client)
	if due, skipped := r.cuts.Allow(client+" "+short(e.path), time.Now()); due {
		r.log.Warn(why, append([]any{"client", client, "request", e.id, "path", short(e.path), "times", skipped + 1}, args...)...)
	}
}

// count counts a refusal. Reasons are a few constants.
func (r refusals) count(reason, client string) {
	client, _ = accountOf(client)
	label := client
	if client != access.ThisMachine && !strings.HasPrefix(client, tokenClient) {
		label = "elsewhere" // there are too many addresses for labels
	}
	r.metric(reason, label)
	if due, skipped := r.lines.Allow(reason, time.Now()); due {
		r.log.Warn("api refused a client", "client", client, "limit", reason, "times", skipped+1)
	}
}

// countRefusal counts a problem, if it is a refusal that the operator should know of.
func (e *exchange) countRefusal(p *problem) {
	if p.reason != "" {
		e.senders.refused.count(p.reason, e.client)
	}
}
