package server_test

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/httpio"
	"abad/internal/server"
	"abad/internal/server/read"
	"abad/internal/testing/tier"
	"abad/proof"
	"abad/topic"
)

// lines is a log that a test reads while the server runs.
type lines struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lines) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *lines) want(t *testing.T, texts ...string) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, text := range texts {
		if !strings.Contains(l.text.String(), text) {
			t.Errorf("the log lacks %q:\n%s", text, &l.text)
		}
	}
}

// bulky is a node that makes new values for each read, as a store does, and writes much at once.
type bulky struct{ server.Node }

func (b bulky) Values(height uint64) ([]batch.Value, error) {
	stored, err := b.Node.Values(height)
	var values []batch.Value
	for _, v := range stored {
		values = append(values, batch.Value{ID: v.ID, Payload: bytes.Clone(v.Payload)})
	}
	return values, err
}

func (bulky) Backup(w io.Writer) error {
	_, err := w.Write(make([]byte, 1<<20))
	return err
}

func (b bulky) Send(w io.Writer, _, _ uint64) error { return b.Backup(w) }

// onLongAnswers runs a test for answers of at least 1 MiB, in both protocols.
func onLongAnswers(t *testing.T, test func(t *testing.T, log *lines, path string, get func() *http.Response)) {
	for _, path := range []string{"/v1/log/stream", "/v1/log", "/v1/log/1.0", "/v1/blocks", "/v1/backup"} {
		for _, protocol := range []string{"HTTP1", "HTTP2"} {
			t.Run(protocol+path, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					log := new(lines)
					p := servePipes(t, func(c *server.Config) { c.Node, c.Log = bulky{c.Node}, slog.New(slog.NewTextHandler(log, nil)) })
					defer p.end()
					p.fill(1<<20, 1)
					var open io.Closer
					test(t, log, path, func() *http.Response {
						if protocol == "HTTP2" {
							c := p.share("127.0.0.1:1")
							open = c
							req, _ := http.NewRequest("GET", "http://localhost:7500"+path, nil)
							req.Header.Set("Accept-Encoding", "identity")
							resp, err := c.RoundTrip(req)
							if err != nil {
								t.Fatal(err)
							}
							return resp
						}
						conn := p.dial(head("GET", path))
						open = conn
						return response(t, conn)
					})
					open.Close()
				})
			})
		}
	}
}

func response(t *testing.T, conn net.Conn) *http.Response {
	t.Helper()
	resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil || resp.StatusCode != 200 {
		t.Fatal(resp, err)
	}
	return resp
}

func TestProgressIsEnough(t *testing.T) {
	onLongAnswers(t, func(t *testing.T, _ *lines, _ string, get func() *http.Response) {
		body := get().Body
		for i := range 16 {
			time.Sleep(httpio.WriteTimeout / 3)
			if _, err := io.CopyN(io.Discard, body, httpio.PieceBytes); err != nil {
				t.Fatalf("piece %d: %v", i, err)
			}
		}
	})
}

func TestTheLogNamesAStalledReader(t *testing.T) {
	onLongAnswers(t, func(t *testing.T, log *lines, path string, get func() *http.Response) {
		body := get().Body
		time.Sleep(httpio.WriteTimeout + time.Second)
		if _, err := io.ReadAll(body); err == nil {
			t.Error("the answer looks complete")
		}
		log.want(t, "WARN", "stopped reading", "path="+path+" ", "stalled=5m0s")
	})
}

// A stalled reader keeps its place until its own client, or one that gets nothing at all, needs it.
func TestStalledReadersMakeRoom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := new(lines)
		p := servePipes(t, func(c *server.Config) { c.Limits.Readers, c.Log = 2, slog.New(slog.NewTextHandler(log, nil)) })
		defer p.end()
		p.fill(1<<20, 1)
		from := func(n int) net.Conn { return p.dialFrom(fmt.Sprintf("192.0.2.%d:1", n), head("GET", "/v1/log/stream")) }
		refused := func(client int, left int64) {
			t.Helper()
			p.want(from(client), 429, "readers")
			if synctest.Wait(); p.srv.InUse()[2] != left {
				t.Fatalf("%d readers, want %d", p.srv.InUse()[2], left)
			}
		}
		response(t, from(1))
		moving := response(t, from(1)).Body
		response(t, from(2))
		time.Sleep(httpio.StallTime - time.Second)
		refused(1, 3)
		io.CopyN(io.Discard, moving, 2*httpio.PieceBytes)
		time.Sleep(time.Second)
		refused(1, 2)
		log.want(t, "stopped reading", "client=192.0.2.1 ", "stalled=30s")
		response(t, from(3))
		response(t, from(4))
		refused(5, 3)
		log.want(t, "client=192.0.2.2 ")
	})
}

func liveBytes() int {
	runtime.GC()
	runtime.GC() // for pools
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

// Readers hold no large value, neither in the middle of it nor after it. They get it even if the cache has dropped it since.
func TestReadersHoldNoLargeValue(t *testing.T) {
	tier.Slow(t)
	const size, blocks = 6 << 20, 18
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Node = bulky{c.Node} })
		defer p.end()
		p.log.SetMaxValue(size)
		before := liveBytes() + blocks*size
		small := func(when string) {
			synctest.Wait()
			if _, cached := p.srv.Kept(); liveBytes()-before-cached > size {
				t.Errorf("%s, readers hold %d bytes", when, liveBytes()-before-cached)
			}
		}
		var bodies []io.Reader
		for i := range blocks {
			p.fill(size, 1)
			path := []string{"/v1/log/%d.0", "/v1/log?limit=1&from=%d", "/v1/log/stream?from=%d"}[i%3]
			bodies = append(bodies, response(t, p.dial(head("GET", fmt.Sprintf(path, i+1)))).Body)
		}
		small("within a value")
		for _, i := range []int{0, 1, 2, blocks - 1} {
			values, _ := p.log.Values(uint64(i + 1))
			want := api.Entry{Block: uint64(i + 1), ID: values[0].ID, Value: values[0].Payload}.Append(nil)
			for in := bufio.NewReader(bodies[i]); ; {
				if line, err := in.ReadBytes('\n'); err != nil {
					t.Fatalf("block %d: %v", i+1, err)
				} else if bytes.Contains(line, want) {
					break
				}
			}
		}
		small("after it")
	})
}

func TestAValueThatIsPrunedOnItsWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := new(lines)
		p := servePipes(t, func(c *server.Config) { c.Log = slog.New(slog.NewTextHandler(log, nil)) })
		defer p.end()
		p.fill(1<<20, 1)
		body := response(t, p.dial(head("GET", "/v1/log/stream"))).Body
		synctest.Wait()
		p.srv.DropKept()
		p.log.Prune(1)
		if got, err := io.ReadAll(body); err == nil || bytes.Contains(got, []byte("gap")) {
			t.Errorf("%d bytes, %v", len(got), err)
		}
		log.want(t, "no longer readable", "value=1.0")
	})
}

// evicting is a client that is so slow that the cache loses everything between two pieces.
type evicting struct {
	*httptest.ResponseRecorder
	srv *server.Server
}

func (e evicting) Write(p []byte) (int, error) {
	e.srv.DropKept()
	return e.ResponseRecorder.Write(p)
}

// Every route has the same bytes on both sides of the size at which an answer stops holding a value.
func TestLargeValuesOnEveryRoute(t *testing.T) {
	n := single(t)
	s := serve(t, func(c *server.Config) { c.Node = server.Of(n) })
	for _, size := range []int{read.InlineBytes - 1000, read.InlineBytes, read.InlineBytes + 1, read.InlineBytes + 2, 3*read.InlineBytes + 2} {
		value := bytes.Repeat(fmt.Append(nil, size), size)[:size]
		entry := signEntry(t, n, topic.Entry{Topic: "large", Value: value})
		w := s.call("POST", "/v1/topics/large", string(entry.Encode()))
		s.want(w, 200, "")
		receipt := decode[api.TopicReceipt](t, w.Body.Bytes())
		at := api.Position{Block: receipt.Block, Index: receipt.Index}.String()
		for path, want := range map[string][]byte{
			"/v1/log/" + at: entry.Encode(), "/v1/log/" + at + "/proof": entry.Encode(), "/v1/log/" + at + "/check": entry.Encode(),
			"/v1/log": entry.Encode(), "/v1/topics/large": value, "/v1/topics/large?proof=true": value,
		} {
			w := httptest.NewRecorder()
			s.srv.ServeHTTP(evicting{w, s.srv}, request("GET", path, ""))
			decode[map[string]any](t, w.Body.Bytes())
			if length := w.Header().Get("Content-Length"); length != "" && length != fmt.Sprint(w.Body.Len()) {
				t.Errorf("%s has %d bytes, and announces %s", path, w.Body.Len(), length)
			}
			if !strings.Contains(w.Body.String(), `"value":"`+base64.StdEncoding.EncodeToString(want)+`"`) {
				t.Errorf("%s lacks the value of %d bytes: %.200s", path, size, w.Body)
			}
			if strings.HasSuffix(path, "/proof") {
				document := decode[api.Proof](t, w.Body.Bytes())
				key, _ := coin.ParsePublicKey(n.PublicKey())
				p, err := proof.Decode(document.Proof)
				if err == nil {
					err = p.Verify(key, batch.Value{ID: document.ID, Payload: document.Value})
				}
				if err != nil {
					t.Errorf("the proof of %d bytes: %v", size, err)
				}
			}
		}
	}
}

// halting is a client that reports the first byte of an answer, and then waits.
type halting struct {
	*discard
	began chan<- struct{}
	until <-chan struct{}
}

func (h halting) Write(p []byte) (int, error) {
	if h.size == 0 {
		h.began <- struct{}{}
		<-h.until
	}
	return h.discard.Write(p)
}

// A proof has its value twice, and a page of a topic is made in one go.
func TestProofsAndTopicsHoldNoLargeValue(t *testing.T) {
	tier.Slow(t)
	const size, readers = 1_000_000, 48 // so many that the node's own buffers of a few MB do not matter
	n := single(t)
	s := serve(t, func(c *server.Config) { c.Node = server.Of(n) })
	w := s.call("POST", "/v1/topics/large", string(signEntry(t, n, topic.Entry{Topic: "large", Value: make([]byte, size)}).Encode()))
	s.want(w, 200, "")
	at := fmt.Sprintf("/v1/log/%d.0", decode[api.TopicReceipt](t, w.Body.Bytes()).Block)
	for _, path := range []string{at + "/proof", at + "/check", "/v1/topics/large"} {
		s.want(s.call("GET", path, ""), 200, "")
		before, began, until := liveBytes(), make(chan struct{}), make(chan struct{})
		var all sync.WaitGroup
		for range readers {
			all.Go(func() {
				s.srv.ServeHTTP(halting{&discard{header: http.Header{}}, began, until}, request("GET", path, ""))
			})
			<-began
		}
		if held := liveBytes() - before; held > readers*size/2 {
			t.Errorf("the readers of %s hold %d bytes", path, held)
		}
		close(until)
		all.Wait()
	}
}

// Without memory for answers, nobody is refused: pages of topics are short, and nothing is compressed.
func TestAnswersWithoutMemory(t *testing.T) {
	n := single(t)
	ample := serve(t, func(c *server.Config) { c.Node = server.Of(n) })
	scarce := serve(t, func(c *server.Config) { c.Node, c.Limits.Answers = server.Of(n), 1 })
	for i := range 4 {
		entry := signEntry(t, n, topic.Entry{Topic: "long", Value: bytes.Repeat([]byte{byte(i)}, 10_000)})
		ample.want(ample.call("POST", "/v1/topics/long", string(entry.Encode())), 200, "")
	}
	for s, want := range map[*served]string{ample: `4 "gzip"`, scarce: `2 ""`} {
		page := decode[api.TopicPage](t, s.call("GET", "/v1/topics/long", "").Body.Bytes())
		coding := s.call("GET", "/v1/log", "", "Accept-Encoding", "gzip").Header().Get("Content-Encoding")
		if got := fmt.Sprintf("%d %q", len(page.Entries), coding); got != want || s.srv.Answers() != 0 {
			t.Errorf("%s, want %s; %d bytes are still held", got, want, s.srv.Answers())
		}
	}
}

// A document that cannot be shorter counts with its bytes for as long as it is being sent.
func TestLongDocumentsAreBoundedInBytes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) {
			c.Limits.Answers = 3 << 20
			c.Eras = func() (api.Eras, error) { return api.Eras{Roster: strings.Repeat("x", 1<<20)}, nil }
		})
		defer p.end()
		stalled := []*http.Response{response(t, p.dial(head("GET", "/v1/eras"))), response(t, p.dial(head("GET", "/v1/eras")))}
		p.want(p.dial(head("GET", "/v1/eras")), 429, "long responses")
		for _, r := range stalled {
			io.Copy(io.Discard, r.Body)
		}
		if synctest.Wait(); p.srv.Answers() != 0 {
			t.Errorf("%d bytes are still held", p.srv.Answers())
		}
	})
}
