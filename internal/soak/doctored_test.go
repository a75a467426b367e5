package soak

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/client"
)

// The checker accepts a good history, and names the promise that each doctored one breaks.
func TestDoctoredHistories(t *testing.T) {
	at := func(block uint64, v *value) client.Entry { return client.Entry{Block: block, Value: v.text} }
	receipt := func(h *history, v *value, block uint64) {
		h.submitted(h.begin("node 0", "node 0"), v, client.Receipt{Block: block}, nil)
	}
	gone := &client.Error{Status: http.StatusGone}
	type log = []client.Entry
	// Each case follows a receipt for a in block 2, and returns the rest of the final log. b was submitted before that receipt.
	for name, c := range map[string]struct {
		broken string
		goOn   func(h *history, a, b *value) log
	}{
		"values that overlap come in any order": {"", func(h *history, _, b *value) log { receipt(h, b, 1); return log{at(1, b)} }},
		"another node is behind":                {"", func(h *history, _, _ *value) log { h.height(h.begin("node 1", "node 1"), 0, false); return nil }},
		"an unsettled value is in the log": {"", func(h *history, _, b *value) log {
			h.submitted(request{}, b, client.Receipt{}, &client.Unsettled{Err: gone})
			return log{at(3, b)}
		}},
		"a value twice":              {"exactly once", func(_ *history, a, _ *value) log { return log{at(3, a)} }},
		"a second receipt elsewhere": {"exactly once", func(h *history, a, _ *value) log { receipt(h, a, 3); return nil }},
		"410 for a value in the log": {"exactly once", func(h *history, a, _ *value) log { h.submitted(request{}, a, client.Receipt{}, gone); return nil }},
		"a refused value in the log": {"exactly once", func(h *history, _, b *value) log {
			h.submitted(request{}, b, client.Receipt{}, errors.New("no"))
			return log{at(3, b)}
		}},
		"two values at one position": {"agreement", func(h *history, _, b *value) log { h.entry("node 1", at(2, b)); return nil }},
		"a page with a gap": {"agreement", func(h *history, _, _ *value) log {
			h.page(request{}, client.Position{Block: 1}, client.Page{Next: client.Position{Block: 3}, Height: 2}, false)
			return nil
		}},
		"a receipt for nothing":   {"durability", func(h *history, _, b *value) log { receipt(h, b, 3); return nil }},
		"a node goes back":        {"durability", func(h *history, _, _ *value) log { h.height(h.begin("node 0", "node 0"), 1, false); return nil }},
		"a stale fresh read":      {"fresh reads", func(h *history, _, _ *value) log { h.height(h.begin("node 1", "node 1"), 1, true); return nil }},
		"a later value overtakes": {"order", func(h *history, _, _ *value) log { v := h.newValue(nil); receipt(h, v, 1); return log{at(1, v)} }},
		"a height from the future": {"order", func(h *history, _, _ *value) log {
			h.height(request{}, 9, true)
			receipt(h, h.newValue(nil), 3)
			return nil
		}},
		"a changed byte":          {"integrity", func(_ *history, _, b *value) log { return log{{Block: 3, Value: append(b.text, '!')}} }},
		"an opening that is lost": {"integrity", func(*history, *value, *value) log { return log{{Block: 3, Sealed: api.SealedLost}} }},
		"an open text that is shut": {"sealed values", func(h *history, _, _ *value) log {
			h.entry("node 1", client.Entry{Block: 2, Sealed: api.SealedExpired})
			return nil
		}},
	} {
		h := newHistory()
		a, b := h.newValue(nil), h.newValue(nil)
		receipt(h, a, 2)
		final := append(c.goOn(h, a, b), at(2, a))
		for _, e := range final {
			h.entry("node 3", e)
		}
		h.conclude(final)
		found := slices.ContainsFunc(h.violations, func(v string) bool { return strings.HasPrefix(v, c.broken+":") })
		if c.broken == "" && len(h.violations) > 0 || c.broken != "" && !found {
			t.Errorf("%s: %q, want %q", name, h.violations, c.broken)
		}
	}
}
