package server_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"abad/api"
	"abad/bft"
	"abad/internal/base/access"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/openapitest"
	"abad/topic"
)

func fullConfig(n *node.Node) server.Config {
	return server.Config{
		Node: server.Of(n), Metrics: prometheus.NewRegistry(), Level: new(slog.LevelVar), Profiles: true,
		Members: func(context.Context) (api.Members, error) {
			id, now := bft.ID(0), time.Now()
			return api.Members{
				Members: []api.Member{{Since: &now}}, Last: 12,
				Changes: []api.Change{{Members: []api.NextMember{{Node: &id, Error: "gone"}}, Wanted: []bft.ID{1}, Error: "too many"}},
			}, nil
		},
		Issuers: access.NewMembers(access.MembersConfig{Stored: func() access.TokenLists { return nil }}),
		Eras:    func() (api.Eras, error) { return api.Eras{Before: []api.Era{{}}, Links: []byte{0}}, nil },
	}
}

// live sends requests to a running node and compares the answers with the description.
type live struct {
	*testing.T
	url       string
	check     *openapitest.Description
	succeeded []string // methods and paths
}

func (l *live) ask(method, path, body string, status int, headers ...string) []byte {
	l.Helper()
	r, err := http.NewRequest(method, l.url+path, strings.NewReader(body))
	if err != nil {
		l.Fatal(err)
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		l.Fatal(err)
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		l.Fatal(err)
	}
	if resp.StatusCode != status {
		l.Fatalf("%s %s: %d, want %d: %s", method, path, resp.StatusCode, status, data)
	}
	if status < 300 {
		asked, _, _ := strings.Cut(method+" "+path, "?")
		l.succeeded = append(l.succeeded, asked)
	}
	if status >= 400 && resp.Header.Get("Content-Type") == "application/json" {
		checkCode(l, status, failure(l, data).Code)
	}
	if err := l.check.CheckResponse(resp, data); err != nil {
		l.Errorf("%s %s: %d is not as described: %v\n%.2000s", method, path, status, err, data)
	}
	return data
}

// The answers of a running node match the description.
func TestDescriptionIsTrue(t *testing.T) {
	n := single(t)
	conf := fullConfig(n)
	conf.Tlog = runTlog(t, n)
	url, _ := apitest.Serve(t, conf)
	spec := readSpec(t)
	l := &live{T: t, url: url, check: openapitest.Read(t, specFile)}

	receipt := decode[api.Receipt](t, l.ask("POST", "/v1/values", "hello", 200))
	l.ask("POST", "/v1/values?wait=false", `{"text":"later"}`, 202, "Content-Type", "application/json")
	sealed := sealedValue(t, n, "bid")
	l.ask("GET", "/v1/log/"+fmt.Sprint(decode[api.Receipt](t, l.ask("POST", "/v1/values", string(sealed.Payload), 200)).Block)+"/check", "", 200)
	l.ask("GET", "/v1/openings?of="+openingName(t, sealed), "", 200)
	l.ask("GET", "/v1/openings?of=12", "", 400)
	l.ask("POST", "/v1/values?wait=maybe", "hello", 400)
	l.ask("POST", "/v1/values", "hello", 400, "Idempotency-Key", strings.Repeat("x", 129))
	l.ask("POST", "/v1/values", "other", 409, "Idempotency-Key", receipt.ID.String())
	l.ask("POST", "/v1/values", "", 422)
	l.ask("POST", "/v1/values", strings.Repeat("x", 1<<20+1), 413)
	l.ask("POST", "/v1/values", "x", 415, "Content-Encoding", "br")
	l.ask("POST", "/v1/values", "x", 403, "Origin", "https://evil.example")
	if err := n.WaitCertificate(t.Context(), receipt.Block); err != nil {
		t.Fatal(err)
	}
	proof := decode[api.Proof](t, l.ask("GET", "/v1/values/"+receipt.ID.String()+"/proof", "", 200))
	l.ask("GET", "/v1/values/"+strings.Repeat("0", 32)+"/proof", "", 404)
	l.ask("GET", "/v1/values/"+receipt.ID.String(), "", 200)
	l.ask("GET", "/v1/values/"+strings.Repeat("0", 32), "", 404)
	l.ask("GET", "/v1/blocks/1", "", 200)
	l.ask("GET", "/v1/blocks/1000", "", 404)
	l.ask("GET", "/v1/blocks?from=1&wait=30s", "", 200)
	l.ask("GET", "/v1/blocks?from=0", "", 400)
	l.ask("GET", "/v1/blocks/1/certificate", "", 200)
	l.ask("GET", "/v1/log?from=1&limit=10", "", 200)
	l.ask("GET", "/v1/log?from=x", "", 400)
	l.ask("GET", "/v1/log/"+(api.Position{Block: proof.Block, Index: proof.Index}).String()+"/check", "", 200)
	l.ask("GET", fmt.Sprintf("/v1/log/%d.%d", proof.Block, proof.Index), "", 200)
	l.ask("GET", fmt.Sprintf("/v1/log/%d.%d/proof", proof.Block, proof.Index), "", 200)
	l.ask("POST", "/v1/decisions/attack?wait=30s", `{"vote":true}`, 200)
	l.ask("POST", "/v1/decisions/attack", `{"vote":false}`, 409)
	l.ask("GET", "/v1/decisions/attack", "", 200)
	l.ask("GET", "/v1/decisions/defence", "", 404)
	l.ask("GET", "/v1/decisions", "", 200)
	l.ask("DELETE", "/v1/decisions/attack", "", 204)
	l.ask("DELETE", "/v1/decisions/attack", "", 410)
	l.ask("GET", "/v1/decisions/attack?wait=30s", "", 410)
	l.ask("POST", "/v1/decisions/attack", `{"vote":true}`, 410)
	l.ask("POST", "/v1/agreements/when?wait=30s", "dawn", 200)
	l.ask("GET", "/v1/agreements/when", "", 200)
	l.ask("GET", "/v1/log?records=true", "", 200)
	l.ask("GET", "/v1/agreements/where", "", 404)
	l.ask("POST", "/v1/attestations/sum?wait=30s", "42", 200)
	l.ask("POST", "/v1/attestations/sum", "43", 409)
	l.ask("GET", "/v1/attestations/sum", "", 200)
	l.ask("GET", "/v1/attestations/product", "", 404)
	claim := func(text string) *topic.Signed {
		return signEntry(t, n, topic.Entry{Topic: "audit", Value: []byte(text), IfCount: new(uint64)})
	}
	l.ask("POST", "/v1/topics/audit", string(claim("first").Encode()), 200)
	l.ask("POST", "/v1/topics/audit", string(claim("second").Encode()), 409)
	l.ask("POST", "/v1/topics/audit", "unsigned", 422)
	l.ask("POST", "/v1/topics", `{"entries":["`+base64.StdEncoding.EncodeToString(claim("third").Encode())+`"]}`, 200)
	l.ask("GET", "/v1/topics/audit?proof=true", "", 200)
	l.ask("GET", "/v1/topics", "", 200)
	l.ask("GET", "/v1/topic-receipts?from=1.0&limit=2", "", 200)
	l.ask("GET", "/v1/topic-records?from=1", "", 200)
	l.ask("GET", "/v1/topic-values?places=0,1", "", 200)
	l.ask("GET", "/v1/beacon/latest", "", 200)
	l.ask("GET", "/v1/beacons?from=1&to=1&wait=30s", "", 200)
	l.ask("GET", "/v1/beacons?from=2&to=1", "", 400)
	hint := decode[api.Error](t, l.ask("GET", "/"+strings.Repeat("0", 64)+"/info", "", 404)).Hint
	chain := decode[api.Chain](t, l.ask("GET", hint[strings.Index(hint, "/"):], "", 200))
	l.ask("GET", "/"+chain.Hash+"/public/latest", "", 200)
	l.ask("GET", "/chains", "", 200)
	l.ask("GET", "/health", "", 200)
	for _, path := range []string{"/v1/status", "/v1/members", "/v1/eras", "/v1/stats", "/v1/epochs", "/v1/epochs/1", "/v1/activity", "/v1/links", "/v1/openapi.json", "/healthz", "/readyz"} {
		l.ask("GET", path, "", 200)
	}
	l.ask("GET", "/v1/backup", "", 200)
	l.ask("POST", "/v1/session", "", 204)
	l.ask("DELETE", "/v1/session", "", 204)
	l.ask("GET", "/metrics", "", 200)
	l.ask("PUT", "/v1/log/level", `{"level":"debug"}`, 200, "Content-Type", "application/json")
	l.ask("PUT", "/v1/log/level", `{"level":"loud"}`, 400, "Content-Type", "application/json")
	l.ask("GET", "/v1/log/level", "", 200)
	l.ask("GET", "/v1/token-lists", "", 200)
	l.ask("POST", "/v1/token-lists", `{"lists":[]}`, 204, "Content-Type", "application/json")
	l.ask("POST", "/v1/token-lists", `{"lists":["AAAA"]}`, 400, "Content-Type", "application/json")
	l.ask("POST", "/v1/token-lists", strings.Repeat(" ", 2*access.MaxTokenList+1), 413, "Content-Type", "application/json")
	l.ask("GET", "/debug/pprof/", "", 200)
	l.ask("GET", "/debug/pprof/goroutine?debug=1", "", 200)
	l.ask("GET", "/debug/pprof/nothing", "", 404)
	l.ask("GET", "/debug/pprof/profile?seconds=61", "", 400)
	l.ask("POST", "/v1/values/stream", string(api.AppendValue(nil, receipt.ID, []byte("hello"))), 200, "Content-Type", api.StreamType)
	l.ask("POST", "/v1/bulk", `{"id":"`+receipt.ID.String()+`","text":"hello"}`+"\nwrong\n", 200)
	l.ask("POST", "/v1/bulk", "\n", 422)
	l.ask("GET", "/v1/values/"+receipt.ID.String()+"/tlog-proof", "", 200)
	l.ask("GET", "/tlog/policy", "", 200)
	l.ask("POST", "/tlog/add-checkpoint", "old 0\n\n"+string(l.ask("GET", "/tlog/checkpoint", "", 200)), 409)
	l.ask("POST", "/tlog/add-checkpoint", "new", 400)
	// A stream never ends, a tile has slashes in its parameter, and a cosignature needs a log that rests. They have their own tests.
	l.all(spec, "GET /v1/log/stream", "GET /v1/topic-stream/{name}", "GET /tlog/tile/{path}", "POST /tlog/add-checkpoint")
}

// all reports operations that never succeeded.
func (l *live) all(spec object, but ...string) {
	for path, item := range spec["paths"].(object) {
		for method := range item.(object) {
			name := strings.ToUpper(method) + " " + path
			if !slices.ContainsFunc(l.succeeded, func(asked string) bool { return matches(name, asked) }) && !slices.Contains(but, name) {
				l.Errorf("%s is described, and no answer of a running node was held against that: ask for it in this test", name)
			}
		}
	}
}

// matches reports whether a request fits the template of a path.
func matches(template, asked string) bool {
	want, got := strings.Split(template, "/"), strings.Split(asked, "/")
	return slices.EqualFunc(want, got, func(w, g string) bool { return w == g || strings.HasPrefix(w, "{") })
}
