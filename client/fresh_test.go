package client_test

import (
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// freshOf returns a client with fresh reads of nodes that have no sockets.
func freshOf(t *testing.T, nodes ...http.HandlerFunc) *client.Client {
	return clientOf(t, client.Config{Fresh: true}, nodes...)
}

func clientOf(t *testing.T, conf client.Config, nodes ...http.HandlerFunc) *client.Client {
	conf.URL = "node0"
	for i := range nodes[1:] {
		conf.Others = append(conf.Others, fmt.Sprint("node", i+1))
	}
	c := connect(t, conf)
	c.SetTransport(&direct{handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		node := r.URL.Host[len("node")] - '0'
		r = r.Clone(r.Context())
		r.Host = "localhost"
		nodes[node](w, r)
	})})
	return c
}

func logOf(t *testing.T, values ...string) *apitest.Log {
	log := apitest.New()
	for i, v := range values {
		if _, err := log.Enqueue(time.Now(), batch.Value{ID: batch.ValueID{15: byte(i + 1)}, Payload: []byte(v)}); err != nil {
			t.Fatal(err)
		}
	}
	return log
}

// serving answers from a log after a delay.
func serving(t *testing.T, log *apitest.Log, delay time.Duration) http.HandlerFunc {
	s, err := server.New(server.Config{Node: log})
	if err != nil {
		t.Fatal(err)
	}
	return func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(delay)
		s.ServeHTTP(w, r)
	}
}

// upToDate is a correct node that is behind, unless a read is fresh.
func upToDate(t *testing.T, log *apitest.Log) http.HandlerFunc {
	now, before := serving(t, log, 10*time.Millisecond), serving(t, logOf(t), 10*time.Millisecond)
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Get("fresh") == "true" {
			now(w, r)
		} else {
			before(w, r)
		}
	}
}

func replying(status int, document any) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		json.NewEncoder(w).Encode(document)
	}
}

func silent(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

func textOf(t *testing.T, c *client.Client) (text string, err error) {
	for e, err := range c.Log(t.Context(), client.Position{}) {
		if err != nil {
			return text, err
		}
		text += string(e.Value)
	}
	return text, nil
}

// The first node lies, and is the fastest.
func TestFreshReadsBesideALiar(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := logOf(t, "a", "b", "c")
		for name, liar := range map[string]http.HandlerFunc{
			"hides the end":                   serving(t, logOf(t, "a"), 0),
			"invents":                         serving(t, logOf(t, "a", "x", "y", "z", "z"), 0),
			"boasts":                          replying(200, api.Status{Nodes: 4, Height: math.MaxUint64}),
			"denies":                          replying(404, api.Error{Error: "no", Code: api.CodeUncertified}),
			"refuses":                         replying(400, api.Error{Error: "no", Code: api.CodeUnknownParameter}),
			"is recovering and does not vote": silent,
		} {
			c := freshOf(t, liar, upToDate(t, log), upToDate(t, log), upToDate(t, log))
			if height, err := c.Fresh(t.Context()); err != nil || height != 3 {
				t.Errorf("a node %s: height %d, %v", name, height, err)
			}
			if text, err := textOf(t, c); err != nil || text != "abc" {
				t.Errorf("a node %s: the log is %q, %v", name, text, err)
			}
			want, _ := log.Block(3)
			if b, err := c.Block(t.Context(), 3); err != nil || b.Hash != want.Hash() {
				t.Errorf("a node %s: block %+v, %v", name, b, err)
			}
			if _, err := c.Header(t.Context(), 4); codeOf(err) != api.CodeNotFound {
				t.Errorf("a node %s: a block that does not exist: %v", name, err)
			}
			if p, err := c.Page(t.Context(), client.Position{Block: 9}, 0); err != nil || !p.End() || len(p.Values) > 0 {
				t.Errorf("a node %s: beyond the end: %+v, %v", name, p, err)
			}
			c.Close()
		}
		time.Sleep(time.Second) // for requests that the clients have given up
	})
}

// A liar that denies a block after a correct node does not choose the reason.
func TestFreshDenialsMustAgree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := logOf(t)
		liar := func(w http.ResponseWriter, r *http.Request) {
			time.Sleep(time.Millisecond)
			replying(404, api.Error{Error: "no", Code: api.CodeUncertified})(w, r)
		}
		c := freshOf(t, serving(t, log, 0), liar, upToDate(t, log), upToDate(t, log))
		if _, err := c.Block(t.Context(), 1); codeOf(err) != api.CodeNotFound {
			t.Error(err)
		}
		time.Sleep(time.Second)
	})
}

// No two answers have the same end.
func TestFreshReadOfABusyLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := logOf(t, "a", "b", "c")
		node := serving(t, log, 0)
		after := func(delay time.Duration) http.HandlerFunc {
			return func(w http.ResponseWriter, r *http.Request) {
				time.Sleep(delay)
				_, _ = log.Enqueue(time.Now(), batch.Value{ID: log.NewID(), Payload: []byte("z")})
				node(w, r)
			}
		}
		c := freshOf(t, after(time.Millisecond), after(2*time.Millisecond))
		if text, err := textOf(t, c); err != nil || strings.TrimRight(text, "z") != "abc" {
			t.Errorf("the log is %q, %v", text, err)
		}
		time.Sleep(time.Second)
	})
}

func TestFreshReadsFailRatherThanBeStale(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := logOf(t, "a", "b")
		good, stale := upToDate(t, log), serving(t, logOf(t, "a"), 0)
		released := func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("fresh") {
				replying(400, api.Error{Error: `there is no parameter "fresh" here`})(w, r)
			} else {
				stale(w, r)
			}
		}
		cutOff, ofTen := replying(503, api.Error{Error: "no", Code: api.CodeNotFresh}), replying(200, api.Status{Nodes: 10})
		for name, c := range map[string]struct {
			nodes []http.HandlerFunc
			want  api.Code
		}{
			"an old release":       {[]http.HandlerFunc{released}, api.CodeUnknownParameter},
			"mostly old releases":  {[]http.HandlerFunc{good, released, released, released}, api.CodeUnknownParameter},
			"only a liar answers":  {[]http.HandlerFunc{stale, cutOff, cutOff, cutOff}, api.CodeNotFresh},
			"two nodes differ":     {[]http.HandlerFunc{stale, good}, api.CodeNotFresh},
			"two nodes out of ten": {[]http.HandlerFunc{ofTen, ofTen}, api.CodeNotFresh},
		} {
			nodes := freshOf(t, c.nodes...)
			_, ofHeight := nodes.Fresh(t.Context())
			_, ofLog := textOf(t, nodes)
			_, ofHeader := nodes.Header(t.Context(), 2)
			for _, err := range []error{ofHeight, ofLog, ofHeader} {
				if codeOf(err) != c.want {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
		time.Sleep(time.Second)
	})
}

// whenFresh answers fresh reads with a document, and has no other one but its status.
func whenFresh(document any) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		switch time.Sleep(time.Millisecond); {
		case r.URL.Path == "/v1/status":
			replying(200, api.Status{Nodes: 4})(w, r)
		case r.URL.Query().Get("fresh") == "true":
			replying(200, document)(w, r)
		default:
			replying(404, api.Error{Error: "not here"})(w, r)
		}
	}
}

func TestFreshOutcomesAndProofs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		yes, no := true, false
		decided, open := api.Decision{Name: "x", State: "decided", Value: &yes}, api.Decision{Name: "x", State: "waiting"}
		for name, c := range map[string]struct{ first, others api.Decision }{
			"hidden":   {open, decided},
			"turned":   {api.Decision{Name: "x", State: "decided", Value: &no}, decided},
			"invented": {decided, open},
			"honest":   {api.Decision{Name: "x", State: "decided", Value: &yes, Vote: &no}, decided},
		} {
			others := whenFresh(c.others)
			d, err := freshOf(t, whenFresh(c.first), others, others, others).Decision(t.Context(), "x")
			if err != nil || (d.Value == nil) != (c.others.Value == nil) || d.Value != nil && !*d.Value || (d.Vote == nil) != (c.first.Vote == nil) {
				t.Errorf("%s: %+v, %v", name, d, err)
			}
		}
		agreed := whenFresh(api.Agreement{Name: "x", State: "agreed"})
		if a, err := freshOf(t, whenFresh(api.Agreement{Name: "x", State: "open"}), agreed, agreed, agreed).Agreement(t.Context(), "x"); err != nil || a.State != "agreed" {
			t.Errorf("%+v, %v", a, err)
		}
		id := client.NewID()
		proved := whenFresh(api.Proof{ID: id})
		if _, err := freshOf(t, replying(404, api.Error{Error: "no"}), proved, proved, proved).Proof(t.Context(), id); err != nil {
			t.Error(err)
		}
		time.Sleep(time.Second)
	})
}
