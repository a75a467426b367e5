package server_test

import (
	"context"
	"encoding/hex"
	"strings"
	"testing"
	"testing/synctest"

	"abad/api"
	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/server"
	"abad/proof"
)

// speechless is a node whose driver never answers.
type speechless struct{ server.Node }

func (speechless) Epochs(ctx context.Context) (api.Epochs, error) {
	<-ctx.Done()
	return api.Epochs{}, context.Cause(ctx)
}

func (speechless) Links(context.Context) (api.Links, error) {
	return api.Links{Views: []api.View{{Node: 0}, {Node: 1, Error: "no link"}, {Node: 2, Error: strings.Repeat("x", 1000)}}}, nil
}

func (speechless) Epoch(uint64) (api.EpochView, error) { return api.EpochView{}, logstore.ErrNotFound }

func TestWatchAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) { c.Node = speechless{c.Node} })
		s.want(s.call("GET", "/v1/epochs", ""), 503, "stuck")
		for _, path := range []string{"/v1/epochs", "/v1/links", "/v1/activity"} {
			s.want(s.call("GET", path+"?x=1", ""), 400, `"x"`)
			s.want(s.call("POST", path, ""), 405, "GET")
		}
		s.want(s.call("GET", "/v1/epochs/7", ""), 404, "epoch 7")
		s.want(s.call("GET", "/v1/epochs/x", ""), 400, "not an epoch")
		s.want(s.call("GET", "/v1/epochs/7?x=1", ""), 400, `"x"`)
		w := s.call("GET", "/v1/links", "")
		s.want(w, 200, "")
		l := decode[api.Links](t, w.Body.Bytes())
		if l.Views[0].Error != "" || l.Views[1].Error != "no link" || !strings.HasSuffix(l.Views[2].Error, "x...") {
			t.Errorf("%s", w.Body)
		}
	})
}

// A new node without peers has nothing to list, and says so with empty lists.
func TestNoListIsNull(t *testing.T) {
	n := single(t)
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(n) })
	for _, path := range []string{"/v1/status", "/v1/epochs", "/v1/links", "/v1/activity"} {
		w := s.call("GET", path, "")
		s.want(w, 200, "")
		if strings.Contains(w.Body.String(), "null") {
			t.Errorf("%s: null instead of an empty list: %s", path, w.Body)
		}
	}
}

// forger returns proofs of the right value with one part changed.
type forger struct {
	server.Node
	change func(*proof.Proof, *batch.Value)
}

func (f forger) Prove(ctx context.Context, height, index uint64) (batch.Value, *proof.Proof, error) {
	v, p, err := f.Node.Prove(ctx, height, index)
	if err == nil {
		f.change(p, &v)
	}
	return v, p, err
}

// The check accepts a correct proof, and says what is wrong with the store or with a bad proof.
func TestCheck(t *testing.T) {
	n := single(t)
	if _, err := n.Mempool.Submit(t.Context(), batch.Value{ID: batch.ValueID{1}, Payload: []byte("hello")}); err != nil {
		t.Fatal(err)
	}
	if err := n.WaitCertificate(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		change func(*proof.Proof, *batch.Value)
		valid  bool
	}{
		"as it is":      {func(*proof.Proof, *batch.Value) {}, true},
		"certificate":   {func(p *proof.Proof, _ *batch.Value) { p.Certificate[5] ^= 1 }, false},
		"another value": {func(_ *proof.Proof, v *batch.Value) { v.Payload = []byte("hellO") }, false},
		"another time":  {func(p *proof.Proof, _ *batch.Value) { p.Header.Time++ }, false},
	} {
		s := serve(t, func(conf *server.Config) { conf.Node = forger{server.Of(n), c.change} })
		w := s.call("GET", "/v1/log/1.0/check", "")
		s.want(w, 200, "")
		if got := decode[api.Check](t, w.Body.Bytes()); got.Valid != c.valid || (got.Error == "") != c.valid || got.Key != hex.EncodeToString(n.PublicKey()) {
			t.Errorf("%s: %+v", name, got)
		}
	}
	s := serve(t, func(conf *server.Config) { conf.Node = server.Of(n) })
	s.want(s.call("GET", "/v1/log/1.1/check", ""), 404, "1 values")
	s.want(s.call("GET", "/v1/log/2.0/check", ""), 404, "no block 2")
	s.want(s.call("GET", "/v1/log/x/check", ""), 400, "12.3")
	s.want(s.call("GET", "/v1/log/1.0/check?x=1", ""), 400, `"x"`)

	later := serve(t, func(conf *server.Config) { conf.Node = early{server.Of(n)} })
	later.want(later.call("GET", "/v1/log/1.0/check", ""), 404, "no certificate yet")
}

// early is a node without certificates.
type early struct{ server.Node }

func (early) Prove(context.Context, uint64, uint64) (batch.Value, *proof.Proof, error) {
	return batch.Value{}, nil, logstore.ErrNotFound
}
