package client_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// wires is [hosts] with answers that arrive piece by piece.
type wires []http.Handler

type wire struct {
	header, sent http.Header
	status       int
	begun        chan struct{}
	*io.PipeWriter
}

func (w *wire) Header() http.Header     { return w.header }
func (w *wire) EnableFullDuplex() error { return nil }
func (w *wire) Flush()                  { w.WriteHeader(http.StatusOK) }

func (w *wire) WriteHeader(status int) {
	if w.status == 0 {
		w.status, w.sent = status, w.header.Clone()
		close(w.begun)
	}
}

func (w *wire) Write(p []byte) (int, error) {
	w.Flush()
	return w.PipeWriter.Write(p)
}

func (h wires) RoundTrip(r *http.Request) (*http.Response, error) {
	var i int
	fmt.Sscan(r.URL.Port(), &i)
	if h[i] == nil {
		return nil, errDial
	}
	in, out := io.Pipe()
	w := &wire{header: http.Header{}, begun: make(chan struct{}), PipeWriter: out}
	context.AfterFunc(r.Context(), func() { out.CloseWithError(context.Cause(r.Context())) })
	go func() {
		defer func() {
			if cause := recover(); cause != nil && cause != http.ErrAbortHandler {
				panic(cause)
			}
		}()
		h[i].ServeHTTP(w, r.Clone(r.Context()))
		if r.Context().Err() == nil {
			w.Flush()
			out.Close()
		}
	}()
	select {
	case <-w.begun:
		return &http.Response{StatusCode: w.status, Header: w.sent, Body: in, Request: r}, nil
	case <-r.Context().Done():
		return nil, context.Cause(r.Context())
	}
}

// told collects notices.
type told struct {
	mu   sync.Mutex
	list []client.Notice
}

func (t *told) add(n client.Notice) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.list = append(t.list, n)
}

func (t *told) has(is func(client.Notice) bool) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.ContainsFunc(t.list, is)
}

func leftFirst(n client.Notice) bool { return n.URL == "http://localhost:0" && n.Next != "" }

func touring(t *testing.T, nodes ...http.Handler) (*client.Client, *told) {
	notices := new(told)
	conf := client.Config{URL: "localhost:0", Notify: notices.add}
	for i := range nodes {
		conf.Others = append(conf.Others, fmt.Sprint("localhost:", i))
	}
	c := connect(t, conf)
	c.SetTransport(wires(nodes))
	return c, notices
}

func nodeWith(log *apitest.Log) http.Handler { return must(server.New(server.Config{Node: log})) }

// except lets a node serve only its status.
func except(node http.Handler, rest http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/status" {
			node.ServeHTTP(w, r)
		} else {
			rest(w, r)
		}
	})
}

// unconfirmed is a node that does not know yet that it is cut off: it says that it is ready, and decides nothing.
func unconfirmed(log *apitest.Log) http.Handler {
	log.Hold()
	node := nodeWith(log)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("fresh") {
			hangs(w, r)
		} else {
			node.ServeHTTP(w, r)
		}
	})
}

// cutOff knows it.
func cutOff(log *apitest.Log) http.Handler {
	log.Hold()
	return except(reporting(api.Status{Nodes: 4, Height: log.Height(), Cluster: log.Cluster(), Unready: []string{"it sees nobody"}}), nodeWith(log).ServeHTTP)
}

// badAddresses make a first address, given a good one whose log has "a" and "b".
var badAddresses = map[string]func(t *testing.T, good http.Handler) http.Handler{
	"is down":                func(*testing.T, http.Handler) http.Handler { return nil },
	"hangs":                  func(*testing.T, http.Handler) http.Handler { return hangs },
	"hangs after its status": func(_ *testing.T, good http.Handler) http.Handler { return except(good, hangs) },
	"hangs in the body": func(_ *testing.T, good http.Handler) http.Handler {
		return except(good, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", r.Header.Get("Accept")+r.Header.Get("Content-Type"))
			w.(http.Flusher).Flush()
			hangs(w, r)
		})
	},
	"is cut off":           func(t *testing.T, _ http.Handler) http.Handler { return cutOff(logOf(t, "a")) },
	"is behind, and ready": func(t *testing.T, _ http.Handler) http.Handler { return unconfirmed(logOf(t, "a")) },
	"has pruned": func(_ *testing.T, good http.Handler) http.Handler {
		return except(good, replying(410, api.Error{Error: "no", Code: api.CodePruned}))
	},
	"is older": func(_ *testing.T, good http.Handler) http.Handler {
		return except(good, replying(404, api.Error{Error: `nothing is at "/v1/x"`}))
	},
	"is a proxy without the path": func(_ *testing.T, good http.Handler) http.Handler { return except(good, http.NotFound) },
	"says 401":                    func(*testing.T, http.Handler) http.Handler { return replying(401, api.Error{Error: "no"}) },
	"says 403": func(_ *testing.T, good http.Handler) http.Handler {
		return except(good, replying(403, api.Error{Error: "no"}))
	},
	"says 429":        func(*testing.T, http.Handler) http.Handler { return replying(429, api.Error{Error: "no"}) },
	"says 500":        func(*testing.T, http.Handler) http.Handler { return replying(500, api.Error{Error: "no"}) },
	"is a web server": func(*testing.T, http.Handler) http.Handler { return saying(200, "<html>") },
	"is another API":  func(*testing.T, http.Handler) http.Handler { return saying(200, "{}") },
	"knows no path":   func(*testing.T, http.Handler) http.Handler { return http.NotFoundHandler() },
	"redirects": func(*testing.T, http.Handler) http.Handler {
		return http.RedirectHandler("http://localhost:9/", http.StatusPermanentRedirect)
	},
	"is of another cluster": func(t *testing.T, _ http.Handler) http.Handler {
		log := otherCluster()
		for range 3 {
			put(t, log, client.NewID())
		}
		return except(nodeWith(log), func(http.ResponseWriter, *http.Request) { t.Error("another cluster has got a request") })
	},
}

func wantText(got string, err error, want string) error {
	if err == nil && got != want {
		err = fmt.Errorf("%q, and not %q", got, want)
	}
	return err
}

var jobs = map[string]func(context.Context, *client.Client, *apitest.Log) error{
	"Log": func(ctx context.Context, c *client.Client, _ *apitest.Log) error {
		got := ""
		for e, err := range c.Log(ctx, client.Position{}) {
			if got += string(e.Value); err != nil {
				return err
			}
		}
		return wantText(got, nil, "ab")
	},
	"Stream": func(ctx context.Context, c *client.Client, _ *apitest.Log) error {
		got := ""
		for e, err := range c.Stream(ctx, client.Position{}) {
			if got += string(e.Value); err != nil || len(got) == 2 {
				return wantText(got, err, "ab")
			}
		}
		return nil
	},
	"Header": func(ctx context.Context, c *client.Client, _ *apitest.Log) error {
		_, err := c.Header(ctx, 2)
		return err
	},
	"GetAt": func(ctx context.Context, c *client.Client, _ *apitest.Log) error {
		e, err := c.GetAt(ctx, client.Position{Block: 2})
		return wantText(string(e.Value), err, "b")
	},
	"Submit": func(ctx context.Context, c *client.Client, log *apitest.Log) error {
		_, err := c.Submit(ctx, []byte("c"))
		return wantText(fmt.Sprint(log.Height()), err, "3")
	},
	"SubmitAll": func(ctx context.Context, c *client.Client, log *apitest.Log) error {
		answers := c.SubmitAll(ctx, [][]byte{[]byte("c"), []byte("d")})
		return wantText(fmt.Sprint(log.Asked()), errors.Join(answers[0].Err, answers[1].Err), "4")
	},
}

func TestMovesOn(t *testing.T) {
	tier.Slow(t)
	for fault, bad := range badAddresses {
		for name, job := range jobs {
			for _, addresses := range []int{2, 4} {
				for _, timeout := range []time.Duration{3 * time.Second, time.Minute} {
					if fault == "is of another cluster" && addresses == 2 {
						continue
					}
					synctest.Test(t, func(t *testing.T) {
						log := logOf(t, "a", "b")
						good := nodeWith(log)
						c, notices := touring(t, []http.Handler{bad(t, good), good, good, good}[:addresses]...)
						ctx, cancel := context.WithTimeout(t.Context(), timeout)
						defer cancel()
						began := time.Now()
						if err := job(ctx, c, log); err != nil || !notices.has(leftFirst) || time.Since(began) > 15*time.Second {
							t.Errorf("%s within %s, if the first of %d %s: %v after %s, with the notices %v", name, timeout, addresses, fault, err, time.Since(began), notices.list)
						}
					})
				}
			}
		}
	}
}

func TestTwoAddressesHang(t *testing.T) {
	for name, job := range jobs {
		synctest.Test(t, func(t *testing.T) {
			log := logOf(t, "a", "b")
			c, _ := touring(t, hangs, hangs, nodeWith(log))
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			defer cancel()
			if err := job(ctx, c, log); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		})
	}
}

// A stream leaves a node that falls out while the log is idle.
func TestIdleStreamMovesOn(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		log := logOf(t, "a")
		c, notices := touring(t, unconfirmed(logOf(t, "a")), nodeWith(log))
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour+10*time.Second)
		defer cancel()
		time.AfterFunc(time.Hour, func() {
			if notices.has(leftFirst) {
				t.Error("it has left without a reason")
			}
			put(t, log, client.NewID())
		})
		if err := wantText(streamed(ctx, c, 2), nil, "ax"); err != nil || !notices.has(leftFirst) {
			t.Error(err, notices.list)
		}
	})
}

func streamed(ctx context.Context, c *client.Client, values int) (got string) {
	for e := range c.Stream(ctx, client.Position{}) {
		if got += string(e.Value); len(got) == values {
			break
		}
	}
	return got
}

func TestWaitsMoveOn(t *testing.T) {
	yes := true
	decided := replying(200, api.Decision{Name: "x", Vote: &yes, Value: &yes, Proof: &api.DecisionProof{}})
	for fault, bad := range badAddresses {
		synctest.Test(t, func(t *testing.T) {
			good := except(nodeWith(logOf(t, "a", "b")), decided)
			c, notices := touring(t, bad(t, good), good, good)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			for _, ask := range []func(context.Context, string) (client.Decision, error){c.WaitDecision, c.Decision} {
				if d, err := ask(ctx, "x"); err != nil || d.Value == nil || d.Vote != nil || !notices.has(leftFirst) {
					t.Errorf("the first %s: %+v, %v", fault, d, err)
				}
			}
		})
	}
}

// If no node is up to date, the answer comes with a warning or not at all.
func TestNoStaleAnswerAsTheTruth(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stale := cutOff(logOf(t, "a"))
		for _, nodes := range [][]http.Handler{{stale}, {stale, nil}, {hangs, stale}, {unconfirmed(logOf(t, "a")), nil}} {
			c, notices := touring(t, nodes...)
			if text, err := textOf(t, c); text != "a" || err != nil || !notices.has(func(n client.Notice) bool { return n.Stale }) {
				t.Errorf("%d addresses: %q, %v, %v", len(nodes), text, err, notices.list)
			}
		}
		if _, err := textOf(t, sealer(t, nil, stale, nil)); err == nil {
			t.Error("a stale log, and nobody is told")
		}
		c, _ := touring(t, stale, stale, stale, nil)
		if _, err := c.Header(t.Context(), 2); statusOf(err) == http.StatusNotFound {
			t.Error(err)
		}
		if _, err := c.Find(t.Context(), client.NewID()); statusOf(err) == http.StatusNotFound {
			t.Error(err)
		}
		pruned := logOf(t, "a", "b")
		pruned.Prune(1)
		c, _ = touring(t, stale, nodeWith(pruned))
		if _, err := textOf(t, c); statusOf(err) != http.StatusGone {
			t.Errorf("the other has more, and has pruned: %v", err)
		}
	})
}

// A follower of a node that is cut off does not vouch for it, and the status of that node comes with a warning too.
func TestFollowerVouchesForNoNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := logOf(t, "a")
		copied := reporting(api.Status{Node: -1, Nodes: 4, Era: 1, Height: 1, Cluster: log.Cluster(), Ready: true})
		stale := func(n client.Notice) bool { return n.Stale }
		c, notices := touring(t, unconfirmed(log), copied)
		if text, err := textOf(t, c); err == nil && (text != "a" || !notices.has(stale)) {
			t.Errorf("%q, %v", text, notices.list)
		}
		c, notices = touring(t, unconfirmed(log), nil)
		if _, err := c.Status(t.Context()); err != nil || !notices.has(stale) {
			t.Error(err, notices.list)
		}
	})
}

func TestDeadAddressHidesNoPruning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pruned := logOf(t, "a", "b")
		pruned.Prune(1)
		c, _ := touring(t, nil, nodeWith(pruned), nodeWith(pruned), nodeWith(pruned))
		if _, err := textOf(t, c); statusOf(err) != http.StatusGone {
			t.Error(err)
		}
	})
}

// A program that hears no warnings still gets from a cluster without a quorum what cannot change.
func TestFinalAnswersOfUnreadyNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stale := cutOff(logOf(t, "a", "b"))
		if page, err := sealer(t, nil, stale, nil).Page(t.Context(), client.Position{}, 1); err != nil || len(page.Values) != 1 {
			t.Error(page, err)
		}
	})
}

// A faulty node gets no readers by claiming a longer log.
func TestBoastingDrawsNoReaders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		good, liar := nodeWith(logOf(t, "a")), nodeWith(logOf(t, "x", "y", "z"))
		for _, nodes := range [][]http.Handler{{good, liar}, {good, liar, good, good}} {
			c, _ := touring(t, nodes...)
			if text, err := textOf(t, c); text != "a" || err != nil {
				t.Errorf("%d addresses: %q, %v", len(nodes), text, err)
			}
		}
	})
}

func TestTwoClustersAreNotOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ours, theirs := logOf(t, "a", "b"), otherCluster()
		for name, job := range jobs {
			c, _ := touring(t, nodeWith(theirs), nodeWith(ours))
			if err := job(t.Context(), c, ours); !errors.Is(err, client.ErrOtherLog) || isUnsettled(err) || theirs.Asked() > 0 {
				t.Errorf("%s: %v", name, err)
			}
		}
	})
}

// Followers refuse each value. That does not end the wait for a node that restarts.
func TestFollowersDoNotSpeakForNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log, back := apitest.New(), time.Now().Add(time.Minute)
		node := nodeWith(log)
		follower := except(reporting(api.Status{Node: -1, Nodes: 4, Ready: true, Cluster: log.Cluster()}), replying(403, api.Error{Error: "no", Code: api.CodeReadOnly}))
		c, _ := touring(t, follower, follower, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if time.Now().Before(back) {
				w.WriteHeader(http.StatusBadGateway)
			} else {
				node.ServeHTTP(w, r)
			}
		}))
		if _, err := c.Submit(t.Context(), []byte("x")); err != nil {
			t.Error(err)
		}
		c, _ = touring(t, follower, follower)
		if _, err := c.Submit(t.Context(), []byte("x")); codeOf(err) != api.CodeReadOnly {
			t.Error(err)
		}
	})
}

// A node that is slow is better than none, and the user hears of the wait.
func TestSlowNodeIsWaitedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node := nodeWith(logOf(t, "a"))
		tardy := except(node, delayed(20*time.Second, node).ServeHTTP)
		for _, nodes := range [][]http.Handler{{tardy}, {tardy, nil}, {tardy, tardy}} {
			c, notices := touring(t, nodes...)
			if text, err := textOf(t, c); text != "a" || err != nil || !notices.has(func(n client.Notice) bool { return n.Waiting }) {
				t.Errorf("%d addresses: %q, %v, %v", len(nodes), text, err, notices.list)
			}
		}
	})
}

func TestPipelineMovesOn(t *testing.T) {
	log := apitest.New()
	good, _ := apitest.Serve(t, server.Config{Node: log})
	cut := httptest.NewServer(cutOff(apitest.New()))
	defer cut.Close()
	p := must(several(t, nowhere(t), cut.URL, good).Pipeline(t.Context()))
	defer p.Close()
	p.Send(batch.ValueID{1}, []byte("x"))
	testnet.Eventually(t, "the node that is ready has it", func() bool { return log.Asked() > 0 })
}

func TestNoSecretsInErrors(t *testing.T) {
	const token = "s3cr3t-s3cr3t"
	made := "abad_" + strings.Repeat("s3cr3t", 7) + "x"
	for _, address := range []string{
		"http://u:s3cr3t@a", "u:s3cr3t@a:1", "s3cr3t@a", "ftp://u:s3cr3t@a", "http:/u:s3cr3t@a", "http://u:s3cr3t/x@a", "http://u:s3cr3t?x@a", "http://u:x#s3cr3t@a",
		"http://u:s3cr3t%@a", "http://a?token=s3cr3t", "http://a/?a@s3cr3t", "http://[::1?s3cr3t", "a#s3cr3t", "https://a/" + token, made, "https://a/" + made,
	} {
		if _, err := client.New(client.Config{URL: address, Token: token}); err == nil || strings.Contains(err.Error(), "s3cr3t") {
			t.Errorf("%s: %v", address, err)
		}
	}
	for name, echo := range map[string]http.Handler{
		"an error":   replying(401, api.Error{Error: "bad token " + token, Hint: made}),
		"a receipt":  saying(200, token),
		"a redirect": http.RedirectHandler("https://u:s3cr3t@b/"+token+"/v1/values?key=s3cr3t", http.StatusTemporaryRedirect),
	} {
		c := connect(t, client.Config{URL: "localhost", Token: token, Attempts: 1})
		c.SetTransport(&direct{handler: echo})
		if _, err := c.Submit(t.Context(), []byte("x")); err == nil || strings.Contains(err.Error()+client.Hint(err), "s3cr3t") {
			t.Errorf("%s: %v (%s)", name, err, client.Hint(err))
		}
	}
}
