package client_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/proof"
)

// The first node changes one thing in what a real node answers. Alone it gets an error, and otherwise it is passed over.
func TestCheckedReadsBesideALiar(t *testing.T) {
	honest, key := realNode(t)
	web := httptest.NewServer(honest)
	defer web.Close()
	c := sealer(t, key, honest)
	ctx := t.Context()
	values := []batch.Value{{ID: c.NewID(), Payload: []byte("pay 10")}, {ID: c.NewID(), Payload: []byte("pay 99")}}
	for _, a := range must(connect(t, client.Config{URL: web.URL}).SubmitOrdered(ctx, values)) {
		if a.Err != nil || a.Receipt.Block != 1 {
			t.Fatalf("%+v", a)
		}
	}
	bid := must(c.SubmitSealed(ctx, []byte("I bid 120")))
	must(c.Proof(ctx, bid.ID)) // all is certified

	get := func(c *client.Client) (any, error) { return c.Get(ctx, values[0].ID) }
	getAt := func(c *client.Client) (any, error) { return c.GetAt(ctx, client.Position{Block: 1}) }
	proofAt := func(c *client.Client) (any, error) { return c.ProofAt(ctx, client.Position{Block: 1}) }
	for name, lie := range map[string]struct {
		read    func(*client.Client) (any, error)
		instead string // the path that it answers, if the proof of 1.0 is asked for
		changes []string
	}{
		"other bytes":        {get, "", []string{`"value":"[^"]*"`, `"value":"cGF5IDk5"`}},
		"another index":      {get, "", []string{`"index":0`, `"index":1`}},
		"another value":      {getAt, "/v1/log/1.1/proof", nil},
		"moved":              {getAt, "/v1/log/1.1/proof", []string{`"index":1`, `"index":0`}},
		"moved and unproved": {proofAt, "/v1/log/1.1/proof", []string{`"index":1`, `"index":0`, `,"index_proof":"[^"]*"`, ``}},
		"another text": {
			func(c *client.Client) (any, error) { return c.Get(ctx, bid.ID) }, "", []string{`"text":"[^"]*"`, `"text":"SSBiaWQgMQ=="`},
		},
		"another time": {
			func(c *client.Client) (any, error) { return c.CertifiedBlock(ctx, 1) }, "", []string{`"time":1`, `"time":2`},
		},
		"other randomness": {
			func(c *client.Client) (any, error) { return c.Beacon(ctx, 1) }, "", []string{`"randomness":"[^"]*"`, `"randomness":"` + strings.Repeat("7", 64) + `"`},
		},
	} {
		liar := altering(honest, "/v1/log/1.0/proof", lie.instead, lie.changes...)
		if got, err := lie.read(sealer(t, key, liar)); !errors.Is(err, proof.ErrInvalid) && !errors.Is(err, client.ErrProtocol) {
			t.Errorf("%s, alone: %+v, %v", name, got, err)
		}
		want := must(lie.read(c))
		if got, err := lie.read(sealer(t, key, liar, honest, honest, honest)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v, %v; want %+v", name, got, err, want)
		}
	}

	silent := altering(honest, "", "", `"sealed":"open"`, `"sealed":"expired"`)
	if e, err := sealer(t, key, silent, honest).Get(ctx, bid.ID); err != nil || string(e.Text) != "I bid 120" {
		t.Errorf("beside a node that denies the text: %+v, %v", e, err)
	}
	if e, err := sealer(t, key, silent).Get(ctx, bid.ID); err != nil || e.Text != nil || e.Opening != "" {
		t.Errorf("at that node alone: %+v, %v", e, err)
	}
	stale := altering(honest, "", "", `{"round":.*}`, string(must(json.Marshal(must(c.Beacon(ctx, 1))))))
	if b, err := freshOf(t, stale, honest.ServeHTTP).Beacon(ctx, 0); err != nil || b.Round != bid.Block {
		t.Errorf("beside a node that gives an old beacon as the latest: %+v, %v", b, err)
	}
	discarded := altering(honest, "", "", `{"round":\d+`, `{"round":1000`)
	if b, err := freshOf(t, discarded, honest.ServeHTTP, honest.ServeHTTP).Beacon(ctx, 0); err != nil || b.Round != bid.Block {
		t.Errorf("beside a node that gives the beacon of a discarded block: %+v, %v", b, err)
	}
	early := func(next http.HandlerFunc) http.HandlerFunc { // like the first releases
		return func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Has("fresh") {
				r.URL.RawQuery = "unknown=true"
			}
			next(w, r)
		}
	}
	if b, err := clientOf(t, client.Config{}, early(stale), honest.ServeHTTP).Beacon(ctx, 0); err == nil && b.Round != bid.Block {
		t.Errorf("beside a node that feigns an earlier release: %+v", b)
	}
	if b, err := clientOf(t, client.Config{}, early(honest.ServeHTTP), early(honest.ServeHTTP)).Beacon(ctx, 0); err != nil || b.Round != bid.Block {
		t.Errorf("at nodes of an earlier release: %+v, %v", b, err)
	}
}

// altering answers a path like another one, unless that is "". changes has patterns, each with its replacement.
func altering(honest http.Handler, path, instead string, changes ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r = r.Clone(context.Background()); instead != "" && r.URL.Path == path {
			r.URL.Path, r.URL.RawQuery = instead, ""
		}
		truth := httptest.NewRecorder()
		honest.ServeHTTP(truth, r)
		body := truth.Body.Bytes()
		for i := 0; i < len(changes); i += 2 {
			body = regexp.MustCompile(changes[i]).ReplaceAll(body, []byte(changes[i+1]))
		}
		w.WriteHeader(truth.Code)
		w.Write(body)
	}
}

// realNode returns the API of a node that is a cluster of its own, and its key.
func realNode(t *testing.T) (http.Handler, *coin.PublicKey) {
	m := testnet.NewMembers(t, 1)
	n, group := apitest.OpenNode(t, m, 0, nil), m.CoinKeys[0].Group()
	testnet.Go(t, n.Run)
	eras := func() (api.Eras, error) {
		return api.Eras{Key: group.PublicKey().String(), Links: codec.Marshal([]proof.Link{})}, nil
	}
	return must(server.New(server.Config{Node: server.Of(n), Eras: eras})), group.PublicKey()
}
