package server_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/text/encoding/unicode"

	"abad/api"
	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/node"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/server/form"
	"abad/internal/server/submit"
	"abad/internal/testing/apitest"
)

func lineAnswers(t testing.TB, body string) (answers []api.LineAnswer) {
	t.Helper()
	for line := range strings.Lines(body) {
		answers = append(answers, decode[api.LineAnswer](t, []byte(line)))
	}
	return answers
}

// wantLines compares answers with a text like "1:4.0 2:pending 4:too_large".
func wantLines(t *testing.T, body, want string) []api.LineAnswer {
	t.Helper()
	var got []string
	answers := lineAnswers(t, body)
	for _, a := range answers {
		what := api.Position{Block: a.Block, Index: a.Index}.String()
		if a.Pending {
			what = "pending"
		} else if a.Error != "" {
			what = string(a.Code)
			checkCode(t, a.Status, a.Code)
		}
		got = append(got, fmt.Sprint(a.Line, ":", what))
	}
	if strings.Join(got, " ") != want {
		t.Fatalf("got %v, want %s:\n%.3000s", got, want, body)
	}
	return answers
}

// bulk returns the body of an answer that must be a success.
func (s *served) bulk(query, body string, headers ...string) string {
	s.t.Helper()
	w := s.call("POST", "/v1/bulk"+query, body, headers...)
	if w.Code != 200 || w.Header().Get("Content-Type") != api.BulkType || s.srv.InUse() != [3]int64{} {
		s.t.Fatalf("%d %v, in use %v: %.500s", w.Code, w.Header(), s.srv.InUse(), w.Body)
	}
	return w.Body.String()
}

func (s *served) payloads() (all []string) {
	for height := range s.log.Height() {
		values, _ := s.log.Values(height + 1)
		for _, v := range values {
			all = append(all, string(v.Payload))
		}
	}
	return all
}

func textLines(texts ...string) string {
	return `{"text":"` + strings.Join(texts, "\"}\n{\"text\":\"") + "\"}\n"
}

func TestBulkAnswersEachLine(t *testing.T) {
	s := serve(t, nil)
	s.log.SetMaxValue(10)
	longest := 10*form.JSONSpelling + form.JSONAround
	padded := func(size int) string { return `{"text":"wide"` + strings.Repeat(" ", size-15) + "}" }
	answers := wantLines(t, s.bulk("", strings.Join([]string{
		`{"text":"one"}`, `{"value": "dHdv"}`, "", `three`, `{"text":""}`, `{"text":"0123456789"}`, `{"text":"0123456789a"}`,
		`{"text":"a","id":"k"}`, `{"text":"b","id":"k"}`, `{"text":"a","id":"k"}`, `{"text":"x","id":""}`, "{\"text\":\"\xe9\"}", "\x00",
		padded(longest), padded(longest + 1), `{"text":"a"}{"text":"b"}`, `{"text":"\u00e9"}`,
	}, "\n"), "Content-Type", "application/x-www-form-urlencoded"),
		"1:1.0 2:1.1 4:bad_request 5:unprocessable 6:2.0 7:too_large 8:3.0 9:id_taken 10:3.0 11:bad_request 12:bad_request 13:bad_request "+
			"14:5.0 15:too_large 16:bad_request 17:6.0")
	if got := s.payloads(); !slices.Equal(got, []string{"one", "two", "0123456789", "a", "wide", "é"}) {
		t.Errorf("the log has %q", got)
	}
	if first, _ := s.log.Values(1); *answers[1].ID != first[1].ID || answers[2].ID != nil || *answers[7].ID != *answers[6].ID {
		t.Errorf("ids: %+v", answers)
	}
	if got := answers[2].Error; !strings.HasPrefix(got, "the line: it is not JSON") {
		t.Errorf("line 4: %s", got)
	}
}

// However a file is saved, it has the same values under the same ids. So a retry adds nothing.
func TestBulkFilesAsSaved(t *testing.T) {
	long := strings.Repeat("ü", 30_000)
	clean := textLines("one", "grüße 🙂", long)
	wide := func(order unicode.Endianness) string {
		text, _ := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(clean, "\n", "\r\n"))
		return text
	}
	s := serve(t, nil)
	for _, body := range []string{
		clean, strings.TrimSpace(clean), "\ufeff" + clean, strings.ReplaceAll(clean, "\n", "\r\n") + "\x1a", strings.ReplaceAll(clean, "\n", "\r"),
		strings.ReplaceAll(clean, "\n", "\n\ufeff"), wide(unicode.LittleEndian), wide(unicode.BigEndian),
	} {
		wantLines(t, s.bulk("", body, api.IDHeader, "file"), "1:1.0 2:1.1 3:1.2")
	}
	wantLines(t, s.bulk("", "\n"+strings.ReplaceAll(clean, "\n", " \n\t\n"), api.IDHeader, "file"), "2:1.0 4:1.1 6:1.2")
	halfLetter := strings.Replace(wide(unicode.LittleEndian), "o\x00", "\x00\xd8", 1)
	wantLines(t, s.bulk("", halfLetter, api.IDHeader, "file"), "1:bad_request 2:1.1 3:1.2")
	if got := s.payloads(); !slices.Equal(got, []string{"one", "grüße 🙂", long}) {
		t.Errorf("the log has %.20q", got)
	}
	s.want(s.call("POST", "/v1/bulk", wide(unicode.LittleEndian)[2:]), 415, "UTF-16 without a byte order mark")
	s.want(s.call("POST", "/v1/bulk", "\x1f\x8b\x08"), 415, "gzip")
	s.want(s.call("POST", "/v1/bulk", clean, "Content-Type", "multipart/form-data; boundary=b"), 415, "--data-binary")
	s.want(s.call("POST", "/v1/bulk", " \n"), 422, "no lines")
}

func TestBulkIDsOfAKey(t *testing.T) {
	s := serve(t, nil)
	wantLines(t, s.bulk("", "title\n"+textLines("x", "y", "x"), api.IDHeader, "k"), "1:bad_request 2:1.0 3:1.1 4:1.2")
	wantLines(t, s.bulk("", textLines("x", "x", "mended", "y"), api.IDHeader, "k"), "1:1.0 2:1.2 3:2.0 4:1.1")
	wantLines(t, s.bulk("", textLines("x"), api.IDHeader, "other"), "1:3.0")
	wantLines(t, s.bulk("", textLines("x", "x")), "1:4.0 2:4.1")

	// Retries go to nodes of other releases too, so these never change.
	for key, want := range map[string]string{"file": "4a8a5355cc0385628539f1022fa986e8", "01890a5d-ac96-774b-bcce-b302099a8057": "01890a5dac967b92a8d5e086d1d39b3a"} {
		if got := lineAnswers(t, s.bulk("", textLines("a"), api.IDHeader, key))[0].ID.String(); got != want {
			t.Errorf("a value under %s has the id %s", key, got)
		}
	}
}

func TestBulkLimits(t *testing.T) {
	s := serve(t, nil)
	most := strings.Repeat(textLines("x"), api.MaxBulkLines)
	largest := strings.Repeat(textLines(strings.Repeat("x", 1<<20)), api.MaxBulkBytes>>20)
	s.want(s.call("POST", "/v1/bulk", most+"x"), 413, "more than 10000 lines")
	s.want(s.call("POST", "/v1/bulk", largest+textLines("x")), 413, "up to line 9")
	if s.log.Asked() > 0 {
		t.Fatal("a request over the limits has submitted values")
	}
	for body, want := range map[string]int{most + "\n": api.MaxBulkLines, largest: 8} {
		answers := lineAnswers(t, s.bulk("", body))
		if len(answers) != want || slices.ContainsFunc(answers, func(a api.LineAnswer) bool { return a.Block == 0 }) {
			t.Errorf("%d answers, want %d receipts", len(answers), want)
		}
	}

	// With little memory, it would be of no use to try again.
	small := serve(t, func(c *server.Config) { c.Node.(*apitest.Log).SetMaxValue(100); c.Limits.Bodies = 100_000 })
	small.want(small.call("POST", "/v1/bulk", most), 413, "100000 bytes of memory")
	small.want(small.call("POST", "/v1/bulk", strings.Repeat("x\n", 100)), 413, "100000 bytes of memory")
}

type endless byte

func (e endless) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = byte(e)
	}
	return len(p), nil
}

func TestBulkSkipsALongLine(t *testing.T) {
	s := serve(t, nil)
	body := io.MultiReader(strings.NewReader(textLines("a")), io.LimitReader(endless('x'), 64<<20), strings.NewReader("\n"+textLines("b")))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	w := s.do(httptest.NewRequest("POST", "http://localhost/v1/bulk", body))
	runtime.ReadMemStats(&after)
	answers := wantLines(t, w.Body.String(), "1:1.0 2:too_large 3:2.0")
	if took := after.TotalAlloc - before.TotalAlloc; took > 16<<20 || !strings.Contains(answers[1].Error, "67108864 bytes") {
		t.Errorf("%d bytes were allocated: %s", took, answers[1].Error)
	}
}

func (p *piped) bulk(query, body string, headers ...string) (answer func(want string)) {
	conn := p.dial(head("POST", "/v1/bulk"+query, append(headers, fmt.Sprint("Content-Length: ", len(body)))...) + body)
	synctest.Wait()
	return func(want string) {
		p.t.Helper()
		status, got := p.answer(conn)
		if status != 200 {
			if code := string(failure(p.t, []byte(got)).Code); code != want {
				p.t.Fatalf("%d %s, want %s", status, got, want)
			}
			return
		}
		wantLines(p.t, got, want)
	}
}

// A pipe has no buffer, so a node that answered before the end of the body would wait for ever.
func TestBulkClientThatReadsLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		body := strings.Repeat(textLines("x"), 2000)
		status, got := p.answer(p.dial(head("POST", "/v1/bulk", fmt.Sprint("Content-Length: ", len(body))) + body))
		if status != 200 || strings.Count(got, `"block"`) != 2000 {
			t.Errorf("%d %.200s", status, got)
		}
		height := p.log.Height()
		p.want(p.dial(head("POST", "/v1/bulk", fmt.Sprint("Content-Length: ", len(body)+1))+body), 408, "did not arrive")
		if p.log.Height() != height {
			t.Error("a body that was cut off has submitted values")
		}
	})
}

func TestBulkWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Limits.Waiting = 2 })
		p.log.Busy(3)
		p.bulk("", textLines("a", "b"))("1:1.0 2:1.1")
		p.log.Busy(1 << 30)
		p.bulk("?timeout=1s", textLines("a", "b"))("busy")
		p.log.Busy(0)
		p.log.Hold()
		p.bulk("?wait=false", textLines("a", ""))("1:pending 2:unprocessable")
		p.bulk("?timeout=1s", textLines("a", "b"))("1:pending 2:pending")
		p.log.Commit()

		// Lines count as submissions that wait, and then hold no payload.
		var stopped []string
		for i := range submit.LinesPerPlace + 1 {
			stopped = append(stopped, fmt.Sprint(i+1, ":stopping"))
		}
		answer := p.bulk("", strings.Repeat(textLines("a"), len(stopped)))
		if got := p.srv.InUse(); got != [3]int64{2, 0, 0} {
			t.Errorf("a request that waits for its blocks uses %v", got)
		}
		p.bulk("", textLines("c"))("busy")
		p.stop()
		answer(strings.Join(stopped, " "))
		p.end()
	})
}

// filling takes one value at a time, and has an error for all after the first two.
type filling struct {
	*apitest.Log
	err error
}

func (f filling) Enqueue(came time.Time, vs ...batch.Value) (submit.Ticket, error) {
	if f.Height() >= 2 {
		return nil, f.err
	}
	return f.Log.Enqueue(came, vs[0])
}

func TestBulkAtAFullNode(t *testing.T) {
	for code, err := range map[string]error{"busy": mempool.ErrBusy, "over_budget": mempool.ErrBudget, "disk_full": node.ErrDiskFull, "id_expired": mempool.ErrExpired} {
		synctest.Test(t, func(t *testing.T) {
			s, began := serve(t, func(c *server.Config) { c.Node = filling{apitest.New(), err} }), time.Now()
			wantLines(t, s.bulk("", textLines("a", "b", "c", `"`, "d")), fmt.Sprintf("1:1.0 2:2.0 3:%s 4:bad_request 5:%s", code, code))
			if waited := time.Since(began) > 0; waited != (code == "busy") {
				t.Errorf("%s: the request has waited: %v", code, waited)
			}
		})
	}
}

// indexing takes three seconds for each value, as a node does whose index of ids is behind.
type indexing struct{ *apitest.Log }

func (indexing) Recall(context.Context, bool, ...batch.Value) (int, submit.Ticket, error) {
	time.Sleep(3 * time.Second)
	return 1, nil, nil
}

func TestBulkEndsAtASlowNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) { c.Node = indexing{apitest.New()} })
		wantLines(t, s.bulk("?timeout=7s", textLines("a", "b", "c", "d", "e")), "1:1.0 2:2.0 3:3.0 4:busy 5:busy")
	})
}

// Values that wait for room do not get in once their token is revoked.
func TestBulkEndsWithItsRight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var revoked atomic.Bool
		p := servePipes(t, func(c *server.Config) {
			c.Policy = func() access.Policy { return access.Policy{Enforced: revoked.Load()} }
		})
		defer p.end()
		p.log.Busy(1)
		answer := p.bulk("", textLines("a"))
		revoked.Store(true)
		if answer("unauthorized"); p.log.Height() != 0 {
			t.Error("the log has taken the value")
		}
	})
}

func TestBulkAtARealNode(t *testing.T) {
	n := single(t)
	s := serve(t, func(c *server.Config) { c.Node = server.Of(n) })
	sealed := sealedValue(t, n, "bid")
	body := textLines("a", "b") + fmt.Sprintf("{\"value\":%q}\n", base64.StdEncoding.EncodeToString(sealed.Payload))
	first, again := lineAnswers(t, s.bulk("", body, api.IDHeader, "k")), lineAnswers(t, s.bulk("", body, api.IDHeader, "k"))
	for i, a := range first {
		if at, err := n.Find(context.Background(), *a.ID); err != nil || at.Block != a.Block || at.Index != a.Index || at.Others ||
			again[i].Block != a.Block || again[i].Index != a.Index {
			t.Errorf("%+v, then %+v, and the log has it at %+v: %v", a, again[i], at, err)
		}
	}
	if len(first) != 3 || *first[2].ID != sealed.ID || first[2].Sealed == "" {
		t.Errorf("%+v", first)
	}

	// A value from the future is not called pending because the one before it is fine.
	now := uint64(time.Now().UnixMilli())
	body = fmt.Sprintf("{\"text\":\"c\",\"id\":\"%s\"}\n{\"text\":\"d\",\"id\":\"%s\"}", batch.NewID(now, [16]byte{}), batch.NewID(now+3_600_000, [16]byte{}))
	wantLines(t, s.bulk("?wait=false", body), "1:pending 2:id_early")
}

// Whatever the body, the log gets exactly the values of the lines that have receipts.
func FuzzBulk(f *testing.F) {
	for _, seed := range []string{textLines("a", "b"), "\ufeff{\"value\":\"YQ==\",\"id\":\"k\"}\r\n\r\nx\r{\"text\":\"b\",\"id\":\"k\"}", "\xff\xfe{\x00\n\x00\x00"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, body string) {
		s := serve(t, nil)
		s.log.SetMaxValue(10)
		w := s.call("POST", "/v1/bulk", body)
		places, last := map[api.Position]bool{}, 0
		if w.Code == http.StatusOK {
			for _, a := range lineAnswers(t, w.Body.String()) {
				if a.Line <= last || a.Status >= 500 || (a.Block == 0) == (a.Error == "") {
					t.Fatalf("%s", w.Body)
				}
				if last = a.Line; a.Block > 0 {
					places[api.Position{Block: a.Block, Index: a.Index}] = true
				}
			}
		}
		if w.Code >= 500 || len(places) != len(s.payloads()) || s.srv.InUse() != [3]int64{} {
			t.Fatalf("%d values in the log, in use %v: %d %s", len(s.payloads()), s.srv.InUse(), w.Code, w.Body)
		}
	})
}

// BenchmarkBulk measures a request with 100 values of 250 bytes, without a connection and without a log.
func BenchmarkBulk(b *testing.B) {
	s := serve(b, func(c *server.Config) { c.Node = instant{apitest.New()} })
	var body []byte
	for i := range 100 {
		body = fmt.Appendf(body, "{\"id\":\"%s\",\"value\":%q}\n", valueID(i), base64.StdEncoding.EncodeToString(make([]byte, 250)))
	}
	b.ReportAllocs()
	for b.Loop() {
		s.srv.ServeHTTP(&discard{header: http.Header{}}, httptest.NewRequest("POST", "http://localhost/v1/bulk", bytes.NewReader(body)))
	}
}

// instant has receipts for all values at once, and keeps nothing.
type instant struct{ *apitest.Log }

func (instant) Enqueue(_ time.Time, vs ...batch.Value) (submit.Ticket, error) {
	return placed(len(vs)), nil
}

type placed int

func (p placed) Len() int                            { return int(p) }
func (p placed) StoredAt(context.Context, int) error { return nil }
func (p placed) Wait(_ context.Context, i int) (mempool.Receipt, error) {
	return mempool.Receipt{Block: 1, Index: uint64(i), Took: 12345 * time.Microsecond}, nil
}
