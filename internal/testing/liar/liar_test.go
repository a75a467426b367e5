package liar

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
)

// honest answers as a host does, and counts the commands that it has carried out.
func honest(carried *atomic.Int64) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		switch {
		case r.Method == http.MethodPost:
			carried.Add(1)
			io.WriteString(w, `{"block":7,"index":2,"result":{"sum":9}}`)
		case follows(r):
			io.WriteString(w, "id: 7\nda")
			io.WriteString(w, "ta: [9,true]\n\n")
		default:
			io.WriteString(w, `{"block":7,"cluster":"c0"}`)
		}
	})
}

func TestWays(t *testing.T) {
	for _, c := range []struct {
		way           Way
		request, want string
		carried       int64
	}{
		{MadeUp, "POST /commands", `200 OK {"block":1,"index":0,"result":1000000}`, 0},
		{FarNext, "POST /commands", `409 Conflict {"error":"this number was used before","next":`, 0},
		{Refused, "POST /shop/commands", `422 Unprocessable Entity {"block":7,`, 1},
		{Renumber, "POST /commands", `409 Conflict`, 1},
		{Forbidden, "POST /commands", `403 Forbidden`, 1},
		{Unavailable, "POST /commands", `503 Service Unavailable`, 1},
		{HangUp, "POST /commands", `nothing`, 1},
		{WrongResult, "POST /commands", `200 OK {"block":7,"index":2,"result":{"sum":10}}`, 1},
		{WrongBlock, "POST /commands", `200 OK {"block":1125899906842631,"index":2,"result":{"sum":9}}`, 1},
		{Endless, "POST /commands", `200 OK {"block":1,"index":0,"result":"and so on, and so on`, 0},
		{Cluster, "GET /status", `200 OK {"block":7,"cluster":"abab`, 0},
		{Cluster, "POST /commands", `200 OK {"block":7,"index":2,"result":{"sum":9}}`, 1},
		{WrongAnswer, "GET /ask/status", `200 OK {"block":8,"cluster":"c0"}`, 0},
		{WrongAnswer, "FOLLOW /ask/total", "200 OK id: 1125899906842631\ndata: [10,false]\n\n", 0},
		{WrongAnswer, "GET /status", `200 OK {"block":7,"cluster":"c0"}`, 0},
		{WrongProof, "GET /node/attestations/a", `200 OK {"block":7,"certificate":"abab`, 0},
	} {
		var carried atomic.Int64
		behind := httptest.NewServer(honest(&carried))
		address, _ := url.Parse(behind.URL)
		server := httptest.NewServer(New(Proxy(address), 1, c.way))
		method, path, _ := strings.Cut(c.request, " ")
		req, _ := http.NewRequest(strings.Replace(method, "FOLLOW", "GET", 1), server.URL+path, nil)
		if method == "FOLLOW" {
			req.Header.Set("Accept", "text/event-stream")
		}
		got := "nothing"
		if resp, err := server.Client().Do(req); err == nil {
			body, _ := io.ReadAll(io.LimitReader(resp.Body, 200))
			resp.Body.Close()
			got = resp.Status + " " + string(body)
		}
		server.Close()
		behind.Close()
		if !strings.HasPrefix(got, c.want) || carried.Load() != c.carried {
			t.Errorf("%s, %s: %s, and %d carried out", c.way, c.request, got, carried.Load())
		}
	}
}

func TestSilentUntilTheUserGivesUp(t *testing.T) {
	ctx, giveUp := context.WithCancel(t.Context())
	host := New(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { giveUp() }), 1, Silent)
	defer func() {
		if cause := recover(); cause != http.ErrAbortHandler || host.Told() != 1 {
			t.Errorf("%v, after %d lies", cause, host.Told())
		}
	}()
	host.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodPost, "/commands", nil))
}

// A silent liar ends when its user has gone, also if the host behind it has not read the command.
func TestSilenceEnds(t *testing.T) {
	ctx, leave := context.WithCancel(t.Context())
	server := httptest.NewServer(New(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { leave() }), 1, Silent))
	defer server.Close() // waits for the liar, until the test's time is over
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, server.URL+"/commands", strings.NewReader("x"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := server.Client().Do(req); !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
}
