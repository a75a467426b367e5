package server_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin/cointest"
	"abad/internal/agree"
	"abad/internal/logstore"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/server/apitest"
)

// finder searches another node's log.
type finder struct {
	server.Node
	log *node.Node
}

func (f finder) Find(ctx context.Context, id batch.ValueID) (node.Receipt, error) {
	return f.log.Find(ctx, id)
}

// A client with an id but no receipt can ask for the state of a value: waiting, in a block, or
// unknown.
func TestValueByID(t *testing.T) {
	n := single(t)
	r, err := n.Submit(t.Context(), batch.Value{ID: valueID(9), Payload: []byte("by another way")})
	if err != nil {
		t.Fatal(err)
	}
	s := serve(t, func(c *server.Config) { c.Node = finder{c.Node, n} })
	log := s.log
	log.Hold()
	path := "/v1/values/" + valueID(1).String()
	s.want(s.call("GET", path, ""), 404, "is not in the log")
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

// lost is a node that no longer has the blocks that could have a value.
type lost struct{ server.Node }

func (lost) Find(context.Context, batch.ValueID) (node.Receipt, error) {
	return node.Receipt{}, logstore.ErrUnsure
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
