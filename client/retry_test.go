package client_test

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/net/nettest"
)

// After 429 and 503 the client waits as long as the server says, and then tries again.
func TestRetryAfter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, log, d := shortcut(t, client.Config{})
		log.Busy(3)
		began := time.Now()
		r, err := c.SubmitID(t.Context(), client.NewID(), []byte("x"))
		if err != nil || r.Block != 1 || d.calls.Load() != 4 {
			t.Fatalf("%+v %v after %d calls", r, err, d.calls.Load())
		}
		if took := time.Since(began); took < 3*time.Second || took > 3750*time.Millisecond {
			t.Errorf("%s for three times Retry-After: 1", took)
		}
	})
}

// A server cannot make the client wait for hours.
func TestRetryAfterIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, log, d := shortcut(t, client.Config{})
		real := d.handler
		d.handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if d.calls.Load() == 1 {
				w.Header().Set("Retry-After", "4000000000")
				w.WriteHeader(503)
				return
			}
			real.ServeHTTP(w, r)
		})
		began := time.Now()
		if _, err := c.Submit(t.Context(), []byte("x")); err != nil || log.Height() != 1 {
			t.Fatal(err)
		}
		if took := time.Since(began); took < client.MaxRetryAfter || took > 2*client.MaxRetryAfter {
			t.Errorf("after %s", took)
		}
	})
}

// If a value takes long, the client asks again with the same id, and the value is in
// the log only once.
func TestPending(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, log, d := shortcut(t, client.Config{})
		log.Hold()
		time.AfterFunc(3*client.DefaultWait, log.Commit)
		r, err := c.Submit(t.Context(), []byte("x"))
		if err != nil || r.Block != 1 || d.calls.Load() < 3 {
			t.Fatalf("%+v %v", r, err)
		}
		if values, _ := log.Values(1); len(values) != 1 {
			t.Errorf("%d values", len(values))
		}
	})
}

// If a server answers "pending" without waiting, the client does not ask it all the
// time.
func TestHastyServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _, d := shortcut(t, client.Config{})
		d.handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { w.WriteHeader(202) })
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := c.Submit(ctx, []byte("x"))
		var u *client.Unsettled
		if !errors.As(err, &u) || !errors.Is(err, context.DeadlineExceeded) || u.ID == (batch.ValueID{}) {
			t.Error(err)
		}
		if n := d.calls.Load(); n > 61 {
			t.Errorf("%d requests in a minute", n)
		}
	})
}

var errDial = &net.OpError{Op: "dial", Net: "tcp", Err: errors.New("connection refused")}

func TestUnreachable(t *testing.T) {
	addr := nettest.FreeAddrs(t, 1)[0] // nothing listens here
	c := connect(t, client.Config{URL: addr, Attempts: 2})
	_, err := c.Submit(t.Context(), []byte("x"))
	var u *client.Unsettled
	if !errors.Is(err, client.ErrUnreachable) || !strings.Contains(err.Error(), addr) || errors.As(err, &u) {
		t.Errorf("a value that was never sent: %v", err)
	}
	if client.Hint(err) != "is the node running, and is its address correct?" {
		t.Errorf("hint %q", client.Hint(err))
	}
	if _, err = c.Status(t.Context()); !errors.Is(err, client.ErrUnreachable) {
		t.Error(err)
	}
	for _, err = range c.Stream(t.Context(), client.Position{}) {
	}
	if !errors.Is(err, client.ErrUnreachable) {
		t.Error(err)
	}
}

// Without a limit for attempts, the client waits for the node until ctx ends.
func TestNodeComesBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _, d := shortcut(t, client.Config{})
		began := time.Now()
		d.err = func(int32) error {
			if time.Since(began) < time.Minute {
				return errDial
			}
			return nil
		}
		if r, err := c.Submit(t.Context(), []byte("x")); err != nil || r.Block != 1 {
			t.Fatal(err)
		}
		if n := d.calls.Load(); n < 25 || n > 45 {
			t.Errorf("%d attempts in a minute", n)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		d.err = func(int32) error { return errDial }
		_, err := c.Submit(ctx, []byte("y"))
		var u *client.Unsettled
		if !errors.Is(err, context.DeadlineExceeded) || !errors.Is(err, client.ErrUnreachable) || errors.As(err, &u) {
			t.Errorf("never sent: %v", err)
		}
		d.err = func(int32) error { return errors.New("connection reset") }
		ctx, cancel = context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, err = c.SubmitID(ctx, client.NewID(), []byte("z")); !errors.As(err, &u) || !errors.Is(err, client.ErrUnreachable) {
			t.Errorf("perhaps sent: %v", err)
		}
	})
}

// A server that accepts a request and never answers does not block the client for ever.
func TestDeafServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, log, d := shortcut(t, client.Config{})
		real := d.handler
		d.handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if d.calls.Load() == 1 {
				<-r.Context().Done()
				return
			}
			real.ServeHTTP(w, r)
		})
		began := time.Now()
		if _, err := c.SubmitID(t.Context(), client.NewID(), []byte("x")); err != nil || log.Height() != 1 {
			t.Fatal(err)
		}
		if took := time.Since(began); took < client.DefaultWait+client.Grace || took > client.DefaultWait+client.Grace+time.Second {
			t.Errorf("after %s", took)
		}
	})
}

// dropper breaks connections to a real API. It does so before the API gets the request,
// or after the API has answered and before the client has the answer.
type dropper struct {
	api   http.Handler
	calls atomic.Int32
}

func (d *dropper) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch call := d.calls.Add(1); {
	case call%2 == 0:
		d.api.ServeHTTP(w, r)
	case call%3 == 0:
		panic(http.ErrAbortHandler)
	case call%3 == 1:
		d.api.ServeHTTP(httptest.NewRecorder(), r)
		panic(http.ErrAbortHandler)
	default:
		d.api.ServeHTTP(httptest.NewRecorder(), r)
		w.Header().Set("Content-Length", "1000")
		w.Write([]byte(`{"block":1,`)) // and no more follows
	}
}

func TestDroppedConnections(t *testing.T) {
	log := apitest.New()
	s, err := server.New(server.Config{Node: log})
	if err != nil {
		t.Fatal(err)
	}
	d := &dropper{api: s}
	server := httptest.NewServer(d)
	defer server.Close()
	c := connect(t, client.Config{URL: server.URL})
	var all sync.WaitGroup
	for w := range 8 {
		all.Go(func() {
			for i := range 3 {
				payload := fmt.Sprint("value ", w, " ", i)
				r, err := c.Submit(t.Context(), []byte(payload))
				if err != nil {
					t.Errorf("%s: %v", payload, err)
					continue
				}
				values, _ := log.Values(r.Block)
				if r.Index >= uint64(len(values)) || string(values[r.Index].Payload) != payload {
					t.Errorf("%s is not at %d.%d", payload, r.Block, r.Index)
				}
			}
		})
	}
	all.Wait()
	count := 0
	for h := uint64(1); h <= log.Height(); h++ {
		values, _ := log.Values(h)
		count += len(values)
	}
	if count != 24 || log.Asked() <= 24 {
		t.Errorf("%d values of 24 in the log, out of %d submissions", count, log.Asked())
	}
}

// When an id has expired, the client finds out whether the log has the value. Only if it has not, the
// value is refused for good, and may be submitted under a new id.
func TestExpiredID(t *testing.T) {
	id := batch.NewID(1, [16]byte{9})
	for what, answer := range map[string]struct {
		status int
		state  string
		value  string
	}{
		"here": {200, "decided", "x"}, "another value with that id": {200, "decided", "y"}, "not here": {404, "", ""}, "cannot tell": {503, "", ""},
	} {
		c := answering(t, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			switch {
			case r.Method == http.MethodPost:
				w.WriteHeader(http.StatusGone)
			case r.URL.Path == "/v1/log":
				fmt.Fprintf(w, `{"values":[{"block":3,"index":1,"id":"%s","value":"%s"}],"next":"4.0","height":9}`, id, base64.StdEncoding.EncodeToString([]byte(answer.value)))
			case answer.status != http.StatusOK:
				replying(answer.status, api.Error{Error: what})(w, r)
			default:
				fmt.Fprintf(w, `{"id":"%s","state":"%s","block":3,"index":1}`, id, answer.state)
			}
		})
		receipt, err := c.SubmitID(t.Context(), id, []byte("x"))
		var unsettled *client.Unsettled
		var refused *client.Error
		got := "cannot tell"
		switch {
		case err == nil && receipt.Block == 3 && receipt.Index == 1 && receipt.ID == id:
			got = "here"
		case errors.As(err, &refused) && refused.Status == http.StatusGone && !errors.As(err, &unsettled):
			got = "not here"
		case !errors.As(err, &unsettled) || unsettled.ID != id:
			t.Errorf("%s: %+v, %v", what, receipt, err)
		}
		if want := strings.Replace(what, "another value with that id", "cannot tell", 1); got != want {
			t.Errorf("%s: the client says %q: %+v, %v", what, got, receipt, err)
		}
	}
}

// Another node may lack the newest blocks. Its 404 does not say that an expired value is not in the log.
func TestExpiredIDAndANodeThatIsBehind(t *testing.T) {
	serve := func(submit, find int) string {
		srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				w.WriteHeader(submit)
			} else {
				w.WriteHeader(find)
			}
		}))
		t.Cleanup(srv.Close)
		return srv.URL
	}
	pruned, behind := serve(http.StatusGone, http.StatusServiceUnavailable), serve(http.StatusInternalServerError, http.StatusNotFound)
	c := connect(t, client.Config{URL: pruned, Others: []string{behind}, Attempts: 1})
	_, err := c.SubmitID(t.Context(), batch.NewID(1, [16]byte{9}), []byte("x"))
	var unsettled *client.Unsettled
	if !errors.As(err, &unsettled) {
		t.Errorf("the client believes the node that is behind: %v", err)
	}
}
