package server_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"abad/internal/node/attester"

	"abad/api"
	"abad/client"
	"abad/coin"
	"abad/internal/base/access"
	"abad/internal/node"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/proof"
	"abad/store"
)

// doubtful is a node whose peers say something else, or nothing.
type doubtful struct {
	server.Node
	errors map[string]error
}

func (d *doubtful) Attest(topic string, _ []byte) error { return d.errors[topic] }

func (d *doubtful) Attestation(_ context.Context, topic string) (attester.Attestation, error) {
	return attester.Attestation{Topic: topic, Said: []byte("v"), Others: []attest.Said{{Node: 2, Statement: attest.Statement{Value: []byte("w")}}}}, d.errors[topic]
}

func (d *doubtful) WaitAttestation(ctx context.Context, topic string) (attester.Attestation, error) {
	<-ctx.Done()
	if topic == "silent" {
		return attester.Attestation{Topic: topic}, context.Cause(ctx)
	}
	return attester.Attestation{Topic: topic, Said: []byte("v")}, context.Cause(ctx)
}

func TestStatementRefusals(t *testing.T) {
	d := &doubtful{errors: map[string]error{
		"other": attest.ErrSaid, "unknown": attest.ErrUnknown, "stopping": node.ErrStopped, "closed": fmt.Errorf("topic: %w", store.ErrClosed), "empty": attest.ErrValue, "a\x00b": decision.ErrName,
	}}
	s := serve(t, func(c *server.Config) { d.Node, c.Node = c.Node, d })
	s.want(s.call("POST", "/v1/attestations/a/b", "v"), 200, `"others":[{"node":2,"value":"dw=="}]`)
	s.want(s.call("POST", "/v1/attestations/fine?wait=1ms", "v"), 200, `"said":"dg=="`)
	s.want(s.call("POST", "/v1/attestations/fine", `{"text": "v"}`, "Content-Type", "application/json"), 200, "")
	s.want(s.call("POST", "/v1/attestations/fine", `{"text": "v", "id": "000102030405060708090a0b0c0d0e0f"}`, "Content-Type", "application/json"), 400, `no "id"`)
	s.want(s.call("POST", "/v1/attestations/fine", strings.Repeat("v", attest.MaxValue)), 200, "")
	s.want(s.call("POST", "/v1/attestations/fine", strings.Repeat("v", attest.MaxValue+1)), 413, "attest the hash")
	s.want(s.call("POST", "/v1/attestations/fine?wait=x", "v"), 400, "duration")
	s.want(s.call("GET", "/v1/attestations/a%00b", ""), 400, "invalid topic name")
	s.want(s.call("POST", "/v1/attestations/other", "v"), 409, "has attested another value")
	s.want(s.call("POST", "/v1/attestations/stopping", "v"), 503, "stopping")
	s.want(s.call("POST", "/v1/attestations/closed", "v"), 503, "stopping")
	s.want(s.call("POST", "/v1/attestations/empty", ""), 422, "empty")
	s.want(s.call("GET", "/v1/attestations/unknown", ""), 404, "opens it")
	s.want(s.call("GET", "/v1/attestations/silent?wait=1ms", ""), 404, "opens it")
}

func TestAttestationOnARealNode(t *testing.T) {
	n := single(t)
	address, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	c, err := client.New(client.Config{URL: address})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	key, err := coin.ParsePublicKey(n.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	for _, topic := range []string{"plain", "..", "a/b", "/", "ä?"} {
		if _, err := c.Attest(t.Context(), topic, []byte("value of "+topic)); err != nil {
			t.Errorf("%q: %v", topic, err)
		}
		a, err := c.WaitAttestation(t.Context(), topic)
		if err != nil || string(a.Value) != "value of "+topic || proof.CheckAttestation(key, a) != nil {
			t.Errorf("%q: %+v, %v", topic, a, err)
		}
		if _, err := c.Attest(t.Context(), topic, []byte("x")); refusal(err) != 409 {
			t.Errorf("%q: another value: %v", topic, err)
		}
	}
	if _, err := c.Attestation(t.Context(), "nobody's"); refusal(err) != 404 {
		t.Errorf("an unknown topic: %v", err)
	}
}

// A node that has said nothing on a topic answers with what the others attest.
func TestAttestationBesideASilentNode(t *testing.T) {
	cluster := apitest.StartCluster(t, 4, nil)
	for _, n := range cluster.Nodes[:2] {
		if err := n.Attester.Attest("release", []byte("v")); err != nil {
			t.Fatal(err)
		}
	}
	c, err := client.New(client.Config{URL: cluster.URLs[3]})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for _, ask := range []func(context.Context, string) (api.Attestation, error){c.WaitAttestation, c.Attestation} {
		a, err := ask(t.Context(), "release")
		if err != nil || a.State != "attested" || string(a.Value) != "v" || a.Said != nil {
			t.Errorf("%+v, %v", a, err)
		}
	}
}

// A token of an application attests what begins with its own name, and nothing else.
func TestApplicationsAttestTheirOwn(t *testing.T) {
	tokens, policy := holders()
	d := &doubtful{}
	s := serve(t, func(c *server.Config) { d.Node, c.Node, c.Policy = c.Node, d, policy })
	say := func(topic string, role access.Role) *httptest.ResponseRecorder {
		return s.call("POST", "/v1/attestations/"+topic, "v", "Authorization", "Bearer "+tokens[role])
	}
	s.want(say("apper/state", access.App), 200, "")
	s.want(say("appers", access.App), 403, `only topics that begin with "apper/"`)
	s.want(say("release", access.Operate), 200, "")
	s.want(say("submiter/state", access.Submit), 403, "this request requires app")
}
