package server_test

import (
	"bufio"
	"bytes"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// submitter returns a function that submits 250 bytes under a new key to a node that answers at once. It goes through
// a connection, and allocates nothing itself. As in a daemon, the policy comes from a file.
func submitter(t testing.TB) (submit func()) {
	policy, err := access.Open(func(p access.Policy) (access.Policy, error) { return p, nil }, func(error) {}, filepath.Join(t.TempDir(), "tokens.toml"))
	if err != nil {
		t.Fatal(err)
	}
	url, _ := apitest.Serve(t, server.Config{Node: instant{apitest.New()}, Policy: policy.Get})
	conn, err := net.Dial("tcp", strings.TrimPrefix(url, "http://"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	request := []byte(head("POST", "/v1/values", "Content-Length: 250", "Idempotency-Key: key-1000000000") + strings.Repeat("x", 250))
	key, number, in := bytes.Index(request, []byte("key-"))+4, int64(1000000000), bufio.NewReader(conn)
	return func() {
		number++
		strconv.AppendInt(request[:key], number, 10)
		conn.Write(request) // if that fails, no answer comes
		if answer, err := in.ReadSlice('}'); err != nil || !bytes.Contains(answer, []byte(`{"block":1,`)) {
			t.Fatalf("%s: %v", answer, err)
		}
	}
}

// Allocations are exact where times are not. About half of these are those of net/http.
func TestAllocationsOfASubmission(t *testing.T) {
	most := 48.0
	if build, _ := debug.ReadBuildInfo(); slices.Contains(build.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		most *= 1.5 // the detector makes pools lose what they hold
	}
	if got := testing.AllocsPerRun(200, submitter(t)); got > most {
		t.Errorf("%v allocations, at most %v", got, most)
	}
}

func BenchmarkPostValue(b *testing.B) {
	submit := submitter(b)
	b.ReportAllocs()
	for b.Loop() {
		submit()
	}
}

// BenchmarkPage measures a page of 10,000 values of 250 bytes, more than 4 MiB of JSON.
func BenchmarkPage(b *testing.B) {
	s := serve(b, nil)
	s.fill(250, 10_000)
	b.ReportAllocs()
	for b.Loop() {
		w := &discard{header: http.Header{}}
		s.srv.ServeHTTP(w, httptest.NewRequest("GET", "http://localhost/v1/log?limit=10000", nil))
		b.SetBytes(int64(w.size))
	}
}

type discard struct {
	header http.Header
	size   int
}

func (d *discard) Header() http.Header         { return d.header }
func (d *discard) WriteHeader(int)             {}
func (d *discard) Write(p []byte) (int, error) { d.size += len(p); return len(p), nil }

func BenchmarkEntry(b *testing.B) {
	e := api.Entry{Block: 123456, Index: 789, Value: make([]byte, 250)}
	buf := make([]byte, 0, 1024)
	b.ReportAllocs()
	for b.Loop() {
		buf = e.Append(buf[:0])
	}
	b.SetBytes(int64(len(buf)))
}
