package server_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin/cointest"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/node/mempool"
	"abad/internal/protocol/agree"
	"abad/internal/server"
	"abad/internal/server/form"
	"abad/internal/testing/apitest"
)

const (
	someID  = "000102030405060708090a0b0c0d0e0f"
	otherID = "ff0102030405060708090a0b0c0d0e0f"
)

// payload returns the value at the position of a receipt.
func (s *served) payload(r api.Receipt) string {
	s.t.Helper()
	values, err := s.log.Values(r.Block)
	if err != nil || r.Index >= uint64(len(values)) {
		s.t.Fatalf("no value at %d.%d: %v", r.Block, r.Index, err)
	}
	if values[r.Index].ID != r.ID {
		s.t.Fatalf("the value at %d.%d has id %s, the receipt %s", r.Block, r.Index, values[r.Index].ID, r.ID)
	}
	return string(values[r.Index].Payload)
}

func TestForms(t *testing.T) {
	limit := strings.Repeat("x", batch.MaxValue)
	for _, c := range []struct {
		name, body, value, id string
		headers               []string
	}{
		{"raw", "hello", "hello", "", nil},
		{"raw bytes", "\x00\xff\n", "\x00\xff\n", "", []string{"Content-Type", "application/octet-stream"}},
		{"what curl -d sends", "a=b", "a=b", "", []string{"Content-Type", "application/x-www-form-urlencoded"}},
		{"text is no JSON", `{"text":"x"}`, `{"text":"x"}`, "", []string{"Content-Type", "text/plain; charset=latin1"}},
		{"identity", "x", "x", "", []string{"Content-Encoding", "identity"}},
		{"header id", "hello", "hello", someID, []string{"Idempotency-Key", strings.ToUpper(someID)}},
		{"base64", `{"value":"AP8="}`, "\x00\xff", "", []string{"Content-Type", "application/json"}},
		{"text", ` {"text":"gr\u00fc\u00df \"dich\""} `, `grüß "dich"`, "", []string{"Content-Type", "application/json; charset=UTF-8"}},
		{"JSON from Notepad", "\ufeff{\r\n\"Text\": \"\\ud83c\\udfb2\"\r\n}\r\n", "🎲", "", []string{"Content-Type", "application/json"}},
		{"a mark in raw bytes", "\ufeffx\r\n", "\ufeffx\r\n", "", []string{"Content-Type", "text/plain; charset=utf-16"}},
		{"other JSON", `{"text":"x"}`, "x", "", []string{"Content-Type", "application/vnd.api+json"}},
		{"JSON id", `{"text":"x","id":"` + someID + `"}`, "x", someID, []string{"Content-Type", "application/json"}},
		{"both ids", `{"text":"x","id":"` + someID + `"}`, "x", someID, []string{"Content-Type", "application/json", "Idempotency-Key", someID}},
		{"raw at the limit", limit, limit, "", nil},
		{"JSON at the limit", `{"value":"` + base64.StdEncoding.EncodeToString([]byte(limit)) + `"}`, limit, "", []string{"Content-Type", "application/json"}},
		{"escaped at the limit", `{"text":"` + strings.Repeat(`\u00fc`, batch.MaxValue/2) + `"}`, strings.Repeat("ü", batch.MaxValue/2), "", []string{"Content-Type", "application/json"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := serve(t, nil)
			w := s.call("POST", "/v1/values", c.body, c.headers...)
			s.want(w, 200, "")
			r := decode[api.Receipt](t, w.Body.Bytes())
			if r.Block != 1 || r.Index != 0 || r.MS < 0 || c.id != "" && r.ID.String() != c.id {
				t.Errorf("receipt %+v", r)
			}
			if w.Header().Get("Idempotency-Key") != r.ID.String() {
				t.Errorf("the header says %q", w.Header().Get("Idempotency-Key"))
			}
			if got := s.payload(r); got != c.value {
				t.Errorf("the log has %.40q, want %.40q", got, c.value)
			}
		})
	}
}

// The answer has exactly the documented members.
func TestReceiptDocument(t *testing.T) {
	s := serve(t, nil)
	s.log.Commit()
	w := s.call("POST", "/v1/values?wait=true&timeout=1m", "x", "Idempotency-Key", someID)
	var m map[string]json.RawMessage
	if err := json.Unmarshal(w.Body.Bytes(), &m); err != nil {
		t.Fatal(err)
	}
	if len(m) != 4 || string(m["block"]) != "2" || string(m["index"]) != "0" || string(m["id"]) != `"`+someID+`"` || m["ms"] == nil {
		t.Errorf("%s", w.Body)
	}
}

// A receipt says so if the node does not have the block yet.
func TestReceiptAhead(t *testing.T) {
	s := serve(t, nil)
	s.log.Behind()
	if r := decode[api.Receipt](t, s.call("POST", "/v1/values", "x").Body.Bytes()); !r.Ahead || r.Block != 1 {
		t.Errorf("receipt %+v", r)
	}
}

func TestRandomIDsDiffer(t *testing.T) {
	s := serve(t, nil)
	seen := map[batch.ValueID]bool{}
	for range 100 {
		r := decode[api.Receipt](t, s.call("POST", "/v1/values", "same").Body.Bytes())
		if seen[r.ID] {
			t.Fatalf("id %s twice", r.ID)
		}
		seen[r.ID] = true
	}
}

func TestSameIDIsSameValue(t *testing.T) {
	s := serve(t, nil)
	first := decode[api.Receipt](t, s.call("POST", "/v1/values", "x", "Idempotency-Key", someID).Body.Bytes())
	again := decode[api.Receipt](t, s.call("POST", "/v1/values", "x", "Idempotency-Key", someID).Body.Bytes())
	again.MS, first.MS = 0, 0
	if first != again {
		t.Errorf("%+v, then %+v", first, again)
	}
	w := s.call("POST", "/v1/values", "y", "Idempotency-Key", someID)
	s.want(w, 409, "another value")
	if w.Header().Get("Idempotency-Key") != someID {
		t.Error("the error does not say the id")
	}
}

func TestNotYet(t *testing.T) {
	for _, query := range []string{"wait=false", "timeout=1ms", "wait=true&timeout=1us"} {
		s := serve(t, nil)
		s.log.Hold()
		w := s.call("POST", "/v1/values?"+query, "x", "Idempotency-Key", someID)
		s.want(w, 202, "")
		if p := decode[api.Pending](t, w.Body.Bytes()); p.ID.String() != someID || !p.Pending {
			t.Errorf("%s: %+v", query, p)
		}
		s.log.Commit()
		w = s.call("POST", "/v1/values", "x", "Idempotency-Key", someID) // held again, but the id is known
		s.want(w, 200, "")
		if r := decode[api.Receipt](t, w.Body.Bytes()); r.Block != 1 {
			t.Errorf("%s: %+v", query, r)
		}
	}
}

func TestBadSubmissions(t *testing.T) {
	asJSON := []string{"Content-Type", "application/json"}
	kind := func(kind string) []string { return []string{"Content-Type", kind} }
	id := func(id string) []string { return []string{"Idempotency-Key", id} }
	over := strings.Repeat("x", batch.MaxValue+1)
	for _, c := range []struct {
		name, query, body string
		headers           []string
		status            int
		text              string
	}{
		{"long id", "", "x", id(strings.Repeat("x", 129)), 400, "1 to 128 characters"},
		{"no ASCII", "", "x", id("Bestellung für Müller"), 400, "Idempotency-Key"},
		{"empty id", "", "x", id(""), 400, "Idempotency-Key"},
		{"two ids", "", "x", append(id(someID), id(otherID)...), 400, "2 times"},
		{"JSON id", "", `{"text":"x","id":""}`, asJSON, 400, `"id"`},
		{"ids differ", "", `{"text":"x","id":"` + someID + `"}`, append(id(otherID), asJSON...), 400, "differ"},
		{"no JSON", "", `hello`, asJSON, 400, "JSON"},
		{"empty JSON", "", ``, asJSON, 400, "JSON"},
		{"JSON cut", "", `{"text":"x`, asJSON, 400, "unexpected EOF"},
		{"JSON array", "", `["x"]`, asJSON, 400, "JSON"},
		{"JSON number", "", `{"text":5}`, asJSON, 400, "text"},
		{"unknown member", "", `{"txet":"x"}`, asJSON, 400, "txet"},
		{"both", "", `{"text":"x","value":"eA=="}`, asJSON, 400, "both"},
		{"neither", "", `{"id":"` + someID + `"}`, asJSON, 400, "neither"},
		{"null", "", `{"text":null}`, asJSON, 400, "neither"},
		{"no base64", "", `{"value":"eA"}`, asJSON, 400, "lacks its padding"},
		{"a member twice", "", `{"text":"x","Text":"y"}`, asJSON, 400, "twice"},
		{"half a character", "", `{"text":"\ud83c"}`, asJSON, 400, "surrogate"},
		{"bytes in JSON", "", "{\"text\":\"\xff\"}", asJSON, 400, "UTF-8"},
		{"more JSON", "", `{"text":"x"}{}`, asJSON, 400, "after its end"},
		{"wait", "?wait=maybe", "x", nil, 400, "wait=maybe"},
		{"no unit", "?timeout=30", "x", nil, 400, "timeout=30"},
		{"no time", "?timeout=0s", "x", nil, 400, "timeout=0s"},
		{"back in time", "?timeout=-1s", "x", nil, 400, "timeout=-1s"},
		{"too long", "?timeout=5m1ns", "x", nil, 400, "5m0s"},
		{"contradiction", "?wait=false&timeout=1s", "x", nil, 400, "contradict"},
		{"mistyped", "?tiemout=1s", "x", nil, 400, `"tiemout"`},
		{"twice", "?wait=true&wait=false", "x", nil, 400, "2 times"},
		{"bad query", "?wait=%zz", "x", nil, 400, "malformed"},
		{"over the limit", "", over, nil, 413, "1048576"},
		{"value over", "", `{"text":"` + over + `"}`, asJSON, 413, "1048576"},
		{"JSON over", "", strings.Repeat(" ", batch.MaxValue*form.JSONSpelling+form.JSONAround+1), asJSON, 413, "octet-stream"},
		{"form", "", "x", kind("multipart/form-data; boundary=x"), 415, "multipart"},
		{"gzip", "", "x", []string{"Content-Encoding", "gzip"}, 415, "gzip"},
		{"charset", "", `{"text":"x"}`, kind("application/json; charset=latin1"), 415, "latin1"},
		{"bad type", "", "x", kind("application/"), 415, "Content-Type"},
		{"empty", "", "", nil, 422, "empty"},
		{"empty text", "", `{"text":""}`, asJSON, 422, "empty"},
		{"empty value", "", `{"value":""}`, asJSON, 422, "empty"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := serve(t, nil)
			s.want(s.call("POST", "/v1/values"+c.query, c.body, c.headers...), c.status, c.text)
			if s.log.Height() != 0 || s.log.Queued() != 0 {
				t.Error("the log has it all the same")
			}
		})
	}
}

// A body without a length is measured while it arrives.
func TestUnknownLength(t *testing.T) {
	for size, status := range map[int]int{0: 422, 1: 200, 4096: 200, 4097: 200, 65536: 200, batch.MaxValue: 200, batch.MaxValue + 1: 413} {
		s := serve(t, nil)
		r := request("POST", "/v1/values", strings.Repeat("x", size))
		r.ContentLength = -1
		w := s.do(r)
		s.want(w, status, "")
		if status == 200 {
			if got := s.payload(decode[api.Receipt](t, w.Body.Bytes())); len(got) != size {
				t.Errorf("%d bytes of %d", len(got), size)
			}
		}
	}
}

func TestNodeSaysNo(t *testing.T) {
	s := serve(t, nil)
	s.log.Busy(1)
	w := s.call("POST", "/v1/values", "x")
	s.want(w, 429, "waiting")
	if w.Header().Get("Retry-After") != "1" || len(w.Header().Get("Idempotency-Key")) != 32 {
		t.Errorf("%v", w.Header())
	}
	s.log.Stop()
	w = s.call("POST", "/v1/values", "x")
	s.want(w, 503, "stopping")
	if w.Header().Get("Retry-After") == "" {
		t.Error("no Retry-After")
	}
}

// A node stops while a value waits.
func TestStopsWhileWaiting(t *testing.T) {
	s := serve(t, nil)
	s.log.Hold()
	queued := s.log.Changed()
	go func() { <-queued; s.log.Stop() }()
	s.want(s.call("POST", "/v1/values", "x"), 503, "may still be decided")
}

func TestManyAtOnce(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	const clients, each = 64, 20
	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: clients}}
	defer client.CloseIdleConnections()
	errs := make(chan error, clients)
	for c := range clients {
		go func() {
			for i := range each {
				if err := post(client, url+"/v1/values", fmt.Sprint(c, " ", i)); err != nil {
					errs <- err
					return
				}
			}
			errs <- nil
		}()
	}
	for range clients {
		if err := <-errs; err != nil {
			t.Fatal(err)
		}
	}
	seen := map[string]bool{}
	for h := uint64(1); h <= log.Height(); h++ {
		values, _ := log.Values(h)
		for _, v := range values {
			seen[string(v.Payload)] = true
		}
	}
	if len(seen) != clients*each {
		t.Errorf("%d values of %d", len(seen), clients*each)
	}
}

func post(client *http.Client, url, body string) error {
	resp, err := client.Post(url, "", strings.NewReader(body))
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	var r api.Receipt
	if resp.StatusCode != 200 {
		return fmt.Errorf("status %s", resp.Status)
	}
	return json.NewDecoder(resp.Body).Decode(&r)
}

// finder searches another node's log.
type finder struct {
	server.Node
	log *node.Node
}

func (f finder) Find(ctx context.Context, id batch.ValueID) (mempool.Receipt, error) {
	return f.log.Find(ctx, id)
}

// A client with an id but no receipt can ask for the state of a value: waiting, in a block, or
// unknown.
func TestValueByID(t *testing.T) {
	n := single(t)
	r, err := n.Mempool.Submit(t.Context(), batch.Value{ID: valueID(9), Payload: []byte("by another way")})
	if err != nil {
		t.Fatal(err)
	}
	s := serve(t, func(c *server.Config) { c.Node = finder{c.Node, n} })
	log := s.log
	log.Hold()
	path := "/v1/values/" + valueID(1).String()
	s.want(s.call("GET", path, ""), 404, "is not in any block up to")
	ask := func(path string) api.Value {
		t.Helper()
		w := s.call("GET", path, "")
		s.want(w, 200, "")
		return decode[api.Value](t, w.Body.Bytes())
	}
	if w := s.call("POST", "/v1/values?wait=false", "x", "Idempotency-Key", valueID(1).String()); w.Code != 202 {
		t.Fatalf("%d %s", w.Code, w.Body)
	}
	if got := ask(path); got != (api.Value{ID: valueID(1), State: "pending"}) {
		t.Errorf("%+v", got)
	}
	log.Commit()
	if got := ask(path); got != (api.Value{ID: valueID(1), State: "decided", Block: 1}) {
		t.Errorf("%+v", got)
	}
	if got := ask("/v1/values/" + valueID(9).String()); got != (api.Value{ID: valueID(9), State: "decided", Block: r.Block, Index: r.Index}) {
		t.Errorf("%+v, want %+v", got, r)
	}
	s.want(s.call("GET", "/v1/values/%C3%A9", ""), 400, "printable ASCII")
}

// pruning is a node at which any value may have been in a pruned block.
type pruning struct{ server.Node }

func (pruning) Find(context.Context, batch.ValueID) (mempool.Receipt, error) {
	return mempool.Receipt{}, logstore.ErrPruned
}

// The retry of a pruned value is not pending: the log has it, and will not take it again.
func TestLookupOfARetryAfterPruning(t *testing.T) {
	s := serve(t, func(c *server.Config) { c.Node = pruning{c.Node} })
	s.log.Hold()
	for key, want := range map[string]int{"fff00000-0000-7000-8000-000000000001": 410, "01900000-0000-7000-8000-000000000001": 410, "a-text": 200} {
		if w := s.call("POST", "/v1/values?wait=false", "x", "Idempotency-Key", key); w.Code != 202 {
			t.Fatalf("%s: %d %s", key, w.Code, w.Body)
		}
		s.want(s.call("GET", "/v1/values/"+key, ""), want, "")
	}
}

// lost is a node that no longer has the blocks that could have a value.
type lost struct{ server.Node }

func (lost) Find(context.Context, batch.ValueID) (mempool.Receipt, error) {
	return mempool.Receipt{}, logstore.ErrUnsure
}

// Whoever cannot tell whether the log has a value does not say that it has not.
func TestNodeThatCannotTell(t *testing.T) {
	s := serve(t, func(c *server.Config) { c.Node = lost{c.Node} })
	for _, path := range []string{"", "/proof"} {
		s.want(s.call("GET", "/v1/values/"+valueID(1).String()+path, ""), 503, "cannot tell")
	}
}

// A client cannot put a record into the log. The values around it are taken.
func TestOnlyNodesWriteRecords(t *testing.T) {
	s := serve(t, nil)
	p, err := agree.Domain{}.Propose(cointest.Signers(4, 2, 1)[0], 0, 0, "x", []byte("a"))
	if err != nil {
		t.Fatal(err)
	}
	record := string(p.Encode())
	s.want(s.call("POST", "/v1/values", record), 400, "only nodes")
	if w := s.call("POST", "/v1/values", record+"x"); w.Code != 200 {
		t.Errorf("what looks similar: %d %s", w.Code, w.Body)
	}
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		v := p.values()
		v.send("a", record, "b")
		v.close()
		v.want("1.0", "400", "2.0")
		v.wantEnd()
	})
}

// Records that nodes put into the log are shown only on request, with their type. Values of clients
// that look similar stay values.
func TestRecordsAreHidden(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	p, err := agree.Domain{}.Propose(cointest.Signers(4, 2, 1)[0], 0, 0, "x", []byte("a"))
	if err != nil {
		t.Fatal(err)
	}
	record := string(p.Encode())
	log.Hold()
	for i, payload := range []string{"a", record, "b", record, record + "x"} {
		if i == 3 {
			log.Commit()
		}
		if _, err := log.Enqueue(t0, batch.Value{ID: valueID(i), Payload: []byte(payload)}); err != nil {
			t.Fatal(err)
		}
	}
	log.Commit()
	for records, want := range map[bool]string{false: "1.0 1.2 2.1", true: "1.0 1.1agreement 1.2 2.0agreement 2.1"} {
		c, err := client.New(client.Config{URL: url, Records: records})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		var page, stream []string
		for e, err := range c.Log(t.Context(), client.Position{Block: 1}) {
			if err != nil {
				t.Fatal(err)
			}
			page = append(page, fmt.Sprint(e.Position(), e.Type))
		}
		for e, err := range c.Stream(t.Context(), client.Position{Block: 1}) {
			if err != nil {
				t.Fatal(err)
			}
			if stream = append(stream, fmt.Sprint(e.Position(), e.Type)); e.Position().String() == "2.1" {
				break
			}
		}
		if strings.Join(page, " ") != want || strings.Join(stream, " ") != want {
			t.Errorf("records %v: %v and %v, want %s", records, page, stream, want)
		}
	}
	s := serve(t, func(c *server.Config) { c.Node = log })
	plain := decode[api.Page](t, s.call("GET", "/v1/log?limit=2", "").Body.Bytes())
	if len(plain.Values) != 2 || plain.Values[1].Index != 2 || plain.Next.String() != "2.1" {
		t.Errorf("%+v", plain)
	}
	s.want(s.call("GET", "/v1/log?records=maybe", ""), 400, "neither true nor false")
}

// A receipt has the same headers as other answers, although it takes a shorter way.
func TestHeadersOfAReceipt(t *testing.T) {
	s := serve(t, func(c *server.Config) { c.Origins = []string{"https://friend.example"} })
	for _, s := range []*served{serve(t, nil), s} {
		receipt, other := s.call("POST", "/v1/values", "x").Header(), s.call("GET", "/v1/status", "").Header()
		for name, want := range other {
			if got := receipt[name]; len(got) != len(want) || name != api.RequestIDHeader && name != "Content-Length" && !slices.Equal(got, want) {
				t.Errorf("%s is %q, and elsewhere %q", name, got, want)
			}
		}
	}
}
