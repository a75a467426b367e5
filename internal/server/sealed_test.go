package server_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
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
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/server/submit"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
	"abad/seal"
)

func sealedValue(t *testing.T, n *node.Node, text string) batch.Value {
	t.Helper()
	key, err := coin.ParsePublicKey(n.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	id := n.Mempool.NewID()
	return batch.Value{ID: id, Payload: seal.New(key, id, []byte(text))}
}

func openingName(t *testing.T, v batch.Value) string {
	t.Helper()
	s, err := seal.Parse(v)
	if err != nil {
		t.Fatal(err)
	}
	return logstore.NameOf(s).String()
}

// fetch returns the status and the body of an answer. With a body, the request is a POST.
func fetch(t *testing.T, url string, body []byte, headers ...string) (int, []byte) {
	t.Helper()
	method := http.MethodGet
	if body != nil {
		method = http.MethodPost
	}
	r, err := http.NewRequestWithContext(t.Context(), method, url, bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode, data
}

func clientOf(t *testing.T, url string) *client.Client {
	t.Helper()
	c, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

func TestSealedValuesInReceiptsPagesAndStreams(t *testing.T) {
	c := apitest.StartCluster(t, 4, nil)
	n := c.Nodes[0]
	record := "abad/agreement/v1 is only text here"
	good, foreign := sealedValue(t, n, record), sealedValue(t, single(t), "for others")
	var want []string
	for _, s := range []struct {
		payload []byte
		id      string // "": the request has none
		state   api.Sealed
		text    string
	}{
		{good.Payload, n.Mempool.NewID().String(), api.SealedForged, ""},
		{[]byte("its id is taken"), good.ID.String(), "", ""},
		{good.Payload, "", api.SealedOpen, record},
		{foreign.Payload, "", api.SealedForeign, ""},
		{sealedValue(t, n, "cut").Payload[:200], "", api.SealedMalformed, ""},
		{[]byte("plain"), "", "", ""},
	} {
		var headers []string
		if s.id != "" {
			headers = []string{api.IDHeader, s.id}
		}
		_, body := fetch(t, c.URLs[0]+"/v1/values", s.payload, headers...)
		r := decode[api.Receipt](t, body)
		if r.Sealed != s.state || r.Block == 0 {
			t.Errorf("%s, want %q", body, s.state)
		}
		want = append(want, fmt.Sprintf("%x %s %q %v", s.payload, s.state, s.text, s.text != ""))
	}
	shown := func(e api.Entry) string {
		return fmt.Sprintf("%x %s %q %v", e.Value, e.Sealed, e.Text, len(e.Opening) == 96)
	}
	i := 0
	for e, err := range clientOf(t, c.URLs[2]).Stream(t.Context(), api.Position{}) {
		if err != nil || shown(e) != want[i] {
			t.Fatalf("the stream has %s, %v; want %s", shown(e), err, want[i])
		}
		if i++; i == len(want) {
			break
		}
	}
	page, err := clientOf(t, c.URLs[0]).Page(t.Context(), api.Position{}, 0)
	if err != nil || len(page.Values) != len(want) {
		t.Fatal(len(page.Values), err)
	}
	for i, e := range page.Values {
		if shown(e) != want[i] {
			t.Errorf("the page has %s, want %s", shown(e), want[i])
		}
	}
}

// late is a node whose readers get no openings until come is closed.
type late struct {
	server.Node
	come chan struct{}
}

func (l late) TryUnseal(height uint64, v batch.Value) (logstore.Unsealed, error) {
	select {
	case <-l.come:
		return l.Node.TryUnseal(height, v)
	default:
		s, _ := seal.Parse(v)
		return logstore.Unsealed{State: api.SealedPending, Name: logstore.NameOf(s)}, nil
	}
}

func (l late) WaitOpening(ctx context.Context, name logstore.OpeningName) error {
	select {
	case <-l.come:
		return l.Node.WaitOpening(ctx, name)
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// A stream waits at a value that is not open, and blocks no other reader. A page gives up, and says so.
func TestReadersOfAValueThatIsNotOpenYet(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	n := single(t)
	slow := late{server.Of(n), make(chan struct{})}
	url, _ := apitest.Serve(t, server.Config{Node: slow})
	for _, v := range []batch.Value{{ID: n.Mempool.NewID(), Payload: []byte("before")}, sealedValue(t, n, "one"), sealedValue(t, n, "two")} {
		if _, err := n.Mempool.Submit(t.Context(), v); err != nil {
			t.Fatal(err)
		}
	}
	c := clientOf(t, url)
	var got []string
	for e, err := range c.Stream(t.Context(), api.Position{}) {
		if err != nil {
			t.Fatal(err)
		}
		if got = append(got, string(e.Content())); len(got) == 3 {
			break
		}
		if len(got) == 1 {
			page, err := c.Page(t.Context(), api.Position{}, 0)
			if err != nil || len(page.Values) != 3 || page.Values[2].Sealed != api.SealedPending || page.Values[1].Content() != nil {
				t.Errorf("%+v, %v", page, err)
			}
			close(slow.come)
		}
	}
	if fmt.Sprint(got) != "[before one two]" {
		t.Error(got)
	}
}

func TestOpeningsForFollowers(t *testing.T) {
	t.Parallel()
	n := single(t)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	placed, unplaced := sealedValue(t, n, "placed"), openingName(t, sealedValue(t, n, "not placed"))
	if _, err := n.Mempool.Submit(t.Context(), placed); err != nil {
		t.Fatal(err)
	}
	if _, err := clientOf(t, url).Page(t.Context(), api.Position{}, 0); err != nil {
		t.Fatal(err)
	}
	most := openingName(t, placed) + strings.Repeat(","+unplaced, 63)
	_, body := fetch(t, url+"/v1/openings?of="+most, nil)
	if got := decode[api.Openings](t, body).Openings; len(got) != 64 || len(got[0].Signature) != 96 || got[1] != (api.Opening{}) {
		t.Errorf("%s", body)
	}
	for _, bad := range []string{"", "zz", unplaced + ",", unplaced[2:], most + "," + unplaced} {
		if status, body := fetch(t, url+"/v1/openings?of="+bad, nil); status != http.StatusBadRequest {
			t.Errorf("%.100s: %d %s", bad, status, body)
		}
	}
}

// A client that seals too much waits, in requests and on streams, and others do not.
func TestSealingTooMuchWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, err := server.New(server.Config{Node: unopened{apitest.New()}})
		if err != nil {
			t.Fatal(err)
		}
		post := func(payload string) int {
			r := httptest.NewRequest(http.MethodPost, "http://localhost/v1/values", strings.NewReader(payload))
			r.RemoteAddr = "127.0.0.1:1"
			w := httptest.NewRecorder()
			s.ServeHTTP(w, r)
			return w.Code
		}
		took := func(do func()) time.Duration {
			began := time.Now()
			do()
			return time.Since(began)
		}
		const sealed = "abad/sealed/v1"
		if d := took(func() {
			for range submit.SealedRate {
				post(sealed)
			}
			post("plain")
			_, err = s.ServeValues(t.Context(), bytes.NewReader(api.AppendValue(nil, client.NewID(), []byte(sealed)))) // another client
		}); d != 0 || err != nil {
			t.Errorf("within the limit: %s, %v", d, err)
		}
		if d := took(func() { post(sealed) }); d != time.Second/submit.SealedRate {
			t.Errorf("one past it: %s", d)
		}
		var refused atomic.Int64
		var waiting sync.WaitGroup
		for range 5*submit.SealedRate + 1 {
			waiting.Go(func() {
				if post(sealed) == http.StatusTooManyRequests {
					refused.Add(1)
				}
			})
		}
		if waiting.Wait(); refused.Load() != 1 {
			t.Errorf("%d are told to come again", refused.Load())
		}
		var body []byte
		for range 3 * submit.SealedRate {
			body = api.AppendValue(body, client.NewID(), []byte(sealed))
		}
		if d := took(func() { _, err = s.ServeValues(t.Context(), bytes.NewReader(body)) }); d != 2*time.Second || err != nil {
			t.Errorf("a stream of three seconds' values: %s, %v", d, err)
		}
	})
}

// unopened is a log under rules 0.
type unopened struct{ *apitest.Log }

func (unopened) Sealed(uint64, seal.KeyID, error) api.Sealed { return "" }
