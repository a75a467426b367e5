package server_test

import (
	"context"
	"net/http"
	"testing"

	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/server/submit"
)

// asked is a node that notes for whom it looks an id up.
type asked struct {
	server.Node
	client *string
}

func (a asked) Find(ctx context.Context, id batch.ValueID) (mempool.Receipt, error) {
	*a.client = logstore.ClientOf(ctx)
	return a.Node.Find(ctx, id)
}

func (a asked) Recall(ctx context.Context, own bool, vs ...batch.Value) (int, submit.Ticket, error) {
	*a.client = logstore.ClientOf(ctx)
	return a.Node.Recall(ctx, own, vs...)
}

func TestLookupsNameTheirClients(t *testing.T) {
	var client string
	s := serve(t, func(c *server.Config) { c.Node = asked{c.Node, &client} })
	for method, path := range map[string]string{http.MethodGet: "/v1/values/order-17", http.MethodPost: "/v1/values"} {
		names := map[string]bool{}
		for _, from := range []string{"192.0.2.1:1000", "192.0.2.1:1001", "192.0.2.2:1000"} {
			r := request(method, path, "pay")
			r.RemoteAddr, client = from, ""
			s.do(r)
			names[client] = true
		}
		if len(names) != 2 || names[""] {
			t.Errorf("%s %s: two addresses are the clients %v", method, path, names)
		}
	}
}
