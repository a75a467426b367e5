package server_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"abad/bft"
	"abad/client"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// stuck returns the errors in its map, and otherwise never reaches an agreement.
type stuck struct {
	lonely
	errors map[string]error
}

func (s *stuck) Propose(_ context.Context, name string, _ []byte) (agree.Agreement, error) {
	return agree.Agreement{Name: name, Proposals: []agree.Entry{{Node: 2, Value: []byte("v")}}}, s.errors[name]
}

func (s *stuck) Agreement(name string) (agree.Agreement, error) {
	if err := s.errors[name]; err != nil {
		return agree.Agreement{}, err
	}
	return agree.Agreement{Name: name}, nil
}

func (s *stuck) WaitAgreement(ctx context.Context, name string) (agree.Agreement, error) {
	<-ctx.Done()
	return agree.Agreement{}, context.Cause(ctx)
}

func TestProposalRefusals(t *testing.T) {
	a := &stuck{errors: map[string]error{
		"other": agree.ErrProposed, "late": agree.ErrAgreed, "flood": agree.ErrTooMany, "unknown": agree.ErrUnknown,
		"lost": fmt.Errorf("agreements: %w", logstore.ErrPruned), "stopping": node.ErrStopped, "empty": agree.ErrValue,
	}}
	s := serve(t, func(c *server.Config) { a.Node, c.Node = c.Node, a })
	s.want(s.call("POST", "/v1/agreements/fine", "v"), 200, "")
	s.want(s.call("POST", "/v1/agreements/fine?wait=1ms", "v"), 200, "")
	s.want(s.call("POST", "/v1/agreements/fine", `{"text": "v"}`, "Content-Type", "application/json"), 200, "")
	s.want(s.call("POST", "/v1/agreements/fine", `{"text": "v", "id": "000102030405060708090a0b0c0d0e0f"}`, "Content-Type", "application/json"), 400, `no "id"`)
	s.want(s.call("POST", "/v1/agreements/fine", strings.Repeat("v", agree.MaxValue)), 200, "")
	s.want(s.call("POST", "/v1/agreements/fine", strings.Repeat("v", agree.MaxValue+1)), 413, "propose its hash")
	s.want(s.call("POST", "/v1/agreements/"+strings.Repeat("x", decision.MaxName+1), "v"), 400, "invalid agreement name")
	s.want(s.call("GET", "/v1/agreements/a%00b", ""), 400, "invalid agreement name")
	s.want(s.call("GET", "/v1/agreements/", ""), 400, "invalid agreement name")
	s.want(s.call("POST", "/v1/agreements/other", "v"), 409, "has proposed another value")
	s.want(s.call("POST", "/v1/agreements/late", "v"), 409, "is already reached")
	s.want(s.call("POST", "/v1/agreements/flood", "v"), 429, "too many agreements are open")
	s.want(s.call("POST", "/v1/agreements/lost", "v"), 503, "ask another node")
	s.want(s.call("POST", "/v1/agreements/stopping", "v"), 503, "stopping")
	s.want(s.call("POST", "/v1/agreements/empty", ""), 422, "empty")
	s.want(s.call("GET", "/v1/agreements/unknown", ""), 404, "a proposal opens it")
	s.want(s.call("GET", "/v1/agreements/unknown?wait=1ms", ""), 404, "a proposal opens it")
	s.want(s.call("GET", "/v1/agreements/fine?wait=1ms", ""), 200, "")
	s.want(s.call("GET", "/v1/agreements/fine?wait=x", ""), 400, "duration")
}

func TestAgreementOnARealNode(t *testing.T) {
	n := single(t)
	address, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	c, err := client.New(client.Config{URL: address})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for _, name := range []string{"plain", "..", "a/b", "/", "ä?"} {
		a, err := c.Propose(t.Context(), name, []byte("value of "+name))
		if err != nil || a.State != "agreed" || string(a.Value) != "value of "+name || len(a.For) != 1 || a.For[0] != bft.ID(0) || a.At.Block == 0 {
			t.Errorf("%q: %+v, %v", name, a, err)
		}
		again, err := c.WaitAgreement(t.Context(), name)
		if err != nil || string(again.Value) != string(a.Value) {
			t.Errorf("%q: %+v, %v", name, again, err)
		}
		if _, err := c.Propose(t.Context(), name, []byte("x")); refusal(err) != 409 {
			t.Errorf("%q: a late proposal: %v", name, err)
		}
	}
	if _, err := c.Agreement(t.Context(), "nobody's"); refusal(err) != 404 {
		t.Errorf("an unknown name: %v", err)
	}
}
