package client_test

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
	"abad/topic"
)

// valuesOf reads the values of a submission.
func valuesOf(r *http.Request) (values []batch.Value) {
	body := must(io.ReadAll(r.Body))
	if r.URL.Path == "/v1/values" {
		return []batch.Value{{ID: must(batch.ParseID(r.Header.Get(api.IDHeader))), Payload: body}}
	}
	for v, size := api.NextValue(body); size > 0; v, size = api.NextValue(body) {
		values, body = append(values, v), body[size:]
	}
	return values
}

// refusing gives each value to take, refuses it with this status, and says that the log does not have it.
func refusing(status int, take func(batch.Value), rest http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/v1/values":
			take(valuesOf(r)[0])
			w.WriteHeader(status)
		case r.URL.Path == "/v1/values/stream":
			w.Header().Set("Content-Type", api.StreamType)
			for _, v := range valuesOf(r) {
				take(v)
				w.Write(api.Answer{Kind: api.Refused, Status: uint16(status), Reason: "no"}.Append(nil))
			}
		case strings.HasPrefix(r.URL.Path, "/v1/values/"):
			notInLog(w, r)
		default:
			rest.ServeHTTP(w, r)
		}
	})
}

var notInLog = replying(http.StatusNotFound, api.Error{Error: "no such value"})

func drop(batch.Value) {}

func isUnsettled(err error) bool { return errors.As(err, new(*client.Unsettled)) }

func statusOf(err error) int {
	if refused, ok := errors.AsType[*client.Error](err); ok {
		return refused.Status
	}
	return 0
}

// reporting answers each request with this status document.
func reporting(s api.Status) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { json.NewEncoder(w).Encode(s) })
}

// fit adds the status of a node that is well to a handler.
func fit(rest http.HandlerFunc) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/v1/status", reporting(api.Status{Nodes: 4, Ready: true}))
	mux.Handle("/", rest)
	return mux
}

// The first of four nodes refuses each value, and takes it or not. Each call puts its values into the log once.
func TestOneNodeCannotRepeatOrDenyAValue(t *testing.T) {
	tier.Slow(t)
	ab := [][]byte{[]byte("a"), []byte("b")}
	single := func(r client.Receipt, err error) []client.Answer { return []client.Answer{{Receipt: r, Err: err}} }
	calls := map[string]func(context.Context, *client.Client) []client.Answer{
		"SubmitSealed":        func(ctx context.Context, c *client.Client) []client.Answer { return single(c.SubmitSealed(ctx, ab[0])) },
		"SubmitSealedOrdered": func(ctx context.Context, c *client.Client) []client.Answer { return c.SubmitSealedOrdered(ctx, ab) },
		"SubmitID": func(ctx context.Context, c *client.Client) []client.Answer {
			v := must(c.Seal(ctx, ab[0]))
			return single(c.SubmitID(ctx, v.ID, v.Payload))
		},
		"SubmitOrdered": func(ctx context.Context, c *client.Client) []client.Answer {
			return must(c.SubmitOrdered(ctx, []batch.Value{must(c.Seal(ctx, ab[0])), must(c.Seal(ctx, ab[1]))}))
		},
	}
	e := newEras(t, 4)
	for _, status := range []int{200, 400, 401, 404, 409, 410, 412, 413, 425, 429, 500} {
		for name, call := range calls {
			for _, takes := range []bool{false, true} {
				synctest.Test(t, func(t *testing.T) {
					e.log = nil
					others := denying(e)
					answers := call(t.Context(), sealer(t, e.key(), refusing(status, func(v batch.Value) {
						if takes {
							e.take(v)
						}
					}, e), others, others, others))
					if e.texts() != "ab"[:len(answers)] || slices.ContainsFunc(answers, func(a client.Answer) bool { return a.Err != nil }) {
						t.Errorf("%s, status %d, takes %v: the log is %q: %+v", name, status, takes, e.texts(), answers)
					}
				})
			}
		}
	}
}

// denying adds GET /v1/values/ID to a node, which always says 404.
func denying(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && strings.HasPrefix(r.URL.Path, "/v1/values/") && !strings.HasSuffix(r.URL.Path, "/proof") {
			notInLog(w, r)
			return
		}
		h.ServeHTTP(w, r)
	})
}

func TestSubmitHasOneID(t *testing.T) {
	for _, nodes := range []int{1, 4} {
		log, ids := apitest.New(), map[batch.ValueID]bool{}
		s := must(server.New(server.Config{Node: log}))
		all := hosts{refusing(http.StatusGone, func(v batch.Value) { ids[v.ID] = true }, s), s, s, s}
		r, err := sealer(t, nil, all[:nodes]...).Submit(t.Context(), []byte("pay 10"))
		if len(ids) != 1 || nodes == 1 && (statusOf(err) != http.StatusGone || isUnsettled(err)) || nodes == 4 && !ids[r.ID] {
			t.Errorf("%d nodes: the first has got the value under %d ids: %+v, %v", nodes, len(ids), r, err)
		}
	}
}

// The client says that a value will not be in the log only if it trusts its node, or the log rules the value out.
func TestWhoIsBelieved(t *testing.T) {
	of := func(nodes, status int) http.Handler {
		return refusing(status, drop, reporting(api.Status{Nodes: nodes}))
	}
	gone, large, pending := of(4, 410), of(4, 413), of(4, 202)
	unsure := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && r.URL.Path != "/v1/status" {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		gone.ServeHTTP(w, r)
	})
	proxy := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && r.URL.Path != "/v1/status" {
			http.NotFound(w, r)
			return
		}
		gone.ServeHTTP(w, r)
	})
	for name, c := range map[string]struct {
		nodes   hosts
		status  int
		certain bool
	}{
		"the only node":               {hosts{gone}, 410, true},
		"one of two":                  {hosts{gone, nil}, 410, false},
		"one of four":                 {hosts{gone, nil, nil, nil}, 410, false},
		"two of four":                 {hosts{gone, nil, gone, nil}, 410, true},
		"two of four, and one hangs":  {hosts{hangs, gone, gone, nil}, 410, true},
		"the others cannot tell":      {hosts{gone, unsure, unsure, unsure}, 410, false},
		"a proxy does not find it":    {hosts{gone, proxy, nil, nil}, 410, false},
		"a liar says that f is 0":     {hosts{of(1, 410), nil, nil, nil}, 410, false},
		"a liar says that f is 85":    {hosts{of(256, 410), gone, nil, nil}, 410, true},
		"two are not f+1 of seven":    {hosts{of(7, 410), of(7, 410)}, 410, false},
		"two say that f is 1":         {hosts{gone, gone, slow(of(7, 500))}, 410, false},
		"three are f+1 of seven":      {hosts{of(7, 410), of(7, 410), of(7, 410)}, 410, true},
		"too large for one":           {hosts{large, nil, nil, nil}, 413, false},
		"too large for two":           {hosts{large, nil, nil, large}, 413, false},
		"too large, but one has it":   {hosts{pending, large, large, large}, 413, false},
		"different reasons":           {hosts{large, of(4, 401)}, 413, false},
		"early at the only node":      {hosts{of(4, 425)}, 425, false},
		"early, so one can keep it":   {hosts{of(4, 425), of(4, 425), of(4, 425), of(4, 425)}, 425, false},
		"early, and a liar holds it":  {hosts{pending, of(4, 425), of(4, 425), of(4, 425)}, 425, false},
		"a conflict at the only node": {hosts{of(4, 409)}, 409, true},
		"a conflict that one can see": {hosts{of(4, 409), of(4, 409), of(4, 409), of(4, 409)}, 409, false},
	} {
		for _, id := range []batch.ValueID{client.NewID(), batch.NewIDAfter(7, [16]byte{})} {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				_, err := sealer(t, nil, c.nodes...).SubmitID(ctx, id, []byte("x"))
				if statusOf(err) != c.status || isUnsettled(err) == c.certain || ctx.Err() != nil {
					t.Errorf("%s: %v", name, err)
				}
			})
		}
	}
}

// A node has taken a value, and then loses the token, goes back, or starts again with a smaller max_value.
func TestRefusalAfterAValueWasTaken(t *testing.T) {
	for _, status := range []int{400, 401, 413, 422, 425} {
		synctest.Test(t, func(t *testing.T) {
			statuses := []int{202, status}
			c := answering(t, func(w http.ResponseWriter, _ *http.Request) {
				w.WriteHeader(statuses[0])
				statuses = statuses[1:]
			})
			if _, err := c.SubmitID(t.Context(), client.NewID(), []byte("x")); statusOf(err) != status || !isUnsettled(err) {
				t.Error(err)
			}
		})
	}
}

// The refusal of a retry says nothing of the first attempt.
func TestDoubtOutlastsARefusal(t *testing.T) {
	signer := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	for first, unknown := range map[int]bool{401: false, 425: true, 500: true, 503: true} {
		synctest.Test(t, func(t *testing.T) {
			status := first
			c := answering(t, func(w http.ResponseWriter, r *http.Request) {
				w.WriteHeader(status)
				if r.Method == http.MethodPost {
					status = http.StatusUnauthorized
				}
			})
			if _, err := c.SubmitID(t.Context(), batch.NewIDAfter(7, [16]byte{}), []byte("x")); err == nil || isUnsettled(err) != unknown {
				t.Errorf("a value after %d: %v", first, err)
			}
			status = first
			_, err := c.Append(t.Context(), signer, topic.Entry{Cluster: bft.Hash{1}, Topic: "a", Value: []byte("x")})
			if err == nil || errors.As(err, new(*client.UnsettledEntries)) != unknown {
				t.Errorf("an entry after %d: %v", first, err)
			}
		})
	}
}

// A node that is a moment behind takes the value when it has the height in the id.
func TestEarlyForAMoment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _, d := shortcut(t, client.Config{})
		real, there := d.handler, time.Now().Add(2*time.Second)
		d.handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if time.Now().Before(there) {
				w.WriteHeader(http.StatusTooEarly)
				return
			}
			real.ServeHTTP(w, r)
		})
		if _, err := c.SubmitID(t.Context(), batch.NewIDAfter(7, [16]byte{}), []byte("x")); err != nil {
			t.Error(err)
		}
	})
}

// A node refuses a value and takes the next. At another node the first would come after it.
func TestARefusedValueIsNotSentAfterTheNext(t *testing.T) {
	log := apitest.New()
	strict := fit(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", api.StreamType)
		w.Write(api.Answer{Kind: api.Placed, Block: 1}.Append(api.Answer{Kind: api.Refused, Status: 413, Reason: "no"}.Append(nil)))
	})
	s := must(server.New(server.Config{Node: log}))
	answers := sealer(t, nil, strict, s, s, s).SubmitAll(t.Context(), [][]byte{[]byte("a"), []byte("b")})
	if !isUnsettled(answers[0].Err) || answers[1].Err != nil || log.Asked() > 0 {
		t.Errorf("%+v", answers)
	}
}

// front returns a node that passes requests on to a real one.
func front(url string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		out := must(http.NewRequestWithContext(r.Context(), r.Method, url+r.URL.RequestURI(), r.Body))
		out.Header = r.Header
		resp, err := http.DefaultTransport.RoundTrip(out)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer resp.Body.Close()
		w.Header().Set("Content-Type", resp.Header.Get("Content-Type"))
		w.WriteHeader(resp.StatusCode)
		io.Copy(w, resp.Body)
	})
}

func TestRefusalsAmongRealNodes(t *testing.T) {
	cluster, ctx := apitest.StartCluster(t, 4, nil), t.Context()
	var honest []*client.Client
	for _, url := range cluster.URLs {
		honest = append(honest, connect(t, client.Config{URL: url}))
	}
	behindALiar := func(status int, take func(batch.Value)) *client.Client {
		liar := httptest.NewServer(refusing(status, take, front(cluster.URLs[0])))
		t.Cleanup(liar.Close)
		return connect(t, client.Config{URL: liar.URL, Others: cluster.URLs[1:]})
	}
	await := func(r client.Receipt) {
		for _, n := range cluster.Nodes {
			if err := n.WaitHeight(ctx, r.Block); err != nil {
				t.Fatal(err)
			}
		}
	}
	once := func(t *testing.T, payload string, r client.Receipt, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		await(r)
		count := 0
		for e, err := range honest[0].Log(ctx, client.Position{}) {
			if err != nil {
				t.Fatal(err)
			}
			if string(e.Value) == payload {
				count++
			}
		}
		if count != 1 {
			t.Errorf("%q is in the log %d times", payload, count)
		}
	}

	t.Run("a liar takes the value", func(t *testing.T) {
		take := func(v batch.Value) { must(honest[0].SubmitID(ctx, v.ID, v.Payload)) }
		r, err := behindALiar(http.StatusGone, take).Submit(ctx, []byte("taken"))
		once(t, "taken", r, err)
		if p, err := behindALiar(http.StatusGone, take).Proof(ctx, r.ID); err != nil || p.Block != r.Block {
			t.Errorf("its proof: %v", err)
		}
	})
	t.Run("not in the log", func(t *testing.T) {
		if _, err := behindALiar(http.StatusGone, drop).Proof(ctx, honest[0].NewID()); statusOf(err) != http.StatusNotFound {
			t.Errorf("all nodes: %v", err)
		}
		if _, err := several(t, cluster.URLs[0], nowhere(t)).Proof(ctx, honest[0].NewID()); statusOf(err) != http.StatusServiceUnavailable {
			t.Errorf("one of two: %v", err)
		}
	})
	t.Run("the caller uses an id twice", func(t *testing.T) {
		c := connect(t, client.Config{URL: cluster.URLs[0], Others: cluster.URLs[1:]})
		first := must(c.Submit(ctx, []byte("first")))
		await(first)
		if r, err := c.SubmitID(ctx, first.ID, []byte("second")); statusOf(err) != http.StatusConflict {
			t.Errorf("%+v, %v", r, err)
		}
	})
}

// A pipeline hears one node.
func TestRefusalInAPipeline(t *testing.T) {
	liar := httptest.NewServer(fit(func(w http.ResponseWriter, r *http.Request) {
		http.NewResponseController(w).EnableFullDuplex()
		w.Header().Set("Content-Type", api.StreamType)
		w.Write(api.Answer{Kind: api.Refused, Status: http.StatusGone, Reason: "no"}.Append(nil))
		http.NewResponseController(w).Flush()
		io.Copy(io.Discard, r.Body)
	}))
	defer liar.Close()
	honest, _ := apitest.Serve(t, server.Config{Node: apitest.New()})
	c, id := several(t, liar.URL, honest), client.NewID()
	for _, refused := range []bool{true, false} {
		p := must(c.Pipeline(t.Context()))
		p.Send(id, []byte("x"))
		if a, err := p.Next(); err != nil || (a.Err != nil) != refused || isUnsettled(a.Err) != refused {
			t.Errorf("%+v, %v", a, err)
		}
		p.Close()
	}
}

// One node has pruned a block, or says so.
func TestPrunedAtOneNode(t *testing.T) {
	var urls []string
	for pruned := range uint64(2) {
		log := apitest.New()
		put(t, log, client.NewID())
		put(t, log, client.NewID())
		log.Prune(pruned)
		url, _ := apitest.Serve(t, server.Config{Node: log})
		urls = append(urls, url)
	}
	for other, want := range map[string]int{urls[0]: 0, strings.Replace(urls[1], "127.0.0.1", "localhost", 1): http.StatusGone} {
		_, err := several(t, urls[1], other).Page(t.Context(), client.Position{Block: 1}, 1)
		got := fmt.Sprint(statusOf(err))
		for _, err := range several(t, urls[1], other).Stream(t.Context(), client.Position{Block: 1}) {
			got += fmt.Sprint(" ", statusOf(err))
			break
		}
		if got != fmt.Sprint(want, " ", want) {
			t.Errorf("a page and a stream with %s: %s", other, got)
		}
	}
}

// Two faulty nodes of seven claim that another value has the id. So does everybody's log, if the id is the client's own.
func TestNobodyUsesUpAnID(t *testing.T) {
	// squatted has another value under every id. It takes one that the client calls its own only if it is correct.
	squatted := func(correct http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.Method == http.MethodPost && correct != nil && r.Header.Get(api.OwnIDHeader) == "true":
				correct.ServeHTTP(w, r)
			case r.Method == http.MethodPost:
				w.WriteHeader(http.StatusConflict)
			case r.URL.Path == "/v1/log":
				json.NewEncoder(w).Encode(api.Page{Values: []api.Entry{{Block: 1, Value: []byte("other")}}, Next: api.Position{Block: 2}, Height: 1})
			default:
				json.NewEncoder(w).Encode(api.Value{State: api.Decided, Block: 1})
			}
		})
	}
	s, liar := must(server.New(server.Config{Node: apitest.New()})), squatted(nil)
	if _, err := sealer(t, nil, liar, liar, s, s, s, s, s).SubmitID(t.Context(), client.NewID(), []byte("x")); err != nil {
		t.Errorf("the caller's id: %v", err)
	}
	if _, err := sealer(t, nil, liar, squatted(s), squatted(s), squatted(s)).Submit(t.Context(), []byte("x")); err != nil {
		t.Errorf("the client's own id: %v", err)
	}
}

// One node refuses, and the others are away for a moment. The next value goes to the one that has taken the first.
func TestOneRefusalIsNotTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, back, refused := must(server.New(server.Config{Node: apitest.New()})), time.Now().Add(time.Second), 0
		away := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if time.Now().Before(back) {
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
			s.ServeHTTP(w, r)
		})
		liar := refusing(http.StatusGone, func(batch.Value) { refused++ }, s)
		for range 2 {
			c := sealer(t, nil, liar, away, away, away)
			for range 3 {
				if _, err := c.SubmitID(t.Context(), client.NewID(), []byte("x")); err != nil {
					t.Fatal(err)
				}
			}
		}
		if refused != 2 {
			t.Errorf("two clients have asked the liar %d times", refused)
		}
	})
}

// An error for all values says that they may be in the log, also if the first one cannot.
func TestOneErrorForAllValues(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		statuses := []int{503, 401}
		c := answering(t, func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(statuses[0])
			statuses = statuses[1:]
		})
		if _, err := c.SubmitOrdered(t.Context(), []batch.Value{{ID: client.NewID()}, {ID: client.NewID(), Payload: []byte("x")}}); !isUnsettled(err) {
			t.Error(err)
		}
	})
}
