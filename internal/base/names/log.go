package names

import (
	"context"
	"log/slog"

	"abad/bft"
)

// Logger returns a log that adds peer_name or node_name to each line with the number of a peer or node that has a name.
func (l List) Logger(log *slog.Logger) *slog.Logger {
	if !l.Any() {
		return log
	}
	return slog.New(handler{log.Handler(), l})
}

type handler struct {
	slog.Handler
	names List
}

func (h handler) Handle(ctx context.Context, r slog.Record) error {
	named := slog.NewRecord(r.Time, r.Level, r.Message, r.PC)
	for a := range r.Attrs {
		named.AddAttrs(a)
		if a.Key != "peer" && a.Key != "node" {
			continue
		}
		id, ok := a.Value.Any().(bft.ID)
		if a.Value.Kind() == slog.KindInt64 {
			id, ok = bft.ID(a.Value.Int64()), true
		}
		if name := h.names.Of(id); ok && name != "" {
			named.AddAttrs(slog.String(a.Key+"_name", name))
		}
	}
	return h.Handler.Handle(ctx, named)
}

func (h handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return handler{h.Handler.WithAttrs(attrs), h.names}
}

func (h handler) WithGroup(name string) slog.Handler {
	return handler{h.Handler.WithGroup(name), h.names}
}
