package clients

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"abad/internal/testing/apitest"
)

// roundTrips counts the connections and requests of a first call and of the next one.
func roundTrips(t *testing.T, c *cluster, d *driver) {
	topic, owner := ownTopic(t), newWriter(t, "")
	known := d.call(c.all(), "submit", object{"value": own(t, "known")}).ok(t)
	c.log(t, known.Block) // so the last node has it
	lookup := map[string]string{"js": "values/*/proof?fresh", "python": "values/*?fresh log/*"}[d.name]
	lacking := map[string]string{"js": "values/*/proof", "python": "values/*"}[d.name]
	for _, test := range []struct {
		op   string
		args object
		want string
	}{
		{"submit", object{"value": own(t, "")}, "values"},
		{"get", object{"id": known.ID, "fresh": true}, lookup},
		{"get", object{"id": absent}, lacking},
		{"log", object{"from": known.position(), "fresh": true, "take": 1}, "log?fresh"},
		{"append", object{"topic": topic, "value": []byte("x"), "signer": owner.private}, "topics"},
		{"last", object{"topic": topic}, "topics/*"},
		{"last", object{"topic": topic, "fresh": true}, "topics/*?fresh"},
	} {
		apitest.Costs(t, test.op, "connect status "+test.want+"; "+test.want, func() string {
			tap := apitest.NewTap(t, c.urls[3], nil)
			var calls []string
			for range 2 {
				d.call(at(tap.URL), test.op, test.args).ok(t)
				calls = append(calls, tap.Take())
			}
			return strings.Join(calls, "; ")
		})
	}

	// A read at the only address needs no new status, however old the last one is.
	tap := apitest.NewTap(t, c.urls[3], nil)
	d.call(at(tap.URL), "last", object{"topic": topic}).ok(t)
	d.call(brief(at(dead(t))), "get", object{"id": absent}).fails(t, "Unavailable") // outlasts a status
	d.call(at(tap.URL), "last", object{"topic": topic}).ok(t)
	if seen, want := tap.Take(), "connect status topics/* topics/*"; seen != want {
		t.Errorf("two reads with a pause take %q, not %q", seen, want)
	}

	// A read that has enough answers leaves the connection of a slower node open.
	apitest.Costs(t, "the slowest node", "open", func() string {
		asked, over, state := make(chan struct{}), make(chan struct{}), make(chan string, 1)
		var arrive sync.Once
		urls := make([]string, len(c.urls))
		for node := range urls {
			urls[node] = apitest.NewTap(t, c.urls[node], func(r *http.Request) {
				switch {
				case !r.URL.Query().Has("fresh"):
				case node > 0:
					<-asked
				default:
					arrive.Do(func() {
						close(asked)
						select {
						case <-over:
							state <- "open"
						case <-r.Context().Done():
							state <- "closed"
						}
					})
				}
			}).URL
		}
		d.call(at(urls...), "get", object{"id": known.ID, "fresh": true}).ok(t)
		d.call(at(c.urls[3]), "status", nil).ok(t) // by its end, the proxy has noticed a closed connection
		close(over)
		return <-state
	})
}
