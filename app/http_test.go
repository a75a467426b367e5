package app

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/httpio"
)

// huge is an application with a large page.
type huge struct{ tally }

func (huge) Pages() fs.FS { return fstest.MapFS{"page": {Data: make([]byte, 64<<20)}} }

// aloneHost is a host that does not run.
func aloneHost(t *testing.T) *Host {
	t.Helper()
	h, err := NewHost(huge{}, Options{Name: "tally", Node: client.Config{URL: "localhost:1"}, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { h.machine.Close() })
	h.link.set(true)
	h.begun.Store(true)
	return h
}

// A reader who takes nothing loses the connection. He would keep the host from stopping.
func TestReaderThatTakesNothing(t *testing.T) {
	before := writeWait
	writeWait = 50 * time.Millisecond
	defer func() { writeWait = before }()
	ended := make(chan bool)
	h := aloneHost(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.ServeHTTP(w, r)
		close(ended)
	}))
	defer server.Close()
	c, err := net.Dial("tcp", server.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	io.WriteString(c, "GET /page HTTP/1.1\r\nHost: x\r\n\r\n")
	<-ended // until the test's time is over
}

// slowReader takes 64 KiB before each deadline, and no more.
type slowReader struct {
	*httptest.ResponseRecorder
	left int
}

func (r *slowReader) SetWriteDeadline(time.Time) error {
	r.left = 64 << 10
	return nil
}

func (r *slowReader) Write(data []byte) (int, error) {
	if r.left -= len(data); r.left < 0 {
		return 0, os.ErrDeadlineExceeded
	}
	return r.ResponseRecorder.Write(data)
}

func TestSlowReaderGetsALongAnswer(t *testing.T) {
	reader, answer := &slowReader{ResponseRecorder: httptest.NewRecorder()}, strings.Repeat("x", MaxAnswer-3)
	reply(httpio.Steady{ResponseWriter: reader, Wait: writeWait}, http.StatusOK, answer)
	if reader.Body.String() != `"`+answer+"\"\n" {
		t.Errorf("the reader got %d bytes of %d", reader.Body.Len(), MaxAnswer)
	}
}

// Strangers cannot wait or copy the state in any number, and one address cannot take all places.
func TestPlaces(t *testing.T) {
	h := aloneHost(t)
	ask := func(path, from string) int {
		t.Helper()
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil)
		r.RemoteAddr, r.Header = from+":1", http.Header{"Accept": {"text/event-stream"}}
		ctx, cancel := context.WithCancel(t.Context())
		cancel() // so that an answer has an end
		h.ServeHTTP(w, r.WithContext(ctx))
		return w.Code
	}
	const greedy, other, third = "192.0.2.1", "192.0.2.2", "192.0.2.3"
	for path, c := range map[string]struct {
		places *pace.Quota
		most   int
	}{"/ask/all?at=9": {h.late, maxLate}, "/ask/all": {h.live, maxLive}, "/snapshot": {h.copying, maxCopying}} {
		for range c.most / 2 {
			c.places.Acquire(greedy, 1)
		}
		if got := ask(path, greedy); got != http.StatusTooManyRequests {
			t.Errorf("%s: one address has half of all places, and gets %d", path, got)
		}
		if got := ask(path, other); got == http.StatusTooManyRequests {
			t.Errorf("%s: one address takes all places", path)
		}
		for range c.most / 2 {
			c.places.Acquire(other, 1)
		}
		if got := ask(path, third); got != http.StatusTooManyRequests {
			t.Errorf("%s: all places are taken, and another one gets %d", path, got)
		}
	}
}

// A host cannot have a user sign for another application, or other text than that of a command.
func TestHostThatLies(t *testing.T) {
	cluster := strings.Repeat("5f", 32)
	for _, status := range []string{
		`{"app":"shop","cluster":"` + cluster + `"}`,
		`{"app":"tally","cluster":"` + cluster + `\ntally\n7\n{}"}`,
		`{"app":"tally\n7\n{}","cluster":"` + cluster + `"}`,
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				text, _ := io.ReadAll(r.Body)
				t.Errorf("the user signs %q", text)
			}
			io.WriteString(w, status)
		}))
		var errs bytes.Buffer
		p := program{name: "tally", out: io.Discard, errs: &errs}
		if code := p.main(t.Context(), []string{"do", "-key", t.TempDir() + "/key", "-host", server.URL, "{}"}); code != 1 {
			t.Errorf("%s: exit status %d: %s", status, code, errs.String())
		}
		server.Close()
	}
}

// If a later command has the slot, nobody knows what became of an earlier one.
func TestForgottenOutcome(t *testing.T) {
	m, err := Open(tally{}, Config{Name: "tally"})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	first := applyOne(t, m, 1, "alice", `{"Add":1}`)
	applyOne(t, m, 1+slots, "alice", `{"Add":1}`)
	if _, err := m.Outcome(first); !errors.Is(err, ErrForgotten) {
		t.Error(err)
	}
	if _, err := m.Outcome(Command{From: "alice", Number: 1 + slots}); !errors.Is(err, ErrNumber) {
		t.Error(err)
	}
}

// Anybody can repeat what a user has signed. As previews, that takes none of the user's places.
func TestPreviewsCountAgainstTheAddress(t *testing.T) {
	h, key := aloneHost(t), newKey(t)
	preview := func() int {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/commands?preview=true", bytes.NewReader(Sign(key, "", "tally", 1, []byte("{}")))))
		return w.Code
	}
	h.waiting.Acquire("others", maxWaiting)
	if got := preview(); got != http.StatusOK {
		t.Errorf("while commands have all their places: %d", got)
	}
	h.late.Acquire("192.0.2.1", maxLate/2)
	if got := preview(); got != http.StatusTooManyRequests {
		t.Errorf("from an address that has its share: %d", got)
	}
}
