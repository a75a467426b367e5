package server_test

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/server/submit"
	"abad/internal/testing/apitest"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

func TestByPosition(t *testing.T) {
	n := single(t)
	s := serve(t, func(c *server.Config) { c.Node = server.Of(n) })
	receipt := decode[api.Receipt](t, s.call("POST", "/v1/values", "signed", "Idempotency-Key", "deed").Body.Bytes())
	w := s.call("GET", "/v1/log/1.0", "")
	if e := decode[api.Entry](t, w.Body.Bytes()); w.Code != 200 || e.ID != receipt.ID || string(e.Value) != "signed" {
		t.Errorf("%d %s", w.Code, w.Body)
	}
	w = s.call("GET", "/v1/log/1.0/proof?fresh=true", "")
	key, err := coin.ParsePublicKey(n.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	p := decode[api.Proof](t, w.Body.Bytes())
	if err := proof.CheckValue(key, p); err != nil || len(p.IndexProof) == 0 || s.call("GET", "/v1/values/deed/proof", "").Body.String() != w.Body.String() {
		t.Errorf("%v: %s", err, w.Body)
	}
	for _, suffix := range []string{"", "/proof"} {
		s.want(s.call("GET", "/v1/log/1.1"+suffix, ""), 404, "has 1 values")
		s.want(s.call("GET", "/v1/log/0.0"+suffix, ""), 404, "no block 0")
		s.want(s.call("GET", "/v1/log/9.0"+suffix, ""), 404, "no block 9")
		s.want(s.call("GET", "/v1/log/1.x"+suffix, ""), 400, "not a position")

		s.want(s.call("GET", "/v1/values/other"+suffix+"?fresh=true", ""), 404, "is not in the log")
		w := s.call("GET", "/v1/values/other"+suffix, "")
		if s.want(w, 404, "is not in any block up to 1"); *decode[api.Error](t, w.Body.Bytes()).Height != 1 {
			t.Error(w.Body)
		}
	}
}

// The second server has seen no submission, as after a restart or at another node.
func TestNoAnswerRestsOnTheServersMemory(t *testing.T) {
	n := single(t)
	post := func(value string, headers ...string) (int, api.Receipt) {
		w := serve(t, func(c *server.Config) { c.Node = server.Of(n) }).call("POST", "/v1/values", value, append(headers, "Idempotency-Key", "order-17")...)
		if w.Code != 200 {
			return w.Code, api.Receipt{}
		}
		return w.Code, decode[api.Receipt](t, w.Body.Bytes())
	}
	_, first := post("pay 10")
	if status, again := post("pay 10"); status != 200 || again.Block != first.Block || n.Height() != first.Block {
		t.Errorf("a retry: %d %+v, at height %d", status, again, n.Height())
	}
	if status, _ := post("pay 99"); status != 409 {
		t.Errorf("other content: %d", status)
	}
	if status, _ := post("pay 99", api.OwnIDHeader, "true"); status != 200 {
		t.Errorf("other content under an own id: %d", status)
	}
	w := serve(t, func(c *server.Config) { c.Node = server.Of(n) }).call("GET", "/v1/values/order-17", "")
	if v := decode[api.Value](t, w.Body.Bytes()); v.Block != first.Block || !v.Others {
		t.Error(w.Body)
	}
}

func TestOneIDTwiceInAList(t *testing.T) {
	s, err := server.New(server.Config{Node: apitest.New()})
	if err != nil {
		t.Fatal(err)
	}
	var list []byte
	for _, payload := range []string{"pay 10", "pay 99", "pay 10"} {
		list = api.AppendValue(list, valueID(1), []byte(payload))
	}
	web := httptest.NewServer(s)
	defer web.Close()
	resp, err := http.Post(web.URL+"/v1/values/stream?ordered=true", api.StreamType, bytes.NewReader(list))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	(&valueStream{t: t, in: bufio.NewReader(resp.Body)}).want("1.0", "409", "1.0")
}

// lateEnqueuer enqueues nothing until all submissions are looked up.
type lateEnqueuer struct {
	*apitest.Log
	recalled *sync.WaitGroup
}

func (g lateEnqueuer) Recall(ctx context.Context, own bool, vs ...batch.Value) (int, submit.Ticket, error) {
	defer g.recalled.Done()
	return g.Log.Recall(ctx, own, vs...)
}

func (g lateEnqueuer) Enqueue(came time.Time, vs ...batch.Value) (submit.Ticket, error) {
	g.recalled.Wait()
	return g.Log.Enqueue(came, vs...)
}

func TestOneIDInSimultaneousRequests(t *testing.T) {
	const requests = 8
	log := lateEnqueuer{apitest.New(), new(sync.WaitGroup)}
	log.recalled.Add(requests)
	s := serve(t, func(c *server.Config) { c.Node = log })
	var all sync.WaitGroup
	for i := range requests {
		all.Go(func() { s.call("POST", "/v1/values", fmt.Sprint("pay ", i), "Idempotency-Key", "order-17") })
	}
	if all.Wait(); log.Height() != 1 {
		t.Errorf("%d values have one id", log.Height())
	}
}

func TestGoneNamesTheFirstBlock(t *testing.T) {
	log := apitest.New()
	s := serve(t, func(c *server.Config) { c.Node = log })
	for range 3 {
		s.call("POST", "/v1/values", "v")
	}
	log.Prune(2)
	for _, path := range []string{"/v1/log/1.0", "/v1/log?from=2"} {
		if w := s.call("GET", path, ""); w.Code != 410 || decode[api.Error](t, w.Body.Bytes()).First != 3 {
			t.Errorf("%s: %d %s", path, w.Code, w.Body)
		}
	}
}

// corruptHeaders cannot read any header.
type corruptHeaders struct{ *apitest.Log }

func (corruptHeaders) Block(uint64) (*ledger.Block, error) {
	return nil, errors.Join(store.ErrCorrupt, store.ErrDamaged)
}

func (c corruptHeaders) Prove(_ context.Context, height, _ uint64) (batch.Value, *proof.Proof, error) {
	_, err := c.Values(height)
	return batch.Value{}, nil, err
}

func TestPrunedValuesAreGoneDespiteACorruptHeader(t *testing.T) {
	log := corruptHeaders{apitest.New()}
	s := serve(t, func(c *server.Config) { c.Node = log })
	for range 2 {
		s.call("POST", "/v1/values", "v")
	}
	log.Prune(1)
	for _, path := range []string{"/v1/log/1.0", "/v1/log/1.0/proof", "/v1/log?from=1"} {
		s.want(s.call("GET", path, ""), 410, "the first available block is 2")
	}
}

// knowing has every value in its log, and counts those that it is shown.
type knowing struct {
	*apitest.Log
	shown *int
}

func (k knowing) Recall(_ context.Context, _ bool, vs ...batch.Value) (int, submit.Ticket, error) {
	*k.shown += len(vs)
	return 0, nil, mempool.ErrIDTaken
}

func TestTheWorkForAKnownListIsLinear(t *testing.T) {
	const values = 4000
	log := knowing{apitest.New(), new(int)}
	s, err := server.New(server.Config{Node: log})
	if err != nil {
		t.Fatal(err)
	}
	var list []byte
	for i := range values {
		list = api.AppendValue(list, batch.ValueID{byte(i), byte(i >> 8)}, []byte("v"))
	}
	web := httptest.NewServer(s)
	resp, err := http.Post(web.URL+"/v1/values/stream?ordered=true", api.StreamType, bytes.NewReader(list))
	if err != nil {
		t.Fatal(err)
	}
	(&valueStream{t: t, in: bufio.NewReader(resp.Body)}).want(slices.Repeat([]string{"409"}, values)...)
	resp.Body.Close()
	if web.Close(); *log.shown > 300*values {
		t.Errorf("%d lookups for %d values", *log.shown, values)
	}
}
