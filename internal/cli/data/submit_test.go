package data

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/cli/command"
)

// Whoever interrupts a submission learns the id with which to ask again.
func TestInterruptedSubmission(t *testing.T) {
	ctx, interrupt := context.WithCancel(context.Background())
	defer interrupt()
	node := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		interrupt()
		<-r.Context().Done()
	}))
	defer node.Close()
	api, err := client.New(client.Config{URL: node.URL})
	if err != nil {
		t.Fatal(err)
	}
	defer api.Close()
	id := batch.ValueID{7}
	s := &submitter{node: api, id: &id, timeout: time.Minute, out: io.Discard, errs: io.Discard}
	err = s.run(ctx, func(yield func([]byte, error) bool) { yield([]byte("hello"), nil) })
	var hinted command.HintedError
	if !errors.Is(err, context.Canceled) || !errors.As(err, &hinted) || !strings.Contains(hinted.Hint, "--id "+id.String()) {
		t.Errorf("%v, with the hint %q", err, hinted.Hint)
	}
}

// A node has several values when the command is interrupted. Each gets its id, so none has to be submitted as a new one.
func TestInterruptedSubmissions(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	sent := make(chan []byte, 1)
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			io.WriteString(w, "{}")
			return
		}
		body, _ := io.ReadAll(r.Body)
		sent <- body
		interrupt()
		<-r.Context().Done()
	}))
	defer node.Close()
	c, err := client.New(client.Config{URL: node.URL})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	var errs strings.Builder
	s := &submitter{node: c, many: true, timeout: time.Minute, out: io.Discard, errs: &errs}
	for _, o := range s.submit(ctx, []item{{value: []byte("a")}, {value: []byte("b")}, {value: []byte("c")}}) {
		s.printOutcome(o)
	}
	said := errs.String() + s.verdict().Error()
	for body := <-sent; len(body) > 0; {
		v, size := api.NextValue(body)
		if body = body[size:]; !strings.Contains(said, v.ID.String()) {
			t.Errorf("the id of %q is not in %q", v.Payload, said)
		}
	}
}

// A value whose proof does not come is not called refused.
func TestSubmissionWithoutAProof(t *testing.T) {
	id := batch.ValueID{7}
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			http.NotFound(w, r)
			return
		}
		json.NewEncoder(w).Encode(api.Receipt{Block: 3, ID: id})
	}))
	defer node.Close()
	c, err := client.New(client.Config{URL: node.URL})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	s := &submitter{node: c, id: &id, key: new(coin.PublicKey), timeout: time.Minute, out: io.Discard, errs: io.Discard}
	err = s.run(t.Context(), func(yield func([]byte, error) bool) { yield([]byte("hello"), nil) })
	if hinted, _ := errors.AsType[command.HintedError](err); !strings.Contains(hinted.Hint, "--id "+id.String()) {
		t.Errorf("%v, with the hint %q", err, hinted.Hint)
	}
}
