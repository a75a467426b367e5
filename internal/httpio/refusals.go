package httpio

import (
	"log/slog"
	"strings"
	"time"

	"abad/internal/base/access"
	"abad/internal/base/pace"
)

// refusalLogPause is the least time between two log lines about refusals with the same reason.
const refusalLogPause = 10 * time.Second

// Refusals records refused requests in metrics and in the log.
type Refusals struct {
	metric func(reason, client string)
	log    *slog.Logger
	lines  *pace.Throttle[string] // by reason
	cuts   *pace.Throttle[string] // by client and path
}

// NewRefusals returns a record that calls metric for each refusal, with labels of which there are few.
func NewRefusals(log *slog.Logger, metric func(reason, client string)) Refusals {
	return Refusals{
		metric: metric, log: log, lines: &pace.Throttle[string]{Period: refusalLogPause}, cuts: &pace.Throttle[string]{Period: refusalLogPause},
	}
}

// LogCutOff logs why an answer ends early. Each client and path has its own lines, so that a backup is not lost among streams.
func (e *Exchange) LogCutOff(why string, args ...any) {
	r := e.senders.refused
	client, _ := AccountOf(e.Client)
	if due, skipped := r.cuts.Allow(client+" "+Short(e.path), time.Now()); due {
		r.log.Warn(why, append([]any{"client", client, "request", e.ID, "path", Short(e.path), "times", skipped + 1}, args...)...)
	}
}

// Count counts a refusal. Reasons are a few constants.
func (r Refusals) Count(reason, client string) {
	client, _ = AccountOf(client)
	label := client
	if client != access.ThisMachine && !strings.HasPrefix(client, TokenClient) {
		label = "elsewhere" // there are too many addresses for labels
	}
	r.metric(reason, label)
	if due, skipped := r.lines.Allow(reason, time.Now()); due {
		r.log.Warn("api refused a client", "client", client, "limit", reason, "times", skipped+1)
	}
}

// CountRefusal counts a problem, if it is a refusal that the operator should know of.
func (e *Exchange) CountRefusal(p *Problem) {
	if p.reason != "" {
		e.senders.refused.Count(p.reason, e.Client)
	}
}
