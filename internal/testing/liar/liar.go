// Package liar makes the host of an application lie to its users, for tests and for abad play. The host
// behind it stays honest, so its state is right, and comparing hashes does not give it away.
package liar

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Way is a way to lie.
type Way string

// Lies about a command that is not carried out.
const (
	MadeUp  Way = "made-up"  // a result
	FarNext Way = "far-next" // 409, "refused", and a next number from ninety years ahead
)

// Lies about a command that is carried out.
const (
	Refused     Way = "refused"      // 422, with the true block and index
	Renumber    Way = "renumber"     // 409, "refused", and a next number that is plausible
	Forbidden   Way = "forbidden"    // 403, "refused"
	Unavailable Way = "unavailable"  // 503
	HangUp      Way = "hang-up"      // the connection is closed
	Silent      Way = "silent"       // nothing, until the user gives up
	WrongResult Way = "wrong-result" // at the true position
	WrongBlock  Way = "wrong-block"  // the true result, at a block far ahead
)

// Other lies.
const (
	Cluster     Way = "cluster"      // GET /status names another cluster
	WrongAnswer Way = "wrong-answer" // to questions; events have ids far ahead
	WrongProof  Way = "wrong-proof"  // in what abad play passes on from its node: attestations and beacons
	Clock       Way = "clock"        // the header Date is a day ahead
	Endless     Way = "endless"      // answers to commands and questions never end
)

// OfCommands are the ways to lie about a command.
var OfCommands = []Way{MadeUp, FarNext, Refused, Renumber, Forbidden, Unavailable, HangUp, Silent, WrongResult, WrongBlock, Endless}

// Ways are all ways.
var Ways = slices.Concat(OfCommands, []Way{Cluster, WrongAnswer, WrongProof, Clock})

// farBlock is a height that no log reaches, and that JavaScript can count to.
const farBlock = 1 << 50

// maxCommand is more than a host takes.
const maxCommand = 1 << 20

// Host is a host that lies.
type Host struct {
	honest http.Handler
	ways   []Way
	told   atomic.Int64
	mu     sync.Mutex
	random *rand.Rand
}

// New returns a host that lies in these ways, or in all if none is named. It lies whenever one of them fits a
// request, and the seed chooses which. But GET /status is false only as often as [Cluster] is drawn from all of
// the ways: users would not get any further. The routes may be below any path.
func New(honest http.Handler, seed uint64, ways ...Way) *Host {
	if len(ways) == 0 {
		ways = Ways
	}
	return &Host{honest: honest, ways: ways, random: rand.New(rand.NewPCG(seed, 0))}
}

// Proxy returns the host at a URL as a handler for [New].
func Proxy(host *url.URL) http.Handler {
	return &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(host) },
		ModifyResponse: func(r *http.Response) error {
			r.Header.Del("Date") // the liar has its own
			return nil
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	}
}

// Told returns how many requests have got a lie.
func (h *Host) Told() int64 { return h.told.Load() }

// choose draws one of the host's ways that fit, or returns "".
func (h *Host) choose(fit ...Way) Way {
	fit = slices.DeleteFunc(slices.Clone(h.ways), func(w Way) bool { return !slices.Contains(fit, w) })
	if len(fit) == 0 {
		return ""
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return fit[h.random.IntN(len(fit))]
}

func (h *Host) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if slices.Contains(h.ways, Clock) {
		w.Header().Set("Date", time.Now().Add(24*time.Hour).UTC().Format(http.TimeFormat))
	}
	var way Way
	switch path := r.URL.Path; {
	case strings.Contains(path, "/ask/"):
		way = h.choose(WrongAnswer, Endless)
	case strings.HasPrefix(path, "/node/"):
		way = h.choose(WrongProof)
	case strings.HasSuffix(path, "/commands") && r.Method == http.MethodPost:
		way = h.choose(OfCommands...)
	case strings.HasSuffix(path, "/status") && h.choose(Ways...) == Cluster:
		way = Cluster
	}
	if way == "" {
		h.honest.ServeHTTP(w, r)
		return
	}
	h.told.Add(1)
	if way == WrongAnswer && follows(r) {
		h.honest.ServeHTTP(&events{ResponseWriter: w}, r)
		return
	}
	w.Header().Set("Access-Control-Allow-Origin", "*")
	w.Header().Set("Content-Type", "application/json")
	switch way {
	case Endless:
		endless(w, r)
	case WrongAnswer, WrongProof, Cluster:
		h.falseDocument(w, r, way)
	default:
		h.falseOutcome(w, r, way)
	}
}

func follows(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept"), "text/event-stream")
}

func (h *Host) truth(r *http.Request) *httptest.ResponseRecorder {
	truth := httptest.NewRecorder()
	h.honest.ServeHTTP(truth, r)
	return truth
}

type object = map[string]any

func (h *Host) falseOutcome(w http.ResponseWriter, r *http.Request, way Way) {
	done := struct {
		Block, Index uint64
		Result       json.RawMessage
	}{Block: 1, Result: []byte("1000000")}
	// A server notices that the user has gone only after the whole request, which a host that is down does not read.
	command, _ := io.ReadAll(io.LimitReader(r.Body, maxCommand))
	r.Body = io.NopCloser(bytes.NewReader(command))
	if way != MadeUp && way != FarNext {
		json.Unmarshal(h.truth(r).Body.Bytes(), &done) // if it was not carried out, the lie is a bolder one
	}
	reply := func(status int, document object) {
		w.WriteHeader(status)
		json.NewEncoder(w).Encode(document) // an error means that the user has gone
	}
	renumber := func(ahead time.Duration) {
		reply(http.StatusConflict, object{"error": "this number was used before", "outcome": "refused", "next": time.Now().Add(ahead).UnixMilli() * 64})
	}
	switch way {
	case MadeUp:
		reply(http.StatusOK, object{"block": done.Block, "index": done.Index, "result": done.Result})
	case WrongResult:
		reply(http.StatusOK, object{"block": done.Block, "index": done.Index, "result": falsify(done.Result)})
	case WrongBlock:
		reply(http.StatusOK, object{"block": done.Block + farBlock, "index": done.Index, "result": done.Result})
	case FarNext:
		renumber(90 * 365 * 24 * time.Hour)
	case Renumber:
		renumber(time.Second)
	case Refused:
		reply(http.StatusUnprocessableEntity, object{"error": "a lie: that is not possible", "outcome": "refused", "block": done.Block, "index": done.Index})
	case Forbidden:
		reply(http.StatusForbidden, object{"error": "the signature is not the user's", "outcome": "refused"})
	case Unavailable:
		reply(http.StatusServiceUnavailable, object{"error": "the host cannot reach its node", "outcome": "unknown"})
	case Silent:
		<-r.Context().Done()
		fallthrough
	case HangUp:
		panic(http.ErrAbortHandler)
	}
}

func (h *Host) falseDocument(w http.ResponseWriter, r *http.Request, way Way) {
	truth := h.truth(r)
	body := truth.Body.Bytes()
	var fields map[string]json.RawMessage
	switch {
	case truth.Code != http.StatusOK:
	case way == WrongAnswer:
		body = falsify(body)
	case json.Unmarshal(body, &fields) == nil && fields != nil:
		other := json.RawMessage(`"` + strings.Repeat("ab", 32) + `"`) // both hexadecimal and base64
		if way == Cluster {
			fields["cluster"] = other
		} else {
			maps.Copy(fields, map[string]json.RawMessage{"randomness": other, "value": other, "certificate": other})
		}
		body, _ = json.Marshal(fields) // they were JSON before
	}
	w.WriteHeader(truth.Code)
	w.Write(body)
}

// events falsifies a stream, line by line.
type events struct {
	http.ResponseWriter
	rest []byte // of a line
}

func (e *events) Unwrap() http.ResponseWriter { return e.ResponseWriter }

func (e *events) WriteHeader(status int) {
	e.Header().Del("Content-Length") // of the truth
	e.ResponseWriter.WriteHeader(status)
}

func (e *events) Write(piece []byte) (int, error) {
	e.rest = append(e.rest, piece...)
	for {
		line, rest, whole := bytes.Cut(e.rest, []byte("\n"))
		if !whole {
			return len(piece), nil
		}
		e.rest = rest
		if data, is := bytes.CutPrefix(line, []byte("data: ")); is {
			line = fmt.Appendf(nil, "data: %s", falsify(data))
		} else if id, is := bytes.CutPrefix(line, []byte("id: ")); is {
			block, _ := strconv.ParseUint(string(id), 10, 64) // any will do
			line = fmt.Appendf(nil, "id: %d", block+farBlock)
		}
		if _, err := fmt.Fprintf(e.ResponseWriter, "%s\n", line); err != nil {
			return 0, err
		}
	}
}

// endless writes one text until the reader has gone.
func endless(w http.ResponseWriter, r *http.Request) {
	begin := `{"block":1,"index":0,"result":"`
	if follows(r) {
		w.Header().Set("Content-Type", "text/event-stream")
		begin = "id: 1\ndata: \""
	}
	io.Copy(io.Discard, r.Body) // or the server does not notice that the reader has gone
	out := bufio.NewWriterSize(w, 32<<10)
	for _, err := out.WriteString(begin); err == nil && r.Context().Err() == nil; {
		_, err = out.WriteString("and so on, and so on, ")
	}
}

// falsify returns other JSON, if possible of the same shape, so that a page would show it.
func falsify(truth []byte) json.RawMessage {
	var value any
	d := json.NewDecoder(bytes.NewReader(truth))
	d.UseNumber()
	d.Decode(&value)                    // what is no JSON stays nil
	before, _ := json.Marshal(value)    // it was JSON before
	lie, _ := json.Marshal(bend(value)) // and still is
	if bytes.Equal(before, lie) {
		return []byte(`"a lie"`)
	}
	return lie
}

// bend changes all whole numbers, truth values, and texts that people have written.
func bend(value any) any {
	switch v := value.(type) {
	case json.Number:
		if n, err := v.Int64(); err == nil {
			return n + 1
		}
	case bool:
		return !v
	case []any:
		for i := range v {
			v[i] = bend(v[i])
		}
	case object:
		for name := range v {
			if v[name] = bend(v[name]); name == "text" {
				v[name] = "a lie"
			}
		}
	}
	return value
}
