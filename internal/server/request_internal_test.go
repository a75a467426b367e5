package server

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"abad/internal/base/pace"
)

// timed counts the deadlines that it gets.
type timed struct {
	http.ResponseWriter
	deadlines int
}

func (w *timed) SetReadDeadline(time.Time) error { w.deadlines++; return nil }

// A goroutine that outlives its handler does not reach the connection.
func TestLateDeadline(t *testing.T) {
	s, err := New(Config{Follower: struct{ Source }{}})
	if err != nil {
		t.Fatal(err)
	}
	var kept *reply
	s.router = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		kept = w.(*reply)
		kept.SetReadDeadline(time.Now())
	})
	w := &timed{ResponseWriter: httptest.NewRecorder()}
	s.ServeHTTP(w, httptest.NewRequest("GET", "http://localhost/", nil))
	if kept.SetReadDeadline(time.Now()); w.deadlines != 1 {
		t.Errorf("%d deadlines", w.deadlines)
	}
}

// A stream that the node refuses ends its reads, perhaps after the body. The later requests of that connection must not notice.
func TestADeadlineAfterTheBodyCancelsNothing(t *testing.T) {
	cancelled := make(chan error, 1)
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		out := &reply{ResponseWriter: w, exchange: &exchange{under: w}}
		out.expectBody(r, time.Now())
		_, err := io.ReadAll(&out.body)
		cancelled <- errors.Join(err, out.SetReadDeadline(time.Now()), pace.Sleep(r.Context(), 100*time.Millisecond))
	}))
	defer web.Close()
	resp, err := http.Post(web.URL, "", strings.NewReader("body"))
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(resp.Body.Close(), <-cancelled); err != nil {
		t.Error(err)
	}
}
